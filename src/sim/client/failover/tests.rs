//! The policy by itself, with a timeout of 100 ms.

use super::*;
use crate::ids::Key;

const NODES: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
const HOME: NodeId = NODES[0];
const NEAR: NodeId = NODES[1];
const FAR: NodeId = NODES[2];
const READS: Scope = Scope::Reads(None);
const WRITES: Scope = Scope::Writes(None);

fn at(ms: u64) -> Time {
    Time::ZERO + Span::from_ms(ms)
}

fn write(node: NodeId, sent_ms: u64) -> Attempt {
    Attempt { scope: WRITES, call: Call::delete(Key(0)), node, sent: at(sent_ms) }
}

/// The policy after a write to the home node has timed out, with these results of the search.
fn after_timeout(responsive: &[NodeId], passing: &[NodeId]) -> FailoverPolicy {
    let mut policy = FailoverPolicy::new(3, Span::from_ms(100));
    assert_eq!(policy.search(write(HOME, 0), &NODES, at(50)), NODES);
    responsive.iter().for_each(|node| policy.heard_from(*node, at(60)));
    passing.iter().for_each(|node| policy.passed(write(*node, 50), at(70)));
    policy.failed(write(HOME, 0), at(100));
    policy
}

#[test]
fn it_moves_to_the_nearest_node_that_can_serve() {
    assert_eq!(after_timeout(&NODES, &[FAR, NEAR]).choose(WRITES, &NODES), NEAR);
    assert_eq!(after_timeout(&NODES, &[FAR]).choose(WRITES, &NODES), FAR);
    assert_eq!(after_timeout(&NODES, &NODES).choose(WRITES, &NODES), HOME);
}

#[test]
fn during_an_election_it_uses_the_nearest_node_that_responds() {
    assert_eq!(after_timeout(&[HOME, FAR], &[]).choose(WRITES, &NODES), HOME);
    assert_eq!(after_timeout(&[FAR], &[]).choose(WRITES, &NODES), FAR);
}

#[test]
fn a_failed_write_moves_the_reads_only_if_the_node_is_silent() {
    assert_eq!(after_timeout(&NODES, &[NEAR]).choose(READS, &NODES), HOME);
    assert_eq!(after_timeout(&[NEAR], &[NEAR]).choose(READS, &NODES), NEAR);
}

#[test]
fn it_returns_only_after_a_check_has_passed_in_time() {
    let mut policy = after_timeout(&[FAR], &[FAR]);
    assert_eq!(policy.recheck(WRITES, &NODES), [HOME, NEAR]);
    policy.heard_from(HOME, at(600));
    policy.passed(write(HOME, 500), at(601));
    assert_eq!(policy.choose(WRITES, &NODES), FAR);
    policy.passed(write(HOME, 1000), at(1010));
    assert_eq!(policy.choose(WRITES, &NODES), HOME);
    assert_eq!(policy.due_for_recheck(READS, Call::Read { key: Key(0) }, at(2000)), []);
}

#[test]
fn it_leaves_a_node_that_passes_checks_but_serves_nothing() {
    for (has_served, expected) in [(false, NEAR), (true, HOME)] {
        let mut policy = after_timeout(&NODES, &NODES);
        if has_served {
            policy.served(write(HOME, 100));
        }
        NODES.iter().for_each(|node| policy.passed(write(*node, 160), at(170)));
        policy.heard_from(HOME, at(170));
        policy.failed(write(HOME, 110), at(210));
        assert_eq!(policy.choose(WRITES, &NODES), expected);
    }
}

#[test]
fn overdue_requests_share_a_search_and_many_nodes_take_turns() {
    let nodes: Vec<NodeId> = Nodes::first(19).iter().collect();
    let mut policy = FailoverPolicy::new(nodes.len(), Span::from_ms(100));
    let rounds = [0, 10, 60, 120].map(|ms| policy.search(write(HOME, ms), &nodes, at(ms + 50)));
    assert_eq!(rounds.each_ref().map(Vec::len), [7, 0, 7, 7]);
    assert_eq!(rounds.into_iter().flatten().collect::<Nodes>().count(), 19);
}

#[test]
fn after_a_total_outage_it_uses_the_first_node_that_responds_again() {
    let mut policy = after_timeout(&[], &[]);
    policy.failed(write(NEAR, 100), at(200));
    policy.failed(write(FAR, 200), at(300));
    policy.heard_from(FAR, at(400));
    assert_eq!(policy.choose(WRITES, &NODES), FAR);
}

#[test]
fn other_shards_follow_a_detour_until_their_own_check_passes() {
    let other = Attempt { scope: Scope::Writes(Some(ShardId(2))), ..write(HOME, 200) };
    assert_eq!(after_timeout(&NODES, &[]).choose(other.scope, &NODES), HOME);
    let mut policy = after_timeout(&NODES, &[FAR]);
    assert_eq!(policy.choose(other.scope, &NODES), FAR);
    assert_eq!(policy.due_for_recheck(other.scope, other.call, other.sent), [(other.scope, other.call)]);
    policy.passed(other, at(210));
    assert_eq!([other.scope, WRITES].map(|scope| policy.choose(scope, &NODES)), [HOME, FAR]);
}
