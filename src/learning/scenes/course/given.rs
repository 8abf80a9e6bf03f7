//! Reads what a question tells the class before it asks: the settings, and what has happened so far.
//!
//! The text becomes a bookmark of the run, so a slide needs no field for it.

use netsplit_scenario::Session;
use netsplit_scenario::describe::units;
use netsplit_scenario::format::fields::Fields;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Range;
use netsplit_sim::time::{Span, Time};

use crate::runs::Moment;
use crate::texts;

/// Reads `given` and `from_ms`, and checks the question's own claims. Returns the text with the run's settings filled in.
pub(super) fn read(fields: &mut Fields<'_>, sessions: &mut [Session], begins: Time) -> String {
    let Some(line) = fields.get("given").map(|tree| tree.line) else { return String::new() };
    let template = fields.require_text("given", texts::SOME_WORDS);
    let from = if fields.get("from_ms").is_some() { fields.require_time("from_ms") } else { Time::ZERO };
    if from > begins {
        fields.reader().add(line, &fields.path("from_ms"), texts::FROM_TOO_LATE.to_owned());
    }
    let given = filled(&template, sessions).and_then(|given| {
        sessions[0].edit().bookmark(from, &given).map_err(|problem| problem.message)?;
        Ok(given)
    });
    let caption = given.map_err(|message| fields.reader().add(line, &fields.path("given"), message));
    let moment = Moment { at: begins, caption: caption.unwrap_or_default(), line };
    moment.check(fields, sessions, Time::ZERO);
    moment.caption
}

/// Replaces `{r}` with that parameter of the first run, and `{b.r}` with that of the second.
pub(super) fn filled(template: &str, sessions: &[Session]) -> Result<String, String> {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, (name, after))) =
        rest.split_once('{').and_then(|(before, inside)| Some((before, inside.split_once('}')?)))
    {
        let of_b = name.strip_prefix("b.").zip(sessions.get(1));
        let (id, session) = of_b.unwrap_or((name, &sessions[0]));
        text = text + before + &setting(session, id)?;
        rest = after;
    }
    Ok(text + rest)
}

fn setting(session: &Session, id: &str) -> Result<String, String> {
    let (parameters, values) = (&session.about().parameters, session.parameters(NodeId(0)));
    // A scenario file writes a time as `timeout_ms`.
    let found = parameters.iter().zip(values).find(|(one, _)| one.id == id.trim_end_matches("_ms"));
    let Some((parameter, value)) = found else {
        let known: Vec<&str> = parameters.iter().map(|one| one.id).collect();
        return Err(texts::no_such_parameter(id, known.join(", ")));
    };
    Ok(match &parameter.range {
        Range::Choice { of, .. } => of[value as usize].title.to_owned(),
        Range::Replicas { .. } | Range::Count { .. } => value.to_string(),
        Range::Time { .. } => texts::milliseconds(units::tick(Span(value).as_ms())),
    })
}
