//! The clock condition (Lamport 1978, "Logical Clocks"): if one event happened before another, its timestamp is smaller. A
//! vector is smaller if it is smaller in some entry and larger in none.
//!
//! Both orders are transitive, so it is enough to compare each event with the previous one on its node, and each receipt
//! with its send.

use netsplit_sim::observe::caption::LogicalTime;
use netsplit_sim::observe::milestone::{Milestone, Reached};

use super::{Run, witness};
use crate::{Witness, texts};

#[derive(Clone, Debug, Default)]
pub(super) struct ClockCondition {
    /// By node: its events, as indices into the milestones.
    events: Vec<Vec<usize>>,
}

impl ClockCondition {
    pub(super) fn observe(&mut self, run: Run<'_>, index: usize) -> Option<Witness> {
        let reached = &run.milestones[index];
        let time = time_of(reached)?;
        self.events.resize_with(self.events.len().max(reached.node.index() + 1), Vec::new);
        let received = reached.received.filter(|_| matches!(reached.milestone, Milestone::StampedReceipt(_)));
        let send = received.and_then(|(sender, message)| {
            let events = self.events.get(sender.index())?;
            events[..events.partition_point(|event| run.milestones[*event].next_message <= message)]
                .last()
                .copied()
        });
        let own = &mut self.events[reached.node.index()];
        let previous = own.last().copied();
        own.push(index);
        [send, previous].into_iter().flatten().find_map(|cause| {
            let earlier = &run.milestones[cause];
            let (kind, first, second) = violation(time_of(earlier)?, time)?;
            let node = (run.name)(reached.node);
            let sentence = if send == Some(cause) {
                texts::receipt_not_later((run.name)(earlier.node), kind, first, node, second)
            } else {
                texts::event_not_later(node, kind, first, second)
            };
            Some(witness(reached, earlier.node, &[], sentence))
        })
    }
}

fn time_of(reached: &Reached) -> Option<&LogicalTime> {
    match &reached.milestone {
        Milestone::Stamped(time) | Milestone::StampedReceipt(time) => Some(time),
        _ => None,
    }
}

/// The kind of timestamp that doesn't increase, and its two values.
fn violation(earlier: &LogicalTime, later: &LogicalTime) -> Option<(&'static str, String, String)> {
    if earlier.lamport >= later.lamport {
        return Some((texts::LAMPORT, earlier.lamport.to_string(), later.lamport.to_string()));
    }
    let is_smaller =
        earlier.vector != later.vector && earlier.vector.iter().zip(&later.vector).all(|(a, b)| a <= b);
    let text = |time: &LogicalTime| {
        format!("[{}]", time.vector.iter().map(u64::to_string).collect::<Vec<_>>().join(","))
    };
    (!is_smaller).then(|| (texts::VECTOR, text(earlier), text(later)))
}
