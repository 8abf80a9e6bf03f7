//! The values of the watched key: which one each replica and cache has, and which one each client got.

pub mod colours;
pub(crate) mod copies;
pub(crate) mod history;
pub(crate) mod owners;

use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::{KeyView, Status};
use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::ids::{ClientId, EventId, Key, NodeId, OpId, Value};
use netsplit_sim::observe::lost_writes::Overwrite;
use netsplit_sim::time::Span;

pub use self::copies::Look;
use self::copies::{Held, KeyCopy};
use self::history::{Content, KeyHistory};
use self::owners::Ownership;
use super::{Run, texts};
use crate::{describe, units};

/// A value as it is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueTile {
    pub text: String,
    pub look: Look,
    pub is_tombstone: bool,
    /// In a ticket shop, it is drawn in place of the text.
    pub chair: Option<Chair>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chair {
    Free,
    /// With its buyer's hue, and initial. A seat that was sold in advance has no initial.
    Sold(u8, Option<char>),
}

impl ValueTile {
    pub fn new(text: impl Into<String>, look: Look) -> Self {
        Self { text: text.into(), look, is_tombstone: false, chair: None }
    }
}

/// The way in which an acknowledged write disappeared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    Overwritten(Overwrite),
    Discarded(LostWrite),
}

impl Loss {
    pub(crate) fn op(self) -> OpId {
        let (Self::Overwritten(Overwrite { op, .. }) | Self::Discarded(LostWrite { op, .. })) = self;
        op
    }

    pub(crate) fn event(self) -> EventId {
        let (Self::Overwritten(Overwrite { event, .. }) | Self::Discarded(LostWrite { event, .. })) = self;
        event
    }
}

pub(crate) struct Values {
    pub(crate) history: KeyHistory,
    /// Only the key's replicas have a copy.
    pub(crate) copies: Vec<KeyCopy>,
    /// The index of the key's shard in the shard map.
    pub(crate) shard: Option<usize>,
    /// The nodes that will become replicas when that shard has moved.
    pub(crate) next_owners: Vec<NodeId>,
    pub(crate) losses: Vec<Loss>,
    /// How many writes of all keys were overwritten and discarded when `losses` was collected.
    counted: (usize, usize),
}

impl Values {
    /// They are empty until [`Run::follow_values`] has been called.
    pub(crate) fn new(history: KeyHistory) -> Self {
        Self {
            history,
            copies: Vec::new(),
            shard: None,
            next_owners: Vec::new(),
            losses: Vec::new(),
            counted: (0, 0),
        }
    }

    pub(crate) fn copy_at(&self, node: NodeId) -> Option<&KeyCopy> {
        self.copies.iter().find(|copy| copy.node == node)
    }

    pub(crate) fn loss_of(&self, op: OpId) -> Option<Loss> {
        self.losses.iter().rfind(|loss| loss.op() == op).copied()
    }
}

pub(crate) fn uses_quiet_key(scenario: &Scenario) -> bool {
    let is_for_it = |action: &StepAction| matches!(action, StepAction::Do(Action::Operate(_, call)) if call.key() == Key::QUIET);
    scenario.script.iter().any(|step| is_for_it(&step.action))
}

/// Decides whose values a run follows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Wanted {
    pub(crate) key: Key,
    pub(crate) is_in_scene: bool,
}

impl Wanted {
    /// For a run that isn't on the map.
    pub(crate) const FIRST_KEY: Self = Self { key: Key(0), is_in_scene: false };
}

/// The entries of one key, in a list that is ordered by key.
pub(crate) fn entries_of(all: &[KeyView], key: Key) -> &[KeyView] {
    &all[all.partition_point(|held| held.key < key)..all.partition_point(|held| held.key <= key)]
}

impl Run {
    /// Whether single values matter even if the user isn't watching: who has the seat, or how far one write has spread.
    fn is_about_values(&self, is_in_scene: bool) -> bool {
        let follows_writes =
            self.has_only_manual_requests() || is_in_scene && self.session.scenario().keys == 1;
        self.is_from_scene() || follows_writes && !self.session.is_sharded()
    }

    pub(super) fn update_values(&mut self, Wanted { key, is_in_scene }: Wanted) {
        let known = self.values.take().filter(|known| known.history.continues(&self.session, key));
        if !self.is_watched && !self.is_about_values(is_in_scene) {
            return;
        }
        let mut values = known.unwrap_or_else(|| Values::new(KeyHistory::new(&self.session, key)));
        let lost = self.lost_writes();
        let counted = (lost.overwritten.len(), lost.discarded.len());
        if std::mem::replace(&mut values.counted, counted) != counted {
            let overwritten = lost.overwritten.iter().copied().map(Loss::Overwritten);
            values.losses = overwritten.chain(lost.discarded.iter().copied().map(Loss::Discarded)).collect();
            values
                .losses
                .retain(|loss| self.operation(loss.op()).is_some_and(|write| write.call.key() == key));
        }
        self.follow_values(&mut values);
        self.values = Some(values);
    }

    /// Brings a key's history and its copies up to the playhead.
    pub(crate) fn follow_values(&self, values: &mut Values) {
        let key = values.history.key;
        values.history.follow(self.session.cluster());
        let replicas = self.frame.nodes.iter().filter(|node| self.is_replica_of(node, key));
        let stored: Vec<_> = replicas.map(|node| (node.id, entries_of(&node.replica.keys, key))).collect();
        values.copies = values.history.copies(self.session.cluster(), &stored);
        values.shard = self.shard_map().and_then(|map| map.owner_index(key));
        let next = self
            .frame
            .nodes
            .iter()
            .filter(|node| Ownership::of(node.id, &node.replica, key) == Ownership::Next);
        let is_awaited = |node: &NodeId| {
            self.shard_map().is_some_and(|map| Ownership::in_map(*node, map, key) != Ownership::None)
        };
        // A node that is down or cut off doesn't learn that its move has been given up.
        values.next_owners =
            next.filter(|node| node.status != Status::Down).map(|node| node.id).filter(is_awaited).collect();
    }

    /// Only a script knows where it keeps its values and which is the newest.
    pub(crate) fn can_be_watched(&self) -> bool {
        !self.is_scripted() && !self.names.clients.is_empty()
    }

    /// The calls that the script makes, which include the user's.
    pub(crate) fn scripted_calls(&self) -> impl DoubleEndedIterator<Item = Call> {
        self.session.scenario().script.iter().filter_map(|step| match step.action {
            StepAction::Do(Action::Operate(_, call)) => Some(call),
            _ => None,
        })
    }

    pub(crate) fn uses_quiet_key(&self) -> bool {
        uses_quiet_key(self.session.scenario())
    }

    pub(crate) fn has_cache(&self, client: ClientId) -> bool {
        self.session.setup().clients.get(client.index()).is_some_and(|client| client.cache > Span::ZERO)
    }

    pub(crate) fn is_watching(&self, key: Key) -> bool {
        self.is_watched && self.values.as_ref().is_some_and(|values| values.history.key == key)
    }

    pub(crate) fn value_text(&self, values: &Values, value: Option<Value>) -> String {
        self.name_value(values.history.key, value, &|| values.history.content == Content::Counter)
    }

    /// The name of a key's value, which is the same on the map and in every sentence.
    pub(crate) fn value_name(&self, key: Key, value: Option<Value>) -> String {
        self.name_value(key, value, &|| self.session.cluster().history().counts(key))
    }

    /// Such as `v3 and v5`. More than three are counted.
    pub(crate) fn value_names(&self, key: Key, values: &[Value]) -> String {
        match values.len() {
            0 => texts::NO_VALUE.to_owned(),
            1..=3 => {
                let names: Vec<String> = values.iter().map(|one| self.value_name(key, Some(*one))).collect();
                netsplit_texts::listed(&names, texts::AND)
            }
            count => texts::many_values(count),
        }
    }

    /// In as few letters as possible. In a ticket shop, it is the seat's owner.
    fn name_value(&self, key: Key, value: Option<Value>, is_counter: &dyn Fn() -> bool) -> String {
        match value {
            Some(Value::TOMBSTONE) => texts::DELETED.to_owned(),
            Some(forged) if forged.is_forged() => describe::value(forged),
            None if self.is_from_scene() => self.holder(None),
            None => units::NO_SAMPLE.to_owned(),
            Some(value) => match self.versions.writer(key, value).filter(|_| self.is_from_scene()) {
                Some(sale) => self.holder(Some(sale)),
                None if key != Key::QUIET && is_counter() => describe::number(value),
                None => describe::value_of(key, value),
            },
        }
    }

    /// There is room for two tiles, so the second counts any further values.
    pub(crate) fn tiles(&self, values: &Values, held: &[Held]) -> Vec<ValueTile> {
        let tile = |held: &Held| ValueTile {
            text: if held.look == Look::Arriving {
                "…".to_owned()
            } else {
                self.value_text(values, held.value)
            },
            look: held.look,
            is_tombstone: held.value == Some(Value::TOMBSTONE),
            chair: self
                .chair(values.history.key, held.value)
                .filter(|_| held.look != Look::Arriving && values.history.is_register()),
        };
        let mut tiles: Vec<ValueTile> = held.iter().take(2).map(tile).collect();
        if held.len() > 2 {
            tiles[1] = ValueTile::new(format!("+{}", held.len() - 1), held[1].look);
        }
        tiles
    }

    /// The values that a request wrote or returned. A read keeps its look when later writes make its value old.
    pub(crate) fn result_of(&self, values: &Values, request: &Operation) -> Vec<Held> {
        let cluster = self.session.cluster();
        let current = |value| {
            let mut held = values.copies.iter().flat_map(|copy| &copy.held);
            let is_current = |held: &&Held| matches!(held.look, Look::Newest | Look::Conflicting);
            held.find(|held| held.value == value && is_current(held)).map_or(Look::Plain, |held| held.look)
        };
        let look = |value| match request.outcome {
            _ if values.history.is_stale(request.id) => Look::Old,
            _ if values.loss_of(request.id).is_some() => Look::Overwritten,
            Outcome::Pending | Outcome::Unknown(_) => Look::Uncommitted,
            _ => current(value),
        };
        let found = match request.call {
            Call::Read { .. } => copies::returned(cluster, request.outcome),
            call => call.writes().map(Some).into_iter().collect(),
        };
        found.into_iter().map(|value| Held { value, look: look(value) }).collect()
    }
}
