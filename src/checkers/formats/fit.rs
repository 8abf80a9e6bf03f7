//! Adapts a history so that a format can express it, and reports the changes.
//!
//! No change here affects whether the history is linearizable, although it may change the sessions. A refused
//! operation constrains nothing, and neither does a read without a response. An update that returned with an
//! unknown outcome is equivalent to one that never returned. And it doesn't matter which session called an
//! operation.

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, OpId};
use netsplit_sim::time::Time;

use super::{Format, log};
use crate::history::observation::{Call, Observation, Observations, Outcome, Session};
use crate::texts::files as texts;

/// A history that has been adapted to a format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fitted {
    pub observations: Observations,
    /// One sentence for each kind of omission or change.
    pub notes: Vec<String>,
}

/// Omits or rewrites what the format can't express, as far as that doesn't affect linearizability. If `key`
/// is given, the operations on other keys are omitted too.
pub fn fit(format: Format, observations: &Observations, key: Option<Key>) -> Fitted {
    let mut fitted = Fitted { observations: observations.clone(), notes: Vec::new() };
    if let Some(key) = key {
        fitted.keep(texts::OTHER_KEY, |operation| operation.key == key);
    }
    let is_cas = |operation: &Observation| matches!(operation.call, Call::Cas { .. });
    let is_refused = |operation: &Observation| operation.outcome == Outcome::Refused;
    let is_read = |operation: &Observation| operation.call == Call::Read;
    let refused = texts::WITHOUT_EFFECT;
    match format {
        Format::JepsenEdn | Format::JepsenJson | Format::Table | Format::Textbook => {}
        Format::JsonLines => fitted.keep(refused, |one| !(is_refused(one) && is_cas(one))),
        Format::PorcupineEtcd => fitted.keep(refused, |one| !is_refused(one) || is_read(one)),
        Format::PorcupineKv => {
            fitted.keep(refused, |one| !is_refused(one));
            let is_open = |one: &Observation| matches!(one.outcome, Outcome::Unknown | Outcome::Pending);
            fitted.keep(texts::UNANSWERED_READ, |one| !(is_read(one) && is_open(one)));
            fitted.never_return();
        }
    }
    if matches!(format, Format::PorcupineEtcd | Format::PorcupineKv) {
        fitted.split_sessions();
    }
    fitted
}

/// `1 operation was`, `3 operations were`
fn were(count: usize) -> String {
    if count == 1 { texts::ONE_WAS.to_owned() } else { texts::were(count) }
}

impl Fitted {
    fn keep(&mut self, why: &str, is_kept: impl Fn(&Observation) -> bool) {
        let operations = &mut self.observations.operations;
        let before = operations.len();
        operations.retain(is_kept);
        for (index, operation) in operations.iter_mut().enumerate() {
            operation.id = OpId(index as u32);
        }
        if operations.len() < before {
            self.notes.push(texts::left_out(were(before - operations.len()), why));
        }
    }

    fn never_return(&mut self) {
        let mut count = 0;
        for operation in &mut self.observations.operations {
            if operation.outcome == Outcome::Unknown {
                (operation.outcome, operation.returned) = (Outcome::Pending, None);
                operation.returned_at = Time::ZERO;
                count += 1;
            }
        }
        if count > 0 {
            self.notes.push(texts::as_never_returned(were(count)));
        }
    }

    /// Moves an operation to a new session if its own has an operation that is still open or has an unknown
    /// outcome.
    fn split_sessions(&mut self) {
        let observations = &mut self.observations;
        let used = observations.operations.iter().map(|operation| operation.session.0 + 1).max();
        let mut free = used.unwrap_or(0).max(observations.sessions.len() as u32);
        let first_free = free;
        let mut next_name = free_name(&observations.sessions);
        let mut lanes: BTreeMap<Session, Vec<Observation>> = BTreeMap::new();
        for operation in &mut observations.operations {
            let lanes = lanes.entry(operation.session).or_default();
            if let Some(last) = lanes.iter_mut().find(|last| !log::needs_new_process(last, operation)) {
                operation.session = last.session;
                *last = *operation;
                continue;
            }
            if !lanes.is_empty() {
                operation.session = Session(free);
                free += 1;
                if !observations.sessions.is_empty() {
                    observations.sessions.push(format!("p{next_name}"));
                    next_name += 1;
                }
            }
            lanes.push(*operation);
        }
        if free > first_free {
            self.notes.push(texts::more_processes(free - first_free));
        }
    }
}

/// A number greater than all those in session names such as `p3`.
fn free_name(sessions: &[String]) -> i64 {
    let numbers = sessions.iter().filter_map(|name| name.strip_prefix('p')?.parse::<i64>().ok());
    numbers.max().map_or(0, |most| most.saturating_add(1).max(0))
}
