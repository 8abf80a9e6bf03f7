//! Responds to a client's health check.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::ClientId;
use netsplit_sim::layout::Routing;

use super::{PrimaryBackup, ReadAt, Role};
use crate::prelude::*;

impl PrimaryBackup {
    /// A backup may have to forward any read with a session token, so such a read counts as forwarded.
    pub(super) fn readiness_in_role(&self, check: &HealthCheck) -> Readiness {
        let reads = check.is_read().then(|| self.read_mode(check.level));
        match self.role {
            _ if reads == Some(ReadAt::Any) => Readiness::Serves,
            Role::Primary if self.refuses_in_isolation() => Readiness::Unavailable,
            Role::Primary => {
                Readiness::with_quorum(self.has_enough_backups(check), Nodes::first(self.nodes.into()))
            }
            Role::Candidate => Readiness::Unavailable,
            Role::Backup if self.leader() == self.me => Readiness::Unavailable,
            Role::Backup if self.settings.routing == Routing::Redirect && reads != Some(ReadAt::Session) => {
                Readiness::Redirects(self.leader())
            }
            Role::Backup => Readiness::Forwards(self.leader()),
        }
    }

    fn has_enough_backups(&self, check: &HealthCheck) -> bool {
        // The backups respond to a replaced primary's pings, but reject its epoch.
        let reached =
            if self.leading.replaced_by.is_some() { Nodes::default().with(self.me) } else { check.reached };
        if check.is_read() {
            let mode = self.read_mode(check.level);
            let is_confirmed = !self.confirms_reads(mode) || self.is_confirmed_by(reached);
            return mode == ReadAt::Session || is_confirmed && self.has_committed_inherited_log();
        }
        let write = Request { op: OpId(0), client: ClientId(0), call: check.call, level: check.level };
        match self.acks_for(write) {
            0 => true,
            _ if self.settings.in_sync => self.is_confirmed_by(reached) && !self.has_too_few_in_sync(write),
            acks => reached.count() as usize > acks,
        }
    }
}
