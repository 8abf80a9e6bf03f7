//! The present and recent faults, as far as they can still cost an acknowledged write.

use super::Cluster;
use super::messages::Stage;
use crate::action::Action;
use crate::ids::{Endpoint, NodeId};
use crate::node::Work;
use crate::observe::succession::Faults;
use crate::setup::Setup;
use crate::time::{Span, Time};

#[derive(Clone)]
pub(super) struct Disturbances {
    /// When a fault last ended, or an operator last changed the cluster.
    changed_at: Option<Time>,
    has_clock_errors: bool,
    /// The network's loss at the start, which is no fault that could be repaired.
    usual_loss: f64,
}

impl Disturbances {
    pub(super) fn new(setup: &Setup) -> Self {
        Self {
            changed_at: None,
            has_clock_errors: setup
                .nodes
                .iter()
                .any(|node| node.clock_skew_ns != 0 || node.clock_drift_ppm != 0),
            usual_loss: setup.network.loss,
        }
    }

    pub(super) fn record(&mut self, action: &Action, now: Time) {
        self.has_clock_errors |= matches!(action, Action::SetClock(..));
        match action {
            // These faults show for as long as they last.
            Action::Cut(..)
            | Action::CutOneWay(..)
            | Action::Isolate(_)
            | Action::Crash(_)
            | Action::CrashUnsynced(_)
            | Action::Wipe(_)
            | Action::Pause(_) => {}
            Action::Operate(..) | Action::Ask(..) | Action::SetPace(..) | Action::Move(..) | Action::Skip => {
            }
            _ => self.changed_at = Some(now),
        }
    }
}

impl Cluster {
    /// Whether any node's clock has ever differed from the true time.
    pub fn has_clock_errors(&self) -> bool {
        self.state.disturbances.has_clock_errors
    }

    fn is_impaired(&self, id: NodeId) -> bool {
        let node = &self.state.nodes[id.index()];
        let has_slow_disk = node.disk_delay.is_some_and(|delay| delay > Span::ZERO);
        !self.state.works(id) || node.slow > 1 || has_slow_disk || node.lie.is_some()
    }

    fn is_link_impaired(&self, from: Endpoint, to: Endpoint) -> bool {
        let network = &self.state.network;
        let mut flights = self.state.flights.iter().filter(|flight| flight.stage != Stage::Free);
        network.is_cut(from, to)
            || network.quality(from, to).loss > self.state.disturbances.usual_loss
            || flights.any(|flight| flight.held.is_some() && flight.from == from && flight.to == to)
    }
}

impl Faults for Cluster {
    fn separate(&self, leader: NodeId, other: NodeId) -> bool {
        let is_link_impaired = || {
            self.is_link_impaired(leader.into(), other.into())
                || self.is_link_impaired(other.into(), leader.into())
        };
        self.is_impaired(leader) || leader != other && (self.is_impaired(other) || is_link_impaired())
    }

    fn silence(&self, leader: NodeId) -> bool {
        // Any node can be a member of the controller. One that is down suspects no node, and starts afresh.
        let mut running = (0..)
            .map(NodeId)
            .zip(&self.state.nodes)
            .filter(|(id, node)| node.runs && !self.state.is_absent(*id));
        self.is_impaired(leader) || running.any(|(other, _)| self.separate(leader, other))
    }

    fn delay_command(&self, node: NodeId) -> bool {
        let node = &self.state.nodes[node.index()];
        node.ready.iter().chain(&node.line).any(|work| matches!(work, Work::Command { .. }))
    }

    fn have_changed_within(&self, time: Span) -> bool {
        self.state.disturbances.changed_at.is_some_and(|at| self.state.now.since(at) <= time)
    }
}
