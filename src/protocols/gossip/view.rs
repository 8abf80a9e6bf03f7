//! The state that the map and the Node state panel show.

use netsplit_sim::frame::{Column, Counter, Fact, Shape, TableView};
use netsplit_sim::ids::Endpoint;

use super::Gossip;
use super::data::{Data, Object, Slot};
use super::disk::Disk;
use crate::describe::{key_name, timestamp, value_name};
use crate::parts::crdt::dots::{Actor, Dot, Vector};
use crate::parts::store::Cell;
use crate::prelude::*;

impl Gossip {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = if self.hot.is_empty() { "replica" } else { "infective" };
        view.merges = true;
        view.merges_by_timestamp = self.settings.data == Data::Lww;
        for (slot, object) in self.disk.objects().filter(|(slot, _)| slot.data == self.settings.data) {
            object.view(slot.key, view);
        }
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let (disk, hot, data) = (&self.disk, &self.hot, self.settings.data);
        let known = disk.known();
        add_columns(disk, data, &known, inspection);
        let changes: u64 = known.iter().map(|dot| dot.counter).sum();
        inspection.fields.push(("updates seen", changes.to_string()));
        inspection.fields.push(("updates seen out of order", disk.beyond_a_gap().to_string()));
        inspection.fields.push(("active rumours", hot.iter().count().to_string()));
        inspection.tables.push(TableView {
            title: "Vector",
            summary: "This replica has seen all of each node’s updates up to this number.",
            columns: vec!["node", "updates"],
            rows: known.iter().map(|dot| vec![actor(dot.actor, &known), dot.counter.to_string()]).collect(),
        });
        inspection.tables.push(contents(disk, data, &known));
        if !hot.is_empty() {
            let rows = hot.iter().zip(hot.wasted());
            inspection.tables.push(TableView {
                title: "Rumours",
                summary: "The updates that this node is still spreading, and for how many rounds in a row its peers already had them.",
                columns: vec!["update", "key", "redundant rounds"],
                rows: rows
                    .map(|((dot, slot), (_, wasted))| vec![name(dot, &known), key_name(slot.key), wasted.to_string()])
                    .collect(),
            });
        }
    }
}

fn add_columns(disk: &Disk, data: Data, known: &Vector, inspection: &mut Inspection) {
    let counter = |actor: Actor, count: u128| Counter { node: actor.node, life: life(actor, known), count };
    let dots = |dots: &mut dyn Iterator<Item = Dot>| {
        Fact::new("", Shape::Counters(dots.map(|dot| counter(dot.actor, dot.counter.into())).collect()))
    };
    let (mut versions, mut vectors, mut totals) = (Vec::new(), Vec::new(), [Vec::new(), Vec::new()]);
    for (Slot { key, .. }, object) in disk.objects().filter(|(slot, _)| slot.data == data) {
        let dotted = |(dot, cell): (Dot, Cell)| dots(&mut [dot].into_iter()).of_write(key, cell.op);
        match object {
            Object::Lww(register) => versions.extend(
                register
                    .get()
                    .map(|(_, cell)| Fact::new(timestamp(cell.version), Shape::None).of_write(key, cell.op)),
            ),
            Object::Mv(register) => {
                versions.extend(register.entries().map(dotted));
                vectors.push(dots(&mut register.context().vector().iter()).of_key(key));
            }
            Object::Set(set) => {
                versions.extend(set.insertions().map(dotted));
                vectors.push(dots(&mut set.context().vector().iter()).of_key(key));
            }
            Object::Counter(of) => {
                for (sign, facts) in totals.iter_mut().enumerate() {
                    let each =
                        of.contributions().map(|(actor, one)| counter(actor, [one.added, one.taken][sign]));
                    let each: Vec<Counter> = each.filter(|counter| counter.count > 0).collect();
                    facts
                        .extend((!each.is_empty()).then(|| Fact::new("", Shape::Counters(each)).of_key(key)));
                }
            }
        }
    }
    let (title, meaning) = match data {
        Data::Lww => (
            "timestamp",
            "Each value has a timestamp from the clock of the node that wrote it, and the [highest timestamp wins](last-write-wins).",
        ),
        Data::Mv => (
            "dot",
            "Each value has a dot, such as n1:2 for n1’s second update. Concurrent values are all kept, as [siblings].",
        ),
        Data::Set => (
            "dot",
            "Each element of an [OR-Set] has a dot, such as n1:2 for n1’s second update. If the vector covers a dot that is no \
             longer in the set, that insertion was removed or replaced.",
        ),
        Data::Counter => {
            let [added, taken] = totals;
            let meaning = "This [CRDT] counts each node’s increments and decrements separately, and a merge keeps the higher count.";
            inspection.columns.push(Column::new("Increments", meaning, added));
            inspection.columns.push(Column::new(
                "Decrements",
                "The value is all increments minus all decrements.",
                taken,
            ));
            return;
        }
    };
    inspection.versions = Some(Column { title, meaning, facts: versions });
    let meaning = "The key’s [version vector] covers the updates to it that the replica has seen.";
    inspection.columns.extend((data != Data::Lww).then(|| Column::new("Version vector", meaning, vectors)));
}

fn contents(disk: &Disk, data: Data, known: &Vector) -> TableView {
    let shown = disk.objects().filter(|(slot, _)| slot.data == data);
    let mut rows = Vec::new();
    for (slot, object) in shown {
        let key = key_name(slot.key);
        match object {
            Object::Lww(register) => rows.extend(register.get().map(|(dot, cell)| {
                vec![key, name(dot, known), value_name(cell.value), cell.version.counter.to_string()]
            })),
            Object::Mv(register) => rows.extend(register.entries().map(|(dot, cell)| {
                vec![
                    key.clone(),
                    name(dot, known),
                    value_name(cell.value),
                    vector(register.context().vector(), known),
                ]
            })),
            Object::Set(set) => rows.extend(set.insertions().map(|(dot, cell)| {
                vec![
                    key.clone(),
                    name(dot, known),
                    value_name(cell.value),
                    vector(set.context().vector(), known),
                ]
            })),
            Object::Counter(counter) => rows.extend(counter.contributions().map(|(of, count)| {
                vec![key.clone(), actor(of, known), count.added.to_string(), count.taken.to_string()]
            })),
        }
    }
    let (title, summary, columns) = match data {
        Data::Lww => (
            "Registers",
            "Each value, the update that wrote it, and its timestamp in nanoseconds.",
            vec!["key", "update", "value", "timestamp"],
        ),
        Data::Mv => (
            "Registers",
            "Each sibling, the update that wrote it, and the updates to the key that this replica has seen.",
            vec!["key", "update", "value", "seen"],
        ),
        Data::Counter => (
            "Counters",
            "Each node’s increments and decrements. The value is all increments minus all decrements.",
            vec!["key", "node", "increments", "decrements"],
        ),
        Data::Set => (
            "Sets",
            "Each element, the update that inserted it, and the updates to the key that this replica has seen. If an element was seen but is not listed, it was removed.",
            vec!["key", "update", "element", "seen"],
        ),
    };
    TableView { title, summary, columns, rows }
}

/// A node's name, with primes that distinguish its known incarnations. Incarnation numbers are random, so
/// more primes don't mean a later one.
fn actor(actor: Actor, known: &Vector) -> String {
    format!("{}{}", Endpoint::from(actor.node), "'".repeat(life(actor, known)))
}

fn life(actor: Actor, known: &Vector) -> usize {
    let others = known.iter().map(|dot| dot.actor);
    others.filter(|other| other.node == actor.node && other.incarnation < actor.incarnation).count()
}

fn name(dot: Dot, known: &Vector) -> String {
    format!("{}:{}", actor(dot.actor, known), dot.counter)
}

fn vector(vector: &Vector, known: &Vector) -> String {
    vector.iter().map(|dot| name(dot, known)).collect::<Vec<_>>().join(" ")
}
