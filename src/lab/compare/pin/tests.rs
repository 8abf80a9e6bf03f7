//! Pins settings, moves their sliders, and opens the links, embeds and slides that carry them.

use std::rc::Rc;

use netsplit_content::player::bundle::COURSE;
use netsplit_content::scene::{Stage, pack};
use netsplit_content::slider::SliderPlayer;
use netsplit_content::{Performer, Press};
use netsplit_experiments::replication_modes;
use netsplit_experiments::sweep_parameter::set_value;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;

use super::*;
use crate::Lab;
use crate::compare::trade::can_compare;
use crate::compare::trade::tests::{first_screen, offered, row, try_remedies};
use crate::design::load::capacity;
use crate::design::setup::controls::Entry;
use crate::design::setup::headline::{self, Phrase};
use crate::design::setup::protocol;
use crate::design::setup::settings::{self, Settings};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{BASE, packed_scenes, page, play_on, settle};
use crate::state::downloads::Needs;
use crate::state::examples;
use crate::state::page::panels::Panel;
use crate::state::views::Kind;
use crate::teach::share::embed::whole_page;

pub(super) fn pin(lab: &mut Lab, name: &str) {
    lab.workspace.page.panel = Some(Panel::SETUP);
    lab.compare.pin.touch(&lab.workspace.runs[Side::A], name);
    assert!(lab.compare.pin.is_offered(&lab.workspace, name), "{name}");
    lab.apply(|lab| lab.compare.pin.pin(&mut lab.workspace));
    assert_eq!((pinned(lab).as_deref(), lab.page().panel), (Some(name), None));
}

fn pinned(lab: &Lab) -> Option<String> {
    lab.compare.pin.slider(&lab.workspace).and(lab.workspace.views.pin()).map(|pin| pin.name.clone())
}

fn values(lab: &Lab) -> Vec<f64> {
    shown_stops(&lab.workspace).expect("a setting is pinned").1
}

fn release_at(lab: &mut Lab, value: f64) {
    let position = values(lab).iter().position(|stop| *stop == value).expect("the slider has this value");
    lab.apply(|lab| lab.move_pin(&position.to_string()));
}

pub(super) fn slide(lab: &mut Lab, value: f64) {
    release_at(lab, value);
    try_remedies(lab);
}

fn design(lab: &Lab) -> Scenario {
    lab.run(Side::A).session.scenario().clone()
}

fn sentence(lab: &Lab) -> String {
    headline::sentence(lab.run(Side::A), lab.page()).replace(['\u{a0}', '\u{202f}'], " ")
}

fn paused(scenario: &Scenario) -> Lab {
    let mut lab = crate::shell::tests::lab();
    assert!(lab.load(scenario.clone()), "{:?}", lab.workspace.out.notices());
    lab
}

fn headings(lab: &Lab) -> [String; 2] {
    let table = lab.table().expect("the table is open");
    table.designs.map(|heading| heading.replace('\u{a0}', " "))
}

pub(super) fn hash(lab: &Lab) -> String {
    lab.workspace.address().expect("it fits").strip_prefix(BASE).expect("it is the lab's").to_owned()
}

pub(super) fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    try_remedies(&mut lab);
    lab
}

/// Pins a setting, and switches from its trend to the table, or to the meters until there is one.
fn pin_with_table(lab: &mut Lab, name: &str) {
    pin(lab, name);
    lab.apply(|lab| lab.workspace.close_view(Kind::Trend));
    try_remedies(lab);
}

/// The table compares no cache with one of 1 s, which was set in Settings and then pinned.
fn with_cache() -> Lab {
    let mut lab = first_screen(3_000);
    lab.enter("cache_ms", &Entry::Number(1_000.0), true);
    pin_with_table(&mut lab, "cache_ms");
    lab
}

#[test]
fn the_slider_has_round_values_and_keeps_the_first_one() {
    assert_eq!(stops::between(1.0, 5.0, 1.0, [2.0; 2]), [1.0, 2.0, 3.0, 4.0, 5.0]);
    assert_eq!(
        stops::between(1.0, 50.0, 1.0, [16.0, 2.0]),
        [1, 2, 3, 4, 5, 6, 8, 10, 15, 16, 20, 30, 40, 50].map(f64::from)
    );
    assert_eq!(stops::between(0.0, 20.0, 0.1, [0.15; 2])[..5], [0.0, 0.15, 0.2, 0.3, 0.4]);
    assert_eq!(stops::between(0.0, 5_000.0, 1.0, [0.0; 2]).len(), 18);
}

#[test]
fn a_recipient_finds_the_longest_lifetime_that_keeps_nine_reads_in_ten_fresh() {
    let link = hash(&with_cache());
    assert!(link.ends_with("&pin=cache_ms"), "{link}");
    let mut lab = open(&link);
    let notes = [200.0, 1_500.0].map(|ms| {
        slide(&mut lab, ms);
        let clients = &lab.run(Side::A).session.scenario().clients;
        assert!(clients.iter().all(|client| client.cache.as_ms() == ms));
        assert_eq!(headings(&lab)[0], "No cache");
        let table = lab.table().expect("it is open");
        table.rows.into_iter().find(|row| row.id == "stale").expect("it is shown").cells[1].note.clone()
    });
    let percent = |note: &String| note.split(['(', '%']).nth(1).and_then(|share| share.parse::<f64>().ok());
    assert!(percent(&notes[0]) < Some(10.0) && percent(&notes[1]) > Some(10.0), "{notes:?}");
    lab.undo();
    assert_eq!(lab.run(Side::A).session.scenario().clients[0].cache, Span::from_ms(200));
}

#[test]
fn a_protocols_setting_changes_from_the_start_and_replaces_its_steps() {
    let mut lab = first_screen(0);
    lab.switch_mode(Side::A, "quorum");
    for name in ["w", "r"] {
        play_on(&mut lab, 1_000);
        lab.enter(name, &Entry::Number(1.0), true);
    }
    pin_with_table(&mut lab, "r");
    assert_eq!(values(&lab), [1.0, 2.0, 3.0]);
    lab.apply(|lab| lab.workspace.close_view(Kind::Table));
    for r in [2.0, 3.0] {
        slide(&mut lab, r);
        assert_eq!(lab.run(Side::A).session.scenario().script.len(), 1, "only W is still a step");
        assert!(headings(&lab)[0].contains('1'), "{:?}", headings(&lab));
        assert_eq!(headings(&open(&hash(&lab))), headings(&lab));
    }
    assert!(matches!(row(&lab, "stale"), [stale, 0.0] if stale > 0.0));
    assert!(matches!(row(&lab, "read-ms"), [one, three] if three > one));
    // Raft has no R.
    lab.switch_mode(Side::A, "raft");
    try_remedies(&mut lab);
    assert!(pinned(&lab).is_none() && !hash(&lab).contains("pin="));
}

#[test]
fn pinned_nodes_keep_the_mode_and_return_to_the_first_cluster() {
    let mut lab = first_screen(1_000);
    let first = design(&lab);
    pin(&mut lab, "nodes");
    for (nodes, expected) in [
        (4.0, "4 nodes on three continents, synchronous replication, no sharding."),
        (1.0, "1 node in Ashburn, no replication, no sharding."),
        (3.0, "3 nodes on three continents, synchronous replication, no sharding."),
    ] {
        slide(&mut lab, nodes);
        assert_eq!(sentence(&lab), expected);
    }
    assert_eq!(design(&lab), first);
}

#[test]
fn the_mode_outlasts_a_single_node_on_which_something_else_changes() {
    let mut lab = paused(&examples::ALL[examples::place_of(examples::WELCOME)].scenario());
    lab.enter("acks", &Entry::Number(0.0), true);
    for (name, value) in [("nodes", 1.0), ("service_ms", 2.0), ("nodes", 3.0)] {
        lab.enter(name, &Entry::Number(value), true);
    }
    assert_eq!(sentence(&lab), "3 nodes on three continents, asynchronous replication, no sharding.");
}

#[test]
fn more_nodes_stay_in_the_same_region() {
    let file = include_str!("../../../../static/runs/choices/three-or-five-nodes.toml");
    let mut lab = paused(&netsplit_scenario::format::text::parse(file).expect("it is valid"));
    for nodes in ["5", "9", "32"] {
        lab.choose_in_sentence(Phrase::Nodes, nodes);
        assert!(sentence(&lab).starts_with(&format!("{nodes} nodes within 40 km,")), "{}", sentence(&lab));
    }
}

/// Each case takes an example, perhaps in another mode, through some sizes and back to its own.
#[test]
#[ignore = "slow"]
fn the_sentence_settings_the_slider_and_a_sweep_give_the_same_cluster() {
    let mut compared = 0;
    for seed in 0..scaled(1_000_u64) {
        let mut random = stream(seed, Purpose::Trials, 0, 0);
        let mut pick = |among: usize| random.below(among as u64) as usize;
        let example = &examples::ALL[pick(examples::ALL.len())];
        let mut first = example.scenario();
        let modes = replication_modes::listed(&first);
        if let Some(mode) = modes.get(pick(2 * modes.len())) {
            first = mode.over(&first).0;
        }
        let has_replicas = first.partitioning.is_some() && !protocol::is_single_copy(&first);
        let (phrase, name, id) = match has_replicas && pick(2) == 0 {
            true => (Phrase::Replicas, "partitioning.replicas", "split.replicas"),
            false => (Phrase::Nodes, "nodes", "nodes"),
        };
        if netsplit_scenario::build(&first).is_err() {
            continue;
        }
        let [mut in_sentence, mut in_settings, mut with_slider] = [(); 3].map(|()| paused(&first));
        let run = in_sentence.run(Side::A);
        let has_menu = headline::parts(run, in_sentence.page()).iter().any(|part| part.word == Some(phrase));
        let Some(Field::Number { value: own, .. }) = setting::find(run, name)
            .filter(|_| has_menu && can_compare(&with_slider.workspace))
            .map(|one| one.field)
        else {
            continue;
        };
        let menu = headline::choices(run, phrase);
        let sizes: Vec<f64> =
            menu.iter().filter_map(|one| one.id.parse().ok()).filter(|size| *size <= 9.0).collect();
        // A resize replaces joins and departures, and the sentence doesn't count a node on standby.
        let is_fixed = design_after(&first, "nodes", first.nodes.len() as f64) == first;
        let mut path: Vec<f64> = (0..4).map(|_| sizes[pick(sizes.len())]).collect();
        path.extend(sizes.contains(&own).then_some(own));
        path.retain(|size| is_fixed || *size != own && *size != run.members().len() as f64);
        pin(&mut with_slider, name);
        for &size in &path {
            let (swept, case) =
                (design_after(&first, id, size), format!("seed {seed}, {}: {id} {path:?}", example.id));
            if netsplit_scenario::build(&swept).is_err() {
                continue;
            }
            in_sentence.choose_in_sentence(phrase, &size.to_string());
            in_settings.enter(name, &Entry::Number(size), true);
            release_at(&mut with_slider, size);
            for (way, lab) in
                [("sentence", &in_sentence), ("Settings", &in_settings), ("slider", &with_slider)]
            {
                assert_eq!(design(lab), swept, "{case}: the {way} at {size}");
            }
            assert!(size != own || swept == first, "{case}");
            compared += 1;
        }
    }
    assert!(compared > scaled(2_000), "only {compared} designs were compared");
}

fn design_after(first: &Scenario, id: &str, value: f64) -> Scenario {
    let mut design = first.clone();
    set_value(&mut design, id, value).expect("the parameter exists");
    design
}

#[test]
fn every_slider_sets_its_own_value_as_settings_does() {
    let mut first = examples::ALL[examples::place_of(examples::WELCOME)].scenario();
    first.partitioning = Some(netsplit_scenario::model::Partitioning::new("ring"));
    // These show the controls that depend on them.
    for client in &mut first.clients {
        (client.retries, client.backoff, client.breaker) = (1, Span::from_ms(10), 3);
    }
    let [mut in_settings, mut with_slider] = [(); 2].map(|()| paused(&first));
    let all = [Settings::Protocol, Settings::Sharding, Settings::Cluster, Settings::Client(ClientId(0))];
    for name in all
        .map(|of| settings::controls(in_settings.run(Side::A), of))
        .concat()
        .into_iter()
        .map(|one| one.name)
    {
        if setting::find(with_slider.run(Side::A), &name).is_none() {
            continue;
        }
        pin(&mut with_slider, &name);
        let (_, stops, own) = shown_stops(&with_slider.workspace).expect(&name);
        let value = stops[if own + 1 < stops.len() { own + 1 } else { own.saturating_sub(1) }];
        release_at(&mut with_slider, value);
        in_settings.enter(&name, &Entry::Number(value), true);
        assert_eq!(
            setting::find(with_slider.run(Side::A), &name).expect(&name).value(),
            Entry::Number(value),
            "{name}"
        );
        assert_eq!(design(&with_slider), design(&in_settings), "{name}");
    }
}

#[test]
fn only_settings_of_the_design_can_be_pinned() {
    let mut lab = first_screen(0);
    for name in ["seed", "clients", "per_second", "mix_read", "base_ms", "home", "unknown"] {
        assert!(setting::find(lab.run(Side::A), name).is_none(), "{name}");
    }
    for (name, value) in [("nodes", 5.0), ("service_ms", 4.0), ("timeout_ms", 200.0), ("acks", 1.0)] {
        pin_with_table(&mut lab, name);
        slide(&mut lab, value);
        let slider = lab.compare.pin.slider(&lab.workspace).expect("it stays");
        assert!(slider.value == units::tick(value) && lab.table().is_some(), "{name}");
    }
}

#[test]
fn a_link_that_pins_an_unknown_or_locked_setting_opens_with_a_notice() {
    let session = &first_screen(0).workspace.runs[Side::A].session;
    for (name, lock, works) in [
        ("cache_ms", Lock::Protocol, true),
        ("cache_ms", Lock::Workload, false),
        ("acks", Lock::Protocol, false),
        ("acks", Lock::Time, false),
        ("unknown", Lock::Move, false),
    ] {
        let code = session.link_with([lock].into_iter().collect()).expect("it fits");
        let lab = open(&format!("#/lab/{code}?pin={name}"));
        let has_notice = lab.workspace.out.notices().iter().any(|notice| notice.text == texts::CANT_PIN);
        assert_eq!((pinned(&lab).is_some(), has_notice), (works, !works), "{name}, {lock:?}");
    }
}

#[test]
fn a_watched_key_and_a_comparison_hide_the_slider() {
    let mut lab = with_cache();
    lab.apply(|lab| lab.workspace.watch(Key(0)));
    assert!(pinned(&lab).is_none());
    lab.apply(|lab| lab.workspace.close_view(Kind::Watch));
    assert!(pinned(&lab).is_some());
    lab.start_comparison();
    lab.tick(0.0, &mut || true);
    lab.compare.pin.touch(&lab.workspace.runs[Side::A], "acks");
    assert!(!hash(&lab).contains("pin=") && !lab.compare.pin.is_offered(&lab.workspace, "acks"));
}

#[test]
#[ignore = "slow"]
fn a_pin_replaces_the_load_and_the_button_that_serves_more() {
    let mut lab = first_screen(1_000);
    lab.apply(|lab| capacity::set(&mut lab.workspace, Side::A));
    settle(&mut lab);
    lab.apply(|lab| lab.design.load_controls.release(&mut lab.workspace, Side::A, "7"));
    play_on(&mut lab, 2_000);
    assert_eq!(offered(&mut lab), "Serve more");
    pin_with_table(&mut lab, "workers");
    assert!(offered(&mut lab).is_empty() && !crate::design::load::can_toggle(&lab.workspace));
    lab.apply(|lab| unpin(&mut lab.workspace));
    assert_eq!(offered(&mut lab), "Serve more");
}

#[test]
fn an_embed_has_the_slider_and_passes_its_value_on_to_the_lab() {
    let link = hash(&with_cache()).replace("#/lab/", "#/embed/");
    let (code, _) = link.split_once('?').expect("it has a suffix");
    assert!(Needs::of_address(&format!("{code}?pin=cache_ms"), false).tools);
    let mut embed = open(&link);
    slide(&mut embed, 300.0);
    assert_eq!(headings(&embed), ["No cache", "Cache for 300 ms"]);
    let whole = whole_page(&embed.workspace).expect("it links to the lab");
    let lab = open(whole.strip_prefix(BASE).expect("it is the lab's"));
    assert_eq!((headings(&lab), pinned(&lab)), (headings(&embed), pinned(&embed)));
}

#[test]
fn a_slide_has_the_slider_after_the_reveal_and_keeps_its_later_repair() {
    let mut lab = first_screen(1_000);
    lab.toggle_link(NodeId(1).into(), ClientId(1).into());
    play_on(&mut lab, 3_000);
    lab.run_mut(Side::A)
        .session
        .edit()
        .bookmark(Time::ZERO + Span::from_s(4), "Bo is cut off.")
        .expect("it is valid");
    play_on(&mut lab, 8_000);
    lab.act(Action::HealAll);
    lab.scrub(Time::ZERO);
    settle(&mut lab);
    pin_with_table(&mut lab, "cache_ms");
    let (address, steps) =
        (format!("{BASE}{}", hash(&lab)), lab.run(Side::A).session.scenario().script.len());

    let mut lab = page("");
    lab.apply(|lab| lab.teach.present.add_address(&mut lab.workspace.out, Ok(address)));
    lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    while lab.teach.present.waits() {
        try_remedies(&mut lab);
        assert_eq!(pinned(&lab), None);
        lab.apply(Lab::advance_slide);
    }
    play_on(&mut lab, 4_000);
    try_remedies(&mut lab);
    for ms in [500.0, 2_000.0] {
        slide(&mut lab, ms);
        assert!(lab.teach.present.is_on() && !lab.clock().playing);
        assert_eq!(headings(&lab)[0], "No cache");
        assert_eq!(lab.run(Side::A).session.scenario().script.len(), steps);
    }
}

#[test]
#[ignore = "slow"]
fn every_slider_scene_opens_a_verified_run_with_its_setting() {
    let mut views = Vec::new();
    let scenes = pack::unpack(&packed_scenes(Stage::Slider), &[]).expect("they were just packed");
    for scene in scenes.into_iter().filter(|scene| scene.stage == Stage::Slider) {
        let (slug, mut player) = (scene.slug.clone(), SliderPlayer::new(Rc::new(scene), &COURSE));
        loop {
            let view = player.lab_view();
            let mut lab = page(&format!("#/lab/{}{view}", player.link().expect(&slug)));
            settle(&mut lab);
            lab.tick(0.0, &mut || true);
            let notices: Vec<_> = lab.workspace.out.notices().iter().map(|one| &one.text).collect();
            assert!(notices.is_empty(), "{slug}: {notices:?}");
            assert_eq!(
                pinned(&lab).as_deref(),
                view.strip_prefix("?pin=").and_then(|rest| rest.split('&').next()),
                "{slug}"
            );
            assert!(view != "?load" || lab.workspace.shows_load(), "{slug}");
            if pinned(&lab).is_some() && !views.contains(&(slug.clone(), view.clone())) {
                let (_, stops, own) = shown_stops(&lab.workspace).expect(&slug);
                slide(&mut lab, stops[if own == 0 { 1 } else { own - 1 }]);
                assert!(lab.workspace.views.has(Kind::Table), "{slug}: {:?}", lab.workspace.out.notices());
                assert_ne!(shown_stops(&lab.workspace).expect(&slug).2, own, "{slug}");
                views.push((slug.clone(), view));
            }
            let buttons = player.buttons();
            if player.dialogue().is_finished(&buttons) {
                break;
            }
            let next = if player.dialogue().waits {
                Some(Press::Answer(0))
            } else {
                player.dialogue().next_press(&buttons)
            };
            assert!(player.press(next.expect(&slug)), "{slug}");
        }
    }
    assert!(
        views.iter().any(|(slug, view)| slug == "bus" && view.starts_with("?pin=batch")) && views.len() >= 6,
        "{views:?}"
    );
}
