//! Client requests: how they reach the leader, and how they wait if there is none (paper, section 8; thesis,
//! chapter 6).

use super::{Ctx, Message, Note, Raft, ReadMode, Role, Routing, Timer, What};
use crate::parts::state_machine::NO_SETS;
use crate::prelude::*;

/// How many times a request is forwarded before a node holds it. Two nodes may each believe that the other is
/// the leader, and must not pass the request back and forth forever.
const MAX_HOPS: u8 = 4;

/// A request whose response waits until its log entry is committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    pub(super) index: u64,
    pub(super) request: Request,
}

#[watched]
impl Raft {
    /// Handles a request from a client or another node.
    pub(super) fn request(&mut self, request: Request, hops: u8, context: Ctx<'_, '_>) {
        match request.call {
            Call::Insert { .. } | Call::Remove { .. } => return context.reply(request, NO_SETS),
            Call::Read { key } if self.settings.read_mode(request.level) == ReadMode::Any => {
                return context.reply(request, self.machine.read(key));
            }
            _ => {}
        }
        if self.role == Role::Leader {
            return self.accept(request, hops, context);
        }
        match (self.leader, self.settings.routing) {
            (Some(leader), Routing::Redirect) => context.reply(request, Answer::Redirect(leader)),
            (Some(leader), Routing::Forward) if hops < MAX_HOPS => {
                context.send(leader, Message::Forward { request, hops: hops + 1 });
            }
            _ if self.can_ask_members(hops) && !self.may_campaign() => {
                self.ask_members(request, hops, context);
            }
            _ => self.hold(request, hops, context),
        }
    }

    fn can_ask_members(&self, hops: u8) -> bool {
        self.leader.is_none() && !self.is_member() && self.members().count() > 0 && hops < MAX_HOPS
    }

    /// A spare node gets no heartbeats, so it forwards the request to members, which may know the leader. A
    /// redirect wouldn't do, because it names only one member, and any minority of them may be down. The leader
    /// executes the request only once.
    fn ask_members(&self, request: Request, hops: u8, context: Ctx<'_, '_>) {
        let members = self.members();
        let minority = members.count() - members.majority();
        let turns = (0..=minority).map(|next| (request.op.0 + next) % members.count());
        for member in turns.filter_map(|turn| members.iter().nth(turn as usize)) {
            context.send(member, Message::Forward { request, hops: hops + 1 });
        }
    }

    fn accept(&mut self, request: Request, hops: u8, context: Ctx<'_, '_>) {
        if self.transfer.is_some() {
            return self.hold(request, 0, context);
        }
        if matches!(request.call, Call::Read { .. }) {
            if self.settings.read_mode(request.level) != ReadMode::Log {
                return self.read(request, hops > 0, context);
            }
        } else if let Some(answer) = self.machine.answer(request.op) {
            return context.reply(request, answer);
        }
        if self.waiting.iter().any(|waiting| waiting.request.op == request.op) {
            // The request is already in the log, and gets its response when it is committed.
            return;
        }
        let index = self.propose(What::Operation { op: request.op, call: request.call }, context);
        self.waiting.push_back(Waiting { index, request });
    }

    /// Responds to the client of an applied entry, if its request is waiting on this node.
    pub(super) fn answer(&mut self, index: u64, answer: Answer, context: Ctx<'_, '_>) {
        if self.waiting.front().is_some_and(|waiting| waiting.index == index)
            && let Some(waiting) = self.waiting.pop_front()
        {
            context.reply(waiting.request, answer);
        }
    }

    /// Holds a request until a leader is known, but no longer than the longest election timeout.
    pub(super) fn hold(&mut self, request: Request, hops: u8, context: Ctx<'_, '_>) {
        if self.held.iter().any(|(held, _)| held.op == request.op) {
            return;
        }
        self.held.push((request, hops));
        context.note(Note::Held);
        context.set_timer(self.settings.timeout + self.settings.spread, Timer::GiveUp(request.op));
    }

    /// Routes the held requests again, now that a leader can accept them.
    pub(super) fn send_held(&mut self, context: Ctx<'_, '_>) {
        for (request, hops) in std::mem::take(&mut self.held) {
            self.request(request, hops, context);
        }
    }

    /// A held request has timed out. A read is refused. A write may be in some node's log and still be
    /// committed, so its outcome is unknown.
    pub(super) fn give_up(&mut self, op: OpId, context: Ctx<'_, '_>) {
        let Some(place) = self.held.iter().position(|(held, _)| held.op == op) else { return };
        let (request, hops) = self.held.remove(place);
        // A leader would have contacted this node by now, unless its removal was committed without its knowledge.
        if self.can_ask_members(hops) {
            return self.ask_members(request, hops, context);
        }
        let answer = match request.call {
            Call::Read { .. } => Answer::Refused(Reason::NoLeader),
            _ => Answer::Unknown(Reason::NoLeader),
        };
        context.reply(request, answer);
    }
}

impl Raft {
    pub(super) fn readiness_in_role(&self, check: &HealthCheck) -> Readiness {
        if check.is_read() && self.settings.read_mode(check.level) == ReadMode::Any {
            return Readiness::Serves;
        }
        // A spare node knows no leader, but its requests arrive if it reaches a majority.
        if self.role == Role::Leader || self.leader.is_none() && !self.is_member() {
            return Readiness::with_quorum(self.members().majority_in(check.reached), self.members());
        }
        match (self.leader, self.settings.routing) {
            (Some(leader), Routing::Redirect) => Readiness::Redirects(leader),
            (Some(leader), Routing::Forward) => Readiness::Forwards(leader),
            (None, _) => Readiness::Unavailable,
        }
    }
}
