//! The settings of chain replication.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// The tail has only writes that every node has. Another node can return a write that the tail doesn’t have yet. With
        /// repair, a read passes through the chain to confirm that the tail is still in it.
        reads: ReadAt = choice("Read mode", ReadAt::Tail),
        /// How long a node waits for the tail’s acknowledgement before it sends a write again.
        resend: Span = time("Resend interval", ms(10)..=seconds(60), ms(200)),
        /// A controller takes a node out of the chain when it fails or when you remove it, and adds it at the tail when it
        /// returns.
        repair: Repair = choice("Chain repair", Repair::Off),
        /// With repair, how late a heartbeat can be before the controller suspects its sender.
        suspect_after: Span = time("Failure timeout", ms(20)..=seconds(60), ms(200)),
        ..Flaw
    }
}

choices! {
    pub enum ReadAt {
        Tail = "tail" | "the tail",
        Any = "any" | "any replica",
        Unconfirmed = "unconfirmed" | "the tail, unconfirmed",
    }
}

choices! {
    pub enum Repair {
        Off = "off" | "off",
        Automatic = "on" | "automatic",
        Manual = "manual" | "manual",
    }
}

impl Settings {
    /// Whether a read passes through the whole chain, which shows that the tail hasn't been removed.
    pub(super) fn confirms_reads(&self) -> bool {
        self.reads == ReadAt::Tail && self.repair != Repair::Off
    }
}
