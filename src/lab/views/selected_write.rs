//! The selected write. Its value is highlighted in the data, and so is every message on the map that carries it.

use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::OpId;

use super::texts;
use crate::page::Page;
use crate::page::outbox::Outbox;
use crate::page::panels::Panel;
use crate::run::Run;
use crate::{describe, units};

pub fn toggle(run: &mut Run, op: OpId, out: &mut Outbox) {
    run.pointed_write = if run.pointed_write == Some(op) { None } else { Some(op) };
    if run.pointed_write.is_some()
        && let Some(operation) = run.operation(op)
    {
        out.announce(written_by(run, operation));
    }
}

/// The selected write and its siblings.
pub fn highlighted(run: &Run, page: &Page) -> Vec<OpId> {
    let Some(op) = run.pointed_write else { return Vec::new() };
    let mut all = vec![op];
    all.extend(siblings(run, page, op));
    all
}

/// Describes the selected write and the writes that were concurrent with it.
pub fn explain(run: &Run, page: &Page) -> Vec<String> {
    let Some((op, operation)) = run.pointed_write.and_then(|op| Some((op, run.operation(op)?))) else {
        return Vec::new();
    };
    let mut sentences = vec![written_by(run, operation)];
    for other in siblings(run, page, op).into_iter().filter_map(|other| run.operation(other)) {
        let how = if overlap(operation, other) { texts::OVERLAPPED } else { texts::NOT_SEEN };
        sentences.push(texts::concurrent_write(written_by(run, other), how));
    }
    sentences
}

/// The other values of the key in the node that is shown, if they are siblings, left by writes that did not know of each other.
/// Elements of a set are not siblings.
fn siblings(run: &Run, page: &Page, op: OpId) -> Vec<OpId> {
    let node = run.inspected.and_then(|node| run.frame.nodes.get(node.index()));
    let Some(node) = node.filter(|_| page.is_open(Panel::NODE_STATE)) else { return Vec::new() };
    let keys = &node.replica.keys;
    let Some(mine) = keys.iter().find(|held| held.op == op) else { return Vec::new() };
    let is_write = |op: OpId| {
        let call = run.operation(op).map(|operation| operation.call);
        matches!(call, Some(Call::Write { .. } | Call::Cas { .. }))
    };
    if !is_write(op) {
        return Vec::new();
    }
    let beside = keys.iter().filter(|held| held.key == mine.key && held.op != op);
    beside.map(|held| held.op).filter(|op| is_write(*op)).collect()
}

fn written_by(run: &Run, operation: &Operation) -> String {
    let client = run.names.client(operation.client);
    let ended = match operation.returned {
        Some(at) if operation.outcome.is_success() => texts::acknowledged_at(units::playhead(at)),
        Some(at) => texts::no_answer_by(units::playhead(at)),
        None => texts::NOT_ANSWERED.to_owned(),
    };
    texts::asked(
        client,
        operation.node.map_or("", |node| run.names.node(node)),
        units::playhead(operation.invoked),
        describe::call(operation.call),
        &ended,
    )
}

/// Whether neither had returned when the other was called.
fn overlap(a: &Operation, b: &Operation) -> bool {
    let before = |x: &Operation, y: &Operation| x.returned.is_some_and(|end| end < y.invoked);
    !before(a, b) && !before(b, a)
}
