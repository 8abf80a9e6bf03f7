//! Plays an answer's moments, checks their claims, and measures their numbers.

use std::cell::RefCell;

use netsplit_content::runs::verify_claim;
use netsplit_scenario::claims::condition::{Expression, Measure};
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::{Scenario, Session};
use serde::{Deserialize, Serialize};

use super::answer::Answer;
use super::moment::Moment;
use super::period;
use super::text::Text;
use crate::cache::BuildCache;

#[derive(Serialize, Deserialize)]
pub(crate) struct Played {
    /// The code of the link to this moment.
    pub(crate) code: String,
    /// The caption, with its numbers.
    pub(crate) say: String,
    pub(crate) bars: Vec<Reading>,
    pub(crate) figure: Option<Reading>,
    /// The sentence that says when its figures were measured, if it has any.
    pub(crate) period: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Reading {
    /// `None` if nothing was measured, such as the latency when no request succeeded.
    pub(crate) value: Option<f64>,
    pub(crate) text: String,
}

pub(crate) fn play(answer: &Answer, cache: &BuildCache) -> Result<Vec<Played>, String> {
    let input = format!("answer {} {:?}", answer.question, answer.moments);
    let to_json = |played| serde_json::to_string(&played).expect("plain data");
    let json = cache.get_or_try(&input, || play_all(answer).map(to_json))?;
    let played: Vec<Played> = serde_json::from_str(&json).expect("this build wrote it");
    if let Some(choice) = answer.choice() {
        choice
            .check_fairness(&Vec::from_iter(&played))
            .map_err(|(text, message)| answer.error(text, message))?;
    }
    Ok(played)
}

fn play_all(answer: &Answer) -> Result<Vec<Played>, String> {
    let (mut played, mut errors) = (Vec::new(), String::new());
    for moments in answer.moments.chunk_by(|a, b| a.run == b.run && a.at <= b.at) {
        let mut session = moments[0].run.start().map_err(|problems| {
            problems
                .iter()
                .map(|problem| answer.error(&moments[0].title, format!("its run is invalid: {problem}")))
                .collect::<String>()
        })?;
        for moment in moments {
            let mut report = |text: &Text, message| errors += &answer.error(text, message);
            played.push(measure(&answer.question, moment, &mut session, &mut report));
        }
    }
    // A misspelt measure would otherwise be drawn as a dash.
    let readings = || {
        answer.moments.iter().zip(&played).flat_map(|(moment, played)| {
            let values = moment.picture.bars.iter().map(|(_, value)| value).chain(&moment.figure);
            values.zip(played.bars.iter().chain(&played.figure))
        })
    };
    let is_known = |value: &Text| {
        readings().any(|(other, reading)| other.words == value.words && reading.value.is_some())
    };
    if let Some((value, _)) = readings().find(|(value, _)| !is_known(value)) {
        errors +=
            &answer.error(value, format!("{} has no value at any moment; expected a measure", value.words));
    }
    if errors.is_empty() { Ok(played) } else { Err(errors) }
}

fn measure(
    title: &str,
    moment: &Moment,
    session: &mut Session,
    report: &mut dyn FnMut(&Text, String),
) -> Played {
    session.seek(moment.at, u64::MAX);
    // The run's own title and note describe it without this page's changes.
    let scenario = Scenario { title: title.to_owned(), note: String::new(), ..session.scenario().clone() };
    let code = link::encode(&SharedRun { scenario, until: moment.at, hash: Some(session.hash()) })
        .map_err(|problem| report(&moment.title, problem.to_string()))
        .unwrap_or_default();
    // A choice's figure for a few single requests needs no period.
    let has_period = moment.figure.is_none()
        || session.scenario().clients.iter().any(|client| !client.pace.sends_nothing());
    let mut window = Window::since(session, moment.from);
    for claim in &moment.claims {
        verify_claim(&claim.words, &mut window).unwrap_or_else(|message| report(claim, message));
    }
    let window = RefCell::new(window);
    let measured = |measure: &Measure| window.borrow_mut().value(&measure.name);
    let render =
        |text: &str| template::render(text, &measured).into_iter().map(|phrase| phrase.text).collect();
    let mut shown = Vec::new();
    let syntax = template::measures(&moment.say.words, &mut |measure| {
        shown.push(measure.name.clone());
        if measured(measure).is_none() {
            report(&moment.say, format!("{measure} has no value at this moment"));
        }
    });
    syntax.unwrap_or_else(|message| report(&moment.say, message));
    let mut reading = |bar: &Text| {
        let braced = format!("{{{}}}", bar.words);
        template::measures(&braced, &mut |measure| shown.push(measure.name.clone()))
            .unwrap_or_else(|message| report(bar, message));
        let expression = Expression::parse(bar.words.split(" as ").next().unwrap_or_default());
        let value =
            expression.ok().and_then(|expression| expression.value(&|measure| measured(measure)?.number()));
        Reading { value, text: if value.is_some() { render(&braced) } else { "–".to_owned() } }
    };
    let bars = moment.picture.bars.iter().map(|(_, value)| reading(value)).collect();
    let figure = moment.figure.as_ref().map(reading);
    Played {
        code,
        say: render(&moment.say.words),
        bars,
        figure,
        period: period::sentence(&shown, moment.from, moment.at).filter(|_| has_period),
    }
}
