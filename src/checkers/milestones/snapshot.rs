//! Consistent snapshots (Chandy and Lamport 1985, section 3): every recorded receipt has a recorded send, and a channel's recorded
//! state is exactly the transfers whose send is recorded and whose receipt isn't.
//!
//! An event is part of a snapshot if it came before its node recorded that snapshot. The checker ignores the markers.

use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::milestone::{Milestone, Reached, SnapshotStep};

use super::{Run, witness};
use crate::{Witness, texts};

#[derive(Clone, Debug, Default)]
pub(super) struct Snapshots {
    /// The node of each recording so far.
    recorded: Vec<NodeId>,
    transfers: Vec<Transfer>,
}

#[derive(Clone, Debug)]
struct Transfer {
    /// Its sender, receiver and sequence number.
    id: (NodeId, NodeId, u64),
    tickets: u64,
    /// The first snapshot that includes its send.
    sent: usize,
    /// The first snapshot that includes its receipt, or `usize::MAX` while it is in flight.
    received: usize,
}

impl Snapshots {
    pub(super) fn observe(&mut self, run: Run<'_>, reached: &Reached) -> Option<Witness> {
        let Milestone::Snapshot { step, .. } = reached.milestone else { return None };
        let (node, name) = (reached.node, run.name);
        let next = self.recorded.iter().filter(|other| **other == node).count();
        let (from, sentence) = match step {
            SnapshotStep::Sent { to, number, tickets } => {
                self.transfers.push(Transfer {
                    id: (node, to, number),
                    tickets,
                    sent: next,
                    received: usize::MAX,
                });
                return None;
            }
            SnapshotStep::Received { from, number } => {
                self.transfers.iter_mut().rfind(|one| one.id == (from, node, number))?.received = next;
                return None;
            }
            SnapshotStep::Recorded { .. } => {
                self.recorded.push(node);
                let is_unsent = |one: &&Transfer| one.id.1 == node && one.received <= next && one.sent > next;
                let from = self.transfers.iter().find(is_unsent)?.id.0;
                (from, texts::receipt_without_send(name(node), name(from)))
            }
            SnapshotStep::RecordedChannel { snapshot, from, tickets } => {
                let crosses = |one: &&Transfer| {
                    (one.id.0, one.id.1) == (from, node) && one.sent <= snapshot && one.received > snapshot
                };
                let in_flight: u64 = self.transfers.iter().filter(crosses).map(|one| one.tickets).sum();
                if in_flight == tickets {
                    return None;
                }
                (from, texts::wrong_channel_state(name(from), name(node), tickets, in_flight))
            }
        };
        Some(witness(reached, from, &[], sentence))
    }
}
