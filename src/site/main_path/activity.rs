//! A scene, quiz, level or exercise, described in one form for the links that lead to it.

use netsplit_exercises::{Exercise, address};
use netsplit_scenes::chapters::{Chapter, Placed};

use crate::challenges::Challenge;
use crate::exercises::progress_id;
use crate::widgets::ids;

#[derive(Clone)]
pub(crate) struct Activity {
    /// Its ids in the reader's progress, separated by `|`.
    pub(crate) ids: String,
    pub(crate) path: String,
    /// The words above its name on the button that leads to it.
    pub(crate) label: &'static str,
    pub(crate) name: String,
    pub(crate) summary: String,
    pub(crate) cover: Option<String>,
}

impl Activity {
    pub(crate) fn scene(one: Placed<'_>) -> Self {
        Self {
            ids: ids(&one),
            path: one.path(),
            label: "Next scene",
            name: one.card.term.clone(),
            summary: one.card.main.scene.title.clone(),
            cover: Some(one.id().to_owned()),
        }
    }

    pub(crate) fn quiz(chapter: &Chapter) -> Self {
        Self {
            ids: format!("quiz.{}", chapter.number),
            path: chapter.quiz_path(),
            label: "Next",
            name: format!("Chapter {} quiz", chapter.number),
            summary: "Answer a few questions on the key scenes.".to_owned(),
            cover: None,
        }
    }

    pub(crate) fn level(one: &Challenge) -> Self {
        Self {
            ids: one.level.code(),
            path: one.path(),
            label: "Next",
            name: format!("Challenge: {}", one.level.title),
            summary: "Redesign a cluster until it meets its goals.".to_owned(),
            cover: Some(one.cover()),
        }
    }

    pub(crate) fn exercise(one: &Exercise) -> Self {
        Self {
            ids: progress_id(one),
            path: address::page(&one.id),
            label: "Next",
            name: format!("Exercise: {}", one.title),
            summary: "Write a few lines of JavaScript. You can skip this.".to_owned(),
            cover: None,
        }
    }

    /// The page that follows a chapter's last activity.
    pub(crate) fn end(chapter: &Chapter) -> Self {
        let (path, label) =
            chapter.takeaways_path().map_or((chapter.path(), "Next"), |path| (path, "See your results"));
        let (ids, name) = (format!("end.{}", chapter.number), format!("Finish chapter {}", chapter.number));
        Self { ids, path, label, name, summary: String::new(), cover: None }
    }
}
