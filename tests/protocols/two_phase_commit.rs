//! Two-phase commit: when participants block, and which nodes can unblock them.

use netsplit_checkers::Verdict;
use netsplit_protocols::two_phase_commit::{Asked, Refusal, Settings, TwoPhaseCommit};
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::{Frame, Leaderless, Status};
use netsplit_sim::history::{Call, Many, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId, Value};
use netsplit_sim::protocol::{Fault, Settings as _};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::{ClientSetup, Home, LinkQuality, Mix, NodeSetup, Pace, Position, Setup};
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;
use netsplit_tests::clusters;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
/// k2 and k3, which are on n2 and n3.
const PAIR: Many = Many::Pair { first: Key(1), second: Key(2) };
/// Asks n1.
const C1: ClientId = ClientId(0);
/// Asks n2.
const C2: ClientId = ClientId(1);

/// Three nodes and two clients; every message takes 10 ms. So what c1 asks at 0 ms is on the participants at 20 ms, their
/// votes are back at 30 ms, and the verdict arrives at 40 ms.
fn cluster(asked: Asked) -> Cluster {
    let client =
        |home| ClientSetup { home: Home::Node(home), timeout: Span::from_s(10), ..ClientSetup::default() };
    let setup = Setup {
        seed: 1,
        sites: Vec::new(),
        nodes: (1..=3).map(|n| NodeSetup::new(format!("n{n}"), Position::default())).collect(),
        clients: vec![client(N1), client(N2)],
        network: LinkQuality { base: Span::from_ms(10), ..LinkQuality::default() },
        links: Vec::new(),
        keys: 6,
    };
    clusters::start::<TwoPhaseCommit>(&setup, &Settings { asked, ..Settings::defaults(3) })
}

fn until(machine: &mut Cluster, ms: u64) {
    machine.run_until(Time::ZERO + Span::from_ms(ms), u64::MAX);
}

/// The rows of a table in the inspector.
fn rows(machine: &Cluster, node: NodeId, title: &str) -> Vec<Vec<String>> {
    let mut tables = machine.inspect(node).tables.into_iter();
    tables.find(|table| table.title == title).expect("the inspector shows it").rows
}

fn why(machine: &Cluster) -> Option<Leaderless> {
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    frame.leaderless
}

/// How many keys each node has a value of.
fn written(machine: &Cluster) -> [usize; 3] {
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    [N1, N2, N3].map(|node| frame.nodes[node.index()].replica.keys.len())
}

fn outcomes(machine: &Cluster) -> Vec<Outcome> {
    machine.history().operations.iter().map(|operation| operation.outcome).collect()
}

fn lanes(machine: &Cluster) -> [String; 3] {
    [N1, N2, N3].map(|node| machine.lane(node, Key(0)).caption.map(|one| one.text).unwrap_or_default())
}

#[test]
fn the_lanes_follow_a_commit() {
    let mut machine = cluster(Asked::Everyone);
    assert_eq!(lanes(&machine), [""; 3]);
    machine.act(&Action::Ask(C1, PAIR));
    for (ms, expected) in [
        (15, ["waiting for votes", "", ""]),
        (25, ["waiting for votes", "voted yes", "voted yes"]),
        (35, ["decided: commit", "voted yes", "voted yes"]),
        (500, ["decided: commit", "committed", "committed"]),
    ] {
        until(&mut machine, ms);
        assert_eq!(lanes(&machine), expected, "at {ms} ms");
    }
}

#[test]
fn the_lanes_follow_an_abort_after_the_coordinator_restarts() {
    let mut machine = cluster(Asked::Coordinator);
    machine.act(&Action::Ask(C1, PAIR));
    until(&mut machine, 25);
    machine.act(&Action::Crash(N1));
    until(&mut machine, 1_000);
    assert_eq!(lanes(&machine), ["", "voted yes", "voted yes"]);
    machine.act(&Action::Restart(N1));
    until(&mut machine, 2_000);
    assert_eq!(lanes(&machine), ["decided: abort", "aborted", "aborted"]);
}

#[test]
fn both_shards_are_stuck_if_the_coordinator_is_lost_before_the_verdict() {
    let mut machine = cluster(Asked::Everyone);
    machine.act(&Action::Ask(C1, PAIR));
    until(&mut machine, 25);
    assert_eq!(why(&machine), None, "the verdict is to come");
    machine.act(&Action::Crash(N1));
    until(&mut machine, 100);
    machine.act(&Action::Operate(C2, Call::Read { key: Key(1) }));
    until(&mut machine, 5_000);
    assert_eq!(why(&machine), Some(Leaderless::InDoubt { node: N2, other: Some(N3), coordinator: N1 }));
    let pair = "write k2 and k3";
    assert_eq!(rows(&machine, N2, "In doubt"), [[pair, "n1", "n3", "20.0 ms"]]);
    assert_eq!(rows(&machine, N3, "In doubt"), [[pair, "n1", "n2", "20.0 ms"]]);
    assert_eq!(rows(&machine, N2, "Blocked requests"), [["read k2", "c2", pair, "110.0 ms"]]);
    // Its log says nothing of a commit, so it was an abort.
    machine.act(&Action::Restart(N1));
    until(&mut machine, 5_300);
    assert_eq!((why(&machine), rows(&machine, N2, "In doubt").len(), written(&machine)), (None, 0, [0; 3]));
    assert_eq!(outcomes(&machine)[2], Outcome::Read(None));
}

#[test]
fn a_participant_that_knows_the_verdict_tells_one_that_does_not() {
    let after = |asked: Asked| {
        let mut machine = cluster(asked);
        machine.act(&Action::Ask(C1, PAIR));
        until(&mut machine, 35);
        machine.act(&Action::Cut(N1.into(), N3.into()));
        until(&mut machine, 1_000);
        assert_eq!(outcomes(&machine), [Outcome::Written; 2], "the client was told");
        (why(&machine), written(&machine))
    };
    assert_eq!(after(Asked::Everyone), (None, [0, 1, 1]));
    let alone = Leaderless::InDoubt { node: N3, other: None, coordinator: N1 };
    assert_eq!(after(Asked::Coordinator), (Some(alone), [0, 1, 0]));
}

/// One that was never asked can settle it too: it promises never to say yes.
#[test]
fn a_participant_that_has_not_voted_settles_it() {
    let mut machine = cluster(Asked::Everyone);
    machine.act(&Action::Cut(N1.into(), N3.into()));
    machine.act(&Action::Ask(C1, PAIR));
    until(&mut machine, 25);
    machine.act(&Action::Crash(N1));
    until(&mut machine, 400);
    assert_eq!((why(&machine), rows(&machine, N2, "In doubt").len()), (None, 0));
}

#[test]
fn a_verdict_in_the_log_is_carried_out_after_a_crash() {
    let mut machine = cluster(Asked::Coordinator);
    machine.act(&Action::Ask(C1, PAIR));
    until(&mut machine, 35);
    machine.act(&Action::Isolate(N1.into()));
    machine.act(&Action::CrashUnsynced(N1));
    until(&mut machine, 500);
    assert_eq!(why(&machine), Some(Leaderless::InDoubt { node: N2, other: Some(N3), coordinator: N1 }));
    let open = [["write k2 and k3", "acknowledgement", "n2, n3", "30.0 ms"]];
    assert_eq!(rows(&machine, N1, "Coordinated transactions"), open, "what its disk holds");
    machine.act(&Action::HealAll);
    machine.act(&Action::Restart(N1));
    until(&mut machine, 600);
    assert_eq!((rows(&machine, N1, "Coordinated transactions").len(), written(&machine)), (0, [0, 1, 1]));
}

/// More writes of another key pass meanwhile than a node remembers the answers to.
#[test]
fn a_promise_is_kept_however_late_the_verdict_comes() {
    let mut machine = cluster(Asked::Coordinator);
    machine.act(&Action::Ask(C1, PAIR));
    until(&mut machine, 35);
    machine.act(&Action::Cut(N1.into(), N3.into()));
    for n in 0..600 {
        until(&mut machine, 100 + n);
        machine.act(&Action::Operate(C2, Call::Write { key: Key(5), value: Value::FRESH }));
    }
    machine.act(&Action::Operate(C2, Call::Read { key: Key(2) }));
    until(&mut machine, 1_000);
    assert_eq!((written(&machine), outcomes(&machine).pop()), ([0, 1, 1], Some(Outcome::Pending)));
    machine.act(&Action::Heal(N1.into(), N3.into()));
    until(&mut machine, 1_500);
    assert_eq!(
        (written(&machine), outcomes(&machine).pop()),
        ([0, 1, 2], Some(Outcome::Read(Some(Value(2)))))
    );
}

#[test]
fn a_transaction_that_finds_a_key_held_is_refused_and_changes_nothing() {
    let mut machine = cluster(Asked::Everyone);
    machine.act(&Action::Ask(C1, PAIR));
    machine.act(&Action::Ask(C2, Many::Pair { first: Key(2), second: Key(3) }));
    until(&mut machine, 200);
    let refused = Outcome::Refused(Refusal::KeyIsLocked.reason());
    assert_eq!(outcomes(&machine), [Outcome::Written, Outcome::Written, refused, refused]);
    assert_eq!(written(&machine), [0, 1, 1]);
}

/// Runs full of faults stop, and go on without any further change of the cluster or question of a client. Who is said to
/// be stuck stays in doubt, and if nobody is, nobody does.
#[test]
fn what_is_said_of_a_missing_verdict_comes_true() {
    let entry = netsplit_protocols::find("two-phase-commit").expect("registered");
    let (mut stuck, mut ended) = (0, 0);
    for seed in 0..scaled(600) {
        let mut random = stream(seed, Purpose::Faults, 6, 1);
        let nodes = 2 + random.below(4) as u16;
        let mut setup = clusters::racy(seed, nodes, 3);
        setup.clients.iter_mut().for_each(|client| client.mix = Mix { pair: 1, ..Mix::default() });
        let parameters = clusters::random_parameters(&(entry.about)(), nodes, &mut random);
        let faults = [Fault::Cut, Fault::OneWayCut, Fault::Crash, Fault::UnsyncedCrash, Fault::Pause];
        let plan = FaultPlan {
            seed,
            faults: faults.map(|fault| FaultRate { fault, per_minute: 300.0, nodes: None }).to_vec(),
            lasting: Span::from_ms(200 + random.below(2_000)),
            from: Time::ZERO,
            until: Time::ZERO + Span::from_ms(500 + random.below(1_500)),
        };
        let mut machine = (entry.build)(&setup, &parameters.clone().into());
        for (at, action) in plan.actions(&setup).into_iter().filter(|(at, _)| *at < plan.until) {
            machine.run_until(at, u64::MAX);
            machine.act(&action);
        }
        machine.run_until(plan.until, u64::MAX);
        (0..3).for_each(|client| machine.act(&Action::SetPace(ClientId(client), Pace::Silent)));
        let doubts = |machine: &Cluster| {
            let mut frame = Frame::default();
            machine.frame(&mut frame);
            let up = frame.nodes.iter().filter(|node| node.status == Status::Up).map(|node| node.id);
            up.filter(|&node| !rows(machine, node, "In doubt").is_empty()).collect::<Vec<NodeId>>()
        };
        // What is on its way may still begin a transaction, or tell a verdict. It lands first.
        machine.run_until(machine.now() + Span::from_ms(60), u64::MAX);
        let (said, before) = (why(&machine), doubts(&machine));
        machine.run_until(machine.now() + Span::from_s(3), u64::MAX);
        let after = doubts(&machine);
        let case = format!("seed {seed}, {parameters:?}: {said:?}, in doubt {before:?} and then {after:?}");
        match said {
            Some(Leaderless::InDoubt { node, other, .. }) => {
                stuck += 1;
                assert!(after.contains(&node) && other.is_none_or(|other| after.contains(&other)), "{case}");
            }
            _ => {
                ended += usize::from(!before.is_empty());
                assert!(after.is_empty(), "{case}");
            }
        }
    }
    assert!(
        stuck > scaled(60) && ended > scaled(5),
        "{stuck} were stuck, and {ended} were in doubt for a while"
    );
}

/// A client that writes two keys together, and two that read both, in a cluster that splits its keys like this.
fn read_atomic(split: &str) -> (Verdict, usize) {
    let client = |name: &str, mix: &str| {
        format!(
            "[[clients]]\nname = \"{name}\"\npace = {{ kind = \"closed\", think_ms = 3 }}\nmix = {{ {mix} = 1 }}\n"
        )
    };
    let clients = [client("c1", "pair"), client("c2", "query_all"), client("c3", "query_all")].concat();
    let scenario = format!(
        "keys = 2\n[network]\njitter = {{ kind = \"exponential\", mean_ms = 2.0 }}\n{split}\n\
         [[nodes]]\nname = \"n1\"\n[[nodes]]\nname = \"n2\"\n[[nodes]]\nname = \"n3\"\n{clients}"
    );
    let scenario = text::parse(&scenario).unwrap_or_else(|problems| panic!("{problems:?}"));
    let mut session = Session::new(scenario).unwrap_or_else(|problems| panic!("{problems:?}"));
    session.seek(Time::ZERO + Span::from_s(2), u64::MAX);
    let exact = session.cluster().history().queries.iter().filter(|query| query.is_exact()).count();
    let verdict =
        session.check_results().iter().find(|(name, _)| *name == "read-atomic").expect("it is judged");
    (verdict.1.clone(), exact)
}

#[test]
fn a_pair_is_seen_half_written_in_shards_and_never_here() {
    let shards = "[protocol]\nname = \"single\"\n[partitioning]\nscheme = \"modulo\"\nreplicas = 1";
    let (Verdict::Broken(witness), _) = read_atomic(shards) else { panic!("nobody saw half") };
    assert!(witness.sentence.contains("saw half of what c1 had written together"), "{}", witness.sentence);
    let (verdict, exact) = read_atomic("[protocol]\nname = \"two-phase-commit\"");
    assert_eq!(verdict, Verdict::Holds);
    assert!(exact > 100, "{exact} queries were answered");
}
