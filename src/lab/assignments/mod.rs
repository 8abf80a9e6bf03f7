//! The assignment that is open, and the marks that have come in for it.

pub(crate) mod grading;

use netsplit_experiments::assignment::Assignment;
use netsplit_experiments::assignment::marks::Mark;
use netsplit_experiments::assignment::token::Token;

use crate::page::job_queue::Pile;

/// The key under which this tab alone keeps the answers for a reload: the task's code, and on each line a token, or
/// [`UNGRADED`] and a sentence.
pub const ANSWERS: &str = "netsplit.answers";
pub(crate) const UNGRADED: &str = "! ";

#[derive(Default)]
pub struct Homework {
    /// It stays when another run is opened, so that its marks are there after the Back button.
    pub(crate) assignment: Assignment,
    pub(crate) is_open: bool,
    pub student: String,
    /// The tokens that the lecturer has brought.
    pub(crate) answers: Vec<Token>,
    /// A sentence for each file or line that may be a submission and got no mark.
    pub ungraded: Vec<String>,
    /// What is stored under [`ANSWERS`].
    pub(crate) stored: String,
    /// The run that was sent to the judge last: its number, branch, and count of changes.
    pub(crate) sent: Option<(u64, usize, u64)>,
    pub(crate) piles: [Marks; 3],
}

#[derive(Default)]
pub struct Marks {
    /// Marks of earlier rounds may still be on their way.
    pub(crate) round: u32,
    pub marks: Vec<Mark>,
    pub of: usize,
}

impl Homework {
    pub fn pile(&self, pile: Pile) -> &Marks {
        &self.piles[pile as usize]
    }
}
