//! Replays under another protocol, and their comparisons.

use netsplit_experiments::replication_modes;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use crate::results::reset;
use crate::results::status::tests::said;
use crate::results::why::lost_writes;
use crate::results::why::tests::{SYNCHRONOUS, TOKYO, failed_over, heal, isolate, three_cities};
use crate::run::side::Side;
use crate::shell::To;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::{Effect, Lab};

fn switch(lab: &mut Lab, protocol: &str) {
    let mode = replication_modes::MODES.iter().find(|mode| mode.protocol == protocol);
    lab.switch_mode(Side::A, mode.expect("it is on the menu").id);
}

/// Runs frames until the run stops, and counts them.
fn frames_to_the_end(lab: &mut Lab) -> usize {
    (0..2_000)
        .take_while(|_| {
            lab.clock().playing && {
                lab.tick(20.0, &mut || true);
                true
            }
        })
        .count()
}

fn after_a_loss() -> (Lab, usize, Time) {
    let mut lab = failed_over();
    heal(&mut lab, 2_000);
    lab.workspace.page.reduced_motion = false;
    let (lost, now) = (lost_writes::count(lab.run_mut(Side::A)), lab.run(Side::A).session.now());
    (lab, lost, now)
}

#[test]
fn a_switch_plays_from_just_before_the_first_fault_and_ends_on_the_comparison() {
    let (mut lab, lost, now) = after_a_loss();
    switch(&mut lab, "raft");
    assert!(said(&mut lab).starts_with("Replaying the same faults with"), "{}", said(&mut lab));
    assert!((2_000.0..3_000.0).contains(&lab.run(Side::A).session.seek_target().as_ms()));
    let frames = frames_to_the_end(&mut lab);
    assert!((200..=310).contains(&frames), "about six seconds: {frames}");
    assert_eq!(lab.run(Side::A).session.now(), now);
    let text = said(&mut lab);
    assert!(text.contains(&format!(": {lost} lost writes → 0; ")), "{text}");
    lab.act(Action::Crash(NodeId(0)));
    lab.tick(20.0, &mut || true);
    assert!(!said(&mut lab).contains('→'), "a new fault is news");
}

#[test]
fn a_second_switch_during_a_replay_still_covers_the_whole_run() {
    let (mut lab, _, now) = after_a_loss();
    switch(&mut lab, "raft");
    (0..50).for_each(|_| drop(lab.tick(20.0, &mut || true)));
    lab.switch_protocol("abd");
    frames_to_the_end(&mut lab);
    assert_eq!(lab.run(Side::A).session.now(), now);
}

#[test]
fn with_reduced_motion_the_comparison_comes_immediately_and_names_the_price() {
    let mut lab = three_cities(SYNCHRONOUS);
    isolate(&mut lab, TOKYO, 3_000);
    switch(&mut lab, "gossip");
    assert!(!lab.clock().playing);
    settle(&mut lab);
    let text = said(&mut lab);
    assert!(text.contains("unserved requests → 0") && text.contains("; now "), "{text}");
    assert!(text.contains(" stale reads") && !text.contains(" 0 stale"), "{text}");
}

#[test]
fn reset_clears_the_faults_and_back_leads_to_the_old_run() {
    let mut lab = failed_over();
    play_on(&mut lab, 20_000);
    let now = lab.run(Side::A).session.now();
    assert!(reset::can_reset(&lab.workspace));
    let effects = lab.dispatch(To::A, &|lab, _| reset::reset(&mut lab.workspace));
    settle(&mut lab);
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Address(_))));
    assert!(lab.run(Side::A).session.scenario().script.is_empty() && lab.run(Side::A).session.now() < now);
    assert!(!reset::can_reset(&lab.workspace) && lost_writes::count(lab.run_mut(Side::A)) == 0);
}
