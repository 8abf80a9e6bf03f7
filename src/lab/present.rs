//! Presenting to a class: a prepared list of runs, and how much of the current one is revealed.
//!
//! Each run has three steps: the outcome is hidden, then the question is asked, then the run plays, from one bookmark to
//! the next. The remote control goes through them and on to the next run, and back the same way.

pub mod list;

use list::{ANSWERS, Slide, View};
use netsplit_scenario::model::{Bookmark, Scenario};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

/// The key of the list in the browser's storage.
pub const STORED: &str = "netsplit.present";
/// The key of what is on the wall, which this tab keeps for a reload: the place in the list, a space, and the list. Without a
/// list: a dash and the beginning in nanoseconds, a space, and the question.
pub const ON_THE_WALL: &str = "netsplit.wall";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Step {
    #[default]
    Hidden,
    /// The question is shown, and the outcome still hidden.
    Asked,
    Revealed,
}

#[derive(Clone, Debug, Default)]
pub struct Present {
    pub preparing: bool,
    pub list: Vec<Slide>,
    /// Whether the list came with a link and is unchanged, so that the stored list is another one.
    pub lent: bool,
    /// The list as it is stored.
    pub(crate) stored: String,
    pub on: bool,
    pub at: Option<usize>,
    pub step: Step,
    /// The question about a run that is on no list.
    pub question: String,
    pub blank: bool,
    pub showing: Showing,
}

/// How far the run on the wall has got.
#[derive(Clone, Debug, Default)]
pub struct Showing {
    pub view: View,
    /// The lecturer's estimate of the hands for each answer.
    pub tally: [u8; ANSWERS],
    /// The bookmarks after its beginning, and the one that it stands at or plays to.
    pub stops: Vec<Bookmark>,
    pub(crate) stop: usize,
    pub(crate) begins: Time,
    /// As it was prepared, and whether somebody has changed it at the wall.
    pub(crate) planned: Option<Scenario>,
    pub is_live: bool,
    /// Until then a press does not end the bet: a remote that bounces would give the answer away.
    pub(crate) bets_until_ms: Option<f64>,
    /// Of each run at its beginning: the last entry that every node knew to be committed, and the owner of each key.
    pub(crate) committed: [u64; 2],
    pub(crate) owners: [Vec<NodeId>; 2],
}

impl Present {
    pub fn hides(&self) -> bool {
        self.on && self.step != Step::Revealed
    }

    pub fn entry(&self) -> Option<&Slide> {
        self.list.get(self.at?)
    }

    pub fn question(&self) -> &str {
        self.entry().map_or(&self.question, |entry| &entry.question)
    }

    pub fn is_guarded(&self) -> bool {
        self.on && self.showing.bets_until_ms.is_some()
    }

    /// Where the run stops by itself.
    pub(crate) fn stop(&self) -> Option<&Bookmark> {
        self.showing
            .stops
            .get(self.showing.stop)
            .filter(|_| self.on && !self.hides() && !self.showing.is_live)
    }

    pub fn next_run(&self) -> Option<usize> {
        self.at.map(|at| at + 1).filter(|next| *next < self.list.len())
    }

    /// Takes in the stored list, from the last visit or from another tab.
    pub fn remember(&mut self, stored: &str) {
        stored.clone_into(&mut self.stored);
        if self.lent {
            return;
        }
        let shown = self.entry().map(|entry| entry.code.clone());
        self.list = list::read(stored).0;
        // The run that is being presented stays, even if its place has changed.
        self.at = self.list.iter().position(|one| Some(&one.code) == shown.as_ref()).or(self.at);
    }
}
