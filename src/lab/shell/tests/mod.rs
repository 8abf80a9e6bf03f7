//! Tests of the lab without a browser: gestures go in, and effects and pictures come out. This file has the shared helpers.

use std::sync::OnceLock;

use netsplit_content::scene::{Stage, pack};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::time::Time;

use super::To;
use crate::design::setup::controls::{Control, Entry, Field};
use crate::map::menu::model::{Command, Menu};
use crate::map::picture::Cut;
use crate::results::checks;
use crate::shell::tests::driver::Driver;
use crate::shell::{Lab, Preferences};
use crate::state::geometry::{Point, Size};
use crate::state::page::effect::Effect;
use crate::state::page::keystroke::MapKey;
use crate::state::playback;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

mod band;
mod controls;
pub(crate) mod driver;
mod earlier_links;
mod experiments;
pub(crate) mod faulty_runs;
mod flaws;
mod from_the_book;
mod gestures;
mod handing_out;
mod links;
mod long_runs;
mod manual_actions;
mod moving_keys;
mod names;
mod one_account;
mod partitions;
mod playhead;
mod playing;
mod relocation;
mod resuming;
mod returning;
mod scripts;
mod sharding;
mod share;
mod shops;
mod shown;
mod sites;
mod strokes;
mod views;
mod wear;

pub(crate) const BASE: &str = "https://netsplit.example/";

/// The site's scenes, as the page of that stage fetches them.
pub(crate) fn packed_scenes(stage: Stage) -> String {
    static PACKED: [OnceLock<String>; 4] = [const { OnceLock::new() }; 4];
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static");
    let pack =
        || pack::for_stage(&pack::read_content(folder.as_ref()).expect("the scenes can be read"), stage);
    PACKED[stage as usize].get_or_init(pack).clone()
}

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
    if hash == "#/lab" {
        // The tests count frames, so they set their own speed: 20 ms a second.
        lab.workspace.clock.choose_speed(10);
    }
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
        lab.move_pointer(from.lerp(to, f64::from(step) / 10.0));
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
    let does = match &item.command {
        Command::OneOf(choices) => Command::One(choices[choice].1.clone()),
        does => does.clone(),
    };
    lab.dispatch(To::A, &|lab, side| lab.run_command(side, &does))
}

fn push(lab: &mut Lab, on: Target, key: MapKey) -> Vec<Effect> {
    lab.dispatch(To::A, &|lab, side| lab.maps[side].press_key(&mut lab.workspace, on, key, false))
}

/// A value that the control doesn't have.
fn another(control: &Control) -> Entry {
    match &control.field {
        Field::Number { value, most, step, .. } => Entry::Number((value + step).min(*most)),
        Field::Choice { of, .. } => Entry::Choice(of[of.len() - 1].0.clone()),
    }
}
