//! Opens links as their recipient does.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::model::cities::City;
use netsplit_scenario::model::{Lock, Locks};
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, NodeId, SiteId, Value};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::{example, link, open};
use crate::design::setup::topology::retitle;
use crate::results::reset::reset;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{BASE, play_on, settle};
use crate::state::page::emphasis::plain;
use crate::state::page::route::{Embedded, Route};
use crate::state::run::side::Side;
use crate::state::views::Start;
use crate::state::workspace::editing::Reach;
use crate::state::workspace::saved_runs::StoredRuns;
use crate::{Lab, Preferences, To};

fn move_tokyo(lab: &mut Lab, city: &str) {
    let place = City::find(city).expect("a city").place;
    assert!(lab.act(Action::Site(SiteId(2), SiteAction::Move(place))));
}

/// A drag of three steps, and two seconds later a click on a link.
fn drag_and_cut() -> Lab {
    let mut lab = example("three-cities");
    for city in ["seoul", "singapore", "delhi"] {
        play_on(&mut lab, 250);
        move_tokyo(&mut lab, city);
    }
    play_on(&mut lab, 2_000);
    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    play_on(&mut lab, 1_000);
    lab
}

fn said(lab: &Lab) -> Option<String> {
    let earlier = lab.explain.story.earlier(lab.explain.story.steps().first()?.at);
    let steps =
        lab.explain.story.steps().iter().filter(|step| step.event.is_some()).map(|step| plain(&step.text));
    Some(earlier.into_iter().chain(steps).collect::<Vec<_>>().join(" / "))
}

fn told(sender: &Lab) -> Option<String> {
    said(&open(&link(sender)))
}

fn moment(lab: &Lab) -> Vec<(Time, u64)> {
    lab.workspace.runs.all().map(|run| (run.session.now(), run.session.hash())).collect()
}

/// Replays until the run pauses. Returns the index of the current step in each frame of 100 ms.
fn watch(lab: &mut Lab) -> Vec<usize> {
    lab.dispatch(To::A, &|lab, _| lab.workspace.open_steps(Side::A, None, Start::Replay));
    settle(lab);
    let mut played = Vec::new();
    while lab.clock().playing {
        lab.tick(100.0, &mut || true);
        played.push(lab.steps().unwrap().1);
        assert!(played.len() < 600, "it still plays after a minute");
    }
    lab.apply(|lab| lab.workspace.close_explanation());
    settle(lab);
    played
}

const DRAG_AND_CUT: &str = "Earlier, the sender moved Tokyo to Delhi. / Cut Ashburn–London";

#[test]
fn a_link_says_what_its_sender_did_and_plays_it_up_to_the_shared_moment() {
    let sender = drag_and_cut();
    let code = sender.run(Side::A).session.link().expect("it is short");
    for route in [Route::Run(code.clone()), Route::Embed(code, Embedded::Diagram)] {
        let mut lab = open(&route.print());
        assert_eq!((said(&lab).as_deref(), moment(&lab)), (Some(DRAG_AND_CUT), moment(&sender)));
        let played = watch(&mut lab);
        assert!(played.iter().filter(|index| **index == 0).count() > 20 && played.is_sorted(), "{played:?}");
        assert_eq!((said(&lab).as_deref(), moment(&lab)), (Some(DRAG_AND_CUT), moment(&sender)));
        assert!(!lab.workspace.can_undo());
    }
}

#[test]
fn a_change_is_described_with_the_names_that_the_map_showed_then() {
    let mut lab = example("three-cities");
    move_tokyo(&mut lab, "delhi");
    play_on(&mut lab, 100);
    lab.act(Action::Crash(NodeId(2)));
    move_tokyo(&mut lab, "paris");
    let run = lab.run(Side::A);
    let texts: Vec<String> = run.changes().into_iter().map(|change| run.describe_change(change)).collect();
    assert_eq!(texts, ["moved Tokyo to Delhi", "crashed Delhi", "moved Delhi to Paris"]);
}

#[test]
fn a_gesture_on_many_links_or_clients_is_one_change_and_requests_are_not_changes() {
    let mut lab = example("three-cities");
    lab.act(Action::Operate(ClientId(0), Call::Read { key: Key(0) }));
    assert_eq!(told(&lab), None);
    lab.act(Action::Cut(NodeId(1).into(), NodeId(0).into()));
    lab.act(Action::Cut(NodeId(1).into(), ClientId(0).into()));
    lab.act(Action::Cut(ClientId(1).into(), NodeId(0).into()));
    for client in 0..3 {
        lab.act(Action::SetPace(ClientId(client), Pace::Open { per_second: 10.0 }));
    }
    assert_eq!(told(&lab).as_deref(), Some("Cut Ashburn–London / Set the load to 30 requests a second"));
}

#[test]
fn a_role_is_named_as_it_was_played_and_later_steps_are_not_given_away() {
    let scenario = r#"
        protocol = { name = "raft" }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]
        script = [{ at_ms = 0, action = "crash", node = "leader" }, { at_ms = 1000, action = "crash", node = "leader" }]"#;
    let mut session = Session::new(text::parse(scenario).expect("it parses")).expect("it is valid");
    let mut told_at = |ms: u64| {
        session.advance(Time(ms * 1_000_000), u64::MAX);
        open(&Route::Run(session.link().expect("it is short")).print())
    };
    assert_eq!(said(&told_at(900)), None);
    let lab = told_at(1_100);
    let crashed = lab.run(Side::A).frame.nodes.iter().find(|node| node.status == Status::Down);
    let name = lab.run(Side::A).names.node(crashed.expect("the leader is down").id);
    assert_eq!(said(&lab), Some(format!("{name}, the leader, crashed")));
}

#[test]
fn idle_stretches_are_skipped() {
    let mut sender = example("three-cities");
    for action in [Action::Slow(NodeId(2), 2), Action::Slow(NodeId(2), 1)] {
        sender.act(action);
        play_on(&mut sender, 30_000);
    }
    let mut lab = open(&link(&sender));
    assert!(watch(&mut lab).len() < 160);
    assert_eq!(moment(&lab), moment(&sender));
}

#[test]
fn a_comparison_tells_shared_changes_once_and_plays_both_runs() {
    let mut sender = example("three-cities");
    sender.start_comparison();
    settle(&mut sender);
    sender.act(Action::Crash(NodeId(2)));
    sender.apply(|lab| lab.workspace.act_in_group(Side::B, Reach::ThisRun, Action::Restart(NodeId(2))));
    for _ in 0..5 {
        sender.workspace.clock.playing = true;
        sender.tick(100.0, &mut || true);
    }
    let mut lab = open(&link(&sender));
    assert_eq!(said(&lab).as_deref(), Some("Crashed Tokyo / Restarted Tokyo in B"));
    assert_eq!(watch(&mut lab).last(), Some(&1));
    assert_eq!(moment(&lab), moment(&sender));
}

#[test]
fn a_reload_the_back_button_and_a_damaged_link_name_no_sender() {
    let mut sender = drag_and_cut();
    let (hash, id) = (link(&sender), sender.workspace.run_id());
    let stored_runs = StoredRuns { runs: String::new(), number: Some(7), unused: 100 };
    let mut reloaded = Lab::new(BASE, &hash, &Preferences { stored_runs, ..Preferences::default() });
    settle(&mut reloaded);
    assert_eq!(
        (said(&reloaded).as_deref(), moment(&reloaded)),
        (Some("Cut Ashburn–London"), moment(&sender))
    );

    for (address, id, is_told) in
        [("#/lab/3.damaged", None, false), (hash.as_str(), None, true), (hash.as_str(), Some(id), false)]
    {
        sender.apply(|lab| lab.open_address(address, id));
        settle(&mut sender);
        assert_eq!(said(&sender).unwrap().contains("sender"), is_told, "{address} {id:?}");
    }
}

#[test]
fn a_link_that_locks_the_time_has_steps_but_cannot_be_rewound() {
    let sender = drag_and_cut();
    let code = sender.run(Side::A).session.link_with(Locks::from_iter([Lock::Time])).expect("it is short");
    let mut lab = open(&Route::Run(code).print());
    assert!(lab.explain.story.is_shown(&lab.workspace));
    assert!(watch(&mut lab).is_empty());
    assert_eq!(moment(&lab), moment(&sender));
}

#[test]
fn reset_keeps_the_users_title_but_not_that_of_an_example_with_faults() {
    for (id, title, after) in [
        ("three-cities", None, "Three cities"),
        ("three-cities", Some("My run"), "My run"),
        ("first-one-fails", Some("My run"), "My run"),
        ("first-one-fails", None, ""),
    ] {
        let mut lab = example(id);
        lab.act(Action::Crash(NodeId(0)));
        if let Some(title) = title {
            lab.apply(|lab| retitle(&mut lab.workspace, Side::A, title));
        }
        lab.apply(|lab| reset(&mut lab.workspace));
        assert_eq!(lab.run(Side::A).session.scenario().title, after, "{id}");
    }
}

#[test]
fn requests_in_the_ticket_shops_are_about_seats() {
    let (mut lab, key) = (example("two-shops"), Key(6));
    for (client, call) in [(0, Call::Write { key, value: Value::FRESH }), (1, Call::Read { key })] {
        assert!(lab.act(Action::Operate(ClientId(client), call)));
        play_on(&mut lab, 100);
    }
    assert_eq!(told(&lab).as_deref(), Some("Asked Ada to buy seat 7 / Asked Chie to look at seat 7"));
}
