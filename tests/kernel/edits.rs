//! Edits of messages and timers, tested with a tiny protocol.

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::faults::edit::{MessageEdit, Messages, Timers};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{Home, LinkQuality, Pace, Position};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{DropCause, EventKind, REQUEST};
use netsplit_tests::clusters;
use netsplit_tests::toy_protocol::{Counter, Settings};

const N1: NodeId = NodeId(0);
const C1: ClientId = ClientId(0);
const LATE: MessageEdit = MessageEdit::Delay(Span::from_ms(30));

/// Two nodes that each tick every 100 ms, and a silent client 1.1 ms away.
fn cluster(network: LinkQuality) -> Cluster {
    let mut setup = clusters::racy(1, 2, 1);
    setup.network = network;
    for node in &mut setup.nodes {
        (node.position, node.service, node.fsync) = (Position::default(), Span::ZERO, Span::ZERO);
        (node.clock_skew_ns, node.clock_drift_ppm) = (0, 0);
    }
    let client = &mut setup.clients[0];
    client.position = Position { x_km: 200, y_km: 0 };
    (client.pace, client.home, client.retries) = (Pace::Silent, Home::Node(N1), 0);
    clusters::start::<Counter>(&setup, &Settings { syncs: false })
}

fn edit(nth: Option<u32>, edit: MessageEdit) -> Action {
    Action::EditMessage(Messages { from: C1.into(), to: N1.into(), label: REQUEST }, nth, edit)
}

fn timeout(nth: Option<u32>, ms: u64) -> Action {
    Action::SetTimeout(Timers { node: N1, label: 0 }, nth, Span::from_ms(ms))
}

/// The client sends a request at 10, 20 and 30 ms, each before the actions of that millisecond.
fn played(network: LinkQuality, actions: &[(u64, Action)]) -> Cluster {
    let mut cluster = cluster(network);
    for ms in 0..=350 {
        cluster.run_until(Time::ZERO + Span::from_ms(ms), u64::MAX);
        if [10, 20, 30].contains(&ms) {
            cluster.act(&Action::Operate(C1, Call::Read { key: Key(0) }));
        }
        actions.iter().filter(|(at, _)| *at == ms).for_each(|(_, action)| cluster.act(action));
    }
    cluster
}

/// In microseconds.
fn times(cluster: &Cluster, is_it: fn(EventKind) -> bool) -> Vec<u64> {
    cluster.trace().kept().iter().filter(|event| is_it(event.kind)).map(|event| event.at.0 / 1_000).collect()
}

fn is_arrival(kind: EventKind) -> bool {
    matches!(kind, EventKind::Delivered { label: REQUEST, .. })
}

fn arrivals(actions: &[(u64, Action)]) -> Vec<u64> {
    times(&played(LinkQuality::default(), actions), is_arrival)
}

fn ticks(actions: &[(u64, Action)]) -> Vec<u64> {
    let is_tick = |kind| matches!(kind, EventKind::TimerFired { node: N1, .. });
    times(&played(LinkQuality::default(), actions), is_tick).into_iter().map(|us| us / 1_000).collect()
}

#[test]
fn a_delayed_message_is_overtaken() {
    assert_eq!(arrivals(&[]), [11_100, 21_100, 31_100]);
    assert_eq!(arrivals(&[(0, edit(Some(2), LATE))]), [11_100, 31_100, 51_100]);
}

#[test]
fn the_ordinal_counts_from_the_instant_of_the_edit_on() {
    for at in [11, 20] {
        assert_eq!(arrivals(&[(at, edit(Some(1), LATE))]), [11_100, 31_100, 51_100], "at {at} ms");
        assert_eq!(arrivals(&[(at, edit(Some(2), MessageEdit::Drop))]), [11_100, 21_100], "at {at} ms");
    }
    assert_eq!(arrivals(&[(20, edit(Some(1), MessageEdit::Drop))]), [11_100, 31_100]);
    assert_eq!(arrivals(&[(0, edit(Some(4), LATE))]), arrivals(&[]), "there is no fourth request");
}

#[test]
fn a_lost_message_counts() {
    let (cut, heal) = (Action::Cut(C1.into(), N1.into()), Action::HealAll);
    assert_eq!(arrivals(&[(0, cut), (0, edit(Some(2), LATE)), (15, heal)]), [31_100, 51_100]);
}

#[test]
fn a_drop_is_recorded_right_after_the_send() {
    let cluster = played(LinkQuality::default(), &[(0, edit(Some(1), MessageEdit::Drop))]);
    let mut events = cluster.trace().kept().iter().map(|event| event.kind);
    events.find(|kind| matches!(kind, EventKind::Sent { label: REQUEST, .. }));
    assert!(matches!(events.next(), Some(EventKind::Dropped { why: DropCause::Hand, .. })));
}

#[test]
fn a_copy_arrives_a_quarter_of_the_flight_time_later() {
    for at in [0, 10] {
        let twice = (at, edit(Some(1), MessageEdit::Duplicate));
        assert_eq!(arrivals(std::slice::from_ref(&twice))[..2], [11_100, 11_375]);
        assert_eq!(arrivals(&[(at, edit(Some(1), LATE)), twice])[2..], [41_100, 48_875]);
    }
}

#[test]
fn an_edit_of_every_message_lasts_until_it_is_replaced() {
    assert_eq!(arrivals(&[(0, edit(None, LATE))]), [41_100, 51_100, 61_100]);
    for at in [25, 30] {
        let ended = (at, edit(None, MessageEdit::Delay(Span::ZERO)));
        assert_eq!(arrivals(&[(0, edit(None, LATE)), ended]), [31_100, 41_100, 51_100], "at {at} ms");
    }
}

#[test]
fn other_messages_keep_their_random_delays() {
    let network = LinkQuality { jitter: Jitter::Exponential { mean_ms: 1.0 }, ..LinkQuality::default() };
    let plain = times(&played(network, &[]), is_arrival);
    assert_eq!(times(&played(network, &[(0, edit(Some(1), MessageEdit::Drop))]), is_arrival), plain[1..]);
}

#[test]
fn a_timeout_replaces_the_duration_of_a_timer() {
    assert_eq!(ticks(&[]), [100, 200, 300]);
    assert_eq!(ticks(&[(0, timeout(Some(1), 40))]), [40, 140, 240, 340], "the timer that the start set");
    assert_eq!(ticks(&[(0, timeout(Some(1), 130))]), [130, 230, 330]);
    assert_eq!(ticks(&[(0, timeout(Some(1), 100))]), [100, 200, 300]);
    assert_eq!(ticks(&[(1, timeout(Some(1), 40))]), [100, 140, 240, 340]);
    assert_eq!(ticks(&[(0, timeout(None, 160))]), [160, 320]);
}
