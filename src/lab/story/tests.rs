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

use crate::page::route::{Embedded, Route};
use crate::results::reset::reset;
use crate::run::side::Side;
use crate::setup::topology::retitle;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{BASE, page, play_on, settle};
use crate::workspace::editing::Reach;
use crate::workspace::saved_runs::StoredRuns;
use crate::{Lab, Preferences, To};

fn example(id: &str) -> Lab {
    let mut lab = page(&format!("#/example/{id}"));
    settle(&mut lab);
    lab
}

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

fn link(lab: &Lab) -> String {
    lab.workspace.own_route().expect("it is short").print()
}

fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    settle(&mut lab);
    lab
}

fn said(lab: &Lab) -> Option<String> {
    let banner = lab.story.banner(&lab.workspace)?;
    Some(banner.latest.map_or(banner.text.clone(), |latest| format!("{} {latest}", banner.text)))
}

fn told(sender: &Lab) -> Option<String> {
    said(&open(&link(sender)))
}

fn moment(lab: &Lab) -> Vec<(Time, u64)> {
    lab.workspace.runs.all().map(|run| (run.session.now(), run.session.hash())).collect()
}

/// Plays until the run pauses. Returns each text of the banner, and for how many milliseconds it was shown.
fn watch(lab: &mut Lab) -> Vec<(String, u32)> {
    lab.dispatch(To::A, &|lab, _| lab.watch_story());
    let mut texts: Vec<(String, u32)> = Vec::new();
    for _ in 0..600 {
        if !lab.clock().playing {
            return texts;
        }
        let text = said(lab).unwrap_or_default();
        match texts.last_mut() {
            Some((last, ms)) if *last == text => *ms += 100,
            _ => texts.push((text, 100)),
        }
        lab.tick(100.0, &mut || true);
    }
    panic!("it still plays after a minute: {texts:?}");
}

const DRAG_AND_CUT: &str = "Moved Tokyo to Delhi, then cut Ashburn–London.";

#[test]
fn a_link_says_what_its_sender_did_and_plays_it_up_to_the_shared_moment() {
    let sender = drag_and_cut();
    let code = sender.run(Side::A).session.link().expect("it is short");
    for route in [Route::Run(code.clone()), Route::Embed(code, Embedded::Diagram)] {
        let mut lab = open(&route.print());
        assert_eq!((said(&lab).as_deref(), moment(&lab)), (Some(DRAG_AND_CUT), moment(&sender)));
        let texts = watch(&mut lab);
        assert_eq!(
            texts.iter().map(|(text, _)| text.as_str()).collect::<Vec<_>>(),
            [
                "This is the run before the first change.",
                "Change 1 of 2: moved Tokyo to Delhi",
                "Change 2 of 2: cut Ashburn–London"
            ]
        );
        assert!(texts.iter().all(|(_, ms)| (1_000..5_000).contains(ms)), "{texts:?}");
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
    assert_eq!(told(&lab).as_deref(), Some("Cut Ashburn–London, then set the load to 30 requests a second."));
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
    assert_eq!(said(&lab), Some(format!("Crashed leader {name}.")));
}

#[test]
fn a_long_script_is_summarised_and_every_change_gets_its_turn() {
    let mut sender = example("three-cities");
    for _ in 0..4 {
        sender.act(Action::Crash(NodeId(1)));
        sender.act(Action::Restart(NodeId(1)));
        play_on(&mut sender, 10);
    }
    let mut lab = open(&link(&sender));
    let summary = "Crashed London, then restarted London, then crashed London, then made 5 more changes.";
    assert_eq!(said(&lab).as_deref(), Some(summary));
    let texts = watch(&mut lab);
    assert!(texts.len() == 9 && texts.iter().all(|(_, ms)| *ms >= 1_000), "{texts:?}");
    assert_eq!(moment(&lab), moment(&sender));
}

#[test]
fn idle_stretches_are_skipped() {
    let mut sender = example("three-cities");
    for action in [Action::Slow(NodeId(2), 2), Action::Slow(NodeId(2), 1)] {
        sender.act(action);
        play_on(&mut sender, 30_000);
    }
    let mut lab = open(&link(&sender));
    let texts = watch(&mut lab);
    assert!(texts.iter().map(|(_, ms)| ms).sum::<u32>() < 16_000, "{texts:?}");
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
    assert_eq!(said(&lab).as_deref(), Some("Crashed Tokyo, then restarted Tokyo in B."));
    assert_eq!(watch(&mut lab).len(), 3);
    assert_eq!(moment(&lab), moment(&sender));
}

#[test]
fn a_change_or_a_dismissal_hides_the_banner_but_keeps_its_space() {
    let hash = link(&drag_and_cut());
    let endings: [fn(&mut Lab); 3] = [
        |lab| _ = lab.act(Action::HealAll),
        |lab| lab.story.dismiss(&mut lab.workspace),
        |lab| {
            lab.watch_story();
            lab.act(Action::Crash(NodeId(0)));
            assert!(lab.story.limits(&lab.workspace).is_none());
        },
    ];
    for end in endings {
        let mut lab = open(&hash);
        lab.scrub(Time(1_000_000));
        settle(&mut lab);
        assert!(said(&lab).is_some());
        end(&mut lab);
        assert!(said(&lab).is_none() && lab.story.has_room());
    }
}

#[test]
fn a_reload_the_back_button_and_a_damaged_link_show_no_banner() {
    let mut sender = drag_and_cut();
    let (hash, id) = (link(&sender), sender.workspace.run_id());
    let stored_runs = StoredRuns { runs: String::new(), number: Some(7), unused: 100 };
    let mut reloaded = Lab::new(BASE, &hash, &Preferences { stored_runs, ..Preferences::default() });
    settle(&mut reloaded);
    assert_eq!((said(&reloaded), moment(&reloaded)), (None, moment(&sender)));

    for (address, id, is_told) in
        [("#/lab/3.damaged", None, false), (hash.as_str(), None, true), (hash.as_str(), Some(id), false)]
    {
        sender.apply(|lab| lab.open_address(address, id));
        settle(&mut sender);
        assert_eq!(said(&sender).is_some(), is_told, "{address} {id:?}");
    }
}

#[test]
fn a_link_that_locks_the_time_has_a_banner_but_cannot_be_rewound() {
    let sender = drag_and_cut();
    let code = sender.run(Side::A).session.link_with(Locks::from_iter([Lock::Time])).expect("it is short");
    let mut lab = open(&Route::Run(code).print());
    assert!(lab.story.banner(&lab.workspace).is_some_and(|banner| !banner.can_watch));
    assert!(watch(&mut lab).is_empty());
    assert_eq!(moment(&lab), moment(&sender));
}

#[test]
fn reset_drops_a_title_that_may_be_about_the_faults() {
    for (id, title, after) in [
        ("three-cities", None, "Three cities"),
        ("three-cities", Some("Look: leader dies"), ""),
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
    assert_eq!(told(&lab).as_deref(), Some("Asked Ada to buy seat 7, then asked Chie to look at seat 7."));
}
