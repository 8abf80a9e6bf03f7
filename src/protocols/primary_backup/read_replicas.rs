//! Backups that join a running cluster, like MongoDB's non-voting members. The primary ships its log to them, but they don't
//! count towards a commit or an election, and are never promoted. So adding one changes no quorum. Unlike in MongoDB, they
//! don't count towards a number of acknowledgements either.

use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Context, MemberChange, NextStep};
use netsplit_watch_macro::watched;

use super::about::Settings;
use super::primary::Peer;
use super::{PrimaryBackup, Role};

pub(super) fn next_step(replicas: &[Option<&PrimaryBackup>], change: MemberChange) -> NextStep {
    let log = |node: &PrimaryBackup| (node.disk.end(), node.disk.last_chain());
    // After a snapshot or a restart, an idle primary sends nothing that would tell the replica that it is up to date.
    let has_caught_up = |reader: &PrimaryBackup| {
        reader.following.has_caught_up()
            || replicas.iter().flatten().any(|other| other.role == Role::Primary && log(other) == log(reader))
    };
    if !change.is_join || replicas[change.node.index()].is_some_and(has_caught_up) {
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

    /// A read replica takes no part in failover.
    pub(super) fn settings_of(me: NodeId, voters: u16, parameters: &[u64]) -> Settings {
        let settings = Settings::new(parameters);
        Settings { automatic: settings.automatic && me.0 < voters, ..settings }
    }

    /// The backups and the read replicas. The primary starts to track any new one.
    pub(super) fn log_receivers(
        &mut self,
        context: &Context<'_, Self>,
    ) -> impl Iterator<Item = NodeId> + use<> {
        let readers = context.roster().added;
        readers.iter().for_each(|reader| self.track(reader));
        self.others().chain(readers.iter())
    }

    pub(super) fn track(&mut self, backup: NodeId) {
        if self.leading.peers.len() <= backup.index() {
            self.leading.peers.resize(backup.index() + 1, Peer::default());
        }
    }
}
