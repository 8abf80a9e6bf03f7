//! Where the chapters and scenes lead on the page of practice questions.

use netsplit_content::chapters::{Card, Chapter};
use netsplit_practice::{KINDS, Kind};
use netsplit_scenario::problem::{Problem, did_you_mean, one_of};

const PAGE: &str = "practice/";
pub(crate) const TEST_YOURSELF: &str = "Test yourself";

pub(crate) fn page() -> String {
    PAGE.to_owned()
}

pub(crate) fn exercises() -> String {
    format!("{PAGE}#exercises")
}

/// An author's own chapter has no questions.
pub(crate) fn of_chapter(chapter: &Chapter) -> Option<String> {
    Kind::of_chapter(chapter.number).next().map(|_| format!("{PAGE}#chapter-{}", chapter.number))
}

pub(crate) fn of_card(card: &Card) -> Option<String> {
    card.practice.as_ref().map(|practice| format!("{PAGE}#{}", practice.kind))
}

/// Checks that each card of a chapter names a kind that exists.
pub(crate) fn check(chapter: &Chapter) -> Result<(), Problem> {
    let mut named = chapter.cards().filter_map(|one| one.card.practice.as_ref());
    let Some(wrong) = named.find(|practice| Kind::find(&practice.kind).is_none()) else { return Ok(()) };
    let ids = KINDS.each_ref().map(|kind| kind.id);
    let (known, near) = (one_of(ids), did_you_mean(&wrong.kind, ids));
    let message = format!("expected {known}, but found “{}”{near}", wrong.kind);
    Err(Problem { line: wrong.line, ..Problem::at("practice", message) })
}
