//! An assignment consists of a starting cluster, the parts of it that students may change, and goals that are
//! checked by running it.
//!
//! A student submits a token, which contains a name and a link but no result. The grader runs the submitted
//! cluster through the assignment's trials with the assignment's seed, so a student can't forge a passing
//! token.
//!
//! In place of a cluster, an assignment can name one of the [`puzzles`] or the [`exercises`].

pub mod contrast;
pub mod exercises;
pub mod goals;
pub mod guessing;
pub mod judge;
pub mod marks;
pub mod outage;
pub mod puzzles;
pub mod rules;
pub mod solutions;
mod stored;
mod texts;
pub mod token;
pub mod trials;
pub mod victim;

use netsplit_scenario::link::open;
use netsplit_scenario::link::{self, percent_decoded};
use netsplit_scenario::{Problem, Scenario};
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

pub use rules::Permission;

/// The maximum number of goals. This limit and [`WORDS`] keep an assignment small enough for a link.
pub const GOALS: usize = 6;
pub const WORDS: (usize, usize) = (1_500, 200);
/// This prefix replaces a link's version number to mark an assignment as a puzzle.
pub const PUZZLE: &str = "puzzle.";
/// The same for an exercise. It also begins the link in a token for an exercise.
pub const EXERCISE: &str = "exercise.";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assignment {
    pub terms: Terms,
    /// The link of the cluster that every student begins with, or [`PUZZLE`] or [`EXERCISE`] and a name.
    /// The edition of an exercise's tests comes before its name.
    pub start: String,
    /// Whether tokens must have a checksum, so that a token without one counts as edited. This is the only
    /// difference between versions 1 and 2 of the link format.
    pub wants_check: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Terms {
    pub words: String,
    pub free: Vec<Permission>,
    pub goals: Vec<Goal>,
    /// How many goals a solution has to meet, or 0 for all of them.
    pub goals_needed: u8,
    /// Sites within this distance of a failing site fail too.
    pub site_distance_km: u16,
    /// The nodes that can't be moved or removed.
    pub fixed_nodes: Vec<u16>,
    /// The link of an [`outage::Outage`], or empty.
    pub outage: String,
    /// Whether each test that an exercise's starter fails earns its part of the points.
    pub has_partial_credit: bool,
}

/// Links store these fields and their variants by position, so their order must not change.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Goal {
    pub says: String,
    pub trial: Trial,
    /// The condition to meet, in the language of [`netsplit_scenario::claims::condition`].
    pub condition: String,
}

/// The failures under which a goal is tested. With `AnyMachine` and `AnySite`, there is one run for each node
/// or site, which is first partitioned away and then wiped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trial {
    #[default]
    Calm,
    AnyMachine,
    AnySite,
    Outage,
}

impl Terms {
    /// How many goals a solution has to meet.
    pub fn needed(&self) -> usize {
        match self.goals_needed {
            0 => self.goals.len(),
            count => self.goals.len().min(count.into()),
        }
    }
}

impl Trial {
    pub const ALL: [Self; 4] = [Self::Calm, Self::AnyMachine, Self::AnySite, Self::Outage];

    pub fn words(self) -> &'static str {
        texts::TRIALS[self as usize]
    }
}

impl Assignment {
    /// Creates an assignment with default goals that involve a trade-off, for the lecturer to edit.
    pub fn new(start: String) -> Self {
        let goals = goals::DEFAULTS.map(goals::Kind::default_goal).into();
        let free =
            vec![Permission::NodeCount, Permission::Placement, Permission::Replication, Permission::Sharding];
        let terms = Terms { words: texts::AN_ASSIGNMENT.to_owned(), free, goals, ..Terms::default() };
        Self { terms, start, wants_check: true }
    }

    pub fn of_puzzle(name: &str) -> Self {
        let goals = vec![puzzles::solve()];
        let terms = Terms {
            words: texts::A_PUZZLE.to_owned(),
            free: vec![Permission::Faults],
            goals,
            ..Terms::default()
        };
        Self { terms, start: format!("{PUZZLE}{name}"), wants_check: true }
    }

    /// It has no goals, because the exercise has its own tests.
    pub fn of_exercise(id: &str) -> Self {
        let terms =
            Terms { words: texts::AN_EXERCISE.to_owned(), has_partial_credit: true, ..Terms::default() };
        Self { terms, start: format!("{EXERCISE}{}{id}", exercises::EDITION), wants_check: true }
    }

    /// The id of its exercise, if it is one.
    pub fn exercise(&self) -> Option<&str> {
        exercises::edition_and_id(self).map(|(_, id)| id)
    }

    /// Whether students change a cluster, as opposed to solving a puzzle or an exercise.
    pub fn is_design(&self) -> bool {
        self.puzzle().is_none() && self.exercise().is_none()
    }

    /// A warning for whoever grades it, if its cluster is from an earlier version.
    pub fn remark(&self) -> Option<&'static str> {
        link::is_earlier(&self.start).then_some(texts::EARLIER_VERSION)
    }

    /// The name of its puzzle, if it is one.
    pub fn puzzle(&self) -> Option<&str> {
        self.start.strip_prefix(PUZZLE)
    }

    /// A goal in words, with the failure that it is tested under. A puzzle or a budget has no such failure.
    pub fn wording(&self, goal: &Goal) -> String {
        if self.puzzle().is_some() || goal.is_budget() {
            goal.says.clone()
        } else {
            format!("{} {}", goal.says, goal.trial.words())
        }
    }

    /// Encodes the assignment as the part of a URL after `#/task/`, or after an exercise's `#assignment=`.
    pub fn code(&self) -> String {
        format!("{}.{}!{}", 1 + u8::from(self.wants_check), stored::write(&self.terms), self.start)
    }

    /// Decodes an assignment from its code, or from a whole URL.
    pub fn read(address: &str) -> Result<Self, String> {
        let assignment = Self::unpack(address)?;
        if assignment.is_design() {
            if open(&assignment.start)?.protocol.script.is_some() {
                return Err(texts::SCRIPTED_START.to_owned());
            }
            outage::Outage::of(&assignment.terms)?;
        }
        Ok(assignment)
    }

    /// Like [`Self::read`], but doesn't open a design's cluster.
    fn unpack(address: &str) -> Result<Self, String> {
        let address = percent_decoded(address.trim());
        let code = code_in(&address).unwrap_or(&address).split(['/', '&']).next();
        let (form, rest) = code.and_then(|code| code.split_once('.')).ok_or(texts::NO_ASSIGNMENT)?;
        let (terms, start) =
            rest.split_once('!').filter(|_| matches!(form, "1" | "2")).ok_or(texts::NO_ASSIGNMENT)?;
        let terms = stored::read(terms)
            .filter(|terms: &Terms| terms.goals.len() <= GOALS)
            .ok_or(texts::DAMAGED_ASSIGNMENT)?;
        // A token has the checksum of the code, so nothing that a mail or a course site has added may stay in it.
        Ok(Self { terms, start: link::payload(start), wants_check: form == "2" })
    }
}

/// The rest of an assignment's address, from its code on. `None` for any other text.
pub fn code_in(address: &str) -> Option<&str> {
    let after = |mark: &str| Some(address.rsplit_once(mark)?.1);
    after("#/task/").or_else(|| after(&format!("#{}=", exercises::FRAGMENT)))
}

fn first_problem(problems: Vec<Problem>) -> String {
    problems.first().map(ToString::to_string).unwrap_or_default()
}

/// Empty if the scenario is too large for a link.
pub fn link_of(scenario: Scenario) -> String {
    link::encode(&link::SharedRun { scenario, until: Time::ZERO, hash: None }).unwrap_or_default()
}

#[cfg(test)]
mod tests;
