//! The index that people get: what they type leads to its term, and each run shows at its moment what is said of it.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template::Value;
use netsplit_scenario::format::files::read_folder;
use netsplit_scenario::format::text;
use netsplit_scenario::{Scenario, Session, link};
use netsplit_sim::time::{Span, Time};

use super::linked::terms_in;
use super::pack::{Places, RUN, add_topic};
use super::{Term, called, pack, unpack};
use crate::scene::Stage;
use crate::scene::pack as scene_pack;
use crate::search::{Entry, Index};

/// What students type, and the term that has to be among the first three. Written before the index was.
const QUERIES: [(&str, &str); 60] = [
    ("vector clock", "vector-clock"),
    ("why can Raft never have two leaders in one term", "term"),
    ("why does two-phase commit block", "two-phase-commit"),
    ("2pc", "two-phase-commit"),
    ("cap theorem", "cap-theorem"),
    ("consistency vs availability", "cap-theorem"),
    ("what happens when the network splits", "network-partition"),
    ("old value after write", "stale-read"),
    ("two leaders at the same time", "split-brain"),
    ("linearizable", "linearizability"),
    ("difference between linearizability and serializability", "serializability"),
    ("eventual consistancy", "eventual-consistency"),
    ("quorom", "quorum"),
    ("r+w>n", "r-w-n"),
    ("how many nodes have to answer", "quorum"),
    ("raft leader election", "leader-election"),
    ("what is a lease", "lease"),
    ("paxos", "paxos"),
    ("byzantine generals", "byzantine-fault"),
    ("a node that lies", "byzantine-fault"),
    ("exactly once delivery", "exactly-once"),
    ("message delivered twice", "at-least-once"),
    ("idempotent", "idempotence"),
    ("lamport timestamps", "lamport-clock"),
    ("which event happened first", "happened-before"),
    ("can I trust the clock of a server", "clock-skew"),
    ("gossip protocoll", "gossip"),
    ("merkle trees", "merkle-tree"),
    ("crdts", "crdt"),
    ("merge changes without conflicts", "crdt"),
    ("g-counter", "grow-only-counter"),
    ("consistent hashing", "consistent-hashing"),
    ("what happens to the keys when I add a server", "consistent-hashing"),
    ("one shard gets all the traffic", "hot-spot"),
    ("sharding", "shard"),
    ("partitioning vs replication", "replication"),
    ("what if the leader dies", "failover"),
    ("how do you know that a server is dead", "failure-detector"),
    ("heartbeats", "heartbeat"),
    ("p99", "tail-latency"),
    ("five nines", "nines"),
    ("flp impossibility", "flp-result"),
    ("lost updates", "lost-update"),
    ("write skew", "write-skew"),
    ("read your own writes", "read-your-writes"),
    ("my comment disappears after reload", "read-your-writes"),
    ("hinted handof", "hinted-handoff"),
    ("deleted item comes back", "tombstone"),
    ("when is a log entry committed", "committed"),
    ("log compaction", "snapshot"),
    ("add a server to a raft cluster", "membership-change"),
    ("master slave replication", "primary-backup"),
    ("sync vs async replication", "synchronous-replication"),
    ("data loss after crash", "durability"),
    ("optimistic locking", "compare-and-set"),
    ("old leader still writes", "fencing-token"),
    ("all replicas apply the same commands in the same order", "state-machine-replication"),
    ("timeout too short", "timeout"),
    ("3pc", "three-phase-commit"),
    ("safety and liveness", "safety"),
];

/// Questions from published exams and question lists.
const EXAMS: [(&str, &str); 40] = [
    ("What is the Byzantine Generals Problem fundamentally about?", "byzantine-fault"),
    ("What does the 'term' number in Raft represent?", "term"),
    ("what is the purpose of randomized election timeouts in Raft", "leader-election"),
    ("What is the main purpose of vector clocks in distributed systems?", "vector-clock"),
    ("What is the key difference between linearizability and serializability?", "linearizability"),
    ("What is a heartbeat mechanism in system design?", "heartbeat"),
    ("What happens if a heartbeat signal is missed multiple times?", "heartbeat"),
    ("What is 'split-brain' in the context of distributed systems?", "split-brain"),
    ("What is 'quorum' in distributed consensus?", "quorum"),
    ("What is 'gossip protocol' in distributed systems?", "gossip"),
    ("What does 'two-phase commit (2PC)' guarantee?", "two-phase-commit"),
    ("What are idempotent operations and why are they critical in distributed systems?", "idempotence"),
    (
        "In the two-phase commit protocol, why can blocking never be eliminated, even when the participants elect a new coordinator?",
        "two-phase-commit",
    ),
    ("State the FLP Impossibility Theorem precisely", "flp-result"),
    ("Linearizability vs Sequential Consistency", "sequential-consistency"),
    ("Paxos roles: define proposer, acceptor, learner", "paxos"),
    ("State Machine Replication: state the core principle", "state-machine-replication"),
    ("Gossip protocol convergence: what is the expected number of rounds", "gossip"),
    ("Causal vs Eventual consistency", "causal-consistency"),
    ("Why do systems like Cassandra use phi accrual failure detectors", "phi-accrual-detector"),
    ("What is synchronous replication?", "synchronous-replication"),
    ("What is the primary purpose of fault tolerance in distributed systems?", "fault-tolerance"),
    ("Why are partial failures common in distributed systems?", "partial-failure"),
    ("What problem can unreliable clocks cause in distributed systems?", "clock-skew"),
    (
        "Describe consistent hashing and the advantages that it has over traditional hashing techniques",
        "consistent-hashing",
    ),
    ("What is CAP theorem?", "cap-theorem"),
    ("State the R + W > N invariant and prove why it guarantees a read sees the latest write", "r-w-n"),
    ("Describe sloppy quorum plus hinted handoff", "sloppy-quorum"),
    ("How do read repair and anti-entropy repair converge replicas", "read-repair"),
    ("What does the Three Phase Commit (3PC) protocol aim to improve over 2PC?", "three-phase-commit"),
    (
        "In Raft, what happens if followers do not hear from a leader for an extended period?",
        "leader-election",
    ),
    (
        "minimum number of nodes that must agree for a log entry to be committed in a 5-node cluster",
        "committed",
    ),
    ("What is the definition of Lamport happened before relation?", "happened-before"),
    ("What are the limitations of Lamport logical clocks?", "lamport-clock"),
    (
        "Which consistency model guarantees that if process A completes a write before process B starts a read, B will see A's write?",
        "linearizability",
    ),
    ("What is a Byzantine failure? How many replicas are needed to survive k", "byzantine-fault"),
    ("a web browser returns an outdated cached page instead of a more recent one", "stale-read"),
    ("What type of property is Strong Consistency? Why?", "strong-consistency"),
    ("totally ordered multicasting", "total-order-broadcast"),
    ("define completeness and accuracy of a failure detector", "failure-detector"),
];

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static").join(name)
}

fn terms() -> Vec<Term> {
    let packed = pack(&folder("terms")).unwrap_or_else(|problems| {
        panic!("{}", problems.iter().map(|problem| format!("{problem}\n")).collect::<String>())
    });
    unpack(&packed).expect("what was packed")
}

/// A search of the terms alone, with their slugs as paths.
fn index() -> Index {
    Index::new(terms().iter().map(|term| Entry::of_term(term, term.slug.clone())).collect())
}

/// The addresses of what is found, the first ones.
fn found<'a>(index: &'a Index, query: &str, most: usize) -> Vec<&'a str> {
    index.find(query).into_iter().take(most).map(|hit| hit.entry.path.as_str()).collect()
}

#[test]
#[ignore = "slow"]
fn what_people_type_leads_to_its_term() {
    let index = index();
    let all = QUERIES.iter().chain(&EXAMS);
    let missed: Vec<String> = all
        .map(|(query, wanted)| (query, wanted, found(&index, query, 3)))
        .filter(|(_, wanted, found)| !found.contains(wanted))
        .map(|(query, wanted, found)| format!("{query}: {found:?} without {wanted}"))
        .collect();
    assert!(missed.is_empty(), "{}", missed.join("\n"));
    // Asked in vain before there was an index.
    for (query, wanted) in &QUERIES[..3] {
        assert_eq!(found(&index, query, 1), [*wanted], "{query}");
    }
}

/// The first result's first run must use the protocol that the question is about. Packing has checked its claims.
#[test]
#[ignore = "slow"]
fn the_three_questions_of_the_exam_lead_to_runs_that_answer_them() {
    let (index, terms) = (index(), terms());
    let answers = [
        ("version vector", "quorum", "n1 keeps both values"),
        ("why can Raft never have two leaders in one term", "raft", "n2 has only one vote"),
        ("why does two-phase commit block", "two-phase-commit", "Bo waits for k2"),
    ];
    for (question, protocol, told) in answers {
        let term = called(&terms, found(&index, question, 1)[0]).expect(question);
        let see = term.see.iter().find(|see| see.run().is_some()).expect(question);
        let run = link::decode(&see.address[RUN.len()..]).expect("a link").scenario;
        assert_eq!(run.protocol.name, protocol, "{question}");
        assert!(format!("{} {}", see.say, run.note).contains(told), "{question}: {}", see.say);
    }
}

/// That the index can be packed says that no link is dead.
#[test]
fn every_scene_and_every_guided_run_leads_to_the_index() {
    let files = scene_pack::read_content(&folder("")).expect("no mistakes");
    for stage in [Stage::Theatre, Stage::Cluster, Stage::Slider] {
        let scenes = files.iter().map(|one| &one.scene).filter(|scene| scene.stage == stage);
        let mut counted = 0;
        // The start page has nothing to explain.
        for scene in scenes.filter(|scene| !scene.beats.is_empty() && !scene.card.is_empty()) {
            let links = scene.linked().flat_map(|text| terms_in(text)).count();
            assert!(links > 0, "{} explains none of its words", scene.slug);
            counted += 1;
        }
        assert!(counted >= 10, "{counted}");
    }
}

#[test]
#[ignore = "slow"]
fn a_term_is_found_by_each_of_its_names() {
    let terms = terms();
    for (name, slug) in [
        ("linearizable", "linearizability"),
        ("timeouts", "timeout"),
        ("monotonic-writes", "session-guarantees"),
        ("2PC", "two-phase-commit"),
    ] {
        assert_eq!(called(&terms, name).map(|term| &*term.slug), Some(slug), "{name}");
    }
    assert_eq!(called(&terms, "nothing"), None);
}

/// People have sent these addresses to each other.
#[test]
#[ignore = "slow"]
fn every_published_address_leads_to_its_term() {
    let terms = terms();
    for line in include_str!("addresses.txt").lines().filter(|line| !line.starts_with('#')) {
        let wanted = line.split(' ').next();
        for address in line.split(' ') {
            assert_eq!(called(&terms, address).map(|term| &*term.slug), wanted, "{address}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_related_name_finds_its_own_entry_first_and_otherwise_the_term_that_lists_it() {
    let (index, terms) = (index(), terms());
    for (name, wanted) in [
        ("Byzantine fault tolerance", "byzantine-fault-tolerance"),
        ("multi-leader", "multi-leader-replication"),
        ("version vector", "version-vector"),
        ("SLO", "service-level-objective"),
        ("commit index", "committed"),
        ("dissemination quorum", "masking-quorum"),
    ] {
        assert_eq!(found(&index, name, 1), [wanted], "{name}");
        assert_eq!(called(&terms, name).map(|term| &*term.slug), Some(wanted), "{name}");
    }
}

/// FLP is about delays. A run in which only symmetry keeps a leader from being elected would teach something else.
#[test]
fn the_run_for_flp_elects_no_leader_with_any_seed_until_its_network_is_fast() {
    let run = std::fs::read_to_string(folder("runs/consensus/flp.toml")).expect("a run");
    let elects = |run: &str, seed| {
        let scenario = Scenario { seed, ..text::parse(run).expect("a scenario") };
        let mut session = Session::new(scenario).expect("it is valid");
        session.seek(Time::ZERO + Span::from_s(20), u64::MAX);
        let mut window = Window::since(&mut session, Time::ZERO);
        let times = |node| window.value(&format!("noted.{node}.became-leader")).expect("a count");
        ["n1", "n2", "n3"].map(times).iter().any(|times| *times != Value::Number(0.0))
    };
    for seed in 1..=5 {
        assert!(!elects(&run, seed), "seed {seed}");
        assert!(elects(&run.replace("base_ms = 400", "base_ms = 4"), seed), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn unfinished_and_mistyped_words_are_understood_and_nonsense_is_not() {
    let index = index();
    for (typed, wanted) in [
        ("vec", "vector-clock"),
        ("Quorums", "quorum"),
        ("qourum", "quorum"),
        ("splitbrain", "split-brain"),
        ("3 phase commit", "three-phase-commit"),
        ("what is ra", "raft"),
    ] {
        assert_eq!(found(&index, typed, 1), [wanted], "{typed}");
    }
    for nonsense in ["", "  ?", "what is the", "xyzzy", "pizza"] {
        assert_eq!(found(&index, nonsense, 3), [""; 0], "{nonsense}");
    }
}

/// That it can be packed says that every claim is true at its moment.
#[test]
#[ignore = "slow"]
fn every_term_is_complete_and_its_runs_open_at_their_moments() {
    let terms = terms();
    assert!(terms.len() >= 90, "{}", terms.len());
    for term in &terms {
        assert!(!term.questions.is_empty() && !term.typed.is_empty(), "{}", term.name);
        for see in term.see.iter().filter(|see| see.run().is_some()) {
            let shared = link::decode(&see.address[RUN.len()..]).expect("a link");
            let caption = shared.scenario.bookmarks.iter().find(|bookmark| bookmark.at == shared.until);
            assert_eq!(caption.map(|bookmark| &bookmark.caption), Some(&see.say), "{}", term.name);
            assert!(shared.hash.is_some() && shared.until > Time::ZERO, "{}", term.name);
        }
    }
    let shown: BTreeSet<String> = terms
        .iter()
        .flat_map(|term| &term.see)
        .filter(|see| see.run().is_some())
        .map(|see| link::decode(&see.address[RUN.len()..]).expect("a link").scenario.title)
        .collect();
    let files =
        read_folder(&folder("terms"), "toml", |_, text| Ok(text.to_owned())).expect("readable").concat();
    let runs: BTreeSet<&str> =
        files.split("run = \"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    assert_eq!(shown.len(), runs.len(), "two runs have the same title");
}

#[test]
fn what_is_wrong_is_told_with_its_line_and_its_field() {
    let places = Places::around(&folder("terms")).expect("runs and scenes");
    let problems = |see: &str| {
        let file = format!("topic = \"Reads\"\n[[terms]]\nname = \"stale read\"\nsays = \"Old.\"\n{see}");
        let problems = add_topic(&file, &places, &mut Vec::new()).err().unwrap_or_default();
        problems.iter().map(ToString::to_string).collect::<Vec<_>>()
    };
    let see = |claim: &str| {
        format!("see = {{ run = \"stale-read\", at_ms = 302, say = \"Old.\", claims = [\"{claim}\"] }}")
    };
    assert_eq!(problems(&see("told.bo = 1 and holds.n1.k1 = 2")), [""; 0]);
    assert_eq!(
        problems(&see("told.bo = 2")),
        ["line 5: terms[1].see[1].claims[1]: this is not true at that moment: told.bo is 1"]
    );
    assert_eq!(
        problems(&see("told.nobody = 2")),
        ["line 5: terms[1].see[1].claims[1]: this is not true at that moment: told.nobody is not known"]
    );
    assert_eq!(
        problems(&see("told.bo = 1").replace("stale-read", "stale-reed"))[0],
        "line 5: terms[1].see[1].run: nothing is called \"stale-reed\"; did you mean \"stale-read\"?"
    );
    assert_eq!(problems("sees = 1"), ["line 5: terms[1].sees: unknown field; did you mean \"see\"?"]);
    assert_eq!(problems(&see("told.bo = 1").replace("at_ms = 302", "at = '0.302s'")), [""; 0]);
    assert!(problems(&see("told.bo = 1").replace("at_ms", "at"))[0].contains("did you mean \"at_ms\""));
    assert_eq!(
        problems("also = [\n'old read',\n3]"),
        ["line 7: terms[1].also[2]: expected a string, but found integer `3`"]
    );
    assert_eq!(
        problems("[[terms.questions]]\nask = 'Why?'"),
        ["line 5: terms[1].questions[1]: missing field `say`"]
    );
    assert!(
        problems("see = { run = 'stale-read' }")[0].starts_with("line 5: terms[1].see[1]: expected either")
    );
}
