//! Permissions, fixed nodes, the distance between sites, scripted outages, and winning with only some goals.

use netsplit_scenario::model::{Coordinates, Partitioning};
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Span;

use super::*;
use crate::assignment::outage::Outage;
use crate::assignment::rules::admitted;

fn n(index: u16) -> Endpoint {
    NodeId(index).into()
}

fn step(seconds: u64, action: Action) -> Step {
    Step { at: Time(seconds * 1_000_000_000), action: StepAction::Do(action) }
}

fn goal(id: &str, limit: f64, trial: Trial) -> Goal {
    goals::KINDS.iter().find(|kind| kind.id == id).expect("a kind").goal(limit, trial)
}

fn changed(start: &Scenario, change: fn(&mut Scenario)) -> Scenario {
    let mut own = start.clone();
    change(&mut own);
    own
}

#[test]
fn each_permission_allows_its_own_change_and_those_that_it_includes() {
    use Permission::*;
    let start = cluster("primary-backup", &[("acks", 0)]);
    for (own, allowing) in [
        (changed(&start, |own| own.spread_nodes(4)), vec![Nodes, NodeCount]),
        (in_london(start.clone()), vec![Nodes, Placement]),
        (changed(&start, |own| own.nodes[0].workers = 8), vec![Nodes, Hardware]),
        (changed(&start, |own| own.nodes[0].price += 1.0), vec![Nodes]),
        (start.with_protocol("raft").0, vec![Protocol, Replication]),
        (cluster("primary-backup", &[("acks", 1)]), vec![Protocol, Replication, Settings]),
        (
            changed(&start, |own| own.partitioning = Some(Partitioning::new("range"))),
            vec![Protocol, Sharding],
        ),
        (changed(&start, |own| own.clients[0].retries = 4), vec![Clients, Retries]),
        (changed(&start, |own| own.clients[0].pace = Pace::Silent), vec![Clients]),
    ] {
        let all = [Protocol, Nodes].into_iter().chain(Permission::OFFERED.map(|(_, one)| one));
        let allows = |one: &Permission| {
            admitted(&Terms { free: vec![*one], ..Terms::default() }, &start, own.clone()).is_ok()
        };
        assert_eq!(all.filter(allows).collect::<Vec<_>>(), allowing);
    }
}

#[test]
fn group_commit_counts_as_hardware_only_if_flushes_take_time_before_and_after() {
    let slowed = |own: &mut Scenario| own.script.push(step(1, Action::SlowDisk(NodeId(0), Span::from_ms(5))));
    let upgraded = |own: &mut Scenario| own.nodes.iter_mut().for_each(|node| node.group_commit = false);
    let (terms, start) = (Terms { free: vec![Permission::Faults], ..Terms::default() }, cluster("raft", &[]));
    let own = changed(&changed(&start, slowed), upgraded);
    assert!(admitted(&terms, &start, own.clone()).is_ok());
    assert!(admitted(&terms, &changed(&start, slowed), own).is_err());
}

#[test]
fn withdrawing_a_part_of_an_old_permission_keeps_its_other_parts() {
    let mut terms = Terms { free: vec![Permission::Nodes], ..Terms::default() };
    terms.toggle(Permission::Hardware);
    assert_eq!(terms.free, [Permission::NodeCount, Permission::Placement]);
}

#[test]
fn a_fixed_node_cannot_be_moved_or_removed() {
    let (mut task, start) = (task(), cluster("raft", &[]));
    task.terms.fixed_nodes = vec![2];
    let refusal = |own| admitted(&task.terms, &start, own).err();
    assert_eq!(refusal(in_london(start.clone())), None);
    assert_eq!(refusal(changed(&start, |own| own.relocate(n(2), SiteId(1)))), Some(texts::is_fixed("n3")));
    assert_eq!(refusal(changed(&start, |own| own.resize_nodes(2))), Some(texts::is_fixed("n3")));
}

#[test]
fn sites_that_are_too_close_fail_together() {
    let start = changed(&cluster("raft", &[]), |own| {
        own.sites[0].place = Coordinates { latitude: 52.0, longitude: 0.0 }
    });
    let mut task = Assignment::new(code(start.clone()));
    task.terms.goals = vec![goal("writes-continue", 0.0, Trial::AnySite)];
    for (km, survives) in [(0, true), (40, true), (80, false)] {
        task.terms.site_distance_km = km;
        assert_eq!(reached(task.clone(), start.clone()), [survives], "{km} km");
    }
}

#[test]
fn two_of_three_goals_win_only_if_the_rules_say_so() {
    let mut task = task();
    assert!(!mark(task.clone(), cluster("raft", &[])).is_solved());
    task.terms.goals_needed = 2;
    assert!(mark(task.clone(), cluster("raft", &[])).is_solved());
    assert!(!mark(task, cluster("primary-backup", &[("acks", 0)])).is_solved());
}

#[test]
fn a_budget_counts_added_nodes_and_their_prices() {
    let start = changed(&cluster("raft", &[]), |own| own.nodes.iter_mut().for_each(|node| node.price = 2.0));
    let mut task = Assignment::new(code(start.clone()));
    task.terms.goals = vec![goal("nodes", 4.0, Trial::Calm), goal("price", 7.0, Trial::Calm)];
    assert_eq!(reached(task.clone(), start.clone()), [true, true]);
    assert_eq!(reached(task.clone(), changed(&start, |own| own.spread_nodes(4))), [true, false]);
    assert_eq!(reached(task, changed(&start, |own| own.spread_nodes(5))), [false, false]);
}

#[test]
fn an_outage_is_stored_in_the_link_and_also_hits_added_nodes() {
    let mut start = cluster("raft", &[]);
    start.script =
        vec![step(40, Action::Partition(vec![vec![n(0)], vec![n(1), n(2)]])), step(42, Action::HealAll)];
    let outage = Outage::take_from(&mut start).expect("it has faults");
    assert_eq!(Outage::take_from(&mut start), Err(texts::NO_FAULTS.to_owned()));
    let mut task = Assignment::new(code(start.clone()));
    task.terms = Terms { outage, goals_needed: 2, site_distance_km: 200, fixed_nodes: vec![1], ..task.terms };
    task.terms.goals[0].trial = Trial::Outage;
    assert_eq!(Assignment::read(&task.code()).as_ref(), Ok(&task));

    let runs = trials::runs(&task.terms, Trial::Outage, &changed(&start, |own| own.add_node_at(SiteId(0))));
    let expected =
        [step(3, Action::Partition(vec![vec![n(0), n(3)], vec![n(1), n(2)]])), step(5, Action::HealAll)];
    assert_eq!(runs.expect("it has an outage")[0].scenario.script, expected);
    assert_eq!(
        mark(task, changed(&start, |own| own.resize_nodes(2))).judged,
        Err(marks::Refusal::Invalid(texts::outage_needs("n3")))
    );
}
