//! The selected write: in the data it is one value among many, and on the stage every message that carries it is
//! highlighted.

use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::OpId;

use crate::describe;
use crate::page::panels::Panel;
use crate::shell::Lab;
use crate::texts::runs as texts;
use crate::units;

impl Lab {
    pub fn point_at_write(&mut self, op: OpId) {
        self.run.pointed_write = if self.run.pointed_write == Some(op) { None } else { Some(op) };
        if self.run.pointed_write.is_some()
            && let Some(operation) = self.operation(op)
        {
            self.say(self.written_by(operation));
        }
    }

    /// Measures the run and returns the operations that charts highlight: those of an open verdict, the selected write,
    /// and the selected operation.
    pub fn lit_operations(&mut self) -> Vec<OpId> {
        self.run.session.metrics();
        let open = self.lamps().into_iter().filter(|lamp| lamp.open);
        let mut lit: Vec<OpId> = open.flat_map(|lamp| lamp.operations).collect();
        lit.extend(self.pointed_writes());
        lit.extend(self.selected_operation().map(|operation| operation.id));
        lit
    }

    pub fn pointed_writes(&self) -> Vec<OpId> {
        let Some(op) = self.run.pointed_write else { return Vec::new() };
        let mut all = vec![op];
        all.extend(self.siblings(op));
        all
    }

    /// Who wrote the selected value, and which writes were concurrent.
    pub fn told_of_write(&self) -> Vec<String> {
        let Some((op, operation)) = self.run.pointed_write.and_then(|op| Some((op, self.operation(op)?)))
        else {
            return Vec::new();
        };
        let mut told = vec![self.written_by(operation)];
        for other in self.siblings(op).into_iter().filter_map(|other| self.operation(other)) {
            let how = if overlap(operation, other) { texts::OVERLAPPED } else { texts::NOT_SEEN };
            told.push(texts::concurrent_write(self.written_by(other), how));
        }
        told
    }

    /// The other values of the key in the node that is shown, if they are siblings, left by writes that did not know of
    /// each other. Elements of a set are not.
    fn siblings(&self, op: OpId) -> Vec<OpId> {
        let node = self.run.inspected.and_then(|node| self.run.frame.nodes.get(node.index()));
        let Some(node) = node.filter(|_| self.shown.panel == Panel::INSIDE) else { return Vec::new() };
        let keys = &node.replica.keys;
        let Some(mine) = keys.iter().find(|held| held.op == op) else { return Vec::new() };
        let is_write = |op: OpId| {
            let call = self.operation(op).map(|operation| operation.call);
            matches!(call, Some(Call::Write { .. } | Call::Cas { .. }))
        };
        if !is_write(op) {
            return Vec::new();
        }
        let beside = keys.iter().filter(|held| held.key == mine.key && held.op != op);
        beside.map(|held| held.op).filter(|op| is_write(*op)).collect()
    }

    fn operation(&self, op: OpId) -> Option<&Operation> {
        self.run.session.cluster().history().operations.get(op.index())
    }

    fn written_by(&self, operation: &Operation) -> String {
        let client = self.run.names.client(operation.client);
        let ended = match operation.returned {
            Some(at) if operation.outcome.is_success() => texts::acknowledged_at(units::playhead(at)),
            Some(at) => texts::no_answer_by(units::playhead(at)),
            None => texts::NOT_ANSWERED.to_owned(),
        };
        texts::asked(
            client,
            operation.node.map_or("", |node| self.run.names.node(node)),
            units::playhead(operation.invoked),
            describe::call(operation.call),
            &ended,
        )
    }
}

/// Whether neither had returned when the other was called.
fn overlap(a: &Operation, b: &Operation) -> bool {
    let before = |x: &Operation, y: &Operation| x.returned.is_some_and(|end| end < y.invoked);
    !before(a, b) && !before(b, a)
}
