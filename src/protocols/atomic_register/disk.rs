//! The state that survives a crash.

use crate::parts::request_memory::RequestMemory;
use crate::parts::store::Store;
use crate::prelude::*;

#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) store: Store,
    pub(super) memory: RequestMemory,
}

durable_parts!(Disk: store, memory);
