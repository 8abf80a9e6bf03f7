//! A client's own read and write level, like MongoDB's write concern or Redis's `WAIT`.
//!
//! A write's level says how many nodes must have it before its client gets a response. The primary applies its log in order,
//! so a write at a low level also makes the writes before it visible, while their clients keep waiting.

use super::{FailoverMode, PrimaryBackup, ReadAt, Settings};
use crate::prelude::*;

#[watched]
impl PrimaryBackup {
    pub(super) fn read_mode(&self, level: Level) -> ReadAt {
        read_mode(level).unwrap_or(self.settings.reads)
    }

    /// How many backups must have a write before its client gets a response. With an in-sync set, 1 means the whole set.
    pub(super) fn acks_for(&self, request: Request) -> usize {
        let acks =
            request.level.of(self.nodes).map_or(self.settings.awaited_acks(), |nodes| usize::from(nodes) - 1);
        if self.settings.in_sync { acks.min(1) } else { acks }
    }
}

fn read_mode(level: Level) -> Option<ReadAt> {
    match level {
        Level::Default => None,
        Level::One => Some(ReadAt::Any),
        Level::Majority | Level::All => Some(ReadAt::Primary),
    }
}

/// See [`crate::guarantees::AtLevels`]. A level above `acks` adds no guarantee for the run, because the primary still shows a
/// write, and finishes a failover, with `acks` backups.
pub(super) fn at_levels(
    settings: &mut Settings,
    nodes: u16,
    read: Level,
    write: Level,
) -> Result<(), &'static str> {
    if read == Level::All {
        return Err(
            "A read goes to one node, so its level can be “one” (any replica) or “majority” (the primary).",
        );
    }
    // A write that waits for no backup has the guarantees of asynchronous replication.
    if write == Level::One && settings.in_sync {
        settings.in_sync = false;
        // The controller replaces a removed primary even with manual failover, which can lose a session’s writes.
        let is_manual = settings.failover == FailoverMode::Manual && settings.reads != ReadAt::Session;
        settings.failover = if is_manual { FailoverMode::Manual } else { FailoverMode::Controller };
    }
    if let Some(nodes) = write.of(nodes) {
        settings.acks = settings.acks.min(nodes - 1);
    }
    if let Some(mode) = read_mode(read) {
        settings.reads = mode;
    }
    Ok(())
}
