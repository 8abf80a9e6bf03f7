//! A record of which replicas of each shard could serve requests, and when.
//!
//! No node knows this, because it takes all replicas and all links at once. The run doesn't depend on it, and it isn't part of the
//! run hash.

use std::any::Any;
use std::ops::Deref;
use std::rc::Rc;

use crate::collections::node_set::Nodes;
use crate::frame::{Leaderless, Status};
use crate::ids::{ClientId, Endpoint, NodeId};
use crate::network::Network;
use crate::node::Node;
use crate::sharding::ShardMap;
use crate::time::Time;

/// A run stops when its surveys take this much memory. They can't be thinned, because each is derived from the one before it.
const LIMIT_BYTES: usize = 128 << 20;

/// The state of all shards, from an instant until the next survey.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey {
    pub at: Time,
    /// The newest version that any node has had.
    pub map: Rc<ShardMap>,
    pub reach: Rc<Reach>,
    /// By the shard's index in the map.
    pub shards: Vec<Rc<ShardService>>,
}

/// Which nodes are running, and which links deliver messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reach {
    /// The nodes that are neither down nor paused.
    pub up: Nodes,
    /// By node: the nodes that its messages reach, including itself.
    pub nodes: Vec<Nodes>,
    pub clients: Vec<ClientReach>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientReach {
    pub nearest: NodeId,
    /// The nodes at its site.
    pub local: Nodes,
    /// The nodes that its requests reach.
    pub to: Nodes,
    /// The nodes whose responses reach it.
    pub from: Nodes,
}

impl Reach {
    pub fn carries(&self, from: NodeId, to: NodeId) -> bool {
        self.nodes[from.index()].contains(to)
    }

    /// Whether both nodes are running, and messages get through in both directions.
    pub fn connects(&self, one: NodeId, other: NodeId) -> bool {
        self.up.contains(one)
            && self.up.contains(other)
            && self.carries(one, other)
            && self.carries(other, one)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShardService {
    /// By member, for a read and for a write that arrives there: the node that completes it, if any does.
    pub executors: Vec<[Option<NodeId>; 2]>,
    /// Whether the executors can complete requests for only some of the shard's keys.
    pub lacks_keys: bool,
    /// The running members that have the shard's data and aren't sealed.
    pub serving: Nodes,
    /// Whether a running member is sealed for a handover.
    pub is_sealed: bool,
    /// The serving members that believe that they lead.
    pub leaders: Nodes,
    /// The protocol's own diagnosis. Its node ids are indices into the shard's members.
    pub leaderless: Option<Leaderless>,
}

/// A survey in a run's record. Its type is erased, so that a page without sharding doesn't load the code that drops it.
#[derive(Clone, Debug)]
pub struct RecordedSurvey {
    survey: Rc<dyn Any>,
    /// An estimate of the memory of this survey and all earlier ones. It is the same on every platform.
    total_bytes: usize,
}

impl RecordedSurvey {
    fn after(last: Option<&Self>, survey: Survey) -> Self {
        let total_bytes = last.map_or(0, |last| last.total_bytes) + 200 + 4 * survey.shards.len();
        Self { survey: Rc::new(survey), total_bytes }
    }

    /// Whether both are the same entry of the record. An entry that a replay has recorded again is a different one.
    pub fn is(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.survey, &other.survey)
    }

    pub(crate) fn fills_record(&self) -> bool {
        self.total_bytes >= LIMIT_BYTES
    }
}

impl Deref for RecordedSurvey {
    type Target = Survey;

    fn deref(&self) -> &Survey {
        self.survey.downcast_ref().expect("only a survey is ever stored")
    }
}

/// The facts about a cluster that its replicas can't know, for [`crate::protocol::Host::survey`].
pub struct Surroundings<'a> {
    pub now: Time,
    /// The only node that has changed since the last survey. `None` at the start and after an action.
    pub changed: Option<NodeId>,
    pub last: Option<&'a RecordedSurvey>,
    pub clients: usize,
    pub(crate) nodes: &'a [Node],
    pub(crate) network: &'a Network,
}

impl Surroundings<'_> {
    pub fn is_up(&self, node: NodeId) -> bool {
        self.nodes[node.index()].status() == Status::Up
    }

    pub fn carries(&self, from: Endpoint, to: Endpoint) -> bool {
        self.network.carries(from, to)
    }

    pub fn nearest(&self, client: ClientId) -> NodeId {
        self.network.nearest_node(client)
    }

    pub fn is_local(&self, client: ClientId, node: NodeId) -> bool {
        self.network.site_of(client.into()) == self.network.site_of(node.into())
    }

    /// Makes the record's next entry.
    pub fn record(&self, survey: Survey) -> RecordedSurvey {
        RecordedSurvey::after(self.last, survey)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn surveys_of_many_shards_fill_the_record_sooner() {
        let surveys_until_full = |shards: usize| {
            let reach = Rc::new(Reach { up: Nodes::default(), nodes: Vec::new(), clients: Vec::new() });
            let survey =
                Survey { at: Time::ZERO, map: Rc::default(), reach, shards: vec![Rc::default(); shards] };
            let first = RecordedSurvey::after(None, survey.clone());
            let second = RecordedSurvey::after(Some(&first), survey.clone());
            assert!(*second == survey && !second.is(&first) && !second.fills_record());
            let size = second.total_bytes - first.total_bytes;
            let almost_full = RecordedSurvey { total_bytes: LIMIT_BYTES - size, ..first };
            assert!(
                !almost_full.fills_record()
                    && RecordedSurvey::after(Some(&almost_full), survey).fills_record()
            );
            LIMIT_BYTES / size
        };
        assert!(surveys_until_full(6) > 500_000);
        assert!((30_000..40_000).contains(&surveys_until_full(1_000)));
    }
}
