//! The links of an assignment that is an exercise. Students solve it on the exercise's page, which uses only this file and
//! [`super::token`]. [`super::solutions`] grades their tokens.

use netsplit_exercises::{Exercise, address};

use super::{Assignment, EXERCISE, texts};

/// The part of the page's fragment that holds the assignment's code.
pub const FRAGMENT: &str = "assignment";
/// The exercise that a new assignment starts with.
pub const FIRST: &str = "survive-a-crash";
/// The edition of the tests, which a new assignment has before its exercise's id. The first edition has no
/// mark.
pub(super) const EDITION: &str = "2.";

/// The runs of the fault search that count for a grade. An assignment keeps those that it was set with.
pub fn graded_runs(assignment: &Assignment, exercise: &Exercise) -> u32 {
    if is_first_edition(assignment) { exercise.first_edition_runs() } else { exercise.search.runs }
}

pub(super) fn is_first_edition(assignment: &Assignment) -> bool {
    assignment.start.strip_prefix(EXERCISE).is_some_and(|rest| !rest.starts_with(EDITION))
}

/// The address for students, from the site's root. `None` unless the assignment is an exercise.
pub fn student_address(assignment: &Assignment) -> Option<String> {
    Some(format!("{}#{FRAGMENT}={}", address::page(assignment.exercise()?), assignment.code()))
}

/// Decodes an assignment on the page of the exercise `id`.
pub fn read(code: &str, id: &str) -> Result<Assignment, String> {
    let assignment = Assignment::unpack(code).map_err(|_| texts::DAMAGED_ASSIGNMENT)?;
    if assignment.exercise() == Some(id) { Ok(assignment) } else { Err(texts::OTHER_ASSIGNMENT.to_owned()) }
}

/// The link in a token: `exercise.ID.SOURCE`. It has no scenario, so a student can't submit a cluster or tests of their own,
/// and reading it runs no script.
pub fn solution_link(id: &str, source: &str) -> String {
    format!("{EXERCISE}{id}.{}", address::pack_solution(source))
}

/// The exercise's id and the source in a [`solution_link`].
pub(crate) fn unpack(link: &str) -> Option<(&str, String)> {
    let (id, packed) = link.strip_prefix(EXERCISE)?.split_once('.')?;
    Some((id, address::unpack_solution(packed).ok()?))
}
