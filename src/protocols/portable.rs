//! The interface that a replication protocol needs for its shards to move: it exports a replica's data key by
//! key, and starts a new replica from exported data.
//!
//! A shard never changes its members or its keys. Instead it is *sealed* and replaced. So many of its
//! replicas stop permanently that the others can't complete an operation. The data of the sealed replicas is
//! merged, and the new shard's replicas start from the result. This is the reconfiguration of Lamport, Malkhi
//! and Zhou (*Reconfiguring a State Machine*, SIGACT News 41(1), 2010, section 3: stop the old configuration,
//! and start the new one from its final state), applied to any protocol.

use std::hash::Hash;
use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::protocol::{Context, Level, Protocol};
use netsplit_sim::sharding::Membership;

use crate::guarantees::Guarantees;
use crate::supervision::{Standing, Supervision};

/// A key, or `None` for the state that isn't tied to a key, such as remembered requests. `None` sorts first.
pub type Part = Option<Key>;

pub type Parcels<P> = OrderedMap<Part, Rc<<P as Portable>::Parcel>>;

/// A protocol whose replicas can be packed and unpacked.
pub trait Portable: Protocol<Settings: Guarantees> {
    /// A replica's data for one part. It includes versions, siblings, causal histories and remembered
    /// requests, so that the new shard responds as the old one would have.
    type Parcel: Clone + Hash + 'static;

    /// How many members have to be sealed so that the others can complete neither reads nor writes, and the
    /// sealed ones together hold every acknowledged write. This is at least a majority.
    fn sealed_by(settings: &Self::Settings, members: u16) -> u16;

    /// Exports one part, or returns `None` if the replica has no data for it. Entries that aren't known to be
    /// committed are included, because they may have been acknowledged.
    fn pack(&self, part: Part) -> Option<Self::Parcel>;

    /// How up to date this replica's log is. Only the data of the sealed replicas with the highest rank is
    /// used. In a protocol without an agreed order of writes, all replicas have the same rank.
    fn rank(&self) -> (u64, u64);

    /// Merges two parcels of the same part. The merge must be commutative, associative and idempotent.
    fn merge(parcel: &mut Self::Parcel, other: &Self::Parcel);

    /// The initial, fully synced disk of a member of a new group. `generation` is higher than that of every
    /// earlier group, because the numbers that members issue (dots, timestamps, log indices) must never
    /// repeat.
    fn unpack(
        me: NodeId,
        members: u16,
        settings: &Self::Settings,
        generation: u32,
        parcels: &Parcels<Self>,
    ) -> Self::Disk;

    fn bytes(parcel: &Self::Parcel) -> u32;

    /// Whether a group accepts a command. A command that changes the members would make [`Self::sealed_by`]
    /// wrong.
    fn allows(_command: Self::Command) -> bool {
        true
    }

    /// Whether this replica believes that it leads, as in its view. It is called around every handler, so it has to be cheap.
    fn leads(&self) -> bool {
        false
    }

    /// Whether this replica would pass a request on to another member, or redirect its client, instead of executing it.
    fn forwards(&self, _call: Call, _level: Level) -> bool {
        false
    }

    /// Whether this replica can complete an operation that it doesn't [forward](Self::forwards), if it can exchange messages
    /// with only the members in `reached`, which include itself. The lab shows a shard as unavailable if no replica can.
    fn completes(&self, _call: Call, _reached: Nodes) -> bool {
        true
    }

    /// The members that an operation passes through, from this replica to the one that responds, if that is a fixed order. The
    /// lab then uses this instead of [`Self::completes`].
    fn path(&self, _call: Call) -> Option<Vec<NodeId>> {
        None
    }

    /// How the controller changes the group's members, or `None` if it doesn't. Such a group must complete no operation without
    /// its current leader, because a handover seals only that replica.
    fn supervision(_settings: &Self::Settings) -> Option<Supervision> {
        None
    }

    /// Gives a supervised replica its membership: before it starts, and before each call of [`Self::on_membership`]. The node keeps
    /// the membership on its disk.
    fn set_membership(&mut self, _membership: Membership) {}

    /// Tells a supervised replica whether its node hasn't heard the controller for the failure timeout.
    fn set_isolated(&mut self, _is_isolated: bool) {}

    /// A new epoch has begun.
    fn on_membership(&mut self, _context: &mut Context<'_, Self>) {}

    fn standing(&self) -> Standing {
        Standing::default()
    }

    /// The newest epoch that this replica has heard of, and its leader. After a promotion by force, it is newer
    /// than the controller's.
    fn newest_leader(&self) -> Option<(u64, NodeId)> {
        None
    }
}
