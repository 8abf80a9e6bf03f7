//! `no-lost-writes` holds only if every acknowledged write is safe. It is unknown while a repair could discard one.

use netsplit_checkers::Verdict;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::metrics::lost_writes::Risk;
use netsplit_sim::ids::NodeId;
use netsplit_tests::scripted::{call, fault, seek, session, session_with_keys};

const ASYNC: &str = "name = 'primary-backup', acks = 0";
const FAILOVER: &str = "name = 'primary-backup', acks = 0, failover = 'automatic'";

fn partition(at_ms: u64, groups: &str) -> String {
    format!("at_ms = {at_ms}, action = 'partition', groups = {groups}")
}

fn heal(at_ms: u64) -> String {
    format!("at_ms = {at_ms}, action = 'heal-all'")
}

fn write(at_ms: u64, client: u16, key: u32) -> String {
    format!("{}, key = {key}", call(at_ms, "write", client))
}

fn result_at(session: &mut Session, ms: u64) -> Verdict {
    seek(session, ms);
    let results = session.check_results();
    results.iter().find(|(name, _)| *name == "no-lost-writes").expect("every run has it").1.clone()
}

fn risks(session: &mut Session) -> Vec<Risk> {
    session.writes_at_risk().risks.values().copied().collect()
}

#[test]
fn a_healthy_asynchronous_cluster_holds_while_a_write_is_only_on_the_primary() {
    let controller = "name = 'primary-backup', acks = 0, failover = 'controller'";
    let no_epochs = format!("{FAILOVER}, epochs = 'off'");
    for protocol in [ASYNC, FAILOVER, controller, &no_epochs] {
        let slow =
            |backup| format!("at_ms = 0, action = 'set-link', between = ['n1', '{backup}'], base_ms = 30");
        let mut session = session(protocol, 3, &[slow("n2"), slow("n3"), call(2_000, "write", 1)]);
        assert_eq!(result_at(&mut session, 2_025), Verdict::Holds, "{protocol}");
        assert_eq!([1, 2].map(|backup| session.cluster().lacks(NodeId(backup)).len()), [1, 1]);
    }
}

#[test]
fn a_backups_fault_puts_no_write_at_risk() {
    let steps = [fault(500, "crash", 3), call(1_000, "write", 1)];
    for protocol in [ASYNC, FAILOVER] {
        let mut session = session(protocol, 3, &steps);
        assert_eq!(result_at(&mut session, 3_000), Verdict::Holds, "{protocol}");
        assert_eq!(session.cluster().lacks(NodeId(2)).len(), 1);
    }
}

#[test]
fn a_crashed_primary_keeps_its_writes_until_it_is_replaced() {
    let steps = [
        partition(100, "[['n1'], ['n2']]"),
        write(200, 1, 1),
        write(300, 1, 2),
        write(400, 1, 3),
        fault(500, "crash", 1),
        "at_ms = 1000, action = 'command', node = 'n2', command = 'force'".to_owned(),
        heal(2_000),
        fault(2_000, "restart", 1),
    ];
    let mut session = session_with_keys(ASYNC, 2, 3, &steps);
    assert_eq!(result_at(&mut session, 900), Verdict::Holds);
    assert_eq!(session.metrics().value("unseen_writes"), Some(0.0));

    let result = result_at(&mut session, 1_900);
    assert_eq!(result.name(), "unknown");
    assert_eq!(
        result.sentence(),
        "3 of 3 acknowledged writes may be lost, because n2 lacks them, and its data may replace that of the other replicas."
    );
    assert_eq!(session.metrics().value("unseen_writes"), Some(3.0));
    assert_eq!(session.is_violated("no-lost-writes"), Some(false));

    assert_eq!(result_at(&mut session, 4_000).name(), "broken");
    assert_eq!(session.lost_writes().discarded.len(), 3);
    assert_eq!(result_at(&mut session, 900), Verdict::Holds, "going back forgets the risk");
}

#[test]
fn the_writes_at_risk_with_two_primaries_are_those_that_the_heal_discards() {
    let steps = [
        partition(1_000, "[['n1'], ['n2', 'n3']]"),
        call(2_000, "write", 1),
        call(2_100, "write", 1),
        call(2_200, "write", 2),
        heal(4_000),
    ];
    for (epochs, winner, count) in [("on", 1, 2), ("off", 0, 1)] {
        let mut session = session(&format!("{FAILOVER}, epochs = '{epochs}'"), 3, &steps);
        assert_eq!(result_at(&mut session, 3_900).name(), "unknown");
        assert_eq!(risks(&mut session), vec![Risk::MissingFrom(NodeId(winner)); count]);
        seek(&mut session, 6_000);
        assert_eq!(session.lost_writes().discarded.len(), count);
    }
}

#[test]
fn a_write_is_at_risk_before_the_failover_and_safe_again_if_none_comes() {
    let steps = [partition(1_000, "[['n1'], ['n2', 'n3']]"), call(1_010, "write", 1), heal(1_500)];
    let mut session = session(&format!("{FAILOVER}, suspect_after = '2s'"), 3, &steps);
    assert_eq!(result_at(&mut session, 1_400).name(), "unknown");
    assert_eq!(result_at(&mut session, 2_000), Verdict::Holds);
}

#[test]
fn a_majority_keeps_its_writes_safe_from_an_old_leader() {
    let steps = [partition(1_000, "[['n1'], ['n2', 'n3']]"), call(3_000, "write", 2)];
    let in_sync = "name = 'primary-backup', in_sync = 'on', failover = 'controller'";
    let semisynchronous = "name = 'primary-backup', acks = 1, failover = 'automatic'";
    for protocol in ["name = 'raft', first_leader = 'n1'", semisynchronous, in_sync] {
        let mut session = session(protocol, 3, &steps);
        assert_eq!(result_at(&mut session, 5_000), Verdict::Holds, "{protocol}");
        assert_eq!(session.cluster().lacks(NodeId(0)).len(), 1, "{protocol}");
    }
}

#[test]
fn a_write_that_raft_has_applied_and_then_truncated_is_lost() {
    let steps = [
        partition(500, "[['n1', 'n3'], ['n2']]"),
        write(600, 1, 1),
        fault(1_000, "wipe", 3),
        partition(1_000, "[['n1'], ['n2', 'n3']]"),
        fault(1_200, "restart", 3),
        heal(4_000),
    ];
    let mut session = session("name = 'raft', first_leader = 'n1'", 3, &steps);
    assert_eq!(result_at(&mut session, 900), Verdict::Holds);
    assert_eq!(result_at(&mut session, 1_100).name(), "unknown", "n2 and n3 can elect a leader without it");
    assert_eq!(result_at(&mut session, 3_900).name(), "unknown");
    assert_eq!(result_at(&mut session, 6_000).name(), "broken");
}

#[test]
fn a_write_is_at_risk_from_an_earlier_one_with_a_newer_timestamp() {
    let steps = [
        "at_ms = 0, action = 'clock', node = 'n1', ahead_ms = 5000".to_owned(),
        partition(0, "[['n1'], ['n2']]"),
        call(100, "write", 1),
        call(500, "write", 2),
        heal(1_000),
    ];
    let mut session = session("name = 'gossip', data = 'lww-register'", 2, &steps);
    assert_eq!(result_at(&mut session, 900).name(), "unknown");
    assert_eq!(risks(&mut session), [Risk::Outdated]);
    assert_eq!(result_at(&mut session, 5_000).name(), "broken");
}

#[test]
fn a_delete_that_a_replica_has_missed_is_at_risk_only_if_its_tombstone_expires() {
    let steps = [call(100, "write", 1), partition(500, "[['n1', 'n2'], ['n3']]"), call(600, "delete", 1)];
    let mut lasting = session("name = 'quorum'", 3, &steps);
    assert_eq!(result_at(&mut lasting, 3_000), Verdict::Holds);
    let mut expiring = session("name = 'quorum', tombstone = '1s'", 3, &steps);
    assert_eq!(result_at(&mut expiring, 3_000).name(), "unknown");
    assert_eq!(risks(&mut expiring), [Risk::DeletedValueOn(NodeId(2))]);
}

#[test]
fn a_write_that_only_a_message_has_is_at_risk_until_it_arrives() {
    let slow = "at_ms = 0, action = 'set-link', between = ['n1', 'n2'], base_ms = 200".to_owned();
    let steps = [slow, call(100, "write", 1), fault(150, "wipe", 1)];
    let mut session = session("name = 'quorum', n = 2, r = 1, w = 1", 2, &steps);
    assert_eq!(result_at(&mut session, 200).name(), "unknown");
    assert_eq!(risks(&mut session), [Risk::OnNoDisk]);
    assert_eq!(result_at(&mut session, 500), Verdict::Holds);
}

#[test]
fn a_paxos_value_is_at_risk_only_once_a_majority_lacks_it() {
    let wipe = [call(100, "write", 1), fault(1_000, "wipe", 1), fault(1_100, "restart", 1)];
    assert_eq!(result_at(&mut session("name = 'paxos'", 3, &wipe), 8_000), Verdict::Holds);

    let cut = "at_ms = 0, action = 'cut', between = ['n1', 'n3']".to_owned();
    let steps = [
        &[cut],
        &wipe[..],
        &[heal(1_200), fault(1_200, "pause", 2), call(2_000, "write", 3), fault(3_000, "resume", 2)],
    ]
    .concat();
    let mut session = session("name = 'paxos'", 3, &steps);
    assert_eq!(result_at(&mut session, 1_500).name(), "unknown");
    assert_eq!(risks(&mut session), [Risk::OnMinority]);
    assert_eq!(result_at(&mut session, 6_000).name(), "broken");
}

/// One shard, on the last two of five nodes. The controller is on the first three.
fn shard_beside_the_controller(steps: &str) -> Session {
    let source = format!(
        "keys = 1
        protocol = {{ name = 'primary-backup', acks = 0, failover = 'controller' }}
        partitioning = {{ scheme = 'directory', replicas = 2 }}
        network = {{ base_ms = 10 }}
        nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}, {{ name = 'n4' }}, {{ name = 'n5' }}]
        clients = [{{ name = 'c', home = 'n4', pace = {{ kind = 'silent' }} }}]
        script = [
            {{ at_ms = 0, action = 'assign', key = 1, owners = ['n4', 'n5'] }},
            {{ at_ms = 0, action = 'set-link', between = ['n4', 'n5'], base_ms = 60 }},
            {steps}
            {{ at_ms = 5050, action = 'write', client = 'c' }},
        ]"
    );
    Session::new(text::parse(&source).expect("a valid file")).expect("a valid scenario")
}

#[test]
fn only_a_fault_between_the_primary_and_the_controller_puts_writes_at_risk() {
    let cut = |node| format!("{{ at_ms = 5000, action = 'cut', between = ['n4', '{node}'] }},");
    let mut cut_off = shard_beside_the_controller(&["n1", "n2", "n3"].map(cut).concat());
    assert_eq!(result_at(&mut cut_off, 5_080).name(), "unknown");
    assert_eq!(risks(&mut cut_off), [Risk::MissingFrom(NodeId(4))]);

    let mut without_backup = shard_beside_the_controller("{ at_ms = 5000, action = 'crash', node = 'n5' },");
    assert_eq!(result_at(&mut without_backup, 5_080), Verdict::Holds);
    assert_eq!(without_backup.cluster().lacks(NodeId(4)).len(), 1);
}

#[test]
fn a_request_that_a_shards_backup_has_forwarded_is_no_copy() {
    let source = "keys = 1
        protocol = { name = 'primary-backup', acks = 0 }
        partitioning = { scheme = 'range', replicas = 2 }
        nodes = [{ name = 'n1' }, { name = 'n2' }]
        clients = [{ name = 'c', home = 'n2', pace = { kind = 'silent' } }]
        script = [
            { at_ms = 1000, action = 'cut-one-way', from = 'n1', to = 'n2' },
            { at_ms = 1010, action = 'write', client = 'c' },
            { at_ms = 1100, action = 'wipe', node = 'n1' },
        ]";
    let mut session = Session::new(text::parse(source).expect("a valid file")).expect("a valid scenario");
    assert_eq!(result_at(&mut session, 3_000).name(), "broken");
}

#[test]
fn a_broadcast_that_is_only_held_back_is_at_risk_once_its_sender_is_wiped() {
    let steps = [
        partition(0, "[['n1'], ['n2']]"),
        call(100, "write", 1),
        heal(200),
        call(300, "write", 1),
        fault(500, "wipe", 1),
    ];
    let mut session = session("name = 'broadcast', delivery = 'fifo', retransmit = 'off'", 2, &steps);
    assert_eq!(result_at(&mut session, 400), Verdict::Holds);
    seek(&mut session, 600);
    assert_eq!(risks(&mut session), [Risk::Undelivered]);
}
