//! A test's run, passing or failing, which a page can replay, edit and check again.

use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::time::Time;

use crate::checks::{Checks, Expectations};
use crate::{Exercise, Failure, Finding, Grader, TestStep};

#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    pub scenario: Scenario,
    /// The instant at which it has failed, or at which its last read has returned.
    pub until: Time,
    expectations: Expectations,
}

impl Run {
    /// Checks a session that plays this run, possibly after edits to its messages and faults. The same operations must succeed.
    pub fn recheck(&self, exercise: &Exercise, session: &Session) -> Option<Finding> {
        let names = session.names().clone();
        Checks {
            exercise,
            scenario: session.scenario(),
            cluster: session.cluster(),
            names,
            expectations: &self.expectations,
        }
        .finding()
    }
}

impl Failure {
    pub fn run(&self) -> Run {
        Run { scenario: self.scenario.clone(), until: self.until(), expectations: self.expectations.clone() }
    }
}

impl Grader<'_> {
    /// The run of a fixed test. If the test ends with a read of its own, the final reads are left out, because they would
    /// only crowd a diagram.
    pub fn test_run(&self, index: usize) -> Result<Run, String> {
        let mut driver = self.driver(self.exercise.cluster.seed)?;
        let steps = &self.exercise.tests[index].steps;
        driver.play(steps);
        let is_read =
            |step: &TestStep| matches!(step.action, StepAction::Do(Action::Operate(_, Call::Read { .. })));
        if !steps.last().is_some_and(is_read) {
            driver.repair();
            driver.read_everywhere();
        }
        let (scenario, until) = (driver.scenario().clone(), driver.now());
        netsplit_scripting::take_engine_problem()
            .map_or(Ok(Run { scenario, until, expectations: driver.expectations }), Err)
    }
}
