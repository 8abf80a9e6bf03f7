//! Splits a pause of the cluster's writes into detection, election and first commit.

use netsplit_sim::time::{Span, Time};

use super::step::{Fact, Step};
use super::texts;
use crate::results::status::pause::duration;
use crate::state::run::account::pauses::{Pause, Scope};
use crate::units;

#[derive(Clone, Debug, PartialEq)]
pub struct PauseBar {
    pub title: String,
    /// The number of the step at which it begins.
    pub first: usize,
    pub parts: Vec<Part>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    pub name: &'static str,
    pub length: Span,
    /// That length in words.
    pub time: String,
    /// The number of the step that ends it. `None` if it hasn't ended.
    pub until: Option<usize>,
}

/// One for each pause that has a failover, or an attempt at one.
pub(crate) fn bars(pauses: &[Pause], steps: &[Step]) -> Vec<PauseBar> {
    let pauses = pauses.iter().filter(|pause| pause.scope == Scope::Cluster);
    pauses.filter_map(|pause| bar(pause, steps)).collect()
}

fn bar(pause: &Pause, steps: &[Step]) -> Option<PauseBar> {
    let end = pause.from + pause.length;
    let within = || steps.iter().filter(|step| step.event.is_some() && (pause.from..=end).contains(&step.at));
    let takeover = within().rfind(|step| step.is_takeover());
    let is_in_time = |step: &&Step| takeover.is_none_or(|takeover| step.at <= takeover.at);
    let timeout = within().filter(is_in_time).find(|step| matches!(step.fact, Fact::TimedOut { .. }));
    let resumed = pause.end.and_then(|(event, _)| {
        steps.iter().find(|step| step.event == Some(event) && step.request().is_some())
    });
    // If the old leader came back, no election has ended the pause.
    takeover.or(timeout.filter(|_| resumed.is_none()))?;
    let has_votes = |step: &Step| step.round().is_some();
    let middle = if takeover.map_or(within().any(|step| matches!(step.fact, Fact::FailedRound(_))), has_votes)
    {
        texts::ELECTION
    } else {
        texts::NO_LEADER
    };
    let ends = [
        timeout.map(|step| (texts::DETECTION, Some(step))),
        Some((middle, takeover)),
        takeover.map(|_| (texts::FIRST_COMMIT, resumed)),
    ];
    let mut from: Time = pause.from;
    let part = |(name, step): (&'static str, Option<&Step>)| {
        let to = step.map_or(end, |step| step.at);
        let length = to.since(std::mem::replace(&mut from, to));
        Part { name, length, time: units::span(length), until: step.map(|step| step.number) }
    };
    let time = duration(pause.length);
    Some(PauseBar {
        title: if pause.end.is_some() { texts::paused(time) } else { texts::still_paused(time) },
        first: within().find(|step| step.is_fault)?.number,
        parts: ends.into_iter().flatten().map(part).collect(),
    })
}
