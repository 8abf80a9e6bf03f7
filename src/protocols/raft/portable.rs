//! How a shard's data moves from one Raft group to another. See [`crate::portable`] for sealing.
//!
//! The sealed nodes are a majority that no longer votes or accepts entries. The one with the most up-to-date
//! log (section 5.4.1) has every committed entry, because they could have elected it. The new group gets the
//! state after *all* of that log, including entries that aren't known to be committed. As leader, that node
//! would have committed them too: some may have been acknowledged, and the clients of the others don't know
//! the outcome.
//!
//! Every new node starts with that state as a snapshot, at the next index and in the next term. There are no
//! votes and no leader yet, so the group holds an election, like a cluster that has restarted. It has as many
//! members as a new cluster would have. Spare nodes get the snapshot too, and behave like any spare node with
//! an old snapshot.
//!
//! The size of a majority has to be known without asking the group. So a shard's group can't add or remove
//! members, but it can transfer leadership.

use netsplit_sim::collections::node_set::Nodes;

use super::disk::{Disk, Members, Snapshot, What};
use super::{Command, Raft, ReadMode, Role, Settings, version};
use crate::parts::pieces::Piece;
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;

impl Portable for Raft {
    type Parcel = Piece;

    /// The sealed nodes must include a majority of the members, even if they include all the spares. With
    /// leases or reads from any replica, a single node can serve a read, so all nodes are sealed.
    fn sealed_by(settings: &Settings, members: u16) -> u16 {
        match settings.reads {
            ReadMode::Lease | ReadMode::Any => members,
            ReadMode::Log | ReadMode::Index => {
                let counting = settings.first_members(members);
                members - counting + counting / 2 + 1
            }
        }
    }

    fn pack(&self, part: Part) -> Option<Piece> {
        let tail = self.disk.log.from(self.committed + 1).filter_map(|(index, entry)| match entry.what {
            What::Operation { op, call } => Some((op, call, version(index))),
            What::NoOp | What::Members(_) | What::Decision(_) => None,
        });
        Piece::after(&self.machine, tail, part, [self.term(), self.disk.log.end()])
    }

    /// Logs with the same last term and index are equal.
    fn rank(&self) -> (u64, u64) {
        let (index, term) = self.disk.last();
        (term, index)
    }

    fn merge(parcel: &mut Piece, other: &Piece) {
        parcel.merge(other);
    }

    fn unpack(
        _me: NodeId,
        members: u16,
        settings: &Settings,
        _generation: u32,
        parcels: &Parcels<Self>,
    ) -> Disk {
        let (machine, [term, index]) = Piece::whole(parcels);
        let members = Members::first(settings.first_members(members).into());
        Disk::beginning_with(Snapshot { index: index + 1, term: term + 1, members, machine })
    }

    fn bytes(parcel: &Piece) -> u32 {
        parcel.bytes()
    }

    fn allows(command: Command) -> bool {
        command == Command::Transfer
    }

    fn leads(&self) -> bool {
        self.role == Role::Leader
    }

    fn forwards(&self, call: Call, level: Level) -> bool {
        self.role != Role::Leader
            && !(matches!(call, Call::Read { .. }) && self.settings.read_mode(level) == ReadMode::Any)
    }

    /// A lease doesn't count, because it expires within an election timeout.
    fn completes(&self, call: Call, reached: Nodes) -> bool {
        let is_local = matches!(call, Call::Read { .. }) && self.settings.reads == ReadMode::Any;
        is_local || self.members().majority_in(reached)
    }
}
