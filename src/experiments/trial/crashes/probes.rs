//! Probes a cluster in rounds, each of which sends the same requests. A random workload would be too noisy.

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{DEADLINE, Request};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::Key;
use netsplit_sim::time::Span;

use super::requests::{self, Probe};
use super::{Hindrance, run};
use crate::trial::{Failure, MOST_EVENTS};

/// The time between two probes while a pause is measured, unless that overloads the design.
const SHORTEST_GAP: Span = Span::from_ms(10);
/// A request rarely costs a node more messages than this.
const MESSAGES: u64 = 4;
/// These limit the rounds in the settling time. Clients need some rounds to fail over, and a pause needs many to be measured.
const MOST_ROUNDS: u64 = 80;
const USUAL_ROUNDS: u64 = 8;
const FEWEST_ROUNDS: u64 = 4;
/// A request works if it is served in one of this many last rounds, because two probes can conflict, as over a lock.
const FINAL_ROUNDS: usize = 2;

pub(super) struct Probes {
    round: Vec<Probe>,
    settling: Span,
    gap: Span,
    /// The number of keys, if each write needs a new one because a key's value is chosen only once.
    write_once_keys: Option<usize>,
}

/// See [`super::Played`].
pub(super) struct Probed {
    pub(super) failed: [f64; 2],
    pub(super) pause_s: [f64; 2],
    pub(super) hindrance: Option<Hindrance>,
    /// For each probe of a round.
    pub(super) failing: Vec<bool>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Served,
    Late,
    Failed,
}

/// The request whose first operation has this index.
fn request(cluster: &Cluster, index: usize) -> Request {
    let first = &cluster.history().operations[index];
    first.query.map_or_else(
        || Request::of(first),
        |query| Request::of_query(&cluster.history().queries[query.0 as usize]),
    )
}

impl Probes {
    pub(super) fn new(session: &Session, settling: Span) -> Self {
        let mut round = requests::choose(session);
        let is_write_once = session.purpose() == Purpose::Consensus;
        for probe in round.iter_mut().filter(|_| is_write_once) {
            if let Action::Operate(_, call) = &mut probe.action {
                *call = call.with_key(Key(0));
            }
        }
        // The probes alone mustn't overload the nodes that are left after a crash.
        let nodes = &session.setup().nodes;
        let work = nodes.iter().map(|node| (node.service + node.service_per_operation + node.fsync).0).sum();
        let gap = SHORTEST_GAP
            .max(Span(work) * MESSAGES)
            .max(Span(settling.0 / MOST_ROUNDS / round.len().max(1) as u64));
        Self {
            round,
            settling,
            gap,
            write_once_keys: is_write_once.then_some(session.scenario().keys as usize),
        }
    }

    /// Whether the keys would run out during a tour.
    pub(super) fn uses_up_keys(&self) -> bool {
        self.write_once_keys.is_some()
    }

    /// Probes a healthy cluster, and slows the probes down until they don't get in each other's way.
    pub(super) fn calibrate(&mut self, cluster: &mut Cluster) -> Result<Probed, Failure> {
        let (start, fastest) = (cluster.checkpoint(), self.gap);
        while self.gap < DEADLINE {
            let rounds =
                (self.settling.0 / 2 / self.gap.0 / self.round.len().max(1) as u64).max(FEWEST_ROUNDS);
            let fates = self.send(cluster, self.gap, rounds, &[])?;
            // A client's first request may have to find the leader.
            let is_enough = fates[self.round.len()..].iter().all(|fate| *fate == Fate::Served);
            cluster.restore(&start);
            if is_enough {
                return self.play(cluster, &[]);
            }
            self.gap = self.gap * 2;
        }
        // Some requests fail at any rate.
        self.gap = fastest * 4;
        self.play(cluster, &[])
    }

    /// Probes a cluster for the settling time, without the probes that are known to be `failing`.
    pub(super) fn play(&self, cluster: &mut Cluster, failing: &[bool]) -> Result<Probed, Failure> {
        if !failing.is_empty() && !failing.contains(&false) {
            return Ok(Probed {
                failed: [1.0; 2],
                pause_s: [0.0; 2],
                hindrance: None,
                failing: failing.to_vec(),
            });
        }
        let usual_gap = Span(self.settling.0 / USUAL_ROUNDS / self.round.len().max(1) as u64);
        self.play_with(cluster, self.gap.max(usual_gap), failing)
    }

    /// Measuring a pause takes more rounds.
    pub(super) fn play_densely(&self, cluster: &mut Cluster) -> Result<Probed, Failure> {
        self.play_with(cluster, self.gap, &[])
    }

    fn play_with(&self, cluster: &mut Cluster, gap: Span, failing: &[bool]) -> Result<Probed, Failure> {
        let count = self.round.len().max(1);
        let round = gap * count as u64;
        let rounds = (self.settling.0 / round.0 + FINAL_ROUNDS as u64).max(FEWEST_ROUNDS);
        let fates = self.send(cluster, gap, rounds, failing)?;
        let (mut all, mut failed, mut missed, mut is_late) = ([0.0; 2], [0.0; 2], [0.0; 2], false);
        let mut failing = Vec::new();
        for (index, probe) in self.round.iter().enumerate() {
            let own = fates.iter().copied().skip(index).step_by(count);
            let works = own.clone().rev().take(FINAL_ROUNDS).any(|fate| fate == Fate::Served);
            all[probe.kind] += probe.weight;
            if works {
                missed[probe.kind] += probe.weight * own.filter(|fate| *fate != Fate::Served).count() as f64;
            } else {
                failed[probe.kind] += probe.weight;
                is_late |=
                    probe.kind == 0 && own.skip(fates.len() / count / 2).any(|fate| fate == Fate::Late);
            }
            failing.push(!works);
        }
        let share =
            |weights: [f64; 2]| [0, 1].map(|kind| weights[kind] / f64::max(all[kind], f64::MIN_POSITIVE));
        Ok(Probed {
            failed: share(failed),
            pause_s: share(missed).map(|rounds| rounds * round.as_ms() / 1_000.0),
            hindrance: is_late.then_some(Hindrance::Latency),
            failing,
        })
    }

    /// Returns the fate of each probe, in the order of sending. It stops after half of the rounds if the cluster has long served all.
    fn send(
        &self,
        cluster: &mut Cluster,
        gap: Span,
        rounds: u64,
        failing: &[bool],
    ) -> Result<Vec<Fate>, Failure> {
        let (mut sent, began, events) = (Vec::new(), cluster.now(), cluster.totals().events);
        for round in 1..=rounds {
            for (index, probe) in self.round.iter().enumerate() {
                // Leaving out one of a client's turns would shift the others.
                let is_sent = probe.takes_turns || failing.get(index) != Some(&true);
                sent.push(is_sent.then(|| cluster.history().operations.len()));
                if is_sent {
                    cluster.act(&self.action(cluster, probe)?);
                }
                run(cluster, gap)?;
            }
            if cluster.totals().events - events > MOST_EVENTS {
                return Err(Failure::TooManyEvents);
            }
            let recent = || sent[sent.len() / 2..].iter().flatten().map(|index| request(cluster, *index));
            let is_halfway = round >= FEWEST_ROUNDS
                && cluster.now().since(began) >= Span(self.settling.0 / 2).max(DEADLINE * 3);
            if is_halfway && !recent().any(|one| one.is_unserved_at(cluster.now())) {
                break;
            }
        }
        run(cluster, DEADLINE)?;
        let fate = |request: Request| match request.is_unserved_at(cluster.now()) {
            false => Fate::Served,
            true if request.succeeded => Fate::Late,
            true => Fate::Failed,
        };
        Ok(sent
            .into_iter()
            .map(|index| index.map_or(Fate::Failed, |index| fate(request(cluster, index))))
            .collect())
    }

    fn action(&self, cluster: &Cluster, probe: &Probe) -> Result<Action, Failure> {
        match (&probe.action, self.write_once_keys) {
            (&Action::Operate(client, call), Some(keys)) if call.kind() != CallKind::Read => {
                let operations = cluster.history().operations.iter();
                let used = operations.filter(|one| one.call.kind() != CallKind::Read).count();
                let key = (used < keys).then_some(Key(used as u32)).ok_or(Failure::TooManyEvents)?;
                Ok(Action::Operate(client, call.with_key(key)))
            }
            (action, _) => Ok(action.clone()),
        }
    }
}
