//! The user's work outside the runs, in the form that the undo history keeps.
//!
//! A feature reports each change of its work as an [`Edit`], and gets the reverse edit back when the user undoes it.

use super::Page;

/// One state of a feature's work, as the text that the feature stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    /// The user's own list of slides, and the list from a link if that is shown instead.
    Slides { own: String, linked: Option<String> },
    /// The code of an assignment.
    Assignment(String),
    /// A class's submissions for an assignment.
    Submissions { assignment: String, stored: String },
    /// The link of a student's run of a puzzle. `None` is the puzzle's start.
    Puzzle { assignment: String, run: Option<String> },
    /// An entry of the list of unfinished work: its stored line, its index unless it is deleted, and the assignment if it is
    /// an attempt.
    Unfinished { line: String, index: Option<usize>, assignment: Option<String> },
}

/// Identifies a text field or a slider by the index of its slide (0 outside the slides) and its own number.
pub(crate) type Field = (usize, usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Edit {
    pub(crate) from: Work,
    pub(crate) to: Work,
    /// Consecutive edits in the same field are undone together.
    pub(crate) field: Option<Field>,
}

impl Work {
    /// Whether the page can show this work, so that the user sees what an undo does.
    pub(crate) fn is_on(&self, page: &Page) -> bool {
        match self {
            Self::Slides { .. } => page.has_tools(),
            Self::Unfinished { assignment: None, .. } => page.allowed().own_work && !page.is_embedded(),
            Self::Assignment(assignment)
            | Self::Unfinished { assignment: Some(assignment), .. }
            | Self::Submissions { assignment, .. }
            | Self::Puzzle { assignment, .. } => {
                page.allowed().own_work && page.assignment() == Some(assignment.as_str())
            }
        }
    }
}
