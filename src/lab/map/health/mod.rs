//! The state that the map shows for each replica and each client.
//!
//! `writes` follows the run's acknowledged writes. `replica` and `client` turn them into states, and `details` lists the
//! keys and values behind a state. `reach` finds the unreachable nodes, and `labels` puts a state into words.

mod client;
mod conflicts;
mod details;
mod labels;
mod reach;
mod replica;
pub(crate) mod texts;
mod writes;

use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::time::{Span, Time};

use super::Map;
use crate::run::Run;

pub use client::Trouble;
pub use replica::ReplicaState;

/// While the run plays, the states are recomputed this often, in virtual time.
const INTERVAL: Span = Span::from_ms(40);
/// Counting uncommitted writes copies the leader's log, so that happens less often.
const LOG_INTERVAL: Span = Span::from_ms(240);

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
    /// The value of `Run::is_exact` at the last update.
    is_exact: bool,
}

impl Health {
    pub(super) fn update(&mut self, run: &mut Run, is_playing: bool) {
        let (now, events) = run.playhead();
        let may_lag = is_playing && !run.is_exact && !run.has_only_manual_requests();
        let [interval, log_interval] = [INTERVAL, LOG_INTERVAL].map(|span| run.scaled(span));
        let is_recent = |at: Time, interval| may_lag && at < now && now.since(at) < interval;
        let is_current = self.updated == Some((now, events)) && (self.is_exact || !run.is_exact);
        if is_current || self.updated.is_some_and(|(at, _)| is_recent(at, interval)) {
            return;
        }
        if self.updated.is_some_and(|(_, seen)| events < seen) {
            *self = Self::default();
        }
        self.writes.follow(run.session.cluster(), run.frame.clients.len(), run.is_scripted());
        if !run.session.has_registers() {
            self.writes.clients.iter_mut().for_each(|latest| latest.stale = None);
        }
        self.divergence.follow(run, &self.writes);
        if self.updated.is_none() || !is_recent(self.uncommitted.1, log_interval) {
            self.uncommitted = (replica::uncommitted(run, &self.writes), now);
        }
        self.replicas = replica::states(run, &self.writes, &self.divergence, &self.uncommitted.0);
        self.clients = client::troubles(run, &self.writes);
        (self.updated, self.is_exact) = (Some((now, events)), run.is_exact);
    }
}

impl Map<'_> {
    pub fn replica_state(&self, node: NodeId) -> ReplicaState {
        let stopped =
            self.run.frame.nodes.get(node.index()).and_then(|node| ReplicaState::stopped(node.status));
        stopped.or(self.state.health.replicas.get(node.index()).copied()).unwrap_or(ReplicaState::UpToDate)
    }

    pub fn client_trouble(&self, client: ClientId) -> Option<Trouble> {
        *self.state.health.clients.get(client.index())?
    }
}

#[cfg(test)]
pub(crate) mod tests;
