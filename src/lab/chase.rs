//! The form of "Break it", and how far its hunt has got.

use netsplit_experiments::hunt::{Answer, Quarry, Tally};
use netsplit_sim::protocol::Promise;

use crate::texts::hunt as texts;
use crate::units;

pub struct Hunting {
    /// The name of its verdict.
    pub promise: String,
    pub within_contract: bool,
    pub problem: String,
    pub chase: Option<Chase>,
}

impl Default for Hunting {
    fn default() -> Self {
        let promise = Promise::NoLostWrites.checker().to_owned();
        Self { promise, within_contract: false, problem: String::new(), chase: None }
    }
}

pub struct Chase {
    pub(crate) link: String,
    pub quarry: Quarry,
    pub tally: Tally,
    /// What was hunted, since the stage may show something else by now.
    pub title: String,
    /// In how many steps the run on the stage had broken the promise, if it had.
    pub(crate) by_hand: Option<usize>,
    pub stage: Stage,
}

pub enum Stage {
    Searching,
    Answering,
    Done(Box<Answer>),
}

impl Chase {
    pub fn answer(&self) -> Option<&Answer> {
        if let Stage::Done(answer) = &self.stage { Some(answer) } else { None }
    }

    pub fn progress(&self) -> String {
        match self.tally.catch() {
            Some(_) => texts::SHRINKING.to_owned(),
            None => texts::runs_so_far(self.tally.counted(), units::grouped(self.quarry.runs.into())),
        }
    }

    /// Who needed fewer steps.
    pub fn score(&self) -> Option<String> {
        let (own, found) = (self.by_hand?, self.answer()?.found.as_ref().map(|found| found.steps.len()));
        Some(match found {
            Some(found) if found < own => texts::you_took(own),
            Some(found) if found == own => texts::A_DRAW.to_owned(),
            _ => texts::YOU_WIN.to_owned(),
        })
    }
}
