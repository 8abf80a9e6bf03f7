//! One design's year, which fills up as its trials end.

use netsplit_experiments::trial::Failure;
use netsplit_experiments::year::{Problem, Year, plans};
use netsplit_scenario::Scenario;

use crate::state::worker::tried::Job;
use crate::state::workspace::trials::{Trials, link_of};

pub(super) struct Design {
    /// Without faults.
    pub(super) scenario: Scenario,
    pub(super) link: String,
    pub(super) year: Result<Year, Problem>,
    /// The trials whose results the year lacks.
    pub(super) waiting: Vec<Job>,
}

impl Design {
    pub(super) fn new(scenario: Scenario) -> Self {
        let link = link_of(scenario.clone()).map_err(|problem| Problem::Trial(Failure::Invalid(problem)));
        match plans(&scenario).and_then(|plans| Ok((plans, link?))) {
            Ok((plans, link)) => Self {
                year: Ok(Year::new(&scenario)),
                waiting: plans.into_iter().map(|plan| Job::new(link.clone(), plan)).collect(),
                scenario,
                link,
            },
            Err(problem) => Self { scenario, link: String::new(), year: Err(problem), waiting: Vec::new() },
        }
    }

    /// The year keeps the results itself, because the pool forgets them sooner than all modes of nine nodes have been tried.
    pub(super) fn collect(&mut self, trials: &Trials) {
        self.waiting.retain(|job| {
            match (trials.find(job), &mut self.year) {
                (None, Ok(_)) => return true,
                (Some(Ok(tried)), Ok(year)) => {
                    if let Err(problem) = year.add(tried) {
                        self.year = Err(problem);
                    }
                }
                (Some(Err(failure)), Ok(_)) => self.year = Err(Problem::Trial(failure.clone())),
                (_, Err(_)) => {}
            }
            false
        });
    }

    /// The year, once every combination has been played.
    pub(super) fn complete(&self) -> Option<&Year> {
        self.year.as_ref().ok().filter(|_| self.waiting.is_empty())
    }
}
