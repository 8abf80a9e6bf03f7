//! Collects the output of an action: effects for the page to perform, notices for the user, and edits to undo.

use netsplit_scenario::Problem;

use super::effect::Effect;
use super::texts;
use super::work::Edit;

/// The most notices that are shown at the same time.
const NOTICES: usize = 3;

/// A message for the user that stays until it is dismissed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub number: usize,
    pub tone: Tone,
    pub text: String,
    pub offer: Option<Offer>,
}

/// The button of a notice. [`Lab::accept`](crate::Lab::accept) performs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offer {
    /// Undoes the removal that the notice reports.
    Undo,
    /// Opens the assignment that the user has just left.
    ReturnToAssignment,
    /// Opens the run that the user changed on an earlier visit.
    ContinueRun,
    /// Removes the changes that follow a gesture in the past.
    DropLaterChanges,
    /// Restores the timeouts that a new map has changed.
    KeepTimeouts,
}

impl Offer {
    /// The button's `data-control` name and its text.
    pub fn label(self) -> (&'static str, &'static str) {
        match self {
            Self::Undo => ("undo-removal", texts::UNDO),
            Self::ReturnToAssignment => ("task-return", texts::RETURN_TO_ASSIGNMENT),
            Self::ContinueRun => ("continue-run", texts::CONTINUE_RUN),
            Self::KeepTimeouts => ("keep-timeouts", texts::KEEP_TIMEOUTS),
            Self::DropLaterChanges => ("drop-later-changes", texts::DROP_LATER_CHANGES),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Good,
    Plain,
    Bad,
    /// A background job failed and can be retried.
    Retry,
    /// An action is waiting for a part of the program.
    Downloading,
    /// That part didn't arrive, and can be requested again.
    DownloadFailed,
}

#[derive(Default)]
pub struct Outbox {
    effects: Vec<Effect>,
    notices: Vec<Notice>,
    last_number: usize,
    edits: Vec<Edit>,
    has_offered_undo: bool,
    /// The number of the last notice before the latest entry in a field.
    before_entry: usize,
    /// The number of the notice that refused that entry.
    entry_refusal: Option<usize>,
}

impl Outbox {
    pub fn push(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    pub(crate) fn extend(&mut self, effects: impl IntoIterator<Item = Effect>) {
        self.effects.extend(effects);
    }

    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    #[cfg(test)]
    pub(crate) fn effects(&self) -> &[Effect] {
        &self.effects
    }

    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    /// Sends a sentence to screen readers.
    pub fn announce(&mut self, text: impl Into<String>) {
        self.push(Effect::Announce(text.into()));
    }

    pub(crate) fn pending(&self) -> usize {
        self.effects.len()
    }

    /// Drops the announcements that were made since [`Self::pending`] returned `count`.
    pub(crate) fn silence_after(&mut self, count: usize) {
        let mut index = 0;
        self.effects.retain(|effect| {
            index += 1;
            index <= count || !matches!(effect, Effect::Announce(_))
        });
    }

    /// Shows a notice, and announces it.
    pub fn notify(&mut self, tone: Tone, text: impl Into<String>) {
        self.show(tone, text.into(), None);
    }

    /// Like [`Self::notify`], with a button.
    pub fn offer(&mut self, tone: Tone, text: impl Into<String>, offer: Offer) {
        self.show(tone, text.into(), Some(offer));
    }

    fn show(&mut self, tone: Tone, text: String, offer: Option<Offer>) {
        if offer == Some(Offer::Undo) {
            self.withdraw_undo();
            self.has_offered_undo = true;
        }
        self.announce(text.clone());
        self.notices.retain(|notice| notice.text != text);
        if self.notices.len() >= NOTICES {
            self.notices.remove(0);
        }
        self.last_number += 1;
        self.notices.push(Notice { number: self.last_number, tone, text, offer });
    }

    /// Says what an action has removed, and offers to undo that.
    pub(crate) fn report_removal(&mut self, text: &str) {
        self.show(Tone::Plain, text.to_owned(), Some(Offer::Undo));
    }

    pub(crate) fn withdraw_undo(&mut self) {
        self.dismiss(&|notice| notice.offer == Some(Offer::Undo));
    }

    /// Makes a change of the user's work undoable.
    pub(crate) fn report_edit(&mut self, edit: Edit) {
        if edit.from != edit.to {
            self.edits.push(edit);
        }
    }

    pub(crate) fn take_edits(&mut self) -> Vec<Edit> {
        std::mem::take(&mut self.edits)
    }

    /// Whether a notice has offered Undo since the last call.
    pub(crate) fn take_undo_offer(&mut self) -> bool {
        std::mem::take(&mut self.has_offered_undo)
    }

    pub(crate) fn offers_undo(&self) -> bool {
        self.notices.iter().any(|notice| notice.offer == Some(Offer::Undo))
    }

    /// The user has confirmed a field's text, which the next action enters.
    pub fn begin_entry(&mut self) {
        self.before_entry = self.last_number;
    }

    pub fn end_entry(&mut self) {
        let is_refusal = |notice: &&Notice| notice.number > self.before_entry && notice.tone == Tone::Bad;
        self.entry_refusal = self.notices.iter().rfind(is_refusal).map(|notice| notice.number);
    }

    /// Whether a notice still says why the latest entry was refused. It is true only once for each entry.
    pub(crate) fn take_entry_refusal(&mut self) -> bool {
        let number = self.entry_refusal.take();
        self.notices.iter().any(|notice| Some(notice.number) == number)
    }

    /// Shows the first problem, and the number of the others.
    pub(crate) fn report(&mut self, problems: &[Problem]) {
        let mut text = problems.first().map_or_else(|| texts::IMPOSSIBLE.to_owned(), ToString::to_string);
        if problems.len() > 1 {
            text.push_str(&texts::and_more_problems(problems.len() - 1));
        }
        self.notify(Tone::Bad, text);
    }

    pub(crate) fn dismiss(&mut self, is_dismissed: &dyn Fn(&Notice) -> bool) {
        self.notices.retain(|notice| !is_dismissed(notice));
    }

    pub(crate) fn dismiss_all(&mut self) {
        self.notices.clear();
    }
}
