//! States a violation in plain words, followed by its technical name.
//!
//! The words describe only what the clients saw. The mistake behind it could be anywhere, so they don't guess at it.

use netsplit_checkers::Checker;
use netsplit_checkers::models::sequential;
use netsplit_scenario::Scenario;
use netsplit_scenario::describe::Names;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, History, Operation, Outcome};
use netsplit_sim::ids::{OpId, Value};
use netsplit_sim::protocol::Promise;

use crate::texts;

pub(crate) fn of(
    checker: &Checker,
    operations: &[OpId],
    scenario: &Scenario,
    history: &History,
    names: &Names,
) -> String {
    let operations = operations.iter().filter_map(|op| history.operations.get(op.index())).collect();
    let is_sequential = checker.name == sequential::CHECKER.name;
    let witness = Witness { scenario, history, names, operations, is_sequential };
    let violates = texts::violates(checker.title);
    let (words, name) = match Promise::ALL.into_iter().find(|promise| promise.checker() == checker.name) {
        Some(Promise::Linearizable) => (witness.symptom(), texts::NOT_LINEARIZABLE),
        Some(Promise::ReadYourWrites) => {
            (Some(texts::MISSED_OWN_WRITE.to_owned()), texts::NO_READ_YOUR_WRITES)
        }
        Some(Promise::MonotonicReads) => (Some(texts::WENT_BACK.to_owned()), texts::NO_MONOTONIC_READS),
        Some(Promise::NoLostWrites) => {
            return witness.wrong_total().unwrap_or_else(|| texts::WRONG_TOTAL.to_owned());
        }
        _ if is_sequential => (witness.symptom(), texts::NOT_SEQUENTIAL),
        _ => (None, violates.as_str()),
    };
    texts::headline(words.as_deref().unwrap_or(texts::CONTRADICTION), name)
}

/// The operations that a checker gave as its evidence.
struct Witness<'a> {
    scenario: &'a Scenario,
    history: &'a History,
    names: &'a Names,
    operations: Vec<&'a Operation>,
    /// Whether the guarantee orders only the operations of the same client.
    is_sequential: bool,
}

impl Witness<'_> {
    fn symptom(&self) -> Option<String> {
        if self.operations.iter().any(|one| self.history.counts(one.call.key())) {
            return self.wrong_total();
        }
        self.stale_read().or_else(|| self.wrong_winner()).or_else(|| self.wrong_order())
    }

    fn client(&self, operation: &Operation) -> &str {
        self.names.client(operation.client)
    }

    /// Whether both use the same key, and the guarantee puts them in this order.
    fn precedes(&self, first: &Operation, second: &Operation) -> bool {
        first.outcome.is_success()
            && first.returned_event < second.invoked_event
            && first.call.key() == second.call.key()
            && (!self.is_sequential || first.client == second.client)
    }

    fn ordered_pairs(&self) -> impl Iterator<Item = (&Operation, &Operation)> {
        let all = self.operations.iter().copied();
        let pairs = all.clone().flat_map(move |first| all.clone().map(move |second| (first, second)));
        pairs.filter(|(first, second)| self.precedes(first, second))
    }

    fn on_same_key(&self, operation: &Operation) -> impl Iterator<Item = &Operation> {
        let key = operation.call.key();
        self.history.operations.iter().filter(move |one| one.call.key() == key)
    }

    /// A read returned nothing, or a value that was already there before a write that the read had to see.
    fn stale_read(&self) -> Option<String> {
        self.ordered_pairs().find_map(|(first, read)| {
            let (newer, Outcome::Read(found)) = (seen(first)?, read.outcome) else { return None };
            let write = self.on_same_key(read).find(|one| one.call.writes() == Some(newer))?;
            let is_older = found.is_none()
                || self.on_same_key(read).any(|one| seen(one) == found && self.precedes(one, write));
            is_older.then(|| match (first.id == write.id, found) {
                (true, _) if self.only_node_crashed(write, read) => {
                    texts::missing_after_crash(self.client(write))
                }
                (true, _) if write.client == read.client => texts::MISSED_OWN_WRITE.to_owned(),
                (true, _) => texts::missed_write(self.client(read), self.client(write)),
                (false, None) => texts::DISAPPEARED.to_owned(),
                (false, Some(_)) => texts::CAME_BACK.to_owned(),
            })
        })
    }

    /// With several nodes, a crash between two operations may have nothing to do with them.
    fn only_node_crashed(&self, after: &Operation, before: &Operation) -> bool {
        let mut between = self
            .scenario
            .script
            .iter()
            .filter(|step| after.invoked < step.at && Some(step.at) < before.returned);
        self.names.nodes.len() == 1
            && between.any(|step| {
                matches!(step.action, StepAction::Do(Action::Crash(_) | Action::CrashUnsynced(_)))
            })
    }

    /// Of the compare-and-sets that compete for an empty key, exactly one has to win.
    fn wrong_winner(&self) -> Option<String> {
        let competes = |one: &Operation| matches!(one.call, Call::Cas { from: None, .. });
        let won = |one: &Operation| competes(one) && one.outcome == Outcome::Swapped;
        self.operations.iter().filter(|one| competes(one)).find_map(|cas| {
            let mut others = self.on_same_key(cas).filter(|one| one.id != cas.id);
            if won(cas) {
                return others
                    .any(|one| won(one) && self.operations.contains(&one))
                    .then(|| texts::TWO_WINNERS.to_owned());
            }
            let has_rival = others.any(|one| one.call.writes().is_some() && may_affect(one, cas));
            let is_empty_later = self
                .operations
                .iter()
                .any(|one| self.precedes(cas, one) && (one.outcome == Outcome::Read(None) || won(one)));
            match (cas.outcome, has_rival) {
                (Outcome::NotSwapped, false) => Some(texts::no_winner(self.client(cas))),
                (Outcome::NotSwapped, true) if is_empty_later => Some(texts::TAKEN_THEN_EMPTY.to_owned()),
                _ => None,
            }
        })
    }

    /// One value was seen both before and after another.
    fn wrong_order(&self) -> Option<String> {
        let changes: Vec<_> =
            self.ordered_pairs().filter_map(|(first, second)| seen(first).zip(seen(second))).collect();
        let is_reversed = |&(old, new): &(Value, Value)| old != new && changes.contains(&(new, old));
        changes.iter().any(is_reversed).then(|| texts::BOTH_ORDERS.to_owned())
    }

    /// A counter's read is wrong whichever of the unfinished additions it includes.
    fn wrong_total(&self) -> Option<String> {
        self.operations.iter().filter(|one| self.history.counts(one.call.key())).find_map(|read| {
            let Outcome::Read(found) = read.outcome else { return None };
            let (least, most) = self.on_same_key(read).fold((0, 0), |(least, most), one| match one.call {
                Call::Add { amount, .. } if self.precedes(one, read) => (least + amount, most + amount),
                Call::Add { amount, .. } if may_affect(one, read) => {
                    (least + amount.min(0), most + amount.max(0))
                }
                _ => (least, most),
            });
            match found.map_or(0, |value| value.0 as i64) {
                total if total < least => Some(texts::too_low(self.client(read))),
                total if total > most => Some(texts::too_high(self.client(read))),
                _ => None,
            }
        })
    }
}

/// The value that an operation's client knows its key to have had.
fn seen(operation: &Operation) -> Option<Value> {
    match operation.outcome {
        Outcome::Read(found) => found,
        Outcome::Written | Outcome::Swapped => operation.call.writes(),
        _ => None,
    }
}

fn may_affect(update: &Operation, other: &Operation) -> bool {
    update.invoked_event < other.returned_event
        && !matches!(update.outcome, Outcome::Refused(_) | Outcome::NotSwapped)
}
