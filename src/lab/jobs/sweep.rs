//! The form for many runs, and their results: one or two knobs with several values, each with several seeds.

use crate::texts;

use netsplit_experiments::knob::{self, Knob};
use netsplit_experiments::sweep::{self, Axis, Plan, Results, Sweep};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::time::Time;

/// The most values of the second knob, because each has a line in the chart.
const LINES: usize = 4;
/// Measured besides the chosen one, so that the chart can switch without new runs.
const ALSO: [&str; 11] = [
    "read.p50_ms",
    "read.p99_ms",
    "write.p50_ms",
    "write.p99_ms",
    "visible_everywhere.p99_ms",
    "stale_reads",
    "availability_by_time",
    "thrown_away_writes",
    "throughput_per_s",
    "messages_per_operation",
    "broken.linearizable",
];

#[derive(Default)]
pub struct Sweeping {
    /// The scenario that the form fits.
    of: Option<Scenario>,
    pub knobs: Vec<Knob>,
    /// Name, title and unit of all measures.
    pub measures: Vec<(String, String, &'static str)>,
    pub knob: String,
    pub values: String,
    /// The second knob, with a line for each value; empty for none.
    pub second: String,
    pub second_values: String,
    pub measure: String,
    pub seeds: String,
    pub seconds: String,
    pub problem: String,
    pub runs: Option<Runs>,
}

pub struct Runs {
    pub sweep: Sweep,
    pub results: Results,
    pub title: String,
    pub busy: u8,
    /// By the page's clock.
    pub began_ms: f64,
    /// The time up to the last report.
    pub took_ms: f64,
}

impl Sweeping {
    /// Fits the form to the current scenario. The script stays, so it happens in every run.
    pub(crate) fn fit(&mut self, session: &Session) {
        if self.of.as_ref() == Some(session.scenario()) {
            return;
        }
        let is_first = self.of.replace(session.scenario().clone()).is_none();
        self.knobs = knob::knobs(session.scenario());
        self.measures = sweep::measures(session.scenario(), Time::ZERO);
        if is_first {
            let seconds = (session.horizon().as_ms() / 1_000.0).clamp(2.0, 20.0);
            self.seconds = libm::ceil(seconds).to_string();
            (self.seeds, self.measure) = ("10".to_owned(), "write.p50_ms".to_owned());
        }
        if self.find(&self.knob).is_none() {
            self.turn(self.knobs.first().map(|knob| knob.id.clone()).unwrap_or_default());
        }
        if self.find(&self.second).is_none() {
            self.turn_too(String::new());
        }
        if !self.measures.iter().any(|(name, ..)| *name == self.measure) {
            self.measure = "availability_by_time".to_owned();
        }
    }

    pub fn find(&self, knob: &str) -> Option<&Knob> {
        self.knobs.iter().find(|known| known.id == knob)
    }

    /// Chooses the first knob, with suggested values.
    pub(crate) fn turn(&mut self, knob: String) {
        self.values = self.find(&knob).map(Knob::suggestion).unwrap_or_default();
        self.knob = knob;
    }

    pub(crate) fn turn_too(&mut self, knob: String) {
        self.second_values = self.find(&knob).map(Knob::suggestion).unwrap_or_default();
        self.second = knob;
    }

    pub fn plan(&self) -> Result<Plan, String> {
        let axis = |id: &str, values: &str| {
            let knob = self.find(id).ok_or(texts::CHOOSE_WHAT_TO_VARY)?;
            Ok::<_, String>(Axis { knob: id.to_owned(), values: knob.read_list(values)? })
        };
        let mut axes = vec![axis(&self.knob, &self.values)?];
        if !self.second.is_empty() {
            axes.push(axis(&self.second, &self.second_values)?);
            if axes[1].values.len() > LINES {
                let second = &self.second;
                return Err(texts::too_many_lines(LINES, second));
            }
        }
        let seeds = self.seeds.trim().parse();
        let seeds = seeds.map_err(|_| texts::not_a_number_of_seeds(&self.seeds))?;
        let seconds = self.seconds.trim().parse::<f64>().ok();
        let seconds = seconds
            .filter(|seconds| *seconds > 0.0 && *seconds <= 86_400.0)
            .ok_or_else(|| texts::not_seconds(&self.seconds))?;
        let has = |name: &str| name != self.measure && self.measures.iter().any(|(known, ..)| known == name);
        let also = ALSO.into_iter().filter(|name| has(name)).map(str::to_owned);
        let measures = std::iter::once(self.measure.clone()).chain(also).collect();
        Ok(Plan { axes, seeds, until_ns: (seconds * 1e9) as u64, measures })
    }
}
