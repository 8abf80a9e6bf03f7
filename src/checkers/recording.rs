//! Checks a recording: a history from a file, which contains only the clients' operations.
//!
//! - A file doesn't contain the replicas' state, so convergence is checked only if there are final reads (see
//!   `history::final_reads`). Read atomicity is checked only if the file says which writes belong together.
//! - In a history without times, the models that depend on real time are unknown.
//! - The lattice in [`crate::models`] fills in results that a checker can't decide. A model holds if a
//!   stronger one holds, and is violated if a weaker one is violated. Linearizability also implies that no
//!   acknowledged write is lost.
//! - A history in which no operation succeeded proves nothing, so its result is unknown. If a model holds
//!   only because the history never tests it, the sentence says so.
//! - A failed compare-and-set may have been recorded as if it had found another value. If a violation depends
//!   on that assumption alone, the sentence says so.
//! - The sums that additions returned aren't checked, so a [`Recording`] that has them can violate a model, but
//!   can't be shown to satisfy it. The same goes for responses that may be either a value or an outcome.
//! - If a file can be read in several ways, a [`Recording`] checks each, and its result is unknown unless they
//!   agree (`readings`).
//! - A [`Recording`] keeps every client's own order among operations that have the same time (`own_order`).

mod own_order;
mod readings;

use std::borrow::Cow;

use netsplit_sim::ids::OpId;

use crate::formats::guesses::Guesses;
use crate::formats::time_unit::BareTimes;
use crate::formats::{ErrorMeaning, TimeUnit};
use crate::history::observation::{Call, Observations, Outcome};
use crate::history::ties::Ties;
use crate::history::{final_reads, untested};
use crate::linearizability;
use crate::models::bounded_staleness;
use crate::models::by_clock;
use crate::models::converges;
use crate::models::no_lost_writes;
use crate::models::read_atomic;
use crate::models::{causal, sequential};
use crate::verdict::{Doubt, Unknown};
use crate::{ALL, Bounds, Checker, DEFAULT_BUDGET, Input, Verdict, models, texts};

/// A history from a file. Its methods also account for the file's evidence that [`Observations`] can't express.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    pub observations: Observations,
    /// Why no model can be shown to hold, if the file has evidence that wasn't checked.
    pub(crate) unproven: Option<&'static str>,
    pub(crate) guesses: Guesses,
    /// Set if the numbers of the events leave out some client's own order.
    pub(crate) ties: Option<Ties>,
    /// Set if the file has times, but doesn't give their unit.
    pub(crate) times: Option<BareTimes>,
    /// Whether Jepsen's events have their times from a field with a known unit, so that none is inferred.
    pub(crate) has_time_unit: bool,
    /// The notes that every result repeats, such as which rows were skipped.
    pub(crate) caveats: Vec<String>,
}

type Checked<'c> = (&'c Checker, Verdict, String);
type Explained = Checked<'static>;

impl Recording {
    /// Says what the errors mean whose texts don't say it, so that they are no longer checked both ways.
    pub fn set_errors(&mut self, meaning: ErrorMeaning) {
        self.guesses.set_errors(&mut self.observations, meaning);
        self.guesses.other_histories_mut().for_each(|other| other.set_errors(meaning));
    }

    /// Says that reads found no value if they returned this text, or if it is part of an unfamiliar error. No
    /// other unfamiliar response then means that. With `none`, none does.
    pub fn set_no_value(&mut self, text: &str) {
        self.guesses.set_no_value(&mut self.observations, text);
        self.guesses.other_histories_mut().for_each(|other| other.set_no_value(text));
    }

    /// Gives the unit of the times. If the file has its own, that one stays, and a note says so.
    pub fn set_time_unit(&mut self, unit: TimeUnit) {
        self.guesses.other_histories_mut().for_each(|other| other.set_time_unit(unit));
        match &mut self.times {
            Some(times) => times.set(&mut self.observations, unit),
            None => self.observations.notes.push(texts::files::UNIT_IGNORED.to_owned()),
        }
    }

    /// See [`judge`].
    pub fn judge(&self, checker: &Checker, bounds: Bounds, budget: u64) -> Verdict {
        let check = |input: &Input<'_>| vec![(checker, judge(checker, input, budget), String::new())];
        self.check(bounds, budget, check).remove(0).1
    }

    /// See [`explain_each`].
    pub fn explain_each(&self, checkers: &[&'static Checker], bounds: Bounds, budget: u64) -> Vec<Explained> {
        self.check(bounds, budget, |input| explain_each(checkers, input, budget))
    }

    /// See [`explain_all`].
    pub fn explain_all(&self, bounds: Bounds, budget: u64) -> Vec<Explained> {
        self.check(bounds, budget, |input| explain_all(input, budget))
    }

    fn check<'c>(
        &self,
        bounds: Bounds,
        budget: u64,
        check: impl Fn(&Input<'_>) -> Vec<Checked<'c>>,
    ) -> Vec<Checked<'c>> {
        let mut results = readings::check_all(self, bounds, budget, &check);
        for (checker, verdict, sentence) in &mut results {
            if let Some(unknown) = self.unproven(checker, verdict) {
                (*sentence, *verdict) = (unknown.sentence().to_owned(), unknown);
            } else if let Verdict::Unknown(unknown) = verdict {
                if let Some(reason) = self.with_option(unknown) {
                    sentence.clone_from(&reason);
                    unknown.reason = reason;
                }
            } else {
                for caveat in
                    self.caveats.iter().map(String::as_str).chain(self.time_caveat(checker, verdict))
                {
                    sentence.push_str(if sentence.is_empty() { "" } else { ". " });
                    sentence.push_str(caveat);
                }
            }
        }
        results
    }

    /// A checker doesn't know the options for reading a file, so this adds the one that could decide its result.
    fn with_option(&self, unknown: &Unknown) -> Option<String> {
        match unknown.doubt {
            Doubt::NoTimes => self.guesses.ignored_times.clone(),
            Doubt::OutOfSteps => Some(texts::files::with_more_budget(&unknown.reason)),
            Doubt::Ties | Doubt::Input => None,
        }
    }

    /// What a result for bounded staleness assumes about the times.
    fn time_caveat(&self, checker: &Checker, verdict: &Verdict) -> Option<&str> {
        if checker.name != bounded_staleness::CHECKER.name {
            return None;
        }
        let is_unchecked = || {
            !self.observations.clock
                && *verdict == Verdict::Holds
                && self.times.as_ref().is_none_or(|times| times.longest.is_none())
                && bounded_staleness::staleness(&self.observations).worst.is_some()
        };
        let note = self.times.as_ref().and_then(|times| times.note.as_deref());
        note.or_else(|| is_unchecked().then_some(texts::files::ONLY_VERSIONS))
    }

    fn unproven(&self, checker: &Checker, verdict: &Verdict) -> Option<Verdict> {
        // Convergence depends only on the final reads.
        let applies = *verdict == Verdict::Holds && checker.name != converges::CHECKER.name;
        self.unproven.filter(|_| applies).map(Verdict::unknown)
    }
}

/// The checkers that apply to every recording.
pub fn checkers() -> impl Iterator<Item = &'static Checker> {
    let others = [converges::CHECKER, read_atomic::CHECKER].map(|checker| checker.name);
    ALL.iter().filter(move |checker| !others.contains(&checker.name))
}

/// The default checkers, strongest first: linearizability, plus the models that final reads can decide; or, in
/// a history without times, every model that needs none.
pub fn usual_checkers(observations: &Observations) -> Vec<&'static Checker> {
    if observations.untimed {
        checkers().filter(|checker| !needs_times(checker)).collect()
    } else if final_reads::are_in(observations) {
        vec![&linearizability::CHECKER, &no_lost_writes::CHECKER, &converges::CHECKER]
    } else {
        vec![&linearizability::CHECKER]
    }
}

fn needs_times(checker: &Checker) -> bool {
    let by_real_time = [
        linearizability::CHECKER,
        by_clock::READ_YOUR_WRITES,
        by_clock::MONOTONIC_READS,
        bounded_staleness::CHECKER,
        no_lost_writes::CHECKER,
    ];
    by_real_time.iter().any(|other| other.name == checker.name)
}

fn lacks_times(checker: &Checker, observations: &Observations) -> Option<Verdict> {
    (observations.untimed && needs_times(checker))
        .then(|| Verdict::in_doubt(Doubt::NoTimes, texts::files::NEEDS_TIMES))
}

/// The default budget of steps for each checker. It grows with the length of the history.
pub fn budget(observations: &Observations) -> u64 {
    DEFAULT_BUDGET + STEPS_PER_OPERATION * observations.operations.len() as u64
}

/// The budget for each operation: about twice what the history of a store with ten clients needs.
const STEPS_PER_OPERATION: u64 = 50;

/// Runs one checker on a recording. If it can't decide, a linearizable history still satisfies it, and a history
/// that violates a weaker model violates it too.
pub fn judge(checker: &Checker, input: &Input<'_>, budget: u64) -> Verdict {
    judge_knowing(checker, input, budget, None)
}

/// `is_linearizable` is the result of an earlier search, if there was one.
fn judge_knowing(
    checker: &Checker,
    input: &Input<'_>,
    budget: u64,
    is_linearizable: Option<bool>,
) -> Verdict {
    if let Some(nothing) =
        nothing_to_check(input.observations).or_else(|| lacks_times(checker, input.observations))
    {
        return nothing;
    }
    let verdict = run_checker(checker, input, budget);
    let follows = checkers().any(|other| other.name == checker.name);
    let is_open =
        matches!(verdict, Verdict::Unknown(_)) && follows && checker.name != linearizability::CHECKER.name;
    let search = || {
        let is_ruled_out = checker.name == no_lost_writes::CHECKER.name
            && no_lost_writes::rules_out_linearizability(input.observations);
        !is_ruled_out && (linearizability::CHECKER.check)(input, budget) == Verdict::Holds
    };
    if is_open && is_linearizable.unwrap_or_else(search) {
        return Verdict::Holds;
    }
    match verdict {
        Verdict::Unknown(_) => weaker_violation(checker, input, budget).unwrap_or(verdict),
        _ => verdict,
    }
}

/// A violation of a model that this one implies. The searches share one budget.
fn weaker_violation(checker: &Checker, input: &Input<'_>, mut budget: u64) -> Option<Verdict> {
    let implied = models::model(checker.name)?.all_implied();
    let lost_writes = (checker.name == linearizability::CHECKER.name).then_some(&no_lost_writes::CHECKER);
    // The weakest models are the cheapest to check.
    let mut weaker = implied.iter().rev().filter_map(|model| crate::find(model.checker)).chain(lost_writes);
    weaker.find_map(|weaker| match run_checker(weaker, input, budget / 2) {
        Verdict::Holds => None,
        Verdict::Unknown(unknown) => {
            budget = budget.saturating_sub(unknown.spent);
            None
        }
        broken => Some(broken),
    })
}

/// Refutes sequential consistency by a weaker model, if a history is too long for its own test for
/// cycles. Its search would spend the whole budget on a violation that the causal check finds immediately.
fn by_causality(checker: &Checker, input: &Input<'_>, budget: u64) -> Option<Verdict> {
    if checker.name != sequential::CHECKER.name
        || input.observations.operations.len() <= sequential::STEPS_LIMIT
    {
        return None;
    }
    // A history that is close to real-time order takes only a few steps per operation, and needs no more checks.
    let steps = DEFAULT_BUDGET / 25 + 8 * input.observations.operations.len() as u64;
    if (checker.check)(input, steps.min(budget)) == Verdict::Holds {
        return Some(Verdict::Holds);
    }
    let weaker = run_checker(&causal::CAUSAL_CONVERGENCE, input, budget / 2);
    matches!(weaker, Verdict::Broken(_)).then_some(weaker)
}

/// Like [`judge`], but also returns the sentence to show with the verdict.
pub(crate) fn explain(checker: &Checker, input: &Input<'_>, budget: u64) -> (Verdict, String) {
    // If the history is linearizable even under the stricter interpretation, it needs no caveat.
    let is_strongest = checker.name == linearizability::CHECKER.name && !input.observations.untimed;
    let stricter = is_strongest.then(|| stricter(input.observations, budget)).flatten();
    let verdict = match stricter {
        Some(Verdict::Holds) if nothing_to_check(input.observations).is_none() => Verdict::Holds,
        _ => judge(checker, input, budget),
    };
    let sentence = match (&verdict, stricter) {
        (Verdict::Holds, Some(Verdict::Broken(witness))) => {
            texts::files::only_if_failures_compared(&witness.sentence)
        }
        _ => sentence_of(checker, &verdict, input),
    };
    (verdict, sentence)
}

fn sentence_of(checker: &Checker, verdict: &Verdict, input: &Input<'_>) -> String {
    match verdict {
        Verdict::Holds => untested::caveat(checker.name, input.observations).unwrap_or_default(),
        _ => verdict.sentence().to_owned(),
    }
}

/// Like [`explain`] for each of several checkers. If linearizability comes first, the others reuse its result.
pub(crate) fn explain_each(
    checkers: &[&'static Checker],
    input: &Input<'_>,
    budget: u64,
) -> Vec<(&'static Checker, Verdict, String)> {
    let mut is_linearizable = None;
    let explained = checkers.iter().map(|&checker| {
        if checker.name == linearizability::CHECKER.name {
            let (verdict, sentence) = explain(checker, input, budget);
            is_linearizable = Some(verdict == Verdict::Holds);
            return (checker, verdict, sentence);
        }
        let verdict = judge_knowing(checker, input, budget, is_linearizable);
        let sentence = sentence_of(checker, &verdict, input);
        (checker, verdict, sentence)
    });
    explained.collect()
}

/// The verdicts of all [`checkers`], each with the sentence to show. Each checker gets the whole budget.
pub(crate) fn explain_all(input: &Input<'_>, budget: u64) -> Vec<(&'static Checker, Verdict, String)> {
    let verdicts = judge_all(input, budget).into_iter();
    let explained = verdicts.map(|(checker, verdict)| {
        let mut sentence = sentence_of(checker, &verdict, input);
        if checker.name == linearizability::CHECKER.name
            && verdict == Verdict::Holds
            && let Some(Verdict::Broken(witness)) = stricter(input.observations, budget)
        {
            sentence = texts::files::only_if_failures_compared(&witness.sentence);
        }
        (checker, verdict, sentence)
    });
    explained.collect()
}

/// The verdicts of all [`checkers`]. Each checker gets the whole budget.
pub(crate) fn judge_all(input: &Input<'_>, budget: u64) -> Vec<(&'static Checker, Verdict)> {
    if let Some(nothing) = nothing_to_check(input.observations) {
        return checkers().map(|checker| (checker, nothing.clone())).collect();
    }
    let mut verdicts = models::judge_by(|checker| run_checker(checker, input, budget));
    let place = verdicts.iter().position(|(name, _)| *name == linearizability::CHECKER.name);
    let strongest = &mut verdicts[place.expect("linearizability is a model")].1;
    let kept = match strongest {
        Verdict::Holds => Verdict::Holds,
        _ => run_checker(&no_lost_writes::CHECKER, input, budget),
    };
    if let (Verdict::Unknown(_), Verdict::Broken(_)) = (&strongest, &kept) {
        *strongest = kept.clone();
    }
    verdicts.push((no_lost_writes::CHECKER.name, kept));
    let verdict = |checker: &'static Checker| {
        let place = verdicts.iter().position(|(name, _)| *name == checker.name)?;
        Some((checker, verdicts.swap_remove(place).1))
    };
    let mut verdicts: Vec<_> = checkers().filter_map(verdict).collect();
    // The lattice would mark these as violated along with a weaker model, which would disagree with checking
    // one model alone.
    for (checker, verdict) in &mut verdicts {
        if let Some(unknown) = lacks_times(checker, input.observations) {
            *verdict = unknown;
        }
    }
    if final_reads::are_in(input.observations) {
        let lost = verdicts.iter().position(|(checker, _)| checker.name == no_lost_writes::CHECKER.name);
        let converges = (&converges::CHECKER, run_checker(&converges::CHECKER, input, budget));
        verdicts.insert(lost.map_or(0, |place| place + 1), converges);
    }
    let mut operations = input.observations.operations.iter();
    if operations.any(|operation| operation.query.is_some() && operation.call.is_update()) {
        verdicts.push((&read_atomic::CHECKER, run_checker(&read_atomic::CHECKER, input, budget)));
    }
    verdicts
}

/// Checks linearizability on the assumption that every failed compare-and-set found another value. The file
/// doesn't say so, but that is what many stores mean. Returns `None` if no compare-and-set failed.
fn stricter(observations: &Observations, budget: u64) -> Option<Verdict> {
    let strict = with_failures(observations, Outcome::Refused, Outcome::NotSwapped)?;
    Some((linearizability::CHECKER.check)(&Input::of(&strict), budget))
}

fn nothing_to_check(observations: &Observations) -> Option<Verdict> {
    let is_open = |outcome| matches!(outcome, Outcome::Pending | Outcome::Unknown | Outcome::Refused);
    let why = match &observations.operations[..] {
        [] => texts::files::NO_OPERATION,
        operations if operations.iter().all(|operation| is_open(operation.outcome)) => {
            texts::files::NO_SUCCESS
        }
        _ => return None,
    };
    Some(Verdict::unknown(why))
}

/// Runs a checker. If the witness includes a failed compare-and-set, runs it again without assuming that the
/// operation failed because it found another value.
fn run_checker(checker: &Checker, input: &Input<'_>, budget: u64) -> Verdict {
    if let Some(verdict) = lacks_times(checker, input.observations)
        .or_else(|| by_final_reads(checker, input))
        .or_else(|| by_causality(checker, input, budget))
    {
        return verdict;
    }
    let verdict = (checker.check)(input, budget);
    let Verdict::Broken(witness) = &verdict else { return verdict };
    let failed = |id: &OpId| input.observations.operations[id.index()].outcome == Outcome::NotSwapped;
    if !witness.operations.iter().any(failed) {
        return verdict;
    }
    let Some(lenient) = with_failures(input.observations, Outcome::NotSwapped, Outcome::Refused) else {
        return verdict;
    };
    match (checker.check)(&Input { observations: &lenient, ..*input }, budget) {
        Verdict::Holds => {
            let mut witness = witness.clone();
            witness.sentence = texts::files::if_it_compared(&witness.sentence);
            Verdict::Broken(witness)
        }
        Verdict::Broken(witness) => Verdict::Broken(witness),
        Verdict::Unknown(_) => verdict,
    }
}

fn by_final_reads(checker: &Checker, input: &Input<'_>) -> Option<Verdict> {
    if !final_reads::are_in(input.observations) {
        None
    } else if checker.name == converges::CHECKER.name {
        Some(final_reads::converges(input.observations))
    } else if checker.name == no_lost_writes::CHECKER.name {
        final_reads::no_lost_writes(input.observations)
    } else {
        None
    }
}

/// A copy of the history in which each compare-and-set with outcome `from` has outcome `to`, or `None` if
/// there is no such operation.
fn with_failures(observations: &Observations, from: Outcome, to: Outcome) -> Option<Observations> {
    let mut changed = Cow::Borrowed(observations);
    for (index, operation) in observations.operations.iter().enumerate() {
        if matches!(operation.call, Call::Cas { .. }) && operation.outcome == from {
            changed.to_mut().operations[index].outcome = to;
        }
    }
    match changed {
        Cow::Borrowed(_) => None,
        Cow::Owned(changed) => Some(changed),
    }
}
