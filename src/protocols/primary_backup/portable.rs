//! How a shard's data moves from one group of a primary and its backups to another. See [`crate::portable`]
//! for sealing.
//!
//! If the primary confirms its reads (with automatic failover and epochs), at least a majority is sealed.
//! Their most up-to-date log counts, by the same rule as in an election, so it has every write that an
//! election would keep. If `acks` is low, more nodes are sealed, so that the rest are too few to acknowledge
//! a write, and every acknowledged write is on a sealed node. The rest can't serve reads either, because that
//! needs a majority.
//!
//! With a controller, only the primary is sealed, because no other node can be promoted during the handover. The
//! exception is a promotion by force on a node that hasn't heard of the sealing, and its writes are lost.
//!
//! With any other settings, a node may serve a request without contacting another, so all nodes are sealed.
//!
//! With epochs off, the log of the lowest-numbered primary counts, because that primary would win if two of
//! them met. If there is no primary, the longest log counts.
//!
//! The new group gets the state after the whole log, including uncommitted entries, just as a new primary
//! would commit the entries that it finds. Every new member starts with that state as a snapshot, in the next
//! epoch, and the first member is primary. So the group needs no election or promotion to start. If its first
//! member is down, the usual failover applies.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::sharding::Membership;

use super::disk::{Disk, Epoch};
use super::{PrimaryBackup, Role, Settings, WithoutMajority, retries};
use crate::parts::pieces::Piece;
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;
use crate::supervision::{Proposal, Rule, Standing, Supervision};

impl Portable for PrimaryBackup {
    type Parcel = Piece;

    fn sealed_by(settings: &Settings, members: u16) -> u16 {
        // Without confirmation a single node may answer reads on its own.
        if settings.confirms_reads(settings.reads) {
            let acks = u16::try_from(settings.required_acks()).unwrap_or(u16::MAX);
            members.saturating_sub(acks).max(members / 2 + 1)
        } else {
            members
        }
    }

    fn pack(&self, part: Part) -> Option<Piece> {
        let tail = self.disk.log().from(self.applied + 1).filter_map(|(index, entry)| {
            let (op, call) = entry.command?;
            Some((op, call, entry.version(index)))
        });
        let counted = [self.disk.epoch.get().number, self.disk.end()];
        Piece::after_applying(retries::apply, &self.machine, tail, part, counted)
    }

    fn rank(&self) -> (u64, u64) {
        let end = self.disk.end();
        if self.settings.has_epochs() {
            return (self.disk.last_epoch().rank(), end);
        }
        let leads = self.role == Role::Primary;
        (if leads { u64::from(u16::MAX - self.me.0) + 1 } else { 0 }, end)
    }

    fn merge(parcel: &mut Piece, other: &Piece) {
        parcel.merge(other);
    }

    fn unpack(
        _me: NodeId,
        _members: u16,
        _settings: &Settings,
        _generation: u32,
        parcels: &Parcels<Self>,
    ) -> Disk {
        let (state, [number, end]) = Piece::whole(parcels);
        Disk::beginning_with(state, Epoch { number: number + 1, node: NodeId(0) }, end)
    }

    fn bytes(parcel: &Piece) -> u32 {
        parcel.bytes()
    }

    fn leads(&self) -> bool {
        self.role == Role::Primary
    }

    fn forwards(&self, call: Call, level: Level) -> bool {
        self.role == Role::Backup
            && !(matches!(call, Call::Read { .. }) && self.read_mode(level).allows_backups())
    }

    fn completes(&self, call: Call, reached: Nodes) -> bool {
        let commits = self.leads()
            && if self.settings.in_sync {
                self.is_confirmed_by(reached)
                    && (matches!(call, Call::Read { .. })
                        || self.membership.members.len() >= usize::from(self.settings.min_in_sync))
            } else {
                reached.count() as usize > self.settings.awaited_acks()
            };
        match call {
            Call::Read { .. } if self.settings.reads.allows_backups() => true,
            _ if self.refuses_in_isolation() => false,
            Call::Read { .. } => {
                let is_confirmed = !self.confirms_reads(self.settings.reads) || self.is_confirmed_by(reached);
                is_confirmed && (commits || self.leads() && self.has_committed_inherited_log())
            }
            _ => commits,
        }
    }

    fn supervision(settings: &Settings) -> Option<Supervision> {
        let in_sync = Rule::InSync { allows_unclean: settings.unclean_election && settings.fails_over() };
        settings.is_supervised().then_some(Supervision {
            rule: if settings.in_sync { in_sync } else { Rule::AnyBackup },
            heartbeat: settings.heartbeat,
            timeout: settings.suspect_after,
            is_automatic: settings.fails_over(),
            may_refuse: settings.in_sync && settings.min_in_sync > 1
                || settings.without_majority == WithoutMajority::StepsDown,
        })
    }

    fn set_membership(&mut self, membership: Membership) {
        // A request to lead stays until some node is promoted. An in-sync set is proposed for one epoch only.
        if membership.leader_since != self.membership.leader_since
            || !matches!(self.proposal, Some(Proposal::Lead { .. }))
        {
            self.proposal = None;
        }
        if membership.epoch != self.membership.epoch {
            self.leading.lag.forget_all_but(&membership.members);
        }
        self.membership = membership;
    }

    fn set_isolated(&mut self, is_isolated: bool) {
        self.is_isolated = is_isolated;
    }

    fn on_membership(&mut self, context: &mut Context<'_, Self>) {
        self.obey_controller(context);
    }

    fn newest_leader(&self) -> Option<(u64, NodeId)> {
        let Epoch { number, node } = self.newest_epoch();
        Some((number, node))
    }

    fn standing(&self) -> Standing {
        let (epoch, is_demoted) = (self.membership.epoch, self.disk.resigned.get());
        let forced = (self.is_forced && self.leads()).then_some(Proposal::Lead { by_force: true });
        Standing {
            epoch,
            proposal: forced.or(self.proposal).filter(|_| !is_demoted),
            rank: self.rank(),
            is_demoted,
        }
    }
}
