//! The state of one replica, as its chip shows it.

use netsplit_scenario::Session;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::ShardId;
use netsplit_sim::time::Span;

use super::texts;
use crate::health::Health;
use crate::names::Colour;
use crate::{ShardReplica, Shards};

/// A leader counts as new for this long after another node last led its shard.
const NEW_FOR: Span = Span::from_s(10);
/// The most surveys of the shards that are searched for that node.
const LOOK_BACK: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    OnlyCopy,
    /// One of several replicas in a protocol without leaders.
    Peer,
}

impl Role {
    /// The value of `data-role`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        ["leader", "follower", "only-copy", "peer"][self as usize]
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Replica {
    pub label: String,
    pub colour: Colour,
    /// One of its shard's keys, which identifies the shard.
    pub key: Key,
    pub role: Role,
    pub can_serve: bool,
    /// Why it can't serve even though its node is running, such as “no leader”. Otherwise it is empty.
    pub obstacle: &'static str,
    /// The fraction of its keys that have arrived, while it is being copied.
    pub copied: Option<f64>,
    pub is_new_leader: bool,
    pub is_lit: bool,
    pub is_dimmed: bool,
}

/// The shards that the reader points at, has selected or follows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Highlight {
    /// Their indices in the shard map.
    pub shards: Vec<usize>,
    pub dims_others: bool,
}

/// The inputs from which the chips of all nodes are derived.
pub struct Surroundings<'a> {
    pub shards: &'a Shards<'a>,
    pub health: &'a Health,
    pub highlight: &'a Highlight,
    /// `None` if the reader shouldn't know the run's past.
    pub session: Option<&'a Session>,
}

impl Surroundings<'_> {
    fn had_other_leader(&self, node: NodeId, place: usize, id: ShardId) -> bool {
        let Some(session) = self.session else { return false };
        for survey in session.cluster().activity().surveys.iter().rev().take(LOOK_BACK) {
            if survey.map.shards.get(place).is_none_or(|shard| shard.id != id) {
                return false;
            }
            let leaders = survey.shards[place].leaders;
            if !leaders.is_empty() && !leaders.contains(node) {
                return true;
            } else if session.now().since(survey.at) > NEW_FOR {
                return false;
            }
        }
        false
    }
}

impl Replica {
    /// A node's replicas. A shard that is being moved has one chip, even on a node that holds both its old and its new version.
    pub fn all_on(node: NodeId, surroundings: &Surroundings<'_>) -> Vec<Self> {
        let mut replicas: Vec<Self> = Vec::new();
        for copy in surroundings.shards.copies(node) {
            if copy.place.is_some() || replicas.iter().all(|known| known.label != copy.label) {
                replicas.push(Self::of(copy, node, surroundings));
            }
        }
        replicas
    }

    fn of(copy: ShardReplica, node: NodeId, surroundings: &Surroundings<'_>) -> Self {
        let Surroundings { shards, health, highlight, .. } = *surroundings;
        let map = shards.map;
        let incoming = || map.moves.iter().map(|moving| &moving.to).find(|shard| shard.id == copy.id);
        let shard = copy.place.map(|place| &map.shards[place]).or_else(incoming);
        let members = shard.map_or(&[][..], |shard| &shard.members);
        let has_leaders = || {
            let mut views = members.iter().filter_map(|member| shards.view(*member, copy.id));
            views.any(|view| view.leads || view.term.is_some())
        };
        let status = shards.frame.nodes[node.index()].status;
        let own_health = copy.place.and_then(|place| health.shards.get(place));
        let obstacle = own_health.filter(|_| status == Status::Up).map_or("", |shard| shard.obstacle);
        let role = match members.len() {
            1 => Role::OnlyCopy,
            // A crashed node may still have this on its disk.
            _ if copy.leads && status != Status::Down => Role::Leader,
            _ if has_leaders() => Role::Follower,
            _ => Role::Peer,
        };
        let owner = map.owners.get(copy.key.0 as usize).map(|owner| usize::from(*owner));
        let is_lit = owner.is_some_and(|owner| highlight.shards.contains(&owner));
        let can_serve = status == Status::Up && copy.state == "serving" && obstacle.is_empty();
        // The handover sends keys again, and a node that had all of them only copies them locally.
        let has_all_keys = map.moves.iter().filter(|moving| moving.to.id == copy.id).any(|moving| {
            let mut sources = moving.from.iter().filter_map(|id| map.shard(*id));
            moving.sealing || sources.all(|old| old.members.contains(&node))
        });
        Self {
            label: copy.label,
            colour: copy.colour,
            key: copy.key,
            role,
            can_serve,
            obstacle,
            copied: copy.share.map(|part| if has_all_keys { 1.0 } else { part }),
            is_new_leader: can_serve
                && role == Role::Leader
                && copy.place.is_some_and(|place| surroundings.had_other_leader(node, place, copy.id)),
            is_lit,
            is_dimmed: highlight.dims_others && !is_lit,
        }
    }

    /// Lower ranks keep their chips longest when a tile runs out of room. `None` for a replica with nothing to report.
    pub(super) fn rank(&self) -> Option<usize> {
        [self.is_lit, !self.obstacle.is_empty(), self.copied.is_some()].iter().position(|applies| *applies)
    }

    pub(super) fn spoken(&self) -> String {
        match self.copied {
            Some(fraction) => texts::spoken_copying(&self.label, 100.0 * fraction),
            None if !self.obstacle.is_empty() => texts::spoken_obstacle(&self.label, self.obstacle),
            None if self.role == Role::Leader => texts::spoken_leader(&self.label),
            None => self.label.clone(),
        }
    }
}
