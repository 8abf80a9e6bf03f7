//! Quick checks that refute a read of a counter or a set without searching for an order.
//!
//! The elements of a set are independent, so one element alone can refute a history. These checks use only
//! session order, not real time. They find
//!
//! - an element that is present although no operation inserted it;
//! - an element that is absent although no operation removed it, and the session had inserted or seen it
//!   before;
//! - a counter that is outside the range of all additions, or that is less than the session's own additions
//!   although no client subtracts.

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, OpId, Value};

use crate::history::events;
use crate::history::observation::{Call, Observation, Observations, Outcome, Session};
use crate::history::writes::{KeyKind, KeyWrites, Writes};

#[derive(Default)]
struct SessionState {
    /// The elements that must be present from now on, each with the event and the operation that proved it.
    elements: BTreeMap<Value, (u64, OpId)>,
    /// The session's own additions, each with its return event, the sum so far, and its id.
    sums: Vec<(u64, i128, OpId)>,
}

/// The operations of the first violation that these checks find, if there is one.
pub(super) fn refuted(observations: &Observations) -> Option<Vec<OpId>> {
    if !observations.operations.iter().any(|operation| operation.call.builds()) {
        return None;
    }
    let (events, writes) = (events::all(observations), Writes::follow(observations, |_, _| {}));
    let mut sessions: BTreeMap<(Session, Key), SessionState> = BTreeMap::new();
    events.iter().filter(|event| event.returns).find_map(|event| {
        let operation = &observations.operations[event.operation.index()];
        let written = writes.key(operation.key)?;
        let known = sessions.entry((operation.session, operation.key)).or_default();
        match written.kind() {
            KeyKind::Set => known.set(observations, written, operation, event.number),
            KeyKind::Number => known.number(observations, written, operation, event.number),
            KeyKind::Register | KeyKind::Text | KeyKind::Mixed => None,
        }
    })
}

impl SessionState {
    fn set(
        &mut self,
        observations: &Observations,
        written: &KeyWrites,
        operation: &Observation,
        event: u64,
    ) -> Option<Vec<OpId>> {
        let is_kept = |value| written.element(value).is_none_or(|element| element.removals.is_empty());
        let found = match (operation.call, operation.outcome) {
            (Call::Insert(value), Outcome::Done) if is_kept(value) => {
                self.elements.entry(value).or_insert((event, operation.id));
                return None;
            }
            (_, Outcome::Read(None)) => &[][..],
            (_, Outcome::Values(id)) => observations.values_of(id),
            _ => return None,
        };
        let nobody_inserted =
            |value: &&Value| written.element(**value).is_none_or(|element| element.insertions.is_empty());
        if found.iter().any(|value| nobody_inserted(&value)) {
            return Some(vec![operation.id]);
        }
        let mut expected = self.elements.iter().filter(|(_, (since, _))| *since < operation.invoked);
        if let Some((_, &(_, shown_by))) = expected.find(|(value, _)| found.binary_search(value).is_err()) {
            return Some(vec![shown_by, operation.id]);
        }
        for &value in found.iter().filter(|&&value| is_kept(value)) {
            self.elements.entry(value).or_insert((event, operation.id));
        }
        None
    }

    fn number(
        &mut self,
        observations: &Observations,
        written: &KeyWrites,
        operation: &Observation,
        event: u64,
    ) -> Option<Vec<OpId>> {
        let sums = &written.sums;
        // Counters wrap at 64 bits, so sums that might have wrapped aren't checked.
        if sums.up - sums.down > i128::from(i64::MAX) / 2 {
            return None;
        }
        let number = match (operation.call, operation.outcome) {
            (Call::Add(amount), Outcome::Done) => {
                let sum = self.sums.last().map_or(0, |(_, sum, _)| *sum) + i128::from(amount);
                self.sums.push((event, sum, operation.id));
                return None;
            }
            (_, Outcome::Read(None)) => 0,
            (_, Outcome::Read(Some(value))) => i128::from(observations.number(value)?),
            _ => return None,
        };
        let own = &self.sums[..self.sums.partition_point(|(since, ..)| *since < operation.invoked)];
        let sum = own.last().map_or(0, |(_, sum, _)| *sum);
        let is_short = sums.down == 0 && number < sum || sums.up == 0 && number > sum;
        let additions: Vec<OpId> = if is_short {
            own.iter().map(|(_, _, addition)| *addition).collect()
        } else if number > sums.up || number < sums.down {
            sums.sure.iter().chain(sums.open.keys()).copied().collect()
        } else {
            return None;
        };
        Some(additions.into_iter().chain([operation.id]).collect())
    }
}
