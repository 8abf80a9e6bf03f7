//! The controls for the load: its rate and its choice of keys. They work with and without sharding.
//!
//! `netsplit_shards::load` measures the result, and [`crate::results`] shows it.

pub mod capacity;
pub mod keys;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_gradebook::assignment::Permission;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_shards::load::capacity::HIGHEST_LOAD;
use netsplit_sim::action::Action;
use netsplit_sim::ids::ClientId;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use crate::state::run::Run;
use crate::state::run::load_view::total_rate;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::editing::Reach;
use crate::units;

/// The slider's positions, in requests per second.
const STOPS: [f64; 17] = [
    10.0,
    25.0,
    50.0,
    100.0,
    150.0,
    200.0,
    300.0,
    400.0,
    500.0,
    600.0,
    700.0,
    800.0,
    1_000.0,
    1_200.0,
    1_400.0,
    1_600.0,
    HIGHEST_LOAD,
];

#[derive(Default)]
pub struct LoadControls {
    /// The slider's position while it is being dragged. The load changes when it is released.
    dragged: Option<usize>,
}

pub struct Slider {
    pub position: usize,
    pub last_position: usize,
    /// In requests per second, such as `1,200`.
    pub rate: String,
}

impl LoadControls {
    pub fn slider(&self, run: &Run) -> Slider {
        // The rate of clients that wait for responses can only be measured.
        let served = || run.load.nodes.iter().map(|node| node.served).sum();
        let rate = self
            .dragged
            .map(|position| STOPS[position])
            .or_else(|| total_rate(&paces(run)))
            .unwrap_or_else(served);
        let position = STOPS.windows(2).take_while(|pair| f64::midpoint(pair[0], pair[1]) < rate).count();
        Slider { position, last_position: STOPS.len() - 1, rate: units::grouped(rate) }
    }

    pub fn drag(&mut self, position: &str) {
        self.dragged = parsed(position);
    }

    pub fn cancel_drag(&mut self) {
        self.dragged = None;
    }

    /// Changes the load at the playhead.
    pub fn release(&mut self, workspace: &mut Workspace, side: Side, position: &str) {
        self.dragged = None;
        let Some(rate) = parsed(position).map(|position| STOPS[position]) else { return };
        let old = paces(&workspace.runs[side]);
        workspace.begin_undo_group();
        for ((client, new), old) in (0..).map(ClientId).zip(with_total_rate(&old, rate)).zip(&old) {
            if new != *old && !workspace.act_in_group(side, Reach::ThisRun, Action::SetPace(client, new)) {
                return;
            }
        }
        workspace.out.announce(texts::load_is(units::grouped(rate)));
    }
}

fn parsed(position: &str) -> Option<usize> {
    position.parse().ok().filter(|position| *position < STOPS.len())
}

fn paces(run: &Run) -> Vec<Pace> {
    run.paces_before(run.session.seek_target() + Span(1))
}

/// Each client keeps its part of the load. Silent clients stay silent, unless all of them are.
pub(crate) fn with_total_rate(paces: &[Pace], rate: f64) -> Vec<Pace> {
    let total = total_rate(paces);
    let weight = |pace: &Pace| match (*pace, total) {
        (Pace::Absent, _) => 0.0,
        (_, Some(0.0)) => 1.0,
        (Pace::Silent, _) => 0.0,
        (Pace::Open { per_second }, Some(_)) => per_second,
        _ => 1.0,
    };
    let sum: f64 = paces.iter().map(weight).sum();
    // Rounding keeps links short.
    let open =
        |weight: f64| Pace::Open { per_second: libm::round(100.0 * rate * weight / sum).max(1.0) / 100.0 };
    paces.iter().map(|pace| if weight(pace) > 0.0 { open(weight(pace)) } else { *pace }).collect()
}

/// Opens or closes the controls and the throughput meter.
pub fn toggle(workspace: &mut Workspace) {
    let is_shown = workspace.shows_load();
    for &side in workspace.runs.sides() {
        workspace.runs[side].load_view.asked = Some(!is_shown);
    }
}

/// Whether the page has the button for [`toggle`]. A pinned setting or a view's own control takes its place.
pub fn can_toggle(workspace: &Workspace) -> bool {
    let run = &workspace.runs[Side::A];
    let is_useful =
        can_change_workload(workspace) && !run.has_shops() && !run.session.scenario().clients.is_empty();
    workspace.page.has_tools()
        && !workspace.shows_slider()
        && !workspace.top().traits().is_timeless
        && (is_useful || workspace.shows_load() || run.is_about_load())
}

pub fn can_change_workload(workspace: &Workspace) -> bool {
    !workspace.runs[Side::A].is_locked(Lock::Workload) && !workspace.page.forbids(Permission::Clients)
}

/// Replays the run with other settings, and keeps the load's controls open. Returns whether the run has changed.
fn replay_with(workspace: &mut Workspace, side: Side, scenario: &Scenario) -> bool {
    let before = workspace.runs[side].session.changes().revision();
    workspace.begin_undo_group();
    workspace.edit_from_start(side, scenario.clone());
    let has_changed = workspace.runs[side].session.changes().revision() != before;
    if has_changed {
        workspace.runs[side].load_view.asked = Some(true);
        workspace.resume_after_gesture();
    }
    has_changed
}
