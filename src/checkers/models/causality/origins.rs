//! Chooses the reads-from relation: the write that each read saw.
//!
//! If every value is written once, the value identifies the write. If several writes have the same value, or
//! a compare-and-set failed (and so saw any value but one), there is a choice. A model holds if some
//! combination of choices has no bad pattern. Assigning more origins never removes a bad pattern, so a choice
//! that is bad while all others are unassigned is eliminated. The remaining choices are tried one read at a
//! time, until all fit or the budget runs out.

use crate::models::causality::patterns::BadPattern;
use crate::models::causality::{Graph, NodeIndex, Sees};
use netsplit_sim::collections::sorting::InOrder;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// No origin is assigned, so the node constrains nothing.
    Unassigned,
    /// The key's initial value.
    Initial,
    Write(NodeIndex),
    /// The insertions of the elements that a read of a set returned.
    Insertions,
    /// Like `Insertions`, but only those that were called before the read returned.
    EarlyInsertions,
    /// No operation wrote the value.
    ThinAir,
}

#[derive(Clone, Debug)]
pub(crate) enum Answer {
    Holds,
    Broken(Box<Violation>),
    OutOfSteps,
}

#[derive(Clone, Debug)]
pub(crate) struct Violation {
    pub(crate) bad: BadPattern,
    /// The choice of origins in which the bad pattern occurs.
    pub(crate) origins: Vec<Origin>,
    /// Whether other choices were possible, and have bad patterns of their own.
    pub(crate) is_one_of_several: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Steps {
    budget: u64,
    pub(crate) left: u64,
    pub(crate) spent: u64,
}

impl Steps {
    pub(crate) fn of(budget: u64) -> Self {
        Self { budget, left: budget, spent: 0 }
    }

    pub(crate) fn spend(&mut self, steps: u64) {
        self.left = self.left.saturating_sub(steps);
        self.spent = self.spent.saturating_add(steps);
    }

    /// Restores the full budget.
    pub(crate) fn refill(&mut self) {
        self.left = self.budget;
    }

    pub(crate) fn are_spent(&self) -> bool {
        self.left == 0
    }
}

pub(crate) type Choices = fn(&Graph<'_>, NodeIndex) -> Vec<Origin>;

/// Every possible origin of a node's result, including writes that were called after it returned.
pub(crate) fn any(graph: &Graph<'_>, index: NodeIndex) -> Vec<Origin> {
    let node = graph.node(index);
    let mut choices: Vec<Origin> = match node.sees {
        Sees::Nothing => return vec![Origin::Unassigned],
        Sees::Elements if graph.thin_air_element(index).is_some() => return vec![Origin::ThinAir],
        Sees::Elements => return vec![Origin::Insertions],
        Sees::Value(value) => {
            let writers = graph.writers(node.key, value).iter().map(|&writer| Origin::Write(writer));
            writers.chain(value.is_none().then_some(Origin::Initial)).collect()
        }
        Sees::Not(value) => {
            let writers = graph.all_writers(node.key);
            let others = writers.filter(|&writer| graph.node(writer).writes != Some(value));
            others.map(Origin::Write).chain(value.is_some().then_some(Origin::Initial)).collect()
        }
    };
    choices.retain(|&choice| choice != Origin::Write(index));
    if choices.is_empty() {
        choices.push(Origin::ThinAir);
    }
    choices
}

/// Searches for a choice of origins in which `find_pattern` finds no bad pattern. Only the responses to
/// `readers` up to the event `until` count.
pub(crate) fn assign(
    graph: &Graph<'_>,
    readers: impl Iterator<Item = NodeIndex>,
    until: u64,
    choices: Choices,
    steps: &mut Steps,
    mut find_pattern: impl FnMut(&[Origin], &mut Steps) -> Option<BadPattern>,
) -> Answer {
    let mut origins = vec![Origin::Unassigned; graph.nodes.len()];
    let mut unclear: Vec<(NodeIndex, Vec<Origin>)> = Vec::new();
    for index in readers {
        let node = graph.node(index);
        if node.sees == Sees::Nothing || node.has_known_outcome() && node.returned > until {
            continue;
        }
        match choices(graph, index) {
            choices if choices.len() == 1 => origins[index as usize] = choices[0],
            choices => unclear.push((index, choices)),
        }
    }
    let broken = |bad, origins: &[Origin], is_one_of_several| {
        Answer::Broken(Box::new(Violation { bad, origins: origins.to_vec(), is_one_of_several }))
    };
    if let Some(bad) = find_pattern(&origins, steps) {
        return broken(bad, &origins, false);
    }
    if unclear.is_empty() {
        return if steps.are_spent() { Answer::OutOfSteps } else { Answer::Holds };
    }
    // First try the likeliest origin for every read at once.
    for (index, choices) in &mut unclear {
        prefer(graph, *index, choices, &origins);
        origins[*index as usize] = choices[0];
    }
    let Some(bad) = find_pattern(&origins, steps) else {
        return if steps.are_spent() { Answer::OutOfSteps } else { Answer::Holds };
    };
    let likely = broken(bad, &origins, true);
    for (index, _) in &unclear {
        origins[*index as usize] = Origin::Unassigned;
    }
    // Eliminate the choices that are bad by themselves, but keep half of the budget for the search.
    let enough = steps.left / 2;
    for (index, choices) in &mut unclear {
        if steps.left < enough {
            break;
        }
        let only = choices.len() == 1;
        choices.retain(|&choice| {
            origins[*index as usize] = choice;
            steps.are_spent() || find_pattern(&origins, steps).is_none()
        });
        origins[*index as usize] = Origin::Unassigned;
        if choices.is_empty() && !steps.are_spent() {
            return likely;
        }
        if choices.len() == 1 && !only {
            origins[*index as usize] = choices[0];
        }
    }
    let mut tried = vec![0; unclear.len()];
    let mut depth = 0;
    while !steps.are_spent() {
        let Some((index, choices)) = unclear.get(depth) else { return Answer::Holds };
        let Some(&choice) = choices.get(tried[depth]) else {
            (origins[*index as usize], tried[depth]) = (Origin::Unassigned, 0);
            if depth == 0 {
                return likely;
            }
            depth -= 1;
            tried[depth] += 1;
            continue;
        };
        origins[*index as usize] = choice;
        if find_pattern(&origins, steps).is_none() {
            depth += 1;
        } else {
            tried[depth] += 1;
        }
    }
    Answer::OutOfSteps
}

/// Sorts the choices by likelihood: the session's own last write or read of the key, then the writes called
/// before the response (latest first), then the initial value, and finally the writes called after the
/// response.
fn prefer(graph: &Graph<'_>, index: NodeIndex, choices: &mut [Origin], origins: &[Origin]) {
    let node = graph.node(index);
    let own = graph.sessions[node.session as usize].iter().rev().find_map(|&other| {
        if graph.node(other).key != node.key || !graph.is_in_session_before(other, index) {
            return None;
        }
        match (graph.node(other).writes, origins[other as usize]) {
            (Some(_), _) => Some(Origin::Write(other)),
            (None, Origin::Unassigned) => None,
            (None, origin) => Some(origin),
        }
    });
    choices.put_in_order_by_key(|&choice| match choice {
        choice if Some(choice) == own => (0, 0),
        Origin::Write(writer) => match graph.node(writer).invoked {
            invoked if invoked < node.returned => (1, u64::MAX - invoked),
            invoked => (3, invoked),
        },
        Origin::Initial => (2, 0),
        _ => (4, 0),
    });
}
