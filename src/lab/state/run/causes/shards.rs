//! Finds the faults that keep a shard from serving. The headline and “Why?” share them.

use netsplit_protocols::profile::Coordinator;
use netsplit_shards::health::State;
use netsplit_sim::ids::{Endpoint, NodeId};

use super::texts;
use crate::state::run::Run;

impl Run {
    /// The links that a shard depends on: first those of the clients that it doesn't serve, then those among its replicas.
    pub(crate) fn shard_links(&self, members: &[NodeId], state: &State) -> Vec<[Endpoint; 2]> {
        let members = || members.iter().map(|node| Endpoint::from(*node));
        let unserved = state.unserved[1].union(state.unserved[0]);
        let mut links = Vec::new();
        for client in unserved.iter().filter_map(|client| self.frame.clients.get(client.index())) {
            let (home, client) = (Endpoint::from(client.home), Endpoint::from(client.id));
            // If the shard serves no client, a client's own node makes no difference.
            links.extend((state.fails == [false; 2]).then_some([client, home]));
            let routes = members().flat_map(|member| [[home, member], [client, member]]);
            links
                .extend(routes.filter(|[a, b]| a != b && self.reaches(*a, *a) && !self.is_connected(*a, *b)));
        }
        links.extend(members().flat_map(|a| members().filter(move |b| a <= *b).map(move |b| [a, b])));
        links
    }

    /// The protocol's name for the replica that orders a shard's writes. `None` if it has no such replica.
    pub(crate) fn shard_leader_word(&self) -> Option<&'static str> {
        match self.session.profile().coordinator {
            Coordinator::ElectedLeader => Some(texts::LEADER),
            Coordinator::Primary => Some(texts::PRIMARY),
            _ => None,
        }
    }
}
