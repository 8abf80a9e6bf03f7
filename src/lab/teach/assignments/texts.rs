//! The texts of assignments.

use netsplit_texts::texts;

pub(crate) use crate::texts::link_unreadable;

texts! {
    YOUR_SOLUTIONS = "Your solutions";
    WHICH_SOLUTION = "All three solutions meet the goals. Whose writes are the slowest? And which site can each one afford to lose?";

    no_such_level(ids) = "there is no such level. The levels are {ids}";
    OUTAGE_RECORDED = "The outage was recorded, and students start with the cluster on the map.";
    GOAL_REMOVED = "Goal removed.";
    START_REPLACED = "Students now start with the cluster on the map.";
    SUBMISSIONS_CLEARED = "Submissions cleared.";
    PUZZLE_RESTARTED = "The puzzle was reset.";
    SCRIPTED_START = "a design can’t start with a custom protocol, so choose a built-in protocol, or assign an exercise";

    testing_stopped(name, why) = "Grading stopped at the solution of {name}: {why}. This doesn’t count against any student, and the finished results are kept.";
    LINK_FIRST = "Paste the assignment’s link first, and then open the submissions.";
    NO_TOKEN_PASTED = "The pasted text has no token. A token begins with “netsplit:”.";
}

// A missed goal, on the map, in the headline and on the meters.
texts! {
    misses_a_goal(harm) = "⟦This design misses a goal⟧⦃A goal is missed⦄: {harm}.";
    IN_THE_OUTAGE = "in the outage";
    if_failure(failure) = "if {failure}";
    in_a_test(harm) = "{harm} in a test";
    ONE_IS_LOST = "1 write is lost";
    are_lost(count) = "{count} writes are lost";
    typical_takes(call, time) = "a typical {call} takes {time}";
    slow_ones_take(call, time) = "slow {call}s take {time}";
    succeed(percent, call) = "{percent} of {call}s succeed";
    succeed_in_time(percent) = "{percent} of requests are on time";
    are_stale(percent) = "{percent} of reads are stale";
    per_second(count) = "only {count} requests succeed per second";
    OVER_BUDGET = "the cluster is over budget";
    IS_INCONSISTENT = "consistency is violated";
    REQUESTS_FAIL = "too many requests fail";
    TEST_FAILS = "its test fails";
    split_brain(old, new, role, lacking, lost) = "{old} and {new} are both {role}. {new} lacks {lacking} so far, and «{lost} will be lost»⟦ in all⟧.";
    WRITE = "write";
    LOST = "lost";
    TOO_SLOW = "too slow";
    GOAL_MISSED = "goal missed";
    WITHOUT_FAILURES = "without failures";
}
