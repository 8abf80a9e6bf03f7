//! A scene, quiz, level or exercise, described in one form for the links that lead to it.

use netsplit_content::chapters::{Chapter, Placed};
use netsplit_exercises::{Exercise, address};

use crate::challenges::Challenge;
use crate::exercises::progress_id;
use crate::widgets::ids;

const SCENE: &str = "scene";

#[derive(Clone)]
pub(crate) struct Activity {
    /// Its ids in the reader's progress, separated by `|`.
    pub(crate) ids: String,
    pub(crate) path: String,
    /// Its kind in one word, for an arrow.
    pub(crate) noun: &'static str,
    /// The words above its name on the button that leads to it.
    pub(crate) label: &'static str,
    pub(crate) name: String,
    pub(crate) cover: Option<String>,
}

impl Activity {
    pub(crate) fn scene(one: Placed<'_>) -> Self {
        Self {
            ids: ids(&one),
            path: one.path(),
            noun: SCENE,
            label: "Next scene",
            name: one.card.term.clone(),
            cover: Some(one.id().to_owned()),
        }
    }

    pub(crate) fn quiz(chapter: &Chapter) -> Self {
        Self {
            ids: format!("quiz.{}", chapter.number),
            path: chapter.quiz_path(),
            noun: "quiz",
            label: "Next",
            name: format!("Chapter {} quiz", chapter.number),
            cover: Some(crate::covers::QUIZ.to_owned()),
        }
    }

    pub(crate) fn level(one: &Challenge) -> Self {
        Self {
            ids: one.level.code(),
            path: one.path(),
            noun: "challenge",
            label: "Next",
            name: format!("Challenge: {}", one.level.title),
            cover: Some(one.cover()),
        }
    }

    pub(crate) fn exercise(one: &Exercise) -> Self {
        Self {
            ids: progress_id(one),
            path: address::page(&one.id),
            noun: "exercise",
            label: "Next",
            name: format!("Exercise: {}", one.title),
            cover: None,
        }
    }

    /// The page that follows a chapter's last activity.
    pub(crate) fn end(chapter: &Chapter) -> Self {
        let (path, label) =
            chapter.takeaways_path().map_or((chapter.path(), "Next"), |path| (path, "See your results"));
        let (ids, name) = (format!("end.{}", chapter.number), format!("Finish chapter {}", chapter.number));
        Self { ids, path, noun: "results", label, name, cover: None }
    }

    pub(crate) fn is_scene(&self) -> bool {
        self.noun == SCENE
    }
}
