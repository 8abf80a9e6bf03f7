//! Keeps the draft and the progress in the browser.
//!
//! The tab's history entry holds the code that storage doesn't: an edited shared solution, and the draft if storage is off or
//! full. So both survive a reload.

use gloo::events::EventListener;
use netsplit_browser::{Storage, add_played, warn_unless_saved};
use netsplit_exercises::{Exercise, address};
use netsplit_workbench::draft::Draft;
use yew::Callback;

use crate::{browser, student};

/// The draft and the shared solution.
type Unstored = (Option<String>, Option<String>);

fn draft_key(exercise: &Exercise) -> String {
    student::key(&format!("netsplit.exercise.{}", exercise.id))
}

pub(crate) fn stored(exercise: &Exercise) -> Option<String> {
    Storage::Local.get(&draft_key(exercise))
}

/// Calls back whenever another tab may have changed storage. A page in the back/forward cache misses that
/// event, so it also calls back when the page is shown again.
pub(crate) fn watch(on_change: &Callback<()>) -> [EventListener; 2] {
    ["storage", "pageshow"].map(|name| {
        let on_change = on_change.clone();
        EventListener::new(&browser::window(), name, move |_| on_change.emit(()))
    })
}

fn unstored() -> Unstored {
    let state = browser::window().history().and_then(|history| history.state()).ok();
    state.and_then(|state| serde_json::from_str(&state.as_string()?).ok()).unwrap_or_default()
}

/// Also returns why the link's solution can't be opened.
pub(crate) fn open(exercise: &Exercise) -> (Draft, Option<String>) {
    let (own, shared) = unstored();
    let linked =
        browser::fragment_part(address::CODE).map(|packed| address::unpack_solution(&packed)).transpose();
    let own = own.or_else(|| stored(exercise));
    let problem = linked.as_ref().err().cloned();
    (Draft::open(&exercise.starter, own, shared.or(linked.unwrap_or_default())), problem)
}

/// Returns whether storage has the draft.
pub(crate) fn save(exercise: &Exercise, draft: &Draft) -> bool {
    let key = draft_key(exercise);
    let is_stored =
        draft.own().map_or_else(|| Storage::Local.remove(&key), |own| Storage::Local.set(&key, own));
    remember(draft, draft.own().filter(|_| !is_stored));
    is_stored
}

/// Leaves the draft alone, because another tab may have changed it since this one read it.
pub(crate) fn save_shared(draft: &Draft) {
    remember(draft, unstored().0.as_deref());
}

/// Updates the history entry. `own` is the draft if storage doesn't have it.
pub(crate) fn remember(draft: &Draft, own: Option<&str>) {
    let state: Unstored = (own.map(str::to_owned), draft.is_shared().then(|| draft.text().to_owned()));
    let is_code = |part: &String| part.split('=').next() == Some(address::CODE);
    let mut parts = browser::fragment_parts();
    // Safari limits how often the entry may change.
    if state == unstored() && (draft.is_shared() || !parts.iter().any(is_code)) {
        return;
    }
    parts.retain(|part| !part.is_empty() && (draft.is_shared() || !is_code(part)));
    let fragment = if parts.is_empty() { String::new() } else { format!("#{}", parts.join("&")) };
    let text = serde_json::to_string(&state).unwrap_or_default();
    if let Ok(history) = browser::window().history() {
        // If the browser refuses, the next edit tries again.
        let _ = history.replace_state_with_url(&text.into(), "", Some(&(browser::address() + &fragment)));
    }
}

pub(crate) fn mark_solved(exercise: &Exercise) {
    warn_unless_saved(add_played(&format!("exercise.{}", exercise.id)));
}
