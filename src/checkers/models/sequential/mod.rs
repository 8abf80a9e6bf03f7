//! Sequential consistency (Lamport 1979): one order of all operations of all keys keeps the order of each session and explains
//! every answer. It need not be the order of the clock: everybody may see the past, as long as all see the same past.
//!
//! In its session an operation comes after what had returned before it was called. One of unknown outcome may take effect at
//! any time after that, or never. What was refused is left out. The calls decide what a key is (a register, a number, a set,
//! a text), as for linearizability.
//!
//! To decide it is NP-complete even where every value is written once (Gibbons and Korach 1997), and it can't be done key by
//! key. So the easy answers come first: what one element of a set or one sum refutes (`plain`); a linearizable history is
//! sequentially consistent; a cycle among the steps that every order has in common proves that there is none (`saturation`).
//! Otherwise `search` tries the orders, within a budget.
//!
//! A witness is made small in two steps. First the shortest prefix of the answers that fails is found. Updates that returned
//! later stay in, without their answers: sequential consistency may explain a read by a write that was called later. Then as
//! many answers as possible are forgotten (`blame`), and the sentence lists the rest, session by session.

mod blame;
mod plain;
mod problem;
mod saturation;
mod search;

use crate::explain::witness_text::Words;
use crate::history::observation::{Observations, Outcome};
use crate::linearizability;
use crate::{Checker, Input, Unknown, Verdict, Witness, texts};
use netsplit_sim::collections::sorting::InOrder;
use problem::Problem;

pub const CHECKER: Checker =
    Checker { name: "sequential", title: texts::SEQUENTIAL, explanation: texts::SEQUENTIAL_MEANS, check };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Holds,
    Impossible,
    OutOfSteps,
}

/// The most steps that the question of linearizability is worth.
const STEPS_FOR_LINEARIZABLE: u64 = 300_000;

fn check(input: &Input<'_>, budget: u64) -> Verdict {
    let observations = input.observations;
    if let Some(witness) = siblings(observations) {
        return Verdict::Broken(witness);
    }
    if let Some(operations) = plain::refuted(observations) {
        return Verdict::Broken(blame::of(observations, operations));
    }
    let for_linearizable = STEPS_FOR_LINEARIZABLE.min(budget / 2);
    if (linearizability::CHECKER.check)(input, for_linearizable) == Verdict::Holds {
        return Verdict::Holds;
    }
    // What it spent is not told exactly; it is no more than this.
    let mut spent = for_linearizable;
    match decide(&Problem::whole(observations), budget, &mut spent) {
        Answer::Holds => Verdict::Holds,
        Answer::Impossible => Verdict::Broken(blame::witness(observations)),
        Answer::OutOfSteps => Verdict::Unknown(Unknown { spent, reason: texts::too_many_orders(spent) }),
    }
}

/// Decides a problem within a budget, to which it adds what it spent.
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

/// A register that showed several values at once.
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
    let words = Words::of(observations);
    let sentence = texts::several_in_register(words.short_on_key(read), words.answer(read));
    Some(Witness::new(observations, Some(read), vec![read.id], sentence))
}
