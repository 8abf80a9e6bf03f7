//! A gesture always has a visible effect: it resumes the run, or the meters say that the run is paused.

use super::*;
use crate::design::setup::examples;
use crate::state::page::route::{Embedded, Route};

type Step = (&'static str, fn(&mut Lab));

const GESTURES: [Step; 6] = [
    ("cut", |lab| lab.toggle_link(n(1), n(2))),
    ("drag a site", |lab| drag_by(lab, n(3), 60.0)),
    ("drag a client", |lab| drag_by(lab, c(1), 90.0)),
    ("crash", |lab| lab.act_by_menu(Action::Crash(NodeId(1)))),
    ("move to", |lab| lab.apply(|lab| lab.move_to(Side::A, Target::Endpoint(n(3)), "Delhi"))),
    ("add a node", |lab| lab.apply(|lab| crate::design::membership::tests::add_node(lab, Side::A))),
];

fn drag_by(lab: &mut Lab, endpoint: Endpoint, pixels: f64) {
    let at = place(lab, endpoint);
    drag(lab, Some(Target::Endpoint(endpoint)), at, beside(at, 0.0, pixels));
}

fn opened(hash: &str, reduced_motion: bool) -> Lab {
    let mut lab = Lab::new(BASE, hash, &Preferences { reduced_motion, ..Default::default() });
    lab.resize(Size { width: 900.0, height: 540.0 });
    settle(&mut lab);
    lab
}

/// The code of the three cities, after they have played for a while.
fn shared_code() -> String {
    let mut lab = opened("#/lab", false);
    lab.apply(|lab| examples::welcome(&mut lab.workspace, "#/lab"));
    frames(&mut lab, 8_000);
    lab.run(Side::A).session.link().expect("the run fits into a link")
}

fn from_link() -> Lab {
    opened(&Route::Run(shared_code()).print(), false)
}

fn statuses(lab: &mut Lab) -> [&'static str; 3] {
    lab.meters_view().meters.map(|meter| meter.headline.status)
}

#[test]
fn a_link_and_an_embed_open_paused_and_any_gesture_resumes_them() {
    let code = shared_code();
    for route in [Route::Run(code.clone()), Route::Embed(code, Embedded::Map)] {
        for (name, gesture) in GESTURES {
            let mut lab = opened(&route.print(), false);
            assert!(!lab.clock().playing);
            gesture(&mut lab);
            assert!(lab.clock().playing, "{name}");
            assert!(!lab.meters_view().offers_play, "{name}");
        }
    }
}

#[test]
fn a_gesture_resumes_a_run_that_paused_as_a_side_effect() {
    let pauses: [Step; 2] = [
        ("Share", |lab| lab.apply(|lab| lab.teach.share.open(&mut lab.workspace))),
        ("scrubbing", |lab| lab.scrub(Time(lab.run(Side::A).session.now().0 - 1_000_000))),
    ];
    for (name, pause) in pauses {
        let mut lab = from_link();
        lab.toggle_link(n(1), n(2));
        frames(&mut lab, 4_000);
        pause(&mut lab);
        settle(&mut lab);
        assert!(!lab.clock().playing, "{name}");
        assert!(lab.act(Action::HealAll));
        assert!(lab.clock().playing, "{name}");
        frames(&mut lab, 8_000);
        assert!(lab.meters_view().meters.iter().all(|meter| !meter.headline.is_measuring), "{name}");
    }
}

#[test]
fn after_pause_or_a_step_the_run_stays_paused_and_the_meters_offer_to_play() {
    let pauses: [Step; 3] = [
        ("Pause", |lab| (0..2).for_each(|_| lab.toggle_play())),
        ("a step", Lab::step),
        ("a step back", |lab| lab.apply(|lab| playback::step_back(&mut lab.workspace, Side::A))),
    ];
    for (name, pause) in pauses {
        let mut lab = from_link();
        pause(&mut lab);
        settle(&mut lab);
        assert!(!lab.meters_view().offers_play, "{name}: the meters have finished measuring");
        lab.toggle_link(n(1), n(2));
        assert!(!lab.clock().playing && lab.meters_view().offers_play, "{name}");
        assert!(!lab.still_meters().offers_play, "a saved picture");

        lab.toggle_play();
        assert_eq!(statuses(&mut lab), ["measuring…"; 3], "{name}");
        lab.apply(|lab| lab.teach.share.open(&mut lab.workspace));
        assert!(lab.act(Action::HealAll) && lab.clock().playing, "{name}: Play has ended the pause");
    }
}

#[test]
fn reduced_motion_counts_as_pause_until_the_user_plays() {
    let mut lab = opened(&Route::Run(shared_code()).print(), true);
    lab.toggle_link(n(1), n(2));
    assert!(!lab.clock().playing && lab.meters_view().offers_play);
    lab.toggle_play();
    lab.apply(|lab| lab.teach.share.open(&mut lab.workspace));
    assert!(lab.act(Action::HealAll) && lab.clock().playing);
}

#[test]
fn a_refused_gesture_and_an_edit_of_the_script_do_not_resume_the_run() {
    let mut lab = from_link();
    assert!(!lab.act(Action::Crash(NodeId(99))));
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.seed += 1;
    assert!(lab.apply(|lab| lab.workspace.edit_script(Side::A, scenario)));
    assert!(!lab.clock().playing);
}

#[test]
fn a_presentation_keeps_its_stops() {
    let mut lab = from_link();
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    lab.toggle_link(n(1), n(2));
    assert_eq!(script(&lab).len(), 1);
    assert!(!lab.clock().playing && !lab.meters_view().offers_play);
}
