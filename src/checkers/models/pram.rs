//! PRAM (pipelined random access memory; Lipton and Sandberg 1988): every session sees the writes of each
//! other session in the order in which they were made.
//!
//! For each session, there must be an order of all writes and its own reads that respects every session's
//! order, and in which each of its reads returns the last preceding write. A system provides this if it sends
//! each session's writes to the others over FIFO channels. It doesn't matter what a writer had read before it
//! wrote.
//!
//! [`views`] checks it, one session at a time.

use crate::models::causality::origins::{self, Answer};
use crate::models::causality::{self, views};
use crate::{Checker, Input, Verdict, texts};

pub(crate) const CHECKER: Checker =
    Checker { name: "pram", title: texts::PRAM, explanation: texts::PRAM_MEANS, check };

fn check(input: &Input<'_>, budget: u64) -> Verdict {
    causality::verdict(input, budget, |graph, until, steps| {
        for session in 0..graph.sessions.len() as u32 {
            let readers = graph.sessions[session as usize]
                .iter()
                .copied()
                .filter(|&index| graph.node(index).has_known_outcome());
            let find_pattern = |origins: &[_], steps: &mut _| views::pram(graph, origins, session, steps);
            match origins::assign(graph, readers, until, origins::any, steps, find_pattern) {
                Answer::Holds => {}
                answer => return answer,
            }
        }
        Answer::Holds
    })
}
