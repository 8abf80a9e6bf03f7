//! Moving a node or a client to another site is a step at the playhead, and one drag is one change.

use netsplit_scenario::edit::templates;
use netsplit_scenario::model::cities::City;
use netsplit_scenario::model::{Lock, Locks, ParameterValue, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, SiteId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::{c, drag, frames, n, page, place, play_on, press, script, settle};
use crate::Lab;
use crate::shell::tests::driver::Driver;
use crate::state::geometry::{Point, Size};
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::teach::share::Card;

const LONDON: SiteId = SiteId(1);
const TOKYO: SiteId = SiteId(2);

/// One node and one client in each of Ashburn, London and Tokyo.
fn three_cities(protocol: &str) -> Scenario {
    templates::round_robin(protocol, templates::THREE_CONTINENTS, 3)
}

fn playing(scenario: Scenario, ms: u64) -> Lab {
    let mut lab = super::lab();
    assert!(lab.load(scenario));
    lab.resize(Size { width: 880.0, height: 560.0 });
    settle(&mut lab);
    play_on(&mut lab, ms);
    lab
}

fn move_to(lab: &mut Lab, target: Target, place: &str) {
    lab.apply(|lab| lab.move_to(Side::A, target, place));
}

pub(super) fn cards(lab: &Lab) -> Vec<String> {
    lab.map(Side::A).layout().cards.iter().map(|card| card.title.clone()).collect()
}

fn flags(lab: &mut Lab) -> Vec<String> {
    lab.meters_view().flags.into_iter().filter(|flag| !flag.is_election).map(|flag| flag.title).collect()
}

fn scrub(lab: &mut Lab, ms: u64) {
    lab.scrub(Time::ZERO + Span::from_ms(ms));
    settle(lab);
}

#[test]
fn dragging_a_client_gets_a_flag_and_numbers_from_before() {
    let mut lab = playing(three_cities("primary-backup"), 8_000);
    let (from, to) = (place(&lab, c(3)), place(&lab, n(1)));
    drag(&mut lab, Some(Target::Endpoint(c(3))), from, to);
    assert_eq!(script(&lab), [&StepAction::Do(Action::Relocate(c(3), SiteId(0)))]);
    play_on(&mut lab, 5_000);
    assert_eq!(flags(&mut lab), ["Move Chie to Ashburn"]);
    let [latency, ..] = lab.meters_view().meters;
    assert!(latency.headline.other.expect("it changed").value() > latency.headline.number.value());
}

#[test]
fn a_new_site_shows_only_from_the_time_of_the_move() {
    let mut lab = playing(three_cities("raft"), 2_000);
    let (at, hash) = (lab.run(Side::A).session.now(), lab.run(Side::A).session.hash());
    move_to(&mut lab, Target::Endpoint(c(1)), "Delhi");
    play_on(&mut lab, 500);
    assert_eq!(cards(&lab), ["Ashburn", "London", "Tokyo", "Delhi"]);
    let mut opened = page(&lab.workspace.own_route().expect("short").print());
    settle(&mut opened);
    assert_eq!(cards(&opened), cards(&lab));
    let mut past =
        Session::new(Scenario { script: Vec::new(), ..lab.run(Side::A).session.scenario().clone() })
            .expect("valid");
    past.seek(at, u64::MAX);
    assert_eq!(past.hash(), hash, "the past is as it was");

    lab.apply(|lab| lab.maps[Side::A].go_inside(&mut lab.workspace, Some(SiteId(3))));
    scrub(&mut lab, 1_000);
    assert!(lab.map(Side::A).shows_world());
    assert_eq!(cards(&lab), ["Ashburn", "London", "Tokyo"]);
    move_to(&mut lab, Target::Endpoint(c(2)), "Delhi");
    assert_eq!(lab.run(Side::A).names.sites.len(), 4, "the site is used again");
}

#[test]
fn one_undo_takes_back_a_move_and_its_new_site() {
    let mut lab = playing(three_cities("raft"), 1_000);
    let before = lab.run(Side::A).session.scenario().clone();
    move_to(&mut lab, Target::Endpoint(n(1)), "Delhi");
    assert_eq!(script(&lab).len(), 1);
    lab.undo();
    settle(&mut lab);
    assert_eq!(*lab.run(Side::A).session.scenario(), before);
}

#[test]
fn a_site_moves_to_a_city_at_the_playhead() {
    let mut lab = playing(three_cities("raft"), 2_000);
    move_to(&mut lab, Target::Site(LONDON), "Paris");
    assert_eq!(cards(&lab), ["Ashburn", "Paris", "Tokyo"]);
    assert_eq!(flags(&mut lab), ["Move to Paris"]);
    scrub(&mut lab, 1_000);
    assert_eq!(cards(&lab), ["Ashburn", "London", "Tokyo"]);
}

#[test]
fn a_drag_is_one_change_and_has_one_flag_with_its_destination() {
    let mut lab = playing(three_cities("primary-backup"), 8_000);
    for city in ["Seoul", "Hong Kong", "Delhi"] {
        assert!(lab.act(Action::Site(TOKYO, SiteAction::Move(City::find(city).expect("a city").place))));
        play_on(&mut lab, 1_200);
    }
    assert_eq!(flags(&mut lab), ["Move to Delhi"]);
    assert_eq!(lab.run(Side::A).marks().len(), 1);
    lab.toggle_link(n(1), n(2));
    let card = Card::new(&lab.workspace.page, lab.workspace.own_route(), lab.run(Side::A), Locks::new());
    assert!(card.opens.contains("with its 2 changes"), "{}", card.opens);
}

fn marks(lab: &Lab) -> Vec<String> {
    let run = lab.run(Side::A);
    run.marks().into_iter().map(|mark| run.describe_mark(mark)).collect()
}

#[test]
fn two_drags_in_quick_succession_are_two_changes_also_in_a_link() {
    let mut lab = playing(three_cities("primary-backup"), 8_000);
    lab.toggle_play();
    for _ in 0..2 {
        let from = place(&lab, n(3));
        let to = Point::new(from.x - 90.0, from.y + 10.0);
        press(&mut lab, Some(Target::Endpoint(n(3))), from);
        for part in [0.5, 1.0] {
            lab.move_pointer(from.lerp(to, part));
            frames(&mut lab, 300);
        }
        lab.release(to);
    }
    assert!(script(&lab).len() >= 4 && lab.run(Side::A).session.now().as_ms() < 11_000.0);
    assert_eq!((lab.run(Side::A).changes().len(), flags(&mut lab).len(), marks(&lab).len()), (2, 2, 2));
    let mut opened = page(&lab.workspace.own_route().expect("it is short").print());
    settle(&mut opened);
    assert_eq!(marks(&opened), marks(&lab));
}

#[test]
fn two_moves_of_a_site_each_name_their_own_destination_and_are_undone_singly() {
    let mut lab = playing(three_cities("primary-backup"), 8_000);
    for city in ["Delhi", "Paris"] {
        move_to(&mut lab, Target::Site(TOKYO), city);
        play_on(&mut lab, 500);
    }
    assert_eq!(marks(&lab), ["moved Tokyo to Delhi", "moved Delhi to Paris"]);
    assert_eq!(flags(&mut lab), ["Move to Paris", "Move to Delhi"]);
    lab.undo();
    settle(&mut lab);
    assert_eq!(script(&lab).len(), 1);
}

#[test]
fn a_request_does_not_split_a_drag_and_its_flag_names_the_place_at_the_playhead() {
    let mut lab = playing(three_cities("primary-backup"), 8_000);
    for city in ["Seoul", "Delhi"] {
        assert!(lab.act(Action::Site(TOKYO, SiteAction::Move(City::find(city).expect("a city").place))));
        assert!(lab.act(Action::Operate(ClientId(0), Call::Read { key: Key(0) })));
        play_on(&mut lab, 1_000);
    }
    assert_eq!(flags(&mut lab), ["Move to Delhi"]);
    scrub(&mut lab, 8_500);
    assert_eq!(flags(&mut lab), ["Move to Seoul"]);
}

#[test]
fn a_gesture_on_many_links_has_one_mark_and_one_flag() {
    let mut lab = playing(three_cities("primary-backup"), 8_000);
    for (a, b) in [(n(1), n(2)), (n(1), c(2)), (c(1), n(2))] {
        assert!(lab.act(Action::Cut(a, b)));
    }
    assert_eq!(marks(&lab), ["cut Ashburn–London"]);
    assert_eq!(flags(&mut lab), ["Cut Ashburn–London"]);
}

#[test]
fn both_runs_of_a_comparison_get_the_move() {
    let mut lab = playing(three_cities("raft"), 1_000);
    lab.start_comparison();
    settle(&mut lab);
    move_to(&mut lab, Target::Endpoint(c(1)), "Delhi");
    move_to(&mut lab, Target::Endpoint(c(2)), "Tokyo");
    for side in Side::BOTH {
        assert_eq!([c(1), c(2)].map(|one| lab.run(side).site_of(one)), [Some(SiteId(3)), Some(TOKYO)]);
    }
}

#[test]
fn only_the_lock_on_moving_refuses_a_move() {
    for (lock, steps) in [(Lock::Move, 0), (Lock::Protocol, 2), (Lock::Faults, 2)] {
        let mut lab = playing(Scenario { locked: [lock].into_iter().collect(), ..three_cities("raft") }, 500);
        move_to(&mut lab, Target::Endpoint(c(1)), "Delhi");
        move_to(&mut lab, Target::Endpoint(n(1)), "London");
        assert_eq!(script(&lab).len(), steps, "{lock:?}");
    }
}

#[test]
fn a_node_counts_for_its_new_site_only_if_it_moves_at_the_start() {
    let mut scenario = three_cities("quorum");
    scenario.sites.iter_mut().for_each(|site| site.replicas = 1);
    for (ms, first_site, is_explained) in [(0, LONDON, false), (1_000, SiteId(0), true)] {
        let mut lab = playing(scenario.clone(), ms);
        scrub(&mut lab, ms);
        move_to(&mut lab, Target::Endpoint(n(1)), "London");
        let notices = format!("{:?}", lab.workspace.out.notices());
        assert_eq!(notices.contains("still counts as a node of Ashburn"), is_explained, "{notices}");
        assert_eq!(lab.run(Side::A).session.scenario().site_of(n(1)), Some(first_site));
        assert_eq!(lab.run(Side::A).site_of(n(1)), Some(LONDON));
    }
}

#[test]
fn a_tile_follows_its_node_to_another_site() {
    let mut scenario = templates::with_sites("quorum", &[("ashburn", 2), ("london", 2)]);
    let sharded = "\n[partitioning]\nscheme = \"ring\"\n";
    scenario.keys = 20;
    let file = netsplit_scenario::format::text::write(&scenario) + sharded;
    let mut lab = playing(netsplit_scenario::format::text::parse(&file).expect("valid"), 500);
    let is_in_london = |lab: &Lab| {
        let map = lab.map(Side::A);
        map.card(LONDON).expect("a card").overlap(&map.tile_area(n(1)).expect("a tile")) > 0.0
    };
    move_to(&mut lab, Target::Endpoint(n(1)), "London");
    assert!(is_in_london(&lab));
    move_to(&mut lab, Target::Endpoint(n(2)), "Delhi");
    assert_eq!(cards(&lab).len(), 3);
    scrub(&mut lab, 100);
    assert!(!is_in_london(&lab));
    assert_eq!(cards(&lab).len(), 2);
}

#[test]
fn the_map_compares_the_round_trip_with_the_one_before_a_node_moved() {
    let mut scenario = three_cities("primary-backup");
    scenario.protocol.parameters.insert("acks".to_owned(), ParameterValue::Count(2));
    let mut lab = playing(scenario, 4_000);
    move_to(&mut lab, Target::Endpoint(n(3)), "Singapore");
    play_on(&mut lab, 2_000);
    let map = lab.map(Side::A);
    let [before, now] =
        [map.recent_drag(), None].map(|drag| map.limiting_trip(drag).expect("writes wait").ms);
    assert!((108.0..110.0).contains(&before) && now > 150.0, "{before} ms, then {now} ms");
}

#[test]
fn a_move_in_the_past_says_that_later_changes_still_apply() {
    for place in ["Tokyo", "Delhi"] {
        let mut lab = playing(three_cities("raft"), 2_000);
        lab.toggle_link(n(1), n(2));
        scrub(&mut lab, 1_000);
        move_to(&mut lab, Target::Endpoint(c(1)), place);
        settle(&mut lab);
        let notices = format!("{:?}", lab.workspace.out.notices());
        assert!(notices.contains("DropLaterChanges"), "{place}: {notices}");
    }
}

#[test]
fn the_only_link_between_two_sites_is_cut_and_not_partitioned() {
    let mut lab = playing(templates::with_sites("primary-backup", &[("paris", 2), ("tokyo", 1)]), 2_000);
    lab.toggle_link(n(1), n(3));
    play_on(&mut lab, 500);
    assert_eq!(flags(&mut lab), ["Cut Paris–Tokyo"]);
    assert_eq!(marks(&lab), ["cut Paris–Tokyo"]);
}
