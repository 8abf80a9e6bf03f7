//! Playing, stepping and scrubbing, and the results that follow the run.

use netsplit_checkers::VerdictKind;
use netsplit_sim::frame::Status;
use netsplit_sim::setup::Position;
use netsplit_sim::time::Span;

use super::*;

#[test]
fn reduced_motion_disables_autoplay() {
    assert!(!lab().clock().playing);
    assert!(Lab::new(BASE, "", &Preferences::default()).clock().playing);
}

#[test]
fn playing_turns_real_time_into_virtual_time() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 1_000);
    assert_eq!(lab.run(Side::A).session.now(), Time(20_000_000), "one second is 20 ms");
    lab.apply(|lab| playback::change_speed(&mut lab.workspace, 1));
    frames(&mut lab, 1_000);
    assert_eq!(lab.run(Side::A).session.now(), Time(70_000_000), "and 50 ms one speed up");
    lab.toggle_play();
    frames(&mut lab, 1_000);
    assert_eq!(lab.run(Side::A).session.now(), Time(70_000_000));
}

#[test]
fn a_frame_after_a_hidden_tab_does_not_jump() {
    let mut lab = lab();
    lab.toggle_play();
    lab.tick(60_000.0, &mut || true);
    assert_eq!(
        lab.run(Side::A).session.now(),
        Time(2_000_000),
        "a frame stands for a tenth of a second at most"
    );
}

#[test]
fn scrubbing_goes_back_and_forth_on_the_same_run() {
    let mut lab = lab();
    play(&mut lab, 5_000);
    let (end, hash) = (lab.run(Side::A).session.now(), lab.run(Side::A).session.hash());
    lab.scrub(Time(30_000_000));
    frames(&mut lab, 40);
    assert_eq!(lab.run(Side::A).session.now(), Time(30_000_000));
    assert_eq!(lab.run(Side::A).session.horizon(), end);
    lab.scrub(end);
    frames(&mut lab, 40);
    assert_eq!((lab.run(Side::A).session.now(), lab.run(Side::A).session.hash()), (end, hash));
    lab.scrub(Time(u64::MAX));
    assert_eq!(lab.run(Side::A).session.now(), end, "there is nothing beyond the horizon");
}

#[test]
fn a_step_is_one_event_and_says_what_it_was() {
    let mut lab = lab();
    let before = lab.run(Side::A).session.cluster().trace().len();
    let effects = lab.dispatch(To::A, &|lab, _| playback::step(&mut lab.workspace));
    assert!(lab.run(Side::A).session.cluster().trace().len() > before);
    assert!(matches!(&effects[..], [Effect::Announce(text)] if text.ends_with('.')), "{effects:?}");
}

#[test]
fn the_panels_follow_the_run() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 10_000);
    let results = checks::check_results(&mut lab.run_mut(Side::A).session, None);
    assert_eq!(results.len(), netsplit_checkers::LIVE.len() - 1, "nothing is written together");
    assert!(results.iter().all(|check| check.promised && check.kind != VerdictKind::Broken));
    lab.run_mut(Side::A).session.metrics();
    assert!(!crate::inspect::charts::visibility::strips(lab.run(Side::A), &[]).places.is_empty());
    let rows = checks::changed(lab.run(Side::A));
    let write = rows.iter().find(|row| row.metric.name == "write.p50_ms").expect("writes");
    assert!(write.metric.value.is_some_and(|ms| ms > 5.0), "{write:?}");
    lab.act_by_menu(Action::Move(n(3), Position { x_km: 4_000, y_km: 600 }));
    frames(&mut lab, 20_000);
    lab.run_mut(Side::A).session.metrics();
    let rows = checks::changed(lab.run(Side::A));
    let moved = rows.iter().find(|row| row.metric.name == "write.p50_ms").expect("writes");
    assert!(moved.recent > write.recent, "{moved:?}");
}

#[test]
fn reading_anywhere_shows_a_violation_with_its_witness() {
    let mut lab = lab();
    lab.open_example(1);
    lab.choose_speed(16);
    lab.toggle_play();
    frames(&mut lab, 3_000);
    let results = checks::check_results(&mut lab.run_mut(Side::A).session, Some("linearizable"));
    let check = results.iter().find(|check| check.open).expect("unfolded");
    assert_eq!((check.kind, check.promised), (VerdictKind::Broken, false));
    assert!(!check.sentence.is_empty() && !check.operations.is_empty());
    let at = check.at.expect("it has an instant");
    lab.scrub(at);
    frames(&mut lab, 100);
    assert_eq!(lab.run(Side::A).session.now(), at);
}

#[test]
fn a_busy_frame_stops_when_its_time_is_up_and_the_run_stays_right() {
    let mut lab = lab();
    lab.choose_speed(18);
    lab.toggle_play();
    for _ in 0..10 {
        let mut looks = 0;
        lab.tick(100.0, &mut || {
            looks += 1;
            looks < 2
        });
    }
    assert!(
        lab.run(Side::A).session.now() < Time::ZERO + Span::from_s(10),
        "the frames had no time for more"
    );
    assert!(lab.workspace.clock.playing && !lab.workspace.clock.rebuilding);
    lab.act_by_menu(Action::Crash(NodeId(0)));
    assert_eq!(lab.picture(Side::A).nodes[0].status, Status::Down);
}

#[test]
fn the_second_example_violates_a_guarantee_soon_enough_to_be_watched() {
    let mut lab = lab();
    lab.open_example(1);
    lab.toggle_play();
    frames(&mut lab, 12_000);
    let results = checks::check_results(&mut lab.run_mut(Side::A).session, None);
    let broken: Vec<_> =
        results.iter().filter(|check| check.kind == VerdictKind::Broken).map(|check| check.name).collect();
    assert!(broken.contains(&"linearizable"), "{broken:?} after twelve seconds at the speed of the start");
}
