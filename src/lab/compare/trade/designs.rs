//! The two designs that the table compares. They stay the same through repairs, and any other event closes the table.

use netsplit_experiments::trial::Period;
use netsplit_scenario::model::{Client, Step, StepAction};
use netsplit_scenario::{Scenario, link};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use super::offer::Goal;
use super::period;
use super::{Source, headings};
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::workspace::trials::link_of;

/// A link's period may end this long after its moment.
const LOOK_AHEAD: Span = Span::from_s(3_600);

pub(super) struct Designs {
    pub(super) previous: Scenario,
    /// The design before the latest change, if `previous` is older than that.
    pub(super) latest: Option<Scenario>,
    /// The left column that `previous` replaces, while the open run has that design itself.
    anchor: Option<Scenario>,
    /// A copy of the open run's scenario, to tell a repair from other edits.
    current: Scenario,
    pub(super) source: Source,
    /// Of the button that made the change.
    pub(super) goal: Option<Goal>,
    pub(super) period: Period,
    /// The last change before the end of the period.
    pub(super) changed: Time,
    /// The link of `previous`, and the columns' headings: see [`Self::prepare`].
    pub(super) prepared: Option<(String, [String; 2])>,
    /// Whether the table has the outcomes of these designs and this period.
    pub(super) is_measured: bool,
}

fn is_repaired_at(run: &Run, at: Time) -> bool {
    let mut changes = run.incident().changes.iter().filter(|(change, _)| change.to >= at).peekable();
    changes.peek().is_some() && changes.all(|(_, kind)| *kind == ChangeKind::Repair)
}

/// Whether two scenarios have the same seed, network, requests and events, so that only their design can explain a difference.
pub(crate) fn have_same_conditions(old: &Scenario, new: &Scenario) -> bool {
    let requests = |client: &Client| {
        (
            client.pace,
            client.mix,
            client.keys,
            client.scan_keys,
            client.apart,
            client.starts,
            client.operations,
        )
    };
    let is_event = |step: &&Step| match step.action {
        StepAction::Configure { node: None, .. } => false,
        // Another protocol has no such command, parameter or timer.
        StepAction::Configure { .. } | StepAction::Command { .. } | StepAction::SetTimeout { .. } => {
            old.protocol.name == new.protocol.name
        }
        _ => true,
    };
    // Another mode may reorder the nodes, so only the times of the events are compared.
    let events = |scenario: &Scenario| -> Vec<Time> {
        scenario.script.iter().filter(is_event).map(|step| step.at).collect()
    };
    let purpose =
        |scenario: &Scenario| netsplit_protocols::find(&scenario.protocol.name).map(|entry| entry.purpose);
    (old.seed, old.keys, old.network) == (new.seed, new.keys, new.network)
        && old.clients.iter().map(requests).eq(new.clients.iter().map(requests))
        && events(old) == events(new)
        && purpose(old) == purpose(new)
}

impl Designs {
    pub(super) fn new(run: &Run, previous: Scenario, period: Period, changed: Time) -> Self {
        Self {
            previous,
            latest: None,
            anchor: None,
            current: run.session.scenario().clone(),
            source: Source::Other,
            goal: None,
            period,
            changed,
            prepared: None,
            is_measured: false,
        }
    }

    pub(super) fn with_goal(self, goal: Option<Goal>) -> Self {
        Self { goal, ..self }
    }

    /// `None` if a part of the link is damaged.
    pub(super) fn of_link(run: &Run, code: &str, period: &str) -> Option<Self> {
        let (from, until) = period.split_once(',')?;
        let period = Period { from_ns: from.parse().ok()?, until_ns: until.parse().ok()? };
        let (previous, changed) = (link::decode(code).ok()?.scenario, period::changed(run));
        let is_valid = period.from_ns < period.until_ns
            && period.until_ns <= (changed + LOOK_AHEAD).0
            && previous.protocol.script.is_none();
        is_valid.then(|| Self::new(run, previous, period, changed))
    }

    /// Makes the link and the headings. The first screen can change the design, but this code loads with the tools.
    pub(super) fn prepare(&mut self) -> Option<&(String, [String; 2])> {
        if self.prepared.is_none() {
            let is_phrase = matches!(self.source, Source::Phrase(_));
            // The previous design may set a parameter later than `changed`, in a step that the pinned slider has removed.
            let at = self.changed.max(Time(self.period.until_ns));
            let name = |previous| headings::of([previous, &self.current], at, is_phrase);
            let mut headings = name(&self.previous);
            // The user has returned to the design on the left.
            if let Some(latest) = self.latest.as_ref().filter(|_| headings.is_none()) {
                headings = name(latest);
                self.anchor = Some(std::mem::replace(&mut self.previous, latest.clone()));
            }
            self.prepared =
                Some((link_of(self.previous.clone()).ok()?, headings.unwrap_or_else(headings::unnamed)));
        }
        self.prepared.as_ref()
    }

    /// The left column after a further change in the same place.
    pub(super) fn anchor(&self) -> &Scenario {
        self.anchor.as_ref().unwrap_or(&self.previous)
    }

    pub(super) fn are_for(&self, run: &Run) -> bool {
        self.current == *run.session.scenario()
    }

    /// Gives the previous design the repair that the user has just made. `None` after any other edit.
    pub(super) fn after_edit(&self, run: &Run) -> Option<Self> {
        let (mut edited, at) = (run.session.scenario().clone(), period::changed(run));
        let is_old = |step: &Step| self.current.script.contains(step);
        let mut without = edited.clone();
        without.script.retain(|step| step.at != at || is_old(step));
        if without != self.current || at < self.changed || !is_repaired_at(run, at) {
            return None;
        }
        edited.script.retain(|step| !is_old(step));
        // Another mode may have moved the leader to the front of the list.
        for (index, node) in (0..).zip(self.previous.nodes.iter().take(edited.nodes.len())) {
            let place = edited.nodes.iter().position(|other| other.name == node.name)?;
            edited.swap_nodes(NodeId(index), NodeId(place as u16));
        }
        let mut previous = self.previous.clone();
        let place = previous.script.partition_point(|step| step.at <= at);
        previous.script.splice(place..place, edited.script);
        Some(Self::new(run, previous, self.period, self.changed).with_goal(self.goal))
    }

    /// Extends the period over the repairs that the playhead has passed. `None` once it has passed another change.
    pub(super) fn follow(mut self, run: &Run) -> Option<Self> {
        let changed = period::changed(run);
        if changed > self.changed {
            let extended = period::of(run).filter(|_| is_repaired_at(run, self.changed + Span(1)))?;
            self.period.until_ns = extended.until_ns;
            self.period.from_ns = self.period.from_ns.min(changed.0);
            self.changed = changed;
            self.is_measured = false;
        }
        Some(self)
    }
}
