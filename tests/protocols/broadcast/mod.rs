//! The broadcast protocol: its logical clocks, its delivery orders and its flaws.

mod recovery;
mod settings;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::broadcast::{Broadcast, Command, Settings};
use netsplit_scenario::Session;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId, Value};
use netsplit_sim::observe::caption::LogicalTime;
use netsplit_sim::observe::milestone::Order;
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;
use netsplit_test_seeds::scaled;
use netsplit_tests::clusters;
use netsplit_tests::scripted::{self, call, captions, delay, fault, lanes, notes, outcomes, seek, violation};

fn play(delivery: &str, flaw: &str, steps: &[String], until_ms: u64) -> Session {
    let protocol = format!("name = 'broadcast', delivery = '{delivery}', flaw = '{flaw}'");
    let mut session = scripted::session(&protocol, 3, steps);
    seek(&mut session, until_ms);
    session
}

fn command(at_ms: u64, node: u16, target: Option<u16>) -> String {
    let command = target.map_or("'event'".to_owned(), |target| format!("'send', target = 'n{target}'"));
    format!("{}, command = {command}", fault(at_ms, "command", node))
}

fn time(session: &Session, node: u16) -> (u64, Vec<u64>) {
    let time = session.cluster().lane(NodeId(node - 1), Key(0)).logical_time.expect("it keeps clocks");
    (time.lamport, time.vector)
}

/// The operations in a node's log, and how many of them it has delivered.
fn log(session: &Session, node: u16) -> (Vec<u32>, u64) {
    let log = session.inspect(NodeId(node - 1)).log.expect("it has a log");
    (log.entries.iter().map(|entry| entry.op.expect("a write").0).collect(), log.committed)
}

/// Ten events: a to d on n1, e to g on n2, and h to j on n3. The messages are b to f, g to i, and j to d.
fn ten_events() -> Vec<String> {
    vec![
        delay("Note", 1, 2, 560),
        command(70, 1, None),
        command(110, 2, None),
        command(190, 1, Some(2)),
        command(280, 3, None),
        command(450, 2, Some(3)),
        command(560, 1, None),
        command(760, 3, Some(1)),
    ]
}

/// n2 answers n1's question, which reaches n3 after the answer.
fn question_and_answer() -> Vec<String> {
    vec![delay("Broadcast", 1, 3, 100), call(0, "write", 1), call(30, "write", 2)]
}

/// n1's second message overtakes its first on the way to n3.
fn overtaking() -> Vec<String> {
    vec![delay("Broadcast", 1, 3, 100), call(0, "write", 1), call(30, "write", 1)]
}

fn concurrent() -> Vec<String> {
    vec![call(0, "write", 2), call(1, "write", 3)]
}

#[test]
fn ten_events_have_the_known_timestamps() {
    let mut session = play("causal", "none", &ten_events(), 500);
    assert_eq!(time(&session, 3), (3, vec![0, 2, 2]), "event i");
    seek(&mut session, 1_000);
    assert_eq!(time(&session, 1), (5, vec![4, 2, 3]), "event d");
    assert_eq!(violation(&mut session, "clock-condition"), None);
}

#[test]
fn vector_order_equals_happened_before() {
    let (mut ordered, mut concurrent) = (0, 0);
    for seed in 0..scaled(200) {
        let mut random = stream(seed, Purpose::Faults, 0, 0);
        let nodes = 2 + random.below(4) as u16;
        let mut setup = clusters::racy(seed, nodes, nodes);
        setup.clients.iter_mut().for_each(|client| (client.pace, client.retries) = (Pace::Silent, 0));
        setup.nodes.iter_mut().for_each(|node| (node.service, node.fsync) = (Span::ZERO, Span::ZERO));
        (setup.network.loss, setup.network.duplicate) = (0.1, 0.1);
        let settings = Settings { delivery: Order::ALL[seed as usize % 4], ..Settings::defaults(nodes) };
        let mut cluster = clusters::start::<Broadcast>(&setup, &settings);
        // Each step that advanced a node's clocks: its timestamps, and the steps that the trace puts before it.
        let mut events: Vec<(LogicalTime, BTreeSet<usize>)> = Vec::new();
        let (mut latest, mut sent_by) = (vec![None; nodes.into()], BTreeMap::new());
        for _ in 0..120 {
            let (start, node) = (cluster.trace().len(), NodeId(random.below(nodes.into()) as u16));
            let other = NodeId((node.0 + 1 + random.below(u64::from(nodes) - 1) as u16) % nodes);
            let (mut actor, mut cause) = (None, None);
            match random.below(12) {
                0 => cluster.act(&Action::Operate(
                    ClientId(node.0),
                    Call::Write { key: Key(0), value: Value::FRESH },
                )),
                kind @ (1 | 2) => {
                    let (command, target) =
                        if kind == 1 { (Command::Event, None) } else { (Command::Send, Some(other)) };
                    cluster.act(&Action::Command(node, command as u8, target));
                    actor = Some(node);
                }
                _ => drop(cluster.step()),
            }
            for event in cluster.trace().since(start) {
                match event.kind {
                    EventKind::Delivered { message, from, to, .. }
                        if from.node().and(to.node()).is_some() =>
                    {
                        (actor, cause) = (to.node(), Some(sent_by[&message]));
                    }
                    EventKind::Sent { message, from, to, .. } if from.node().and(to.node()).is_some() => {
                        sent_by.insert(message, events.len());
                        actor = from.node();
                    }
                    _ => {}
                }
            }
            let Some(node) = actor else { continue };
            let causes = latest[node.index()].replace(events.len()).into_iter().chain(cause);
            let past =
                causes.flat_map(|cause: usize| events[cause].1.iter().copied().chain([cause])).collect();
            events.push((cluster.lane(node, Key(0)).logical_time.expect("it keeps clocks"), past));
        }
        for (index, (a, _)) in events.iter().enumerate() {
            for (b, past) in &events {
                let is_smaller = a.vector != b.vector && a.vector.iter().zip(&b.vector).all(|(a, b)| a <= b);
                assert_eq!(is_smaller, past.contains(&index), "seed {seed}: {a:?} and {b:?}");
                assert!(!is_smaller || a.lamport < b.lamport, "seed {seed}: {a:?} and {b:?}");
                ordered += usize::from(is_smaller);
                concurrent += usize::from(!is_smaller && a.lamport < b.lamport);
            }
        }
    }
    assert!(ordered > scaled(10_000) && concurrent > scaled(10_000), "{ordered} and {concurrent}");
}

#[test]
fn only_causal_order_holds_an_answer_back_for_its_question() {
    let mut session = play("causal", "none", &question_and_answer(), 100);
    assert_eq!((log(&session, 3), notes(&session, "held back")), ((vec![1], 0), 1));
    assert_eq!(lanes(&session), ["", "", "holding v2"]);
    seek(&mut session, 200);
    assert_eq!((log(&session, 3), notes(&session, "delivered")), ((vec![0, 1], 2), 6));
    let mut session = play("fifo", "none", &question_and_answer(), 200);
    assert_eq!((log(&session, 3), violation(&mut session, "delivery-order")), ((vec![1, 0], 2), None));
}

#[test]
fn under_total_order_a_sender_waits_one_round_trip() {
    let mut session = play("total", "none", &concurrent(), 1);
    assert_eq!(captions(&session, 99), ["submit v1", "submit v2", "#1 v1", "#1 v1", "#2 v2", "#2 v2"]);
    seek(&mut session, 100);
    // The request and the response take 20 ms of these 40.
    assert_eq!(session.cluster().history().operations[0].returned.map(|at| at.as_ms().round()), Some(40.0));
    assert!((1..=3).all(|node| log(&session, node) == (vec![0, 1], 2)));
    assert_eq!(violation(&mut session, "delivery-order"), None);
}

#[test]
fn immediate_delivery_is_expected_to_violate_total_order() {
    let mut steps = concurrent();
    steps.push("at_ms = 200, action = 'configure', parameters = { delivery = 'total' }".to_owned());
    steps.extend([call(300, "write", 2), call(301, "write", 3)]);
    let mut session = play("immediate", "none", &steps, 100);
    let sentence = "The nodes delivered different sequences: message 1 was v1 at n2, but v2 at n3.";
    assert_eq!(violation(&mut session, "delivery-order").as_deref(), Some(sentence));
    assert!(session.expectation("delivery-order").starts_with("This is expected"));
    seek(&mut session, 400);
    assert_eq!((violation(&mut session, "delivery-order"), notes(&session, "delivered")), (None, 12));
}

#[test]
fn a_lost_message_stalls_delivery_and_a_duplicate_is_delivered_once() {
    let edit =
        |action, to| format!("at_ms = 0, action = '{action}', from = 'n1', to = '{to}', kind = 'Broadcast'");
    let steps = [
        edit("duplicate-message", "n2"),
        edit("drop-message", "n3"),
        call(0, "write", 1),
        call(30, "write", 1),
    ];
    for (delivery, delivered) in [("immediate", 1), ("fifo", 0), ("causal", 0), ("total", 0)] {
        let session = play(delivery, "none", &steps, 5_000);
        assert_eq!(
            (log(&session, 2), log(&session, 3)),
            ((vec![0, 1], 2), (vec![1], delivered)),
            "{delivery}"
        );
        assert_eq!(outcomes(&session), [Outcome::Written; 2]);
    }
}

#[test]
fn clocks_and_held_messages_survive_a_crash() {
    let mut steps = overtaking();
    steps.extend([fault(60, "crash", 3), fault(70, "restart", 3)]);
    let session = play("fifo", "none", &steps, 200);
    assert_eq!((log(&session, 3), time(&session, 3)), ((vec![0, 1], 2), (4, vec![2, 0, 2])));
}

#[test]
fn each_flaw_violates_its_result_until_the_run_is_rewound() {
    let (order, clocks) = ("delivery-order", "clock-condition");
    for (flaw, delivery, steps, result, sentence) in [
        (
            "skips-maximum",
            "causal",
            ten_events(),
            clocks,
            "n2 sent a message with the Lamport timestamp 2, but n3 received it with 2, which isn’t greater.",
        ),
        (
            "skips-increment",
            "causal",
            concurrent(),
            clocks,
            "n2 sent a message with the Lamport timestamp 1, but n1 received it with 1, which isn’t greater.",
        ),
        (
            "skips-gaps",
            "fifo",
            overtaking(),
            order,
            "n3 delivered v2 before v1, even though n1 had broadcast v1 before it sent v2.",
        ),
        (
            "skips-gaps",
            "total",
            overtaking(),
            order,
            "The nodes delivered different sequences: message 1 was v1 at n1, but v2 at n3.",
        ),
        (
            "checks-only-sender",
            "causal",
            question_and_answer(),
            order,
            "n3 delivered v2 before v1, even though n2 had delivered v1 before it sent v2.",
        ),
        (
            "delivers-own-first",
            "total",
            concurrent(),
            order,
            "The nodes delivered different sequences: message 1 was v1 at n2, but v2 at n3.",
        ),
    ] {
        assert_eq!(violation(&mut play(delivery, "none", &steps, 1_000), result), None, "{flaw}");
        let mut session = play(delivery, flaw, &steps, 1_000);
        assert_eq!(violation(&mut session, result).as_deref(), Some(sentence), "{flaw}");
        seek(&mut session, 5);
        assert_eq!(violation(&mut session, result), None, "{flaw}");
    }
}
