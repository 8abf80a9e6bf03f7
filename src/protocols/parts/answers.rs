//! A durable record of the responses to the latest operations. A retry gets the original response, and isn't
//! executed again (Ongaro's thesis, section 6.3).

use netsplit_sim::durable_parts;
use netsplit_sim::ids::{OpId, Version};
use netsplit_sim::protocol::Answer;
use netsplit_watch_macro::watched;

use super::Refusal;
use crate::parts::durable_map::DurableMap;

/// How many responses are kept for retries.
pub const REMEMBERED: usize = 512;

#[derive(Clone, Debug, Default, Hash)]
pub struct Answers {
    given: DurableMap<OpId, Answer>,
    /// The highest operation whose response was evicted. Any operation up to this one may have been executed.
    forgotten: DurableMap<(), OpId>,
}

#[watched]
impl Answers {
    /// The response to an operation that was already executed, or `None` if it is new. If the operation is
    /// too old to tell, the response is `Unknown`.
    pub fn of(&self, op: OpId) -> Option<Answer> {
        let forgotten = self.forgotten.get(&()).is_some_and(|&last| op <= last);
        let too_old = || Answer::Unknown(Refusal::TooOld.reason());
        self.given.get(&op).cloned().or_else(|| forgotten.then(too_old))
    }

    pub fn remember(&mut self, op: OpId, answer: Answer) {
        self.given.insert(op, answer);
        self.forget_oldest();
    }

    /// Merges two records. The merge is commutative, associative and idempotent, because every step keeps the
    /// latest operations.
    pub fn merge(&mut self, other: &Self) {
        for (&op, answer) in other.given.as_map() {
            // An operation that was tried at two nodes may have two responses. Prefer one that took effect,
            // and of two such responses the later.
            if self.given.get(&op).is_none_or(|held| order(held) < order(answer)) {
                self.given.insert(op, answer.clone());
            }
        }
        if let Some(&last) = other.forgotten.get(&()) {
            self.forget_up_to(last);
        }
        self.forget_oldest();
    }

    fn forget_oldest(&mut self) {
        while self.given.as_map().len() > REMEMBERED
            && let Some(&oldest) = self.given.as_map().first_key()
        {
            self.given.remove(&oldest);
            self.forget_up_to(oldest);
        }
    }

    /// Raises the eviction mark. A merge can add responses from below the mark, and evicting those must not
    /// lower it.
    fn forget_up_to(&mut self, op: OpId) {
        if self.forgotten.get(&()).is_none_or(|&last| last < op) {
            self.forgotten.insert((), op);
        }
    }

    pub fn len(&self) -> usize {
        self.given.as_map().len()
    }

    pub fn is_empty(&self) -> bool {
        self.given.as_map().is_empty()
    }

    /// The approximate size on the wire: 4 bytes for each operation, and 10 for its result.
    pub fn wire_bytes(&self) -> u32 {
        self.len() as u32 * 14
    }
}

/// Ranks the responses to one operation. A response with a version ranks above those without.
fn order(answer: &Answer) -> (Option<Version>, bool, &'static str) {
    let reason = match answer {
        Answer::Refused(reason) | Answer::Unknown(reason) => reason.text(),
        _ => "",
    };
    (answer.version(), matches!(answer, Answer::NotSwapped), reason)
}

durable_parts!(Answers: given, forgotten);

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::ids::NodeId;

    fn written(counter: u64) -> Answer {
        Answer::Written(Version { counter, node: NodeId(0) })
    }

    /// The responses to `count` operations, whose ids start at `first` and are `step` apart.
    fn some(first: u32, step: u32, count: u32) -> Answers {
        let mut answers = Answers::default();
        (0..count)
            .map(|n| first + n * step)
            .for_each(|op| answers.remember(OpId(op), written(u64::from(op))));
        answers
    }

    fn merged(a: &Answers, b: &Answers) -> Answers {
        let mut both = a.clone();
        both.merge(b);
        both
    }

    fn content(answers: &Answers) -> (Vec<(OpId, Answer)>, Option<OpId>) {
        let given = answers.given.as_map().iter().map(|(&op, answer)| (op, answer.clone()));
        (given.collect(), answers.forgotten.get(&()).copied())
    }

    #[test]
    fn merging_is_commutative_associative_and_idempotent() {
        let (a, b, c) = (some(0, 3, 600), some(1, 2, 500), some(2, 9, 300));
        let all = content(&merged(&merged(&a, &b), &c));
        assert_eq!(all, content(&merged(&c, &merged(&b, &a))));
        assert_eq!(all, content(&merged(&merged(&merged(&c, &a), &b), &a)));
        assert_eq!(all.0.len(), REMEMBERED);
        // The eviction mark is below every response that was kept.
        let kept: Vec<OpId> = all.0.iter().map(|(op, _)| *op).collect();
        assert!(all.1.is_some_and(|last| last < kept[0]));
        assert!(
            merged(&merged(&a, &b), &c).of(OpId(3)).is_some_and(|told| matches!(told, Answer::Unknown(_)))
        );
    }

    /// One record has evicted many responses, and the other has older ones. Merging must not lower the
    /// eviction mark.
    #[test]
    fn the_eviction_mark_never_decreases() {
        let busy = some(0, 1, 600);
        let quiet = some(10, 10, 3);
        let mut both = merged(&busy, &quiet);
        let mark = content(&both).1;
        assert!(mark.is_some_and(|last| last >= OpId(87)));
        both.remember(OpId(5_000), written(1));
        assert!(content(&both).1 >= mark);
        assert!(both.of(OpId(86)).is_some(), "it may have been carried out");
    }

    #[test]
    fn a_merge_prefers_the_response_that_took_effect() {
        let (mut refused, mut done) = (Answers::default(), Answers::default());
        refused.remember(OpId(1), Answer::Refused(Refusal::NoSets.reason()));
        done.remember(OpId(1), written(7));
        assert_eq!(merged(&refused, &done).of(OpId(1)), Some(written(7)));
        assert_eq!(merged(&done, &refused).of(OpId(1)), Some(written(7)));
    }
}
