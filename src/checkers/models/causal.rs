//! The three kinds of causal consistency, kept apart as by Bouajjani, Enea, Guerraoui and Hamza (POPL 2017, section 3). The
//! patterns that break them are in `causality/patterns` and `causality/views`.
//!
//! - **Causal** (CC; Ahamad, Neiger, Burns, Kohli and Hutto 1995): if one write may have caused another, because the same
//!   session had made or read it before, a session that has seen the effect has seen the cause. Concurrent writes may be
//!   seen in any order, which may even change from read to read.
//! - **Causal convergence** (CCv, also causal+; Lloyd, Freedman, Kaminsky and Andersen 2011): all writes stand in one order
//!   that keeps the causal order, and a read returns the last write to the key that it comes after. A store that sends
//!   every write to all copies and lets the higher timestamp win is of this kind.
//! - **Causal memory** (CM; Ahamad and others 1995): each session sees all writes in one order that keeps the causal order,
//!   and everything that it ever read fits into that order. Other sessions may have other orders.

use crate::models::causality::origins::{self, Origin, Steps};
use crate::models::causality::patterns::{self, BadPattern};
use crate::models::causality::{self, Graph, views};
use crate::{Checker, Input, Verdict, texts};

pub(crate) const CAUSAL: Checker = Checker {
    name: "causal",
    title: texts::CAUSAL,
    explanation: texts::CAUSAL_MEANS,
    check: |input, budget| {
        check(input, budget, |graph, origins, steps| patterns::causal(graph, origins, steps).err())
    },
};

pub(crate) const CAUSAL_CONVERGENCE: Checker = Checker {
    name: "causal-convergence",
    title: texts::CAUSAL_CONVERGENCE,
    explanation: texts::CAUSAL_CONVERGENCE_MEANS,
    check: |input, budget| check(input, budget, patterns::convergent),
};

pub(crate) const CAUSAL_MEMORY: Checker = Checker {
    name: "causal-memory",
    title: texts::CAUSAL_MEMORY,
    explanation: texts::CAUSAL_MEMORY_MEANS,
    check: |input, budget| check(input, budget, views::memory),
};

fn check(
    input: &Input<'_>,
    budget: u64,
    judge: impl Fn(&Graph<'_>, &[Origin], &mut Steps) -> Option<BadPattern>,
) -> Verdict {
    causality::verdict(input, budget, |graph, until, steps| {
        origins::settle(graph, graph.all(), until, origins::any, steps, |origins, steps| {
            judge(graph, origins, steps)
        })
    })
}
