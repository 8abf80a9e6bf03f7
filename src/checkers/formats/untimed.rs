//! Histories without times: only the order within each session is known.
//!
//! The checkers need numbered events, so the sessions are interleaved here. Each read goes after a write of its value wherever
//! the sessions allow it, because the session guarantees ignore a read of a value that hasn't been written yet. The
//! interleaving says nothing about real time, and [`crate::recording`] doesn't check the models that depend on it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use netsplit_sim::ids::{Key, Value};

use crate::history::observation::{Observation, Outcome, Session};

/// Numbers the events. The operations of each session are in order, and `invoked` says which session should go first where
/// there is a choice.
pub(super) fn interleave(operations: &mut [Observation]) {
    let written = |operation: &Observation| {
        let value = operation.call.writes().filter(|_| operation.may_update());
        Some((operation.key, value??))
    };
    let mut unwritten: BTreeSet<(Key, Value)> = operations.iter().filter_map(written).collect();
    let mut sessions: BTreeMap<Session, VecDeque<usize>> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate() {
        sessions.entry(operation.session).or_default().push_back(index);
    }
    let firsts = sessions.values_mut().filter_map(VecDeque::pop_front);
    let mut ready: BTreeSet<(u64, usize)> = firsts.map(|index| (operations[index].invoked, index)).collect();
    let mut waiting: BTreeMap<(Key, Value), Vec<(u64, usize)>> = BTreeMap::new();
    let mut event = 0;
    loop {
        let index = if let Some(next @ (_, index)) = ready.pop_first() {
            let seen = operations[index].found().flatten().map(|value| (operations[index].key, value));
            if let Some(seen) = seen.filter(|seen| unwritten.contains(seen)) {
                waiting.entry(seen).or_default().push(next);
                continue;
            }
            index
        } else if let Some((seen, readers)) = waiting.pop_first() {
            // The sessions wait for each other in a cycle, so some read has to come before its write.
            unwritten.remove(&seen);
            ready.extend(readers);
            continue;
        } else {
            return;
        };
        let operation = &mut operations[index];
        operation.invoked = event;
        operation.returned = (operation.outcome != Outcome::Pending).then_some(event + 1);
        event += 2;
        if let Some(value) = written(operation) {
            unwritten.remove(&value);
            ready.extend(waiting.remove(&value).unwrap_or_default());
        }
        let next = sessions.get_mut(&operation.session).and_then(VecDeque::pop_front);
        ready.extend(next.map(|index| (operations[index].invoked, index)));
    }
}
