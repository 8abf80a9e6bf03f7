//! A level of the design challenges: an assignment with hints, a solution and a debrief, read from `static/challenges/`.

mod read;
#[cfg(test)]
mod tests;
mod texts;

use std::path::Path;

use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::{Problem, Scenario};

use crate::assignment::Assignment;
use crate::assignment::judge::{Reached, judge};
use crate::assignment::rules::admitted;
pub use read::read;

/// The lab and the stored progress name a level by this prefix and its id.
pub const PREFIX: &str = "level.";

#[derive(Clone, Debug, PartialEq)]
pub struct Level {
    pub id: String,
    pub file: String,
    pub title: String,
    pub assignment: Assignment,
    pub start: Scenario,
    pub solution: Scenario,
    /// A tempting design that doesn't win.
    pub mistake: Scenario,
    pub hints: Vec<String>,
    pub debrief: Debrief,
    pub incident: Option<Incident>,
    /// For the line numbers of problems that only a run reveals.
    source: Tree,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Debrief {
    pub idea: String,
    pub says: String,
    /// Why the tempting design fails.
    pub mistake: String,
    /// The path of the scene that teaches the idea.
    pub scene: String,
    pub book: String,
}

/// The real outage that a level replays.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    pub happened: String,
    pub simplified: String,
    pub post_mortem: String,
}

/// The id in a file name such as `01-shop.toml`.
pub fn id_of(file: &str) -> Option<&str> {
    let (number, id) = file.strip_suffix(".toml")?.split_once('-')?;
    let is_plain = id.bytes().all(|letter| matches!(letter, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    (number.parse::<u16>().is_ok() && is_plain && !id.is_empty()).then_some(id)
}

/// Reads the levels in a folder, in the order of their file names.
pub fn read_all(folder: &Path) -> Result<Vec<Level>, Vec<FileProblem>> {
    let levels = read_folder(folder, "toml", read)?;
    for (index, level) in levels.iter().enumerate() {
        if let Some(other) = levels[..index].iter().find(|other| other.id == level.id) {
            return Err(vec![level.problem("", texts::same_id(&other.file))]);
        }
    }
    Ok(levels)
}

impl Level {
    pub fn code(&self) -> String {
        format!("{PREFIX}{}", self.id)
    }

    pub fn problem(&self, field: &str, message: impl Into<String>) -> FileProblem {
        let problem = Problem { line: self.source.line_of(field), ..Problem::at(field, message) };
        FileProblem { file: self.file.clone(), problem }
    }

    pub fn measure_start(&self) -> Result<Vec<Reached>, FileProblem> {
        self.measure("start", &self.start)
    }

    fn measure(&self, field: &str, design: &Scenario) -> Result<Vec<Reached>, FileProblem> {
        let terms = &self.assignment.terms;
        admitted(terms, &self.start, design.clone())
            .and_then(|design| judge(terms, &design))
            .map_err(|why| self.problem(field, why.trim_end_matches('.')))
    }

    /// Checks that the solution wins, and that the start and the mistake don't.
    pub fn check(&self) -> Result<(), FileProblem> {
        let terms = &self.assignment.terms;
        let play = |field, design: &Scenario, should_win| {
            let results = self.measure(field, design)?;
            if (results.iter().filter(|goal| goal.holds).count() >= terms.needed()) == should_win {
                return Ok(());
            }
            let unexpected = (1..).zip(&results).filter(|(_, goal)| goal.holds != should_win);
            let goals: Vec<String> =
                unexpected.map(|(number, goal)| texts::goal(number, &goal.measured)).collect();
            let goals = goals.join(", ");
            Err(self.problem(
                field,
                if should_win { texts::should_win(goals) } else { texts::should_lose(goals) },
            ))
        };
        play("start", &self.start, false)?;
        play("solution", &self.solution, true)?;
        play("mistake", &self.mistake, false)
    }
}
