//! Measures how long writes paused: from a fault until a write that was sent after it is acknowledged.

use netsplit_scenario::metrics::meters::{DEADLINE, is_served};
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, EventId, Key};
use netsplit_sim::time::{Span, Time};

use crate::run::Run;
use crate::run::incident::{ChangeKind, STEADY};

/// In a long incident, only this many of the latest faults are measured.
const FAULTS: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pause {
    pub(super) from: Time,
    /// Up to the playhead, if it hasn't ended.
    pub(super) length: Span,
    /// The acknowledgement that ended it.
    pub(super) end: Option<EventId>,
}

pub(super) struct Writes<'a> {
    run: &'a Run,
    /// Since the start of the incident, in the order of their calls.
    all: Vec<&'a Operation>,
    /// A write that takes longer counts as delayed.
    limit: Span,
}

fn acknowledged(write: &Operation) -> Option<Time> {
    write.returned.filter(|_| is_served(write.outcome))
}

impl<'a> Writes<'a> {
    /// `None` without a workload, because a pause would then measure when the user happened to write.
    pub(super) fn of(run: &'a Run) -> Option<Self> {
        let start = run.incident.start().filter(|_| run.axis_span.is_some())?;
        let writes = |from| run.operations_from(from).iter().filter(|one| one.call.kind() != CallKind::Read);
        let earlier =
            writes(Time(start.0.saturating_sub(run.scaled(STEADY).0))).take_while(|one| one.invoked < start);
        let usual =
            earlier.filter_map(|one| Some(acknowledged(one).filter(|at| *at <= start)?.since(one.invoked)));
        let (sum, count) = usual.fold((0, 0), |(sum, count), took| (sum + took.0, count + 1));
        // A detour around the fault can take several times as long, and is no pause.
        let detour = crate::run::large_cluster::longest_delay(&run.session, &run.frame) * 6;
        let limit = (3 * sum).checked_div(count).map_or(DEADLINE, Span).max(detour).min(DEADLINE);
        let measured = run.incident.times_of(ChangeKind::Fault).nth_back(FAULTS - 1).unwrap_or(start);
        Some(Self { run, all: writes(measured).collect(), limit })
    }

    /// The longest pause of all clients' writes to some keys.
    pub(super) fn pause(&self, includes: &dyn Fn(Key) -> bool) -> Option<Pause> {
        self.longest(&|write| includes(write.call.key()))
    }

    pub(super) fn pause_of(&self, client: ClientId) -> Option<Pause> {
        self.longest(&|write| write.client == client)
    }

    /// A pause that hasn't ended comes first.
    fn longest(&self, includes: &dyn Fn(&Operation) -> bool) -> Option<Pause> {
        let faults = self.run.incident.times_of(ChangeKind::Fault).rev().take(FAULTS);
        faults
            .filter_map(|from| self.after(from, includes))
            .max_by_key(|pause| (pause.end.is_none(), pause.length))
    }

    fn after(&self, from: Time, includes: &dyn Fn(&Operation) -> bool) -> Option<Pause> {
        let now = self.run.session.now();
        let later = || {
            self.all[self.all.partition_point(|one| one.invoked <= from)..].iter().filter(|one| includes(one))
        };
        let (first, mut until, mut end) = (later().next()?, now, None);
        // One client's failures are no pause of the cluster, even if the others happened to send nothing meanwhile.
        let mut is_shared = later().all(|one| one.client == first.client);
        for write in later() {
            if write.invoked > until {
                break;
            }
            if let Some(at) = acknowledged(write).filter(|_| end.is_none_or(|end| write.returned_event < end))
            {
                (until, end) = (at, Some(write.returned_event));
            }
            is_shared |= write.client != first.client
                && acknowledged(write).unwrap_or(now).since(write.invoked) > self.limit;
        }
        (is_shared && until.since(first.invoked) > self.limit).then(|| Pause {
            from,
            length: until.since(from),
            end,
        })
    }
}
