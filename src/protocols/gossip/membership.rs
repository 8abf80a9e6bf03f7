//! Peers that join and leave. A newcomer pulls a peer's data before clients use it, and a leaving node pushes its own before it
//! is switched off, as in Bayou (Petersen and others, SOSP 1997). Both use anti-entropy even if the cluster spreads
//! rumours, because old updates are no longer rumours.
//!
//! Unlike in Bayou, the list of peers comes from service discovery, and a departed node stays in the version vectors.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::protocol::{MemberChange, NextStep};

use super::Gossip;

/// A crash resets it, and the operator then asks again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Member,
    Joining,
    /// It has merged a peer's data since it began to join.
    Joined,
    Leaving,
}

pub(super) fn next_step(replicas: &[Option<&Gossip>], change: MemberChange, settled: Nodes) -> NextStep {
    let Some(node) = replicas[change.node.index()] else { return NextStep::Wait };
    let mut peers = settled.iter().filter_map(|peer| replicas[peer.index()]).peekable();
    let is_done = match (node.stage, change.is_join) {
        (Stage::Joined, true) => true,
        // A peer that has nothing new doesn't reply to a pull.
        (Stage::Joining, true) => {
            peers.peek().is_some() && peers.all(|peer| node.disk.covers(&peer.disk.known()))
        }
        (Stage::Leaving, false) => peers.any(|peer| peer.disk.covers(&node.disk.known())),
        _ => return NextStep::Ask(change.node),
    };
    if is_done { NextStep::Finish } else { NextStep::Wait }
}
