//! Edits the list of slides for a presentation.

use super::list::{self, ANSWERS, RUNS, Slide};
use super::{Present, STORED, staging, texts};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::page::route::Route;
use crate::state::page::work::{Edit, Field};
use crate::state::workspace::Workspace;
use crate::teach::guided::Guided;

/// A slide's title, question and answers.
const TEXT_FIELDS: usize = 2 + ANSWERS;

impl Present {
    pub fn toggle_preparing(&mut self) {
        self.set_preparing(!self.preparing);
    }

    /// Opens or closes a slide's stops and answers.
    pub fn toggle_expanded(&mut self, index: usize) {
        self.expanded = Some(index).filter(|_| self.expanded != Some(index));
    }

    /// The first change to a list from a link makes it the user's own, and these entries of the stored list are appended to it.
    fn to_append(&self) -> Vec<Slide> {
        let mut own = if self.is_from_link { list::read(&self.stored).0 } else { Vec::new() };
        own.retain(|slide| !self.list.contains(slide));
        own
    }

    /// `change` returns the field that the user edited, if any. Returns false if the list is too long to be changed.
    fn change_list(
        &mut self,
        out: &mut Outbox,
        change: impl FnOnce(&mut Vec<Slide>) -> Option<Field>,
    ) -> bool {
        let own = self.to_append();
        if own.len() + self.list.len() > RUNS {
            out.notify(Tone::Bad, texts::list_is_full(RUNS));
            return false;
        }
        let from = self.work();
        let field = change(&mut self.list);
        self.list.extend(own);
        // The user may be halfway through typing a title.
        if field.is_none() {
            renumber(&mut self.list);
        }
        self.is_from_link = false;
        self.stored = list::write(&self.list);
        out.push(Effect::Store(STORED, self.stored.clone()));
        out.report_edit(Edit { from, to: self.work(), field });
        true
    }

    /// Appends a list that came from a link to the stored one.
    pub fn keep_linked_list(&mut self, out: &mut Outbox) {
        let linked_count = self.list.len();
        if self.change_list(out, |_| None) {
            self.change_list(out, |list| {
                list.rotate_left(linked_count);
                None
            });
            (self.at, self.expanded) = (None, None);
            out.notify(Tone::Good, texts::LIST_KEPT);
        }
    }

    /// Changes an entry. Another tab may have removed it meanwhile.
    pub fn change_entry(&mut self, out: &mut Outbox, index: usize, change: impl FnOnce(&mut Slide)) {
        self.change_field(out, index, None, change);
    }

    /// Like [`Self::change_entry`], for a field of the slide's timing. Returns false if the change was refused.
    pub(super) fn change_field(
        &mut self,
        out: &mut Outbox,
        index: usize,
        timing_field: Option<usize>,
        change: impl FnOnce(&mut Slide),
    ) -> bool {
        self.change_list(out, |list| {
            let slide = list.get_mut(index)?;
            let old = slide.clone();
            change(slide);
            let field = timing_field.map(|field| TEXT_FIELDS + field).or(changed_text(&old, slide))?;
            Some((index, field))
        })
    }

    pub fn add_address(&mut self, out: &mut Outbox, address: Result<String, String>) {
        self.add_slide(out, address.and_then(|address| list::entry(&address, String::new(), String::new())));
    }

    /// Adds the slides of a list's link.
    pub(crate) fn add_list(&mut self, out: &mut Outbox, text: &str) {
        let (slides, problems) = list::read(text);
        list::report(&problems, out);
        self.add_slides(out, slides);
    }

    pub fn add_slide(&mut self, out: &mut Outbox, slide: Result<Slide, String>) {
        match slide {
            Ok(slide) => self.add_slides(out, vec![slide]),
            Err(problem) => out.notify(Tone::Bad, texts::cant_be_listed(&problem)),
        }
    }

    /// Adds all of the slides, or none if the list has no room for them.
    fn add_slides(&mut self, out: &mut Outbox, mut slides: Vec<Slide>) {
        let runs = self.list.len();
        if runs + self.to_append().len() + slides.len() > RUNS {
            return out.notify(Tone::Bad, texts::list_is_full(RUNS));
        }
        for (number, slide) in (runs + 1..).zip(&mut slides) {
            slide.title = if slide.title.is_empty() {
                texts::untitled_run(number)
            } else {
                list::shortened(&slide.title)
            };
        }
        out.announce(match slides.as_slice() {
            [] => return,
            [slide] => texts::is_listed(&slide.title),
            _ => texts::slides_listed(slides.len()),
        });
        self.expanded = (slides.len() == 1).then_some(runs);
        self.change_list(out, |list| {
            list.extend(slides);
            None
        });
    }

    /// Adds the run, or both runs of a comparison, as they are now; or the open guided scene.
    pub fn add_open_run(&mut self, workspace: &mut Workspace, guided: &Guided) {
        self.draft = None;
        if let Some((scene, _)) = guided.shown(workspace) {
            let address = Route::Chapter { number: 1, slug: Some(scene.slug.clone()) }.print();
            let slide = list::entry(&address, scene.title.clone(), String::new());
            return self.add_slide(&mut workspace.out, slide);
        }
        // The entry takes over the question that was asked about the run.
        let question = std::mem::take(&mut self.question);
        let view = &workspace.page.view;
        let slide = workspace.own_route().and_then(|route| list::of_route(&route, view));
        let slide = slide.map(|slide| Slide { question, ..staging::staged(slide, workspace) });
        workspace.clock.playing = false;
        self.add_slide(&mut workspace.out, slide);
    }

    pub fn swap(&mut self, out: &mut Outbox, index: usize) {
        self.expanded = None;
        self.change_list(out, |list| {
            if index + 1 < list.len() {
                list.swap(index, index + 1);
            }
            None
        });
    }

    pub fn remove(&mut self, out: &mut Outbox, index: usize) {
        let remove = |list: &mut Vec<Slide>| {
            list.remove(index);
            None
        };
        if index < self.list.len() && self.change_list(out, remove) {
            out.report_removal(texts::SLIDE_REMOVED);
            self.expanded = None;
        }
    }

    pub fn set_title(&mut self, out: &mut Outbox, index: usize, title: &str) {
        self.change_entry(out, index, |entry| entry.title = list::shortened(title));
    }

    /// Sets the question about a run of the list, or about one that is on no list.
    pub fn set_question(&mut self, out: &mut Outbox, at: Option<usize>, question: &str) {
        let question = list::shortened(question);
        match at {
            Some(at) => self.change_entry(out, at, |entry| entry.question = question),
            None => self.question = question,
        }
        self.store_screen(out);
    }

    /// Shows the user's own list, even if a list from a link was open.
    pub fn open_own_list(&mut self) {
        (self.list, self.is_from_link) = (list::read(&self.stored).0, false);
        (self.at, self.expanded) = (None, None);
        self.set_preparing(true);
    }

    pub fn set_preparing(&mut self, preparing: bool) {
        (self.preparing, self.draft, self.shared) = (preparing, None, None);
    }
}

/// Gives each slide that has a default title the number of its position.
fn renumber(list: &mut [Slide]) {
    for (number, slide) in (1..).zip(list) {
        if (1..=RUNS).any(|old: usize| slide.title == texts::untitled_run(old)) {
            slide.title = texts::untitled_run(number);
        }
    }
}

/// The number of the first text field in which two slides differ.
fn changed_text(old: &Slide, new: &Slide) -> Option<usize> {
    let words = [(&old.title, &new.title), (&old.question, &new.question)];
    words.into_iter().chain(old.answers.iter().zip(&new.answers)).position(|(old, new)| old != new)
}
