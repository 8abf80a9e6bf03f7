//! Follows the trace from the start of a story, and collects the events of the recovery.

use std::rc::Rc;

use netsplit_protocols::profile::recovery::{Mechanism, MessageRole, NoteRole};
use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::{Endpoint, EventId, NodeId, OpId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{DropCause, Event, EventKind};

use crate::explain::finding::campaigns::{Campaigns, Outcome, Round};
use crate::explain::finding::step::{Fact, Step};
use crate::state::run::Run;

/// The most events that are searched for a leader's last message.
const LOOK_BACK: usize = 20_000;

#[derive(Default)]
pub(super) struct Record {
    pub(super) start: Time,
    /// The length of the trace that has been read.
    seen: usize,
    pub(super) leader: Option<NodeId>,
    /// The takeover of that leader, if it is part of the story.
    took_over: Time,
    /// One for each event, before repeats are grouped.
    pub(super) steps: Vec<Step>,
    pub(super) campaigns: Campaigns,
    /// The round of that leader, unless a later round has ended.
    pub(super) winning_round: Option<Rc<Round>>,
    timed_out: Nodes,
    /// Whether a candidate has lost a round since the last change or takeover. A minority loses rounds forever.
    has_lost_round: bool,
    /// The change that ended such a series. The round that was under way then is only its last one.
    series_end: Option<EventId>,
    /// By node: the nodes whose messages a fault has kept from it since it last caught up, and the latest such event.
    missed: Vec<(Nodes, EventId)>,
}

impl Record {
    /// See [`Run::story_incidents`] for `since`.
    pub(super) fn follow(&mut self, run: &Run, since: Time) {
        let (trace, start) = (run.session.cluster().trace(), run.story_start(since).unwrap_or(Time::ZERO));
        if self.start != start || self.missed.is_empty() || self.seen > trace.len() {
            *self = Self {
                start,
                seen: run.first_event_from(start),
                leader: run.leader_at(Time(start.0.saturating_sub(1))),
                missed: vec![(Nodes::default(), EventId(0)); run.frame.nodes.len()],
                ..Self::default()
            };
        }
        // The trace doesn't say which shard a vote is for.
        let has_one_leader = run.leader_word().is_some();
        for (id, event) in trace.numbered(self.seen) {
            if has_one_leader {
                self.add_failed_round(run, id, event);
                self.campaigns.add(run, id, event);
            }
            if let Some((node, fact)) = self.read(run, id, event) {
                self.steps.push(Step::new(run, id, fact).on(node));
            }
        }
        self.seen = trace.len();
    }

    fn add_failed_round(&mut self, run: &Run, id: EventId, event: &Event) -> Option<()> {
        if matches!(event.kind, EventKind::Acted { .. }) && std::mem::take(&mut self.has_lost_round) {
            self.series_end = Some(id);
        }
        let EventKind::TimerFired { node, label } = event.kind else { return None };
        run.roles.election_timer.filter(|timer| *timer == usize::from(label))?;
        let round = self.campaigns.time_out(run, node, event)?;
        let is_repeat = Some(round.campaigns[0].since) < self.series_end;
        if round.outcome == Outcome::Lost && (is_repeat || std::mem::replace(&mut self.has_lost_round, true))
        {
            return None;
        }
        // The timeout that reveals a split vote may be any node's.
        let place = (round.outcome != Outcome::Split).then_some([node.into(); 2]);
        self.steps.push(Step { place, ..Step::new(run, id, Fact::FailedRound(Rc::new(round))) });
        self.winning_round = None;
        Some(())
    }

    fn read(&mut self, run: &Run, id: EventId, event: &Event) -> Option<(NodeId, Fact)> {
        match event.kind {
            EventKind::TimerFired { node, label } if run.roles.election_timer == Some(label.into()) => {
                self.time_out(run, node, id)
            }
            EventKind::Noted { node, note } => match run.roles.note(note)? {
                NoteRole::Suspected => self.time_out(run, node, id),
                NoteRole::TookOver => {
                    (self.leader, self.timed_out) = (run.leader_word().map(|_| node), Nodes::default());
                    (self.has_lost_round, self.took_over) = (false, event.at);
                    let is_forced = matches!(cause(run, event), Some(EventKind::Acted { .. }));
                    // A thinned trace has no messages to count.
                    let round =
                        self.campaigns.finish(node).filter(|one| !is_forced && one.campaigns[0].votes() > 1);
                    self.winning_round = round.map(Rc::new);
                    Some((node, Fact::TookOver(self.winning_round.clone())))
                }
                NoteRole::BecameCandidate | NoteRole::RepairedAfterRead => None,
                role => Some((node, Fact::Noted(role, Vec::new()))),
            },
            EventKind::Dropped { from, to, why: DropCause::Cut | DropCause::NodeDown, .. } => {
                let missed = self.missed.get_mut(to.node()?.index())?;
                *missed = (missed.0.with(from.node()?), id);
                None
            }
            EventKind::Visible { node, op, .. } => {
                Some((node, Fact::CaughtUp(self.repair(run, event, node, op)?, None)))
            }
            _ => None,
        }
    }

    fn time_out(&mut self, run: &Run, node: NodeId, id: EventId) -> Option<(NodeId, Fact)> {
        let leader = self.leader.filter(|leader| *leader != node && !self.timed_out.contains(node))?;
        let heard = last_heard(run, node, leader, id.index());
        let silence =
            heard.filter(|heard| *heard >= self.took_over).map(|heard| run.time_of(id).since(heard));
        let knows_leader = silence.is_some() || self.took_over == Time::ZERO;
        // A backup also suspects other backups.
        let usual = run.parameter(node, run.session.profile().recovery.silence.first()?)?;
        let is_election = run.roles.election_timer.is_some();
        if !is_election && (!knows_leader || silence.is_some_and(|silence| silence.0 < usual + usual / 4)) {
            return None;
        }
        self.timed_out.insert(node);
        Some((node, Fact::TimedOut(leader, silence)))
    }

    /// The mechanism by which a node got a write, if a fault had kept that write from it.
    fn repair(&mut self, run: &Run, event: &Event, node: NodeId, op: OpId) -> Option<Mechanism> {
        let (senders, last) = self.missed.get_mut(node.index()).filter(|(senders, _)| !senders.is_empty())?;
        let EventKind::Delivered { from, label, .. } = cause(run, event)? else { return None };
        let (mechanism, write) = (run.roles.mechanism(label)?, run.operation(op)?);
        if !senders.contains(from.node()?) || write.invoked_event > *last || write.invoked < self.start {
            return None;
        }
        *senders = Nodes::default();
        Some(mechanism)
    }
}

fn cause(run: &Run, event: &Event) -> Option<EventKind> {
    run.session.cluster().trace().get(event.cause.index()).map(|cause| cause.kind)
}

/// When a node last got a message from the leader, before the event with this index.
pub(super) fn last_heard(run: &Run, node: NodeId, leader: NodeId, index: usize) -> Option<Time> {
    let link: (Endpoint, Endpoint) = (leader.into(), node.into());
    let is_it = |kind| {
        matches!(kind, EventKind::Delivered { from, to, label, .. }
            if (from, to) == link && !matches!(run.roles.message(label), Some(MessageRole::Vote | MessageRole::VoteRequest)))
    };
    run.session
        .cluster()
        .trace()
        .before(index)
        .take(LOOK_BACK)
        .find(|(_, event)| is_it(event.kind))
        .map(|(_, event)| event.at)
}
