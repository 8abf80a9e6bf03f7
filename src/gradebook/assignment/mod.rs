//! A task for a class: a cluster to begin with, what may be changed, and goals that runs judge.
//!
//! A student hands in a token: a name and a link. It holds no verdict. Its cluster is put through the lecturer's trials, with the
//! lecturer's seed, so it can't be made up without solving the task.

pub mod contrast;
pub mod goals;
pub mod guessing;
pub mod judge;
pub mod marks;
pub mod puzzles;
mod texts;
pub mod token;

use netsplit_scenario::Scenario;
pub use netsplit_scenario::edit::parts::Part;
use netsplit_scenario::link::packing;
use netsplit_scenario::link::{self, percent_decoded};
use serde::{Deserialize, Serialize};

/// The most goals, and the most characters of the task's words and of any other text: all of it fits a link.
pub const GOALS: usize = 6;
pub const WORDS: (usize, usize) = (1_500, 200);
/// In place of a link's version, it marks an assignment that is a puzzle.
pub const PUZZLE: &str = "puzzle.";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assignment {
    pub terms: Terms,
    /// The link of the cluster that every student begins with, or [`PUZZLE`] and a puzzle's name.
    pub start: String,
    /// Form 2: it was set when tokens had check letters, so one without them was edited. Otherwise it is like form 1.
    pub wants_check: bool,
}

/// In links, form 1 is these fields and variants in this order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Terms {
    pub words: String,
    pub free: Vec<Part>,
    pub goals: Vec<Goal>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Goal {
    pub says: String,
    pub trial: Trial,
    /// In the language of [`netsplit_scenario::claims::condition`].
    pub condition: String,
}

/// The accidents that the judge causes: one run for each machine or site, which is first cut off and then destroyed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trial {
    #[default]
    Calm,
    AnyMachine,
    AnySite,
}

/// The name of a part in a sentence, such as “the nodes”.
pub fn part_name(part: Part) -> &'static str {
    texts::PARTS[part as usize]
}

impl Trial {
    pub const ALL: [Self; 3] = [Self::Calm, Self::AnyMachine, Self::AnySite];

    pub fn words(self) -> &'static str {
        texts::TRIALS[self as usize]
    }
}

impl Assignment {
    /// With goals that pull against each other, to be changed.
    pub fn new(start: String) -> Self {
        let goals = goals::DEFAULTS.map(goals::Kind::default_goal).into();
        let terms =
            Terms { words: texts::AN_ASSIGNMENT.to_owned(), free: vec![Part::Protocol, Part::Nodes], goals };
        Self { terms, start, wants_check: true }
    }

    pub fn of_puzzle(name: &str) -> Self {
        let goals = vec![puzzles::solve()];
        let terms = Terms { words: texts::A_PUZZLE.to_owned(), free: vec![Part::Faults], goals };
        Self { terms, start: format!("{PUZZLE}{name}"), wants_check: true }
    }

    /// The name of its puzzle, if it is one.
    pub fn puzzle(&self) -> Option<&str> {
        self.start.strip_prefix(PUZZLE)
    }

    /// A goal in words, with the failure that it is tested under. A puzzle has no such failure.
    pub fn wording(&self, goal: &Goal) -> String {
        if self.puzzle().is_some() {
            goal.says.clone()
        } else {
            format!("{} {}", goal.says, goal.trial.words())
        }
    }

    /// As in an address, behind `#/task/`.
    pub fn code(&self) -> String {
        format!("{}.{}!{}", 1 + u8::from(self.wants_check), packing::write(&self.terms), self.start)
    }

    /// From its code, or a whole address.
    pub fn read(address: &str) -> Result<Self, String> {
        let address = percent_decoded(address.trim());
        let code = address.rsplit("#/task/").next().and_then(|rest| rest.split('/').next());
        let (form, rest) = code.and_then(|code| code.split_once('.')).ok_or(texts::NO_ASSIGNMENT)?;
        let (terms, start) =
            rest.split_once('!').filter(|_| matches!(form, "1" | "2")).ok_or(texts::NO_ASSIGNMENT)?;
        let terms = packing::read(terms)
            .filter(|terms: &Terms| terms.goals.len() <= GOALS)
            .ok_or(texts::DAMAGED_ASSIGNMENT)?;
        if !start.starts_with(PUZZLE) {
            open(start)?;
        }
        Ok(Self { terms, start: start.to_owned(), wants_check: form == "2" })
    }
}

pub fn open(code: &str) -> Result<Scenario, String> {
    let shared = link::decode(code)
        .map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
    Ok(shared.scenario)
}

#[cfg(test)]
mod tests;
