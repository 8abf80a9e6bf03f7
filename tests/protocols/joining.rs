//! Nodes join and leave a cluster that has no controller.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{NodeId, Value};
use netsplit_sim::protocol::{Joining, Needs};
use netsplit_sim::setup::Pace;
use netsplit_test_seeds::scaled;
use netsplit_tests::join_trials;
use netsplit_tests::scripted::{fault, notes, outcomes, seek};

/// The client uses n3 whenever it can. `steps` are inline tables without their braces.
fn source(protocol: &str, steps: &[&str]) -> String {
    format!(
        "protocol = {{ {protocol} }}
        nodes = [{{ name = 'n1' }}, {{ name = 'n2', x_km = 500 }}, {{ name = 'n3', x_km = 900, spare = true }}]
        clients = [{{ name = 'c1', home = 'n3', pace = {{ kind = 'silent' }} }}]
        script = [{{ {} }}]",
        steps.join(" }, { ")
    )
}

fn play(protocol: &str, steps: &[&str], until_ms: u64) -> Session {
    let mut session = Session::new(text::parse(&source(protocol, steps)).unwrap()).unwrap();
    seek(&mut session, until_ms);
    session
}

const WRITE: &str = "at_ms = 2000, action = 'write', client = 'c1', value = 1";
const READ: &str = "at_ms = 9000, action = 'read', client = 'c1'";
const WRITTEN_AND_READ: [Outcome; 2] = [Outcome::Written, Outcome::Read(Some(Value(1)))];

#[test]
fn a_newcomer_serves_the_writes_from_before_it_joined() {
    for protocol in
        ["name = 'raft', reads = 'any'", "name = 'primary-backup', reads = 'any'", "name = 'gossip'"]
    {
        let session = play(protocol, &[WRITE, &fault(6_000, "join", 3), READ], 10_000);
        assert_eq!(outcomes(&session), WRITTEN_AND_READ, "{protocol}");
        let asked: Vec<_> =
            session.cluster().history().operations.iter().filter_map(|one| one.node).collect();
        assert!(asked[0] == NodeId(0) && asked[1] == NodeId(2), "{protocol}: {asked:?}");
    }
}

#[test]
fn a_gossip_peer_leaves_only_after_handing_over_its_writes() {
    let cut = "at_ms = 1500, action = 'partition', groups = [['n1', 'n2'], ['n3']]";
    let steps = [
        &fault(0, "join", 3),
        cut,
        WRITE,
        &fault(3_000, "leave", 3),
        "at_ms = 6000, action = 'heal-all'",
        READ,
    ];
    let mut session = play("name = 'gossip'", &steps, 5_900);
    assert!(!session.cluster().is_absent(NodeId(2).into()));
    seek(&mut session, 10_000);
    assert!(session.cluster().is_absent(NodeId(2).into()));
    assert_eq!(outcomes(&session), WRITTEN_AND_READ);
}

#[test]
fn a_read_replica_doesnt_count_towards_a_commit() {
    let session = play(
        "name = 'primary-backup', acks = 1",
        &[&fault(0, "join", 3), &fault(1_000, "crash", 2), WRITE],
        5_000,
    );
    assert!(matches!(outcomes(&session)[..], [Outcome::Unknown(_)]));
}

#[test]
fn a_newcomer_shares_its_neighbours_cut_until_that_heals() {
    let cut = "at_ms = 0, action = 'cut', between = ['n1', 'n2']";
    let heal = "at_ms = 6000, action = 'heal', between = ['n1', 'n2']";
    let mut session = play("name = 'gossip'", &[cut, WRITE, &fault(3_000, "join", 3), heal], 5_900);
    let is_cut =
        |session: &Session| session.cluster().link(NodeId(0).into(), NodeId(2).into()).unwrap().cut_forward;
    assert!(is_cut(&session) && session.cluster().member_changes().count() == 1);
    seek(&mut session, 9_000);
    assert!(!is_cut(&session) && session.cluster().member_changes().count() == 0);
}

#[test]
fn the_contract_and_the_metrics_count_only_the_nodes_that_exist() {
    let write = "at_ms = 8000, action = 'write', client = 'c1', value = 1";
    let steps = [&fault(2_000, "join", 3), &fault(4_000, "leave", 1), &fault(6_000, "leave", 2), write];
    let mut scenario = text::parse(&source("name = 'raft'", &steps)).unwrap();
    scenario.nodes.iter_mut().for_each(|node| node.price = 1.0);
    let mut session = Session::new(scenario).unwrap();
    seek(&mut session, 4_000);
    assert_eq!((session.voter_count(), session.contract().writes), (3, Needs::Any(2)));
    assert_eq!(session.metrics().value("price_per_hour"), Some(2.5));
    seek(&mut session, 10_000);
    assert_eq!((session.voter_count(), session.contract().writes), (1, Needs::Any(1)));
    let metrics = session.metrics();
    assert!(matches!(
        metrics.visible_at(&metrics.writes()[0]).collect::<Vec<_>>()[..],
        [(NodeId(2), Some(_))]
    ));
    assert!(metrics.value("visible_everywhere.p50_ms").is_some());
}

#[test]
fn a_fixed_group_and_a_misplaced_spare_node_are_rejected() {
    let problem = |source: &str| text::parse(source).unwrap_err()[0].to_string();
    assert!(
        problem(&source("name = 'paxos'", &[READ])).contains("nodes[3].spare: no node can join this cluster")
    );
    let first_is_spare = source("name = 'raft'", &[READ]).replace("'n1'", "'n1', spare = true");
    assert!(problem(&first_is_spare).contains("must be listed after all the other nodes"));
}

const FORCE: &str = "at_ms = 4000, action = 'command', command = 'force', node = 'n3'";

#[test]
fn a_read_replica_serves_no_read_before_it_has_applied_its_first_copy() {
    let text = source(
        "name = 'primary-backup', reads = 'any', apply_delay = '400ms'",
        &[WRITE, &fault(8_800, "join", 3), READ],
    );
    let mut session = Session::new(text::parse(&text).unwrap()).unwrap();
    seek(&mut session, 10_000);
    assert_eq!(outcomes(&session)[1], Outcome::Read(Some(Value(1))));
    assert_eq!(session.cluster().member_changes().count(), 0);
}

#[test]
fn a_read_replica_can_be_promoted_by_force_which_ends_the_guarantees() {
    let write = "at_ms = 8000, action = 'write', client = 'c1', value = 2";
    for settings in ["acks = 0", "acks = 1", "acks = 1, failover = 'automatic'", "acks = 1, epochs = 'off'"] {
        let steps = [&fault(0, "join", 3), WRITE, &fault(3_000, "crash", 1), FORCE, write, READ];
        let session = play(&format!("name = 'primary-backup', {settings}"), &steps, 10_000);
        assert_eq!(outcomes(&session)[1..], [Outcome::Written, Outcome::Read(Some(Value(2)))], "{settings}");
        assert_eq!(session.guarantees(), []);
        assert!(session.contract().durability.contains("may be missing acknowledged"));
    }
}

#[test]
fn the_voters_replace_a_promoted_read_replica_only_when_it_fails() {
    let steps = [&fault(0, "join", 3), FORCE, &fault(8_000, "crash", 3)];
    let pair = source("name = 'primary-backup', acks = 0, failover = 'automatic'", &steps);
    for text in [pair.replace("{ name = 'n2', x_km = 500 }, ", ""), pair] {
        let mut session = Session::new(text::parse(&text).unwrap()).unwrap();
        seek(&mut session, 7_900);
        assert_eq!(notes(&session, "became primary"), 1);
        seek(&mut session, 12_000);
        assert_eq!(notes(&session, "became primary"), 2);
    }
}

#[test]
fn forcing_a_node_that_never_joined_ends_no_guarantee() {
    let [forced, plain] =
        [&[FORCE], &[WRITE]].map(|steps| play("name = 'primary-backup'", steps, 5_000).guarantees());
    assert!(forced == plain && !plain.is_empty());
}

#[test]
fn without_epochs_a_promoted_read_replica_stands_down_for_another() {
    let second = FORCE.replace("4000", "5000").replace("n3", "n2");
    let steps = [&fault(0, "join", 2), &fault(0, "join", 3), FORCE, &second];
    let text = source("name = 'primary-backup', acks = 0, epochs = 'off'", &steps)
        .replace("name = 'n2',", "name = 'n2', spare = true,");
    let mut session = Session::new(text::parse(&text).unwrap()).unwrap();
    seek(&mut session, 8_000);
    assert_eq!([0, 1, 2].map(|node| session.cluster().view(NodeId(node)).leads), [false, true, false]);
}

#[test]
fn a_single_primary_gets_a_read_replica_and_loses_linearizability() {
    let text = source("name = 'primary-backup', reads = 'any'", &[WRITE, &fault(3_000, "join", 3), READ]);
    let mut session =
        Session::new(text::parse(&text.replace("{ name = 'n2', x_km = 500 }, ", "")).unwrap()).unwrap();
    seek(&mut session, 10_000);
    assert_eq!(outcomes(&session), WRITTEN_AND_READ);
    assert_eq!(session.cluster().history().operations[1].node, Some(NodeId(1)));
    assert!(session.expectation("linearizable").contains("backups serve reads"));
}

#[test]
fn a_shards_forced_primary_tells_the_nodes_that_route_to_it() {
    let text = "keys = 8
        protocol = { name = 'primary-backup', acks = 0, reads = 'unconfirmed', failover = 'controller' }
        nodes = [{ name = 'a' }, { name = 'b' }, { name = 'c' }, { name = 'd' }, { name = 'e' }]
        clients = [{ name = 'shop', home = 'a', timeout = '500ms', pace = { kind = 'silent' } }]
        script = [
            { at = '1s', action = 'write', client = 'shop', value = 1 },
            { at = '2s', action = 'crash', node = 'c' },
            { at = '2s', action = 'crash', node = 'b' },
            { at = '4s', action = 'command', command = 'force', node = 'e' },
            { at = '4010ms', action = 'read', client = 'shop' },
        ]
        [partitioning]
        scheme = 'directory'
        replicas = 2
        routing = 'redirect'
        blocks = [{ first = 1, owners = ['c', 'e'] }, { first = 5, owners = ['a', 'd'] }]";
    let mut session = Session::new(text::parse(text).unwrap()).unwrap();
    seek(&mut session, 5_000);
    assert_eq!(outcomes(&session), WRITTEN_AND_READ);
}

#[test]
fn each_mistake_in_a_join_or_a_departure_has_its_own_error() {
    for (protocol, steps, advice) in [
        ("gossip", &["join"][..], "give it spare = true"),
        ("raft", &["leave", "join"], "n2 has left, and can't return"),
        ("primary-backup", &["leave"], "n2 is a voting member"),
        ("primary-backup", &["remove-node"], "n2 is a voting member"),
        ("raft", &["remove-node"], "use the action \"leave\""),
    ] {
        let steps: Vec<_> = steps.iter().map(|action| fault(1_000, action, 2)).collect();
        let steps: Vec<_> = steps.iter().map(String::as_str).collect();
        let problems = text::parse(&source(&format!("name = '{protocol}'"), &steps)).unwrap_err();
        assert!(problems[0].message.contains(advice), "{problems:?}");
    }
}

#[test]
fn an_absent_client_differs_from_one_with_a_rate_of_zero() {
    let idle = Pace::Open { per_second: 0.0 };
    assert_ne!(Pace::Absent, idle);
    assert_eq!([Pace::Absent, idle].map(Pace::rate), [None, Some(0.0)]);
}

#[test]
#[ignore = "slow"]
fn random_joins_and_departures_keep_the_past_and_the_guarantees() {
    for entry in netsplit_protocols::ALL.iter().filter(|entry| entry.joining != Joining::Never) {
        let counts: Vec<_> = (0..scaled(100)).map(|seed| join_trials::trial(entry, seed).unwrap()).collect();
        assert!(
            counts.iter().any(|[joins, departures]| *joins > 0 && *departures > 0),
            "{}",
            (entry.about)().id
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_read_replica_finishes_joining_while_the_primary_is_idle() {
    assert_eq!(join_trials::trial(&netsplit_protocols::PRIMARY_BACKUP, 805), Ok([1, 0]));
}
