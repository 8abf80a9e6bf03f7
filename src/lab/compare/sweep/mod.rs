//! The form and the results of a parameter sweep: one or two parameters with several values, each run with several seeds.

pub mod presets;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_experiments::sweep::{self, Axis, Plan, Results, Sweep};
use netsplit_experiments::sweep_parameter::{self, SweepParameter};
use netsplit_experiments::trial::{Failure, NamedMetrics, design_at};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::time::Time;

use self::presets::{Prepared, Preset};
use crate::design::load::capacity;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::{WORKERS, workers_for};
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::worker::tried::{Job, Requester, Tried};
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::{BATCH, link_of};

/// The maximum number of values of the second parameter, because each has a line in the chart.
const LINES: usize = 4;
/// The form starts with the length of the lab's run, within these bounds, unless that would leave out a step of the script.
const SHORTEST: Time = Time(2_000_000_000);
const LONGEST: Time = Time(20_000_000_000);
/// The seeds and the seconds per run of a preset: enough for narrow intervals, and few enough to finish in a moment.
const PRESET_SIZE: [&str; 2] = ["10", "5"];
/// A saturated cluster is slow to simulate, and its throughput hardly depends on the seed.
const SATURATED_SEEDS: &str = "3";
/// Metrics that are measured besides the chosen one, so that the chart can switch without new runs.
const EXTRA_MEASURES: [&str; 11] = [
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

/// The other metrics that the list shows without a filter.
const COMMON_MEASURES: [&str; 3] = ["availability", "balance.max_over_mean", "moved.keys"];
/// How many parameters from the start of the list are common. They are the protocol's main settings.
const MAIN_KNOBS: usize = 3;
/// The other parameters that the list shows before “More”.
const COMMON_KNOBS: [&str; 8] = [
    "split.replicas",
    "split.virtual_nodes",
    "distances",
    "nodes",
    "clients",
    "read_share",
    "loss",
    "per_second",
];

#[derive(Default)]
pub struct ParameterSweep {
    /// The design that the form was last fitted to.
    of: Option<Scenario>,
    /// The scenario that had that design. An edit of it ends a preset, but a move of the playhead doesn't.
    source: Option<Scenario>,
    /// While a preset is chosen, the form sweeps its scenario instead of the lab's.
    preset: Option<Prepared>,
    knobs: Vec<SweepParameter>,
    /// The name, title and unit of every metric.
    measures: Vec<(String, String, &'static str)>,
    knob: String,
    values: String,
    /// The second parameter, with a line for each value; empty for none.
    second: String,
    second_values: String,
    measure: String,
    /// The words to look for in the names and titles of the metrics.
    filter: String,
    seeds: String,
    seconds: String,
    problem: String,
    runs: Option<SweepRuns>,
}

pub struct SweepRuns {
    pub sweep: Sweep,
    pub results: Results,
    pub title: String,
    /// How the swept scenario differs from the lab's run. Empty if it doesn't.
    pub note: String,
    /// `None` once the sweep has finished or was stopped.
    queue: Option<Queue>,
    /// The start time, in real milliseconds on the page's clock.
    pub began_ms: f64,
    /// The real time from the start to the last report.
    pub took_ms: f64,
}

/// The pool gets the jobs a few batches at a time, because there may be thousands.
struct Queue {
    link: String,
    workers: u8,
    /// The number of the first job that hasn't been requested.
    next: usize,
    /// Those that have no result yet, with their numbers.
    requested: Vec<(usize, Job)>,
}

impl SweepRuns {
    pub fn is_running(&self) -> bool {
        self.queue.is_some()
    }
}

impl ParameterSweep {
    pub fn runs(&self) -> Option<&SweepRuns> {
        self.runs.as_ref()
    }

    pub fn preset(&self) -> Option<&'static Preset> {
        self.preset.as_ref().map(|prepared| prepared.preset)
    }

    pub fn knobs(&self) -> &[SweepParameter] {
        &self.knobs
    }

    pub fn measures(&self) -> &[(String, String, &'static str)] {
        &self.measures
    }

    /// Whether the list shows this parameter before “More”.
    pub fn is_common_knob(&self, id: &str) -> bool {
        COMMON_KNOBS.contains(&id) || self.knobs.iter().take(MAIN_KNOBS).any(|knob| knob.id == id)
    }

    /// Whether a metric has every word of the filter. Without a filter, only the common metrics are listed.
    pub fn lists_measure(&self, name: &str, title: &str) -> bool {
        if self.filter.trim().is_empty() {
            return EXTRA_MEASURES.contains(&name) || COMMON_MEASURES.contains(&name);
        }
        let text = format!("{name} {title}").to_ascii_lowercase();
        self.filter.to_ascii_lowercase().split(' ').all(|word| text.contains(word))
    }

    /// Chooses the first match, unless the chosen metric is one, so that the closed list shows the effect of typing.
    fn set_filter(&mut self, filter: String) {
        self.filter = filter;
        let matches = self.measures.iter().filter(|(name, title, _)| self.lists_measure(name, title));
        let best = matches.min_by_key(|(name, ..)| *name != self.measure);
        if let Some((name, ..)) = best.filter(|_| !self.filter.trim().is_empty()) {
            self.measure = name.clone();
        }
    }

    pub fn filter(&self) -> &str {
        &self.filter
    }

    pub fn knob(&self) -> &str {
        &self.knob
    }

    pub fn values(&self) -> &str {
        &self.values
    }

    pub fn second(&self) -> &str {
        &self.second
    }

    pub fn second_values(&self) -> &str {
        &self.second_values
    }

    pub fn measure(&self) -> &str {
        &self.measure
    }

    pub fn seeds(&self) -> &str {
        &self.seeds
    }

    pub fn seconds(&self) -> &str {
        &self.seconds
    }

    pub fn problem(&self) -> &str {
        &self.problem
    }

    /// Fits the form to the design at the playhead. The rest of the script stays, so it happens in every run.
    pub fn fit(&mut self, session: &Session) {
        let design = design_at(session.scenario(), session.seek_target());
        if self.of.as_ref() == Some(&design) {
            return;
        }
        let is_first = self.of.replace(design).is_none();
        if is_first {
            let (scenario, played) = (session.scenario(), session.horizon().clamp(SHORTEST, LONGEST));
            let end = if scenario.steps_after(played).is_empty() { played } else { scenario.default_end() };
            self.seconds = libm::ceil(end.as_ms() / 1_000.0).to_string();
            (self.seeds, self.measure) = ("10".to_owned(), "write.p50_ms".to_owned());
        }
        if self.source.replace(session.scenario().clone()).as_ref() != Some(session.scenario()) {
            self.preset = None;
        }
        self.list_choices();
    }

    /// Returns the form to the lab's own run.
    pub fn leave_preset(&mut self) {
        self.preset = None;
        self.list_choices();
    }

    /// Fills in the form from a preset. [`Self::start`] then runs it.
    pub fn choose_preset(&mut self, run: &Run, preset: &'static Preset) {
        self.fit(&run.session);
        let prepared = preset.prepare(run);
        (self.knob, self.values) = (preset.knob.to_owned(), prepared.values.clone());
        self.measure = preset.measure.to_owned();
        [self.seeds, self.seconds] = PRESET_SIZE.map(str::to_owned);
        if preset.measure == presets::THROUGHPUT {
            SATURATED_SEEDS.clone_into(&mut self.seeds);
        }
        self.second.clear();
        self.filter.clear();
        self.preset = Some(prepared);
        self.list_choices();
    }

    /// Explains why throughput would stay flat, if that is the metric and the load can't saturate the nodes.
    pub fn capacity_remark(&self) -> Option<&'static str> {
        capacity::remark(self.scenario()?).filter(|_| self.measure == presets::THROUGHPUT)
    }

    /// Like [`Self::choose_preset`], but it keeps a parameter other than the preset's own.
    pub fn set_capacity(&mut self, run: &Run, preset: &'static Preset) {
        let (knob, values) = (self.knob.clone(), self.values.clone());
        self.choose_preset(run, preset);
        if knob != preset.knob && self.find(&knob).is_some() {
            (self.knob, self.values) = (knob, values);
        }
    }

    fn scenario(&self) -> Option<&Scenario> {
        self.preset.as_ref().map(|prepared| &prepared.scenario).or(self.of.as_ref())
    }

    /// Lists the scenario's parameters and metrics, and replaces any chosen ones that it doesn't have.
    fn list_choices(&mut self) {
        let Some(scenario) = self.scenario() else { return };
        (self.knobs, self.measures) = (sweep_parameter::parameters_of(scenario), sweep::measures(scenario));
        if self.find(&self.knob).is_none() {
            self.choose_knob(self.knobs.first().map(|knob| knob.id.clone()).unwrap_or_default());
        }
        if self.find(&self.second).is_none() {
            self.choose_second_knob(String::new());
        }
        if !self.measures.iter().any(|(name, ..)| *name == self.measure) {
            self.measure = "availability_by_time".to_owned();
        }
    }

    pub fn find(&self, knob: &str) -> Option<&SweepParameter> {
        self.knobs.iter().find(|known| known.id == knob)
    }

    /// Chooses the first parameter, with suggested values.
    pub(crate) fn choose_knob(&mut self, knob: String) {
        self.values = self.find(&knob).map(SweepParameter::suggestion).unwrap_or_default();
        self.knob = knob;
    }

    pub(crate) fn choose_second_knob(&mut self, knob: String) {
        self.second_values = self.find(&knob).map(SweepParameter::suggestion).unwrap_or_default();
        self.second = knob;
    }

    pub fn fill(&mut self, run: &Run, field: &str, text: String) {
        self.fit(&run.session);
        self.problem.clear();
        match field {
            "sweep-knob" => self.choose_knob(text),
            "sweep-values" => self.values = text,
            "sweep-second" => self.choose_second_knob(text),
            "sweep-second-values" => self.second_values = text,
            "sweep-measure" => self.measure = text,
            "sweep-filter" => self.set_filter(text),
            "sweep-seeds" => self.seeds = text,
            _ => self.seconds = text,
        }
    }

    pub fn start(&mut self, workspace: &mut Workspace, side: Side) {
        self.stop(workspace);
        let session = &workspace.runs[side].session;
        self.fit(session);
        let scenario = self.scenario().unwrap_or(session.scenario()).clone();
        let note = match &self.preset {
            Some(prepared) => prepared.note.clone(),
            None if scenario != *session.scenario() => texts::SETTINGS_APPLY_FROM_START.to_owned(),
            None => String::new(),
        };
        let (link, title) = (link_of(scenario.clone()), scenario.title.clone());
        let sweep = self.plan().and_then(|plan| Sweep::new(scenario, plan));
        let (link, sweep) = match link.and_then(|link| Ok((link, sweep?))) {
            Ok(both) => both,
            Err(problem) => {
                workspace.out.announce(problem.clone());
                self.problem = problem;
                return;
            }
        };
        // The number of nodes may be the parameter.
        let workers = (0..sweep.cells()).map(|cell| workers_for(&sweep.scenario_of(cell), WORKERS)).min();
        let queue = Some(Queue { link, workers: workers.unwrap_or(1), next: 0, requested: Vec::new() });
        workspace.out.announce(texts::runs_start(sweep.jobs()));
        self.problem.clear();
        let (results, began_ms) = (Results::new(&sweep), workspace.clock.clock_ms);
        self.runs = Some(SweepRuns { sweep, results, title, note, queue, began_ms, took_ms: 0.0 });
        self.advance(workspace);
    }

    pub fn stop(&mut self, workspace: &mut Workspace) {
        if self.runs.as_mut().and_then(|runs| runs.queue.take()).is_some() {
            workspace.trials.stop(Requester::Sweep, &mut workspace.out);
        }
    }

    pub fn save(&self, out: &mut Outbox) {
        if let Some(runs) = &self.runs {
            let text = runs.results.csv(&runs.sweep);
            out.push(Effect::Save { name: "netsplit-runs.csv".to_owned(), text });
        }
    }

    pub(crate) fn on_result(&mut self, job: &Job, result: &Result<Tried, Failure>) {
        let Some(SweepRuns { results, queue: Some(queue), .. }) = &mut self.runs else { return };
        for (number, _) in queue.requested.extract_if(.., |(_, requested)| requested == job) {
            results.add(number, metrics(result));
        }
    }

    /// Requests more jobs before the workers run out of them, or ends the sweep.
    pub(crate) fn advance(&mut self, workspace: &mut Workspace) {
        let Some(runs) = &mut self.runs else { return };
        let SweepRuns { sweep, results, queue: Some(queue), .. } = runs else { return };
        runs.took_ms = workspace.clock.clock_ms - runs.began_ms;
        let enough = BATCH * usize::from(queue.workers);
        if queue.requested.len() <= enough && queue.next < sweep.jobs() {
            while queue.requested.len() < 2 * enough && queue.next < sweep.jobs() {
                let job =
                    Job { variant: sweep.variant(queue.next), link: queue.link.clone(), plan: sweep.trial() };
                match workspace.trials.find(&job) {
                    Some(result) => results.add(queue.next, metrics(result)),
                    None => queue.requested.push((queue.next, job)),
                }
                queue.next += 1;
            }
            let jobs = queue.requested.iter().map(|(_, job)| job);
            workspace.trials.request(Requester::Sweep, jobs, queue.workers, &mut workspace.out);
        }
        if queue.requested.is_empty() {
            workspace.out.announce(texts::runs_are_done(results.done()));
            // Idle workers would keep their nodes' memories from the next job.
            if sweep.scenario_of(0).protocol.script.is_some() {
                workspace.trials.stop(Requester::Sweep, &mut workspace.out);
            }
            runs.queue = None;
        }
    }

    pub(crate) fn on_failure(&mut self, workspace: &mut Workspace, problem: String) {
        self.problem = problem;
        self.stop(workspace);
    }

    /// Opens the run of a job at the instant that it was played to.
    pub fn open_job(&self, workspace: &mut Workspace, job: usize) {
        let Some(SweepRuns { sweep, .. }) = &self.runs else { return };
        let scenario = sweep.scenario_of_job(job);
        let text = texts::run_of_sweep(scenario.seed, sweep.words(sweep.cell_of(job)));
        if workspace.rules_allow(Side::A, &scenario) && workspace.load(scenario) {
            workspace.play_new_run_to(Time(sweep.plan().until_ns));
            workspace.push_address();
            workspace.out.notify(Tone::Plain, text);
        }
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
        let also = EXTRA_MEASURES.into_iter().filter(|name| has(name)).map(str::to_owned);
        let measures = std::iter::once(self.measure.clone()).chain(also).collect();
        Ok(Plan { axes, seeds, until_ns: (seconds * 1e9) as u64, measures })
    }
}

/// A run that couldn't start counts as one that stopped early.
fn metrics(result: &Result<Tried, Failure>) -> NamedMetrics {
    match result {
        Ok(tried) => tried.named.clone(),
        Err(_) => NamedMetrics { stopped: Some(texts::CANT_START.to_owned()), ..NamedMetrics::default() },
    }
}
