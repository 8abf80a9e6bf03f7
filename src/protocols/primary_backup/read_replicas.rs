//! Backups that join a running cluster, like MongoDB's non-voting members. The primary ships its log to them, but they don't
//! count towards a commit or an election, so adding one changes no quorum. Unlike in MongoDB, they don't count towards a
//! number of acknowledgements either.
//!
//! An operator can promote one by force. It then has the voters as its backups, but still no vote. With automatic failover
//! it sends heartbeats, so that the voters can replace it, but it doesn't watch them or confirm its reads.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::protocol::{MemberChange, NextStep};
use netsplit_sim::time::Time;

use super::primary::Peer;
use super::{Command, PrimaryBackup, ReadAt, Role};
use crate::prelude::*;
use crate::texts;

pub(super) fn next_step(
    replicas: &[Option<&PrimaryBackup>],
    change: MemberChange,
    _settled: Nodes,
) -> NextStep {
    let reader = replicas[change.node.index()];
    let is_primary = reader.is_some_and(|reader| reader.role == Role::Primary);
    if !change.is_join {
        return if is_primary { NextStep::Refuse(texts::PRIMARY_CANT_LEAVE) } else { NextStep::Finish };
    }
    let log = |node: &PrimaryBackup| (node.disk.end(), node.disk.last_chain());
    // After a snapshot or a restart, an idle primary sends nothing that would tell the replica that it is up to date.
    let has_caught_up = |reader: &PrimaryBackup| {
        reader.following.has_caught_up()
            || replicas.iter().flatten().any(|other| other.role == Role::Primary && log(other) == log(reader))
    };
    if is_primary || reader.is_some_and(|reader| has_caught_up(reader) && reader.has_applied_first_copy()) {
        NextStep::Finish
    } else {
        NextStep::Wait
    }
}

#[watched]
impl PrimaryBackup {
    pub(super) fn is_read_replica(&self) -> bool {
        self.me.0 >= self.nodes
    }

    /// Under a steady load, a replica with an apply delay has never applied its whole log.
    fn has_applied_first_copy(&self) -> bool {
        self.applied >= self.following.first_copy.unwrap_or(u64::MAX).min(self.disk.end())
    }

    pub(super) fn command_read_replica(&mut self, command: Command, context: &mut Context<'_, Self>) {
        match command {
            Command::Demote if self.role == Role::Primary => self.demote(context),
            Command::Demote => context.explain(texts::IS_NOT_PRIMARY),
            _ if self.role == Role::Primary => context.explain(texts::IS_PRIMARY),
            Command::Force if self.settings.fails_over() && !self.settings.has_epochs() => {
                context.explain(texts::LOWEST_LEADS);
            }
            Command::Force => {
                self.force(context);
                self.begin_heartbeats(context);
            }
            _ => context.explain(texts::NEEDS_FORCE),
        }
    }

    /// Whether this is a promoted read replica whose heartbeats the voters expect.
    pub(super) fn is_watched_reader(&self) -> bool {
        self.is_read_replica() && self.role == Role::Primary && self.settings.fails_over()
    }

    /// Makes room in the failure detector for a read replica that has become primary.
    pub(super) fn watch(&mut self, node: NodeId, now: Time) {
        self.detector.include(node, now);
        let count = self.stands.len().max(node.index() + 1);
        self.stands.resize(count, true);
        self.lost_primary.resize(count, None);
        self.last_heartbeats.resize(count, None);
    }

    /// The read replicas other than this node.
    pub(super) fn other_readers(&self, context: &Context<'_, Self>) -> Nodes {
        context.roster().added.without(self.me)
    }

    /// Whether this node takes part in automatic failover. A read replica never does.
    pub(super) fn is_automatic(&self) -> bool {
        self.settings.is_automatic() && !self.is_read_replica()
    }

    /// A promoted read replica doesn't ask the voters to confirm its reads.
    pub(super) fn confirms_reads(&self, mode: ReadAt) -> bool {
        self.settings.confirms_reads(mode) && (self.settings.in_sync || !self.is_read_replica())
    }

    /// The backups and the read replicas. The primary starts to track any new one.
    pub(super) fn log_receivers(
        &mut self,
        context: &Context<'_, Self>,
    ) -> impl Iterator<Item = NodeId> + use<> {
        let readers = self.other_readers(context);
        readers.iter().for_each(|reader| self.track(reader));
        self.others().chain(readers.iter())
    }

    pub(super) fn track(&mut self, backup: NodeId) {
        if self.leading.peers.len() <= backup.index() {
            self.leading.peers.resize(backup.index() + 1, Peer::default());
        }
    }
}
