//! Backups that join a running cluster, like MongoDB's non-voting members. The primary ships its log to them, but they don't
//! count towards a commit or an election, and are never promoted. So adding one changes no quorum. Unlike in MongoDB, they
//! don't count towards a number of acknowledgements either.

use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Context;
use netsplit_watch_macro::watched;

use super::PrimaryBackup;
use super::about::Settings;
use super::primary::Peer;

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
