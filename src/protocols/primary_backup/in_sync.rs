//! The in-sync set, as in Kafka. A write is committed once every replica in the set has it, so any of them can replace the primary.
//!
//! The primary measures how far each backup lags, and proposes a new set to the controller. It keeps waiting for a backup until the
//! controller has taken it out, and it waits for one from the moment that it proposes to add it. So it always waits for every
//! replica that the controller might promote. Kafka's source calls these replicas the maximal in-sync set. With automatic failover, the
//! controller also takes out a backup whose heartbeats stop, as Kafka's does when a broker's session ends.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::time::Time;

use super::{Flaw, PrimaryBackup, Role, Timer};
use crate::prelude::*;
use crate::supervision::Proposal;

/// A primary's measurements of its backups.
#[derive(Clone, Default)]
pub(super) struct Lag {
    /// Recent times, oldest first, with the end of the log at each.
    ends: Vec<(Time, u64)>,
    /// By node: the last time whose whole log the node is known to have.
    caught_up_to: Vec<Option<Time>>,
    /// The backups that were within `max_lag` at the last check.
    keeping_up: Nodes,
}

#[watched]
impl Lag {
    /// The controller takes out a backup that it suspects, however recently that one was in sync. It counts again once it responds.
    pub(super) fn forget_all_but(&mut self, members: &[NodeId]) {
        self.keeping_up = self.keeping_up.iter().filter(|node| members.contains(node)).collect();
        for (node, caught_up_to) in (0..).map(NodeId).zip(&mut self.caught_up_to) {
            caught_up_to.take_if(|_| !members.contains(&node));
        }
    }
}

#[watched]
impl PrimaryBackup {
    fn in_sync(&self) -> Nodes {
        self.membership.members.iter().copied().collect()
    }

    /// The nodes that the controller may still put into the set, even if this node has crashed since it proposed them.
    fn proposed(&self) -> Option<Nodes> {
        self.disk.proposed.get().filter(|(epoch, _)| *epoch == self.membership.epoch).map(|(_, nodes)| nodes)
    }

    /// The backups that a write or a read waits for, or `None` if the controller has replaced this primary. A backup that is nearly
    /// in sync is among them, because under load it could otherwise never reach the commit index.
    pub(super) fn awaited(&self) -> Option<Nodes> {
        let (in_sync, proposed) = (self.in_sync(), self.proposed().unwrap_or_default());
        let is_awaited = |node: &NodeId| {
            self.leading.lag.keeping_up.contains(*node)
                || self.settings.flaw != Flaw::ShrinksAlone
                    && (in_sync.contains(*node) || proposed.contains(*node))
        };
        (self.membership.leader() == self.me).then(|| self.others().filter(is_awaited).collect())
    }

    pub(super) fn has_too_few_in_sync(&self, write: Request) -> bool {
        self.settings.in_sync
            && self.membership.members.len() < usize::from(self.settings.min_in_sync)
            && self.acks_for(write) > 0
    }

    /// A new or restarted primary gives each in-sync backup `max_lag` to respond.
    pub(super) fn reset_lag(&mut self, context: &Context<'_, Self>) {
        if self.settings.in_sync {
            let (now, keeping_up) = (context.monotonic_clock(), self.in_sync());
            let caught_up_to =
                (0..self.nodes).map(|node| keeping_up.contains(NodeId(node)).then_some(now)).collect();
            self.leading.lag = Lag { caught_up_to, keeping_up, ..Lag::default() };
        }
    }

    /// Called for each acknowledgement.
    pub(super) fn measure_lag(&mut self, backup: NodeId, context: &Context<'_, Self>) {
        let lag = &mut self.leading.lag;
        let (Some(known), Some(matched)) =
            (lag.caught_up_to.get_mut(backup.index()), self.leading.peers[backup.index()].matched)
        else {
            return;
        };
        let now = (context.monotonic_clock(), self.disk.end());
        let reached = lag.ends.iter().chain([&now]).rfind(|(_, end)| *end <= matched);
        *known = (*known).max(reached.map(|(time, _)| *time));
    }

    /// Runs once per heartbeat. The heartbeat asks for an acknowledgement, so that an idle backup can't fail unnoticed.
    pub(super) fn check_lag(&mut self, context: &mut Context<'_, Self>) {
        self.heartbeat_timer = Some(context.set_timer(self.settings.heartbeat, Timer::Heartbeat));
        if self.role != Role::Primary || self.membership.leader() != self.me {
            return;
        }
        let (now, end) = (context.monotonic_clock(), self.disk.end());
        // Lag is sampled once per heartbeat, so it can look that much longer than it is.
        let is_recent = |time: Time| now.since(time).0 <= self.settings.max_lag.0 + self.settings.heartbeat.0;
        let backups = self.others().filter(|node| !self.membership.removed.contains(node));
        let lag = &mut self.leading.lag;
        lag.keeping_up =
            backups.filter(|node| lag.caught_up_to[node.index()].is_some_and(is_recent)).collect();
        lag.ends.retain(|(time, earlier)| is_recent(*time) && *earlier < end);
        lag.ends.push((now, end));
        for backup in self.others() {
            self.ship(backup, end, true, context);
        }
        self.propose_in_sync_set(context);
        self.commit(context);
        self.answer_if_confirmed(context);
    }

    fn propose_in_sync_set(&mut self, context: &mut Context<'_, Self>) {
        // The entries up to the barrier may have been committed by an earlier primary.
        let needed = self.disk.committed.get().max(self.leading.barrier);
        let (in_sync, proposed) = (self.in_sync(), self.proposed());
        let is_in_sync = |node: &NodeId| {
            in_sync.contains(*node) || self.leading.peers[node.index()].matched >= Some(needed)
        };
        let wanted = self.leading.lag.keeping_up.iter().filter(is_in_sync).collect::<Nodes>().with(self.me);
        // An earlier proposal stays open until there is a new epoch, so even the current set may be worth proposing.
        if wanted != in_sync || proposed.is_some() {
            let all = proposed.unwrap_or_default().iter().fold(wanted, Nodes::with);
            if proposed != Some(all) {
                self.disk.proposed.set(Some((self.membership.epoch, all)));
                context.sync();
            }
            self.proposal = Some(Proposal::Members(wanted));
        }
    }
}
