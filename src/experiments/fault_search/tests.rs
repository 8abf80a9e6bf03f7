//! End-to-end tests of the fault search.

use netsplit_scenario::format::text;

use super::*;

const ASYNCHRONOUS: &str = r#"
    protocol = { name = "primary-backup", acks = 0 }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }, { name = "n3", x_km = 1000, y_km = 1500 }]
    clients = [{ name = "c1", home = "n1" }]
"#;

fn searcher(scenario: &str, promise: &str, options: SearchOptions) -> Result<FaultSearcher, String> {
    FaultSearcher::new(
        text::parse(scenario).expect("a scenario"),
        SearchOptions { promises: vec![promise.to_owned()], ..options },
    )
}

fn answer(searcher: &FaultSearcher) -> SearchResult {
    let mut tally = Tally::default();
    while tally.first_violation().is_none() && tally.counted() < searcher.runs() {
        tally.add(tally.counted(), searcher.run(tally.counted()));
    }
    searcher.answer(&tally)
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
fn a_move_to_another_site_keeps_its_time_and_the_site_that_it_leaves() {
    let file = r#"
        protocol = { name = "quorum" }
        sites = [{ name = "a", latitude = 0, longitude = 0 }, { name = "b", latitude = 9, longitude = 9 }]
        nodes = [{ name = "n1", site = "a" }, { name = "n2", site = "b" }]
        clients = [{ name = "c1", site = "a" }]
        script = [{ at = "2s", action = "relocate", name = "n2", site = "a" }]
    "#;
    let scenario = text::parse(file).expect("a scenario");
    let searched = without_faults(scenario.clone());
    assert_eq!((searched.sites, searched.script), (scenario.sites, scenario.script));
}

#[test]
#[ignore = "slow"]
fn a_counterexample_replays_from_its_link_and_needs_every_step() {
    for (promise, seed) in
        [("no-lost-writes", 1), ("no-lost-writes", 2), ("no-lost-writes", 3), ("linearizable", 1)]
    {
        let found = answer(
            &searcher(ASYNCHRONOUS, promise, SearchOptions { seed, ..SearchOptions::default() })
                .expect("the search is valid"),
        )
        .found
        .expect("a violation");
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
fn the_lowest_numbered_violation_counts_whichever_finishes_first() {
    let mut tally = Tally::default();
    for (number, outcome) in [
        (5, Outcome::Broke),
        (1, Outcome::Undecided),
        (3, Outcome::Broke),
        (0, Outcome::Held),
        (4, Outcome::Held),
    ] {
        tally.add(number, outcome);
        assert_eq!(tally.first_violation(), None);
    }
    tally.add(2, Outcome::Held);
    assert_eq!((tally.first_violation(), tally.held, tally.undecided), (Some(3), 2, 1));
}

#[test]
fn a_search_without_a_violation_reports_its_bound_and_the_untried_faults() {
    let options = SearchOptions {
        means: vec!["cut".to_owned(), "crash".to_owned()],
        runs: 90,
        ..SearchOptions::default()
    };
    let answer = answer(
        &searcher(&ASYNCHRONOUS.replace("acks = 0", "acks = 2"), "no-lost-writes", options)
            .expect("the search is valid"),
    );
    let details = answer.details.join(" ");
    assert!(answer.found.is_none() && answer.runs > 60, "{answer:?}");
    assert!(details.contains(&format!("fewer than 1 in {} runs", answer.runs / 3)), "{details}");
    let [cut, crash, one_way] =
        [Fault::Cut, Fault::Crash, Fault::OneWayCut].map(|one| FaultType::Fault(one).words());
    assert!(details.contains(&format!("Tried: {cut}, {crash}. Not tried: {one_way},")), "{details}");
}

#[test]
fn diverged_replicas_are_found_once_the_clients_stop() {
    let scenario = ASYNCHRONOUS.replace(r#""primary-backup", acks = 0"#, r#""quorum", r = 1, w = 1"#);
    let found =
        answer(&searcher(&scenario, "converges", SearchOptions::default()).expect("the search is valid"))
            .found
            .expect("a violation");
    let (session, until, _) = Session::open(&found.link).expect("it opens");
    assert!(is_broken(session.scenario().clone(), until, "converges") && found.steps.len() <= 2, "{found:?}");
}

#[test]
fn the_faults_of_the_scenario_are_left_out_and_its_settings_stay() {
    let script = r#"script = [{ at = "1s", action = "wipe", node = "n1" }, { at = "2s", action = "configure", parameters = { acks = 2 } }]"#;
    let searcher = searcher(&format!("{ASYNCHRONOUS}{script}"), "no-lost-writes", SearchOptions::default())
        .expect("the search is valid");
    assert_eq!(
        searcher.start,
        text::parse(&ASYNCHRONOUS.replace("acks = 0", "acks = 2")).expect("a scenario")
    );
}

#[test]
fn an_invalid_search_is_refused_with_a_reason() {
    let why =
        |scenario: &str, promise, options| searcher(scenario, promise, options).err().expect("it is refused");
    assert!(why(ASYNCHRONOUS, "fast", SearchOptions::default()).contains("expected one of linearizable"));
    assert!(
        why(ASYNCHRONOUS, "converges", SearchOptions { runs: 0, ..SearchOptions::default() })
            .contains("found 0")
    );
    assert!(
        why(
            ASYNCHRONOUS,
            "converges",
            SearchOptions { means: vec!["fire".to_owned()], ..SearchOptions::default() }
        )
        .contains("“fire”")
    );
    let silent = ASYNCHRONOUS.replace(r#"home = "n1""#, r#"pace = { kind = "silent" }"#);
    assert_eq!(why(&silent, "converges", SearchOptions::default()), texts::NO_REQUESTS);
}

#[test]
fn within_the_contract_of_commit_wait_the_search_tries_the_tolerated_skew() {
    let search = |flaw: &str, runs| {
        let scenario = format!(
            r#"protocol = {{ name = "quorum", uncertainty_ms = 150, flaw = "{flaw}" }}
            nodes = [{{ name = "n1" }}, {{ name = "n2", x_km = 500 }}, {{ name = "n3", y_km = 500 }}]
            clients = [{{ name = "c1", home = "n1" }}, {{ name = "c2", home = "n2" }}]"#
        );
        let means = vec!["clock-skew".to_owned()];
        let options = SearchOptions { within_contract: true, means, runs, ..SearchOptions::default() };
        answer(&searcher(&scenario, "read-your-writes-by-clock", options).expect("the search is valid"))
    };
    let flawed = search("skips-wait", 300);
    assert!(flawed.found.is_some() && flawed.says.contains("150 ms"), "{flawed:?}");
    let correct = search("none", 100);
    assert_eq!((correct.found, correct.runs), (None, 100));
}
