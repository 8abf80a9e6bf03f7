//! The lab's space-time diagram, checked against runs.

use netsplit_diagram::edit::{Choice, Grip, Handle};
use netsplit_diagram::outcomes::Tone;
use netsplit_diagram::record::Message;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::model::{Lock, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::{ClientId, NodeId};

use super::select::Move;
use super::*;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, played, settle};
use crate::state::run::side::Side::A;

/// The read at n2 is stale if the write takes long enough to get there.
const RACE: &str = r#"
    protocol = { name = "primary-backup", acks = 0, reads = "any" }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }]
    clients = [{ name = "c1", pace = { kind = "silent" } }, { name = "c2", x_km = 2000, pace = { kind = "silent" } }]
    script = [{ at_ms = 10, action = "write", client = "c1" }, { at_ms = 40, action = "read", client = "c2" }]
"#;

const RAFT: &str = r#"
    protocol = { name = "raft" }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", y_km = 900 }]
    clients = [{ name = "c1" }, { name = "c2" }]
"#;

fn opened(file: &str, ms: u64) -> Lab {
    let mut lab = played(0);
    assert!(lab.load(text::parse(file).expect("valid")));
    play_on(&mut lab, ms);
    lab.inspect.update_diagram(&lab.workspace, A);
    lab
}

/// Does something as the page does: in a dispatch, and followed by a render.
fn with(lab: &mut Lab, action: impl Fn(&mut SpaceTime, &mut crate::state::workspace::Workspace)) {
    lab.dispatch(crate::shell::To::A, &|lab, side| {
        action(&mut lab.inspect.views[side].spacetime, &mut lab.workspace);
    });
    lab.inspect.update_diagram(&lab.workspace, A);
}

fn state(lab: &Lab) -> &SpaceTime {
    &lab.inspect.views[A].spacetime
}

fn arrows(lab: &Lab) -> Vec<Message> {
    let (recording, view) = state(lab).shown().expect("recorded");
    view.arrows(recording).cloned().collect()
}

fn replication(lab: &Lab) -> Message {
    let is_it = |message: &Message| message.to == NodeId(1).into() && message.from.node().is_some();
    arrows(lab).into_iter().find(is_it).expect("the write is replicated")
}

fn arrowhead(lab: &Lab, message: &Message) -> Grip {
    let is_it = |grip: &Grip| matches!(&grip.handle, Handle::Arrival(address) if address.matches(message));
    state(lab).grips(lab.run(A)).into_iter().find(is_it).expect("it has a handle")
}

fn script(lab: &Lab) -> Vec<StepAction> {
    lab.run(A).session.scenario().script.iter().map(|step| step.action.clone()).collect()
}

#[test]
fn a_drag_is_one_step_and_one_unit_of_undo_and_travels_in_the_link() {
    let mut lab = opened(RACE, 100);
    let (before, message) = (lab.run(A).session.hash(), replication(&lab));
    let handle = arrowhead(&lab, &message).handle;
    with(&mut lab, |state, workspace| state.grab(workspace, A, &handle));
    for ms in [30, 50, 60] {
        with(&mut lab, |state, workspace| state.drag(workspace, A, Time(ms * 1_000_000)));
        assert_eq!(replication(&lab).end(), Time(ms * 1_000_000));
    }
    let (_, strip) = state(&lab).dragged().expect("it is dragged");
    assert_eq!(strip.iter().map(|stretch| stretch.outcome.tone).collect::<Vec<_>>(), [Tone::Good, Tone::Bad]);
    assert!(strip[1].from.0.abs_diff(40_000_000) < 1_000_000, "the read is at 40 ms: {strip:?}");
    with(&mut lab, |state, _| state.release());
    assert_eq!(script(&lab).len(), 3);
    let link = lab.run(A).session.link().expect("short");
    let mut shared = Session::open(&link).expect("valid").0;
    shared.seek(lab.run(A).session.now(), u64::MAX);
    assert_eq!(shared.hash(), lab.run(A).session.hash());
    lab.workspace.undo();
    settle(&mut lab);
    assert_eq!(lab.run(A).session.hash(), before);
}

#[test]
fn the_strip_of_a_coordinators_crash_shows_when_the_participants_block() {
    let commit = r#"
        keys = 3
        protocol = { name = "two-phase-commit" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }, { name = "n3", y_km = 2000 }]
        clients = [{ name = "c1", pace = { kind = "silent" } }]
        script = [{ at_ms = 20, action = "pair", client = "c1", first = 2, second = 3 }, { at_ms = 70, action = "crash", node = "n1" }]
    "#;
    let mut lab = opened(commit, 100);
    let crash = Handle::Step(StepAction::Do(Action::Crash(NodeId(0))), 0);
    with(&mut lab, |state, workspace| state.grab(workspace, A, &crash));
    with(&mut lab, |state, workspace| state.drag(workspace, A, Time(60_000_000)));
    let (_, strip) = state(&lab).dragged().expect("it is dragged");
    let names: Vec<_> = strip.iter().map(|stretch| stretch.outcome.name.as_str()).collect();
    assert_eq!(names, ["no violation", "blocked", "no violation"]);
    assert!(
        strip[1].from.0.abs_diff(20_000_000) < 1_000_000 && strip[1].to.0.abs_diff(40_000_000) < 1_000_000
    );
}

#[test]
fn a_message_is_dropped_and_restored() {
    let mut lab = opened(RACE, 100);
    let (before, id) = (script(&lab), replication(&lab).id);
    with(&mut lab, |state, workspace| state.choose(workspace, A, id, Choice::Drop));
    assert!(replication(&lab).lost.is_some());
    assert!(matches!(script(&lab)[0], StepAction::EditMessage { edit: MessageEdit::Drop, .. }));
    assert_eq!(state(&lab).menu(lab.run(A)).expect("it is still selected").choices, [Choice::Restore]);
    with(&mut lab, |state, workspace| state.choose(workspace, A, id, Choice::Restore));
    assert_eq!(script(&lab), before);
}

#[test]
fn locks_take_the_handles_away() {
    let is_operation =
        |grip: &Grip| matches!(grip.handle, Handle::Step(StepAction::Do(Action::Operate(..)), _));
    let grips = |lock: Option<Lock>| {
        let locked = lock.map(|lock| format!("locked = [{:?}]", lock.id())).unwrap_or_default();
        let lab = opened(&format!("{locked}\n{RACE}"), 100);
        state(&lab).grips(lab.run(A))
    };
    assert!(grips(None).iter().any(is_operation));
    let without_workload = grips(Some(Lock::Workload));
    assert!(!without_workload.is_empty() && !without_workload.iter().any(is_operation));
    assert!(grips(Some(Lock::Faults)).is_empty());
}

#[test]
fn following_gets_from_a_whole_run_to_a_few_messages() {
    let mut lab = opened(RAFT, 15_000);
    assert!(lab.run(A).session.cluster().totals().messages > 1_000);
    let menu = state(&lab).follow_menu(lab.run(A), None);
    assert!(menu[0].0 == Followed::Election(0) && menu[0].1.ends_with("wins"), "{menu:?}");

    with(&mut lab, |state, workspace| state.follow(&mut workspace.runs[A], Some(Followed::Election(0))));
    assert!((4..=24).contains(&arrows(&lab).len()), "{}", arrows(&lab).len());
    assert_eq!(state(&lab).view.lanes.len(), 3);

    let followed = Some(Followed::Operation(ClientId(1), 20));
    with(&mut lab, |state, workspace| state.follow(&mut workspace.runs[A], followed));
    assert!((2..=14).contains(&arrows(&lab).len()), "{}", arrows(&lab).len());
    assert_eq!(
        state(&lab).view.lanes.iter().filter_map(|lane| lane.client()).collect::<Vec<_>>(),
        [ClientId(1)]
    );
    assert!(narration::share(lab.run(A), state(&lab)).starts_with(&format!("{} of ", arrows(&lab).len())));

    with(&mut lab, |state, workspace| state.follow(&mut workspace.runs[A], None));
    assert!(state(&lab).window.follow && state(&lab).view.lanes.len() == 5);
}

#[test]
fn a_lane_has_the_name_that_its_node_has_on_the_map() {
    let lab = opened(include_str!("../../../../../static/runs/replication/three-cities.toml"), 1_000);
    let (recording, view) = state(&lab).shown().expect("recorded");
    assert_eq!([0, 2].map(|node| view.name(recording, NodeId(node).into())), ["Ashburn", "Tokyo"]);
}

#[test]
fn hidden_lanes_and_kinds_take_their_messages_with_them() {
    let mut lab = opened(RACE, 100);
    with(&mut lab, |state, _| state.filter.toggle_lane(NodeId(1).into()));
    assert_eq!(arrows(&lab).iter().map(|message| message.kind).collect::<Vec<_>>(), ["request", "response"]);
    with(&mut lab, |state, _| state.filter.toggle_kind("response"));
    assert_eq!(arrows(&lab).len(), 1);
}

#[test]
fn a_diagram_that_has_followed_the_run_equals_a_fresh_one() {
    let mut lab = opened(RAFT, 1_500);
    lab.scrub(Time(1_000_000_000));
    lab.act(Action::Slow(NodeId(1), 2));
    for _ in 0..20 {
        play_on(&mut lab, 10);
        lab.inspect.update_diagram(&lab.workspace, A);
    }
    with(&mut lab, |state, _| state.hold_axis(true));
    let grown = arrows(&lab);
    lab.inspect.views[A].spacetime.invalidate();
    lab.inspect.update_diagram(&lab.workspace, A);
    let ids =
        |arrows: &[Message]| arrows.iter().map(|message| (message.id, message.end())).collect::<Vec<_>>();
    assert!(!grown.is_empty());
    assert_eq!(ids(&grown), ids(&arrows(&lab)));
}

#[test]
fn a_diagram_that_has_turned_pages_addresses_messages_as_a_fresh_one_does() {
    let mut lab = opened(RAFT, 1_500);
    let start = |lab: &Lab| state(lab).shown().expect("recorded").0.scope.from;
    let first = start(&lab);
    for _ in 0..30 {
        play_on(&mut lab, 5);
        lab.inspect.views[A].spacetime.update(&lab.workspace.runs[A], Key(0), true);
    }
    assert!(start(&lab) > first + Span::from_ms(100));
    with(&mut lab, |state, _| state.hold_axis(true));
    let addresses = |lab: &Lab| {
        let (recording, _) = state(lab).shown().expect("recorded");
        recording.messages.iter().map(|message| (message.id, message.nth, message.end())).collect::<Vec<_>>()
    };
    let turned = addresses(&lab);
    lab.inspect.views[A].spacetime.invalidate();
    lab.inspect.update_diagram(&lab.workspace, A);
    assert!(!turned.is_empty());
    assert_eq!(turned, addresses(&lab));
}

#[test]
fn it_opens_on_the_last_messages_or_says_why_it_is_empty() {
    let note = |lab: &Lab| narration::note(lab.run(A), state(lab));
    let length = |lab: &Lab| state(lab).window.to().since(state(lab).window.from());
    let mut lab = opened(RACE, 900);
    assert!(!arrows(&lab).is_empty() && state(&lab).window.follow && note(&lab).is_empty());

    // Another run gets a window of its own length.
    assert!(lab.load(text::parse(RACE).expect("valid")));
    play_on(&mut lab, 20_000);
    lab.inspect.update_diagram(&lab.workspace, A);
    assert!(arrows(&lab).is_empty() && length(&lab) < Span::from_ms(200));
    assert_eq!(note(&lab), crate::inspect::views::texts::NO_ARROWS);
}

#[test]
fn an_election_timer_is_dragged() {
    let mut lab = opened(RAFT, 1_000);
    with(&mut lab, |state, workspace| state.follow(&mut workspace.runs[A], Some(Followed::Election(0))));
    let timer = |lab: &Lab| {
        state(lab).grips(lab.run(A)).into_iter().find(|grip| matches!(grip.handle, Handle::Timer { .. }))
    };
    let grip = timer(&lab).expect("a timer fires");
    let earlier = Time(grip.range.0.0.midpoint(grip.at.0));
    with(&mut lab, |state, workspace| state.grab(workspace, A, &grip.handle));
    with(&mut lab, |state, workspace| state.drag(workspace, A, earlier));
    assert_eq!(timer(&lab).map(|moved| (moved.handle, moved.at)), Some((grip.handle, earlier)));
    assert!(matches!(script(&lab)[..], [StepAction::SetTimeout { .. }]));
}

#[test]
fn keys_walk_along_a_lane_and_across() {
    let mut lab = opened(RACE, 100);
    let mut go = |step| {
        with(&mut lab, |state, workspace| {
            state.move_selection(&mut workspace.runs[A], step, &mut workspace.out);
        });
        let (event, _) = lab.run(A).selected_event().expect("an event is selected");
        let one = &state(&lab).causality()[0];
        assert_eq!(one.anchor, event);
        state(&lab).ends().into_iter().find(|end| end.event == event).expect("it is drawn")
    };
    let (last, earlier) = (go(Move::Later), go(Move::Earlier));
    assert!(earlier.event < last.event && earlier.lane == last.lane);
    assert_eq!(go(Move::Last), last);
    assert_ne!(go(Move::PreviousLane).lane, last.lane);
    assert_eq!(go(Move::NextLane).lane, last.lane);
}
