//! Lets another service keep its decisions in a Raft group, as the controller of a sharded cluster does.
//!
//! Raft doesn't interpret a decision. Each one holds the service's whole new state, so the service only ever needs the last.
//! The log isn't compacted, because decisions are rare and share most of their data.

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use netsplit_sim::digest::Digest;

use super::{Campaign, Command, Ctx, Disk, Flaw, Members, Message, Raft, Settings, Snapshot, What};
use crate::prelude::*;

#[derive(Clone, Debug)]
pub struct Decision {
    content: Rc<dyn Any>,
    digest: u64,
    bytes: u32,
}

impl PartialEq for Decision {
    fn eq(&self, other: &Self) -> bool {
        self.digest == other.digest
    }
}

impl Eq for Decision {}

impl Hash for Decision {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

impl Disk {
    /// The first disk of every node in a group that starts with these members. The other nodes are spares.
    pub(crate) fn of_group(members: Members) -> Self {
        Self::beginning_with(Snapshot { members, ..Snapshot::default() })
    }
}

impl Message {
    /// The size of the decisions that it carries.
    pub(crate) fn decision_bytes(&self) -> u32 {
        let Self::Append { entries, .. } = self else { return 0 };
        entries
            .iter()
            .map(|entry| if let What::Decision(decision) = &entry.what { decision.bytes } else { 0 })
            .sum()
    }
}

impl Raft {
    /// Boots a node with pre-vote, leader stickiness and check quorum. An election follows four missed heartbeats.
    pub(crate) fn embedded(me: NodeId, nodes: u16, heartbeat: Span, flaw: Flaw, disk: Disk) -> Self {
        let (timeout, spread) = (heartbeat * 4, heartbeat * 2);
        let settings =
            Settings { timeout, spread, heartbeat, snapshot: 0, flaw, ..Settings::defaults(nodes) };
        Self::boot(me, nodes, &settings, disk)
    }

    /// Starts the first election without waiting for a timeout.
    pub(crate) fn campaign_first(&mut self, context: Ctx<'_, '_>) {
        self.campaign(Campaign::Real, context);
    }

    /// Appends a decision. This node must be the leader.
    pub(crate) fn decide<T: Hash + 'static>(&mut self, content: T, bytes: u32, context: Ctx<'_, '_>) {
        let mut digest = Digest::default();
        content.hash(&mut digest);
        self.propose(
            What::Decision(Decision { content: Rc::new(content), digest: digest.finish(), bytes }),
            context,
        );
    }

    /// The last decision at or before an index of the log.
    pub(crate) fn decision<T: 'static>(&self, up_to: u64) -> Option<&T> {
        (1..=up_to.min(self.disk.log.end())).rev().find_map(|index| match &self.disk.log.get(index)?.what {
            What::Decision(decision) => decision.content.downcast_ref(),
            _ => None,
        })
    }

    /// Adds or removes a member, unless another change is still in progress. This node must be the leader.
    pub(crate) fn set_member(&mut self, node: NodeId, is_member: bool, context: Ctx<'_, '_>) {
        if self.unfinished_change().is_none() {
            self.command(if is_member { Command::Add } else { Command::Remove }, node, false, context);
        }
    }
}
