//! Protocols recover on thin links and slow disks, and concurrent writes share a flush.

use netsplit_protocols::ALL;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;
use netsplit_test_seeds::scaled;
use netsplit_tests::overload_trials::failures;
use netsplit_tests::scripted::{notes, seek};
use netsplit_tests::trials::Subject;
use netsplit_tests::{membership_trials, sharded_trials};

/// Plays a cluster with one client that writes at a steady rate.
fn play(cluster: &str, per_second: u32, seconds: u64) -> Session {
    let client = format!(
        "name = 'app', home = 'a', mix = {{ write = 1 }}, pace = {{ kind = 'open', per_second = {per_second} }}"
    );
    let scenario = text::parse(&format!("keys = 600\nclients = [{{ {client} }}]\n{cluster}")).unwrap();
    let mut session = Session::new(scenario).unwrap();
    seek(&mut session, seconds * 1_000);
    session
}

/// The latency of the slowest write that ended in the last two seconds, which is infinite if one failed.
fn slowest_write_ms(session: &Session) -> f64 {
    let cluster = session.cluster();
    let latency = |write: &Operation| {
        let returned = write.returned.filter(|at| cluster.now().since(*at).as_ms() < 2_000.0)?;
        Some(if write.outcome.is_success() { returned.since(write.invoked).as_ms() } else { f64::INFINITY })
    };
    cluster.history().operations.iter().filter_map(latency).reduce(f64::max).unwrap()
}

/// How many keys the last node has with another value than the first, or not at all.
fn lag(session: &Session) -> usize {
    let [first, last] =
        [0, session.setup().nodes.len() - 1].map(|node| session.cluster().view(NodeId(node as u16)).keys);
    first.iter().filter(|one| !last.iter().any(|other| (other.key, other.op) == (one.key, one.op))).count()
}

#[test]
fn a_replica_behind_a_thin_link_catches_up_after_a_long_outage() {
    for protocol in [
        "'primary-backup', acks = 0",
        "'chain'",
        "'raft', first_leader = 'a'",
        "'quorum', w = 1, hints = 'on'",
    ] {
        let cluster = format!(
            "protocol = {{ name = {protocol} }}
            nodes = [{{ name = 'a' }}, {{ name = 'b' }}, {{ name = 'c' }}]
            links = [{{ between = ['a', 'c'], bandwidth_mbps = 0.1 }}, {{ between = ['b', 'c'], bandwidth_mbps = 0.1 }}]
            script = [{{ at = '2s', action = 'isolate', site = 'c' }}, {{ at = '22s', action = 'heal-all' }}]"
        );
        let session = play(&cluster, 40, 35);
        assert!(
            slowest_write_ms(&session) < 100.0 && lag(&session) < 5,
            "{protocol}: {} keys behind",
            lag(&session)
        );
    }
}

#[test]
fn a_snapshot_that_takes_longer_than_the_log_lasts_is_not_sent_again_and_again() {
    let cluster = "protocol = { name = 'primary-backup', acks = 0 }
        nodes = [{ name = 'a' }, { name = 'b' }]
        links = [{ between = ['a', 'b'], bandwidth_mbps = 0.06 }]
        script = [{ at = '1s', action = 'crash', node = 'b' }, { at = '30s', action = 'restart', node = 'b' }]";
    let session = play(cluster, 70, 45);
    assert!(notes(&session, "took a snapshot") <= 2 && lag(&session) < 5);
}

#[test]
fn a_distant_backup_catches_up_with_more_than_a_batch_per_round_trip() {
    let cluster = "protocol = { name = 'primary-backup', acks = 1 }
        nodes = [{ name = 'a' }, { name = 'b', x_km = 28000 }]
        script = [{ at = '1s', action = 'cut', between = ['a', 'b'] }, { at = '4s', action = 'heal-all' }]";
    assert!(slowest_write_ms(&play(cluster, 600, 11)) < 300.0);
}

/// The longer link makes the leader drain its window, and then a read's heartbeat succeeds after a lost probe.
#[test]
fn a_lost_probe_does_not_keep_a_followers_window_shut() {
    let source = "keys = 20
        protocol = { name = 'raft', first_leader = 'a' }
        nodes = [{ name = 'a' }, { name = 'b' }, { name = 'c' }]
        links = [{ between = ['a', 'c'], base_ms = 15 }]
        clients = [
            { name = 'w', home = 'a', mix = { write = 1 }, pace = { kind = 'open', per_second = 200 } },
            { name = 'r', home = 'a', mix = { read = 1 }, pace = { kind = 'open', per_second = 100 } },
        ]
        script = [
            { at_ms = 2000, action = 'set-link', between = ['a', 'c'], base_ms = 100 },
            { at_ms = 3800, action = 'cut', between = ['a', 'c'] },
            { at_ms = 3810, action = 'set-link', between = ['a', 'c'], base_ms = 0.1 },
            { at_ms = 3850, action = 'heal-all' },
            { at_ms = 3850, action = 'drop-message', from = 'a', to = 'c', kind = 'append', nth = 1 },
            { at_ms = 5000, action = 'crash', node = 'b' },
        ]";
    let mut session = Session::new(text::parse(source).unwrap()).unwrap();
    seek(&mut session, 8_000);
    assert!(slowest_write_ms(&session) < 5.0);
}

#[test]
fn writes_wait_and_are_batched_for_followers_that_flush_each_message_slowly() {
    let cluster = |protocol: &str, second_ms: u32| {
        format!(
            "protocol = {{ name = {protocol} }}
            nodes = [
                {{ name = 'a' }},
                {{ name = 'b', fsync_ms = {second_ms}, group_commit = false }},
                {{ name = 'c', fsync_ms = 30, group_commit = false }},
            ]"
        )
    };
    for protocol in ["'raft', first_leader = 'a'", "'primary-backup', acks = 1", "'chain'"] {
        assert!(slowest_write_ms(&play(&cluster(protocol, 30), 100, 8)) < 900.0, "{protocol}");
    }
    for protocol in ["'raft', first_leader = 'a'", "'primary-backup', acks = 1"] {
        assert!(
            slowest_write_ms(&play(&cluster(protocol, 0), 100, 8)) < 1.0,
            "{protocol} waits for the slow follower"
        );
    }
}

#[test]
fn concurrent_writes_share_a_flush_unless_group_commit_is_off() {
    let cluster = |more: &str| {
        format!("protocol = {{ name = 'single' }}\nnodes = [{{ name = 'a', fsync_ms = 10{more} }}]")
    };
    // At worst, a write waits for the flush in progress, and then for its own.
    assert!((19.0..20.3).contains(&slowest_write_ms(&play(&cluster(""), 400, 4))));
    assert_eq!(slowest_write_ms(&play(&cluster(", group_commit = false"), 400, 4)), f64::INFINITY);
}

#[test]
fn requests_that_wait_for_a_shared_flush_count_towards_the_queue_limit() {
    let session =
        play("protocol = { name = 'single' }\nnodes = [{ name = 'a', fsync_ms = 100, queue = 10 }]", 400, 4);
    let written = session.cluster().history().operations.iter().filter(|write| write.outcome.is_success());
    assert!((370..=400).contains(&written.count()));
}

#[test]
fn a_repaired_link_sends_its_queue_at_the_new_bandwidth() {
    let cluster = "protocol = { name = 'quorum', w = 2 }
        nodes = [{ name = 'a' }, { name = 'b' }]
        links = [{ between = ['a', 'b'], bandwidth_mbps = 0.002 }]
        script = [{ at = '5s', action = 'set-link', between = ['a', 'b'], bandwidth_mbps = 10 }]";
    assert!(slowest_write_ms(&play(cluster, 50, 8)) < 10.0);
}

#[test]
#[ignore = "slow"]
fn every_protocol_recovers_if_it_carries_twice_its_load() {
    let plain = ALL.iter().map(|entry| ((entry.about)().id.to_owned(), Subject::from(entry), scaled(50)));
    let on_a_ring = sharded_trials::subjects().into_iter().filter(|(name, _)| name.starts_with("ring"));
    let with_controller =
        on_a_ring.chain(membership_trials::subjects()).map(|(name, subject)| (name, subject, scaled(15)));
    for (name, subject, seeds) in plain.chain(with_controller) {
        let (failures, recovered) = failures(&subject, 0..seeds);
        assert!(failures.is_empty() && recovered > 0, "{name}: {recovered} recovered, {failures:#?}");
    }
}
