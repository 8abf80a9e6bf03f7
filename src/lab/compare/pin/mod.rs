//! Pins one numeric setting of the design below the map, as a slider that links, embeds and slides carry.
//!
//! `setting` finds the setting, and `stops` chooses the slider's values. Its [`trend`] is a view.

mod setting;
mod stops;
#[cfg(test)]
mod tests;
mod texts;
pub mod trend;

use crate::design::setup::change::NewValue;
use crate::design::setup::controls::{Control, Field};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::suffix::Suffix;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::{Kind, Pinned, View};
use crate::state::workspace::Workspace;
use crate::units;

#[derive(Default)]
pub struct Pin {
    /// The edit revision at which the pinned setting was last found.
    checked: Option<u64>,
    /// The slider's position while it is being dragged.
    dragged: Option<usize>,
    /// The setting that has the button in Settings.
    candidate: Option<String>,
}

#[derive(Clone, PartialEq, Eq)]
pub struct Slider {
    pub title: String,
    pub help: String,
    pub position: usize,
    pub last_position: usize,
    pub value: String,
    pub unit: &'static str,
}

pub fn unpin(workspace: &mut Workspace) {
    workspace.unpin();
    workspace.out.push(Effect::Show("stage"));
}

/// The views that the switches below the column lead to. Empty without the slider.
pub fn switches(workspace: &Workspace) -> Vec<Kind> {
    let mut kinds = vec![Kind::Trend, Kind::Meters, Kind::Table];
    kinds.retain(|kind| workspace.shows_slider() && (*kind != Kind::Table || workspace.views.has(*kind)));
    kinds
}

pub fn switch_to(workspace: &mut Workspace, kind: Kind) {
    let view = match kind {
        Kind::Trend => Some(View::Trend),
        Kind::Meters => Some(View::Meters),
        _ => workspace.views.get(kind).cloned(),
    };
    view.into_iter().for_each(|view| workspace.open_view(view));
}

/// The slider's control, its values, and the position of the run's own value. `None` unless it is shown.
fn shown_stops(workspace: &Workspace) -> Option<(Control, Vec<f64>, usize)> {
    stops::of(workspace.views.pin().filter(|_| workspace.shows_slider())?, &workspace.runs[Side::A])
}

impl Pin {
    /// Call it when a control of Settings has been changed or focused.
    pub fn touch(&mut self, run: &Run, name: &str) {
        if setting::find(run, name).is_some() {
            self.candidate = Some(name.to_owned());
        }
    }

    /// Whether this control of Settings has the button that pins it.
    pub fn is_offered(&self, workspace: &Workspace, name: &str) -> bool {
        let is_shown = workspace.shows_slider() && workspace.views.pin().is_some_and(|pin| pin.name == name);
        self.candidate.as_deref() == Some(name) && !is_shown && workspace.can_show(Kind::Trend)
    }

    /// Pins the setting that has the button, opens its trend, and closes Settings.
    pub fn pin(&mut self, workspace: &mut Workspace) {
        let Some(name) = std::mem::take(self).candidate else { return };
        workspace.unpin();
        workspace.views.set_pin(Pinned { name, options: Suffix::default(), first: None });
        workspace.open_view(View::Trend);
        self.check(workspace);
        workspace.page.panel = None;
        workspace.out.push(Effect::Show("pinned"));
    }

    /// Unpins a setting that the run doesn't have, or no longer has. Only a link's pin gets a notice, because otherwise the user
    /// has just removed the setting.
    pub(crate) fn check(&mut self, workspace: &mut Workspace) {
        let (Some(pin), run) = (workspace.views.pin(), &workspace.runs[Side::A]) else { return };
        let revision = Some(run.session.changes().revision());
        if std::mem::replace(&mut self.checked, revision) == revision && pin.first.is_some() {
            return;
        }
        match (setting::find(run, &pin.name).map(|control| control.field), pin.first) {
            (Some(Field::Number { .. }), Some(_)) => {}
            (Some(Field::Number { value, .. }), None) => {
                workspace.views.set_pin(Pinned { first: Some(value), ..pin.clone() });
            }
            (_, Some(_)) => workspace.unpin(),
            (_, None) => {
                workspace.unpin();
                workspace.out.notify(Tone::Plain, texts::CANT_PIN);
            }
        }
    }

    pub fn slider(&self, workspace: &Workspace) -> Option<Slider> {
        let (Control { title, help, field, .. }, stops, own) = shown_stops(workspace)?;
        let Field::Number { unit, .. } = field else { return None };
        let position = self.dragged.filter(|position| *position < stops.len()).unwrap_or(own);
        let (value, unit) = match stops[position] {
            ms if unit == "ms" && ms >= 1_000.0 => (ms / 1_000.0, "s"),
            // The unit of a zero may be a word such as “never”, which doesn't fit the value under the user's finger.
            value if stops[own] == 0.0 && value != 0.0 && unit.len() > "ms".len() => (value, ""),
            value => (value, unit),
        };
        let (value, last_position) = (units::tick(value), stops.len() - 1);
        Some(Slider { title, help, position, last_position, value, unit })
    }

    /// Any text that isn't a position ends the drag.
    pub fn drag(&mut self, position: &str) {
        self.dragged = position.parse().ok();
    }

    /// Ends the drag. Returns the value at this position, unless the run has that value already.
    pub(crate) fn release(&mut self, workspace: &Workspace, position: &str) -> Option<NewValue> {
        self.dragged = None;
        let (control, stops, own) = shown_stops(workspace)?;
        let value = *stops.get(position.parse::<usize>().ok().filter(|position| *position != own)?)?;
        NewValue::of(workspace.runs[Side::A].session.scenario(), &control, value)
    }
}
