//! A promotion by force and the routing of requests work without the controller's majority.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{NodeId, Value};
use netsplit_tests::scripted::{call, fault, outcomes, seek, session, violation};

const READ: Outcome = Outcome::Read(Some(Value(6)));

fn play(scenario: &str, until_ms: u64) -> Session {
    let mut session = Session::new(text::parse(scenario).expect("a scenario")).expect("valid");
    seek(&mut session, until_ms);
    session
}

/// Three nodes under a controller, with and without an in-sync set and sharding. c1 asks n1, and c3 asks n3.
fn groups(script: &str) -> Vec<String> {
    let with = |settings: &str| {
        ["", "partitioning = { scheme = 'range', replicas = 3, blocks = [{ first = 1, owners = ['n1', 'n2', 'n3'] }] }"].map(|sharding| {
            format!(
                "protocol = {{ name = 'primary-backup', failover = 'controller', {settings} }}
                nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}]
                clients = [
                    {{ name = 'c1', home = 'n1', pace = {{ kind = 'silent' }} }},
                    {{ name = 'c3', home = 'n3', pace = {{ kind = 'silent' }} }},
                ]
                {sharding}
                script = [{script}]"
            )
        })
    };
    ["acks = 0", "in_sync = 'on', min_in_sync = 1"].into_iter().flat_map(with).collect()
}

#[test]
fn the_last_node_leads_by_force_and_the_others_follow_it_when_they_return() {
    for group in groups(
        "{ at = '1s', action = 'crash', node = 'n1' }, { at = '1s', action = 'crash', node = 'n2' },
        { at = '2s', action = 'command', node = 'n3', command = 'force' },
        { at = '3s', action = 'write', client = 'c3', value = 6 },
        { at = '4s', action = 'crash', node = 'n3' }, { at = '4.5s', action = 'restart', node = 'n3' },
        { at = '5s', action = 'read', client = 'c3' },
        { at = '6s', action = 'restart', node = 'n1' }, { at = '6s', action = 'restart', node = 'n2' },
        { at = '10s', action = 'read', client = 'c1' },
        { at = '11s', action = 'crash', node = 'n3' }, { at = '16s', action = 'read', client = 'c1' }",
    ) {
        let mut session = play(&group, 18_000);
        assert_eq!(outcomes(&session), [Outcome::Written, READ, READ, READ], "{group}");
        assert_eq!(violation(&mut session, "no-lost-writes"), None, "{group}");
    }
}

#[test]
fn the_controller_replaces_a_forced_primary_that_crashed_before_its_next_heartbeat() {
    // Each promotion takes a higher epoch, so the replicas get ahead of the controller's numbers.
    let force =
        |(ms, node)| format!("{{ at_ms = {ms}, action = 'command', node = 'n{node}', command = 'force' }},");
    let script = [(2_002, 2), (2_006, 3), (2_010, 2), (2_014, 3)].map(force).concat()
        + "{ at_ms = 2018, action = 'crash', node = 'n3' }, { at = '6s', action = 'write', client = 'c1' }";
    for group in groups(&script) {
        let group = group.replace("min_in_sync = 1", "min_in_sync = 1, unclean_election = 'on'");
        assert_eq!(outcomes(&play(&group, 8_000)), [Outcome::Written], "{group}");
    }
}

/// Plays one step per second on five nodes. A step is a fault or a command, with its node.
fn operate(settings: &str, steps: &[(&str, u16)]) -> Session {
    let step = |(second, &(what, node)): (u64, &(&str, u16))| match what {
        "promote" | "demote" | "force" => {
            format!("{}, command = '{what}'", fault(1_000 * second, "command", node))
        }
        "write" => call(1_000 * second, what, node),
        _ => fault(1_000 * second, what, node),
    };
    let script: Vec<String> = (1..).zip(steps).map(step).collect();
    let mut run = session(&format!("name = 'primary-backup', {settings}"), 5, &script);
    seek(&mut run, 1_000 * (steps.len() as u64 + 3));
    run
}

#[test]
fn no_promotion_by_force_leaves_a_group_without_a_working_primary() {
    let in_sync = "in_sync = 'on', min_in_sync = 1";
    let cases: [(&str, &[(&str, u16)]); 4] = [
        ("in_sync = 'on', min_in_sync = 2", &[("remove-node", 4), ("force", 4), ("write", 1)]),
        (in_sync, &[("crash", 2), ("crash", 3), ("demote", 1), ("force", 1), ("write", 1)]),
        (in_sync, &[("promote", 4), ("demote", 4), ("force", 4), ("wipe", 4), ("restart", 4), ("write", 4)]),
        (
            "failover = 'controller', acks = 1, demotion = 'manual'",
            &[("crash", 2), ("crash", 3), ("force", 4), ("crash", 4), ("force", 1), ("write", 1)],
        ),
    ];
    for (settings, steps) in cases {
        // The write comes a second after the last change, when the nodes have heard of it.
        assert_eq!(outcomes(&operate(settings, steps)), [Outcome::Written], "{steps:?}");
    }
}

#[test]
fn a_wipe_explains_the_loss_of_a_write_that_was_stored_but_not_applied() {
    let steps = [("write", 1), ("crash", 1), ("wipe", 4), ("restart", 4), ("force", 4), ("restart", 1)];
    let mut run = operate("acks = 4, apply_delay = '5s'", &steps);
    let lost = run.lost_writes().discarded[0];
    assert_eq!(lost.wiped_holder(run.cluster()), Some(NodeId(3)));
}

#[test]
fn a_shard_that_is_being_sealed_refuses_a_promotion_by_force() {
    let mut session = play(
        "protocol = { name = 'primary-backup', failover = 'controller', in_sync = 'on', min_in_sync = 1 }
        partitioning = { scheme = 'range', replicas = 3, blocks = [{ first = 1, owners = ['n1', 'n2', 'n3'] }] }
        nodes = [{ name = 'n1' }, { name = 'n2' }, { name = 'n3' }, { name = 'n4' }, { name = 'n5' }, { name = 'n6' }]
        clients = [{ name = 'c', home = 'n3', pace = { kind = 'silent' } }]
        script = [
            { at = '0.9s', action = 'cut', between = ['n4', 'n5'] },
            { at = '0.9s', action = 'cut', between = ['n4', 'n6'] },
            { at = '1s', action = 'assign', key = 1, owners = ['n4', 'n5', 'n6'] },
            { at = '2.5s', action = 'command', command = 'force', node = 'n3' },
            { at = '2.7s', action = 'write', client = 'c' },
            { at = '3s', action = 'heal-all' },
        ]",
        8_000,
    );
    assert!(session.describe_step(3).ends_with("changed nothing"), "{}", session.describe_step(3));
    assert_eq!(violation(&mut session, "no-lost-writes"), None);
}

#[test]
fn no_request_goes_to_a_replica_that_crashed_long_ago() {
    for routing in ["redirect", "forward"] {
        let scenario = format!(
            "protocol = {{ name = 'raft' }}
            nodes = [{{ name = 'gate' }}, {{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}, {{ name = 'n4' }}]
            clients = [{{ name = 'c1', home = 'gate', pace = {{ kind = 'silent' }} }}]
            script = [
                {{ at = '1s', action = 'write', client = 'c1', value = 6 }},
                {{ at = '2s', action = 'crash', node = 'n1' }}, {{ at = '2s', action = 'crash', node = 'n2' }},
                {{ at = '12s', action = 'read', client = 'c1' }},
            ]
            [partitioning]
            scheme = 'range'
            routing = '{routing}'
            blocks = [{{ first = 1, owners = ['n2', 'n3', 'n4'] }}]"
        );
        assert_eq!(outcomes(&play(&scenario, 13_000))[1], READ, "{routing}");
    }
}
