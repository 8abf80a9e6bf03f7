//! How a shard's data moves from one chain to another (see [`crate::portable`]), and how the controller supervises a chain.
//!
//! The head has every write, so the new chain starts from its state. Without repair the tail serves reads on its own, so every
//! node is sealed.

use netsplit_sim::durable::Durable;
use netsplit_sim::sharding::Membership;

use super::{Chain, Disk, Repair, Settings};
use crate::parts::pieces::Piece;
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;
use crate::supervision::{Proposal, Rule, Standing, Supervision};

impl Portable for Chain {
    type Parcel = Piece;

    fn sealed_by(_settings: &Settings, members: u16) -> u16 {
        members
    }

    fn pack(&self, part: Part) -> Option<Piece> {
        Piece::of(&self.disk.machine, part, [0, self.disk.sent.end()])
    }

    fn rank(&self) -> (u64, u64) {
        (0, self.disk.sent.end())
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
        let (machine, [_, end]) = Piece::whole(parcels);
        let mut disk = Disk { machine, ..Disk::default() };
        disk.sent.reset(end);
        disk.synced();
        disk
    }

    fn bytes(parcel: &Piece) -> u32 {
        parcel.bytes()
    }

    fn leads(&self) -> bool {
        self.me == self.head()
    }

    fn forwards(&self, call: Call, _level: Level) -> bool {
        self.first_for(call) != self.me
    }

    fn path(&self, call: Call) -> Option<Vec<NodeId>> {
        let mut path = vec![self.me];
        if matches!(call, Call::Read { .. }) && !self.settings.confirms_reads() {
            path.push(self.first_for(call));
        } else {
            path.extend(&self.membership.members);
        }
        Some(path)
    }

    fn supervision(settings: &Settings) -> Option<Supervision> {
        let Settings { repair, suspect_after, .. } = *settings;
        (repair != Repair::Off).then_some(Supervision {
            may_refuse: false,
            rule: Rule::Chain,
            heartbeat: Span(suspect_after.0 / 4),
            timeout: suspect_after,
            is_automatic: repair == Repair::Automatic,
        })
    }

    fn set_membership(&mut self, membership: Membership) {
        self.membership = membership;
    }

    fn on_membership(&mut self, context: &mut Context<'_, Self>) {
        self.begin_epoch(context);
    }

    fn standing(&self) -> Standing {
        let proposal = (self.is_joining() && self.has_data()).then_some(Proposal::Joined);
        Standing { epoch: self.membership.epoch, proposal, ..Standing::default() }
    }
}
