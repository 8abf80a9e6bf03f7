//! The practice page, and the quiz on a chapter's main path. `netsplit_practice` makes and marks the questions; these components only show them.

mod app;
mod browser;
mod card;
mod figure;
mod playback;
mod score;
mod sheet;
mod storage;
mod texts;

use std::ops::Deref;
use std::rc::Rc;

/// Does nothing on any other page.
pub fn start() {
    if let Some(root) = browser::element(browser::ROOT) {
        yew::set_custom_panic_hook(Box::new(netsplit_browser::show_panic));
        yew::Renderer::<app::App>::with_root(root).render();
    }
}

/// A property that is compared by identity, because questions can't be compared.
struct Shared<T>(Rc<T>);

impl<T> Shared<T> {
    fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}
