//! The state that the Node state panel and the trace of a query show.

use std::rc::Rc;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{Column, Shape, TableView};
use netsplit_sim::history::QueryId;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::observe::caption::Lane;
use netsplit_sim::sharding::{ControllerRole, ShardMap, ShardState, ShardView, ShardingView};

use super::Sharded;
use super::disk::{Copy, State};
use crate::prelude::*;

/// The size in bytes of a key with its value and version, as the protocols charge them on the wire.
const BYTES_OF_KEY: u64 = 24;

impl Sharded {
    /// Whether this node is gathering a query, and already has the response to this part of it.
    pub fn has_gathered(&self, query: QueryId, part: OpId) -> bool {
        self.queries.get(&query).is_some_and(|query| query.answers.contains_key(&part))
    }

    pub(super) fn show(&self, view: &mut ReplicaView) {
        match self.only_member() {
            Some(member) => member.view(view),
            None => self.show_shards(view),
        }
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        match self.only_member() {
            Some(member) => self.inspect_single_group(member, inspection),
            None => self.inspect_shards(inspection),
        }
    }

    pub(super) fn lane(&self, key: Key) -> Lane {
        self.only_member().map(|member| member.lane(key)).unwrap_or_default()
    }

    fn show_shards(&self, view: &mut ReplicaView) {
        let map = &self.disk.records.map;
        let controller = self.controller_role();
        view.role = match (controller, map.nodes.contains(&self.me)) {
            (Some(ControllerRole::Only | ControllerRole::Follower), _) => "controller",
            (Some(ControllerRole::Leader), _) => "controller leader",
            (None, true) => "member",
            (None, false) => "standing by",
        };
        let mut copies = Vec::new();
        for (&id, copy) in &self.disk.records.copies {
            let mut inner = ReplicaView::default();
            let owned = |key| map.owner(key).is_some_and(|shard| shard.id == id);
            if let Some(member) = self.disk.members.get(&id) {
                member.view(&mut inner);
                // The flaw then affects all of the node's timers, including those of the sharding layer.
                view.has_wall_clock_timers |= inner.has_wall_clock_timers;
                view.merges |= inner.merges;
                view.merges_by_timestamp |= inner.merges_by_timestamp;
                view.forgets_deletes |= inner.forgets_deletes;
                let keys = map.stored_keys(&copy.shard);
                view.foreign_keys.extend(keys.filter(|&key| !member.keeps_key(key) && owned(key)));
            }
            let keys = inner.keys.iter().filter(|shown| map.counts(shown.key)).count() as u64;
            copies.push(ShardView {
                id,
                state: state(copy, map),
                role: inner.role,
                leads: inner.leads && matches!(copy.state, State::Serving),
                term: inner.term,
                succession: inner.succession,
                keys: keys as u32,
                bytes: keys * BYTES_OF_KEY,
                served: self.served_in_all.get(&id).copied().unwrap_or(0),
            });
            view.keys.extend(inner.keys.into_iter().filter(|shown| owned(shown.key)));
        }
        view.keys.put_in_order_by_key(|shown| (shown.key, shown.version));
        view.foreign_keys.put_in_order();
        view.sharding = Some(ShardingView {
            map: Rc::clone(map),
            keeps_map: controller == Some(ControllerRole::Only),
            controller,
            up: self.up.to_vec(),
            copies,
            traffic: self.traffic,
        });
    }

    fn inspect_shards(&self, inspection: &mut Inspection) {
        let map = &self.disk.records.map;
        inspection.fields.push(("shard map version", map.version.to_string()));
        inspection.fields.push(("requests waiting for a shard", self.held.len().to_string()));
        inspection.fields.push(("keys received", self.traffic.keys_in.to_string()));
        let mut shards = TableView {
            title: "Shards on this node",
            summary: "The shard replicas on this node. In the log and the other tables, n1, n2, … stand for the members of one \
                      shard, in this order.",
            columns: vec!["shard", "keys", "members", "state", "role", "requests served"],
            rows: Vec::new(),
        };
        let mut tables = Vec::new();
        for (id, copy) in &self.disk.records.copies {
            let (mut inner, mut inside) = (ReplicaView::default(), Inspection::default());
            if let Some(member) = self.disk.members.get(id) {
                member.view(&mut inner);
                member.inspect(&mut inside);
                inside.add_summary(std::mem::take(&mut inner.summary));
            }
            let members: Vec<String> =
                copy.shard.members.iter().map(|&node| Endpoint::from(node).to_string()).collect();
            let progress = match state(copy, map) {
                ShardState::Serving => "serving".to_owned(),
                ShardState::Sealed => "sealed".to_owned(),
                ShardState::Arriving { have, of } => format!("{have} of {of} keys received"),
            };
            shards.rows.push(vec![
                format!("s{}", id.0),
                copy.shard.keys.len().to_string(),
                members.join(" "),
                progress,
                inner.role.to_owned(),
                self.served_in_all.get(id).copied().unwrap_or(0).to_string(),
            ]);
            // A replica that is being replaced, or is still arriving, doesn't own its keys.
            let adopt = |mut column: Column| {
                let owned = |key| map.owner(key).is_some_and(|shard| shard.id == *id);
                column.facts.retain(|fact| fact.key.is_none_or(owned));
                column.facts.iter_mut().for_each(|fact| translate(&mut fact.shape, &copy.shard.members));
                column
            };
            if let Some(column) = inside.versions.map(adopt) {
                let all =
                    inspection.versions.get_or_insert_with(|| Column::new(column.title, column.meaning, []));
                all.facts.extend(column.facts);
            }
            for column in inside.columns.into_iter().map(adopt) {
                match inspection.columns.iter_mut().find(|known| known.title == column.title) {
                    Some(known) => known.facts.extend(column.facts),
                    None => inspection.columns.push(column),
                }
            }
            inspection.fields.extend(inside.fields);
            inspection.log = inspection.log.take().or(inside.log);
            tables.extend(inside.tables);
        }
        inspection.tables.push(shards);
        inspection.tables.extend(tables);
    }
}

/// Inside a shard, members are numbered by their position. This replaces those numbers with the cluster's.
fn translate(shape: &mut Shape, members: &[NodeId]) {
    let translate = |node: &mut NodeId| *node = members.get(node.index()).copied().unwrap_or(*node);
    match shape {
        Shape::Node(node) | Shape::Position { predecessor: Some(node), .. } => translate(node),
        Shape::Counters(counters) => counters.iter_mut().for_each(|counter| translate(&mut counter.node)),
        Shape::Replies(replies) => replies.iter_mut().for_each(|(node, _)| translate(node)),
        Shape::None
        | Shape::Lock(_)
        | Shape::Tally(..)
        | Shape::Position { .. }
        | Shape::Token(_)
        | Shape::Minimum(_)
        | Shape::Proposal { .. }
        | Shape::HeldBack(_) => {}
    }
}

fn state(copy: &Copy, map: &ShardMap) -> ShardState {
    match &copy.state {
        State::Serving => ShardState::Serving,
        State::Sealed => ShardState::Sealed,
        State::Arriving(arrival) => ShardState::Arriving {
            have: arrival.parcels.keys().flatten().filter(|key| map.counts(**key)).count() as u32,
            of: copy.shard.keys.len() as u32,
        },
    }
}
