//! The undo and redo history. It stores actions, edits and forks as differences between scenarios.

use netsplit_sim::time::Time;

use crate::Scenario;
use crate::model::limits;
use crate::model::{Bookmark, Step};

/// One unit of undo.
#[derive(Clone, Debug)]
pub(super) struct Change {
    what: Difference,
    /// Moves of one gesture share a number.
    group: Option<u64>,
}

#[derive(Clone, Debug)]
enum Difference {
    /// Steps put into the script, each with its index.
    Added(Vec<(usize, Step)>),
    /// Steps cut off the end of the script, from this index on.
    CutOff(usize, Vec<Step>),
    /// The bookmarks to swap in.
    Marked(Vec<Bookmark>),
    /// The scenario to swap in.
    Replaced(Box<Scenario>),
}

/// Where the run begins to differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Affects {
    All,
    /// From this step, at this time.
    From(usize, Time),
    Nothing,
}

impl Affects {
    /// Where the runs of two scenarios begin to differ.
    pub(super) fn between(old: &Scenario, new: &Scenario) -> Self {
        let unscripted = |scenario: &Scenario| Scenario { script: Vec::new(), ..scenario.clone() };
        if unscripted(old) != unscripted(new) {
            return Self::All;
        }
        let index = old.script.iter().zip(&new.script).take_while(|(old, new)| old == new).count();
        let at = [old, new].into_iter().filter_map(|scenario| Some(scenario.script.get(index)?.at)).min();
        at.map_or(Self::Nothing, |at| Self::From(index, at))
    }
}

/// The edits of a session that can be undone and redone.
#[derive(Clone, Debug, Default)]
pub struct UndoHistory {
    done: Vec<Change>,
    undone: Vec<Change>,
    /// How many changes were ever made.
    made: u64,
    /// How often anything changed, undo and redo included.
    revision: u64,
}

/// The most steps and endpoints that the changes remember in all; about ten megabytes.
const WEIGHT: usize = 50_000;

impl Difference {
    fn weight(&self) -> usize {
        match self {
            Self::Added(steps) => steps.len(),
            Self::CutOff(_, steps) => steps.len(),
            Self::Marked(bookmarks) => bookmarks.len(),
            Self::Replaced(other) => {
                10 + other.nodes.len() + other.clients.len() + other.links.len() + other.script.len()
            }
        }
    }

    /// Undoes the change in a scenario, or makes it again.
    fn apply(&mut self, scenario: &mut Scenario, undo: bool) -> Affects {
        match self {
            Self::Added(steps) if undo => {
                for (index, _) in steps.iter().rev() {
                    scenario.script.remove(*index);
                }
                first(steps)
            }
            Self::Added(steps) => {
                for (index, step) in &*steps {
                    scenario.script.insert(*index, step.clone());
                }
                first(steps)
            }
            Self::CutOff(index, steps) if undo => {
                scenario.script.append(steps);
                let at = scenario.script.get(*index).map(|step| step.at);
                at.map_or(Affects::Nothing, |at| Affects::From(*index, at))
            }
            Self::CutOff(index, steps) => {
                *steps = scenario.script.split_off(*index);
                steps.first().map_or(Affects::Nothing, |step| Affects::From(*index, step.at))
            }
            Self::Marked(other) => {
                std::mem::swap(other, &mut scenario.bookmarks);
                Affects::Nothing
            }
            Self::Replaced(other) => {
                std::mem::swap(&mut **other, scenario);
                Affects::between(other, scenario)
            }
        }
    }
}

fn first(steps: &[(usize, Step)]) -> Affects {
    let index = steps.iter().map(|(index, _)| *index).min();
    let at = steps.iter().map(|(_, step)| step.at).min();
    index.zip(at).map_or(Affects::Nothing, |(index, at)| Affects::From(index, at))
}

impl UndoHistory {
    pub(super) fn added(&mut self, index: usize, step: Step, group: Option<u64>) {
        self.revision += 1;
        if let Some(Change { what: Difference::Added(steps), group: Some(last) }) = self.done.last_mut()
            && group == Some(*last)
            && self.undone.is_empty()
        {
            steps.push((index, step));
        } else {
            self.push(Difference::Added(vec![(index, step)]), group);
        }
    }

    pub(super) fn added_all(&mut self, steps: Vec<(usize, Step)>) {
        self.push(Difference::Added(steps), None);
    }

    pub(super) fn cut_off(&mut self, index: usize, steps: Vec<Step>) {
        self.push(Difference::CutOff(index, steps), None);
    }

    pub(super) fn marked(&mut self, old: Vec<Bookmark>) {
        self.push(Difference::Marked(old), None);
    }

    pub(super) fn replaced(&mut self, old: Scenario, group: Option<u64>) {
        self.revision += 1;
        if let Some(Change { what: Difference::Replaced(_), group: Some(last) }) = self.done.last()
            && group == Some(*last)
            && self.undone.is_empty()
        {
            // Undo goes back to before the first of the group.
            return;
        }
        self.push(Difference::Replaced(Box::new(old)), group);
    }

    fn push(&mut self, what: Difference, group: Option<u64>) {
        self.undone.clear();
        self.made += 1;
        self.revision += 1;
        self.done.push(Change { what, group });
        let weight = |changes: &[Change]| changes.iter().map(|change| change.what.weight()).sum::<usize>();
        while self.done.len() > 1 && (self.done.len() > limits::UNDO || weight(&self.done) > WEIGHT) {
            self.done.remove(0);
        }
    }

    /// How many units of undo were ever made, including undone ones. The moves of one gesture count once.
    pub fn made(&self) -> u64 {
        self.made
    }

    /// Increases with every change, undo and redo, so that a cached copy can detect that it is out of date.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// The scenarios that undo and redo lead to, at most `most` steps away, nearest first.
    pub(super) fn around(&self, scenario: &Scenario, most: usize) -> [Vec<Scenario>; 2] {
        [(&self.done, true), (&self.undone, false)].map(|(changes, undo)| {
            let mut scenario = scenario.clone();
            let one = |change: &Change| {
                change.what.clone().apply(&mut scenario, undo);
                scenario.clone()
            };
            changes.iter().rev().take(most).map(one).collect()
        })
    }

    /// The reverse of [`UndoHistory::around`].
    pub(super) fn leading_to([past, future]: [Vec<Scenario>; 2]) -> Self {
        let change = |other| Change { what: Difference::Replaced(Box::new(other)), group: None };
        let changes = |others: Vec<Scenario>| others.into_iter().rev().map(change).collect::<Vec<_>>();
        let (done, undone) = (changes(past), changes(future));
        Self { made: (done.len() + undone.len()) as u64, revision: 0, done, undone }
    }

    /// How many changes can be undone, and redone.
    pub(super) fn count(&self) -> [u64; 2] {
        [self.done.len() as u64, self.undone.len() as u64]
    }

    pub fn can_undo(&self) -> bool {
        !self.done.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.undone.is_empty()
    }

    pub(super) fn undo(&mut self, scenario: &mut Scenario) -> Option<Affects> {
        let mut change = self.done.pop()?;
        self.revision += 1;
        let affects = change.what.apply(scenario, true);
        // A later move of the same gesture starts a unit of its own.
        change.group = None;
        self.undone.push(change);
        Some(affects)
    }

    pub(super) fn redo(&mut self, scenario: &mut Scenario) -> Option<Affects> {
        let mut change = self.undone.pop()?;
        self.revision += 1;
        let affects = change.what.apply(scenario, false);
        self.done.push(change);
        Some(affects)
    }
}
