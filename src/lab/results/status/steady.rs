//! Says what the protocol costs while nothing is broken: stale reads, or the round trip that writes wait for.

use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Needs;

use super::{Status, Tone, texts};
use crate::results::why::Subject;
use crate::run::Run;
use crate::units;

impl Run {
    pub(super) fn steady_state(&mut self) -> Status {
        let (drag, stale) = (self.recent_drag(), self.latest_stale_read());
        if let (None, Some(Subject::StaleRead(op))) = (drag, stale) {
            return Status::new(Tone::Stale, self.why_stale(op)).about(stale);
        }
        if let Some(overwritten) = self.overwritten().filter(|_| drag.is_none()) {
            return overwritten;
        }
        let text = self.round_trip().unwrap_or_else(|| self.write_path().to_owned());
        Status::new(Tone::Latency, text).about(stale)
    }

    fn why_stale(&self, op: OpId) -> &'static str {
        let Some(read) = self.operation(op) else { return texts::STALE_FROM_LAG };
        let mut lost = self.session.cluster().losses().iter().filter_map(|loss| self.operation(loss.op));
        if read.is_from_cache() {
            texts::STALE_FROM_CACHE
        } else if lost.any(|write| write.call.key() == read.call.key() && write.version > read.version) {
            texts::STALE_FROM_LOSS
        } else {
            texts::STALE_FROM_LAG
        }
    }

    /// Names the round trip that the map highlights during a drag. `None` if writes wait for no other node.
    fn round_trip(&self) -> Option<String> {
        let trip = self.limiting_trip(None)?;
        let ([from, to], time) =
            ([trip.ends.0, trip.ends.1].map(|end| self.place_name(end)), units::ms(trip.ms));
        let waits_for_all = self.parameter(NodeId(0), "acks") == Some(self.frame.nodes.len() as u64 - 1);
        Some(match self.leader_word() {
            Some(role) if !trip.is_replication => texts::travels_to_leader(from, role, time),
            Some(texts::PRIMARY) if waits_for_all => texts::waits_for_farthest(to, time),
            Some(texts::PRIMARY) => texts::waits_for_backup(to, time),
            Some(_) => texts::waits_for_majority(to, time),
            None => texts::waits_for_replica(from, to, time),
        })
    }

    fn write_path(&self) -> &'static str {
        match (self.session.contract().writes, self.leader_word()) {
            _ if self.session.is_sharded() || self.session.about().transactions => texts::SHARDED,
            _ if self.frame.nodes.len() == 1 || self.session.about().id == "single" => texts::ONE_REPLICA,
            (Needs::Any(1), None) => texts::ANY_REPLICA,
            (_, None) => texts::QUORUM,
            (_, Some(texts::PRIMARY)) if self.parameter(NodeId(0), "acks") == Some(0) => texts::ASYNCHRONOUS,
            (_, Some(texts::PRIMARY)) => texts::SYNCHRONOUS,
            (_, Some(_)) => texts::MAJORITY,
        }
    }
}
