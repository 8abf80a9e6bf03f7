//! Page-wide browser events: keyboard shortcuts, touch fixes, and changes to the window, the address and storage.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Interval;
use gloo::utils::window;
use netsplit_lab::shell::Escape;
use netsplit_lab::state::page::keystroke::MapKey;
use netsplit_lab::state::playback::{self, bookmarks, branches};
use netsplit_lab::state::workspace::saved_runs;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

use super::menus;
use super::tabs::{self, Tab};
use crate::state::browser::diagram_input::keystroke;
use crate::state::browser::pinch::ZOOM;
use crate::state::browser::{double_click, platform, touch};
use crate::state::widgets::handle::Request;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::browsing;
use crate::state::widgets::{hand_out, lazy, unconfirmed};

/// How often runs are stored, if they have changed. Encoding a run as a link takes a few milliseconds.
const STORE_EVERY_MS: u32 = 3_000;

/// The command for a key press. A gesture's Escape and a presentation's keys take precedence.
pub(crate) fn key(lab: &Lab, event: &KeyboardEvent) -> Option<Request> {
    // A pointer's stroke leaves the focus wherever it was.
    if event.key() == "Escape" && matches!(lab.escape_target(), Some(Escape::Gesture(_))) {
        return request(|lab, _| lab.escape());
    }
    let is_menu_open = menus::is_any_open(lab);
    // An open menu takes only characters, so a presentation remote's keys still work.
    let is_typing = is_menu_open && event.key().chars().count() == 1;
    let tools = lazy::here().filter(|_| !is_typing);
    let presents = tools.and_then(|tools| (tools.present_key)(lab, &keystroke(event), event));
    presents.and_then(request).or_else(|| shortcut(lab, event, is_menu_open))
}

fn shortcut(lab: &Lab, event: &KeyboardEvent, is_menu_open: bool) -> Option<Request> {
    let on = event.target_dyn_into::<Element>();
    let tag = on.as_ref().map(Element::tag_name).unwrap_or_default().to_ascii_lowercase();
    let kind = on.as_ref().and_then(|on| on.get_attribute("type")).unwrap_or_default();
    let key = keystroke(event);
    let command = key.find_command(|sign| match sign {
        "z" if key.shift => request(|lab, _| lab.workspace.redo()),
        "z" => request(|lab, _| lab.workspace.undo()),
        "y" => request(|lab, _| lab.workspace.redo()),
        _ => None,
    });
    let is_field = tag == "textarea" || (tag == "input" && !matches!(kind.as_str(), "range" | "checkbox"));
    // A read-only field, which exists to be copied, has no use for Escape.
    let escapes = event.key() == "Escape" && on.as_ref().is_some_and(|on| on.has_attribute("readonly"));
    if is_field && !escapes {
        // A field keeps the focus after it has changed the run. It handles undo itself only while its text is unconfirmed.
        let is_settled = on
            .is_some_and(|on| on.matches("[type=number], [readonly], [data-settled=true]").unwrap_or(false));
        return command.filter(|_| is_settled);
    }
    if command.is_some() || lab.page().help || lab.teach.assignments.asks_for_cluster() {
        return command;
    }
    let target = on.as_ref().and_then(|on| platform::target_of(&on.id()));
    let of_b = on.as_ref().is_some_and(|on| on.id().starts_with(platform::OF_B));
    if let Some(on) = target
        && let Some(pushed) = key.find(|sign| map_key(sign, key.shift))
    {
        let fine = key.shift;
        return Some(Request::new(if of_b { To::B } else { To::A }, move |lab, side| {
            lab.maps[side].press_key(&mut lab.workspace, on, pushed, fine);
        }));
    }
    let has_steps = lab.workspace.front().traits().has_steps
        && !is_menu_open
        && !matches!(tag.as_str(), "input" | "select");
    let closed = key.find(|sign| match sign {
        "Escape" if lab.escape_target().is_some_and(|target| !is_menu_open || target.precedes_menus()) => {
            request(|lab, _| lab.escape())
        }
        "ArrowLeft" | "ArrowRight" if has_steps => {
            let is_forward = sign == "ArrowRight";
            request(move |lab, _| _ = lab.works.turn(&mut lab.workspace, is_forward))
        }
        _ => None,
    });
    let is_off = !lab.page().shortcuts || is_menu_open || tag == "select" || !lab.page().has_map();
    if closed.is_some() || is_off {
        return closed;
    }
    let slides = tag == "input";
    let presses = matches!(tag.as_str(), "button" | "summary" | "a");
    let times = if key.shift { 10 } else { 1 };
    key.find(|sign| match sign {
        // A mouse click leaves the focus on a button, and Space should still toggle playback. If the button was focused by
        // keyboard, Space activates it.
        " " if !presses && !slides => request(|lab, _| lab.workspace.clock.toggle_play()),
        " " if presses && !focus_is_visible(on.as_ref()) => {
            request(|lab, _| lab.workspace.clock.toggle_play())
        }
        "." => request(|lab, _| playback::step(&mut lab.workspace)),
        "," => request(|lab, side| playback::step_back(&mut lab.workspace, side)),
        "f" => Some(Request::new(To::Each, |lab, side| branches::fork(&mut lab.workspace, side))),
        "b" => request(|lab, _| bookmarks::begin(&mut lab.workspace)),
        "n" => request(|lab, _| bookmarks::jump(&mut lab.workspace, true)),
        "p" => request(|lab, _| bookmarks::jump(&mut lab.workspace, false)),
        "i" => request(|lab, _| lab.workspace.page.panel = Some(Panel::NODE_STATE)),
        "c" => request(|lab, _| lab.workspace.page.panel = Some(Panel::RESULTS)),
        "s" => request(|lab, _| {
            if hand_out::prepare(lab) {
                lab.share();
            }
        }),
        "+" | "=" => request(|lab, side| lab.maps[side].zoom_centre(ZOOM)),
        "-" => request(|lab, side| lab.maps[side].zoom_centre(1.0 / ZOOM)),
        "0" => request(|lab, side| lab.maps[side].fit(&lab.workspace)),
        "Home" if !slides => request(|lab, side| playback::scrub(&mut lab.workspace, side, Time::ZERO)),
        "End" if !slides => request(|lab, side| playback::scrub(&mut lab.workspace, side, Time::MAX)),
        "[" => request(|lab, _| playback::change_speed(&mut lab.workspace, -1)),
        "]" => request(|lab, _| playback::change_speed(&mut lab.workspace, 1)),
        "?" => request(|lab, _| lab.workspace.page.help = !lab.page().help),
        "ArrowLeft" if !slides => request(move |lab, side| playback::nudge(&mut lab.workspace, side, -times)),
        "ArrowRight" if !slides => request(move |lab, side| playback::nudge(&mut lab.workspace, side, times)),
        digit => tab_of(lab, digit).and_then(|tab| request(|lab, _| lab.toggle_tab(tab.panels))),
    })
}

fn request(what: impl Fn(&mut Lab, Side) + 'static) -> Option<Request> {
    Some(Request::new(To::A, what))
}

fn tab_of(lab: &Lab, digit: &str) -> Option<&'static Tab> {
    let place = digit.parse::<usize>().ok()?.checked_sub(1)?;
    tabs::offered(lab).nth(place).filter(|_| lab.page().has_tools())
}

fn map_key(key: &str, shift: bool) -> Option<MapKey> {
    Some(match key {
        "ArrowLeft" => MapKey::Left,
        "ArrowRight" => MapKey::Right,
        "ArrowUp" => MapKey::Up,
        "ArrowDown" => MapKey::Down,
        "Enter" => MapKey::Enter,

        "ContextMenu" | "m" => MapKey::Menu,
        "x" => MapKey::Cut,
        "F10" if shift => MapKey::Menu,
        "Home" => MapKey::First,
        "End" => MapKey::Last,
        _ => return None,
    })
}

fn focus_is_visible(element: Option<&Element>) -> bool {
    element.is_some_and(|element| element.matches(":focus-visible").unwrap_or(false))
}

#[derive(Clone)]
pub(crate) enum BrowserEvent {
    /// The map may have been resized.
    Measured,
    Key(KeyboardEvent),
    /// The user has interacted with the page, and may soon need the tools.
    Pressed,
    /// The tools have loaded, or failed to load.
    Fetched,
    /// Another tab may have stored a preference.
    Stored,
    /// The system's colour scheme or the screen's pixel ratio changed.
    Restyled,
}

pub(crate) fn listeners(callback: &Callback<BrowserEvent>, handle: &Handle) -> Vec<EventListener> {
    let on_window = |name: &'static str, message: BrowserEvent| {
        let callback = callback.clone();
        EventListener::new(&window(), name, move |_| callback.emit(message.clone()))
    };
    let (of_keys, page) = (callback.clone(), handle.clone());
    let options = EventListenerOptions::enable_prevent_default();
    let keys = EventListener::new_with_options(&window(), "keydown", options, move |event| {
        if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
            // After a slow render, Yew delivers messages in a later task, when the default action has already happened. The
            // command is looked up again then, because earlier messages may still be waiting.
            if page.try_write().is_some_and(|lab| key(&lab, event).is_some()) {
                event.prevent_default();
            }
            of_keys.emit(BrowserEvent::Key(event.clone()));
        }
    });
    let to_page = handle.clone();
    let navigated = EventListener::new(&window(), "hashchange", move |_| {
        let (hash, number) = (platform::hash(), platform::run_number());
        to_page.needing(super::modules::needs_of_address(&hash, number)).act(move |lab, _| {
            // The user may have moved on during a download.
            if platform::hash() == hash {
                lab.open_address(&hash, number);
                platform::arrived(&hash);
            }
        });
    });
    let to_store = handle.clone();
    let store = move || {
        let runs = to_store.try_write().and_then(|mut lab| lab.workspace.runs_to_store());
        if let Some(runs) = runs {
            platform::store(saved_runs::STORED, &runs);
        }
    };
    let leaves = store.clone();
    // The timer runs for the lifetime of the page.
    Interval::new(STORE_EVERY_MS, store).forget();
    let mut listeners = vec![
        keys,
        navigated,
        double_click::listener(),
        EventListener::new(&window(), "pagehide", move |_| {
            leaves();
            platform::store_last_run();
        }),
        // The address is written only once a second, but Back has to return to the run as the user left it.
        EventListener::new(&window(), "click", |event| {
            let link =
                event.target_dyn_into::<Element>().and_then(|target| target.closest("a[href]").ok()?);
            link.inspect(|_| platform::keep_run());
        }),
        on_window("pointerdown", BrowserEvent::Pressed),
        on_window("click", BrowserEvent::Pressed),
        on_window("keydown", BrowserEvent::Pressed),
        on_window("resize", BrowserEvent::Measured),
        on_window("storage", BrowserEvent::Stored),
        // The browser may have kept the page in its back/forward cache, where it gets no events.
        on_window("pageshow", BrowserEvent::Stored),
    ];
    listeners.extend(touch::listeners());
    listeners.extend(browsing::listeners(handle));
    listeners.extend(unconfirmed::listeners(handle));
    listeners.push(menus::listener(handle));
    for query in ["(prefers-color-scheme: dark)", "print"] {
        let Ok(Some(list)) = window().match_media(query) else { continue };
        let callback = callback.clone();
        let target: &JsValue = list.as_ref();
        if let Some(target) = target.dyn_ref::<web_sys::EventTarget>() {
            listeners
                .push(EventListener::new(target, "change", move |_| callback.emit(BrowserEvent::Restyled)));
        }
    }
    listeners
}
