//! Reads the lesson plans in `static/course`. Every run is played, and the claims at each of its stops are checked.

mod given;
mod handout;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::path::Path;

use netsplit_scenario::Session;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::Value;
use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_sim::time::Time;

use crate::catalogue::slide::{ANSWERS, Slide, View, WORDS, write};
use crate::runs::Moment;
use crate::scene::read::{id, items_of, texts as list_of_texts};
use crate::terms::pack::Places;
use crate::terms::{See, slug};
use crate::texts;

pub use handout::page;

#[derive(Clone, Debug)]
pub struct Lesson {
    /// Its file's name, without the number.
    pub id: String,
    pub title: String,
    pub summary: String,
    pub questions: Vec<Question>,
    /// More to show in a whole lecture.
    pub see: Vec<See>,
    /// Each with its solution.
    pub exercises: Vec<(String, String)>,
}

/// A slide, with the notes for it.
#[derive(Clone, Debug)]
pub struct Question {
    pub slide: Slide,
    /// The settings and events that the class needs to know. Empty if the file has none.
    pub given: String,
    /// The scenes that are presented before it and after it.
    pub before: Vec<See>,
    pub after: Vec<See>,
    pub answer: String,
    /// The captions of its stops.
    pub explanation: String,
    pub common_mistake: String,
}

impl Lesson {
    /// The presentations, as codes for `#/present/`: the first question, all questions with their scenes, and those followed by
    /// `see`.
    pub fn presentations(&self) -> [String; 3] {
        let first: Vec<Slide> =
            self.questions.iter().take(1).map(|question| question.slide.clone()).collect();
        let mut slides = Vec::new();
        for question in &self.questions {
            slides.extend(question.before.iter().filter_map(Slide::of_place));
            slides.push(question.slide.clone());
            slides.extend(question.after.iter().filter_map(Slide::of_place));
        }
        let (first, all) = (write(&first), write(&slides));
        slides.extend(self.see.iter().filter_map(Slide::of_place));
        [first, all, write(&slides)]
    }
}

/// Reads a folder of lessons. Besides the usual [runs](crate::runs), they can use those in `terms/runs` next to it.
pub fn read(folder: &Path) -> Result<Vec<Lesson>, Vec<FileProblem>> {
    let mut places = Places::around(folder)?;
    places.runs.add_own(&folder.with_file_name("terms"))?;
    read_folder(folder, "toml", |file, text| {
        let (tree, reader) = (toml_tree::read(text)?, Reader::default());
        let mut fields = reader.table("", &tree);
        let lesson = Lesson {
            id: slug(id(file)),
            title: words(&mut fields, "title"),
            summary: words(&mut fields, "says"),
            questions: tables(&mut fields, "questions", |fields| question(fields, &places)),
            see: tables(&mut fields, "see", |fields| places.see(fields)),
            exercises: tables(&mut fields, "exercises", |fields| {
                Some((words(fields, "ask"), words(fields, "solution")))
            }),
        };
        fields.finish();
        Some(reader.problems()).filter(|problems| !problems.is_empty()).map_or(Ok(lesson), Err)
    })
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
    fields.require_text(name, texts::SOME_WORDS)
}

fn question(fields: &mut Fields<'_>, places: &Places) -> Option<Question> {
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
    let (beside, previous) = (fields.get("beside"), fields.get("previous"));
    if let Some(previous) = previous.filter(|_| beside.is_some() || view != View::Cluster) {
        fields.reader().add(previous.line, &fields.path("previous"), texts::TABLE_NEEDS_ONE_MAP.to_owned());
    }
    let runs = [
        ("run", Some(fields.require("run", texts::A_RUN_OR_SCENE)?)),
        ("beside", beside),
        ("previous", previous),
    ];
    let mut sessions = Vec::new();
    for (field, tree) in runs.into_iter().filter_map(|(field, tree)| Some((field, tree?))) {
        let mut scenario = places.runs.read(fields, field, tree)?;
        scenario.bookmarks.clear();
        sessions.push(Session::new(scenario).ok()?);
    }
    let begins = fields.require_time("at_ms");
    let given = given::read(fields, &mut sessions, begins);
    let [before, after] = ["before", "after"].map(|name| tables(fields, name, |fields| places.see(fields)));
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
        sessions[0].edit().bookmark(stop.at, &stop.caption).ok()?;
        Some(stop.caption)
    });
    let link = |mut session: Session| {
        session.seek(begins, u64::MAX);
        session.link().map_err(|problem| fields.reader().add(line, &fields.path("run"), problem.message)).ok()
    };
    let sessions = sessions.into_inner();
    let end = sessions[0].now();
    let mut codes = sessions.into_iter().map(link).collect::<Option<Vec<_>>>()?;
    // The table is final at the last stop if its last request has had its second by then.
    let table = codes
        .pop_if(|_| previous.is_some())
        .map(|code| format!("before={code}&period={},{}", begins.0, end.0.saturating_sub(DEADLINE.0)));
    if previous.is_some() && end <= begins + DEADLINE {
        fields.reader().add(line, &fields.path("stops"), texts::TABLE_NEEDS_TIME.to_owned());
    }
    let is_name = |name: &String| {
        !name.is_empty()
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_.-".contains(letter))
    };
    let pin = fields
        .value("pin", texts::A_SETTING, |value| short(value).filter(is_name))
        .map(|name| format!("pin={name}"));
    let (code, suffix) = (codes.join("!"), table.into_iter().chain(pin).collect::<Vec<_>>().join("&"));
    let (question, common_mistake, answer) = (question?, words(fields, "mistake"), answers[right].clone());
    answers.resize(ANSWERS, String::new());
    let (title, answers) = (title?, answers.try_into().ok()?);
    let slide =
        Slide { code, suffix, title, question, answers, right: Some(right), view, ..Slide::default() };
    Some(Question { slide, given, before, after, answer, explanation: said.join(" "), common_mistake })
}
