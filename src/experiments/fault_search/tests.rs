//! Hunts from end to end.

use netsplit_scenario::format::text;

use super::*;

const ASYNCHRONOUS: &str = r#"
    protocol = { name = "primary-backup", acks = 0 }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }, { name = "n3", x_km = 1000, y_km = 1500 }]
    clients = [{ name = "c1", home = "n1" }]
"#;

fn hunt(scenario: &str, promise: &str, quarry: Quarry) -> Result<Hunt, String> {
    Hunt::new(
        text::parse(scenario).expect("a scenario"),
        Quarry { promises: vec![promise.to_owned()], ..quarry },
    )
}

fn answer(hunt: &Hunt) -> Answer {
    let mut tally = Tally::default();
    while tally.catch().is_none() && tally.counted() < hunt.runs() {
        tally.add(tally.counted(), hunt.run(tally.counted()));
    }
    hunt.answer(&tally)
}

fn is_broken(scenario: Scenario, until: Time, promise: &str) -> bool {
    let mut session = Session::new(scenario).expect("it is valid");
    session.advance(until, u64::MAX);
    session
        .check_results()
        .iter()
        .any(|(name, verdict)| *name == promise && matches!(verdict, Verdict::Broken(_)))
}

#[test]
fn a_catch_is_a_link_to_a_run_from_which_no_step_can_be_taken() {
    for (promise, seed) in
        [("no-lost-writes", 1), ("no-lost-writes", 2), ("no-lost-writes", 3), ("linearizable", 1)]
    {
        let found =
            answer(&hunt(ASYNCHRONOUS, promise, Quarry { seed, ..Quarry::default() }).expect("a hunt"))
                .found
                .expect("a catch");
        let (mut session, until, hash) = Session::open(&found.link).expect("it opens");
        session.advance(until, u64::MAX);
        assert_eq!(Some(session.hash()), hash);
        let scenario = session.scenario();
        assert!(scenario.script.len() == found.steps.len() && found.steps.len() <= 2, "{found:?}");
        assert!(is_broken(scenario.clone(), until, promise));
        for (place, step) in scenario.script.iter().enumerate() {
            assert!(step.at.0.is_multiple_of(1_000_000), "{found:?}");
            let mut without = scenario.clone();
            without.script.remove(place);
            assert!(!is_broken(without, until + Span::from_s(3), promise), "{found:?}");
        }
    }
}

#[test]
fn the_first_catch_by_number_counts_whichever_ends_first() {
    let mut tally = Tally::default();
    for (number, outcome) in [
        (5, Outcome::Broke),
        (1, Outcome::Undecided),
        (3, Outcome::Broke),
        (0, Outcome::Held),
        (4, Outcome::Held),
    ] {
        tally.add(number, outcome);
        assert_eq!(tally.catch(), None);
    }
    tally.add(2, Outcome::Held);
    assert_eq!((tally.catch(), tally.held, tally.undecided), (Some(3), 2, 1));
}

#[test]
fn what_holds_is_told_with_its_bound_and_with_what_was_not_tried() {
    let quarry = Quarry { means: vec!["cut".to_owned(), "crash".to_owned()], runs: 90, ..Quarry::default() };
    let answer = answer(
        &hunt(&ASYNCHRONOUS.replace("acks = 0", "acks = 2"), "no-lost-writes", quarry).expect("a hunt"),
    );
    let details = answer.details.join(" ");
    assert!(answer.found.is_none() && answer.runs > 60, "{answer:?}");
    assert!(details.contains(&format!("fewer than 1 in {} runs", answer.runs / 3)), "{details}");
    let [cut, crash, one_way] =
        [Fault::Cut, Fault::Crash, Fault::OneWayCut].map(|one| Means::Fault(one).words());
    assert!(details.contains(&format!("Tried: {cut}, {crash}. Not tried: {one_way},")), "{details}");
}

#[test]
fn copies_that_stay_apart_are_found_at_rest() {
    let scenario = ASYNCHRONOUS.replace(r#""primary-backup", acks = 0"#, r#""quorum", r = 1, w = 1"#);
    let found =
        answer(&hunt(&scenario, "converges", Quarry::default()).expect("a hunt")).found.expect("a catch");
    let (session, until, _) = Session::open(&found.link).expect("it opens");
    assert!(is_broken(session.scenario().clone(), until, "converges") && found.steps.len() <= 2, "{found:?}");
}

#[test]
fn the_faults_of_the_scenario_are_left_out_and_its_settings_stay() {
    let script = r#"script = [{ at = "1s", action = "wipe", node = "n1" }, { at = "2s", action = "configure", parameters = { acks = 2 } }]"#;
    let hunt = hunt(&format!("{ASYNCHRONOUS}{script}"), "no-lost-writes", Quarry::default()).expect("a hunt");
    assert_eq!(hunt.start, text::parse(&ASYNCHRONOUS.replace("acks = 0", "acks = 2")).expect("a scenario"));
}

#[test]
fn what_can_not_be_hunted_is_refused_with_a_reason() {
    let why = |scenario: &str, promise, quarry| hunt(scenario, promise, quarry).err().expect("it is refused");
    assert!(why(ASYNCHRONOUS, "fast", Quarry::default()).contains("expected one of linearizable"));
    assert!(why(ASYNCHRONOUS, "converges", Quarry { runs: 0, ..Quarry::default() }).contains("found 0"));
    assert!(
        why(ASYNCHRONOUS, "converges", Quarry { means: vec!["fire".to_owned()], ..Quarry::default() })
            .contains("“fire”")
    );
    let silent = ASYNCHRONOUS.replace(r#"home = "n1""#, r#"pace = { kind = "silent" }"#);
    assert_eq!(why(&silent, "converges", Quarry::default()), texts::NO_REQUESTS);
}
