//! The words of an exercise's page.

netsplit_texts::texts! {
    OPEN_IN_LAB = "Open in the lab";
    SHARE = "Share";
    CLOSE = "Close";

    // The code.
    CODE = "Code";
    YOUR_CODE = "Your code, which runs on every node";
    RUN_TESTS = "Run tests";
    SHORTCUT = "Ctrl or ⌘ + Enter";
    SAVED = "Saved in this browser";
    BACK_UP = "Back up";
    NOT_SAVED = "Kept only until this tab closes";
    NODE_API = "Node API";
    BACK_TO_TESTS = "Back to the tests";
    RESET = "Reset";

    // Notices.
    SHARED = "This solution came from a link.";
    SHARED_BESIDE_DRAFT = "This solution came from a link. Your own draft is unchanged, even if you edit this code.";
    NOT_THE_DRAFT = "This code differs from your saved draft, and is kept only until this tab closes.";
    ADOPT = "Make it my draft";
    BACK_TO_DRAFT = "Back to my draft";
    START_FRESH = "Open the starter";
    WAS_RESET = "The starter has replaced your draft.";
    WAS_ADOPTED = "This code is now your draft.";
    UNDO = "Undo";
    LINK_COPIED = "The link to this code is on your clipboard.";
    COPY_LINK = "Copy this link to share the code.";
    NO_EDITOR = "The editor didn’t load. Check your connection, and reload the page.";
    no_lab_link(why) = "The lab can’t open this run: {why}.";

    // The tests.
    RESULTS = "Test results";
    FAULT_SEARCH = "Fault search";
    SEARCH_COMES_LAST = "The fault search starts once all other tests pass.";
    PASSED = "passed";
    FAILED = "failed";
    RUNNING = "running";
    NOT_RUN = "not run";
    RUNNING_TESTS = "Running the tests…";
    SEARCHING = "The fixed tests pass. Searching for a failure…";
    search_progress(runs, all) = "Each run has random requests and faults. So far, {runs} of {all} have passed.";
    test_failed(test, headline) = "“{test}” failed. {headline}.";
    CANT_TEST = "The tests couldn’t run";
    because(problem) = "The reason: {problem}.";
    WORKER_FAILED = "the script engine didn’t load, or has crashed. Check your connection, and run the tests again";
    HINT = "Hint";
    hint_number(number, count) = "Hint {number} of {count}.";
    PREVIOUS_HINT = "Previous hint";
    NEXT_HINT = "Next hint";

    // A run.
    OUTDATED = "Outdated: the code has changed";
    SHRINKING = "Looking for a smaller run…";
    EDITED = "You edited this run.";
    UNDO_EDITS = "Undo";
    BACK_TO_SUMMARY = "Back to the summary";
    TEST_PASSES = "This test passes";
    TRY_TO_BREAK = "Try to break it: select an arrow, and drag its ring to delay the message.";
    EDITED_RUN_PASSES = "The edited run doesn’t fail so far";
    ONLY_THIS_RUN = "With your edits, the clients see nothing wrong. The test itself is unchanged.";
    found_in_run(number) = "Random run {number} failed. The search then removes the requests and faults that the failure doesn’t need.";
    USED_REPLIES = "Replies that the node waited for";
    LOSSES = "Lost messages are expected";
    SYMPTOM = "Red is the symptom; the mistake may be earlier";
    VALUES = "v1, v2… are values, not versions";
    lanes_show(key) = "The nodes’ lanes show {key}";
    CUT_SHORT = "This run is too long to draw here, so open it in the lab to see the rest";
    SELECT_AN_ARROW = "Select an arrow to see its line or edit it.";
    EARLIER = "‹ Event";
    LATER = "Event ›";
    PREVIOUS_EVENT = "Previous event";
    NEXT_EVENT = "Next event";
    NODE_STATE = "Node state";
    node_at(node, time) = "{node} at {time}";
    DOWN = "down";
    NOTHING_STORED = "Nothing is stored.";
    STORE = "node.store";
    DISK = "node.disk";
    VARIABLES = "Variables";
    NOT_SYNCED = "not synced";

    // The console.
    CONSOLE = "Console";
    printed(test, lines) = "“{test}” printed {lines}.";
    printed_elsewhere(test, lines) = "This run printed nothing, but “{test}” printed {lines}.";
    last_lines(count) = "These are the last {count}.";
    NO_OUTPUT = "No call of console.log was reached in the fixed tests.";

    // After a pass.
    ALL_PASSED = "All tests passed";
    no_violation(runs) = "Your code survived {runs} random runs, but that isn’t a proof.";
    search_more(runs) = "Search {runs} more";
    READ_LATENCY = "Read latency";
    UPDATE_LATENCY = "Update latency";
    MESSAGES = "Messages per request";
    YOURS = "Yours";
    REFERENCE = "Reference";
    AVERAGES = "Averages in a run without faults. Only messages between nodes count. Lower is better, but any correct solution passes.";
    WHY_IT_WORKS = "Why it works";
    YOUR_FIX = "Since your last failure";
    fixed_by(test, added, removed) = "To fix “{test}”, you added {added} and removed {removed}.";
    SHOW_FIXED_RUN = "Show the fixed test";
}

// The student of an assignment.
netsplit_texts::texts! {
    ENTER_NAME = "Enter your name to start, or to continue your work. This browser saves your work under that name, and your token includes it.";
    enter_right_name(name) = "Enter the correct name, and {name}’s work on every exercise moves to it. If you aren’t {name}, select “Switch student” instead.";
    NAME_IS_TAKEN = "This browser already has work under that name. If it is yours, cancel, and select “Switch student”.";
    NAME_NOT_SAVED = "The name couldn’t be changed, because this browser’s storage is full or turned off.";
    WORKING_AS = "Student:";
    SWITCH_STUDENT = "Switch student";
    CORRECT_NAME = "Correct the name";
    HAS_NAMED_WORK = "This browser has work on this exercise that was saved under a student’s name.";
    OPEN_OWN_WORK = "Enter your name";
    HAS_UNNAMED_WORK = "This browser has work on this exercise that was saved without a name.";
    USE_UNNAMED_WORK = "Continue that work";
    CANCEL = "Cancel";
    NAME = "Your name or student number";
    CONTINUE = "Continue";
}
