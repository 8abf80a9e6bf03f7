//! The periods that count as “now” and as “before”.

use netsplit_scenario::metrics::meters::{DEADLINE, Request, Window};
use netsplit_sim::frame::ClientFrame;
use netsplit_sim::time::{Span, Time};

use super::pauses::Scope;
use crate::state::run::Run;
use crate::state::run::changes::{Change, is_change};

#[derive(Clone, Copy, Default)]
pub(crate) struct Windows {
    /// “Now”. It has nothing from before the last change, or from before the end of a pause.
    pub(crate) recent: Window,
    /// Like `recent`, but it includes the time before that. It stops at the change before, because requests from an even
    /// earlier state would bring back results that the meters had already left behind.
    pub(crate) trailing: Window,
    /// “Before”. It ends at the incident's first fault, or else at the last change.
    pub(crate) before: Option<Window>,
    /// Whether `recent` is long enough for every client to have sent something.
    pub(crate) is_settled: bool,
    /// The earliest time at which `recent` may start.
    since: Time,
}

impl Windows {
    /// With the usual axis, each is up to 3 seconds long.
    pub(super) fn with_requests(run: &mut Run) -> (Self, Vec<Request>) {
        let now = run.session.now();
        let mut windows = Self::until(run, now);
        let from = windows.recent.from.min(windows.trailing.from);
        let mut requests = run.session.requests(Window { from, to: now });
        // In a fast-paced run, a blocked client's last failure leaves the window before its next request is overdue.
        let has_result = |client: &ClientFrame| {
            requests.iter().any(|one| one.client == client.id && one.ended >= Some(windows.recent.from))
        };
        let blocked: Vec<_> = run
            .frame
            .clients
            .iter()
            .filter(|one| one.pending > 0 && !has_result(one))
            .map(|one| one.id)
            .collect();
        if !blocked.is_empty() && windows.since < windows.recent.from {
            let earliest = windows.since.max(Time(windows.recent.from.0.saturating_sub(DEADLINE.0)));
            requests = run.session.requests(Window { from: from.min(earliest), to: now });
            let last_failure = |client| {
                let last = requests.iter().filter(|one| one.client == client).max_by_key(|one| one.ended)?;
                last.ended.filter(|at| !last.succeeded && *at >= earliest)
            };
            windows.recent.from =
                blocked.into_iter().filter_map(last_failure).fold(windows.recent.from, Time::min);
        }
        (windows, requests)
    }

    /// The windows as they were at an earlier moment.
    fn until(run: &Run, now: Time) -> Self {
        // A shard may get so few writes that its pause ends long after it has recovered.
        let pauses = run.account.pauses.iter().filter(|pause| !matches!(pause.scope, Scope::Shard(_)));
        let resumed = pauses.filter_map(|pause| Some(pause.end?.1)).filter(|at| *at <= now).max();
        let since = resumed.unwrap_or_default().max(run.first_election().min(now));
        Self::new(run, now, 30, run.incident().start().filter(|start| *start <= now), since)
    }

    /// Rates need longer windows. They start at the last change, because it may have changed the load.
    pub(crate) fn for_rates(run: &Run, now: Time) -> Self {
        Self::new(run, now, 50, None, Time::ZERO)
    }

    /// `percent` is their length, in percent of the axis.
    fn new(run: &Run, now: Time, percent: u64, incident: Option<Time>, since: Time) -> Self {
        // Without a workload, there are too few requests to leave any out.
        let Some(Span(span)) = run.axis_span else {
            let whole = Window { from: Time::ZERO, to: now };
            return Self {
                recent: whole,
                trailing: whole,
                before: None,
                is_settled: true,
                since: Time::ZERO,
            };
        };
        let up_to = |to: Time, since: Time| Window {
            from: since.max(Time(to.0.saturating_sub(span * percent / 100))),
            to,
        };
        let mut changes = cluster_changes(run, now);
        let since = changes.last().map_or(since, |change| since.max(change.to));
        changes.retain(|change| incident.is_none_or(|start| change.from <= start));
        let mut first = changes.pop().map_or(Time::ZERO, |change| change.from);
        // The time between two changes in quick succession is too short to measure, so the earlier number is from before both.
        while let Some(change) = changes.pop_if(|change| first.since(change.to.min(first)).0 < span / 10) {
            first = change.from;
        }
        let earlier = changes.last().map_or(Time::ZERO, |change| change.to);
        Self {
            recent: up_to(now, since),
            trailing: up_to(now, earlier),
            before: (first.0 >= span / 10).then(|| up_to(first, earlier)),
            is_settled: now.since(since).0 >= span * 3 / 20,
            since,
        }
    }
}

/// The changes up to a moment that affect more than a single request or message.
fn cluster_changes(run: &Run, until: Time) -> Vec<Change> {
    let mut changes = run.grouped_steps(until);
    changes.retain(|change| is_change(&run.session.scenario().script[change.step].action));
    changes
}

impl Run {
    /// When a cluster that starts without a leader got its first one. The wait for it says nothing about the protocol.
    fn first_election(&self) -> Time {
        let first = self.is_before_first_leader(Time::ZERO).then(|| self.takeovers().pop()).flatten();
        let changed = self.session.scenario().script.iter().find(|step| is_change(&step.action));
        first.map(|(at, _)| at).filter(|at| changed.is_none_or(|step| *at < step.at)).unwrap_or_default()
    }
}
