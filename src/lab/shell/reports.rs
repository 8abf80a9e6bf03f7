//! Long work for workers: sweeps over many runs, published figures, and histories from files. And what to do if a
//! worker does not load.

use netsplit_experiments::literature::{Figure, HEADINGS, Heading};
use netsplit_experiments::sweep::{Results, Sweep};
use netsplit_experiments::work::{Report, Task};
use netsplit_sim::time::Time;

use crate::jobs::sweep::Runs;
use crate::page::effect::Effect;
use crate::page::job_queue::{Desk, WORKERS};
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::units;

const NO_WORKER: &str = texts::NOT_LOADED;

impl Lab {
    pub fn fit_sweep(&mut self) {
        self.work.sweeping.fit(&self.run.session);
    }

    pub fn fill_sweep(&mut self, field: &str, text: String) {
        self.fit_sweep();
        let form = &mut self.work.sweeping;
        form.problem.clear();
        match field {
            "sweep-knob" => form.turn(text),
            "sweep-values" => form.values = text,
            "sweep-second" => form.turn_too(text),
            "sweep-second-values" => form.second_values = text,
            "sweep-measure" => form.measure = text,
            "sweep-seeds" => form.seeds = text,
            _ => form.seconds = text,
        }
    }

    pub fn begin_sweep(&mut self) {
        self.stop_sweep();
        self.fit_sweep();
        let session = &self.run.session;
        let link = session.link().map_err(|problem| problem.to_string());
        let sweep = self.work.sweeping.plan().and_then(|plan| Sweep::new(session.scenario().clone(), plan));
        let (link, sweep) = match link.and_then(|link| Ok((link, sweep?))) {
            Ok(both) => both,
            Err(problem) => {
                self.say(problem.clone());
                self.work.sweeping.problem = problem;
                return;
            }
        };
        let title = session.scenario().title.clone();
        let busy = self.work.cores.min(WORKERS).min(u8::try_from(sweep.jobs()).unwrap_or(u8::MAX)).max(1);
        for first in 0..busy {
            let (link, plan) = (link.clone(), sweep.plan().clone());
            let share = Task::Sweep { link, plan, first: first.into(), of: busy.into() };
            self.effects.push(Effect::Work(Desk::Sweep(first), share));
        }
        self.say(texts::runs_start(sweep.jobs()));
        self.work.sweeping.problem.clear();
        let results = Results::new(&sweep);
        self.work.sweeping.runs =
            Some(Runs { sweep, results, title, busy, began_ms: self.clock.clock_ms, took_ms: 0.0 });
    }

    pub fn stop_sweep(&mut self) {
        if let Some(runs) = self.work.sweeping.runs.as_mut().filter(|runs| runs.busy > 0) {
            runs.busy = 0;
            self.effects.extend((0..WORKERS).map(|worker| Effect::Stop(Desk::Sweep(worker))));
        }
    }

    pub fn save_sweep(&mut self) {
        if let Some(runs) = &self.work.sweeping.runs {
            let text = runs.results.csv(&runs.sweep);
            self.effects.push(Effect::Save { name: "netsplit-runs.csv".to_owned(), text });
        }
    }

    fn hear_sweep(&mut self, report: Report) {
        // The runs were stopped, and this report was on its way.
        let Some(runs) = self.work.sweeping.runs.as_mut().filter(|runs| runs.busy > 0) else { return };
        runs.took_ms = self.clock.clock_ms - runs.began_ms;
        match report {
            Report::Job { job, outcome } => runs.results.add(job as usize, outcome),
            Report::Done => {
                runs.busy -= 1;
                if runs.busy == 0 {
                    let done = runs.results.done();
                    self.say(texts::runs_are_done(done));
                }
            }
            Report::Failed(why) => {
                self.work.sweeping.problem = why;
                self.stop_sweep();
            }
            _ => {}
        }
    }

    /// Opens the run of a job at the instant that it was played to.
    pub fn open_job(&mut self, job: usize) {
        let Some(Runs { sweep, .. }) = &self.work.sweeping.runs else { return };
        let (scenario, until) = (sweep.scenario_of_job(job), Time(sweep.plan().until_ns));
        let said = texts::run_of_sweep(scenario.seed, sweep.words(sweep.cell_of(job)));
        if self.load(scenario) {
            self.example = None;
            self.clock.playing = false;
            self.clock.rebuilding = true;
            // The next frames do the rest.
            self.run.session.seek(until, 50_000);
            self.refresh();
            self.tell_address();
            self.notice(Tone::Plain, said);
        }
    }

    pub fn measure(&mut self, groups: impl IntoIterator<Item = Heading>) {
        let queue = &mut self.work.evidence.queue;
        let begins = queue.is_empty();
        for group in groups {
            if queue.iter().all(|waiting| waiting.id != group.id) {
                queue.push(group);
            }
        }
        if begins {
            self.measure_first();
        }
    }

    fn measure_first(&mut self) {
        let first = self.work.evidence.tasks().next();
        self.effects.extend(first.map(|task| Effect::Work(Desk::Figures, task)));
    }

    pub fn stop_measuring(&mut self) {
        self.work.evidence.queue.clear();
        self.effects.push(Effect::Stop(Desk::Figures));
    }

    pub fn save_evidence(&mut self) {
        let mut text = "group,what,measured,published,difference,tolerance\n".to_owned();
        for group in HEADINGS {
            for figure in self.work.evidence.figures.get(group.id).into_iter().flatten() {
                let Figure { what, measured, published, within, .. } = figure;
                let (what, difference) = (what.replace('"', "\"\""), figure.difference());
                text.push_str(&format!(
                    "{},\"{what}\",{measured},{published},{difference},{within}\n",
                    group.id
                ));
            }
        }
        self.effects.push(Effect::Save { name: "netsplit-figures.csv".to_owned(), text });
    }

    fn hear_evidence(&mut self, report: Report) {
        let Some(group) = self.work.evidence.queue.first().copied() else { return };
        match report {
            Report::Figures(figures) => {
                self.say(texts::group_measured(
                    group.title,
                    units::count(figures.len() as u64, texts::FIGURE),
                ));
                self.work.evidence.figures.insert(group.id, figures);
            }
            Report::Done => {
                self.work.evidence.queue.remove(0);
                self.measure_first();
            }
            Report::Failed(why) => {
                self.work.evidence.queue.clear();
                self.notice(Tone::Bad, why);
            }
            _ => {}
        }
    }

    pub fn hear(&mut self, desk: Desk, report: Report) {
        match (desk, report) {
            (Desk::Models, report) => self.work.models.hear(report),
            (Desk::Sweep(_), report) => self.hear_sweep(report),
            (Desk::Hunt(_), report) => self.hear_hunt(report),
            (Desk::Figures, report) => self.hear_evidence(report),
            (Desk::History, report) => self.hear_history(report),
            (Desk::Marks(pile), report) => self.hear_mark(pile, report),
            (Desk::Scenario, report) => self.file_report(report),
            (Desk::Export, Report::Written(written)) => {
                if !written.left_out.is_empty() {
                    self.notice(Tone::Plain, written.left_out);
                }
                self.effects.push(Effect::Save { name: written.name, text: written.text });
            }
            (Desk::Export, Report::Failed(why)) => self.notice(Tone::Bad, why),
            (Desk::Export, _) => {}
        }
    }

    /// A worker ended too early. `undone`: the tasks that it never started, because it did not load.
    pub fn lose(&mut self, desk: Desk, undone: Vec<Task>) {
        self.effects.push(Effect::Stop(desk));
        if undone.is_empty() {
            let why = texts::BROKE_OFF;
            return self.hear(desk, Report::Failed(why.to_owned()));
        }
        match desk {
            Desk::Models => self.work.models.waits = true,
            Desk::Figures => self.work.undone.extend(self.work.evidence.tasks()),
            _ => self.work.undone.extend(undone),
        }
        self.hear(desk, Report::Failed(NO_WORKER.to_owned()));
        self.notice(Tone::Undone, NO_WORKER);
    }

    /// Tries again everything whose worker did not load.
    pub fn try_again(&mut self) {
        self.page.notices.retain(|notice| notice.tone != Tone::Undone);
        if self.work.models.waits {
            self.work.models.try_again();
        }
        for task in std::mem::take(&mut self.work.undone) {
            match task {
                Task::Sweep { .. } => self.begin_sweep(),
                Task::Hunt { .. } | Task::Answer { .. } => self.begin_hunt(),
                Task::Measure { group, .. } => {
                    self.measure(HEADINGS.into_iter().filter(|heading| heading.id == group));
                }
                Task::Open { name, text, columns, .. } => self.open_history(name, text, columns),
                Task::ReadScenario { .. } => self.effects.push(Effect::Work(Desk::Scenario, task)),
                Task::Export { .. } => self.effects.push(Effect::Work(Desk::Export, task)),
                Task::Mark { .. } => self.change_terms(&|_| {}),
                // The next frame asks again.
                Task::Judge { .. } => {}
            }
        }
    }

    /// Writes the run up to the playhead in one of the formats of [`netsplit_experiments::files`]. A worker plays it
    /// again for that, so the page needs no writer for JSON.
    pub fn export(&mut self, form: &str) {
        match self.run.session.link() {
            Ok(link) => {
                let task = Task::Export { link, until_ns: self.run.session.now().0, format: form.to_owned() };
                self.effects.push(Effect::Work(Desk::Export, task));
            }
            Err(problem) => self.complain(&[problem]),
        }
    }
}
