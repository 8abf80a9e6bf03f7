//! The browser's APIs, and the parts of the page that lie outside the app. `src/site/pages/practice.rs` writes those parts.

use netsplit_browser::{Storage, warn_unless_saved};
use netsplit_practice::kinds::KINDS;
use netsplit_practice::quiz::Quiz;
use netsplit_practice::scores::Scores;
use web_sys::{Element, HtmlElement, Window};
use yew::NodeRef;

use crate::texts;

pub(crate) const ROOT: &str = "#practice";
const SCORES: &str = "netsplit.practice";
/// Ends a quiz's stored results while the reader is still on a missed question.
const REVIEWING: char = '?';

pub(crate) fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

pub(crate) fn element(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok()?
}

pub(crate) fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

pub(crate) fn link_to(quiz: Quiz) -> String {
    let address = window().location().href().unwrap_or_default();
    [address.split('#').next().unwrap_or_default(), &quiz.fragment()].concat()
}

/// Puts a quiz into the address, so that a reload and the Back button return to it.
pub(crate) fn replace_address(quiz: Quiz) {
    // If the browser refuses, a reload only starts a new quiz.
    let _ = window()
        .history()
        .and_then(|all| all.replace_state_with_url(&all.state()?, "", Some(&link_to(quiz))));
}

/// The chapter whose quiz this page is for. The practice page has none.
pub(crate) fn own_chapter() -> Option<u32> {
    element(ROOT)?.get_attribute("data-quiz-chapter")?.parse().ok()
}

/// The address and the name of a scene. An author's own site may lack it.
pub(crate) fn scene(id: &str) -> Option<(String, String)> {
    let entry = element(&format!("[data-review-scene=\"{id}\"]"))?;
    Some((entry.get_attribute("data-path")?, entry.text_content()?))
}

/// Tells the page's scripts whether a quiz is finished.
pub(crate) fn announce_end(is_finished: bool) {
    // Fails only for an invalid name.
    let _ = element(":root").map(|root| root.toggle_attribute_with_force("data-end", is_finished));
}

/// Below a bound.
pub(crate) fn random(bound: u32) -> u32 {
    (js_sys::Math::random() * f64::from(bound)) as u32
}

/// Whether the person prefers reduced motion.
pub(crate) fn is_still() -> bool {
    window().match_media("(prefers-reduced-motion: reduce)").ok().flatten().is_some_and(|list| list.matches())
}

pub(crate) fn focus(node: &NodeRef) {
    if let Some(element) = node.cast::<HtmlElement>() {
        // Focusing fails only in a document that can't have the focus.
        let _ = element.focus();
    }
}

pub(crate) fn scroll_to_top() {
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// `None` if nothing is stored, or storage is turned off.
pub(crate) fn stored_scores() -> Option<Scores> {
    Some(Scores::read(&Storage::Local.get(SCORES)?))
}

pub(crate) fn store_scores(scores: &Scores) {
    warn_unless_saved(Storage::Local.set(SCORES, &scores.text()));
}

/// Fills in the list of topics.
pub(crate) fn show_scores(scores: &Scores) {
    for kind in &KINDS {
        if let Some(place) = element(&format!("[data-topic-score=\"{}\"]", kind.id)) {
            let (right, count) = scores.tally(kind);
            place.set_text_content((count > 0).then(|| texts::tally(right, count)).as_deref());
        }
    }
}

fn quiz_key(quiz: Quiz) -> String {
    format!("netsplit.quiz.{}", quiz.fragment().trim_start_matches("#/quiz/"))
}

/// Whether each answer so far was right, and the index of the open question, as this tab remembers them.
pub(crate) fn stored_results(quiz: Quiz, length: usize) -> (Vec<bool>, usize) {
    let stored = Storage::Session.get(&quiz_key(quiz)).unwrap_or_default();
    let results: Vec<_> =
        stored.trim_end_matches(REVIEWING).bytes().take(length).map(|digit| digit == b'1').collect();
    let current = results.len().saturating_sub(stored.ends_with(REVIEWING).into());
    (results, current)
}

/// A missed question stays open, so that the reader can come back to it from its scene.
pub(crate) fn store_results(quiz: Quiz, results: &[bool], current: usize) {
    let digits = results.iter().map(|is_right| if *is_right { '1' } else { '0' });
    let text: String = digits.chain((results.get(current) == Some(&false)).then_some(REVIEWING)).collect();
    warn_unless_saved(Storage::Session.set(&quiz_key(quiz), &text));
}
