//! Opens the table when the user changes the design in the sentence, in Settings or with the pinned slider. Unlike the rest of this folder, this code is in
//! the first download, so it only notes the previous design.

use netsplit_experiments::trial::Period;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use super::designs::{Designs, have_same_conditions};
use super::{Trade, applies, period};
use crate::design::setup::headline::Phrase;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::link_of;

/// The place where a change was made. The table's left column stays through repeated changes in one place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Phrase(Phrase),
    /// Until that panel closes.
    Settings,
    Pin,
    /// The left column is always the design before this change.
    Other,
}

/// The run just before an action that may change its design.
pub(crate) struct Before {
    scenario: Scenario,
    revision: u64,
    period: Option<Period>,
    changed: Time,
    source: Source,
    /// Whether the action may add keys that the user didn't ask for. Both columns then get them.
    has_side_effects: bool,
}

pub(crate) fn can_compare(workspace: &Workspace) -> bool {
    let run = &workspace.runs[Side::A];
    applies(workspace)
        && workspace.page.assignment().is_none()
        && !run.is_locked(Lock::Time)
        && !run.has_shops()
}

pub(super) fn copy_added_keys(from: &Scenario, to: &mut Scenario) {
    // Another protocol's keys are other requests.
    if from.keys > to.keys && from.protocol.name == to.protocol.name {
        to.resize_keys(from.keys);
    }
}

impl Trade {
    /// Call it before the pinned slider changes the design. A table from a link or from Settings keeps its left column if
    /// that design differs only in the pinned setting.
    pub(crate) fn continue_with_pin(
        &mut self,
        with_new_value: &dyn Fn(&Scenario) -> Scenario,
        new: &Scenario,
    ) {
        // A link's previous design has no title or bookmarks, and links leave those out.
        if let Some(designs) = &mut self.designs
            && link_of(with_new_value(&designs.previous)) == link_of(new.clone())
        {
            designs.source = Source::Pin;
        }
    }

    /// Call it before the action. `None` where a change opens no table.
    pub(crate) fn before_change(
        &self,
        workspace: &mut Workspace,
        source: Source,
        has_side_effects: bool,
    ) -> Option<Before> {
        if !can_compare(workspace) {
            return None;
        }
        let run = &mut workspace.runs[Side::A];
        let revision = run.session.changes().revision();
        // The table's own replay may not have reached the faults yet.
        let (period, changed) = match self.designs_at(revision) {
            Some(designs) => (Some(designs.period), designs.changed),
            None => {
                if run.session.is_replaying() && !run.session.scenario().script.is_empty() {
                    run.resume(u64::MAX);
                    workspace.refresh(Side::A);
                }
                let run = &workspace.runs[Side::A];
                (period::of(run), period::changed(run))
            }
        };
        let scenario = workspace.runs[Side::A].session.scenario().clone();
        Some(Before { scenario, revision, period, changed, source, has_side_effects })
    }

    /// Call it after the action. Returns the table's period, if the design has changed and nothing else has.
    pub(crate) fn after_change(&mut self, workspace: &Workspace, before: Before) -> Option<Period> {
        let Before { scenario: mut latest, revision, source, .. } = before;
        let run = &workspace.runs[Side::A];
        let current = run.session.scenario();
        if run.session.changes().revision() == revision || !can_compare(workspace) {
            return None;
        }
        // A protocol's setting applies at the playhead, so only the time after it says anything. The pinned slider adds no
        // step, but it may remove one.
        let is_step = source != Source::Pin
            && *current == Scenario { script: current.script.clone(), ..latest.clone() };
        let (period, changed) = match is_step {
            true => (period::after_change(run)?, period::changed(run)),
            false => (before.period?, before.changed),
        };
        let kept =
            self.designs_at(revision).filter(|designs| designs.source == source && source != Source::Other);
        let mut kept = kept.map(|designs| designs.anchor().clone());
        if before.has_side_effects {
            kept.iter_mut().chain([&mut latest]).for_each(|design| copy_added_keys(current, design));
        }
        if !have_same_conditions(&latest, current) {
            return None;
        }
        let mut designs = Designs::new(run, latest, period, changed);
        designs.source = source;
        if let Some(kept) = kept.filter(|kept| have_same_conditions(kept, current)) {
            designs.latest = Some(std::mem::replace(&mut designs.previous, kept));
        }
        self.forget_run(run.session.changes().revision());
        self.designs = Some(designs);
        Some(period)
    }
}
