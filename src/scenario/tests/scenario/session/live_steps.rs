//! Tests that adding a step to a running scenario gives the same result as building the changed scenario.

use netsplit_scenario::model::{ParameterValue, Parameters, Step, StepAction};
use netsplit_scenario::{Runner, Scenario, build};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;
use netsplit_test_seeds::scaled;
use proptest::prelude::*;

use crate::generate;

/// The steps of a script, a millisecond apart.
fn soon(script: &[Step]) -> Vec<Step> {
    let step = |(index, step): (usize, &Step)| Step { at: Time(index as u64 * 1_000_000), ..step.clone() };
    script.iter().enumerate().map(step).collect()
}

fn begin(scenario: &Scenario) -> Option<Runner> {
    Runner::new(scenario.clone(), netsplit_protocols::ALL).ok()
}

#[test]
fn a_step_about_a_node_that_is_not_there_is_refused() {
    let mut play = begin(&Scenario::default()).expect("valid");
    let parameters = [("acks".to_owned(), ParameterValue::Count(1))].into();
    let node = Some(NodeId(9));
    let refused = play.act(StepAction::Configure { node, parameters, partitioning: Parameters::new() });
    assert!(refused.is_err_and(|problem| problem.to_string().contains("there is no n10")));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(256)))]

    #[test]
    #[ignore = "slow"]
    fn a_step_that_is_written_in_gives_what_a_complete_build_gives(
        scenario in generate::scenario(),
        other in generate::scenario(),
        mut chosen in any::<u32>(),
    ) {
        let (mut done, mut script) = (soon(&other.script), Vec::new());
        for step in soon(&scenario.script) {
            if chosen & 1 == 0 { done.push(step) } else { script.push(step) }
            chosen >>= 1;
        }
        done.sort_by_key(|step| step.at);
        // Without some of its steps, others may be wrong.
        let Some(mut play) = begin(&Scenario { script, ..scenario }) else { return Ok(()) };
        for step in done {
            play.run(step.at, u64::MAX);
            let before = play.scenario().clone();
            let mut with = before.clone();
            with.script.insert(with.script.partition_point(|known| known.at <= step.at), step.clone());
            let acted = play.act(step.action);
            match build(&with) {
                Ok(built) => {
                    prop_assert!(acted.is_ok(), "{acted:?}");
                    prop_assert_eq!(play.scenario(), &with);
                    // Only playing skips such a step, so the comparison with a fresh run below covers it.
                    if with.script.iter().all(|step| with.slowed_node_without_work(&step.action).is_none()) {
                        prop_assert_eq!(&play.built().script, &built.script);
                    }
                }
                Err(problems) => {
                    prop_assert_eq!(acted.err(), problems.into_iter().next());
                    prop_assert_eq!(play.scenario(), &before);
                }
            }
            let mut fresh = begin(play.scenario()).expect("valid");
            fresh.run(step.at, u64::MAX);
            prop_assert_eq!(play.script_state(), fresh.script_state());
            prop_assert_eq!(&play.built().script, &fresh.built().script);
            prop_assert_eq!(play.cluster().hash(), fresh.cluster().hash());
        }
    }
}
