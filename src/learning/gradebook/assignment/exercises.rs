//! The links of an assignment that is an exercise. Students solve it on the exercise's page, which uses only this file and
//! [`super::token`]. [`super::solutions`] grades their tokens.

use netsplit_exercises::{Exercise, address};
use serde::{Deserialize, Serialize};

use super::{Assignment, EXERCISE, texts};

/// The part of the page's fragment that holds the assignment's code.
pub const FRAGMENT: &str = "assignment";
/// The exercise that a new assignment starts with.
pub const FIRST: &str = "survive-a-crash";
/// The edition of the tests, which a new assignment has before its exercise's id. The first edition has no
/// mark.
pub(super) const EDITION: &str = "4.";
const THIRD_EDITION: &str = "3.";
const SECOND_EDITION: &str = "2.";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Edition {
    First,
    Second,
    /// The last one that allows redirects everywhere.
    Third,
    Current,
}

impl Edition {
    pub(super) fn runs(self, exercise: &Exercise) -> u32 {
        match self {
            Self::First => exercise.first_edition_runs(),
            Self::Second => exercise.second_edition_runs(),
            Self::Third | Self::Current => exercise.search.runs,
        }
    }
}

/// The runs of the fault search that count for a grade. An assignment keeps those that it was set with.
pub fn graded_runs(assignment: &Assignment, exercise: &Exercise) -> u32 {
    edition_and_id(assignment).map_or(Edition::Current, |(edition, _)| edition).runs(exercise)
}

/// Gives an exercise today's tests. Any other assignment stays as it is.
pub fn update_tests(assignment: &mut Assignment) {
    if let Some(id) = assignment.exercise() {
        assignment.start = Assignment::of_exercise(id).start;
    }
}

/// `None` unless the assignment is an exercise.
pub(super) fn edition_and_id(assignment: &Assignment) -> Option<(Edition, &str)> {
    let rest = assignment.start.strip_prefix(EXERCISE)?;
    [
        (Edition::Current, EDITION),
        (Edition::Third, THIRD_EDITION),
        (Edition::Second, SECOND_EDITION),
        (Edition::First, ""),
    ]
    .into_iter()
    .find_map(|(edition, mark)| Some((edition, rest.strip_prefix(mark)?)))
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
