//! Checks that no fault, repair or takeover lacks a step.

use netsplit_sim::frame::Status as NodeStatus;

use super::super::recount::is_fault_or_repair;
use super::evidence::takeovers;
use super::stepper::Step;
use super::*;

pub(super) const NEXT: &str =
    "Why? opens at the first step, and Next visits every fault, repair and takeover";

/// The moments that need a step: every fault, repair and takeover since the oldest fault that is still active, or since the first step.
fn required(run: &Run, first: Time) -> Vec<Time> {
    let script = run
        .session
        .scenario()
        .script
        .iter()
        .filter(|step| step.at <= run.session.now() && is_fault_or_repair(step));
    let is_active = |action: &StepAction| match *action {
        StepAction::Do(Action::Crash(node) | Action::Wipe(node) | Action::Pause(node)) => {
            run.frame.nodes[node.index()].status != NodeStatus::Up
        }
        StepAction::Do(Action::Cut(a, b) | Action::CutOneWay(a, b)) => super::evidence::is_cut(run, a, b),
        _ => false,
    };
    let start =
        script.clone().filter(|step| is_active(&step.action)).map(|step| step.at).fold(first, Time::min);
    let leaders = takeovers(run).into_iter().map(|(at, _)| at).filter(|_| !run.session.is_sharded());
    script.map(|step| step.at).chain(leaders).filter(|at| *at >= start).collect()
}

/// The playhead has to be at the end of the steps.
pub(super) fn check_next(run: &Run, steps: &[Step], opened_at: usize) -> Check {
    let mut missing = required(run, steps[0].at);
    missing.retain(|at| steps.iter().all(|step| step.at != *at));
    Check::that(opened_at == 0 && missing.is_empty(), || {
        format!("It opened at {opened_at}, and skipped {missing:?}.")
    })
}
