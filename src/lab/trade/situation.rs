//! The inputs of a search for an offer: the period to measure and the remedies to try.

use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_scenario::model::{Lock, Step};
use netsplit_sim::time::{Span, Time};

use super::remedy::{self, Remedy};
use crate::run::Run;
use crate::run::account::incident::ChangeKind;
use crate::run::changes::is_change;
use crate::run::side::Side;
use crate::worker::trial::Period;
use crate::workspace::Workspace;

/// The period lasts this long after the last change, or less in a fast-paced run.
const USUAL: Span = Span::from_s(5);
/// A request needs a second to become overdue.
const SHORTEST: Span = Span::from_s(2);
const LONGEST: Span = Span::from_s(15);

#[derive(Clone, PartialEq)]
pub(super) struct Situation {
    pub(super) revision: u64,
    /// The time of the last change.
    pub(super) changed: Time,
    pub(super) period: Period,
    pub(super) remedies: Vec<Remedy>,
}

fn past_and_future(run: &Run) -> (&[Step], &[Step]) {
    let script = &run.session.scenario().script;
    script.split_at(script.partition_point(|step| step.at <= run.session.now()))
}

pub(super) fn changed(run: &Run) -> Time {
    past_and_future(run).0.iter().rfind(|step| is_change(&step.action)).map_or(Time::ZERO, |step| step.at)
}

/// From the incident's first fault, or else from the last change. It ends before the script's next change, because a remedy
/// mustn't get the credit for a later restart. `None` if that leaves too little time.
pub(super) fn period(run: &Run) -> Option<Period> {
    let (scenario, changed) = (run.session.scenario(), changed(run));
    let next =
        past_and_future(run).1.iter().find(|step| is_change(&step.action)).map_or(Time::MAX, |step| step.at);
    // A client may wait for two timeouts before it finds a node that can serve it.
    let failover = scenario.clients.iter().map(|client| client.timeout.min(LONGEST) * 2 + DEADLINE).max();
    let length = run.scaled(USUAL).max(failover.unwrap_or_default()).clamp(SHORTEST, LONGEST);
    let last_request =
        scenario.script.iter().rfind(|step| step.at < next).filter(|_| run.axis_span.is_none());
    let until = (changed + length).max(last_request.map_or(Time::ZERO, |step| step.at));
    let until_ns = until.0.min(next.0.saturating_sub(DEADLINE.0 + 1));
    (until_ns >= (changed + DEADLINE).0)
        .then(|| Period { from_ns: run.incident().start().unwrap_or(changed).0, until_ns })
}

impl Situation {
    /// `table` is the period of the open table. `None` if there is nothing to try.
    pub(super) fn of(workspace: &Workspace, table: Option<Period>, has_problem: bool) -> Option<Self> {
        let run = &workspace.runs[Side::A];
        let last = run.incident().changes.last().map(|(_, kind)| *kind);
        // The trials of a fault start before its consequences show. An overload has the advice of the load's own caption.
        let tries_modes =
            last == Some(ChangeKind::Fault) || has_problem && (last.is_some() || !workspace.shows_load());
        let mut remedies = Vec::new();
        if !run.is_locked(Lock::Time) {
            remedies = remedy::settings(workspace);
            remedies.extend(if tries_modes { remedy::modes(workspace) } else { Vec::new() });
        }
        let period = table.or_else(|| period(run).filter(|_| !remedies.is_empty()))?;
        Some(Self { revision: run.session.edit_revision(), changed: changed(run), period, remedies })
    }
}
