//! Sharing, scenes, slides and assignments.

pub mod assignments;
pub mod guided;
pub mod present;
pub mod share;

use assignments::Assignments;
use guided::Guided;
use present::Present;
use share::Share;

#[derive(Default)]
pub struct Teach {
    pub share: Share,
    pub guided: Guided,
    pub present: Present,
    pub assignments: Assignments,
}

impl Teach {
    pub(crate) fn new(cores: u8) -> Self {
        Self { assignments: Assignments::new(cores), ..Self::default() }
    }
}
