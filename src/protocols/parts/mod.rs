//! Pieces that two or more protocols share.

pub mod answers;
pub mod applied_writes;
pub mod crdt;
pub mod detector;
pub mod durable_map;
pub mod flow;
pub mod log;
pub mod merkle;
pub mod pieces;
pub mod request_memory;
pub mod state_machine;
pub mod store;
pub mod version_vector;

netsplit_sim::refusals! {
    pub enum Refusal {
        TooOld = "the request is too old to tell whether it was already executed",
        NoSets = "this store doesn’t support sets",
        OnlyRegisters = "a register supports only reads and writes",
    }
}
