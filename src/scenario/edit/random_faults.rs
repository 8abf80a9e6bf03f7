//! Adds random faults to a scenario as ordinary script steps, so that they can be read, shared, edited and undone like
//! any other step.

use netsplit_sim::action::Action;
use netsplit_sim::faults::plan::FaultPlan;
use netsplit_sim::faults::random_failures::RandomFailures;
use netsplit_sim::time::{Span, Time};

use crate::build::script::ScriptState;
use crate::build::{Built, TimedAction, build};
use crate::model::limits;
use crate::model::{Scenario, Step};
use crate::problem::Problem;
use crate::problem::texts;

impl Scenario {
    /// The scenario with a plan's faults in its script. At the same instant, the steps that it already had come
    /// first.
    pub fn with_faults(&self, plan: &FaultPlan) -> Result<Self, Problem> {
        Ok(self.with_steps(steps(self, plan)?))
    }

    /// The scenario with crashes and repairs by wear in its script.
    pub fn with_wear(&self, wear: &RandomFailures) -> Result<Self, Problem> {
        Ok(self.with_steps(wear_steps(self, wear)?))
    }

    fn with_steps(&self, steps: Vec<(usize, Step)>) -> Self {
        let mut with = self.clone();
        for (index, step) in steps {
            with.script.insert(index, step);
        }
        with
    }
}

/// The steps of a plan, each with its index once those before it are in the script.
pub(crate) fn steps(scenario: &Scenario, plan: &FaultPlan) -> Result<Vec<(usize, Step)>, Problem> {
    check(plan)?;
    placed(scenario, |built| {
        let mut setup = built.setup.clone();
        // The repair of a site would miss a node that has left the site since the fault, so only single nodes fail.
        if scenario.has_relocation() {
            setup.sites.clear();
        }
        plan.actions(&setup)
    })
}

/// The crashes and repairs by wear, as in [`steps`].
pub(crate) fn wear_steps(scenario: &Scenario, wear: &RandomFailures) -> Result<Vec<(usize, Step)>, Problem> {
    check_times(wear.from, wear.until)?;
    let RandomFailures { machines, regions, .. } = wear;
    // Nodes or regions that never fail need no times, but at least one of the two has to fail.
    if machines.mtbf > Span::ZERO || regions.mtbf == Span::ZERO {
        check_span("mtbf", machines.mtbf)?;
        check_span("mttr", machines.mttr)?;
    }
    if regions.mtbf > Span::ZERO {
        check_span("region_mtbf", regions.mtbf)?;
        check_span("region_mttr", regions.mttr)?;
    }
    placed(scenario, |built| wear.actions(&built.setup.nodes))
}

fn placed(
    scenario: &Scenario,
    actions: impl Fn(&Built) -> Vec<(Time, Action)>,
) -> Result<Vec<(usize, Step)>, Problem> {
    let first = |problems: Vec<Problem>| {
        problems.into_iter().next().unwrap_or_else(|| Problem::general(texts::CANT_RUN))
    };
    let built = build(scenario).map_err(first)?;
    let actions = actions(&built);
    let (present, more, most) = (scenario.script.len(), actions.len(), limits::STEPS);
    if present + more > most {
        return Err(Problem::at("script", texts::too_many_faults(most, present, more)));
    }
    let mut script_state = ScriptState::of(scenario, &built);
    let mut rest: &[TimedAction] = &built.script;
    let mut steps = Vec::new();
    for (at, action) in actions {
        let (before, after) = rest.split_at(rest.partition_point(|timed| timed.at <= at));
        script_state.apply(before.iter().map(|timed| &timed.action));
        rest = after;
        let index = scenario.script.partition_point(|step| step.at <= at) + steps.len();
        let step = script_state.step(&built.about, &action)?;
        script_state.apply([&action]);
        steps.push((index, Step { at, action: step }));
    }
    Ok(steps)
}

fn check(plan: &FaultPlan) -> Result<(), Problem> {
    check_times(plan.from, plan.until)?;
    check_span("lasting", plan.lasting)?;
    for rate in &plan.faults {
        let found = rate.per_minute;
        let most = limits::FAULTS_PER_MINUTE;
        if !(0.0..=most).contains(&found) {
            let expected = texts::number_between(0, most);
            return Err(Problem::at("per_minute", texts::expected(expected, found)));
        }
    }
    Ok(())
}

fn check_times(from: Time, until: Time) -> Result<(), Problem> {
    if until > limits::TIME {
        let most = texts::at_most_a_day(limits::TIME.as_ms());
        return Err(Problem::at("until", texts::only_expected(most)));
    }
    if from > until {
        return Err(Problem::at("from", texts::NO_MORE_THAN_UNTIL));
    }
    Ok(())
}

fn check_span(name: &str, span: Span) -> Result<(), Problem> {
    if span > limits::MEAN || span == Span::ZERO {
        let expected = texts::above_zero(limits::MEAN_HOURS);
        return Err(Problem::at(name, texts::expected(expected, span.as_ms() / 3.6e6)));
    }
    Ok(())
}
