//! The space-time diagram, checked against runs.

use netsplit_scenario::describe::fault_spans::FaultCategory;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::drawing::{COLOURS, svg};
use super::picture::{Arrow, Picture, Tip};
use super::*;
use crate::run::side::Side;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, played};
use crate::views::time_window::WindowIntent;

fn whole(lab: &mut Lab) -> Picture {
    let now = lab.run(Side::A).session.now();
    lab.views[Side::A].spacetime.window.update(WindowIntent::ShowedAll, now);
    lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A])
}

fn count(lab: &Lab, wanted: impl Fn(EventKind) -> bool) -> usize {
    lab.run(Side::A).session.cluster().trace().kept().iter().filter(|event| wanted(event.kind)).count()
}

#[test]
fn every_message_in_view_is_an_arrow_between_its_lines() {
    let mut lab = played(400);
    lab.views[Side::A].spacetime.unfolded = true;
    let picture = whole(&mut lab);
    let ended = count(&lab, |kind| matches!(kind, EventKind::Delivered { .. } | EventKind::Dropped { .. }));
    let (under, arrows): (Vec<&Arrow>, Vec<&Arrow>) =
        picture.arrows.iter().partition(|arrow| arrow.tip == Tip::Under);
    assert!(picture.left_out == 0 && ended > 20);
    assert_eq!(arrows.len(), ended);
    assert!(under.len() >= lab.run(Side::A).frame.flights.len());
    for arrow in &picture.arrows {
        assert!(arrow.from.x <= arrow.to.x, "time goes to the right: {arrow:?}");
        assert!(picture.lines.iter().any(|line| line.y == arrow.from.y), "{arrow:?}");
    }
}

#[test]
fn changing_the_past_leaves_nothing_of_the_old_trace() {
    let mut lab = played(500);
    let _ = whole(&mut lab);
    // The view is not updated while the trace is shorter.
    lab.scrub(Time(100_000_000));
    lab.act(Action::Crash(NodeId(1)));
    play_on(&mut lab, 900);
    let after = whole(&mut lab);
    lab.views[Side::A].spacetime.invalidate();
    assert_eq!(after, whole(&mut lab));
    assert!(after.bands.iter().any(|band| band.trouble == FaultCategory::Down));
}

#[test]
fn heartbeats_are_hidden_but_messages_of_operations_are_not() {
    let mut lab = played(0);
    lab.switch_protocol("raft");
    for client in 0..lab.run(Side::A).names.clients.len() as u16 {
        lab.act(Action::SetPace(ClientId(client), netsplit_sim::setup::Pace::Silent));
    }
    play_on(&mut lab, 8_000);
    let now = lab.run(Side::A).session.now();
    let _ = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]);
    lab.views[Side::A].spacetime.window.update(WindowIntent::Zoomed { factor: 10.0, at: None }, now);
    let folded = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]);
    lab.views[Side::A].spacetime.unfolded = true;
    let unfolded = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]);
    assert!(unfolded.arrows.len() > 10, "{}", unfolded.arrows.len());
    assert!(folded.arrows.len() * 10 < unfolded.arrows.len(), "{}", folded.arrows.len());
    // When clients send requests, every response stays visible.
    let mut lab = played(600);
    let _ = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]);
    for (id, event) in lab.run(Side::A).session.cluster().trace().kept().iter().enumerate() {
        if let EventKind::Returned { .. } | EventKind::Visible { .. } | EventKind::Noted { .. } = event.kind {
            assert!(!lab.views[Side::A].spacetime.index.is_routine(id as u32), "{event:?}");
        }
    }
}

#[test]
fn a_long_run_is_thinned_and_says_so() {
    let mut lab = played(0);
    while lab.run(Side::A).session.cluster().trace().len() < 30_000 {
        play_on(&mut lab, 2_000);
    }
    lab.views[Side::A].spacetime.unfolded = true;
    let picture = whole(&mut lab);
    assert!(picture.arrows.len() < 1_500, "{}", picture.arrows.len());
    assert!(picture.dots.len() < picture.lines.len() * 620, "{}", picture.dots.len());
    let sent = count(&lab, |kind| matches!(kind, EventKind::Sent { .. }));
    let told = picture.left_out + picture.arrows.len();
    assert!(told.abs_diff(sent) < sent / 10 + 100, "{told} of {sent}");
    let note = narration::note(lab.run(Side::A), &lab.views[Side::A].spacetime, &picture);
    assert!(note.contains("not shown"), "{note}");
}

#[test]
fn the_file_is_markup_that_is_well_formed() {
    let mut lab = played(400);
    lab.run_mut(Side::A).select(Some(Selected::Event(EventId(40))));
    let picture = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]);
    let text = svg(&picture, "n1 < n2");
    assert!(text.starts_with("<svg xmlns=") && text.trim_end().ends_with("</svg>"));
    assert!(
        text.contains("<title>") && text.contains("<desc>n1 &lt; n2</desc>") && text.contains(">n1</text>")
    );
    assert_eq!(text.matches('<').count(), text.matches('>').count(), "no text breaks the markup");
    assert!(["NaN", "Minf", "\"inf", " inf "].iter().all(|bad| !text.contains(bad)));
}

#[test]
fn the_colours_of_the_file_are_those_of_the_light_theme() {
    let sheet = include_str!("../../../../static/styles/lab/base.css");
    for (name, colour) in COLOURS {
        assert!(sheet.contains(&format!("{name}: var(--if-light, {colour}) ")), "{name}");
    }
}

#[test]
fn a_crash_is_a_band_on_its_line() {
    let mut lab = played(0);
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    let node = NodeId(1);
    let step = |ms: u64, action| Step { at: Time(ms * 1_000_000), action };
    scenario.script = vec![
        step(100, StepAction::Do(Action::Crash(node))),
        step(200, StepAction::Do(Action::Restart(node))),
    ];
    assert!(lab.load(scenario));
    play_on(&mut lab, 400);
    let picture = whole(&mut lab);
    let [band] = picture.bands.as_slice() else { panic!("{:?}", picture.bands) };
    let span = [100, 200].map(|ms| lab.views[Side::A].spacetime.window.x(Time(ms * 1_000_000)));
    assert_eq!((band.trouble, band.y, [band.from, band.to]), (FaultCategory::Down, picture.lines[1].y, span));
}

#[test]
fn keys_walk_along_a_line_and_across() {
    let mut lab = played(400);
    let mut go = |key: &str| -> (EventId, f64) {
        lab.views[Side::A].spacetime.move_selection(
            &mut lab.workspace.runs[Side::A],
            key,
            &mut lab.workspace.out,
        );
        let Some(Selected::Event(event)) = lab.run(Side::A).selected else { panic!("an event is selected") };
        let dots = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]).dots;
        (event, dots.iter().find(|dot| dot.event == event).expect("it is brought into view").at.y)
    };
    let (first, line) = go("ArrowRight");
    let (back, same) = go("ArrowLeft");
    assert!(back < first && same == line);
    assert_eq!(go("ArrowRight"), (first, line));
    assert!(go("Home").0 < back);
    let (up, down) = (go("ArrowUp").1, go("ArrowDown").1);
    assert!(up <= line && down > up);
}
