//! Checks the generators over many seeds, and the quiz links, marking and scores.

mod attempts;
mod chapters;
mod digests;
mod frozen;
mod misconceptions;
mod solutions;
mod spoken;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_diagram::Canvas;
use netsplit_test_seeds::scaled;

use crate::address::Address;
use crate::draws::Draws;
use crate::figure::Figure;
use crate::kinds::{Cases, KINDS, Kind, Variant};
use crate::question::{Entry, Form, Question};
use crate::quiz::Quiz;
use crate::scores::Scores;

/// The variants that also have cases which a quiz leaves out.
const FILTERED: [&str; 16] = [
    "sites",
    "seats-left",
    "majority-side",
    "strong-models",
    "all-models",
    "lamport",
    "vector",
    "round-trips",
    "lagging-logs",
    "diverged-logs",
    "adopted-value",
    "remainders",
    "hash-ring",
    "partial-writes",
    "sets",
    "news-in-flight",
];

fn kind(id: &str) -> &'static Kind {
    Kind::find(id).expect("there is such a kind")
}

fn generate(id: &str, seed: u64) -> Question {
    generate_among(Cases::All, id, seed)
}

fn generate_among(cases: Cases, id: &str, seed: u64) -> Question {
    let variant = Variant::called(id);
    variant.ask(&mut Draws::new(seed, variant.kind().id), cases).question
}

/// The answer as a reader would enter it.
fn right_entry(question: &Question) -> Entry {
    Entry {
        selected: question.choices().iter().map(|choice| choice.is_right).collect(),
        typed: question.fields().iter().map(|field| field.answer()).collect(),
    }
}

/// The guesses that need no thought and would be right: the same words, the same places, or all choices.
fn right_guesses(question: &Question) -> Vec<String> {
    let places: Vec<_> =
        (0..question.choices().len()).filter(|place| question.choices()[*place].is_right).collect();
    let mut guesses = vec![question.answer()];
    if !places.is_empty() {
        guesses.push(format!("places {places:?}"));
        let from_the_end: Vec<_> = places.iter().map(|place| question.choices().len() - place).collect();
        guesses.push(format!("places from the end {from_the_end:?}"));
        guesses.extend((places.len() == question.choices().len()).then(|| "all".to_owned()));
    }
    guesses
}

/// `solve` sees only what the reader sees, and uses neither the simulator nor the checkers.
/// A thousand seeds must give at least `cases` different questions, and half as many if a quiz leaves some out.
fn check_variant(id: &str, solve: fn(&Question) -> solutions::Solution, cases: u64) {
    let is_filtered = FILTERED.contains(&id);
    if is_filtered {
        check_cases(id, Cases::All, solve, cases);
    }
    check_cases(id, Cases::Diagnostic, solve, if is_filtered { cases / 2 } else { cases });
}

fn check_cases(id: &str, among: Cases, solve: fn(&Question) -> solutions::Solution, cases: u64) {
    let seeds = scaled(1000_u64);
    let (mut guesses, mut different) = (BTreeMap::<String, u64>::new(), BTreeSet::new());
    for seed in 0..seeds {
        let question = generate_among(among, id, seed);
        let facts = frozen::facts(&question);
        if among == Cases::Diagnostic {
            for (rule, answer) in misconceptions::answers(id, &question) {
                assert_ne!(
                    answer,
                    solutions::Solution::of(&question),
                    "{id}, seed {seed}: “{rule}” solves {facts}"
                );
            }
        }
        assert_eq!(solve(&question), solutions::Solution::of(&question), "{id}, seed {seed}: {facts}");

        let right = question.choices().iter().filter(|choice| choice.is_right).count();
        match &question.form {
            Form::One(choices) => assert!(right == 1 && choices.len() > 1, "{id}, seed {seed}"),
            Form::Many(choices) => assert!(right >= 1 && choices.len() > 1, "{id}, seed {seed}"),
            Form::Numbers(fields) => assert!(!fields.is_empty(), "{id}, seed {seed}"),
        }
        let labels: BTreeSet<_> = question.choices().iter().map(|choice| &choice.label).collect();
        assert_eq!(labels.len(), question.choices().len(), "{id}, seed {seed}: two choices look alike");
        assert!(question.mark(&right_entry(&question)).is_ok_and(|marking| marking.is_right()));
        assert!(
            question.choices().iter().filter_map(|choice| choice.run).all(|run| run < question.runs.len())
        );

        right_guesses(&question).into_iter().for_each(|guess| *guesses.entry(guess).or_default() += 1);
        different.insert(facts);
    }
    let (guess, wins) = guesses.iter().max_by_key(|(_, wins)| **wins).expect("there are seeds");
    println!(
        "{id}, {among:?}: {} different questions; the best guess, {guess}, wins {wins} of {seeds}",
        different.len()
    );
    assert!(wins * 100 <= seeds * 60, "{id}: guessing {guess} wins {wins} of {seeds}");
    assert!(
        different.len() as u64 * 1000 >= cases * seeds.min(1000),
        "{id}: only {} different questions",
        different.len()
    );
}

macro_rules! every_variant {
    ($($(#[$mark:meta])* $id:ident: $solve:ident, $cases:literal;)*) => {
        #[test]
        fn every_variant_has_a_solver() {
            let solved = [$(stringify!($id).replace('_', "-")),*];
            assert_eq!(Variant::all().map(|variant| variant.id).collect::<Vec<_>>(), solved);
        }

        mod agrees_with_an_independent_solution_and_resists_guessing {
            $(
                #[test]
                $(#[$mark])*
                fn $id() {
                    super::check_variant(&stringify!($id).replace('_', "-"), super::solutions::$solve, $cases);
                }
            )*
        }
    };
}

every_variant! {
    #[ignore = "slow"]
    any_machine: downtime, 16;
    #[ignore = "slow"]
    every_machine: downtime, 16;
    #[ignore = "slow"]
    surviving_shards: surviving_shards, 250;
    #[ignore = "slow"]
    sites: availability, 250;
    #[ignore = "slow"]
    seats_left: stale_read, 250;
    #[ignore = "slow"]
    news_in_flight: stale_read, 250;
    #[ignore = "slow"]
    monotonic_reads: monotonic_reads, 250;
    cut_cables: partition, 50;
    #[ignore = "slow"]
    majority_side: partition, 100;
    #[ignore = "slow"]
    strong_models: consistency_models, 250;
    #[ignore = "slow"]
    all_models: consistency_models, 250;
    #[ignore = "slow"]
    lamport: timestamps, 250;
    #[ignore = "slow"]
    vector: timestamps, 250;
    #[ignore = "slow"]
    causal_past: timestamps, 250;
    #[ignore = "slow"]
    fifo_order: delivery, 250;
    #[ignore = "slow"]
    causal_order: delivery, 250;
    #[ignore = "slow"]
    total_order: total_order, 32;
    round_trips: write_latency, 250;
    #[ignore = "slow"]
    lost_writes: lost_writes, 250;
    #[ignore = "slow"]
    lagging_logs: election_by_length, 250;
    #[ignore = "slow"]
    diverged_logs: raft_election, 250;
    #[ignore = "slow"]
    committed_entries: committed_entries, 250;
    #[ignore = "slow"]
    adopted_value: paxos_value, 250;
    remainders: moving_keys, 250;
    hash_ring: moving_keys, 250;
    #[ignore = "slow"]
    partial_writes: quorum_read, 250;
    #[ignore = "slow"]
    quorum_overlap: quorum_overlap, 100;
    counters: merge, 250;
    #[ignore = "slow"]
    sets: merge, 250;
    #[ignore = "slow"]
    siblings: siblings, 250;
}

#[test]
#[ignore = "slow"]
fn every_run_shows_something_and_a_history_has_room_for_all_its_labels() {
    let canvases =
        [(340.0, 383.0), (720.0, 255.0), (1120.0, 215.0)].map(|(width, height)| Canvas { width, height });
    for (id, seed) in Variant::all().flat_map(|variant| (0..scaled(50)).map(|seed| (variant.id, seed))) {
        let question = generate(id, seed);
        for run in &question.runs {
            let picture = run.diagram().draw(1.0, canvases[1]);
            assert!(!picture.targets.is_empty(), "{id}, seed {seed}: {}", run.label);
        }
        let Figure::Diagram(diagram) = &question.figure else { continue };
        for canvas in canvases {
            let mut labels: Vec<_> =
                diagram.draw(1.0, canvas).labels.into_iter().map(|(text, _)| text).collect();
            let bars = diagram.recording.operations.iter();
            for text in bars.flat_map(|bar| [&bar.text, &bar.result.as_ref().expect("it has returned").text])
            {
                let place = labels.iter().position(|label| *label == diagram.view.say(text));
                labels.remove(
                    place.unwrap_or_else(|| panic!("seed {seed}: no room for “{text}” in {canvas:?}")),
                );
            }
        }
    }
}

#[test]
fn a_number_may_be_written_in_several_ways_but_other_text_is_no_answer() {
    let questions = (0..).map(|seed| generate("sites", seed));
    let question =
        questions.take(1000).find(|one| one.answer() == "97.2%").expect("two of three sites at 90%");
    let mark = |text: &str| {
        let entry = Entry { selected: Vec::new(), typed: vec![text.to_owned()] };
        question.mark(&entry).map(|marking| marking.is_right())
    };
    for text in ["97.2", " 97,2 % ", "097.200"] {
        assert_eq!(mark(text), Ok(true), "{text}");
    }
    for text in ["97", "97.21", "972", ".972", "99999999999999999999999"] {
        assert_eq!(mark(text), Ok(false), "{text}");
    }
    for text in ["", ".", "%", "-97.2", "9.7.2", "ninety", "９７"] {
        assert!(mark(text).is_err_and(|problem| problem.contains("“Availability”")), "{text}");
    }
}

#[test]
fn a_mistake_plays_the_run_of_the_mistaken_choice() {
    let question = generate("diverged-logs", 1);
    assert!(question.mark(&question.empty_entry()).is_err());
    let loser = question.choices().iter().position(|choice| !choice.is_right).expect("one log is the oldest");
    let mut entry = right_entry(&question);
    question.select(&mut entry, loser);
    let marking = question.mark(&entry).expect("something is selected");
    assert_eq!(marking.mistakes, [loser]);
    let run = &question.runs[question.run_for(&marking).expect("each node has a run")];
    assert!(run.label.starts_with(&question.choices()[loser].label));
    assert!(run.diagram().events().iter().any(|event| event.contains("“no”")));
}

#[test]
fn a_missed_commit_index_plays_the_last_entry_that_a_majority_acknowledged_and_the_next_one() {
    for seed in 0..10 {
        let question = generate("committed-entries", seed);
        assert_eq!(question.run_for(&question.unanswered()), Some(0));
        assert_eq!(question.runs[0].label, format!("Entry {}", question.answer()));
        // Each follower that stores the entry receives one message, and sends one back.
        let followers = |run: usize| {
            let messages = question.runs[run].diagram().recording.messages.iter();
            messages.filter(|message| !message.deliveries.is_empty()).count() / 2
        };
        assert!(followers(0) >= 2 && followers(1) < 2, "seed {seed}: {} and {}", followers(0), followers(1));
    }
}

#[test]
fn an_address_names_a_topic_or_a_quiz_or_else_says_what_is_wrong() {
    let ids = |fragment: &str| match Address::read(fragment) {
        Some(Ok(Address::Endless { kinds, .. })) => kinds.iter().map(|kind| kind.id).collect(),
        _ => Vec::new(),
    };
    assert_eq!((ids("").len(), ids("#mixed").len()), (12, 12));
    assert_eq!(ids("#merge"), ["merge"]);
    assert_eq!(ids("#chapter-5"), ["delivery", "moving-keys", "quorum-read", "merge"]);
    assert_eq!(ids("#chapter-1"), ["availability", "stale-read", "partition"]);
    assert!(Address::read("#exercises").is_none());
    for quiz in [Quiz::new(7), Quiz::of_chapter(3, 7).expect("it has a quiz")] {
        for fragment in [quiz.fragment(), quiz.fragment().replace('/', "%2F"), quiz.fragment() + "/"] {
            assert!(Address::read(&fragment) == Some(Ok(Address::Quiz(quiz))), "{fragment}");
        }
    }
    for (fragment, expected) in [
        ("#/quiz/v5/anything", "version 5"),
        ("#/quiz/v0/r12/7", "version 0"),
        ("#/quiz/v4/r15/7", "its chapter"),
        ("#/quiz/v2/r12/7", "its chapter"),
        ("#/quiz/v2/r12/c6/7", "chapter 6"),
        ("#/quiz/v2/r12/c1", "/c1/12345"),
        ("#/quiz/v1/r12/c1/7", "its seed"),
        ("#/quiz/v1/r200/7", "revision 200"),
        ("#/quiz/v1/r264/7", "revision 264"),
        ("#/quiz/v1/r7/7", "revision 7"),
        ("#/quiz/v1/r8", "its seed"),
        ("#/quiz/v1/r8/99999999999", "its seed"),
        ("#/quiz/v1/r8/7/8", "continues with “8”"),
        ("#/quiz", "its version"),
        ("#chapter-6", "no practice topic called “chapter-6”"),
    ] {
        let problem = Address::read(fragment).and_then(Result::err).unwrap_or_default();
        assert!(problem.contains(expected), "{fragment}: {problem}");
    }
}

#[test]
fn a_missed_kind_comes_back_more_often_until_it_is_learned() {
    let all: Vec<_> = KINDS.iter().collect();
    let (mut scores, merge) = (Scores::default(), kind("merge"));
    let asked = |scores: &Scores, previous| {
        (0..1000).filter(|seed| scores.next_kind(&all, previous, *seed) == merge).count()
    };
    KINDS.iter().for_each(|kind| scores.add(kind, true));
    let usual = asked(&scores, None);
    scores.add(merge, false);
    assert!(asked(&scores, None) > 2 * usual && usual > 50);
    assert_eq!(asked(&scores, Some(merge)), 0);
    (0..3).for_each(|_| scores.add(merge, true));
    assert_eq!(asked(&scores, None), usual);
}

#[test]
fn scores_keep_the_last_ten_results_and_unknown_kinds_but_no_damage() {
    let mut scores = Scores::read("merge=0111111110 later-kind=1 delivery=1é junk");
    scores.add(kind("merge"), true);
    assert_eq!(scores.text(), "later-kind=1 merge=1111111101");
    assert_eq!([kind("merge"), kind("delivery")].map(|kind| scores.tally(kind)), [(9, 10), (0, 0)]);
}
