//! Finds the faults that keep a shard from serving. The status line and “Why?” share them.

use netsplit_protocols::profile::Coordinator;
use netsplit_shards::health::State;
use netsplit_sim::ids::{Endpoint, NodeId};

use super::faults::{Fault, Faults};
use super::texts;
use crate::run::Run;

/// The most faults that are looked up for one shard.
const FAULTS: usize = 4;

impl Run {
    /// The faults between a shard's replicas, or else those between the replicas and a client that they don't serve.
    pub(crate) fn shard_faults(&self, members: &[NodeId], state: &State) -> Vec<Fault> {
        let faults = Faults::during(self, self.session.now(), self.session.now());
        let mut found: Vec<Fault> = Vec::new();
        let mut add = |fault: Option<Fault>| {
            let is_new =
                |fault: &Fault| found.len() < FAULTS && found.iter().all(|known| known.text != fault.text);
            let fault = fault.filter(is_new);
            found.extend(fault);
        };
        let cut = |a: Endpoint, b: Endpoint| {
            (a != b && !self.is_connected(a, b)).then(|| faults.cut(a, b)).flatten()
        };
        let members = || members.iter().map(|node| Endpoint::from(*node));
        let client = state.unserved[1].union(state.unserved[0]).iter().next();
        let client = client.and_then(|client| self.frame.clients.get(client.index()));
        // A client that is cut off while others are served has its own fault, whatever else is wrong with the shard.
        if let Some(client) = client.filter(|_| !state.cut_off().is_empty() && state.fails == [false; 2]) {
            let (home, client) = (Endpoint::from(client.home), Endpoint::from(client.id));
            add(faults.stopped(home).or_else(|| cut(client, home)));
            members().for_each(|member| add(cut(home, member).or_else(|| cut(client, member))));
        }
        members().for_each(|member| add(faults.stopped(member)));
        for (index, member) in members().enumerate() {
            members().take(index).for_each(|other| add(cut(other, member)));
        }
        if let Some(client) = client {
            members().for_each(|member| {
                add(cut(client.home.into(), member).or_else(|| cut(client.id.into(), member)));
            });
        }
        found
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
