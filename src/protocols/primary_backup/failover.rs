//! Failover: how a backup becomes primary, either on an operator's command or because the primary is
//! suspected. With epochs, this is the view change of Viewstamped Replication.

use netsplit_sim::collections::ordered::OrderedMap;

use super::backup::Following;
use super::disk::Epoch;
use super::message::{Message, Next};
use super::{Flaw, Note, PrimaryBackup, Role, Timer};
use crate::parts::detector::Detector;
use crate::parts::flow::{Backoff, is_congested};
use crate::prelude::*;
use crate::texts;

/// The most requests that a candidate queues.
const MAX_HELD: usize = 256;
/// How many times a candidate repeats an unanswered `Fetch` before it asks for votes again.
const MAX_FETCH_RETRIES: u8 = 3;

/// A candidate's state. A crash loses it.
#[derive(Clone, Default)]
pub(super) struct Takeover {
    /// The epoch and index of the last entry in each voter's log.
    pub(super) votes: OrderedMap<NodeId, (Epoch, u64)>,
    /// The voter whose log the candidate is fetching, and the last index that its vote reported.
    source: Option<(NodeId, u64)>,
    /// How many times the `Fetch` has been repeated since the last response.
    fetch_retries: u8,
    /// It outlasts a new vote, so that the candidate eventually waits long enough for a large snapshot.
    fetch_backoff: Backoff<MAX_FETCH_RETRIES, 4>,
    /// Requests that wait until this node is primary.
    held: Vec<Request>,
    ask_timer: Option<TimerId>,
}

#[watched]
impl Takeover {
    pub(super) fn hold(&mut self, request: Request) {
        if self.held.len() < MAX_HELD {
            self.held.push(request);
        }
    }

    pub(super) fn holds(&self, op: OpId) -> bool {
        self.held.iter().any(|request| request.op == op)
    }

    pub(super) fn source(&self) -> Option<NodeId> {
        self.source.map(|(node, _)| node)
    }

    /// Restarts the timer for repeating a `Prepare`, `Fetch` or `Hello`.
    pub(super) fn ask_after(&mut self, after: Span, context: &mut Context<'_, PrimaryBackup>) {
        if let Some(timer) = self.ask_timer.replace(context.set_timer(after, Timer::Ask)) {
            context.cancel_timer(timer);
        }
    }
}

#[watched]
impl PrimaryBackup {
    // Failure detection.

    /// Resets the failure detector and the heartbeat timer. Heartbeats are sent only with automatic failover or an
    /// in-sync set.
    pub(super) fn begin_heartbeats(&mut self, context: &mut Context<'_, Self>) {
        let (rule, heartbeat) = (self.settings.detector_rule(), self.settings.heartbeat);
        self.detector = Detector::new(self.nodes, rule, heartbeat, self.now(context));
        self.watch(self.leader(), self.now(context));
        if let Some(timer) = self.heartbeat_timer.take() {
            context.cancel_timer(timer);
        }
        let has_peer = self.nodes > 1 || self.leader().0 >= self.nodes;
        if (self.is_automatic() || self.settings.in_sync) && has_peer || self.is_watched_reader() {
            self.heartbeat_timer = Some(context.set_timer(heartbeat, Timer::Heartbeat));
        }
    }

    /// Checks which nodes' heartbeats are late, and sends a heartbeat to every other node.
    pub(super) fn on_heartbeat_timer(&mut self, context: &mut Context<'_, Self>) {
        if self.is_read_replica() && !self.is_watched_reader() {
            self.heartbeat_timer = None;
            return;
        }
        self.heartbeat_timer = Some(context.set_timer(self.settings.heartbeat, Timer::Heartbeat));
        let now = self.now(context);
        let promoted_reader = Some(self.leader()).filter(|primary| primary.0 >= self.nodes);
        for node in self.others().chain(promoted_reader) {
            if !self.is_read_replica() && self.detector.look(node, now) {
                context.note(Note::Suspects);
                let last = self.last_heartbeats.get(node.index()).copied().flatten();
                context.base_on(Basis::Silence(Silence {
                    suspect: node,
                    is_leader: node == self.leader(),
                    last,
                }));
            }
        }
        self.step_down_without_majority(context);
        let readers = self.other_readers(context);
        for node in self.others().chain(readers.iter().filter(|_| self.role == Role::Primary)) {
            context.send(node, self.heartbeat(context.send_queue(node) > Span::ZERO));
        }
        self.consider_failover(context);
    }

    /// Whether this node tells the others that it is willing to be primary.
    pub(super) fn would_lead(&self) -> bool {
        // A primary whose disk was wiped has forgotten that it was primary. The others still follow it, so it
        // has to tell them to elect another. So does a primary that stepped down without a majority.
        let forgot = self.role == Role::Backup && self.leader() == self.me;
        !self.disk.resigned.get() && !forgot && self.leading.replaced_by.is_none()
    }

    /// A heartbeat that `overtakes` queued entries would make a backup believe that they are lost.
    fn heartbeat(&self, overtakes: bool) -> Message {
        if self.settings.has_epochs() && self.has_lost_primary() {
            return Message::NoPrimary { epoch: self.disk.epoch.get(), stands: self.would_lead() };
        }
        Message::Heartbeat {
            epoch: self.disk.epoch.get(),
            leads: self.role == Role::Primary && !overtakes,
            stands: self.would_lead(),
            end: self.disk.end(),
            chain: self.disk.last_chain(),
            committed: self.disk.committed.get(),
        }
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId, stands: bool, context: &mut Context<'_, Self>) {
        self.watch(from, self.now(context));
        self.stands[from.index()] = stands;
        self.lost_primary[from.index()] = None;
        self.last_heartbeats[from.index()] = Some(context.contact());
        if self.detector.heard(from, self.now(context)) {
            context.note(Note::Trusts);
        }
        if self.is_automatic() && !self.settings.has_epochs() {
            self.consider_failover(context);
        }
    }

    pub(super) fn on_no_primary(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        stands: bool,
        context: &mut Context<'_, Self>,
    ) {
        self.on_heartbeat(from, stands, context);
        self.lost_primary[from.index()] = Some(epoch);
        self.on_newer(epoch, context);
        self.consider_failover(context);
    }

    /// Whether this node is a backup whose primary is suspected or has stepped down.
    pub(super) fn has_lost_primary(&self) -> bool {
        self.role == Role::Backup && (self.leader() == self.me || !self.is_fit(self.leader()))
    }

    /// Whether a majority, including this node, has lost the primary. Reports from suspected nodes don't
    /// count.
    fn majority_lost_primary(&self) -> bool {
        let epoch = Some(self.disk.epoch.get());
        let agrees =
            |node: &NodeId| self.lost_primary[node.index()] == epoch && !self.detector.suspects(*node);
        !self.settings.has_epochs() || self.others().filter(agrees).count() as u32 + 1 >= self.majority()
    }

    /// Whether a node is fit to be primary: it is willing, and this node doesn't suspect it.
    fn is_fit(&self, node: NodeId) -> bool {
        if node == self.me {
            return !self.disk.resigned.get();
        }
        self.stands[node.index()] && !self.detector.suspects(node)
    }

    /// The lowest-numbered node that is fit to be primary, as far as this node knows.
    fn preferred_primary(&self) -> Option<NodeId> {
        (0..self.nodes).map(NodeId).find(|&node| self.is_fit(node))
    }

    /// With automatic failover, takes over if this node is the preferred primary. With epochs, a majority
    /// must first have lost the current primary.
    fn consider_failover(&mut self, context: &mut Context<'_, Self>) {
        let Some(preferred) = self.preferred_primary().filter(|_| self.is_automatic()) else { return };
        if self.settings.has_epochs() {
            if self.has_lost_primary() && preferred == self.me && self.majority_lost_primary() {
                let heard = self.detector.heard_since(self.leader(), self.following.since);
                let why = if heard { texts::NEEDS_VOTES } else { texts::NO_HEARTBEAT_YET };
                self.become_candidate(why, Some(Basis::NextInLine), context);
            }
        } else if preferred == self.me && self.role != Role::Primary {
            self.take_over(context);
        } else if preferred != self.me && preferred != self.leader() {
            self.follow(Epoch { node: preferred, ..self.disk.epoch.get() }, context);
        }
    }

    // An operator's commands.

    pub(super) fn promote(&mut self, context: &mut Context<'_, Self>) {
        if self.role == Role::Primary {
            return context.explain(texts::IS_PRIMARY);
        }
        self.disk.resigned.set(false);
        context.sync();
        match (self.settings.has_epochs(), self.is_automatic()) {
            (true, _) => self.become_candidate(texts::NEEDS_VOTES, None, context),
            // The lowest-numbered fit node is the primary, so the command only makes this node eligible.
            (false, true) => {
                self.consider_failover(context);
                if self.role != Role::Primary {
                    context.explain(texts::LOWEST_LEADS);
                }
            }
            (false, false) => {
                self.to_all(&Message::StandDown, context);
                self.other_readers(context)
                    .iter()
                    .for_each(|reader| context.send(reader, Message::StandDown));
                self.take_over(context);
            }
        }
    }

    /// Makes this node primary of a new epoch without a vote, so it may lack acknowledged writes.
    pub(super) fn force(&mut self, context: &mut Context<'_, Self>) {
        if !self.settings.has_epochs() || self.role == Role::Primary {
            return self.promote(context);
        }
        let number = self.disk.epoch.get().number + 1;
        self.disk.epoch.set(Epoch { number, node: self.me });
        self.following = Following::default();
        self.become_primary(context);
    }

    pub(super) fn demote(&mut self, context: &mut Context<'_, Self>) {
        self.disk.resigned.set(true);
        context.sync();
        if self.role != Role::Backup {
            self.become_backup(context);
        }
    }

    pub(super) fn on_stand_down(&mut self, from: NodeId, context: &mut Context<'_, Self>) {
        if !self.settings.has_epochs() && !self.is_automatic() {
            self.follow(Epoch { node: from, ..self.disk.epoch.get() }, context);
        }
    }

    /// Becomes primary immediately, without a new epoch or a vote.
    fn take_over(&mut self, context: &mut Context<'_, Self>) {
        self.disk.epoch.set(Epoch { node: self.me, ..self.disk.epoch.get() });
        self.following = Following::default();
        self.become_primary(context);
    }

    // Election.

    /// Becomes a candidate in a new epoch.
    fn become_candidate(&mut self, why: &'static str, basis: Option<Basis>, context: &mut Context<'_, Self>) {
        context.note(Note::Stands);
        context.explain(why);
        basis.into_iter().for_each(|basis| context.base_on(basis));
        let number = self.disk.epoch.get().number + 1;
        self.disk.epoch.set(Epoch { number, node: self.me });
        context.sync();
        self.ask_for_votes(context);
    }

    /// Starts or restarts the vote in the current epoch. It discards the votes so far, and votes for itself.
    pub(super) fn ask_for_votes(&mut self, context: &mut Context<'_, Self>) {
        let fetch_backoff = self.takeover.fetch_backoff;
        self.takeover =
            Takeover { held: self.stop_campaigning(context), fetch_backoff, ..Takeover::default() };
        self.following = Following::default();
        self.role = Role::Candidate;
        self.takeover.votes.insert(self.me, (self.disk.last_epoch(), self.disk.end()));
        self.send_unless_congested(
            self.others(),
            &Message::Prepare { epoch: self.disk.epoch.get() },
            context,
        );
        self.takeover.ask_after(self.settings.resend, context);
        self.count_votes(context);
    }

    /// Clears the candidate's state, and returns the requests that it had queued.
    pub(super) fn stop_campaigning(&mut self, context: &mut Context<'_, Self>) -> Vec<Request> {
        let Takeover { held, ask_timer, .. } = std::mem::take(&mut self.takeover);
        if let Some(timer) = ask_timer {
            context.cancel_timer(timer);
        }
        held
    }

    pub(super) fn on_prepare(&mut self, from: NodeId, epoch: Epoch, context: &mut Context<'_, Self>) {
        if self.settings.has_epochs() && epoch < self.disk.epoch.get() {
            context.explain(texts::HAS_NEWER_EPOCH);
        }
        if !self.settings.has_epochs() || self.rejects_old_epoch(from, epoch, context) {
            return;
        }
        // A vote rules out older epochs, so even a primary that is demoted late steps down to give one.
        if epoch > self.disk.epoch.get() {
            self.follow(epoch, context);
        }
        let (last, end) = (self.disk.last_epoch(), self.disk.end());
        context.send(from, Message::Promise { epoch, last, end });
    }

    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        log: (Epoch, u64),
        context: &mut Context<'_, Self>,
    ) {
        if self.role == Role::Candidate && self.is_current(epoch) && self.takeover.source.is_none() {
            self.takeover.votes.insert(from, log);
            self.count_votes(context);
        }
    }

    /// Once a majority has voted, picks the most up-to-date of their logs: the one whose last entry has the
    /// newest epoch, and the longest of those. If that isn't its own log, the candidate has to fetch it
    /// first.
    fn count_votes(&mut self, context: &mut Context<'_, Self>) {
        if (self.takeover.votes.len() as u32) < self.majority() {
            return;
        }
        let mine = self.takeover.votes[&self.me];
        let logs = self.takeover.votes.iter().map(|(&node, &log)| (log, node));
        let picked = if self.settings.flaw == Flaw::TakesTheShortestLog { logs.min() } else { logs.max() };
        match picked {
            Some((best, node)) if best != mine => {
                self.takeover.source = Some((node, best.1));
                let epoch = self.disk.epoch.get();
                context.send(node, Message::Fetch { epoch, next: Next::From(self.disk.end()) });
            }
            _ => self.become_primary(context),
        }
    }

    pub(super) fn on_fetch(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        next: Next,
        context: &mut Context<'_, Self>,
    ) {
        let has_voted = self.settings.has_epochs() && self.is_current(epoch) && self.role == Role::Backup;
        if has_voted && !is_congested(from, self.settings.resend, context) {
            self.ship_next(from, next, context);
        }
    }

    /// Whether the log that a candidate is fetching, which now ends at `end`, is shorter than the voter
    /// reported. That happens when the voter loses its disk, and its vote is then out of date.
    pub(super) fn source_has_lost_log(&self, end: u64) -> bool {
        self.takeover.source.is_some_and(|(_, promised)| end < promised)
    }

    /// Handles a response to `Fetch`. The candidate becomes primary if it now has the voter's whole log, and
    /// otherwise fetches the next part.
    pub(super) fn on_fetched(&mut self, from: NodeId, next: Next, context: &mut Context<'_, Self>) {
        let Some((_, end)) = self.takeover.source else { return };
        let verified = self.following.verified;
        self.takeover.fetch_retries = 0;
        let next = match next {
            Next::Nothing | Next::Shorter if self.following.has_match && verified >= end => {
                self.truncate_after(verified, context);
                self.following = Following::default();
                return self.become_primary(context);
            }
            Next::Nothing | Next::Shorter => Next::From(verified),
            other => other,
        };
        context.send(from, Message::Fetch { epoch: self.disk.epoch.get(), next });
    }

    /// Repeats a `Hello`, `Fetch` or `Prepare` that got no response.
    pub(super) fn ask_again(&mut self, context: &mut Context<'_, Self>) {
        self.takeover.ask_timer = None;
        match (self.role, self.takeover.source) {
            (Role::Primary, _) => {}
            (Role::Backup, _) => self.repeat_hello(context),
            (Role::Candidate, Some((source, _))) if self.takeover.fetch_retries < MAX_FETCH_RETRIES => {
                self.takeover.fetch_retries += 1;
                let from = if self.following.has_match { self.following.verified } else { self.disk.end() };
                let epoch = self.disk.epoch.get();
                context.send(source, Message::Fetch { epoch, next: Next::From(from) });
                let wait = self.takeover.fetch_backoff.next_wait(self.settings.resend);
                self.takeover.ask_after(wait, context);
            }
            (Role::Candidate, _) => self.ask_for_votes(context),
        }
    }
}
