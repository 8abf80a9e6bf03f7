//! Scripted runs of situations that the swarm reaches only by luck. Each test first shows from the trace that its situation occurred.

use netsplit_protocols::partitioning;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::Frame;
use netsplit_sim::protocol::Promise;
use netsplit_tests::cases::Case;
use netsplit_tests::membership_trials;
use netsplit_tests::scripted::{notes, seek};
use netsplit_tests::trials::broken;

#[test]
fn a_removed_raft_node_that_deposes_leaders_is_not_a_replica() {
    let Case { mut session, until, .. } = Case::open("cases/raft-removed-node-deposes-leaders.toml");
    while notes(&session, "stepped down") == 0 {
        assert_eq!(session.advance(until, 1), Progress::OutOfBudget, "no leader was deposed");
    }
    let mut frame = Frame::default();
    session.cluster().frame(&mut frame);
    assert_eq!((notes(&session, "members changed"), frame.leader()), (2, None));
    assert_ne!(frame.nodes[2].replica.keys, frame.nodes[0].replica.keys, "the removed node must be stale");
    assert_eq!(broken(session.cluster(), &[Promise::Converges]), []);
}

#[test]
fn shards_keep_their_guarantees_through_every_step_of_a_handover() {
    let mut missing = vec![
        "refused a change",
        "sealed",
        "installed",
        "took over",
        "stale map",
        "waits for its shard",
        "partial answer",
        "split a range",
        "took a node out",
        "resumed a transfer",
    ];
    for mut case in ["goldens", "cases"].into_iter().flat_map(|folder| Case::all(folder, "sharded-")) {
        case.play();
        assert_eq!(broken(case.session.cluster(), &case.session.guarantees()), [], "{}", case.path.display());
        missing.retain(|note| notes(&case.session, note) == 0);
    }
    assert!(missing.is_empty(), "no script reaches {missing:?}");
}

#[test]
fn the_controller_promotes_a_replica_in_every_kind_of_group() {
    for (name, subject) in membership_trials::subjects() {
        let (protocol, (parameter, choice)) = ((subject.about)().id, subject.choices[0]);
        let is_manual = subject.choices == membership_trials::MANUAL_REPAIR;
        // In a shard, an operator's removal moves the keys to another group instead.
        if is_manual && subject.scheme.is_some() {
            continue;
        }
        let scheme = subject.scheme.map(|place| (partitioning::ALL[usize::from(place)].about)().id);
        let shards = scheme.map(|id| format!("partitioning = {{ scheme = '{id}' }}")).unwrap_or_default();
        let failover =
            if subject.choices == membership_trials::IN_SYNC { ", failover = 'controller'" } else { "" };
        let removal = if is_manual { "{ at = '1s', action = 'remove-node', node = 'n1' }," } else { "" };
        let source = format!(
            "keys = 12
            protocol = {{ name = '{protocol}', {parameter} = '{choice}'{failover} }}
            {shards}
            nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}]
            clients = [{{ name = 'c1', home = 'n2', pace = {{ kind = 'closed', think_ms = 50 }} }}]
            script = [{{ at = '500ms', action = 'crash', node = 'n1' }}, {removal}]"
        );
        let mut session = text::parse(&source).and_then(Session::new).expect("a valid scenario");
        seek(&mut session, 4_000);
        assert!(notes(&session, "promoted a replica") > 0, "{name}");
        // A client is still writing, so the replicas may differ.
        let mut guarantees = session.guarantees();
        guarantees.retain(|guarantee| *guarantee != Promise::Converges);
        assert_eq!(broken(session.cluster(), &guarantees), [], "{name}");
    }
}
