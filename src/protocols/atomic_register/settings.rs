//! The settings of the atomic register.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// A read stores its value on a majority before it returns. If this is off, a later read can return an older value.
        write_back: WriteBack = choice("Read write-back", WriteBack::On),
        /// How long the coordinator waits for a majority.
        timeout: Span = time("Coordinator timeout", ms(1)..=seconds(60), seconds(1)),
        /// How long the coordinator waits for a replica before it resends the request.
        retransmit: Span = time("Retransmit interval", ms(1)..=seconds(60), ms(200)),
        ..Flaw
    }
}

choices! {
    /// Unlike a switch, it lists `on` first.
    pub enum WriteBack {
        On = "on" | "on",
        Off = "off" | "off",
    }
}
