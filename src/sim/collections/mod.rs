//! Small collections with a deterministic order, which also keep the WebAssembly modules small.

pub mod node_set;
pub mod ordered;
pub mod sorting;
pub mod tail;
