//! Finds out why a read was stale in a cluster without a fault.

use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::OpId;
use serde::{Deserialize, Serialize};

use crate::state::run::Run;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum StaleCause {
    Cache,
    /// The simulator can't see inside a script.
    Script,
    /// A newer write was lost.
    Loss,
    /// A newer write hadn't reached the replica yet.
    Lag,
}

impl Run {
    /// A lost write that is newer than the value of a read.
    pub(crate) fn newer_lost_write(&self, read: &Operation) -> Option<&LostWrite> {
        let is_newer =
            |write: &Operation| write.call.key() == read.call.key() && write.version > read.version;
        self.account
            .damage
            .all_lost()
            .map(|(_, lost)| lost)
            .find(|lost| self.operation(lost.op).is_some_and(is_newer))
    }

    pub(crate) fn stale_cause(&self, op: OpId) -> StaleCause {
        let Some(read) = self.operation(op) else { return StaleCause::Lag };
        if read.is_from_cache() {
            StaleCause::Cache
        } else if self.is_scripted() {
            StaleCause::Script
        } else if self.newer_lost_write(read).is_some() {
            StaleCause::Loss
        } else {
            StaleCause::Lag
        }
    }
}
