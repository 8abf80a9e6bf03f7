//! Checks every plausible reading of a file. A result stands only if all readings have it.

use super::{Checked, Recording, checkers, explain_each, own_order};
use crate::formats::guesses::{Guesses, Question};
use crate::history::observation::Observations;
use crate::models::bounded_staleness;
use crate::{Bounds, Checker, Doubt, Input, Verdict, linearizability, texts};

/// Runs `check` on the history as it was read, and on each other reading that could change a result.
pub(super) fn check_all<'c>(
    history: &Recording,
    bounds: Bounds,
    budget: u64,
    check: &dyn Fn(&Input<'_>) -> Vec<Checked<'c>>,
) -> Vec<Checked<'c>> {
    let is_decided = |result: &Checked<'_>| !matches!(result.1, Verdict::Unknown(_));
    let mut results = check_outcomes(history, bounds, budget, check);
    for reading in &history.guesses.other_readings {
        if !results.iter().any(is_decided) {
            break;
        }
        let others = reading.history.as_ref().map(|other| check_all(other, bounds, budget, check));
        for result in results.iter_mut().filter(|result| is_decided(result)) {
            let other = others.iter().flatten().find(|other| other.0.name == result.0.name);
            if other.is_none_or(|other| other.1.kind() != result.1.kind()) {
                leave_open(result, Doubt::Input, reading.reason.clone());
            }
        }
    }
    results
}

/// Checks every reading of the outcomes, under one reading of the times and the keys.
fn check_outcomes<'c>(
    history: &Recording,
    bounds: Bounds,
    budget: u64,
    check: &dyn Fn(&Input<'_>) -> Vec<Checked<'c>>,
) -> Vec<Checked<'c>> {
    let check = |seen: &Observations| {
        let input = Input { bounds, ..Input::of(seen) };
        let mut results = check(&input);
        own_order::confirm(history, &input, budget, &mut results);
        if !is_linearizable(&results) {
            check_unit(history, seen, bounds, budget, &mut results);
        }
        results
    };
    let mut results = check(&history.observations);
    let is_linearizable = is_linearizable(&results);
    for questions in readings(&history.guesses) {
        let is_lenient = questions.iter().all(|question| question.is_lenient());
        let may_excuse = questions.iter().all(|&question| history.guesses.may_excuse(question));
        let may_refute = questions.iter().all(|&question| history.guesses.may_refute(question));
        let is_open = |(checker, verdict, _): &Checked<'_>| {
            let follows = is_lenient && is_linearizable && checkers().any(|other| other.name == checker.name);
            match verdict {
                Verdict::Holds => may_refute && !follows,
                Verdict::Broken(_) => may_excuse,
                // An option that settles the result is more use than a finer clock.
                Verdict::Unknown(unknown) => unknown.doubt == Doubt::Ties,
            }
        };
        if !results.iter().any(is_open) {
            continue;
        }
        let mut seen = history.observations.clone();
        for &question in &questions {
            history.guesses.reread(question, &mut seen);
        }
        let others = check(&seen);
        for (result, other) in results.iter_mut().zip(others).filter(|(result, _)| is_open(result)) {
            if result.1.kind() != other.1.kind() {
                let reasons: Vec<String> = questions.iter().map(|&it| history.guesses.reason(it)).collect();
                leave_open(result, Doubt::Input, reasons.join(". "));
            } else if is_lenient && matches!(other.1, Verdict::Broken(_)) {
                // This witness doesn't rely on the doubtful operations.
                *result = other;
            }
        }
    }
    results
}

fn is_linearizable(results: &[Checked<'_>]) -> bool {
    results.iter().any(|result| holds(result, &linearizability::CHECKER))
}

fn holds((checker, verdict, _): &Checked<'_>, wanted: &Checker) -> bool {
    checker.name == wanted.name && *verdict == Verdict::Holds
}

/// The questions that each other reading of the outcomes answers with yes.
fn readings(guesses: &Guesses) -> Vec<Vec<Question>> {
    let combined: Vec<Vec<Question>> = combinations(&guesses.questions()).collect();
    let mut all = combined.clone();
    for column in guesses.column_questions() {
        all.push(vec![column]);
        all.extend(combined.iter().map(|others| [&[column], &others[..]].concat()));
    }
    all
}

/// Every combination but the empty one. Each comes after its subsets, so that a reason names no needless question.
fn combinations(questions: &[Question]) -> impl Iterator<Item = Vec<Question>> {
    (1..1_usize << questions.len()).map(|bits| {
        let chosen = questions.iter().enumerate().filter(|(place, _)| bits >> place & 1 == 1);
        chosen.map(|(_, &question)| question).collect()
    })
}

/// Checks the time bound of bounded staleness, if the file doesn't give the unit of its times.
fn check_unit(
    history: &Recording,
    seen: &Observations,
    bounds: Bounds,
    budget: u64,
    results: &mut [Checked<'_>],
) {
    let staleness = &bounded_staleness::CHECKER;
    let Some(result) = results.iter_mut().find(|result| result.0.name == staleness.name) else { return };
    if result.1 != Verdict::Holds
        && !matches!(&result.1, Verdict::Unknown(unknown) if unknown.doubt == Doubt::Ties)
    {
        return;
    }
    let Some(times) = &history.times else { return };
    let Some(unit) = times.shown.or(times.longest) else { return };
    // Without a stale read the unit can't matter, and a long history isn't copied.
    if history.ties.is_none() && bounded_staleness::staleness(seen).worst.is_none() {
        return;
    }
    let mut seen = seen.clone();
    times.clone().set(&mut seen, unit);
    let input = Input { bounds, ..Input::of(&seen) };
    let mut other = explain_each(&[staleness], &input, budget);
    own_order::confirm(history, &input, budget, &mut other);
    let other = other.remove(0);
    if times.shown.is_some() {
        *result = other;
    } else if other.1.kind() != result.1.kind() {
        leave_open(result, Doubt::Input, texts::files::DEPENDS_ON_UNIT.to_owned());
    }
}

pub(super) fn leave_open((_, verdict, sentence): &mut Checked<'_>, doubt: Doubt, reason: String) {
    *verdict = Verdict::in_doubt(doubt, &reason);
    *sentence = reason;
}
