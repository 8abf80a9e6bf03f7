//! Drives a cluster for a measurement, by starting one operation at a time and running until it returns.

use netsplit_protocols::Entry;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::{ClientId, NodeId, OpId};
use netsplit_sim::setup::{ClientSetup, Home, LinkQuality, NodeSetup, Setup};
use netsplit_sim::time::{Span, Time};

/// After this many events, a measurement continues in a new cluster, so that the trace stays small.
const EVENTS: usize = 100_000;

pub(super) struct Driver {
    cluster: Cluster,
}

impl Driver {
    /// Starts a cluster of this protocol. Parameters that are not named have their defaults.
    pub(super) fn new(protocol: &str, setup: &Setup, named: &[(&str, u64)]) -> Self {
        let entry =
            netsplit_protocols::find(protocol).expect("the protocols of the measurements are registered");
        Self { cluster: (entry.build)(setup, &parameters(entry, setup.nodes.len() as u16, named).into()) }
    }

    pub(super) fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub(super) fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }

    pub(super) fn act(&mut self, action: &Action) {
        self.cluster.act(action);
    }

    pub(super) fn operate(&mut self, client: u16, call: Call) -> OpId {
        let op = OpId(self.cluster.history().operations.len() as u32);
        self.cluster.act(&Action::Operate(ClientId(client), call));
        op
    }

    pub(super) fn finish(&mut self, op: OpId) -> Operation {
        loop {
            let operation = self.cluster.history().operations[op.index()];
            if operation.returned.is_some() || !self.cluster.step() {
                return operation;
            }
        }
    }

    pub(super) fn run_for(&mut self, span: Span) {
        let until = self.cluster.now() + span;
        self.cluster.run_until(until, u64::MAX);
    }

    pub(super) fn run_until(&mut self, time: Time) {
        self.cluster.run_until(time, u64::MAX);
    }

    /// Runs until no events are left.
    pub(super) fn run_until_idle(&mut self) {
        while self.cluster.step() {}
    }

    /// Whether the trace is so long that the measurement should continue in a new cluster.
    pub(super) fn needs_new_cluster(&self) -> bool {
        self.cluster.trace().len() > EVENTS
    }
}

/// A protocol's parameter values. Those that aren't in `named` get their defaults.
fn parameters(entry: &Entry, nodes: u16, named: &[(&str, u64)]) -> Vec<u64> {
    let about = (entry.about)();
    let known = |id: &str| about.parameters.iter().any(|parameter| parameter.id == id);
    debug_assert!(named.iter().all(|(id, _)| known(id)), "{named:?}");
    let value = |id: &str| named.iter().find(|(name, _)| *name == id).map(|&(_, value)| value);
    let default = |parameter: &netsplit_sim::protocol::Parameter| parameter.range.default_value(nodes);
    about
        .parameters
        .iter()
        .map(|parameter| value(parameter.id).unwrap_or_else(|| default(parameter)))
        .collect()
}

/// A setup whose nodes are all in one place and take no processing time, so a message takes one nanosecond by
/// default. There is one client for each home node.
pub(super) fn setup(seed: u64, nodes: u16, homes: &[u16], client: &ClientSetup) -> Setup {
    let at = |home: u16| ClientSetup { home: Home::Node(NodeId(home)), ..client.clone() };
    Setup {
        seed,
        sites: Vec::new(),
        nodes: vec![NodeSetup::default(); usize::from(nodes)],
        clients: homes.iter().map(|&home| at(home)).collect(),
        network: LinkQuality { base: Span::ZERO, ..LinkQuality::default() },
        links: Vec::new(),
        keys: 1,
    }
}

/// An operation's latency, without the two nanoseconds of the round trip between its client and the node.
pub(super) fn latency(operation: &Operation) -> Option<Span> {
    let latency = operation.returned?.since(operation.invoked);
    Some(Span(latency.0.saturating_sub(2)))
}
