//! The “Break it” puzzles that can be set as an assignment, and how a submission to one is graded.
//!
//! Their scene files are compiled in, so that the command line can grade them without the site.

use netsplit_content::diagram::puzzle::Puzzle;
use netsplit_content::scene::read;
use netsplit_content::{Performer, Scene};
use netsplit_scenario::Scenario;
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::describe::units;
use netsplit_scenario::format::toml_tree;

use super::judge::{Reached, parse};
use super::texts;
use super::{Goal, Terms, Trial};

macro_rules! files {
    ($($chapter:literal / $name:literal,)*) => {
        &[$(($chapter, $name, include_str!(concat!("../../../../static/chapters/", $chapter, "/", $name, ".toml")))),*]
    };
}

/// The puzzle that a new assignment starts with.
pub const FIRST: &str = "break-commit";

/// The chapter, the name and the text of each puzzle.
const FILES: &[(u8, &str, &str)] = files![
    3 / "break-lamport",
    3 / "break-fifo",
    3 / "break-causal",
    3 / "break-total-order",
    4 / "break-acknowledgement",
    4 / "break-commit",
    4 / "break-leader-reads",
    4 / "break-promise",
    4 / "break-memory",
    5 / "break-quorum",
    5 / "break-hint",
    5 / "break-register",
    5 / "break-snapshot",
];

/// The measure that is 1 once the puzzle's own goal is met.
const SOLVED: &str = "solved";

/// Each puzzle's chapter, name and title.
pub fn all() -> Vec<(u8, &'static str, String)> {
    FILES.iter().filter_map(|&(chapter, name, _)| Some((chapter, name, scene(name)?.title))).collect()
}

fn scene(name: &str) -> Option<Scene> {
    let (.., text) = FILES.iter().find(|(_, own, _)| *own == name)?;
    read::scene(&format!("{name}.toml"), &toml_tree::read(text).ok()?, &[]).ok()
}

pub fn open(name: &str) -> Result<Puzzle, String> {
    scene(name).and_then(Puzzle::new).ok_or_else(|| texts::no_such_puzzle(name))
}

pub(super) fn solve() -> Goal {
    Goal { says: texts::SOLVE_THE_PUZZLE.to_owned(), trial: Trial::Calm, condition: SOLVED.to_owned() }
}

/// The optional second goal.
pub fn within_par() -> Goal {
    let condition = format!("edits <= par and {SOLVED}");
    Goal { says: texts::WITHIN_PAR.to_owned(), trial: Trial::Calm, condition }
}

pub(super) fn judge(terms: &Terms, puzzle: &Puzzle, run: &Scenario) -> Result<Vec<Reached>, String> {
    let player = puzzle.play(run).ok_or(texts::NOT_THIS_PUZZLE)?;
    let dialogue = player.dialogue();
    let value = |measure: &Measure| match measure.name.as_str() {
        SOLVED => Some(f64::from(!dialogue.waits)),
        _ => (dialogue.measured)(measure)?.number(),
    };
    let reach = |(number, goal): (usize, &Goal)| {
        let measured = match (goal.condition == SOLVED, dialogue.waits) {
            (true, true) => texts::NOT_SOLVED_YET.to_owned(),
            (true, false) => texts::IS_SOLVED.to_owned(),
            (false, _) => texts::edits_and_par(dialogue.render("{edits}"), dialogue.render("{par}")),
        };
        Ok(Reached {
            holds: parse(goal, number)?.holds(&value) == Some(true),
            measured,
            ..Reached::default()
        })
    };
    (1..).zip(&terms.goals).map(reach).collect()
}

/// Submissions are grouped by their number of edits.
pub(super) fn approach(start: &Scenario, run: &Scenario) -> Vec<String> {
    let edits = run.script.iter().filter(|step| !start.script.contains(step)).count();
    vec![units::count(edits as u64, texts::EDIT)]
}
