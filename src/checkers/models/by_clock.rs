//! Two session guarantees, judged by real time: a session never misses what it wrote itself (read your writes), nor what it has
//! seen once (monotonic reads).
//!
//! They are stronger than those of Terry et al. (1994), which are in `session_guarantees`: a sequentially consistent store may
//! break them. Elle calls the assumption that writes are ordered by real time linearizable keys (Kingsbury and Alvaro 2020).
//!
//! Broken if a session reads a value that is surely older (see `writes`) than a write of its own that was acknowledged, or than
//! a value that a read of it had returned, before this read was called. What is promised of siblings, numbers and sets is in
//! `floors`. Holds means that no client can prove a violation.

use crate::history::events::Event;
use crate::history::observation::{Observations, Outcome};
use crate::history::session_bounds::{Floors, Kind};
use crate::history::writes::Writes;
use crate::{Checker, Verdict, texts};

pub(crate) const READ_YOUR_WRITES: Checker = Checker {
    name: "read-your-writes-by-clock",
    title: texts::READ_YOUR_WRITES_BY_CLOCK,
    explanation: texts::READ_YOUR_WRITES_BY_CLOCK_MEANS,
    check: |input, _| {
        let (seen, mut whole) = (input.observations, ReadYourWrites::default());
        Writes::follow(seen, |writes, event| whole.event(seen, writes, event));
        whole.verdict(seen)
    },
};

pub(crate) const MONOTONIC_READS: Checker = Checker {
    name: "monotonic-reads-by-clock",
    title: texts::MONOTONIC_READS_BY_CLOCK,
    explanation: texts::MONOTONIC_READS_BY_CLOCK_MEANS,
    check: |input, _| {
        let (seen, mut whole) = (input.observations, MonotonicReads::default());
        Writes::follow(seen, |writes, event| whole.event(seen, writes, event));
        whole.verdict(seen)
    },
};

#[derive(Clone, Debug, Default)]
pub(crate) struct ReadYourWrites {
    floors: Floors,
}

impl ReadYourWrites {
    /// Takes note of an event that `writes` knows already; events come in order.
    pub(crate) fn event(&mut self, observations: &Observations, writes: &Writes, event: Event) {
        let operation = &observations.operations[event.operation.index()];
        match operation.outcome {
            _ if !event.returns => {}
            Outcome::Read(_) | Outcome::Values(_) => {
                self.floors.read(observations, writes, operation);
                self.floors.notice(observations, operation, event);
            }
            Outcome::Done => self.floors.raise_by_own(writes, operation, event),
            _ => {}
        }
    }

    pub(crate) fn verdict(&self, observations: &Observations) -> Verdict {
        self.floors.verdict(observations, |words, violation, own, read| {
            let (reader, gap) = (words.short_on_key(read), words.gap(own, read));
            let element = |element| words.value(read.key, Some(element));
            match violation.kind {
                Kind::Short(sum) => {
                    texts::and_still(texts::began_after_own_sum(reader, gap, sum), words.answer(read))
                }
                kind => {
                    let began = texts::began_after_own(reader, gap, words.call(own));
                    match kind {
                        Kind::Missing(missing) => {
                            texts::never_removed(texts::not_in_it(began, element(missing)))
                        }
                        Kind::Back(back) => texts::inserted_once(texts::still_in_it(began, element(back))),
                        _ => texts::and_still(began, texts::returned(words.all_older(read))),
                    }
                }
            }
        })
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct MonotonicReads {
    floors: Floors,
}

impl MonotonicReads {
    pub(crate) fn event(&mut self, observations: &Observations, writes: &Writes, event: Event) {
        let operation = &observations.operations[event.operation.index()];
        if event.returns && matches!(operation.outcome, Outcome::Read(_) | Outcome::Values(_)) {
            self.floors.read(observations, writes, operation);
            self.floors.raise_by_read(observations, writes, operation, event);
        }
    }

    pub(crate) fn verdict(&self, observations: &Observations) -> Verdict {
        self.floors.verdict(observations, |words, violation, first, second| {
            let (reader, gap) = (words.short_on_key(first), words.gap(first, second));
            let element = |element| words.value(second.key, Some(element));
            let answered = format!("{reader} {}", words.answer(first));
            match violation.kind {
                Kind::Older => texts::its_next(answered, gap, texts::returned(words.all_older(second))),
                Kind::Short(_) => {
                    texts::as_if_backwards(texts::its_next(answered, gap, words.answer(second)))
                }
                Kind::Missing(missing) => {
                    let showed = texts::showed(reader, element(missing));
                    texts::never_removed(texts::its_next(showed, gap, texts::DID_NOT))
                }
                Kind::Back(back) => {
                    let missed = texts::showed_no_more(reader, element(back));
                    texts::inserted_once(texts::its_next(missed, gap, texts::SHOWED_IT_AGAIN))
                }
            }
        })
    }
}
