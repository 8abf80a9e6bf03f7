//! The random user: the runs that they start from, their gestures, and how they let time pass.

use netsplit_sim::random::Random;
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::time::Span;

use super::super::returning::random_use::actions::{Act, CHANGES, open_example, pick};
use super::super::returning::tab::Tab;
use super::super::*;
use super::panels::FRAME_MS;
use super::{offers, screen};
use crate::compare::trade::tests::try_remedies;
use crate::design::setup::headline::{self, Phrase};
use crate::design::setup::settings::{self, Settings};
use crate::explain::stepper::tests::rules::check_steps;
use crate::state::views::Kind;
use crate::state::views::Start;

/// No run is played past this, so that opening its link stays fast.
const END: Time = Time(30_000_000_000);
/// A set keeps growing, and each round of gossip sends all of it.
const END_WITH_SETS: Time = Time(5_000_000_000);

/// The gestures that this test shares with the test of undo.
const SHARED: [&str; 8] = ["scrub", "fault", "drag", "protocol", "add", "remove", "undo", "compare"];

pub(super) const ACCEPT: &str = "accept an offer";

const OWN: &[(&str, u64, Act)] = &[
    ("hit the leader", 10, hit_the_leader),
    ("click a link", 4, click_a_link),
    ("degrade", 5, degrade),
    ("repair", 12, |tab, random| screen::press_a_repair(tab, random.below(6) as usize)),
    ("protocol", 2, choose_mode),
    ("change the design", 8, change_design),
    ("watch", 2, watch),
    ("why", 3, ask_why),
    ("fail over", 1, fail_over),
    (ACCEPT, 5, accept_an_offer),
];

/// Each gesture as often as its weight says.
pub(super) fn weighted() -> Vec<(&'static str, Act)> {
    let shared = CHANGES.iter().filter(|(name, ..)| SHARED.contains(name));
    let halved = shared.map(|&(name, weight, act)| (name, weight.div_ceil(2), act));
    halved
        .chain(OWN.iter().copied())
        .flat_map(|(name, weight, act)| vec![(name, act); weight as usize])
        .collect()
}

fn modes(lab: &Lab) -> Vec<&'static str> {
    headline::choices(lab.run(Side::A), Phrase::Replication).iter().map(|one| one.id).collect()
}

/// The seeds take turns: an example, the first screen with shards, and twice without. Those go through every mode.
pub(super) fn set_up(tab: &mut Tab, seed: u64, random: &mut Random) -> String {
    let description = if seed % 4 == 3 {
        open_example(tab, random)
    } else {
        let (modes, is_sharded) = (modes(&tab.lab), seed % 4 == 2);
        let mode = modes[(seed / 4 + seed % 2 * 3) as usize % modes.len()];
        tab.does(|lab| lab.switch_mode(Side::A, mode));
        if is_sharded {
            let nodes = pick(random, &["3", "5", "9"]);
            tab.does(|lab| lab.choose_entry(Side::A, Phrase::Nodes, nodes));
            tab.does(|lab| lab.shard_by(Side::A, "range"));
        }
        format!("{mode}, {} nodes, sharded: {is_sharded}", tab.lab.run(Side::A).frame.nodes.len())
    };
    super::super::play_on(&mut tab.lab, 1_500);
    description
}

/// Plays a few frames. Half of the time it pauses afterwards.
fn play_on(tab: &mut Tab, random: &mut Random) {
    play_with(tab, random, &mut |lab| drop(lab.tick(FRAME_MS, &mut || true)));
}

/// Like [`play_on`], with a function that plays one frame.
pub(super) fn play_with(tab: &mut Tab, random: &mut Random, frame: &mut dyn FnMut(&mut Lab)) {
    let (lab, frames) = (&mut tab.lab, 1 + random.below(3));
    lab.workspace
        .clock
        .play_at(pick(random, &[60.0, 400.0, 900.0, 1_500.0, 3_000.0]) / (frames as f64 * FRAME_MS));
    let run = lab.run(Side::A);
    let has_sets = run.session.scenario().clients.iter().any(|client| client.mix.insert > 0);
    lab.workspace.clock.playing = run.session.now() < if has_sets { END_WITH_SETS } else { END };
    for _ in 0..frames {
        frame(lab);
    }
    if random.chance(0.5) {
        tab.does(Lab::pause);
    }
}

fn any_node(tab: &Tab, random: &mut Random) -> NodeId {
    pick(random, &tab.lab.run(Side::A).members())
}

fn act(tab: &mut Tab, action: &Action) -> String {
    tab.does(|lab| lab.act_by_menu(action.clone()));
    format!("{action:?}")
}

fn hit_the_leader(tab: &mut Tab, random: &mut Random) -> String {
    let node = tab.lab.run(Side::A).leader().unwrap_or_else(|| any_node(tab, random));
    let name = pick(random, &["crash", "pause", "isolate", "isolate"]);
    tab.does(|lab| lab.open_menu(Target::Endpoint(node.into())));
    let item = menu(&tab.lab).and_then(|menu| menu.items.into_iter().find(|item| item.name == name));
    tab.does(|lab| {
        item.iter().for_each(|item| lab.run_command(Side::A, &item.command));
        lab.dismiss_menus();
    });
    format!("{name} {node:?}")
}

/// A takeover needs the right mode and some time, so the other gestures rarely cause one.
fn fail_over(tab: &mut Tab, random: &mut Random) -> String {
    let mode = pick(random, &["raft", "failover"]);
    tab.does(|lab| lab.switch_mode(Side::A, mode));
    play_on(tab, random);
    let fault = hit_the_leader(tab, random);
    play_on(tab, random);
    format!("{mode}, {fault}")
}

/// Changes the sentence or a setting, and lets the workers fill the table.
fn change_design(tab: &mut Tab, random: &mut Random) -> String {
    let (run, was_playing) = (tab.lab.run(Side::A), tab.lab.clock().playing);
    let description = match random.below(5) {
        0 if tab.lab.is_comparing() => String::new(),
        0 | 1 => {
            let phrase = pick(random, &[Phrase::Replication, Phrase::Nodes, Phrase::Sharding]);
            let mut ids: Vec<&str> = headline::choices(run, phrase).iter().map(|choice| choice.id).collect();
            // Larger clusters and the rarer schemes would only make the test slow.
            ids.truncate(if phrase == Phrase::Replication { usize::MAX } else { 5 });
            let id = pick(random, &ids);
            tab.does(|lab| lab.choose_in_sentence(phrase, id));
            format!("{phrase:?} {id}")
        }
        2 => {
            let controls = settings::controls(run, Settings::Protocol);
            let Some(control) = controls.get(random.below(controls.len().max(1) as u64) as usize) else {
                return String::new();
            };
            tab.does(|lab| lab.enter(&control.name, &another(control), true));
            format!("{} = {:?}", control.name, another(control))
        }
        _ => {
            let (name, value) = pick(
                random,
                &[("cache_ms", 2_000.0), ("cache_ms", 0.0), ("retries", 1.0), ("service_ms", 20.0)],
            );
            tab.does(|lab| lab.enter(name, &Entry::Number(value), true));
            format!("{name} = {value}")
        }
    };
    try_remedies(&mut tab.lab);
    tab.lab.workspace.clock.playing = was_playing;
    description
}

fn drag_far(tab: &mut Tab, random: &mut Random) -> String {
    let node = any_node(tab, random).into();
    tab.does(|lab| {
        let from = lab.map(Side::A).point_of(node);
        drag(lab, Some(Target::Endpoint(node)), from, beside(from, 0.0, 150.0));
    });
    format!("{node:?}")
}

/// Without a fault or a drag, there is rarely an offer.
fn accept_an_offer(tab: &mut Tab, random: &mut Random) -> String {
    if tab.lab.run(Side::A).incident().start().is_none() {
        pick(random, &[hit_the_leader, click_a_link, drag_far])(tab, random);
    }
    play_on(tab, random);
    offers::accept(tab)
}

fn click_a_link(tab: &mut Tab, random: &mut Random) -> String {
    let [a, b] = [(); 2].map(|()| any_node(tab, random));
    if a != b {
        tab.does(|lab| lab.toggle_link(a.into(), b.into()));
    }
    format!("{a:?}, {b:?}")
}

fn degrade(tab: &mut Tab, random: &mut Random) -> String {
    let [node, other] = [(); 2].map(|()| any_node(tab, random));
    let (run, loss) = (tab.lab.run(Side::A), pick(random, &[0.3, 0.3, 0.6, 0.0]));
    let mut actions = vec![
        Action::Slow(node, 100),
        Action::SetClock(node, -400_000_000, 0),
        Action::SlowDisk(node, Span::from_ms(600)),
        Action::SetNetwork(LinkQuality { loss, ..run.scenario_now().network }),
    ];
    if let Some(link) = run.link(node.into(), other.into()) {
        let action = Action::SetLink(link.a, link.b, LinkQuality { loss, round_trip: None, ..link.quality });
        actions.extend([action.clone(), action]);
    }
    act(tab, &pick(random, &actions))
}

fn choose_mode(tab: &mut Tab, random: &mut Random) -> String {
    let mode = pick(random, &modes(&tab.lab));
    tab.does(|lab| lab.switch_mode(Side::A, mode));
    mode.to_owned()
}

fn watch(tab: &mut Tab, random: &mut Random) -> String {
    let client = ClientId(random.below(tab.lab.run(Side::A).names.clients.len() as u64) as u16);
    let (is_last, which) = (random.chance(0.3), random.below(2) as usize);
    tab.does(|lab| {
        if lab.workspace.is_watching() && is_last {
            crate::explain::watch::close(&mut lab.workspace);
        } else if lab.workspace.can_show(Kind::Watch) && lab.run(Side::A).is_present(client.into()) {
            crate::explain::watch::open(&mut lab.workspace);
            lab.deliver_events();
            let calls = crate::explain::following::calls_for(lab.run(Side::A), lab.workspace.watched());
            calls.get(which).into_iter().for_each(|call| lab.send_watched(client, *call));
        }
    });
    format!("{client:?}, request {which}, last: {is_last}")
}

/// It checks every step on the way, and stays at one of them half of the time.
fn ask_why(tab: &mut Tab, random: &mut Random) -> String {
    if !tab.lab.shows(Kind::Steps) {
        let why = tab.lab.status(Side::A).and_then(|status| status.why);
        if why.is_none() && !tab.lab.explain.story.is_shown(&tab.lab.workspace) {
            return String::new();
        }
        tab.does(|lab| lab.workspace.open_steps(Side::A, why, Start::First));
        check_steps(&mut tab.lab);
    }
    // The card of a step's request describes that request, and not the account.
    if random.below(2) == 0
        || !tab.lab.picture(Side::A).dimmed.is_empty()
        || tab.lab.run(Side::A).frame.clients.len() < 2
    {
        tab.does(|lab| lab.workspace.close_explanation());
    }
    String::new()
}
