//! Detects lost writes. See [`crate::observe::lost_writes`] for the definition.

use super::Cluster;
use super::messages::{Payload, Stage};
use crate::history::Outcome;
use crate::ids::{EventId, NodeId, OpId};
use crate::observe::basis::Basis;
use crate::observe::lost_writes::{Loss, LossKind, Missing, Overwrite, Written};
use crate::trace::EventKind;

impl Cluster {
    /// The acknowledged writes that a node doesn't store.
    pub fn lacks(&self, node: NodeId) -> Vec<OpId> {
        let all: Vec<OpId> = self.history.operations.iter().map(|operation| operation.id).collect();
        self.lacks_among(node, &all)
    }

    /// The same for some operations. A node that is down is judged by its disk.
    pub fn lacks_among(&self, node: NodeId, operations: &[OpId]) -> Vec<OpId> {
        let mut writes: Vec<Written> =
            operations.iter().filter_map(|op| self.acknowledged_write(*op)).collect();
        if !writes.is_empty() {
            self.state.replicas.remove_stored(node, &mut writes);
        }
        writes.iter().map(|written| written.op).collect()
    }

    /// The acknowledged writes that are on no disk, but that a message in flight or a node's memory may still bring back.
    pub fn missing_writes(&self) -> Vec<OpId> {
        let mut writes = self.state.missing.iter().map(|missing| missing.written.clone()).collect();
        self.remove_stored(&mut writes);
        writes.iter().map(|written| written.op).collect()
    }

    /// How often a node has lost or discarded data. While this stays the same, every node keeps the writes that it has.
    pub fn discards(&self) -> u64 {
        self.state.discards
    }

    /// Whether a node is running and has an acknowledged write on its disk. It may not have applied the write yet.
    pub fn stores(&self, node: NodeId, op: OpId) -> bool {
        self.acknowledged_write(op).is_some_and(|written| self.state.replicas.keeps(node, &written))
    }

    /// Records what a handler did to earlier writes.
    pub(super) fn record_discarded_writes(&mut self, node: NodeId, event: EventId) {
        if !self.effects.fates.undeleted.is_empty() {
            let undeleted = std::mem::take(&mut self.effects.fates.undeleted);
            self.look_for_losses_among(&undeleted, node, event, LossKind::Expired);
        }
        let fates = &mut self.effects.fates;
        if fates.overwrites.is_empty() && fates.given_up.is_empty() && !fates.gave_up_a_copy {
            return;
        }
        for (op, by, stood) in fates.overwrites.drain(..) {
            let heard = !stood && !self.ledger.is_confirmed(by);
            self.ledger.overwrites.push(Overwrite { op, by, node, event, heard });
        }
        let given_up = std::mem::take(&mut fates.given_up);
        if std::mem::take(&mut fates.gave_up_a_copy) {
            self.look_for_losses(node, event, LossKind::Replaced);
        } else if !given_up.is_empty() {
            self.look_for_losses_among(&given_up, node, event, LossKind::Replaced);
        }
    }

    /// Checks whether the data that a node just lost included the last copy of any write.
    pub(super) fn look_for_losses(&mut self, node: NodeId, event: EventId, how: LossKind) {
        let all: Vec<OpId> = self.history.operations.iter().map(|operation| operation.id).collect();
        self.look_for_losses_among(&all, node, event, how);
    }

    fn look_for_losses_among(&mut self, operations: &[OpId], node: NodeId, event: EventId, how: LossKind) {
        self.state.discards += 1;
        let mut writes = Vec::new();
        for &op in operations {
            let loss = Loss { op, node, event, how, certain: self.state.now };
            match self.acknowledged_write(op) {
                Some(written) => writes.push(written),
                // The acknowledgement may still reach the client.
                None if self.is_pending(op) && self.ledger.is_confirmed(op) => {
                    self.state.gone_early.push(loss);
                }
                None => {}
            }
        }
        self.remove_stored(&mut writes);
        for written in writes {
            let loss = Loss { op: written.op, node, event, how, certain: self.state.now };
            self.mark_missing(written, loss);
        }
    }

    /// Checks that some disk stores a write whose acknowledgement has just reached its client.
    pub(super) fn check_acknowledged_write(&mut self, op: OpId, told: EventId) {
        let Some(written) = self.acknowledged_write(op) else { return };
        let node = match self.trace.get(told.index()).map(|event| event.kind) {
            Some(EventKind::Delivered { from, .. }) => from.node(),
            _ => None,
        };
        // Every acknowledged write has a node, because a client's cache only serves reads.
        let Some(node) = node.or(self.history.operations[op.index()].node) else { return };
        let early = self.state.gone_early.iter().rfind(|loss| loss.op == op).copied();
        self.state.gone_early.retain(|loss| loss.op != op);
        // The node that responded almost always has the write.
        if self.state.replicas.keeps(node, &written) {
            return;
        }
        let mut writes = vec![written];
        self.remove_stored(&mut writes);
        if let Some(written) = writes.pop() {
            let never = Loss { op, node, event: told, how: LossKind::NeverKept, certain: self.state.now };
            self.mark_missing(written, early.unwrap_or(never));
        }
    }

    fn is_pending(&self, op: OpId) -> bool {
        self.history.operations.get(op.index()).is_some_and(|operation| operation.returned.is_none())
    }

    /// The acknowledged write of an operation, if there is one.
    fn acknowledged_write(&self, op: OpId) -> Option<Written> {
        let operation = self.history.operations.get(op.index())?;
        let acknowledged = matches!(operation.outcome, Outcome::Written | Outcome::Swapped);
        let version = operation.version.filter(|_| acknowledged)?;
        Some(Written { op, key: operation.call.key(), version, names: self.ledger.names_of(op) })
    }

    /// Removes the writes that some disk stores from the list.
    fn remove_stored(&self, writes: &mut Vec<Written>) {
        // Check the running nodes first, because reading the disk of a crashed node takes longer.
        for runs in [true, false] {
            for (node, of) in (0..).map(NodeId).zip(&self.state.nodes) {
                if writes.is_empty() {
                    return;
                }
                if of.runs == runs && !self.state.is_absent(node) {
                    self.state.replicas.remove_stored(node, writes);
                }
            }
        }
    }

    fn mark_missing(&mut self, written: Written, loss: Loss) {
        let is_known = self.state.missing.iter().any(|missing| missing.loss.op == loss.op)
            || self.ledger.losses.iter().any(|known| known.op == loss.op);
        if !is_known {
            let messages = self.state.messages;
            self.state.missing.push(Missing { written, loss, messages, remembered: false });
        }
    }

    /// Declares a missing write lost once no message that could carry it is in flight, and no node has it in
    /// memory.
    #[cold]
    pub(super) fn settle_missing(&mut self) {
        if self.state.missing.is_empty() {
            return;
        }
        let carries =
            |payload: &Option<Payload>| !matches!(payload, Some(Payload::Answer(..) | Payload::Told(..)));
        let in_flight = self.state.flights.iter().filter(|flight| flight.stage != Stage::Free);
        let in_flight = in_flight.filter(|flight| carries(&flight.payload)).map(|flight| flight.message.0);
        let oldest = in_flight.min().unwrap_or(u32::MAX);
        let mut over = Vec::new();
        for mut missing in std::mem::take(&mut self.state.missing) {
            let remembered = self.state.replicas.has_in_memory(&missing.written);
            if std::mem::replace(&mut missing.remembered, remembered) {
                // A node that had it in memory may just have sent it.
                missing.messages = self.state.messages;
            }
            if remembered || oldest < missing.messages {
                self.state.missing.push(missing);
            } else {
                over.push(missing);
            }
        }
        let mut writes = over.iter().filter_map(|missing| self.acknowledged_write(missing.loss.op)).collect();
        self.remove_stored(&mut writes);
        let is_gone = |missing: &&Missing| writes.iter().any(|written| written.op == missing.loss.op);
        let (certain, latest) = (self.state.now, EventId(self.trace.len() as u32 - 1));
        let survivors = over.iter().filter(|missing| !is_gone(missing)).map(|missing| missing.loss);
        let rescued = survivors.filter(|loss| matches!(loss.how, LossKind::Wiped | LossKind::Unsynced));
        self.bases.extend(rescued.map(|loss| (latest, Basis::Rescued { write: loss.op, crash: loss.event })));
        self.ledger
            .losses
            .extend(over.iter().filter(is_gone).map(|missing| Loss { certain, ..missing.loss }));
    }
}
