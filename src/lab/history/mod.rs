//! The state of the page that checks histories. It stays when the visitor goes to the lab and back.

pub(crate) mod actions;

use netsplit_experiments::files::{Opened, Unclear};

pub const FILE_BYTES: usize = 64 << 20;

#[derive(Default)]
pub struct Histories {
    pub opened: Option<Box<Opened>>,
    pub reading: String,
    pub problem: String,
    /// A table whose columns somebody has to name.
    pub unclear: Option<Box<Unclear>>,
    /// The initial value of registers in the next file; empty for none.
    pub initial: String,
    pub key: String,
    pub model: String,
}
