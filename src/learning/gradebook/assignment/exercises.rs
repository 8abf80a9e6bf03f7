//! The links of an assignment that is an exercise. Students solve it on the exercise's page, which uses only this file and
//! [`super::token`]. [`super::solutions`] grades their tokens.

use netsplit_exercises::address;

use super::{Assignment, EXERCISE, texts};

/// The part of the page's fragment that holds the assignment's code.
pub const FRAGMENT: &str = "assignment";
/// The exercise that a new assignment starts with.
pub const FIRST: &str = "survive-a-crash";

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
