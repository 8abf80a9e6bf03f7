//! Many seeded runs under every fault of the contract, each looked at after every event; and the same with
//! planted bugs, which have to be noticed. `RAFT_RUNS` sets how many.

use netsplit_protocols::guarantees::Guarantees;
use netsplit_protocols::raft::{Flaw, Note, Raft, ReadMode, Role, Routing, Settings};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Cluster, Progress};
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::ReplicaView;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::{Described, Promise, Protocol, Survives};
use netsplit_sim::random::{Jitter, Purpose, Random, stream};
use netsplit_sim::setup::{Mix, Pace, Setup};
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;
use netsplit_tests::cases::Case;
use netsplit_tests::{clusters, scripted, trials};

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

/// Whether the servers were equal at rest.
type Judged = Result<(), String>;

/// Runs it with the safety properties checked after every event; then the promises of its contract.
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
    Ok(at_rest(&cluster, nodes))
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
    for seed in 0..scaled(runs()) {
        let run = run(seed);
        assert_eq!(judge(&run).flatten(), Ok(()), "seed {seed}, {:?}", run.settings);
    }
}

/// Random runs reach some notes only by luck.
#[test]
fn the_five_properties_hold_in_scripted_runs_that_reach_every_note() {
    let mut missing: Vec<&str> = Note::KINDS.iter().map(|kind| kind.name).collect();
    let cases = ["goldens", "cases"].into_iter().flat_map(|folder| Case::all(folder, "raft-"));
    for Case { path, mut session, until } in cases.filter(|case| case.session.flaw().is_none()) {
        let (mut safety, nodes) = (Safety::default(), session.setup().nodes.len() as u16);
        while session.advance(until, 1) == Progress::OutOfBudget {
            assert_eq!(safety.look(session.cluster(), nodes), Ok(()), "{}", path.display());
        }
        missing.retain(|note| scripted::notes(&session, note) == 0);
    }
    assert!(missing.is_empty(), "no script reaches {missing:?}");
}

#[test]
fn a_sole_member_does_not_commit_an_entry_before_its_flush() {
    let run = run(81);
    assert!(run.settings.members == 1 && run.setup.nodes[0].fsync > Span::ZERO, "choose another seed");
    assert_eq!(judge(&run).flatten(), Ok(()));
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
