//! The state that the map and the Node state panel show.

use netsplit_sim::frame::{Column, Fact, Shape, TableView};
use netsplit_sim::ids::Endpoint;

use super::content::{Content, Siblings};
use super::levels::Level;
use super::{Quorum, Versions};
use crate::describe::{key_name, timestamp, value_name};
use crate::prelude::*;

impl Quorum {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = "replica";
        view.merges = true;
        view.merges_by_timestamp = self.rules.versions == Versions::Timestamps;
        view.forgets_deletes = self.rules.tombstone_lifetime().is_some();
        for (&key, content) in self.disk.copies.as_map() {
            content.view(key, &mut view.keys);
        }
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let rules = &self.rules;
        inspection.versions = Some(self.version_column());
        inspection.columns.extend((rules.versions == Versions::Vectors).then(|| self.vector_column()));
        inspection.columns.push(self.write_column());
        inspection.columns.extend((rules.is_sloppy() || rules.hints).then(|| self.hint_column()));
        let level = |level| match level {
            Level::Any(count) => count.to_string(),
            Level::LocalQuorum => "LOCAL_QUORUM".to_owned(),
            Level::EachQuorum => "EACH_QUORUM".to_owned(),
        };
        let all = format!("{}, {}, {}", rules.n, level(rules.read_level()), level(rules.write_level()));
        inspection.fields.push(("N, R, W", all));
        inspection.fields.push(("writes in progress", self.writes.len().to_string()));
        inspection.fields.push(("reads in progress", self.reads.len().to_string()));
        inspection.fields.push(("forwarded writes", self.relays.len().to_string()));
        inspection.fields.push(("hints", self.disk.hints.as_map().len().to_string()));
        for write in self.writes.values() {
            let state = format!("{}, acknowledgements: {}", key_name(write.key()), write.confirmed.count());
            inspection.fields.push(("write in progress", state));
        }
        inspection.tables.extend(self.vectors());
        inspection.tables.extend(self.hints());
        inspection.tables.extend(self.differences());
    }

    fn version_column(&self) -> Column {
        let mut facts = Vec::new();
        for (&key, content) in self.disk.copies.as_map() {
            match content {
                Content::Stamped(cell) => {
                    facts.push(Fact::new(timestamp(cell.version), Shape::None).of_write(key, cell.op));
                }
                Content::Siblings(siblings) => facts.extend(siblings.values.iter().map(|sibling| {
                    let dot = Shape::Counters(vec![siblings.seen.counter(sibling.dot)]);
                    Fact::new("", dot).of_write(key, sibling.cell.op)
                })),
            }
        }
        let (title, meaning) = match self.rules.versions {
            Versions::Timestamps => (
                "timestamp",
                "Each value has a timestamp from its coordinator’s clock, and the [highest timestamp wins](last-write-wins).",
            ),
            Versions::Vectors => (
                "dot",
                "Each value has a dot, such as n1:2 for the second write of this key that n1 coordinated. Concurrent values \
                 are all kept, as [siblings].",
            ),
        };
        Column { title, meaning, facts }
    }

    fn vector_column(&self) -> Column {
        let facts = self.siblings().flat_map(|(key, siblings)| {
            let (vector, beyond) = (siblings.seen.counters(), siblings.seen.counters_beyond());
            let beyond = (!beyond.is_empty()).then(|| Fact::new("single dots", Shape::Counters(beyond)));
            let vector = (!vector.is_empty()).then(|| Fact::new("", Shape::Counters(vector)));
            vector.into_iter().chain(beyond).map(move |fact| fact.of_key(key))
        });
        let meaning =
            "The key has one [version vector], which covers every write of it that the replica has seen.";
        Column::new("Version vector", meaning, facts)
    }

    fn write_column(&self) -> Column {
        let facts = self.writes.values().filter_map(|write| {
            let value = value_name(write.pending_call()?.writes()?);
            let stored = write.confirmed.count();
            let fact = match self.rules.level(write.request) {
                Level::Any(needed) => Fact::new(value, Shape::Tally(stored, needed.into())),
                _ => Fact::new(format!("{value}, stored by {stored}"), Shape::None),
            };
            Some(fact.of_key(write.key()))
        });
        Column::new(
            "Writes in progress",
            "A write’s [coordinator] waits until a [quorum] of W nodes has stored it.",
            facts,
        )
    }

    fn hint_column(&self) -> Column {
        let facts = self.disk.hints.as_map().iter().map(|(&(owner, key), hint)| {
            let values: Vec<String> = hint.content.cells().map(|cell| value_name(cell.value)).collect();
            let fact = Fact::new(format!("{} for", values.join(", ")), Shape::Node(owner)).of_key(key);
            Fact { op: hint.content.cells().last().map(|cell| cell.op), ..fact }
        });
        Column::new(
            "Hints",
            "A [hint](hinted-handoff) is a write that a node stores for an unreachable replica.",
            facts,
        )
    }

    fn siblings(&self) -> impl Iterator<Item = (Key, &Siblings)> {
        self.disk.copies.as_map().iter().filter_map(|(&key, content)| match content {
            Content::Stamped(_) => None,
            Content::Siblings(siblings) => Some((key, &**siblings)),
        })
    }

    fn vectors(&self) -> Option<TableView> {
        let rows = self.siblings().map(|(key, siblings)| {
            let values = siblings.values.iter();
            let values = values.map(|one| format!("{} ({})", value_name(one.cell.value), one.dot.describe()));
            vec![key_name(key), values.collect::<Vec<_>>().join(", "), siblings.seen.describe()]
        });
        let table = TableView {
            title: "Version vectors",
            summary: "A dot names the write of one value. The key’s vector covers every write of it that this replica has seen.",
            columns: vec!["key", "values (dots)", "vector"],
            rows: rows.collect(),
        };
        (!table.rows.is_empty()).then_some(table)
    }

    fn hints(&self) -> Option<TableView> {
        let hints = self.disk.hints.as_map().iter();
        let rows: Vec<Vec<String>> = hints
            .map(|(&(owner, key), hint)| {
                let values: Vec<String> = hint.content.cells().map(|cell| value_name(cell.value)).collect();
                let since = format!("{:.1} ms", hint.since.as_ms());
                vec![Endpoint::from(owner).to_string(), key_name(key), values.join(", "), since]
            })
            .collect();
        let table = TableView {
            title: "Hints",
            summary: "Writes that this node stores for an unreachable replica, to hand over when it is back.",
            columns: vec!["for", "key", "value", "since"],
            rows,
        };
        (!table.rows.is_empty()).then_some(table)
    }

    fn differences(&self) -> Option<TableView> {
        let last = self.last_comparison.as_ref()?;
        let keys: Vec<String> = last.keys.iter().copied().map(key_name).collect();
        let keys = if keys.is_empty() { "none".to_owned() } else { keys.join(" ") };
        Some(TableView {
            title: "Merkle tree comparison",
            summary: "The last anti-entropy round: how many tree nodes were compared, and which keys differed.",
            columns: vec!["with", "tree nodes compared", "keys that differed"],
            rows: vec![vec![Endpoint::from(last.with).to_string(), last.places.to_string(), keys]],
        })
    }
}
