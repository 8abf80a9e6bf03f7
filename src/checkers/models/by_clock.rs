//! Two session guarantees, checked against real time: a session never misses its own writes (read your
//! writes), or writes that it has already read (monotonic reads).
//!
//! They are stronger than those of Terry et al. (1994) in [`super::session_guarantees`], so a sequentially
//! consistent store may violate them. Elle calls the assumption that writes are ordered by real time
//! “linearizable keys” (Kingsbury and Alvaro 2020).
//!
//! A read violates them if its value is definitely older (see [`crate::history::writes`]) than a write of the
//! same session that was acknowledged before the read was called, or than the result of an earlier read of
//! that session. The rules for siblings, counters and sets are in [`crate::history::session_bounds`]. A
//! guarantee holds if no client can prove a violation.

use crate::history::events::Event;
use crate::history::observation::{Observations, Outcome};
use crate::history::session_bounds::{SessionBounds, ViolationKind};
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
    bounds: SessionBounds,
}

impl ReadYourWrites {
    /// Records the next event, which `writes` must have recorded already.
    pub(crate) fn event(&mut self, observations: &Observations, writes: &Writes, event: Event) {
        let operation = &observations.operations[event.operation.index()];
        match operation.outcome {
            _ if !event.returns => {}
            Outcome::Read(_) | Outcome::Values(_) => {
                self.bounds.check_read(observations, writes, operation);
                self.bounds.notice(observations, operation, event);
            }
            Outcome::Done => self.bounds.raise_by_own(writes, operation, event),
            _ => {}
        }
    }

    pub(crate) fn verdict(&self, observations: &Observations) -> Verdict {
        self.bounds.verdict(observations, |wording, violation, own, read| {
            let (reader, gap) = (wording.short_on_key(read), wording.gap(own, read));
            let element = |element| wording.value(read.key, Some(element));
            match violation.kind {
                ViolationKind::Short(sum) => {
                    texts::and_still(texts::began_after_own_sum(reader, gap, sum), wording.answer(read))
                }
                kind => {
                    let began = texts::began_after_own(reader, gap, wording.call(own));
                    match kind {
                        ViolationKind::Missing(missing) => {
                            texts::never_removed(texts::not_in_it(began, element(missing)))
                        }
                        ViolationKind::Reappeared(back) => {
                            texts::inserted_once(texts::still_in_it(began, element(back)))
                        }
                        _ => texts::and_still(began, texts::returned(wording.all_older(read))),
                    }
                }
            }
        })
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct MonotonicReads {
    bounds: SessionBounds,
}

impl MonotonicReads {
    pub(crate) fn event(&mut self, observations: &Observations, writes: &Writes, event: Event) {
        let operation = &observations.operations[event.operation.index()];
        if event.returns && matches!(operation.outcome, Outcome::Read(_) | Outcome::Values(_)) {
            self.bounds.check_read(observations, writes, operation);
            self.bounds.raise_by_read(observations, writes, operation, event);
        }
    }

    pub(crate) fn verdict(&self, observations: &Observations) -> Verdict {
        self.bounds.verdict(observations, |wording, violation, first, second| {
            let (reader, gap) = (wording.short_on_key(first), wording.gap(first, second));
            let element = |element| wording.value(second.key, Some(element));
            let answered = format!("{reader} {}", wording.answer(first));
            match violation.kind {
                ViolationKind::Older => {
                    texts::its_next(answered, gap, texts::returned(wording.all_older(second)))
                }
                ViolationKind::Short(_) => {
                    texts::as_if_backwards(texts::its_next(answered, gap, wording.answer(second)))
                }
                ViolationKind::Missing(missing) => {
                    let showed = texts::showed(reader, element(missing));
                    texts::never_removed(texts::its_next(showed, gap, texts::DID_NOT))
                }
                ViolationKind::Reappeared(back) => {
                    let missed = texts::showed_no_more(reader, element(back));
                    texts::inserted_once(texts::its_next(missed, gap, texts::SHOWED_IT_AGAIN))
                }
            }
        })
    }
}
