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

pub(crate) fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

pub(crate) fn element(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok()?
}

pub(crate) fn replace_app(text: &str) {
    if let Some(root) = element(ROOT) {
        root.set_text_content(Some(text));
    }
}

pub(crate) fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

pub(crate) fn link_to(quiz: Quiz) -> String {
    let address = window().location().href().unwrap_or_default();
    [address.split('#').next().unwrap_or_default(), &quiz.fragment()].concat()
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

/// Whether each answer so far was right, as this tab remembers it.
pub(crate) fn stored_results(quiz: Quiz) -> Vec<bool> {
    let stored = Storage::Session.get(&quiz_key(quiz));
    stored.unwrap_or_default().bytes().map(|digit| digit == b'1').collect()
}

pub(crate) fn store_results(quiz: Quiz, results: &[bool]) {
    let digits: String = results.iter().map(|is_right| if *is_right { '1' } else { '0' }).collect();
    warn_unless_saved(Storage::Session.set(&quiz_key(quiz), &digits));
}
