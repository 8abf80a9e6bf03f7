//! Passes the workers' reports to their features, and retries the jobs whose worker didn't load.

use netsplit_experiments::literature::HEADINGS;

use super::{Lab, texts};
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;
use crate::state::worker::tried::Requester;
use crate::state::worker::{Report, Task};
use crate::state::workspace::{Event, Workspace};
use crate::teach::share::files;

impl Lab {
    pub fn on_report(&mut self, queue: JobQueue, report: Report) {
        if let Report::NotLoaded(task) = report {
            return self.on_worker_lost(queue, vec![*task]);
        }
        let Workspace { page, out, .. } = &mut self.workspace;
        match queue {
            JobQueue::Models => self.results.models.on_report(report),
            JobQueue::FaultSearch(_) => self.check.fault_search.on_report(out, page, report),
            JobQueue::Trials(worker) => self.on_trial_report(worker, report),
            JobQueue::Evidence => self.check.evidence.on_report(out, report),
            JobQueue::RealSystems => self.check.real_systems.on_report(out, report),
            JobQueue::History => self.check.history.on_report(out, report),
            JobQueue::Grading(batch) => self.teach.assignments.on_report(out, batch, report),
            JobQueue::Solutions(worker) => self.teach.assignments.on_test_report(out, worker, report),
            JobQueue::Export => files::on_export_report(report, out),
            JobQueue::Lines => {
                self.inspect.views.0.iter_mut().for_each(|views| views.code.lines.on_report(&report));
            }
            JobQueue::Scenario => {
                if let Some((name, route)) = files::on_scenario_report(report, out) {
                    // The card would cover a notice about the download.
                    self.teach.share.dismiss();
                    self.with_scripts_of(&route.print(), move |lab| {
                        lab.go_to(&route);
                        files::confirm_opened(&name, &mut lab.workspace.out);
                    });
                }
            }
        }
    }

    /// The views and the offers look for their results in the next frame. The others continue immediately,
    /// because a hidden tab has no frames.
    fn on_trial_report(&mut self, worker: u8, report: Report) {
        let (workspace, compare) = (&mut self.workspace, &mut self.compare);
        match report {
            Report::Tried(tried) => {
                let (job, result) = *tried;
                compare.sweep.on_result(&job, &result);
                workspace.trials.on_result(worker, job, result, &mut workspace.out);
                compare.all_modes.advance(workspace);
                compare.sweep.advance(workspace);
            }
            Report::Failed(problem) => match workspace.trials.on_failure(worker, &mut workspace.out) {
                Some(Requester::AllModes) => compare.all_modes.on_failure(problem),
                Some(Requester::Sweep) => compare.sweep.on_failure(workspace, problem),
                Some(requester) => workspace.report(Event::TrialsFailed(requester)),
                None => {}
            },
            _ => {}
        }
    }

    /// A worker ended too early. `unstarted` has its tasks if it never loaded.
    pub fn on_worker_lost(&mut self, queue: JobQueue, unstarted: Vec<Task>) {
        self.workspace.out.push(Effect::Stop(queue));
        let needs_retry = match unstarted.last() {
            // The next change starts the trade's trials again anyway.
            Some(Task::Try { requester, jobs }) => *requester != Requester::Trade && !jobs.is_empty(),
            last => last.is_some(),
        };
        if !needs_retry {
            return self.on_report(queue, Report::Failed(texts::BROKE_OFF.to_owned()));
        }
        match queue {
            JobQueue::Models => self.results.models.wait_for_retry(),
            JobQueue::Evidence => self.state.jobs.retry_later(self.check.evidence.tasks()),
            JobQueue::Trials(_) => self.state.jobs.retry_later(unstarted.into_iter().next_back()),
            _ => self.state.jobs.retry_later(unstarted),
        }
        self.on_report(queue, Report::Failed(texts::NOT_LOADED.to_owned()));
        self.workspace.out.notify(Tone::Retry, texts::NOT_LOADED);
    }

    /// Retries every job whose worker didn't load.
    pub fn retry_jobs(&mut self, side: Side) {
        let (workspace, cores) = (&mut self.workspace, self.state.jobs.cores());
        workspace.out.dismiss(&|notice| notice.tone == Tone::Retry);
        self.results.models.retry();
        self.teach.assignments.resume_testing(&mut workspace.out);
        for task in self.state.jobs.take_failed() {
            let out = &mut workspace.out;
            match task {
                Task::Try { requester: Requester::Sweep, .. } => self.compare.sweep.start(workspace, side),
                Task::Hunt { .. } | Task::Answer { .. } => {
                    self.check.fault_search.start(workspace, side, cores);
                }
                Task::Measure { group, .. } => {
                    self.check
                        .evidence
                        .measure(out, HEADINGS.into_iter().filter(|heading| heading.id == group));
                }
                Task::Try { requester: Requester::AllModes, .. } => self.compare.all_modes.retry(),
                Task::Try { requester, .. } => workspace.report(Event::TrialsRetried(requester)),
                Task::CompareRealSystems => self.check.real_systems.compare(out),
                Task::Open { .. } => self.check.history.check(out),
                Task::ReadScenario { .. } => out.push(Effect::Work(JobQueue::Scenario, task)),
                Task::Export { .. } => out.push(Effect::Work(JobQueue::Export, task)),
                Task::FindLines { .. } => {
                    self.inspect.views[side].code.lines.request(&workspace.runs[side], out);
                }
                Task::Mark { .. } => self.teach.assignments.regrade(workspace),
                // The whole class has been resumed above.
                Task::TestSolution(_) => {}
                // The next frame asks again.
                Task::Judge { .. } => {}
            }
        }
    }

    /// Dismissing the offer to retry gives up those jobs.
    pub fn dismiss_notice(&mut self, number: usize) {
        let out = &mut self.workspace.out;
        if out.notices().iter().any(|notice| notice.number == number && notice.tone == Tone::Retry) {
            self.state.jobs.take_failed();
        }
        out.dismiss(&|notice| notice.number == number);
    }
}
