//! Quick checks that refute a read from the additions to a counter, or from the changes to one element of a
//! set.
//!
//! [`crate::linearizability::search`] would find these violations too. These checks find them without trying
//! any order, and describe them in one sentence. A read must reflect every update that was acknowledged
//! before it began. It may or may not reflect an update that was still in progress or whose outcome is
//! unknown.

use netsplit_sim::ids::Value;

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Call, Observation, Outcome};
use crate::linearizability::subset_sum::is_subset_sum;
use crate::texts;

/// The operations that refute a read and a sentence that explains how, or `None` if the read may be correct.
/// `operations` are those on the read's key, as they were known when it returned.
pub(crate) fn refuted(
    wording: WitnessText<'_>,
    operations: &[Observation],
    read: &Observation,
) -> Option<(Vec<Observation>, String)> {
    let updates: Vec<Observation> =
        operations.iter().filter(|operation| operation.may_update()).copied().collect();
    let observations = wording.observations;
    let checks = QuickChecks { operations, updates: &updates, read, wording };
    let all = |is: fn(&Call) -> bool| updates.iter().all(|update| is(&update.call));
    match read.outcome {
        Outcome::Read(value) if all(|call| matches!(call, Call::Add(_))) => checks.number(value),
        _ if all(|call| call.is_of_set()) => checks.elements(observations.elements_read(read)?),
        _ => None,
    }
}

struct QuickChecks<'a> {
    operations: &'a [Observation],
    /// The updates that may have taken effect.
    updates: &'a [Observation],
    read: &'a Observation,
    wording: WitnessText<'a>,
}

type Explanation = (Vec<Observation>, String);

impl QuickChecks<'_> {
    /// Finds a counter value that no subset of the concurrent additions explains.
    fn number(&self, value: Option<Value>) -> Option<Explanation> {
        let (wording, read) = (self.wording, self.read);
        let found = wording.observations.number_read(read)?;
        let (sure, open): (Vec<Observation>, Vec<Observation>) =
            self.updates.iter().partition(|update| update.is_done_before(read.invoked));
        let sum: i128 = sure.iter().map(|update| i128::from(update.call.amount())).sum();
        let parts: Vec<i64> = open.iter().map(|update| update.call.amount()).collect();
        if is_subset_sum(i128::from(found) - sum, &parts) {
            return self.backwards(value, found);
        }
        let others = match parts.len() {
            0 => texts::NO_OTHER_ADDITION.to_owned(),
            1 => texts::ONE_OTHER_ADDITION.to_owned(),
            many => texts::other_additions(many),
        };
        let before = match sure.len() {
            0 => texts::NO_ADDITION_BEFORE.to_owned(),
            _ => texts::additions_before(sum),
        };
        let found =
            format!("{} {}", wording.short_on_key(read), texts::returned(wording.value(read.key, value)));
        let sentence = texts::wrong_sum(found, before, others);
        Some((sure.into_iter().chain([*read]).collect(), sentence))
    }

    /// Finds a counter that decreased although no client subtracts, or increased although no client adds.
    fn backwards(&self, value: Option<Value>, found: i64) -> Option<Explanation> {
        let (wording, read) = (self.wording, self.read);
        // Counters wrap at 64 bits, so sums that might have wrapped prove nothing.
        let widest = self.updates.iter().map(|update| i128::from(update.call.amount()).abs()).sum::<i128>();
        if widest > i128::from(i64::MAX) / 2 {
            return None;
        }
        let goes = |up: bool| {
            self.updates.iter().all(|update| matches!(update.call, Call::Add(amount) if (amount >= 0) == up))
        };
        let further = |earlier: &&Observation| {
            let further = |number: i64| (goes(true) && number > found) || (goes(false) && number < found);
            earlier.precedes(read) && wording.observations.number_read(earlier).is_some_and(further)
        };
        let earlier = self.operations.iter().find(further)?;
        let first = format!("{} {}", wording.short_on_key(earlier), wording.answer(earlier));
        let returned = texts::returned(wording.value(read.key, value));
        let sentence = texts::but_then(first, wording.short(read), wording.gap(earlier, read), returned);
        let sentence = texts::wrong_way(sentence);
        Some((vec![*earlier, *read], sentence))
    }

    /// Finds an element that is wrongly present or wrongly absent.
    fn elements(&self, found: &[Value]) -> Option<Explanation> {
        let there = found
            .iter()
            .find_map(|&element| self.thin_air_read(element).or_else(|| self.still_there(element)));
        there.or_else(|| self.missing(found)).or_else(|| self.vanished(found))
    }

    fn of(&self, call: Call) -> impl Iterator<Item = &Observation> {
        self.updates.iter().filter(move |update| update.call == call)
    }

    /// Finds that the element was read before any client had begun to insert it.
    fn thin_air_read(&self, element: Value) -> Option<Explanation> {
        if self.of(Call::Insert(element)).next().is_some() {
            return None;
        }
        let (wording, read) = (self.wording, self.read);
        let returned = texts::returned(wording.value(read.key, Some(element)));
        let found = format!("{} {returned} {}", wording.short_on_key(read), wording.return_of(read));
        let sentence = if wording.is_forged(element) {
            texts::which_nobody_wrote(found)
        } else {
            texts::before_the_insertion(found)
        };
        Some((vec![*read], sentence))
    }

    /// Finds that the element is present although it was definitely removed after its last insertion.
    fn still_there(&self, element: Value) -> Option<Explanation> {
        let removed = |removal: &&Observation| {
            removal.is_done_before(self.read.invoked)
                && self.of(Call::Insert(element)).all(|insertion| insertion.is_done_before(removal.invoked))
        };
        let removal = self.of(Call::Remove(element)).find(removed)?;
        let sentence = texts::still_in_it(self.wording.began_after(removal, self.read), self.name(element));
        let mut involved: Vec<Observation> = self.of(Call::Insert(element)).copied().collect();
        involved.extend([*removal, *self.read]);
        Some((involved, sentence))
    }

    /// Whether every removal of an element was acknowledged before this event.
    fn is_kept_from(&self, element: Value, event: u64) -> bool {
        self.of(Call::Remove(element)).all(|removal| removal.is_done_before(event))
    }

    fn not_removed(&self, element: Value, sentence: String) -> String {
        let removed = self.of(Call::Remove(element)).next().is_some();
        if removed { texts::not_removed_since(sentence) } else { texts::not_removed(sentence) }
    }

    /// Finds a missing element that was definitely inserted and can't have been removed.
    fn missing(&self, found: &[Value]) -> Option<Explanation> {
        let (insertion, element) = self.updates.iter().find_map(|update| match update.call {
            Call::Insert(element)
                if found.binary_search(&element).is_err()
                    && update.is_done_before(self.read.invoked)
                    && self.is_kept_from(element, update.invoked) =>
            {
                Some((update, element))
            }
            _ => None,
        })?;
        let sentence = texts::not_in_it(self.wording.began_after(insertion, self.read), self.name(element));
        Some((vec![*insertion, *self.read], self.not_removed(element, sentence)))
    }

    /// Finds a missing element that an earlier read returned and that can't have been removed.
    fn vanished(&self, found: &[Value]) -> Option<Explanation> {
        let (wording, read) = (self.wording, self.read);
        self.operations.iter().find_map(|earlier| {
            let Outcome::Values(id) = earlier.outcome else { return None };
            if !earlier.precedes(read) {
                return None;
            }
            let gone = |element: &&Value| {
                let mut insertions = self.of(Call::Insert(**element)).peekable();
                found.binary_search(element).is_err()
                    && insertions.peek().is_some()
                    && insertions.all(|insertion| self.is_kept_from(**element, insertion.invoked))
            };
            let element = *wording.observations.values_of(id).iter().find(gone)?;
            let showed = texts::showed(wording.short_on_key(earlier), self.name(element));
            let gap = wording.gap(earlier, read);
            let sentence = texts::but_then(showed, wording.short(read), gap, texts::DID_NOT);
            let mut involved: Vec<Observation> = self.of(Call::Insert(element)).copied().collect();
            involved.extend([*earlier, *read]);
            Some((involved, self.not_removed(element, sentence)))
        })
    }

    fn name(&self, element: Value) -> String {
        self.wording.value(self.read.key, Some(element))
    }
}
