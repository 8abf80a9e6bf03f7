//! Adds and removes nodes and clients as a lecturer would.

use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{Lock, limits};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::time::Time;

use super::{Newcomer, Place, suggested_places};
use crate::map::health::ReplicaState;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{page, play_on, settle};
use crate::state::geometry::{Point, Size};
use crate::state::run::selection::Target;
use crate::{Lab, Side, To};

/// Adds a node at the first place that the bar suggests.
pub(crate) fn add_node(lab: &mut Lab, side: Side) {
    let place = suggested_places(lab.run(side), Newcomer::Node).swap_remove(0).1;
    lab.add(side, Newcomer::Node, &place);
}

/// Removes the selected node, or else the newest one.
pub(crate) fn remove_node(lab: &mut Lab, side: Side) {
    let run = lab.run(side);
    let name = run.names.node(run.selected_node().or(run.members().pop()).unwrap()).to_owned();
    lab.remove(side, &name);
}

fn two_data_centres(protocol: &str) -> Lab {
    let mut lab = page("#/lab");
    lab.resize(Size { width: 820.0, height: 440.0 });
    assert!(lab.load(templates::round_robin(protocol, &["ashburn", "london"], 5)));
    play_on(&mut lab, 2_000);
    lab
}

fn named(name: &str) -> Place {
    Place::Named(name.to_owned())
}

fn does(lab: &mut Lab, action: impl Fn(&mut Lab, Side)) {
    lab.dispatch(To::Each, &action);
    lab.workspace.clock.pause();
    settle(lab);
}

/// The sites, nodes and clients on the map.
fn drawn(lab: &Lab) -> String {
    let picture = lab.picture(Side::A);
    let marks =
        picture.nodes.iter().map(|one| &one.endpoint).chain(picture.clients.iter().map(|one| &one.endpoint));
    picture
        .cards
        .iter()
        .map(|card| &*card.title)
        .chain(marks.map(|mark| &*mark.name))
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
fn a_newcomer_on_the_minority_side_waits_and_catches_up_after_the_heal() {
    let mut lab = two_data_centres("raft");
    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    play_on(&mut lab, 2_000);
    let past = lab.run(Side::A).session.cluster().history().operations.clone();
    does(&mut lab, |lab, side| lab.add(side, Newcomer::Node, &named("London")));
    assert_eq!(lab.run(Side::A).session.cluster().history().operations, past);
    play_on(&mut lab, 3_000);
    let waiting = lab.picture(Side::A).nodes.swap_remove(5);
    assert!(
        waiting.badge == "joining" && matches!(waiting.state, Some(ReplicaState::Behind(_))),
        "{waiting:?}"
    );
    assert_eq!(
        lab.status(Side::A).unwrap().detail,
        "n6 is waiting to join, because it can’t reach the leader, n1."
    );

    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    play_on(&mut lab, 3_000);
    let member = lab.picture(Side::A).nodes.swap_remove(5);
    assert_eq!((&*member.badge, member.state), ("follower", Some(ReplicaState::UpToDate)));
}

#[test]
fn the_map_shows_only_the_nodes_and_clients_that_exist_at_the_playhead() {
    for protocol in ["raft", "gossip", "primary-backup"] {
        let mut lab = two_data_centres(protocol);
        let before = drawn(&lab);
        for newcomer in [Newcomer::Node, Newcomer::Client] {
            does(&mut lab, |lab, side| lab.add(side, newcomer, &named("Paris")));
        }
        play_on(&mut lab, 3_000);
        assert_eq!(drawn(&lab), "Ashburn London Paris n1 n2 n3 n4 n5 n6 Ada Bo Chie", "{protocol}");
        assert_eq!(lab.run(Side::A).frame.clients[2].home, NodeId(5), "{protocol}");
        assert!(!lab.workspace.shows_load());
        for name in ["n6", "Chie"] {
            does(&mut lab, |lab, side| lab.remove(side, name));
        }
        play_on(&mut lab, 3_000);
        assert_eq!(drawn(&lab), before, "{protocol}");
        lab.scrub(Time(1_000_000_000));
        settle(&mut lab);
        assert_eq!(drawn(&lab), before, "{protocol}");
    }
}

#[test]
fn a_fixed_group_says_beforehand_that_it_replays() {
    let mut lab = two_data_centres("quorum");
    let says = lab.addition(Newcomer::Node, &named("London")).says;
    assert!(says.starts_with("The run will replay from the start with 6 nodes"), "{says}");
    assert!(lab.removal(Side::A, NodeId(1).into()).replays());
    lab.act(Action::Crash(NodeId(3)));
    does(&mut lab, |lab, side| lab.remove(side, "n2"));
    assert_eq!(drawn(&lab), "Ashburn London n1 n3 n4 n5 Ada Bo");
    assert_eq!(lab.run(Side::A).session.describe_step(0), "crashed n4");
    lab.undo();
    settle(&mut lab);
    assert_eq!(drawn(&lab), "Ashburn London n1 n2 n3 n4 n5 Ada Bo");
}

#[test]
fn a_node_that_has_left_stays_away_under_a_protocol_with_a_fixed_group() {
    let mut lab = two_data_centres("raft");
    does(&mut lab, |lab, side| lab.remove(side, "n2"));
    play_on(&mut lab, 2_000);
    does(&mut lab, |lab, side| lab.switch_mode(side, "quorum"));
    // n3 leads the remaining nodes, so it moves to the front.
    assert_eq!(drawn(&lab), "Ashburn London n3 n1 n4 n5 Ada Bo");
}

#[test]
fn the_caption_says_when_a_newcomer_is_too_slow_to_join() {
    let mut lab = page("#/lab");
    let source = "protocol = { name = 'raft' }
        nodes = [{ name = 'n1' }, { name = 'n2', x_km = 500, spare = true }]
        clients = [{ name = 'c1', mix = { write = 1 }, pace = { kind = 'open', per_second = 20 } }]
        links = [{ between = ['n1', 'n2'], jitter = { kind = 'constant', ms = 200 } }]
        script = [{ at_ms = 1000, action = 'join', node = 'n2' }]";
    assert!(lab.load(netsplit_scenario::format::text::parse(source).unwrap()));
    play_on(&mut lab, 10_000);
    let caption = lab.status(Side::A).unwrap().text;
    assert!(caption.starts_with("n2 didn’t catch up fast enough"), "{caption}");
}

#[test]
fn a_limit_or_a_lock_is_explained() {
    let (mut lab, mut scenario) = (page("#/lab"), templates::round_robin("raft", &["london"], 1));
    scenario.resize_clients(limits::CLIENTS);
    assert!(lab.load(scenario.clone()));
    assert!(
        lab.addition(Newcomer::Client, &Place::Anywhere)
            .says
            .starts_with("A run can have at most 32 clients")
    );
    assert_eq!(lab.removal(Side::A, NodeId(0).into()).says, "The last node can’t be removed.");
    assert!(!lab.addition(Newcomer::Node, &Place::Anywhere).is_refused());
    scenario.locked = [Lock::Protocol].into_iter().collect();
    assert!(lab.load(scenario));
    assert!(lab.addition(Newcomer::Node, &Place::Anywhere).is_refused());
}

#[test]
fn a_click_chooses_a_site_or_empty_land() {
    let lab = two_data_centres("raft");
    let at = |point| lab.maps[Side::A].place_for_newcomer(&lab.workspace, point);
    assert_eq!(at(lab.map(Side::A).card(SiteId(1)).unwrap().centre()), named("London"));
    assert!(matches!(at(Point::new(410.0, 435.0)), Place::Land(_)));
}

#[test]
fn a_site_that_is_dropped_on_a_card_joins_it_with_its_client() {
    let mut lab = page("#/example/three-cities");
    settle(&mut lab);
    let tokyo = NodeId(2).into();
    let (from, to) = (lab.map(Side::A).point_of(tokyo), lab.map(Side::A).card(SiteId(0)).unwrap().centre());
    lab.apply(|lab| lab.press_map(Side::A, Some(Target::Endpoint(tokyo)), from, false));
    lab.move_pointer(to);
    assert!(lab.map(Side::A).card(SiteId(0)).unwrap().centre().distance(to) < 1.0, "the card stays");
    lab.release(to);
    assert_eq!(drawn(&lab), "Ashburn London n1 n2 n3 Ada Bo Chie");
    lab.undo();
    settle(&mut lab);
    assert_eq!(drawn(&lab), "Ashburn London Tokyo n1 n2 n3 Ada Bo Chie");
}
