//! The three kinds of causal consistency, as distinguished by Bouajjani, Enea, Guerraoui and Hamza (POPL
//! 2017, section 3). The patterns that violate them are in [`patterns`] and [`views`].
//!
//! - **Causal** (CC; Ahamad, Neiger, Burns, Kohli and Hutto 1995): one write may have caused another if the
//!   same session had made or read it before. A session that has seen the effect has also seen the cause.
//!   Concurrent writes may be seen in any order, which may even change from read to read.
//! - **Causal convergence** (CCv, also causal+; Lloyd, Freedman, Kaminsky and Andersen 2011): there is one
//!   order of all writes that respects the causal order, and a read returns the last write to its key among
//!   those that causally precede it. An example is a store that sends every write to all replicas and lets
//!   the higher timestamp win.
//! - **Causal memory** (CM; Ahamad and others 1995): each session sees all writes in one order that respects
//!   the causal order and explains all of the session's reads. Other sessions may see other orders.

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
    find_pattern: impl Fn(&Graph<'_>, &[Origin], &mut Steps) -> Option<BadPattern>,
) -> Verdict {
    causality::verdict(input, budget, |graph, until, steps| {
        origins::assign(graph, graph.all(), until, origins::any, steps, |origins, steps| {
            find_pattern(graph, origins, steps)
        })
    })
}
