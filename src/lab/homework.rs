//! The assignment that is open, and the marks that have come in for it.

use netsplit_experiments::assignment::Assignment;
use netsplit_experiments::assignment::marks::Mark;

use crate::desk::Pile;

#[derive(Default)]
pub struct Homework {
    /// It stays when another run is opened, so that its marks are there after the Back button.
    pub(crate) assignment: Assignment,
    pub(crate) is_open: bool,
    pub student: String,
    /// The tokens that the lecturer has brought, each a name and a link.
    pub(crate) answers: Vec<(String, String)>,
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
