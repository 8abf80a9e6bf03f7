//! A sharded cluster under failures: the controller, routing and client failover.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::{ControllerRole, ShardingView};
use netsplit_sim::time::{Span, Time};
use netsplit_tests::scripted::{notes, seek, violation};

/// Runs a scenario with the nodes n1, n2 and so on, which have these further fields.
pub(super) fn run(settings: &str, nodes: u16, fields: &str, until_s: u64) -> Session {
    let nodes: Vec<String> = (1..=nodes).map(|n| format!("{{ name = 'n{n}'{fields} }}")).collect();
    played(&format!("nodes = [{}]\n{settings}", nodes.join(", ")), until_s)
}

fn played(scenario: &str, until_s: u64) -> Session {
    let mut session = Session::new(text::parse(scenario).expect("a scenario")).expect("valid");
    seek(&mut session, until_s * 1_000);
    session
}

/// The operations that were called after this second, and have ended.
pub(super) fn ended_after(session: &Session, second: u64) -> Vec<&Operation> {
    let operations = session.cluster().history().operations.iter();
    operations
        .filter(|one| one.invoked > Time::ZERO + Span::from_s(second) && one.returned.is_some())
        .collect()
}

fn serves_everything_after(session: &Session, second: u64) -> bool {
    let operations = ended_after(session, second);
    operations.len() > 20 && operations.iter().all(|operation| operation.outcome.is_success())
}

fn view(session: &Session, node: u16) -> ShardingView {
    session.cluster().view(NodeId(node - 1)).sharding.expect("it is sharded")
}

fn controllers(session: &Session) -> Vec<u16> {
    (1..=session.setup().nodes.len() as u16)
        .filter(|node| view(session, *node).controller.is_some())
        .collect()
}

#[test]
#[ignore = "slow"]
fn nine_nodes_with_raft_shards_serve_everything_after_any_one_crash() {
    for victim in 1..=9 {
        let settings = format!(
            "keys = 24\nprotocol = {{ name = 'raft' }}\npartitioning = {{ scheme = 'ring', replicas = 3, virtual_nodes = 4 }}
            clients = [{{ name = 'c1', home = 'n1', failover = true, pace = {{ kind = 'open', per_second = 30 }} }}]
            script = [{{ at = '2s', action = 'crash', node = 'n{victim}' }}]"
        );
        assert!(serves_everything_after(&run(&settings, 9, "", 10), 6), "n{victim}");
    }
}

#[test]
fn requests_avoid_failed_replicas_even_without_a_controller() {
    let settings = "keys = 70\nprotocol = { name = 'abd' }\npartitioning = { scheme = 'rendezvous', replicas = 5 }
        clients = [{ name = 'c1', home = 'n7', pace = { kind = 'open', per_second = 50 } }]
        script = [{ at = '1s', action = 'crash', node = 'n1' }, { at = '4s', action = 'crash', node = 'n2' }]";
    assert!(serves_everything_after(&run(settings, 7, "", 12), 7));
}

const FIRST_NODE_FAILS: &str = "keys = 20\nprotocol = { name = 'quorum' }
    clients = [{ name = 'c1', home = 'n4', mix = { write = 1 }, keys = { kind = 'sequential' }, operations = 20 }]
    script = [{ at = '3s', action = 'crash', node = 'n1' }]";

#[test]
fn the_first_node_is_replaced_unless_it_is_the_only_controller() {
    let keys = |controllers: u8| {
        let sharding = format!(
            "partitioning = {{ scheme = 'rendezvous', replicas = 3, replace = '2s', controllers = {controllers} }}"
        );
        let session = run(&format!("{sharding}\n{FIRST_NODE_FAILS}"), 4, "", 12);
        ([1, 2, 3].map(|node| session.cluster().view(NodeId(node)).keys.len()), session)
    };
    let (held, session) = keys(0);
    assert_eq!((held, &controllers(&session)[1..]), ([20; 3], &[2, 3, 4][..]));
    assert_eq!(keys(1).0, [15, 16, 16]);
}

#[test]
fn without_the_controllers_majority_shards_serve_and_changes_wait() {
    let settings = "keys = 8\nprotocol = { name = 'single' }
        partitioning = { scheme = 'range', replicas = 1, blocks = [{ first = 1, owners = ['n4'] }] }
        clients = [{ name = 'c1', home = 'n5' }]
        script = [
            { at = '1s', action = 'crash', node = 'n2' },
            { at = '1s', action = 'crash', node = 'n3' },
            { at = '1.1s', action = 'assign', key = 1, owners = ['n5'] },
            { at = '8s', action = 'restart', node = 'n3' },
        ]";
    let mut session = run(settings, 5, "", 7);
    let mut frame = Frame::default();
    session.frame(&mut frame);
    assert!(serves_everything_after(&session, 1));
    assert_eq!(
        (frame.waiting_changes, view(&session, 1).map.version, view(&session, 5).map.version),
        (1, 1, 1)
    );
    seek(&mut session, 13_000);
    assert_eq!(view(&session, 5).map.shards[0].members, [NodeId(4)]);
    assert_eq!(violation(&mut session, "linearizable"), None);
}

#[test]
fn a_move_finishes_whenever_the_controllers_leader_crashes() {
    for crash_ms in (1_000..1_400).step_by(20) {
        let settings = format!(
            "keys = 20\nprotocol = {{ name = 'single' }}\nnetwork = {{ base_ms = 10 }}
            partitioning = {{ scheme = 'range', replicas = 1, blocks = [{{ first = 1, owners = ['n4'] }}] }}
            clients = [{{ name = 'c1', home = 'n4', pace = {{ kind = 'closed', think_ms = 5 }} }}]
            script = [{{ at = '1s', action = 'assign', key = 1, owners = ['n5'] }}, {{ at_ms = {crash_ms}, action = 'crash', node = 'n1' }}]"
        );
        let mut session = run(&settings, 5, "", 8);
        let map = view(&session, 4).map;
        assert!(map.moves.is_empty() && map.shards[0].members == [NodeId(4)], "{crash_ms} ms: {map:?}");
        assert!(serves_everything_after(&session, 6), "{crash_ms} ms");
        assert_eq!(violation(&mut session, "linearizable"), None);
    }
}

#[test]
fn a_handover_is_aborted_if_its_new_owner_fails_after_the_seal() {
    let mut aborted = 0;
    for crash_ms in (1_000..1_400).step_by(10) {
        let settings = format!(
            "keys = 4\nprotocol = {{ name = 'single' }}\nnetwork = {{ base_ms = 10 }}
            partitioning = {{ scheme = 'range', replicas = 1, blocks = [{{ first = 1, owners = ['n4'] }}] }}
            clients = [{{ name = 'c1', home = 'n4', pace = {{ kind = 'closed', think_ms = 5 }} }}]
            script = [{{ at = '1s', action = 'assign', key = 1, owners = ['n5'] }}, {{ at_ms = {crash_ms}, action = 'crash', node = 'n5' }}]"
        );
        let mut session = run(&settings, 5, "", 6);
        let has_moved = view(&session, 4).map.moves.is_empty();
        assert_eq!(serves_everything_after(&session, 4), !has_moved, "{crash_ms} ms");
        assert_eq!(violation(&mut session, "linearizable"), None);
        aborted += notes(&session, "unsealed");
    }
    assert!(aborted > 0);
}

#[test]
fn a_handover_across_a_cut_link_is_aborted_and_finishes_after_the_heal() {
    let mut unsealed = 0;
    for cut_ms in (1_000..1_200).step_by(10) {
        let settings = format!(
            "keys = 4\nprotocol = {{ name = 'single' }}\nnetwork = {{ base_ms = 10 }}
            partitioning = {{ scheme = 'range', replicas = 1, blocks = [{{ first = 1, owners = ['n4'] }}] }}
            clients = [{{ name = 'c1', home = 'n4', pace = {{ kind = 'closed', think_ms = 5 }} }}]
            script = [
                {{ at = '1s', action = 'assign', key = 1, owners = ['n5'] }},
                {{ at_ms = {cut_ms}, action = 'cut', between = ['n4', 'n5'] }},
                {{ at = '6s', action = 'heal-all' }},
            ]"
        );
        let mut session = run(&settings, 5, "", 6);
        unsealed += notes(&session, "unsealed");
        seek(&mut session, 12_000);
        assert_eq!(view(&session, 4).map.shards[0].members, [NodeId(4)], "{cut_ms} ms");
        assert_eq!(violation(&mut session, "linearizable"), None);
    }
    assert!(unsealed > 0);
}

#[test]
fn a_shrinking_controller_keeps_a_running_majority() {
    let settings = "protocol = { name = 'single' }\npartitioning = { scheme = 'modulo', replicas = 1 }
        script = [{ at = '1s', action = 'crash', node = 'n2' }, { at = '3s', action = 'leave', node = 'n3' }]";
    assert_eq!(view(&run(settings, 3, "", 10), 1).controller, Some(ControllerRole::Leader));
}

const TWO_SITES: &str = "keys = 30
    sites = [
        { name = 'sydney', latitude = -33.9, longitude = 151.2, replicas = 2 },
        { name = 'dublin', latitude = 53.3, longitude = -6.3, replicas = 2 },
    ]
    nodes = [
        { name = 's1', site = 'sydney' }, { name = 's2', site = 'sydney' }, { name = 's3', site = 'sydney' },
        { name = 'd1', site = 'dublin' }, { name = 'd2', site = 'dublin' }, { name = 'd3', site = 'dublin' },
    ]";

#[test]
fn a_local_quorum_never_waits_for_another_site_and_the_controller_is_spread() {
    let scenario = format!(
        "{TWO_SITES}\nprotocol = {{ name = 'quorum', reads = 'local-quorum', writes = 'local-quorum' }}
        partitioning = {{ scheme = 'rendezvous', replicas = 4 }}\nclients = [{{ name = 'c1', site = 'sydney', home = 's2' }}]"
    );
    let session = played(&scenario, 10);
    let latency = |one: &&Operation| one.returned.expect("it has ended").since(one.invoked);
    assert!(ended_after(&session, 0).iter().map(latency).max() < Some(Span::from_ms(1)));
    assert_eq!(controllers(&session), [1, 2, 4]);
    assert_eq!(view(&session, 1).controller, Some(ControllerRole::Leader));
}

#[test]
fn a_client_fails_over_within_its_site_stays_there_and_returns() {
    let nodes_used = |client: &str, crashed: &[&str]| {
        let step = |at, action| {
            crashed.iter().map(move |node| format!("{{ at = '{at}', action = '{action}', node = '{node}' }}"))
        };
        let script: Vec<String> = step("2s", "crash").chain(step("8s", "restart")).collect();
        let scenario = format!(
            "{TWO_SITES}\nprotocol = {{ name = 'gossip' }}\nscript = [{}]
            clients = [{{ name = 'c1', site = 'sydney', home = 's2', timeout = '500ms', mix = {{ write = 1 }}, {client} }}]",
            script.join(", ")
        );
        let session = played(&scenario, 12);
        assert_eq!(session.cluster().retried_writes(), 0);
        let answered = ended_after(&session, 0).into_iter().filter(|one| one.outcome.is_success());
        let mut used: Vec<&str> =
            answered.filter_map(|one| one.node).map(|node| session.name_of(node.into())).collect();
        used.dedup();
        used.join(" ")
    };
    assert_eq!(nodes_used("failover = false", &["s2"]), "s2");
    assert_eq!(nodes_used("failover = true", &["s2"]), "s2 s3 s2");
    assert_eq!(nodes_used("failover = true", &["s2", "s3"]), "s2 s1 s2");
    assert_eq!(nodes_used("failover = true", &["s1", "s2", "s3"]), "s2");
    assert_eq!(nodes_used("failover = true, other_sites = true", &["s1", "s2", "s3"]), "s2 d1 s2");
}

#[test]
fn a_retry_leaves_a_node_that_responds_but_cant_reach_the_shard() {
    let settings = "keys = 12\nprotocol = { name = 'single' }\npartitioning = { scheme = 'range', replicas = 1 }
        clients = [{ name = 'c1', home = 'n1', failover = true, retries = 1, timeout = '500ms', pace = { kind = 'open', per_second = 50 } }]
        script = [{ at = '1s', action = 'cut', between = ['n1', 'n2'] }, { at = '1s', action = 'cut', between = ['n1', 'n3'] }]";
    assert!(serves_everything_after(&run(settings, 3, "", 5), 2));
}

#[test]
fn a_client_with_a_cached_map_goes_to_the_owner_and_follows_a_move() {
    let settings =
        "keys = 12\nprotocol = { name = 'single' }\npartitioning = { scheme = 'modulo', replicas = 1 }
        clients = [{ name = 'c1', home = 'n1', caches_map = true, pace = { kind = 'closed', think_ms = 10 } }]
        script = [{ at = '2s', action = 'leave', node = 'n4' }]";
    let session = run(settings, 4, "", 6);
    let map = view(&session, 1).map;
    let is_direct = |one: &&Operation| one.node == map.owner(one.call.key()).map(|shard| shard.members[0]);
    assert!(map.nodes.len() == 3 && ended_after(&session, 4).iter().all(is_direct));
    assert_eq!(
        (1..=4).map(|node| view(&session, node).traffic.passed_on).sum::<u64>(),
        2,
        "one redirect for each map"
    );
}

#[test]
fn added_replicas_vote() {
    let settings = "keys = 16\nprotocol = { name = 'raft' }\npartitioning = { scheme = 'modulo', replicas = 1 }
        clients = [{ name = 'c1', home = 'n1', retries = 3, timeout = '200ms', pace = { kind = 'open', per_second = 30 } }]
        script = [
            { at = '1s', action = 'configure', parameters = {}, partitioning = { replicas = 3 } },
            { at = '4s', action = 'crash', node = 'n4' },
        ]";
    assert!(serves_everything_after(&run(settings, 4, "", 12), 8));
}

#[test]
fn moving_a_key_whose_tombstone_has_expired_loses_no_write() {
    let settings = "keys = 9\nprotocol = { name = 'quorum', tombstone = '1s' }\npartitioning = { scheme = 'range', replicas = 3 }
        clients = [{ name = 'c1', pace = { kind = 'silent' } }]
        script = [
            { at = '100ms', action = 'write', client = 'c1', key = 5 },
            { at = '200ms', action = 'delete', client = 'c1', key = 5 },
            { at = '3s', action = 'split', key = 5 },
            { at = '6s', action = 'read', client = 'c1', key = 5 },
        ]";
    let mut session = run(settings, 3, "", 15);
    assert!(matches!(ended_after(&session, 5)[..], [Operation { call: Call::Read { .. }, .. }]));
    assert_eq!((notes(&session, "took over"), violation(&mut session, "no-lost-writes")), (1, None));
}
