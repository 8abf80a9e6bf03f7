//! The checkers for the models that are weaker than linearizability, and the lattice of which model implies
//! which.
//!
//! | module | checks |
//! |---|---|
//! | [`sequential`] | sequential consistency |
//! | `causal` | causal consistency, causal convergence and causal memory |
//! | `pram` | PRAM consistency |
//! | `session_guarantees` | the four session guarantees |
//! | `causality` | nothing by itself: it has the graph algorithms that the three modules above share |
//! | `by_clock` | read your writes and monotonic reads, by real time |
//! | [`bounded_staleness`] | how far reads lag behind |
//! | `read_atomic` | that no client sees only some of a query's writes |
//! | [`no_lost_writes`] | durability |
//! | [`converges`] | that the replicas eventually agree |
//!
//! This file has the lattice. A history that satisfies a model satisfies every model below it. The
//! implications are those of Viotti and Vukolić (Consistency in Non-Transactional Distributed Storage
//! Systems, 2016), as far as the definitions agree. The three kinds of causal consistency are distinguished
//! as in Bouajjani, Enea, Guerraoui and Hamza (2017): neither causal memory nor causal convergence implies
//! the other, and only causal memory implies PRAM. The two real-time session guarantees lie between
//! linearizability and the session guarantees of the same names. Availability during a partition follows
//! Bailis, Davidson, Fekete, Ghodsi, Hellerstein and Stoica (Highly Available Transactions, 2013).
//!
//! Each model comes with a small history that violates it and satisfies every model below it.

pub mod bounded_staleness;
pub(crate) mod by_clock;
pub(crate) mod causal;
pub(crate) mod causality;
pub mod converges;
pub mod no_lost_writes;
pub(crate) mod pram;
pub(crate) mod read_atomic;
pub mod sequential;
pub(crate) mod session_guarantees;

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, OpId, Value};
use netsplit_sim::time::Time;

use crate::history::observation::{Call, Observation, Observations, Outcome, Session};
use crate::{Checker, Input, Verdict, find, texts};

/// Whether a system can stay available during a partition and still provide a model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Availability {
    /// Some clients are refused, or have to wait until the partition heals.
    None,
    /// Clients are served as long as each stays with one replica.
    Sticky,
    /// Clients are served if they can reach any replica.
    Total,
}

#[derive(Clone, Copy, Debug)]
pub struct Model {
    /// The name of its checker.
    pub checker: &'static str,
    pub title: &'static str,
    /// Its row in the lattice, where 0 is the strongest. Every model is above those that it implies.
    pub level: u8,
    /// The models right below it, by name.
    pub implies: &'static [&'static str],
    pub availability: Availability,
    /// A caveat about `availability`. It may be empty.
    pub availability_note: &'static str,
    /// A two-sentence explanation for students.
    pub words: &'static str,
    /// A small history that violates this model and satisfies every model below it. See [`observations`] for
    /// the notation.
    pub history: &'static str,
}

/// Every model, each before those that it implies.
#[rustfmt::skip]
pub const MODELS: &[Model] = &[
    Model { checker: "linearizable", title: texts::LINEARIZABLE, words: texts::LINEARIZABLE_MEANS,
        level: 0, availability: Availability::None, availability_note: "", history: "Wx1 . | . Rx0",
        implies: &["sequential", "read-your-writes-by-clock", "monotonic-reads-by-clock", "bounded-staleness"] },
    Model { checker: "sequential", title: texts::SEQUENTIAL, words: texts::SEQUENTIAL_MEANS,
        level: 1, availability: Availability::None, availability_note: "", history: "Wx1 Ry0 | Wy1 Rx0",
        implies: &["causal-memory", "causal-convergence"] },
    Model { checker: "causal-memory", title: texts::CAUSAL_MEMORY, words: texts::CAUSAL_MEMORY_MEANS,
        level: 2, availability: Availability::Sticky, availability_note: "", history: "Wx1 . Rx2 Wy1 . . . | . Wx2 . . . . . | . . . . Ry1 Rx1 Rx2",
        implies: &["causal", "pram"] },
    Model { checker: "causal-convergence", title: texts::CAUSAL_CONVERGENCE, words: texts::CAUSAL_CONVERGENCE_MEANS,
        level: 2, availability: Availability::Sticky, availability_note: "", history: "Wx1 Rx2 | Wx2 Rx1",
        implies: &["causal"] },
    Model { checker: "causal", title: texts::CAUSAL, words: texts::CAUSAL_MEANS,
        level: 3, availability: Availability::Sticky, availability_note: "", history: "Rx1 Wy1 | Ry1 Wx1",
        implies: &["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"] },
    Model { checker: "pram", title: texts::PRAM, words: texts::PRAM_MEANS,
        level: 3, availability: Availability::Sticky, availability_note: "", history: "Wx1 | Wx2 Rx1 Rx2",
        implies: &["read-your-writes", "monotonic-reads", "monotonic-writes"] },
    Model { checker: "read-your-writes-by-clock", title: texts::READ_YOUR_WRITES_BY_CLOCK, words: texts::READ_YOUR_WRITES_BY_CLOCK_MEANS,
        level: 3, availability: Availability::Sticky, availability_note: texts::ONLY_IF_CLOCKS_AGREE, history: "Wx1 . . | . Wx2 Rx1",
        implies: &["read-your-writes"] },
    Model { checker: "monotonic-reads-by-clock", title: texts::MONOTONIC_READS_BY_CLOCK, words: texts::MONOTONIC_READS_BY_CLOCK_MEANS,
        level: 3, availability: Availability::Sticky, availability_note: texts::ONLY_IF_CLOCKS_AGREE, history: "Wx1 . . . | . Wx2 . . | . . Rx2 Rx1",
        implies: &["monotonic-reads"] },
    Model { checker: "bounded-staleness", title: texts::BOUNDED_STALENESS, words: texts::BOUNDED_STALENESS_MEANS,
        level: 3, availability: Availability::None, availability_note: texts::UNTIL_THE_BOUND, history: "Wx1 Wx2 . | . . Rx0",
        implies: &[] },
    Model { checker: "read-your-writes", title: texts::READ_YOUR_WRITES, words: texts::READ_YOUR_WRITES_MEANS,
        level: 4, availability: Availability::Sticky, availability_note: "", history: "Wx1 Rx0",
        implies: &[] },
    Model { checker: "monotonic-reads", title: texts::MONOTONIC_READS, words: texts::MONOTONIC_READS_MEANS,
        level: 4, availability: Availability::Total, availability_note: "", history: "Wx1 . . | . Rx1 Rx0",
        implies: &[] },
    Model { checker: "monotonic-writes", title: texts::MONOTONIC_WRITES, words: texts::MONOTONIC_WRITES_MEANS,
        level: 4, availability: Availability::Total, availability_note: "", history: "Wx1 Wy1 . . | . . Ry1 Rx0",
        implies: &[] },
    Model { checker: "writes-follow-reads", title: texts::WRITES_FOLLOW_READS, words: texts::WRITES_FOLLOW_READS_MEANS,
        level: 4, availability: Availability::Total, availability_note: "", history: "Wx1 . . . . | . Rx1 Wy1 . . | . . . Ry1 Rx0",
        implies: &[] },
];

pub fn model(name: &str) -> Option<&'static Model> {
    MODELS.iter().find(|model| model.checker == name)
}

impl Model {
    /// Every model that this one implies, directly or indirectly, in the order of [`MODELS`].
    pub fn all_implied(&self) -> Vec<&'static Self> {
        let mut implied: Vec<&str> = self.implies.to_vec();
        let mut looked = 0;
        while let Some(name) = implied.get(looked) {
            looked += 1;
            let more = model(name).map_or(&[][..], |model| model.implies);
            let new: Vec<&str> = more.iter().copied().filter(|name| !implied.contains(name)).collect();
            implied.extend(new);
        }
        MODELS.iter().filter(|model| implied.contains(&model.checker)).collect()
    }

    /// Parses the model's example history.
    pub fn observations(&self) -> Observations {
        observations(self.history).expect("the history of a model is well formed")
    }
}

/// The length of one time slot of an example history, in events. Each event takes a millisecond.
const SLOT: u64 = 20;

/// Parses an example history such as `Wx1 Rx2 | Wx2 .`, or returns `None` if it is malformed. Sessions are
/// separated by `|`, and each lists its operations in order. `W` is a write and `R` a read, followed by a
/// one-letter key and a number for the value, where 0 is the initial value. Operations at the same position
/// in different sessions are concurrent, and a dot is a pause.
pub fn observations(text: &str) -> Option<Observations> {
    let (mut keys, mut operations) = (BTreeMap::new(), Vec::new());
    for (session, line) in (0..).zip(text.split('|')) {
        for (slot, word) in (0..).zip(line.split_whitespace()).filter(|&(_, word)| word != ".") {
            let mut letters = word.chars();
            let (deed, key) = (letters.next()?, letters.next()?);
            let value: u64 = letters.as_str().parse().ok()?;
            let value = Some(Value(value)).filter(|&value| value != Value(0));
            let (call, outcome) = match (deed, value) {
                ('R', _) => (Call::Read, Outcome::Read(value)),
                ('W', Some(_)) => (Call::Write(value), Outcome::Done),
                _ => return None,
            };
            let next = keys.len() as u32;
            let key = Key(*keys.entry(key).or_insert(next));
            let invoked = slot * SLOT + 1 + u64::from(session);
            let returned = invoked + SLOT / 2;
            operations.push(Observation {
                outcome,
                returned: Some(returned),
                invoked_at: Time(invoked * 1_000_000),
                returned_at: Time(returned * 1_000_000),
                ..Observation::new(Session(session), key, call, invoked)
            });
        }
    }
    operations.put_in_order_by_key(|operation| operation.invoked);
    for (id, operation) in (0..).zip(&mut operations) {
        operation.id = OpId(id);
    }
    let mut names = vec![String::new(); keys.len()];
    for (name, key) in keys {
        names[key as usize] = name.to_string();
    }
    Some(Observations { operations, keys: names, clock: true, ..Observations::default() })
}

/// The name and verdict of every model, in the order of [`MODELS`]. A model holds without being checked if a
/// stronger one holds, and is violated if a weaker one is violated. So this may give a result where a single
/// checker can't. Each checker gets the whole `budget`.
pub fn judge(input: &Input<'_>, budget: u64) -> Vec<(&'static str, Verdict)> {
    judge_by(|checker| (checker.check)(input, budget))
}

/// Like [`judge`], but calls `ask` to run each checker.
pub(crate) fn judge_by(ask: impl Fn(&'static Checker) -> Verdict) -> Vec<(&'static str, Verdict)> {
    let mut holds: Vec<&str> = Vec::new();
    let mut verdicts: Vec<(&'static str, Verdict)> = Vec::new();
    for model in MODELS {
        let Some(checker) = find(model.checker) else { continue };
        let verdict = if holds.contains(&model.checker) { Verdict::Holds } else { ask(checker) };
        if verdict == Verdict::Holds {
            holds.extend(model.implies);
        }
        verdicts.push((model.checker, verdict));
    }
    // Go from weak to strong, so that a violation propagates all the way up.
    for index in (0..verdicts.len()).rev() {
        let (name, Verdict::Unknown(_)) = &verdicts[index] else { continue };
        let implied = model(name).map_or(&[][..], |model| model.implies);
        let broken = |(name, verdict): &&(&str, Verdict)| {
            implied.contains(name) && matches!(verdict, Verdict::Broken(_))
        };
        if let Some((_, broken)) = verdicts[index..].iter().find(broken).cloned() {
            verdicts[index].1 = broken;
        }
    }
    verdicts
}
