//! Keeps unfinished work in the browser, and offers it again: attempts at assignments, drafts of assignments, and changed runs.
//!
//! All tabs share one list. Work is stored once the user has changed it, and then replaces only the entry that it grew from.
//! So merely opening a link stores nothing, and a fresh start or a second tab adds an entry of its own.

pub(crate) mod list;
pub(crate) mod texts;

pub use list::{Kind, Work};

use crate::state::page::effect::Effect;
use crate::state::page::outbox::{Offer, Outbox, Tone};
use crate::state::page::work::{self, Edit};

/// The key of the list in the browser's storage.
pub const STORED: &str = "netsplit.unfinished";
/// The key of a value that isn't empty while the latest changed run hasn't been offered. The first screen reads only this.
pub const STORED_NEW_RUN: &str = "netsplit.unfinished-run";

#[derive(Default)]
pub struct Unfinished {
    /// The latest first.
    list: Vec<Work>,
    /// The list that the browser had when this tab last read it.
    last_read: String,
    /// The counters that [`Self::is_outdated`] saw last.
    counters: Option<[u64; 8]>,
    tracked: Option<Open>,
    /// The id of the entry that the next change replaces.
    entry: Option<u64>,
    /// The name before the present edit of its field. Its entry stays if the name changes, because another student may be typing.
    finished_name: String,
    offer: Option<Work>,
    /// Whether the blank that was opened has attempts that need their student's name.
    asks_name: bool,
    /// Whether the user has been told that the open work isn't stored.
    has_warned: bool,
}

/// The work that is on the screen.
pub(crate) struct Open {
    pub(crate) work: Work,
    /// Differs whenever the user has opened something, as opposed to changing what was open.
    pub(crate) opening: u64,
    pub(crate) run_id: u64,
    /// A hash of everything that is worth storing again when it changes.
    pub(crate) content: u64,
    /// Whether it is what everyone starts with: an assignment's starting run, or a new assignment.
    pub(crate) is_blank: bool,
    /// Whether it is a student's submission, which is never stored, whatever the teacher does to it.
    pub(crate) is_submission: bool,
}

impl Open {
    /// Whether this is other work of its kind that the user may continue. Several students may share a browser.
    fn can_switch_to(&self, work: &Work) -> bool {
        work.is_alternative_to(&self.work) && work.id != self.work.id && work.is_shown_to(&self.work.name)
    }
}

impl Unfinished {
    /// Loads the stored list, from the last visit or from another tab.
    pub(crate) fn load(&mut self, stored: &str) {
        self.list = list::read(stored);
        stored.clone_into(&mut self.last_read);
    }

    /// Loads the stored list only if it has changed, so that work which the browser has refused stays in this tab.
    pub(crate) fn catch_up(&mut self, stored: &str) {
        if stored != self.last_read {
            self.load(stored);
        }
    }

    /// Earlier work in place of the blank that was opened. It stays on offer while the user changes the blank, which may be a slip.
    pub fn offer(&self) -> Option<&Work> {
        self.offer.as_ref()
    }

    pub fn asks_name(&self) -> bool {
        self.asks_name
    }

    /// Call it before each edit of the student's name, but not before each letter.
    pub fn finish_name(&mut self, name: &str) {
        name.clone_into(&mut self.finished_name);
    }

    /// The work stays in the list.
    pub fn decline_offer(&mut self) {
        (self.offer, self.asks_name) = (None, false);
    }

    /// Deletes an entry of the list, with a notice that offers Undo.
    pub fn delete(&mut self, out: &mut Outbox, work: &Work) {
        let Some(index) = self.list.iter().position(|other| other.is(work.kind, work.id)) else { return };
        let line = self.list[index].write();
        let assignment = work.assignment().filter(|_| work.kind == Kind::Attempt);
        let state =
            |index| work::Work::Unfinished { line: line.clone(), index, assignment: assignment.clone() };
        out.report_edit(Edit { from: state(Some(index)), to: state(None), field: None });
        out.report_removal(match work.kind {
            Kind::Attempt => texts::ATTEMPT_DELETED,
            Kind::Draft => texts::DRAFT_DELETED,
            Kind::Run => texts::RUN_DELETED,
        });
        self.revert(out, &line, None);
        if self.runs().is_empty() {
            out.dismiss(&|notice| notice.offer == Some(Offer::ContinueRun));
        }
    }

    /// Puts an entry at this index, or deletes it. The rest of the list stays, because other tabs may have added to it.
    pub(crate) fn revert(&mut self, out: &mut Outbox, line: &str, index: Option<usize>) {
        let Some(work) = Work::read(line) else { return };
        self.list.retain(|other| !other.is(work.kind, work.id));
        match index {
            Some(index) => self.list.insert(index.min(self.list.len()), work),
            None => _ = self.offer.take_if(|offer| offer.is(work.kind, work.id)),
        }
        out.push(Effect::Store(STORED, list::write(&self.list)));
    }

    /// Call it when the browser has refused to store the list.
    pub fn report_not_stored(&mut self, out: &mut Outbox) {
        if let Some(kind) = self.tracked.as_ref().map(|open| open.work.kind) {
            self.warn(out, kind, texts::NOT_STORED);
        }
    }

    /// Warns once for each attempt or draft. Playing with a run gets no warning, because every visitor with storage turned off would
    /// see it at their first gesture.
    fn warn(&mut self, out: &mut Outbox, kind: Kind, text: &str) {
        if kind != Kind::Run && !std::mem::replace(&mut self.has_warned, true) {
            out.notify(Tone::Bad, text);
        }
    }

    /// The other attempts at the open assignment, or the other drafts while the teacher edits one.
    pub fn alternatives(&self) -> Vec<&Work> {
        let Some(open) = self.tracked.as_ref().filter(|open| !open.is_submission) else { return Vec::new() };
        self.list.iter().filter(|work| open.can_switch_to(work)).collect()
    }

    /// The changed runs, except the open one.
    pub fn runs(&self) -> Vec<&Work> {
        let is_open =
            |work: &Work| self.tracked.as_ref().is_some_and(|open| open.work.is(work.kind, work.id));
        self.list.iter().filter(|work| work.kind == Kind::Run && !is_open(work)).collect()
    }

    pub(crate) fn find(&self, kind: Kind, id: u64) -> Option<&Work> {
        self.list.iter().find(|work| work.is(kind, id))
    }

    /// Shows a notice about the latest changed run, which no later visit repeats.
    pub(crate) fn offer_run(&self, out: &mut Outbox) {
        if !self.runs().is_empty() {
            out.offer(Tone::Plain, texts::HAS_CHANGED_RUN, Offer::ContinueRun);
        }
        out.push(Effect::Store(STORED_NEW_RUN, String::new()));
    }

    /// Whether it has seen any work yet, or the lack of it.
    pub(crate) fn has_started(&self) -> bool {
        self.counters.is_some()
    }

    /// Whether the counters differ from those of the last call. Encoding the open work is too slow for every frame.
    pub(crate) fn is_outdated(&mut self, counters: [u64; 8]) -> bool {
        self.counters.replace(counters) != Some(counters)
    }

    /// Whether this is other work than the last call of [`Self::track`] had, and not a change to it.
    pub(crate) fn is_newly_opened(&self, open: &Open) -> bool {
        self.tracked
            .as_ref()
            .is_none_or(|last| (last.work.kind, last.opening) != (open.work.kind, open.opening))
    }

    /// Stores the open work if the user has changed it.
    pub(crate) fn track(&mut self, out: &mut Outbox, open: Option<Open>) {
        let Some(mut open) = open else {
            (self.tracked, self.entry, self.offer, self.asks_name) = (None, None, None, false);
            return;
        };
        let stored = self.find(open.work.kind, open.work.id).filter(|work| work.is_shown_to(&open.work.name));
        let stored = stored.map(|work| (work.id, work.goals_met));
        let is_new = self.is_newly_opened(&open);
        match self.tracked.take().filter(|_| !is_new) {
            None => {
                self.has_warned = false;
                self.entry = stored.map(|(id, _)| id);
                let may_offer = open.is_blank && !open.is_submission;
                self.offer = self.list.iter().find(|work| may_offer && open.can_switch_to(work)).cloned();
                let is_named = |work: &Work| work.is_alternative_to(&open.work) && !work.is_shown_to("");
                self.asks_name = may_offer && open.work.name.is_empty() && self.list.iter().any(is_named);
            }
            Some(last) if last.is_submission => open.is_submission = true,
            Some(last) => {
                open.is_submission = false;
                // Undo may have brought stored work back.
                self.offer.take_if(|_| stored.is_some() && open.work.id != last.work.id);
                let is_attempt = open.work.kind == Kind::Attempt;
                let is_renamed = open.work.name != last.work.name;
                if is_renamed {
                    let is_theirs = |work: &&Work| {
                        open.can_switch_to(work) && !work.is_shown_to("") && Some(work.id) != self.entry
                    };
                    let anyones = self.offer.clone().filter(|offer| offer.is_shown_to(""));
                    self.offer = self.list.iter().find(is_theirs).cloned().or(anyones);
                }
                // Going back to the start, or to a whole new run, begins another attempt.
                if is_attempt && (open.is_blank && !last.is_blank || open.run_id != last.run_id) {
                    self.entry = stored.map(|(id, _)| id);
                }
                let is_empty = is_attempt && open.is_blank && open.work.explanation.is_empty();
                let has_new_grade = open.work.goals_met.is_some()
                    && stored.is_some_and(|(_, goals_met)| goals_met != open.work.goals_met);
                // “Ana” is also the beginning of “Anabel”, whose next letter would replace Ana's entry.
                let is_taken = is_renamed && stored.is_some();
                if !is_empty && !is_taken && (open.content != last.content || has_new_grade) {
                    self.store(out, &open.work);
                }
            }
        }
        self.tracked = Some(open);
    }

    /// Stores work in place of the entry that it grew from.
    pub(crate) fn store(&mut self, out: &mut Outbox, work: &Work) {
        let is_anothers = |old: &Work| !old.is_shown_to(&work.name) && old.is_shown_to(&self.finished_name);
        let replaced = self.entry.filter(|id| !self.find(work.kind, *id).is_some_and(is_anothers));
        let Some(list) = list::with(&self.list, work, replaced) else {
            return self.warn(out, work.kind, texts::NO_ROOM);
        };
        (self.list, self.entry) = (list, Some(work.id));
        if work.kind == Kind::Run {
            out.push(Effect::Store(STORED_NEW_RUN, "new".to_owned()));
        }
        out.push(Effect::Store(STORED, list::write(&self.list)));
    }
}
