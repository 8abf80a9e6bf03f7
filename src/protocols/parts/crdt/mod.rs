//! State-based conflict-free replicated data types, or CRDTs (Shapiro, Preguiça, Baquero, Zawirski,
//! *Conflict-free Replicated Data Types*, SSS 2011; the same authors' *A Comprehensive Study of Convergent
//! and Commutative Replicated Data Types*, INRIA RR-7506, 2011).
//!
//! Each replica updates its own state immediately, and incorporates the states of other replicas with
//! [`Crdt::merge`]. Merging is commutative, associative and idempotent, so the states form a
//! join-semilattice, and every update moves a state upwards in it (SSS 2011, section 2.3). So messages can be
//! reordered, duplicated or relayed: replicas that have received the same updates are equal.
//!
//! A [`dots::Dot`] identifies an update, and a [`dots::Vector`] summarises a set of dots.

pub mod context;
pub mod dots;
pub mod dotted;
pub mod lww_register;
pub mod mv_register;
pub mod or_set;
pub mod pn_counter;

pub trait Crdt: Clone + Default + PartialEq {
    /// Merges another replica's state, and returns whether this state changed.
    fn merge(&mut self, other: &Self) -> bool;
}
