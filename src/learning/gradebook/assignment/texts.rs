//! The texts of assignments and their results.

use netsplit_texts::texts;

texts! {
    CANT_START = "a run couldn’t be started";
    AN_ASSIGNMENT = "Change the protocol and the placement of the nodes until you meet every goal. Submit your answer on the course page.";
    A_PUZZLE = "Solve the puzzle, and explain why your edits violate the guarantee. Submit your token on the course page.";
    SOLVE_THE_PUZZLE = "Solve the puzzle";
    WITHIN_PAR = "Use no more edits than par";
    no_such_puzzle(name) = "this version of Netsplit has no puzzle named “{name}”";
    NOT_THIS_PUZZLE = "This run isn’t an answer to this puzzle: it changes more than the diagram allows.";
    IS_SOLVED = "solved";
    NOT_SOLVED_YET = "not solved yet";
    edits_and_par(edits, par) = "edits: {edits}, par: {par}";
    EDIT = "edit";
    NO_ASSIGNMENT = "expected an assignment link, which contains #/task/ or #assignment=";
    DAMAGED_ASSIGNMENT = "the assignment link is incomplete or damaged";
    NO_MOVED_ROLE = "Grading applies every move from the start, when there is no leader yet. Name the node that moves.";
    NO_NEW_FLAW = "The assignment doesn’t allow switching on a deliberate flaw.";
    not_allowed(part) = "The assignment doesn’t allow changing {part}.";
    cant_be_replayed(why) = "Can’t be replayed: {why}.";
    bad_goal(number, why) = "Goal {number} can’t be read: {why}.";
    TOO_BUSY = "This cluster produces too many events to be checked. Use fewer nodes or requests.";
    NO_RESPONSES = "no request got a response";
    met_by_waiting(goal) = "Goal {goal} is met only under this assignment’s older rule, which overlooks clients that are kept waiting. The grade isn’t affected.";
    when(measured, failure) = "{measured} (when {failure})";
    one_fails(name) = "{name} fails";
    several_fail(names) = "{names} fail together";
    sharding(scheme) = "{scheme} sharding";
    nodes_in(count, site) = "{count} in {site}";
    NODE = "node";
    NO_TOKENS = "No submissions were found in this text. A submission begins with “netsplit:”.";
    EARLIER_VERSION = "This assignment was made with an earlier version of Netsplit. It is graded on today’s simulator, so a borderline result may differ from what a student saw then.";
    EDITED = "This token was edited or truncated: its checksum doesn’t match its name and run.";
    OTHER_LINK = "This token is for a different assignment, or for another version of this assignment’s link, so it gets no grade.";
    NO_SCRIPT = "The assignment doesn’t allow a custom protocol.";
    SCRIPTED_START = "a design can’t start with a custom protocol; assign an exercise instead";

    AN_EXERCISE = "Write a solution that passes every test, and explain why it works. Submit your token on the course page.";
    no_such_exercise(id) = "this version of Netsplit has no exercise named “{id}”";
    OTHER_ASSIGNMENT = "this assignment is for a different exercise";
    NOT_THIS_EXERCISE = "This token is for a different assignment.";
    cant_be_tested(why) = "Can’t be tested: {why}.";
    PASSED = "Passed every test";
    passed_all(all) = "Passed all {all} tests.";
    NEWER_TESTS_FAIL = "Newer tests, which don’t count for this assignment, found a failure.";
    FAILS_NEWER_TESTS = "This code fails tests that were added after the assignment was set. The grade isn’t affected.";
    test_failed(passed, all, test, why) = "Passed {passed} of {all} tests. The test “{test}” failed. {why}";
    search_failed(passed, all, why) = "Passed {passed} of {all} tests. The fault search found a failure. {why}";
    also_failed(tests) = "Also failed: {tests}.";
    quoted(name) = "“{name}”";
    FAULT_SEARCH = "Fault search";
    SEARCH_WAS_SKIPPED = "The fault search didn’t run, so it counts as failed.";
    finding(headline, sentence) = "{headline}: {sentence}";

    PRICES = "the nodes’ prices";
    you_may_change(parts) = "You may change {parts}.";
    goals_needed(needed, all) = "You need to meet only {needed} of the {all} goals.";
    is_fixed(nodes) = "You can’t move or remove {nodes}.";
    sites_fail_together(distance) = "Sites within {distance} of each other fail together.";

    NO_OUTAGE = "A goal is tested in the outage, but the assignment has none.";
    NO_FAULTS = "The run on the map has no faults. Crash a node or cut a link first.";
    outage_too_long(most) = "An outage can last at most {most}, from its first step to its last.";
    outage_needs(name) = "The outage involves {name}, so you can’t remove it.";
    sends(client, rate) = "{client} sends {rate} requests a second";
    step_at(time, step) = "{time}: {step}";

    request(client, call, time, harm) = "{client}’s {call} at {time} {harm}.";
    READ = "read";
    WRITE = "write";
    WAS_LOST = "was acknowledged, but then lost";
    WAS_OVERWRITTEN = "was acknowledged, but a concurrent write replaced it";
    WAS_STALE = "returned a stale value";
    IS_IN_VIOLATION = "is part of the violation";
    took(time) = "took {time}";
    failed_after(time) = "failed after {time}";
    is_waiting(time) = "still had no response after {time}";
}

pub(crate) const PERMISSIONS: [&str; 12] = [
    "the protocol",
    "the nodes",
    "the network",
    "the clients",
    "the faults",
    "the number of nodes",
    "the nodes’ locations",
    "the hardware",
    "the replication",
    "the protocol’s settings",
    "the sharding",
    "the clients’ retries",
];
pub(crate) const TRIALS: [&str; 4] =
    ["when nothing fails", "when any one node fails", "when any one site fails", "despite the outage"];
