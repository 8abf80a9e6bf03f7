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

use super::stops;
use crate::compare::source::Source;
use crate::compare::trade;
use crate::design::setup::change::NewValue;
use crate::design::setup::controls::Control;
use crate::explain::work::{Frame, Work};
use crate::map::Map;
use crate::map::health::Trouble;
use crate::map::picture::MapPicture;
use crate::results::status::result::Headline;
use crate::state::page::suffix;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::{Kind, Pinned};
use crate::state::worker::tried::{Job, Requester, Tried};
use crate::state::workspace::trials::{WORKERS_FOR_A_TABLE, link_of};
use crate::state::workspace::{Event, Workspace};

const POINTS: usize = 7;
/// A link's period may end this late.
const LATEST: Span = Span::from_s(3_600);

#[derive(Default)]
pub struct Trend {
    /// `None` until the run has been replayed.
    series: Option<Series>,
}

struct Series {
    pin: Pinned,
    source: Source,
    /// Every point starts from this design, because a smaller cluster would have lost nodes and their faults.
    base: Scenario,
    period: Period,
    /// In ascending order.
    points: Vec<Point>,
    /// The index of the run's own value.
    current: usize,
    has_failed: bool,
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

impl Series {
    fn missing(&self) -> usize {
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

pub(crate) fn start(_: &Workspace) -> Box<dyn Work> {
    Box::<Trend>::default()
}

impl Work for Trend {
    fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        // While it is covered, the playhead may move into another period.
        self.series.take_if(|_| workspace.top() != Kind::Trend);
        if let Event::TrialsFailed(Requester::Trend) | Event::TrialsRetried(Requester::Trend) = event {
            self.series
                .iter_mut()
                .for_each(|series| series.has_failed = matches!(event, Event::TrialsFailed(_)));
        }
    }

    fn tick(&mut self, workspace: &mut Workspace, frame: &mut Frame<'_>) {
        let (run, Some(pin)) = (&workspace.runs[Side::A], workspace.views.pin()) else { return };
        let missing = self.series.as_ref().map(Series::missing);
        self.series.take_if(|series| series.pin != *pin);
        if !frame.is_held && self.series.as_ref().is_none_or(|series| series.source != Source::of(run)) {
            self.series = Series::plan(pin, run, self.series.take(), workspace.clock.rebuilding);
        }
        if let Some(series) = self.series.as_mut().filter(|series| !series.has_failed) {
            series.advance(workspace);
        }
        frame.has_changed = missing != self.series.as_ref().map(Series::missing);
    }

    fn stop(&mut self, workspace: &mut Workspace) {
        workspace.trials.request(Requester::Trend, [], 1, &mut workspace.out);
    }

    fn headline(&self, workspace: &Workspace, _: Headline) -> Headline {
        self.summary(&workspace.runs[Side::A])
    }

    /// A trend is about how often reads are stale, so the clients' cards say that.
    fn draw(&self, _: Side, map: Map<'_>, picture: &mut MapPicture) {
        for mark in picture.clients.iter_mut().filter(|mark| matches!(mark.trouble, Some(Trouble::Stale(_))))
        {
            let fresh = map.run.account.reading.only(&[mark.client]).fresh_reads();
            match fresh
                .map(|fresh| libm::round(1.0 / (1.0 - fresh.value)))
                .filter(|one_in| one_in.is_finite())
            {
                Some(..2.0) => texts::MOSTLY_STALE.clone_into(&mut mark.label),
                Some(one_in) => mark.label = texts::one_in_stale(one_in as u32),
                None => {}
            }
        }
    }
}

impl Series {
    /// After a move of the slider, it keeps the old design and period. A new period needs the replayed run.
    fn plan(pin: &Pinned, run: &Run, old: Option<Self>, is_replaying: bool) -> Option<Self> {
        let ((control, stops, own), source) = (stops::of(pin, run)?, Source::of(run));
        let link = link_of(run.session.scenario().clone()).unwrap_or_default();
        let is_same = |old: &Self| {
            (old.source.revision != source.revision || old.source.steps == source.steps)
                && link_with(&old.base, run, &control, stops[own]) == link
        };
        let (base, period, mut known) = match old.filter(is_same) {
            Some(old) => (old.base, old.period, old.points),
            None if is_replaying => return None,
            None => (run.session.scenario().clone(), Self::period(pin, run), Vec::new()),
        };
        let values = Self::plotted_values(pin, run, stops[own]);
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
        Some(Self { pin: pin.clone(), source, base, period, points, current, has_failed: false })
    }

    /// Evenly chosen stops that don't depend on the run's own value, and that value.
    fn plotted_values(pin: &Pinned, run: &Run, own: f64) -> Vec<f64> {
        let mut values =
            stops::with(pin, run, pin.first.unwrap_or(own)).map(|(_, stops)| stops).unwrap_or_default();
        if values.len() > POINTS + 2 {
            values = (0..POINTS).map(|point| values[point * (values.len() - 1) / (POINTS - 1)]).collect();
        }
        if !values.contains(&own) {
            values.insert(values.partition_point(|value| *value < own), own);
        }
        values
    }

    /// The link's period, or else the one that the table of two designs would have.
    fn period(pin: &Pinned, run: &Run) -> Period {
        let [from, until] = stops::numbers(pin, suffix::OVER)[..] else { return trade::period_of(run) };
        let [from_ns, until_ns] = [from, until].map(|ms| Span::from_ms_f64(ms).min(LATEST).0);
        if from_ns < until_ns { Period { from_ns, until_ns } } else { trade::period_of(run) }
    }
}
