//! The output of `netsplit course`: all lesson plans of a folder on one page, to put beside a deployed site.

use std::path::Path;

use netsplit_scenario::format::files::FileProblem;

use super::{Lesson, Question, read};
use crate::markup::escaped;
use crate::terms::See;
use crate::texts;

pub fn page(folder: &Path) -> Result<String, Vec<FileProblem>> {
    Ok(include_str!("course.html")
        .replace("{lessons}", &read(folder)?.iter().map(lesson).collect::<String>()))
}

fn lesson(lesson: &Lesson) -> String {
    let more = |see: &See| {
        let page = if see.address.starts_with('#') { "theatre.html" } else { "" };
        format!("<li><a href=\"{page}{}\">{}</a></li>", see.address, escaped(&see.say))
    };
    let exercise = |(ask, solution): &(String, String)| {
        format!(
            "<li>{}<details><summary>{}</summary>{}</details></li>",
            escaped(ask),
            texts::SOLUTION,
            escaped(solution)
        )
    };
    let start = |code: &str, label: &str| format!("<a href=\"lab.html#/present/{code}\">{label}</a>");
    let [first, all, whole] = lesson.presentations();
    format!(
        "<section><h2>{}</h2><p>{}</p><p class=\"starts\">{}{}</p>\n<details><summary>{}</summary>{}\
         <h3>{}</h3><ul>{}</ul><p>{}</p><ol>{}</ol></details></section>\n",
        escaped(&lesson.title),
        escaped(&lesson.summary),
        start(&first, texts::FIVE_MINUTES),
        start(&all, texts::TWENTY_MINUTES),
        texts::NOTES_AND_EXERCISES,
        lesson.questions.iter().map(notes).collect::<String>(),
        texts::FOR_A_WHOLE_LECTURE,
        lesson.see.iter().map(more).collect::<String>(),
        start(&whole, texts::WITH_SCENES),
        lesson.exercises.iter().map(exercise).collect::<String>(),
    )
}

fn notes(one: &Question) -> String {
    let [given, asked, answer, explanation, mistake] =
        [&one.given, &one.slide.question, &one.answer, &one.explanation, &one.common_mistake]
            .map(|text| escaped(text));
    format!(
        "<h3>{asked}</h3><p>{given}</p><p><b>{answer}.</b> {explanation}</p><p><i>{}</i> {mistake}</p>",
        texts::OFTEN_WRONG
    )
}
