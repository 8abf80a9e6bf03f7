//! The things that the random user does. Each chooses its details, and returns them for the log.

use netsplit_gradebook::assignment::{Goal, Trial};
use netsplit_sim::random::Random;
use netsplit_sim::time::Span;

use super::super::tab::Tab;
use super::super::*;
use crate::design::membership::{Newcomer, Place};
use crate::design::setup::headline::{self, Phrase};
use crate::design::setup::settings::{self, Settings};
use crate::results::reset;
use crate::state::page::outbox::Offer;
use crate::state::playback::{bookmarks, branches};
use crate::{design::setup, state::examples};

/// No run is played past this, so that opening its link stays fast.
const END: Time = Time(12_000_000_000);

const EXAMPLES: [&str; 16] = [
    "three-cities",
    "first-one-fails",
    "five-on-three-continents",
    "leader-and-followers",
    "two-primaries",
    "quorum-of-three",
    "chain-of-three",
    "gossip-three-cities",
    "causal-order",
    "transactions-three-cities",
    "two-shops",
    "three-shards",
    "fifth-node-ring",
    "raft-on-a-ring",
    "losing-a-rack",
    "hot-shard",
];

pub(super) const BACK: &str = "back";
pub(super) const RELOAD: &str = "reload";

pub(crate) type Act = fn(&mut Tab, &mut Random) -> String;

/// The ordinary actions, each with its name and its relative frequency.
pub(crate) const CHANGES: &[(&str, u64, Act)] = &[
    ("play", 12, play_some_frames),
    ("scrub", 5, scrub),
    ("fault", 7, fault),
    ("drag", 3, drag_something),
    ("move to", 1, move_to_city),
    ("setting", 2, change_setting),
    ("load", 1, change_load),
    ("protocol", 1, change_protocol),
    ("add", 2, add_something),
    ("remove", 2, remove_something),
    ("undo", 2, |tab, _| simply(tab, Lab::undo)),
    ("redo", 1, |tab, _| simply(tab, Lab::redo)),
    ("compare", 2, |tab, _| simply(tab, Lab::start_comparison)),
    ("fork", 1, |tab, _| simply(tab, |lab| branches::fork(&mut lab.workspace, Side::A))),
    ("bookmark", 2, add_bookmark),
    ("add a slide", 2, |tab, _| {
        simply(tab, |lab| lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided))
    }),
    ("add a goal", 1, |tab, _| simply(tab, add_goal)),
    (BACK, 2, go_back),
    (RELOAD, 1, reload),
];

/// The actions that may remove some of the user's work, in the same form.
pub(super) const REMOVALS: &[(&str, u64, Act)] = &[
    ("example", 1, open_example),
    ("reset", 2, reset_run),
    ("drop later changes", 3, drop_later_changes),
    ("end the comparison", 1, end_comparison),
    ("open its own link", 1, open_own_link),
    ("remove a slide", 2, |tab, _| simply(tab, |lab| lab.teach.present.remove(&mut lab.workspace.out, 0))),
    ("remove a goal", 2, |tab, _| simply(tab, remove_goal)),
    ("remove a bookmark", 2, |tab, _| simply(tab, remove_bookmark)),
    ("remove a branch", 2, |tab, _| simply(tab, remove_branch)),
];

fn simply(tab: &mut Tab, action: fn(&mut Lab)) -> String {
    tab.does(action);
    String::new()
}

pub(crate) fn pick<T: Clone>(random: &mut Random, all: &[T]) -> T {
    all[random.below(all.len() as u64) as usize].clone()
}

/// Plays at a random speed and frame rate, sometimes on a computer that can't keep up.
fn play_some_frames(tab: &mut Tab, random: &mut Random) -> String {
    let (count, frame_ms) = (1 + random.below(12), pick(random, &[7.0, 16.7, 100.0]));
    let (played_ms, keeps_up) = (pick(random, &[20.0, 300.0, 1_000.0, 2_500.0]), random.chance(0.8));
    let lab = &mut tab.lab;
    lab.workspace.clock.play_at(played_ms / (count as f64 * frame_ms));
    if !lab.clock().playing {
        lab.toggle_play();
    }
    for frame in 0..count {
        if lab.run(Side::A).session.seek_target() < END {
            lab.tick(frame_ms, &mut || keeps_up);
        }
        // Drawing fills the caches.
        if frame % 4 == 0 {
            let _ = (lab.picture(Side::A), lab.status(Side::A), lab.meters_view());
        }
    }
    format!("{played_ms} ms in {count} frames of {frame_ms} ms, keeps up: {keeps_up}")
}

fn scrub(tab: &mut Tab, random: &mut Random) -> String {
    let to = Time(random.below(tab.lab.run(Side::A).session.horizon().0 + 1));
    tab.does(|lab| lab.scrub(to));
    format!("{to:?}")
}

fn fault(tab: &mut Tab, random: &mut Random) -> String {
    let nodes = tab.lab.run(Side::A).frame.nodes.len() as u64;
    let [node, other] = [(); 2].map(|()| NodeId(random.below(nodes) as u16));
    let faults = [
        Action::Crash(node),
        Action::Restart(node),
        Action::Wipe(node),
        Action::Pause(node),
        Action::Resume(node),
        Action::SlowDisk(node, Span::from_ms(50)),
        Action::Isolate(NodeId(0).into()),
        Action::Isolate(node.into()),
        Action::Cut(node.into(), other.into()),
        Action::HealAll,
    ];
    let action = pick(random, &faults);
    tab.does(|lab| lab.act_by_menu(action.clone()));
    format!("{action:?}")
}

fn drag_something(tab: &mut Tab, random: &mut Random) -> String {
    let endpoint = pick(random, &tab.lab.run(Side::A).names.endpoints());
    let [dx, dy] = [(); 2].map(|()| random.below(300) as f64 - 150.0);
    tab.does(|lab| {
        let from = lab.map(Side::A).point_of(endpoint);
        drag(lab, Some(Target::Endpoint(endpoint)), from, beside(from, dx, dy));
    });
    format!("{endpoint:?} by {dx}, {dy}")
}

fn move_to_city(tab: &mut Tab, random: &mut Random) -> String {
    let endpoint = pick(random, &tab.lab.run(Side::A).names.endpoints());
    let city = pick(random, &["London", "Tokyo", "Singapore"]);
    if tab.lab.run(Side::A).has_sites() {
        tab.does(|lab| lab.move_to(Side::A, Target::Endpoint(endpoint), city));
    }
    format!("{endpoint:?}, {city}")
}

fn add_something(tab: &mut Tab, random: &mut Random) -> String {
    let newcomer = pick(random, &[Newcomer::Node, Newcomer::Node, Newcomer::Client]);
    let place = Place::Named(pick(random, &["London", "Tokyo", "Singapore"]).to_owned());
    tab.does(|lab| lab.add(Side::A, newcomer, &place));
    format!("{newcomer:?}, {place:?}")
}

fn remove_something(tab: &mut Tab, random: &mut Random) -> String {
    let names = &tab.lab.run(Side::A).names;
    let name = names.endpoint(pick(random, &names.endpoints())).to_owned();
    tab.does(|lab| lab.remove(Side::A, &name));
    name
}

fn change_setting(tab: &mut Tab, random: &mut Random) -> String {
    let side = tab.lab.shown_side();
    let controls =
        [Settings::Protocol, Settings::Network].map(|of| settings::controls(tab.lab.run(side), of));
    let control = pick(random, &controls.concat());
    let entry = another(&control);
    tab.does(|lab| lab.enter_setting(side, &control.name, &entry, true));
    format!("{} = {entry:?}", control.name)
}

fn change_load(tab: &mut Tab, random: &mut Random) -> String {
    let position = random.below(4).to_string();
    tab.does(|lab| lab.design.load_controls.release(&mut lab.workspace, Side::A, &position));
    position
}

fn change_protocol(tab: &mut Tab, random: &mut Random) -> String {
    let side = tab.lab.shown_side();
    let ids: Vec<&str> =
        headline::choices(tab.lab.run(side), Phrase::Replication).iter().map(|one| one.id).collect();
    let id = pick(random, &ids);
    tab.does(|lab| lab.choose_entry(side, Phrase::Replication, id));
    id.to_owned()
}

fn add_bookmark(tab: &mut Tab, _: &mut Random) -> String {
    let now = tab.lab.run(Side::A).session.now();
    tab.does(|lab| bookmarks::set_caption(&mut lab.workspace, now, "Look here"));
    String::new()
}

fn remove_bookmark(lab: &mut Lab) {
    if let Some(at) = lab.run(Side::A).session.scenario().bookmarks.first().map(|bookmark| bookmark.at) {
        bookmarks::set_caption(&mut lab.workspace, at, "");
    }
}

fn remove_branch(lab: &mut Lab) {
    let all = lab.workspace.branches();
    let other = all.tree().iter().map(|(branch, _)| branch.number).find(|number| *number != all.current);
    if let Some(number) = other {
        branches::remove(&mut lab.workspace, number);
    }
}

/// Creates an assignment unless one is open.
fn add_goal(lab: &mut Lab) {
    lab.edit_assignment();
    let goal =
        Goal { says: "Be fast".to_owned(), trial: Trial::Calm, condition: "write.p50_ms < 9".to_owned() };
    if lab.assignment().is_some() {
        lab.teach.assignments.add_goal(&mut lab.workspace, &goal);
    }
}

fn remove_goal(lab: &mut Lab) {
    if lab.assignment().is_some() {
        lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| _ = terms.goals.pop());
    }
}

fn open_own_link(tab: &mut Tab, _: &mut Random) -> String {
    let link = tab.address();
    tab.follow(&link);
    String::new()
}

fn go_back(tab: &mut Tab, _: &mut Random) -> String {
    if !tab.past.is_empty() {
        tab.back();
    }
    String::new()
}

fn reload(tab: &mut Tab, _: &mut Random) -> String {
    if let Some(runs) = tab.lab.workspace.runs_to_store() {
        tab.runs = runs;
    }
    tab.reload();
    String::new()
}

pub(crate) fn open_example(tab: &mut Tab, random: &mut Random) -> String {
    let id = pick(random, &EXAMPLES);
    tab.does(|lab| setup::examples::open(&mut lab.workspace, examples::place_of(id)));
    id.to_owned()
}

fn reset_run(tab: &mut Tab, _: &mut Random) -> String {
    if reset::can_reset(&tab.lab.workspace) {
        tab.does(|lab| reset::reset(&mut lab.workspace));
    }
    String::new()
}

fn drop_later_changes(tab: &mut Tab, _: &mut Random) -> String {
    if tab.lab.workspace.out.notices().iter().any(|notice| notice.offer == Some(Offer::DropLaterChanges)) {
        tab.does(|lab| lab.accept(Offer::DropLaterChanges));
    }
    String::new()
}

fn end_comparison(tab: &mut Tab, random: &mut Random) -> String {
    let kept = pick(random, &Side::BOTH);
    tab.does(|lab| lab.workspace.end_comparison(kept));
    format!("keep {}", kept.letter())
}
