//! Which write each read saw.
//!
//! Where every value is written once, the value tells. Where several writes wrote the same value, or a compare-and-set
//! failed (it saw any value but one), there is a choice, and a model holds if one choice for all of them is good. More
//! knowledge never removes a bad pattern. So a choice that is bad with all others still open is struck out; the rest is
//! tried one read after another until all fit or the steps are spent.

use crate::models::causality::patterns::BadPattern;
use crate::models::causality::{Graph, NodeIndex, Sees};
use netsplit_sim::collections::sorting::InOrder;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// Nothing is said about it.
    Open,
    /// The value that the key begins with.
    First,
    Write(NodeIndex),
    Nowhere,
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
    /// The choice of origins that it is about.
    pub(crate) origins: Vec<Origin>,
    /// Whether other choices are broken in other ways.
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

    /// Allows as many steps again as in the beginning.
    pub(crate) fn refill(&mut self) {
        self.left = self.budget;
    }

    pub(crate) fn are_spent(&self) -> bool {
        self.left == 0
    }
}

pub(crate) type Choices = fn(&Graph<'_>, NodeIndex) -> Vec<Origin>;

/// Everything that a node may have seen: any write of that value, whenever it was called.
pub(crate) fn any(graph: &Graph<'_>, index: NodeIndex) -> Vec<Origin> {
    let node = graph.node(index);
    let mut choices: Vec<Origin> = match node.sees {
        Sees::Nothing => return vec![Origin::Open],
        Sees::Value(value) => {
            let writers = graph.writers(node.key, value).iter().map(|&writer| Origin::Write(writer));
            writers.chain(value.is_none().then_some(Origin::First)).collect()
        }
        Sees::Not(value) => {
            let writers = graph.all_writers(node.key);
            let others = writers.filter(|&writer| graph.node(writer).writes != Some(value));
            others.map(Origin::Write).chain(value.is_some().then_some(Origin::First)).collect()
        }
    };
    choices.retain(|&choice| choice != Origin::Write(index));
    if choices.is_empty() {
        choices.push(Origin::Nowhere);
    }
    choices
}

/// Looks for a choice that `judge` finds nothing wrong with, for the answers of `readers` that were given until an event.
pub(crate) fn settle(
    graph: &Graph<'_>,
    readers: impl Iterator<Item = NodeIndex>,
    until: u64,
    choices: Choices,
    steps: &mut Steps,
    mut judge: impl FnMut(&[Origin], &mut Steps) -> Option<BadPattern>,
) -> Answer {
    let mut origins = vec![Origin::Open; graph.nodes.len()];
    let mut unclear: Vec<(NodeIndex, Vec<Origin>)> = Vec::new();
    for index in readers {
        let node = graph.node(index);
        if node.sees == Sees::Nothing || node.is_sure() && node.returned > until {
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
    if let Some(bad) = judge(&origins, steps) {
        return broken(bad, &origins, false);
    }
    if unclear.is_empty() {
        return if steps.are_spent() { Answer::OutOfSteps } else { Answer::Holds };
    }
    // What looks most likely, all at once.
    for (index, choices) in &mut unclear {
        prefer(graph, *index, choices, &origins);
        origins[*index as usize] = choices[0];
    }
    let Some(bad) = judge(&origins, steps) else {
        return if steps.are_spent() { Answer::OutOfSteps } else { Answer::Holds };
    };
    let likely = broken(bad, &origins, true);
    for (index, _) in &unclear {
        origins[*index as usize] = Origin::Open;
    }
    // What is bad by itself goes; half of the steps are kept for the search.
    let enough = steps.left / 2;
    for (index, choices) in &mut unclear {
        if steps.left < enough {
            break;
        }
        let only = choices.len() == 1;
        choices.retain(|&choice| {
            origins[*index as usize] = choice;
            steps.are_spent() || judge(&origins, steps).is_none()
        });
        origins[*index as usize] = Origin::Open;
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
            (origins[*index as usize], tried[depth]) = (Origin::Open, 0);
            if depth == 0 {
                return likely;
            }
            depth -= 1;
            tried[depth] += 1;
            continue;
        };
        origins[*index as usize] = choice;
        if judge(&origins, steps).is_none() {
            depth += 1;
        } else {
            tried[depth] += 1;
        }
    }
    Answer::OutOfSteps
}

/// Puts the likely ones first: what the session itself touched last, then the write called last before the answer, then
/// what the key begins with, and at the end writes that were called after the answer.
fn prefer(graph: &Graph<'_>, index: NodeIndex, choices: &mut [Origin], origins: &[Origin]) {
    let node = graph.node(index);
    let own = graph.sessions[node.session as usize].iter().rev().find_map(|&other| {
        if graph.node(other).key != node.key || !graph.is_in_session_before(other, index) {
            return None;
        }
        match (graph.node(other).writes, origins[other as usize]) {
            (Some(_), _) => Some(Origin::Write(other)),
            (None, Origin::Open) => None,
            (None, origin) => Some(origin),
        }
    });
    choices.put_in_order_by_key(|&choice| match choice {
        choice if Some(choice) == own => (0, 0),
        Origin::Write(writer) => match graph.node(writer).invoked {
            invoked if invoked < node.returned => (1, u64::MAX - invoked),
            invoked => (3, invoked),
        },
        Origin::First => (2, 0),
        Origin::Open | Origin::Nowhere => (4, 0),
    });
}
