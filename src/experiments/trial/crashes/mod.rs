//! Crashes nodes one at a time, and measures the requests that the design still serves when each crash has settled.
//!
//! The order matters: asynchronous failover survives two crashes in turn, but not both at once. The [`orders`] form a tree, and
//! an order continues from the checkpoint of its parent, so each one costs a single crash.

pub mod orders;
mod probes;

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::model::limits;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Checkpoint, Cluster};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;
use serde::{Deserialize, Serialize};

use super::Failure;
pub use orders::Part;
use probes::Probes;

/// An election may need several rounds, and each backup in line waits for one more failure timeout.
const PROTOCOL_TIMEOUTS: u64 = 6;
/// A client may wait for two timeouts before it finds a node that can serve it.
const CLIENT_TIMEOUTS: u64 = 3;

/// The result of one order of crashes. The arrays have the writes first, and then the reads.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Played {
    /// The nodes' indices.
    pub order: Vec<u16>,
    /// The fraction of the requests that fail once the last crash has settled.
    pub failed: [f64; 2],
    /// The time in which the other requests failed too, in seconds of a complete outage. Only a first crash has it.
    pub pause_s: [f64; 2],
}

pub(super) struct Crashes {
    cluster: Cluster,
    probes: Probes,
    part: Part,
    /// The next order is the last. Each comes after its parent.
    waiting: Vec<Vec<u16>>,
    /// The state after each beginning of the latest order, from the empty one on.
    path: Vec<Checkpoint>,
}

/// Replaces the load by the probes, which mustn't be answered from a cache.
pub(super) fn prepare(scenario: &mut Scenario) {
    for client in scenario.clients.iter_mut().filter(|client| !client.pace.is_absent()) {
        (client.pace, client.cache) = (Pace::Silent, Span::ZERO);
    }
    let protocol = netsplit_protocols::find(&scenario.protocol.name);
    if protocol.is_some_and(|entry| entry.purpose == Purpose::Consensus) {
        scenario.keys = limits::KEYS;
    }
}

/// The time that a design gets to recover from a crash. It follows from the timeouts of its protocol and its clients.
pub fn settling_time(session: &Session) -> Span {
    let own = session.about().parameters.iter().cloned().zip(session.parameters(NodeId(0)));
    let timeouts =
        own.chain(session.partitioning()).filter(|(parameter, _)| Parameter::is_timeout(parameter));
    let of_protocol = timeouts.map(|(_, ns)| Span(ns)).max().unwrap_or(Span::from_s(1));
    let of_clients = session.scenario().clients.iter().map(|client| {
        client.timeout * CLIENT_TIMEOUTS + if client.breaker > 0 { client.breaker_rest } else { Span::ZERO }
    });
    of_protocol * PROTOCOL_TIMEOUTS + of_clients.max().unwrap_or_default()
}

impl Crashes {
    pub(super) fn new(session: &Session, part: Part) -> Self {
        let mut waiting = orders::of(part, session.scenario().nodes.len() as u16, session.scenario().seed);
        waiting.reverse();
        let probes = Probes::new(session, settling_time(session));
        Self { cluster: session.cluster().clone(), probes, part, waiting, path: Vec::new() }
    }

    /// Returns false if no order was left.
    pub(super) fn play_next(&mut self, results: &mut Vec<Played>) -> Result<bool, Failure> {
        let Some(order) = self.waiting.pop() else { return Ok(false) };
        self.path.truncate(order.len());
        let is_reported = self.part.reports(&order);
        let played = match order.last().zip(self.path.last()) {
            Some((node, parent)) => {
                self.cluster.restore(parent);
                self.cluster.act(&Action::Crash(NodeId(*node)));
                self.probes.play(&mut self.cluster, is_reported && order.len() == 1)?
            }
            None => self.probes.calibrate(&mut self.cluster)?,
        };
        if self.waiting.last().is_some_and(|next| next.len() > order.len()) {
            self.path.push(self.cluster.checkpoint());
        }
        results.extend(is_reported.then_some(Played { order, ..played }));
        Ok(true)
    }
}
