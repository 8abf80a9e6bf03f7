//! Answers that the additions to a number, or the changes of one element of a set, refute at a glance.
//!
//! The search of [`crate::linearizability::search`] would find each of these too; here they are found without trying any order, and put in
//! one sentence. What was acknowledged before a read began counts for it; what was still under way, or ended without a known
//! outcome, may count or not.

use netsplit_sim::ids::Value;

use crate::explain::witness_text::Words;
use crate::history::observation::{Call, Observation, Outcome};
use crate::linearizability::sums::can_make;
use crate::texts;

/// The operations that refute a read and the sentence that says how; nothing if the read may be right. The
/// `operations` are those of its key, as known at the return of `read`.
pub(crate) fn refuted(
    words: Words<'_>,
    operations: &[Observation],
    read: &Observation,
) -> Option<(Vec<Observation>, String)> {
    let updates: Vec<Observation> =
        operations.iter().filter(|operation| operation.may_update()).copied().collect();
    let observations = words.observations;
    let tally = Tally { operations, updates: &updates, read, words };
    let all = |is: fn(&Call) -> bool| updates.iter().all(|update| is(&update.call));
    match read.outcome {
        Outcome::Read(value) if all(|call| matches!(call, Call::Add(_))) => tally.number(value),
        _ if all(|call| call.is_of_set()) => tally.elements(observations.elements_read(read)?),
        _ => None,
    }
}

struct Tally<'a> {
    operations: &'a [Observation],
    /// Those that may have taken effect.
    updates: &'a [Observation],
    read: &'a Observation,
    words: Words<'a>,
}

type Found = (Vec<Observation>, String);

impl Tally<'_> {
    /// A number that no choice of the additions under way explains.
    fn number(&self, value: Option<Value>) -> Option<Found> {
        let (words, read) = (self.words, self.read);
        let found = words.observations.number_read(read)?;
        let (sure, open): (Vec<Observation>, Vec<Observation>) =
            self.updates.iter().partition(|update| update.is_done_before(read.invoked));
        let sum: i128 = sure.iter().map(|update| i128::from(update.call.amount())).sum();
        let parts: Vec<i64> = open.iter().map(|update| update.call.amount()).collect();
        if can_make(i128::from(found) - sum, &parts) {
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
        let found = format!("{} {}", words.short_on_key(read), texts::returned(words.value(read.key, value)));
        let sentence = texts::wrong_sum(found, before, others);
        Some((sure.into_iter().chain([*read]).collect(), sentence))
    }

    /// A number that was higher before, though nobody takes away; or lower, though nobody adds.
    fn backwards(&self, value: Option<Value>, found: i64) -> Option<Found> {
        let (words, read) = (self.words, self.read);
        // Numbers wrap at 64 bits; sums that may have wrapped prove nothing.
        let widest = self.updates.iter().map(|update| i128::from(update.call.amount()).abs()).sum::<i128>();
        if widest > i128::from(i64::MAX) / 2 {
            return None;
        }
        let goes = |up: bool| {
            self.updates.iter().all(|update| matches!(update.call, Call::Add(amount) if (amount >= 0) == up))
        };
        let further = |earlier: &&Observation| {
            let further = |number: i64| (goes(true) && number > found) || (goes(false) && number < found);
            earlier.precedes(read) && words.observations.number_read(earlier).is_some_and(further)
        };
        let earlier = self.operations.iter().find(further)?;
        let first = format!("{} {}", words.short_on_key(earlier), words.answer(earlier));
        let returned = texts::returned(words.value(read.key, value));
        let sentence = texts::but_then(first, words.short(read), words.gap(earlier, read), returned);
        let sentence = texts::wrong_way(sentence);
        Some((vec![*earlier, *read], sentence))
    }

    /// An element that can't be there, or can't be missing.
    fn elements(&self, found: &[Value]) -> Option<Found> {
        let there = found
            .iter()
            .find_map(|&element| self.out_of_nowhere(element).or_else(|| self.still_there(element)));
        there.or_else(|| self.missing(found)).or_else(|| self.vanished(found))
    }

    fn of(&self, call: Call) -> impl Iterator<Item = &Observation> {
        self.updates.iter().filter(move |update| update.call == call)
    }

    /// An element that nobody had begun to insert.
    fn out_of_nowhere(&self, element: Value) -> Option<Found> {
        if self.of(Call::Insert(element)).next().is_some() {
            return None;
        }
        let (words, read) = (self.words, self.read);
        let returned = texts::returned(words.value(read.key, Some(element)));
        let found = format!("{} {returned} {}", words.short_on_key(read), words.return_of(read));
        let sentence = if words.is_forged(element) {
            texts::which_nobody_wrote(found)
        } else {
            texts::before_the_insertion(found)
        };
        Some((vec![*read], sentence))
    }

    /// An element that was surely removed after every insertion of it.
    fn still_there(&self, element: Value) -> Option<Found> {
        let removed = |removal: &&Observation| {
            removal.is_done_before(self.read.invoked)
                && self.of(Call::Insert(element)).all(|insertion| insertion.is_done_before(removal.invoked))
        };
        let removal = self.of(Call::Remove(element)).find(removed)?;
        let sentence = texts::still_in_it(self.words.began_after(removal, self.read), self.name(element));
        let mut involved: Vec<Observation> = self.of(Call::Insert(element)).copied().collect();
        involved.extend([*removal, *self.read]);
        Some((involved, sentence))
    }

    /// Whether every removal of an element was surely in effect before this event.
    fn is_kept_from(&self, element: Value, event: u64) -> bool {
        self.of(Call::Remove(element)).all(|removal| removal.is_done_before(event))
    }

    fn not_removed(&self, element: Value, sentence: String) -> String {
        let removed = self.of(Call::Remove(element)).next().is_some();
        if removed { texts::not_removed_since(sentence) } else { texts::not_removed(sentence) }
    }

    /// An element that was surely inserted and that nobody can have removed.
    fn missing(&self, found: &[Value]) -> Option<Found> {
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
        let sentence = texts::not_in_it(self.words.began_after(insertion, self.read), self.name(element));
        Some((vec![*insertion, *self.read], self.not_removed(element, sentence)))
    }

    /// An element that an earlier read showed and that nobody can have removed.
    fn vanished(&self, found: &[Value]) -> Option<Found> {
        let (words, read) = (self.words, self.read);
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
            let element = *words.observations.values_of(id).iter().find(gone)?;
            let showed = texts::showed(words.short_on_key(earlier), self.name(element));
            let gap = words.gap(earlier, read);
            let sentence = texts::but_then(showed, words.short(read), gap, texts::DID_NOT);
            let mut involved: Vec<Observation> = self.of(Call::Insert(element)).copied().collect();
            involved.extend([*earlier, *read]);
            Some((involved, self.not_removed(element, sentence)))
        })
    }

    fn name(&self, element: Value) -> String {
        self.words.value(self.read.key, Some(element))
    }
}
