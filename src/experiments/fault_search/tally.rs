//! Counts the outcomes of a search's runs. Outcomes can arrive in any order, but are counted in the order of
//! their run numbers.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Held,
    /// A checker was inconclusive, or no operation succeeded.
    Undecided,
    Broke,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub held: u32,
    pub undecided: u32,
    /// The outcomes that aren't counted yet: the first violation, and runs that finished before a
    /// lower-numbered one.
    ahead: BTreeMap<u32, Outcome>,
}

impl Tally {
    pub fn add(&mut self, number: u32, outcome: Outcome) {
        self.ahead.insert(number, outcome);
        while self.first_violation().is_none() {
            match self.ahead.remove(&self.counted()) {
                Some(Outcome::Held) => self.held += 1,
                Some(_) => self.undecided += 1,
                None => break,
            }
        }
    }

    /// The number of runs before the first one that is unfinished or has a violation.
    pub fn counted(&self) -> u32 {
        self.held + self.undecided
    }

    /// The number of the first run that violated a guarantee, once all earlier runs have finished.
    pub fn first_violation(&self) -> Option<u32> {
        Some(self.counted()).filter(|next| self.ahead.get(next) == Some(&Outcome::Broke))
    }
}
