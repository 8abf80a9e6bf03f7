//! The fault search, with its workers run in the test's own thread.

mod replays;

use crate::state::worker::Worker;
use netsplit_experiments::fault_search::Counterexample;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::*;
use crate::Preferences;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::examples::place_of;
use crate::state::geometry::Size;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::{JobQueue, WORKERS};
use crate::state::run::side::Side;

fn lab(example: &str) -> Lab {
    let mut lab = Lab::new("", "#/lab", &Preferences { cores: 3, ..Preferences::default() });
    lab.resize(Size { width: 800.0, height: 300.0 });
    lab.open_example(place_of(example));
    settle(&mut lab);
    lab
}

/// Runs the workers in turn, the last one first, for at most this many slices each.
fn work(lab: &mut Lab, slices: usize) {
    let mut benches: [Worker; WORKERS as usize] = Default::default();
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
    lab.check.fault_search.search.as_ref().expect("there is a search")
}

/// Searches with three workers, each of which plays at most this many runs.
fn find(lab: &mut Lab, guarantee: &str, faults: &str, runs: usize) -> Option<Counterexample> {
    lab.check.fault_search.choose_guarantee(&mut lab.workspace.out, guarantee.to_owned());
    lab.check.fault_search.choose_faults(&mut lab.workspace.out, faults.to_owned());
    lab.apply(|lab| lab.check.fault_search.start(&mut lab.workspace, Side::A, lab.state.jobs.cores()));
    finish(lab, runs)
}

fn finish(lab: &mut Lab, runs: usize) -> Option<Counterexample> {
    work(lab, runs);
    if matches!(lab.check.fault_search.search()?.phase, Phase::Searching) {
        lab.check.fault_search.stop(&mut lab.workspace.out);
    }
    work(lab, 2);
    lab.check.fault_search.search()?.answer()?.found.clone()
}

#[test]
fn the_user_tries_first_and_then_the_search_shows_its_result() {
    let mut lab = lab("postgresql");
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.protocol.parameters.remove("demotion");
    assert!(lab.load(scenario));
    lab.check.fault_search.choose_guarantee(&mut lab.workspace.out, "no-lost-writes".to_owned());
    assert_eq!(lab.check.fault_search.describe_attempt(&mut lab.workspace.runs[Side::A]), texts::TRY_IT);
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
        lab.check.fault_search.describe_attempt(&mut lab.workspace.runs[Side::A]),
        "Your run violates this guarantee in 5 steps."
    );
    lab.apply(|lab| lab.check.fault_search.start(&mut lab.workspace, Side::A, lab.state.jobs.cores()));
    work(&mut lab, 1_000);
    let found = search(&lab).answer().and_then(|answer| answer.found.clone()).expect("it is found");
    assert!(found.steps.len() <= 2, "{found:?}");
    assert_eq!(search(&lab).score(), Some(texts::you_needed("5 steps")));
    lab.apply(|lab| lab.check.fault_search.open_failure(&mut lab.workspace));
    assert!(
        lab.check.fault_search.shows_failure(lab.run(Side::A)) && lab.workspace.out.notices().is_empty(),
        "{:?}",
        lab.workspace.out.notices()
    );
    assert_eq!(
        lab.check.fault_search.steps_by_hand(&mut lab.workspace.runs[Side::A]),
        (found.steps.len(), true)
    );
}

#[test]
fn without_commands_there_is_no_failover_and_nothing_is_lost() {
    let mut lab = lab("postgresql");
    lab.check.fault_search.choose_faults(&mut lab.workspace.out, "faults".to_owned());
    lab.check.fault_search.choose_guarantee(&mut lab.workspace.out, "no-lost-writes".to_owned());
    lab.apply(|lab| lab.check.fault_search.start(&mut lab.workspace, Side::A, lab.state.jobs.cores()));
    work(&mut lab, 30);
    assert_eq!((search(&lab).tally.first_violation(), search(&lab).tally.counted()), (None, 90));
}

#[test]
fn a_stopped_search_reports_the_runs_so_far() {
    let mut lab = lab("leader-and-followers");
    lab.apply(|lab| lab.check.fault_search.start(&mut lab.workspace, Side::A, lab.state.jobs.cores()));
    work(&mut lab, 4);
    lab.check.fault_search.stop(&mut lab.workspace.out);
    work(&mut lab, 2);
    assert_eq!(search(&lab).answer().map(|answer| &*answer.says), Some("No violation found in 12 runs."));
}

#[test]
fn a_search_within_the_contract_needs_a_guaranteed_property() {
    let mut lab = lab("postgresql");
    lab.check.fault_search.choose_faults(&mut lab.workspace.out, "contract".to_owned());
    lab.check.fault_search.choose_guarantee(&mut lab.workspace.out, "linearizable".to_owned());
    lab.apply(|lab| lab.check.fault_search.start(&mut lab.workspace, Side::A, lab.state.jobs.cores()));
    work(&mut lab, 2);
    assert!(
        lab.check.fault_search.search.is_none()
            && lab.check.fault_search.problem.contains("don’t guarantee “linearizable”")
    );
}

#[test]
#[ignore = "slow"]
fn the_first_screen_survives_common_faults_and_both_next_steps_find_a_failure() {
    let mut lab = lab(crate::state::examples::WELCOME);
    let guarantee = lab.check.fault_search.guarantee(lab.shown_run()).to_owned();
    assert_eq!((guarantee.as_str(), find(&mut lab, &guarantee, "all", 4)), ("linearizable", None));
    assert!(search(&lab).answer().expect("it was stopped").details[0].starts_with("This isn’t a proof."));
    let (harder, _) = lab.check.fault_search.harder_faults().expect("disks weren't wiped");
    assert!(find(&mut lab, &guarantee, harder, 20).is_some());

    assert_eq!(find(&mut lab, &guarantee, "all", 1), None);
    lab.apply(|lab| lab.search_weaker_mode(Side::A));
    assert!(finish(&mut lab, 30).is_some());
    assert_eq!(search(&lab).other_run(lab.run(Side::A)), None);
    lab.undo();
    assert!(search(&lab).other_run(lab.run(Side::A)).is_some());
}

#[test]
#[ignore = "slow"]
fn undo_the_panel_and_a_new_search_all_return_to_the_users_run() {
    let mut lab = lab("quorum-of-three");
    play_on(&mut lab, 500);
    assert!(lab.act(Action::Pause(NodeId(2))));
    play_on(&mut lab, 2_500);
    let state = |lab: &Lab| (lab.run(Side::A).session.scenario().clone(), lab.run(Side::A).session.hash());
    let own = state(&lab);
    find(&mut lab, "linearizable", "clocks", 20).expect("a skewed clock reorders writes");
    // Replaying it twice is still one step to undo.
    lab.apply(Lab::replay_failure);
    lab.apply(Lab::replay_failure);
    assert!(lab.check.fault_search.shows_failure(lab.run(Side::A)));
    lab.undo();
    settle(&mut lab);
    assert_eq!(state(&lab).0, own.0);

    lab.scrub(Time(3_000_000_000));
    settle(&mut lab);
    lab.apply(Lab::replay_failure);
    lab.apply(|lab| lab.check.fault_search.return_to_own_run(&mut lab.workspace));
    settle(&mut lab);
    assert_eq!((state(&lab), lab.subject()), (own.clone(), None));

    lab.apply(Lab::replay_failure);
    find(&mut lab, "converges", "partitions", 1);
    assert_eq!(state(&lab), own);
}
