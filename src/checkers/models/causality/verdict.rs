//! From a history and a question to a verdict.

use crate::explain::witness_text::Words;
use crate::linearizability;
use crate::models::causality::origins::{Answer, Steps, Violation};
use crate::models::causality::{Graph, NEVER, Sees, order, witness};
use crate::{Input, Unknown, Verdict, texts};
use netsplit_sim::collections::sorting::InOrder;

/// The most steps for the question whether the history is linearizable.
const LINEARIZABLE_FIRST: u64 = 100_000;

/// Judges a history by one of the weak models. `ask` judges the answers given until an event.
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
    } else if graph.is_ambiguous() && is_one_copy(input, &mut steps) {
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
            Verdict::Unknown(Unknown { spent, reason })
        }
        Answer::Holds => match graph.unclear {
            None => Verdict::Holds,
            Some(operation) => {
                let words = Words::of(input.observations);
                let operation = &input.observations.operations[operation.index()];
                let answered = format!("{} {}", words.short_on_key(operation), words.answer(operation));
                Verdict::Unknown(Unknown { spent: steps.spent, reason: texts::only_registers(answered) })
            }
        },
    }
}

/// Where it is not clear which write each read saw, the search for it may be long. A linearizable history, which is soon
/// found out, keeps every model that is judged here.
fn is_one_copy(input: &Input<'_>, steps: &mut Steps) -> bool {
    let budget = LINEARIZABLE_FIRST.min(steps.left);
    let is_one_copy = (linearizability::CHECKER.check)(input, budget) == Verdict::Holds;
    if !is_one_copy {
        steps.spend(budget / 4);
    }
    is_one_copy
}

/// The earliest event whose answer breaks the model together with those before, and how. To forget an answer never
/// breaks anything, so halving finds it. When the steps are spent, it is the earliest that is known.
fn earliest(
    graph: &Graph<'_>,
    mut violation: Violation,
    steps: &mut Steps,
    ask: impl Fn(&Graph<'_>, u64, &mut Steps) -> Answer,
) -> (Option<u64>, Violation) {
    let mut events: Vec<u64> = graph
        .nodes
        .iter()
        .filter(|node| node.is_sure() && node.sees != Sees::Nothing)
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
