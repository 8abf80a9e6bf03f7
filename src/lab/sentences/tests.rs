//! The sentences, checked against the run.

use std::collections::BTreeMap;

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::Fault;
use netsplit_sim::setup::Position;

use super::*;
use crate::compare::To;
use crate::tests::faulty::faulty;
use crate::tests::{lab, play_to, settle};

fn texts(lab: &mut Lab) -> Vec<String> {
    lab.sentences().into_iter().map(|sentence| sentence.text).collect()
}

fn play(lab: &mut Lab, to_ms: u64) {
    lab.does(To::Page, &|lab| lab.scrub_anywhere(Time(to_ms * 1_000_000)));
    settle(lab);
}

#[test]
fn a_run_is_told_in_three_sentences_once_there_is_something_to_tell() {
    let mut lab = lab();
    assert_eq!(texts(&mut lab), ["No answers yet: press play."]);
    play(&mut lab, 500);
    let told = texts(&mut lab);
    assert_eq!(told.len(), 3, "{told:?}");
    assert!(told[0].starts_with("Answered so far: "), "{told:?}");
    assert!(told[1].starts_with("A write takes about "), "{told:?}");
    assert!(told[2].starts_with("Every answer was right"), "{told:?}");
    // The sentences tell what a person's change did to the clients.
    let far = Position { x_km: 9_000, y_km: 0 };
    lab.does(To::Page, &|lab| {
        lab.act(Action::Move(Endpoint::from(NodeId(2)), far));
    });
    play(&mut lab, 1_500);
    let told = texts(&mut lab);
    assert!(told[1].starts_with("Since n3 was moved, a write takes about "), "{told:?}");
    assert!(told[1].contains("; before, it was "), "{told:?}");
    // A write that was on its way says nothing about the cut.
    lab.does(To::Page, &|lab| {
        lab.act(Action::Cut(Endpoint::from(NodeId(0)), Endpoint::from(NodeId(2))));
    });
    // They are mentioned while they wait.
    let cut = lab.run.session.now().0 / 1_000_000;
    play(&mut lab, cut + 150);
    let told = texts(&mut lab);
    assert_eq!(
        told[..2],
        ["Still waiting for an answer: 2 requests.", "Since the cut, no new write has been answered."]
    );
    play(&mut lab, 6_000);
    // A later change is not blamed for what had already stopped.
    lab.does(To::Page, &|lab| {
        lab.act(Action::Move(Endpoint::from(NodeId(2)), Position { x_km: 8_000, y_km: 0 }));
    });
    play(&mut lab, 9_000);
    let told = lab.sentences();
    assert_eq!(told[1].text, "Since the cut, no new write has been answered.");
    assert!(told[1].bad && told[2].text.starts_with("Every answer that came was right"), "{told:?}");
}

#[test]
fn who_gets_no_answer_any_more_makes_nothing_quicker() {
    let mut lab = lab();
    // Answer first, copy later: only clients that reach their node through n2 are cut off.
    lab.choose_example(1);
    play(&mut lab, 1_000);
    lab.does(To::Page, &|lab| {
        lab.act(Action::Cut(Endpoint::from(NodeId(0)), Endpoint::from(NodeId(1))));
    });
    play(&mut lab, 4_000);
    assert_eq!(texts(&mut lab)[1], "Since the cut, no new write from c2 has been answered.");
}

#[test]
fn what_went_wrong_is_said_as_it_happened() {
    let mut lab = lab();
    lab.choose_example(1);
    play(&mut lab, 3_000);
    let right = lab.sentences().pop().expect("a sentence");
    assert!(right.bad && !right.text.is_empty(), "{right:?}");
}

const FAULTS: [Fault; 5] = [Fault::Cut, Fault::Crash, Fault::Pause, Fault::Slow, Fault::OneWayCut];

/// When the named change was last made, and whether something was repaired after it.
fn done(lab: &Lab, what: &str) -> (Time, bool) {
    let session = &lab.run.session;
    let idle: Vec<usize> = session.idle().collect();
    let (mut done, mut mended) = (None, false);
    for (index, step) in session.scenario().script.iter().enumerate() {
        let StepAction::Do(action) = &step.action else { continue };
        if step.at > session.now() || idle.contains(&index) {
            continue;
        }
        let node = |id: &NodeId, does: &str| format!("n{} {does}", id.0 + 1);
        let (name, mends) = match action {
            Action::Heal(..) => ("the repair".to_owned(), true),
            Action::Restart(id) => (node(id, "came back"), true),
            Action::Resume(id) => (node(id, "went on"), true),
            Action::Slow(id, 1) => (node(id, "got its speed back"), true),
            Action::Slow(id, _) => (node(id, "became slow"), false),
            Action::Crash(id) => (node(id, "crashed"), false),
            Action::Pause(id) => (node(id, "was paused"), false),
            _ => ("the cut".to_owned(), false),
        };
        if name == what {
            (done, mended) = (Some(step.at), false);
        } else {
            mended |= mends;
        }
    }
    (done.unwrap_or_else(|| panic!("nobody did this: {what}")), mended)
}

/// Checks the second sentence against the clients' requests. `before` has what was said about the time before each
/// change.
fn check(lab: &Lab, text: &str, before: &mut BTreeMap<(String, Time), String>) -> &'static str {
    let history = &lab.run.session.machine().history().operations;
    let reads = history.iter().all(|one| one.call.kind() == CallKind::Read);
    let asked = |since: Time| {
        let own = history.iter().filter(move |one| (one.call.kind() == CallKind::Read) == reads);
        own.filter(move |one| one.invoked >= since)
    };
    let good = |since: Time| asked(since).filter(|one| one.outcome.is_success());
    let took = |words: &str, since: Time, until: Time| {
        let ended = |one: &&Operation| one.returned.is_some_and(|at| at <= until);
        good(since)
            .filter(ended)
            .any(|one| units::span(one.returned.expect("it ended").since(one.invoked)) == words)
    };
    let now = lab.run.session.now();
    let mut remember = |what: &str, at: Time, was: &str| {
        assert!(took(was, Time::ZERO, at), "nothing took {was} before");
        let first = before.entry((what.to_owned(), at)).or_insert_with(|| was.to_owned());
        assert_eq!(first, was, "what was before a change stays as it was");
    };
    let text = match text.split_once(" took over. ") {
        Some((name, rest)) => {
            let mut nodes = lab.run.frame.nodes.iter();
            assert!(nodes.any(|node| lab.run.names.node(node.id) == name && node.replica.leads));
            rest
        }
        None => text,
    };
    if let Some((what, rest)) = text.strip_prefix("Before ").and_then(|rest| rest.split_once(", a ")) {
        let was = rest.split_once(" took about ").expect("it says how long").1;
        remember(what, done(lab, what).0, was.trim_end_matches('.'));
        return "before";
    }
    let Some((what, rest)) = text.strip_prefix("Since ").and_then(|rest| rest.split_once(", ")) else {
        assert!(text.starts_with("A ") && text.contains(" takes about "), "{text}");
        return "always";
    };
    let (at, mended) = done(lab, what);
    if let Some((whose, _)) =
        rest.strip_prefix("no new ").and_then(|rest| rest.split_once(" has been answered"))
    {
        let named = whose.split_once(" from ").into_iter().flat_map(|(_, names)| names.split(" or "));
        let clients: Vec<ClientId> = named.filter_map(|name| lab.run.names.find(name)?.client()).collect();
        let is_own = |one: &&Operation| clients.is_empty() || clients.contains(&one.client);
        assert_eq!(good(at).filter(is_own).count(), 0);
        assert!(asked(Time::ZERO).filter(is_own).any(|one| !one.outcome.is_success()), "somebody waits");
        assert!(!mended, "something was mended since, so this is over");
        return "none";
    }
    let rest = rest.split_once("takes about ").expect("it says how long").1.trim_end_matches('.');
    let (is, was) = rest.split_once("; before, it was ").map_or((rest, None), |(is, was)| (is, Some(was)));
    assert!(took(is, at, now), "nothing took {is} since");
    if let Some(was) = was {
        remember(what, at, was);
    }
    "takes"
}

#[test]
fn what_is_said_of_a_faulty_run_is_true_at_that_moment() {
    let mut kinds = BTreeMap::new();
    for (example, seed) in (0..6).flat_map(|example| (0..10).map(move |seed| (example, seed))) {
        let (mut lab, mut before) = (faulty(example, seed, &FAULTS), BTreeMap::new());
        for look in 1..200 {
            play_to(&mut lab, Time(look * 40_000_000));
            let Some(answered) = lab.answered() else { continue };
            let history = &lab.run.session.machine().history().operations;
            let ended = |good: bool| {
                history
                    .iter()
                    .filter(|one| one.returned.is_some() && one.outcome.is_success() == good)
                    .count()
            };
            let numbers: Vec<usize> = (answered.text.replace(',', "").split([' ', '.']))
                .filter_map(|word| word.parse().ok())
                .collect();
            match answered.text.split(' ').next() {
                Some("Answered") => {
                    assert_eq!((numbers.iter().sum::<usize>(), ended(false)), (ended(true), 0));
                }
                Some("Still") => {
                    assert!(numbers[0] > 0 && numbers[0] <= history.len() - ended(true) - ended(false));
                    assert_eq!(numbers.get(1).copied().unwrap_or(0), ended(false));
                }
                _ => assert_eq!(numbers, [ended(true), ended(false)], "{}", answered.text),
            }
            if let Some(took) = lab.took() {
                let told =
                    format!("example {example}, seed {seed}, {}: {}", lab.run.session.now().0, took.text);
                let kind = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
                    check(&lab, &took.text, &mut before)
                }));
                *kinds.entry(kind.unwrap_or_else(|_| panic!("{told}"))).or_insert(0) += 1;
            }
        }
    }
    assert!(kinds.len() == 4 && kinds.values().all(|count| *count > 20), "{kinds:?}");
}

#[test]
fn the_way_to_a_moment_leads_to_where_its_sentence_becomes_true() {
    let mut broken = BTreeMap::new();
    for (example, seed) in
        [1, 2, 3, 6].into_iter().flat_map(|example| (0..12).map(move |seed| (example, seed)))
    {
        let mut lab = faulty(example, seed, &[Fault::Cut, Fault::Wipe, Fault::UnsyncedCrash]);
        let mut lamps = |at: Time| {
            lab.run.session.seek(at, u64::MAX);
            crate::panels::lamps(&mut lab.run.session, None)
        };
        for lamp in lamps(Time(5_000_000_000)) {
            let Some(at) = lamp.at else { continue };
            let mut said =
                |at| lamps(at).into_iter().find(|there| there.name == lamp.name).map(|there| there.sentence);
            if lamp.name == "no-lost-writes" {
                // More may be lost later.
                assert!(said(at).is_some_and(|said| said.contains(" lost. ")), "{example}, {seed}");
                assert_eq!(said(Time(at.0 - 1)).as_deref(), Some(""), "{example}, {seed}");
            } else {
                assert_eq!(said(at).as_ref(), Some(&lamp.sentence), "{} of {example}, {seed}", lamp.name);
                assert_ne!(said(Time(at.0 - 1)), Some(lamp.sentence), "it is the first such moment");
            }
            *broken.entry(lamp.name).or_insert(0) += 1;
        }
    }
    assert!(broken.len() > 2 && broken.values().sum::<i32>() > 20, "{broken:?}");
}
