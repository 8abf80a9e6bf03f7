//! "Break it": the reader tries by hand, and then workers hunt for the smallest fault.

use netsplit_checkers::Verdict;
use netsplit_experiments::hunt::{Tally, is_blow};
use netsplit_experiments::work::{Report, Task};
use netsplit_scenario::model::Lock;

use crate::fault_search::{Chase, Stage};
use crate::page::effect::Effect;
use crate::page::job_queue::{Desk, WORKERS};
use crate::page::panels::Panel;
use crate::page::route::Route;
use crate::shell::Lab;
use crate::texts::hunt as texts;
use crate::units;

impl Lab {
    pub fn choose_promise(&mut self, promise: String) {
        self.drop_hunt();
        self.work.hunting.promise = promise;
    }

    pub fn choose_means(&mut self, means: String) {
        self.drop_hunt();
        self.work.hunting.means = means;
    }

    /// The faults, repairs and commands up to now, and whether the promise is broken.
    pub fn steps_by_hand(&mut self) -> (usize, bool) {
        let session = &mut self.run.session;
        let steps = session
            .scenario()
            .script
            .iter()
            .filter(|step| step.at <= session.now() && is_blow(&step.action))
            .count();
        let is_it = |(name, verdict): &(&str, Verdict)| {
            *name == self.work.hunting.promise && matches!(verdict, Verdict::Broken(_))
        };
        (steps, session.check_results().iter().any(is_it))
    }

    pub fn own_try(&mut self) -> String {
        let steps = |count: usize| units::count(count as u64, crate::texts::STEP);
        match self.steps_by_hand() {
            (0, false) => texts::TRY_IT.to_owned(),
            (0, true) => texts::BROKEN_ANYWAY.to_owned(),
            (count, false) => texts::holds_after(steps(count)),
            (count, true) => texts::broken_in(steps(count)),
        }
    }

    pub fn begin_hunt(&mut self) {
        let was_shown = self.shows_the_catch();
        self.drop_hunt();
        if !self.allows(Lock::Faults) {
            return;
        }
        let link = match self.run.session.link() {
            Ok(link) => link,
            Err(problem) => return self.complain(&[problem]),
        };
        let quarry = self.work.hunting.quarry();
        let workers = self.work.cores.clamp(1, WORKERS);
        for first in 0..workers {
            let task = Task::Hunt {
                link: link.clone(),
                quarry: quarry.clone(),
                first: first.into(),
                of: workers.into(),
            };
            self.effects.push(Effect::Work(Desk::Hunt(first), task));
        }
        let (steps, is_broken) = self.steps_by_hand();
        let (title, by_hand) =
            (self.title().to_owned(), Some(steps).filter(|steps| *steps > 0 && is_broken && !was_shown));
        self.work.hunting.chase =
            Some(Chase { link, quarry, tally: Tally::default(), title, by_hand, stage: Stage::Searching });
        // The workers need the cores.
        self.pause();
    }

    /// While it searches, the runs so far are its answer.
    pub fn stop_hunt(&mut self) {
        match &self.work.hunting.chase {
            Some(Chase { stage: Stage::Searching, tally, .. }) if tally.counted() > 0 => {
                self.ask_for_answer();
            }
            _ => self.drop_hunt(),
        }
    }

    fn drop_hunt(&mut self) {
        self.work.hunting.problem.clear();
        if self.work.hunting.chase.take().is_some() {
            self.effects.extend((0..WORKERS).map(|worker| Effect::Stop(Desk::Hunt(worker))));
        }
    }

    /// The first worker stays, with its module warm.
    fn ask_for_answer(&mut self) {
        let Some(chase) = &mut self.work.hunting.chase else { return };
        chase.stage = Stage::Answering;
        let task = Task::Answer {
            link: chase.link.clone(),
            quarry: chase.quarry.clone(),
            tally: chase.tally.clone(),
        };
        self.effects.extend((1..WORKERS).map(|worker| Effect::Stop(Desk::Hunt(worker))));
        self.effects.push(Effect::Work(Desk::Hunt(0), task));
    }

    pub(crate) fn hear_hunt(&mut self, report: Report) {
        let Some(chase) = &mut self.work.hunting.chase else { return };
        match (report, &chase.stage) {
            (Report::Hunted { run, outcome }, Stage::Searching) => {
                chase.tally.add(run, outcome);
                if chase.tally.catch().is_some() || chase.tally.counted() == chase.quarry.runs {
                    self.ask_for_answer();
                }
            }
            (Report::Answered(answer), Stage::Answering) => {
                let says = answer.says.clone();
                chase.stage = Stage::Done(answer);
                self.say(says);
                self.effects.extend((self.shown.panel == Panel::HUNT).then_some(Effect::Show("catch")));
            }
            (Report::Failed(why), _) => {
                self.drop_hunt();
                self.work.hunting.problem = why;
            }
            _ => {}
        }
    }

    fn catch_route(&self) -> Option<Route> {
        Some(Route::Run(self.work.hunting.chase.as_ref()?.answer()?.found.as_ref()?.link.clone()))
    }

    pub fn shows_the_catch(&self) -> bool {
        let answer = self.work.hunting.chase.as_ref().and_then(Chase::answer);
        answer.is_some_and(|answer| answer.says == self.run.session.scenario().note)
    }

    /// At the moment when it breaks. The browser's Back button leads to the run before.
    pub fn open_catch(&mut self) {
        if let Some(Route::Run(link)) = self.catch_route() {
            self.open(&link, true);
            self.tell_address();
            self.effects.push(Effect::Show("stage"));
        }
    }

    pub fn copy_catch(&mut self) {
        let address = self.catch_route().map(|route| format!("{}{}", self.page.base, route.print()));
        self.effects.extend(address.map(Effect::Copy));
    }
}

#[cfg(test)]
mod tests;
