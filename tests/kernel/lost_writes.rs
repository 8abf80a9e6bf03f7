//! Checks the kernel's count of lost writes, which it keeps during a run, against the disks at the end of thousands of runs
//! with random faults.

use std::collections::BTreeSet;

use netsplit_protocols::ALL;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{Call, Many, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId, OpId, Value};
use netsplit_sim::protocol::Fault;
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;
use netsplit_tests::trials::Subject;
use netsplit_tests::{clusters, mutants};

/// Writes of a run: so few that no log is compacted, and that a replica shows its whole log.
const WRITES: u32 = 40;
/// Faults and writes go on this long.
const ACTIVE: Span = Span::from_s(2);
/// Then everything is mended, and the copies may become equal.
const QUIET: Span = Span::from_s(8);

/// A run with all kinds of faults, also those that the protocol does not survive, and with random commands.
fn faulty(entry: &Subject, seed: u64, keys: u32) -> Cluster {
    let about = (entry.about)();
    let mut random = stream(seed, Purpose::Faults, 7, 0);
    let nodes = 1 + random.below(5) as u16;
    let mut setup = clusters::racy(seed, nodes, 3);
    setup.keys = keys;
    setup.clients.iter_mut().for_each(|client| client.pace = Pace::Silent);
    let mut parameters = clusters::random_parameters(&about, nodes, &mut random);
    if let Some(place) = about.parameters.iter().position(|parameter| parameter.id == "snapshot") {
        parameters[place] = 0;
    }
    let configuration = parameters.into();
    let calls = (entry.calls)(&configuration);
    let faults = Fault::ALL.into_iter().filter(|fault| *fault != Fault::Lie && random.below(2) == 0);
    let faults: Vec<Fault> = faults.collect();
    let rate = |fault| FaultRate { fault, per_minute: 60.0 * random.unit(), nodes: None };
    let plan = FaultPlan {
        seed,
        faults: faults.into_iter().map(rate).collect(),
        lasting: Span::from_ms(50 + random.below(900)),
        from: Time::ZERO,
        until: Time::ZERO + ACTIVE,
    };
    let mut script = plan.actions(&setup);
    let mut at = || Time(random.below(ACTIVE.0));
    for n in 0..WRITES {
        if about.transactions {
            // Every second write comes with the one before it.
            let many = Many::Pair { first: Key(n), second: Key(n + 1) };
            script.extend((n % 2 == 0).then(|| (at(), Action::Ask(ClientId((n % 3) as u16), many))));
            continue;
        }
        let (key, value) = (Key(n % keys), Value(u64::from(n) + 1));
        let call = match calls[1] {
            netsplit_sim::history::CallKind::Write => Call::Write { key, value },
            netsplit_sim::history::CallKind::Add => Call::Add { key, amount: 1 },
            _ => Call::Insert { key, value },
        };
        script.push((at(), Action::Operate(ClientId((n % 3) as u16), call)));
    }
    let mut random = stream(seed, Purpose::Faults, 7, 1);
    for command in 0..about.commands.len() as u8 {
        if random.below(3) > 0 {
            continue;
        }
        let target = about.commands[usize::from(command)].target.then_some(NodeId(0));
        let node = NodeId(random.below(u64::from(nodes)) as u16);
        script.push((Time(random.below(ACTIVE.0)), Action::Command(node, command, target)));
    }
    script.sort_by_key(|(at, _)| *at);
    let mut machine = (entry.build)(&setup, &configuration);
    for (at, action) in script {
        machine.run_until(at, u64::MAX);
        machine.act(&action);
    }
    machine.run_until(Time::ZERO + ACTIVE, u64::MAX);
    machine.act(&Action::HealAll);
    for node in (0..nodes).map(NodeId) {
        machine.act(&Action::Resume(node));
        machine.act(&Action::Restart(node));
    }
    machine.run_until(Time::ZERO + ACTIVE + QUIET, u64::MAX);
    // What was only in a memory does not count.
    for node in (0..nodes).map(NodeId) {
        machine.act(&Action::Crash(node));
        machine.act(&Action::Restart(node));
    }
    machine.run_until(machine.now() + QUIET, u64::MAX);
    machine
}

/// The acknowledged writes that no disk shows at the end: neither as a value nor in a log. Nothing if a log is too long
/// to be shown whole.
fn gone(machine: &Cluster) -> Option<BTreeSet<OpId>> {
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    let mut left = BTreeSet::new();
    for node in &frame.nodes {
        left.extend(node.replica.keys.iter().map(|key| key.op));
        let log = machine.inspect(node.id).log.unwrap_or_default();
        if log.entries.first().is_some_and(|first| first.index > 1) {
            return None;
        }
        left.extend(log.entries.iter().filter_map(|entry| entry.op));
    }
    let acknowledged = machine.history().operations.iter().filter(|op| op.outcome == Outcome::Written);
    Some(acknowledged.map(|operation| operation.id).filter(|op| !left.contains(op)).collect())
}

fn check(entry: &Subject, seeds: u64, keys: u32) {
    let id = (entry.about)().id;
    let (mut looked, mut runs, mut writes) = (0, 0, 0);
    for seed in 0..seeds {
        let machine = faulty(entry, seed, keys);
        let (Some(gone), losses) = (gone(&machine), machine.losses()) else { continue };
        let counted: BTreeSet<OpId> = losses.iter().map(|loss| loss.op).collect();
        assert_eq!(counted.len(), losses.len(), "{id}, seed {seed}: a write is lost once");
        assert_eq!(counted, gone, "{id}, seed {seed}, {losses:?}");
        looked += 1;
        runs += u64::from(!gone.is_empty());
        writes += gone.len();
    }
    assert!(
        looked * 2 > seeds && runs * 50 > seeds,
        "{id}: {looked} runs, {runs} of them lost {writes} writes"
    );
}

/// Where every write has a key of its own, a write that is lost is a key that is gone.
#[test]
#[ignore = "slow"]
fn what_no_disk_has_at_the_end_was_counted_as_lost() {
    // A Paxos acceptor's value is on its disk, but neither among its keys nor in a log, so `gone` can't see it.
    for entry in ALL.iter().filter(|entry| (entry.about)().id != "paxos") {
        check(&Subject::from(entry), scaled(600), WRITES);
    }
}

/// It makes no difference how many keys there are: a log tells of every write, whoever wrote to that key later.
#[test]
#[ignore = "slow"]
fn it_does_not_depend_on_the_number_of_keys() {
    for id in ["primary-backup", "raft"] {
        check(&netsplit_protocols::find(id).expect("registered").into(), scaled(600), 1);
    }
}

/// Who finds its disk empty after a crash says nothing, and the kernel can't notice: the look at the disks does.
#[test]
fn a_bug_that_loses_silently_is_caught() {
    let bugs = mutants::all().into_iter().filter(|bug| bug.name.contains("finds its disk empty"));
    for bug in bugs {
        let differs = |seed| {
            let machine = faulty(&bug.subject, seed, WRITES);
            gone(&machine).is_some_and(|gone| gone.len() > machine.losses().len())
        };
        assert!((0..100).any(differs), "{}: {}", (bug.subject.about)().id, bug.name);
    }
}
