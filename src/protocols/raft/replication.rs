//! Log replication, commitment and snapshots (paper, sections 5.3, 5.4.2 and 7).

use std::rc::Rc;

use super::{
    Announcement, Ctx, Entry, Flaw, Message, Note, Outcome, Raft, ReadMode, Role, Snapshot, Timer, What,
    version,
};
use crate::parts::flow::{BATCH, Window};
use crate::prelude::*;
use crate::texts;

/// A follower's progress, as the leader sees it.
#[derive(Clone, Debug, Default)]
pub(super) struct Peer {
    /// The next entry to send (the paper's `nextIndex`).
    pub(super) next: u64,
    /// The follower's log matches the leader's up to this index (the paper's `matchIndex`).
    pub(super) matched: u64,
    /// The latest round of heartbeats in which the follower reported a match.
    matched_round: u64,
    /// The latest round of heartbeats that the follower has responded to.
    pub(super) acked_round: u64,
    /// Whether the follower has responded since the last quorum check.
    pub(super) responded: bool,
    /// Whether the leader is still looking for the index where their logs match, one message at a time.
    pub(super) probing: bool,
    /// The unacknowledged messages with entries. Once it is full, later entries wait, and are batched.
    window: Window,
}

#[watched]
impl Peer {
    pub(super) fn new(next: u64, acked_round: u64) -> Self {
        Self { next, acked_round, ..Self::default() }
    }

    /// Whether another message may be in flight to the follower.
    fn has_room(&self) -> bool {
        if self.probing { self.window.is_empty() } else { self.window.has_room() }
    }
}

/// A lower bound on how many more members must pass a mark (a log index or a round) before a majority has
/// passed it. It saves the leader of a large cluster from recounting all members after every response.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Shortfall(u32);

#[watched]
impl Shortfall {
    /// Records that a follower advanced from `before` to `now`. Returns whether a majority may now be past
    /// the mark.
    fn record_progress(&mut self, mark: u64, before: u64, now: u64) -> bool {
        if before <= mark && mark < now {
            self.0 = self.0.saturating_sub(1);
        }
        self.0 == 0
    }
}

#[watched]
impl Raft {
    // The leader.

    /// Adds an entry to the leader's log and sends it.
    pub(super) fn propose(&mut self, what: What, context: Ctx<'_, '_>) -> u64 {
        let term = self.term();
        let index = self.disk.log.push(Entry { term, what: what.clone() });
        context.sync();
        if let What::Members(members) = what {
            self.configurations.push((index, members));
            self.commit_shortfall = Shortfall::default();
            self.reads.shortfall = Shortfall::default();
        }
        self.send_to_all(context);
        self.await_own_disk(context);
        index
    }

    /// If the leader is a majority by itself, no response will trigger the next step, so a timer has to.
    pub(super) fn await_own_disk(&self, context: Ctx<'_, '_>) {
        if self.is_member() && self.members().majority() == 1 {
            context.set_timer(Span::ZERO, Timer::Written);
        }
    }

    /// The other nodes that get the log: the members, and any node that is joining or leaving.
    pub(super) fn recipients(&self) -> super::Members {
        let mut all = self.members();
        if let Some(joining) = &self.joining {
            all = all.with(joining.node);
        }
        if let Some(leaving) = &self.leaving {
            all = all.with(leaving.node);
        }
        all.without(self.me)
    }

    /// Sends new entries to every recipient that doesn't have too many messages in flight.
    pub(super) fn send_to_all(&mut self, context: Ctx<'_, '_>) {
        let end = self.disk.log.end();
        for node in self.recipients().iter() {
            if self.peers[node.index()].next <= end && self.takes_entries(node, context) {
                self.send_entries(node, context);
            }
        }
    }

    #[inline(always)]
    fn takes_entries(&self, follower: NodeId, context: Ctx<'_, '_>) -> bool {
        let peer = &self.peers[follower.index()];
        peer.has_room() && peer.window.takes_batch(follower, self.settings.capped_heartbeat(), context)
    }

    /// Starts a round of heartbeats, which carry new entries where there are any.
    pub(super) fn begin_round(&mut self, context: Ctx<'_, '_>) {
        self.reads.round += 1;
        if self.settings.reads == ReadMode::Lease {
            context.set_timer(self.settings.timeout, Timer::Lease(self.reads.round));
        }
        for node in self.recipients().iter() {
            self.send_entries(node, context);
        }
        self.confirm_rounds(context);
    }

    pub(super) fn heartbeat(&mut self, context: Ctx<'_, '_>) {
        self.heartbeat_timer = self.start_timer(self.settings.capped_heartbeat(), Timer::Heartbeat, context);
        for node in self.recipients().iter() {
            // A probe is repeated in case it was lost. The loss of any other message shows when the follower rejects a heartbeat.
            let peer = &mut self.peers[node.index()];
            if peer.window.is_resend_due(node, self.settings.capped_heartbeat(), context) && peer.probing {
                peer.window.clear();
            }
        }
        self.begin_round(context);
    }

    /// Sends a node its next entries, or the snapshot if those have been compacted. If there are none, or no room for them, it
    /// sends an empty heartbeat.
    pub(super) fn send_entries(&mut self, to: NodeId, context: Ctx<'_, '_>) {
        let (term, round, now) = (self.term(), self.reads.round, context.monotonic_clock());
        let most = if self.takes_entries(to, context) { BATCH } else { 0 };
        let peer = &mut self.peers[to.index()];
        let prev_index = peer.next.saturating_sub(1).max(self.disk.log.start());
        if peer.next <= prev_index && most > 0 && prev_index > 0 {
            let snapshot = Rc::clone(&self.disk.snapshot);
            (peer.next, peer.probing) = (snapshot.index + 1, true);
            peer.window.record(snapshot.index, now);
            context.send(to, Message::InstallSnapshot { term, round, snapshot });
            return;
        }
        let Some(prev_term) = self.disk.term_at(prev_index) else { return };
        let entries: Vec<Entry> =
            self.disk.log.from(peer.next).take(most).map(|(_, entry)| entry.clone()).collect();
        if !entries.is_empty() {
            peer.window.record(prev_index + entries.len() as u64, now);
        }
        if !peer.probing {
            // Pipelining: assume that the entries will arrive, so that the next ones don't wait for the
            // response.
            peer.next += entries.len() as u64;
        }
        let commit = self.committed;
        context.send(to, Message::Append { term, prev_index, prev_term, commit, round, entries });
    }

    pub(super) fn on_appended(
        &mut self,
        from: NodeId,
        term: u64,
        round: u64,
        outcome: Outcome,
        context: Ctx<'_, '_>,
    ) {
        if term > self.term() {
            self.become_follower(term, context);
        }
        if self.role != Role::Leader || term != self.term() {
            return;
        }
        let peer = &mut self.peers[from.index()];
        peer.responded = true;
        peer.window.reset_backoff();
        let confirms = round > peer.acked_round
            && self.reads.shortfall.record_progress(self.reads.confirmed, peer.acked_round, round);
        peer.acked_round = round.max(peer.acked_round);
        match outcome {
            Outcome::Matched(index) => {
                let commits = index > peer.matched.max(self.committed)
                    && self.commit_shortfall.record_progress(self.committed, peer.matched, index);
                peer.matched = index.max(peer.matched);
                peer.matched_round = round.max(peer.matched_round);
                peer.next = peer.next.max(index + 1);
                peer.window.acknowledge(index, Span::ZERO, context.monotonic_clock());
                if std::mem::take(&mut peer.probing) {
                    // The entries of a probe are sent again, so they must not hold the window shut.
                    peer.window.clear();
                }
                if commits {
                    self.advance_commit_index(context);
                }
                if self.role == Role::Leader {
                    self.on_follower_progress(from, context);
                }
            }
            Outcome::Missing { prev, conflict_term, first } => {
                let next = self.next_index_after_conflict(prev, conflict_term, first);
                let peer = &mut self.peers[from.index()];
                let is_current = if peer.probing { prev + 1 == peer.next } else { prev > peer.matched };
                // If a follower rejects in a later round what it has already acknowledged, it has lost its
                // disk.
                let lost_disk = prev <= peer.matched && round > peer.matched_round;
                if lost_disk {
                    peer.matched = 0;
                }
                if is_current || lost_disk {
                    peer.probing = true;
                    peer.window.clear();
                    peer.next = next.max(peer.matched + 1);
                    self.send_entries(from, context);
                }
            }
        }
        if self.role == Role::Leader {
            if confirms {
                self.confirm_rounds(context);
            }
            let has_backlog = self.peers[from.index()].next <= self.disk.log.end();
            if has_backlog && self.takes_entries(from, context) && self.recipients().contains(from) {
                self.send_entries(from, context);
            }
        }
    }

    /// The index to try after a rejection (section 5.3). If the leader has entries of the conflicting term,
    /// it continues after the last of them. Otherwise it continues at the follower's first entry of that
    /// term.
    fn next_index_after_conflict(&self, prev: u64, conflict_term: u64, first: u64) -> u64 {
        let first = first.clamp(1, prev.max(1));
        if conflict_term == 0 {
            return first;
        }
        let mut index = prev.saturating_sub(1).min(self.disk.log.end());
        while let Some(term) = self.disk.term_at(index) {
            if term == conflict_term {
                return index + 1;
            }
            if term < conflict_term || index == 0 {
                break;
            }
            index -= 1;
        }
        first
    }

    /// Commits the last entry that a majority has, and all earlier ones, if that entry is from the current
    /// term (section 5.4.2).
    pub(super) fn advance_commit_index(&mut self, context: Ctx<'_, '_>) {
        // The leader counts itself only for what it has flushed (thesis, section 10.2.1).
        let index = self.majority_value(self.disk.log.synced_end(), |peer| peer.matched);
        let of_this_term = self.disk.term_at(index) == Some(self.term());
        if index > self.committed && (of_this_term || self.settings.flaw == Flaw::CommitsOldTermsByCount) {
            self.commit_up_to(index, context);
            if self.role == Role::Leader {
                self.serve_reads(context);
                self.try_changes(context);
            }
            if self.role == Role::Leader && self.settings.announce_commits == Announcement::Immediately {
                self.announce_commit(context);
            }
        }
        self.commit_shortfall = self.shortfall(self.committed, |peer| peer.matched);
    }

    /// Sends the commit index to every recipient that doesn't have too many messages in flight.
    fn announce_commit(&mut self, context: Ctx<'_, '_>) {
        for node in self.recipients().iter() {
            if self.peers[node.index()].has_room() {
                self.send_entries(node, context);
            }
        }
    }

    /// Counts how many more members must pass a mark to make a majority. The leader counts as past it.
    pub(super) fn shortfall(&self, mark: u64, of: impl Fn(&Peer) -> u64) -> Shortfall {
        let members = self.members();
        let is_past = |node: &NodeId| *node == self.me || of(&self.peers[node.index()]) > mark;
        Shortfall(members.majority().saturating_sub(members.iter().filter(is_past).count() as u32))
    }

    /// The highest value that a majority of the members has reached. The leader's value is `own`, and `of`
    /// gives a follower's.
    pub(super) fn majority_value(&mut self, own: u64, of: impl Fn(&Peer) -> u64) -> u64 {
        let members = self.members();
        let mut values = std::mem::take(&mut self.scratch);
        values.clear();
        for node in members.iter() {
            values.push(if node == self.me { own } else { of(&self.peers[node.index()]) });
        }
        values.sort_unstable_by(|a, b| b.cmp(a));
        let value = values.get(members.majority() as usize - 1).copied().unwrap_or(0);
        self.scratch = values;
        value
    }

    // A follower.

    /// Accepts the sender of an `Append` or `InstallSnapshot` as leader. If the sender's term is out of date,
    /// this responds with the current term and returns `false`.
    pub(super) fn accept_leader(
        &mut self,
        from: NodeId,
        term: u64,
        round: u64,
        context: Ctx<'_, '_>,
    ) -> bool {
        if term < self.term() {
            let outcome = Outcome::Missing { prev: 0, conflict_term: 0, first: 0 };
            context.send(from, Message::Appended { term: self.term(), round, outcome });
            return false;
        }
        if term > self.term() || self.role != Role::Follower {
            self.become_follower(term, context);
        }
        let new = self.leader != Some(from);
        self.leader = Some(from);
        self.last_heard = Some((from, context.contact()));
        self.reset_election_timer(context);
        if new {
            self.send_held(context);
        }
        true
    }

    /// Appends entries if the log has the entry just before them (figure 2, `AppendEntries`).
    pub(super) fn append_entries(
        &mut self,
        prev_index: u64,
        prev_term: u64,
        entries: &[Entry],
        context: Ctx<'_, '_>,
    ) -> Outcome {
        let start = self.disk.log.start();
        if prev_index >= start {
            let held = self.disk.term_at(prev_index);
            if held != Some(prev_term) {
                return self.conflict(prev_index, held);
            }
        }
        // Entries up to `start` are in the snapshot, so they are committed and match the leader's.
        let mut changed = false;
        for (index, entry) in (prev_index + 1..).zip(entries) {
            if index <= start {
                continue;
            }
            match self.disk.log.get(index) {
                Some(held) if held.term == entry.term => continue,
                Some(_) => self.truncate_after(index - 1, context),
                None => {}
            }
            self.disk.log.push(entry.clone());
            changed = true;
            if let What::Members(members) = entry.what {
                self.configurations.push((index, members));
            }
        }
        let last = prev_index + entries.len() as u64;
        if self.settings.flaw == Flaw::TruncatesAlways && !entries.is_empty() && last < self.disk.log.end() {
            self.truncate_after(last, context);
            changed = true;
        }
        if changed && self.settings.flaw != Flaw::AcksBeforeSync {
            context.sync();
        }
        Outcome::Matched(last)
    }

    /// The rejection for a leader whose previous entry is missing from this log, or has a different term
    /// here.
    fn conflict(&self, prev: u64, held: Option<u64>) -> Outcome {
        let Some(conflict_term) = held else {
            let first = self.disk.log.end() + 1;
            return Outcome::Missing { prev, conflict_term: 0, first };
        };
        let mut first = prev;
        while first > self.disk.log.start() + 1 && self.disk.term_at(first - 1) == Some(conflict_term) {
            first -= 1;
        }
        Outcome::Missing { prev, conflict_term, first }
    }

    /// Deletes the entries after `last`, which conflict with the leader's.
    fn truncate_after(&mut self, last: u64, context: Ctx<'_, '_>) {
        context.note(Note::Conflict);
        self.report_discarded_after(last, context);
        self.disk.log.truncate(last);
        while self.configurations.len() > 1
            && self.configurations.last().is_some_and(|(index, _)| *index > last)
        {
            self.configurations.pop();
            context.explain(texts::CHANGE_TRUNCATED);
        }
    }

    /// Tells the simulator which operations this node is discarding, so that it can detect lost writes.
    fn report_discarded_after(&self, last: u64, context: Ctx<'_, '_>) {
        for (_, entry) in self.disk.log.from(last + 1) {
            if let What::Operation { op, .. } = entry.what {
                context.gives_up(op);
            }
        }
    }

    // Leader and followers.

    /// Commits and applies the entries up to this index, and responds to their clients.
    pub(super) fn commit_up_to(&mut self, index: u64, context: Ctx<'_, '_>) {
        if index <= self.committed {
            return;
        }
        let mut changed_members = false;
        while self.committed < index {
            let next = self.committed + 1;
            let Some(entry) = self.disk.log.get(next) else { break };
            self.committed = next;
            match entry.what {
                What::NoOp | What::Decision(_) => {}
                What::Members(_) => changed_members = true,
                What::Operation { op, call } => {
                    let (answer, changed) = self.machine.apply(op, call, version(next));
                    if changed {
                        context.visible(call.key(), op);
                    }
                    self.answer(next, answer, context);
                }
            }
        }
        // This state machine is only in memory, so it doesn't need to track unsynced changes.
        netsplit_sim::durable::Durable::synced(&mut self.machine);
        if changed_members {
            self.members_committed(context);
        }
        let every = self.settings.snapshot;
        if every > 0 && self.committed >= self.disk.snapshot.index + every && !self.is_log_needed() {
            self.take_snapshot(context);
        }
    }

    /// Whether a follower is catching up, and hasn't been sent all committed entries yet.
    fn is_log_needed(&self) -> bool {
        let needs_log = |peer: &Peer| peer.next <= self.committed && peer.window.is_responsive();
        self.role == Role::Leader && self.recipients().iter().any(|node| needs_log(&self.peers[node.index()]))
    }

    /// Replaces the committed entries with a snapshot. If a crash loses the unsynced snapshot, the disk still
    /// has them.
    fn take_snapshot(&mut self, context: Ctx<'_, '_>) {
        let index = self.committed;
        let Some(term) = self.disk.term_at(index) else { return };
        let members = self.members_at(index);
        let machine = self.machine.clone();
        self.disk.snapshot = Rc::new(Snapshot { index, term, members, machine });
        self.disk.log.drop_up_to(index);
        context.note(Note::SnapshotTaken);
    }

    /// Installs the leader's snapshot. Later entries stay in the log only if it matches the snapshot (figure
    /// 13).
    pub(super) fn install_snapshot(&mut self, snapshot: Rc<Snapshot>, context: Ctx<'_, '_>) {
        if snapshot.index <= self.committed {
            return;
        }
        context.note(Note::SnapshotInstalled);
        let mut shown = ReplicaView::default();
        snapshot.machine.view(&mut shown);
        for key in shown.keys {
            if self.machine.get(key.key).is_none_or(|cell| cell.op != key.op) {
                context.visible(key.key, key.op);
            }
        }
        if self.disk.term_at(snapshot.index) == Some(snapshot.term) {
            self.disk.log.drop_up_to(snapshot.index);
        } else {
            self.report_discarded_after(self.committed, context);
            self.disk.log.reset(snapshot.index);
        }
        self.committed = snapshot.index;
        self.machine = snapshot.machine.clone();
        self.disk.snapshot = snapshot;
        self.load_configurations();
        context.sync();
    }
}
