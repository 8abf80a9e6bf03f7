//! The replicated state machine (Schneider, *Implementing Fault-Tolerant Services Using the State Machine
//! Approach*, 1990): a store of registers that applies operations one by one. Replicas that apply the same
//! operations in the same order have the same state, and give the same responses.
//!
//! It remembers its latest responses, so that a retried request gets the original response and isn't applied
//! again (Ongaro's thesis, section 6.3).

use netsplit_sim::durable::Durable;
use netsplit_sim::durable_parts;
use netsplit_sim::frame::ReplicaView;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, OpId, Value, Version};
use netsplit_sim::protocol::Answer;
use netsplit_watch_macro::watched;

use super::Refusal;
use crate::parts::answers::Answers;
use crate::parts::applied_writes::AppliedWrites;
use crate::parts::store::{Cell, Store};

#[derive(Clone, Debug, Default, Hash)]
pub struct StateMachine {
    store: Store,
    answers: Answers,
    past: AppliedWrites,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Effect {
    Nothing(Answer),
    Sets(Value, Answer),
}

#[watched]
impl StateMachine {
    pub fn read(&self, key: Key) -> Answer {
        Answer::Read(self.store.get(key).map(|cell| (cell.value, cell.version)))
    }

    pub fn get(&self, key: Key) -> Option<Cell> {
        self.store.get(key)
    }

    /// The response to an operation that was already applied, or `None` if it is new.
    pub fn answer(&self, op: OpId) -> Option<Answer> {
        self.answers.of(op)
    }

    pub fn answers(&self) -> &Answers {
        &self.answers
    }

    /// Every write that was applied.
    pub fn past(&self) -> &AppliedWrites {
        &self.past
    }

    /// Builds a fully synced state machine from its parts.
    pub fn of(cells: impl IntoIterator<Item = (Key, Cell)>, answers: Answers, past: AppliedWrites) -> Self {
        let mut store = Store::default();
        cells.into_iter().for_each(|(key, cell)| store.put(key, cell));
        let mut machine = Self { store, answers, past };
        machine.synced();
        machine
    }

    /// Applies an operation, unless it was applied before. Returns the response, and whether this call wrote
    /// to the key.
    pub fn apply(&mut self, op: OpId, call: Call, version: Version) -> (Answer, bool) {
        match self.answer(op) {
            Some(answer) => (answer, false),
            None => self.carry_out(op, call, version),
        }
    }

    /// Like [`Self::apply`], but without the check for duplicates, which rejects very old operations. The
    /// caller must know that the operation is new.
    pub fn carry_out(&mut self, op: OpId, call: Call, version: Version) -> (Answer, bool) {
        let (answer, changed) = match self.effect(call, version) {
            Effect::Nothing(answer) => (answer, false),
            Effect::Sets(value, answer) => {
                self.store.put(call.key(), Cell { value, version, op });
                self.past.insert(op);
                (answer, true)
            }
        };
        // A read has no effect, so it is safe to repeat, and its response isn't remembered.
        if !matches!(call, Call::Read { .. }) {
            self.answers.remember(op, answer.clone());
        }
        (answer, changed)
    }

    fn effect(&self, call: Call, version: Version) -> Effect {
        let held = self.store.get(call.key()).and_then(|cell| cell.value.live());
        match call {
            Call::Read { key } => Effect::Nothing(self.read(key)),
            Call::Write { value, .. } => Effect::Sets(value, Answer::Written(version)),
            Call::Cas { from, to, .. } if held == from => Effect::Sets(to, Answer::Swapped(version)),
            Call::Cas { .. } => Effect::Nothing(Answer::NotSwapped),
            Call::Add { amount, .. } => {
                let sum = held.map_or(0, |value| value.0).wrapping_add_signed(amount);
                Effect::Sets(Value(sum), Answer::Written(version))
            }
            Call::Insert { .. } | Call::Remove { .. } => Effect::Nothing(NO_SETS),
        }
    }

    /// Replaces every value, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        for (key, cell) in self.store.iter().collect::<Vec<_>>() {
            self.store.put(key, Cell { value, ..cell });
        }
    }

    pub fn view(&self, view: &mut ReplicaView) {
        self.store.view(view);
    }

    pub fn footprint(&self) -> usize {
        self.store.footprint() + self.answers.len() * 96
    }

    /// The approximate size on the wire: 24 bytes for each key.
    pub fn wire_bytes(&self) -> u32 {
        self.store.iter().count() as u32 * 24
    }
}

/// The response of a store without sets to an insertion or a removal.
pub const NO_SETS: Answer = Answer::Refused(Refusal::NoSets.reason());

durable_parts!(StateMachine: store, answers, past);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parts::answers::REMEMBERED;
    use netsplit_sim::ids::NodeId;

    const K: Key = Key(0);

    fn version(counter: u64) -> Version {
        Version { counter, node: NodeId(0) }
    }

    #[test]
    fn a_repeated_request_is_answered_and_not_applied() {
        let mut machine = StateMachine::default();
        let add = Call::Add { key: K, amount: 5 };
        assert_eq!(machine.apply(OpId(1), add, version(1)), (Answer::Written(version(1)), true));
        assert_eq!(machine.apply(OpId(1), add, version(2)), (Answer::Written(version(1)), false));
        assert_eq!(machine.read(K), Answer::Read(Some((Value(5), version(1)))));
        let take = Call::Add { key: K, amount: -2 };
        assert_eq!(machine.apply(OpId(2), take, version(3)), (Answer::Written(version(3)), true));
        assert_eq!(machine.read(K), Answer::Read(Some((Value(3), version(3)))));
    }

    #[test]
    fn an_operation_whose_response_was_evicted_is_not_applied_again() {
        let mut machine = StateMachine::default();
        let add = Call::Add { key: K, amount: 1 };
        let many = REMEMBERED as u32 + 10;
        for op in 0..many {
            machine.apply(OpId(op), add, version(u64::from(op) + 1));
        }
        let (answer, changed) = machine.apply(OpId(3), add, version(9_999));
        assert!(matches!(answer, Answer::Unknown(_)) && !changed);
        assert_eq!(machine.get(K).map(|cell| cell.value), Some(Value(u64::from(many))));
    }

    #[test]
    fn compare_and_set_succeeds_only_on_the_expected_value() {
        let mut machine = StateMachine::default();
        let cas = |from, to| Call::Cas { key: K, from, to: Value(to) };
        assert_eq!(machine.apply(OpId(1), cas(Some(Value(9)), 1), version(1)).0, Answer::NotSwapped);
        assert_eq!(machine.apply(OpId(2), cas(None, 1), version(2)).0, Answer::Swapped(version(2)));
        let insert = Call::Insert { key: K, value: Value(3) };
        assert_eq!(machine.apply(OpId(3), insert, version(3)), (NO_SETS, false));
    }
}
