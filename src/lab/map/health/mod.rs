//! The state that the map shows for each replica and each client.
//!
//! `writes` follows the run's acknowledged writes. `replica` and `client` turn them into states, and `details` lists the
//! keys and values behind a state.

mod client;
mod details;
mod replica;
pub(crate) mod texts;
mod writes;

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};

pub use client::Trouble;
pub use replica::ReplicaState;
pub(crate) use replica::stores_data;

use crate::run::Run;

/// While the run plays, the states are recomputed this often, in virtual time.
const INTERVAL: Span = Span::from_ms(40);
/// Counting uncommitted writes copies the leader's log, so that happens less often.
const LOG_INTERVAL: Span = Span::from_ms(240);

/// The durations in this module are for a run whose meters show at least this much time.
const USUAL_AXIS: Span = Span::from_s(10);

#[derive(Default)]
pub(crate) struct Health {
    writes: writes::Writes,
    divergence: replica::Divergence,
    /// By node, and when they were counted.
    uncommitted: (Vec<usize>, Time),
    replicas: Vec<ReplicaState>,
    clients: Vec<Option<Trouble>>,
    /// The time and the length of the trace at the last update.
    updated: Option<(Time, usize)>,
}

impl Run {
    pub(crate) fn update_health(&mut self, is_playing: bool) {
        let (now, events) = (self.session.now(), self.session.cluster().trace().len());
        let may_lag = is_playing && !self.is_by_hand();
        let [interval, log_interval] = [INTERVAL, LOG_INTERVAL].map(|span| self.scaled(span));
        let is_recent = |at: Time, interval| may_lag && at < now && now.since(at) < interval;
        if self
            .health
            .updated
            .is_some_and(|(at, seen)| (at, seen) == (now, events) || is_recent(at, interval))
        {
            return;
        }
        let mut health = std::mem::take(&mut self.health);
        if health.updated.is_some_and(|(_, seen)| events < seen) {
            health = Health::default();
        }
        health.writes.follow(self.session.cluster(), self.frame.clients.len());
        health.divergence.follow(self, &health.writes);
        if health.updated.is_none() || !is_recent(health.uncommitted.1, log_interval) {
            health.uncommitted = (replica::uncommitted(self, &health.writes), now);
        }
        health.replicas = replica::states(self, &health.writes, &health.divergence, &health.uncommitted.0);
        health.clients = client::troubles(self, &health.writes);
        health.updated = Some((now, events));
        self.health = health;
    }

    pub fn replica_state(&self, node: NodeId) -> ReplicaState {
        let stopped = self.frame.nodes.get(node.index()).and_then(|node| ReplicaState::stopped(node.status));
        stopped.or(self.health.replicas.get(node.index()).copied()).unwrap_or(ReplicaState::UpToDate)
    }

    pub fn client_trouble(&self, client: ClientId) -> Option<Trouble> {
        *self.health.clients.get(client.index())?
    }

    /// Shortens a duration for a run with short distances and busy clients, which is watched in slow motion.
    fn scaled(&self, span: Span) -> Span {
        let axis = self.meters.axis_span().map_or(USUAL_AXIS, |axis| axis.min(USUAL_AXIS));
        Span::from_ms_f64(span.as_ms() * axis.as_ms() / USUAL_AXIS.as_ms())
    }

    /// Whether clients send only the requests that the user or the script tells them to.
    pub(crate) fn is_by_hand(&self) -> bool {
        let scenario = self.session.scenario();
        scenario.clients.iter().all(|client| client.pace == Pace::Silent)
            && !scenario.script.iter().any(|step| matches!(step.action, StepAction::Do(Action::SetPace(..))))
    }
}

#[cfg(test)]
pub(crate) mod tests;
