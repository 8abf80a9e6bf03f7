//! Checks the explanations for a cluster without a leader against what happens next: runs with many faults stop where such
//! an explanation appears, and then continue without further faults.

use std::collections::BTreeMap;

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::{Frame, Leaderless};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{About, Fault};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;
use netsplit_test_seeds::scaled;
use netsplit_tests::cases::Case;
use netsplit_tests::clusters;

/// For each protocol.
const SEEDS: u64 = 1_500;
/// The kinds of explanation. Each has a scenario in `tests/cases/`.
const KINDS: [&str; 10] =
    ["no majority", "old log", "by hand", "yields", "held", "waits", "cut off", "split", "election", "next"];
/// How often a run is looked at.
const LOOKS: u64 = 4;
const FROM: Time = Time(500_000_000);
const UNTIL: Time = Time(3_000_000_000);
/// What is on its way when something changes may still decide an election. It lands first.
const LANDS: Span = Span::from_ms(50);
/// Long enough for many elections.
const PATIENCE: Span = Span::from_s(3);
/// What breaks links and machines.
const FAULTS: [Fault; 5] = [Fault::Cut, Fault::OneWayCut, Fault::Crash, Fault::UnsyncedCrash, Fault::Pause];

/// Parameters for a cluster. Its failure detector has to be right about nodes at rest.
fn parameters(about: &About, nodes: u16, random: &mut Random) -> Vec<u64> {
    let mut parameters = clusters::random_parameters(about, nodes, random);
    if let Some(detector) = about.parameters.iter().position(|parameter| parameter.id == "detector") {
        parameters[detector] = 0;
    }
    parameters
}

fn plan(random: &mut Random) -> FaultPlan {
    let rate = |fault, per_minute| FaultRate { fault, per_minute, nodes: None };
    FaultPlan {
        seed: random.bits(),
        faults: FAULTS.map(|fault| rate(fault, (random.unit() * 500.0 - 200.0).max(0.0))).to_vec(),
        lasting: Span::from_ms(200 + random.below(2_000)),
        from: FROM,
        until: UNTIL,
    }
}

/// Whether such a node takes over from now on.
fn takes_over(machine: &mut Cluster, such: &dyn Fn(NodeId) -> bool) -> bool {
    let notes = machine.about().notes;
    let leads = notes.iter().position(|note| ["became leader", "became primary"].contains(&note.name));
    let leads = leads.expect("a protocol with leaders") as u8;
    let end = machine.now() + PATIENCE;
    while machine.now() < end {
        let seen = machine.trace().len();
        machine.run_until(machine.now() + Span::from_ms(50), u64::MAX);
        let new = |kind| matches!(kind, EventKind::Noted { node, note } if note == leads && such(node));
        if machine.trace().kept()[seen..].iter().any(|event| new(event.kind)) {
            return true;
        }
    }
    false
}

/// What a sentence says: its kind, whether somebody takes over, and who that may be.
fn meaning(why: Leaderless) -> (&'static str, bool, Box<dyn Fn(NodeId) -> bool>) {
    match why {
        Leaderless::NoMajority { .. } => ("no majority", false, Box::new(|_| true)),
        Leaderless::OldLog { .. } => ("old log", false, Box::new(|_| true)),
        Leaderless::ByHand => ("by hand", false, Box::new(|_| true)),
        Leaderless::Yields(..) => ("yields", false, Box::new(|_| true)),
        Leaderless::Held(leader) => ("held", false, Box::new(move |node| node != leader)),
        Leaderless::Waits { leader, .. } => ("waits", false, Box::new(move |node| node != leader)),
        Leaderless::CutOff { leader, .. } => ("cut off", true, Box::new(move |node| node != leader)),
        Leaderless::Split(..) => ("split", true, Box::new(|_| true)),
        Leaderless::Election => ("election", true, Box::new(|_| true)),
        Leaderless::NoController
        | Leaderless::Reconfiguring
        | Leaderless::NoneInSync
        | Leaderless::TooFewInSync { .. } => unreachable!("these clusters have no controller"),
        Leaderless::InDoubt { .. } => ("in doubt", false, Box::new(|_| true)),
        Leaderless::Next(next) => ("next", true, Box::new(move |node| node == next)),
    }
}

/// What people do to nodes, now and then. Only where nodes don't choose their primary themselves as well.
fn commands(about: &About, nodes: u16, random: &mut Random) -> Vec<(Time, Action)> {
    let node = |random: &mut Random| NodeId(random.below(nodes.into()) as u16);
    let command = |random: &mut Random| {
        let command = random.below(about.commands.len() as u64) as u8;
        let target = about.commands[usize::from(command)].target.then(|| node(random));
        let at = FROM + Span(random.below(UNTIL.since(FROM).0));
        (at, Action::Command(node(random), command, target))
    };
    (0..random.below(4)).map(|_| command(random)).collect()
}

#[test]
#[ignore = "slow"]
fn what_is_said_of_a_missing_leader_comes_true() {
    let mut seen: BTreeMap<&str, u64> = BTreeMap::new();
    let mut late = Vec::new();
    for id in ["raft", "primary-backup"] {
        let entry = netsplit_protocols::find(id).expect("registered");
        let about = (entry.about)();
        for seed in 0..scaled(SEEDS) {
            let mut random = stream(seed, Purpose::Faults, 6, 0);
            let nodes = 2 + random.below(6) as u16;
            let mut setup = clusters::racy(seed, nodes, 2);
            for client in &mut setup.clients {
                client.pace = Pace::Closed { think: Span::from_ms(50) };
            }
            let parameters = parameters(&about, nodes, &mut random);
            let mut script = plan(&mut random).actions(&setup);
            let failover = about.parameters.iter().position(|parameter| parameter.id == "failover");
            if failover.is_none_or(|failover| parameters[failover] == 0) {
                script.extend(commands(&about, nodes, &mut random));
                script.sort_by_key(|(at, _)| *at);
            }
            let mut script = script.into_iter().peekable();
            let mut machine = (entry.build)(&setup, &parameters.clone().into());
            for look in 1..=LOOKS {
                let look = FROM + Span(UNTIL.since(FROM).0 * look / LOOKS - random.below(500_000_000));
                while let Some((at, action)) = script.next_if(|(at, _)| *at <= look) {
                    machine.run_until(at, u64::MAX);
                    machine.act(&action);
                }
                machine.run_until(look, u64::MAX);
                let here = machine.checkpoint();
                machine.run_until(look + LANDS, u64::MAX);
                let mut frame = Frame::default();
                machine.frame(&mut frame);
                if let Some(why) = frame.leaderless {
                    let (kind, somebody, who) = meaning(why);
                    let came = takes_over(&mut machine, &who);
                    let case = format!("{id}, seed {seed}, {parameters:?}, {nodes} nodes, {look:?}: {why:?}");
                    assert!(somebody || !came, "somebody took over: {case}");
                    *seen.entry(kind).or_default() += 1;
                    if somebody && !came {
                        late.push(case);
                    }
                }
                machine.restore(&here);
            }
        }
    }
    // Random faults reach the other kinds only by luck.
    for kind in ["no majority", "by hand", "waits", "election", "next"] {
        assert!(seen.get(kind) >= Some(&scaled(20)), "{kind}: {seen:?}");
    }
    // Rivals may depose each other for seconds, which no look at one moment can tell.
    assert!(late.len() <= 2, "nobody took over: {late:#?}");
}

#[test]
fn each_explanation_appears_in_its_scenario_and_comes_true() {
    for kind in KINDS {
        let mut case = Case::open(format!("cases/no-leader-{}.toml", kind.replace(' ', "-")));
        case.play();
        let (mut cluster, mut frame) = (case.session.cluster().clone(), Frame::default());
        cluster.frame(&mut frame);
        let (found, is_expected, who) =
            meaning(frame.leaderless.unwrap_or_else(|| panic!("{kind}: it has a leader")));
        assert_eq!((found, takes_over(&mut cluster, &who)), (kind, is_expected));
    }
}
