//! The texts of scenes that are not in the scenes' own files: buttons, results of bets, and error messages.

use netsplit_texts::texts;

// Buttons.
texts! {
    NEXT_STEP = "Next step";
    SKIP = "Skip ahead";
    FINISH = "Show the takeaway";
    AGAIN = "Replay";
    PLAY = "Play with this";
    ANOTHER_WAY = "Show me another way";
}

/// The supported site generators, and where a snippet goes in each.
pub(crate) const HOSTS: [(&str, &str); 5] = [
    ("Any page", "Paste this into your page’s HTML."),
    ("Moodle", "Add a “Page” to your course, open the editor’s source code, and paste this."),
    (
        "Hugo",
        "Paste the first line into your Markdown. Save the second once, as layouts/shortcodes/netsplit.html.",
    ),
    ("MkDocs", "Paste this into your Markdown, with an empty line above and below."),
    ("reveal.js", "Paste this between two slides."),
];

// How a bet went.
texts! {
    TO_BE_TESTED = "Let’s test that.";
    RIGHT = "Right!";
    right_answer_is(answer) = "Not quite: it’s “{answer}”.";
    was_wrong(answer) = "“{answer}” was wrong.";
}

// How often a client timed out too early, and how long it waited.
texts! {
    NEVER = "never";
    ONCE = "once";
    TWICE = "twice";
    times(count) = "{count} times";
    seconds(value) = "{value} s";
}

// The lab's note on a run that comes from a drawn scene.
texts! {
    IN_THE_LAB = "Each shop is a node here, and each seat is a key. Drag the time bar back to watch the run again.";
    SOLD_TWICE = " One seat was sold twice, but the store doesn’t know what a seat is. It only saw one write after another, so each response was correct.";
}

// Errors in a scene's file.
texts! {
    expected(what, found) = "expected {what}, but found {found}";
    only_expected(what) = "expected {what}";
    TITLE = "the scene's question in a few words";
    RUN = "the run, as [run]";
    A_NAME = "a name";
    AN_ID = "letters, digits and hyphens, such as \"tail-latency\"";
    a_seat(seats) = "a seat, 1 to {seats}";
    A_SEAT = "a seat (1 or more)";
    MILLISECONDS_OR_NONE = "milliseconds (0 or more)";
    ANSWER = "the words of the answer";
    A_CONDITION = "a condition, such as \"tokyo.shows.ada\"";
    A_FACT = "a fact such as SHOP.shows.PERSON, PERSON.bought, SHOP.down, lost or agree,";
    A_SHOP = "the name of a shop";
    TWO_NAMES = "two names";
    TWO_LABELS = "the labels of two buttons, such as [\"Shorter\", \"Longer\"]";
    SLIDE_NEEDS_A_KNOB = "only a drawn scene with exactly one knob can have a slide";
    PICK_NEEDS_BUYERS = "only a drawn scene's beat with ask, press and buy can let the reader pick a buyer";
    DRAG_NEEDS_TWO_SHOPS = "a drag needs at least two places, a beat with ask, press and buy, and a drawn scene with two shops and no distant caller";
    retired_drawing(name) = "the drawing \"{name}\" has been retired, so this scene plays with the default picture of shops and people";
    A_ROW = "the number of a row";
    ROWS_NEED_A_PLAN = "only a beat with ask and press, in a scene with below = \"plan\", can let the reader place rows";
    ROW_NEEDS_A_BLOCK = "each row must be one of the blocks in the run's partitioning, counted from 1";
    AN_EDITION = "the number of an earlier edition";
    A_STOP = "the number of one of this edition's stops";
    A_BEAT = "the number of one of this edition's beats";
    AN_EARLIER_METER = "the name of an earlier beat that has a meter";
    AN_OPTION = "the name of a knob's option";
    KNOB = "the word on it";
    no_such_beat(measure) = "{measure}: no beat has that name";
}

// Errors in a scene's chart.
texts! {
    CHART_TITLE = "what the chart shows";
    CHART_X = "what the horizontal axis counts";
    CHART_Y = "the unit of the vertical axis, such as \"ms\"";
    SCALE = "linear or log";
    SERIES = "what is compared, as [[series]]";
    AT_LEAST_ONE = "at least one";
    SERIES_NAME = "the name of the series";
    FORMULA = "a sum of numbers and x";
    letters(most) = "at most {most} letters";
    name_is_taken(name) = "a series above is already called {name}";
    no_value(x) = "has no value at x = {x}";
    POINTS = "a list such as [{ x = 1, y = \"read.p50_ms@one\" }]";
    A_MEASURE = "a measure, such as \"read.p50_ms@one\"";
    LARGER_X = "a larger number than the previous point has";
    LARGER_X_ABOVE_0 = "a number above 0, and larger than the previous point's";
    TWO_POINTS = "at least two points";
}

// Errors in a scene's table.
texts! {
    TABLE_TITLE = "what the table shows";
    cell_count(count) = "one cell for each column, which makes {count}";
}

// What is wrong with the index of terms.
texts! {
    A_RUN_OR_SCENE = "expected either scene, or run with at_ms, say and claims";
    NEEDS_SECOND_RUN = "there is no second run; expected beside or previous";
    NOT_KNOWN = "not known";
    term_is_there(slug) = "there is already a term at glossary/{slug}/";
    nothing_is_called(name, near) = "nothing is called {name}{near}";
    two_runs_have_the_id(one, other) = "{one} and {other} have the same id; rename one of them";
    claim_is_false(values) = "this is not true at that moment: {values}";
}

// Ready lessons, and what can be wrong with one.
texts! {
    WITH_SCENES = "Present the lesson and all of these";
    FIVE_MINUTES = "5 minutes: one question";
    TWENTY_MINUTES = "20 minutes: the questions and their scenes";
    NOTES_AND_EXERCISES = "Your notes, with the answers, and exercises";
    FOR_A_WHOLE_LECTURE = "For 90 minutes: more to show, and exercises";
    SOLUTION = "Solution";
    OFTEN_WRONG = "A common mistake:";
    at_most_characters(most) = "expected a text of at most {most} characters";
    TWO_OR_THREE = "expected a list of two or three answers";
    THE_RIGHT_ONE = "expected the number of the right answer, from 1";
    A_VIEW = "expected cluster, diagram, meters, logs, keys, votes, lamport or vectors";
    no_such_parameter(name, known) = "the protocol has no parameter {name}; it has {known}";
    milliseconds(number) = "{number}\u{a0}ms";
    FROM_TOO_LATE = "expected a moment no later than at_ms";
    TABLE_NEEDS_ONE_MAP = "a table of two designs needs the view cluster, and no run in `beside`";
    TABLE_NEEDS_TIME = "a table of two designs needs a last stop that is more than 1 s after the question";
    A_SETTING = "expected the name of a setting, such as cache_ms";
    STOP_TOO_EARLY = "expected a moment after the beginning, and after the stop before";
}
