//! The timeline of the operations: a lane for each client, the violated guarantees, and each operation's linearization point. A
//! single replica that ran the operations in the order of these points would have given the same responses (Herlihy and Wing,
//! 1990).

pub mod bars;
pub mod card;

use netsplit_checkers::linearizability;
use netsplit_checkers::{Verdict, Witness};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{History, Operation};
use netsplit_sim::ids::OpId;

use crate::state::page::outbox::Outbox;
use crate::state::run::Run;
use crate::state::run::selection::Selected;

/// For a longer history, linearization points are not computed.
const MAX_OPERATIONS: usize = 20_000;

#[derive(Clone, Debug, Default)]
pub struct Operations {
    /// By client: rows of operations that don't overlap, in order of time.
    lanes: Vec<Vec<Vec<OpId>>>,
    seen: usize,
    /// The title and the witness of each violated guarantee.
    broken: Vec<(&'static str, Witness)>,
    linearizable: Option<bool>,
    /// The event at which each operation may have taken effect. Empty if the history is not linearizable, or too long.
    points: Vec<(OpId, u64)>,
    /// The length of the trace when `points` was computed.
    points_of: Option<usize>,
}

/// Whether an operation has a bar of its own. The first part of a query represents the whole query.
fn is_bar(operation: &Operation, history: &History) -> bool {
    let query = operation.query.and_then(|query| history.queries.get(query.0 as usize));
    query.is_none_or(|query| query.first == operation.id)
}

impl Operations {
    pub fn linearizable(&self) -> Option<bool> {
        self.linearizable
    }

    pub fn points(&self) -> &[(OpId, u64)] {
        &self.points
    }

    pub fn broken(&self) -> &[(&'static str, Witness)] {
        &self.broken
    }

    pub(crate) fn invalidate(&mut self) {
        *self = Self::default();
    }

    /// Starts over if the history has become shorter.
    pub(crate) fn truncate(&mut self, history: &History) {
        if history.operations.len() < self.seen {
            self.invalidate();
        }
    }

    /// Selects the next operation to the right or below, or to the left or above. Without a selection, the latest.
    pub fn move_selection(&mut self, run: &mut Run, on: isize, down: isize, out: &mut Outbox) {
        self.follow(run);
        let history = run.session.cluster().history();
        let next = match run.selected_operation() {
            None => history.operations.last().map(|operation| operation.id),
            Some(from) => self.beside(from, on, down, history),
        };
        if let Some(op) = next {
            select(run, op, out);
        }
    }

    /// Lays out new operations, and looks up the checkers' results.
    pub(super) fn follow(&mut self, run: &mut Run) {
        let (session, clients) = (&mut run.session, run.names.clients.len());
        self.stack(session.cluster().history(), clients);
        self.broken.clear();
        self.linearizable = None;
        for (name, verdict) in session.check_results() {
            if *name == linearizability::CHECKER.name && !matches!(verdict, Verdict::Unknown(_)) {
                self.linearizable = Some(*verdict == Verdict::Holds);
            }
            if let Verdict::Broken(witness) = verdict {
                self.broken.push((netsplit_checkers::title(name).unwrap_or_default(), witness.clone()));
            }
        }
        let cluster = session.cluster();
        let has_points =
            self.linearizable == Some(true) && cluster.history().operations.len() <= MAX_OPERATIONS;
        let length = has_points.then_some(cluster.trace().len());
        if length != self.points_of {
            self.points_of = length;
            let points = if has_points { session.linearization_points() } else { Vec::new() };
            self.points = points.iter().map(|point| (point.operation, point.event)).collect();
            self.points.put_in_order();
        }
    }

    /// Puts each new operation into the first row that is free when it is called.
    fn stack(&mut self, history: &History, clients: usize) {
        self.lanes.resize(clients, Vec::new());
        for operation in history.operations[self.seen..].iter().filter(|one| is_bar(one, history)) {
            let Some(rows) = self.lanes.get_mut(operation.client.index()) else { continue };
            let is_free = |row: &&mut Vec<OpId>| {
                let last = row.last().map(|op| &history.operations[op.index()]);
                last.is_none_or(|last| {
                    last.returned.is_some() && last.returned_event < operation.invoked_event
                })
            };
            match rows.iter_mut().find(is_free) {
                Some(row) => row.push(operation.id),
                None => rows.push(vec![operation.id]),
            }
        }
        self.seen = history.operations.len();
    }

    pub fn is_witness(&self, op: OpId) -> bool {
        self.broken.iter().any(|(_, witness)| witness.operations.contains(&op))
    }

    /// The next or previous operation in the same lane, or the nearest one in the lane below or above.
    pub(crate) fn beside(&self, from: &Operation, on: isize, down: isize, history: &History) -> Option<OpId> {
        if down != 0 {
            let lanes = (1..)
                .map_while(|times| self.lanes.get(from.client.index().checked_add_signed(down * times)?));
            let distance = |op: &&OpId| history.operations[op.index()].invoked.0.abs_diff(from.invoked.0);
            return lanes.into_iter().find_map(|rows| rows.iter().flatten().min_by_key(distance)).copied();
        }
        let (before, after) = history.operations.split_at(from.id.index());
        let is_next = |other: &&Operation| other.client == from.client && is_bar(other, history);
        let next = if on < 0 { before.iter().rfind(is_next) } else { after.iter().skip(1).find(is_next) };
        next.map(|operation| operation.id)
    }
}

/// Selects an operation, and announces its explanation.
pub fn select(run: &mut Run, op: OpId, out: &mut Outbox) {
    run.selected = Some(Selected::Operation(op));
    if let Some(operation) = run.selected_operation() {
        out.announce(card::explained(run, operation).0.join(" "));
    }
}

#[cfg(test)]
mod tests;
