//! The parameters that a sweep can vary. Each is one numeric setting of a scenario, with an id and bounds.
//! `--set`, the lab's Settings and its pinned slider change a scenario through them too.
//!
//! An id matches the setting's name in a scenario file, if it has one (`acks`, `base_ms`, `per_second`).
//! Sharding parameters have the prefix `split.`. The clients' timeout has the prefix `client_`, because
//! protocols have timeouts too. A parameter of nodes or clients gives all of them the same value. The names
//! and ranges of settings come from their declarations in [`settings`].

use netsplit_protocols::partitioning;
use netsplit_scenario::model::limits;
use netsplit_scenario::model::settings::{self, Inner, Number, Setting, Visitor};
use netsplit_scenario::model::{Overrides, Scenario, StepAction};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::protocol::{Parameter, Range};
use netsplit_sim::setup::KeyPick;
use netsplit_sim::time::Span;

use crate::replication_modes::ReplicationMode;
use crate::{design, texts};

/// The maximum number of steps in a range of values. A sweep's own limit is lower.
const VALUES_OF_A_RANGE: u32 = 1_000;

const REPLICAS: &str = "split.replicas";

/// A numeric setting of a scenario that a sweep can vary.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepParameter {
    /// The stable name, such as `acks` or `split.virtual_nodes`.
    pub id: String,
    pub title: String,
    /// The unit of its values. It is empty for a plain number or a choice.
    pub unit: &'static str,
    pub bounds: (f64, f64),
    /// Whether its values must be integers.
    pub whole: bool,
    /// For a choice, the names of the values 0, 1 and so on. Otherwise it is empty.
    pub choices: Vec<String>,
    /// Its current value in the scenario.
    pub now: f64,
}

impl SweepParameter {
    fn number(id: &str, title: &str, unit: &'static str, bounds: (f64, f64), now: f64) -> Self {
        let (id, title) = (id.to_owned(), title.to_owned());
        Self { id, title, unit, bounds, whole: false, choices: Vec::new(), now }
    }

    fn count(id: &str, title: &str, bounds: (f64, f64), now: f64) -> Self {
        Self { whole: true, ..Self::number(id, title, "", bounds, now) }
    }

    /// Formats a value as a number, or as the name of a choice.
    pub fn value_text(&self, value: f64) -> String {
        let choice = self.choices.get(value as usize).filter(|_| value >= 0.0);
        choice.cloned().unwrap_or_else(|| format!("{value}"))
    }

    /// Parses a number or the name of a choice, and checks that it is within the bounds.
    pub fn read(&self, text: &str) -> Result<f64, String> {
        let text = text.trim();
        if let Some(index) = self.choices.iter().position(|choice| choice == text) {
            return Ok(index as f64);
        }
        let (least, most) = self.bounds;
        let expected = || match (self.choices.is_empty(), self.whole) {
            (true, true) => texts::expected_whole(&self.id, least, most, text),
            (true, false) => texts::expected_number(&self.id, least, most, text),
            (false, _) => texts::expected_choice(&self.id, self.choices.join(", "), text),
        };
        let value: f64 = text.parse().map_err(|_| expected())?;
        let fits = (least..=most).contains(&value) && (!self.whole || value.fract() == 0.0);
        if fits { Ok(value) } else { Err(expected()) }
    }
}

impl SweepParameter {
    /// Parses a list of values and ranges, such as `0, 1, 5`, `1..9` or `0..10 by 2.5`. A range includes both
    /// ends, and its default step is 1.
    pub fn read_list(&self, text: &str) -> Result<Vec<f64>, String> {
        let mut values = Vec::new();
        for part in text.split(',').filter(|part| !part.trim().is_empty()) {
            let Some((first, rest)) = part.split_once("..") else {
                values.push(self.read(part)?);
                continue;
            };
            let (last, step) = rest.split_once("by").unwrap_or((rest, "1"));
            let (first, last) = (self.read(first)?, self.read(last)?);
            let step = step.trim().parse::<f64>().ok().filter(|step| step.is_finite() && *step > 0.0);
            let step = step.ok_or_else(|| texts::expected_step(&self.id))?;
            for place in 0..=VALUES_OF_A_RANGE {
                let value = first + f64::from(place) * step;
                // Allow for the floating-point error of steps such as 0.1.
                if value > last + step * 1e-9 {
                    break;
                }
                let value = libm::round(value * 1e9) / 1e9;
                values.push(self.read(&value.to_string())?);
            }
        }
        if values.is_empty() { Err(texts::expected_values(&self.id)) } else { Ok(values) }
    }

    /// Suggests values for a first sweep, in the syntax of [`Self::read_list`].
    pub fn suggestion(&self) -> String {
        let (least, most) = self.bounds;
        let list = |values: Vec<f64>| {
            let words: Vec<String> = values.iter().map(|value| self.value_text(*value)).collect();
            words.join(", ")
        };
        if !self.choices.is_empty() {
            return self.choices.join(", ");
        }
        if self.unit == "share" {
            return if self.id == "loss" {
                "0, 0.01, 0.05, 0.1, 0.2".to_owned()
            } else {
                "0..1 by 0.25".to_owned()
            };
        }
        if self.id == "zipf" {
            return "0..1.5 by 0.5".to_owned();
        }
        if self.whole && most - least <= 8.0 {
            return format!("{least}..{most}");
        }
        let now = if self.now > 0.0 { self.now } else { 1.0 };
        let mut values: Vec<f64> =
            [0.5, 1.0, 2.0, 4.0, 8.0].iter().map(|times| (now * times).clamp(least, most)).collect();
        if self.whole {
            values.iter_mut().for_each(|value| *value = libm::ceil(*value));
        }
        values.dedup();
        list(values)
    }
}

/// All the parameters that a sweep of this scenario can vary, in display order.
pub fn parameters_of(scenario: &Scenario) -> Vec<SweepParameter> {
    let mut parameters = Vec::new();
    let group = scenario.group_size();
    for parameter in protocol_parameters(scenario) {
        let value = scenario.protocol.parameters.get(parameter.id);
        parameters.push(of_parameter("", &parameter, group, value));
    }
    if let Some(split) = &scenario.partitioning {
        let all = scenario.nodes.len() as u16;
        for parameter in sharding_parameters(scenario) {
            parameters.push(of_parameter("split.", &parameter, all, split.parameters.get(parameter.id)));
        }
    }
    parameters.extend([
        SweepParameter::number("distances", texts::DISTANCES, "times", (0.0, 100.0), 1.0),
        SweepParameter::count(
            "nodes",
            texts::NODES,
            (1.0, limits::NODES as f64),
            scenario.nodes.len() as f64,
        ),
        SweepParameter::count("keys", texts::KEYS, (1.0, f64::from(limits::KEYS)), f64::from(scenario.keys)),
    ]);
    if let Some(first) = scenario.clients.first() {
        let count = scenario.clients.len() as f64;
        parameters.push(SweepParameter::count(
            "clients",
            texts::CLIENTS,
            (1.0, limits::CLIENTS as f64),
            count,
        ));
        if first.mix.read > 0 || first.mix.write > 0 {
            let all = f64::from(first.mix.read) + f64::from(first.mix.write);
            let share = f64::from(first.mix.read) / all;
            parameters.push(SweepParameter::number(
                "read_share",
                texts::READ_SHARE,
                "share",
                (0.0, 1.0),
                share,
            ));
        }
        let zipf = if let KeyPick::Zipf { exponent } = first.keys { exponent } else { 0.0 };
        parameters.push(SweepParameter::number("zipf", texts::ZIPF, "", (0.0, limits::SHAPE), zipf));
    }
    let mut all = Listing { parameters, of: "" };
    each_setting(&mut scenario.clone(), &mut |of, owner| {
        all.of = of;
        owner(&mut all);
    });
    all.parameters
}

pub(crate) fn find<'a>(all: &'a [SweepParameter], id: &str) -> Result<&'a SweepParameter, String> {
    all.iter().find(|parameter| parameter.id == id).ok_or_else(|| {
        let names: Vec<&str> = all.iter().map(|parameter| parameter.id.as_str()).collect();
        texts::no_such_knob(id, names.join(", "))
    })
}

type SettingsOwner<'a> = &'a mut dyn FnMut(&mut dyn Visitor);

/// Visits the settings of the network, of each node and of each client, each with the title of its group.
fn each_setting(scenario: &mut Scenario, visit: &mut dyn FnMut(&'static str, SettingsOwner<'_>)) {
    let mut network = Overrides::full(&scenario.network);
    visit(texts::NETWORK, &mut |each| network.settings(each));
    scenario.network = network.over(&scenario.network);
    scenario.nodes.iter_mut().for_each(|node| visit(texts::NODES, &mut |each| settings::node(node, each)));
    scenario
        .clients
        .iter_mut()
        .for_each(|client| visit(texts::CLIENTS, &mut |each| settings::client(client, each)));
}

fn parameter_id(setting: &Setting) -> String {
    let is_shared = setting.name == "timeout_ms";
    format!("{}{}", if is_shared { "client_" } else { "" }, setting.name)
}

/// Adds a parameter for each numeric setting that has a title and isn't listed yet.
struct Listing {
    parameters: Vec<SweepParameter>,
    of: &'static str,
}

impl Visitor for Listing {
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool {
        let id = parameter_id(setting);
        if let Some(now) = place.get()
            && !setting.title.is_empty()
            && self.parameters.iter().all(|parameter| parameter.id != id)
        {
            let title = texts::setting_of(self.of, setting.title.to_lowercase());
            let parameter =
                SweepParameter::number(&id, &title, setting.unit, (setting.least, setting.most), now);
            self.parameters.push(SweepParameter { whole: place.is_whole(), ..parameter });
        }
        false
    }

    fn table(&mut self, name: &'static str, is_there: bool, inner: Inner<'_>) -> bool {
        // Skip the operation mix, because the `read_share` parameter covers it.
        if is_there && name != "mix" {
            inner(self);
        }
        is_there
    }
}

/// Sets every setting with this id to a value.
struct Setter<'a> {
    id: &'a str,
    value: f64,
}

impl Visitor for Setter<'_> {
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool {
        let is_it = place.get().is_some() && parameter_id(setting) == self.id;
        if is_it {
            place.put(self.value);
        }
        is_it
    }

    fn table(&mut self, _: &'static str, is_there: bool, inner: Inner<'_>) -> bool {
        if is_there {
            inner(self);
        }
        is_there
    }
}

/// A script's parameters are left out, because they don't change its run.
fn protocol_parameters(scenario: &Scenario) -> Vec<Parameter> {
    netsplit_protocols::find(&scenario.protocol.name)
        .filter(|_| scenario.protocol.script.is_none())
        .map_or_else(Vec::new, |entry| (entry.about)().parameters)
}

fn sharding_parameters(scenario: &Scenario) -> Vec<Parameter> {
    let scheme = scenario.partitioning.as_ref().and_then(|split| partitioning::find(&split.scheme));
    let own = scheme.map_or_else(Vec::new, |scheme| (scheme.about)().parameters);
    [ShardSettings::parameters(), own].concat()
}

fn of_parameter(
    prefix: &str,
    parameter: &Parameter,
    nodes: u16,
    value: Option<&netsplit_scenario::model::ParameterValue>,
) -> SweepParameter {
    use netsplit_scenario::model::ParameterValue as Given;
    let (least, most) = parameter.range.bounds(nodes);
    let choices = match &parameter.range {
        Range::Choice { of, .. } => of.iter().map(|choice| choice.id.to_owned()).collect(),
        _ => Vec::new(),
    };
    let raw = match value {
        None => parameter.range.default_value(nodes),
        Some(Given::Count(count)) => *count,
        Some(Given::Time(span)) => span.0,
        Some(Given::Choice(id)) => choices.iter().position(|choice| choice == id).unwrap_or(0) as u64,
    };
    let is_time = matches!(parameter.range, Range::Time { .. });
    let scale = |raw: u64| if is_time { Span(raw).as_ms() } else { raw as f64 };
    SweepParameter {
        id: format!("{prefix}{}{}", parameter.id, if is_time { "_ms" } else { "" }),
        title: parameter.title.to_owned(),
        unit: if is_time { "ms" } else { "" },
        bounds: (scale(least), scale(most)),
        whole: !is_time,
        choices,
        now: scale(raw),
    }
}

/// Sets a parameter for the whole run. The value is clamped to the parameter's bounds.
pub fn set_value(scenario: &mut Scenario, id: &str, value: f64) -> Result<(), String> {
    set_value_in_mode(scenario, None, id, value)
}

/// Sets several parameters. The sizes come first, because keeping the mode would overwrite a quorum that was set before.
pub fn set_values(scenario: &mut Scenario, values: &[(&str, f64)]) -> Result<(), String> {
    let mut values = values.to_vec();
    values.put_in_order_by_key(|(id, _)| (*id != "nodes", *id != REPLICAS));
    values.into_iter().try_for_each(|(id, value)| set_value(scenario, id, value))
}

/// Like [`set_value`], for a user who has `chosen` a mode: see [`design`].
pub fn set_value_in_mode(
    scenario: &mut Scenario,
    chosen: Option<&'static ReplicationMode>,
    id: &str,
    value: f64,
) -> Result<(), String> {
    let all = parameters_of(scenario);
    let parameter = find(&all, id)?;
    let (least, most) = parameter.bounds;
    let value = if parameter.whole { libm::round(value) } else { value }.clamp(least, most);
    match id {
        "distances" => spread(scenario, value),
        "nodes" => design::resize(scenario, chosen, value as usize),
        REPLICAS => design::set_replicas(scenario, chosen, value as u16),
        "keys" => scenario.resize_keys(value as u32),
        "clients" => scenario.resize_clients(value as usize),
        "read_share" => {
            for client in &mut scenario.clients {
                let reads = (value * 1_000.0 + 0.5) as u16;
                (client.mix.read, client.mix.write) = (reads, 1_000 - reads);
            }
        }
        "zipf" => {
            for client in &mut scenario.clients {
                client.keys = if value == 0.0 { KeyPick::Uniform } else { KeyPick::Zipf { exponent: value } };
            }
        }
        _ => {
            set_protocol_or_sharding_parameter(scenario, id, value);
            each_setting(scenario, &mut |_, owner| owner(&mut Setter { id, value }));
        }
    }
    Ok(())
}

fn set_protocol_or_sharding_parameter(scenario: &mut Scenario, id: &str, value: f64) {
    let raw = |parameter: &Parameter| match parameter.range {
        Range::Time { .. } => Span::from_ms_f64(value).0,
        _ => value as u64,
    };
    let plain = |id: &str, parameter: &Parameter| {
        let is_time = matches!(parameter.range, Range::Time { .. });
        if is_time { id.strip_suffix("_ms") == Some(parameter.id) } else { id == parameter.id }
    };
    if let Some(id) = id.strip_prefix("split.") {
        let parameter = sharding_parameters(scenario).into_iter().find(|parameter| plain(id, parameter));
        let nodes = scenario.nodes.len() as u16;
        if let (Some(parameter), Some(split)) = (parameter, &mut scenario.partitioning) {
            split.set(&parameter, raw(&parameter), nodes);
            remove_from_script(scenario, parameter.id, true);
        }
        scenario.clamp_counts();
    } else {
        let group = scenario.group_size();
        let parameter = protocol_parameters(scenario).into_iter().find(|parameter| plain(id, parameter));
        if let Some(parameter) = parameter {
            scenario.protocol.set(&parameter, raw(&parameter), group);
            remove_from_script(scenario, parameter.id, false);
        }
    }
}

/// A step that sets the parameter later would override the new value. A step for a single node is an event, so it stays.
fn remove_from_script(scenario: &mut Scenario, id: &str, is_of_sharding: bool) {
    scenario.script.retain_mut(|step| {
        let StepAction::Configure { node: None, parameters, partitioning } = &mut step.action else {
            return true;
        };
        if is_of_sharding {
            partitioning.remove(id)
        } else {
            parameters.remove(id)
        };
        !parameters.is_empty() || !partitioning.is_empty()
    });
}

/// Multiplies every endpoint's distance from the centroid of the nodes by `times`.
fn spread(scenario: &mut Scenario, times: f64) {
    let count = scenario.nodes.len().max(1) as f64;
    let middle = |axis: fn(&netsplit_sim::setup::Position) -> i32| {
        scenario.nodes.iter().map(|node| f64::from(axis(&node.position))).sum::<f64>() / count
    };
    let (x, y) = (middle(|p| p.x_km), middle(|p| p.y_km));
    let far = f64::from(limits::KM);
    let from = |middle: f64, km: i32| (middle + (f64::from(km) - middle) * times).clamp(-far, far) as i32;
    let nodes = scenario.nodes.iter_mut().map(|node| &mut node.position);
    for place in nodes.chain(scenario.clients.iter_mut().map(|client| &mut client.position)) {
        (place.x_km, place.y_km) = (from(x, place.x_km), from(y, place.y_km));
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::build;
    use netsplit_scenario::model::{Partitioning, ProtocolChoice};
    use netsplit_sim::setup::Pace;

    use super::*;

    fn all_scenarios() -> Vec<Scenario> {
        let mut scenarios = Vec::new();
        for entry in netsplit_protocols::ALL {
            for split in [None, entry.sharded.map(|_| Partitioning::new("ring"))] {
                let id = (entry.about)().id.to_owned();
                let protocol = ProtocolChoice::named(id);
                let mut scenario =
                    Scenario { protocol, partitioning: split, keys: 20, ..Scenario::default() };
                let mut open = scenario.clients[0].clone();
                (open.name, open.pace) = ("c2".to_owned(), Pace::Open { per_second: 5.0 });
                scenario.clients.push(open);
                scenarios.push(scenario);
            }
        }
        scenarios
    }

    #[test]
    #[ignore = "slow"]
    fn every_parameter_of_every_protocol_can_be_set_to_both_bounds() {
        for scenario in all_scenarios() {
            let all = parameters_of(&scenario);
            for (place, parameter) in all.iter().enumerate() {
                assert!(
                    all[..place].iter().all(|other| other.id != parameter.id),
                    "{} is there twice",
                    parameter.id
                );
                for value in [parameter.bounds.0, parameter.bounds.1] {
                    let mut changed = scenario.clone();
                    set_value(&mut changed, &parameter.id, value).expect("the parameter is there");
                    if parameter.id == "distances" {
                        assert_ne!(changed, scenario, "{}", parameter.id);
                        continue;
                    }
                    let now = parameters_of(&changed).into_iter().find(|other| other.id == parameter.id);
                    let now = now.expect("the parameter stays");
                    assert_eq!(now.now, value, "{} of {}", parameter.id, scenario.protocol.name);
                    // Only a protocol's parameters may contradict each other. Any other value within its
                    // bounds must be valid.
                    if let Err(problems) = build(&changed) {
                        assert!(
                            protocol_parameters(&scenario).iter().any(|p| parameter.id.starts_with(p.id)),
                            "{} = {value} of {}: {problems:?}",
                            parameter.id,
                            scenario.protocol.name
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn lists_and_ranges_of_values() {
        let scenario = Scenario::default();
        let parameter = |id: &str| {
            parameters_of(&scenario).into_iter().find(|parameter| parameter.id == id).expect("it is there")
        };
        assert_eq!(parameter("acks").read_list("0..2"), Ok(vec![0.0, 1.0, 2.0]));
        assert_eq!(parameter("loss").read_list("0..0.3 by 0.1, 0.5"), Ok(vec![0.0, 0.1, 0.2, 0.3, 0.5]));
        assert_eq!(parameter("reads").read_list("any").map(|values| values.len()), Ok(1));
        assert!(parameter("loss").read_list("0..1 by 0").unwrap_err().contains("a step above 0"));
        assert!(parameter("loss").read_list(" , ").unwrap_err().contains("such as 0, 1, 5"));
        assert!(parameter("acks").read_list("0..9").unwrap_err().contains("from 0 to 2"));
        for scenario in all_scenarios() {
            for parameter in parameters_of(&scenario) {
                let suggested = parameter.read_list(&parameter.suggestion());
                assert!(
                    suggested.is_ok_and(|values| !values.is_empty()),
                    "{}: {}",
                    parameter.id,
                    parameter.suggestion()
                );
            }
        }
    }

    #[test]
    fn a_formatted_value_parses_back() {
        let scenario = Scenario::default();
        for parameter in parameters_of(&scenario) {
            assert_eq!(
                parameter.read(&parameter.value_text(parameter.now)),
                Ok(parameter.now),
                "{}",
                parameter.id
            );
            assert!(parameter.read("x").unwrap_err().starts_with(&parameter.id));
        }
        let acks = parameters_of(&scenario)
            .into_iter()
            .find(|parameter| parameter.id == "acks")
            .expect("it is there");
        assert_eq!(acks.read("3").unwrap_err(), "acks: expected a whole number from 0 to 2, but found “3”");
        assert_eq!(
            acks.read("0.5").unwrap_err(),
            "acks: expected a whole number from 0 to 2, but found “0.5”"
        );
        let nothing = set_value(&mut Scenario::default(), "nothing", 1.0).unwrap_err();
        assert!(nothing.contains("acks") && nothing.contains("base_ms"), "{nothing}");
    }
}
