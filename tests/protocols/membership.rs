//! The controller changes a group's members: known runs of a failover with two replicas, an in-sync set and a chain's repair.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::frame::{Frame, Leaderless};
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{NodeId, Value};
use netsplit_sim::time::{Span, Time};
use netsplit_tests::scripted::{self, call, fault, notes, outcomes, seek, violation};

const IN_SYNC: &str = "name = 'primary-backup', in_sync = 'on', failover = 'controller'";
const CHAIN: &str = "name = 'chain', repair = 'on'";
const FIRST: Outcome = Outcome::Read(Some(Value(1)));
const SECOND: Outcome = Outcome::Read(Some(Value(2)));

fn play(protocol: &str, nodes: u16, steps: &[String], until_ms: u64) -> Session {
    let mut session = scripted::session(protocol, nodes, steps);
    seek(&mut session, until_ms);
    session
}

fn frame(session: &Session) -> Frame {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame
}

fn roles(session: &Session) -> Vec<&'static str> {
    frame(session).nodes.iter().map(|node| node.replica.role).collect()
}

/// Steps that cut a node off from the other nodes, but not from the clients.
fn cut_off(at_ms: u64, node: u16, nodes: u16) -> Vec<String> {
    let others = (1..=nodes).filter(|other| *other != node);
    others
        .map(|other| format!("at_ms = {at_ms}, action = 'cut', between = ['n{node}', 'n{other}']"))
        .collect()
}

/// The requests from 6 s to 9 s that fail in a cluster of five nodes with two replicas of each shard.
fn failures_with_two_replicas(failover: &str, steps: &[String]) -> usize {
    let steps: Vec<String> = steps.iter().map(|step| format!("{{ {step} }}")).collect();
    let source = format!(
        "keys = 25
        protocol = {{ name = 'primary-backup', acks = 0, failover = '{failover}', reads = 'unconfirmed' }}
        partitioning = {{ scheme = 'range', replicas = 2 }}
        nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}, {{ name = 'n4' }}, {{ name = 'n5' }}]
        clients = [{{ name = 'c1', home = 'n2', pace = {{ kind = 'open', per_second = 50 }} }}]
        script = [{}]",
        steps.join(", ")
    );
    let mut session = Session::new(text::parse(&source).expect("a valid file")).expect("a valid scenario");
    seek(&mut session, 12_000);
    let window = Time::ZERO + Span::from_s(6)..Time::ZERO + Span::from_s(9);
    let requests = session.cluster().history().operations.iter().filter(|one| window.contains(&one.invoked));
    requests.filter(|one| matches!(one.outcome, Outcome::Unknown(_) | Outcome::Pending)).count()
}

#[test]
fn a_shard_of_two_fails_over_only_with_a_majority_of_the_controller() {
    let crash = [fault(1_000, "crash", 4)];
    assert!(failures_with_two_replicas("automatic", &crash) > 0);
    assert_eq!(failures_with_two_replicas("controller", &crash), 0);
    // The controller's members are n1, n2 and n3. Every shard still has a replica.
    let one_member = [fault(1_000, "crash", 1), fault(1_000, "crash", 4)];
    assert_eq!(failures_with_two_replicas("controller", &one_member), 0);
    assert!(
        failures_with_two_replicas("controller", &[fault(1_000, "crash", 1), fault(1_000, "crash", 3)]) > 0
    );
}

#[test]
fn a_shard_of_two_moves_although_one_replica_is_gone() {
    let steps = [fault(1_000, "crash", 4), fault(1_100, "remove-node", 4), fault(4_000, "crash", 5)];
    assert_eq!(failures_with_two_replicas("controller", &steps), 0);
}

#[test]
fn the_in_sync_set_shrinks_and_grows() {
    let steps = [fault(500, "crash", 4), call(510, "write", 1), fault(2_000, "restart", 4)];
    let mut session = play(IN_SYNC, 4, &steps, 700);
    assert_eq!(outcomes(&session), [Outcome::Pending]);
    assert_eq!(frame(&session).leaderless, Some(Leaderless::Reconfiguring));
    seek(&mut session, 1_100);
    assert_eq!((outcomes(&session), notes(&session, "dropped a replica")), (vec![Outcome::Written], 1));
    seek(&mut session, 3_000);
    assert_eq!((notes(&session, "dropped a replica"), notes(&session, "added a replica")), (1, 1));
    assert!(
        frame(&session)
            .nodes
            .iter()
            .all(|node| node.replica.sharding.is_none() && node.replica.keys.len() == 1)
    );
}

#[test]
fn below_the_minimum_writes_are_refused_and_reads_are_served() {
    let steps = [
        call(100, "write", 1),
        fault(500, "crash", 3),
        call(510, "write", 1),
        call(1_500, "write", 1),
        call(1_600, "read", 1),
    ];
    let session = play(&format!("{IN_SYNC}, min_in_sync = 3"), 3, &steps, 2_000);
    let outcomes = outcomes(&session);
    assert!(
        matches!(outcomes[..], [Outcome::Written, Outcome::Unknown(_), Outcome::Refused(_), SECOND]),
        "{outcomes:?}"
    );
    assert_eq!(frame(&session).leaderless, Some(Leaderless::TooFewInSync { in_sync: 2, needed: 3 }));
}

#[test]
fn only_an_unclean_election_promotes_a_backup_that_is_out_of_sync() {
    // The backups can't hear the primary, but the primary can still reach the controller once n2 leads it.
    let drop = |to| {
        format!(
            "at_ms = 500, action = 'drop-message', from = 'n1', to = 'n{to}', kind = 'Append', every = true"
        )
    };
    let steps = [drop(2), drop(3), call(1_500, "write", 1), fault(2_000, "crash", 1), call(5_000, "read", 2)];
    let mut clean = play(IN_SYNC, 3, &steps, 6_000);
    assert_eq!(outcomes(&clean), [Outcome::Written, Outcome::Pending]);
    assert_eq!(frame(&clean).leaderless, Some(Leaderless::NoneInSync));
    assert_eq!(violation(&mut clean, "linearizable"), None);
    let mut unclean = play(&format!("{IN_SYNC}, unclean_election = 'on'"), 3, &steps, 6_000);
    assert_eq!(outcomes(&unclean), [Outcome::Written, Outcome::Read(None)]);
    assert!(violation(&mut unclean, "linearizable").is_some());
}

#[test]
fn an_operator_promotes_through_the_controller() {
    let promote = "at_ms = 500, action = 'command', node = 'n3', command = 'promote'".to_owned();
    let session = play("name = 'primary-backup', in_sync = 'on'", 3, &[promote], 1_000);
    assert_eq!(roles(&session), ["backup", "backup", "primary"]);
}

#[test]
fn a_chain_survives_the_loss_of_any_node_and_takes_it_back_as_its_tail() {
    for victim in 1..=4 {
        let client = victim % 4 + 1;
        let steps = [
            call(100, "write", client),
            fault(500, "crash", victim),
            call(3_000, "read", client),
            call(3_200, "write", client),
            fault(4_000, "restart", victim),
            call(6_000, "read", victim),
        ];
        let session = play(CHAIN, 4, &steps, 7_000);
        // A write's value is the number of its operation.
        let third = Outcome::Read(Some(Value(3)));
        assert_eq!(outcomes(&session), [Outcome::Written, FIRST, Outcome::Written, third], "n{victim}");
        assert_eq!(roles(&session)[usize::from(victim) - 1], "tail");
    }
}

#[test]
fn a_write_in_flight_completes_after_a_middle_node_or_the_tail_fails() {
    for victim in [3, 4] {
        let session = play(CHAIN, 4, &[call(500, "write", 1), fault(515, "crash", victim)], 1_500);
        assert_eq!(outcomes(&session), [Outcome::Written], "n{victim}");
    }
}

#[test]
fn a_removed_tail_serves_stale_reads_only_if_they_are_unconfirmed() {
    let steps = [
        vec![call(100, "write", 1)],
        cut_off(500, 4, 4),
        vec![call(1_500, "write", 1), call(2_000, "read", 4)],
    ];
    for (reads, read) in [("tail", Outcome::Pending), ("unconfirmed", FIRST)] {
        let session = play(&format!("{CHAIN}, reads = '{reads}'"), 4, &steps.concat(), 3_000);
        assert_eq!(outcomes(&session), [Outcome::Written, Outcome::Written, read]);
        assert_eq!(session.guarantee_status()("linearizable").0, reads == "tail");
    }
}

#[test]
fn removing_a_node_from_a_chain_needs_no_setting() {
    let steps = [
        fault(100, "crash", 4),
        call(200, "write", 1),
        fault(2_000, "remove-node", 4),
        call(3_000, "read", 1),
    ];
    let mut session = play("name = 'chain'", 4, &steps, 1_900);
    assert_eq!(outcomes(&session), [Outcome::Pending]);
    seek(&mut session, 3_500);
    assert_eq!(outcomes(&session), [Outcome::Written, FIRST]);
    assert_eq!(roles(&session)[..3], ["head", "middle", "tail"]);
}

#[test]
fn without_a_majority_of_the_controller_a_chain_stays_as_it_is() {
    let session =
        play(CHAIN, 4, &[fault(500, "crash", 2), fault(500, "crash", 3), call(600, "write", 1)], 5_000);
    assert_eq!(outcomes(&session), [Outcome::Pending]);
    assert_eq!(frame(&session).leaderless, Some(Leaderless::NoController));
}

#[test]
fn a_wiped_node_boots_again() {
    for protocol in [IN_SYNC, CHAIN] {
        let session = play(
            protocol,
            3,
            &[fault(500, "wipe", 3), fault(1_500, "restart", 3), call(3_000, "write", 1)],
            4_000,
        );
        assert_eq!(outcomes(&session), [Outcome::Written]);
        assert_eq!(session.cluster().view(NodeId(2)).keys.len(), 1);
    }
}

#[test]
fn a_run_cannot_switch_the_controller_on() {
    let source = "protocol = { name = 'primary-backup' }\nnodes = [{ name = 'a' }]
        script = [{ at = '1s', action = 'configure', parameters = { in_sync = 'on' } }]";
    let problems = text::parse(source).expect_err("it is invalid");
    assert!(
        problems[0].to_string().contains("script[1].parameters.in_sync: the controller’s job"),
        "{problems:?}"
    );
}

#[test]
fn a_refused_retry_has_an_unknown_outcome() {
    let source = format!(
        "protocol = {{ {IN_SYNC}, min_in_sync = 3 }}
        nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}]
        clients = [{{ name = 'c1', home = 'n1', retries = 1, timeout_ms = 200, pace = {{ kind = 'silent' }} }}]
        script = [
            {{ at_ms = 100, action = 'crash', node = 'n3' }},
            {{ at_ms = 3000, action = 'write', client = 'c1' }},
            {{ at_ms = 3100, action = 'delay-message', from = 'c1', to = 'n1', kind = 'request', delay_ms = 3000 }},
            {{ at_ms = 3100, action = 'write', client = 'c1' }},
            {{ at_ms = 3500, action = 'restart', node = 'n3' }},
            {{ at_ms = 7000, action = 'read', client = 'c1' }},
        ]"
    );
    let mut session = Session::new(text::parse(&source).expect("a scenario")).expect("valid");
    seek(&mut session, 8_000);
    assert!(matches!(outcomes(&session)[..], [Outcome::Refused(_), Outcome::Unknown(_), SECOND]));
}

/// One shard on n2 and n3, whose controller is n1 alone.
fn with_own_controller(settings: &str, more: &str, until_ms: u64) -> Session {
    let source = format!(
        "protocol = {{ name = 'primary-backup', reads = 'unconfirmed', failover = 'controller', {settings} }}
        nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}, {{ name = 'n4' }}, {{ name = 'n5' }}]
        partitioning = {{ scheme = 'directory', replicas = 2, controllers = 1, blocks = [{{ first = 1, owners = ['n2', 'n3'] }}] }}
        {more}"
    );
    let mut session = Session::new(text::parse(&source).expect("a scenario")).expect("valid");
    seek(&mut session, until_ms);
    session
}

#[test]
fn a_backup_that_reaches_only_its_primary_leaves_the_set_once() {
    let cut = "script = [{ at = '1s', action = 'cut', between = ['n1', 'n3'] }]";
    let session = with_own_controller("in_sync = 'on'", cut, 5_000);
    assert_eq!([notes(&session, "dropped a replica"), notes(&session, "map changed")], [1, 1]);
}

#[test]
fn a_primary_that_steps_down_refuses_only_while_the_controller_is_silent() {
    let [first, second, third] =
        [1_600, 3_000, 3_900].map(|ms| format!("{{ at_ms = {ms}, action = 'write', client = 'c' }}"));
    let more = format!(
        "clients = [{{ name = 'c', home = 'n2', pace = {{ kind = 'silent' }} }}]
        script = [
            {{ at = '1s', action = 'pause', node = 'n1' }}, {first}, {second},
            {{ at_ms = 3500, action = 'resume', node = 'n1' }}, {third},
        ]"
    );
    let session = with_own_controller("acks = 0, without_majority = 'steps-down'", &more, 5_000);
    assert!(matches!(outcomes(&session)[..], [Outcome::Written, Outcome::Refused(_), Outcome::Written]));
}

#[test]
fn an_isolated_primary_does_not_refuse_a_write_that_came_with_its_shard() {
    let more = "clients = [{ name = 'c', home = 'n2', timeout = '10s', pace = { kind = 'silent' } }]
        script = [
            { at_ms = 500, action = 'cut', between = ['n2', 'n3'] },
            { at_ms = 1000, action = 'write', client = 'c', key = 1 },
            { at_ms = 1100, action = 'delay-message', from = 'n2', to = 'n4', kind = 'forward', delay_ms = 2500 },
            { at_ms = 1200, action = 'assign', key = 1, owners = ['n4', 'n5'] },
            { at_ms = 1600, action = 'crash', node = 'n1' },
        ]";
    let session = with_own_controller("acks = 1, without_majority = 'steps-down'", more, 5_000);
    assert_eq!(outcomes(&session), [Outcome::Written]);
}

#[test]
fn removing_the_last_replica_in_sync_starts_no_unclean_election() {
    let lag = "at_ms = 1000, action = 'delay-message', from = 'n1', to = 'n3', kind = 'Append', every = true, delay_ms = 20000";
    let steps = [
        fault(1_000, "crash", 2),
        lag.to_owned(),
        call(3_000, "write", 3),
        fault(4_000, "remove-node", 1),
        fault(5_000, "restart", 2),
        call(8_000, "read", 3),
    ];
    let session = play(&format!("{IN_SYNC}, unclean_election = 'on'"), 3, &steps, 9_000);
    assert_eq!(outcomes(&session), [Outcome::Written, FIRST]);
}

#[test]
fn a_removed_primary_that_is_never_demoted_ends_the_guarantee_of_convergence() {
    let protocol = "name = 'primary-backup', in_sync = 'on', demotion = 'manual'";
    let session = play(protocol, 4, &[fault(2_000, "remove-node", 1)], 4_000);
    assert_eq!(roles(&session).iter().filter(|role| **role == "primary").count(), 2);
    assert!(!session.guarantee_status()("converges").0);
}
