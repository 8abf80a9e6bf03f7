//! The backup: it decides which primary to follow, appends that primary's entries and acknowledges them.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::time::Time;

use super::disk::{Epoch, Snapshot};
use super::log_shipping::AppendResult;
use super::message::{Append, Message, Next};
use super::{AckAfter, Flaw, Note, PrimaryBackup, Role, Timer};
use crate::prelude::*;

/// The most out-of-order messages that a backup buffers.
const MAX_EARLY: usize = 64;

/// A backup's state. A candidate uses it too, while it fetches a voter's log.
#[derive(Clone, Default)]
pub(super) struct Following {
    /// Whether this node has found an index up to which its log matches the primary's.
    pub(super) has_match: bool,
    /// Its log is known to match the primary's up to this index.
    pub(super) verified: u64,
    /// The value of `verified` when it first caught up with this primary.
    pub(super) first_copy: Option<u64>,
    /// Whether it is catching up.
    behind: bool,
    /// The value of `verified` when an empty `Append` last showed that entries are missing. If the next one
    /// finds no progress, the backup asks for them. The primary may wrongly believe that this node has
    /// everything, because an acknowledgement from before a wipe arrived late.
    stalled_at: Option<u64>,
    /// Messages that arrived out of order, by the index before their first entry.
    early: OrderedMap<u64, Append>,
    ack_timer: Option<TimerId>,
    /// When this node learned of its current epoch.
    pub(super) since: Time,
}

#[watched]
impl Following {
    pub(super) fn footprint(&self) -> usize {
        self.early.values().map(|append| 64 + append.entries.len() * 72).sum()
    }

    pub(super) fn has_caught_up(&self) -> bool {
        self.has_match && !self.behind
    }

    pub(super) fn has_early(&self, op: OpId) -> bool {
        let mut entries = self.early.values().flat_map(|append| &append.entries);
        entries.any(|entry| entry.command.is_some_and(|(command, _)| super::retries::original(command) == op))
    }

    pub(super) fn early(&self) -> usize {
        self.early.len()
    }
}

#[watched]
impl PrimaryBackup {
    /// Whether this is the node's current epoch. With epochs turned off, only the primary is compared.
    pub(super) fn is_current(&self, epoch: Epoch) -> bool {
        if self.settings.has_epochs() { epoch == self.disk.epoch.get() } else { epoch.node == self.leader() }
    }

    /// Becomes a backup of this epoch's primary. If it already follows that primary, it starts over.
    pub(super) fn follow(&mut self, epoch: Epoch, context: &mut Context<'_, Self>) {
        self.disk.epoch.set(epoch);
        self.disk.resigned.set(false);
        context.sync();
        self.become_backup(context);
        let now = self.now(context);
        self.following.since = now;
        if epoch.node.0 >= self.nodes {
            // A read replica sent no heartbeats before its promotion, so its silence until now means nothing.
            self.watch(epoch.node, now);
            self.detector.restart(epoch.node, now);
            // A single voter has had no node to watch so far.
            if self.heartbeat_timer.is_none() && self.is_automatic() {
                self.begin_heartbeats(context);
            }
        }
    }

    /// Stops being a primary or a candidate, and resets the backup's state.
    pub(super) fn become_backup(&mut self, context: &mut Context<'_, Self>) {
        if let Some(timer) = std::mem::take(&mut self.following).ack_timer {
            context.cancel_timer(timer);
        }
        if self.role == Role::Primary {
            context.note(Note::SteppedDown);
        }
        self.role = Role::Backup;
        let requests = self.stop_leading(context).into_iter().chain(self.stop_campaigning(context));
        // Waiting reads go to the new primary. Waiting writes may have been discarded, so their clients have
        // to retry.
        for request in requests.collect::<Vec<_>>() {
            if matches!(request.call, Call::Read { .. }) {
                self.route(request, 0, context);
            }
        }
        self.retry_session_reads(context);
    }

    /// Rejects a message from an older epoch, and returns whether it did.
    pub(super) fn rejects_old_epoch(
        &self,
        from: NodeId,
        epoch: Epoch,
        context: &mut Context<'_, Self>,
    ) -> bool {
        let mine = self.disk.epoch.get();
        let old = self.settings.has_epochs() && epoch < mine;
        if old {
            context.note(Note::Refused);
            context.send(from, Message::Stale { epoch: mine });
        }
        old
    }

    /// Whether to accept entries from this sender. A backup accepts them from its primary, and a candidate
    /// from the voter whose log it is fetching.
    fn accepts_entries_from(&mut self, from: NodeId, epoch: Epoch, context: &mut Context<'_, Self>) -> bool {
        if self.settings.has_epochs() {
            if self.settings.flaw == Flaw::AcceptsOldEpochs && epoch < self.disk.epoch.get() {
                return self.role == Role::Backup;
            }
            if self.rejects_old_epoch(from, epoch, context) {
                return false;
            }
            self.on_newer(epoch, context);
            return match self.role {
                Role::Backup => self.leader() == from,
                Role::Candidate => self.takeover.source() == Some(from),
                Role::Primary => false,
            };
        }
        if self.is_automatic() {
            return self.role == Role::Backup && self.leader() == from;
        }
        // When two primaries meet, the lower-numbered one stays primary and sends its log to the other.
        if self.role == Role::Primary && self.me < from {
            self.ship(from, self.disk.end(), false, context);
            return false;
        }
        if self.leader() != from {
            self.follow(Epoch { node: from, ..self.disk.epoch.get() }, context);
        }
        self.role == Role::Backup
    }

    pub(super) fn on_append(&mut self, from: NodeId, append: Append, context: &mut Context<'_, Self>) {
        if !self.accepts_entries_from(from, append.epoch, context) {
            return;
        }
        if self.source_has_lost_log(append.end) {
            return self.ask_for_votes(context);
        }
        let before = self.disk.end();
        let chain = self.disk.last_chain();
        let result = self.append_entries(&append, context);
        if result == AppendResult::All {
            self.append_buffered(context);
            self.apply_verified(context);
        }
        if (self.disk.end(), self.disk.last_chain()) != (before, chain)
            && self.settings.flaw != Flaw::AcknowledgesBeforeSync
        {
            context.sync();
        }
        self.learn_commit_index(append.committed);
        self.respond(from, append, result, context);
    }

    fn apply_verified(&mut self, context: &mut Context<'_, Self>) {
        let verified = self.following.verified;
        if self.settings.apply_delay == Span(0) {
            self.apply_to(verified, context);
        } else if verified > self.applied {
            context.set_timer(self.settings.apply_delay, Timer::Apply(verified));
        }
    }

    pub(super) fn apply_delayed(&mut self, index: u64, context: &mut Context<'_, Self>) {
        // The log may have been replaced meanwhile. A new primary has verified nothing, so it applies nothing here.
        let index = index.min(self.following.verified);
        if index > self.applied {
            self.apply_to(index, context);
            if self.settings.ack_after == AckAfter::Apply {
                self.send_ack(context);
            }
        }
    }

    fn ack(&self, epoch: Epoch, have: u64, next: Next) -> Message {
        let unapplied =
            if self.settings.ack_after == AckAfter::Apply { have.saturating_sub(self.applied) } else { 0 };
        Message::Ack { epoch, have, next, unapplied }
    }

    /// Appends the buffered messages that now follow on from the log.
    fn append_buffered(&mut self, context: &mut Context<'_, Self>) {
        while self.following.early.first_key().is_some_and(|&index| index <= self.following.verified)
            && let Some((_, append)) = self.following.early.pop_first()
        {
            let Following { has_match, verified, .. } = self.following;
            if self.append_entries(&append, context) != AppendResult::All {
                // The message is left over from a different log, so its mismatch says nothing about this one.
                self.following.has_match = has_match;
                self.following.verified = verified;
            }
        }
    }

    /// Advances the commit index, but only over entries that are known to match the primary's.
    fn learn_commit_index(&mut self, committed: u64) {
        let known = committed.min(self.following.verified);
        if known > self.disk.committed.get() {
            self.disk.committed.set(known);
            self.disk.compact(self.applied);
        }
    }

    fn respond(
        &mut self,
        from: NodeId,
        append: Append,
        result: AppendResult,
        context: &mut Context<'_, Self>,
    ) {
        let Append { epoch, end, answer, .. } = append;
        let has_entries = !append.entries.is_empty();
        let verified = self.following.verified;
        let stalled =
            result == AppendResult::Early && !has_entries && self.following.stalled_at == Some(verified);
        self.following.stalled_at =
            (result == AppendResult::Early && !has_entries && !stalled).then_some(verified);
        let next = match result {
            AppendResult::Mismatch(next) => next,
            AppendResult::Early if !self.following.has_match => Next::From(self.disk.end()),
            AppendResult::Early if stalled || append.is_probe => Next::From(verified),
            AppendResult::All if self.disk.end() > end && append.prev == end => Next::Shorter,
            AppendResult::All | AppendResult::Early => Next::Nothing,
        };
        if result == AppendResult::Early && self.following.early.len() < MAX_EARLY {
            self.following.early.insert(append.prev, append);
        }
        if self.role == Role::Candidate {
            return self.on_fetched(from, next, context);
        }
        let lacks = !matches!(next, Next::Nothing | Next::Shorter);
        self.following.behind |= lacks;
        if self.following.behind && !lacks && self.following.verified >= end {
            self.following.behind = false;
            context.note(Note::CaughtUp);
        }
        if self.following.has_caught_up() {
            self.following.first_copy.get_or_insert(verified);
        }
        if answer || next != Next::Nothing {
            let have = if next == Next::Shorter { end } else { self.following.verified };
            context.send(from, self.ack(epoch, have, next));
        } else if has_entries && self.following.ack_timer.is_none() {
            // The primary isn't waiting for this acknowledgement, so it is delayed and covers several
            // entries.
            self.following.ack_timer = Some(context.set_timer(self.settings.ack_delay(), Timer::Acknowledge));
        }
    }

    pub(super) fn on_snapshot(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        (at, snapshot, replaces): (u64, Rc<Snapshot>, bool),
        context: &mut Context<'_, Self>,
    ) {
        if !self.accepts_entries_from(from, epoch, context)
            || !self.install_snapshot(at, snapshot, replaces, context)
        {
            return;
        }
        if self.settings.flaw != Flaw::AcknowledgesBeforeSync {
            context.sync();
        }
        if self.role == Role::Candidate {
            return self.on_fetched(from, Next::Nothing, context);
        }
        self.following.behind = true;
        context.send(from, self.ack(epoch, self.following.verified, Next::Nothing));
    }

    /// Treats a primary's heartbeat as an empty `Append`, which shows whether this node is missing entries.
    pub(super) fn on_position(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        leads: bool,
        (end, chain, committed): (u64, u64, u64),
        context: &mut Context<'_, Self>,
    ) {
        if !leads {
            return self.on_newer(epoch, context);
        }
        let entries = Vec::new();
        self.on_append(
            from,
            Append { epoch, prev: end, chain, entries, end, committed, answer: false, is_probe: false },
            context,
        );
    }

    /// Tells the primary how much of the log it has.
    pub(super) fn acknowledge(&mut self, context: &mut Context<'_, Self>) {
        self.following.ack_timer = None;
        self.send_ack(context);
    }

    fn send_ack(&self, context: &mut Context<'_, Self>) {
        if self.role == Role::Backup && self.leader() != self.me {
            let (epoch, have) = (self.disk.epoch.get(), self.following.verified);
            context.send(self.leader(), self.ack(epoch, have, Next::Nothing));
        }
    }

    /// A node with an empty log may have lost its disk, so it asks the primary for the log. With automatic
    /// failover it doesn't need to, because heartbeats show what it is missing.
    pub(super) fn look_for_primary(&mut self, context: &mut Context<'_, Self>) {
        if self.disk.end() == 0 && !self.is_automatic() && self.leader() != self.me {
            context.send(self.leader(), Message::Hello);
            self.takeover.ask_after(self.settings.resend, context);
        }
    }

    /// Repeats the `Hello` to every node, because the primary may have changed.
    pub(super) fn repeat_hello(&mut self, context: &mut Context<'_, Self>) {
        if !self.following.has_match && self.disk.end() == 0 && !self.is_automatic() {
            let readers = self.other_readers(context);
            self.send_unless_congested(self.others().chain(readers.iter()), &Message::Hello, context);
            self.takeover.ask_after(self.settings.resend, context);
        }
    }

    pub(super) fn on_hello(&mut self, from: NodeId, context: &mut Context<'_, Self>) {
        if self.role == Role::Primary {
            self.ship(from, self.disk.end(), false, context);
            // The primary may not have known of this read replica, and so not be resending to it.
            if from.0 >= self.nodes {
                self.arm_resend_timer(context);
            }
        }
    }
}
