//! A task for a class: a cluster to begin with, what may be changed, and goals that runs judge.
//!
//! A student hands in a token: a name and a link. It holds no verdict. Its cluster is put through the lecturer's trials, with the
//! lecturer's seed, so it can't be made up without solving the task.

pub mod guessing;
pub mod judge;
pub mod marks;

use netsplit_scenario::link::{self, percent_decoded, percent_encoded};
use netsplit_scenario::{Scenario, packing};
use serde::{Deserialize, Serialize};

use crate::texts;

/// The most goals, and the most characters of the task's words and of any other text: all of it fits a link.
pub const GOALS: usize = 6;
pub const WORDS: (usize, usize) = (1_500, 200);
/// What a token of form 1 begins with.
const TOKEN: &str = "netsplit:1:";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assignment {
    pub terms: Terms,
    /// The link of the cluster that everybody begins with.
    pub start: String,
}

/// In links, form 1 is these fields and variants in this order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Terms {
    pub words: String,
    pub free: Vec<Part>,
    pub goals: Vec<Goal>,
}

/// What a student may be allowed to change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    Protocol,
    Nodes,
    Network,
    Clients,
    /// Otherwise a student's own faults are only experiments, and are left out.
    Faults,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Goal {
    pub says: String,
    pub trial: Trial,
    /// In the language of [`netsplit_scenario::condition`].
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

impl Part {
    pub const ALL: [Self; 5] = [Self::Protocol, Self::Nodes, Self::Network, Self::Clients, Self::Faults];

    pub fn words(self) -> &'static str {
        texts::PARTS[self as usize]
    }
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
        let goal = |says: &str, trial, condition: &str| Goal {
            says: says.to_owned(),
            trial,
            condition: condition.to_owned(),
        };
        let goals = vec![
            goal(texts::NOTHING_IS_LOST, Trial::AnyMachine, "thrown_away_writes + overwritten_writes = 0"),
            goal(texts::WRITES_GO_ON, Trial::AnyMachine, "write.success_share > 0"),
            goal(texts::WRITES_ARE_QUICK, Trial::Calm, "write.p99_ms < 150 and write.success_share > 0.98"),
        ];
        let terms = Terms { words: texts::A_TASK.to_owned(), free: vec![Part::Protocol, Part::Nodes], goals };
        Self { terms, start }
    }

    /// As in an address, behind `#/task/`.
    pub fn code(&self) -> String {
        format!("1.{}!{}", packing::write(&self.terms), self.start)
    }

    /// From its code, or a whole address.
    pub fn read(address: &str) -> Result<Self, String> {
        let address = percent_decoded(address.trim());
        let code = address.rsplit("#/task/").next().and_then(|rest| rest.split('/').next());
        let (terms, start) =
            code.and_then(|code| code.strip_prefix("1.")?.split_once('!')).ok_or(texts::NO_TASK)?;
        let terms = packing::read(terms)
            .filter(|terms: &Terms| terms.goals.len() <= GOALS)
            .ok_or(texts::DAMAGED_TASK)?;
        open(start).map(|_| Self { terms, start: start.to_owned() })
    }
}

pub(crate) fn open(code: &str) -> Result<Scenario, String> {
    let shared = link::decode(code)
        .map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
    Ok(shared.scenario)
}

pub fn token(name: &str, link: &str) -> String {
    format!("{TOKEN}{}:{link}:", percent_encoded(name.trim()))
}

/// The name and the link of every token in a text: a paste, mails, or the export of a course's site. Lines may be wrapped.
pub fn tokens(text: &str) -> Result<Vec<(String, String)>, String> {
    let one = |rest: &str| {
        let mut parts = rest.split(':');
        let name: String = parts.next().unwrap_or_default().split_whitespace().collect();
        let name =
            percent_decoded(&name).chars().filter(|letter| !letter.is_control()).take(WORDS.1).collect();
        (name, parts.next().unwrap_or_default().to_owned())
    };
    let all: Vec<_> = text.split(TOKEN).skip(1).map(one).collect();
    if all.is_empty() { Err(texts::NO_TOKENS.to_owned()) } else { Ok(all) }
}

#[cfg(test)]
mod tests;
