//! Does what each note asks for, and holds the run to what it says.

use netsplit_scenario::Session;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::time::Time;

use super::*;

const N: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

fn second(second: u64) -> Time {
    Time::ZERO + Span::from_s(second)
}

/// With one action every two seconds from the second `first` on, and four more seconds.
fn played(scenario: Scenario, first: u64, actions: impl IntoIterator<Item = Action>) -> Session {
    let mut session = Session::new(scenario).expect("an example is valid");
    session.seek(second(first), u64::MAX);
    for action in actions {
        session.act(action).expect("it can be done");
        session.seek(session.now() + Span::from_s(2), u64::MAX);
    }
    session.seek(session.now() + Span::from_s(2), u64::MAX);
    session
}

fn asked(session: &Session, [from, to]: [u64; 2]) -> impl Iterator<Item = &Operation> {
    session
        .cluster()
        .history()
        .operations
        .iter()
        .filter(move |one| (second(from)..second(to)).contains(&one.invoked))
}

fn share(session: &Session, seconds: [u64; 2], kind: CallKind) -> f64 {
    let of_kind = || asked(session, seconds).filter(|one| one.call.kind() == kind);
    of_kind().filter(|one| one.outcome.is_success()).count() as f64 / of_kind().count() as f64
}

fn leader(session: &Session) -> NodeId {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame.nodes.iter().find(|node| node.replica.leads).expect("there is a leader").id
}

#[test]
fn postgres_loses_what_the_standby_missed() {
    let steps = [Action::Cut(N[0].into(), N[1].into()), Action::Command(N[1], 2, None), Action::HealAll];
    assert!(played(postgres(), 1, steps).lost_writes().discarded.len() > 3);
}

#[test]
fn mysql_writes_with_one_replica_and_not_with_none() {
    let session = played(mysql(), 1, [Action::Crash(N[2]), Action::Crash(N[1])]);
    assert!(share(&session, [1, 2], CallKind::Write) > 0.5);
    assert_eq!(share(&session, [4, 6], CallKind::Write), 0.0);
}

#[test]
fn cassandra_answers_everybody_and_not_alike() {
    let mut session =
        played(cassandra(), 1, [Action::Partition(vec![vec![N[0].into(), N[1].into()], vec![N[2].into()]])]);
    assert_eq!([CallKind::Read, CallKind::Write].map(|kind| share(&session, [1, 4], kind)), [1.0; 2]);
    assert_eq!(session.check_results()[0].1.name(), "broken");
}

#[test]
fn redis_loses_what_the_old_master_took() {
    let steps = [Action::Partition(vec![vec![N[0].into()], vec![N[1].into(), N[2].into()]]), Action::HealAll];
    assert!(!played(redis(), 1, steps).lost_writes().discarded.is_empty());
}

#[test]
fn etcd_minds_a_slow_leader_far_more_than_a_slow_follower() {
    let leads = leader(&played(etcd(), 2, []));
    let write_ms = |node| {
        let session = played(etcd(), 4, [Action::Slow(node, 50)]);
        let writes = asked(&session, [4, 6]).filter(|one| one.call.kind() == CallKind::Write);
        let took: Vec<f64> =
            writes.filter_map(|one| Some(one.returned?.since(one.invoked).as_ms())).collect();
        took.iter().sum::<f64>() / took.len() as f64
    };
    let (follower, leader) = (write_ms(NodeId((leads.0 + 1) % 3)), write_ms(leads));
    assert!(leader > 3.0 * follower, "{follower} ms, {leader} ms");
}

#[test]
fn etcd_starts_an_election_after_one_to_two_seconds() {
    let first_leader_ms = |seed| {
        let mut session = Session::new(Scenario { seed, ..etcd() }).expect("an example is valid");
        let mut frame = Frame::default();
        (0..5_000).step_by(50).find(|ms| {
            session.seek(Time::ZERO + Span::from_ms(*ms), u64::MAX);
            session.frame(&mut frame);
            frame.nodes.iter().any(|node| node.replica.leads)
        })
    };
    let times: Vec<u64> = (1..=12).map(|seed| first_leader_ms(seed).expect("a leader")).collect();
    assert!(times.iter().all(|ms| (1_000..=2_100).contains(ms)), "{times:?}");
    assert!(times.iter().any(|ms| *ms > 1_400), "{times:?}");
}

#[test]
fn a_rolling_restart_fails_nobody_until_two_are_down() {
    let mut session = played(rolling_restart(), 8, []);
    assert!(
        asked(&session, [1, 8]).all(|one| one.outcome.is_success())
            && session.lost_writes().discarded.is_empty()
    );
    let session = played(rolling_restart(), 1, [Action::Crash(N[2])]);
    assert!(asked(&session, [1, 4]).any(|one| !one.outcome.is_success()));
}

#[test]
fn a_retry_storm_ends_only_with_a_remedy_that_takes_load_away() {
    let recovers = |of_clients: fn(&mut Client), shed_ms| {
        let mut scenario = retry_storm();
        scenario.clients.iter_mut().for_each(of_clients);
        scenario.nodes.iter_mut().for_each(|node| node.shed = Span::from_ms(shed_ms));
        if shed_ms > 0 {
            scenario.protocol.parameters.insert("routing".to_owned(), choice("redirect"));
        }
        let share = share(&played(scenario, 20, []), [15, 20], CallKind::Read);
        assert!(!(0.05..0.95).contains(&share), "{share}");
        share > 0.5
    };
    assert!(!recovers(|_| {}, 0));
    assert!(!recovers(|client| (client.backoff, client.backoff_jitter) = (Span::from_ms(200), 1.0), 0));
    assert!(recovers(|client| client.retry_budget = 0.1, 0));
    assert!(recovers(|client| client.breaker = 5, 0));
    assert!(recovers(|_| {}, 50));
}
