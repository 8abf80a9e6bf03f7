//! Tests the steps that edit a message or a timer.

use netsplit_scenario::format::text;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session, describe};
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{DropCause, EventKind};

use crate::generate::playable;

const END: Time = Time(1_200_000_000);

fn file(script: &str) -> String {
    format!(
        r#"protocol = {{ name = "raft" }}
nodes = [{{ name = "n1" }}, {{ name = "n2", x_km = 500 }}, {{ name = "n3", y_km = 500 }}]
clients = [{{ name = "c1" }}, {{ name = "c2" }}]
script = [{script}]"#
    )
}

fn played(scenario: Scenario) -> Session {
    let mut session = Session::new(scenario).expect("valid");
    session.seek(END, u64::MAX);
    session
}

/// Without the script's own events, and so without causes, whose numbers those shift.
fn events(session: &Session) -> Vec<(Time, EventKind)> {
    let events = session.cluster().trace().kept().iter().map(|event| (event.at, event.kind));
    events.filter(|(_, kind)| !matches!(kind, EventKind::Acted { .. })).collect()
}

fn with_step(mut scenario: Scenario, at: Time, action: StepAction) -> Scenario {
    scenario.script.insert(scenario.script.partition_point(|step| step.at <= at), Step { at, action });
    scenario
}

#[test]
fn an_edit_leaves_everything_before_its_message_unchanged() {
    let edits = [MessageEdit::Delay(Span::from_ms(35)), MessageEdit::Drop, MessageEdit::Duplicate];
    for about in netsplit_protocols::ALL.iter().map(|entry| (entry.about)()) {
        for seed in 0..6 {
            let scenario = playable(seed, about.id);
            let before = events(&played(scenario.clone()));
            // A message that arrives exactly once, so that every edit makes a difference.
            let arrived: Vec<_> = (before.iter())
                .filter_map(|(at, kind)| match kind {
                    EventKind::Delivered { message, .. } if *at < Time(250_000_000) => Some(*message),
                    _ => None,
                })
                .collect();
            let wanted = arrived[(seed as usize * 7_919 + 5) % arrived.len()];
            let is_it =
                |kind: &EventKind| matches!(kind, EventKind::Sent { message, .. } if *message == wanted);
            let place = before.iter().position(|(_, kind)| is_it(kind)).expect("it was sent");
            let (sent, EventKind::Sent { from, to, label, .. }) = before[place] else { unreachable!() };
            let at = Time(sent.0 * (seed % 2) / 2);
            let is_alike = |(time, kind): &&(Time, EventKind)| {
                *time >= at
                    && matches!(*kind, EventKind::Sent { from: a, to: b, label: c, .. } if (a, b, c) == (from, to, label))
            };
            let nth = Some(before[..=place].iter().filter(is_alike).count() as u32);
            let (kind, edit) =
                (describe::message_kind(label, &about).to_lowercase(), edits[seed as usize % 3]);
            let step = StepAction::EditMessage { from, to, kind, nth, edit };
            let after = events(&played(with_step(scenario, at, step)));
            let case = format!("{}, seed {seed}", about.id);
            assert!(before[..=place] == after[..=place], "{case}: an earlier event changed");
            assert!(before != after, "{case}: the edit changed nothing");
            let dropped = EventKind::Dropped { message: wanted, from, to, why: DropCause::Hand };
            assert_eq!(after.contains(&(sent, dropped)), edit == MessageEdit::Drop, "{case}");
        }
    }
}

#[test]
fn a_timeout_leaves_everything_before_its_step_unchanged() {
    for about in netsplit_protocols::ALL.iter().map(|entry| (entry.about)()) {
        for (seed, timer) in (0..).zip(&about.timers) {
            let (scenario, at) = (playable(seed, about.id), Time(100_000_000 + seed * 70_000_000));
            let node = netsplit_sim::ids::NodeId(seed as u16 % 3);
            let step = StepAction::SetTimeout {
                node,
                timer: timer.name.to_owned(),
                nth: None,
                after: Span::from_ms(9),
            };
            let [before, after] = [scenario.clone(), with_step(scenario, at, step)].map(|scenario| {
                let mut events = events(&played(scenario));
                events.retain(|(time, _)| *time <= at);
                events
            });
            assert!(before == after, "{}, {}", about.id, timer.name);
        }
    }
}

/// Both the sharding layer and Raft have a kind named `Forward`.
#[test]
fn a_name_stands_for_every_kind_that_has_it() {
    let pairs = [(1, 2), (1, 3), (2, 1), (2, 3), (3, 1), (3, 2)].map(|(from, to)| {
        format!(r#"{{ at_ms = 0, action = "drop-message", from = "n{from}", to = "n{to}", kind = "forward", every = true }}"#)
    });
    let forwards = |script: &str| {
        let forwarding = file(script).replace(r#""raft""#, r#""raft", routing = "forward""#);
        let at_n2 = forwarding.replace(r#"name = "c2""#, r#"name = "c2", home = "n2""#);
        let sharded = format!("{at_n2}\npartitioning = {{ scheme = \"none\", replicas = 3 }}");
        let session = played(text::parse(&sharded).expect("valid"));
        let is_forward = |(_, kind): &(Time, EventKind)| matches!(*kind, EventKind::Delivered { label, .. } if describe::message_kind(label, session.about()) == "Forward");
        events(&session).into_iter().filter(is_forward).count()
    };
    let write = ["c1", "c2"]
        .map(|client| format!(r#"{{ at = "1s", action = "write", client = "{client}" }}"#))
        .join(",");
    assert!(forwards(&write) > 0);
    assert_eq!(forwards(&format!("{}, {write}", pairs.join(","))), 0);
}

const EDITS: &str = r#"{ at = "0s", action = "set-timeout", node = "n3", timer = "silence", after = "20ms" },
    { at = "0.6s", action = "delay-message", from = "leader", to = "n1", kind = "Append", every = true, delay_ms = 30 },
    { at = "0.7s", action = "drop-message", from = "c1", to = "n1", kind = "request", nth = 2 },
    { at = "0.8s", action = "duplicate-message", from = "n1", to = "c1", kind = "response", nth = 13 },
    { at = "0.9s", action = "delay-message", from = "n3", to = "n1", kind = "Append", every = true, delay_ms = 0 }"#;

#[test]
fn edits_are_described_and_survive_a_file() {
    let scenario = text::parse(&file(EDITS)).expect("valid");
    let session = played(scenario.clone());
    assert_eq!(
        (0..5).map(|step| session.describe_step(step)).collect::<Vec<_>>(),
        [
            "set the next silence timer of n3 to 20.0 ms",
            "delayed every Append from leader n3 to n1 by 30.0 ms",
            "dropped the 2nd request from c1 to n1",
            "duplicated the 13th response from n1 to c1",
            "let every Append from n3 to n1 arrive normally again",
        ]
    );
    assert_eq!(text::parse(&text::write(&scenario)), Ok(scenario));
}

#[test]
fn a_changed_script_replays_only_from_the_changed_step() {
    let scenario = playable(1, "raft");
    let mut session = played(scenario.clone());
    let mut other = scenario.clone();
    other.script[4].at = Time(1_100_000_000);
    session.edit().replace(other.clone()).expect("valid");
    assert!(session.now() > Time::ZERO, "it didn't start over");
    session.resume(u64::MAX);
    assert_eq!(session.hash(), played(other).hash());
    assert!(session.edit().undo());
    session.resume(u64::MAX);
    assert_eq!(session.hash(), played(scenario).hash());
}

#[test]
fn another_protocol_keeps_the_edits_whose_kinds_it_has() {
    let (other, dropped) = text::parse(&file(EDITS)).expect("valid").with_protocol("quorum");
    assert_eq!((other.script.len(), dropped.len()), (3, 2));
    assert!(Session::new(other).is_ok());
}

#[test]
fn a_wrong_edit_says_what_was_expected() {
    let cases = [
        (
            r#""drop-message", from = "n1", to = "n2", kind = "Apend""#,
            "kind: expected a kind of message from n1 to n2 (",
        ),
        (
            r#""drop-message", from = "c1", to = "n2", kind = "Append""#,
            "from c1 to n2 (request), but found \"Append\"",
        ),
        (
            r#""drop-message", from = "c1", to = "c2", kind = "request""#,
            "to: clients don't send messages to each other",
        ),
        (
            r#""drop-message", from = "c1", kind = "request""#,
            "to: missing; expected the name of a node or client",
        ),
        (
            r#""drop-message""#,
            "message: missing; expected the number of a message (0 or more), or instead the fields",
        ),
        (r#""drop-message", message = 3, kind = "Append""#, "kind: unknown field"),
        (r#""drop-message", from = "c1", to = "n1", kind = "request", nth = 0"#, "nth: expected which one"),
        (r#""drop-message", from = "c1", to = "n1", kind = "request", nth = 2, every = true"#, "(not both)"),
        (r#""delay-message", from = "c1", to = "n1", kind = "request""#, "delay_ms: missing"),
        (r#""delay-message", from = "c1", to = "n1", kind = "request", delay = "2h""#, "delay"),
        (
            r#""set-timeout", node = "n1", timer = "Tick", after_ms = 5"#,
            "timer: expected the name of a timer (Silence, Election",
        ),
        (
            r#""set-timeout", node = "n1", timer = "Silence", every = true, after_ms = 0"#,
            "after_ms: expected from 1 to",
        ),
    ];
    for (step, expected) in cases {
        let problems = text::parse(&file(&format!("{{ at_ms = 1, action = {step} }}"))).expect_err(step);
        assert!(problems[0].to_string().contains(expected), "{step}: {}", problems[0]);
    }
}
