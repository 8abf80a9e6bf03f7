//! Runs that come from a scene about ticket shops. Nodes are shops, clients are the scene's characters, and a key is a seat.

use netsplit_content::theatre::recorder::OTHERS;
use netsplit_sim::ids::{ClientId, Key, OpId, Value};

use super::values::Chair;
use super::values::colours::Seen;
use super::{Run, texts};
use crate::describe;

/// The characters' hues, as in the style sheet of the scenes page.
const CAST: [(&str, u8); 3] = [("Ada", 0), ("Bo", 2), ("Chie", 1)];

/// The most shops with signs.
const SHOPS: usize = 6;

impl Run {
    pub fn is_from_scene(&self) -> bool {
        self.session.scenario().seat.is_some()
    }

    /// Whether nodes have signs, as far as there is room for them.
    pub(crate) fn has_shops(&self) -> bool {
        self.is_from_scene() && self.frame.nodes.len() <= SHOPS
    }

    /// The key that the map shows first.
    pub(crate) fn first_key(&self) -> Key {
        self.session.scenario().seat.unwrap_or(Key(0))
    }

    /// The client that owns the seats sold in advance isn't a character of the scene, so it is hidden.
    pub fn is_client_shown(&self, client: ClientId) -> bool {
        self.is_present(client.into()) && (!self.is_from_scene() || self.names.client(client) != OTHERS)
    }

    /// The hue of each client; empty for any other run.
    pub(crate) fn cast(&self) -> Vec<u8> {
        let of = |name: &String| CAST.iter().find(|(known, _)| known == name).map_or(3, |(_, hue)| *hue);
        if self.is_from_scene() { self.names.clients.iter().map(of).collect() } else { Vec::new() }
    }

    /// The label for the owner of the seat that this write sold.
    pub(crate) fn holder(&self, op: Option<OpId>) -> String {
        let client = op.map(|op| self.session.cluster().history().operations[op.index()].client);
        match client {
            None => texts::FREE.to_owned(),
            Some(client) if self.is_client_shown(client) => self.names.client(client).to_owned(),
            Some(_) => texts::SOLD.to_owned(),
        }
    }

    /// `None` unless the value is the state of a seat.
    pub(crate) fn chair(&self, key: Key, value: Option<Value>) -> Option<Chair> {
        (self.has_shops() && key != Key::QUIET && value != Some(Value::TOMBSTONE)).then_some(())?;
        let Some(value) = value else { return Some(Chair::Free) };
        let buyer = self.operation(self.versions.writer(key, value)?)?.client;
        let initial = self.names.client(buyer).chars().next().filter(|_| self.is_client_shown(buyer));
        Some(Chair::Sold(*self.cast().get(buyer.index())?, initial))
    }

    /// Such as “seat 7”.
    pub fn shown_key(&self, key: Key) -> String {
        if self.has_shops() && key != Key::QUIET { texts::seat(key.0 + 1) } else { describe::key(key) }
    }

    /// Describes the response that a character got about the seat.
    pub(crate) fn told(&self, seen: Seen) -> &'static str {
        match seen {
            Seen::Wrote(_) => texts::BOUGHT_IT,
            Seen::Read(_) => texts::SAW_IT_SOLD,
            _ => texts::SAW_IT_FREE,
        }
    }
}
