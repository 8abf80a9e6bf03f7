//! The part of a session that can be read: the scenario, and the cluster at the playhead.

use netsplit_checkers::Checker;
use netsplit_protocols::profile::{Profile, Purpose};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Inspection};
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::About;
use netsplit_sim::setup::Setup;
use netsplit_sim::time::Time;

use super::checkpoints::Checkpoints;
use super::measurements::Measurements;
use crate::model::names::Names;
use crate::{Runner, Scenario};

/// A run up to the playhead of its [`Session`](super::Session), which dereferences to it.
///
/// None of its methods changes the run. Those that take `&mut self` only update cached metrics and check results.
pub struct PlayedRun {
    pub(super) runner: Runner,
    /// With sharding, it also describes the sharding layer.
    pub(super) about: About,
    pub(super) checkpoints: Checkpoints,
    pub(super) measured: Measurements,
}

impl PlayedRun {
    pub(super) fn new(runner: Runner) -> Self {
        Self {
            about: runner.cluster.about(),
            checkpoints: Checkpoints::new(&runner),
            measured: Measurements::new(&runner),
            runner,
        }
    }

    pub fn scenario(&self) -> &Scenario {
        &self.runner.scenario
    }

    pub fn setup(&self) -> &Setup {
        &self.runner.built.setup
    }

    pub fn names(&self) -> &Names {
        &self.runner.built.names
    }

    /// The protocol's description, including the sharding layer if there is one.
    pub fn about(&self) -> &About {
        &self.about
    }

    /// The protocol's menu entries, glossary and other data for the lab.
    pub fn profile(&self) -> &'static Profile {
        self.runner.built.entry.profile()
    }

    pub fn purpose(&self) -> Purpose {
        self.runner.built.entry.purpose
    }

    /// The checkers that apply to the protocol, starting with those for its purpose.
    pub fn checkers(&self) -> Vec<&'static Checker> {
        let own = self.purpose().properties().iter();
        own.filter_map(|property| netsplit_checkers::find_live(property.checker()))
            .chain(netsplit_checkers::LIVE)
            .collect()
    }

    /// The time of the playhead.
    pub fn now(&self) -> Time {
        self.runner.cluster.now()
    }

    /// Whether the run can't continue because its trace is full or its script has failed.
    pub fn is_full(&self) -> bool {
        self.runner.is_full()
    }

    /// The time up to which most messages and timers were removed from the trace. Seeking back restores them.
    pub fn thinned_until(&self) -> Option<Time> {
        self.checkpoints.thinned.as_ref()?.thinned
    }

    pub fn cluster(&self) -> &Cluster {
        &self.runner.cluster
    }

    pub fn hash(&self) -> u64 {
        self.runner.cluster.hash()
    }

    /// Reuses the buffers of `frame`.
    pub fn frame(&self, frame: &mut Frame) {
        self.runner.cluster.frame(frame);
    }

    /// The inspector's view of a node, or of its disk if it has crashed. Empty for a node that does not exist.
    pub fn inspect(&self, node: NodeId) -> Inspection {
        let exists = node.index() < self.runner.scenario.nodes.len();
        if exists { self.runner.cluster.inspect(node) } else { Inspection::default() }
    }

    /// `?` for an endpoint that does not exist.
    pub fn name_of(&self, endpoint: Endpoint) -> &str {
        self.runner.built.names.endpoint(endpoint)
    }

    pub fn find(&self, name: &str) -> Option<Endpoint> {
        self.runner.built.names.find(name)
    }

    /// In the order of [`About::parameters`].
    pub fn parameters(&self, node: NodeId) -> Vec<u64> {
        self.runner.script_state.parameters(node).to_vec()
    }
}
