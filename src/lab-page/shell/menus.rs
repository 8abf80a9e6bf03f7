//! Finds the open menu or dialog, and lets the keyboard move through a menu's buttons.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use netsplit_lab::state::page::menu_keys::{Entry, MenuKeys};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::state::browser::diagram_input::keystroke;
use crate::state::widgets::prelude::*;

/// Older browsers don't know `:popover-open`, and `:is` makes them ignore it.
const OTHER_MENUS: &str = ".shard-card, .sd-menu, :is(:popover-open)";
const ALL_MENUS: &str = ".menu, .headline ul, .shard-card, .sd-menu, :is(:popover-open)";
const CLOSED_BY_TAB: &str = ".menu, .headline ul, .share, :is(:popover-open)";
/// The focus may still be outside a menu: on the button that opened it, or nowhere.
const OPENERS: &str = "body, [aria-expanded], [popovertarget]";
const ENTRIES: &str = "button:enabled, a[href], summary";
const COLLAPSED_GROUP: &str = "details:not([open])";

/// Whether a menu or a dialog is open, so that single keys aren't shortcuts.
pub(crate) fn is_any_open(lab: &Lab) -> bool {
    let present = &lab.teach.present;
    // While a slide's run is being changed, the user works on the map.
    let edits_slides = present.is_preparing() && !present.is_on() && present.draft().is_none();
    lab.page().help
        || lab.teach.share.card().is_some()
        || present.shared().is_some()
        || edits_slides
        || find(menu_selector(lab)).or_else(|| find(".why[role=dialog]")).is_some()
}

/// A menu stays in the document for a frame after the lab has closed it, but it must not receive the next key.
fn menu_selector(lab: &Lab) -> &'static str {
    let is_on_map = lab.workspace.runs.sides().iter().any(|side| lab.maps[*side].menu().is_some());
    if is_on_map || lab.design.headline.open_menu().is_some() { ALL_MENUS } else { OTHER_MENUS }
}

fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

pub(crate) fn listener(handle: &Handle) -> EventListener {
    let (handle, mut keys) = (handle.clone(), MenuKeys::default());
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        close_after_tab(&handle, event);
        let selector = handle.try_write().map(|lab| menu_selector(&lab));
        if let Some(selector) = selector
            && let Some(event) = event.dyn_ref::<KeyboardEvent>()
            && move_focus(&mut keys, selector, event).is_some()
        {
            event.prevent_default();
            event.stop_propagation();
        }
    })
}

/// Closes a menu when Tab leaves it, because it could cover the next control (WCAG 2.4.11).
fn close_after_tab(handle: &Handle, event: &web_sys::Event) {
    let tab = event.dyn_ref::<KeyboardEvent>().filter(|event| event.key() == "Tab");
    let Some(menu) = tab.and_then(|tab| closest(&tab.target_dyn_into::<Element>()?, CLOSED_BY_TAB)) else {
        return;
    };
    let handle = handle.clone();
    // The browser moves the focus after the key's listeners have run.
    Timeout::new(0, move || {
        if menu.is_connected() && !menu.contains(document().active_element().as_deref()) {
            if menu.has_attribute("popover") {
                _ = menu.unchecked_ref::<HtmlElement>().hide_popover();
            } else {
                handle.act(|lab, _| lab.dismiss_menus());
            }
        }
    })
    .forget();
}

/// Returns `None` if the key isn't meant for a menu.
fn move_focus(keys: &mut MenuKeys, selector: &str, event: &KeyboardEvent) -> Option<()> {
    // Keys with Ctrl or Alt are commands.
    keystroke(event).find(|_| Some(()))?;
    let target =
        event.target_dyn_into::<Element>().filter(|target| !is(target, "input, select, textarea"))?;
    let menu = closest(&target, selector).or_else(|| find(selector).filter(|_| is(&target, OPENERS)))?;
    let found = menu.query_selector_all(ENTRIES).ok()?;
    let (mut buttons, mut entries) = (Vec::new(), Vec::new());
    for button in (0..found.length()).filter_map(|index| found.get(index)) {
        let button: HtmlElement = button.unchecked_into();
        let label = label(&button);
        // The only button without text is the close button, which isn't an entry. Some entries are only for phones.
        let is_collapsed = collapsed_group(&button).is_some();
        if !label.is_empty() && (is_collapsed || button.offset_height() > 0) {
            entries.push(Entry { label, is_collapsed });
            buttons.push(button);
        }
    }
    let focused = buttons.iter().position(|button| **button == target);
    let button = &buttons[keys.press(&event.key(), event.time_stamp(), &entries, focused)?];
    while let Some(group) = collapsed_group(button) {
        group.set_attribute("open", "").ok()?;
    }
    button.focus().ok()
}

/// An entry's name is bold, and may be followed by an explanation.
fn label(button: &Element) -> String {
    let name = button.query_selector("b").ok().flatten();
    let text = name.as_ref().unwrap_or(button).text_content().unwrap_or_default();
    text.trim().to_owned()
}

fn collapsed_group(button: &Element) -> Option<Element> {
    let parent = button.parent_element()?;
    // A summary is visible while its own group is collapsed.
    let outside = if is(button, "summary") { parent.parent_element()? } else { parent };
    closest(&outside, COLLAPSED_GROUP)
}

fn closest(element: &Element, selector: &str) -> Option<Element> {
    element.closest(selector).ok().flatten()
}

fn is(element: &Element, selector: &str) -> bool {
    element.matches(selector).unwrap_or(false)
}
