//! The input of the checkers, and the indexes over it that several of them share.

pub(crate) mod events;
pub(crate) mod final_reads;
pub mod observation;
pub mod replicas;
pub(crate) mod session_bounds;
pub(crate) mod writes;
