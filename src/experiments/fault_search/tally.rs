//! How the runs of a hunt ended. They come in any order, and count in the order of their numbers.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Held,
    /// A checker reached no verdict, or no client got an answer.
    Undecided,
    Broke,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub held: u32,
    pub undecided: u32,
    /// Runs that wait for one with a lower number, and the catch.
    ahead: BTreeMap<u32, Outcome>,
}

impl Tally {
    pub fn add(&mut self, number: u32, outcome: Outcome) {
        self.ahead.insert(number, outcome);
        while self.catch().is_none() {
            match self.ahead.remove(&self.counted()) {
                Some(Outcome::Held) => self.held += 1,
                Some(_) => self.undecided += 1,
                None => break,
            }
        }
    }

    /// The runs without a catch, up to the first that is still playing.
    pub fn counted(&self) -> u32 {
        self.held + self.undecided
    }

    /// The first run that broke a promise, once all before it have ended.
    pub fn catch(&self) -> Option<u32> {
        Some(self.counted()).filter(|next| self.ahead.get(next) == Some(&Outcome::Broke))
    }
}
