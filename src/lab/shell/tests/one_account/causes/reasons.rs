//! Checks the reason of a step, as a value, against the raw trace up to that step.

use netsplit_protocols::profile::recovery::{MessageRole, NoteRole};
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{EventId, OpId};
use netsplit_sim::observe::basis::Silence;
use netsplit_sim::trace::{DropCause, Event, EventKind};

use super::super::recount::is_acknowledged_write;
use super::evidence::{self, applied_at, operations, talks};
use super::stepper::Step;
use super::*;
use crate::explain::finding::campaigns::Start;
use crate::explain::finding::reasons::{Principle, Reason, Refusal};
use crate::explain::finding::step::Fact;
use crate::state::run::causes::cause::Cause;

pub(super) const COMMON: [&str; 11] =
    [SILENCE, ELECTED, TOO_FEW, DEPOSED, LOST_MAJORITY, KEPT_AWAY, RESUMED, LEFT, TOOK, ONLY_ON, LOST];
/// Each with the name of its scenario.
pub(super) const RARE: [(&str, &str); 2] = [("no-leader-heard", NO_LEADER), ("faster", FASTER)];

const SILENCE: &str = "a step: its leader was silent";
const NO_LEADER: &str = "a step: it heard from no leader";
const ELECTED: &str = "a step: it has a majority of votes";
const FASTER: &str = "a step: it overtook a rival";
const TOO_FEW: &str = "a step: it has too few votes";
const DEPOSED: &str = "a step: a message deposed it";
const LOST_MAJORITY: &str = "a step: it lost its majority";
const KEPT_AWAY: &str = "a step: a fault kept writes from it";
const RESUMED: &str = "a step: a write was acknowledged again";
const LEFT: &str = "a step: requests to the old node failed";
const TOOK: &str = "a step: a request took this long";
const ONLY_ON: &str = "a step: a write can't reach the successor";
const LOST: &str = "a step: these writes were lost in this way";

/// The messages by which a leader knows that a node is alive.
const RESPONSES: [&str; 2] = ["Appended", "Heartbeat"];

/// The trace before a step of a node.
struct Past<'a> {
    run: &'a Run,
    step: &'a Step,
    /// The time of the first step.
    start: Time,
}

impl<'a> Past<'a> {
    fn kind(&self, event: EventId) -> EventKind {
        self.run.session.cluster().trace()[event.index()].kind
    }

    fn cause(&self, event: EventId) -> EventId {
        self.run.session.cluster().trace()[event.index()].cause
    }

    /// The latest first.
    fn events(&self) -> impl Iterator<Item = (EventId, &'a Event)> {
        self.run.session.cluster().trace().before(self.step.event.unwrap().index())
    }

    fn node(&self) -> NodeId {
        self.step.node.unwrap()
    }

    fn operation(&self, op: OpId) -> &'a Operation {
        &operations(self.run)[op.index()]
    }

    fn role(&self, event: &Event) -> Option<(NodeId, NoteRole)> {
        let EventKind::Noted { node, note } = event.kind else { return None };
        Some((node, self.run.roles.note(note)?))
    }

    fn timer_of(&self, kind: EventKind) -> Option<NodeId> {
        let EventKind::TimerFired { node, label } = kind else { return None };
        (self.run.roles.election_timer == Some(label.into())).then_some(node)
    }

    /// The election timers that have run out since the last takeover, in order.
    fn timers(&self) -> Vec<(EventId, NodeId)> {
        let recent = self.events().take_while(|(_, event)| {
            event.at >= self.start && !matches!(self.role(event), Some((_, NoteRole::TookOver)))
        });
        let mut timers: Vec<_> =
            recent.filter_map(|(id, event)| Some((id, self.timer_of(event.kind)?))).collect();
        timers.reverse();
        timers
    }

    /// The messages of a kind that the node has handled after an event, each with its sender.
    fn received(&self, since: EventId, is_it: impl Fn(u8) -> bool) -> Vec<(EventId, NodeId)> {
        let sender = |(id, event): (EventId, &Event)| match event.kind {
            EventKind::Delivered { from, to, label, .. } if to == self.node().into() && is_it(label) => {
                Some((id, from.node()?))
            }
            _ => None,
        };
        self.events().take_while(|(id, _)| *id > since).filter_map(sender).collect()
    }

    fn heartbeats(&self, since: EventId) -> Vec<(EventId, NodeId)> {
        let run = self.run;
        self.received(since, |label| {
            let name = run.session.about().messages.get(usize::from(label)).map(|kind| kind.name);
            matches!(name, Some("Heartbeat" | "NoPrimary"))
                || run.elects_leaders() && run.roles.mechanism(label).is_some()
        })
    }

    /// The responses to the requests for votes since an event, each with the reason of a refusal.
    fn votes(&self, asked: EventId) -> Vec<(NodeId, Option<&'static str>)> {
        let all = self.received(asked, |label| self.run.roles.message(label) == Some(MessageRole::Vote));
        let vote = |(delivered, voter): (EventId, NodeId)| {
            let request = self.cause(self.cause(delivered));
            let is_request = matches!(self.kind(request), EventKind::Delivered { label, .. } if self.run.roles.message(label) == Some(MessageRole::VoteRequest));
            (is_request && self.cause(request) > asked)
                .then(|| (voter, self.run.session.cluster().reasons(request).next()))
        };
        all.into_iter().filter_map(vote).collect()
    }

    fn has_votes(
        &self,
        asked: EventId,
        supporters: &[NodeId],
        refusal: Option<&Refusal>,
        silent: &[NodeId],
    ) -> bool {
        let votes = self.votes(asked);
        supporters.iter().all(|node| votes.contains(&(*node, None)))
            && refusal
                .is_none_or(|one| one.nodes.iter().all(|node| votes.contains(&(*node, Some(one.reason)))))
            && votes.iter().all(|(voter, _)| !silent.contains(voter))
    }

    fn was_silent(&self, Silence { suspect, last, .. }: Silence) -> bool {
        let Some(last) = last else {
            let played = self.run.session.played_scenario();
            let restart = played.script.iter().rfind(|one| {
                one.at <= self.step.at && one.action == StepAction::Do(Action::Restart(self.node()))
            });
            let is_old = |event| restart.is_some_and(|restart| self.run.time_of(event) <= restart.at);
            return self
                .heartbeats(EventId(0))
                .into_iter()
                .all(|(event, from)| from != suspect || is_old(event));
        };
        let has_led = |(_, event): (EventId, &Event)| matches!(self.role(event), Some((node, NoteRole::TookOver | NoteRole::BecameCandidate)) if node == suspect);
        let latest =
            self.heartbeats(EventId(last.event.0 - 1)).into_iter().find(|(_, from)| *from == suspect);
        latest == Some((last.event, suspect))
            && self.run.time_of(last.event) == last.at
            && (suspect == NodeId(0) || self.events().any(has_led))
    }

    /// Whether the step's timer was set by a campaign of its node, which then only tries again.
    fn is_retry(&self) -> bool {
        let set_by = self.cause(self.step.event.unwrap());
        let stood = |(_, event): (EventId, &Event)| {
            event.cause == set_by && self.role(event) == Some((self.node(), NoteRole::BecameCandidate))
        };
        self.timer_of(self.kind(set_by)).is_some()
            || self.events().take_while(|(id, _)| *id > set_by).any(stood)
    }

    fn has_started(&self, start: Start, asked: EventId) -> bool {
        let timers = self.timers();
        let own = timers.iter().rfind(|(_, node)| *node == self.node());
        match start {
            Start::First => own.is_some() && timers.first() == own,
            Start::After(rival, timeout) => {
                timers.contains(&(timeout, rival))
                    && timers
                        .iter()
                        .find(|(_, node)| *node == self.node())
                        .is_some_and(|(first, _)| timeout < *first)
            }
            Start::AfterFailure => own.is_some() && timers.first() != own,
            Start::NextInLine => !matches!(self.kind(self.cause(asked)), EventKind::Acted { .. }),
        }
    }

    /// Whether the client's requests went to this node, and one of them had failed there before the step's request was sent.
    fn has_failed_at(&self, failed: OpId, client: ClientId, node: NodeId) -> bool {
        let request = self.operation(failed);
        let was_retried =
            self.events().any(|(_, event)| event.kind == EventKind::Retried { op: failed, node });
        let is_late = request.returned.is_none_or(|at| {
            at.since(request.invoked) >= self.run.session.setup().clients[client.index()].timeout
        });
        request.client == client
            && (request.node == Some(node) || was_retried)
            && (!request.outcome.is_success() || is_late)
    }

    fn has_applied(&self, write: OpId, holders: &[NodeId]) -> bool {
        let nodes = self.run.frame.nodes.iter().map(|node| node.id);
        nodes
            .filter(|node| applied_at(self.run, write, *node).is_some_and(|at| at <= self.step.at))
            .eq(holders.iter().copied())
    }

    fn check(&self, reason: &Reason) -> Option<(&'static str, bool)> {
        let (run, step) = (self.run, self.step);
        let has_majority = || {
            let voters = run.voters();
            2 * voters.iter().filter(|other| talks(run, self.node(), **other)).count() > voters.len()
        };
        Some(match (reason, &step.fact) {
            (Reason::Principle(Principle::LagNeedsNoFault), &Fact::Lag(write)) => {
                let is_late = applied_at(run, write, self.node()).is_none_or(|at| at >= step.at);
                (
                    "a step: a write is merely late",
                    is_late && !lag::was_dropped(run, self.operation(write), self.node(), step.at),
                )
            }
            (Reason::Principle(Principle::NewerTimestampWins), Fact::Overwritten(one)) => {
                let [lost, kept] = [one.op, one.by].map(|op| self.operation(op).version);
                let is_newer = lost.zip(kept).is_none_or(|(lost, kept)| lost < kept);
                ("a step: a concurrent write won", is_newer && evidence::was_displaced(run, one.op))
            }
            // The other principles claim nothing about the run.
            (Reason::Principle(_), _) => return None,
            (&Reason::TimedOut { silence, sequel }, _) => {
                let is_in_order = sequel
                    .is_none_or(|sequel| !self.is_retry() && (!sequel.is_first || self.timers().is_empty()));
                match silence {
                    Some(silence) => (SILENCE, is_in_order && self.was_silent(silence)),
                    None => {
                        // A deposed leader's messages don't count, and the node rejects them.
                        let mut current = self.heartbeats(self.cause(step.event?)).into_iter();
                        (
                            NO_LEADER,
                            is_in_order
                                && !current.any(|(_, from)| {
                                    let [own, theirs] = [self.node(), from]
                                        .map(|node| run.frame.nodes[node.index()].replica.term);
                                    own <= theirs && run.frame.nodes[from.index()].replica.leads
                                }),
                        )
                    }
                }
            }
            (&Reason::Elected { ref supporters, voters, start, asked, ref refusal, ref late }, _) => (
                if matches!(start, Some(Start::After(..))) { FASTER } else { ELECTED },
                2 * (supporters.len() + 1) > voters
                    && self.has_votes(asked, supporters, refusal.as_ref(), late)
                    && start.is_none_or(|start| self.has_started(start, asked)),
            ),
            (&Reason::TooFewVotes { ref supporters, voters, asked, ref refusal, ref silent, .. }, _) => (
                TOO_FEW,
                2 * (supporters.len() + 1) <= voters
                    && self.has_votes(asked, supporters, refusal.as_ref(), silent),
            ),
            (Reason::SplitVote { .. }, _) => {
                let timers = self.timers();
                ("a step: the vote was split", timers.iter().any(|(_, node)| *node != timers[0].1))
            }
            (&Reason::Promoted(command), _) => (
                "a step: it was promoted",
                self.cause(step.event?) == command && matches!(self.kind(command), EventKind::Acted { .. }),
            ),
            (&Reason::Deposed(by, handled), _) => (
                DEPOSED,
                self.cause(step.event?) == handled
                    && matches!(self.kind(handled), EventKind::Delivered { from, to, .. } if (from, to) == (by.into(), self.node().into())),
            ),
            (Reason::LostMajority, _) => {
                let timer = self.cause(step.event?);
                let is_response = |label: u8| {
                    run.session
                        .about()
                        .messages
                        .get(usize::from(label))
                        .is_some_and(|kind| RESPONSES.contains(&kind.name))
                };
                let senders: BTreeSet<NodeId> =
                    self.received(self.cause(timer), is_response).into_iter().map(|(_, from)| from).collect();
                let is_timer = matches!(self.kind(timer), EventKind::TimerFired { .. });
                (
                    LOST_MAJORITY,
                    is_timer && (!has_majority() || 2 * (senders.len() + 1) <= run.voters().len()),
                )
            }
            (Reason::Removed, _) => {
                let own = &run.frame.nodes[self.node().index()].replica;
                (
                    "a step: it was removed",
                    own.non_members.contains(&self.node()) || !run.voters().contains(&self.node()),
                )
            }
            (&Reason::HadMissed(write), _) => (
                "a step: it had missed the write",
                applied_at(run, write, self.node()).is_none_or(|at| at == step.at)
                    || !run.session.cluster().wipes().is_empty(),
            ),
            (&Reason::KeptAway(dropped), Fact::CaughtUp(arrival)) => {
                let EventKind::Visible { op, .. } = self.kind(step.event?) else {
                    return Some((KEPT_AWAY, false));
                };
                let is_dropped = matches!(self.kind(dropped), EventKind::Dropped { to, why: DropCause::Cut | DropCause::NodeDown, .. } if to == self.node().into());
                let is_sender = matches!(self.kind(self.cause(step.event?)), EventKind::Delivered { from, .. } if from == arrival.from.into());
                (KEPT_AWAY, is_dropped && is_sender && self.operation(op).invoked_event < dropped)
            }
            (&Reason::FirstAcknowledged(op), _) => {
                let write = self.operation(op);
                (
                    RESUMED,
                    is_acknowledged_write(write)
                        && write.invoked >= self.start
                        && write.returned == Some(step.at),
                )
            }
            (&Reason::Left(node, _), Fact::Switched(_, all)) => (
                LEFT,
                all.iter()
                    .all(|one| one.failed.is_some_and(|failed| self.has_failed_at(failed, one.client, node))),
            ),
            (&Reason::FromCache(op), _) => ("a step: a cache served it", self.operation(op).node.is_none()),
            (&Reason::Took(op, ref holders), _) => {
                let request = self.operation(op);
                (
                    TOOK,
                    request.returned == Some(step.at)
                        && (request.call.kind() == CallKind::Read || self.has_applied(op, holders)),
                )
            }
            (&Reason::OnlyOn { write, ref holders, successor }, _) => (
                ONLY_ON,
                !talks(run, self.node(), successor)
                    && !holders.contains(&successor)
                    && self.has_applied(write, holders),
            ),
            (Reason::Lost(reason), Fact::Lost(all)) => {
                (LOST, all.iter().all(|lost| evidence::was_destroyed(run, lost.op, *reason)))
            }
            _ => ("a step's reason fits its fact", false),
        })
    }
}

/// A write counts as lost or overwritten only when it is acknowledged too, which may be after its step.
pub(super) fn needs_the_end(step: &Step) -> bool {
    matches!(step.fact, Fact::Lost(_) | Fact::Overwritten(_))
}

/// The playhead has to be at the step, unless it [needs the end](needs_the_end). `start` is the time of the first step.
pub(super) fn check(run: &Run, step: &Step, start: Time) -> Option<(&'static str, Check)> {
    let reason = step.why.as_ref()?;
    if let &Reason::Missed { write, read, ref miss } = reason {
        return Some(evidence::check(run, &Cause::Missed { write, read, miss: miss.clone() }, Some(read)));
    }
    let (kind, holds) = Past { run, step, start }.check(reason)?;
    Some((
        kind,
        Check::that(holds, || {
            format!("This isn't true at {} ms: {} {} {reason:?}", step.at.as_ms(), step.lead, step.reason)
        }),
    ))
}
