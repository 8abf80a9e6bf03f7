//! Keeps the draft and the progress in the browser.
//!
//! The tab's history entry holds the code that storage doesn't: an edited shared solution, and the draft if storage is off or
//! full. It also holds the student's name. So all three survive a reload, but a link that is opened again asks who is there.

use gloo::events::EventListener;
use netsplit_browser::{add_played, warn_unless_saved};
use netsplit_exercises::{Exercise, address};
use netsplit_workbench::draft::Draft;
use yew::Callback;

use crate::browser;
use crate::student::{Kind, Student};

/// The student's name, their draft and the shared solution.
type Entry = (String, Option<String>, Option<String>);

pub(crate) fn stored(student: &Student, exercise: &Exercise) -> Option<String> {
    student.get(Kind::Draft, &exercise.id)
}

/// Calls back whenever another tab may have changed storage. A page in the back/forward cache misses that
/// event, so it also calls back when the page is shown again.
pub(crate) fn watch(on_change: &Callback<()>) -> [EventListener; 2] {
    ["storage", "pageshow"].map(|name| {
        let on_change = on_change.clone();
        EventListener::new(&browser::window(), name, move |_| on_change.emit(()))
    })
}

/// Tells this tab's watchers about its own change, which the browser reports only to other tabs.
pub(crate) fn announce() {
    if let Ok(event) = web_sys::Event::new("storage") {
        _ = browser::window().dispatch_event(&event);
    }
}

fn entry() -> Entry {
    let state = browser::window().history().and_then(|history| history.state()).ok();
    state.and_then(|state| serde_json::from_str(&state.as_string()?).ok()).unwrap_or_default()
}

/// The student who was working here before a reload, or before the user went back.
pub(crate) fn student() -> Student {
    Student::new(&entry().0)
}

/// Gives the history entry to this student. Its code stays only if they wrote it, but a link's solution opens again.
pub(crate) fn switch_to(student: &Student, is_author: bool) {
    let (_, own, shared) = if is_author { entry() } else { Entry::default() };
    write(&(student.name().to_owned(), own, shared), None);
}

/// Also returns why the link's solution can't be opened.
pub(crate) fn open(student: &Student, exercise: &Exercise) -> (Draft, Option<String>) {
    let (_, own, shared) = entry();
    let linked =
        browser::fragment_part(address::CODE).map(|packed| address::unpack_solution(&packed)).transpose();
    let own = own.or_else(|| stored(student, exercise));
    let problem = linked.as_ref().err().cloned();
    (Draft::open(&exercise.starter, own, shared.or(linked.unwrap_or_default())), problem)
}

/// Returns whether storage has the draft.
pub(crate) fn save(student: &Student, exercise: &Exercise, draft: &Draft) -> bool {
    let is_stored = student.set(Kind::Draft, &exercise.id, draft.own());
    remember(student, draft, draft.own().filter(|_| !is_stored));
    is_stored
}

/// Leaves the draft alone, because another tab may have changed it since this one read it.
pub(crate) fn save_shared(student: &Student, draft: &Draft) {
    remember(student, draft, entry().1.as_deref());
}

/// Updates the history entry. `own` is the draft if storage doesn't have it.
pub(crate) fn remember(student: &Student, draft: &Draft, own: Option<&str>) {
    let state: Entry = (
        student.name().to_owned(),
        own.map(str::to_owned),
        draft.is_shared().then(|| draft.text().to_owned()),
    );
    let is_code = |part: &String| part.split('=').next() == Some(address::CODE);
    let mut parts = browser::fragment_parts();
    // Safari limits how often the entry may change.
    if state == entry() && (draft.is_shared() || !parts.iter().any(is_code)) {
        return;
    }
    parts.retain(|part| !part.is_empty() && (draft.is_shared() || !is_code(part)));
    let fragment = if parts.is_empty() { String::new() } else { format!("#{}", parts.join("&")) };
    write(&state, Some(&(browser::address() + &fragment)));
}

fn write(state: &Entry, address: Option<&str>) {
    let text = serde_json::to_string(state).unwrap_or_default();
    if let Ok(history) = browser::window().history() {
        // If the browser refuses, the next edit tries again.
        let _ = history.replace_state_with_url(&text.into(), "", address);
    }
}

pub(crate) fn mark_solved(exercise: &Exercise) {
    warn_unless_saved(add_played(&format!("exercise.{}", exercise.id)));
}
