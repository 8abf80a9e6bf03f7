//! A trial is one randomised run of a protocol. A seed determines the cluster, the parameters and a fault plan within the
//! protocol's contract; afterwards its guarantees are checked. The swarm runs many trials.

use std::collections::BTreeMap;

use netsplit_checkers::history::observation::Session;
use netsplit_checkers::milestones::{Milestones, Run};
use netsplit_checkers::{Input, Observations, Replicas, Verdict};
use netsplit_protocols::{Build, sharded};
use netsplit_scenario::build::contract::weakest;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Cluster, Progress};
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::Frame;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, EventId, NodeId};
use netsplit_sim::layout::Layout;
use netsplit_sim::protocol::{
    About, Configuration, Contract, Fault, Parameter, Promise, Range, Survives, Tolerance,
};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::regions::Regions;
use netsplit_sim::setup::{Home, Mix, Pace, Position, Setup};
use netsplit_sim::sites::{Coordinates, Site};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::clusters;
use crate::handover_attacker::HandoverAttacker;
use crate::invariants::Invariants;
use crate::leader_killer::{LeaderKiller, leader};
use crate::membership_trials::{self, Choices};
use crate::refusal_trials::refused_but_applied;
use crate::session_trials;
use crate::sharded_trials;
use crate::trial_coverage::sights;
use crate::voter_restarter::VoterRestarter;

/// Faults and clients go on this long.
const ACTIVE: Time = Time(2_500_000_000);
/// The same where shards change hands, which takes a while.
const ACTIVE_SPLIT: Time = Time(5_000_000_000);
/// The quiet rest of the trial, for copies to become equal in.
const QUIET: Span = Span::from_ms(3_500);
/// The same where shards have to find their new owners first.
const QUIET_SPLIT: Span = Span::from_s(8);
/// The work that a checker may put into one verdict.
const BUDGET: u64 = 5_000_000;

/// What is tried: a registered protocol, or a broken variant of one.
#[derive(Clone, Copy)]
pub struct Subject {
    /// Its description of itself.
    pub about: fn() -> About,
    /// Makes a cluster.
    pub build: Build,
    /// What it promises.
    pub contract: fn(&Configuration, u16) -> Contract,
    /// What it carries out.
    pub calls: fn(&Configuration) -> Vec<CallKind>,
    /// The position of its sharding scheme in the list of schemes, if it has one. `build` then needs a layout.
    pub scheme: Option<u16>,
    /// Whether a person may end promises by a command; what is left of the contract has to hold all the same.
    pub by_hand: bool,
    /// The value of the parameter `flaw`; 0 for the correct protocol.
    pub flaw: u64,
    /// The choices that ask for a controller. Without `scheme`, `build` then runs a single group.
    pub choices: Choices,
    /// Whether clients read with a session token.
    pub has_sessions: bool,
}

impl From<&netsplit_protocols::Entry> for Subject {
    fn from(entry: &netsplit_protocols::Entry) -> Self {
        Self {
            about: entry.about,
            build: entry.build,
            contract: entry.contract,
            calls: entry.calls,
            scheme: None,
            by_hand: true,
            flaw: 0,
            choices: &[],
            has_sessions: false,
        }
    }
}

/// A step of a trial's script.
#[derive(Clone, Debug)]
pub enum TrialStep {
    /// This.
    Act(Action),
    /// The node that believes to lead, of several the one with the latest term, crashes.
    CrashLeader,
    /// The same, and the crash takes what was not synced.
    CrashLeaderUnsynced,
    /// It is cut off from the other nodes, but not from the clients.
    IsolateLeader,
    /// Every crashed node restarts.
    RestartAll,
    /// Every message in flight is duplicated, and one of the two is held back.
    HoldDuplicates,
    /// The held messages arrive.
    ReleaseHeld,
}

/// What one seed runs.
pub struct Trial {
    /// The cluster.
    pub setup: Setup,
    /// The protocol's settings, and the first layout if the data is sharded.
    pub parameters: Configuration,
    /// What is done to the cluster.
    pub script: Vec<(Time, TrialStep)>,
    /// Whether faults come thick and fast.
    storm: bool,
    /// The adversary that attacks the leaders of this run, if there is one.
    leader_killer: Option<LeaderKiller>,
    /// The adversary that attacks its elections, if there is one.
    voter_restarter: Option<VoterRestarter>,
    /// The adversary that attacks its handovers, if there is one.
    handover_attacker: Option<HandoverAttacker>,
    /// What has to hold.
    pub contract: Contract,
}

/// What a trial came to.
pub struct Report {
    /// What was broken, each with its witness.
    pub broken: Vec<(&'static str, String)>,
    /// How often things happened: kinds of faults, notes of the protocol, ends of operations.
    pub sights: BTreeMap<String, u64>,
    /// Events that the kernel handled.
    pub events: u64,
}

impl Trial {
    /// The trial of a subject that this seed makes.
    #[must_use]
    pub fn new(subject: &Subject, seed: u64) -> Self {
        let about = (subject.about)();
        let mut random = stream(seed, Purpose::Faults, 0, 0);
        let nodes = if subject.scheme.is_some() { 3 } else { 2 } + random.below(5) as u16;
        let clients = 2 + random.below(3) as u16;
        let mut setup = clusters::racy(seed, nodes, clients);
        if seed % 4 == 3 {
            // Several workers finish the messages of one moment in any order.
            for node in &mut setup.nodes {
                (node.workers, node.service, node.service_varies) = (3, Span::from_ms(1), true);
            }
        }
        setup.nodes.iter_mut().for_each(|node| node.group_commit = seed % 7 > 1);
        if seed % 3 == 2 {
            settle(&mut setup, &mut stream(seed, Purpose::Faults, 3, 0));
        }
        let mut layout =
            subject.scheme.map(|scheme| sharded_trials::layout(scheme, nodes, &mut setup, &mut random));
        let rooms: Vec<u16> = setup.sites.iter().map(|site| site.replicas).collect();
        let rooms = if rooms.iter().any(|room| *room > 0) { rooms } else { Vec::new() };
        if let Some(layout) = layout.as_mut().filter(|_| !setup.sites.is_empty()) {
            layout.regions = setup.nodes.iter().map(|node| node.region).collect();
            layout.rooms.clone_from(&rooms);
            // They were given as many owners as there would be copies without sites.
            layout.blocks.iter_mut().for_each(|block| block.owners.clear());
        }
        if seed % 5 == 4 {
            // Nodes that can't hold all keys: what is refused must never take effect.
            let holds = setup.keys * 2 / 3;
            setup.nodes.iter_mut().for_each(|node| node.holds = holds);
        }
        // What the protocol sees is a shard.
        let group = layout.as_ref().map_or(nodes, |layout| layout.copies() as u16);
        let is_supervised = !subject.choices.is_empty();
        let active = if layout.is_some() || is_supervised { ACTIVE_SPLIT } else { ACTIVE };
        let mut parameters = clusters::random_parameters(&about, group, &mut random);
        if let Some(place) = about.parameters.iter().position(|parameter| parameter.is_flaw()) {
            parameters[place] = subject.flaw;
        }
        if !setup.sites.is_empty() {
            count_by_site(&about, &mut stream(seed, Purpose::Faults, 4, 0), &mut parameters);
        }
        // In a storm faults come thick and fast: what needs three of them within one election happens.
        let storm = random.below(3) == 0;
        if storm {
            hurry(&about, &mut random, &mut parameters);
        }
        // Half of the trials have deletes. These draws have their own stream, so the rest of a trial doesn't depend on them.
        let mut extras = stream(seed, Purpose::Faults, 5, 0);
        let has_deletes = extras.below(2) == 0;
        for (parameter, value) in about.parameters.iter().zip(&mut parameters) {
            match parameter.id {
                "tombstone" if extras.below(4) == 0 => *value = Span::from_ms(extras.below(100)).0,
                "uncertainty" if extras.below(3) == 0 => *value = Span::from_ms(1 + extras.below(20)).0,
                _ => {}
            }
        }
        // Several advanced settings give up guarantees, so most trials go without them.
        let mut advanced = stream(seed, Purpose::Faults, 11, 0);
        if advanced.below(3) == 0 {
            clusters::vary_advanced(&about, group, &mut advanced, &mut parameters);
        }
        let mut supervision = stream(seed, Purpose::Faults, 14, 0);
        if is_supervised {
            membership_trials::choose(subject.choices, &about, group, &mut supervision, &mut parameters);
        }
        if subject.has_sessions {
            session_trials::prepare(&about, &mut setup, &mut parameters);
        }
        let mut configuration = Configuration::from(parameters);
        let mut contract = match &layout {
            Some(layout) => {
                // Which regions hold a shard is not known: the two extremes.
                let apart: Vec<u16> = (0..group).collect();
                let apart =
                    if layout.regions.windows(2).any(|pair| pair[0] != pair[1]) { &*apart } else { &[] };
                let spread = Configuration { regions: Regions::new(apart, &[]), ..configuration.clone() };
                weakest(&[spread, configuration.clone()], |one| {
                    sharded::contract(subject.contract, one, group)
                })
            }
            None => {
                let of: Vec<u16> = setup.nodes.iter().map(|node| node.region).collect();
                configuration.regions = Regions::new(&of, &rooms);
                (subject.contract)(&configuration, nodes)
            }
        };
        if setup.clients.iter().any(|client| client.cache > Span::ZERO) {
            contract.promises.retain(|promise| *promise != Promise::Linearizable);
        }
        for tolerance in &contract.tolerances {
            if let Survives::Within(Span(error)) = tolerance.survives {
                for node in &mut setup.nodes {
                    node.clock_skew_ns = (extras.below(3) as i64 - 1) * error as i64;
                }
            }
        }
        let mix = mix(&(subject.calls)(&configuration), has_deletes, &mut random);
        let survived: Vec<(Fault, Option<u16>)> = (contract.tolerances.iter())
            .filter_map(|tolerance| match tolerance.survives {
                Survives::Any => Some((tolerance.fault, None)),
                Survives::Nodes(most) => Some((tolerance.fault, Some(most))),
                Survives::Within(_) | Survives::None => None,
            })
            // Swarm testing: each trial takes a random part of it, so that rare combinations get their turn.
            .filter(|_| random.below(2) == 1)
            .collect();
        for client in &mut setup.clients {
            client.mix = mix;
            // One that only reads is not held up by a write of its own when its leader is cut off.
            if random.below(4) == 0 {
                client.mix = Mix { read: 1, ..Mix::default() };
            }
            if !survived.iter().any(|(fault, _)| *fault == Fault::Retry) {
                client.retries = 0;
            }
        }
        if about.transactions {
            contract.promises.retain(|&promise| promise != Promise::ReadAtomic || mix.write > 0);
            transactions(&mut setup, mix, &mut random);
        }
        // The leader killer works alone: other faults would only hide the leaders. No coordinator leads for long enough.
        let crashes = survived.contains(&(Fault::Crash, None)) && layout.is_none() && !about.transactions;
        let leader_killer =
            (crashes && random.below(2) == 0).then(|| LeaderKiller::new(stream(seed, Purpose::Faults, 2, 0)));
        // In a storm, elections are frequent and often have several candidates.
        let attacks_elections = storm && crashes && leader_killer.is_none() && has_terms(about.id);
        let voter_restarter = (attacks_elections && extras.below(2) == 0).then(VoterRestarter::default);
        let survived = if leader_killer.is_some() { Vec::new() } else { survived };
        if leader_killer.is_some() {
            // Between operations a leader has nothing of its own to commit: what an earlier one left counts then.
            for client in &mut setup.clients {
                client.pace = Pace::Closed { think: Span::from_ms(20 + random.below(400)) };
            }
        }
        // A plan draws from a seed of its own, and so does not follow the run's own randomness.
        let per_minute = if storm { 1_500.0 } else { 60.0 };
        let plan = FaultPlan {
            seed: random.bits(),
            faults: (survived.iter())
                .map(|&(fault, nodes)| FaultRate { fault, per_minute: per_minute * random.unit(), nodes })
                .collect(),
            lasting: Span::from_ms(if storm { 10 + random.below(70) } else { 100 + random.below(900) }),
            from: Time::ZERO,
            until: active,
        };
        let mut script: Vec<(Time, TrialStep)> =
            plan.actions(&setup).into_iter().map(|(at, action)| (at, TrialStep::Act(action))).collect();
        if layout.is_none() && (storm || random.below(3) == 0) {
            hunt_leaders(&survived, &mut random, &mut script);
        }
        let tolerates_duplicates =
            |one: &Tolerance| (one.fault, one.survives) == (Fault::Duplication, Survives::Any);
        if seed.is_multiple_of(5) && contract.tolerances.iter().any(tolerates_duplicates) {
            repeat_late(active, &mut stream(seed, Purpose::Faults, 6, 0), &mut script);
        }
        if let Some(layout) = &layout {
            sharded_trials::changes(layout, nodes, active, &mut random, &mut script);
            sharded_trials::queries(&mut setup, &mut random);
        } else if !about.commands.is_empty()
            && random.below(2) == 0
            && (subject.by_hand || contract.by_hand.is_empty())
        {
            add_commands(&about, nodes, &mut random, &mut script);
            for command in 0..about.commands.len() as u8 {
                contract.after(command);
            }
        }
        if is_supervised && layout.is_none() {
            membership_trials::removals(nodes, active, &mut supervision, &mut script);
        }
        script.sort_by_key(|(at, _)| *at);
        script.push((active, TrialStep::RestartAll));
        let silence = (0..clients).map(|c| Action::SetPace(ClientId(c), Pace::Silent));
        let resume = (0..nodes).map(|n| Action::Resume(NodeId(n)));
        let last = [Action::HealAll].into_iter().chain(resume).chain(silence);
        script.extend(last.map(|action| (active, TrialStep::Act(action))));
        let mut attacks = stream(seed, Purpose::Faults, 10, 0);
        let attacked = layout.clone().filter(|_| attacks.below(2) == 0);
        let handover_attacker =
            attacked.map(|layout| HandoverAttacker::new(attacks, layout, nodes, &contract));
        configuration.layout = layout.map(Box::new);
        Self {
            setup,
            parameters: configuration,
            script,
            storm,
            leader_killer,
            voter_restarter,
            handover_attacker,
            contract,
        }
    }

    /// How the data is sharded at first, if it is.
    #[must_use]
    pub fn layout(&self) -> Option<&Layout> {
        self.parameters.layout.as_deref()
    }

    /// Its cluster at the start.
    #[must_use]
    pub fn build(&self, subject: &Subject) -> Cluster {
        (subject.build)(&self.setup, &self.parameters)
    }

    /// Runs it to its end.
    #[must_use]
    pub fn run(&self, subject: &Subject) -> Cluster {
        self.run_watched(subject).0
    }

    /// Runs it to its end. Answers too what was seen to be wrong inside on the way, where that is looked at.
    fn run_watched(&self, subject: &Subject) -> (Cluster, Result<(), String>) {
        let mut machine = self.build(subject);
        let mut leader_killer = self.leader_killer.clone();
        let mut voter_restarter = self.voter_restarter.clone();
        let mut handover_attacker = self.handover_attacker.clone();
        let is_stepped = self.storm || leader_killer.is_some() || handover_attacker.is_some();
        let watched = has_terms((subject.about)().id) && self.layout().is_none();
        let mut invariants = watched.then(Invariants::default);
        let mut seen = Ok(());
        for (at, step) in &self.script {
            while is_stepped && machine.now() + LOOKS_EVERY < *at {
                machine.run_until(machine.now() + LOOKS_EVERY, u64::MAX);
                if let Some(leader_killer) = &mut leader_killer {
                    leader_killer.step(&mut machine);
                }
                if let Some(voter_restarter) = &mut voter_restarter {
                    voter_restarter.step(&mut machine);
                }
                if let Some(handover_attacker) = &mut handover_attacker {
                    handover_attacker.step(&mut machine);
                }
                if let Some(invariants) = invariants.as_mut().filter(|_| seen.is_ok()) {
                    seen = invariants.check(&machine, leader_killer.is_some());
                }
            }
            assert_eq!(machine.run_until(*at, u64::MAX), Progress::Reached);
            for action in step.actions(&machine) {
                machine.act(&action);
            }
        }
        let end = match self.layout() {
            Some(_) => ACTIVE_SPLIT + QUIET_SPLIT,
            None if !subject.choices.is_empty() => ACTIVE_SPLIT + QUIET_SPLIT,
            None => ACTIVE + QUIET,
        };
        assert_eq!(machine.run_until(end, u64::MAX), Progress::Reached);
        if self.layout().is_some() {
            sharded_trials::wait_for_late_split(&mut machine);
        }
        (machine, seen)
    }

    /// Runs it and checks what was promised.
    #[must_use]
    pub fn report(&self, subject: &Subject) -> Report {
        let (machine, seen) = self.run_watched(subject);
        let promises = broken_at(&machine, &self.contract.promises, &self.setup);
        let mut broken: Vec<(&'static str, String)> =
            promises.into_iter().map(|(promise, sentence)| (promise.checker(), sentence)).collect();
        broken.extend(seen.err().map(|sentence| ("safety of terms and log", sentence)));
        broken.extend(refused_but_applied(&machine).map(|sentence| ("refusals", sentence)));
        if self.layout().is_some() {
            broken.extend(sharded_trials::unsettled(&machine).map(|sentence| ("shards", sentence)));
        }
        let (sights, events) = (sights(&machine, self), machine.totals().events);
        if !subject.choices.is_empty() {
            broken
                .extend(membership_trials::unrecovered(self, machine).map(|sentence| ("recovery", sentence)));
        }
        Report { broken, sights, events }
    }
}

/// Makes all times but the first shorter, each by a factor of its own: several nodes then do the same thing at
/// once. The first is what the others have to be short against.
fn hurry(about: &About, random: &mut Random, parameters: &mut [u64]) {
    let is_hurried = |one: &Parameter| one.is_timeout() && !clusters::is_advanced(about, one);
    let times = about.parameters.iter().zip(parameters).filter(|(one, _)| is_hurried(one));
    for (_, nanoseconds) in times.skip(1) {
        // Not below what the network itself takes, or nothing would ever settle.
        *nanoseconds = (*nanoseconds / (1 + random.below(8))).max(10_000_000.min(*nanoseconds));
    }
}

impl TrialStep {
    /// What it comes to now.
    #[must_use]
    pub fn actions(&self, machine: &Cluster) -> Vec<Action> {
        if let Self::Act(action) = self {
            return vec![action.clone()];
        }
        let mut frame = Frame::default();
        machine.frame(&mut frame);
        let leader = leader(machine).map(|(node, _)| node);
        let to_leader = |action: fn(NodeId) -> Action| leader.map(action).into_iter().collect();
        match self {
            Self::Act(_) => Vec::new(),
            Self::CrashLeader => to_leader(Action::Crash),
            Self::CrashLeaderUnsynced => to_leader(Action::CrashUnsynced),
            Self::IsolateLeader => {
                let others = |leader| frame.nodes.iter().map(|node| node.id).filter(move |&id| id != leader);
                let cut = |leader| others(leader).map(move |node| Action::Cut(leader.into(), node.into()));
                leader.into_iter().flat_map(cut).collect()
            }
            Self::RestartAll => frame.nodes.iter().map(|node| Action::Restart(node.id)).collect(),
            Self::HoldDuplicates => (frame.flights.iter().filter(|flight| flight.held.is_none()))
                .flat_map(|flight| {
                    [Action::HoldMessage(flight.message), Action::DuplicateMessage(flight.message)]
                })
                .collect(),
            Self::ReleaseHeld => (frame.flights.iter().filter(|flight| flight.held.is_some()))
                .map(|flight| Action::ReleaseMessage(flight.message))
                .collect(),
        }
    }
}

/// An adversary that attacks the leader, again and again: what protects a change of leaders is tried by
/// nothing else so hard.
fn hunt_leaders(survived: &[(Fault, Option<u16>)], random: &mut Random, script: &mut Vec<(Time, TrialStep)>) {
    let may = |fault| survived.contains(&(fault, None));
    let means = [
        (Fault::Crash, TrialStep::CrashLeader),
        (Fault::UnsyncedCrash, TrialStep::CrashLeaderUnsynced),
        (Fault::Cut, TrialStep::IsolateLeader),
    ];
    let means: Vec<TrialStep> =
        means.into_iter().filter(|(fault, _)| may(*fault)).map(|(_, step)| step).collect();
    if means.is_empty() {
        return;
    }
    let every = 40_000_000 + random.below(400_000_000);
    let mut at = Time::ZERO;
    loop {
        at += Span(1 + random.below(2 * every));
        let ends = at + Span(1 + random.below(2 * every));
        if ends >= ACTIVE {
            return;
        }
        let step = means[random.below(means.len() as u64) as usize].clone();
        let mend = if matches!(step, TrialStep::IsolateLeader) {
            TrialStep::Act(Action::HealAll)
        } else {
            TrialStep::RestartAll
        };
        script.extend([(at, step), (ends, mend)]);
    }
}

/// Makes duplicates arrive up to 60 ms late. The network's own duplicates follow their originals so closely that the
/// receiver has rarely moved on.
fn repeat_late(until: Time, random: &mut Random, script: &mut Vec<(Time, TrialStep)>) {
    for _ in 0..random.below(30) {
        let at = Time(random.below(until.0));
        let ends = until.min(at + Span::from_ms(random.below(60)));
        script.extend([(at, TrialStep::HoldDuplicates), (ends, TrialStep::ReleaseHeld)]);
    }
}

/// Whether a protocol has terms with at most one leader each, and a log in which what is committed stays.
fn has_terms(id: &str) -> bool {
    id == "raft"
}

/// How often a trial is looked at from inside, and the leader killer looks.
const LOOKS_EVERY: Span = Span::from_ms(1);

fn add_commands(about: &About, nodes: u16, random: &mut Random, script: &mut Vec<(Time, TrialStep)>) {
    for _ in 0..random.below(8) {
        let command = random.below(about.commands.len() as u64) as u8;
        let target = NodeId(random.below(u64::from(nodes)) as u16);
        let target = about.commands[usize::from(command)].target.then_some(target);
        let at = Time(random.below(ACTIVE.0));
        // The person does not know who leads, and tells everyone.
        let told = (0..nodes).map(|n| Action::Command(NodeId(n), command, target));
        script.extend(told.map(|action| (at, TrialStep::Act(action))));
    }
}

/// A mix of what the protocol carries out. Numbers that are added to and values that are written do not
/// meet in one trial: a value then still tells which operation wrote it.
fn mix(calls: &[CallKind], has_deletes: bool, random: &mut Random) -> Mix {
    let weight = |kind, weight| if calls.contains(&kind) { weight } else { 0 };
    let adds = weight(CallKind::Add, 4);
    let numbers = adds > 0 && (!calls.contains(&CallKind::Write) || random.below(4) == 0);
    let values = |kind, most| if numbers { 0 } else { weight(kind, most) };
    Mix {
        read: weight(CallKind::Read, 5),
        write: values(CallKind::Write, 4),
        cas: values(CallKind::Cas, 1),
        add: if numbers { adds } else { 0 },
        insert: weight(CallKind::Insert, 4),
        remove: weight(CallKind::Remove, 2),
        delete: values(CallKind::Delete, u16::from(has_deletes)),
        ..Mix::default()
    }
}

/// What was said of the events, in order.
#[must_use]
pub fn reasons(machine: &Cluster) -> Vec<&'static str> {
    let events = (0..machine.trace().len() as u32).map(EventId);
    events.flat_map(|event| machine.reasons(event)).collect()
}

/// Clients that write and read several keys together, and as often one at a time.
fn transactions(setup: &mut Setup, mix: Mix, random: &mut Random) {
    setup.keys = 2 + random.below(5) as u32;
    for client in &mut setup.clients {
        client.scan_keys = 2;
        client.mix.scan = 2;
        client.mix.query_all = 1;
        client.mix.pair = client.mix.write;
    }
    // Where nobody writes there is nothing to promise.
    setup.clients[0].mix.pair = mix.write;
}

/// Puts everybody at one of a few sites, a day's drive from each other. A client is where its node is.
fn settle(setup: &mut Setup, random: &mut Random) {
    let count = 1 + random.below(3) as u16;
    let replicas = if random.below(2) == 0 { 0 } else { 1 + random.below(3) as u16 };
    setup.sites = (0..count)
        .map(|n| {
            let place = Coordinates { latitude: 45.0 + 7.0 * random.unit(), longitude: 12.0 * random.unit() };
            Site { name: format!("s{n}"), place, replicas }
        })
        .collect();
    for node in &mut setup.nodes {
        node.region = random.below(u64::from(count)) as u16;
        node.position = Position::default();
    }
    for client in &mut setup.clients {
        let Home::Node(home) = client.home else { continue };
        client.region = setup.nodes[home.index()].region;
        client.position = Position::default();
    }
}

/// Takes a majority at one site more often than chance would: it promises least, and so is tried least.
fn count_by_site(about: &About, random: &mut Random, parameters: &mut [u64]) {
    let all = random.below(2) == 0;
    for (parameter, value) in about.parameters.iter().zip(parameters) {
        let Range::Choice { of, .. } = &parameter.range else { continue };
        if let Some(local) = of.iter().position(|choice| choice.id == "local-quorum").filter(|_| all) {
            *value = local as u64;
        }
    }
}

/// Like [`broken`], with the clients' sites: what is promised at a site holds among all who asked there, as if they were one
/// client.
fn broken_at(machine: &Cluster, promises: &[Promise], setup: &Setup) -> Vec<(Promise, String)> {
    let (local, others): (Vec<Promise>, Vec<Promise>) =
        promises.iter().partition(|promise| **promise == Promise::ReadLocalWrites);
    let mut broken = broken(machine, &others);
    for promise in local {
        let mut observations = Observations::from_history(machine.history());
        for operation in &mut observations.operations {
            let node = operation.node.expect("nobody here has a cache");
            operation.session = Session(u32::from(setup.nodes[node.index()].region));
        }
        let checker = netsplit_checkers::find(promise.checker()).expect("every promise has a checker");
        let verdict = (checker.check)(&Input::of(&observations), BUDGET);
        if !matches!(verdict, Verdict::Holds) {
            broken.push((promise, verdict.sentence().to_owned()));
        }
    }
    broken
}

/// The promises that are broken, each with its witness. A budget that runs out counts as broken here: a
/// test must not pass because it did not look.
#[must_use]
pub fn broken(machine: &Cluster, promises: &[Promise]) -> Vec<(Promise, String)> {
    let observations = Observations::from_history(machine.history());
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    let mut replicas = Replicas::from_frame(&frame, true);
    replicas.shown = vec![false; machine.history().operations.len()];
    for event in machine.trace().kept() {
        if let EventKind::Visible { op, .. } = event.kind {
            replicas.shown[op.index()] = true;
        }
    }
    let input = Input { replicas: Some(&replicas), ..Input::of(&observations) };
    let mut milestones = Milestones::default();
    let name = |node: NodeId| format!("n{}", node.0 + 1);
    milestones.observe(Run { milestones: machine.milestones(), history: machine.history(), name: &name });
    (promises.iter())
        .filter_map(|&promise| {
            if promise.needs_milestones() {
                let verdict = milestones.verdict(promise, true);
                return (verdict != Verdict::Holds).then(|| (promise, verdict.sentence().to_owned()));
            }
            let checker = netsplit_checkers::find(promise.checker()).expect("every promise has a checker");
            match (checker.check)(&input, BUDGET) {
                // The kernel has seen more than clients and the copies that are left.
                Verdict::Holds if promise == Promise::NoLostWrites => {
                    machine.losses().first().map(|loss| (promise, format!("{loss:?}")))
                }
                Verdict::Holds => None,
                verdict => Some((promise, verdict.sentence().to_owned())),
            }
        })
        .collect()
}
