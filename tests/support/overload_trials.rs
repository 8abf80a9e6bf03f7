//! Checks that a cluster recovers on thin links and slow disks. If it carries twice its load while it is healthy, then after a
//! long fault its queues must drain, it must serve that load again, and its replicas must converge if its contract says so.
//!
//! Clients never retry here, because a retry storm is meant to be possible.

use std::collections::BTreeMap;

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::{Promise, Range};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::{LinkQuality, Pace};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::liveness::without_operator;
use crate::sharded_trials::{random_change, unsettled};
use crate::trials::{Subject, Trial, broken};

const FAULTS_BEGIN: Time = Time(2_000_000_000);
/// A cluster is healthy once it has served every request of a period this long.
const OBSERVED: Span = Span::from_s(3);
const CLIENT_TIMEOUT: Span = Span::from_s(1);
/// The time for recovery, in addition to three times the length of the faults.
const RECOVERY: Span = Span::from_s(30);
/// The time for the replicas to converge once the clients have stopped.
const QUIET: Span = Span::from_s(5);

/// Checks each seed. Returns the failures, and how many clusters recovered. The others couldn't carry twice their load.
pub fn failures(subject: &Subject, seeds: impl Iterator<Item = u64>) -> (Vec<String>, usize) {
    let (mut failures, mut recovered) = (Vec::new(), 0);
    for seed in seeds {
        match check(subject, seed) {
            Ok(has_recovered) => recovered += usize::from(has_recovered),
            Err(why) => failures.push(format!("seed {seed}: {why}")),
        }
    }
    (failures, recovered)
}

fn check(subject: &Subject, seed: u64) -> Result<bool, String> {
    let mut random = stream(seed, Purpose::Faults, 15, 0);
    let (trial, change) = limited(subject, seed, &mut random);
    if !carries_twice_the_load(&trial, subject, FAULTS_BEGIN + OBSERVED) {
        return Ok(false);
    }
    let length = Span::from_s(1 + random.below(30));
    let deadline = FAULTS_BEGIN + length * 4 + RECOVERY;
    let faults: Vec<_> = (0..=random.below(2)).map(|_| fault(&trial, &mut random)).collect();
    let mut cluster = trial.build(subject);
    cluster.run_until(FAULTS_BEGIN, u64::MAX);
    faults.iter().for_each(|(begin, _)| cluster.act(begin));
    cluster.run_until(FAULTS_BEGIN + length, u64::MAX);
    change.iter().for_each(|change| cluster.act(change));
    faults.iter().for_each(|(_, end)| cluster.act(end));
    let why = loop {
        cluster.run_until(cluster.now() + OBSERVED, u64::MAX);
        let Some(why) = overload(&cluster, OBSERVED).or_else(|| divergence(&trial, cluster.clone())) else {
            return Ok(true);
        };
        if cluster.now() >= deadline || cluster.is_full() {
            break why;
        }
    };
    // Sets and siblings grow, so a cluster may outgrow its links even without a fault.
    if !carries_twice_the_load(&trial, subject, deadline) {
        return Ok(false);
    }
    let (setup, values) = (&trial.setup, &trial.parameters.values);
    let node = &setup.nodes[0];
    Err(format!(
        "{why}, after {length:?} of {:?}; {} nodes, {} keys, {} clients at {:?}, {} B/s, service {:?}, flush {:?}, group commit {}, {values:?}",
        faults.iter().map(|(begin, _)| begin).collect::<Vec<_>>(),
        setup.nodes.len(),
        setup.keys,
        setup.clients.len(),
        setup.clients[0].pace,
        setup.network.bandwidth,
        node.service,
        node.fsync,
        node.group_commit,
    ))
}

/// A seed's trial with steady load, the default timeouts, and little more capacity than twice that load needs. A sharded cluster also
/// gets a change of its layout, to make when the faults end.
fn limited(subject: &Subject, seed: u64, random: &mut Random) -> (Trial, Option<Action>) {
    let (mut trial, about) = (Trial::new(subject, seed), (subject.about)());
    without_operator(&about, &mut trial);
    for (parameter, value) in about.parameters.iter().zip(&mut trial.parameters.values) {
        if let Range::Time { default, .. } = parameter.range {
            *value = default.0;
        }
        // Without it, a follower deposes its leader whenever one message takes longer than the election timeout.
        if parameter.id == "prevote" {
            *value = 1;
        }
    }
    let setup = &mut trial.setup;
    if random.below(4) == 0 {
        setup.network.base = Span::from_ms(random.below(130));
    }
    setup.keys = setup.keys.max([8, 80, 800][random.below(3) as usize]);
    if let Some(layout) = &mut trial.parameters.layout {
        setup.keys = setup.keys.min(80);
        layout.keys = setup.keys;
        // Otherwise the load keeps the controller splitting and merging ranges.
        (layout.settings.split, layout.settings.hot, layout.settings.merge) = (0, 0, 0);
        (layout.settings.deadline, layout.settings.chunk) = (CLIENT_TIMEOUT, 4 * layout.settings.chunk);
    }
    let per_second = if about.id == "lock" { 1.0 } else { 5.0 + 40.0 * random.unit() };
    for client in &mut setup.clients {
        (client.pace, client.timeout, client.retries) = (Pace::Open { per_second }, CLIENT_TIMEOUT, 0);
        client.mix.query_all = 0;
    }
    let (service, fsync) = (random.below(2) * random.below(2_000), random.below(2) * random.below(10_000));
    let group_commit = random.below(2) == 0;
    for node in &mut setup.nodes {
        (node.service, node.fsync, node.group_commit) =
            (Span::from_us(service), Span::from_us(fsync), group_commit);
        (node.holds, node.workers) = (0, 1);
    }
    let nodes = setup.nodes.len() as u16;
    let change = trial.layout().map(|layout| Action::Reshape(random_change(layout, nodes, random)));
    if random.below(4) > 0 {
        let mut cluster = at_twice_the_load(&trial, subject, FAULTS_BEGIN + OBSERVED);
        let mut needed = busiest_link(&cluster);
        if let Some(change) = &change {
            cluster.act(change);
            cluster.run_until(cluster.now() + OBSERVED * 3, u64::MAX);
            needed = needed.max(busiest_link(&cluster));
        }
        trial.setup.network.bandwidth = (needed * (1.2 + 2.0 * random.unit())) as u64;
    }
    (trial, change)
}

/// The actions that begin and end a fault.
fn fault(trial: &Trial, random: &mut Random) -> (Action, Action) {
    let (nodes, network) = (trial.setup.nodes.len() as u64, trial.setup.network);
    let first = random.below(nodes);
    let (node, other) =
        (NodeId(first as u16), NodeId(((first + 1 + random.below(nodes - 1)) % nodes) as u16));
    match random.below(7) {
        0 => (Action::Cut(node.into(), other.into()), Action::HealAll),
        1 => (Action::CutOneWay(node.into(), other.into()), Action::HealAll),
        2 => (Action::Isolate(node.into()), Action::HealAll),
        3 => (Action::Crash(node), Action::Restart(node)),
        4 => (Action::Pause(node), Action::Resume(node)),
        5 if network.bandwidth > 0 => {
            let link = |quality| Action::SetLink(node.into(), other.into(), quality);
            (
                link(LinkQuality { bandwidth: network.bandwidth / (2 + random.below(6)), ..network }),
                link(network),
            )
        }
        _ => (
            Action::SlowDisk(node, Span::from_ms(20 + random.below(200))),
            Action::SlowDisk(node, Span::ZERO),
        ),
    }
}

fn at_twice_the_load(trial: &Trial, subject: &Subject, until: Time) -> Cluster {
    let mut setup = trial.setup.clone();
    for client in &mut setup.clients {
        client.pace = Pace::Open { per_second: 2.0 * client.pace.rate().expect("every client is open") };
    }
    let mut cluster = (subject.build)(&setup, &trial.parameters);
    cluster.run_until(until, u64::MAX);
    cluster
}

fn carries_twice_the_load(trial: &Trial, subject: &Subject, until: Time) -> bool {
    let cluster = at_twice_the_load(trial, subject, until);
    overload(&cluster, until.since(FAULTS_BEGIN)).is_none() && cluster.now() >= until
}

/// In bytes per second, over the last period.
fn busiest_link(cluster: &Cluster) -> f64 {
    let mut bytes: BTreeMap<(Endpoint, Endpoint), u32> = BTreeMap::new();
    for event in
        cluster.trace().kept().iter().rev().take_while(|event| cluster.now().since(event.at) < OBSERVED)
    {
        if let EventKind::Sent { message, from, to, .. } = event.kind {
            *bytes.entry((from, to)).or_default() +=
                cluster.activity().bytes.get(message.0 as usize).expect("kept");
        }
    }
    f64::from(bytes.into_values().max().unwrap_or(0)) * 1_000.0 / OBSERVED.as_ms()
}

/// Describes a long queue, or a request of the last `period` that wasn't served.
fn overload(cluster: &Cluster, period: Span) -> Option<String> {
    let (now, mut frame) = (cluster.now(), Frame::default());
    cluster.frame(&mut frame);
    if let Some(flight) = frame.flights.iter().find(|flight| flight.arrives.since(now) > Span::from_ms(400)) {
        return Some(format!("messages queue on the link from {} to {}", flight.from, flight.to));
    }
    if let Some(node) = frame.nodes.iter().find(|node| node.queue > 50) {
        return Some(format!("{} messages queue at {:?}", node.queue, node.id));
    }
    let mut recent =
        cluster.history().operations.iter().rev().take_while(|one| now.since(one.invoked) < period);
    let failed = recent.find(|one| one.outcome.is_unavailable())?;
    Some(format!("{:?} at {:?} ended as {:?}", failed.call, failed.node, failed.outcome))
}

/// Stops the clients, and describes what hasn't caught up soon afterwards.
fn divergence(trial: &Trial, mut cluster: Cluster) -> Option<String> {
    for client in 0..trial.setup.clients.len() as u16 {
        cluster.act(&Action::SetPace(ClientId(client), Pace::Silent));
    }
    cluster.run_until(cluster.now() + QUIET, u64::MAX);
    let promises: Vec<Promise> =
        trial.contract.promises.iter().copied().filter(|one| *one == Promise::Converges).collect();
    let difference = broken(&cluster, &promises).pop().map(|(_, sentence)| sentence);
    difference.or_else(|| trial.layout().and_then(|_| unsettled(&cluster)))
}
