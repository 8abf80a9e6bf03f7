//! Measures the effect of a drag by trying the run with it and without it. The meters' windows are too short to tell whether stale
//! reads have changed, and a paused run has no measurement at all.

use netsplit_experiments::trial::Period;
use netsplit_scenario::model::{Lock, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::difference::{Effect, Measure, Pair};
use super::{period, trials};
use crate::state::run::Run;
use crate::state::run::changes::is_change;
use crate::state::worker::tried::Tried;
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::link_of;

pub(super) struct Drag {
    pub(super) changed: Time,
    pub(super) period: Period,
    /// The link of the run without the drag.
    without: String,
    /// Without the drag, and with it.
    outcomes: Option<Vec<Option<Tried>>>,
}

fn is_move(action: &StepAction) -> bool {
    matches!(
        action,
        StepAction::Do(Action::Move(..) | Action::Relocate(..) | Action::Site(_, SiteAction::Move(_)))
    )
}

/// Whether the last event is a drag, in a run with a workload and without an incident.
pub(super) fn is_last_event(run: &Run) -> bool {
    let past = run.session.scenario().script.iter().filter(|step| step.at <= run.session.now());
    past.rev().find(|step| is_change(&step.action)).is_some_and(|step| is_move(&step.action))
        && run.axis_span.is_some()
        && run.incident().start().is_none()
        && !run.is_locked(Lock::Time)
}

impl Drag {
    /// Like the meters' “before”, it takes several moves in quick succession for one drag.
    pub(super) fn of(run: &Run) -> Option<Self> {
        let (mut without, changed) = (run.session.scenario().clone(), period::changed(run));
        let first = run.account.windows.before.map_or(Time::ZERO, |before| before.to);
        without.script.retain(|step| !is_move(&step.action) || step.at < first || step.at > changed);
        Some(Self {
            changed,
            period: period::after_change(run)?,
            without: link_of(without).ok()?,
            outcomes: None,
        })
    }

    pub(super) fn is_done(&self) -> bool {
        self.outcomes.is_some()
    }

    /// `current` is the link of the open run.
    pub(super) fn advance(&mut self, workspace: &mut Workspace, current: &str) {
        self.outcomes = trials::outcomes(workspace, &[&self.without, current], self.period);
    }

    pub(super) fn pair(&self) -> Option<Pair<'_>> {
        match self.outcomes.as_deref()? {
            [Some(before), Some(after)] => Some(Pair { before, after }),
            _ => None,
        }
    }

    pub(super) fn has_slowed_requests(&self) -> bool {
        let is_slower = |pair: Pair<'_>, measure| pair.effect(measure) == Some(Effect::Price);
        self.pair()
            .is_some_and(|pair| is_slower(pair, Measure::WriteTime) || is_slower(pair, Measure::ReadTime))
    }
}
