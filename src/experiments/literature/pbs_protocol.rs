//! Runs the PBS paper's experiment on the real leaderless store ([`netsplit_protocols::quorum`]). Each trial
//! is one write, and one read that starts some time after the write is acknowledged. Only the delays of the
//! links come from the model.
//!
//! As in the model, the coordinators aren't replicas, so they reach every replica over the network. Writes
//! and reads have separate coordinators, because each of the model's four messages needs a link with its own
//! delay. If the replicas are in different data centres, each has its own pair of coordinators, and each
//! operation goes to a random data centre.
//!
//! All writes go to one key. Every message is delivered before the next trial starts, so a read returns
//! either its own trial's value or the previous one.

use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::{ClientSetup, LinkQuality, LinkSetup, Setup};
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;

use super::driver::{Driver, latency, setup};
use crate::wars::{Bins, Delay, Model};

const KEY: Key = Key(0);
/// A timeout that is long enough never to expire.
const LONG_TIMEOUT: Span = Span::from_s(60);

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outcomes {
    pub trials: u64,
    /// The number of trials in which the read returned the new value.
    pub current: u64,
    /// The latencies of the reads, in milliseconds.
    pub reads: Bins,
    pub writes: Bins,
}

impl Outcomes {
    pub fn share(&self) -> f64 {
        self.current as f64 / self.trials as f64
    }
}

/// The role of each node in the experiment.
struct Roles {
    nodes: u16,
    replicas: Vec<NodeId>,
    writing: Vec<NodeId>,
    reading: Vec<NodeId>,
}

impl Roles {
    /// The protocol decides where the key is placed, so this finds the replicas by making a test write.
    fn new(model: &Model) -> Self {
        let n = u16::from(model.replicas);
        let coordinators = if model.apart_ms.is_some() { n } else { 1 };
        let nodes = n + 2 * coordinators;
        let setup = setup(1, nodes, &[0], &ClientSetup::default());
        let mut probe = Driver::new("quorum", &setup, &[("n", n.into()), ("w", n.into())]);
        let replicas = replicas_of_key(&mut probe, KEY);
        let mut others = (0..nodes).map(NodeId).filter(|node| !replicas.contains(node));
        let writing = others.by_ref().take(coordinators.into()).collect();
        Self { nodes, writing, reading: others.collect(), replicas }
    }

    /// The cluster's setup, with one client for each coordinator. The writing clients come first.
    fn setup(&self, model: &Model, seed: u64) -> Setup {
        let homes: Vec<u16> = self.writing.iter().chain(&self.reading).map(|node| node.0).collect();
        let client = ClientSetup { timeout: LONG_TIMEOUT, ..ClientSetup::default() };
        let mut setup = setup(seed, self.nodes, &homes, &client);
        for (coordinators, there, back) in
            [(&self.writing, model.w, model.a), (&self.reading, model.r, model.s)]
        {
            for (i, &coordinator) in coordinators.iter().enumerate() {
                for (j, &replica) in self.replicas.iter().enumerate() {
                    let further = model.apart_ms.filter(|_| i != j).unwrap_or_default();
                    setup.links.push(one_way(coordinator, replica, &there, further));
                    setup.links.push(one_way(replica, coordinator, &back, further));
                }
            }
        }
        setup
    }
}

/// Finds the replicas of a key by writing it. The cluster must be configured with W = N.
pub(super) fn replicas_of_key(probe: &mut Driver, key: Key) -> Vec<NodeId> {
    let op = probe.operate(0, Call::Write { key, value: Value::FRESH });
    probe.finish(op);
    let holder = |kind: EventKind| match kind {
        EventKind::Visible { node, .. } => Some(node),
        _ => None,
    };
    let mut replicas: Vec<NodeId> =
        probe.cluster().trace().kept().iter().filter_map(|event| holder(event.kind)).collect();
    replicas.sort_unstable();
    replicas
}

fn one_way(from: NodeId, to: NodeId, delay: &Delay, further_ms: f64) -> LinkSetup {
    let base = Span::from_ms_f64(delay.least_ms() + further_ms);
    let quality = LinkQuality { base, jitter: delay.jitter(), ..LinkQuality::default() };
    LinkSetup { a: from.into(), b: to.into(), quality, one_way: true }
}

/// Runs trials with the real protocol. Each is a write, and a read that starts `after_ms` after the write is
/// acknowledged.
pub fn run(model: &Model, r: u8, w: u8, after_ms: f64, trials: u64, seed: u64) -> Outcomes {
    let roles = Roles::new(model);
    let parameters = [
        ("r", r.into()),
        ("w", w.into()),
        ("n", model.replicas.into()),
        ("timeout", LONG_TIMEOUT.0),
        // No read repair.
        ("repair", 1),
    ];
    let mut random = stream(seed, Purpose::Trials, 0, 0);
    let mut outcomes = Outcomes::default();
    while outcomes.trials < trials {
        let mut driver = Driver::new("quorum", &roles.setup(model, random.bits()), &parameters);
        while outcomes.trials < trials && !driver.needs_new_cluster() {
            trial(&mut driver, &roles, after_ms, &mut random, &mut outcomes);
        }
    }
    outcomes
}

fn trial(driver: &mut Driver, roles: &Roles, after_ms: f64, random: &mut Random, outcomes: &mut Outcomes) {
    let writers = roles.writing.len() as u64;
    let (writer, reader) = (random.below(writers), writers + random.below(roles.reading.len() as u64));
    let write = driver.operate(writer as u16, Call::Write { key: KEY, value: Value::FRESH });
    let write = driver.finish(write);
    driver.run_for(Span::from_ms_f64(after_ms));
    let read = driver.operate(reader as u16, Call::Read { key: KEY });
    let read = driver.finish(read);
    driver.run_until_idle();
    outcomes.trials += 1;
    outcomes.current += u64::from(read.outcome == Outcome::Read(write.call.writes()));
    for (operation, bins) in [(read, &mut outcomes.reads), (write, &mut outcomes.writes)] {
        if let Some(latency) = latency(&operation).filter(|_| operation.outcome.is_success()) {
            bins.add(latency.as_ms());
        }
    }
}
