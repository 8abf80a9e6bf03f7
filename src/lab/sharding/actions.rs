//! Sharding: what the page shows of it, what a person can do to it, and what menus offer. A person drags a split point,
//! puts a shard on another node, or moves a node into or out of the cluster. Each of these becomes one step of the
//! script. If the cluster refuses it, the page explains why.

use netsplit_protocols::partitioning::{Block, Layout};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::history::Many;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::sorting::InOrder;
use netsplit_sim::trace::{Event, EventKind};

use crate::describe;
use crate::map::menu::Item;
use crate::run::Run;
use crate::sharding::{Labelled, PendingChange, Split, SplitDrag};
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::units;
use crate::workspace::locks::Lock;

const SCANNED: u32 = 10;
/// The note of a protocol that refuses a change.
const REFUSED: &str = "refused a change";
/// How long a split point rests after a key has moved it, before that takes effect.
const REST_MS: f64 = 700.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Thing {
    /// The split point before this key.
    Split(Key),
    /// The shard that has this key, and the node whose replica it is.
    Shard(Key, Option<NodeId>),
    Node(NodeId),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Place {
    Node(NodeId),
    Zone(bool),
}

impl Lab {
    /// Whether the data is sharded. Through the eyes of a node that is out of sight.
    pub fn is_split(&self) -> bool {
        let tells = |node: &NodeFrame| node.replica.sharding.is_some();
        self.run.ground.attention.eyes.is_none() && self.run.frame.nodes.iter().any(tells)
    }

    pub fn split(&self) -> Option<Split<'_>> {
        Split::of(&self.run.frame, self.run.ground.attention.pointed).filter(|_| self.is_split())
    }
    /// Changes which nodes are in the cluster, or how the data is sharded.
    pub fn reshape(&mut self, change: Reshape) {
        if !self.allows(Lock::Protocol) {
            return;
        }
        if self.run.frame.nodes.first().is_some_and(|keeper| keeper.status != Status::Up) {
            return self.notice(Tone::Bad, texts::shard_map_is_down(self.run.names.node(NodeId(0))));
        }
        let why = self.layout_now().and_then(|mut layout| layout.reshape(&change).err());
        let seen = self.run.session.cluster().trace().len();
        self.run.split.asked = None;
        if self.act(Action::Reshape(change)) {
            self.run.split.asked = Some(PendingChange { seen, why, refused: false });
            self.follow_asked();
        }
    }

    /// The current layout, as far as it decides what can be done.
    fn layout_now(&self) -> Option<Layout> {
        let (split, about) = (self.split()?, self.run.scheme()?);
        let mut layout = self.run.session.layout()?;
        layout.nodes.clone_from(&split.map.nodes);
        if about.ordered {
            let block = |one: &Labelled<'_>| Block { first: one.first, owners: one.shard.members.clone() };
            layout.blocks = split.shards.iter().map(block).collect();
            layout.blocks.put_in_order_by_key(|block| block.first);
        }
        Some(layout)
    }

    /// Checks whether the cluster has refused the last change.
    fn follow_asked(&mut self) {
        let Run { session, split, .. } = &mut *self.run;
        let Some(asked) = split.asked.as_mut().filter(|asked| !asked.refused) else { return };
        let notes = &session.about().notes;
        let is_refusal = |event: &Event| match event.kind {
            EventKind::Noted { note, .. } => {
                notes.get(usize::from(note)).is_some_and(|note| note.name == REFUSED)
            }
            _ => false,
        };
        let trace = session.cluster().trace();
        // After a step back in time it may happen again.
        asked.refused = trace.since(asked.seen).iter().any(is_refusal);
        asked.seen = trace.len();
        if let Some(text) = self.refusal() {
            self.notice(Tone::Bad, text);
        }
    }

    pub fn refusal(&self) -> Option<String> {
        let asked = self.run.split.asked.as_ref().filter(|asked| asked.refused)?;
        let why = asked.why.unwrap_or(texts::LOOK_INSIDE_IT);
        Some(texts::refused(self.run.names.node(NodeId(0)), why))
    }

    /// Drags the split point at `from` to another key. `by_keys`: it takes effect once it rests.
    pub fn hold_split(&mut self, from: Key, to: Key, by_keys: bool) {
        if !self.allows(Lock::Protocol) {
            return;
        }
        let Some((least, most)) = self.split().map(|split| split.room(from)) else { return };
        let to = to.clamp(least, most);
        let is_new = self.run.split.shift.is_none_or(|shift| (shift.from, shift.to) != (from, to));
        self.run.split.shift = Some(SplitDrag { from, to, since_ms: by_keys.then_some(self.clock.clock_ms) });
        if is_new {
            self.say(texts::shard_starts_at(describe::key(to)));
        }
    }

    /// Moves the split point at `from` by this many keys.
    pub fn nudge_split(&mut self, from: Key, by: i32) {
        let held = self.run.split.shift.filter(|shift| shift.from == from).map_or(from, |shift| shift.to);
        self.hold_split(from, Key(held.0.saturating_add_signed(by)), true);
    }

    pub fn drop_split(&mut self) {
        if let Some(shift) = self.run.split.shift.take()
            && shift.from != shift.to
        {
            self.reshape(Reshape::Shift(shift.from, shift.to));
        }
    }

    /// Does in every frame what a resting split point and a pending change need.
    pub(crate) fn follow_split(&mut self) {
        let since = self.run.split.shift.and_then(|shift| shift.since_ms);
        if since.is_some_and(|since| self.clock.clock_ms - since > REST_MS) {
            self.drop_split();
        }
        self.follow_asked();
    }

    pub fn release_split(&mut self) {
        self.run.split.shift = None;
    }

    /// Opens or closes the card of the shard that has a key.
    pub fn choose_shard(&mut self, key: Key) {
        let is_open = |split: Split<'_>| split.holder(key).is_some_and(|shard| split.is_chosen(shard));
        let is_open = self.split().is_some_and(is_open);
        self.run.ground.attention.pointed.chosen = (!is_open).then_some(key);
    }

    pub fn put_down(&mut self, thing: Thing, place: Place, copies: bool) {
        match (thing, place) {
            (Thing::Shard(key, from), Place::Node(to)) => {
                self.put_shard(key, from, to, copies || self.shown.copying);
            }
            // Outside the cluster, a replica is removed.
            (Thing::Shard(key, Some(from)), Place::Zone(false)) => self.drop_copy(key, from),
            (Thing::Node(node), Place::Zone(inside)) => self.put_node(node, inside),
            // A node inside a zone stands for the zone.
            (Thing::Node(node), Place::Node(other)) => {
                let inside = self.split().is_some_and(|split| split.map.nodes.contains(&other));
                self.put_node(node, inside);
            }
            (Thing::Shard(..), Place::Zone(_)) | (Thing::Split(_), _) => {}
        }
    }

    /// Puts the shard that has a key on a node, instead of another one or as one more replica.
    pub fn put_shard(&mut self, key: Key, from: Option<NodeId>, to: NodeId, copies: bool) {
        if !self.allows(Lock::Protocol) {
            return;
        }
        let Some(split) = self.split() else { return };
        let Some(held) = split.holder(key) else { return };
        let name = self.run.names.node(to);
        let mut owners = held.shard.members.clone();
        if !split.map.nodes.contains(&to) {
            return self.notice(Tone::Plain, texts::is_on_standby(name));
        }
        if owners.contains(&to) {
            return self.say(texts::already_has_shard(name, &held.label));
        }
        let gone = owners.iter().position(|owner| Some(*owner) == from).unwrap_or(owners.len() - 1);
        if copies {
            owners.push(to);
        } else {
            owners[gone] = to;
        }
        self.reshape(Reshape::Assign(key, owners));
    }

    /// Removes a node's replica of the shard that has a key.
    pub fn drop_copy(&mut self, key: Key, gone: NodeId) {
        if !self.allows(Lock::Protocol) {
            return;
        }
        let Some(split) = self.split() else { return };
        let Some(held) = split.holder(key) else { return };
        let mut rest = held.shard.members.clone();
        rest.retain(|node| *node != gone);
        if rest.is_empty() {
            self.notice(Tone::Plain, texts::only_replica(&held.label));
        } else if rest.len() < held.shard.members.len() {
            self.reshape(Reshape::Assign(key, rest));
        }
    }

    pub fn put_node(&mut self, node: NodeId, inside: bool) {
        if !self.allows(Lock::Protocol)
            || self.split().is_none_or(|split| split.map.nodes.contains(&node) == inside)
        {
            return;
        }
        if node == NodeId(0) {
            return self.notice(Tone::Plain, texts::has_to_stay(self.run.names.node(node)));
        }
        let is_down = |frame: &NodeFrame| frame.id == node && frame.status == Status::Down;
        self.reshape(match inside {
            true => Reshape::Join(node),
            // A node that is down can't hand over its data.
            false if self.run.frame.nodes.iter().any(is_down) => Reshape::Remove(node),
            false => Reshape::Leave(node),
        });
    }

    /// What a client can ask about several keys. By default, the first client of the workload controls.
    pub fn asks(&self, client: Option<ClientId>) -> Vec<Item> {
        let is_split = self.run.session.is_sharded() && self.run.ground.attention.eyes.is_none();
        if !is_split || self.run.names.clients.is_empty() {
            return Vec::new();
        }
        let client = client.or(self.run.workload_of).unwrap_or(ClientId(0));
        let who = self.run.names.client(client);
        let (keys, first) = (self.run.session.scenario().keys, self.shown.watched);
        let count = SCANNED.min(keys);
        let from = Key(first.0.min(keys - count));
        let scanned =
            texts::menus::reads_from_to(who, describe::key(from), describe::key(Key(from.0 + count - 1)));
        let scan = texts::menus::scan(units::count(u64::from(count), texts::menus::KEY));
        let mut items = vec![
            Item::new("scan", scan, scanned, Action::Ask(client, Many::Scan { from, count })),
            Item::new(
                "query-all",
                texts::menus::QUERY_ALL,
                texts::menus::reads_all(who),
                Action::Ask(client, Many::All),
            ),
        ];
        if keys > 1 {
            let second = Key((first.0 + keys / 2) % keys);
            let [one, other] = [first, second].map(describe::key);
            let is_atomic = self.run.session.about().transactions;
            let both = if is_atomic {
                texts::menus::atomic(one, other)
            } else {
                texts::menus::not_atomic(one, other)
            };
            let pair = Action::Ask(client, Many::Pair { first, second });
            items.push(Item::new("pair", texts::menus::WRITE_TWO, both, pair));
        }
        items
    }

    pub(crate) fn membership(&self, node: NodeId) -> Vec<Item> {
        let Some(split) = self.split() else { return Vec::new() };
        let item = |name, text, hint, change| Item::new(name, text, hint, Action::Reshape(change));
        let leave = || item("leave", texts::menus::LEAVE, texts::menus::LEAVE_HINT, Reshape::Leave(node));
        let remove = texts::menus::REMOVE_HINT;
        match self.run.frame.nodes[node.index()].status {
            _ if !split.map.nodes.contains(&node) => {
                vec![item("join", texts::menus::JOIN, texts::menus::JOIN_HINT, Reshape::Join(node))]
            }
            // The node that keeps the shard map has to stay.
            _ if node == NodeId(0) => Vec::new(),
            Status::Down => {
                vec![item("remove", texts::menus::REMOVE, remove, Reshape::Remove(node)), leave()]
            }
            Status::Up | Status::Paused => vec![leave()],
        }
    }
}
