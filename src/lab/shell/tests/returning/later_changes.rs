//! The notice after a gesture in the past.

use netsplit_gradebook::assignment::Assignment;
use netsplit_scenario::model::{Lock, Step};
use netsplit_sim::history::Call;
use netsplit_sim::ids::Key;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use super::*;
use crate::map::health::tests::{running, world};
use crate::map::round_trip::tests::drag_tokyo;
use crate::state::page::outbox::Offer;

const READ: Action = Action::Operate(ClientId(0), Call::Read { key: Key(0) });

fn does(lab: &mut Lab, action: &dyn Fn(&mut Lab)) {
    lab.dispatch(To::A, &|lab, _| action(lab));
    settle(lab);
}

fn act(lab: &mut Lab, action: &Action) {
    does(lab, &|lab| assert!(lab.act(action.clone())));
}

fn rewind(lab: &mut Lab) {
    does(lab, &|lab| lab.scrub(Time::ZERO + Span::from_s(2)));
}

/// A lab whose playhead is at 2 s, with these actions at 4 s, 6 s and so on.
fn in_the_past(later: &[Action]) -> Lab {
    let mut lab = running(world("raft", &[]));
    for action in later {
        act(&mut lab, action);
        play_on(&mut lab, 2_000);
    }
    rewind(&mut lab);
    lab
}

/// The notice's text, and whether it has the button.
fn notice(lab: &Lab) -> Option<(&str, bool)> {
    let notice =
        lab.workspace.out.notices().iter().find(|notice| notice.text.starts_with("Later changes"))?;
    Some((&notice.text, notice.offer == Some(Offer::DropLaterChanges)))
}

fn drop_them(lab: &mut Lab) {
    does(lab, &|lab| lab.accept(Offer::DropLaterChanges));
}

#[test]
fn an_old_drag_can_be_dropped_even_after_the_playhead_has_passed_it() {
    let mut lab = running(world("raft", &[]));
    drag_tokyo(&mut lab, "Singapore")(&mut lab);
    assert_eq!(notice(&lab), None);
    rewind(&mut lab);
    let release = drag_tokyo(&mut lab, "Boardman");
    play(&mut lab, 400);
    assert_eq!((script(&lab).len(), notice(&lab)), (2, None), "it waits for the end of the drag");
    release(&mut lab);
    let (text, has_button) = notice(&lab).expect("it is shown");
    assert!(
        text.starts_with("Later changes still apply: moved Tokyo to Singapore at 4") && has_button,
        "{text}"
    );

    play_on(&mut lab, 3_000);
    assert_eq!(lab.run(Side::A).names.sites[2], "Singapore");
    drop_them(&mut lab);
    assert_eq!((lab.run(Side::A).names.sites[2].as_str(), notice(&lab)), ("Boardman", None));
    does(&mut lab, &|lab| lab.accept(Offer::Undo));
    assert_eq!(lab.run(Side::A).names.sites[2], "Singapore");
}

#[test]
fn the_workload_stays_and_a_long_list_is_counted() {
    let (pace, crash) = (Action::SetPace(ClientId(0), Pace::Silent), Action::Crash(NodeId(0)));
    let mut lab = in_the_past(&[READ, pace, crash, Action::Restart(NodeId(0)), Action::Isolate(n(2))]);
    act(&mut lab, &READ);
    assert_eq!(notice(&lab), None, "a request changes nothing");
    act(&mut lab, &Action::Crash(NodeId(2)));
    let (text, _) = notice(&lab).expect("it is shown");
    assert!(text.contains(": crashed Ashburn at 8") && text.ends_with(" and 1 more."), "{text}");
    drop_them(&mut lab);
    assert_eq!(script(&lab).len(), 4);

    act(&mut lab, &Action::SetPace(ClientId(0), Pace::Open { per_second: 5.0 }));
    drop_them(&mut lab);
    assert_eq!(script(&lab).last(), Some(&&StepAction::Do(READ)), "the old load would overrule the new one");
}

#[test]
fn faults_that_were_never_played_cause_no_notice() {
    let mut scenario = world("raft", &[]);
    let action = StepAction::Do(Action::Crash(NodeId(0)));
    scenario.script.push(Step { at: Time::ZERO + Span::from_s(9), action });
    let mut lab = running(scenario);
    act(&mut lab, &Action::Crash(NodeId(1)));
    assert_eq!(notice(&lab), None);
}

#[test]
fn undoing_the_gesture_withdraws_the_notice() {
    let mut lab = in_the_past(&[Action::Crash(NodeId(0))]);
    act(&mut lab, &Action::Crash(NodeId(1)));
    assert!(notice(&lab).is_some());
    does(&mut lab, &Lab::undo);
    assert_eq!(notice(&lab), None);
}

#[test]
fn both_runs_of_a_comparison_drop_them_and_one_undo_restores_them() {
    let mut lab = in_the_past(&[Action::Crash(NodeId(0))]);
    let steps = |lab: &Lab| Side::BOTH.map(|side| lab.run(side).session.scenario().script.len());
    does(&mut lab, &Lab::start_comparison);
    act(&mut lab, &Action::Crash(NodeId(1)));
    assert_eq!(notice(&lab).map(|(text, _)| text.matches("crashed").count()), Some(1));
    drop_them(&mut lab);
    assert_eq!(steps(&lab), [1, 1]);
    does(&mut lab, &|lab| lab.accept(Offer::Undo));
    assert_eq!(steps(&lab), [2, 2]);
}

#[test]
fn locked_changes_are_named_but_cant_be_dropped() {
    let moving = Action::Move(n(1), netsplit_sim::setup::Position { x_km: 1, y_km: 1 });
    let crash = Action::Crash(NodeId(0));
    for (lock, later, gesture) in [(Lock::Faults, &crash, &moving), (Lock::Move, &moving, &crash)] {
        let mut scenario = world("raft", &[]);
        scenario
            .script
            .push(Step { at: Time::ZERO + Span::from_s(3), action: StepAction::Do(later.clone()) });
        scenario.locked = [lock].into_iter().collect();
        let mut lab = running(scenario);
        rewind(&mut lab);
        act(&mut lab, gesture);
        assert_eq!(notice(&lab).map(|(_, has_button)| has_button), Some(false), "{lock:?}");
    }
}

#[test]
fn changes_that_an_assignment_prescribes_cant_be_dropped() {
    let mut lab = in_the_past(&[Action::Crash(NodeId(0))]);
    let start = lab.run(Side::A).session.scenario().clone();
    let mode = &mut lab.workspace.page.hosting.assignment;
    (mode.code, mode.rules) = (Some(String::new()), Some((Assignment::default().terms, start)));
    mode.check_rules = Some(|_, start, run| {
        if start.script.iter().all(|step| run.script.contains(step)) {
            Ok(run)
        } else {
            Err("Fixed".to_owned())
        }
    });
    assert!(lab.act(Action::Crash(NodeId(1))));
    assert_eq!(notice(&lab).map(|(_, has_button)| has_button), Some(false));
}

#[test]
fn a_presentation_keeps_its_later_steps_secret() {
    let mut lab = in_the_past(&[Action::Crash(NodeId(0))]);
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    assert!(lab.act(Action::Crash(NodeId(1))));
    assert_eq!(notice(&lab), None);
}
