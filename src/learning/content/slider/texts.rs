//! The words of the slider stage.

use netsplit_texts::texts;

texts! {
    TRY_STOP = "Try {stop}";
    back_to_stop(stop, unit) = "Now try {stop}{unit}";
    YOUR_PREDICTION = "your prediction";
    EXAMPLE_PRICES = "example prices";
    at_most(value) = "target: at most {value}";
    at_least(value) = "target: at least {value}";
}

// The picture of servers.
texts! {
    BATCH = "Batch";
    QUEUE = "Queue";
    DISK = "Disk";
    CPU = "CPU";
    BUSY = "busy";
    FLUSHING = "flushing";
    IDLE = "idle";
    EMPTY = "empty";
    OVERFLOWING = "overflowing";
    DOWN = "down";
    PAUSED = "paused";
    LIES = "lies";
    FAKE = "fake";
    CUT = "cut";
    FAILED = "request failed";
    READ_FORGED = "read a forged value";
    READ_NOTHING = "read nothing";
    filled(count, size) = "{count} of {size}";
    waiting(count) = "{count} waiting";
    version(number) = "v{number}";
    one_vote(value) = "{value}: 1 vote";
    votes(value, count) = "{value}: {count} votes";
    saved(number) = "saved v{number}";
    read(number) = "read v{number}";
    stale(read) = "{read}: stale";
}

// Errors in a scene's file.
texts! {
    A_SLIDER = "a [slider] table";
    A_BEAT = "at least one beat";
    A_LABEL = "a few words";
    A_DURATION = "a duration above 0 and up to 600,000 ms";
    A_WINDOW = "a from_ms before the end, and times within lasts_ms";
    SECONDS = "a number of seconds from 0.5 to 120";
    STOPS = "2 to 10 stops with different names";
    PLOTS = "at most 4 plots";
    A_PLOT = "each stop’s plot to be the number of a plot";
    CURVES = "one expression of measures, or a list of two";
    AN_EXPRESSION = "an expression of measures, such as \"read.mean_ms\"";
    TWO_NAMES = "the names of the two curves, here or in sides";
    A_STOP = "the name of a stop";
    GUESSES = "one guess for each answer";
    A_CUE = "a beat of a slider scene to have a bet, try = true, or only a say";
    NO_ACTIONS = "no actions or durations in a beat of a slider scene; put them in the run's script and in [slider]";
    FEWER_NODES = "no more nodes than the run has";
    A_SHARDED_RUN = "a run with [partitioning]";
    NOT_NEGATIVE = "a number (0 or more)";
    A_SETTING = "the name of a setting, such as `cache_ms`";
    A_BUTTON = "a label with no other placeholder than {stop}";
    A_CAPTION = "a caption, here or in [slider]";
    A_VERDICT = "a sentence with {bet}";
    TOO_LONG = "the run reached its limit of events; shorten lasts_ms or lower the load";
    no_value(measure, stop) = "{measure} has no value at the stop \"{stop}\"";
    no_point(stop) = "expected a value of 0 or more at the stop \"{stop}\"";
    false_claim(stop, values) = "this is not true at the stop \"{stop}\": {values}";
    right_answers(count) = "expected exactly one right answer, but found {count}";
    at_stop(stop, problem) = "{problem} (at the stop \"{stop}\")";
}
