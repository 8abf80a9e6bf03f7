//! The swarm: checks every protocol's guarantees under the faults of its contract.
//! `make swarm` runs many more seeds of the same trials.
//!
//! A seed decides everything: the size of the cluster, the parameters, which faults occur and when. A
//! failure names the seed and the parameters.

use std::collections::BTreeMap;

use netsplit_protocols::quorum::Rules;
use netsplit_protocols::{ALL, QUORUM};
use netsplit_sim::action::Action;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Fault, Needs, Promise, Reason, Settings, Survives};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{DropCause, EventKind};
use netsplit_test_seeds::scaled;
use netsplit_tests::trials::{Subject, Trial, broken};
use netsplit_tests::{
    clusters, durability_trials, leadership, membership_trials, session_trials, sharded_trials,
};

/// Seeds for each protocol here; `make swarm` runs ten thousand.
const SEEDS: u64 = 300;
/// Seeds for each protocol that elects leaders.
const LEADER_SEEDS: u64 = 90;
/// Seeds for each scheme with each protocol here.
const SPLIT_SEEDS: u64 = 25;
/// Seeds for each way in which the controller changes a group's members.
const MEMBERSHIP_SEEDS: u64 = 50;
/// Seeds for each protocol in the check of `no-lost-writes`. Each scheme gets a tenth.
const DURABILITY_SEEDS: u64 = 100;

#[test]
#[ignore = "slow"]
fn every_protocol_keeps_its_promises_under_its_contract() {
    for entry in ALL {
        let subject = Subject::from(entry);
        let about = (entry.about)();
        let mut seen: BTreeMap<String, u64> = BTreeMap::new();
        for seed in 0..scaled(SEEDS) {
            let trial = Trial::new(&subject, seed);
            let report = trial.report(&subject);
            let (id, parameters) = (about.id, &trial.parameters);
            assert!(report.broken.is_empty(), "{id}, seed {seed}, {parameters:?}: {:?}", report.broken);
            for (sight, times) in report.sights {
                *seen.entry(sight).or_default() += times;
            }
        }
        // The swarm proves nothing about what never happened in it.
        let notes = about.notes.iter().map(|note| format!("note: {}", note.name));
        let missing: Vec<String> = notes.filter(|note| !seen.contains_key(note)).collect();
        // Two may be rarer than that; `make swarm` wants to see them all.
        assert!(missing.len() <= 2, "{} never came to: {missing:?}", about.id);
        let has_deletes = (0..scaled(SEEDS))
            .any(|seed| (entry.calls)(&Trial::new(&subject, seed).parameters).contains(&CallKind::Delete));
        assert_eq!(seen.contains_key("delete: answered"), has_deletes, "{}", about.id);
        for sight in ["read: answered", "read: refused", "write: answered", "fault: cut", "fault: crash"] {
            let expected = !sight.ends_with("refused") || about.id == "quorum";
            assert!(!expected || seen.contains_key(sight), "{}: {sight} was not seen: {seen:?}", about.id);
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_repair_loses_no_write_while_the_check_holds() {
    let mut failures = Vec::new();
    let (mut held, mut at_risk) = (0, 0);
    for (name, subject) in durability_trials::subjects() {
        let seeds = scaled(DURABILITY_SEEDS);
        let seeds = if subject.scheme.is_some() { seeds.div_ceil(10) } else { seeds };
        for seed in 0..seeds {
            match durability_trials::trial(&subject, seed) {
                Ok(moments) => {
                    held += moments.held;
                    at_risk += moments.at_risk;
                }
                Err(why) => failures.push(format!("{name}, {why}")),
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(
        held > 5 * at_risk && at_risk > 0,
        "the check held at {held} moments, and found a risk at {at_risk}"
    );
}

#[test]
#[ignore = "slow"]
fn a_leader_that_reaches_a_majority_stays_in_office() {
    let mut led = Vec::new();
    for entry in ALL {
        let id = (entry.about)().id;
        let trial = |seed| leadership::trial(entry, seed, None).unwrap_or_else(|why| panic!("{id}, {why}"));
        if leadership::elects(entry) {
            let stayed: u32 = (0..scaled(LEADER_SEEDS)).map(trial).sum();
            assert!(u64::from(stayed) >= 3 * scaled(LEADER_SEEDS), "{id}: {stayed}");
            led.push(id);
        }
    }
    assert!(led.contains(&"primary-backup") && led.contains(&"raft"), "{led:?}");
}

#[test]
fn raft_that_skips_its_pre_vote_deposes_healthy_leaders() {
    let entry = netsplit_protocols::find("raft").expect("registered");
    assert!((0..LEADER_SEEDS).any(|seed| leadership::trial(entry, seed, Some(("prevote", "off"))).is_err()));
}

/// Clients that read from a cache see old values, but never older ones than before, nor older than their own writes.
#[test]
#[ignore = "slow"]
fn a_cache_costs_clients_nothing_but_freshness() {
    let mut sessions = 0;
    for entry in ALL {
        let subject = Subject::from(entry);
        let mut cached = 0;
        for seed in 0..scaled(SEEDS / 3) {
            let mut trial = Trial::new(&subject, seed);
            for client in &mut trial.setup.clients {
                client.cache = Span::from_ms(1 + seed % 40);
                // Several operations at once: their answers overtake each other.
                if seed % 2 == 1 {
                    client.pace = Pace::Open { per_second: 150.0 };
                }
            }
            let promises = &mut trial.contract.promises;
            if let Some(strongest) = promises.iter_mut().find(|one| **one == Promise::Linearizable) {
                *strongest = Promise::ReadYourWrites;
                promises.push(Promise::MonotonicReads);
            }
            sessions += usize::from(promises.contains(&Promise::ReadYourWrites));
            let machine = trial.run(&subject);
            let broken = broken(&machine, &trial.contract.promises);
            assert!(broken.is_empty(), "{}, seed {seed}: {broken:?}", (entry.about)().id);
            cached += machine.history().operations.iter().filter(|read| read.node.is_none()).count();
        }
        assert!(cached > scaled(1_000), "{}: {cached}", (entry.about)().id);
    }
    assert!(sessions > scaled(200), "{sessions}");
}

#[test]
#[ignore = "slow"]
fn remedies_for_overload_break_no_promise() {
    let (mut dropped, mut refused) = (0, 0);
    for (entry, seed) in ALL.iter().flat_map(|entry| (0..scaled(SEEDS / 8)).map(move |seed| (entry, seed))) {
        let subject = Subject::from(entry);
        let mut trial = Trial::new(&subject, seed);
        trial.setup.nodes.iter_mut().for_each(|node| (node.queue, node.shed) = (2, Span::from_us(300)));
        for client in &mut trial.setup.clients {
            (client.breaker, client.breaker_rest) = (2, Span::from_ms(50));
            (client.backoff, client.backoff_jitter, client.retry_budget) = (Span::from_ms(20), 1.0, 0.5);
            // Where a client may retry, it may turn to another node.
            client.hedge = Span::from_ms(5 * u64::from(client.retries));
        }
        trial.contract.promises.retain(|promise| *promise != Promise::ReadLocalWrites);
        let machine = trial.run(&subject);
        assert_eq!(broken(&machine, &trial.contract.promises), [], "{}, seed {seed}", (entry.about)().id);
        dropped += machine
            .trace()
            .kept()
            .iter()
            .filter(|event| matches!(event.kind, EventKind::Dropped { why: DropCause::Busy, .. }))
            .count();
        refused += machine.history().operations.iter().filter(|one| one.node.is_none()).count();
    }
    assert!(dropped > scaled(100) && refused > scaled(100), "{dropped} and {refused}");
}

/// Every scheme with every protocol, while nodes join and leave, ranges split, and crashes fall into the middle
/// of moves: the promises are those of the protocol.
#[test]
#[ignore = "slow"]
fn shards_change_hands_and_keep_their_promises() {
    let mut seen: BTreeMap<String, u64> = BTreeMap::new();
    for (name, subject) in sharded_trials::subjects() {
        for seed in 0..scaled(SPLIT_SEEDS) {
            let trial = Trial::new(&subject, seed);
            let report = trial.report(&subject);
            assert!(
                report.broken.is_empty(),
                "{name}, seed {seed}, {:?}: {:?}",
                trial.parameters,
                report.broken
            );
            for (sight, times) in report.sights {
                *seen.entry(sight).or_default() += times;
            }
        }
    }
    let changes = ["join", "leave", "remove", "split", "merge", "shift", "assign"];
    let changes = changes.iter().map(|change| format!("change: {change}"));
    let missing: Vec<String> = changes.filter(|sight| !seen.contains_key(sight)).collect();
    assert!(missing.is_empty(), "never came to: {missing:?}");
}

#[test]
#[ignore = "slow"]
fn groups_change_their_members_and_keep_their_promises() {
    let mut failures = Vec::new();
    for (name, subject) in membership_trials::subjects() {
        for seed in 0..scaled(MEMBERSHIP_SEEDS) {
            let trial = Trial::new(&subject, seed);
            let report = trial.report(&subject);
            if !report.broken.is_empty() {
                failures.push(format!("{name}, seed {seed}, {:?}: {:?}", trial.parameters, report.broken));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
#[ignore = "slow"]
fn session_tokens_keep_their_guarantees() {
    let (mut failures, mut monotonic) = (Vec::new(), 0);
    for (name, subject) in session_trials::subjects() {
        let is_plain = subject.scheme.is_none() && subject.choices.is_empty();
        for seed in 0..scaled(if is_plain { SEEDS } else { SPLIT_SEEDS / 2 }) {
            let trial = Trial::new(&subject, seed);
            monotonic += u64::from(trial.contract.promises.contains(&Promise::MonotonicReads));
            let broken = trial.report(&subject).broken;
            if !broken.is_empty() {
                failures.push(format!("{name}, seed {seed}, {:?}: {broken:?}", trial.parameters));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
    assert!(monotonic > scaled(SEEDS / 5), "{monotonic}");
}

/// A contract also says which nodes are enough to be served. The rest crash, pause or are cut off, for good; after some
/// time to notice, every client that talks to the nodes that are left is answered.
#[test]
#[ignore = "slow"]
fn a_client_that_reaches_enough_nodes_is_served() {
    for entry in ALL {
        let subject = Subject::from(entry);
        let about = (entry.about)();
        for seed in 0..scaled(60) {
            let mut trial = Trial::new(&subject, seed);
            let enough = |needs| match needs {
                Needs::Any(nodes) => (nodes, false),
                Needs::Primary(others) => (others + 1, true),
                Needs::Roles(_) => (trial.setup.nodes.len() as u16, false),
            };
            let (reads, writes) = (enough(trial.contract.reads), enough(trial.contract.writes));
            let alive = reads.0.max(writes.0);
            let nodes = trial.setup.nodes.len() as u16;
            assert!(alive <= nodes, "{}: needs {alive} of {nodes}", about.id);
            for client in &mut trial.setup.clients {
                client.timeout = Span::from_ms(400);
                client.retries = 40;
            }
            let mut machine = (entry.build)(&trial.setup, &trial.parameters);
            machine.run_until(Time::ZERO + Span::from_s(2), u64::MAX);
            let mut frame = Frame::default();
            machine.frame(&mut frame);
            let mut random = stream(seed, Purpose::Faults, 5, 5);
            let mut down: Vec<NodeId> = (frame.nodes.iter())
                .filter(|node| !(reads.1 || writes.1) || !node.replica.leads)
                .map(|node| node.id)
                .collect();
            while down.len() > usize::from(nodes - alive) {
                down.remove(random.below(down.len() as u64) as usize);
            }
            let faults = [
                (Fault::Crash, Action::Crash as fn(NodeId) -> Action),
                (Fault::Pause, Action::Pause),
                (Fault::Cut, |node| Action::Isolate(node.into())),
            ];
            let (fault, away) = faults[seed as usize % faults.len()];
            if let Survives::Nodes(some) = trial.contract.serves(fault, nodes) {
                assert_eq!(down.len(), usize::from(some), "{}: {fault:?}", about.id);
            }
            for &node in &down {
                machine.act(&away(node));
            }
            // What was called before is allowed to end badly; what is called after the grace is not.
            let grace = machine.now() + Span::from_s(6);
            machine.run_until(grace + Span::from_s(4), u64::MAX);
            let late = (machine.history().operations.iter())
                .filter(|op| op.invoked > grace && op.returned.is_some());
            let (mut served, mut other) = (0, Vec::new());
            for operation in late {
                match operation.outcome {
                    // A site without a replica refuses even if every node is up.
                    Outcome::Unknown(Reason::NoLocalReplica) => served += 1,
                    // A replica that lacks the element has responded, but an earlier attempt may have reached another.
                    Outcome::Unknown(Reason::Own(_)) if operation.call.kind() == CallKind::Remove => {
                        served += 1;
                    }
                    Outcome::Unknown(_) => other.push(operation),
                    Outcome::Refused(why) if why.is_timeout() => {
                        other.push(operation);
                    }
                    _ => served += 1,
                }
            }
            let (id, parameters) = (about.id, &trial.parameters);
            assert!(
                served > 0 && other.is_empty(),
                "{id}, seed {seed}, {parameters:?}, {down:?} of {nodes} down: {served} served, {:?}",
                other.first()
            );
        }
    }
}

/// R + W > N alone is not linearizable: the swarm finds a counterexample, as the protocol's prose says.
#[test]
fn overlapping_quorums_are_not_linearizable() {
    let subject = Subject::from(&QUORUM);
    let found = (0..1_000).any(|seed| {
        let mut trial = Trial::new(&subject, seed);
        let nodes = trial.setup.nodes.len() as u16;
        let majority = nodes / 2 + 1;
        trial.parameters =
            clusters::configuration(&Rules { r: majority, w: majority, ..Rules::defaults(nodes) });
        let machine = trial.run(&subject);
        broken(&machine, &[Promise::Linearizable]).iter().any(|(_, sentence)| !sentence.is_empty())
    });
    assert!(found);
}

#[test]
fn a_restarted_primary_needs_its_backups_for_reads() {
    let subject = Subject::from(&netsplit_protocols::PRIMARY_BACKUP);
    assert_eq!(netsplit_tests::liveness::failures(&subject, [24, 32].into_iter()).0, [""; 0]);
}

#[test]
fn a_handover_does_not_rerun_a_write_that_was_refused_or_is_old() {
    let mut subjects = netsplit_tests::membership_trials::subjects();
    subjects.extend(netsplit_tests::session_trials::subjects());
    for (name, seed) in [
        ("ring with in_sync on", 664),
        ("ring with in_sync on, sessions", 865),
        ("directory of primary-backup, sessions", 986),
    ] {
        let (_, subject) = subjects.iter().find(|(other, _)| other == name).unwrap();
        assert_eq!(Trial::new(subject, seed).report(subject).broken, [], "{name}");
    }
}
