//! Keeps the draft and the progress in the browser.
//!
//! The tab's history entry holds the code that storage doesn't: an edited shared solution, and the draft if storage is off or
//! full. It also holds the student's name. So all three survive a reload, but a link that is opened again asks who is there.

use gloo::events::EventListener;
use netsplit_browser::{add_played, warn_unless_saved};
use netsplit_exercises::{Exercise, address};
use netsplit_gradebook::assignment::token::is_same_name;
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

/// The present student's comes first. The others stay, because their code may have no other copy.
fn entries() -> Vec<Entry> {
    let state = browser::window().history().and_then(|history| history.state()).ok();
    state.and_then(|state| serde_json::from_str(&state.as_string()?).ok()).unwrap_or_default()
}

fn entry() -> Entry {
    entries().into_iter().next().unwrap_or_default()
}

/// The student who was working here before a reload, or before the user went back.
pub(crate) fn student() -> Student {
    Student::new(&entry().0)
}

pub(crate) fn switch_to(student: &Student) {
    let mut all = entries();
    let known = all.iter().position(|(name, ..)| is_same_name(name, student.name()));
    let (_, own, shared) = known.map(|index| all.remove(index)).unwrap_or_default();
    all.insert(0, (student.name().to_owned(), own, shared));
    write(&all, None);
}

pub(crate) fn rename_to(student: &Student) {
    let (_, own, shared) = entry();
    replace_entry((student.name().to_owned(), own, shared), None);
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
    replace_entry(state, Some(&(browser::address() + &fragment)));
}

fn replace_entry(entry: Entry, address: Option<&str>) {
    write(&std::iter::once(entry).chain(entries().into_iter().skip(1)).collect::<Vec<_>>(), address);
}

fn write(entries: &[Entry], address: Option<&str>) {
    let text = serde_json::to_string(entries).unwrap_or_default();
    if let Ok(history) = browser::window().history() {
        // If the browser refuses, the next edit tries again.
        let _ = history.replace_state_with_url(&text.into(), "", address);
    }
}

pub(crate) fn mark_solved(exercise: &Exercise) {
    warn_unless_saved(add_played(&format!("exercise.{}", exercise.id)));
}
