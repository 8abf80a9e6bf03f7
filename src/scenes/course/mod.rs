//! Ready lessons for a course, as one page of notes whose links put them on the wall. Every run is played, and what a lesson
//! says at a stop is held to its claims.

use std::cell::RefCell;
use std::path::Path;

use netsplit_scenario::Session;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::Value;
use netsplit_sim::time::Time;

use crate::catalogue::slide::{ANSWERS, Slide, View, WORDS, write};
use crate::markup::escaped;
use crate::runs::Moment;
use crate::scene::read::{items_of, texts as list_of_texts};
use crate::terms::pack::Places;
use crate::texts;

/// The page for a folder of lessons. Besides the usual [runs](crate::runs), they can use those in `terms/runs` next to it.
pub fn page(folder: &Path) -> Result<String, Vec<FileProblem>> {
    let mut places = Places::around(folder)?;
    places.runs.add_own(&folder.with_file_name("terms"))?;
    let lessons = read_folder(folder, "toml", |_, text| {
        let (tree, reader) = (toml_tree::read(text)?, Reader::default());
        let mut fields = reader.table("", &tree);
        let html = lesson(&mut fields, &places);
        fields.finish();
        Some(reader.problems()).filter(|problems| !problems.is_empty()).map_or(Ok(html), Err)
    })?;
    Ok(include_str!("course.html").replace("{lessons}", &lessons.concat()))
}

/// Reads each table of a list. One that gives nothing has reported why.
fn tables<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    read: impl Fn(&mut Fields<'_>) -> Option<T>,
) -> Vec<T> {
    let all = items_of(fields, name, |reader, path, tree| {
        let mut fields = reader.table(path, tree);
        read(&mut fields).inspect(|_| fields.finish())
    });
    all.into_iter().flatten().collect()
}

fn words(fields: &mut Fields<'_>, name: &'static str) -> String {
    escaped(&fields.require_text(name, texts::SOME_WORDS))
}

fn lesson(fields: &mut Fields<'_>, places: &Places) -> String {
    let (title, says) = (words(fields, "title"), words(fields, "says"));
    let (slides, notes): (Vec<Slide>, String) =
        tables(fields, "questions", |fields| question(fields, places)).into_iter().unzip();
    let seen = tables(fields, "see", |fields| places.see(fields));
    let more = seen.iter().map(|see| {
        let page = if see.address.starts_with('#') { "theatre.html" } else { "" };
        format!("<li><a href=\"{page}{}\">{}</a></li>", see.address, escaped(&see.say))
    });
    let whole: Vec<Slide> = slides.iter().cloned().chain(seen.iter().filter_map(Slide::of_place)).collect();
    let exercises = tables(fields, "exercises", |fields| {
        let (ask, solution) = (words(fields, "ask"), words(fields, "solution"));
        Some(format!("<li>{ask}<details><summary>{}</summary>{solution}</details></li>", texts::SOLUTION))
    });
    let start =
        |slides: &[Slide], says: &str| format!("<a href=\"lab.html#/present/{}\">{says}</a>", write(slides));
    format!(
        "<section><h2>{title}</h2><p>{says}</p><p class=\"starts\">{}{}</p>\n<details><summary>{}</summary>{notes}\
         <h3>{}</h3><ul>{}</ul><p>{}</p><ol>{}</ol></details></section>\n",
        start(&slides[..slides.len().min(1)], texts::FIVE_MINUTES),
        start(&slides, texts::TWENTY_MINUTES),
        texts::NOTES_AND_EXERCISES,
        texts::FOR_A_WHOLE_LECTURE,
        more.collect::<String>(),
        start(&whole, texts::WITH_SCENES),
        exercises.concat(),
    )
}

/// What goes on the wall, and the notes for it.
fn question(fields: &mut Fields<'_>, places: &Places) -> Option<(Slide, String)> {
    let short = |value: &Value| match value {
        Value::Text(text) if text.chars().count() <= WORDS => Some(text.clone()),
        _ => None,
    };
    let [title, question] =
        ["title", "ask"].map(|name| fields.require_value(name, &texts::at_most_characters(WORDS), short));
    let (listed, mut answers) =
        (fields.require("answers", texts::TWO_OR_THREE)?, list_of_texts(fields, "answers"));
    if !(2..=ANSWERS).contains(&answers.len()) {
        fields.report_wrong(listed, "answers", texts::TWO_OR_THREE);
    }
    fields.require("right", texts::THE_RIGHT_ONE)?;
    let right = fields.integer::<usize>("right", 1..=answers.len() as i64)? - 1;
    let view = fields.value("view", texts::A_VIEW, |value| View::find(&short(value)?)).unwrap_or_default();
    let runs =
        [("run", Some(fields.require("run", texts::A_RUN_OR_SCENE)?)), ("beside", fields.get("beside"))];
    let mut sessions = Vec::new();
    for (field, tree) in runs.into_iter().filter_map(|(field, tree)| Some((field, tree?))) {
        let mut scenario = places.runs.read(fields, field, tree)?;
        scenario.bookmarks.clear();
        sessions.push(Session::new(scenario).ok()?);
    }
    let begins = fields.require_time("at_ms");
    let line = fields.require("stops", texts::WHAT_TO_SEE)?.line;
    let sessions = RefCell::new(sessions);
    let said = tables(fields, "stops", |fields| {
        let limit = texts::at_most_characters(WORDS);
        let stop = Moment::read(fields, |fields, name| fields.require_value(name, &limit, short))?;
        let mut sessions = sessions.borrow_mut();
        if stop.at <= begins.max(sessions[0].now()) {
            fields.reader().add(stop.line, &fields.path("at_ms"), texts::STOP_TOO_EARLY.to_owned());
        }
        stop.check(fields, &mut sessions, Time::ZERO);
        sessions[0].bookmark(stop.at, &stop.caption).ok()?;
        Some(escaped(&stop.caption))
    });
    let link = |mut session: Session| {
        session.seek(begins, u64::MAX);
        session.link().map_err(|problem| fields.reader().add(line, &fields.path("run"), problem.message)).ok()
    };
    let code = sessions.into_inner().into_iter().map(link).collect::<Option<Vec<_>>>()?.join("!");
    let (question, mistake) = (question?, words(fields, "mistake"));
    let (asked, answer) = (escaped(&question), escaped(&answers[right]));
    let notes = format!(
        "<h3>{asked}</h3><p><b>{answer}.</b> {}</p><p><i>{}</i> {mistake}</p>",
        said.join(" "),
        texts::OFTEN_WRONG
    );
    answers.resize(ANSWERS, String::new());
    let (title, answers) = (title?, answers.try_into().ok()?);
    Some((Slide { code, title, question, answers, right: Some(right), view, ..Slide::default() }, notes))
}
