//! Reads a chapter's main path. The site's generator knows the quizzes, levels and exercises, and checks those entries.

use netsplit_scenario::format::fields::Fields;
use netsplit_scenario::problem::did_you_mean;

use super::{Chapter, texts};
use crate::scene::read::items_of;

pub(super) const QUIZ: &str = "quiz";
const FIELD: &str = "short_path";

#[derive(Debug)]
pub struct PathEntry {
    pub target: Target,
    /// Its line in `chapter.toml`.
    pub line: Option<u32>,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Target {
    /// A puzzle is a scene too.
    Scene(String),
    Quiz,
    Level(String),
    Exercise(String),
}

/// A repeated entry is dropped, because an activity can lead to only one next activity.
pub(super) fn read(fields: &mut Fields<'_>, chapter: &Chapter) -> Vec<PathEntry> {
    let entries = items_of(fields, FIELD, |reader, path, tree| {
        let id = reader.text(path, tree)?;
        let target = match id.split_once('.') {
            _ if chapter.cards().any(|one| one.id() == id) => Target::Scene(id),
            None if id == QUIZ => Target::Quiz,
            Some(("level", id)) => Target::Level(id.to_owned()),
            Some(("exercise", id)) => Target::Exercise(id.to_owned()),
            _ => {
                let near = did_you_mean(&id, chapter.cards().map(|one| one.id()).chain([QUIZ]));
                reader.add(tree.line, FIELD, texts::unknown_entry(&id, near));
                return None;
            }
        };
        Some(PathEntry { target, line: tree.line })
    });
    let mut path: Vec<PathEntry> = Vec::new();
    for entry in entries.into_iter().flatten() {
        if path.iter().all(|earlier| earlier.target != entry.target) {
            path.push(entry);
        }
    }
    path
}
