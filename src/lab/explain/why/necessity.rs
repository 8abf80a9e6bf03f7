//! Finds the faults that an anomaly depends on, by replaying the run without them.

use netsplit_experiments::fault_search::is_intervention;
use netsplit_scenario::Scenario;
use netsplit_sim::time::Time;

use super::symptom::{EVENTS, Symptom};
use crate::explain::finding::evidence::Necessity;
use crate::state::run::Run;

/// With more faults than this, only the replay without all of them is tried.
const FAULTS: usize = 10;

/// `until` is the moment when the anomaly became known.
pub(super) fn necessity(run: &Run, symptom: Symptom, until: Time) -> Necessity {
    let played = run.session.played_scenario();
    let past = 0..played.script.partition_point(|step| step.at <= until);
    let all: Vec<usize> = past.filter(|step| is_intervention(&played.script[*step].action)).collect();
    // A repair only ends a fault, and does nothing if that fault is left out.
    let faults: Vec<usize> = all.iter().copied().filter(|step| run.fault_end(*step).is_some()).collect();
    if all.is_empty() {
        return Necessity::NoFault;
    }
    let mut budget = run.budget(EVENTS);
    let mut happens_without =
        |steps: &[usize]| symptom.appears_in(without(run.session.scenario(), steps), until, &mut budget);
    let mut test = || {
        if happens_without(&all)? {
            return Some(Necessity::Anyway);
        }
        if faults.is_empty() || faults.len() > FAULTS {
            return None;
        }
        let mut needed = Vec::new();
        for &step in &faults {
            if faults.len() == 1 || !happens_without(&[step])? {
                needed.push(step);
            }
        }
        let mut blamed = needed.clone();
        if needed.is_empty() {
            // Puts back one fault after another, as long as the anomaly stays away.
            blamed.clone_from(&faults);
            for step in faults.iter().rev() {
                let fewer = except(&blamed, &[*step]);
                if fewer.len() > 1 && !happens_without(&fewer)? {
                    blamed = fewer;
                }
            }
        }
        // The anomaly may also need one of several other faults, each of which can replace the rest.
        let others = except(&faults, &blamed);
        if (others.len() > 1 || others.len() == 1 && needed.is_empty()) && !happens_without(&others)? {
            let mut left_out = Vec::new();
            for step in others {
                left_out.push(step);
                if !happens_without(&left_out)? {
                    left_out.pop();
                }
            }
            blamed = except(&faults, &left_out);
        }
        Some(if needed.is_empty() { Necessity::Together(blamed) } else { Necessity::Each(blamed) })
    };
    test().unwrap_or(Necessity::Unknown)
}

fn except(steps: &[usize], others: &[usize]) -> Vec<usize> {
    steps.iter().copied().filter(|step| !others.contains(step)).collect()
}

fn without(scenario: &Scenario, steps: &[usize]) -> Scenario {
    let mut scenario = scenario.clone();
    steps.iter().rev().for_each(|index| _ = scenario.script.remove(*index));
    scenario
}
