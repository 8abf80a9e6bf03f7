//! The effect of a delivered write on a node's copy, which the setting `apply` selects.
//!
//! `max` and `set` commute, so nodes that have delivered the same writes agree in any order. `overwrite` and `append` don't.

use netsplit_sim::frame::KeyView;

use super::{Apply, Broadcast, Update};
use crate::parts::store::Cell;
use crate::prelude::*;

/// An appended text keeps its last nine digits.
const TEXT_LIMIT: u64 = 1_000_000_000;

#[watched]
impl Broadcast {
    /// Applies a delivered message to this node's copy, and responds if the client asked this node.
    pub(super) fn apply(&mut self, update: &Update, context: &mut Context<'_, Self>) {
        let Update { request, version, .. } = *update;
        let (op, key) = (request.op, request.call.key());
        // A client that retries at another node causes a second broadcast of the same write.
        if !self.disk.data.past().contains(op) {
            self.disk.data.carry_out(op, request.call, version);
            if let Some(value) = request.call.writes() {
                self.merge(key, Cell { value, version, op });
            }
            context.visible(key, op);
        }
        if update.origin == self.me {
            self.acknowledge(request, context);
        }
    }

    fn merge(&mut self, key: Key, mut new: Cell) {
        let slot =
            (self.settings.apply, key, if self.settings.apply == Apply::Set { new.value } else { Value(0) });
        let old = self.disk.merged.get(&slot);
        match self.settings.apply {
            Apply::Overwrite | Apply::Transfer => return,
            Apply::Append => {
                let digits = new.value.0 % TEXT_LIMIT;
                let shift = 10u64.pow(digits.max(1).ilog10() + 1);
                new.value = Value((old.map_or(0, |old| old.value.0) * shift + digits) % TEXT_LIMIT);
            }
            // The operation breaks a tie, so that equal values also commute.
            _ if old.is_some_and(|old| (old.value, old.op) > (new.value, new.op)) => return,
            Apply::Max | Apply::Set => {}
        }
        self.disk.merged.insert(slot, new);
    }

    /// The content of a key under `append`, `max` or `set`.
    pub(super) fn cells(&self, key: Key) -> impl Iterator<Item = &Cell> {
        let slots = (self.settings.apply, key, Value(0))..=(self.settings.apply, key, Value(u64::MAX));
        self.disk.merged.as_map().range(slots).map(|(_, cell)| cell)
    }

    pub(super) fn read(&self, key: Key) -> Answer {
        let mut found = self.cells(key).map(|cell| (cell.value, cell.version));
        match self.settings.apply {
            Apply::Overwrite => self.disk.data.read(key),
            Apply::Append | Apply::Max => Answer::Read(found.next()),
            Apply::Set => Answer::Values(found.collect()),
            Apply::Transfer => {
                let version = Version { counter: self.disk.journal.time.lamport, node: self.me };
                Answer::Read(Some((Value(self.shop().balance), version)))
            }
        }
    }

    pub(super) fn view_keys(&self, view: &mut ReplicaView) {
        if self.settings.apply == Apply::Overwrite {
            return self.disk.data.view(view);
        }
        for (&(apply, key, _), &Cell { value, version, op }) in self.disk.merged.as_map().iter() {
            if apply == self.settings.apply {
                view.keys.push(KeyView { key, value, version, op });
            }
        }
    }
}
