//! The buttons and hints of a diagram scene, and the errors in its file.

use netsplit_texts::texts;

texts! {
    SHOW_ME = "Show me";
    HINT = "Hint";
    UNEDITED = "Before your edit";
    NOT_YET = "Not yet";
    UNDO = "Undo";
    next_point(x, title) = "Go to {x} {title}";
    SHOW_MAP = "Show the map";
    SHOW_DIAGRAM = "Show the diagram";
    PHONE_CALL = "phone call";
    silence(time) = "{time} of silence";
}

// Hints, and the names of the handles in them.
texts! {
    move_later(handle) = "Try dragging {handle} to a later time.";
    move_earlier(handle) = "Try dragging {handle} to an earlier time.";
    lengthen(label) = "Try dragging the “{label}” handle to a higher value.";
    shorten(label) = "Try dragging the “{label}” handle to a lower value.";
    choose(message, choice) = "Try tapping {message}, and choose “{choice}”.";
    and_more(hint) = "{hint} That’s the first edit.";
    NOW = "the dotted line’s handle";
    arrowhead(lane) = "the highlighted arrowhead on {lane}’s lane";
    timer(lane) = "the tip of {lane}’s timer";
    read(lane) = "{lane}’s read";
    request(lane) = "{lane}’s request";
    crash(lane) = "{lane}’s crash";
    restart(lane) = "{lane}’s restart";
    pause_start(lane) = "the start of {lane}’s pause";
    pause_end(lane) = "the end of {lane}’s pause";
    PARTITION_START = "the start of the partition";
    PARTITION_END = "the end of the partition";
    handle_on(lane) = "the handle on {lane}’s lane";
    time_of(handle) = "Time of {handle}";
}

texts! {
    A_LANE = "the name of a node or a client";
    A_KIND = "the name of a kind of message or timer, such as Append";
    A_LABEL = "a word or two for the result";
    A_WINDOW = "expected to_ms to be later than from_ms";
    IN_THE_WINDOW = "expected a time between from_ms and to_ms";
    A_MOVE = "expected handle and to_ms, or arrow and choice, or option";
    A_NODE = "expected a node, but found a client";
    NO_EQUALS = "a label with “ = ” can’t be replaced as a whole; replace its words instead";
    NEEDS_A_KNOB = "a switch needs exactly one knob";
    NO_BEATS = "expected at least one beat";
    UNSUPPORTED_CUE = "a diagram scene’s beat waits for press, bet or goal, and for nothing else";
    MET_AT_START = "the goal is already met when the beat begins";
    NOT_SOLVED = "the solution doesn’t meet the goal";
    NOT_IN_RUN = "the run has nothing like this in the diagram’s window";
    CANT_BE_DONE = "this move isn’t possible at that point";
    ONE_RIGHT_ANSWER = "expected exactly one answer to be right when the result is revealed";
    NO_CAPTION = "expected a caption that applies at the end of the beat";
    not_measured(caption) = "a value in this caption can’t be measured: {caption}";
    A_MEASURE = "a measure, such as messages";
    ASCENDING = "expected at least two numbers, in ascending order";
    series(most) = "expected from 1 to {most} series";
    no_point(x) = "this can’t be measured at x = {x}";
    FALSE_CLAIM = "this claim doesn’t hold";
    with_handle(number, ms) = " (with handle {number} at {ms} ms, which meets an earlier goal)";
    with_arrow(number, choice) = " (after “{choice}” on arrow {number}, which meets an earlier goal)";
}
