//! Tests of the lab without a browser: gestures go in, and effects and pictures come out. This file has the shared helpers.

use netsplit_checkers::VerdictKind;
use netsplit_scenario::build::build_count;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::setup::Position;
use netsplit_sim::time::{Span, Time};

use super::To;
use crate::geometry::{Point, Size};
use crate::map::menu::model::{Command, Menu};
use crate::map::picture::Cut;
use crate::page::effect::{Effect, Theme};
use crate::page::keystroke::MapKey;
use crate::page::outbox::Tone;
use crate::playback;
use crate::results::checks;
use crate::run::selection::Target;
use crate::run::side::Side;
use crate::setup::controls::{Control, Entry, Field};
use crate::setup::settings::{self, Settings};
use crate::shell::tests::driver::Driver;
use crate::shell::{Lab, Preferences};
use crate::workspace::editing::Reach;

mod back_button;
pub(crate) mod driver;
pub(crate) mod faulty_runs;
mod links;
mod long_runs;
mod manual_actions;
mod partitions;
mod playhead;
mod revision;
mod sharding;
mod share;
mod shops;
mod sites;
mod wear;

pub(crate) const BASE: &str = "https://netsplit.example/";

fn n(number: u16) -> Endpoint {
    NodeId(number - 1).into()
}

fn c(number: u16) -> Endpoint {
    ClientId(number - 1).into()
}

/// A paused page, with a map of the usual size.
pub(crate) fn lab() -> Lab {
    page("#/lab")
}

pub(crate) fn page(hash: &str) -> Lab {
    let mut lab = Lab::new(BASE, hash, &Preferences { reduced_motion: true, ..Default::default() });
    lab.resize(Size { width: 608.0, height: 540.0 });
    lab.workspace.out.take_effects();
    lab
}

pub(crate) fn played(ms: u64) -> Lab {
    let mut lab = lab();
    play_on(&mut lab, ms);
    lab
}

pub(crate) fn play_on(lab: &mut Lab, ms: u64) {
    play_to(lab, Time(lab.run(Side::A).session.now().0 + ms * 1_000_000));
}

pub(crate) fn play_to(lab: &mut Lab, at: Time) {
    lab.run_mut(Side::A).session.advance(at, u64::MAX);
    lab.apply(|lab| lab.workspace.refresh(Side::A));
}

/// Plays in frames for some real time, then pauses.
fn play(lab: &mut Lab, wall_ms: u32) {
    lab.toggle_play();
    frames(lab, wall_ms);
    lab.toggle_play();
}

pub(crate) fn settle(lab: &mut Lab) {
    while lab.clock().rebuilding {
        lab.tick(16.0, &mut || true);
    }
}

/// Runs the page for some real time, in frames of 20 ms.
fn frames(lab: &mut Lab, wall_ms: u32) {
    for _ in 0..wall_ms / 20 {
        lab.tick(20.0, &mut || true);
    }
}

fn place(lab: &Lab, endpoint: Endpoint) -> Point {
    let picture = lab.picture(Side::A);
    match (endpoint.node(), endpoint.client()) {
        (Some(node), _) => picture.nodes[node.index()].endpoint.at,
        (_, Some(client)) => picture.clients[client.index()].endpoint.at,
        _ => unreachable!("an endpoint is a node or a client"),
    }
}

fn beside(at: Point, dx: f64, dy: f64) -> Point {
    Point::new(at.x + dx, at.y + dy)
}

fn press(lab: &mut Lab, on: Option<Target>, at: Point) {
    lab.apply(|lab| lab.press_map(Side::A, on, at, false));
}

fn drag(lab: &mut Lab, on: Option<Target>, from: Point, to: Point) {
    press(lab, on, from);
    for step in 1..=10 {
        lab.move_pointer(from.towards(to, f64::from(step) / 10.0));
    }
    lab.release(to);
}

fn script(lab: &Lab) -> Vec<&StepAction> {
    lab.run(Side::A).session.scenario().script.iter().map(|step| &step.action).collect()
}

fn cut(lab: &Lab, a: Endpoint, b: Endpoint) -> Cut {
    let picture = lab.picture(Side::A);
    picture.links.iter().find(|link| (link.a, link.b) == (a, b)).map_or(Cut::No, |link| link.cut)
}

fn menu(lab: &Lab) -> Option<Menu> {
    lab.map(Side::A).menu_of(lab.maps[Side::A].menu()?)
}

/// Presses an item of the open menu, or one of its choices.
fn press_item(lab: &mut Lab, name: &str, choice: usize) -> Vec<Effect> {
    let menu = menu(lab).expect("a menu is open");
    let mut items = menu.items.iter().chain(menu.groups.iter().flat_map(|group| &group.items));
    let item = items.find(|item| item.name == name).unwrap_or_else(|| panic!("no item {name}: {menu:?}"));
    let does = match &item.does {
        Command::OneOf(choices) => Command::One(choices[choice].1.clone()),
        does => does.clone(),
    };
    lab.dispatch(To::A, &|lab, side| lab.run_command(side, &does))
}

fn push(lab: &mut Lab, on: Target, key: MapKey) -> Vec<Effect> {
    lab.dispatch(To::A, &|lab, side| lab.maps[side].press_key(&mut lab.workspace, on, key, false))
}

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
fn a_drag_in_a_paused_run_is_one_move_and_one_undo() {
    let mut lab = lab();
    let before = lab.run(Side::A).place_of(n(3));
    let at = place(&lab, n(3));
    press(&mut lab, Some(Target::Endpoint(n(3))), at);
    lab.move_pointer(beside(at, 60.0, 40.0));
    let label =
        lab.picture(Side::A).links.iter().filter(|link| link.b == n(3)).find_map(|link| link.label.clone());
    assert!(label.is_some(), "a link of what is in the hand shows its length");
    assert!(lab.is_holding() && script(&lab).is_empty(), "nothing is in force before the hand lets go");
    lab.release(beside(at, 60.0, 40.0));
    assert!(matches!(script(&lab)[..], [StepAction::Do(Action::Move(..))]));
    let moved = place(&lab, n(3));
    assert!(moved.distance(beside(at, 60.0, 40.0)) < 1.5, "{moved:?}");
    lab.undo();
    frames(&mut lab, 100);
    assert_eq!(lab.run(Side::A).place_of(n(3)), before);
    assert!(!lab.run(Side::A).session.can_undo());
}

#[test]
fn a_drag_while_playing_takes_effect_as_it_moves_and_is_one_undo() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 200);
    let at = place(&lab, n(2));
    press(&mut lab, Some(Target::Endpoint(n(2))), at);
    for step in 1..=20 {
        lab.move_pointer(beside(at, f64::from(step) * 5.0, 0.0));
        frames(&mut lab, 60);
    }
    lab.release(beside(at, 100.0, 0.0));
    let moves = script(&lab).len();
    assert!((4..=7).contains(&moves), "{moves} moves in 1.2 s: about four a second");
    lab.undo();
    assert!(script(&lab).is_empty(), "one gesture, one undo");
    lab.redo();
    assert_eq!(script(&lab).len(), moves);
}

#[test]
fn a_click_selects_and_a_second_opens_the_menu() {
    let mut lab = lab();
    let at = place(&lab, n(1));
    for _ in 0..2 {
        press(&mut lab, Some(Target::Endpoint(n(1))), at);
        lab.release(beside(at, 2.0, 1.0));
    }
    assert!(script(&lab).is_empty(), "a trembling hand moves nothing");
    let menu = menu(&lab).expect("the menu is open");
    let names: Vec<_> = menu.items.iter().map(|item| item.name).collect();
    assert_eq!(names, ["crash", "pause", "isolate", "look"]);
    let groups: Vec<_> = menu.groups.iter().map(|group| group.name).collect();
    assert!(groups.ends_with(&["lose", "slow", "clock", "lie", "settings", "machine"]), "{groups:?}");
}

#[test]
fn a_long_press_opens_the_menu() {
    let mut lab = lab();
    let at = place(&lab, c(1));
    lab.apply(|lab| lab.press_map(Side::A, Some(Target::Endpoint(c(1))), at, true));
    frames(&mut lab, 400);
    assert!(lab.maps[Side::A].menu().is_none());
    frames(&mut lab, 200);
    let names: Vec<_> = menu(&lab).expect("after half a second").items.iter().map(|i| i.name).collect();
    assert_eq!(names[..2], ["write", "read"]);
    assert!(names.ends_with(&["silence", "isolate"]), "{names:?}");
}

#[test]
fn a_node_crashes_and_restarts_from_its_menu() {
    let mut lab = lab();
    lab.act_by_menu(Action::Crash(NodeId(1)));
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Down);
    lab.open_menu(Target::Endpoint(n(2)));
    let effects = press_item(&mut lab, "restart", 0);
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Up);
    assert!(effects.contains(&Effect::Announce("restarted n2".to_owned())));
    assert!(
        effects.contains(&Effect::Focus(Side::A, Target::Endpoint(n(2)))),
        "the focus goes back to the node"
    );
}

#[test]
fn a_click_cuts_a_link_and_heals_it() {
    let mut lab = lab();
    let link = Target::Link(n(1), n(2));
    let at = place(&lab, n(1)).towards(place(&lab, n(2)), 0.5);
    for state in [Cut::Both, Cut::No] {
        press(&mut lab, Some(link), at);
        lab.release(at);
        assert_eq!(cut(&lab, n(1), n(2)), state);
    }
}

#[test]
fn a_swipe_cuts_every_link_that_it_crosses_and_is_one_undo() {
    let mut lab = lab();
    let (n1, n2, n3) = (place(&lab, n(1)), place(&lab, n(2)), place(&lab, n(3)));
    // Swipes past n3, across its links to n1 and n2.
    let from = n1.towards(n3, 0.6);
    let to = n2.towards(n3, 0.6);
    drag(&mut lab, None, beside(from, -40.0, 0.0), beside(to, 40.0, 0.0));
    assert_eq!([cut(&lab, n(1), n(3)), cut(&lab, n(2), n(3))], [Cut::Both, Cut::Both]);
    assert_eq!(cut(&lab, n(1), n(2)), Cut::No);
    lab.undo();
    frames(&mut lab, 100);
    assert_eq!([cut(&lab, n(1), n(3)), cut(&lab, n(2), n(3))], [Cut::No, Cut::No]);
}

#[test]
fn a_node_is_cut_off_and_reconnected() {
    let mut lab = lab();
    lab.act_by_menu(Action::Isolate(n(1)));
    assert_eq!([cut(&lab, n(1), n(2)), cut(&lab, n(1), n(3))], [Cut::Both, Cut::Both]);
    lab.open_menu(Target::Endpoint(n(1)));
    press_item(&mut lab, "reconnect", 0);
    assert_eq!([cut(&lab, n(1), n(2)), cut(&lab, n(1), n(3))], [Cut::No, Cut::No]);
}

#[test]
fn the_keyboard_grabs_moves_drops_and_restores() {
    let mut lab = lab();
    let node = Target::Endpoint(n(1));
    let origin = lab.run(Side::A).place_of(n(1));
    push(&mut lab, node, MapKey::Enter);
    let said = push(&mut lab, node, MapKey::Right);
    assert!(matches!(&said[..], [Effect::Announce(text)] if text.contains("km") && text.contains("ms")));
    push(&mut lab, node, MapKey::Escape);
    assert_eq!(lab.run(Side::A).place_of(n(1)), origin);
    assert!(script(&lab).is_empty());
    push(&mut lab, node, MapKey::Enter);
    push(&mut lab, node, MapKey::Right);
    push(&mut lab, node, MapKey::Down);
    push(&mut lab, node, MapKey::Enter);
    let moved = lab.run(Side::A).place_of(n(1));
    assert!(moved.x_km > origin.x_km && moved.y_km > origin.y_km);
    let step = moved.x_km - origin.x_km;
    push(&mut lab, node, MapKey::Enter);
    lab.apply(|lab| lab.maps[Side::A].press_key(&mut lab.workspace, node, MapKey::Left, true));
    push(&mut lab, node, MapKey::Enter);
    assert!(moved.x_km - lab.run(Side::A).place_of(n(1)).x_km < step, "Shift is finer");
}

#[test]
fn arrows_walk_over_endpoints_and_links() {
    let mut lab = lab();
    let to = |effects: Vec<Effect>| match &effects[..] {
        [Effect::Focus(Side::A, target)] => *target,
        other => panic!("{other:?}"),
    };
    assert_eq!(to(push(&mut lab, Target::Endpoint(n(3)), MapKey::Right)), Target::Endpoint(c(1)));
    assert_eq!(to(push(&mut lab, Target::Endpoint(n(1)), MapKey::Left)), Target::Endpoint(c(3)));
    let first = to(push(&mut lab, Target::Link(n(2), n(3)), MapKey::First));
    assert_eq!(first, Target::Link(n(1), n(2)));
    push(&mut lab, first, MapKey::Enter);
    assert_eq!(cut(&lab, n(1), n(2)), Cut::Both);
    let stops = lab.picture(Side::A).links.iter().filter(|link| link.tab_stop).count();
    assert_eq!(stops, 1, "Tab stops once");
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
fn a_link_opens_the_same_run_and_is_verified() {
    let mut sender = lab();
    sender.toggle_play();
    frames(&mut sender, 2_000);
    sender.act_by_menu(Action::Crash(NodeId(2)));
    frames(&mut sender, 2_000);
    let effects = sender.dispatch(To::A, &|lab, _| lab.share.open(&mut lab.workspace));
    let address = effects
        .iter()
        .find_map(|effect| match effect {
            Effect::Copy(address) => Some(address.clone()),
            _ => None,
        })
        .expect("the link goes to the clipboard");
    assert!(address.starts_with(&format!("{BASE}#/lab/3.")));
    assert_eq!(sender.share.card().expect("and is shown").address, address);

    let hash = &address[BASE.len()..];
    let mut receiver = Lab::new(BASE, hash, &Preferences::default());
    frames(&mut receiver, 1_000);
    assert!(!receiver.workspace.clock.playing, "it opens at the instant, standing");
    assert_eq!(receiver.run(Side::A).session.now(), sender.run(Side::A).session.now());
    assert_eq!(receiver.run(Side::A).session.hash(), sender.run(Side::A).session.hash());
    assert_eq!(receiver.workspace.out.notices(), [], "a matching hash needs no notice");
}

#[test]
fn a_link_is_built_once_and_a_gesture_never() {
    let mut sender = lab();
    sender.workspace.clock.playing = true;
    frames(&mut sender, 1_000);
    let link = sender.run(Side::A).session.link().expect("short enough");
    let before = build_count();
    let mut lab = Lab::new(BASE, &format!("#/lab/{link}"), &Preferences::default());
    assert_eq!(build_count() - before, 1);
    lab.workspace.clock.playing = true;
    for x_km in 0..5 {
        let moved = Action::Move(NodeId(0).into(), Position { x_km, y_km: 0 });
        assert!(lab.apply(|lab| lab.workspace.act_in_group(Side::A, Reach::BothRuns, moved)));
        frames(&mut lab, 300);
    }
    assert_eq!(build_count() - before, 1);
}

#[test]
fn a_bad_link_is_explained_and_the_page_stays_usable() {
    for hash in ["#/lab/1.%%%", "#/lab/9.abc", "#/lab/1.AAAA", "#/lab/x"] {
        let mut lab = Lab::new(BASE, hash, &Preferences::default());
        let notice =
            lab.workspace.out.notices().first().unwrap_or_else(|| panic!("{hash}: nothing was said")).clone();
        assert_eq!(notice.tone, Tone::Bad);
        frames(&mut lab, 500);
        assert!(lab.run(Side::A).session.now() > Time::ZERO, "{hash}");
        lab.dismiss_notice(notice.number);
        assert!(lab.workspace.out.notices().is_empty());
    }
}

#[test]
fn every_control_of_the_lab_can_be_entered_at_the_start_and_later() {
    for later in [false, true] {
        for example in 0..crate::examples::ALL.len() {
            let mut lab = lab();
            lab.open_example(example);
            if later {
                play(&mut lab, 1_000);
            }
            let of =
                [Settings::Protocol, Settings::Client(ClientId(0)), Settings::Network, Settings::Cluster];
            for control in
                of.into_iter().flat_map(|of| settings::controls(lab.run(Side::A), of)).collect::<Vec<_>>()
            {
                let name = &control.name;
                if lab.setup.control(Side::A, lab.run(Side::A), name).is_none() {
                    continue; // An earlier entry replaced the jitter or pace that this control belongs to.
                }
                lab.enter(name, &another(&control), true);
                frames(&mut lab, 100);
                let bad = lab.workspace.out.notices().iter().find(|notice| notice.tone == Tone::Bad);
                assert!(bad.is_none(), "{name}: {bad:?}");
            }
        }
    }
}

/// A value that the control doesn't have.
fn another(control: &Control) -> Entry {
    match &control.field {
        Field::Number { value, most, step, .. } => Entry::Number((value + step).min(*most)),
        Field::Choice { of, .. } => Entry::Choice(of[of.len() - 1].0.clone()),
    }
}

#[test]
fn a_change_belongs_to_the_scenario_at_the_start_and_to_the_script_later() {
    let mut lab = lab();
    lab.enter("loss", &Entry::Number(5.0), true);
    assert!((lab.run(Side::A).session.scenario().network.loss - 0.05).abs() < 1e-9);
    assert!(script(&lab).is_empty());
    lab.toggle_play();
    frames(&mut lab, 500);
    lab.enter("loss", &Entry::Number(20.0), true);
    assert!(matches!(script(&lab)[..], [StepAction::SetNetwork { .. }]));
    assert!((lab.run(Side::A).session.scenario().network.loss - 0.05).abs() < 1e-9);
    assert_eq!(
        lab.setup.control(Side::A, lab.run(Side::A), "loss").map(|control| control.value()),
        Some(Entry::Number(20.0))
    );
}

#[test]
fn a_slider_that_is_dragged_is_one_undo() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 500);
    for ms in 1..=30 {
        lab.enter("base_ms", &Entry::Number(f64::from(ms)), ms == 30);
        frames(&mut lab, 40);
    }
    let steps = script(&lab).len();
    assert!((3..=8).contains(&steps), "{steps}");
    lab.undo();
    assert!(script(&lab).is_empty());
}

#[test]
fn removing_nodes_removes_the_steps_that_name_them() {
    let mut lab = lab();
    lab.enter("nodes", &Entry::Number(5.0), true);
    lab.enter("clients", &Entry::Number(4.0), true);
    assert_eq!((lab.run(Side::A).frame.nodes.len(), lab.run(Side::A).frame.clients.len()), (5, 4));
    lab.act_by_menu(Action::Crash(NodeId(4)));
    lab.act_by_menu(Action::Cut(n(1), n(5)));
    lab.act_by_menu(Action::Move(n(2), Position { x_km: 1, y_km: 1 }));
    lab.enter("nodes", &Entry::Number(2.0), true);
    assert_eq!(lab.run(Side::A).frame.nodes.len(), 2);
    assert!(matches!(script(&lab)[..], [StepAction::Do(Action::Move(..))]), "{:?}", script(&lab));
    assert!(lab.workspace.out.notices().is_empty(), "{:?}", &lab.workspace.out.notices());
    lab.undo();
    assert_eq!(lab.run(Side::A).frame.nodes.len(), 5);
}

#[test]
fn another_protocol_replays_the_same_faults_to_the_same_time() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 1_000);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    frames(&mut lab, 1_000);
    lab.toggle_play();
    let now = lab.run(Side::A).session.now();
    lab.switch_protocol("quorum");
    frames(&mut lab, 500);
    assert_eq!((lab.run(Side::A).session.about().id, lab.run(Side::A).session.now()), ("quorum", now));
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Down);
}

#[test]
fn a_client_writes_when_it_is_asked_to() {
    let mut lab = lab();
    for client in 0..3 {
        lab.act(Action::SetPace(ClientId(client), netsplit_sim::setup::Pace::Silent));
    }
    lab.toggle_play();
    frames(&mut lab, 4_000);
    lab.open_menu(Target::Endpoint(c(1)));
    press_item(&mut lab, "write", 0);
    frames(&mut lab, 4_000);
    let last = lab.run(Side::A).session.cluster().history().operations.last().copied().expect("operations");
    assert_eq!((last.client, last.outcome), (ClientId(0), netsplit_sim::history::Outcome::Written));
    let value = crate::describe::value(last.call.writes().expect("it is a write"));
    assert!(
        lab.picture(Side::A).nodes.iter().all(|node| node.endpoint.spoken.contains(&value)),
        "every copy shows {value}"
    );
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
    let latency = crate::charts::latency::latency(lab.run(Side::A), &[]);
    assert!(
        !latency.places.is_empty()
            && !crate::charts::visibility::strips(lab.run(Side::A), &[]).places.is_empty()
    );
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
fn the_theme_is_applied_and_remembered() {
    let mut lab = lab();
    let effects =
        lab.dispatch(To::A, &|lab, _| lab.workspace.page.choose_theme(Theme::Dark, &mut lab.workspace.out));
    assert_eq!(effects, [Effect::Apply(Theme::Dark), Effect::Store("netsplit.theme", "dark".to_owned())]);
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

/// A colour of the style sheet, light and dark, as red, green and blue.
fn colours(sheet: &str, token: &str) -> [[f64; 3]; 2] {
    let line =
        sheet.lines().find_map(|line| line.trim().strip_prefix(&format!("--{token}: var(--if-light, ")));
    let line = line.unwrap_or_else(|| panic!("no token {token}"));
    let pair: Vec<&str> = line.split(") var(--if-dark, ").collect();
    [0, 1].map(|theme: usize| {
        let hex = pair[theme].trim_start_matches('#');
        [0, 2, 4].map(|at| {
            let byte = u8::from_str_radix(&hex[at..at + 2], 16).expect("two hexadecimal digits");
            f64::from(byte) / 255.0
        })
    })
}

/// Contrast as WCAG 2 defines it.
fn contrast(a: [f64; 3], b: [f64; 3]) -> f64 {
    let luminance = |colour: [f64; 3]| {
        let [red, green, blue] = colour
            .map(|part| if part <= 0.040_45 { part / 12.92 } else { libm::pow((part + 0.055) / 1.055, 2.4) });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    };
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

#[test]
fn every_text_and_outline_has_enough_contrast() {
    let sheet = include_str!("../../../../static/styles/lab/base.css");
    for paper in ["paper", "paper-2"] {
        let paper = colours(sheet, paper);
        for theme in [0, 1] {
            for text in ["ink", "ink-2", "ink-3", "accent", "good", "bad"] {
                let measured = contrast(colours(sheet, text)[theme], paper[theme]);
                assert!(measured >= 4.5, "{text}: {measured:.2}");
            }
            for kind in 0..7 {
                let measured = contrast(colours(sheet, &format!("kind-{kind}"))[theme], paper[theme]);
                assert!(measured >= 4.5, "kind {kind}: {measured:.2}");
            }
        }
    }
    let button = [0, 1]
        .map(|theme: usize| contrast(colours(sheet, "on-accent")[theme], colours(sheet, "accent")[theme]));
    assert!(button.iter().all(|measured| *measured >= 4.5), "{button:?}");
    for hue in 0..crate::run::value_colours::HUES {
        colours(sheet, &format!("version-{hue}"));
    }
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
