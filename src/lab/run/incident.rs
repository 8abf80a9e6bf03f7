//! Groups the changes of a run into incidents. An incident starts with a fault, and later changes join it until service has been
//! steady for a while. A heal or a restart always joins the latest fault.

use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::EventId;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use super::Run;
use super::causes::labels::unreliability;
use super::causes::unserved::is_unserved;
use super::changes::Change;

/// After this long without a change or an unserved request, the next fault starts a new incident.
pub(crate) const STEADY: Span = Span::from_s(3);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeKind {
    Fault,
    Repair,
    Other,
}

/// The incident at the playhead.
#[derive(Default)]
pub(crate) struct Incident {
    /// The first is a fault. Empty if the latest change belongs to no fault.
    pub(crate) changes: Vec<(Change, ChangeKind)>,
    /// The number of steps up to the playhead, and the trace's length if some of them may not have been applied yet.
    inputs: (usize, Option<usize>),
}

impl Incident {
    pub(crate) fn start(&self) -> Option<Time> {
        self.changes.first().map(|(change, _)| change.from)
    }

    pub(crate) fn times_of(&self, kind: ChangeKind) -> impl DoubleEndedIterator<Item = Time> {
        self.changes.iter().filter(move |(_, own)| *own == kind).map(|(change, _)| change.from)
    }
}

fn kind(action: &StepAction) -> ChangeKind {
    match action {
        StepAction::Do(action) => match action {
            Action::Partition(groups) if groups.len() < 2 => ChangeKind::Repair,
            Action::Heal(..)
            | Action::HealAll
            | Action::Restart(_)
            | Action::Resume(_)
            | Action::Slow(_, 1)
            | Action::SlowDisk(_, Span::ZERO)
            | Action::SetClock(_, 0, 0)
            | Action::Lie(_, None)
            | Action::Site(_, SiteAction::Rejoin | SiteAction::BringBack) => ChangeKind::Repair,
            Action::Cut(..)
            | Action::CutOneWay(..)
            | Action::Partition(_)
            | Action::Isolate(_)
            | Action::Crash(_)
            | Action::CrashUnsynced(_)
            | Action::Wipe(_)
            | Action::Pause(_)
            | Action::Slow(..)
            | Action::SlowDisk(..)
            | Action::SetClock(..)
            | Action::Lie(..)
            | Action::Site(_, SiteAction::CutOff | SiteAction::Lose) => ChangeKind::Fault,
            _ => ChangeKind::Other,
        },
        StepAction::SetLink { quality, .. } | StepAction::SetNetwork { quality }
            if unreliability(quality).is_some_and(|(_, fraction)| fraction > 0.0) =>
        {
            ChangeKind::Fault
        }
        _ => ChangeKind::Other,
    }
}

impl Run {
    pub(super) fn update_incident(&mut self) {
        let ((now, events), script) = (self.playhead(), &self.session.scenario().script);
        let past = &script[..script.partition_point(|step| step.at <= now)];
        let inputs = (past.len(), past.last().filter(|step| step.at == now).map(|_| events));
        if inputs == self.incident.inputs {
            return;
        }
        let (mut changes, mut is_open) = (Vec::<(Change, ChangeKind)>::new(), false);
        for change in self.changes_until(now) {
            if change.from == now && self.event_of(change).is_none() {
                break;
            }
            let kind = kind(&script[change.step].action);
            let joins = changes.last().is_some_and(|(last, _)| {
                kind == ChangeKind::Repair || is_open && !self.was_steady(last.to, change.from)
            });
            if kind == ChangeKind::Fault && !joins {
                changes.clear();
            }
            is_open = joins || kind == ChangeKind::Fault;
            changes.extend(is_open.then_some((change, kind)));
        }
        changes.retain(|_| is_open);
        self.incident = Incident { changes, inputs };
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
