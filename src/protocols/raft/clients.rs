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
        // A redirect names only one member, and a spare node can't tell whether that one is running.
        let routing = if self.leader.is_none() { Routing::Forward } else { self.settings.routing };
        match (self.leader.or_else(|| self.member_to_ask(request, 0)), routing) {
            (Some(leader), Routing::Redirect) => context.reply(request, Answer::Redirect(leader)),
            (Some(leader), Routing::Forward) if hops < MAX_HOPS => {
                context.send(leader, Message::Forward { request, hops: hops + 1 });
                if self.leader.is_none() {
                    // Any minority of the members may be down. The leader executes the request only once.
                    let minority = self.members().count() - self.members().majority();
                    for member in (1..=minority).filter_map(|next| self.member_to_ask(request, next)) {
                        context.send(member, Message::Forward { request, hops: hops + 1 });
                    }
                }
            }
            _ => self.hold(request, hops, context),
        }
    }

    /// A spare node gets no heartbeats, so it sends the request to a member, which may know the leader.
    fn member_to_ask(&self, request: Request, skipped: u32) -> Option<NodeId> {
        let others = self.members().without(self.me);
        let turn = (request.op.0 + skipped).checked_rem(others.count())?;
        if self.may_campaign() { None } else { others.iter().nth(turn as usize) }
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
        let (request, _) = self.held.remove(place);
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
        if self.role == Role::Leader || self.leader.is_none() && !self.may_campaign() {
            return Readiness::with_quorum(self.members().majority_in(check.reached), self.members());
        }
        match (self.leader, self.settings.routing) {
            (Some(leader), Routing::Redirect) => Readiness::Redirects(leader),
            (Some(leader), Routing::Forward) => Readiness::Forwards(leader),
            (None, _) => Readiness::Unavailable,
        }
    }
}
