//! Many seeded runs under every fault of the contract, each looked at after every event; and the same with
//! planted bugs, which have to be noticed. `RAFT_RUNS` sets how many.

use std::collections::BTreeMap;

use netsplit_protocols::guarantees::Guarantees;
use netsplit_protocols::raft::{Flaw, Note, Raft, ReadMode, Role, Routing, Settings};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::ReplicaView;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::{Described, Promise, Protocol, Survives};
use netsplit_sim::random::{Jitter, Purpose, Random, stream};
use netsplit_sim::setup::{Mix, Pace, Setup};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;
use netsplit_test_seeds::{runs_all_seeds, scaled};
use netsplit_tests::{clusters, trials};

use super::safety::Safety;
use super::{defaults, room};

/// Faults and clients go on this long.
const ACTIVE: Time = Time(2_000_000_000);
/// The rest is quiet, and a leader has to rise and bring everybody up to date.
const LENGTH: Time = Time(5_000_000_000);

struct Run {
    setup: Setup,
    settings: Settings,
    script: Vec<(Time, Action)>,
    promises: Vec<Promise>,
}

fn runs() -> u64 {
    std::env::var("RAFT_RUNS").ok().and_then(|runs| runs.parse().ok()).unwrap_or(300)
}

/// The run of a seed.
fn run(seed: u64) -> Run {
    let mut random = stream(seed, Purpose::Faults, 9, 0);
    // In every third run a few servers come and go faster than elections.
    let stormy = seed % 3 == 2;
    let nodes = if stormy { 3 + 2 * random.below(2) as u16 } else { 1 + random.below(6) as u16 };
    let clients = 2 + random.below(3) as u16;
    let mut setup = room(seed, nodes, clients);
    setup.network.base = Span::from_us(200 + random.below(3_000));
    setup.network.jitter = Jitter::Exponential { mean_ms: 0.2 + 2.0 * random.unit() };
    for node in &mut setup.nodes {
        node.service = Span::from_us(random.below(100));
        node.fsync = Span::from_us(random.below(3) * 700);
    }
    for client in &mut setup.clients {
        client.pace = Pace::Closed { think: Span::from_ms(2 + random.below(10)) };
        // One that only reads is not held up by a write of its own when its leader is cut off.
        client.mix = match random.below(3) {
            0 => Mix { read: 1, ..Mix::default() },
            1 => Mix { read: 1, write: 3, ..Mix::default() },
            _ => Mix { read: 3, write: 3, cas: 1, ..Mix::default() },
        };
        client.timeout = Span::from_ms(60 + random.below(200));
        client.retries = random.below(3) as u8;
    }
    let timeout = Span::from_ms(20 + random.below(130)).0;
    let spread = if stormy { timeout / 8 } else { timeout / 4 + random.below(timeout) };
    let members =
        if !stormy && random.below(3) == 0 { 1 + random.below(u64::from(nodes)) as u16 } else { nodes };
    let settings = Settings {
        timeout: Span(timeout),
        spread: Span(spread),
        heartbeat: Span(timeout / 3),
        prevote: random.below(2) == 1,
        reads: [ReadMode::Log, ReadMode::Index, ReadMode::Lease, ReadMode::Any][random.below(4) as usize],
        routing: [Routing::Redirect, Routing::Forward][random.below(2) as usize],
        snapshot: [0, 1, 5, 40][random.below(4) as usize],
        members,
        ..defaults(nodes)
    };
    let contract = settings.contract(nodes);
    let survived = contract.tolerances.iter().filter(|tolerance| tolerance.survives == Survives::Any);
    let faults: Vec<_> = survived.filter(|_| random.below(2) == 0).map(|tolerance| tolerance.fault).collect();
    let plan = FaultPlan {
        seed: random.bits(),
        faults: (faults.into_iter())
            .map(|fault| FaultRate {
                fault,
                per_minute: if stormy { 2_000.0 } else { 200.0 } * random.unit(),
                nodes: None,
            })
            .collect(),
        lasting: Span::from_ms(10 + random.below(if stormy { 60 } else { 400 })),
        from: Time::ZERO,
        until: ACTIVE,
    };
    let mut script = plan.actions(&setup);
    if random.below(2) == 0 {
        commands(&mut random, nodes, &mut script);
    }
    script.push((ACTIVE, Action::HealAll));
    for node in (0..nodes).map(NodeId) {
        script.extend([(ACTIVE, Action::Restart(node)), (ACTIVE, Action::Resume(node))]);
    }
    script.extend((0..clients).map(|client| (ACTIVE, Action::SetPace(ClientId(client), Pace::Silent))));
    script.sort_by_key(|(at, _)| *at);
    // Servers that are added and removed do not all hold the same in the end.
    let promises = contract.promises.into_iter().filter(|promise| *promise != Promise::Converges).collect();
    Run { setup, settings, script, promises }
}

/// Somebody tells servers to do things.
fn commands(random: &mut Random, nodes: u16, script: &mut Vec<(Time, Action)>) {
    for _ in 0..random.below(10) {
        let command = random.below(3) as u8;
        let [node, target] = [(); 2].map(|()| NodeId(random.below(u64::from(nodes)) as u16));
        script.push((Time(random.below(ACTIVE.0)), Action::Command(node, command, Some(target))));
    }
}

/// How often each moment was noted, and whether the servers were equal at rest.
type Judged = (BTreeMap<u8, u64>, Result<(), String>);

/// Runs it with the safety properties checked after every event; then the promises of its contract.
/// Tells how often each moment was marked, and whether all is well at rest.
fn judge(run: &Run) -> Result<Judged, String> {
    let nodes = run.setup.nodes.len() as u16;
    let mut cluster = clusters::start::<Raft>(&run.setup, &run.settings);
    let mut safety = Safety::default();
    for (at, action) in &run.script {
        while cluster.next_at().is_some_and(|next| next <= *at) {
            cluster.step();
            safety.look(&cluster, nodes)?;
        }
        cluster.run_until(*at, u64::MAX);
        cluster.act(action);
        safety.look(&cluster, nodes)?;
    }
    while cluster.next_at().is_some_and(|next| next <= LENGTH) {
        cluster.step();
        safety.look(&cluster, nodes)?;
    }
    if let Some((promise, sentence)) = trials::broken(&cluster, &run.promises).first() {
        return Err(format!("{}: {sentence}", promise.checker()));
    }
    let rest = at_rest(&cluster, nodes);
    let mut notes = BTreeMap::new();
    for event in cluster.trace().kept() {
        if let EventKind::Noted { note, .. } = event.kind {
            *notes.entry(note).or_insert(0) += 1;
        }
    }
    Ok((notes, rest))
}

/// After the quiet time one leads, and every member has what it has.
fn at_rest(cluster: &Cluster, nodes: u16) -> Result<(), String> {
    let rafts = || (0..nodes).filter_map(|node| cluster.replica::<Raft>(NodeId(node)));
    let leaders: Vec<_> = rafts().filter(|raft| raft.role() == Role::Leader).collect();
    let [leader] = leaders[..] else { return Err(format!("{} leaders at rest", leaders.len())) };
    let keys = |raft: &Raft| {
        let mut view = ReplicaView::default();
        raft.view(&mut view);
        view.keys
    };
    for node in leader.members().iter() {
        let member = cluster.replica::<Raft>(node).ok_or("a member is down at rest")?;
        if member.committed() != leader.disk().log().end() || keys(member) != keys(leader) {
            return Err(format!("{node:?} is behind at rest"));
        }
    }
    Ok(())
}

#[test]
#[ignore = "slow"]
fn the_five_properties_hold_after_every_event() {
    let mut seen = BTreeMap::new();
    for seed in 0..scaled(runs()) {
        let run = run(seed);
        match judge(&run).and_then(|(notes, rest)| rest.map(|()| notes)) {
            Ok(notes) => notes.into_iter().for_each(|(note, times)| *seen.entry(note).or_insert(0) += times),
            Err(broken) => panic!("seed {seed}, {:?}: {broken}", run.settings),
        }
    }
    // The runs prove nothing about what never happened in them.
    for (note, kind) in (0..).zip(Note::KINDS) {
        if note == Note::JoiningFailed.kind() {
            // It takes a server that is silent for long: `members` has that.
            continue;
        }
        let times = seen.get(&note).copied().unwrap_or(0);
        assert!(times > 0 || !runs_all_seeds(), "{} never happened", kind.name);
    }
}

#[test]
fn a_sole_member_does_not_commit_an_entry_before_its_flush() {
    let run = run(81);
    assert!(run.settings.members == 1 && run.setup.nodes[0].fsync > Span::ZERO, "choose another seed");
    assert_eq!(judge(&run).and_then(|(_, rest)| rest), Ok(()));
}

fn is_caught(flaw: Flaw, seed: u64) -> bool {
    let mut run = run(seed);
    run.settings.flaw = flaw;
    judge(&run).is_err()
}

/// Two bugs need more of a story than random faults tell: `paper` has the one of figure 8, and `reads` the
/// leader that does not ask.
#[test]
fn planted_bugs_are_noticed() {
    let seeds = [
        (Flaw::ForgetsVote, 1_025),
        (Flaw::AcksBeforeSync, 29),
        (Flaw::VotesForAnyLog, 5),
        (Flaw::TruncatesAlways, 164),
    ];
    for (flaw, seed) in seeds {
        let other = || (0..20 * runs()).find(|seed| is_caught(flaw, *seed));
        assert!(is_caught(flaw, seed), "seed {seed} misses its bug; store {:?} instead", other());
    }
}

#[test]
fn leases_are_among_the_runs() {
    let leases = (0..runs()).filter(|&seed| run(seed).settings.reads == ReadMode::Lease).count();
    assert!(leases as u64 > runs() / 8);
}
