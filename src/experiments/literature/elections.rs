//! Compares Raft's elections with the formulas in Ongaro's thesis (*Consensus: Bridging Theory and Practice*,
//! 2014, chapter 9). Each trial uses a cluster that has just started, so there is no leader yet, and every
//! server waits for the election timeout plus a random fraction of the spread.

use netsplit_protocols::raft::Note;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Described;
use netsplit_sim::setup::{ClientSetup, LinkQuality};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use super::driver::{Driver, setup};
use super::pbs::sampling_error;
use super::{Effort, Figure};
use crate::texts;

const TIMEOUT: Span = Span::from_ms(150);
const SPREAD: Span = Span::from_ms(150);

pub(super) fn figures(effort: Effort) -> Vec<Figure> {
    let elections = effort.choose(2_000, 50_000);
    let mut figures = Vec::new();
    for (servers, live) in [(3, 3), (5, 5), (5, 4), (9, 9)] {
        let first: f64 =
            seeds(servers, live, elections).map(|seed| first_candidacy(seed, servers, live)).sum();
        let s = f64::from(live);
        let published = 1.0 / (s + 1.0);
        // The minimum of s uniform numbers has the distribution Beta(1, s).
        let deviation = libm::sqrt(s / (s + 2.0)) / (s + 1.0);
        figures.push(Figure::new(
            texts::first_candidate(live),
            first / elections as f64,
            published,
            3.0 * deviation / libm::sqrt(elections as f64),
        ));
    }
    for (servers, live, latency) in [(5, 5, 0.1), (5, 5, 0.2), (5, 4, 0.1), (5, 4, 0.2), (9, 9, 0.2)] {
        let split =
            seeds(servers, live, elections).filter(|&seed| is_split(seed, servers, live, latency)).count();
        let published = split_vote(servers.into(), live.into(), latency);
        figures.push(Figure::new(
            texts::split_votes(live, servers, latency * 100.0),
            split as f64 / elections as f64,
            published,
            sampling_error(published, elections),
        ));
    }
    figures
}

/// Each kind of cluster gets different seeds, so that their sampling errors are independent.
fn seeds(servers: u16, live: u16, count: u64) -> impl Iterator<Item = u64> {
    let first = u64::from(servers) << 48 | u64::from(live) << 32;
    first..first + count
}

/// The probability of a split vote if `live` of `servers` servers time out at uniformly random times.
/// `latency` is the one-way delay as a fraction of the timeout range. The vote splits if too many servers
/// become candidates before the first vote request reaches them.
pub fn split_vote(servers: u32, live: u32, latency: f64) -> f64 {
    let candidates = (live + 1).saturating_sub(servers / 2);
    let power = |base: f64, times: u32| (0..times).map(|_| base).product::<f64>();
    let choose = |k: u32| (0..k).map(|j| f64::from(live - j) / f64::from(j + 1)).product::<f64>();
    let share = |k: u32| choose(k) * power(latency, k) * power(1.0 - latency, live - k);
    (candidates.saturating_sub(1)..=live).map(share).sum()
}

/// Starts a cluster in which only `live` servers are up. No message has been delivered yet.
fn start_cluster(seed: u64, servers: u16, live: u16, latency: Span) -> Driver {
    let mut setup = setup(seed, servers, &[], &ClientSetup::default());
    setup.network = LinkQuality { base: latency, ..setup.network };
    let named = [("timeout", TIMEOUT.0), ("spread", SPREAD.0), ("prevote", 0)];
    let mut driver = Driver::new("raft", &setup, &named);
    (live..servers).for_each(|node| driver.act(&Action::Crash(NodeId(node))));
    driver
}

/// Runs until the first note of this kind, and returns its time.
fn first(wanted: Note, cluster: &mut Cluster) -> Option<Time> {
    let mut seen = 0;
    loop {
        let mut new = cluster.trace().since(seen).iter();
        let found =
            new.find(|event| matches!(event.kind, EventKind::Noted { note, .. } if note == wanted.kind()));
        if let Some(event) = found {
            return Some(event.at);
        }
        seen = cluster.trace().len();
        if !cluster.step() {
            return None;
        }
    }
}

/// The time at which the first server becomes a candidate, as a fraction of the spread.
fn first_candidacy(seed: u64, servers: u16, live: u16) -> f64 {
    let mut driver = start_cluster(seed, servers, live, Span::from_us(1));
    let candidacy = first(Note::BecameCandidate, driver.cluster_mut());
    candidacy.map_or(f64::NAN, |at| (at.since(Time::ZERO).as_ms() - TIMEOUT.as_ms()) / SPREAD.as_ms())
}

/// Whether the first election fails to elect a leader. A successful election takes one round trip. After a
/// failed one, the next starts only after the election timeout, which is longer.
fn is_split(seed: u64, servers: u16, live: u16, latency: f64) -> bool {
    let mut driver = start_cluster(seed, servers, live, Span::from_ms_f64(SPREAD.as_ms() * latency));
    let candidacy = first(Note::BecameCandidate, driver.cluster_mut());
    let elected = first(Note::BecameLeader, driver.cluster_mut());
    candidacy.zip(elected).is_some_and(|(candidacy, elected)| elected.since(candidacy) >= TIMEOUT)
}
