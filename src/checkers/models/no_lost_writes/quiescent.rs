//! Finds lost writes in a quiescent cluster. The cluster is healthy and idle, so its replicas' state is
//! final.

use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Observation, Observations};
use crate::history::replicas::{Replica, Replicas};
use crate::history::writes::{Change, KeyWrites, Sums, Writes};
use crate::linearizability::subset_sum::is_subset_sum;
use crate::texts;
use crate::verdict::Witness;

#[derive(Clone, Copy)]
pub(super) struct QuiescentCluster<'a> {
    pub(super) observations: &'a Observations,
    pub(super) writes: &'a Writes,
    pub(super) replicas: &'a Replicas,
}

impl QuiescentCluster<'_> {
    fn wording(&self) -> WitnessText<'_> {
        WitnessText::of(self.observations)
    }

    fn holders(&self, key: Key) -> impl Iterator<Item = &Replica> {
        self.replicas.replicas.iter().filter(move |replica| replica.is_holder(key))
    }

    fn witness(&self, key: Key, operations: Vec<OpId>, sentence: String) -> Witness {
        let nodes = self.holders(key).map(|replica| replica.node).collect();
        Witness { nodes, ..Witness::new(self.observations, None, operations, sentence) }
    }

    fn operation(&self, operation: OpId) -> &Observation {
        &self.observations.operations[operation.index()]
    }

    /// `c1's write of v7 to k1, sent to n1, was acknowledged at 30.0 ms`
    fn acknowledged(&self, operation: &Observation) -> String {
        let wording = self.wording();
        let sent = operation.node.map_or_else(String::new, |node| {
            let replica = self.replicas.replicas.iter().find(|replica| replica.node == node);
            replica.map_or_else(String::new, |replica| texts::sent_to(replica.name()))
        });
        texts::acknowledged_when(wording.operation_on_key(operation), sent, wording.return_of(operation))
    }

    /// Finds that an acknowledged write is lost, because every replica has only definitely older values.
    pub(super) fn lost_write(&self, key: Key, write: OpId) -> Option<Witness> {
        let write = self.operation(write);
        let is_older = |value: Option<Value>| {
            self.writes.origin(key, value).is_some_and(|origin| origin.is_before(write.invoked))
        };
        let holds_older = |replica: &Replica| match replica.values_of(key) {
            [] => is_older(None),
            values => values.iter().all(|value| is_older(value.live())),
        };
        let first = self.holders(key).next().filter(|_| self.holders(key).all(holds_older))?;
        let held = self.wording().held(key, first.values_of(key));
        let sentence = texts::lost_at_rest(self.acknowledged(write), first.name(), held);
        Some(self.witness(key, vec![write.id], sentence))
    }

    /// Finds a counter that differs from the sum of the acknowledged additions on every replica, whichever of
    /// the others took effect. Without a guarantee of convergence, replicas that disagree may each keep some
    /// of the additions, so they are left to the convergence checker.
    pub(super) fn wrong_number(&self, key: Key, sums: &Sums) -> Option<Witness> {
        let parts: Vec<i64> = sums.open.values().copied().collect();
        let wrong_number_of = |replica: &Replica| {
            let number = match replica.values_of(key) {
                [] => 0,
                [value] => self.observations.number(*value)?,
                _ => return None,
            };
            (!is_subset_sum(i128::from(number) - sums.acknowledged, &parts)).then_some(number)
        };
        let first = self.holders(key).next()?;
        let number = wrong_number_of(first)?;
        let key_name = self.wording().key(key);
        let mut others = self.holders(key).filter(|replica| replica.values_of(key) != first.values_of(key));
        if let Some(other) = others.next() {
            let other_number = wrong_number_of(other).filter(|_| self.replicas.should_converge)?;
            if others.any(|replica| wrong_number_of(replica).is_none()) {
                return None;
            }
            let sentence = texts::sum_nowhere(
                key_name,
                sums.acknowledged,
                first.name(),
                number,
                other.name(),
                other_number,
            );
            return Some(self.witness(key, sums.sure.clone(), sentence));
        }
        let over = i128::from(number) - sums.acknowledged;
        let (most, least) = (
            parts.iter().filter(|&&part| part > 0).map(|&part| i128::from(part)).sum::<i128>(),
            parts.iter().filter(|&&part| part < 0).map(|&part| i128::from(part)).sum::<i128>(),
        );
        // If a counter only grows, too low a value means a lost addition, and too high a value means a
        // duplicate. With amounts of both signs, the two cases can't be distinguished.
        let what = match (over > most, over < least, sums.up, sums.down) {
            (true, _, _, 0) => texts::counted_twice(over - most),
            (_, true, _, 0) => texts::is_missing(least - over),
            (true, _, 0, _) => texts::is_missing(most - over),
            (_, true, 0, _) => texts::counted_twice(over - least),
            _ => texts::MISSING_OR_TWICE.into(),
        };
        let sentence = texts::wrong_at_rest(key_name, sums.acknowledged, first.name(), number, what);
        let sentence = if parts.is_empty() { sentence } else { texts::whichever_counted(sentence) };
        Some(self.witness(key, sums.sure.clone(), sentence))
    }

    /// Finds an element that is absent although it can't have been removed, or present although it was
    /// inserted only once and then removed.
    pub(super) fn wrong_element(&self, key: Key, writes: &KeyWrites) -> Option<Witness> {
        let wording = self.wording();
        writes.elements().find_map(|(value, element)| {
            let holds = |replica: &Replica| replica.values_of(key).binary_search(&value).is_ok();
            let first = self.holders(key).next()?;
            let mut insertions = element.insertions.iter();
            let kept =
                insertions.find(|insertion| insertion.is_done() && element.is_kept_from(insertion.invoked));
            if let Some(insertion) = kept.filter(|_| !self.holders(key).any(holds)) {
                let acknowledged = self.acknowledged(self.operation(insertion.operation));
                let sentence = texts::never_removed(texts::gone_at_rest(acknowledged));
                return Some(self.witness(key, vec![insertion.operation], sentence));
            }
            let [insertion] = element.insertions[..] else { return None };
            let removed = |removal: &&Change| removal.is_done() && insertion.is_done_before(removal.invoked);
            let removal = self.operation(element.removals.iter().find(removed)?.operation);
            if !self.holders(key).all(holds) {
                return None;
            }
            let removed = texts::removed(wording.operation(removal), wording.return_of(removal));
            let inserted = texts::inserted(wording.value(key, Some(value)), wording.key(key));
            let sentence = texts::back_at_rest(inserted, removed, first.name());
            Some(self.witness(key, vec![insertion.operation, removal.id], sentence))
        })
    }
}
