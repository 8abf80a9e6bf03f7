//! Tests the consistency models that are weaker than linearizability.

mod brute_force;
pub(super) mod causal;
pub(super) mod causal_sets;
mod guarantees;
mod lattice;
mod read_atomic;
mod sequential;
mod staleness;
