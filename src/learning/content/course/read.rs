//! Reads the lesson plans. Every run is played, and the claims at each of its stops are checked.

use std::path::Path;

use netsplit_scenario::format::derived::{self, Instant, each};
use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_scenario::{Problem, Session};
use netsplit_sim::time::Time;
use serde::Deserialize;

use super::{Lesson, Question, given};
use crate::catalogue::slide::{ANSWERS, Slide, View, WORDS};
use crate::runs::Moment;
use crate::scene::read::id;
use crate::terms::pack::{Places, SeeTable};
use crate::terms::slug;
use crate::texts;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LessonFile {
    title: String,
    says: String,
    questions: Option<Vec<QuestionTable>>,
    see: Option<Vec<SeeTable>>,
    exercises: Option<Vec<ExerciseTable>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExerciseTable {
    ask: String,
    solution: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct QuestionTable {
    title: String,
    ask: String,
    answers: Vec<String>,
    right: i64,
    mistake: String,
    run: String,
    beside: Option<String>,
    previous: Option<String>,
    view: Option<String>,
    pin: Option<String>,
    at_ms: Instant,
    given: Option<String>,
    from_ms: Option<Instant>,
    claims: Option<Vec<String>>,
    claims_beside: Option<Vec<String>>,
    before: Option<Vec<SeeTable>>,
    after: Option<Vec<SeeTable>>,
    stops: Vec<Moment>,
}

/// Reads a folder of lessons. Besides the usual [runs](crate::runs), they can use those in `terms/runs` next to it.
pub fn read(folder: &Path) -> Result<Vec<Lesson>, Vec<FileProblem>> {
    let mut places = Places::around(folder)?;
    places.runs.add_own(&folder.with_file_name("terms"))?;
    read_folder(folder, "toml", |name, text| {
        derived::read(text, |file: LessonFile| {
            Ok(Lesson {
                id: slug(id(name)),
                title: file.title,
                summary: file.says,
                questions: each("questions", file.questions.unwrap_or_default(), |one| {
                    question(one, &places)
                })?,
                see: places.all("see", file.see)?,
                exercises: file.exercises.into_iter().flatten().map(|one| (one.ask, one.solution)).collect(),
            })
        })
    })
}

fn require(is_met: bool, field: &str, message: impl Into<String>) -> Result<(), Problem> {
    if is_met { Ok(()) } else { Err(Problem::at(field, message)) }
}

fn short(field: &str, text: String) -> Result<String, Problem> {
    require(text.chars().count() <= WORDS, field, texts::at_most_characters(WORDS)).map(|()| text)
}

fn question(table: QuestionTable, places: &Places) -> Result<Question, Problem> {
    let QuestionTable { mut answers, beside, previous, pin, at_ms, .. } = table;
    require((2..=ANSWERS).contains(&answers.len()), "answers", texts::TWO_OR_THREE)?;
    require((1..=answers.len() as i64).contains(&table.right), "right", texts::THE_RIGHT_ONE)?;
    let view = table.view.map_or(Some(View::default()), |name| View::find(&name));
    let view = view.ok_or_else(|| Problem::at("view", texts::A_VIEW))?;
    let (has_table, begins) = (previous.is_some(), at_ms.0);
    require(!has_table || beside.is_none() && view == View::Cluster, "previous", texts::TABLE_NEEDS_ONE_MAP)?;
    let is_name =
        |name: &str| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c));
    require(pin.as_deref().is_none_or(is_name), "pin", texts::A_SETTING)?;

    let mut sessions = Vec::new();
    for (field, id) in [("run", Some(table.run)), ("beside", beside), ("previous", previous)] {
        sessions.extend(id.map(|id| places.runs.start(field, &id, |run| run.bookmarks.clear())).transpose()?);
    }
    let from = table.from_ms.unwrap_or_default().0;
    require(from <= begins, "from_ms", texts::FROM_TOO_LATE)?;
    let given = table.given.map(|template| announce(&template, &mut sessions, from)).transpose();
    let [claims, claims_beside] = [table.claims, table.claims_beside].map(Option::unwrap_or_default);
    let say = given.map_err(|message| Problem::at("given", message))?.unwrap_or_default();
    let start = Moment { at_ms, say, claims, claims_beside };
    start.check(&mut sessions, Time::ZERO)?;
    let said = each("stops", table.stops, |stop| {
        require(stop.at_ms.0 > sessions[0].now(), "at_ms", texts::STOP_TOO_EARLY)?;
        stop.check(&mut sessions, Time::ZERO)?;
        let say = short("say", stop.say)?;
        sessions[0]
            .edit()
            .bookmark(stop.at_ms.0, &say)
            .map_err(|problem| Problem::at("say", problem.message))?;
        Ok(say)
    })?;
    let end = sessions[0].now();
    require(!has_table || end > begins + DEADLINE, "stops", texts::TABLE_NEEDS_TIME)?;

    let link = |mut session: Session| {
        session.seek(begins, u64::MAX);
        session.link().map_err(|problem| Problem::at("run", problem.message))
    };
    let mut codes = sessions.into_iter().map(link).collect::<Result<Vec<_>, _>>()?;
    // The table is final at the last stop if its last request has had its second by then.
    let before = codes.pop_if(|_| has_table);
    let before = before.map(|code| format!("before={code}&period={},{}", begins.0, end.0 - DEADLINE.0));
    let suffix =
        before.into_iter().chain(pin.map(|name| format!("pin={name}"))).collect::<Vec<_>>().join("&");
    let right = table.right as usize - 1;
    let answer = answers[right].clone();
    answers.resize(ANSWERS, String::new());
    Ok(Question {
        slide: Slide {
            code: codes.join("!"),
            suffix,
            title: short("title", table.title)?,
            question: short("ask", table.ask)?,
            answers: answers.try_into().unwrap_or_default(),
            right: Some(right),
            view,
            ..Slide::default()
        },
        given: start.say,
        before: places.all("before", table.before)?,
        after: places.all("after", table.after)?,
        answer,
        explanation: said.join(" "),
        common_mistake: table.mistake,
    })
}

/// Makes what the class needs to know a bookmark of the run, so that a slide needs no field for it.
fn announce(template: &str, sessions: &mut [Session], from: Time) -> Result<String, String> {
    let text = given::filled(template, sessions)?;
    sessions[0].edit().bookmark(from, &text).map_err(|problem| problem.message)?;
    Ok(text)
}
