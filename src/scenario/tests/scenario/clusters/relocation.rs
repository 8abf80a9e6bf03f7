//! Tests the step that moves a node or a client to another site.

use netsplit_scenario::describe::fault_spans::fault_spans;
use netsplit_scenario::edit::parts::settled;
use netsplit_scenario::edit::templates::with_sites;
use netsplit_scenario::format::text;
use netsplit_scenario::model::cities::City;
use netsplit_scenario::model::{Role, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId, SiteId};
use netsplit_sim::protocol::{Fault, Promise};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

const ASHBURN: SiteId = SiteId(0);
const LONDON: SiteId = SiteId(1);
const TOKYO: SiteId = SiteId(2);
const DELHI: SiteId = SiteId(3);

fn n(number: u16) -> Endpoint {
    NodeId(number - 1).into()
}

fn c(number: u16) -> Endpoint {
    ClientId(number - 1).into()
}

fn at(seconds: u64) -> Time {
    Time::ZERO + Span::from_s(seconds)
}

/// n1 and n2 are in Ashburn, n3 and n4 in London, and n5 is in Tokyo. Each of these has a client, and Delhi is empty.
fn cluster(protocol: &str, script: &[(u64, Action)]) -> Scenario {
    let mut scenario = with_sites(protocol, &[("ashburn", 2), ("london", 2), ("tokyo", 1)]);
    scenario.sites.push(City::find("delhi").expect("a city").site());
    let step =
        |(seconds, action): &(u64, Action)| Step { at: at(*seconds), action: StepAction::Do(action.clone()) };
    scenario.script = script.iter().map(step).collect();
    scenario
}

fn played(scenario: Scenario, seconds: u64) -> Session {
    let mut session = Session::new(scenario).expect("valid");
    session.seek(at(seconds), u64::MAX);
    session
}

fn frame(session: &Session) -> Frame {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame
}

fn is_cut(session: &Session, a: Endpoint, b: Endpoint) -> bool {
    session.cluster().link(a, b).is_some_and(|link| link.cut_forward && link.cut_back)
}

#[test]
fn a_client_uses_the_nodes_of_its_new_site_from_the_time_of_the_step() {
    let mut session = played(cluster("raft", &[(2, Action::Relocate(c(1), TOKYO))]), 3);
    let home_and_km = |session: &Session| {
        let km = session.cluster().link(n(5), c(1)).expect("a link").distance_km;
        (Endpoint::from(frame(session).clients[0].home), km > 10_000.0)
    };
    assert_eq!(home_and_km(&session), (n(5), false));
    assert_eq!(session.describe_step(0), "moved c1 to Tokyo");
    session.seek(at(1), u64::MAX);
    assert_eq!(home_and_km(&session), (n(1), true));
}

#[test]
fn a_client_fails_over_within_its_new_site() {
    let script = [(1, Action::Relocate(c(1), LONDON)), (2, Action::Crash(NodeId(2)))];
    let session = played(cluster("quorum", &script), 6);
    let operations = &session.cluster().history().operations;
    let last = operations.iter().rfind(|one| one.client == ClientId(0) && one.outcome.is_success());
    assert_eq!(last.and_then(|one| one.node), Some(NodeId(3)));
}

#[test]
fn an_empty_site_changes_nothing_about_the_run() {
    for protocol in ["raft", "quorum", "primary-backup"] {
        let mut with = cluster(protocol, &[]);
        with.sites[..3].iter_mut().for_each(|site| site.replicas = 1);
        let mut without = with.clone();
        without.sites.pop();
        assert_eq!(played(with, 2).hash(), played(without, 2).hash(), "{protocol}");
    }
}

#[test]
fn a_fault_of_a_site_hits_the_members_that_it_has_then() {
    let script = [
        (1, Action::Relocate(n(2), TOKYO)),
        (1, Action::Relocate(n(5), DELHI)),
        (2, Action::Site(TOKYO, SiteAction::Lose)),
    ];
    let scenario = cluster("raft", &script);
    let spans: Vec<_> = fault_spans(&scenario).iter().map(|span| span.endpoint).collect();
    assert_eq!(spans, [Some(n(2))]);
    let nodes = frame(&played(scenario, 3)).nodes;
    let down: Vec<_> = nodes.iter().filter(|node| node.status == Status::Down).map(|node| node.id).collect();
    assert_eq!(down, [NodeId(1)]);
}

#[test]
fn an_endpoint_gets_the_cuts_of_its_new_site() {
    let script = [
        (1, Action::Site(TOKYO, SiteAction::CutOff)),
        (2, Action::Relocate(c(1), TOKYO)),
        (2, Action::Relocate(c(3), LONDON)),
        (2, Action::Relocate(c(2), DELHI)),
        (3, Action::Site(TOKYO, SiteAction::Rejoin)),
    ];
    let scenario = cluster("raft", &script);
    let session = played(scenario.clone(), 2);
    let cuts = [c(1), c(3), c(2)].map(|client| [n(1), n(5)].map(|node| is_cut(&session, client, node)));
    assert_eq!(cuts, [[true, false], [false, true], [false, true]]);
    let spans: Vec<_> = fault_spans(&scenario).iter().map(|span| (span.from, span.to)).collect();
    assert_eq!(spans, [(at(1), at(3))]);
    assert!(frame(&played(scenario, 3)).links.iter().all(|link| !link.cut_forward && !link.cut_back));
}

#[test]
fn a_move_ends_the_guarantee_of_local_quorums() {
    let file = text::write(&cluster("quorum", &[(2, Action::Relocate(c(1), TOKYO))]));
    let local = "name = \"quorum\"\nreads = \"local-quorum\"\nwrites = \"local-quorum\"";
    let scenario = text::parse(&file.replace("name = \"quorum\"", local)).expect("valid");
    let is_guaranteed =
        |seconds| played(scenario.clone(), seconds).guarantees().contains(&Promise::ReadLocalWrites);
    assert_eq!([1, 3].map(is_guaranteed), [true, false]);
    let staying =
        Scenario { script: cluster("quorum", &[(2, Action::Relocate(c(1), ASHBURN))]).script, ..scenario };
    assert!(played(staying, 3).guarantees().contains(&Promise::ReadLocalWrites));
}

#[test]
fn random_crashes_are_repaired_even_if_the_node_has_moved() {
    let scenario = cluster("quorum", &[(3, Action::Relocate(n(5), LONDON))]);
    for seed in 0..20 {
        let faults = vec![FaultRate { fault: Fault::Crash, per_minute: 60.0, nodes: None }];
        let plan = FaultPlan { seed, faults, lasting: Span::from_s(3), from: Time::ZERO, until: at(4) };
        let nodes = frame(&played(scenario.with_faults(&plan).expect("valid"), 5)).nodes;
        assert!(nodes.iter().all(|node| node.status != Status::Down), "seed {seed}");
    }
}

#[test]
fn a_file_keeps_the_step_and_rejects_unknown_names() {
    let scenario = cluster("raft", &[(2, Action::Relocate(c(1), DELHI))]);
    let file = text::write(&scenario);
    assert_eq!(text::parse(&file).expect("valid"), scenario);
    let problems =
        text::parse(&file.replace("site = \"Delhi\"", "site = \"Mars\"")).expect_err("no such site");
    assert_eq!(problems[0].field, "script[1].site");
    assert!(Session::new(cluster("raft", &[(2, Action::Relocate(c(1), SiteId(9)))])).is_err());
}

#[test]
fn settling_applies_moves_from_the_start() {
    let moves = [(n(5), DELHI), (c(3), LONDON), (n(1), DELHI), (n(1), ASHBURN)];
    let script = moves.map(|(moved, site)| (1, Action::Relocate(moved, site)));
    let mut expected = cluster("raft", &[]);
    expected.relocate(n(5), DELHI);
    expected.relocate(c(3), LONDON);
    assert_eq!(expected.sites.len(), 3, "Tokyo is gone");
    assert_eq!(settled(cluster("raft", &script), false), expected);
}

#[test]
fn a_new_node_goes_to_the_site_that_has_the_fewest_after_the_moves() {
    let site_of_new_node = |moves: &[(Endpoint, SiteId)]| {
        let script: Vec<_> = moves.iter().map(|(moved, site)| (1, Action::Relocate(*moved, *site))).collect();
        let mut scenario = cluster("raft", &script);
        scenario.sites.pop();
        scenario.spread_nodes(6);
        scenario.site_of(n(6))
    };
    assert_eq!(site_of_new_node(&[]), Some(TOKYO));
    assert_eq!(site_of_new_node(&[(n(3), TOKYO)]), Some(LONDON));
    assert_eq!(site_of_new_node(&[(n(5), ASHBURN), (c(3), ASHBURN)]), Some(LONDON), "Tokyo is gone");
}

#[test]
fn a_role_can_be_moved() {
    let scenario = cluster("primary-backup", &[(1, Action::Relocate(Role::Leader.id().into(), DELHI))]);
    assert_eq!(frame(&played(scenario.clone(), 2)).membership[0], DELHI);
    assert_eq!(frame(&played(settled(scenario, false), 0)).membership[0], DELHI);
}
