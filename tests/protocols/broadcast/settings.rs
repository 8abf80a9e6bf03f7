//! The broadcast protocol's settings `apply` and `query`: commutativity, standing queries and snapshots.

use std::collections::BTreeSet;

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Shape;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::protocol::Fault;
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_tests::scripted::{self, call, delay, fault, lanes, notes, outcomes, seek, violation};

const SNAPSHOT: &str = "consistent-snapshot";
const RETRACTION: &str = "no-retraction";
const ORDERS: [[u64; 3]; 6] = [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]];

fn play(settings: &str, nodes: u16, steps: &[String], until_ms: u64) -> Session {
    let mut session =
        scripted::session_with_keys(&format!("name = 'broadcast', {settings}"), nodes, nodes, steps);
    seek(&mut session, until_ms);
    session
}

fn write(at_ms: u64, client: u16, key: u64, value: u64) -> String {
    format!("{}, key = {key}, value = {value}", call(at_ms, "write", client))
}

fn command(at_ms: u64, node: u16, command: &str) -> String {
    format!("{}, command = '{command}'", fault(at_ms, "command", node))
}

fn values(session: &Session, node: u16) -> Vec<u64> {
    session.cluster().view(NodeId(node - 1)).keys.iter().map(|held| held.value.0).collect()
}

/// Three nodes write 1, 7 and 3, and each write reaches n4 at the given position.
fn three_writes(positions: [u64; 3]) -> Vec<String> {
    let delays = (1..).zip(positions).map(|(from, position)| delay("Broadcast", from, 4, 50 * position));
    delays.chain((1..).zip([1, 7, 3]).map(|(client, value)| write(0, client, 1, value))).collect()
}

/// The tickets in the latest snapshot as the Node state panel shows it, or `None` if it is unfinished.
fn snapshot_total(session: &Session) -> Option<u64> {
    recorded_tickets(session.cluster(), session.setup().nodes.len())
}

pub(crate) fn recorded_tickets(cluster: &Cluster, nodes: usize) -> Option<u64> {
    let part = |node| {
        let columns = cluster.inspect(NodeId(node as u16)).columns;
        let facts = &columns.iter().find(|column| column.title == "Snapshot")?.facts;
        let Shape::Counters(channels) = &facts.get(1)?.shape else { return None };
        let balance: u64 = facts[0].text.rsplit(' ').next()?.parse().ok()?;
        (facts[2].text == "complete")
            .then(|| balance + channels.iter().map(|one| one.count as u64).sum::<u64>())
    };
    (0..nodes).map(part).sum()
}

#[test]
fn six_orders_give_six_texts_but_one_maximum_and_one_set() {
    let results = |apply| {
        let settings = format!("delivery = 'immediate', apply = '{apply}'");
        BTreeSet::from(ORDERS.map(|order| values(&play(&settings, 4, &three_writes(order), 500), 4)))
    };
    assert_eq!(results("append"), [137, 173, 317, 371, 713, 731].map(|text| vec![text]).into());
    assert_eq!(results("max"), [vec![7]].into());
    assert_eq!(results("set"), [vec![1, 3, 7]].into());
}

#[test]
fn reads_return_the_combined_value_and_a_text_keeps_nine_digits() {
    let steps = [write(0, 1, 1, 98_765), write(50, 1, 1, 43_210), call(100, "read", 1)];
    for (apply, value) in [("append", 876_543_210), ("max", 98_765), ("transfer", 3)] {
        let session = play(&format!("apply = '{apply}'"), 3, &steps, 200);
        assert_eq!(outcomes(&session)[2], Outcome::Read(Some(Value(value))), "{apply}");
    }
}

#[test]
fn only_unsold_is_retracted_and_never_after_waiting() {
    for order in ORDERS {
        for (query, last, retracts) in [
            ("two-sold", "yes: at least two sold", false),
            ("unsold", "no: seat 7 sold", true),
            ("unsold-after-closing", "no: seat 7 sold", false),
        ] {
            let mut steps = three_writes(order);
            steps.extend((1..=4).map(|node| command(20, node, "close")).chain([command(40, 4, "ask")]));
            let mut session =
                play(&format!("delivery = 'immediate', apply = 'set', query = '{query}'"), 4, &steps, 500);
            assert_eq!(
                (&*lanes(&session)[3], notes(&session, "answered")),
                (last, 1 + usize::from(retracts))
            );
            assert_eq!(violation(&mut session, RETRACTION).is_some(), retracts, "{query}");
            assert_eq!(session.guarantee_status()(RETRACTION).0, !retracts);
        }
    }
}

#[test]
fn unsold_waits_for_the_last_shop_and_a_closed_shop_sells_nothing() {
    let steps = [
        command(0, 1, "ask"),
        write(0, 2, 1, 3),
        command(20, 1, "close"),
        command(20, 2, "close"),
        write(30, 2, 1, 7),
        command(100, 3, "close"),
    ];
    let mut session = play("apply = 'set', query = 'unsold-after-closing'", 3, &steps, 105);
    assert_eq!(lanes(&session)[0], "no answer yet");
    seek(&mut session, 115);
    assert_eq!(lanes(&session)[0], "yes: seat 7 unsold");
    assert!(matches!(outcomes(&session)[..], [Outcome::Written, Outcome::Refused(_)]));
}

#[test]
fn each_query_flaw_causes_a_retraction() {
    for (flaw, sells_ms) in [("answers-early", 0), ("overlooks-one-shop", 100)] {
        let steps = [
            delay("Broadcast", 3, 1, 100),
            command(0, 1, "ask"),
            command(0, 1, "close"),
            command(0, 2, "close"),
            write(sells_ms, 3, 1, 7),
            command(sells_ms + 20, 3, "close"),
        ];
        let result = |flaw| {
            let settings = format!("apply = 'set', query = 'unsold-after-closing', flaw = '{flaw}'");
            violation(&mut play(&settings, 3, &steps, 500), RETRACTION)
        };
        let sentence = "n1 answered “seat 7 unsold”, and later “seat 7 sold”.";
        assert_eq!([flaw, "none"].map(result), [Some(sentence.to_owned()), None]);
    }
}

#[test]
fn a_snapshot_of_three_shops_has_six_markers_and_twenty_tickets() {
    let steps = [delay("Transfer", 2, 1, 100), write(0, 2, 1, 4), command(30, 1, "snapshot")];
    let mut session = play("delivery = 'fifo', apply = 'transfer'", 3, &steps, 100);
    assert_eq!((&*lanes(&session)[0], snapshot_total(&session)), ("8, holding marker", None));
    seek(&mut session, 200);
    assert_eq!(lanes(&session), ["12 tickets", "2 tickets", "6 tickets"]);
    assert_eq!(session.cluster().lane(NodeId(0), Key(0)).snapshots, ["records 8 + 4"]);
    let is_marker = |event: &&Event| matches!(event.kind, EventKind::Sent { label, .. } if session.about().messages.get(usize::from(label)).is_some_and(|kind| kind.name == "Marker"));
    assert_eq!(session.cluster().trace().kept().iter().filter(is_marker).count(), 6);
    assert_eq!(snapshot_total(&session), Some(20));
}

/// Random transfers with delayed and duplicated messages, and three snapshots that may overlap.
fn random_transfers(seed: u64, settings: &str) -> Session {
    let mut random = stream(seed, Purpose::Faults, 0, 0);
    let nodes = 2 + random.below(4);
    let mut steps = Vec::new();
    for at_ms in (0..400).step_by(5) {
        let from = 1 + random.below(nodes);
        let to = 1 + (from + random.below(nodes - 1)) % nodes;
        let kind = ["Transfer", "Marker"][random.below(2) as usize];
        let message = format!("at_ms = {at_ms}, from = 'n{from}', to = 'n{to}', kind = '{kind}'");
        steps.push(match random.below(8) {
            _ if [100, 120, 200].contains(&at_ms) => command(at_ms, from as u16, "snapshot"),
            0 => format!("{message}, action = 'duplicate-message'"),
            1 | 2 => format!("{message}, action = 'delay-message', delay_ms = {}", 1 + random.below(80)),
            _ => write(at_ms, from as u16, to, 10 * at_ms + 1 + random.below(3)),
        });
    }
    play(&format!("apply = 'transfer', {settings}"), nodes as u16, &steps, 2_000)
}

#[test]
#[ignore = "slow"]
fn balances_and_channels_total_twenty_except_without_fifo_or_with_a_flaw() {
    for (settings, is_correct) in [
        ("delivery = 'fifo'", true),
        ("delivery = 'total'", true),
        ("delivery = 'immediate'", false),
        ("flaw = 'skips-gaps'", false),
        ("flaw = 'ignores-channels'", false),
        ("flaw = 'sends-markers-late'", false),
    ] {
        let mut wrong = 0;
        for seed in 0..40 {
            let mut session = random_transfers(seed, settings);
            let (total, result) = (snapshot_total(&session), violation(&mut session, SNAPSHOT));
            let is_wrong = total.is_some_and(|total| total != 20);
            assert!(!is_correct || (total, &result) == (Some(20), &None), "{seed}: {total:?}, {result:?}");
            assert!(!is_wrong || result.is_some(), "{settings}, {seed}: the checker missed {total:?}");
            assert_eq!(violation(&mut session, "clock-condition"), None);
            wrong += usize::from(is_wrong);
        }
        assert_eq!(wrong == 0, is_correct, "{settings}");
    }
}

#[test]
fn a_transfer_that_overtakes_a_marker_is_counted_twice() {
    let steps = [delay("Marker", 1, 2, 100), command(0, 1, "snapshot"), write(0, 1, 2, 4)];
    let mut session = play("delivery = 'immediate', apply = 'transfer'", 2, &steps, 500);
    let sentence = "n2’s recorded balance includes a transfer that n1 sent after recording its own.";
    assert_eq!(violation(&mut session, SNAPSHOT).as_deref(), Some(sentence));
    assert_eq!(snapshot_total(&session), Some(24));
    assert!(session.expectation(SNAPSHOT).starts_with("This is expected: without FIFO"));
}

#[test]
fn a_transfer_that_is_retried_at_another_node_takes_effect_twice_as_the_contract_says() {
    let scenario = r#"keys = 3
        protocol = { name = "broadcast", delivery = "fifo", apply = "transfer" }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]
        network = { base_ms = 10 }
        clients = [{ name = "c1", home = "n1", timeout_ms = 100, retries = 1, pace = { kind = "silent" } }]
        script = [
            { at_ms = 0, action = "drop-message", from = "n1", to = "c1", kind = "response" },
            { at_ms = 50, action = "write", client = "c1", key = 3, value = 3 },
        ]"#;
    let mut session = Session::new(text::parse(scenario).expect("a scenario")).expect("valid");
    seek(&mut session, 500);
    assert_eq!(lanes(&session), ["5 tickets", "3 tickets", "12 tickets"]);
    let retry = session.contract().tolerances.into_iter().find(|one| one.fault == Fault::Retry);
    assert!(retry.is_some_and(|retry| retry.then.contains("takes effect twice")));
}
