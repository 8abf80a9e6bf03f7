//! The two designs that the table compares. They stay the same through repairs, and any other change closes the table.

use netsplit_scenario::model::Step;
use netsplit_scenario::{Scenario, link};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use super::remedy::link_of;
use super::situation;
use crate::run::Run;
use crate::run::account::incident::ChangeKind;
use crate::worker::trial::{Outcome, Period};

/// A link's period may end this long after its moment.
const LOOK_AHEAD: Span = Span::from_s(3_600);

pub(super) struct Designs {
    previous: Scenario,
    /// The link of `previous`.
    pub(super) code: String,
    /// A copy of the open run's scenario, to tell a repair from other edits.
    current: Scenario,
    pub(super) period: Period,
    /// The last change of the period.
    pub(super) changed: Time,
    /// Of the previous design and of the current one.
    pub(super) outcomes: Option<[Outcome; 2]>,
}

fn is_repaired_at(run: &Run, at: Time) -> bool {
    let mut changes = run.incident().changes.iter().filter(|(change, _)| change.to >= at).peekable();
    changes.peek().is_some() && changes.all(|(_, kind)| *kind == ChangeKind::Repair)
}

impl Designs {
    pub(super) fn new(
        run: &Run,
        previous: Scenario,
        period: Period,
        changed: Time,
        outcomes: Option<[Outcome; 2]>,
    ) -> Option<Self> {
        let (code, current) = (link_of(previous.clone())?, run.session.scenario().clone());
        Some(Self { previous, code, current, period, changed, outcomes })
    }

    /// `None` if a part of the link is damaged.
    pub(super) fn of_link(run: &Run, code: &str, period: &str) -> Option<Self> {
        let (from, until) = period.split_once(',')?;
        let (period, changed) =
            (Period { from_ns: from.parse().ok()?, until_ns: until.parse().ok()? }, situation::changed(run));
        let previous = link::decode(code).ok()?.scenario;
        let is_valid = period.from_ns < period.until_ns && period.until_ns <= (changed + LOOK_AHEAD).0;
        Self::new(run, previous, period, changed, None)
            .filter(|designs| is_valid && designs.previous.protocol.script.is_none())
    }

    /// Gives the previous design the repair that the user has just made. `None` after any other edit.
    pub(super) fn after_edit(mut self, run: &Run) -> Option<Self> {
        let (mut edited, at) = (run.session.scenario().clone(), situation::changed(run));
        let is_old = |step: &Step| self.current.script.contains(step);
        let mut without = edited.clone();
        without.script.retain(|step| step.at != at || is_old(step));
        if without != self.current || at < self.changed || !is_repaired_at(run, at) {
            return None;
        }
        edited.script.retain(|step| !is_old(step));
        // Another mode may have moved the leader to the front of the list.
        for (index, node) in (0..).zip(&self.previous.nodes) {
            let place = edited.nodes.iter().position(|other| other.name == node.name)?;
            edited.swap_nodes(NodeId(index), NodeId(place as u16));
        }
        let place = self.previous.script.partition_point(|step| step.at <= at);
        self.previous.script.splice(place..place, edited.script);
        Self::new(run, self.previous, self.period, self.changed, self.outcomes)
    }

    /// Extends the period over the repairs that the playhead has passed. `None` once it has passed another change.
    pub(super) fn follow(mut self, run: &Run) -> Option<Self> {
        let changed = situation::changed(run);
        if changed > self.changed {
            let until_ns =
                situation::period(run).filter(|_| is_repaired_at(run, self.changed + Span(1)))?.until_ns;
            (self.period.until_ns, self.changed) = (until_ns, changed);
        }
        Some(self)
    }
}
