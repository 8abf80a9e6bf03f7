//! A parameter sweep runs a scenario with several values of one or two parameters, and with several seeds for
//! each value.
//!
//! Each combination of values is a **cell**, and one [`trial`] of a cell with one seed is a **job**. Jobs are
//! independent. They are numbered in rounds, one round for each seed, so every cell has a result after the
//! first round, and later rounds narrow the confidence intervals. All cells in a round use the same seed, so
//! they get the same random streams and differ only in the parameters.

use netsplit_scenario::model::Scenario;
use netsplit_scenario::problem::did_you_mean_any;
use netsplit_scenario::{Session, build};
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::statistics::Summary;
use crate::sweep_parameter::{self, SweepParameter};
use crate::trial::{self, Failure, Measure, NamedMetrics, Period, checker_of};
use crate::{texts, theory};

/// The maximum number of values of one parameter.
pub const VALUES: usize = 64;
/// The maximum number of seeds for each cell.
pub const SEEDS: u16 = 1_000;
/// The maximum number of jobs in a sweep.
pub const JOBS: usize = 20_000;
/// The maximum number of metrics in a sweep.
pub const MEASURES: usize = 12;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Axis {
    pub knob: String,
    pub values: Vec<f64>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    pub axes: Vec<Axis>,
    /// The number of seeds for each cell.
    pub seeds: u16,
    /// The length of each run, in nanoseconds of simulated time.
    pub until_ns: u64,
    /// The names of the metrics to collect. `broken.` followed by a checker's name gives that checker's
    /// violation rate.
    pub measures: Vec<String>,
}

/// A plan that was checked against a scenario.
#[derive(Clone, Debug)]
pub struct Sweep {
    scenario: Scenario,
    plan: Plan,
    parameters: Vec<SweepParameter>,
}

/// How a job's scenario differs from the sweep's.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Variant {
    /// It is added to the seed.
    pub round: u64,
    /// By the parameters' ids.
    pub values: Vec<(String, f64)>,
}

impl Variant {
    pub fn of(&self, mut scenario: Scenario) -> Scenario {
        let values: Vec<_> = self.values.iter().map(|(id, value)| (id.as_str(), *value)).collect();
        // Setting one parameter may remove the other, and then there is nothing to set.
        let _ = sweep_parameter::set_values(&mut scenario, &values);
        scenario.seed = scenario.seed.wrapping_add(self.round) & netsplit_scenario::model::limits::WHOLE;
        scenario
    }
}

impl Sweep {
    pub fn new(scenario: Scenario, plan: Plan) -> Result<Self, String> {
        let all = sweep_parameter::parameters_of(&scenario);
        if !(1..=2).contains(&plan.axes.len()) {
            return Err(texts::ONE_OR_TWO_PARAMETERS.to_owned());
        }
        let mut parameters = Vec::new();
        for axis in &plan.axes {
            let parameter = sweep_parameter::find(&all, &axis.knob)?;
            if axis.values.is_empty() || axis.values.len() > VALUES {
                return Err(texts::count_of_values(&axis.knob, VALUES, axis.values.len()));
            }
            for value in &axis.values {
                parameter.read(&value.to_string())?;
            }
            parameters.push(parameter.clone());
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
        let sweep = Self { scenario, plan, parameters };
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

    /// How many steps of the script come after the end of the runs.
    pub fn unplayed_steps(&self) -> usize {
        self.scenario.steps_after(Time(self.plan.until_ns)).len()
    }

    pub fn parameters(&self) -> &[SweepParameter] {
        &self.parameters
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

    /// The values of the parameters in a cell. The last axis changes fastest.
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
        let one = |(parameter, value): (&SweepParameter, &f64)| {
            format!("{} {}", parameter.id, parameter.value_text(*value))
        };
        let words: Vec<String> = self.parameters.iter().zip(&values).map(one).collect();
        words.join(", ")
    }

    /// The scenario of a cell, with the original scenario's seed.
    pub fn scenario_of(&self, cell: usize) -> Scenario {
        self.scenario_of_job(cell)
    }

    pub fn scenario_of_job(&self, job: usize) -> Scenario {
        self.variant(job).of(self.scenario.clone())
    }

    pub fn variant(&self, job: usize) -> Variant {
        let ids = self.plan.axes.iter().map(|axis| axis.knob.clone());
        Variant {
            round: (job / self.cells()) as u64,
            values: ids.zip(self.values(self.cell_of(job))).collect(),
        }
    }

    /// The plan of every job's trial.
    pub fn trial(&self) -> trial::Plan {
        let period = Period { from_ns: 0, until_ns: self.plan.until_ns };
        trial::Plan { period, measure: Measure::Named(self.plan.measures.clone()) }
    }

    /// Plays a job on this thread.
    pub fn play(&self, job: usize) -> Result<NamedMetrics, Failure> {
        trial::play(self.scenario_of_job(job), &self.trial()).map(|outcome| outcome.named)
    }

    /// The theoretical prediction for a metric in a cell, if a formula applies.
    pub fn theory(&self, cell: usize, measure: usize) -> Option<theory::Prediction> {
        theory::predict(&self.scenario_of(cell), &self.plan.measures[measure])
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Results {
    /// The outcome of each job that has finished.
    outcomes: Vec<Option<NamedMetrics>>,
    cells: usize,
    done: usize,
}

impl Results {
    pub fn new(sweep: &Sweep) -> Self {
        Self { outcomes: vec![None; sweep.jobs()], cells: sweep.cells(), done: 0 }
    }

    /// Records a job's outcome. Jobs may finish in any order, and a duplicate is ignored.
    pub fn add(&mut self, job: usize, outcome: NamedMetrics) {
        if let Some(place @ None) = self.outcomes.get_mut(job) {
            *place = Some(outcome);
            self.done += 1;
        }
    }

    pub fn has_stopped_runs(&self) -> bool {
        self.outcomes.iter().flatten().any(|outcome| outcome.stopped.is_some())
    }

    /// A warning about the runs of a cell that its means leave out because they stopped early, if there are any.
    pub fn stop_warning(&self, sweep: &Sweep, cell: usize) -> Option<String> {
        let jobs = self.outcomes.iter().enumerate().skip(cell).step_by(self.cells.max(1));
        let mut stopped = jobs.filter_map(|(job, outcome)| Some((job, outcome.as_ref()?.stopped.as_ref()?)));
        let (job, reason) = stopped.next()?;
        let seed = sweep.scenario_of_job(job).seed;
        Some(texts::runs_stopped(sweep.words(cell), stopped.count() + 1, sweep.plan.seeds, seed, reason))
    }

    pub fn done(&self) -> usize {
        self.done
    }

    /// Summarises a metric over a cell's finished jobs. The result doesn't depend on the order in which they
    /// finished.
    pub fn summary(&self, cell: usize, measure: usize) -> Option<Summary> {
        Summary::of(&self.of_cell(cell, measure))
    }

    /// The first job of a cell that lost a write or violated a guarantee, and the name of the checker that
    /// failed.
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

    /// The results as CSV. There is a row for each cell and metric, with the confidence interval and the
    /// theoretical prediction.
    pub fn csv(&self, sweep: &Sweep) -> String {
        let line = |cells: Vec<String>| netsplit_files::csv::record(cells, ',') + "\n";
        let ids = sweep.parameters.iter().map(|parameter| parameter.id.to_string());
        let titles = ["measure", "seeds", "mean", "low_95", "high_95", "least", "most", "formula"];
        let mut text = line(ids.chain(titles.map(str::to_owned)).collect());
        for cell in 0..self.cells {
            for (index, measure) in sweep.plan.measures.iter().enumerate() {
                let summary = self.summary(cell, index);
                let summary = summary.as_ref();
                let interval = summary.filter(|one| one.half_width.is_some()).map(|one| one.interval());
                let numbers = [
                    summary.map(|one| one.mean),
                    interval.map(|ends| ends.0),
                    interval.map(|ends| ends.1),
                    summary.map(|one| one.least),
                    summary.map(|one| one.most),
                    sweep.theory(cell, index).map(|prediction| prediction.value),
                ];
                let values = sweep.parameters.iter().zip(sweep.values(cell));
                let mut cells: Vec<String> = values.map(|(one, value)| one.value_text(value)).collect();
                cells.extend([measure.to_string(), summary.map_or(0, |one| one.count).to_string()]);
                cells.extend(numbers.map(|number| number.map(|it| it.to_string()).unwrap_or_default()));
                text += &line(cells);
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

#[cfg(test)]
mod tests;
