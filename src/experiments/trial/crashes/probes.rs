//! Probes a cluster in rounds. In each round, every client writes and reads one key of each shard. A random workload would be too
//! noisy.

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Cluster, Progress};
use netsplit_sim::history::{Call, CallKind, Operation};
use netsplit_sim::ids::{ClientId, Key, Value};
use netsplit_sim::setup::Home;
use netsplit_sim::time::{Span, Time};

use super::Played;
use crate::trial::{Failure, MOST_EVENTS, frame, shard_map};

/// The time between two probes while a pause is measured, unless that overloads the design.
const SHORTEST_GAP: Span = Span::from_ms(10);
/// These limit the rounds in the settling time. Clients need some rounds to fail over, and a pause needs many to be measured.
const MOST_ROUNDS: u64 = 80;
const USUAL_ROUNDS: u64 = 8;
const FEWEST_ROUNDS: u64 = 4;
/// A request works if it is served in one of this many last rounds, because two probes can conflict, as over a lock.
const FINAL_ROUNDS: usize = 2;

struct Probe {
    client: ClientId,
    call: Call,
    /// The keys of its shard, divided among the client's probes of that shard.
    weight: usize,
}

impl Probe {
    /// The index into the arrays of [`Played`].
    fn kind(&self) -> usize {
        usize::from(self.call.kind() == CallKind::Read)
    }
}

pub(super) struct Probes {
    round: Vec<Probe>,
    settling: Span,
    gap: Span,
    /// The number of keys, if each write needs a new one because a key's value is chosen only once.
    write_once_keys: Option<usize>,
}

fn is_served(operation: &Operation) -> bool {
    operation.outcome.is_success()
        && operation.returned.is_some_and(|end| end <= operation.invoked + DEADLINE)
}

fn run(cluster: &mut Cluster, until: Time) -> Result<(), Failure> {
    let progress = cluster.run_until(until, MOST_EVENTS.saturating_sub(cluster.totals().events));
    match cluster.error() {
        Some(error) => Err(Failure::Invalid(error.message.clone())),
        None if progress == Progress::Reached => Ok(()),
        None => Err(Failure::TooManyEvents),
    }
}

impl Probes {
    pub(super) fn new(session: &Session, settling: Span) -> Self {
        let (scenario, frame, supported) = (session.scenario(), frame(session), session.supported_calls());
        let all_keys = (0..scenario.keys).map(Key);
        let shards: Vec<Vec<Key>> = match shard_map(&frame).filter(|_| session.is_sharded()) {
            Some(map) => (0..map.shards.len())
                .map(|shard| all_keys.clone().filter(|key| map.owner_index(*key) == Some(shard)).collect())
                .collect(),
            None => vec![all_keys.collect()],
        };
        let write = |key| match () {
            () if supported.contains(&CallKind::Write) => Call::Write { key, value: Value::FRESH },
            () if supported.contains(&CallKind::Add) => Call::Add { key, amount: 1 },
            () => Call::Insert { key, value: Value::FRESH },
        };
        let (mut round, nodes) = (Vec::new(), scenario.nodes.len());
        let is_write_once = session.purpose() == Purpose::Consensus;
        for (client, setup) in
            (0..).map(ClientId).zip(&scenario.clients).filter(|(_, one)| !one.pace.is_absent())
        {
            // A client that takes turns has to ask every node.
            let turns = if setup.home == Home::RoundRobin { nodes } else { 1 };
            for keys in shards.iter().filter(|keys| !keys.is_empty()) {
                let key = keys[if is_write_once { 0 } else { client.index() % keys.len() }];
                for call in [write(key), Call::Read { key }] {
                    round.extend((0..turns).map(|_| Probe {
                        client,
                        call,
                        weight: keys.len() * nodes / turns,
                    }));
                }
            }
        }
        let gap = SHORTEST_GAP.max(Span(settling.0 / MOST_ROUNDS / round.len().max(1) as u64));
        Self { round, settling, gap, write_once_keys: is_write_once.then_some(scenario.keys as usize) }
    }

    /// Probes a healthy cluster, and slows the probes down until they don't get in each other's way.
    pub(super) fn calibrate(&mut self, cluster: &mut Cluster) -> Result<Played, Failure> {
        let start = cluster.checkpoint();
        while self.gap < DEADLINE {
            let rounds =
                (self.settling.0 / 2 / self.gap.0 / self.round.len().max(1) as u64).max(FEWEST_ROUNDS);
            let served = self.send(cluster, self.gap, rounds)?;
            // A client's first request may have to find the leader.
            let is_enough = served[self.round.len()..].iter().all(|is_served| *is_served);
            cluster.restore(&start);
            if is_enough {
                break;
            }
            self.gap = self.gap * 2;
        }
        self.play(cluster, false)
    }

    /// Probes a cluster for the settling time. Measuring the pause takes more rounds.
    pub(super) fn play(&self, cluster: &mut Cluster, measures_pause: bool) -> Result<Played, Failure> {
        let count = self.round.len().max(1);
        let usual_gap = Span(self.settling.0 / USUAL_ROUNDS / count as u64);
        let gap = if measures_pause { self.gap } else { self.gap.max(usual_gap) };
        let round = gap * count as u64;
        let rounds = (self.settling.0 / round.0 + FINAL_ROUNDS as u64).max(FEWEST_ROUNDS);
        let served = self.send(cluster, gap, rounds)?;
        let (mut all, mut failed, mut missed) = ([0; 2], [0; 2], [0; 2]);
        for (index, probe) in self.round.iter().enumerate() {
            let results = served.iter().skip(index).step_by(count);
            all[probe.kind()] += probe.weight;
            if results.clone().rev().take(FINAL_ROUNDS).any(|is_served| *is_served) {
                missed[probe.kind()] += probe.weight * results.filter(|is_served| !**is_served).count();
            } else {
                failed[probe.kind()] += probe.weight;
            }
        }
        let share = |weights: [usize; 2]| [0, 1].map(|kind| weights[kind] as f64 / all[kind].max(1) as f64);
        let round_s = if measures_pause { round.as_ms() / 1_000.0 } else { 0.0 };
        Ok(Played {
            order: Vec::new(),
            failed: share(failed),
            pause_s: share(missed).map(|rounds| rounds * round_s),
        })
    }

    /// Returns whether each request was served, in the order of sending.
    fn send(&self, cluster: &mut Cluster, gap: Span, rounds: u64) -> Result<Vec<bool>, Failure> {
        let first = cluster.history().operations.len();
        for probe in (0..rounds).flat_map(|_| &self.round) {
            let mut call = probe.call;
            if let Some(keys) = self.write_once_keys.filter(|_| call.kind() != CallKind::Read) {
                let key = cluster
                    .history()
                    .operations
                    .iter()
                    .filter(|one| one.call.kind() != CallKind::Read)
                    .count();
                call =
                    call.with_key(Key((key < keys).then_some(key as u32).ok_or(Failure::TooManyEvents)?));
            }
            cluster.act(&Action::Operate(probe.client, call));
            run(cluster, cluster.now() + gap)?;
        }
        run(cluster, cluster.now() + DEADLINE)?;
        Ok(cluster.history().operations[first..].iter().map(is_served).collect())
    }
}
