//! Pins one numeric setting of the design below the map, as a slider that links, embeds and slides carry.
//!
//! `setting` finds the setting, and `stops` chooses the slider's values. The column shows its [`trend`]. The first
//! download only remembers the name.

mod setting;
mod stops;
#[cfg(test)]
mod tests;
mod texts;
pub mod trend;

use netsplit_sim::collections::sorting::InOrder;

use crate::compare::trade::can_compare;
use crate::design::setup::change::NewValue;
use crate::design::setup::controls::{Control, Field};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

#[derive(Default)]
pub struct Pin {
    /// The name of the pinned setting's control.
    name: Option<String>,
    /// The edit revision at which the setting was last found. `None` until a link's pin has been checked.
    checked: Option<u64>,
    /// The value when it was pinned. It stays on the slider, so that the user can return to it.
    first: f64,
    /// The slider's position while it is being dragged.
    dragged: Option<usize>,
    /// The setting that has the button in Settings.
    candidate: Option<String>,
    /// The link's own stops, plots and period.
    options: Suffix,
    column: Column,
    trend: Option<Box<trend::Trend>>,
}

/// The content of the result column while a setting is pinned.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Column {
    #[default]
    Trend,
    Meters,
    /// The table of two designs, or the meters if there is none.
    Table,
}

const COLUMNS: [(Column, &str); 3] =
    [(Column::Trend, "trend"), (Column::Meters, "meters"), (Column::Table, "table")];
/// The most values of a link's own stops.
const MOST_STOPS: usize = 9;

/// A link that doesn't name a column opens on its table, if it has one.
fn usual_column(view: &Suffix) -> Column {
    if view.get(suffix::BEFORE).is_some() { Column::Table } else { Column::Trend }
}

pub struct Slider {
    pub title: String,
    pub help: String,
    pub position: usize,
    pub last_position: usize,
    pub value: String,
    pub unit: &'static str,
}

impl Pin {
    pub(crate) fn open_link(&mut self, view: &Suffix) {
        let named = COLUMNS.into_iter().find(|(_, name)| view.get(suffix::COLUMN) == Some(name));
        *self = Self {
            name: view.get(suffix::PIN).map(str::to_owned),
            options: view.only(&[suffix::STOPS, suffix::PLOTS, suffix::OVER]),
            column: named.map_or(usual_column(view), |(column, _)| column),
            ..Self::default()
        };
    }

    pub(crate) fn add_to_link(&self, view: &mut Suffix) {
        if let Some(name) = &self.name {
            if self.column != usual_column(view) {
                view.add(suffix::COLUMN, &COLUMNS[self.column as usize].1);
            }
            view.add(suffix::PIN, name);
            self.options.0.split_terminator('&').for_each(|part| view.add_flag(part));
        }
    }

    pub fn column(&self) -> Column {
        self.column
    }

    pub fn show(&mut self, column: Column) {
        self.column = column;
    }

    pub(crate) fn shows_trend(&self, workspace: &Workspace) -> bool {
        self.column == Column::Trend && self.is_shown(workspace)
    }

    /// The page has to draw its panels again when this changes.
    pub(crate) fn look(&self) -> Option<usize> {
        self.trend.as_ref().map(|trend| trend.missing())
    }

    pub(crate) fn set_failed(&mut self, has_failed: bool) {
        self.trend.iter_mut().for_each(|trend| trend.has_failed = has_failed);
    }

    /// The numbers in one of the link's options.
    fn numbers(&self, name: &str) -> Vec<f64> {
        let all = self.options.get(name).unwrap_or_default().split(',').filter_map(|part| part.parse().ok());
        all.filter(|number: &f64| number.is_finite() && *number >= 0.0).take(MOST_STOPS).collect()
    }

    /// A watched key, or a slide that still hides its result, hides the slider without unpinning it.
    pub fn is_shown(&self, workspace: &Workspace) -> bool {
        self.checked.is_some() && can_compare(workspace)
    }

    /// Call it when a control of Settings has been changed or focused.
    pub fn touch(&mut self, run: &Run, name: &str) {
        if setting::find(run, name).is_some() {
            self.candidate = Some(name.to_owned());
        }
    }

    /// Whether this control of Settings has the button that pins it.
    pub fn is_offered(&self, workspace: &Workspace, name: &str) -> bool {
        self.candidate.as_deref() == Some(name) && self.name != self.candidate && can_compare(workspace)
    }

    /// Pins the setting that has the button, and closes Settings.
    pub fn pin(&mut self, workspace: &mut Workspace) {
        *self = Self { name: self.candidate.take(), ..Self::default() };
        self.check(workspace);
        workspace.page.panel = None;
        workspace.out.push(Effect::Show("pinned"));
    }

    pub fn unpin(&mut self, workspace: &mut Workspace) {
        *self = Self::default();
        workspace.out.push(Effect::Show("stage"));
    }

    /// Unpins a setting that the run doesn't have, or no longer has. Only a link's pin gets a notice, because otherwise the user
    /// has just removed the setting.
    pub(crate) fn check(&mut self, workspace: &mut Workspace) {
        let (Some(name), run) = (&self.name, &workspace.runs[Side::A]) else { return };
        let revision = Some(run.session.changes().revision());
        let is_allowed = !workspace.runs.is_comparing() && workspace.page.assignment().is_none();
        if is_allowed && self.checked == revision {
            return;
        }
        if let Some(Field::Number { value, .. }) =
            setting::find(run, name).filter(|_| is_allowed).map(|control| control.field)
        {
            if std::mem::replace(&mut self.checked, revision).is_none() {
                self.first = value;
            }
        } else if std::mem::take(self).checked.is_none() {
            workspace.out.notify(Tone::Plain, texts::CANT_PIN);
        }
    }

    /// The pinned control, its slider's values, and the position of its own value.
    fn stops(&self, run: &Run) -> Option<(Control, Vec<f64>, usize)> {
        let Field::Number { value, .. } = setting::find(run, self.name.as_ref()?)?.field else { return None };
        let (control, stops) = self.stops_with(run, value)?;
        let position = stops.partition_point(|stop| *stop < value);
        Some((control, stops, position))
    }

    /// The pinned control, and its slider's values with one more.
    fn stops_with(&self, run: &Run, value: f64) -> Option<(Control, Vec<f64>)> {
        let control = setting::find(run, self.name.as_ref()?)?;
        let Field::Number { least, most, step, reach, .. } = control.field else { return None };
        let [first, value] = [self.first, value].map(|one| one.max(least).min(most));
        let mut stops = self.numbers(suffix::STOPS);
        stops.retain(|stop| (least..=most).contains(stop));
        if stops.len() < 2 {
            return Some((control, stops::between(least, reach.max(first), step, [first, value])));
        }
        stops.push(value);
        stops.put_in_order_by(f64::total_cmp);
        stops.dedup();
        Some((control, stops))
    }

    pub fn slider(&self, workspace: &Workspace) -> Option<Slider> {
        let (Control { title, help, field, .. }, stops, own) =
            self.stops(&workspace.runs[Side::A]).filter(|_| self.is_shown(workspace))?;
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
        let (control, stops, own) =
            self.stops(&workspace.runs[Side::A]).filter(|_| self.is_shown(workspace))?;
        let value = *stops.get(position.parse::<usize>().ok().filter(|position| *position != own)?)?;
        NewValue::of(workspace.runs[Side::A].session.scenario(), &control, value)
    }
}
