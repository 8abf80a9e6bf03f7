//! The selected write. Its value is highlighted in the data, and so is every message on the map that carries it.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::OpId;

use super::texts;
use crate::state::page::Page;
use crate::state::page::outbox::Outbox;
use crate::state::page::panels::Panel;
use crate::state::run::Run;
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

/// The values that any node stores beside this one, while the State panel shows them. They are siblings, left by concurrent
/// writes. Elements of a set are not siblings.
fn siblings(run: &Run, page: &Page, op: OpId) -> Vec<OpId> {
    let is_write = |op: OpId| {
        let call = run.operation(op).map(|operation| operation.call);
        matches!(call, Some(Call::Write { .. } | Call::Cas { .. }))
    };
    if !page.is_open(Panel::NODE_STATE) || !is_write(op) {
        return Vec::new();
    }
    let nodes = run.frame.nodes.iter().filter(|node| !run.hides(node.id.into()));
    let keys = nodes.flat_map(|node| node.replica.keys.chunk_by(|one, next| one.key == next.key));
    let beside = keys.filter(|values| values.iter().any(|held| held.op == op)).flatten().map(|held| held.op);
    let mut siblings: Vec<OpId> = beside.filter(|other| *other != op && is_write(*other)).collect();
    siblings.put_in_order();
    siblings.dedup();
    siblings
}

fn written_by(run: &Run, operation: &Operation) -> String {
    let client = run.names.client(operation.client);
    let ended = match operation.returned {
        Some(at) if operation.outcome.is_success() => texts::acknowledged_at(units::playhead(at)),
        Some(at) => texts::failed_at(units::playhead(at)),
        None => texts::STILL_WAITING.to_owned(),
    };
    texts::asked(
        client,
        operation.node.map_or("", |node| run.shown_names.node(node)),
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
