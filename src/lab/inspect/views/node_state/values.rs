//! The values of one key in an [`Overview`], each with its version, and how each replica compares with the others.

use netsplit_sim::frame::{Column, Fact, Inspection, KeyView, NodeFrame, Shape};
use netsplit_sim::ids::{Key, OpId};

use super::Overview;
use super::keys::{State, compare};
use crate::describe;
use crate::inspect::views::texts;
use crate::state::run::Run;

pub struct Values {
    /// The chosen key. If the protocol gives each node its own keys, the other nodes show the key that they changed last.
    pub key: Key,
    /// Several values are siblings, or the elements of a set.
    pub stored: Vec<Stored>,
    pub state: State,
}

pub struct Stored {
    pub op: OpId,
    pub text: String,
    pub version: Option<Fact>,
}

pub(super) fn stored(node: &NodeFrame, key: Key) -> &[KeyView] {
    let keys = &node.replica.keys;
    &keys[keys.partition_point(|held| held.key < key)..keys.partition_point(|held| held.key <= key)]
}

fn text(run: &Run, held: &KeyView) -> String {
    describe::stored_value(run.session.cluster().history(), held.key, held.value)
}

/// A node's value of a key in a few words, and its colour.
pub(super) fn summary(run: &Run, node: &NodeFrame, key: Key) -> (String, Option<u8>) {
    let held = stored(node, key);
    let words = match held {
        [] => texts::NO_VALUE.to_owned(),
        [one] => text(run, one),
        several => describe::values_of(key, &several.iter().map(|held| held.value).collect::<Vec<_>>()),
    };
    (words, held.last().map(|held| run.versions.hue(held.op)))
}

impl Overview {
    pub(super) fn add_values(
        &mut self,
        run: &Run,
        nodes: &[&NodeFrame],
        inspections: &[Inspection],
        key: Key,
    ) {
        let cells: Vec<&[KeyView]> = nodes.iter().map(|node| stored(node, key)).collect();
        let states = compare(run, nodes, key, &cells, &self.logs);
        for (place, row) in self.rows.iter_mut().enumerate() {
            let (node, versions) = (nodes[place], inspections[place].versions.as_ref());
            let own = node
                .replica
                .keys
                .iter()
                .filter(|_| states[place] == State::NotHere && node.replica.part.is_some());
            let key = own.max_by_key(|held| held.version).map_or(key, |held| held.key);
            let value = |held: &KeyView| {
                let mut facts = versions.iter().flat_map(|column| &column.facts);
                let version = facts.find(|fact| (fact.key, fact.op) == (Some(key), Some(held.op)));
                Stored { op: held.op, text: text(run, held), version: version.cloned() }
            };
            row.values = Some(Values {
                key,
                stored: stored(node, key).iter().map(value).collect(),
                state: states[place],
            });
        }
        let versions = inspections.iter().find_map(|inspection| inspection.versions.as_ref());
        self.versions = versions.map(|column| Column::new(column.title, column.meaning, []));
        self.key = Some(key);
    }

    /// With a counter for each node, values are only partially ordered: an earlier timestamp doesn't make one the older.
    pub(super) fn drop_ages_of_concurrent_values(&mut self) {
        let mut facts = self.rows.iter().flat_map(|row| &row.facts).flatten();
        if facts.any(|fact| matches!(fact.shape, Shape::Counters(_))) {
            let values = self.rows.iter_mut().flat_map(|row| &mut row.values);
            values
                .filter(|values| values.state == State::Older)
                .for_each(|values| values.state = State::Differs);
        }
    }
}
