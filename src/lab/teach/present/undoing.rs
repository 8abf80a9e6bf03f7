//! Reverts an edit of the list of slides, and keeps any changes that another tab has made since.

use super::list;
use super::{Present, STORED};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::page::work::Work;

impl Present {
    pub(super) fn work(&self) -> Work {
        Work::Slides { own: self.stored.clone(), linked: self.is_from_link.then(|| list::write(&self.list)) }
    }

    /// Changes the user's own list from one text to another, and opens the editor to show the result.
    pub(crate) fn revert(&mut self, out: &mut Outbox, from: &str, to: &str, linked: Option<&str>) {
        self.stored = merged(&self.stored, from, to);
        out.push(Effect::Store(STORED, self.stored.clone()));
        let count = self.list.len();
        (self.list, self.is_from_link) = (list::read(linked.unwrap_or(&self.stored)).0, linked.is_some());
        self.expanded = self.expanded.filter(|_| self.list.len() == count);
        self.set_preparing(true);
    }
}

/// Applies the difference between two stored lists to the current one.
pub(super) fn merged(current: &str, from: &str, to: &str) -> String {
    if current == from {
        return to.to_owned();
    }
    let [mut current, mut removed, to] = [current, from, to].map(slides);
    for (index, slide) in to.into_iter().enumerate() {
        if !take(&mut removed, slide) {
            current.insert(index.min(current.len()), slide);
        }
    }
    for slide in removed {
        take(&mut current, slide);
    }
    current.join(",")
}

fn slides(text: &str) -> Vec<&str> {
    text.split(',').filter(|slide| !slide.is_empty()).collect()
}

/// Removes one copy of a slide. Returns false if there is none.
fn take(slides: &mut Vec<&str>, slide: &str) -> bool {
    slides.iter().position(|other| *other == slide).map(|index| slides.remove(index)).is_some()
}
