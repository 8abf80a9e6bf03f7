//! Starts three Raft nodes, crashes the leader, and shows that another node takes over in a later term.
//!
//! `cargo run -p netsplit-protocols --example raft_failover`

use netsplit_protocols::{RAFT, raft};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Settings;
use netsplit_sim::setup::{LinkQuality, NodeSetup, Position, Setup};
use netsplit_sim::time::Span;

const NODES: u16 = 3;

fn main() {
    let node = |n: u16| NodeSetup::new(format!("n{}", n + 1), Position { x_km: i32::from(n) * 500, y_km: 0 });
    let setup = Setup {
        seed: 1,
        sites: Vec::new(),
        nodes: (0..NODES).map(node).collect(),
        clients: Vec::new(),
        network: LinkQuality::default(),
        links: Vec::new(),
        keys: 1,
    };
    let settings = raft::Settings::defaults(NODES);
    let mut cluster = (RAFT.build)(&setup, &settings.values().into());

    let (first, first_term) = leader_after_two_seconds(&mut cluster);
    cluster.act(&Action::Crash(first));
    let (second, second_term) = leader_after_two_seconds(&mut cluster);

    let name = |node: NodeId| &setup.nodes[node.index()].name;
    println!("{} led term {first_term} and crashed; {} leads term {second_term}", name(first), name(second));
    assert!(second != first && second_term > first_term);
}

fn leader_after_two_seconds(cluster: &mut Cluster) -> (NodeId, u64) {
    cluster.run_until(cluster.now() + Span::from_s(2), u64::MAX);
    let mut frame = Frame::default();
    cluster.frame(&mut frame);
    let leader = frame.nodes.iter().find(|node| node.status == Status::Up && node.replica.leads);
    let leader = leader.expect("a majority is up, so it elects a leader");
    (leader.id, leader.replica.term.expect("Raft has terms"))
}

#[test]
fn the_examples_assertions_hold() {
    main();
}
