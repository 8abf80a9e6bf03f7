//! Names the table's two columns by what differs between their scenarios.

use netsplit_experiments::trial::design_at;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::compare::side_by_side::differences::{NONE, differences};
use crate::design::setup::headline::{replicas, replication, sharding};
use crate::state::run::Run;
use crate::units;

/// In characters. A longer heading would take more than three lines.
const LONGEST: usize = 44;

pub(crate) fn unnamed() -> [String; 2] {
    [texts::BEFORE, texts::NOW].map(str::to_owned)
}

/// `None` if the designs are the same at this time. If `is_phrase`, only the sentence's phrases count, because another
/// mode also refits the timeouts.
pub(crate) fn of(scenarios: [&Scenario; 2], at: Time, is_phrase: bool) -> Option<[String; 2]> {
    let [Some(old), Some(new)] = scenarios.map(|scenario| without_events(scenario, at)) else {
        return Some(unnamed());
    };
    let mut parts = phrases([&old, &new], scenarios.map(|scenario| nodes_at(scenario, at)));
    if parts.is_empty() && !is_phrase {
        parts = settings([&old, &new]);
    }
    if parts.is_empty() {
        return None;
    }
    let join = |side: usize| parts.iter().map(|part| part[side].as_str()).collect::<Vec<_>>().join(", ");
    let headings = [0, 1].map(|side| capitalized(&join(side)));
    let fits = parts.len() == 1 || headings.iter().all(|heading| heading.chars().count() <= LONGEST);
    Some(if fits && headings[0] != headings[1] { headings } else { unnamed() })
}

/// The heading of a run's replication mode.
pub(crate) fn of_mode(run: &Run) -> String {
    capitalized(short_mode(&replication::current(run).says))
}

pub(super) fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// A run without events, which starts with the settings that the script has made by then.
fn without_events(scenario: &Scenario, at: Time) -> Option<Run> {
    Run::new(Scenario { script: Vec::new(), ..design_at(scenario, at) }).ok()
}

/// With the nodes that have joined by then, and without those that have left.
fn nodes_at(scenario: &Scenario, at: Time) -> u64 {
    let mut is_member: Vec<bool> = scenario.nodes.iter().map(|node| !node.spare).collect();
    for step in scenario.script.iter().take_while(|step| step.at <= at) {
        if let StepAction::Do(Action::Reshape(change)) = &step.action
            && let Reshape::Join(node) | Reshape::Leave(node) | Reshape::Remove(node) = change
            && let Some(is_member) = is_member.get_mut(node.index())
        {
            *is_member = matches!(change, Reshape::Join(_));
        }
    }
    is_member.into_iter().map(u64::from).sum()
}

/// The sentence's phrases that differ.
fn phrases(runs: [&Run; 2], nodes: [u64; 2]) -> Vec<[String; 2]> {
    let scenarios = runs.map(|run| run.session.scenario());
    let nodes = nodes.map(|count| units::count(count, texts::NODE));
    let (modes, schemes) = (runs.map(replication::current), runs.map(sharding::scheme_name));
    let mut parts = Vec::new();
    if nodes[0] != nodes[1] {
        parts.push(nodes);
        if schemes[0] == schemes[1] && runs[0].session.is_sharded() {
            parts.push([texts::SHARDED; 2].map(str::to_owned));
        }
    }
    // A setting says more than the protocol's title, which is the phrase of a design that matches no mode.
    let is_named = modes[0].id != modes[1].id && modes.iter().all(|mode| mode.id != "custom");
    if is_named || scenarios[0].protocol.name != scenarios[1].protocol.name {
        let short = modes.each_ref().map(|mode| short_mode(&mode.says).to_owned());
        parts.push(if short[0] == short[1] { modes.map(|mode| mode.says) } else { short });
    }
    if let [Some(old), Some(new)] = runs.map(replicas::phrase)
        && old != new
        && !is_named
    {
        parts.push([old, new]);
    }
    parts.extend([schemes, scenarios.map(cache)].into_iter().filter(|[old, new]| old != new));
    parts
}

/// `synchronous` for `synchronous replication`, and `multi-leader` for `multi-leader (last write wins)`.
fn short_mode(phrase: &str) -> &str {
    match phrase.split_once(" (") {
        Some((name, detail)) if !detail.contains('=') => name,
        _ if phrase.starts_with(texts::NO) => phrase,
        _ => phrase.trim_end_matches(texts::REPLICATION),
    }
}

fn cache(scenario: &Scenario) -> String {
    match scenario.clients.iter().map(|client| client.cache).max().unwrap_or_default() {
        Span::ZERO => texts::NO_CACHE.to_owned(),
        lifetime if lifetime < Span::from_s(1) => texts::cache_ms(units::tick(lifetime.as_ms())),
        lifetime => texts::cache_s(units::tick(lifetime.as_ms() / 1_000.0)),
    }
}

/// Each setting that differs, with its value.
fn settings(runs: [&Run; 2]) -> Vec<[String; 2]> {
    let mut parts: Vec<[String; 2]> = Vec::new();
    // Some settings exist only while another one is on.
    for difference in differences(runs).into_iter().filter(|one| one.a != NONE && one.b != NONE) {
        let title = difference.what.rsplit(": ").next().unwrap_or_default();
        let part = [&difference.a, &difference.b].map(|value| texts::setting(title, value));
        // A node's setting is listed for the cluster too.
        if !parts.contains(&part) {
            parts.push(part);
        }
    }
    parts
}
