//! The search on a small index. `src/site/tests/search.rs` measures it on the real one.

use super::words::stem;
use super::{Entry, Field, Index, read, write};

fn entries() -> Vec<Entry> {
    let entry = |name: &str, summary: &str, keywords: &[&str], explanation: &str| {
        let mut entry = Entry::new(format!("{name}/"), "Term", name, 100);
        entry.add(Field::Keyword, keywords);
        entry.add(Field::Summary, [summary]);
        entry.add(Field::Sentence, [explanation]);
        entry
    };
    let mut quorum = entry("quorum", "A majority of all nodes.", &[], "");
    quorum.start_part("odd");
    quorum.add(Field::Question, ["Why an odd number?"]);
    quorum.add(Field::Sentence, ["No. A fourth node tolerates no more failures. It can fail too."]);
    vec![
        quorum,
        entry("durability", "A write survives.", &["acks=all", "w:majority", "write concern"], ""),
        entry("fire and forget", "All is sent once.", &["acks=0"], "No majority is needed."),
        entry(
            "tombstone",
            "A marker.",
            &["gc_grace_seconds"],
            "It expires after a period of several days.\nThen a [deleted](delete) row\treturns.",
        ),
        entry("timeout", "A limit on waiting.", &[], ""),
    ]
}

/// The first result's name, and its excerpt with stars around the matches.
fn first(query: &str) -> Option<(String, String)> {
    Index::new(entries()).find(query).first().map(|hit| (hit.entry.name.clone(), hit.excerpt.join("*")))
}

#[test]
fn the_forms_of_a_word_share_a_stem_and_different_words_do_not() {
    let groups = [
        "replica replicas replicate replicated replication",
        "commit commits committed committing commitment",
        "linearizable linearizability linearisable",
        "consistent consistency",
        "tolerate tolerates tolerant tolerance",
        "elect elected elections",
        "fail failed failures",
        "retry retries retried",
        "entry entries",
        "miss missed misses",
        "lose loses lost losing",
        "nodes server machines",
        "atomic atomicity",
        "late",
        "latency latencies",
        "event events",
        "eventual eventually",
    ];
    let stems = groups.map(|group| group.split(' ').map(stem).collect::<Vec<_>>());
    for (place, group) in stems.iter().enumerate() {
        assert!(group.iter().all(|stem| *stem == group[0]), "{group:?}");
        assert!(stems[..place].iter().all(|other| other[0] != group[0]), "{group:?}");
    }
}

#[test]
fn settings_are_found_however_they_are_punctuated() {
    for (queries, wanted) in [
        (&["acks=all", "acks = all", "w=majority", "{ w: \"majority\" }", "writeConcern"][..], "durability"),
        (&["acks=0"], "fire and forget"),
        (&["gc_grace_seconds", "GC grace", "gc_gra"], "tombstone"),
        (&["time out"], "timeout"),
    ] {
        for query in queries {
            assert_eq!(first(query).expect(query).0, wanted, "{query}");
        }
    }
}

#[test]
fn a_result_shows_the_sentence_that_matched() {
    for (query, excerpt) in [
        ("why do deletes return", "Then a *deleted* row *returns*."),
        ("odd quorum", "Why an *odd* number? No. A fourth node tolerates no more failures. It can fail too."),
        ("quorum", "A majority of all nodes."),
        ("gc_grace_seconds", "A marker."),
    ] {
        assert_eq!(first(query).expect(query).1, excerpt);
    }
}

#[test]
fn the_status_names_unknown_words_and_a_mostly_unknown_query_finds_only_what_it_names() {
    let index = Index::new(entries());
    for (query, results, status) in [
        ("quorum", 1, "1 result"),
        ("majority 5000", 3, "3 results"),
        ("quorum o", 1, "1 result"),
        ("tomb stone", 1, "1 result"),
        ("what is the", 0, "Nothing found. "),
        ("Bully marker", 0, "Nothing found for “Bully”, so Netsplit probably doesn’t cover"),
        ("barker", 0, "Nothing found for “barker”, so"),
        ("bully quorum", 1, "Nothing found for “bully”. These are"),
        ("bully marker expires", 1, "Nothing found for “bully”. These are"),
        ("markre", 1, "Nothing found for “markre”. These are"),
        ("xa xb xc xd", 0, "Nothing found for “xa”, “xb” or “xc”, so"),
    ] {
        let count = index.find(query).len();
        let line = index.status(query, count);
        assert!(count == results && line.starts_with(status), "{query}: {count} results, {line}");
    }
}

#[test]
fn a_result_opens_at_its_passage() {
    let index = Index::new(entries());
    assert_eq!(
        ["odd quorum", "quorum"].map(|query| index.find(query)[0].address()),
        ["quorum/#odd", "quorum/"]
    );
}

#[test]
fn a_match_of_scattered_words_is_called_weak() {
    let index = Index::new(entries());
    assert!(index.status("marker survives waiting", 3).starts_with("No page matches well"));
    assert_eq!(index.status("tombstone expires", 1), "1 result");
}

#[test]
fn a_comparison_prefers_its_choice_and_then_its_terms_to_a_name_with_the_same_words() {
    let names = ["strong eventual consistency", "strong consistency", "eventual consistency"];
    let mut entries: Vec<Entry> = names.map(|name| Entry::new(String::new(), "Term", name, 100)).into();
    let found = |entries: &[Entry], query| -> Vec<String> {
        Index::new(entries.to_vec()).find(query).iter().map(|hit| hit.entry.name.clone()).collect()
    };
    assert_eq!(found(&entries, "strong eventual consistency")[0], names[0]);
    for query in ["strong vs. eventual consistency", "how does eventual differ from strong consistency"] {
        assert_eq!(found(&entries, query)[2], names[0], "{query}");
    }
    let mut choice = Entry::new(String::new(), "Choice", "Where to read?", 100);
    choice.add(Field::FirstDesign, [names[1]]);
    choice.add(Field::SecondDesign, [names[2]]);
    entries.push(choice);
    assert_eq!(found(&entries, "eventual or strong consistency")[0], "Where to read?");
    assert_eq!(found(&entries, "eventual consistency")[0], names[2]);
}

#[test]
fn odd_queries_find_nothing() {
    for query in ["", "'’", "what is the", "vs", "or vs or", "größe", "分布式", "🙂", &"x".repeat(5000)]
    {
        assert_eq!(first(query), None, "{query}");
    }
}

#[test]
fn the_file_is_read_back_unless_it_is_damaged() {
    let text = write(&entries());
    assert_eq!(read(&text), Some(entries()));
    for damaged in ["", "<!doctype html>\n\n", &text[..text.len() - 9], &text.replace("\n3\t", "\n9\t")] {
        assert_eq!(read(damaged), None, "{damaged}");
    }
}
