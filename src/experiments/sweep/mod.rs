//! A sweep: the same scenario with one or two knobs at several values, each with several seeds.
//!
//! Every combination of values is a **cell**; a cell with one seed is a **job**, and jobs are independent. They are
//! numbered seed by seed, so that after the first round every cell has something to show and every further one only
//! makes the intervals narrower. All cells of one round have the same seed: they meet the same network and the same
//! faults, so that what differs between them is the knob.

use netsplit_checkers::Verdict;
use netsplit_scenario::model::Scenario;
use netsplit_scenario::problem::did_you_mean_any;
use netsplit_scenario::{Session, build};
use netsplit_sim::cluster::Progress;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::statistics::Summary;
use crate::sweep_parameter::{self, Knob};
use crate::{texts, theory};

/// The most values of one knob.
pub const VALUES: usize = 64;
/// The most seeds of a cell.
pub const SEEDS: u16 = 1_000;
/// The most jobs of a sweep.
pub const JOBS: usize = 20_000;
/// The most measures.
pub const MEASURES: usize = 12;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Axis {
    pub knob: String,
    pub values: Vec<f64>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    pub axes: Vec<Axis>,
    /// For each cell.
    pub seeds: u16,
    /// How long each run is, in nanoseconds of its own time.
    pub until_ns: u64,
    /// What is measured: names of metrics, or `broken.` and the name of a checker.
    pub measures: Vec<String>,
}

/// A plan that was checked against a scenario.
#[derive(Clone, Debug)]
pub struct Sweep {
    scenario: Scenario,
    plan: Plan,
    knobs: Vec<Knob>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// By measure.
    pub values: Vec<Option<f64>>,
    /// The name of the checker that found acknowledged writes lost, or else a promise broken that the settings make.
    pub broke: Option<String>,
    /// Whether the run skipped a step of its script, for example because there was no leader to crash.
    pub skipped: bool,
}

pub struct Run {
    session: Session,
    until: Time,
}

impl Sweep {
    pub fn new(scenario: Scenario, plan: Plan) -> Result<Self, String> {
        let all = sweep_parameter::knobs(&scenario);
        if !(1..=2).contains(&plan.axes.len()) {
            return Err(texts::ONE_OR_TWO_PARAMETERS.to_owned());
        }
        let mut knobs = Vec::new();
        for axis in &plan.axes {
            let knob = sweep_parameter::find(&all, &axis.knob)?;
            if axis.values.is_empty() || axis.values.len() > VALUES {
                return Err(texts::count_of_values(&axis.knob, VALUES, axis.values.len()));
            }
            for value in &axis.values {
                knob.read(&value.to_string())?;
            }
            knobs.push(knob.clone());
        }
        if let [first, second] = plan.axes.as_slice()
            && first.knob == second.knob
        {
            return Err(texts::SAME_PARAMETER_TWICE.to_owned());
        }
        if !(1..=SEEDS).contains(&plan.seeds) {
            return Err(texts::count_of_seeds(SEEDS, plan.seeds));
        }
        if !(1..=MEASURES).contains(&plan.measures.len()) {
            return Err(texts::count_of_measures(MEASURES, plan.measures.len()));
        }
        if plan.until_ns == 0 || plan.until_ns > netsplit_scenario::model::limits::TIME.0 {
            return Err(texts::LENGTH_OF_RUN.to_owned());
        }
        let sweep = Self { scenario, plan, knobs };
        if sweep.jobs() > JOBS {
            return Err(texts::too_many_runs(sweep.jobs(), JOBS));
        }
        for cell in 0..sweep.cells() {
            if let Err(problems) = build(&sweep.scenario_of(cell)) {
                let first = problems.first().map(ToString::to_string).unwrap_or_default();
                return Err(texts::with_values(sweep.words(cell), first));
            }
        }
        sweep.check_measures()?;
        Ok(sweep)
    }

    /// Accepts a metric that the scenario or any cell has, because a parameter can add a node or turn on a cache.
    fn check_measures(&self) -> Result<(), String> {
        let names = |scenario: &Scenario| measures(scenario).into_iter().map(|(name, ..)| name);
        let (mut known, mut cells): (Vec<String>, _) =
            (names(&self.scenario).collect(), (0..self.cells()).rev());
        for given in &self.plan.measures {
            let name = checker_of(given).map_or_else(|| given.clone(), |checker| format!("broken.{checker}"));
            while !known.contains(&name) {
                let Some(cell) = cells.next() else {
                    let hint = did_you_mean_any(&name, known.iter().map(String::as_str));
                    return Err(texts::no_such_metric(given, hint));
                };
                let new: Vec<String> =
                    names(&self.scenario_of(cell)).filter(|new| !known.contains(new)).collect();
                known.extend(new);
            }
        }
        Ok(())
    }

    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    pub fn knobs(&self) -> &[Knob] {
        &self.knobs
    }

    pub fn cells(&self) -> usize {
        self.plan.axes.iter().map(|axis| axis.values.len()).product()
    }

    pub fn jobs(&self) -> usize {
        self.cells() * usize::from(self.plan.seeds)
    }

    pub fn cell_of(&self, job: usize) -> usize {
        job % self.cells()
    }

    /// The values of the knobs in a cell; the last axis changes fastest.
    pub fn values(&self, cell: usize) -> Vec<f64> {
        let mut rest = cell;
        let mut values: Vec<f64> = Vec::new();
        for axis in self.plan.axes.iter().rev() {
            values.insert(0, axis.values[rest % axis.values.len()]);
            rest /= axis.values.len();
        }
        values
    }

    /// A cell in words, such as `acks 2, base_ms 10`.
    pub fn words(&self, cell: usize) -> String {
        let values = self.values(cell);
        let one = |(knob, value): (&Knob, &f64)| format!("{} {}", knob.id, knob.value_text(*value));
        let words: Vec<String> = self.knobs.iter().zip(&values).map(one).collect();
        words.join(", ")
    }

    /// The scenario of a cell, with the seed of the base.
    pub fn scenario_of(&self, cell: usize) -> Scenario {
        let mut scenario = self.scenario.clone();
        for (axis, value) in self.plan.axes.iter().zip(self.values(cell)) {
            // The knob is there: `new` has looked. Turning another one first may take it away, and then there is nothing to turn.
            let _ = sweep_parameter::turn(&mut scenario, &axis.knob, value);
        }
        scenario
    }

    /// The scenario of a job: the cell's, with the base's seed plus the number of the round.
    pub fn scenario_of_job(&self, job: usize) -> Scenario {
        let mut scenario = self.scenario_of(self.cell_of(job));
        let round = (job / self.cells()) as u64;
        scenario.seed = scenario.seed.wrapping_add(round) & netsplit_scenario::model::limits::WHOLE;
        scenario
    }

    pub fn begin(&self, job: usize) -> Option<Run> {
        let session = Session::new(self.scenario_of_job(job)).ok()?;
        Some(Run { session, until: Time(self.plan.until_ns) })
    }

    /// What the formula says for a measure in a cell, where there is one.
    pub fn theory(&self, cell: usize, measure: usize) -> Option<theory::Prediction> {
        theory::predict(&self.scenario_of(cell), &self.plan.measures[measure])
    }
}

impl Run {
    /// Plays on for at most `budget` events. Returns the outcome once the run is over.
    pub fn advance(&mut self, plan: &Plan, budget: u64) -> Option<Outcome> {
        if self.session.advance(self.until, budget) == Progress::OutOfBudget {
            return None;
        }
        let values = plan.measures.iter().map(|measure| self.measure(measure)).collect();
        let skipped = self.session.skipped_steps().next().is_some();
        Some(Outcome { values, broke: self.broke().map(str::to_owned), skipped })
    }

    fn broke(&mut self) -> Option<&'static str> {
        let (terms, lost) = (self.session.guarantee_status(), Promise::NoLostWrites.checker());
        let broken =
            self.session.check_results().iter().filter(|(_, verdict)| matches!(verdict, Verdict::Broken(_)));
        let broken: Vec<&str> = broken.map(|(name, _)| *name).collect();
        let is_lost = broken.iter().find(|name| **name == lost);
        is_lost.or_else(|| broken.iter().find(|name| terms(name).0)).copied()
    }

    fn measure(&mut self, name: &str) -> Option<f64> {
        let Some(checker) = checker_of(name) else {
            return self.session.metrics().value(name);
        };
        let verdict = self.session.check_results().iter().find(|(name, _)| *name == checker);
        match verdict {
            Some((_, Verdict::Holds)) => Some(0.0),
            Some((_, Verdict::Broken(_))) => Some(1.0),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Results {
    /// By job.
    outcomes: Vec<Option<Outcome>>,
    cells: usize,
    done: usize,
}

impl Results {
    pub fn new(sweep: &Sweep) -> Self {
        Self { outcomes: vec![None; sweep.jobs()], cells: sweep.cells(), done: 0 }
    }

    /// Takes in what came of a job. Jobs may come in any order; one that comes twice counts once.
    pub fn add(&mut self, job: usize, outcome: Outcome) {
        if let Some(place @ None) = self.outcomes.get_mut(job) {
            *place = Some(outcome);
            self.done += 1;
        }
    }

    pub fn done(&self) -> usize {
        self.done
    }

    /// What the seeds of a cell measured so far; the same whatever order the jobs came in.
    pub fn summary(&self, cell: usize, measure: usize) -> Option<Summary> {
        Summary::of(&self.of_cell(cell, measure))
    }

    /// The first job of a cell that lost a write or broke a promise, and the name of the checker that says so.
    pub fn broke(&self, cell: usize) -> Option<(usize, &str)> {
        let jobs = self.outcomes.iter().enumerate().skip(cell).step_by(self.cells.max(1));
        jobs.filter_map(|(job, outcome)| Some((job, outcome.as_ref()?.broke.as_deref()?))).next()
    }

    /// The jobs of a cell that skipped a step of the script.
    pub fn skipped(&self, cell: usize) -> Vec<usize> {
        let jobs = self.outcomes.iter().enumerate().skip(cell).step_by(self.cells.max(1));
        jobs.filter_map(|(job, outcome)| outcome.as_ref()?.skipped.then_some(job)).collect()
    }

    fn of_cell(&self, cell: usize, measure: usize) -> Vec<f64> {
        let jobs = self.outcomes.iter().skip(cell).step_by(self.cells.max(1)).flatten();
        jobs.filter_map(|outcome| outcome.values.get(measure).copied().flatten()).collect()
    }

    /// The table as text with commas: a row for each cell and measure, with the interval and the formula's value.
    pub fn csv(&self, sweep: &Sweep) -> String {
        let mut text: String = sweep.knobs.iter().map(|knob| format!("{},", knob.id)).collect();
        text.push_str("measure,seeds,mean,low_95,high_95,least,most,formula\n");
        for cell in 0..self.cells {
            let values: Vec<f64> = sweep.values(cell);
            let knobs: String = sweep
                .knobs
                .iter()
                .zip(&values)
                .map(|(knob, value)| format!("{},", knob.value_text(*value)))
                .collect();
            for (index, measure) in sweep.plan.measures.iter().enumerate() {
                let theory = sweep.theory(cell, index).map(|prediction| prediction.value.to_string());
                let theory = theory.unwrap_or_default();
                let row = match self.summary(cell, index) {
                    None => "0,,,,,".to_owned(),
                    Some(summary) => {
                        let ends = match summary.half_width {
                            None => ",".to_owned(),
                            Some(_) => format!("{},{}", summary.interval().0, summary.interval().1),
                        };
                        format!(
                            "{},{},{ends},{},{}",
                            summary.count, summary.mean, summary.least, summary.most
                        )
                    }
                };
                text.push_str(&format!("{knobs}{measure},{row},{theory}\n"));
            }
        }
        text
    }
}

/// The name, title and unit of every metric that a sweep of this scenario can measure. It runs nothing.
pub fn measures(scenario: &Scenario) -> Vec<(String, String, &'static str)> {
    let Ok(session) = Session::new(scenario.clone()) else { return Vec::new() };
    let metrics =
        session.possible_metrics().into_iter().map(|metric| (metric.name, metric.title, metric.unit));
    let violations = session
        .checkers()
        .into_iter()
        .map(|checker| (format!("broken.{}", checker.name), texts::violation_rate(checker.title), "share"));
    metrics.chain(violations).collect()
}

/// The checker whose violations a metric counts. `violated.` is an alias of `broken.`.
fn checker_of(metric: &str) -> Option<&str> {
    metric.strip_prefix("broken.").or_else(|| metric.strip_prefix("violated."))
}

#[cfg(test)]
mod tests;
