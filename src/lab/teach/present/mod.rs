//! Presenting to a class: a prepared list, and how much of its current entry is revealed.
//!
//! Each run has three steps: the outcome is hidden, then the question is asked, then the run plays, from one bookmark to the
//! next. The remote control steps through these and on to the next run, or backwards. Scenes and guided scenes have steps of
//! their own. While a list is presented, the address holds the list and the current slide.

mod editing;
mod link;
pub mod list;
mod preview;
pub(crate) mod remote;
pub mod sharing;
pub mod shelf;
mod staging;
pub(crate) mod texts;
pub mod timing;
mod undoing;
pub mod views;

use list::{ANSWERS, Hidden, Kind, Slide, View};
use netsplit_scenario::model::{Bookmark, Scenario};
use netsplit_sim::time::Time;
pub use preview::Draft;

use crate::state::page::outbox::{Outbox, Tone};
use crate::state::page::route::Audience;
use crate::state::page::suffix::Suffix;

/// The key of the list in the browser's storage.
pub const STORED: &str = "netsplit.present";
/// The key under which this tab stores the presentation of a run that is on no list, for a reload. The value is a dash and
/// the start time in nanoseconds, the link's suffix, a space, and the question.
pub const STORED_SCREEN: &str = "netsplit.wall";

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
    preparing: bool,
    list: Vec<Slide>,
    /// Whether the list came from a link and is unchanged, so that it is separate from the stored list.
    is_from_link: bool,
    /// The list as it is stored.
    stored: String,
    /// The older list that the browser still has, while it refuses to store the current one.
    last_saved: Option<String>,
    /// The list that the browser had when this tab last read it.
    last_read: String,
    not_saved_notice: Option<usize>,
    /// The index of the slide whose stops and answers are open in the editor.
    expanded: Option<usize>,
    draft: Option<Draft>,
    /// The link that the sharing dialog shows.
    shared: Option<sharing::Link>,
    /// The link that was last sent to the clipboard, and whether the browser took it.
    copied: Option<(String, Option<bool>)>,
    on: bool,
    audience: Audience,
    at: Option<usize>,
    step: Step,
    /// The question about a run that is on no list.
    question: String,
    blank: bool,
    showing: Showing,
    /// The view of the slide that was opened last, until the shell has applied it.
    pending_view: Option<Suffix>,
    /// Counts the slides shown so far, so that a scene that restarts gets a new frame.
    shown: u32,
}

/// The progress of the run that is being presented.
#[derive(Clone, Debug, Default)]
pub struct Showing {
    pub view: View,
    /// The view that the slide's link carries.
    link: Suffix,
    /// The previous design and the present one, if the slide ends on their table.
    pub change: Option<[String; 2]>,
    /// Where the link's explanation was last opened: whether that was after the reveal, and at which stop.
    explained_at: Option<(bool, usize)>,
    /// Whether the lecturer has asked for the controls that a detailed picture hides.
    pub has_controls: bool,
    /// The lecturer's estimate of the show of hands for each answer.
    pub tally: [u8; ANSWERS],
    /// The bookmarks after the run's start. `stop` is the index of the one that it is paused at or playing to.
    pub stops: Vec<Bookmark>,
    pub(crate) stop: usize,
    pub(crate) begins: Time,
    /// The scenario as it was prepared. `is_live` is set if the lecturer has changed it during the presentation.
    pub(crate) planned: Option<Scenario>,
    pub is_live: bool,
    /// Until this time a press does not end the prediction, because a remote that bounces would give the answer away.
    pub(crate) bets_until_ms: Option<f64>,
    /// For each run at its start: the last entry that every node knew to be committed.
    pub(crate) committed: [u64; 2],
    /// The keys that were forwarded to the scenes page, where a scene plays. That page reports when the scene has finished.
    pub scene_keys: Vec<&'static str>,
    pub(crate) is_scene_finished: bool,
    /// Whether that scene has a step to go back to.
    pub(crate) can_scene_go_back: bool,
    /// Set when the lecturer goes back into a scene, until it has loaded and can skip to its end.
    pub(crate) skips_to_end: bool,
}

impl Present {
    pub fn is_on(&self) -> bool {
        self.on
    }

    pub fn showing(&self) -> &Showing {
        &self.showing
    }

    pub fn list(&self) -> &[Slide] {
        &self.list
    }

    pub fn entries_shown(&self) -> u32 {
        self.shown
    }

    pub fn step(&self) -> Step {
        self.step
    }

    pub fn is_preparing(&self) -> bool {
        self.preparing
    }

    pub fn is_from_link(&self) -> bool {
        self.is_from_link
    }

    pub fn expanded(&self) -> Option<usize> {
        self.expanded
    }

    pub fn is_for_student(&self) -> bool {
        self.audience == Audience::Student
    }

    pub fn at(&self) -> Option<usize> {
        self.at
    }

    pub fn is_blank(&self) -> bool {
        self.blank
    }

    /// Whether the reveal is still to come.
    pub fn waits(&self) -> bool {
        self.on && self.step != Step::Revealed
    }

    pub fn hides(&self) -> bool {
        self.waits() && self.hidden() != Hidden::Nothing
    }

    pub fn hides_run(&self) -> bool {
        self.waits() && self.hidden() == Hidden::Run
    }

    fn hidden(&self) -> Hidden {
        self.entry().map(|slide| slide.hidden).unwrap_or_default()
    }

    pub fn kind(&self) -> Kind<'_> {
        self.entry().filter(|_| self.on).map(Slide::kind).unwrap_or_default()
    }

    /// Whether another view replaces the maps.
    pub fn has_other_view(&self) -> bool {
        self.on && self.showing.view != View::Cluster || self.kind() == Kind::Three
    }

    pub fn has_bet(&self) -> bool {
        self.entry().is_some_and(Slide::has_bet)
    }

    /// Whether captions, tickets or a table show the outcome.
    fn is_scripted(&self) -> bool {
        self.on && (!self.showing.stops.is_empty() || self.has_bet() || self.kind() == Kind::Three)
    }

    /// Whether the question is shown next to the map.
    pub fn shows_question(&self) -> bool {
        self.waits() || self.is_scripted() || self.on && self.has_question()
    }

    /// Whether the outcome that the clients saw is shown.
    pub fn shows_outcome(&self) -> bool {
        !self.hides() && (self.showing.is_live || !self.is_scripted())
    }

    fn has_question(&self) -> bool {
        self.has_bet() || !self.question().is_empty()
    }

    /// The question is shown from the start to a student, or if there is nothing to hide and no prediction.
    pub fn first_step(&self) -> Step {
        let is_open = self.is_for_student() || self.hidden() == Hidden::Nothing && !self.has_bet();
        if is_open && self.has_question() { Step::Asked } else { Step::Hidden }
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

    /// The bookmark at which the run pauses.
    pub(crate) fn stop(&self) -> Option<&Bookmark> {
        self.showing
            .stops
            .get(self.showing.stop)
            .filter(|_| self.on && !self.waits() && !self.showing.is_live)
    }

    pub fn next_run(&self) -> Option<usize> {
        self.at.map(|at| at + 1).filter(|next| *next < self.list.len())
    }

    /// False while the browser refuses to store the user's list.
    pub fn is_saved(&self) -> bool {
        self.last_saved.is_none()
    }

    /// Takes the list that the browser has after a write, and warns once if that isn't the current list.
    pub fn check_saved(&mut self, out: &mut Outbox, saved: String) {
        if saved == self.stored {
            self.last_saved = None;
            out.dismiss(&|notice| Some(notice.number) == self.not_saved_notice);
        } else if self.last_saved.replace(saved).is_none() {
            out.notify(Tone::Bad, texts::NOT_SAVED);
            self.not_saved_notice = out.notices().last().map(|notice| notice.number);
        }
    }

    /// Loads the stored list only if another tab has changed it, because reading a list decodes all of its links.
    pub(crate) fn catch_up(&mut self, stored: &str) {
        if std::mem::replace(&mut self.last_read, stored.to_owned()) != stored && stored != self.stored {
            self.remember(stored);
        }
    }

    /// Loads the stored list, from the last visit or from another tab.
    pub fn remember(&mut self, stored: &str) {
        stored.clone_into(&mut self.last_read);
        // Changes that the browser has refused exist only here.
        self.stored = match &mut self.last_saved {
            Some(saved) => {
                undoing::merged(stored, &std::mem::replace(saved, stored.to_owned()), &self.stored)
            }
            None => stored.to_owned(),
        };
        let stored = self.stored.as_str();
        // After a reload, the address holds the user's own list.
        self.is_from_link = self.is_from_link && list::write(&self.list) != stored;
        if self.is_from_link {
            return;
        }
        let shown = self.entry().map(|entry| entry.code.clone());
        self.list = list::read(stored).0;
        // The current slide stays on screen even if its index has changed. It may be in the list twice.
        let is_shown = |one: &Slide| Some(&one.code) == shown.as_ref();
        if !self.entry().is_some_and(is_shown) {
            self.at = self.list.iter().position(is_shown).or(self.at);
        }
    }
}
