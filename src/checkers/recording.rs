//! Judging a recording: a history from a file, of which only what the clients saw is known.
//!
//! - Convergence is checked only if there are final reads (`final_reads`), because a file doesn't say what the replicas hold; and
//!   `read_atomic` only where it says what was written together.
//! - In a history without times, the models that depend on real time are unknown.
//! - A model that follows from one that holds, holds, even if its own checker can't tell; and what implies a model that is
//!   broken, is broken ([`crate::models`]). That no acknowledged write is lost follows from linearizability too.
//! - A history without an answer proves nothing, so it doesn't hold.
//! - A compare-and-set that failed may have been recorded as if it had found another value. If a model is broken by nothing
//!   else, the sentence says so.

use std::borrow::Cow;

use netsplit_sim::ids::OpId;

use crate::history::final_reads;
use crate::history::observation::{Call, Observations, Outcome};
use crate::linearizability;
use crate::models::bounded_staleness;
use crate::models::by_clock;
use crate::models::converges;
use crate::models::no_lost_writes;
use crate::models::read_atomic;
use crate::{ALL, Checker, DEFAULT_BUDGET, Input, Verdict, models, texts};

/// The checkers that every recording can be judged by.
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
    (observations.untimed && needs_times(checker)).then(|| Verdict::unknown(texts::files::NEEDS_TIMES))
}

/// The steps that each checker may take, unless somebody says otherwise: more for a longer history.
pub fn budget(observations: &Observations) -> u64 {
    DEFAULT_BUDGET + STEPS_FOR_EACH * observations.operations.len() as u64
}

/// The steps for each operation: about twice what a store with some ten clients takes.
const STEPS_FOR_EACH: u64 = 50;

pub fn judge(checker: &Checker, input: &Input<'_>, budget: u64) -> Verdict {
    if let Some(nothing) =
        nothing_to_judge(input.observations).or_else(|| lacks_times(checker, input.observations))
    {
        return nothing;
    }
    let verdict = ask(checker, input, budget);
    let follows = checkers().any(|other| other.name == checker.name);
    let is_open =
        matches!(verdict, Verdict::Unknown(_)) && follows && checker.name != linearizability::CHECKER.name;
    if is_open && (linearizability::CHECKER.check)(input, budget) == Verdict::Holds {
        return Verdict::Holds;
    }
    verdict
}

pub fn explain(checker: &Checker, input: &Input<'_>, budget: u64) -> (Verdict, String) {
    // What holds on the stricter reading holds anyway, and nothing is to be added.
    let is_strongest = checker.name == linearizability::CHECKER.name && !input.observations.untimed;
    let stricter = is_strongest.then(|| stricter(input.observations, budget)).flatten();
    let verdict = match stricter {
        Some(Verdict::Holds) if nothing_to_judge(input.observations).is_none() => Verdict::Holds,
        _ => judge(checker, input, budget),
    };
    let sentence = match (&verdict, stricter) {
        (Verdict::Holds, Some(Verdict::Broken(witness))) => {
            texts::files::only_if_failures_compared(&witness.sentence)
        }
        _ => verdict.sentence().to_owned(),
    };
    (verdict, sentence)
}

/// The verdicts of all [`checkers`], and what to say with each. The budget is for each.
pub fn explain_all(input: &Input<'_>, budget: u64) -> Vec<(&'static Checker, Verdict, String)> {
    let verdicts = judge_all(input, budget).into_iter();
    let explained = verdicts.map(|(checker, verdict)| {
        let mut sentence = verdict.sentence().to_owned();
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

/// The verdicts of all [`checkers`]. The budget is for each.
pub fn judge_all(input: &Input<'_>, budget: u64) -> Vec<(&'static Checker, Verdict)> {
    if let Some(nothing) = nothing_to_judge(input.observations) {
        return checkers().map(|checker| (checker, nothing.clone())).collect();
    }
    let mut verdicts = models::judge_by(|checker| ask(checker, input, budget));
    let place = verdicts.iter().position(|(name, _)| *name == linearizability::CHECKER.name);
    let strongest = &mut verdicts[place.expect("linearizability is a model")].1;
    let kept = match strongest {
        Verdict::Holds => Verdict::Holds,
        _ => ask(&no_lost_writes::CHECKER, input, budget),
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
    // The lattice would call them broken along with a weaker model, and disagree with a check of one model alone.
    for (checker, verdict) in &mut verdicts {
        if let Some(unknown) = lacks_times(checker, input.observations) {
            *verdict = unknown;
        }
    }
    if final_reads::are_in(input.observations) {
        let lost = verdicts.iter().position(|(checker, _)| checker.name == no_lost_writes::CHECKER.name);
        let converges = (&converges::CHECKER, ask(&converges::CHECKER, input, budget));
        verdicts.insert(lost.map_or(0, |place| place + 1), converges);
    }
    let mut operations = input.observations.operations.iter();
    if operations.any(|operation| operation.query.is_some() && operation.call.is_update()) {
        verdicts.push((&read_atomic::CHECKER, ask(&read_atomic::CHECKER, input, budget)));
    }
    verdicts
}

/// Whether a history is linearizable if each compare-and-set that failed found another value: nobody said so, but many
/// stores mean it. Nothing if none failed.
fn stricter(observations: &Observations, budget: u64) -> Option<Verdict> {
    let strict = with_failures(observations, Outcome::Refused, Outcome::NotSwapped)?;
    Some((linearizability::CHECKER.check)(&Input::of(&strict), budget))
}

fn nothing_to_judge(observations: &Observations) -> Option<Verdict> {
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

/// Asks a checker, and if a failed compare-and-set is to blame, once more without taking its word for the reason.
fn ask(checker: &Checker, input: &Input<'_>, budget: u64) -> Verdict {
    if let Some(verdict) = lacks_times(checker, input.observations).or_else(|| by_final_reads(checker, input))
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

/// The history with another outcome for the compare-and-sets that had this one; nothing if none had.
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
