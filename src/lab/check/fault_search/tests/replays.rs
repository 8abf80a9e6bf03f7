//! From a search to its explanation: the replay, the faults on the map, and “Why?”.

use std::collections::BTreeSet;

use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{Lock, Step, StepAction};
use netsplit_scenario::{Scenario, link};
use netsplit_sim::frame::Status;
use netsplit_sim::setup::Mix;
use netsplit_sim::sites::SiteAction;
use netsplit_test_seeds::scaled;

use super::*;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::Look;
use crate::explain::stepper::tests::explanation;
use crate::map::picture::{Cut, FaultKind, MapPicture};
use crate::state::page::emphasis::plain;
use crate::state::run::causes::Subject;

const FRAME_MS: u32 = 100;

/// The name of a step's fault, the words that its bar must have, and whether the map shows it. `None` for a repair or a command.
fn expected(step: &Step, map: &MapPicture) -> Option<(&'static str, &'static [&'static str], bool)> {
    let has_tag = |kind| map.faults.iter().any(|tag| tag.kind == kind && tag.area.inside(map.size));
    let has_node = |status| map.nodes.iter().any(|node| node.status == status);
    let is_cut = map.links.iter().any(|link| link.cut != Cut::No || link.is_partly_cut);
    let action = match &step.action {
        StepAction::Do(action) => action,
        StepAction::SetNetwork { quality } | StepAction::SetLink { quality, .. } => {
            let is_worse =
                [quality.loss, quality.duplicate, quality.reorder].iter().any(|one| *one > Some(0.0));
            return is_worse
                .then(|| ("network", &["loss", "duplicated", "reordered"][..], has_tag(FaultKind::Network)));
        }
        _ => return None,
    };
    Some(match action {
        Action::Cut(..)
        | Action::CutOneWay(..)
        | Action::Isolate(_)
        | Action::Site(_, SiteAction::CutOff) => ("cut", &["Cut", "cut off", "Isolated"], is_cut),
        Action::Partition(groups) if groups.len() > 1 => {
            ("cut", &["partition", "Partitioned", "Cut", "cut off", "split"], is_cut)
        }
        Action::Crash(_) | Action::Site(_, SiteAction::Lose) => {
            ("crash", &["crashed", "Crashed"], has_node(Status::Down))
        }
        Action::CrashUnsynced(_) => ("crash", &["unflushed"], has_tag(FaultKind::Disk)),
        Action::Wipe(_) => ("wipe", &["lost its disk"], has_tag(FaultKind::Disk)),
        Action::Pause(_) => ("pause", &["paused"], has_node(Status::Paused)),
        Action::Slow(_, 2..) => ("slow", &["Slowed"], has_tag(FaultKind::Slow)),
        Action::SetClock(_, 0, 0) => return None,
        Action::SetClock(..) => ("clock", &["clock"], has_tag(FaultKind::Clock)),
        Action::Lie(_, Some(_)) => ("byzantine", &["Byzantine"], has_tag(FaultKind::Byzantine)),
        Action::DropMessage(_) | Action::DuplicateMessage(_) | Action::HoldMessage(_) => {
            ("message", &[" from "], has_tag(FaultKind::Network))
        }
        _ => return None,
    })
}

/// Replays a failure to its end, and checks everything that holds for any failure. Also returns the names of its faults.
fn replayed(lab: &mut Lab, found: &Counterexample) -> (Finding, BTreeSet<&'static str>) {
    let shared = link::decode(&found.link).expect("the link is valid");
    let (script, about) = (&shared.scenario.script, format!("{:?}, {found:?}", shared.scenario.protocol));
    lab.apply(Lab::replay_failure);
    crate::shell::tests::settle(lab);
    assert!(lab.clock().playing, "{about}");

    let (mut real_ms, mut drawn, mut shown) = (0, BTreeSet::new(), Vec::new());
    while lab.clock().playing {
        let (map, now) = (lab.picture(Side::A), lab.run(Side::A).session.now());
        let is_drawn =
            |step: &Step| step.at <= now && expected(step, &map).is_some_and(|(.., is_drawn)| is_drawn);
        drawn.extend((0..script.len()).filter(|index| is_drawn(&script[*index])));
        shown.extend(lab.steps().map(|(finding, index)| finding.steps[index].at));
        lab.tick(FRAME_MS.into(), &mut || true);
        real_ms += FRAME_MS;
        assert!(real_ms < 60_000, "the replay doesn't end: {about}");
    }
    lab.tick(FRAME_MS.into(), &mut || true);
    assert!(real_ms >= 2_000 && !lab.clock().playing, "{real_ms} ms: {about}");
    assert!(matches!(lab.subject(), Some(Subject::Violation(name)) if name == found.promise), "{about}");

    let why = explanation(lab).unwrap_or_else(|| panic!("no explanation: {about}"));
    lab.apply(|lab| lab.workspace.close_explanation());
    crate::shell::tests::settle(lab);
    assert_eq!(Some(lab.run(Side::A).session.hash()), shared.hash, "{about}");
    if std::env::var("DUMP").is_ok() {
        println!(
            "== {} {:?} {real_ms}ms {:?}\n  {}",
            shared.scenario.protocol.name,
            found.promise,
            found.steps,
            plain(&why.title)
        );
        why.bars.iter().for_each(|bar| println!("    {}", plain(&bar.step.text)));
        println!("  {} | {}", plain(&why.says), why.terms);
    }
    let about = format!("{about}\n{why:?}");
    assert!(
        why.title.contains("is violated") && !why.says.is_empty() && !why.terms.contains("bug"),
        "{about}"
    );
    assert_eq!(why.says.contains("No fault is needed"), found.steps.is_empty(), "{about}");
    for fault in why.bars.iter().filter(|bar| bar.look == Look::Fault) {
        assert!(
            script.iter().any(|step| step.at == fault.from),
            "it blames a fault that isn't there: {about}"
        );
    }
    let (map, mut kinds) = (lab.picture(Side::A), BTreeSet::new());
    for (index, step) in script.iter().enumerate() {
        let mut bars = why.bars.iter().filter(|bar| bar.look == Look::Fault && bar.from == step.at);
        if let Some((kind, words, is_drawn)) = expected(step, &map) {
            assert!(
                bars.any(|bar| words.iter().any(|word| bar.step.text.contains(word))),
                "{step:?} has no bar: {about}"
            );
            // The replay ends at the last step, so a fault at that very moment isn't seen while it plays.
            assert!(step.at == shared.until || shown.contains(&step.at), "{step:?} has no step: {about}");
            // A node that restarts at the instant of its crash is never seen down.
            let is_brief = script.get(index + 1).is_some_and(|next| next.at == step.at);
            assert!(is_brief || is_drawn || drawn.contains(&index), "the map doesn't show {step:?}: {about}");
            kinds.insert(kind);
        } else if matches!(step.action, StepAction::Command { .. }) {
            assert!(bars.next().is_some(), "{about}");
            kinds.insert("command");
        }
    }
    (why, kinds)
}

/// The modes and sets of faults that are always searched. Together they show eight kinds of fault, and violate every guarantee.
const ALWAYS_SEARCHED: [(&str, &str); 9] = [
    ("asynchronous", "all"),
    ("failover", "partitions"),
    ("failover", "slow"),
    ("failover", "byzantine"),
    ("read-replicas", "messages"),
    ("local-quorum", "clocks"),
    ("causal-broadcast", "crashes"),
    ("some-backups", "wipes"),
    ("synchronous", "wipes"),
];

#[test]
#[ignore = "slow"]
fn every_kind_of_fault_is_replayed_drawn_and_named_under_every_mode() {
    let (mut kinds, mut guarantees) = (BTreeSet::new(), BTreeSet::new());
    let cluster = templates::round_robin("single", templates::THREE_CONTINENTS, 3);
    for (row, mode) in MODES.iter().enumerate() {
        for (column, (faults, _)) in
            fault_sets().filter(|(id, _)| !["faults", "contract"].contains(id)).enumerate()
        {
            // Each combination is a random search, so fewer seeds mean fewer combinations.
            if (2 * row + column) % (100 / scaled(100_usize)) != 0
                && !ALWAYS_SEARCHED.contains(&(mode.id, faults))
            {
                continue;
            }
            // Each set of faults meets every guarantee, under different modes.
            let guarantee = netsplit_checkers::LIVE[(row + column) % 5].name;
            let mut lab = lab("every-copy");
            assert!(lab.load(mode.over(&cluster).0));
            if let Some(found) = find(&mut lab, guarantee, faults, 4) {
                kinds.extend(replayed(&mut lab, &found).1);
                guarantees.insert(guarantee);
            }
        }
    }
    assert!(guarantees.len() >= 5, "{guarantees:?}");
    assert!(kinds.len() >= 8, "{kinds:?}");
}

#[test]
#[ignore = "slow"]
fn the_examples_failures_name_their_causes() {
    let cases = [
        ("quorum-of-three", "no-lost-writes", "all", "so last-write-wins kept"),
        ("cassandra", "no-lost-writes", "clocks", "so last-write-wins kept"),
        ("quorum-of-three", "converges", "partitions", "nothing brings the two replicas back in sync"),
        ("answer-first", "linearizable", "all", "served the read"),
        ("answer-first", "converges", "all", "nothing brings the two replicas back in sync"),
        ("two-primaries", "linearizable", "partitions", "kept serving reads"),
        ("two-primaries", "no-lost-writes", "crashes", "primary"),
        ("two-shoppers", "linearizable", "all", "kept both as siblings"),
        ("first-one-fails", "linearizable", "all", "primary"),
        ("three-cities", "linearizable", "wipes", "disk was wiped"),
        ("three-cities", "linearizable", "byzantine", "Byzantine"),
        ("mysql", "linearizable", "all", "n2 missed the write while it was cut off from n1"),
        ("redis", "linearizable", "all", "The old primary, n1, kept serving reads"),
        ("postgresql", "linearizable", "all", "db2 missed the write while it was cut off from db1"),
        ("across-an-ocean", "linearizable", "all", "The old primary, n1, committed"),
        ("retry-storm", "no-lost-writes", "all", "n2 was down, so n2 didn’t have the write"),
        ("three-shards", "no-lost-writes", "wipes", "disk was wiped"),
    ];
    for (example, guarantee, faults, cause) in cases {
        let mut lab = lab(example);
        let found = find(&mut lab, guarantee, faults, 15).unwrap_or_else(|| panic!("{example} survives"));
        let (why, _) = replayed(&mut lab, &found);
        assert!(why.says.contains(cause), "{example}: {why:?}");
    }
}

#[test]
fn a_fractured_read_shows_both_writes_and_both_reads() {
    let mut lab = lab("three-shards");
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    for client in &mut scenario.clients {
        client.mix = Mix { read: 0, write: 0, pair: 1, query_all: 1, ..client.mix };
    }
    assert!(lab.load(scenario));
    let found = find(&mut lab, "read-atomic", "all", 15).expect("shards don't commit together");
    let (why, _) = replayed(&mut lab, &found);
    let count = |look| why.bars.iter().filter(|bar| bar.look == look).count();
    assert_eq!([Look::Plain, Look::Stale].map(count), [3, 1], "{why:?}");
}

#[test]
fn a_skewed_clock_is_the_first_bar_and_the_later_write_is_discarded() {
    let mut lab = lab("quorum-of-three");
    let found = find(&mut lab, "linearizable", "all", 20).expect("a skewed clock reorders writes");
    let (why, _) = replayed(&mut lab, &found);
    let looks: Vec<Look> = why.bars.iter().map(|bar| bar.look).collect();
    assert_eq!(looks, [Look::Fault, Look::Plain, Look::Lost, Look::Stale], "{why:?}");
    let tag = lab.picture(Side::A).faults.pop().expect("the clock is on the map");
    let text = &why.bars[0].step.text;
    assert!(text.contains(&tag.on) && text.ends_with(tag.text.trim_start_matches("clock")), "{text}");
    assert!(found.steps[0].1.ends_with(tag.text.trim_start_matches("clock")), "{found:?}");

    // The Consistency meter counts the same read as stale, and leads to the same explanation.
    let mut points = lab.run_mut(Side::A).session.metrics().points().iter();
    let read = points.rfind(|read| read.versions_behind > Some(0)).expect("a stale read").op;
    let of_meter = lab
        .explain
        .why
        .explain(&mut lab.workspace.runs[Side::A], Side::A, Subject::StaleRead(read))
        .expect("an explanation");
    assert_eq!(of_meter.bars.iter().map(|bar| bar.look).collect::<Vec<_>>(), looks);
}

#[test]
fn with_reduced_motion_it_goes_straight_to_the_explanation() {
    let mut lab = lab("quorum-of-three");
    lab.workspace.page.reduced_motion = true;
    find(&mut lab, "linearizable", "clocks", 20).expect("a skewed clock reorders writes");
    lab.apply(Lab::replay_failure);
    assert!(explanation(&mut lab).is_some() && !lab.clock().playing);
}

#[test]
fn a_locked_run_or_a_comparison_is_not_edited() {
    let ways: [fn(&mut Lab); 2] = [Lab::start_comparison, |lab| {
        let scenario = lab.run(Side::A).session.scenario().clone();
        assert!(lab.load(Scenario { locked: [Lock::Protocol].into_iter().collect(), ..scenario }));
    }];
    for prepare in ways {
        let mut lab = lab("quorum-of-three");
        prepare(&mut lab);
        let found = find(&mut lab, "linearizable", "clocks", 20).expect("a skewed clock reorders writes");
        replayed(&mut lab, &found);
        assert!(
            !lab.run(Side::A).session.changes().can_undo()
                && !lab.check.fault_search.can_return_to_own_run(&lab.workspace)
        );
    }
}
