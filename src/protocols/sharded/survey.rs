//! Works out which replicas of each shard can serve requests. This looks at all nodes at once, which no node can do, so it is only
//! for display.

use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::ClientId;
use netsplit_sim::observe::service::{
    ClientReach, Reach, RecordedSurvey, ShardService, Surroundings, Survey,
};
use netsplit_sim::sharding::Shard;

use super::Sharded;
use super::disk::State;
use super::member::Member;
use crate::prelude::*;

/// A protocol may keep each key on only some members. The survey samples this many keys of each shard.
const SAMPLED_KEYS: usize = 32;

/// `nodes` has `None` for a crashed node. Returns `None` if nothing has changed since the last survey, and in a single group.
pub(super) fn survey(nodes: &[Option<Sharded>], around: &Surroundings<'_>) -> Option<RecordedSurvey> {
    if nodes.iter().flatten().any(Sharded::is_single_group) {
        return None;
    }
    let reach = match around.changed {
        // Nodes that are starting for the first time are surveyed together afterwards.
        Some(_) => Rc::clone(&around.last?.reach),
        None => {
            let reach = reach(nodes.len(), around);
            let same = around.last.map(|last| &last.reach).filter(|last| ***last == reach);
            same.map_or_else(|| Rc::new(reach), Rc::clone)
        }
    };
    let maps = nodes.iter().flatten().map(|node| &node.disk.records.map);
    let map = maps.chain(around.last.map(|last| &last.map)).max_by_key(|map| map.version)?;
    let last = around.last.filter(|last| last.map.version == map.version);
    let shard = |(place, shard): (usize, &Shard)| {
        let known = last.map(|last| &last.shards[place]);
        let is_affected = around.changed.is_none_or(|node| shard.members.contains(&node));
        if let Some(known) = known.filter(|_| !is_affected) {
            return Rc::clone(known);
        }
        let service = service(shard, nodes, &reach);
        known.filter(|known| ***known == service).map_or_else(|| Rc::new(service), Rc::clone)
    };
    let shards: Vec<Rc<ShardService>> = map.shards.iter().enumerate().map(shard).collect();
    let is_same = last.is_some_and(|last| {
        Rc::ptr_eq(&last.reach, &reach) && last.shards.iter().zip(&shards).all(|(a, b)| Rc::ptr_eq(a, b))
    });
    (!is_same).then(|| around.record(Survey { at: around.now, map: Rc::clone(map), reach, shards }))
}

fn those(count: usize, is_included: &dyn Fn(NodeId) -> bool) -> Nodes {
    (0..count as u16).map(NodeId).filter(|node| is_included(*node)).collect()
}

fn reach(nodes: usize, around: &Surroundings<'_>) -> Reach {
    let carries = |from, to| around.carries(from, to);
    let node = |from: NodeId| those(nodes, &|to| from == to || carries(from.into(), to.into()));
    let client = |client: ClientId| ClientReach {
        nearest: around.nearest(client),
        local: those(nodes, &|node| around.is_local(client, node)),
        to: those(nodes, &|node| carries(client.into(), node.into())),
        from: those(nodes, &|node| carries(node.into(), client.into())),
    };
    Reach {
        up: those(nodes, &|node| around.is_up(node)),
        nodes: (0..nodes as u16).map(NodeId).map(node).collect(),
        clients: (0..around.clients as u16).map(ClientId).map(client).collect(),
    }
}

fn service(shard: &Shard, nodes: &[Option<Sharded>], reach: &Reach) -> ShardService {
    let mut service = ShardService::default();
    let mut group: Vec<Option<&dyn Member>> = Vec::new();
    for &id in &shard.members {
        let node = nodes[id.index()].as_ref().filter(|_| reach.up.contains(id));
        let copy = node.and_then(|node| node.disk.records.copies.get(&shard.id));
        service.is_sealed |= copy.is_some_and(|copy| matches!(copy.state, State::Sealed));
        let member =
            node.filter(|node| node.serves(shard.id)).and_then(|node| node.disk.members.get(&shard.id));
        if let Some(member) = member {
            service.serving.insert(id);
            if member.leads() {
                service.leaders.insert(id);
            }
        }
        group.push(member.map(|member| &**member));
    }
    let node = |place: NodeId| shard.members[place.index()];
    let reached = |from: NodeId| {
        those(group.len(), &|to| group[to.index()].is_some() && reach.connects(node(from), node(to)))
    };
    let executor = |entry: NodeId, nearby: Nodes, call: Call| {
        let completes = |place: NodeId, reached: Nodes| {
            group[place.index()].is_some_and(|member| {
                !member.forwards(call, Level::Default) && member.completes(call, reached)
            })
        };
        if let Some(path) = group[entry.index()]?.path(call) {
            let is_open = |hop: &[NodeId]| {
                group[hop[1].index()].is_some()
                    && (hop[0] == hop[1] || reach.carries(node(hop[0]), node(hop[1])))
            };
            return path.last().filter(|_| path.windows(2).all(is_open)).map(|last| node(*last));
        }
        if !group[entry.index()]?.forwards(call, Level::Default) {
            return completes(entry, nearby).then(|| node(entry));
        }
        let leaders = nearby.iter().filter(|place| service.leaders.contains(node(*place)));
        leaders.filter(|place| completes(*place, reached(*place))).map(node).next()
    };
    let (mut executors, mut lacks_keys) = (Vec::new(), false);
    for entry in (0..group.len() as u16).map(NodeId) {
        let nearby = reached(entry);
        let keys = if nearby.count() as usize == group.len() { 1 } else { SAMPLED_KEYS };
        executors.push([false, true].map(|is_write| {
            let call = |key: Key| {
                if is_write { Call::Write { key, value: Value::FRESH } } else { Call::Read { key } }
            };
            let (mut found, mut has_failed) = (None, false);
            for &key in shard.keys.iter().take(keys) {
                let own = executor(entry, nearby, call(key));
                (found, has_failed) = (found.or(own), has_failed || own.is_none());
            }
            lacks_keys |= found.is_some() && has_failed;
            found
        }));
    }
    let carries = |from: NodeId, to: NodeId| reach.carries(node(from), node(to));
    let leaderless = group.iter().flatten().next().and_then(|member| member.leaderless(&group, &carries));
    ShardService { executors, lacks_keys, leaderless, ..service }
}
