//! Reads the fragment of the page's address, which says what to practise.

use crate::kinds::{KINDS, Kind};
use crate::question::joined;
use crate::quiz::Quiz;
use crate::texts;

/// The id of the link to all kinds.
pub const MIXED: &str = "mixed";
/// The ids of the page's other sections. A jump to one of them leaves the question as it is.
pub const SECTIONS: [&str; 2] = ["topics", "exercises"];

#[derive(Clone, PartialEq)]
pub enum Address {
    /// Endless questions of at least one kind.
    Endless {
        title: String,
        kinds: Vec<&'static Kind>,
        /// Limits the questions to those that this chapter teaches.
        chapter: Option<u32>,
    },
    Quiz(Quiz),
}

impl Address {
    pub fn mixed() -> Self {
        Self::Endless { title: texts::ALL_TOPICS.to_owned(), kinds: KINDS.iter().collect(), chapter: None }
    }

    /// Whether a fragment is meant as a quiz's link, even if it is damaged.
    pub fn names_quiz(fragment: &str) -> bool {
        unescaped(fragment).starts_with("/quiz")
    }

    /// `None` for one of the [`SECTIONS`].
    pub fn read(fragment: &str) -> Option<Result<Self, String>> {
        let name = unescaped(fragment);
        if SECTIONS.contains(&name.as_str()) {
            return None;
        }
        let chapter = name.strip_prefix("chapter-").and_then(|number| number.parse().ok()).unwrap_or(0);
        let of_chapter: Vec<_> = Kind::of_chapter(chapter).collect();
        Some(if name.is_empty() || name == MIXED {
            Ok(Self::mixed())
        } else if let Some(rest) = name.strip_prefix("/quiz") {
            Quiz::read(rest).map(Self::Quiz)
        } else if let Some(kind) = Kind::find(&name) {
            Ok(Self::Endless { title: kind.title.to_owned(), kinds: vec![kind], chapter: None })
        } else if !of_chapter.is_empty() {
            Ok(Self::Endless { title: texts::chapter(chapter), kinds: of_chapter, chapter: Some(chapter) })
        } else {
            Err(texts::unknown_topic(name, joined(KINDS.iter().map(|kind| kind.id), ", ")))
        })
    }
}

/// Some mail programs escape the slashes.
fn unescaped(fragment: &str) -> String {
    fragment.trim_start_matches('#').replace("%2F", "/").replace("%2f", "/")
}
