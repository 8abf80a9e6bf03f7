//! The search on the site's real index.

use std::sync::LazyLock;

use netsplit_content::search::{Index, read};
use netsplit_content::terms::called;

use super::{MANUAL, SITE, content};
use crate::content::{Content, term_path};
use crate::{examples, manual};

static INDEX: LazyLock<Index> = LazyLock::new(|| Index::new(read(&SITE["search.txt"]).unwrap()));

fn paths(query: &str) -> Vec<&'static str> {
    INDEX.find(query).iter().map(|hit| hit.entry.path.as_str()).collect()
}

/// A result fits if it is one of these terms, or a scene that names one of them first. Unless the labels list the fitting
/// examples themselves, so does an example of one of these terms.
fn fitting_paths(content: &Content, names: &str, lists_examples: bool) -> Vec<String> {
    let mut paths = Vec::new();
    for name in names.split_terminator('|') {
        if name.starts_with(examples::PATH) {
            paths.push(name.to_owned());
            continue;
        }
        let term = called(&content.terms, name).unwrap_or_else(|| panic!("no term is called {name}"));
        let examples =
            content.examples.iter().filter(|one| !lists_examples && one.terms.contains(&term.name));
        paths.extend(examples.map(examples::Example::path));
        let scenes =
            content.book.cards().filter(|one| content.terms_of(&one.card.main.scene).next() == Some(term));
        paths.extend(scenes.map(|one| one.path()).chain([term_path(term)]));
    }
    paths
}

/// Each question of a set in `questions.tsv`, with the rank of its first fitting result, from 1.
fn ranks(set: &str) -> Vec<(&'static str, usize)> {
    let content = content();
    let rows = include_str!("questions.tsv").lines().map(|line| line.split('\t').collect::<Vec<_>>());
    let rank = |row: Vec<&'static str>| {
        let fitting = fitting_paths(&content, row[2], set.starts_with("situations"));
        let place = paths(row[1]).iter().position(|path| fitting.iter().any(|fitting| fitting == path));
        (row[1], place.map_or(usize::MAX, |place| place + 1))
    };
    rows.filter(|row| row[0] == set).map(rank).collect()
}

#[test]
#[ignore = "slow"]
fn the_required_questions_are_answered() {
    let ranks = ranks("required");
    assert!(ranks.len() >= 4 && ranks.iter().all(|(_, rank)| *rank <= 3), "{ranks:?}");
}

/// The floors are a little below the figures in `docs/develop/measurements.md`, so that rewording a term doesn't fail the test.
#[test]
#[ignore = "slow"]
fn most_public_questions_are_answered() {
    for (set, floors) in [
        ("tuning", [20, 27]),
        ("held-out", [21, 25]),
        ("everyday-tuning", [13, 15]),
        ("everyday-held-out", [5, 8]),
        ("situations-trial", [18, 19]),
        ("situations-tuning", [13, 15]),
        ("situations-held-out", [9, 11]),
    ] {
        let ranks = ranks(set);
        let [first, top_three] = [1, 3].map(|most| ranks.iter().filter(|(_, rank)| *rank <= most).count());
        println!("{set}: of {} questions, top-1 {first}, top-3 {top_three}", ranks.len());
        assert!(first >= floors[0] && top_three >= floors[1], "{set}: expected at least {floors:?}");
    }
}

#[test]
#[ignore = "slow"]
fn an_everyday_question_finds_its_term_first() {
    for (query, path) in [
        ("what happens if my database goes down", "glossary/failover/"),
        ("cron job runs twice on two servers", "glossary/lease/"),
        ("do I need a load balancer", "glossary/load-balancer/"),
    ] {
        assert_eq!(paths(query)[0], path, "{query}: {:?}", paths(query));
    }
}

#[test]
#[ignore = "slow"]
fn every_term_is_the_first_result_for_its_name() {
    let terms = content().terms;
    let missed = terms.iter().filter(|term| paths(&term.name).first() != Some(&term_path(term).as_str()));
    assert_eq!(missed.map(|term| term.name.as_str()).collect::<Vec<_>>(), [""; 0]);
}

#[test]
#[ignore = "slow"]
fn the_search_finds_scenes_terms_examples_lessons_and_the_settings_of_real_systems() {
    for (query, path) in [
        ("tail latency", "book/1/tail-latency/"),
        ("withdrawal", "book/1/trade-offs/"),
        ("vector clok", "glossary/vector-clock/"),
        ("cassandra", "examples/cassandra/"),
        ("consensus lesson", "teach/consensus/"),
        ("acks=all", "glossary/synchronous-replication/"),
        ("w:majority", "glossary/synchronous-replication/"),
        ("gc_grace_seconds", "glossary/tombstone/"),
    ] {
        let found = paths(query);
        assert!(found.iter().take(4).any(|found| *found == path), "{query}: {found:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_result_explains_a_messages_name_and_gives_the_reason_for_a_majority() {
    for (query, path, excerpt) in [
        ("AppendEntries", "algorithms/raft/", "AppendEntries: The leader sends a follower new log entries"),
        ("matchIndex", "algorithms/raft/", "matchIndex: How far the leader knows"),
        ("paxos pseudocode", "algorithms/paxos/", "Proposers and acceptors choose"),
        ("why does raft need a majority", "glossary/raft/", "Any two majorities share a node"),
    ] {
        let first = &INDEX.find(query)[0];
        assert_eq!(first.entry.path, path, "{query}: {:?}", paths(query));
        assert!(first.excerpt.concat().contains(excerpt), "{query}: {:?}", first.excerpt);
    }
}

#[test]
#[ignore = "slow"]
fn the_practice_page_is_the_first_result_for_a_quiz_or_an_exam() {
    for query in ["quiz", "exam", "practice exam questions", "practice", "test yourself", "exercises"] {
        assert_eq!(paths(query)[0], "practice/", "{query}: {:?}", paths(query));
    }
}

#[test]
#[ignore = "slow"]
fn a_topic_that_the_site_lacks_has_no_results() {
    for (query, word) in [("bully algorithm", "bully"), ("what is the Kademlia protocol", "Kademlia")] {
        assert_eq!(paths(query), [""; 0], "{query}");
        assert!(INDEX.status(query, 0).contains(&format!("“{word}”, so Netsplit probably doesn’t cover")));
    }
    assert_eq!(paths("bully election")[0], "glossary/leader-election/");
}

#[test]
#[ignore = "slow"]
fn the_search_finds_the_challenges_and_each_level() {
    let list = ["system design", "challenge", "outage", "post-mortem", "postmortem"];
    let list = list.map(|query| (query.to_owned(), "challenges/".to_owned()));
    for (query, path) in
        content().challenges.iter().map(|one| (one.level.title.clone(), one.path())).chain(list)
    {
        let found = paths(&query);
        assert!(found.iter().take(4).any(|found| *found == path), "{query}: {found:?}");
    }
    assert_eq!(paths("system design")[0], "challenges/");
}

#[test]
#[ignore = "slow"]
fn the_books_words_find_a_term_that_leads_to_their_scene() {
    for (queries, term, card) in [
        ("anomaly|error|intelligibility", "anomaly", "trade-offs"),
        ("abstraction|leaky|columnar", "leaky-abstraction", "leaky-abstractions"),
        ("Byzantine|Byzantine failure", "byzantine-fault", "byzantine-failure"),
        ("administrative scalability", "administrative-scalability", "partial-failure"),
        ("system model|synchronous system model", "system-model", "timeouts"),
        ("asynchronous system model", "asynchronous-system", "timeouts"),
        ("availability formula", "availability", "nines"),
        ("six nines", "nines", "nines"),
        ("partitioning", "shard", "sharding-and-replication"),
    ] {
        let (term, card) = (format!("glossary/{term}/"), format!("book/1/{card}/"));
        assert!(SITE[&format!("{term}index.html")].contains(&card), "{term}");
        for query in queries.split('|') {
            let found = paths(query);
            assert!(
                found.first().is_some_and(|first| *first == term || *first == card),
                "{query}: {found:?}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_comparison_finds_its_choice_or_else_both_terms() {
    for example in &content().examples {
        let Some([a, b]) = example.choice().map(|choice| [&choice.designs[0].name, &choice.designs[1].name])
        else {
            continue;
        };
        for query in [format!("{a} vs {b}"), format!("difference between {b} and {a}")] {
            assert_eq!(paths(&query)[0], example.path(), "{query}: {:?}", paths(&query));
        }
    }
    for (query, first) in [
        ("postgres synchronous vs asynchronous replication", &["examples/sync-or-async/"][..]),
        ("dynamodb eventual vs strong consistency", &["examples/primary-or-replica-reads/"]),
        ("multi-az vs read replica", &["examples/standby-or-read-replica/"]),
        ("Lamport timestamps vs vector clocks", &["glossary/lamport-clock/", "glossary/vector-clock/"]),
        ("difference between a saga and 2pc", &["glossary/saga/", "glossary/two-phase-commit/"]),
    ] {
        let found = paths(query);
        assert!(first.iter().all(|path| found[..first.len()].contains(path)), "{query}: {found:?}");
    }
}

#[test]
#[ignore = "slow"]
fn every_passage_that_a_result_can_open_is_on_its_page() {
    let mut anchors = 0;
    for entry in SITE["search.txt"].split_terminator("\n\n") {
        let page = SITE.get(&format!("{}index.html", entry.split('\t').next().unwrap()));
        let lines: Vec<&str> = entry.lines().collect();
        let passages = lines.iter().filter(|line| !line.starts_with('#')).count();
        for (first, id) in lines.iter().filter_map(|line| line.strip_prefix('#')?.split_once('\t')) {
            // A scene's script opens its second part.
            if first.parse::<usize>().unwrap() < passages && !["", "deeper"].contains(&id) {
                assert!(page.unwrap().contains(&format!("id=\"{id}\"")), "{}: {id}", lines[0]);
                anchors += 1;
            }
        }
    }
    assert!(anchors > 300, "{anchors}");
}

#[test]
#[ignore = "slow"]
fn the_manual_answers_questions_about_netsplit_itself() {
    for (query, address) in [
        ("manual", "manual/"),
        ("grade submissions", "manual/create-an-assignment/#grade-submissions"),
        ("keyboard shortcuts", "manual/browsers/#keyboard-shortcuts"),
        ("embed in moodle", "manual/publish/#embed-in-moodle-canvas-or-mkdocs"),
        ("maelstrom", "manual/histories/#open-a-maelstrom-failure"),
    ] {
        assert_eq!(INDEX.find(query)[0].address(), address, "{query}: {:?}", paths(query));
    }
    for article in &MANUAL.articles {
        let found = paths(article.title());
        assert!(found.contains(&article.path.as_str()), "{}: {found:?}", article.title());
    }
}

#[test]
#[ignore = "slow"]
fn a_term_or_an_example_comes_before_the_manual() {
    let content = content();
    let terms =
        content.terms.iter().flat_map(|term| term.also.iter().chain([&term.name]).map(String::as_str));
    let queries = terms.chain(content.examples.iter().map(examples::Example::question));
    let is_manual_first =
        |query: &&str| paths(query).first().is_some_and(|path| path.starts_with(manual::PATH));
    assert_eq!(queries.filter(is_manual_first).collect::<Vec<_>>(), [""; 0]);
}

#[test]
#[ignore = "slow"]
fn the_manual_does_not_reorder_the_other_results() {
    let mut entries = read(&SITE["search.txt"]).unwrap();
    entries.retain(|entry| !entry.path.starts_with(manual::PATH));
    let without_manual = Index::new(entries);
    for query in ["consensus ", "sharding ", "failover ", "stale reads ", "protocols "] {
        let others: Vec<_> =
            paths(query).into_iter().filter(|path| !path.starts_with(manual::PATH)).collect();
        let before: Vec<_> = without_manual.find(query).iter().map(|hit| hit.entry.path.as_str()).collect();
        assert!(
            others.len() >= 4 && before.starts_with(&others),
            "{query}: {others:?}, but before {before:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn every_documented_setting_is_found_where_the_manual_lists_it() {
    let mut count = 0;
    for article in &MANUAL.articles {
        let in_sections = article.sections().iter().flat_map(|section| &section.names);
        let is_setting = |name: &&String| name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
        for name in article.names().iter().chain(in_sections).filter(is_setting) {
            let hits = INDEX.find(name);
            let place = hits.iter().position(|hit| hit.entry.path == article.path).expect(name);
            assert!(hits[place].excerpt.concat().contains(name), "{name}: {:?}", hits[place].excerpt);
            let others = hits[..place].iter().filter(|hit| !hit.entry.path.starts_with(manual::PATH));
            assert!(others.count() <= if name.contains('_') { 0 } else { 4 }, "{name}: {:?}", paths(name));
            assert!(!INDEX.status(name, hits.len()).contains('“'), "{name}");
            count += 1;
        }
    }
    assert!(count > 150, "{count}");
}

#[test]
#[ignore = "slow"]
fn a_common_word_lists_all_of_its_pages() {
    assert!(paths("quorum").contains(&"book/5/quorum-reads/"), "{:?}", paths("quorum"));
}

#[test]
#[ignore = "slow"]
fn the_first_result_for_a_neighbouring_concept_explains_it() {
    for word in ["arbiter", "hedged request", "hash slot", "MVCC", "gray failure", "error budget", "salting"]
    {
        let excerpt = INDEX.find(word)[0].excerpt.concat();
        assert!(excerpt.contains(word), "{word}: {excerpt}");
    }
}
