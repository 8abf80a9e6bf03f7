//! How another node becomes primary: by a person's word, or because the primary is suspected.

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::{Context, Request, TimerId};
use netsplit_sim::revision::Fix;
use netsplit_sim::time::Span;

use super::about::note;
use super::disk::Epoch;
use super::following::Following;
use super::message::{Message, Next, Timer};
use super::{Flaw, PrimaryBackup, Role};
use crate::parts::detector::Detector;
use crate::texts;

/// How many requests are kept while a node takes over.
const HELD: usize = 256;
/// How often it asks the node with the best log in vain before it looks for another.
const PATIENCE: u8 = 3;

/// What a node keeps in memory while it takes over.
#[derive(Clone, Default)]
pub(super) struct Takeover {
    /// How each voter's log ends.
    pub(super) votes: OrderedMap<NodeId, (Epoch, u64)>,
    /// The node whose log it fetches, and up to which index.
    source: Option<(NodeId, u64)>,
    asked: u8,
    /// Requests that arrived meanwhile.
    held: Vec<Request>,
    ask_timer: Option<TimerId>,
}

#[watched]
impl Takeover {
    pub(super) fn hold(&mut self, request: Request) {
        if self.held.len() < HELD {
            self.held.push(request);
        }
    }

    pub(super) fn holds(&self, op: OpId) -> bool {
        self.held.iter().any(|request| request.op == op)
    }

    pub(super) fn source(&self) -> Option<NodeId> {
        self.source.map(|(node, _)| node)
    }

    pub(super) fn ask_after(&mut self, after: Span, context: &mut Context<'_, PrimaryBackup>) {
        if let Some(timer) = self.ask_timer.replace(context.set_timer(after, Timer::Ask)) {
            context.cancel_timer(timer);
        }
    }
}

#[watched]
impl PrimaryBackup {
    // Suspicion.

    /// Starts or stops sending heartbeats and listening for them.
    pub(super) fn begin_heartbeats(&mut self, context: &mut Context<'_, Self>) {
        let (rule, heartbeat) = (self.settings.rule, self.settings.heartbeat);
        self.detector = Detector::new(self.nodes, rule, heartbeat, self.now(context), self.revision);
        if let Some(timer) = self.heartbeat_timer.take() {
            context.cancel_timer(timer);
        }
        if self.settings.automatic && self.nodes > 1 {
            self.heartbeat_timer = Some(context.set_timer(heartbeat, Timer::Heartbeat));
        }
    }

    /// Sends a heartbeat to everybody, and checks whose is late.
    pub(super) fn beat(&mut self, context: &mut Context<'_, Self>) {
        self.heartbeat_timer = Some(context.set_timer(self.settings.heartbeat, Timer::Heartbeat));
        let now = self.now(context);
        for node in self.others() {
            if self.detector.look(node, now) {
                context.note(note::SUSPECTS);
            }
        }
        self.to_all(&self.heartbeat(), context);
        self.consider(context);
    }

    /// Whether the others can count on it as a primary.
    pub(super) fn would_lead(&self) -> bool {
        // If its disk was wiped while it led, it has forgotten that. The others still take it for their primary, so
        // it has to tell them.
        let forgot = self.role == Role::Backup && self.leader() == self.me;
        !self.disk.resigned.get() && !forgot
    }

    fn heartbeat(&self) -> Message {
        if self.failover_needs_majority() && self.has_lost_primary() {
            return Message::NoPrimary { epoch: self.disk.epoch.get(), stands: self.would_lead() };
        }
        Message::Heartbeat {
            epoch: self.disk.epoch.get(),
            leads: self.role == Role::Primary,
            stands: self.would_lead(),
            end: self.disk.end(),
            chain: self.disk.last_chain(),
            committed: self.disk.committed.get(),
        }
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId, stands: bool, context: &mut Context<'_, Self>) {
        self.stands[from.index()] = stands;
        self.lost_primary[from.index()] = None;
        if self.detector.heard(from, self.now(context)) {
            context.note(note::TRUSTS);
        }
        if self.settings.automatic && !self.settings.epochs {
            self.consider(context);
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
        self.consider(context);
    }

    pub(super) fn failover_needs_majority(&self) -> bool {
        self.settings.epochs && self.revision.has(Fix::FailoverNeedsMajority)
    }

    /// Whether it is a backup whose primary is suspected, or has given up leading.
    fn has_lost_primary(&self) -> bool {
        self.role == Role::Backup && (self.leader() == self.me || !self.is_fit(self.leader()))
    }

    /// Whether enough other nodes have lost the primary too. A report counts only while its sender is still heard.
    fn others_agree(&self) -> bool {
        let epoch = Some(self.disk.epoch.get());
        let agrees =
            |node: &NodeId| self.lost_primary[node.index()] == epoch && !self.detector.suspects(*node);
        !self.failover_needs_majority() || self.others().filter(agrees).count() as u32 + 1 >= self.majority()
    }

    fn is_fit(&self, node: NodeId) -> bool {
        if node == self.me {
            return !self.disk.resigned.get();
        }
        self.stands[node.index()] && !self.detector.suspects(node)
    }

    /// The lowest-numbered node that is fit to lead, as far as this node knows.
    fn fittest(&self) -> Option<NodeId> {
        (0..self.nodes).map(NodeId).find(|&node| self.is_fit(node))
    }

    /// Takes over if it is this node's turn.
    fn consider(&mut self, context: &mut Context<'_, Self>) {
        let Some(fittest) = self.fittest().filter(|_| self.settings.automatic) else { return };
        if self.settings.epochs {
            if self.has_lost_primary() && fittest == self.me && self.others_agree() {
                let heard = self.detector.heard_since(self.leader(), self.following.since);
                self.stand(if heard { texts::NEEDS_VOTES } else { texts::NO_HEARTBEAT_YET }, context);
            }
        } else if fittest == self.me && self.role != Role::Primary {
            self.take_over(context);
        } else if fittest != self.me && fittest != self.leader() {
            self.follow(Epoch { node: fittest, ..self.disk.epoch.get() }, context);
        }
    }

    // By command.

    pub(super) fn promote(&mut self, context: &mut Context<'_, Self>) {
        if self.role == Role::Primary {
            return context.explain(texts::IS_PRIMARY);
        }
        self.disk.resigned.set(false);
        context.sync();
        match (self.settings.epochs, self.settings.automatic) {
            (true, _) => self.stand(texts::NEEDS_VOTES, context),
            // Where the lowest-numbered node leads, a person can only allow this one to.
            (false, true) => {
                self.consider(context);
                if self.role != Role::Primary {
                    context.explain(texts::LOWEST_LEADS);
                }
            }
            (false, false) => {
                self.to_all(&Message::StandDown, context);
                self.take_over(context);
            }
        }
    }

    pub(super) fn force(&mut self, context: &mut Context<'_, Self>) {
        if !self.settings.epochs || self.role == Role::Primary {
            return self.promote(context);
        }
        let number = self.disk.epoch.get().number + 1;
        self.disk.epoch.set(Epoch { number, node: self.me });
        self.following = Following::default();
        self.lead(context);
    }

    pub(super) fn demote(&mut self, context: &mut Context<'_, Self>) {
        self.disk.resigned.set(true);
        context.sync();
        if self.role != Role::Backup {
            self.become_backup(context);
        }
    }

    pub(super) fn on_stand_down(&mut self, from: NodeId, context: &mut Context<'_, Self>) {
        if !self.settings.epochs && !self.settings.automatic {
            self.follow(Epoch { node: from, ..self.disk.epoch.get() }, context);
        }
    }

    /// Leads at once, without epochs and without asking.
    fn take_over(&mut self, context: &mut Context<'_, Self>) {
        self.disk.epoch.set(Epoch { node: self.me, ..self.disk.epoch.get() });
        self.following = Following::default();
        self.lead(context);
    }

    // By vote.

    /// Stands for primary in a new epoch.
    fn stand(&mut self, why: &'static str, context: &mut Context<'_, Self>) {
        context.note(note::STANDS);
        context.explain(why);
        let number = self.disk.epoch.get().number + 1;
        self.disk.epoch.set(Epoch { number, node: self.me });
        context.sync();
        self.ask_for_votes(context);
    }

    pub(super) fn ask_for_votes(&mut self, context: &mut Context<'_, Self>) {
        let held = self.stop_standing(context);
        self.takeover.held = held;
        self.following = Following::default();
        self.role = Role::Candidate;
        self.takeover.votes.insert(self.me, (self.disk.last_epoch(), self.disk.end()));
        self.to_all(&Message::Prepare { epoch: self.disk.epoch.get() }, context);
        self.takeover.ask_after(self.settings.resend, context);
        self.count_votes(context);
    }

    /// Stops standing, and returns the waiting requests.
    pub(super) fn stop_standing(&mut self, context: &mut Context<'_, Self>) -> Vec<Request> {
        let Takeover { held, ask_timer, .. } = std::mem::take(&mut self.takeover);
        if let Some(timer) = ask_timer {
            context.cancel_timer(timer);
        }
        held
    }

    pub(super) fn on_prepare(&mut self, from: NodeId, epoch: Epoch, context: &mut Context<'_, Self>) {
        if !self.settings.epochs || self.refuses(from, epoch, context) {
            return;
        }
        self.on_newer(epoch, context);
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

    /// With a majority it takes the best log among them: of the newest epoch, and the longest of those.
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
            _ => self.lead(context),
        }
    }

    pub(super) fn on_fetch(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        next: Next,
        context: &mut Context<'_, Self>,
    ) {
        if self.settings.epochs && self.is_current(epoch) && self.role == Role::Backup {
            self.ship_next(from, next, context);
        }
    }

    /// Whether the log that a candidate is fetching, which now ends at `end`, is shorter than its owner's vote said.
    /// That happens when the voter loses its disk, and the vote is then out of date.
    pub(super) fn source_has_lost_log(&self, end: u64) -> bool {
        self.revision.has(Fix::CandidateNoticesLostLog)
            && self.takeover.source.is_some_and(|(_, promised)| end < promised)
    }

    /// Part of the best log arrived, or an earlier part is needed first.
    pub(super) fn on_part_of_log(&mut self, from: NodeId, next: Next, context: &mut Context<'_, Self>) {
        let Some((_, end)) = self.takeover.source else { return };
        let verified = self.following.verified;
        self.takeover.asked = 0;
        let next = match next {
            Next::Nothing | Next::Shorter if self.following.contact && verified >= end => {
                self.throw_away_after(verified, context);
                self.following = Following::default();
                return self.lead(context);
            }
            Next::Nothing | Next::Shorter => Next::From(verified),
            other => other,
        };
        context.send(from, Message::Fetch { epoch: self.disk.epoch.get(), next });
    }

    /// Asks again after silence.
    pub(super) fn ask_again(&mut self, context: &mut Context<'_, Self>) {
        self.takeover.ask_timer = None;
        match (self.role, self.takeover.source) {
            (Role::Primary, _) => {}
            (Role::Backup, _) => self.look_further(context),
            (Role::Candidate, Some((source, _))) if self.takeover.asked < PATIENCE => {
                self.takeover.asked += 1;
                let from = if self.following.contact { self.following.verified } else { self.disk.end() };
                let epoch = self.disk.epoch.get();
                context.send(source, Message::Fetch { epoch, next: Next::From(from) });
                self.takeover.ask_after(self.settings.resend, context);
            }
            (Role::Candidate, _) => self.ask_for_votes(context),
        }
    }
}
