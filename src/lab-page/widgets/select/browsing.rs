//! Makes keys only browse a `<select>`: Enter chooses, and Escape or leaving it cancels. A mouse or a finger chooses
//! immediately. The listeners are on the window, so they cover every `<select>`, except in a form, which has a submit button.
//!
//! Browsers fire `change` too early in two ways, and both are held back until Enter:
//!
//! - In a closed list, Chromium, Firefox and Safari fire it while they handle a typed letter or an arrow key. (On macOS, ↑
//!   and ↓ open the list instead.)
//! - In an open list, Chromium selects each entry that the keys reach, and fires it even if Escape closes the list. The page
//!   gets no events until then, so it polls the selection. The `keyup` or `click` that follows says how the list was closed.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::{Interval, Timeout};
use gloo::utils::window;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement};

use crate::browser::platform::set_root_attribute;
use crate::widgets::prelude::*;
use crate::widgets::texts;

/// Shorter than the time between two key presses.
const POLL_MS: u32 = 30;
/// On the root element while a list is being browsed. The style sheet shows its value as a hint.
const BROWSING: &str = "data-browsing";

#[derive(Clone)]
struct Lists {
    used: Rc<RefCell<Option<List>>>,
    handle: Handle,
}

/// The `<select>` that the user is working with.
struct List {
    select: HtmlSelectElement,
    /// The index to return to if the user cancels.
    before: i32,
    is_browsed: bool,
    /// Whether the browser is handling a key, so that a `change` comes from that key.
    is_in_key: bool,
    _poll: Interval,
}

pub(crate) fn listeners(handle: &Handle) -> Vec<EventListener> {
    let lists = Lists { used: Rc::default(), handle: handle.clone() };
    let mut listeners = Vec::new();
    for name in ["keydown", "keypress", "keyup", "pointerdown", "click", "change", "focusout"] {
        let lists = lists.clone();
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        listeners.push(EventListener::new_with_options(&window(), name, options, move |event| {
            lists.on_event(name, event);
        }));
    }
    listeners
}

impl Lists {
    fn on_event(&self, name: &str, event: &Event) {
        let Some(select) = select_of(event) else {
            // A list that is removed from the page may not report that it has lost the focus.
            if matches!(name, "keydown" | "pointerdown") {
                self.finish(false);
            }
            return;
        };
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
        let (is_browsed, is_in_key) =
            self.used.borrow().as_ref().map_or((false, false), |list| (list.is_browsed, list.is_in_key));
        match (name, key.as_str()) {
            ("keydown" | "keyup", "Enter" | "Escape") if is_browsed => {
                event.prevent_default();
                event.stop_propagation();
                self.finish(key == "Enter");
            }
            ("keydown" | "keypress", _) => {
                if !is_browsed {
                    self.watch(select);
                }
                self.begin_key();
            }
            ("pointerdown", _) => {
                self.finish(false);
                self.watch(select);
            }
            ("click", _) if is_browsed => self.finish(true),
            ("change", _) if event.is_trusted() && (is_browsed || is_in_key) => {
                event.stop_propagation();
                self.begin_browsing();
            }
            ("change", _) => _ = self.take(),
            ("focusout", _) => self.finish(false),
            _ => {}
        }
    }

    fn watch(&self, select: HtmlSelectElement) {
        let (lists, polled, before) = (self.clone(), select.clone(), select.selected_index());
        let poll = Interval::new(POLL_MS, move || {
            // The lab's own choice, as after an undo, has the attribute.
            let unconfirmed = polled.query_selector("option:checked:not([selected])").ok().flatten();
            if unconfirmed.is_some() && polled.selected_index() != before {
                lists.begin_browsing();
            }
        });
        let list = List { select, before, is_browsed: false, is_in_key: false, _poll: poll };
        self.used.replace(Some(list));
    }

    /// Browsers fire `change` in the same task as the key's event, so before any timer.
    fn begin_key(&self) {
        self.set_in_key(true);
        let lists = self.clone();
        Timeout::new(0, move || lists.set_in_key(false)).forget();
    }

    fn set_in_key(&self, is_in_key: bool) {
        if let Some(list) = self.used.borrow_mut().as_mut() {
            list.is_in_key = is_in_key;
        }
    }

    fn begin_browsing(&self) {
        let was_browsed =
            self.used.borrow_mut().as_mut().is_none_or(|list| std::mem::replace(&mut list.is_browsed, true));
        if !was_browsed {
            set_root_attribute(BROWSING, Some(texts::BROWSING_HINT));
            self.handle.act(|lab, _| lab.workspace.out.announce(texts::BROWSING_HINT));
        }
    }

    /// Stops watching, and returns the list if it was being browsed.
    fn take(&self) -> Option<List> {
        let list = self.used.take().filter(|list| list.is_browsed)?;
        set_root_attribute(BROWSING, None);
        Some(list)
    }

    fn finish(&self, is_chosen: bool) {
        let Some(List { select, before, .. }) = self.take() else { return };
        if !is_chosen {
            select.set_selected_index(before);
        } else if select.selected_index() != before
            && let Ok(change) = Event::new("change")
        {
            let _ = select.dispatch_event(&change);
        }
    }
}

/// Firefox sends a click to the option.
fn select_of(event: &Event) -> Option<HtmlSelectElement> {
    let select = event.target_dyn_into::<Element>()?.closest("select:not(form *)").ok()??;
    Some(select.unchecked_into())
}
