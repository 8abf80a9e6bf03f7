//! Log shipping: how one node makes another's log match its own. A primary ships its log to the backups, and
//! a voter ships its log to a candidate.

use std::rc::Rc;

use netsplit_sim::durable::Durable;

use super::disk::{Entry, Snapshot};
use super::message::{Append, Message, Next};
use super::{Note, PrimaryBackup, retries};
use crate::parts::flow::BATCH;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

/// The result of trying to append received entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AppendResult {
    /// The log now matches the sender's up to the last of the entries.
    All,
    /// The entries start after the end of this node's log, which would leave a gap.
    Early,
    /// The logs don't match just before the entries. The value says what to ask for instead.
    Mismatch(Next),
}

#[watched]
impl PrimaryBackup {
    /// Sends a batch of the entries after `prev`, or the snapshot if they have been compacted. Returns the
    /// last index that it sent. `answer` asks for an immediate acknowledgement.
    pub(super) fn ship(&self, to: NodeId, prev: u64, answer: bool, context: &mut Context<'_, Self>) -> u64 {
        self.ship_up_to(BATCH, to, prev, answer, context)
    }

    /// Asks whether everything up to `sent` has arrived.
    pub(super) fn probe(&self, to: NodeId, sent: u64, context: &mut Context<'_, Self>) -> u64 {
        self.ship_up_to(0, to, sent, true, context)
    }

    fn ship_up_to(
        &self,
        most: usize,
        to: NodeId,
        prev: u64,
        answer: bool,
        context: &mut Context<'_, Self>,
    ) -> u64 {
        let Some(chain) = self.disk.chain_at(prev) else { return self.ship_snapshot(to, false, context) };
        let (end, epoch) = (self.disk.end(), self.disk.epoch.get());
        let entries: Vec<Entry> =
            self.disk.log().from(prev + 1).take(most).map(|(_, entry)| *entry).collect();
        let last = prev + entries.len() as u64;
        // A node that is catching up gets the next batch only once it has acknowledged this one.
        let answer = answer || last < end;
        let (committed, is_probe) = (self.disk.committed.get(), most == 0);
        context.send(
            to,
            Message::Append(Append { epoch, prev, chain, entries, end, committed, answer, is_probe }),
        );
        last
    }

    fn ship_snapshot(&self, to: NodeId, replaces: bool, context: &mut Context<'_, Self>) -> u64 {
        let (epoch, at) = (self.disk.epoch.get(), self.disk.start());
        let snapshot = Rc::clone(self.disk.base());
        context.send(to, Message::Snapshot { epoch, at, snapshot, replaces });
        at
    }

    /// Sends what a node asked for, and returns the last index that the node will then have.
    pub(super) fn ship_next(&self, to: NodeId, next: Next, context: &mut Context<'_, Self>) -> u64 {
        match next {
            Next::Nothing | Next::Shorter => self.disk.end(),
            Next::From(prev) => self.ship(to, prev.min(self.disk.end()), true, context),
            Next::Base { start, chain } if self.disk.chain_at(start) == Some(chain) => {
                self.ship(to, start, true, context)
            }
            Next::Base { start, .. } => self.ship_snapshot(to, start >= self.disk.start(), context),
        }
    }

    /// Appends entries if the logs match just before them. Conflicting entries in this node's log are
    /// discarded.
    pub(super) fn append_entries(
        &mut self,
        append: &Append,
        context: &mut Context<'_, Self>,
    ) -> AppendResult {
        let Append { prev, entries, .. } = append;
        let (prev, last) = (*prev, prev + entries.len() as u64);
        let start = self.disk.start();
        if prev > self.disk.end() {
            return AppendResult::Early;
        }
        if last < start && self.following.has_match && append.end >= start {
            // The message was delayed, and this node's snapshot already covers all its entries.
            return AppendResult::All;
        }
        // Entries that the snapshot covers can be compared only at the snapshot's last index.
        let skip = start.saturating_sub(prev) as usize;
        let before = match skip.checked_sub(1) {
            None => Some(append.chain),
            Some(covered) => entries.get(covered).map(|entry| entry.chain),
        };
        let prev = prev.max(start);
        if before != self.disk.chain_at(prev) {
            // The logs differ, so no earlier match can be trusted.
            self.following.has_match = false;
            self.following.verified = 0;
            let base = Next::Base { start, chain: self.disk.base().chain };
            return AppendResult::Mismatch(if prev == start {
                base
            } else {
                Next::From(self.before_epoch_of(prev))
            });
        }
        for (index, entry) in (prev + 1..).zip(entries.iter().skip(skip)) {
            if self.disk.log().get(index).is_some_and(|own| own.chain != entry.chain) {
                self.truncate_after(index - 1, context);
            }
            if index > self.disk.end() {
                self.disk.push(*entry);
            }
        }
        self.following.has_match = true;
        self.following.verified = self.following.verified.min(self.disk.end()).max(last);
        AppendResult::All
    }

    /// Where to compare the logs next after a mismatch at `index`: just before the first entry of the same
    /// epoch.
    fn before_epoch_of(&self, index: u64) -> u64 {
        let epoch = self.disk.epoch_at(index);
        let run = self.disk.log().from(0).rev().skip_while(|(i, _)| *i > index);
        let length = run.take_while(|(_, entry)| Some(entry.epoch) == epoch).count() as u64;
        // Go back one batch at most, because an epoch can be long. With epochs off, it may span the whole
        // log.
        (index - length.clamp(1, BATCH as u64)).max(self.disk.start())
    }

    /// Discards the entries after `last`, and undoes those that were already applied.
    pub(super) fn truncate_after(&mut self, last: u64, context: &mut Context<'_, Self>) {
        let gone = self.disk.log().from(last + 1).filter_map(|(_, entry)| entry.command);
        let gone: Vec<OpId> = gone.map(|(op, _)| retries::original(op)).collect();
        if !gone.is_empty() {
            context.note(Note::ThrewAway);
        }
        gone.into_iter().for_each(|op| context.gives_up(op));
        self.disk.truncate(last);
        if self.applied > last {
            self.rebuild(last);
        }
    }

    /// Replaces the log with a snapshot, unless the log already contains it. Returns `false` if the snapshot
    /// is out of date.
    pub(super) fn install_snapshot(
        &mut self,
        at: u64,
        snapshot: Rc<Snapshot>,
        replaces: bool,
        context: &mut Context<'_, Self>,
    ) -> bool {
        let same = self.disk.chain_at(at) == Some(snapshot.chain);
        if same || (self.following.has_match && at <= self.following.verified) {
            self.following.has_match = true;
            self.following.verified = self.following.verified.max(at);
            return true;
        }
        if !replaces && at < self.disk.start() {
            // The message was delayed, and this node already has a later snapshot.
            return false;
        }
        if self.disk.end() >= at || replaces {
            context.note(Note::ThrewAway);
        }
        context.gives_up_a_copy();
        let before = keys(&self.machine);
        self.disk.replace(at, snapshot);
        self.rebuild(at);
        for cell in keys(&self.machine) {
            if !before.contains(&cell) {
                context.visible(cell.0, cell.1);
            }
        }
        context.note(Note::Snapshot);
        self.following.has_match = true;
        self.following.verified = at;
        true
    }

    /// Rebuilds the state machine from the snapshot and the log up to an index.
    pub(super) fn rebuild(&mut self, up_to: u64) {
        self.machine = self.disk.base().state.clone();
        self.applied = self.disk.start();
        for (index, entry) in self.disk.log().from(0).take_while(|(index, _)| *index <= up_to) {
            if let Some((op, call)) = entry.command {
                retries::apply(&mut self.machine, op, call, entry.version(index));
            }
            self.applied = index;
        }
        self.machine.synced();
    }

    /// Applies the log up to an index.
    pub(super) fn apply_to(&mut self, index: u64, context: &mut Context<'_, Self>) {
        while self.applied < index {
            self.applied += 1;
            let Some(entry) = self.disk.log().get(self.applied).copied() else { break };
            let Some((op, call)) = entry.command else { continue };
            let changed = retries::apply(&mut self.machine, op, call, entry.version(self.applied));
            self.machine.synced();
            if changed {
                context.visible(call.key(), retries::original(op));
            }
        }
    }
}

fn keys(machine: &StateMachine) -> Vec<(Key, OpId)> {
    let mut view = ReplicaView::default();
    machine.view(&mut view);
    view.keys.iter().map(|key| (key.key, key.op)).collect()
}
