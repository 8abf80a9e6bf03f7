//! Single-decree Paxos: known runs, its flaws, and agreement under random faults.

use netsplit_protocols::paxos::{ATTEMPTS, Asked, Flaw, Note, Paxos, Settings};
use netsplit_scenario::Session;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId, Value};
use netsplit_sim::protocol::{Described, Promise, Reason};
use netsplit_sim::random::{Jitter, Purpose, stream};
use netsplit_sim::setup::{Home, Pace};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;
use netsplit_test_seeds::scaled;
use netsplit_tests::clusters;
use netsplit_tests::scripted::{self, call, captions, delay, fault, lanes, notes, outcomes, seek, violation};
use netsplit_tests::trials::broken;

const LOST: Outcome = Outcome::Refused(Reason::AlreadyChosen);

/// The acceptors are n1 to n3, and the proposers n4 and n5.
fn play(settings: &str, steps: &[String], until_ms: u64) -> Session {
    let mut session = scripted::session(&format!("name = 'paxos', proposers = 2, {settings}"), 5, steps);
    seek(&mut session, until_ms);
    session
}

fn one_after_the_other() -> Vec<String> {
    vec![call(0, "write", 4), call(100, "write", 5)]
}

/// n4's `Accept` reaches n2 after n5 has got its own value chosen.
fn late_accept() -> Vec<String> {
    vec![delay("Accept", 4, 2, 200), call(0, "write", 4), call(100, "write", 5)]
}

#[test]
fn an_uncontended_proposal_takes_two_round_trips_and_12_messages() {
    let mut session = play("ask = 'all'", &[call(0, "write", 4)], 1);
    let expected = ["prepare 1", "promise 1", "accept 1: v1", "accepted 1"].map(|caption| [caption; 3]);
    assert_eq!(captions(&session, 5_000), expected.as_flattened());
    for (ms, acceptor, proposer) in [
        (25, "promised 1", "preparing 1"),
        (45, "accepted v1 (1)", "proposing v1"),
        (55, "accepted v1 (1)", "learned v1"),
    ] {
        seek(&mut session, ms);
        assert_eq!(lanes(&session), [acceptor, acceptor, acceptor, proposer, ""]);
    }
    seek(&mut session, 61);
    assert_eq!(outcomes(&session), [Outcome::Written]);
}

#[test]
fn a_later_proposer_adopts_the_chosen_value() {
    let mut session = play("ask = 'majority'", &one_after_the_other(), 101);
    let expected =
        ["prepare 2", "prepare 2", "promise 2, accepted v1 (1)", "promise 2", "accept 2: v1", "accept 2: v1"];
    assert_eq!(captions(&session, 35), expected);
    seek(&mut session, 125);
    assert_eq!(
        lanes(&session),
        ["accepted v1 (1)", "promised 2, accepted v1 (1)", "promised 2", "learned v1", "preparing 2"]
    );
    seek(&mut session, 200);
    assert_eq!(outcomes(&session), [Outcome::Written, LOST]);
    assert_eq!((notes(&session, "adopted"), notes(&session, "learned")), (1, 2));
}

#[test]
fn a_rejected_proposer_retries_with_a_higher_number_at_all_acceptors() {
    let mut session = play("ask = 'majority'", &late_accept(), 200);
    let sent = captions(&session, 1_000);
    assert_eq!(sent[..4], ["no: promised 2", "prepare 3", "prepare 3", "prepare 3"]);
    seek(&mut session, 1_200);
    assert_eq!(outcomes(&session), [LOST, Outcome::Written]);
}

#[test]
fn only_one_value_is_chosen_whenever_the_second_proposer_starts() {
    let mut winners = Vec::new();
    for start in (0..200).step_by(3) {
        let mut steps = [(100, 4), (start, 5)];
        steps.sort_unstable();
        let mut session =
            play("ask = 'majority'", &steps.map(|(at, client)| call(at, "write", client)), 3_000);
        assert_eq!(violation(&mut session, "agreement"), None, "{start}");
        let operations = session.cluster().history().operations.iter();
        let won: Vec<_> =
            operations.filter(|one| one.outcome == Outcome::Written).map(|one| one.client.0).collect();
        assert_eq!(won.len(), 1, "{start}");
        winners.extend(won);
    }
    assert!(winners.contains(&3) && winners.contains(&4));
}

#[test]
fn a_read_finds_the_key_empty_or_learns_the_chosen_value() {
    // The last client asks an acceptor, which redirects it.
    let steps = [call(0, "read", 4), call(100, "write", 4), call(200, "read", 2)];
    let session = play("ask = 'all'", &steps, 2_000);
    assert_eq!(outcomes(&session), [Outcome::Read(None), Outcome::Written, Outcome::Read(Some(Value(2)))]);
    assert_eq!(notes(&session, "adopted"), 0);
}

#[test]
fn an_acceptor_redirects_to_another_proposer_after_its_usual_one_has_crashed() {
    let steps = [fault(0, "crash", 4), call(0, "write", 1), call(21_000, "write", 1)];
    let session = play("ask = 'all'", &steps, 22_000);
    assert!(matches!(outcomes(&session)[..], [Outcome::Unknown(_), Outcome::Written]));
}

#[test]
fn a_read_does_not_rely_on_responses_from_before_it_began() {
    let slow = [delay("Report", 1, 4, 200), delay("Report", 2, 4, 200)];
    let steps = [&slow[..], &[call(0, "read", 4), call(30, "write", 5), call(150, "read", 4)]].concat();
    let session = play("ask = 'all'", &steps, 2_000);
    assert_eq!(outcomes(&session), [Outcome::Read(None), Outcome::Written, Outcome::Read(Some(Value(2)))]);
}

#[test]
fn reads_of_an_empty_key_do_not_delay_a_write() {
    let steps = [call(0, "write", 4), call(5, "read", 5)];
    assert_eq!(outcomes(&play("ask = 'all'", &steps, 61)), [Outcome::Written, Outcome::Read(None)]);
}

#[test]
fn a_proposer_without_a_majority_gives_up() {
    let steps = [fault(0, "crash", 1), fault(0, "crash", 2), call(0, "write", 4), call(1, "read", 4)];
    let session = play("ask = 'all'", &steps, 10_000);
    assert!(matches!(outcomes(&session)[..], [Outcome::Unknown(_), Outcome::Refused(_)]));
    assert_eq!(notes(&session, "retried") + 1, usize::from(ATTEMPTS));
}

#[test]
fn the_acceptors_stay_the_same_during_a_run() {
    let change = "at_ms = 1, action = 'configure', parameters = { proposers = 4 }".to_owned();
    let steps = [change, fault(2, "crash", 4), fault(3, "restart", 4), call(5, "write", 4)];
    assert_eq!(captions(&play("ask = 'all'", &steps, 6), 1_000).len(), 12);
}

#[test]
fn each_flaw_lets_a_second_value_be_chosen() {
    let restart =
        vec![call(0, "write", 4), fault(70, "crash", 2), fault(80, "restart", 2), call(100, "write", 5)];
    let (first, second) =
        ("a majority (n1, n2) accepted v1 in proposal 1", "a majority (n2, n3) accepted v2 in proposal 2");
    for (flaw, steps, [first, second]) in [
        ("ignores-accepted", one_after_the_other(), [first, second]),
        ("breaks-promises", late_accept(), [second, first]),
        ("forgets-on-restart", restart, [first, second]),
    ] {
        assert_eq!(violation(&mut play("ask = 'majority'", &steps, 2_000), "agreement"), None, "{flaw}");
        let mut session = play(&format!("ask = 'majority', flaw = '{flaw}'"), &steps, 2_000);
        let sentence = format!("Two different values were chosen for k1: {first}, and then {second}.");
        assert_eq!(violation(&mut session, "agreement"), Some(sentence));
    }
}

/// Three clients compete for one key, while messages are lost, duplicated and reordered, and nodes crash and restart.
fn faulty_run(seed: u64, flaw: Flaw) -> Cluster {
    let mut random = stream(seed, Purpose::Faults, 0, 0);
    let (acceptors, proposers) = (3 + random.below(3) as u16, 3 * random.below(2) as u16);
    let nodes = acceptors + proposers;
    let mut setup = clusters::racy(seed, nodes, 3);
    for (index, client) in (1..).zip(&mut setup.clients) {
        (client.pace, client.home) = (Pace::Silent, Home::Node(NodeId(nodes - index)));
    }
    setup.network.jitter = Jitter::Exponential { mean_ms: 6.0 };
    (setup.network.loss, setup.network.duplicate) = (0.2 * random.unit(), 0.2 * random.unit());
    let ask = [Asked::All, Asked::Majority][random.below(2) as usize];
    let settings =
        Settings { proposers, ask, retry: Span::from_ms(40), announce: random.below(2) == 1, flaw };
    let mut cluster = clusters::start::<Paxos>(&setup, &settings);
    let key = Key(0);
    for step in 0..16 {
        cluster.run_until(cluster.now() + Span(random.below(Span::from_ms(15).0)), u64::MAX);
        let (node, client) = (NodeId(random.below(nodes.into()) as u16), ClientId(step % 3));
        cluster.act(&match random.below(8) {
            0 | 1 => Action::Operate(client, Call::Write { key, value: Value::FRESH }),
            2 => Action::Operate(client, Call::Cas { key, from: None, to: Value::FRESH }),
            3 => Action::Operate(client, Call::Read { key }),
            4 => Action::Crash(node),
            5 => Action::CrashUnsynced(node),
            6 => Action::Isolate(node.into()),
            _ => Action::HealAll,
        });
        if random.below(2) == 0 {
            (0..nodes).for_each(|node| cluster.act(&Action::Restart(NodeId(node))));
        }
    }
    cluster.act(&Action::HealAll);
    cluster.run_until(Time::ZERO + Span::from_ms(500), u64::MAX);
    cluster
}

#[test]
#[ignore = "slow"]
fn two_values_are_never_chosen_in_faulty_runs() {
    let (mut decided, mut contended) = (0, 0);
    for seed in 0..scaled(10_000) {
        let cluster = faulty_run(seed, Flaw::None);
        assert_eq!(broken(&cluster, &[Promise::Agreement, Promise::Linearizable]), [], "seed {seed}");
        let has_note = |wanted: Note| {
            cluster
                .trace()
                .kept()
                .iter()
                .any(|event| matches!(event.kind, EventKind::Noted { note, .. } if note == wanted.kind()))
        };
        decided += u32::from(has_note(Note::Learned));
        contended += u32::from(has_note(Note::Adopted));
    }
    assert!(
        decided > scaled(8_000) && contended > scaled(2_000),
        "{decided} learned a value, and {contended} adopted one"
    );
}

#[test]
fn the_same_faulty_runs_catch_every_flaw() {
    for flaw in [Flaw::IgnoresAccepted, Flaw::BreaksPromises, Flaw::ForgetsOnRestart] {
        let is_caught = |seed| !broken(&faulty_run(seed, flaw), &[Promise::Agreement]).is_empty();
        assert!((0..2_000).any(is_caught), "{flaw:?}");
    }
}
