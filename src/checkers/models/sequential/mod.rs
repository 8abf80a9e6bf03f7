//! Sequential consistency (Lamport 1979): there is one order of all operations on all keys that respects each
//! session's order and explains every response. It needn't match real time, so clients may see the past, as
//! long as they all see the same past.
//!
//! In session order, an operation follows those that had returned before it was called. An operation of
//! unknown outcome may take effect at any time after those, or never. Refused operations are left out. As for
//! linearizability, the calls determine whether a key is a register, a counter, a set or a text.
//!
//! Deciding sequential consistency is NP-complete even if every value is written once (Gibbons and Korach
//! 1997), and it can't be done key by key. So the cheap tests come first. One set element or one sum may
//! refute the history (`quick_checks`). A linearizable history is sequentially consistent. A cycle among the
//! constraints that every order must satisfy proves that there is no order (`saturation`). If none of these
//! decides, `search` tries the orders, within a budget.
//!
//! A witness is minimised in two steps (`witness`). The first finds the shortest prefix of the responses that
//! has no order. Updates that returned later stay in, with unknown outcomes, because sequential consistency
//! may explain a read by a write that was called later. The second forgets as many responses as possible, and
//! the sentence lists the rest, session by session.

mod problem;
mod quick_checks;
mod real_time;
mod saturation;
mod search;
mod witness;

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Observations, Outcome};
use crate::history::ties::Ties;
use crate::linearizability;
use crate::{Checker, Input, Verdict, Witness, texts};
use netsplit_sim::collections::sorting::InOrder;
use problem::Problem;
pub(crate) use saturation::STEPS_LIMIT;

pub const CHECKER: Checker =
    Checker { name: "sequential", title: texts::SEQUENTIAL, explanation: texts::SEQUENTIAL_MEANS, check };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Holds,
    Impossible,
    OutOfSteps,
}

/// The budget for the preliminary linearizability check.
const STEPS_FOR_LINEARIZABLE: u64 = 300_000;

fn check(input: &Input<'_>, budget: u64) -> Verdict {
    let observations = input.observations;
    if let Some(witness) = siblings(observations) {
        return Verdict::Broken(witness);
    }
    if let Some(operations) = quick_checks::refuted(observations) {
        return Verdict::Broken(witness::of(observations, operations, None));
    }
    let for_linearizable = STEPS_FOR_LINEARIZABLE.min(budget / 2);
    if (linearizability::CHECKER.check)(input, for_linearizable) == Verdict::Holds {
        return Verdict::Holds;
    }
    // The linearizability check doesn't report its cost here, so this is an upper bound.
    let mut spent = for_linearizable;
    match decide(&Problem::whole(observations), budget, &mut spent) {
        Answer::Holds => Verdict::Holds,
        Answer::Impossible => Verdict::Broken(witness::witness(observations, None)),
        Answer::OutOfSteps => Verdict::out_of_steps(spent, texts::too_many_orders(spent)),
    }
}

/// Whether a history is linearizable with each session's own order among tied events, unless the budget runs out.
pub(crate) fn linearize(observations: &Observations, ties: &Ties, budget: u64) -> Option<bool> {
    if siblings(observations).is_some() {
        return None;
    }
    let (problem, mut spent) = (Problem::of(observations, Some(ties), |_| true), 0);
    // Real time usually leaves few choices, and then the saturation would cost more than the search.
    let first = if problem.steps.len() > STEPS_LIMIT { budget } else { budget / 100 };
    let answer = match search::search(&problem, None, first, &mut spent) {
        Answer::OutOfSteps if first < budget => decide(&problem, budget, &mut spent),
        answer => answer,
    };
    (answer != Answer::OutOfSteps).then_some(answer == Answer::Holds)
}

/// The witness for a history for which [`linearize`] found no order.
pub(crate) fn why_not_linearizable(observations: &Observations, ties: &Ties) -> Witness {
    witness::witness(observations, Some(ties))
}

/// Decides a problem within a budget, and adds the steps that it took to `spent`.
fn decide(problem: &Problem, budget: u64, spent: &mut u64) -> Answer {
    if !problem.explains_every_value() {
        return Answer::Impossible;
    }
    let saturation = saturation::saturate(problem, budget / 2, spent);
    match saturation {
        saturation::Saturation::Cycle => Answer::Impossible,
        saturation::Saturation::Order(order) => search::search(problem, Some(&order), budget, spent),
        saturation::Saturation::TooLarge => search::search(problem, None, budget, spent),
    }
}

/// Finds a read that returned several values from a register.
fn siblings(observations: &Observations) -> Option<Witness> {
    let sets = problem::sets(observations);
    let mut reads: Vec<_> = observations
        .operations
        .iter()
        .filter(|one| matches!(one.outcome, Outcome::Values(id) if observations.values_of(id).len() > 1))
        .filter(|one| !sets.contains(&one.key))
        .collect();
    reads.put_in_order_by_key(|read| read.returned);
    let read = reads.first()?;
    let wording = WitnessText::of(observations);
    let sentence = texts::several_in_register(wording.short_on_key(read), wording.answer(read));
    Some(Witness::new(observations, Some(read), vec![read.id], sentence))
}
