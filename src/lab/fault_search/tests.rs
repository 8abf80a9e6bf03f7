//! The fault search, with its workers run in the test's own thread.

use netsplit_experiments::work::Bench;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::*;
use crate::Preferences;
use crate::examples::place_of;
use crate::page::effect::Effect;
use crate::page::job_queue::{JobQueue, WORKERS};
use crate::run::side::Side;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;

fn lab(example: &str) -> Lab {
    let mut lab = Lab::new("", "#/lab", &Preferences { cores: 3, ..Preferences::default() });
    lab.open_example(place_of(example));
    lab
}

/// Runs the workers in turn, the last one first, for at most this many slices each.
fn work(lab: &mut Lab, slices: usize) {
    let mut benches: [Bench; WORKERS as usize] = Default::default();
    for _ in 0..slices {
        for effect in lab.workspace.out.take_effects() {
            match effect {
                Effect::Work(JobQueue::FaultSearch(worker), task) => benches[usize::from(worker)].begin(task),
                Effect::Stop(JobQueue::FaultSearch(worker)) => benches[usize::from(worker)].cancel(),
                _ => {}
            }
        }
        for worker in (0..WORKERS).rev() {
            benches[usize::from(worker)]
                .work()
                .into_iter()
                .for_each(|report| lab.on_report(JobQueue::FaultSearch(worker), report));
        }
    }
}

fn search(lab: &Lab) -> &Search {
    lab.fault_search.search.as_ref().expect("there is a hunt")
}

#[test]
fn the_user_tries_first_and_then_the_search_shows_its_result() {
    let mut lab = lab("postgresql");
    assert_eq!(lab.fault_search.describe_attempt(&mut lab.workspace.runs[Side::A]), texts::TRY_IT);
    let (primary, standby) = (NodeId(0), NodeId(1));
    let force = lab
        .run(Side::A)
        .session
        .about()
        .commands
        .iter()
        .position(|command| command.id == "force")
        .expect("it has one");
    let steps = [
        Action::Cut(primary.into(), standby.into()),
        Action::Crash(primary),
        Action::Command(standby, force as u8, None),
        Action::HealAll,
        Action::Restart(primary),
    ];
    for (second, action) in (1..).zip(steps) {
        lab.run_mut(Side::A).session.seek(Time(second * 1_000_000_000), u64::MAX);
        assert!(lab.act(action));
    }
    lab.run_mut(Side::A).session.seek(Time(7_000_000_000), u64::MAX);
    assert_eq!(
        lab.fault_search.describe_attempt(&mut lab.workspace.runs[Side::A]),
        "This run breaks it in 5 steps."
    );
    lab.apply(|lab| lab.fault_search.start(&mut lab.workspace, Side::A, lab.jobs.cores()));
    work(&mut lab, 1_000);
    let found = search(&lab).answer().and_then(|answer| answer.found.clone()).expect("it is found");
    assert!(found.steps.len() <= 2, "{found:?}");
    assert_eq!(search(&lab).score(), Some(texts::you_took(5)));
    lab.apply(|lab| lab.fault_search.open_failure(&mut lab.workspace));
    assert!(
        lab.fault_search.shows_failure(lab.run(Side::A)) && lab.workspace.out.notices().is_empty(),
        "{:?}",
        lab.workspace.out.notices()
    );
    assert_eq!(lab.fault_search.steps_by_hand(&mut lab.workspace.runs[Side::A]), (found.steps.len(), true));
}

#[test]
fn without_commands_there_is_no_failover_and_nothing_is_lost() {
    let mut lab = lab("postgresql");
    lab.fault_search.choose_faults(&mut lab.workspace.out, "faults".to_owned());
    lab.apply(|lab| lab.fault_search.start(&mut lab.workspace, Side::A, lab.jobs.cores()));
    work(&mut lab, 30);
    assert_eq!((search(&lab).tally.catch(), search(&lab).tally.counted()), (None, 90));
}

#[test]
fn a_stopped_search_reports_the_runs_so_far() {
    let mut lab = lab("leader-and-followers");
    lab.apply(|lab| lab.fault_search.start(&mut lab.workspace, Side::A, lab.jobs.cores()));
    work(&mut lab, 4);
    lab.fault_search.stop(&mut lab.workspace.out);
    work(&mut lab, 2);
    assert_eq!(search(&lab).answer().map(|answer| &*answer.says), Some("It held in 12 runs."));
}

#[test]
fn a_search_within_the_contract_needs_a_guaranteed_property() {
    let mut lab = lab("postgresql");
    lab.fault_search.choose_faults(&mut lab.workspace.out, "contract".to_owned());
    lab.fault_search.choose_guarantee(&mut lab.workspace.out, "linearizable".to_owned());
    lab.apply(|lab| lab.fault_search.start(&mut lab.workspace, Side::A, lab.jobs.cores()));
    work(&mut lab, 2);
    assert!(
        lab.fault_search.search.is_none() && lab.fault_search.problem.contains("don’t promise linearizable")
    );
}
