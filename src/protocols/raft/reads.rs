//! Reads that bypass the log: `ReadIndex` and leases (thesis, sections 6.4 and 6.4.1).
//!
//! A leader numbers its rounds of heartbeats, and every response repeats the number. A round is **confirmed**
//! once a majority has responded to it, which proves that no newer leader had been elected when it began. The
//! leader serves a read once it has confirmed a round that began after the read arrived. It must also have
//! committed an entry of its own term, so that its state machine has every acknowledged write.
//!
//! With a lease, a read doesn't need a round of its own. The nodes that responded to a round grant no votes
//! for an election timeout, so there is no newer leader while the last confirmed round is younger than that.
//! The leader measures this with a timer that it sets when the round begins.

use std::collections::VecDeque;

use super::replication::Shortfall;
use super::{Ctx, Flaw, Note, Raft, ReadBatches, ReadMode};
use crate::prelude::*;

/// Rounds of heartbeats, and the reads that wait for them.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// The latest round. It never decreases while the node runs.
    pub(super) round: u64,
    /// The latest round that a majority has responded to.
    pub(super) confirmed: u64,
    /// The latest round that started at least an election timeout ago.
    pub(super) expired: u64,
    /// How many more responses are needed before a later round can be confirmed.
    pub(super) shortfall: Shortfall,
    /// Whether this leader has told another node to take over. That node can be elected at any time, so no
    /// lease is valid.
    pub(super) lease_revoked: bool,
    pub(super) waiting: VecDeque<Read>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Read {
    pub(super) request: Request,
    /// The round that confirms it, which started after the read arrived, or [`NEXT_BATCH`].
    round: u64,
    /// Whether it waits for the previous batch. In etcd each node batches its own clients' reads, so the leader starts a round
    /// for a forwarded one immediately.
    is_batched: bool,
}

/// The round of a read that waits for the previous batch to finish.
const NEXT_BATCH: u64 = u64::MAX;

#[watched]
impl Reads {
    /// Resets the rounds for a new leader, because those of its earlier terms prove nothing about this term.
    pub(super) fn begin(&mut self) {
        self.confirmed = self.round;
        self.shortfall = Shortfall::default();
        self.expired = self.round;
        self.lease_revoked = false;
    }

    fn first_batched(&self) -> Option<&Read> {
        self.waiting.iter().find(|read| read.is_batched)
    }
}

#[watched]
impl Raft {
    pub(super) fn read(&mut self, request: Request, is_forwarded: bool, context: Ctx<'_, '_>) {
        let has_committed_own_term = self.committed >= self.term_start;
        let uses_lease = self.has_lease() && self.settings.read_mode(request.level) == ReadMode::Lease;
        if has_committed_own_term && (uses_lease || self.settings.flaw == Flaw::ReadsWithoutAsking) {
            return context.reply(request, self.machine.read(request.call.key()));
        }
        let is_serial = self.settings.read_batches == ReadBatches::Serial;
        let is_batched = !(is_serial && is_forwarded);
        let first = !is_batched || self.reads.first_batched().is_none();
        let round = if is_serial && !first { NEXT_BATCH } else { self.reads.round + 1 };
        self.reads.waiting.push_back(Read { request, round, is_batched });
        if first {
            // Reads that arrive while this round is in flight share the next one.
            self.begin_round(context);
        }
    }

    /// Whether its lease is valid.
    pub(super) fn has_lease(&self) -> bool {
        self.settings.reads == ReadMode::Lease
            && !self.reads.lease_revoked
            && self.reads.confirmed > self.reads.expired
    }

    /// Finds the latest round that a majority has responded to, and serves the reads that waited for it.
    pub(super) fn confirm_rounds(&mut self, context: Ctx<'_, '_>) {
        if self.reads.waiting.is_empty() && self.settings.reads != ReadMode::Lease {
            return;
        }
        let confirmed = self.majority_value(self.reads.round, |peer| peer.acked_round);
        let more = confirmed > self.reads.confirmed;
        self.reads.confirmed = confirmed.max(self.reads.confirmed);
        self.reads.shortfall = self.shortfall(self.reads.confirmed, |peer| peer.acked_round);
        if more {
            self.serve_reads(context);
        }
    }

    /// Serves the reads whose round is confirmed, and begins a round for those that arrived in the meantime.
    pub(super) fn serve_reads(&mut self, context: Ctx<'_, '_>) {
        if self.committed < self.term_start {
            return;
        }
        let Reads { confirmed, round, .. } = self.reads;
        self.reads.waiting.retain(|read| {
            if read.round <= confirmed {
                context.reply(read.request, self.machine.read(read.request.call.key()));
            }
            read.round > confirmed
        });
        if self.reads.first_batched().is_some_and(|read| read.round > round) {
            self.reads.waiting.iter_mut().for_each(|read| read.round = read.round.min(round + 1));
            self.begin_round(context);
        }
    }

    /// This round began an election timeout ago, so it no longer grants a lease.
    pub(super) fn on_lease_timeout(&mut self, round: u64, context: Ctx<'_, '_>) {
        let had = self.has_lease();
        self.reads.expired = self.reads.expired.max(round);
        if had && !self.has_lease() {
            context.note(Note::LeaseExpired);
        }
    }
}
