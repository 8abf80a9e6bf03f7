//! Failover by the controller ([`crate::supervision`]). The replicas don't vote, so a group of two can fail over, as a shard of
//! Redis Cluster can: there, a majority of the other shards' masters authorises the promotion.
//!
//! The controller gives each new primary a higher epoch, and the backups reject older epochs as they do after an election.
//!
//! A backup that is promoted by force picks its epoch itself, like `CLUSTER FAILOVER TAKEOVER` in Redis. The controller
//! adopts that epoch when a replica reports it, unless the backup had missed a newer one.

use super::disk::Epoch;
use super::{PrimaryBackup, Role};
use crate::prelude::*;
use crate::supervision::Proposal;
use crate::texts;

#[watched]
impl PrimaryBackup {
    /// Takes the role that the membership gives this node, unless it has heard of a newer primary.
    pub(super) fn obey_controller(&mut self, context: &mut Context<'_, Self>) {
        let epoch = Epoch { number: self.membership.leader_since, node: self.membership.leader() };
        let known = self.disk.epoch.get();
        // A backup's rejection can tell a node about its own epoch before the controller does.
        let is_waiting = epoch == known && self.role != Role::Primary && !self.disk.resigned.get();
        // After a restart, only the epochs show that this node was promoted by force.
        let may_be_forced = std::mem::take(&mut self.is_forced) || epoch.node != self.me;
        if may_be_forced && self.role == Role::Primary && known > epoch {
            self.assume_membership();
        } else if epoch.node != self.me {
            self.on_newer(epoch, context);
        } else if epoch > known || is_waiting {
            self.follow(epoch, context);
            self.become_primary(context);
        }
        if self.role == Role::Primary {
            // A smaller in-sync set may be all that the waiting requests needed.
            self.commit(context);
            self.answer_if_confirmed(context);
        }
    }

    pub(super) fn ask_to_lead(&mut self, by_force: bool, context: &mut Context<'_, Self>) {
        let is_replaced = by_force && self.leading.replaced_by.is_some();
        if self.role == Role::Primary && self.membership.leader() == self.me && !is_replaced {
            return context.explain(texts::IS_PRIMARY);
        }
        if by_force {
            return self.lead_by_force(context);
        }
        if !self.membership.members.contains(&self.me) {
            return context.explain(texts::NOT_IN_SYNC);
        }
        self.disk.resigned.set(false);
        context.sync();
        self.proposal = Some(Proposal::Lead { by_force: false });
        context.explain(texts::NEEDS_CONTROLLER);
    }

    /// A primary that is demoted late knows of a newer epoch than its own.
    pub(super) fn newest_epoch(&self) -> Epoch {
        self.disk.epoch.get().max(self.leading.replaced_by.unwrap_or_default())
    }

    fn lead_by_force(&mut self, context: &mut Context<'_, Self>) {
        if self.membership.removed.contains(&self.me) {
            return context.explain(texts::IS_REMOVED);
        }
        self.proposal = None;
        self.follow(Epoch { number: self.newest_epoch().number + 1, node: self.me }, context);
        self.assume_membership();
        self.become_primary(context);
    }

    /// Uses the membership that the controller will decide once it learns of this node's epoch.
    fn assume_membership(&mut self) {
        let (me, has_in_sync_set) = (self.me, self.settings.in_sync);
        self.membership.members.retain(|node| *node != me && !has_in_sync_set);
        self.membership.members.insert(0, me);
        self.membership.leader_since = self.disk.epoch.get().number;
        self.is_forced = true;
    }
}
