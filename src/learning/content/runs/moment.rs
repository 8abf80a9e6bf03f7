//! Reads a moment of a run: its time, its caption, and the claims that must be true then. A term's `see` and a
//! lesson's `stops` are such moments.

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template::Value;
use netsplit_scenario::format::derived::{Instant, each};
use netsplit_scenario::{Problem, Session};
use netsplit_sim::time::Time;
use serde::Deserialize;

use crate::texts;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Moment {
    pub(crate) at_ms: Instant,
    pub(crate) say: String,
    pub(crate) claims: Vec<String>,
    #[serde(default)]
    pub(crate) claims_beside: Vec<String>,
}

impl Moment {
    /// Plays each run to this moment and checks its claims: `claims` for the first run, and `claims_beside` for the second.
    /// Measures cover the time since `from`.
    pub(crate) fn check(&self, sessions: &mut [Session], from: Time) -> Result<(), Problem> {
        if sessions.len() < 2 && !self.claims_beside.is_empty() {
            return Err(Problem::at("claims_beside", texts::NEEDS_SECOND_RUN));
        }
        let lists = [("claims", &self.claims), ("claims_beside", &self.claims_beside)];
        for ((field, claims), session) in lists.into_iter().zip(sessions) {
            session.seek(self.at_ms.0, u64::MAX);
            let mut window = Window::since(session, from);
            each(field, claims.iter().collect(), |claim| {
                verify_claim(claim, &mut window).map_err(Problem::general)
            })?;
        }
        Ok(())
    }
}

/// Fails with the measured values unless the claim is true at the end of the window.
pub fn verify_claim(claim: &str, window: &mut Window<'_>) -> Result<(), String> {
    let condition = Condition::parse(claim)?;
    let mut measured = Vec::new();
    condition.measures(&mut |measure| {
        let value = match window.value(&measure.name) {
            Some(Value::Number(value)) => Some(value),
            _ => None,
        };
        measured.push((measure, value));
    });
    let value = |wanted: &Measure| measured.iter().find(|(measure, _)| *measure == wanted)?.1;
    if condition.holds(&value) != Some(true) {
        let values = measured.iter().map(|(measure, value)| {
            format!("{measure} is {}", value.map_or(texts::NOT_KNOWN.to_owned(), |value| value.to_string()))
        });
        return Err(texts::claim_is_false(values.collect::<Vec<_>>().join(", ")));
    }
    Ok(())
}
