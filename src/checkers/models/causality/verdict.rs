//! The driver that the causal checkers share. It builds the graph, runs a check, and finds the earliest
//! violation.

use crate::explain::witness_text::WitnessText;
use crate::linearizability;
use crate::models::causality::origins::{Answer, Steps, Violation};
use crate::models::causality::{Graph, NEVER, Sees, order, witness};
use crate::{Doubt, Input, Unknown, Verdict, texts};
use netsplit_sim::collections::sorting::InOrder;

/// The budget for the preliminary linearizability check.
const LINEARIZABLE_FIRST: u64 = 100_000;

/// Checks a history against one of the weak models. `ask` checks the responses up to a given event.
pub(crate) fn verdict(
    input: &Input<'_>,
    budget: u64,
    ask: impl Fn(&Graph<'_>, u64, &mut Steps) -> Answer,
) -> Verdict {
    let graph = Graph::of(input.observations);
    let mut steps = Steps::of(budget);
    let cost = order::cost(&graph);
    let answer = if cost > budget {
        Answer::OutOfSteps
    } else if graph.is_ambiguous() && is_linearizable(input, &mut steps) {
        Answer::Holds
    } else {
        ask(&graph, NEVER, &mut steps)
    };
    match answer {
        Answer::Broken(violation) => {
            let (event, violation) = earliest(&graph, *violation, &mut steps, ask);
            Verdict::Broken(witness::witness(&graph, &violation, event))
        }
        Answer::OutOfSteps => {
            let spent = steps.spent;
            let reason = if spent == 0 { texts::TOO_LONG.into() } else { texts::too_many_choices(spent) };
            Verdict::out_of_steps(spent, reason)
        }
        Answer::Holds => match graph.unclear {
            None => Verdict::Holds,
            Some(operation) => {
                let wording = WitnessText::of(input.observations);
                let operation = &input.observations.operations[operation.index()];
                let answered = format!("{} {}", wording.short_on_key(operation), wording.answer(operation));
                let reason = texts::only_registers_and_sets(answered);
                Verdict::Unknown(Unknown { spent: steps.spent, doubt: Doubt::Input, reason })
            }
        },
    }
}

/// Checks linearizability, which is usually fast and implies every model here. This can avoid a long search
/// when reads have several possible origins.
fn is_linearizable(input: &Input<'_>, steps: &mut Steps) -> bool {
    let budget = LINEARIZABLE_FIRST.min(steps.left);
    let is_linearizable = (linearizability::CHECKER.check)(input, budget) == Verdict::Holds;
    if !is_linearizable {
        steps.spend(budget / 4);
    }
    is_linearizable
}

/// Finds the earliest response that violates the model together with the earlier ones, and returns its event
/// and the violation. Ignoring a response never causes a violation, so a binary search works. If the budget
/// runs out, the result is the earliest found so far.
fn earliest(
    graph: &Graph<'_>,
    mut violation: Violation,
    steps: &mut Steps,
    ask: impl Fn(&Graph<'_>, u64, &mut Steps) -> Answer,
) -> (Option<u64>, Violation) {
    let mut events: Vec<u64> = graph
        .nodes
        .iter()
        .filter(|node| node.has_known_outcome() && node.sees != Sees::Nothing)
        .map(|node| node.returned)
        .collect();
    events.put_in_order();
    steps.refill();
    let (mut fits, mut breaks) = (0, events.len());
    while fits < breaks && !steps.are_spent() {
        let middle = fits.midpoint(breaks);
        match ask(graph, events[middle], steps) {
            Answer::Broken(earlier) => (breaks, violation) = (middle, *earlier),
            Answer::Holds | Answer::OutOfSteps => fits = middle + 1,
        }
    }
    (events.get(breaks).or(events.last()).copied(), violation)
}
