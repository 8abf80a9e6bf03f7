//! A client's own read and write level, like MongoDB's write concern or Redis's `WAIT`.
//!
//! A write's level says how many nodes must have it before its client gets a response. The primary applies its log in order,
//! so a write at a low level also makes the writes before it visible, while their clients keep waiting.

use netsplit_sim::protocol::{Level, Request};
use netsplit_watch_macro::watched;

use super::PrimaryBackup;
use super::about::{BY_CONTROLLER, FAILOVER, IN_SYNC, ReadAt};

#[watched]
impl PrimaryBackup {
    pub(super) fn read_mode(&self, level: Level) -> ReadAt {
        read_mode(level).unwrap_or(self.settings.reads)
    }

    /// How many backups must have a write before its client gets a response. With an in-sync set, 1 means the whole set.
    pub(super) fn acks_for(&self, request: Request) -> usize {
        let acks =
            request.level.of(self.nodes).map_or(self.settings.awaited_acks(), |nodes| usize::from(nodes) - 1);
        if self.settings.has_in_sync_set { acks.min(1) } else { acks }
    }
}

fn read_mode(level: Level) -> Option<ReadAt> {
    match level {
        Level::Default => None,
        Level::One => Some(ReadAt::Any),
        Level::Majority | Level::All => Some(ReadAt::Primary),
    }
}

/// See [`crate::profile::AtLevels`]. A level above `acks` adds no guarantee for the run, because the primary still shows a
/// write, and finishes a failover, with `acks` backups.
pub(super) fn at_levels(
    parameters: &mut [u64],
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
    if write == Level::One && parameters[IN_SYNC] == 1 {
        parameters[IN_SYNC] = 0;
        // The controller replaces a removed primary even with manual failover, which can lose a session’s writes.
        let is_manual = parameters[FAILOVER] == 0 && parameters[1] != ReadAt::Session as u64;
        parameters[FAILOVER] = if is_manual { 0 } else { BY_CONTROLLER };
    }
    if let Some(nodes) = write.of(nodes) {
        parameters[0] = parameters[0].min(u64::from(nodes) - 1);
    }
    if let Some(mode) = read_mode(read) {
        parameters[1] = mode as u64;
    }
    Ok(())
}
