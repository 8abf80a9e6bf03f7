//! What a replication protocol must be able to do for its shard to change hands: tell what a replica holds, key
//! by key, and start a replica from what others held.
//!
//! A shard never changes its members or its keys. It is *sealed* and replaced: enough of its replicas stop for
//! good that no operation can complete among those that are left, what the sealed ones hold is put together, and the
//! replicas of the new shard start from that. This is the reconfiguration of Lamport, Malkhi and Zhou
//! (*Reconfiguring a State Machine*, SIGACT News 41(1), 2010, section 3: stop the old configuration, and start the
//! new one from its final state), for any protocol.

use std::hash::Hash;
use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::protocol::Protocol;

/// A key, or `None` for what belongs to no key, such as remembered requests. `None` comes first.
pub type Part = Option<Key>;

pub type Parcels<P> = OrderedMap<Part, Rc<<P as Portable>::Parcel>>;

/// A protocol whose replicas can be packed and unpacked.
pub trait Portable: Protocol {
    /// What a replica holds of one part, with versions, siblings, causal histories and remembered requests, so that
    /// the new shard answers as the old one would have.
    type Parcel: Clone + Hash + 'static;

    /// How many members have to be sealed so that the others can complete neither reads nor writes, and the sealed
    /// ones together hold every acknowledged write. At least a majority.
    fn sealed_by(parameters: &[u64], members: u16) -> u16;

    /// `None` if nothing. Includes entries that may not be committed, because they may have been acknowledged.
    fn pack(&self, part: Part) -> Option<Self::Parcel>;

    /// How much of the agreed order this replica has. Only the sealed replicas of the highest rank count. Protocols
    /// without a common order give all the same rank.
    fn rank(&self) -> (u64, u64);

    /// Merges two parcels of the same part. Order and repetition don't matter.
    fn merge(parcel: &mut Self::Parcel, other: &Self::Parcel);

    /// The disk of a member of a new group, fully synced. `generation` is higher than that of every earlier group:
    /// numbers that members give out (dots, timestamps, log indices) must never repeat.
    fn unpack(
        me: NodeId,
        members: u16,
        parameters: &[u64],
        generation: u32,
        parcels: &Parcels<Self>,
    ) -> Self::Stable;

    fn bytes(parcel: &Self::Parcel) -> u32;

    /// Whether a group accepts a command. One that changes the members would make [`Self::sealed_by`] wrong.
    fn allows(_command: u8) -> bool {
        true
    }
}
