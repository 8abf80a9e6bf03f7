//! The primary: it appends writes to its log, commits them, serves reads and resends entries to lagging
//! backups.

use netsplit_sim::collections::node_set::Nodes;

use super::disk::Epoch;
use super::in_sync::Lag;
use super::message::{Message, Next};
use super::{Flaw, Note, PrimaryBackup, ReadAt, Refusal, Role, Timer, retries};
use crate::parts::flow::{BATCH, BATCHES_PER_ACK, Window, is_congested};
use crate::prelude::*;

/// A primary's state. A crash loses it.
#[derive(Clone, Default)]
pub(super) struct Leading {
    /// The last log index when this node became primary or restarted. It serves no reads until that is
    /// committed, because its state may be stale until then.
    pub(super) barrier: u64,
    waiting: Vec<Waiting>,
    /// Indexed by node id.
    pub(super) peers: Vec<Peer>,
    reads: Reads,
    resend_timer: Option<TimerId>,
    /// The writes that wait for their key's lock, oldest first.
    pub(super) locked_out: Vec<Request>,
    /// The newest epoch that this primary has heard of but doesn't follow yet.
    pub(super) replaced_by: Option<Epoch>,
    pub(super) demotion_timer: Option<TimerId>,
    pub(super) lag: Lag,
}

/// A write whose response waits until an index is committed.
#[derive(Clone, Copy)]
struct Waiting {
    index: u64,
    request: Request,
    op: OpId,
}

/// A backup's progress, as the primary sees it.
#[derive(Clone, Debug, Default)]
pub(super) struct Peer {
    /// The last index that the backup has acknowledged in this epoch.
    pub(super) matched: Option<u64>,
    /// How much of that counts towards a commit. It is less only while the primary waits for the backup to apply entries.
    counted: u64,
    /// The last index that was sent to the backup.
    pub(super) sent: u64,
    /// The value of `matched` when the resend timer was set.
    matched_before: Option<u64>,
    window: Window,
    /// The last part of the log that the backup asked for, and was sent.
    requested: Option<Next>,
}

impl Peer {
    fn lags(&self, end: u64) -> bool {
        self.matched != Some(end) || self.counted < end
    }

    /// Whether more than a batch is in flight. Going back would repeat all of that, so the primary first makes sure of a loss.
    fn has_long_pipeline(&self) -> bool {
        self.matched.is_some_and(|matched| matched > 0 && self.sent > matched + BATCH as u64)
    }
}

/// The reads that are waiting. In each round, the primary asks a majority to confirm that it is still
/// primary.
#[derive(Clone, Default)]
struct Reads {
    /// These wait until `barrier` is committed.
    held: Vec<Request>,
    /// These wait for the current round.
    asking: Vec<Request>,
    /// These arrived during the current round, so they wait for the next.
    next: Vec<Request>,
    round: u64,
    confirmed: Nodes,
}

#[watched]
impl Leading {
    pub(super) fn footprint(&self) -> usize {
        self.waiting.len() * size_of::<Waiting>() + self.peers.len() * size_of::<Peer>()
    }

    pub(super) fn clients_waiting(&self) -> usize {
        let reads = self.reads.held.len() + self.reads.asking.len() + self.reads.next.len();
        self.waiting.len() + self.locked_out.len() + reads
    }

    /// Whether a write to this key is waiting for backups.
    pub(super) fn is_replicating(&self, key: Key) -> bool {
        self.waiting.iter().any(|waiting| waiting.request.call.key() == key)
    }

    pub(super) fn is_locked_out(&self, op: OpId) -> bool {
        self.locked_out.iter().any(|request| request.op == op)
    }
}

#[watched]
impl PrimaryBackup {
    /// Whether the disk shows that this node was primary when it stopped.
    pub(super) fn was_primary(&self) -> bool {
        let epoch = self.disk.epoch.get();
        // An entry from its own epoch proves that it won the election. The first epoch has no election.
        let won = !self.settings.has_epochs() || epoch == Epoch::default() || self.disk.last_epoch() == epoch;
        epoch.node == self.me && won && !self.disk.resigned.get()
    }

    /// Resumes as primary of the same epoch after a restart.
    pub(super) fn resume_leading(&mut self, context: &mut Context<'_, Self>) {
        let end = self.disk.end();
        let matched = (end == 0).then_some(0);
        let peer = Peer { matched, sent: end, ..Peer::default() };
        self.leading =
            Leading { barrier: end, peers: vec![peer; usize::from(self.nodes)], ..Leading::default() };
        // The epoch is the same as before the crash, so only the round tells a late confirmation from a current one.
        self.leading.reads.round = context.monotonic_clock().0;
        self.reset_lag(context);
        if end > 0 {
            for backup in self.log_receivers(context) {
                self.ship(backup, end, true, context);
            }
        }
        self.commit(context);
        self.arm_resend_timer(context);
    }

    /// Becomes primary, and starts its epoch with an empty entry.
    pub(super) fn become_primary(&mut self, context: &mut Context<'_, Self>) {
        let held = self.stop_campaigning(context);
        self.role = Role::Primary;
        context.note(Note::Leads);
        self.disk.resigned.set(false);
        let found = self.disk.end();
        let barrier = self.disk.append(None);
        context.sync();
        let peer = Peer { sent: barrier, ..Peer::default() };
        self.leading = Leading { barrier, peers: vec![peer; usize::from(self.nodes)], ..Leading::default() };
        self.reset_lag(context);
        for backup in self.log_receivers(context) {
            self.ship(backup, found, true, context);
        }
        self.commit(context);
        self.arm_resend_timer(context);
        for request in held {
            self.accept(request, context);
        }
    }

    /// Clears the primary's state, and returns the requests that were waiting.
    pub(super) fn stop_leading(&mut self, context: &mut Context<'_, Self>) -> Vec<Request> {
        let Leading { waiting, reads, resend_timer, demotion_timer, .. } = std::mem::take(&mut self.leading);
        for timer in [resend_timer, demotion_timer].into_iter().flatten() {
            context.cancel_timer(timer);
        }
        let writes = waiting.into_iter().map(|waiting| waiting.request);
        writes.chain(reads.held).chain(reads.asking).chain(reads.next).collect()
    }

    /// Handles a client's request. A retry of a write that is already in the log isn't appended again.
    pub(super) fn accept(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if let Call::Read { .. } = request.call {
            return self.read(request, context);
        }
        let known = self
            .disk
            .log()
            .from(self.applied + 1)
            .find(|(_, entry)| entry.command.is_some_and(|(op, _)| op == request.op));
        let mut op = request.op;
        let mut known = known.map(|(index, _)| index);
        if known.is_none() && self.machine.answer(op).is_some() {
            // Its index is unknown. If committing it wasn't enough for this client, everything applied must be replicated.
            let applied = if self.is_commit_enough(request) { 0 } else { self.applied };
            known = Some(self.leading.barrier.max(applied).min(self.disk.end()));
        }
        if self.settings.flaw == Flaw::AppliesRetries && known.take().is_some() {
            op = retries::mark(op);
        }
        let index = match known {
            Some(index) => index,
            None if self.refuses_in_isolation() => {
                return context.reply(request, Answer::RefusedAttempt(Reason::NoMajority));
            }
            None if self.has_too_few_in_sync(request) => {
                return context.reply(request, Answer::RefusedAttempt(Reason::TooFewInSync));
            }
            None if self.is_locked(request.call.key()) => return self.wait_for_lock(request, context),
            None => self.write(op, request, context),
        };
        self.leading.waiting.push(Waiting { index, request, op: retries::original(op) });
        self.commit(context);
        self.arm_resend_timer(context);
    }

    fn write(&mut self, op: OpId, request: Request, context: &mut Context<'_, Self>) -> u64 {
        let index = self.disk.append(Some((op, request.call)));
        if self.settings.flaw != Flaw::AcknowledgesBeforeSync {
            context.sync();
        }
        if self.settings.reads == ReadAt::Uncommitted {
            self.reveal(request, context);
        }
        for backup in self.log_receivers(context) {
            // A backup that is catching up gets this entry in a later batch.
            let peer = &self.leading.peers[backup.index()];
            if peer.sent + 1 == index && peer.window.has_room() {
                let answer = self.settings.required_acks() > 0 || self.acks_for(request) > 0;
                self.record_sent(backup, self.ship(backup, index - 1, answer, context), context);
            }
        }
        index
    }

    fn record_sent(&mut self, backup: NodeId, last: u64, context: &Context<'_, Self>) {
        let peer = &mut self.leading.peers[backup.index()];
        peer.sent = last;
        peer.window.record(last, context.monotonic_clock());
    }

    /// Sends a backup the next batches of the entries that have waited for room.
    fn ship_backlog(&mut self, backup: NodeId, context: &mut Context<'_, Self>) {
        for _ in 0..BATCHES_PER_ACK {
            let peer = &self.leading.peers[backup.index()];
            if peer.sent < self.disk.end() && peer.window.takes_batch(backup, self.settings.resend, context) {
                self.record_sent(backup, self.ship(backup, peer.sent, true, context), context);
            }
        }
    }

    pub(super) fn on_ack(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        (have, unapplied): (u64, u64),
        next: Next,
        context: &mut Context<'_, Self>,
    ) {
        if self.role != Role::Primary || !self.is_current(epoch) {
            return self.on_newer(epoch, context);
        }
        let counted = have.saturating_sub(unapplied).min(self.disk.end());
        let have = have.min(self.disk.end());
        self.track(from);
        let peer = &mut self.leading.peers[from.index()];
        match next {
            Next::Shorter if have == self.disk.end() => {
                // With epochs off, the backup may have entries from another primary. A new entry conflicts
                // with them, so the backup discards them.
                self.disk.append(None);
                context.sync();
                self.record_sent(from, self.ship(from, have, true, context), context);
            }
            Next::Nothing | Next::Shorter => {
                let matched = peer.matched.unwrap_or(0).max(have);
                (peer.matched, peer.counted) = (Some(matched), counted.max(peer.counted));
                peer.sent = peer.sent.max(matched);
                let delay =
                    if self.settings.required_acks() == 0 { self.settings.ack_delay() } else { Span::ZERO };
                if peer.window.acknowledge(matched, delay, context.monotonic_clock()) || peer.sent == matched
                {
                    self.ship_backlog(from, context);
                }
            }
            // The entries that the backup asks for may still be in flight. If they aren't, the backup will ask again.
            Next::From(_) | Next::Base { .. }
                if peer.requested == Some(next) && is_congested(from, self.settings.resend, context)
                    || peer.has_long_pipeline() && peer.window.is_new(context.monotonic_clock()) => {}
            Next::From(_) | Next::Base { .. } => {
                (peer.matched, peer.counted, peer.requested) = (Some(have), counted, Some(next));
                peer.window.reset_backoff();
                self.record_sent(from, self.ship_next(from, next, context), context);
            }
        }
        self.measure_lag(from, context);
        self.commit(context);
        self.arm_resend_timer(context);
    }

    /// Commits and applies the entries that enough backups have, and responds to their clients.
    pub(super) fn commit(&mut self, context: &mut Context<'_, Self>) {
        let mut committed =
            self.replicated_index(self.settings.awaited_acks()).max(self.disk.committed.get());
        for &Waiting { index, request, .. } in &self.leading.waiting {
            if index > committed && request.level != Level::Default && self.is_replicated(index, request) {
                committed = index;
                self.disk.commits_early.set(true);
            }
        }
        if committed > self.disk.committed.get() {
            self.disk.committed.set(committed);
        }
        self.apply_to(committed, context);
        let mut waiting = std::mem::take(&mut self.leading.waiting);
        waiting.retain(|&Waiting { index, request, op }| {
            let is_done =
                index <= committed && (self.is_commit_enough(request) || self.is_replicated(index, request));
            if is_done && let Some(answer) = self.machine.answer(op) {
                let is_weak = self.has_too_few_in_sync(request);
                let answer = if is_weak { Answer::Unknown(Refusal::SetShrank.reason()) } else { answer };
                self.reply_as_primary(request, answer, context);
            }
            !is_done
        });
        self.leading.waiting = waiting;
        if !self.leading.reads.held.is_empty() && committed >= self.leading.barrier {
            self.reread(context);
        }
        self.retry_session_reads(context);
        let receivers = self.log_receivers(context);
        let responsive = |backup: NodeId| {
            Some(&self.leading.peers[backup.index()]).filter(|peer| peer.window.is_responsive())
        };
        let sent_to_all = receivers.filter_map(responsive).map(|peer| peer.sent).min();
        self.disk.compact(sent_to_all.map_or(self.applied, |sent| sent.min(self.applied)));
        self.start_unlocked_writes(context);
    }

    /// Whether every committed entry is on as many nodes as this write needs. That is unknown for a level of its own, because
    /// `acks` may have been lower when the entry was committed.
    fn is_commit_enough(&self, write: Request) -> bool {
        write.level == Level::Default && !self.disk.commits_early.get()
    }

    fn is_replicated(&self, index: u64, write: Request) -> bool {
        index <= self.replicated_index(self.acks_for(write))
    }

    /// The last index that this many backups have. With epochs, that entry must be from this primary's own
    /// epoch, because an older one can still be replaced (as in figure 8 of the Raft paper). Otherwise this
    /// returns 0.
    fn replicated_index(&self, acks: usize) -> u64 {
        let of = |node: NodeId| self.leading.peers[node.index()].counted;
        let mut matched: Vec<u64> = self.others().map(of).collect();
        matched.sort_unstable_by(|a, b| b.cmp(a));
        let index = match acks.min(matched.len()) {
            0 => self.disk.end(),
            _ if self.settings.in_sync => match self.awaited() {
                Some(backups) => backups.iter().map(of).fold(self.disk.end(), u64::min),
                None => 0,
            },
            acks => matched[acks - 1].min(self.disk.end()),
        };
        // Writes at a low level can get an entry compacted before the backups have it.
        let is_own = self
            .disk
            .epoch_at(index)
            .map_or(index >= self.leading.barrier, |epoch| epoch == self.disk.epoch.get());
        if is_own || !self.settings.has_epochs() { index } else { 0 }
    }

    // Reads.

    fn read(&mut self, request: Request, context: &mut Context<'_, Self>) {
        // A session read gets here only if its client's position is unknown, so it needs the latest value.
        let mode = match self.read_mode(request.level) {
            ReadAt::Session => ReadAt::Primary,
            mode => mode,
        };
        if self.refuses_in_isolation() {
            context.reply(request, Answer::Refused(Reason::NoMajority));
        } else if !self.has_committed_inherited_log() {
            self.leading.reads.held.push(request);
        } else if mode == ReadAt::Uncommitted {
            let key = request.call.key();
            self.reply_as_primary(request, self.uncommitted_state(key).read(key), context);
        } else if !self.confirms_reads(mode) {
            self.reply_as_primary(request, self.machine.read(request.call.key()), context);
        } else if self.leading.reads.asking.is_empty() {
            self.leading.reads.asking.push(request);
            self.ask_whether_primary(context);
        } else {
            self.leading.reads.next.push(request);
        }
    }

    /// Until then, a new primary can't know which of its entries were acknowledged.
    pub(super) fn has_committed_inherited_log(&self) -> bool {
        self.disk.committed.get() >= self.leading.barrier
    }

    /// Tries all waiting reads again.
    pub(super) fn reread(&mut self, context: &mut Context<'_, Self>) {
        let reads = &mut self.leading.reads;
        let (held, asking, next) = (
            std::mem::take(&mut reads.held),
            std::mem::take(&mut reads.asking),
            std::mem::take(&mut reads.next),
        );
        for request in held.into_iter().chain(asking).chain(next) {
            self.read(request, context);
        }
    }

    fn ask_whether_primary(&mut self, context: &mut Context<'_, Self>) {
        let reads = &mut self.leading.reads;
        reads.round += 1;
        reads.confirmed = Nodes::default();
        reads.confirmed.insert(self.me);
        let round = reads.round;
        self.to_all(&Message::Confirm { epoch: self.disk.epoch.get(), round }, context);
        self.answer_if_confirmed(context);
        self.arm_resend_timer(context);
    }

    pub(super) fn on_confirm(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        round: u64,
        context: &mut Context<'_, Self>,
    ) {
        if !self.rejects_old_epoch(from, epoch, context) {
            self.on_newer(epoch, context);
            context.send(from, Message::Confirmed { epoch, round });
        }
    }

    pub(super) fn on_confirmed(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        round: u64,
        context: &mut Context<'_, Self>,
    ) {
        if self.role == Role::Primary && self.is_current(epoch) && round == self.leading.reads.round {
            self.leading.reads.confirmed.insert(from);
            self.answer_if_confirmed(context);
        }
    }

    /// Whether a new primary would need at least one of these nodes.
    pub(super) fn is_confirmed_by(&self, nodes: Nodes) -> bool {
        if self.settings.in_sync {
            self.awaited().is_some_and(|backups| backups.iter().all(|backup| nodes.contains(backup)))
        } else {
            nodes.count() >= self.majority()
        }
    }

    pub(super) fn answer_if_confirmed(&mut self, context: &mut Context<'_, Self>) {
        if !self.is_confirmed_by(self.leading.reads.confirmed) {
            return;
        }
        for request in std::mem::take(&mut self.leading.reads.asking) {
            self.reply_as_primary(request, self.machine.read(request.call.key()), context);
        }
        self.leading.reads.asking = std::mem::take(&mut self.leading.reads.next);
        if !self.leading.reads.asking.is_empty() {
            self.ask_whether_primary(context);
        }
    }

    // Retransmission.

    /// Keeps the resend timer running while a backup lags, or while reads wait for confirmation.
    pub(super) fn arm_resend_timer(&mut self, context: &mut Context<'_, Self>) {
        let end = self.disk.end();
        let lags = self.log_receivers(context).any(|backup| self.leading.peers[backup.index()].lags(end));
        if (lags || !self.leading.reads.asking.is_empty()) && self.leading.resend_timer.is_none() {
            for peer in &mut self.leading.peers {
                peer.matched_before = peer.matched;
            }
            self.leading.resend_timer = Some(context.set_timer(self.settings.resend, Timer::Resend));
        }
    }

    pub(super) fn resend(&mut self, context: &mut Context<'_, Self>) {
        self.leading.resend_timer = None;
        if self.role != Role::Primary {
            return;
        }
        let end = self.disk.end();
        for backup in self.log_receivers(context) {
            let peer = &mut self.leading.peers[backup.index()];
            let is_stalled = peer.lags(end) && peer.matched == peer.matched_before;
            if is_stalled && peer.window.is_resend_due(backup, self.settings.resend, context) {
                let last = match (peer.has_long_pipeline(), peer.sent, peer.matched.unwrap_or(end)) {
                    (true, sent, _) => self.probe(backup, sent, context),
                    (false, _, matched) => self.ship(backup, matched, true, context),
                };
                self.record_sent(backup, last, context);
            }
        }
        let Reads { asking, round, confirmed, .. } = &self.leading.reads;
        if !asking.is_empty() {
            let message = Message::Confirm { epoch: self.disk.epoch.get(), round: *round };
            self.send_unless_congested(
                self.others().filter(|&node| !confirmed.contains(node)),
                &message,
                context,
            );
        }
        self.arm_resend_timer(context);
    }
}
