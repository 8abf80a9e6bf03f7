//! The menu items of a sharded cluster: queries over several keys, the keys on a node, and joining or leaving.

use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::Status;
use netsplit_sim::history::Many;
use netsplit_sim::ids::{ClientId, Key, NodeId};

use super::model::{Item, Menu};
use super::texts;
use crate::map::Map;
use crate::{describe, units};

const SCANNED: u32 = 10;

impl Map<'_> {
    /// The queries over several keys that a client can make.
    pub fn queries(&self, client: ClientId) -> Vec<Item> {
        let is_sharded = self.run.session.is_sharded() && self.run.viewpoint.is_none();
        if !is_sharded || self.run.names.clients.is_empty() {
            return Vec::new();
        }
        let who = self.run.names.client(client);
        let (keys, first) = (self.run.session.scenario().keys, self.workspace.watched());
        // Only an operation on a single key can use `x`.
        let first = if first == Key::QUIET { Key(0) } else { first };
        let count = SCANNED.min(keys);
        let from = Key(first.0.min(keys - count));
        let scanned = texts::reads_from_to(who, describe::key(from), describe::key(Key(from.0 + count - 1)));
        let scan = texts::scan(units::count(u64::from(count), texts::KEY));
        let mut items = vec![
            Item::new("scan", scan, scanned, Action::Ask(client, Many::Scan { from, count })),
            Item::new("query-all", texts::QUERY_ALL, texts::reads_all(who), Action::Ask(client, Many::All)),
        ];
        if keys > 1 {
            let second = Key((first.0 + keys / 2) % keys);
            let [one, other] = [first, second].map(describe::key);
            let is_atomic = self.run.session.about().transactions;
            let both = if is_atomic { texts::atomic(one, other) } else { texts::not_atomic(one, other) };
            let pair = Action::Ask(client, Many::Pair { first, second });
            items.push(Item::new("pair", texts::WRITE_TWO, both, pair));
        }
        items
    }

    /// The keys are counted in the shard map, like those in every picture, so a node that is down still has them.
    pub(crate) fn add_shard_facts(&self, node: NodeId, menu: &mut Menu) {
        let Some(shards) = self.run.shards() else { return };
        let (mut labels, mut keys, mut first) = (Vec::new(), 0, 0);
        for shard in shards.shards.iter().filter(|shard| shard.shard.members.contains(&node)) {
            labels.push(shard.label.as_str());
            keys += shard.keys;
            first += if shard.shard.members[0] == node { shard.keys } else { 0 };
        }
        // The ring has no letters, and draws each key only on its first replica.
        let shows_ring = self.run.shows_ring();
        if !shows_ring {
            menu.fact(
                texts::SHARDS,
                if labels.is_empty() { texts::NO_SHARDS.to_owned() } else { labels.join(", ") },
            );
        }
        menu.fact(
            texts::KEYS,
            if shows_ring && first < keys { texts::keys_with_first(keys, first) } else { keys.to_string() },
        );
        menu.leading_facts = menu.facts.len();
    }

    pub(crate) fn membership(&self, node: NodeId) -> Vec<Item> {
        let Some(shards) = self.run.shards() else { return Vec::new() };
        let item = |name, text, hint, change| Item::new(name, text, hint, Action::Reshape(change));
        // “Remove” picks the usual way of leaving.
        let rare = |item| Item { is_under_more: self.has_details(), ..item };
        let leave = || rare(item("leave", texts::LEAVE, texts::LEAVE_HINT, Reshape::Leave(node)));
        let remove = texts::REMOVE_HINT;
        match self.run.frame.nodes[node.index()].status {
            _ if !shards.map.nodes.contains(&node) => {
                vec![item("join", texts::JOIN, texts::JOIN_HINT, Reshape::Join(node))]
            }
            _ if crate::design::sharding::actions::is_only_controller(self.run, node) => Vec::new(),
            Status::Down => {
                vec![rare(item("remove", texts::REMOVE, remove, Reshape::Remove(node))), leave()]
            }
            Status::Up | Status::Paused => vec![leave()],
        }
    }
}
