//! Reads and checks the exercises in which the reader writes a protocol.

use std::path::Path;

use netsplit_content::terms;
use netsplit_exercises::{Exercise, address};
use netsplit_scenario::format::files::with_file_name;

use crate::content::{Content, lines, read_file};

pub(crate) const PATH: &str = "exercises/";
pub(crate) const TITLE: &str = "Write your own protocol";
pub(crate) const SUMMARY: &str =
    "Program a node in JavaScript, and see the smallest run that breaks it as a diagram.";
pub(crate) const API_PATH: &str = "exercises/node-api/";
pub(crate) const API_TITLE: &str = "Node API";

/// Sorted by number.
pub(crate) fn read(content: &Path) -> Result<Vec<Exercise>, String> {
    let folder = content.join(PATH);
    let entries = std::fs::read_dir(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut exercises = Vec::new();
    for entry in entries.flatten() {
        let (id, folder) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        if folder.is_dir() && !id.starts_with('.') {
            let (text, starter) =
                (read_file(&folder.join("exercise.toml"))?, read_file(&folder.join("starter.js"))?);
            exercises.push(with_file_name(&file(&id), Exercise::read(&id, &text, &starter)).map_err(lines)?);
        }
    }
    exercises.sort_by(|a, b| (a.number, &a.id).cmp(&(b.number, &b.id)));
    if let Some([first, second]) = exercises.windows(2).find(|pair| pair[0].number == pair[1].number) {
        return Err(format!(
            "{}: number: {} is already the number of “{}”",
            file(&second.id),
            second.number,
            first.id
        ));
    }
    match exercises.iter().find(|one| address::page(&one.id) == API_PATH) {
        Some(one) => {
            Err(format!("{}: the API reference has this address, so rename the folder", file(&one.id)))
        }
        None => Ok(exercises),
    }
}

fn file(id: &str) -> String {
    format!("{PATH}{id}/exercise.toml")
}

pub(crate) fn check_links(content: &Content) -> Result<(), String> {
    for exercise in &content.exercises {
        let file = file(&exercise.id);
        let is_unknown =
            |number: &&u32| content.book.chapters.iter().all(|chapter| chapter.number != **number);
        if let Some(number) = exercise.chapters.iter().find(is_unknown) {
            return Err(format!("{file}: chapters: there is no chapter {number}"));
        }
        let texts =
            ([&exercise.task, &exercise.lesson].into_iter().chain(&exercise.details).chain(&exercise.hints))
                .chain(exercise.examples.iter().map(|example| &example.says))
                .chain(exercise.tests.iter().map(|test| &test.says));
        // Brackets in code aren't links.
        for (words, address) in texts.flat_map(|text| text.split('`').step_by(2)).flat_map(terms::linked) {
            if address.is_some_and(|address| content.resolve(&address).starts_with(terms::GLOSSARY)) {
                return Err(format!("{file}: the glossary has no term for [{words}]"));
            }
        }
    }
    Ok(())
}

/// A text without its links and backticks.
pub(crate) fn plain(text: &str) -> String {
    let piece =
        |(index, piece): (usize, &str)| if index % 2 == 0 { terms::plain(piece) } else { piece.to_owned() };
    text.split('`').enumerate().map(piece).collect()
}

/// Its id in the reader's progress.
pub(crate) fn progress_id(exercise: &Exercise) -> String {
    format!("exercise.{}", exercise.id)
}
