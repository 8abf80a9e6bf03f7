//! Opens the table when the user changes the design in the sentence, in Settings or with the pinned slider, and closes it after
//! other edits. Unlike the rest of this folder, this code is in the first download, so it only notes the previous design.

use std::rc::Rc;

use netsplit_experiments::trial::Period;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use super::designs::{after_edit, have_same_conditions};
use super::{Trade, period};
use crate::design::setup::headline::Phrase;
use crate::state::run::side::Side;
use crate::state::views::{Designs, Kind, View};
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
    /// The left column of the open table, if that stays.
    kept: Option<Scenario>,
    /// Whether the action may add keys that the user didn't ask for. Both columns then get them.
    has_side_effects: bool,
}

/// Whether a change of design opens the table.
pub(crate) fn can_compare(workspace: &Workspace) -> bool {
    let run = &workspace.runs[Side::A];
    workspace.can_show(Kind::Table)
        && workspace.top().traits().has_slider
        && workspace.page.assignment().is_none()
        && !run.is_locked(Lock::Time)
        && !run.has_shops()
}

/// Extends the table over a repair, and closes it after any other edit, even while it is covered.
pub(crate) fn follow_edit(workspace: &mut Workspace) {
    let run = &workspace.runs[Side::A];
    let Some(designs) = workspace.views.designs().filter(|one| one.current != Designs::current_of(run))
    else {
        return;
    };
    match after_edit(designs, run) {
        Some(designs) => workspace.views.update(View::Table(Rc::new(designs))),
        None => workspace.close_view(Kind::Table),
    }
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
        workspace: &Workspace,
        with_new_value: &dyn Fn(&Scenario) -> Scenario,
        new: &Scenario,
    ) {
        // A link's previous design has no title or bookmarks, and links leave those out.
        if let Some(designs) = workspace.views.designs()
            && link_of(with_new_value(&designs.previous)) == link_of(new.clone())
        {
            self.source = Some((Source::Pin, workspace.runs[Side::A].session.changes().revision()));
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
        let designs = workspace.views.designs().cloned();
        // The table's own replay may not have reached the faults yet.
        let (period, changed) = match &designs {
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
        let kept = designs.filter(|_| self.source == Some((source, revision)) && source != Source::Other);
        let kept = kept.map(|designs| designs.anchor.as_ref().unwrap_or(&designs.previous).clone());
        Some(Before { scenario, revision, period, changed, source, kept, has_side_effects })
    }

    /// Call it after the action. Returns the table's period, if the design has changed and nothing else has.
    pub(crate) fn after_change(&mut self, workspace: &mut Workspace, before: Before) -> Option<Period> {
        let Before { scenario: mut latest, revision, source, mut kept, .. } = before;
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
        if before.has_side_effects {
            kept.iter_mut().chain([&mut latest]).for_each(|design| copy_added_keys(current, design));
        }
        if !have_same_conditions(&latest, current) {
            return None;
        }
        let mut designs = Designs::new(run, latest, period, changed);
        designs.is_from_sentence = matches!(source, Source::Phrase(_));
        if let Some(kept) = kept.filter(|kept| have_same_conditions(kept, current)) {
            designs.latest = Some(std::mem::replace(&mut designs.previous, kept));
        }
        self.source = Some((source, run.session.changes().revision()));
        workspace.open_table(designs);
        Some(period)
    }
}
