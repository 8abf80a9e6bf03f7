//! The four session guarantees within one set. A read of a set shows which insertions its server had, so the
//! definitions of Terry et al. (1994) apply directly. A read that lacks a permanent insertion violates
//!
//! - **read your writes** if its own session had made the insertion;
//! - **monotonic reads** if its session had read the element before;
//! - **monotonic writes** if it includes a later insertion by the same session;
//! - **writes follow reads** if it includes an insertion that a session made after reading the element.
//!
//! [`super::guarantees`] finds the violations that involve other keys too.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;

use crate::models::causality::guarantees::Guarantee;
use crate::models::causality::origins::{Answer, Origin, Steps, Violation};
use crate::models::causality::patterns::BadPattern;
use crate::models::causality::{Graph, NodeIndex};

/// How many missing insertions, or readers of them, can be examined in one step.
const PER_STEP: u64 = 8;

/// Checks one guarantee, using only the responses up to the event `until`.
pub(super) fn ask(graph: &Graph<'_>, guarantee: Guarantee, until: u64, steps: &mut Steps) -> Answer {
    let mut reads: Vec<NodeIndex> =
        graph.set_reads().filter(|&read| graph.node(read).returned <= until).collect();
    if reads.is_empty() {
        return Answer::Holds;
    }
    reads.put_in_order_by_key(|&read| graph.node(read).returned);
    // For each insertion, each session's first read of it, sorted by session.
    let mut readers: Vec<Vec<(u32, NodeIndex)>> = vec![Vec::new(); graph.nodes.len()];
    for read in reads {
        let node = graph.node(read);
        // Each session's last insertion among those that the read saw.
        let mut last: BTreeMap<u32, NodeIndex> = BTreeMap::new();
        for insertion in graph.early_insertions(read) {
            let last = last.entry(graph.node(insertion).session).or_insert(insertion);
            *last = insertion.max(*last);
            let readers = &mut readers[insertion as usize];
            if let Err(place) = readers.binary_search_by_key(&node.session, |&(session, _)| session) {
                readers.insert(place, (node.session, read));
            }
        }
        let seen_after = |earlier: NodeIndex| {
            let later = *last.get(&graph.node(earlier).session)?;
            graph.is_in_session_before(earlier, later).then_some(later)
        };
        let insertions = graph.permanent_insertions(read).iter().copied();
        let called = insertions.take_while(|&insertion| graph.node(insertion).invoked < node.returned);
        let mut examined = 0;
        for missed in called.filter(|&insertion| !graph.includes(read, insertion)) {
            examined += 1 + readers[missed as usize].len() as u64;
            let mut readers = readers[missed as usize].iter().map(|&(_, reader)| reader);
            let path = match guarantee {
                Guarantee::ReadYourWrites => {
                    graph.is_in_session_before(missed, read).then(|| vec![missed, read])
                }
                Guarantee::MonotonicReads => readers
                    .find(|&reader| graph.is_in_session_before(reader, read))
                    .map(|reader| vec![missed, reader, read]),
                Guarantee::MonotonicWrites => seen_after(missed).map(|later| vec![missed, later, read]),
                Guarantee::WritesFollowReads => {
                    readers.find_map(|reader| Some(vec![missed, reader, seen_after(reader)?, read]))
                }
            };
            if let Some(path) = path {
                let (bad, origins) =
                    (BadPattern::MissedInsertion(path), vec![Origin::Unassigned; graph.nodes.len()]);
                return Answer::Broken(Box::new(Violation { bad, origins, is_one_of_several: false }));
            }
        }
        steps.spend(examined / PER_STEP);
        if steps.are_spent() {
            return Answer::OutOfSteps;
        }
    }
    Answer::Holds
}
