//! Chooses the period in which designs are measured. It ends before the script's next change, because a design mustn't get the
//! credit for a later restart.

use netsplit_experiments::trial::Period;
use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::meters::DEADLINE;

use netsplit_sim::time::{Span, Time};

use crate::state::run::Run;
use crate::state::run::changes::is_change;
use crate::state::views::last_change;

/// An incident's period lasts this long after its last change, or less in a fast-paced run.
const AFTER_INCIDENT: Span = Span::from_s(5);
/// A request needs a second to become overdue.
const SHORTEST: Span = Span::from_s(2);
const LONGEST: Span = Span::from_s(15);
/// A steady period starts this long after the last change, when queues and caches have filled.
const SETTLING: Span = Span::from_s(2);
const STEADY: Span = Span::from_s(10);

/// Whether a period includes neither the run's start nor a change, so that a replay would have nothing to show.
pub(crate) fn is_steady(period: Period, scenario: &Scenario) -> bool {
    period.from_ns > 0
        && !scenario.script.iter().any(|step| is_change(&step.action) && period.sent().contains(step.at))
}

/// The period of a run that has no script, with this run's load.
pub(crate) fn steady(run: &Run) -> Period {
    Period { from_ns: run.scaled(SETTLING).0, until_ns: run.scaled(SETTLING + STEADY).0 }
}

/// The time of the last change before the playhead.
pub(super) fn changed(run: &Run) -> Time {
    last_change(run.session.scenario(), run.session.now())
}

fn next_change(run: &Run) -> Time {
    let mut script = run.session.scenario().script.iter();
    script
        .find(|step| step.at > run.session.now() && is_change(&step.action))
        .map_or(Time::MAX, |step| step.at)
}

/// A request that is sent by this time has its result before the next change.
fn limit(run: &Run) -> Time {
    Time(next_change(run).0.saturating_sub(DEADLINE.0 + 1))
}

/// From the incident's first fault, or else after the last change. `None` if the next change leaves too little time.
pub(super) fn of(run: &Run) -> Option<Period> {
    match run.incident().start() {
        Some(start) => starting_at(run, start),
        None => after_change(run),
    }
}

/// Like [`of`], but a run that has no room for a period gets that of a run without a script.
pub(crate) fn or_steady(run: &Run) -> Period {
    of(run).unwrap_or_else(|| steady(run))
}

/// Like [`of`], but it leaves out the incident.
pub(super) fn after_change(run: &Run) -> Option<Period> {
    if run.axis_span.is_none() {
        return starting_at(run, changed(run));
    }
    let first_request = run.session.scenario().clients.iter().map(|client| client.starts).min();
    let start = changed(run).max(first_request.unwrap_or_default());
    let until = (start + run.scaled(SETTLING + STEADY)).min(limit(run));
    let room = Span(until.0.saturating_sub(start.0));
    let from = start + run.scaled(SETTLING).min(Span(room.0 / 3));
    (room >= run.scaled(DEADLINE)).then_some(Period { from_ns: from.0, until_ns: until.0 })
}

fn starting_at(run: &Run, start: Time) -> Option<Period> {
    let (scenario, changed, next) = (run.session.scenario(), changed(run), next_change(run));
    // A client may wait for two timeouts before it finds a node that can serve it.
    let failover = scenario.clients.iter().map(|client| client.timeout.min(LONGEST) * 2 + DEADLINE).max();
    let length = run.scaled(AFTER_INCIDENT).max(failover.unwrap_or_default()).clamp(SHORTEST, LONGEST);
    let last_request =
        scenario.script.iter().rfind(|step| step.at < next).filter(|_| run.axis_span.is_none());
    let until = (changed + length).max(last_request.map_or(Time::ZERO, |step| step.at)).min(limit(run));
    // The limit is a nanosecond early, which mustn't exclude a fault of exactly two seconds.
    (until + Span(1) >= changed + DEADLINE).then_some(Period { from_ns: start.0, until_ns: until.0 })
}
