//! Lets the keyboard browse a `<select>` without choosing: Enter chooses, and Escape or a loss of focus cancels. A click or a tap
//! chooses immediately. The listeners are on the window, so they cover every `<select>`, except in a form, which has a submit button.
//!
//! Browsers fire `change` too early in two ways, and both are held back:
//!
//! - In a closed list, Chromium, Firefox and Safari fire it while they handle a typed letter or an arrow key. (On macOS, ↑
//!   and ↓ open the list instead.)
//! - Chromium's open list fires it even if Escape closes the list. The page gets none of that list's keys, so only the
//!   `keyup` or `click` that follows says how it was closed. The lists of macOS and of touch screens are reliable.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement};

use crate::state::browser::platform::set_root_attribute;
use crate::state::widgets::prelude::*;
use crate::state::widgets::texts;

/// If no event says how a list was closed, its choice takes effect after this long. By then a held Escape key has repeated.
const CLOSING_MS: u32 = 700;
/// The root element has this attribute while a list is being browsed. The style sheet shows its value as a hint.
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
    /// Whether a `change` from the open list always means a choice.
    is_reliable: bool,
    /// Runs while a `change` from the open list is held back.
    closing: Option<Timeout>,
}

impl List {
    fn is_held(&self) -> bool {
        self.is_browsed || self.closing.is_some()
    }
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
        let state = |list: &List| (list.is_held(), list.is_in_key, list.is_reliable);
        let (is_held, is_in_key, is_reliable) =
            self.used.borrow().as_ref().map_or((false, false, true), state);
        match (name, key.as_str()) {
            ("keydown" | "keyup", "Enter" | "Escape") if is_held => {
                event.prevent_default();
                event.stop_propagation();
                self.finish(key == "Enter");
            }
            ("keydown" | "keypress", _) => {
                if !is_held {
                    self.watch(select, false);
                }
                self.begin_key();
            }
            ("pointerdown", _) => {
                self.finish(false);
                let pointer = event.dyn_ref::<PointerEvent>();
                self.watch(select, pointer.is_some_and(|pointer| pointer.pointer_type() == "touch"));
            }
            ("click", _) if is_held => self.finish(true),
            ("change", _) if event.is_trusted() && is_in_key => {
                event.stop_propagation();
                self.begin_browsing();
            }
            ("change", _) if event.is_trusted() && !is_reliable => {
                event.stop_propagation();
                self.begin_closing();
            }
            ("change", _) => _ = self.take(),
            ("focusout", _) => self.finish(false),
            _ => {}
        }
    }

    fn watch(&self, select: HtmlSelectElement, is_touched: bool) {
        let is_reliable =
            is_touched || window().navigator().user_agent().is_ok_and(|name| name.contains("Mac"));
        let before = select.selected_index();
        self.used.replace(Some(List {
            select,
            before,
            is_browsed: false,
            is_in_key: false,
            is_reliable,
            closing: None,
        }));
    }

    fn begin_closing(&self) {
        if let Some(list) = self.used.borrow_mut().as_mut() {
            let lists = self.clone();
            list.closing = Some(Timeout::new(CLOSING_MS, move || lists.finish(true)));
        }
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
        let was_browsed = self.used.borrow_mut().as_mut().is_none_or(|list| {
            list.closing = None;
            std::mem::replace(&mut list.is_browsed, true)
        });
        if !was_browsed {
            set_root_attribute(BROWSING, Some(texts::BROWSING_HINT));
            self.handle.act(|lab, _| lab.workspace.out.announce(texts::BROWSING_HINT));
        }
    }

    /// Stops watching, and returns the list if a `change` was held back.
    fn take(&self) -> Option<List> {
        let list = self.used.take().filter(List::is_held)?;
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
