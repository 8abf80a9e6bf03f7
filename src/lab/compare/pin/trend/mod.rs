//! The trend of the pinned setting: a trial for each of about seven values. `plotted` has the quantities that it can show, and
//! the [`view`] draws and words them.

mod plotted;
#[cfg(test)]
mod tests;
mod texts;
pub mod view;

use netsplit_experiments::trial::{Measure, Period, Plan};
use netsplit_scenario::Scenario;
use netsplit_sim::time::Span;

use super::Pin;
use crate::compare::source::Source;
use crate::compare::trade;
use crate::design::setup::change::NewValue;
use crate::design::setup::controls::Control;
use crate::state::page::suffix;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::worker::tried::{Job, Requester, Tried};
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::{WORKERS_FOR_A_TABLE, link_of};

const POINTS: usize = 7;
/// A link's period may end this late.
const LATEST: Span = Span::from_s(3_600);

pub(super) struct Trend {
    source: Source,
    /// Every point starts from this design, because a smaller cluster would have lost nodes and their faults.
    base: Scenario,
    period: Period,
    /// In ascending order.
    points: Vec<Point>,
    /// The index of the run's own value.
    current: usize,
    pub(super) has_failed: bool,
}

struct Point {
    value: f64,
    job: Job,
    /// `None` until its trial has ended, and then `None` inside if that has failed.
    outcome: Option<Option<Tried>>,
}

impl Point {
    fn tried(&self) -> Option<&Tried> {
        self.outcome.as_ref()?.as_ref()
    }
}

impl Trend {
    pub(super) fn missing(&self) -> usize {
        self.points.iter().filter(|point| point.outcome.is_none()).count()
    }

    /// The run's own value comes first, and then the ends, which decide the plots.
    fn advance(&mut self, workspace: &mut Workspace) {
        for point in self.points.iter_mut().filter(|point| point.outcome.is_none()) {
            point.outcome = workspace.trials.find(&point.job).map(|result| result.clone().ok());
        }
        let last = self.points.len() - 1;
        let order = [self.current, 0, last].into_iter().chain(1..last).map(|index| &self.points[index]);
        let jobs = order.filter(|point| point.outcome.is_none()).map(|point| &point.job);
        workspace.trials.request(Requester::Trend, jobs, WORKERS_FOR_A_TABLE, &mut workspace.out);
    }
}

/// The link of a design with another value. It is empty if there is none, and its trial then fails.
fn link_with(base: &Scenario, run: &Run, control: &Control, value: f64) -> String {
    let design = NewValue::of(base, control, value).map(|new| new.in_mode(base, run.chosen_mode));
    design.and_then(|design| link_of(design).ok()).unwrap_or_default()
}

impl Pin {
    /// While `is_held`, the playhead may be anywhere.
    pub(crate) fn tick_trend(&mut self, workspace: &mut Workspace, is_held: bool) {
        if !self.shows_trend(workspace) {
            if self.trend.take().is_some() {
                workspace.trials.request(Requester::Trend, [], 1, &mut workspace.out);
            }
            return;
        }
        let run = &workspace.runs[Side::A];
        let is_outdated = self.trend.as_ref().is_none_or(|trend| trend.source != Source::of(run));
        if is_outdated && !is_held {
            let old = self.trend.take();
            self.trend = self.plan(run, old.map(|trend| *trend), workspace.clock.rebuilding).map(Box::new);
        }
        if let Some(trend) = self.trend.as_mut().filter(|trend| !trend.has_failed) {
            trend.advance(workspace);
        }
    }

    /// After a move of the slider, it keeps the old trend's design and period. A new period needs the replayed run.
    fn plan(&self, run: &Run, old: Option<Trend>, is_replaying: bool) -> Option<Trend> {
        let ((control, stops, own), source) = (self.stops(run)?, Source::of(run));
        let link = link_of(run.session.scenario().clone()).unwrap_or_default();
        let is_same = |old: &Trend| {
            (old.source.revision != source.revision || old.source.steps == source.steps)
                && link_with(&old.base, run, &control, stops[own]) == link
        };
        let (base, period, mut known) = match old.filter(is_same) {
            Some(old) => (old.base, old.period, old.points),
            None if is_replaying => return None,
            None => (run.session.scenario().clone(), self.period(run), Vec::new()),
        };
        let values = self.plotted_values(run, stops[own]);
        let plan = Plan { period, measure: Measure::Totals { in_steps: false } };
        let point = |&value: &f64| match known.iter().position(|point| point.value == value) {
            Some(index) => known.swap_remove(index),
            None => Point {
                value,
                job: Job::new(link_with(&base, run, &control, value), plan.clone()),
                outcome: None,
            },
        };
        let (points, current) =
            (values.iter().map(point).collect(), values.partition_point(|value| *value < stops[own]));
        Some(Trend { source, base, period, points, current, has_failed: false })
    }

    /// Evenly chosen stops that don't depend on the run's own value, and that value.
    fn plotted_values(&self, run: &Run, own: f64) -> Vec<f64> {
        let mut values = self.stops_with(run, self.first).map(|(_, stops)| stops).unwrap_or_default();
        if values.len() > POINTS + 2 {
            values = (0..POINTS).map(|point| values[point * (values.len() - 1) / (POINTS - 1)]).collect();
        }
        if !values.contains(&own) {
            values.insert(values.partition_point(|value| *value < own), own);
        }
        values
    }

    /// The link's period, or else the one that the table of two designs would have.
    fn period(&self, run: &Run) -> Period {
        let [from, until] = self.numbers(suffix::OVER)[..] else { return trade::period_of(run) };
        let [from_ns, until_ns] = [from, until].map(|ms| Span::from_ms_f64(ms).min(LATEST).0);
        if from_ns < until_ns { Period { from_ns, until_ns } } else { trade::period_of(run) }
    }
}
