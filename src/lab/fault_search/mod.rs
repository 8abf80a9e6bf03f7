//! “Break it”: the user tries to violate a guarantee by hand, and then workers search for the smallest set of faults that does.

mod search;
#[cfg(test)]
mod tests;
pub(crate) mod texts;

use netsplit_experiments::hunt::{Answer, Means, Quarry, Tally};
use netsplit_sim::protocol::Promise;

use crate::units;

/// The sets of faults that a search may use, each with its id and label.
pub const FAULT_SETS: [(&str, &str); 3] =
    [("all", texts::ALL_MEANS), ("faults", texts::ONLY_FAULTS), ("contract", texts::WITHIN_CONTRACT)];

pub struct FaultSearch {
    /// The name of the guarantee's checker.
    guarantee: String,
    /// One of [`FAULT_SETS`].
    means: String,
    problem: String,
    search: Option<Search>,
}

impl Default for FaultSearch {
    fn default() -> Self {
        let guarantee = Promise::NoLostWrites.checker().to_owned();
        Self { guarantee, means: FAULT_SETS[0].0.to_owned(), problem: String::new(), search: None }
    }
}

impl FaultSearch {
    pub fn search(&self) -> Option<&Search> {
        self.search.as_ref()
    }

    pub fn guarantee(&self) -> &str {
        &self.guarantee
    }

    pub fn means(&self) -> &str {
        &self.means
    }

    pub fn problem(&self) -> &str {
        &self.problem
    }

    pub(crate) fn quarry(&self) -> Quarry {
        let faults = Means::all()
            .filter(|means| self.means == "faults" && means.is_everyday() && *means != Means::ByHand);
        Quarry {
            promises: vec![self.guarantee.clone()],
            means: faults.map(|means| means.id().to_owned()).collect(),
            within_contract: self.means == "contract",
            ..Quarry::default()
        }
    }
}

pub struct Search {
    pub(crate) link: String,
    pub quarry: Quarry,
    pub tally: Tally,
    /// The title of the run that was searched, since the map may show another run by then.
    pub title: String,
    /// The number of steps in which the user had violated the guarantee, if they had.
    pub(crate) by_hand: Option<usize>,
    pub phase: Phase,
}

pub enum Phase {
    Searching,
    Answering,
    Done(Box<Answer>),
}

impl Search {
    pub fn answer(&self) -> Option<&Answer> {
        if let Phase::Done(answer) = &self.phase { Some(answer) } else { None }
    }

    pub fn progress(&self) -> String {
        match self.tally.catch() {
            Some(_) => texts::SHRINKING.to_owned(),
            None => texts::runs_so_far(self.tally.counted(), units::grouped(self.quarry.runs.into())),
        }
    }

    /// Says whether the user or the search needed fewer steps.
    pub fn score(&self) -> Option<String> {
        let (own, found) = (self.by_hand?, self.answer()?.found.as_ref().map(|found| found.steps.len()));
        Some(match found {
            Some(found) if found < own => texts::you_took(own),
            Some(found) if found == own => texts::A_DRAW.to_owned(),
            _ => texts::YOU_WIN.to_owned(),
        })
    }
}
