//! PRAM (pipelined random access memory; Lipton and Sandberg 1988): everybody sees the writes of each session in the order in
//! which that session made them.
//!
//! Each session has an order of all writes and its own reads, which keeps the session order of everybody, and in
//! which each of its reads returns the last write before it. It is what comes of sending writes down one
//! pipeline to each of the others. What others have read before they wrote does not matter.
//!
//! It is judged as `causality/views` says, session by session.

use crate::models::causality::origins::{self, Answer};
use crate::models::causality::{self, views};
use crate::{Checker, Input, Verdict, texts};

pub(crate) const CHECKER: Checker =
    Checker { name: "pram", title: texts::PRAM, explanation: texts::PRAM_MEANS, check };

fn check(input: &Input<'_>, budget: u64) -> Verdict {
    causality::verdict(input, budget, |graph, until, steps| {
        for session in 0..graph.sessions.len() as u32 {
            let readers =
                graph.sessions[session as usize].iter().copied().filter(|&index| graph.node(index).is_sure());
            let judge = |origins: &[_], steps: &mut _| views::pram(graph, origins, session, steps);
            match origins::settle(graph, readers, until, origins::any, steps, judge) {
                Answer::Holds => {}
                answer => return answer,
            }
        }
        Answer::Holds
    })
}
