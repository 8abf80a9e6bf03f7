//! Groups the changes of a run into incidents. An incident starts with a fault, and later changes join it until service has been
//! steady for a while. A repair always joins the latest fault.
//!
//! The meters describe one incident. A story also needs the earlier incidents whose faults were still active.

use netsplit_scenario::describe::fault_spans::{Impairments, fault_spans, is_fault, is_repair};
use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_scenario::model::StepAction;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::EventId;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::state::run::Run;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::changes::Change;

/// After this long without a change or an unserved request, the next fault starts a new incident.
pub(crate) const STEADY: Span = Span::from_s(3);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeKind {
    Fault,
    Repair,
    Other,
}

pub(crate) struct Incident {
    /// The first is a fault.
    pub(crate) changes: Vec<(Change, ChangeKind)>,
    /// When the oldest fault began that was active at its start.
    oldest_fault: Time,
}

#[derive(Default)]
pub(super) struct Incidents {
    all: Vec<Incident>,
    /// False if the latest change belongs to no fault.
    is_open: bool,
    pub(super) faults_and_repairs: usize,
    /// The number of steps up to the playhead, and the trace's length if some of them may not have been applied yet.
    inputs: (usize, Option<usize>),
}

impl Incidents {
    /// When the latest incident began, even if it is over. Zero if there was none.
    pub(super) fn latest_start(&self) -> Time {
        self.all.last().and_then(Incident::start).unwrap_or_default()
    }
}

impl Incident {
    pub(crate) fn start(&self) -> Option<Time> {
        self.changes.first().map(|(change, _)| change.from)
    }

    pub(crate) fn times_of(&self, kind: ChangeKind) -> impl DoubleEndedIterator<Item = Time> {
        self.changes.iter().filter(move |(_, own)| *own == kind).map(|(change, _)| change.from)
    }
}

/// `impairment` is how much more the links now lose, duplicate or reorder than before the change.
fn kind(action: &StepAction, impairment: f64) -> ChangeKind {
    match action {
        _ if impairment > 0.0 => ChangeKind::Fault,
        _ if impairment < 0.0 => ChangeKind::Repair,
        StepAction::Do(action) if is_repair(action) => ChangeKind::Repair,
        StepAction::Do(action) if is_fault(action) => ChangeKind::Fault,
        _ => ChangeKind::Other,
    }
}

impl Run {
    pub fn has_incident(&self) -> bool {
        self.incident().start().is_some()
    }

    /// The incident at the playhead. It has no changes if the latest change belongs to no fault.
    pub(crate) fn incident(&self) -> &Incident {
        static NONE: Incident = Incident { changes: Vec::new(), oldest_fault: Time::ZERO };
        let Incidents { all, is_open, .. } = &self.account.incidents;
        all.last().filter(|_| *is_open).unwrap_or(&NONE)
    }

    /// The incident at the playhead, after the earlier ones that it overlaps with, directly or not. They also reach back to
    /// `since`, unless that is [`Time::MAX`].
    pub(crate) fn story_incidents(&self, mut since: Time) -> &[Incident] {
        let Incidents { all, is_open, .. } = &self.account.incidents;
        let mut first = all.len();
        while *is_open && first > 0 && all.get(first).is_none_or(|later| later.start() > Some(since)) {
            first -= 1;
            since = since.min(all[first].oldest_fault);
        }
        &all[first..]
    }

    /// When the first of those incidents began.
    pub(crate) fn story_start(&self, since: Time) -> Option<Time> {
        self.story_incidents(since).first()?.start()
    }

    pub(super) fn update_incidents(&mut self) {
        let ((now, events), scenario) = (self.playhead(), self.session.scenario());
        let past = &scenario.script[..scenario.script.partition_point(|step| step.at <= now)];
        let inputs = (past.len(), past.last().filter(|step| step.at == now).map(|_| events));
        if inputs == self.account.incidents.inputs {
            return;
        }
        let (mut found, mut links) =
            (Incidents { inputs, ..Incidents::default() }, Impairments::new(scenario));
        let spans = fault_spans(&self.session.played_scenario());
        for change in self.changes_until(now) {
            if change.from == now && self.event_of(change).is_none() {
                break;
            }
            let before = links.total();
            past[change.first_step..=change.step].iter().for_each(|step| links.apply(&step.action));
            let kind = kind(&past[change.step].action, links.total() - before);
            let joins = found.all.last().and_then(|latest| latest.changes.last()).is_some_and(|(last, _)| {
                kind == ChangeKind::Repair || found.is_open && !self.was_steady(last.to, change.from)
            });
            if kind == ChangeKind::Fault && !joins {
                let active = spans.iter().filter(|span| (span.from..=span.to).contains(&change.from));
                let oldest_fault = active.map(|span| span.from).fold(change.from, Time::min);
                found.all.push(Incident { changes: Vec::new(), oldest_fault });
            }
            found.is_open = joins || kind == ChangeKind::Fault;
            found.faults_and_repairs += usize::from(kind != ChangeKind::Other);
            if let Some(latest) = found.all.last_mut().filter(|_| found.is_open) {
                latest.changes.push((change, kind));
            }
        }
        self.account.incidents = found;
    }

    /// It uses only what was known at that time, so the result doesn't depend on the playhead.
    fn was_steady(&self, changed: Time, at: Time) -> bool {
        let length = self.scaled(STEADY);
        let from = Time(at.0.saturating_sub(length.max(DEADLINE * 2).0));
        let had_failed = |one: &Operation| {
            one.invoked >= changed
                && is_unserved(&Operation { returned: one.returned.filter(|end| *end <= at), ..*one }, at)
        };
        at.since(changed) >= length
            && !self.operations_from(from).iter().take_while(|one| one.invoked < at).any(had_failed)
    }

    /// The operations that were called at or after an instant.
    pub(crate) fn operations_from(&self, from: Time) -> &[Operation] {
        let all = &self.session.cluster().history().operations;
        &all[all.partition_point(|one| one.invoked < from)..]
    }

    /// The index of the first event at or after an instant, even if the trace is thinned there.
    pub(crate) fn first_event_from(&self, at: Time) -> usize {
        let trace = self.session.cluster().trace();
        let whole = trace.partition_point(|event| event.at < at);
        trace.before(whole).take_while(|(_, event)| event.at >= at).last().map_or(whole, |(id, _)| id.index())
    }

    /// The event of a change's first step, once that has been applied.
    pub(crate) fn event_of(&self, change: Change) -> Option<EventId> {
        let trace = self.session.cluster().trace();
        let mut events = trace.numbered(self.first_event_from(change.from));
        let is_it = |kind| matches!(kind, EventKind::Acted { index } if self.session.step_of(index) >= Some(change.first_step));
        events.find(|(_, event)| is_it(event.kind)).map(|(id, _)| id)
    }
}
