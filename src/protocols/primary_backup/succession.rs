//! Says whose log can replace this replica's, so that the simulator can tell which acknowledged writes are at risk.

use netsplit_sim::collections::node_set::Nodes;

use super::{PrimaryBackup, Role};
use crate::portable::Portable;
use crate::prelude::*;
use crate::supervision::Proposal;

impl PrimaryBackup {
    pub(super) fn succession(&self) -> Succession {
        if !self.settings.has_epochs() {
            return self.succession_without_epochs();
        }
        let voters = Nodes::first(self.nodes.into());
        let is_unclean = self.settings.unclean_election && self.settings.fails_over();
        let successors = match (self.settings.is_supervised(), self.settings.in_sync && !is_unclean) {
            (true, true) => {
                // The controller also adopts a primary that was promoted by force, even if that has lost its disk since.
                let members: Nodes = self.membership.members.iter().copied().collect();
                Successors::Appointed(members.with(self.newest_epoch().node))
            }
            (true, false) => Successors::Appointed(voters),
            (false, _) => Successors::Elected { voters, log: self.rank() },
        };
        let is_promoted = matches!(self.proposal, Some(Proposal::Lead { .. }));
        let is_removed = self.membership.removed.contains(&self.leader());
        // A primary that is demoted late still serves, but it has lost.
        let leads = self.role == Role::Primary && self.leading.replaced_by.is_none();
        Succession {
            term: self.newest_epoch().rank(),
            leads,
            has_lost_leader: is_promoted || is_removed || self.is_automatic() && self.has_lost_primary(),
            successors,
            can_seize: true,
            failover_time: self
                .settings
                .fails_over()
                .then_some(self.settings.suspect_after + self.settings.heartbeat),
        }
    }

    /// The lowest-numbered primary stays. With automatic failover that is the first node, whenever it returns.
    fn succession_without_epochs(&self) -> Succession {
        let is_demoted = self.disk.resigned.get();
        let takes_over = self.is_automatic() && self.me == NodeId(0) && !is_demoted;
        let leads = self.role == Role::Primary || takes_over;
        Succession {
            term: if leads { u64::MAX - u64::from(self.me.0) } else { 0 },
            leads,
            // A demoted node becomes eligible again as soon as it follows another primary.
            has_lost_leader: self.is_automatic() && is_demoted,
            successors: Successors::Rivals,
            can_seize: true,
            failover_time: None,
        }
    }
}
