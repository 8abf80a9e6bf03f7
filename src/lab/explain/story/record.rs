//! Follows the trace from the start of a story, and collects the events of the recovery.

use std::rc::Rc;

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::model::StepAction;
use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::{EventId, NodeId, OpId};
use netsplit_sim::observe::basis::Basis;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{DropCause, Event, EventKind};

use crate::explain::finding::campaigns::{Campaigns, Outcome, Round, Start};
use crate::explain::finding::step::{Arrival, Fact, Step};
use crate::state::run::Run;

#[derive(Default)]
pub(super) struct Record {
    pub(super) start: Time,
    /// The length of the trace that has been read.
    seen: usize,
    pub(super) leader: Option<NodeId>,

    /// One for each event, before repeats are grouped.
    pub(super) steps: Vec<Step>,
    pub(super) campaigns: Campaigns,
    /// The round of that leader, unless a later round has ended.
    pub(super) winning_round: Option<Rc<Round>>,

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
                NoteRole::TookOver => Some((node, self.take_over(run, node, id, event))),
                NoteRole::BecameCandidate | NoteRole::RepairedAfterRead => None,
                role => Some((node, Fact::Noted(role, Vec::new()))),
            },
            EventKind::Dropped { from, to, why: DropCause::Cut | DropCause::NodeDown, .. } => {
                let missed = self.missed.get_mut(to.node()?.index())?;
                *missed = (missed.0.with(from.node()?), id);
                None
            }
            EventKind::Visible { node, op, .. } => {
                Some((node, Fact::CaughtUp(self.repair(run, event, node, op)?)))
            }
            _ => None,
        }
    }

    fn take_over(&mut self, run: &Run, node: NodeId, id: EventId, event: &Event) -> Fact {
        (self.leader, self.has_lost_round) = (run.leader_word().map(|_| node), false);
        let is_promoted = matches!(cause(run, event), Some(EventKind::Acted { .. }));
        // A thinned trace has no messages to count.
        let round =
            self.campaigns.finish(node, id).filter(|one| !is_promoted && one.campaigns[0].votes() > 1);
        self.winning_round = round.map(Rc::new);
        let command = Some(event.cause)
            .filter(|_| is_promoted && self.leader.is_some() && is_command(run, event.cause));
        command.map_or_else(|| Fact::TookOver(self.winning_round.clone()), Fact::Promoted)
    }

    /// `None` for a candidate that tries again, and for a backup that suspects another backup.
    fn time_out(&self, run: &Run, node: NodeId, id: EventId) -> Option<(NodeId, Fact)> {
        run.leader_word()?;
        let silence = run.session.cluster().bases(id).find_map(|basis| match basis {
            Basis::Silence(silence) if silence.is_leader => Some(Some(silence)),
            Basis::NoLeader => Some(None),
            _ => None,
        })?;
        let is_first =
            self.campaigns.of(node).is_some_and(|one| one.since == id && one.start == Some(Start::First));
        Some((node, Fact::TimedOut { silence, is_first }))
    }

    /// How a node got a write, if a fault had kept that write from it.
    fn repair(&mut self, run: &Run, event: &Event, node: NodeId, op: OpId) -> Option<Arrival> {
        let (senders, last) = self.missed.get_mut(node.index()).filter(|(senders, _)| !senders.is_empty())?;
        let EventKind::Delivered { from, label, .. } = cause(run, event)? else { return None };
        let (mechanism, write) = (run.roles.mechanism(label)?, run.operation(op)?);
        if !senders.contains(from.node()?) || write.invoked_event > *last || write.invoked < self.start {
            return None;
        }
        *senders = Nodes::default();
        Some(Arrival { mechanism, from: from.node()?, write: None, dropped: Some(*last) })
    }
}

fn cause(run: &Run, event: &Event) -> Option<EventKind> {
    run.session.cluster().trace().get(event.cause.index()).map(|cause| cause.kind)
}

/// Whether an action is an operator's command. A restart, for example, can also make a node take over.
fn is_command(run: &Run, acted: EventId) -> bool {
    let Some(EventKind::Acted { index }) =
        run.session.cluster().trace().get(acted.index()).map(|event| event.kind)
    else {
        return false;
    };
    let step = run.session.step_of(index).map(|step| &run.session.scenario().script[step].action);
    matches!(step, Some(StepAction::Command { .. }))
}
