//! Manual faults, commands and operations, switching protocols, and inspecting nodes.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::frame::Status;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::{ClientId, Key, MessageId, NodeId, Value};
use netsplit_sim::protocol::{Fault, Needs};
use netsplit_sim::setup::Pace;

use super::{c, frames, lab, menu, n, play, press, press_item, push, script};
use crate::design::setup::controls::{Entry, Field};
use crate::design::setup::settings::{self, Settings};
use crate::inspect::views::selected_write;
use crate::map::menu::model::Command;
use crate::shell::tests::driver::Driver;
use crate::shell::{Lab, To};
use crate::state::geometry::Point;
use crate::state::page::effect::Effect;
use crate::state::page::keystroke::MapKey;
use crate::state::page::outbox::Tone;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

fn protocols() -> impl Iterator<Item = &'static str> {
    netsplit_protocols::ALL.iter().map(|entry| (entry.about)().id)
}

/// A paused run with a message far from every node.
fn with_a_message() -> (Lab, MessageId, Point) {
    let mut lab = lab();
    lab.toggle_play();
    for _ in 0..200 {
        frames(&mut lab, 20);
        let mut flights = Vec::new();
        lab.map(Side::A).flights(&mut flights);
        let endpoints = lab.picture(Side::A);
        let far = |at: Point| {
            endpoints.nodes.iter().all(|node| node.endpoint.at.distance(at) > 60.0)
                && endpoints.clients.iter().all(|client| client.endpoint.at.distance(at) > 60.0)
        };
        if let Some(flight) = flights.iter().find(|flight| flight.message.is_some() && far(flight.at)) {
            let (message, at) = (flight.message.expect("it is on its way"), flight.at);
            return (lab, message, at);
        }
    }
    panic!("four seconds of the page without a message between nodes");
}

fn flight_is_held(lab: &Lab, message: MessageId) -> Option<bool> {
    let flights = &lab.run(Side::A).frame.flights;
    flights.iter().find(|flight| flight.message == message).map(|flight| flight.held.is_some())
}

#[test]
fn a_message_is_pressed_held_and_released() {
    let (mut lab, message, at) = with_a_message();
    let beside = Point::new(at.x + 7.0, at.y - 6.0);
    press(&mut lab, None, beside);
    assert!(!lab.workspace.clock.playing, "a message that is pressed waits");
    lab.release(beside);
    let menu = menu(&lab).expect("its menu is open");
    assert_eq!(lab.maps[Side::A].menu(), Some(Target::Message(message)));
    let names: Vec<_> = menu.items.iter().map(|item| item.name).collect();
    assert_eq!(names, ["hold", "drop", "duplicate"]);
    assert!(menu.facts.iter().any(|(name, value)| name == "route" && value.contains(" to ")), "{menu:?}");
    press_item(&mut lab, "hold", 0);
    assert!(lab.workspace.clock.playing, "and the run goes on when the menu has closed");
    assert_eq!(flight_is_held(&lab, message), Some(true));
    frames(&mut lab, 3_000);
    let place = lab.map(Side::A).place_of_message(message).expect("still there");
    assert!(place.distance(at) < 3.0, "where it was held");
    assert!(matches!(script(&lab)[..], [StepAction::Do(Action::HoldMessage(..))]));
    lab.open_menu(Target::Message(message));
    press_item(&mut lab, "release", 0);
    frames(&mut lab, 3_000);
    assert_eq!(flight_is_held(&lab, message), None, "it arrived");
    lab.undo();
    frames(&mut lab, 1_000);
    assert_eq!(flight_is_held(&lab, message), Some(true), "undo holds it again");
}

#[test]
fn a_message_is_dropped_and_undo_brings_it_back() {
    let (mut lab, message, at) = with_a_message();
    lab.toggle_play();
    let hash = lab.run(Side::A).session.hash();
    press(&mut lab, None, at);
    lab.release(at);
    press_item(&mut lab, "drop", 0);
    assert!(!lab.workspace.clock.playing, "a run that stood still stands still");
    assert_eq!(flight_is_held(&lab, message), None);
    lab.undo();
    frames(&mut lab, 200);
    assert_eq!(flight_is_held(&lab, message), Some(false));
    assert_eq!(lab.run(Side::A).session.hash(), hash);
}

#[test]
fn a_drag_that_begins_on_a_message_is_a_stroke_and_the_run_continues() {
    let (mut lab, _, at) = with_a_message();
    press(&mut lab, None, at);
    lab.move_pointer(Point::new(at.x + 40.0, at.y));
    assert!(lab.workspace.clock.playing && lab.maps[Side::A].menu().is_none());
    lab.release(Point::new(at.x + 40.0, at.y));
    assert!(lab.maps[Side::A].menu().is_none());
}

#[test]
fn an_endpoint_under_the_pointer_takes_precedence_over_a_message() {
    let (mut lab, _, at) = with_a_message();
    press(&mut lab, Some(Target::Endpoint(n(1))), at);
    lab.release(at);
    assert!(lab.maps[Side::A].menu().is_none() && lab.workspace.clock.playing);
}

#[test]
fn a_menu_of_a_message_closes_when_it_has_arrived() {
    let (mut lab, message, _) = with_a_message();
    lab.open_menu(Target::Message(message));
    assert!(!lab.workspace.clock.playing);
    for _ in 0..2_000 {
        lab.step();
        if flight_is_held(&lab, message).is_none() {
            break;
        }
    }
    assert!(lab.maps[Side::A].menu().is_none());
}

#[test]
fn the_list_of_messages_has_the_same_menu_by_keyboard() {
    let (mut lab, message, _) = with_a_message();
    lab.toggle_play();
    lab.apply(|lab| lab.inspect_node(Side::A, None));
    let listed = |lab: &Lab| {
        lab.run(Side::A).messages_of(None).iter().map(|flight| flight.message).collect::<Vec<_>>()
    };
    let before = listed(&lab);
    assert!(before.contains(&message), "{before:?}");
    push(&mut lab, Target::Message(message), MapKey::Menu);
    assert_eq!(lab.maps[Side::A].menu(), Some(Target::Message(message)));
    press_item(&mut lab, "duplicate", 0);
    assert_eq!(listed(&lab).len(), before.len() + 1);
}

#[test]
fn a_node_loses_its_disk_and_comes_back_with_nothing() {
    let mut lab = lab();
    play(&mut lab, 8_000);
    assert!(!lab.run(Side::A).frame.nodes[1].replica.keys.is_empty());
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "wipe", 0);
    assert_eq!(lab.run(Side::A).frame.nodes[1].status, Status::Down);
    assert!(lab.run(Side::A).frame.nodes[1].replica.keys.is_empty(), "its disk is empty");
    assert!(lab.run(Side::A).bands().iter().any(|band| band.text == "n2 down"));
}

#[test]
fn a_disk_is_slowed_and_restored_from_the_menu() {
    let mut lab = lab();
    let state = |lab: &Lab| {
        let node = &lab.run(Side::A).frame.nodes[1];
        (node.disk_delay.as_ms(), node.slow)
    };
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "slow-disk", 0);
    assert_eq!(state(&lab), (50.0, 1));
    assert_eq!(lab.run(Side::A).bands()[0].text, "n2 slow disk");
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "normal-disk", 0);
    assert_eq!(state(&lab), (0.0, 1));
}

#[test]
fn slowing_a_node_whose_work_takes_no_time_is_skipped_with_the_reason() {
    let mut lab = lab();
    assert!(lab.load(netsplit_scenario::Scenario::default()));
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "slow", 0);
    let notice = "Skipped “Slow n2”, because n2 has no service time or flush time to multiply.";
    assert_eq!(lab.workspace.out.notices().last().map(|notice| &*notice.text), Some(notice));
    assert!(lab.run(Side::A).frame.nodes[1].slow == 1 && lab.run(Side::A).bands().is_empty());
}

#[test]
fn a_nodes_clock_speed_and_byzantine_faults_are_set_from_its_menu() {
    let mut lab = lab();
    let mut set = |control: &str, value: f64| {
        let on = Target::Endpoint(n(2));
        lab.apply(|lab| lab.enter_in_menu(Side::A, on, control, &Entry::Number(value)));
        lab.run(Side::A).frame.nodes[1].clone()
    };
    assert_eq!(set("skew_ms", -20.0).clock_ahead_ns, -20_000_000);
    assert_eq!(set("drift_ppm", 250.0).clock_drift_ppm, 250);
    assert_eq!(set("slow", 7.0).slow, 7);
    assert_eq!(set("slow", 0.0).slow, 1, "nothing is quicker than normal");
    assert!(set("drift_ppm", 1e9).clock_drift_ppm == 500_000);
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "two-faced", 0);
    assert_eq!(lab.run(Side::A).frame.nodes[1].lie, Some(Lie::TwoFaced));
    assert!(lab.picture(Side::A).faults.iter().any(|tag| tag.on == "n2" && tag.text == "Byzantine"));
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "honest", 0);
    assert_eq!(lab.run(Side::A).frame.nodes[1].lie, None);
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "clock-right", 0);
    assert_eq!(lab.run(Side::A).frame.nodes[1].clock_ahead_ns, 0);
    assert!(lab.workspace.out.notices().is_empty(), "{:?}", &lab.workspace.out.notices());
}

#[test]
fn a_measured_round_trip_stays_when_a_node_moves() {
    let mut lab = lab();
    let link = Target::Link(n(1), n(2));
    let enter = |lab: &mut Lab, control, value| {
        lab.apply(|lab| lab.enter_in_menu(Side::A, link, control, &Entry::Number(value)));
    };
    let floor_us = |lab: &Lab| lab.run(Side::A).link(n(1), n(2)).expect("a link").floor.0 / 1_000;
    enter(&mut lab, "round_trip_ms", 600.0);
    enter(&mut lab, "loss", 1.0);
    lab.open_menu(link);
    press_item(&mut lab, "as-network", 0);
    lab.act(Action::Move(n(2), lab.run(Side::A).place_of(n(1))));
    assert_eq!(floor_us(&lab), 300_000);
    enter(&mut lab, "round_trip_ms", 0.0);
    assert!(floor_us(&lab) < 1_000, "{}", floor_us(&lab));
}

#[test]
fn a_links_quality_can_be_overridden_and_reset() {
    let mut lab = lab();
    let link = Target::Link(n(1), n(2));
    let of = |lab: &Lab| {
        *lab.run(Side::A).frame.links.iter().find(|l| (l.a, l.b) == (n(1), n(2))).expect("a link")
    };
    let before = of(&lab).floor;
    for (control, value) in [("base_ms", 20.0), ("loss", 12.0), ("reorder", 5.0), ("stretch", 2.0)] {
        lab.apply(|lab| lab.enter_in_menu(Side::A, link, control, &Entry::Number(value)));
    }
    let quality = of(&lab).quality;
    assert!((quality.loss - 0.12).abs() < 1e-9 && (quality.reorder - 0.05).abs() < 1e-9);
    assert!(of(&lab).floor.as_ms() > before.as_ms() + 20.0, "the floor rises with it");
    lab.open_menu(link);
    press_item(&mut lab, "as-network", 0);
    assert_eq!(of(&lab).floor, before);
    assert_eq!(
        lab.run(Side::A).frame.links[1].quality.loss.to_bits(),
        0.0f64.to_bits(),
        "the others never changed"
    );
}

#[test]
fn random_faults_are_steps_and_one_undo_takes_them_all_back() {
    let mut lab = lab();
    play(&mut lab, 1_000);
    lab.design.setup.toggle_fault(Fault::Pause);
    lab.design.setup.toggle_fault(Fault::Cut);
    lab.enter("plan_rate", &Entry::Number(2_000.0), true);
    assert!(script(&lab).is_empty(), "the form alone changes nothing");
    assert_eq!(lab.design.setup.faults().chosen(), [Fault::Crash, Fault::Pause]);
    lab.apply(|lab| lab.design.setup.add_faults(&mut lab.workspace));
    let steps = script(&lab).len();
    assert!(steps > 40, "{steps} steps of two kinds at 2,000 a minute for two seconds");
    let ordinary = |step: &StepAction| {
        matches!(
            step,
            StepAction::Do(Action::Crash(..))
                | StepAction::Do(Action::Restart(..))
                | StepAction::Do(Action::Pause(..))
                | StepAction::Do(Action::Resume(..))
        )
    };
    assert!(script(&lab).iter().copied().all(ordinary), "{:?}", script(&lab));
    assert!(lab.run(Side::A).bands().len() > 10, "the time bar shows them");
    lab.undo();
    assert!(script(&lab).is_empty());
    lab.redo();
    assert_eq!(script(&lab).len(), steps);
}

#[test]
fn every_protocol_runs_under_the_same_faults_and_can_be_inspected() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 500);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    frames(&mut lab, 1_500);
    lab.apply(|lab| lab.inspect_node(Side::A, Some(NodeId(0))));
    let (seed, nodes) =
        (lab.run(Side::A).session.scenario().seed, lab.run(Side::A).session.scenario().nodes.clone());
    for id in protocols() {
        let now = lab.run(Side::A).session.now();
        let before = lab.run(Side::A).session.about().id;
        lab.switch_protocol(id);
        frames(&mut lab, 2_000);
        assert_eq!(lab.run(Side::A).session.about().id, id);
        assert!(lab.run(Side::A).session.now() >= now, "the run goes on");
        assert_eq!(lab.run(Side::A).session.scenario().seed, seed);
        assert_eq!(lab.run(Side::A).session.scenario().nodes, nodes);
        assert!(matches!(script(&lab)[..], [StepAction::Do(Action::Crash(..))]), "{:?}", script(&lab));
        let bad = lab.workspace.out.notices().iter().find(|notice| notice.tone == Tone::Bad);
        assert!(bad.is_none(), "{id}: {bad:?}");
        assert!(lab.run(Side::A).frame.nodes.iter().all(|node| !node.replica.role.is_empty()), "{}", id);
        assert_eq!(
            [Settings::Protocol, Settings::Flaw]
                .map(|of| settings::controls(lab.run(Side::A), of))
                .concat()
                .len(),
            lab.run(Side::A).session.about().parameters.len()
        );
        if before != id {
            lab.undo();
            assert_eq!(lab.run(Side::A).session.about().id, before, "one undo");
            lab.redo();
            frames(&mut lab, 200);
        }
    }
}

#[test]
fn steps_that_the_new_protocol_does_not_know_are_named() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 500);
    lab.enter("acks", &Entry::Number(0.0), true);
    assert!(matches!(script(&lab)[..], [StepAction::Configure { .. }]));
    lab.switch_protocol("quorum");
    let notice = lab.workspace.out.notices().last().expect("it says so").clone();
    assert!(notice.text.contains("set acks to 0"), "{}", notice.text);
    assert!(script(&lab).is_empty());
    lab.undo();
    assert_eq!(script(&lab).len(), 1);
}

#[test]
fn the_contract_follows_the_parameters() {
    let mut lab = lab();
    assert_eq!(lab.run(Side::A).session.contract().writes, Needs::Primary(2));
    lab.enter("acks", &Entry::Number(0.0), true);
    assert_eq!(lab.run(Side::A).session.contract().writes, Needs::Primary(0));
}

#[test]
fn a_client_offers_the_calls_that_the_protocol_supports() {
    let mut lab = lab();
    for id in protocols() {
        lab.switch_protocol(id);
        let calls = lab.run(Side::A).session.supported_calls();
        lab.open_menu(Target::Endpoint(c(1)));
        let menu = menu(&lab).expect("open");
        for kind in CallKind::ALL {
            let offered = menu.items.iter().any(|item| item.name == kind.name());
            // Nothing can be removed from an empty set.
            let expected = calls.contains(&kind) && kind != CallKind::Remove;
            assert_eq!(offered, expected, "{} by {}", kind.name(), id);
        }
        for kind in CallKind::ALL {
            let share = lab
                .design
                .setup
                .control(Side::A, lab.run(Side::A), &format!("mix_{}", kind.name()))
                .expect("every kind has a share");
            assert_eq!(settings::refuses(lab.run(Side::A), &share), !calls.contains(&kind), "{}", share.name);
        }
    }
}

#[test]
fn a_counter_can_be_incremented_manually() {
    let mut lab = lab();
    let adds = protocols().find(|id| {
        lab.switch_protocol(id);
        lab.run(Side::A).session.supported_calls().contains(&CallKind::Add)
    });
    assert!(adds.is_some(), "some protocol adds");
    (0..3).for_each(|client| lab.act_by_menu(Action::SetPace(ClientId(client), Pace::Silent)));
    lab.open_menu(Target::Endpoint(c(2)));
    press_item(&mut lab, "add", 1);
    let last = lab.run(Side::A).session.cluster().history().operations.last().expect("an operation").call;
    assert_eq!(last, Call::Add { key: Key(0), amount: 10 });
    assert!(matches!(
        script(&lab).last(),
        Some(StepAction::Do(Action::Operate(_, Call::Add { amount: 10, .. })))
    ));
}

#[test]
fn a_protocols_commands_are_in_the_menu_of_its_nodes() {
    let mut lab = lab();
    for id in protocols() {
        lab.switch_protocol(id);
        let commands = lab.run(Side::A).session.about().commands.clone();
        lab.open_menu(Target::Endpoint(n(1)));
        let menu = menu(&lab).expect("open");
        for (place, command) in commands.iter().enumerate() {
            let group = menu.groups.iter().find(|group| group.name == "commands").expect("commands");
            let item = group.items.iter().find(|item| item.name == command.id).expect(command.id);
            let told = match &item.command {
                Command::One(action) => action.clone(),
                Command::OneOf(choices) => choices[0].1.clone(),
                other => panic!("{other:?}"),
            };
            let target = command.target.then_some(NodeId(1));
            assert_eq!(told, Action::Command(NodeId(0), place as u8, target));
            lab.act_by_menu(told);
            let bad = lab.workspace.out.notices().iter().find(|notice| notice.tone == Tone::Bad);
            assert!(bad.is_none(), "{} of {}: {bad:?}", command.id, id);
            assert!(matches!(script(&lab).last(), Some(StepAction::Command { .. })));
        }
    }
}

#[test]
fn protocol_notes_are_marked_and_listed_and_rewinding_removes_them() {
    let mut lab = lab();
    let noting = protocols().find(|id| {
        lab.switch_protocol(id);
        lab.scrub(netsplit_sim::time::Time::ZERO);
        lab.choose_speed(15);
        play(&mut lab, 1_500);
        lab.run(Side::A).note_markers().iter().any(|mark| mark.at > netsplit_sim::time::Time::ZERO)
    });
    assert!(noting.is_some(), "some protocol notes something in a calm run");
    lab.apply(|lab| lab.inspect_node(Side::A, None));
    let marks = lab.run(Side::A).note_markers();
    lab.scrub(netsplit_sim::time::Time::ZERO);
    frames(&mut lab, 100);
    let after = lab.run(Side::A).note_markers();
    assert!(after.iter().all(|mark| mark.at == netsplit_sim::time::Time::ZERO), "{after:?}");
    let end = lab.run(Side::A).session.horizon();
    lab.scrub(end);
    frames(&mut lab, 1_000);
    assert_eq!(lab.run(Side::A).note_markers(), marks, "and going forward again shows each once");
}

#[test]
#[ignore = "slow"]
fn two_concurrent_writes_are_both_shown_and_explained() {
    let mut lab = lab();
    // The protocol and choice that keep siblings are found by trying, so the test depends on none.
    let Some((node, ops)) = find_siblings(&mut lab) else {
        panic!("no registered protocol keeps two values after writes on both sides of a cut")
    };
    lab.apply(|lab| lab.inspect_node(Side::A, Some(node)));
    let chips: Vec<_> =
        lab.run(Side::A).frame.nodes[node.index()].replica.keys.iter().map(|held| held.op).collect();
    assert!(ops.iter().all(|op| chips.contains(op)), "{chips:?}");
    let mark = lab.picture(Side::A).nodes[node.index()].clone();
    assert!(mark.values >= 2 && mark.endpoint.spoken.contains(" values"), "{mark:?}");
    let said = lab.dispatch(To::Shown, &|lab, side| {
        selected_write::toggle(&mut lab.workspace.runs[side], ops[0], &mut lab.workspace.out);
    });
    assert!(matches!(&said[..], [.., Effect::Announce(text)] if text.contains("write")), "{said:?}");
    let told = selected_write::explain(lab.run(Side::A), lab.page());
    assert!(told.len() >= 2 && told[1].starts_with("Concurrent write: c"), "{told:?}");
    let lit = selected_write::highlighted(lab.run(Side::A), lab.page());
    assert!(ops.iter().all(|op| lit.contains(op)), "both operations are lit");
    selected_write::toggle(&mut lab.workspace.runs[Side::A], ops[0], &mut lab.workspace.out);
    assert!(
        selected_write::highlighted(lab.run(Side::A), lab.page()).is_empty(),
        "pressed again, it lets go"
    );
}

/// A node with siblings after a write on each side of a cut, and the operations that wrote them.
fn find_siblings(lab: &mut Lab) -> Option<(NodeId, Vec<netsplit_sim::ids::OpId>)> {
    for id in protocols() {
        lab.switch_protocol(id);
        let choices = settings::controls(lab.run(Side::A), Settings::Protocol);
        for control in std::iter::once(None).chain(choices.iter().map(Some)) {
            let values: Vec<String> = match control.map(|control| &control.field) {
                Some(Field::Choice { of, .. }) => of.iter().map(|(id, _)| id.clone()).collect(),
                Some(Field::Number { .. }) => continue,
                None => vec![String::new()],
            };
            for value in values {
                lab.open_example(0);
                lab.switch_protocol(id);
                if let Some(control) = control {
                    let entry = Entry::Choice(value);
                    lab.enter(&control.name, &entry, true);
                }
                for quorum in ["w", "r"] {
                    if lab.design.setup.control(Side::A, lab.run(Side::A), quorum).is_some() {
                        lab.enter(quorum, &Entry::Number(1.0), true);
                    }
                }
                if let Some(found) = write_on_both_sides(lab) {
                    return Some(found);
                }
            }
        }
    }
    None
}

fn write_on_both_sides(lab: &mut Lab) -> Option<(NodeId, Vec<netsplit_sim::ids::OpId>)> {
    if !lab.run(Side::A).session.supported_calls().contains(&CallKind::Write) {
        return None;
    }
    let mut act = |action| lab.act_by_menu(action);
    (0..3).for_each(|client| act(Action::SetPace(ClientId(client), Pace::Silent)));
    act(Action::Partition(vec![vec![n(1), c(1)], vec![n(2), c(2)], vec![n(3), c(3)]]));
    for client in [0, 1] {
        act(Action::Operate(ClientId(client), Call::Write { key: Key(0), value: Value::FRESH }));
    }
    lab.choose_speed(14);
    for healed in [false, true] {
        if healed {
            lab.act_by_menu(Action::HealAll);
            lab.act_by_menu(Action::Operate(ClientId(0), Call::Read { key: Key(0) }));
        }
        if !lab.workspace.clock.playing {
            lab.toggle_play();
        }
        frames(lab, 3_000);
        lab.toggle_play();
    }
    let nodes = &lab.run(Side::A).frame.nodes;
    let node = nodes.iter().find(|node| node.replica.keys.len() >= 2)?;
    Some((node.id, node.replica.keys.iter().map(|held| held.op).collect()))
}
