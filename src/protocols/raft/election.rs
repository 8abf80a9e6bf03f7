//! Leader election: timeouts, pre-votes and votes (paper, sections 5.2 and 5.4.1; thesis, sections 3.4, 4.2.3
//! and 9.6).

use super::{Campaign, Ctx, Entry, Flaw, Members, Message, Note, Peer, Raft, Role, Shortfall, Timer, What};
use crate::prelude::*;
use crate::texts;

#[watched]
impl Raft {
    /// Records that the node has heard from a leader, and restarts the election timeout.
    pub(super) fn reset_election_timer(&mut self, context: Ctx<'_, '_>) {
        self.hears_leader = true;
        self.set_election_timer(self.settings.timeout, Timer::Silence, context);
    }

    fn set_election_timer(&mut self, after: Span, timer: fn(u32) -> Timer, context: Ctx<'_, '_>) {
        self.stop_election_timer(context);
        self.election_timer = self.start_timer(after, timer, context);
    }

    fn stop_election_timer(&mut self, context: Ctx<'_, '_>) {
        if let Some(running) = self.election_timer.take() {
            context.cancel_timer(running.id);
        }
    }

    /// The leader has been silent for the election timeout. The node may grant votes again, and starts its
    /// own campaign after a random delay.
    pub(super) fn on_leader_timeout(&mut self, context: Ctx<'_, '_>) {
        self.leader = None;
        self.schedule_election(Span::ZERO, context);
    }

    /// Schedules a campaign after `first` plus a random delay, if this node may campaign at all.
    pub(super) fn schedule_election(&mut self, first: Span, context: Ctx<'_, '_>) {
        let random = context.random().span_between(Span::ZERO, self.settings.spread);
        self.hears_leader = false;
        if self.may_campaign() {
            self.set_election_timer(first + random, Timer::Election, context);
        } else {
            self.stop_election_timer(context);
        }
    }

    /// A node that isn't in its latest configuration may campaign until that configuration is committed,
    /// because it may be needed to commit it (thesis, section 4.2.2).
    pub(super) fn may_campaign(&self) -> bool {
        self.is_member() || !self.is_config_committed()
    }

    pub(super) fn on_election_timeout(&mut self, context: Ctx<'_, '_>) {
        match self.role {
            Role::Candidate => context.note(Note::SplitVote),
            Role::PreCandidate => context.note(Note::PreVoteLost),
            Role::Follower => context.base_on(self.last_heard.map_or(Basis::NoLeader, |(suspect, last)| {
                Basis::Silence(Silence { suspect, is_leader: true, last: Some(last) })
            })),
            Role::Leader => {}
        }
        if !self.may_campaign() {
            self.stop_requesting_votes(context);
            self.role = Role::Follower;
        } else if self.settings.prevote {
            self.campaign(Campaign::Pre, context);
        } else {
            self.campaign(Campaign::Real, context);
        }
    }

    /// Starts an election in the next term. A pre-vote leaves the node's term and vote unchanged.
    pub(super) fn campaign(&mut self, kind: Campaign, context: Ctx<'_, '_>) {
        self.leader = None;
        let term = self.term() + 1;
        if kind == Campaign::Pre {
            self.role = Role::PreCandidate;
        } else {
            self.role = Role::Candidate;
            self.disk.term.set(term);
            self.disk.voted_for.set(Some(self.me));
            self.last_heard = None;
            context.sync();
            context.note(Note::BecameCandidate);
        }
        self.schedule_election(self.settings.timeout, context);
        self.kind = kind;
        self.answered = Members::default().with(self.me);
        self.request_votes(context);
        self.votes = Members::default();
        self.count_vote(self.me, context);
    }

    /// Sends `RequestVote` to the members that haven't responded, and sets a timer to repeat it (section
    /// 5.5).
    pub(super) fn request_votes(&mut self, context: Ctx<'_, '_>) {
        let (last_index, last_term) = self.disk.last();
        let term = self.term() + u64::from(self.role == Role::PreCandidate);
        let members = self.members();
        for node in members.iter().filter(|&node| !self.answered.contains(node)) {
            let kind = self.kind;
            context.send(node, Message::RequestVote { term, last_index, last_term, kind });
        }
        self.stop_requesting_votes(context);
        self.ask_timer = self.start_timer(self.settings.capped_heartbeat(), Timer::Ask, context);
    }

    pub(super) fn stop_requesting_votes(&mut self, context: Ctx<'_, '_>) {
        if let Some(running) = self.ask_timer.take() {
            context.cancel_timer(running.id);
        }
    }

    /// Of two logs, the one with the greater pair is more up to date (section 5.4.1).
    pub(super) fn last_term_and_index(&self) -> (u64, u64) {
        let (index, term) = self.disk.last();
        (term, index)
    }

    /// Grants or denies a vote. `log` is the term and index of the candidate's last entry.
    pub(super) fn on_request_vote(
        &mut self,
        candidate: NodeId,
        term: u64,
        log: (u64, u64),
        kind: Campaign,
        context: Ctx<'_, '_>,
    ) {
        // A node in contact with a leader denies pre-votes. With leader stickiness it denies real votes too,
        // and doesn't even adopt the candidate's term.
        let stays_with_leader = (self.hears_leader || self.role == Role::Leader)
            && match kind {
                Campaign::Pre => true,
                Campaign::Real => self.settings.keep_leader,
                Campaign::Transfer => false,
            };
        if kind != Campaign::Pre && term > self.term() && !stays_with_leader {
            self.become_follower(term, context);
        }
        let up_to_date = log >= self.last_term_and_index() || self.settings.flaw == Flaw::VotesForAnyLog;
        let can_vote = match kind {
            Campaign::Pre => term > self.term(),
            Campaign::Real | Campaign::Transfer => {
                term == self.term() && self.disk.voted_for().is_none_or(|vote| vote == candidate)
            }
        };
        let granted = can_vote && up_to_date && !stays_with_leader;
        if !granted {
            context.explain(match can_vote {
                _ if stays_with_leader => texts::HAS_A_LEADER,
                true => texts::HAS_NEWER_LOG,
                false if kind != Campaign::Pre && term == self.term() => texts::HAS_VOTED,
                false => texts::HAS_NEWER_TERM,
            });
        }
        if can_vote && !up_to_date && !stays_with_leader {
            context.note(Note::LogTooOld);
        }
        if granted && kind != Campaign::Pre {
            self.disk.voted_for.set(Some(candidate));
            context.sync();
            // Granting a vote restarts the election timer (figure 2, rules for followers).
            self.schedule_election(self.settings.timeout, context);
        }
        let term = if granted { term } else { self.term() };
        context.send(candidate, Message::Vote { term, granted, pre: kind == Campaign::Pre });
    }

    pub(super) fn on_vote(
        &mut self,
        from: NodeId,
        term: u64,
        granted: bool,
        pre: bool,
        context: Ctx<'_, '_>,
    ) {
        let asked = if pre { self.term() + 1 } else { self.term() };
        let role = if pre { Role::PreCandidate } else { Role::Candidate };
        if self.role == role {
            self.answered = self.answered.with(from);
        }
        if granted && term == asked && self.role == role {
            self.count_vote(from, context);
        } else if !granted && term > self.term() {
            self.become_follower(term, context);
        }
    }

    fn count_vote(&mut self, from: NodeId, context: Ctx<'_, '_>) {
        self.votes = self.votes.with(from);
        if self.members().majority_in(self.votes) {
            if self.role == Role::PreCandidate {
                self.campaign(Campaign::Real, context);
            } else if from == self.me {
                // Its own vote is a majority, but isn't on disk yet.
                self.await_own_disk(context);
            } else {
                self.become_leader(context);
            }
        }
    }

    /// This node is a majority by itself, and its vote or entry is now on disk.
    pub(super) fn on_disk_written(&mut self, context: Ctx<'_, '_>) {
        if self.role == Role::Leader {
            self.advance_commit_index(context);
        } else if self.role == Role::Candidate && self.members().majority_in(self.votes) {
            self.become_leader(context);
        }
    }

    fn become_leader(&mut self, context: Ctx<'_, '_>) {
        context.note(Note::BecameLeader);
        self.role = Role::Leader;
        self.leader = Some(self.me);
        self.stop_election_timer(context);
        self.stop_requesting_votes(context);
        let next = self.disk.log.end() + 1;
        let round = self.reads.round;
        self.peers = vec![Peer::new(next, round); usize::from(self.nodes)];
        self.commit_shortfall = Shortfall::default();
        self.reads.begin();
        self.term_start = next;
        self.lacks_quorum = false;
        self.quorum_timer = self.start_timer(self.settings.timeout, Timer::Quorum, context);
        if !matches!(self.settings.flaw, Flaw::BeginsWithoutNoOp | Flaw::CommitsOldTermsByCount) {
            let term = self.term();
            self.disk.log.push(Entry { term, what: What::NoOp });
            context.sync();
        }
        self.await_own_disk(context);
        self.heartbeat(context);
        self.send_held(context);
    }
}
