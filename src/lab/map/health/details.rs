//! The details of a state, for the menu of a node or a client.

use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{ClientId, NodeId};

use super::{ReplicaState, texts};
use crate::map::Map;
use crate::map::health::labels::only_votes;
use crate::map::menu::model::Menu;
use crate::map::sharding_code::SHARDING;
use crate::state::run::replicas::stores_data;
use crate::{describe, units};

impl Map<'_> {
    pub(crate) fn add_replica_facts(&self, node: NodeId, menu: &mut Menu) {
        let Some(node) = self.run.frame.nodes.get(node.index()) else { return };
        if self.hides_results() || self.run.viewpoint.is_some() || !stores_data(node) || only_votes(node) {
            return;
        }
        let state = match self.replica_state(node.id) {
            ReplicaState::Diverged(writes) => texts::diverged(texts::writes(writes)),
            state => self.state_description(node, state),
        };
        menu.fact(&texts::replica(self.run.node_name(node.id)), state);
        menu.leading_facts = menu.facts.len();
        if let Some(code) = SHARDING.get().filter(|_| self.run.shows_shards()) {
            (code.add_shard_facts)(self, node.id, menu);
        }
    }

    /// A client has no count of its own: it shows the count of the replica that it talks to.
    pub(crate) fn add_client_facts(&self, client: ClientId, menu: &mut Menu) {
        if self.hides_results() {
            return;
        }
        let Some(home) = self.run.frame.clients.get(client.index()).map(|client| client.home) else { return };
        menu.fact(texts::LAST_READ, self.last_read(client).unwrap_or_else(|| units::NO_SAMPLE.to_owned()));
        let own = menu.facts.len();
        self.add_replica_facts(home, menu);
        menu.leading_facts = own;
    }

    /// The latest stale read of “now”, with the value that it missed; otherwise its latest read.
    fn last_read(&self, client: ClientId) -> Option<String> {
        let (history, latest) =
            (self.run.session.cluster().history(), self.state.health.writes.clients.get(client.index())?);
        let stale = self.run.account.clients.get(client.index())?.stale;
        let read = history.operations.get(stale.or(latest.read)?.index())?;
        let key = read.call.key();
        let got = match read.outcome {
            Outcome::Read(Some(value)) => describe::stored_value(history, key, value),
            Outcome::Values(values) => describe::values_of(key, history.values(values)),
            _ => texts::NO_VALUE.to_owned(),
        };
        let newer = stale
            .and(self.state.health.writes.of_key(key))
            .map_or(&[][..], |writes| writes.newer_than(read.version));
        let missed =
            newer.iter().rfind(|write| write.at <= read.invoked).and_then(|write| write.call.writes());
        Some(match missed {
            Some(missed) => texts::read_instead(describe::key(key), got, describe::value_of(key, missed)),
            None => texts::read(describe::key(key), got),
        })
    }
}
