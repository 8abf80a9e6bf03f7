//! The browser's APIs, and the parts of the page that lie outside the app. `src/site/pages/practice.rs` writes those parts.

use netsplit_practice::kinds::KINDS;
use netsplit_practice::quiz::Quiz;
use netsplit_practice::scores::Scores;
use web_sys::{Element, HtmlElement, Window};
use yew::NodeRef;

use crate::texts;

pub(crate) const ROOT: &str = "#practice";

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
    // If the browser refuses, a reload opens the latest unfinished quiz, or a new one.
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

/// The page shows the link to the next activity only below a quiz's score.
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

/// Fills in the list of topics.
pub(crate) fn show_scores(scores: &Scores) {
    for kind in &KINDS {
        if let Some(place) = element(&format!("[data-topic-score=\"{}\"]", kind.id)) {
            let (right, count) = scores.tally(kind);
            place.set_text_content((count > 0).then(|| texts::tally(right, count)).as_deref());
        }
    }
}
