//! Lists the settings that differ between two runs, under the labels of their controls.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Step;
use netsplit_sim::ids::{ClientId, NodeId};

use super::texts;
use crate::design::setup::controls::{self, AppliesFrom, Control, Field, list};
use crate::design::setup::headline::sharding::scheme_name;
use crate::design::setup::settings::{self, Settings};
use crate::state::run::Run;
use crate::{describe, units};

const NAMED: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// Such as `Read quorum (R)`.
    pub what: String,
    pub a: String,
    pub b: String,
}

struct Setting {
    /// The node or client that it belongs to; empty if there is none.
    endpoint: String,
    what: String,
    value: String,
}

pub(crate) const NONE: &str = "–";

fn all_settings(run: &Run) -> Vec<Setting> {
    let scenario = run.session.scenario();
    let named = |what: &str, value| Setting { endpoint: String::new(), what: what.to_owned(), value };
    let mut all = vec![
        named(texts::PROTOCOL, run.session.about().title.to_owned()),
        named(texts::SHARDING, scheme_name(run)),
    ];
    let mut add = |endpoint: &str, prefix: &str, controls: Vec<Control>| {
        all.extend(controls.into_iter().map(|control| setting(endpoint, prefix, &control)));
    };
    add("", "", settings::controls(run, Settings::Protocol));
    add("", "", settings::controls(run, Settings::Flaw));
    add("", texts::OF_SHARDING, settings::controls(run, Settings::Sharding));
    add("", texts::OF_NETWORK, settings::controls(run, Settings::Network));
    add("", texts::OF_CLUSTER, settings::controls(run, Settings::Cluster));
    for link in &scenario.links {
        let mut quality = link.quality.over(&scenario.network);
        let controls = list(AppliesFrom::Now, |form| controls::network(&mut quality, form));
        let [a, b] = link.between.map(|endpoint| run.place_name(endpoint));
        add("", &texts::of_link(a, b), controls);
    }
    for client in (0..scenario.clients.len()).map(|client| ClientId(client as u16)) {
        add(run.names.client(client), "", settings::controls(run, Settings::Client(client)));
    }
    places(scenario, &mut all);
    all
}

pub(crate) fn differences(runs: [&Run; 2]) -> Vec<Difference> {
    let mut rows = differing(&all_settings(runs[0]), &all_settings(runs[1]));
    if runs[0].script().zip(runs[1].script()).is_some_and(|(a, b)| a.source != b.source) {
        let [what, a, b] = [texts::SOURCE, texts::FIRST_SOURCE, texts::SECOND_SOURCE].map(str::to_owned);
        rows.insert(0, Difference { what, a, b });
    }
    rows.extend(scripts(runs[0], runs[1]));
    let [scenario, other] = runs.map(|run| run.session.scenario().clone());
    let plain = |mut scenario: Scenario| {
        (scenario.title, scenario.note) = (String::new(), String::new());
        scenario.bookmarks.clear();
        scenario.locked.clear();
        scenario
    };
    // Reports a difference even if no control shows it.
    if rows.is_empty() && plain(scenario) != plain(other) {
        rows.push(Difference {
            what: texts::HAS_NO_CONTROL.to_owned(),
            a: texts::CUSTOM.to_owned(),
            b: texts::CUSTOM.to_owned(),
        });
    }
    rows
}

fn setting(endpoint: &str, prefix: &str, control: &Control) -> Setting {
    let value = match &control.field {
        Field::Choice { of, chosen } => {
            of.iter().find(|(id, _)| id == chosen).map_or_else(|| chosen.clone(), |(_, title)| title.clone())
        }
        Field::Number { value, unit, .. } => {
            let number = units::tick(*value);
            if unit.is_empty() { number } else { format!("{number} {unit}") }
        }
    };
    Setting { endpoint: endpoint.to_owned(), what: format!("{prefix}{}", control.title), value }
}

/// Each node's own settings, and those of nodes and clients that no control shows, such as positions.
fn places(scenario: &Scenario, all: &mut Vec<Setting>) {
    for (id, node) in (0..).map(NodeId).zip(&scenario.nodes) {
        let may_wait = controls::may_wait(scenario, id);
        let own = list(AppliesFrom::Start, |form| controls::node(&mut node.clone(), may_wait, form));
        all.extend(own.iter().map(|control| setting(&node.name, "", control)));
        let mut add = |what: &str, value| {
            all.push(Setting { endpoint: node.name.clone(), what: what.to_owned(), value });
        };
        add(texts::POSITION, texts::position(node.position.x_km, node.position.y_km));
        add(texts::WORK_VARIES, if node.service_varies { texts::YES } else { texts::NO }.to_owned());
        add(texts::OPERATION_WORK, units::span(node.service_per_operation));
        add(texts::SLOW_MESSAGES, texts::slow_messages(units::percent(node.hiccup_share), node.hiccup_times));
        add(texts::CLOCK, texts::clock(node.clock_skew_ns, node.clock_drift_ppm));
    }
    for client in &scenario.clients {
        let at = client.position;
        let value = texts::position(at.x_km, at.y_km);
        all.push(Setting { endpoint: client.name.clone(), what: texts::POSITION.to_owned(), value });
    }
}

/// The settings that differ, in the order of A and then of B. Nodes or clients with the same difference share a row:
/// `c1, c2: Sends`.
fn differing(a: &[Setting], b: &[Setting]) -> Vec<Difference> {
    let same = |one: &Setting, other: &Setting| (&one.endpoint, &one.what) == (&other.endpoint, &other.what);
    let of = |all: &[Setting], this: &Setting| {
        all.iter()
            .find(|known| same(known, this))
            .map_or_else(|| NONE.to_owned(), |known| known.value.clone())
    };
    let mut rows: Vec<(Vec<&str>, Difference)> = Vec::new();
    let only_b = b.iter().filter(|setting| a.iter().all(|known| !same(known, setting)));
    for setting in a.iter().chain(only_b) {
        let row = Difference { what: setting.what.clone(), a: of(a, setting), b: of(b, setting) };
        if row.a == row.b {
            continue;
        }
        match rows.iter_mut().find(|(endpoints, known)| {
            endpoints[0].is_empty() == setting.endpoint.is_empty() && *known == row
        }) {
            Some((endpoints, _)) if !endpoints.contains(&setting.endpoint.as_str()) => {
                endpoints.push(&setting.endpoint);
            }
            Some(_) => {}
            None => rows.push((vec![&setting.endpoint], row)),
        }
    }
    let named = |(endpoints, row): (Vec<&str>, Difference)| {
        let prefix = match endpoints.as_slice() {
            [""] => String::new(),
            [first, .., last] if endpoints.len() > 3 => format!("{first} … {last}: "),
            _ => format!("{}: ", endpoints.join(", ")),
        };
        Difference { what: prefix + &row.what, ..row }
    };
    rows.into_iter().map(named).collect()
}

fn scripts(a: &Run, b: &Run) -> Option<Difference> {
    let only = |here: &Run, there: &Run| {
        let mut rest: Vec<&Step> = there.session.scenario().script.iter().collect();
        let mut own: Vec<&Step> = Vec::new();
        for step in &here.session.scenario().script {
            match rest.iter().position(|known| *known == step) {
                Some(place) => {
                    rest.remove(place);
                }
                None => own.push(step),
            }
        }
        let names = here.map_names();
        let mut words: Vec<String> = own
            .iter()
            .take(NAMED)
            .map(|step| {
                texts::step_at(
                    describe::step(&names, here.session.about(), &step.action, describe::Phrasing::Past),
                    units::playhead(step.at),
                )
            })
            .collect();
        if own.len() > NAMED {
            words.push(texts::more(own.len() - NAMED));
        }
        if words.is_empty() { NONE.to_owned() } else { words.join("; ") }
    };
    let (a, b) = (only(a, b), only(b, a));
    (a != NONE || b != NONE).then(|| Difference { what: texts::DONE_DURING_THE_RUN.to_owned(), a, b })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn setting(endpoint: &str, what: &str, value: &str) -> Setting {
        Setting { endpoint: endpoint.to_owned(), what: what.to_owned(), value: value.to_owned() }
    }

    #[test]
    fn equal_settings_are_left_out_and_equal_differences_share_a_row() {
        let all = |sends, only, value| {
            [
                setting("", "R", "1"),
                setting("c1", "Sends", sends),
                setting("c2", "Sends", sends),
                setting("", only, value),
            ]
        };
        let (a, b) = (all("x", "only a", "1"), all("y", "only b", "2"));
        let rows: Vec<_> = differing(&a, &b).into_iter().map(|row| (row.what, row.a, row.b)).collect();
        let row = |what: &str, a: &str, b: &str| (what.to_owned(), a.to_owned(), b.to_owned());
        assert_eq!(rows, [row("c1, c2: Sends", "x", "y"), row("only a", "1", "–"), row("only b", "–", "2")]);
        assert!(differing(&a, &a).is_empty());
    }
}
