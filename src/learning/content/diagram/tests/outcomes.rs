//! Checks the numbers and boundaries that the scenes teach, beyond the claims in their own files.

use netsplit_diagram::Canvas;
use netsplit_diagram::edit::Choice;
use netsplit_scenario::Session;
use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::model::ParameterValue;
use netsplit_sim::time::{Span, Time};

use super::{at_beat, scenes};
use crate::{Performer, Press};

/// A scene, the number of a beat, the reader's moves in it, and what then holds.
pub(super) type Outcome = (&'static str, usize, &'static [Press], &'static str);

/// Moves a handle, counted from 1, to a time in milliseconds.
pub(super) const fn to(handle: usize, ms: u64) -> Press {
    Press::Move(handle - 1, Time(Span::from_ms(ms).0))
}

pub(super) const TWIST: Press = Press::Try(1);
pub(super) const DROP: Press = Press::Edit(0, Choice::Drop as usize);
pub(super) const DUPLICATE: Press = Press::Edit(0, Choice::Duplicate as usize);

const CHAPTER_3: &[Outcome] = &[
    ("happened-before", 5, &[to(1, 91)], "before.b.g"),
    ("happened-before", 5, &[to(1, 93)], "not before.b.g and not before.g.b"),
    ("clock-skew", 3, &[to(1, 30 + 199)], "holds.London.k1 = 2 and holds.Cairo.k1 = 2"),
    ("clock-skew", 3, &[to(1, 30 + 201)], "holds.London.k1 = 1 and holds.Cairo.k1 = 1 and acknowledged.Bo"),
    ("clock-skew", 4, &[TWIST], "holds.London.k1 = 2 and not broken.linearizable"),
    ("monotonic-clocks", 4, &[], "noted.Cairo.suspects-a-node = 0"),
    ("monotonic-clocks", 4, &[TWIST], "showed_ms.Cairo.suspects = 250"),
    ("lamport-clocks", 4, &[], "lamport.b < lamport.g and not before.b.g and inversions = 0"),
    ("lamport-clocks", 4, &[to(1, 60), to(2, 190)], "inversions = 0 and not broken.clock-condition"),
    ("vector-clocks", 5, &[to(1, 60)], "before.b.g and not broken.clock-condition"),
    ("vector-clocks", 6, &[], "before.b.g + before.g.b = 0 and lamport.b < lamport.g"),
    ("vector-clocks", 6, &[to(1, 62)], "before.b.g and lamport.b < lamport.g"),
    ("failure-detectors", 4, &[to(1, 3250)], "noted.Cairo.suspects-a-node = 1"),
    ("failure-detectors", 4, &[to(1, 3550)], "noted.Cairo.suspects-a-node = 2"),
    ("total-order", 3, &[], "95 < client.Chie.max_ms < 97 and 35 < client.Bo.max_ms < 36"),
    ("total-order", 4, &[TWIST], "client.Chie.max_ms < 1 and broken.delivery-order"),
];

/// Ada's round trip to London adds 10 ms to the times of the shops.
const CHAPTER_4: &[Outcome] = &[
    ("synchronous-replication", 4, &[], "105 < client.Ada.max_ms < 107"),
    ("synchronous-replication", 4, &[to(1, 1062)], "unsure.Ada"),
    ("synchronous-replication", 4, &[to(1, 1064)], "acknowledged.Ada"),
    ("synchronous-replication", 5, &[TWIST], "45 < client.Ada.max_ms < 47"),
    ("asynchronous-replication", 4, &[], "told.Bo = 1"),
    ("asynchronous-replication", 4, &[DROP], "told.Bo = 0 and acknowledged.Ada and broken.linearizable"),
    ("asynchronous-replication", 5, &[TWIST], "acknowledged.Ada = 0"),
    (
        "message-cost",
        4,
        &[Press::Other, Press::Other],
        "chart.x = 5 and chart.1 = 4 and chart.2 = 8 and chart.3 = 8 and chart.4 = 16",
    ),
    ("retries", 4, &[], "holds.Cairo.k1 = 40"),
    ("retries", 4, &[TWIST], "holds.Cairo.k1 = 80"),
    ("split-brain", 4, &[], "thrown_away_writes = 1"),
    ("split-brain", 4, &[TWIST], "thrown_away_writes = 0 and acknowledged.Bo"),
    ("two-phase-commit", 4, &[to(1, 30)], "locks.Theatre + locks.Railway = 0"),
    ("two-phase-commit", 4, &[to(1, 31)], "locks.Theatre + locks.Railway = 2"),
    ("two-phase-commit", 4, &[to(1, 125)], "locks.Theatre + locks.Railway = 2"),
    ("two-phase-commit", 4, &[to(1, 127)], "showed.Theatre.committed and showed.Railway.committed"),
    ("two-phase-commit", 6, &[TWIST], "showed.Theatre.committed and showed.Railway.aborted"),
    ("raft-log", 5, &[], "45 < client.Ada.max_ms < 47"),
    ("raft-log", 7, &[], "105 < client.Ada.max_ms < 107"),
    ("raft-log", 7, &[to(1, 1100)], "unsure.Ada and holds.London.k1 = 0"),
    ("raft-terms", 4, &[], "leads.London and leads.Cairo"),
    ("raft-terms", 5, &[], "noted.London.cut-off-a-conflict and not broken.no-lost-writes"),
    ("leases", 1, &[], "unsure.Ada and acknowledged.Bo"),
    ("leases", 3, &[], "told.Ada = 0 and acknowledged.Bo"),
    (
        "raft-election",
        9,
        &[],
        "noted.Cairo.refused-an-older-log and leads.Cairo and not broken.no-lost-writes",
    ),
    ("raft-election", 9, &[TWIST], "leads.Tokyo and holds.Cairo.k1 = 0"),
    ("paxos-phases", 6, &[], "messages = 16 and noted.Bo.learned"),
    ("paxos", 6, &[TWIST], "broken.agreement"),
];

const BEYOND_THE_BOOK: &[Outcome] = &[
    ("tombstones", 5, &[], "told.Ada = 0"),
    ("tombstones", 6, &[], "told.Ada = 1"),
    ("chain-replication", 5, &[], "not broken.linearizable"),
    ("chain-replication", 6, &[to(1, 80)], "broken.linearizable"),
    ("figure-8", 7, &[], "leads.S5 and told.Chie.1 < 2"),
    ("figure-8", 7, &[TWIST], "leads.S5 and told.Chie.1 = 2"),
    ("fencing-tokens", 8, &[], "broken.fencing and holds.Storage.k1 = 1"),
    ("fencing-tokens", 8, &[TWIST], "not broken.fencing and holds.Storage.k1 = 2"),
];

pub(super) fn check(outcomes: &[Outcome]) {
    let scenes = scenes();
    let fails = |(id, beat, presses, text): &&Outcome| {
        let mut scene = scenes.iter().find(|scene| scene.slug == *id).expect(id).clone();
        let condition = Condition::parse(text).expect(text);
        condition.measures(&mut |measure| scene.measures.push(measure.clone()));
        let mut player = at_beat(scene, *beat);
        !(presses.iter().all(|press| player.edit(*press)) && player.dialogue().holds(&condition))
    };
    let failed: Vec<_> = outcomes.iter().filter(fails).map(|outcome| format!("{outcome:?}")).collect();
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

#[test]
#[ignore = "slow"]
fn the_scenes_have_the_outcomes_that_they_teach() {
    check(CHAPTER_3);
    check(CHAPTER_4);
    check(BEYOND_THE_BOOK);
}

#[test]
fn scenes_with_transfers_maxima_or_non_replicas_report_no_false_violation() {
    let scenes = scenes();
    for id in ["snapshots", "break-snapshot", "operation-order", "break-hint", "staleness", "fencing-tokens"]
    {
        let scene = scenes.iter().find(|scene| scene.slug == id).expect(id).clone();
        // The other beats of `operation-order` append in different orders, so their replicas do differ.
        let beat = if id == "operation-order" { scene.beats.len() } else { 1 };
        let mut scenario = at_beat(scene, beat).scenario().clone();
        if id == "operation-order" {
            scenario.protocol.parameters.insert("apply".to_owned(), ParameterValue::Choice("max".to_owned()));
        }
        let mut session = Session::new(scenario).expect(id);
        session.seek(Time::ZERO + Span::from_s(30), u64::MAX);
        for (name, verdict) in session.check_results() {
            if ["no-lost-writes", "converges"].contains(name) {
                assert_eq!(verdict.name(), "holds", "{id}, {name}: {}", verdict.sentence());
            }
        }
    }
}

#[test]
fn paxos_chooses_exactly_one_value_wherever_the_second_proposer_starts() {
    let mut scene = scenes().into_iter().find(|scene| scene.slug == "paxos").expect("it exists");
    let condition = Condition::parse("noted.Bo.learned and not broken.agreement").expect("valid");
    condition.measures(&mut |measure| scene.measures.push(measure.clone()));
    let mut player = at_beat(scene, 4);
    for ms in 25..=140 {
        assert!(player.edit(to(1, ms)) && player.dialogue().holds(&condition), "at {ms} ms");
    }
}

#[test]
fn the_diagram_shows_a_counter_going_up_two_vectors_entry_by_entry_and_a_local_clock() {
    let labels = |id: &str, beat, presses: &[Press]| {
        let mut player = at_beat(scenes().into_iter().find(|scene| scene.slug == id).expect(id), beat);
        presses.iter().for_each(|press| _ = player.press(*press));
        player.settle();
        let labels = player.sheet().draw(Canvas::SLIDE).labels;
        labels.into_iter().map(|(text, _)| text).collect::<Vec<_>>().join("|")
    };
    assert!(labels("lamport-clocks", 1, &[]).contains("2|counter|2|counter|1|counter"));
    let later = labels("lamport-clocks", 2, &[]);
    assert!(later.contains("5|counter|4|counter|4|counter") && later.contains("max(2, 4) + 1 = 5"));
    assert!(
        labels("vector-clocks", 4, &[]).contains("2|0|>|Ada’s entry|0|2|<|Bo’s entry|0|2|<|Chie’s entry")
    );
    let flawed = labels("monotonic-clocks", 4, &[TWIST]);
    assert!(flawed.contains("|200|1 h + 300|") && flawed.contains("Deliberate flaw"));
    assert!(!labels("monotonic-clocks", 4, &[]).contains("Deliberate flaw"));
}
