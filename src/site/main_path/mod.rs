//! Each chapter's main path: its key scenes, its quiz, and a challenge, puzzle or exercise.

mod activity;
pub(crate) mod view;

use netsplit_content::chapters::{Chapter, Target};
use netsplit_practice::scenes_of_quiz;
use netsplit_scenario::problem::{Problem, did_you_mean, one_of};

use crate::content::Content;
pub(crate) use activity::Activity;

/// An activity's position on a chapter's main path.
pub(crate) struct Position<'a> {
    pub(crate) chapter: &'a Chapter,
    /// From 1.
    number: usize,
    pub(crate) previous: Option<Activity>,
    pub(crate) next: Activity,
}

impl<'a> Position<'a> {
    pub(crate) fn of(content: &'a Content, activity: &Activity) -> Option<Self> {
        content.book.chapters.iter().find_map(|chapter| {
            let all = activities(content, chapter);
            let index = all.iter().position(|other| other.path == activity.path)?;
            let next = all.get(index + 1).cloned().unwrap_or_else(|| Activity::end(chapter));
            Some(Self { chapter, number: index + 1, previous: all[..index].last().cloned(), next })
        })
    }
}

pub(crate) fn activities(content: &Content, chapter: &Chapter) -> Vec<Activity> {
    chapter.main_path.iter().filter_map(|entry| resolve(content, chapter, &entry.target).ok()).collect()
}

pub(crate) fn has_scene(chapter: &Chapter, id: &str) -> bool {
    chapter.main_path.iter().any(|entry| matches!(&entry.target, Target::Scene(other) if other == id))
}

pub(crate) fn has_quiz(chapter: &Chapter) -> bool {
    chapter.main_path.iter().any(|entry| entry.target == Target::Quiz)
}

/// The first activity on the path, or else the chapter's first scene.
pub(crate) fn first(content: &Content, chapter: &Chapter) -> Option<Activity> {
    activities(content, chapter).into_iter().chain(chapter.cards().map(Activity::scene)).next()
}

fn resolve(content: &Content, chapter: &Chapter, target: &Target) -> Result<Activity, String> {
    match target {
        Target::Scene(id) => {
            find("scene", id, chapter.cards().map(|one| (one.id(), one))).map(Activity::scene)
        }
        Target::Quiz if scenes_of_quiz(chapter.number).is_empty() => {
            Err(format!("chapter {} has no quiz questions, so remove “quiz”", chapter.number))
        }
        Target::Quiz => Ok(Activity::quiz(chapter)),
        Target::Level(id) => {
            find("level", id, content.challenges.iter().map(|one| (&*one.level.id, one))).map(Activity::level)
        }
        Target::Exercise(id) => {
            find("exercise", id, content.exercises.iter().map(|one| (&*one.id, one))).map(Activity::exercise)
        }
    }
}

fn find<'a, T>(noun: &str, id: &str, all: impl Iterator<Item = (&'a str, T)>) -> Result<T, String> {
    let mut ids = Vec::new();
    for (other, found) in all {
        if other == id {
            return Ok(found);
        }
        ids.push(other);
    }
    let near = did_you_mean(id, ids.iter().copied());
    Err(format!("expected the {noun} {}, but found “{id}”{near}", one_of(ids)))
}

/// Checks that every entry exists, is on only one path, and that no quiz comes before a scene that it asks about.
pub(crate) fn check(content: &Content) -> Result<(), String> {
    let mut earlier: Vec<Activity> = Vec::new();
    for chapter in &content.book.chapters {
        for entry in &chapter.main_path {
            let report = |message: String| {
                let problem = Problem { line: entry.line, ..Problem::at("short_path", message) };
                format!("chapters/{}/chapter.toml: {problem}", chapter.number)
            };
            let activity = resolve(content, chapter, &entry.target).map_err(report)?;
            if earlier.iter().any(|other| other.path == activity.path) {
                return Err(report(format!("“{}” is already on an earlier chapter’s path", activity.ids)));
            }
            let is_missing =
                |id: &&str| earlier.iter().flat_map(|one| one.ids.split('|')).all(|other| other != *id);
            let asked =
                if entry.target == Target::Quiz { scenes_of_quiz(chapter.number) } else { Vec::new() };
            if let Some(id) = asked.into_iter().find(is_missing) {
                return Err(report(format!(
                    "the quiz asks about the scene “{id}”, so list that scene before it"
                )));
            }
            earlier.push(activity);
        }
    }
    Ok(())
}
