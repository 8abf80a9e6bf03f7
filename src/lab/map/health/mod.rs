//! The state that the map shows for each replica and each client.
//!
//! `writes` follows the run's acknowledged writes. `replica` turns them into states, and `details` lists the keys and values
//! behind a state. `reach` finds the unreachable nodes. `labels` and `client` put a state into words.

mod client;
mod conflicts;
mod details;
mod labels;
mod reach;
mod replica;
pub(crate) mod texts;
mod writes;

use netsplit_sim::ids::{ClientId, NodeId};

use super::Map;
use crate::state::run::Run;

pub use crate::state::run::account::clients::Trouble;
pub(crate) use client::label as client_label;
pub use replica::ReplicaState;

#[derive(Default)]
pub(crate) struct Health {
    writes: writes::Writes,
    divergence: replica::Divergence,
    replicas: Vec<ReplicaState>,
    /// The account's snapshot at the last update, and the length of the trace then.
    updated: Option<(u64, usize)>,
}

impl Health {
    /// The states change together with the account's snapshot.
    pub(super) fn update(&mut self, run: &Run) {
        let (snapshot, (_, events)) = (run.account.snapshot, run.playhead());
        match self.updated {
            Some((_, seen)) if events < seen => *self = Self::default(),
            Some((known, _)) if known == snapshot => return,
            _ => {}
        }
        self.writes.follow(run.session.cluster(), run.frame.clients.len());
        self.divergence.follow(run, &self.writes);
        let uncommitted = replica::uncommitted(run, &self.writes);
        self.replicas = replica::states(run, &self.writes, &self.divergence, &uncommitted);
        self.updated = Some((snapshot, events));
    }
}

impl Map<'_> {
    pub fn replica_state(&self, node: NodeId) -> ReplicaState {
        let stopped =
            self.run.frame.nodes.get(node.index()).and_then(|node| ReplicaState::stopped(node.status));
        stopped.or(self.state.health.replicas.get(node.index()).copied()).unwrap_or(ReplicaState::UpToDate)
    }

    pub fn client_trouble(&self, client: ClientId) -> Option<Trouble> {
        self.run.account.clients.get(client.index())?.trouble
    }
}

#[cfg(test)]
pub(crate) mod tests;
