//! How a shard's data moves from one single node to another. See [`crate::portable`] for sealing.

use netsplit_sim::durable::Durable;

use super::{Disk, SERVER, Settings, SingleCopy};
use crate::parts::pieces::Piece;
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;

impl Portable for SingleCopy {
    type Parcel = Piece;

    /// All members are sealed, because a smaller set might leave out the one that stores the data.
    fn sealed_by(_settings: &Settings, members: u16) -> u16 {
        members
    }

    fn pack(&self, part: Part) -> Option<Piece> {
        Piece::of(&self.disk.machine, part, [self.disk.applied.get(), 0])
    }

    /// The other members have only the group's initial data, which counts only if the first node never
    /// started.
    fn rank(&self) -> (u64, u64) {
        (u64::from(self.me == SERVER), 0)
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
        let (machine, [applied, _]) = Piece::whole(parcels);
        let mut disk = Disk { machine, ..Disk::default() };
        disk.applied.set(applied);
        disk.synced();
        disk
    }

    fn bytes(parcel: &Piece) -> u32 {
        parcel.bytes()
    }

    fn forwards(&self, _call: Call, _level: Level) -> bool {
        self.me != SERVER
    }

    fn leads(&self) -> bool {
        self.me == SERVER
    }
}
