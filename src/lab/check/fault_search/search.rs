//! Starts and stops a fault search, and collects the results of its workers.

use netsplit_experiments::replication_modes::{self, ReplicationMode};

use crate::state::worker::{Report, Task};
use netsplit_checkers::Verdict;
use netsplit_experiments::fault_search::{Tally, is_intervention};
use netsplit_scenario::Session;
use netsplit_scenario::model::Lock;

use super::{FaultSearch, texts};
use crate::check::fault_search::{Phase, Search};
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::{JobQueue, WORKERS, workers_for};
use crate::state::page::outbox::Outbox;
use crate::state::page::panels::Panel;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

impl FaultSearch {
    pub fn choose_guarantee(&mut self, out: &mut Outbox, guarantee: String) {
        self.cancel(out);
        self.guarantee = guarantee;
    }

    pub fn choose_faults(&mut self, out: &mut Outbox, means: String) {
        self.cancel(out);
        self.means = means;
    }

    /// The number of faults, repairs and commands up to the playhead, and whether the guarantee is violated.
    pub fn steps_by_hand(&self, run: &mut Run) -> (usize, bool) {
        let (guarantee, session) = (self.guarantee(run), &mut run.session);
        let steps = session
            .scenario()
            .script
            .iter()
            .filter(|step| step.at <= session.now() && is_intervention(&step.action))
            .count();
        let is_violation =
            |(name, verdict): &(&str, Verdict)| *name == guarantee && matches!(verdict, Verdict::Broken(_));
        (steps, session.check_results().iter().any(is_violation))
    }

    pub fn describe_attempt(&self, run: &mut Run) -> String {
        let steps = |count: usize| units::count(count as u64, texts::STEP);
        match self.steps_by_hand(run) {
            (0, false) => texts::TRY_IT.to_owned(),
            (0, true) => texts::VIOLATED_WITHOUT_FAULTS.to_owned(),
            (count, false) => texts::holds_after(steps(count)),
            (count, true) => texts::violated_in(steps(count)),
        }
    }

    pub fn start(&mut self, workspace: &mut Workspace, side: Side, cores: u8) {
        // The search is about the user's own run, not about the failure that an earlier search found.
        self.return_to_own_run(workspace);
        // The user's steps can only be counted once the run has reached its playhead.
        workspace.runs[side].resume(u64::MAX);
        workspace.refresh(side);
        let was_shown = self.shows_failure(&workspace.runs[side]);
        self.cancel(&mut workspace.out);
        if !workspace.allows(side, Lock::Faults) {
            return;
        }
        let (run, out) = (&mut workspace.runs[side], &mut workspace.out);
        let link = match run.session.link() {
            Ok(link) => link,
            Err(problem) => return out.report(&[problem]),
        };
        let quarry = self.quarry(run);
        let workers = workers_for(run.session.scenario(), cores);
        for first in 0..workers {
            let task = Task::Hunt {
                link: link.clone(),
                quarry: quarry.clone(),
                first: first.into(),
                of: workers.into(),
            };
            out.push(Effect::Work(JobQueue::FaultSearch(first), task));
        }
        let (steps, is_violated) = self.steps_by_hand(run);
        let (title, by_hand) =
            (run.title().to_owned(), Some(steps).filter(|steps| *steps > 0 && is_violated && !was_shown));
        let cluster = (run.session.scenario().protocol.clone(), run.session.scenario().nodes.len());
        let (weaker_mode, tally) = (weaker_mode(run, self.guarantee(run)), Tally::default());
        self.search = Some(Search {
            link,
            quarry,
            tally,
            title,
            cluster,
            weaker_mode,
            by_hand,
            phase: Phase::Searching,
        });
        // The workers need the cores.
        workspace.clock.pause();
    }

    /// Stops the search. If some runs have finished, the result is based on them.
    pub fn stop(&mut self, out: &mut Outbox) {
        match &self.search {
            Some(Search { phase: Phase::Searching, tally, .. }) if tally.counted() > 0 => {
                self.request_answer(out);
            }
            _ => self.cancel(out),
        }
    }

    fn cancel(&mut self, out: &mut Outbox) {
        self.problem.clear();
        if self.search.take().is_some() {
            out.extend((0..WORKERS).map(|worker| Effect::Stop(JobQueue::FaultSearch(worker))));
        }
    }

    /// Asks the first worker for the result, because its module is already loaded, and stops the others.
    fn request_answer(&mut self, out: &mut Outbox) {
        let Some(search) = &mut self.search else { return };
        search.phase = Phase::Answering;
        let task = Task::Answer {
            link: search.link.clone(),
            quarry: search.quarry.clone(),
            tally: search.tally.clone(),
        };
        out.extend((1..WORKERS).map(|worker| Effect::Stop(JobQueue::FaultSearch(worker))));
        out.push(Effect::Work(JobQueue::FaultSearch(0), task));
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, page: &Page, report: Report) {
        let Some(search) = &mut self.search else { return };
        match (report, &search.phase) {
            (Report::Hunted { run, outcome }, Phase::Searching) => {
                search.tally.add(run, outcome);
                if search.tally.first_violation().is_some() || search.tally.counted() == search.quarry.runs {
                    self.request_answer(out);
                }
            }
            (Report::Answered(answer), Phase::Answering) => {
                let says = answer.says.clone();
                search.phase = Phase::Done(answer);
                out.announce(says);
                out.extend((page.is_open(Panel::FAULT_SEARCH)).then_some(Effect::Show("catch")));
            }
            (Report::Failed(why), _) => {
                self.cancel(out);
                self.problem = why;
            }
            _ => {}
        }
    }
}

/// The first mode of the menu that doesn't provide a guarantee. `None` if the run doesn't provide it either.
fn weaker_mode(run: &Run, guarantee: &str) -> Option<&'static ReplicationMode> {
    let provides = |session: &Session| session.guarantee_status_without_faults()(guarantee).0;
    if run.is_locked(Lock::Protocol) || run.is_scripted() || !provides(&run.session) {
        return None;
    }
    let scenario = run.session.scenario();
    let lacks = |other: Session| {
        !provides(&other) && other.checkers().iter().any(|checker| checker.name == guarantee)
    };
    let is_weaker = |mode: &&ReplicationMode| Session::new(mode.over(scenario).0).is_ok_and(lacks);
    replication_modes::offered(scenario).into_iter().find(is_weaker)
}
