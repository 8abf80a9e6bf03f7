//! Fills in the settings that a question tells the class before it asks.

use netsplit_scenario::Session;
use netsplit_scenario::describe::units;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Range;
use netsplit_sim::time::Span;

use crate::texts;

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
