//! A summary blames only what the requests needed, and counts all that it covers.

use netsplit_scenario::edit::templates::{THE_WORLD, fit_to_distances};
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::model::cities::CITIES;
use netsplit_sim::ids::{Endpoint, SiteId};

use super::*;
use crate::compare::trade::tests::{first_screen, try_remedies};
use crate::design::membership::{Newcomer, Place};
use crate::design::setup::headline::Phrase;
use crate::explain::why::tests::ASYNCHRONOUS;
use crate::map::picture::Cut;

fn detail(lab: &mut Lab) -> String {
    plain(&lab.status(Side::A).expect("the headline is shown").detail)
}

fn add(lab: &mut Lab, newcomer: Newcomer, city: &str, ms: u64) {
    lab.apply(|lab| lab.add(Side::A, newcomer, &Place::Named(city.to_owned())));
    settle(lab);
    play_on(lab, ms);
}

fn move_site(lab: &mut Lab, site: SiteId, city: &str) -> String {
    assert!(lab.act(Action::Site(site, SiteAction::Move(City::find(city).expect("it is known").place))));
    play_on(lab, 1_000);
    try_remedies(lab);
    plain(&lab.result_headline().expect("results are shown").status.text)
}

fn force(lab: &mut Lab, node: NodeId) {
    let force = lab.run(Side::A).session.about().commands.iter().position(|command| command.id == "force");
    assert!(lab.act(Action::Command(node, force.expect("it has the command") as u8, None)));
}

#[test]
fn writes_that_a_cut_kept_from_the_new_primary_are_not_lag() {
    let mut lab = failed_over();
    heal(&mut lab, 2_000);
    assert!(said(&mut lab).contains(" to a cut (Ashburn was isolated), "), "{}", said(&mut lab));
}

#[test]
fn a_cut_of_only_the_way_back_keeps_no_write_from_the_new_primary() {
    let mut lab = three_cities(ASYNCHRONOUS);
    lab.act(Action::CutOneWay(NodeId(1).into(), NodeId(0).into()));
    let cut = lab.run(Side::A).session.now();
    play_on(&mut lab, 2_000);
    let run = lab.run(Side::A);
    let write = run.operations_from(cut).iter().find(|one| is_acknowledged(one)).expect("a client wrote");
    let failover = run.failover(write, None, &[(run.session.now(), NodeId(1))]);
    assert_eq!(failover.map(|failover| failover.fault), Some(None));
}

#[test]
fn writes_that_the_new_primary_missed_while_it_was_down_are_not_lag() {
    let mut lab = three_cities(ASYNCHRONOUS);
    lab.act(Action::Crash(NodeId(1)));
    play_on(&mut lab, 2_000);
    lab.act(Action::Crash(NodeId(0)));
    lab.act(Action::Restart(NodeId(1)));
    play_on(&mut lab, 200);
    force(&mut lab, NodeId(1));
    play_on(&mut lab, 1_000);
    lab.act(Action::Restart(NodeId(0)));
    play_on(&mut lab, 3_000);
    assert!(said(&mut lab).contains("London was down"), "{}", said(&mut lab));
}

#[test]
fn writes_do_not_wait_for_a_read_replica() {
    let mut lab = first_screen(3_000);
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    add(&mut lab, Newcomer::Node, "Delhi", 3_000);
    assert_eq!(
        said(&mut lab),
        "No write can commit, because the primary waits for every backup and can’t reach Tokyo."
    );
    let run = lab.run(Side::A);
    for op in run.account.clients.iter().filter_map(|client| client.unserved()) {
        let reason = run.opening_clauses(&run.obstacle(op).expect("it has one").causes);
        assert!(!reason.contains("Delhi"), "{reason}");
    }
}

#[test]
fn a_read_replica_is_never_the_round_trip_that_writes_wait_for() {
    let mut lab = first_screen(3_000);
    add(&mut lab, Newcomer::Node, "Paris", 4_000);
    assert_eq!(said(&mut lab), "Every write waits for the farthest backup, Tokyo: a 109 ms round trip.");
    let mut lab = three_cities(r#"name = "primary-backup", acks = 1"#);
    add(&mut lab, Newcomer::Node, "Paris", 4_000);
    let singapore = City::find("Singapore").expect("it is known").place;
    lab.act(Action::Site(SiteId(1), SiteAction::Move(singapore)));
    play_on(&mut lab, 20);
    assert!(said(&mut lab).contains("waits for Tokyo"), "{}", said(&mut lab));
}

#[test]
fn it_does_not_name_idle_links_that_the_map_does_not_show() {
    let mut lab = first_screen(3_000);
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    add(&mut lab, Newcomer::Node, "Delhi", 3_000);
    lab.apply(|lab| lab.remove(Side::A, "n1"));
    settle(&mut lab);
    assert!(lab.picture(Side::A).links.iter().all(|link| link.cut == Cut::No));
    assert!(!said(&mut lab).contains(" cut"), "{}", said(&mut lab));
}

#[test]
fn a_removed_node_neither_makes_a_partition_nor_bridges_one() {
    let gone = NodeId(3);
    for (cuts, side) in [([[0, 2], [1, 2]].as_slice(), Some(1)), (&[[0, 3], [1, 3], [2, 3]], None)] {
        let mut lab = running(round_robin("raft", THREE_CONTINENTS, 4));
        for [a, b] in cuts {
            lab.act(Action::Cut(NodeId(*a).into(), NodeId(*b).into()));
        }
        assert!(lab.act(Action::Reshape(Reshape::Leave(gone))));
        play_on(&mut lab, 8_000);
        assert!(!lab.run(Side::A).is_present(gone.into()));
        assert_eq!(lab.run(Side::A).sides.of_node(NodeId(2)), side);
    }
}

#[test]
fn a_short_round_trip_to_a_majority_does_not_hide_the_long_one_to_the_leader() {
    let labs = (0..).map(|seed| running(Scenario { seed, ..round_robin("raft", &["ashburn", "london"], 5) }));
    let leads_in_ashburn = |lab: &Lab| {
        let run = lab.run(Side::A);
        run.leader().is_some_and(|leader| run.site_of(leader.into()) == Some(ASHBURN))
    };
    let mut lab = labs.take(20).find(leads_in_ashburn).expect("some seed elects one there");
    add(&mut lab, Newcomer::Client, "Mumbai", 3_000);
    let text = move_site(&mut lab, SiteId(1), "Singapore");
    assert!(text.starts_with("Writes are slower, because writes from Singapore go to the leader"), "{text}");
    play_on(&mut lab, 9_000);
    assert!(said(&mut lab).contains(" go to the leader"), "{}", said(&mut lab));
}

#[test]
fn after_a_drag_it_names_the_round_trip_that_has_changed() {
    let mut lab = three_cities(r#"name = "primary-backup", acks = 1"#);
    let text = move_site(&mut lab, TOKYO, "Singapore");
    assert!(text.starts_with("Writes are slower, because writes from Singapore go to the primary"), "{text}");
}

#[test]
fn keys_that_can_only_be_read_are_counted_too() {
    let mut lab = first_screen(0);
    lab.shard_by(Side::A, "range");
    lab.choose_in_sentence(Phrase::Replicas, "2");
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    lab.act(Action::Crash(NodeId(1)));
    play_on(&mut lab, 3_000);
    let detail = detail(&mut lab);
    assert!(detail.contains("24 of 72 keys are unavailable, and another 24 can’t be written."), "{detail}");
}

/// Cuts the clients of these cities off from the rest.
fn without_clients(cities: &[&str], nodes: usize, first_cut: usize) -> Lab {
    let mut scenario = round_robin("raft", cities, nodes);
    fit_to_distances(&mut scenario);
    let mut lab = running(scenario);
    let run = lab.run(Side::A);
    let is_kept = |end: &Endpoint| run.site_of(*end).is_some_and(|site| site.index() < first_cut);
    let (kept, cut) = run.names.endpoints().into_iter().partition(is_kept);
    assert!(lab.act(Action::Partition(vec![kept, cut])));
    play_on(&mut lab, 6_000);
    lab
}

#[test]
fn a_partition_counts_every_client_that_it_cuts_off_and_has_one_cross() {
    let mut lab = without_clients(THE_WORLD, 5, 6);
    let cut = |lab: &Lab| {
        let links = lab.picture(Side::A).links.into_iter();
        links.filter(|link| link.cut != Cut::No).collect::<Vec<_>>()
    };
    assert!(said(&mut lab).ends_with("a partition separates 5 nodes from 3 clients."), "{}", said(&mut lab));
    let crosses = cut(&lab);
    assert!(matches!(&crosses[..], [cross] if cross.is_partition), "{crosses:?}");
    assert!(!lab.picture(Side::A).lands.borders.is_empty());
    lab.toggle_link(crosses[0].a, crosses[0].b);
    play_on(&mut lab, 20);
    assert_eq!(lab.run(Side::A).cut_links().count(), 0);
}

#[test]
fn a_reason_does_not_count_only_the_clients_whose_requests_were_traced() {
    let cities: Vec<&str> = CITIES.iter().take(16).map(|city| city.name).collect();
    let mut scenario = round_robin("raft", &cities, 1);
    let first = scenario.clients[0].clone();
    for client in &mut scenario.clients {
        (client.pace, client.mix, client.timeout) = (first.pace, first.mix, first.timeout);
    }
    let mut lab = running(scenario);
    lab.act(Action::Isolate(NodeId(0).into()));
    play_on(&mut lab, 6_000);
    assert!(!said(&mut lab).contains("12 clients"), "{}", said(&mut lab));
}

#[test]
fn a_shard_does_not_pause_because_its_clients_use_a_crashed_node() {
    let mut partitioning = Partitioning::new("range");
    partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(1));
    let mut scenario = round_robin("single", THREE_CONTINENTS, 3);
    scenario.clients.truncate(1);
    let mut lab = running(Scenario { keys: 12, partitioning: Some(partitioning), ..scenario });
    for action in [Action::Crash(NodeId(0)), Action::Restart(NodeId(0))] {
        assert!(lab.act(action));
        play_on(&mut lab, 4_000);
    }
    assert!(said(&mut lab).starts_with("Writes to shard A paused"), "{}", said(&mut lab));
}
