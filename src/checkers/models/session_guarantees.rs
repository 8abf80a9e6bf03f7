//! The checkers for the four session guarantees (Terry et al. 1994). [`super::causality::guarantees`] defines
//! them by session order and reads-from alone, and explains which violations clients can prove.
//! [`super::by_clock`] has real-time versions of two of them.

use crate::models::causality::guarantees::{Guarantee, ask};
use crate::models::causality::verdict;
use crate::{Checker, texts};

pub(crate) const READ_YOUR_WRITES: Checker = Checker {
    name: "read-your-writes",
    title: texts::READ_YOUR_WRITES,
    explanation: texts::READ_YOUR_WRITES_MEANS,
    check: |input, budget| {
        verdict(input, budget, |graph, until, steps| ask(graph, Guarantee::ReadYourWrites, until, steps))
    },
};

pub(crate) const MONOTONIC_READS: Checker = Checker {
    name: "monotonic-reads",
    title: texts::MONOTONIC_READS,
    explanation: texts::MONOTONIC_READS_MEANS,
    check: |input, budget| {
        verdict(input, budget, |graph, until, steps| ask(graph, Guarantee::MonotonicReads, until, steps))
    },
};

pub(crate) const MONOTONIC_WRITES: Checker = Checker {
    name: "monotonic-writes",
    title: texts::MONOTONIC_WRITES,
    explanation: texts::MONOTONIC_WRITES_MEANS,
    check: |input, budget| {
        verdict(input, budget, |graph, until, steps| ask(graph, Guarantee::MonotonicWrites, until, steps))
    },
};

/// Also called session causality.
pub(crate) const WRITES_FOLLOW_READS: Checker = Checker {
    name: "writes-follow-reads",
    title: texts::WRITES_FOLLOW_READS,
    explanation: texts::WRITES_FOLLOW_READS_MEANS,
    check: |input, budget| {
        verdict(input, budget, |graph, until, steps| ask(graph, Guarantee::WritesFollowReads, until, steps))
    },
};
