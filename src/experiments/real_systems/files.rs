//! Reads the cases, the recorded measurements, the known differences and the examples.

use netsplit_scenario::format::fields::{Fields, Reader, number};
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::format::{read, text};
use netsplit_scenario::model::{Client, Home, Parameters};
use netsplit_scenario::{Problem, Scenario};
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::{Mix, Pace};
use netsplit_sim::time::{Span, Time};

use super::{Difference, Measure, SYSTEMS, texts};

/// Gives the text of a file by its path in the repository, or a message that names the file.
pub type ReadFile<'a> = &'a dyn Fn(&str) -> Result<String, String>;

const CASES: &str = "static/real-systems/cases.json";
const MEASUREMENTS: &str = "static/real-systems/measurements.json";
pub(super) const DIFFERENCES: &str = "static/real-systems/differences.json";

pub(super) const NODES: [&str; 3] = ["n1", "n2", "n3"];
/// The most items in any list.
const MOST: usize = 1_000;

/// The files as they were when the program was built.
pub fn built_in(path: &str) -> Result<String, String> {
    macro_rules! files {
        ($($path:literal,)*) => { [$(($path, include_str!(concat!("../../../", $path)))),*] };
    }
    let files = files![
        "static/real-systems/cases.json",
        "static/real-systems/measurements.json",
        "static/real-systems/differences.json",
        "static/runs/systems/etcd.toml",
        "static/runs/systems/redis.toml",
        "static/runs/systems/postgresql.toml",
        "static/runs/systems/mongodb.toml",
    ];
    let file = files.iter().find(|(known, _)| *known == path);
    file.map(|(_, text)| (*text).to_owned()).ok_or_else(|| texts::not_built_in(path))
}

pub(super) struct Recording {
    pub(super) date: String,
    pub(super) machine: String,
    /// In the order of [`SYSTEMS`].
    pub(super) versions: [String; 4],
    /// Measured from n1 to n2, from n1 to n3, and from n2 to n3.
    pub(super) round_trips_ms: [f64; 3],
    pub(super) cases: Vec<Case>,
}

pub(super) struct Case {
    pub(super) id: String,
    pub(super) title: String,
    pub(super) system: usize,
    pub(super) example: String,
    /// They override the example's parameters.
    pub(super) parameters: Parameters,
    pub(super) keys: u32,
    /// Without positions.
    pub(super) clients: Vec<Client>,
    pub(super) faults: Vec<(Time, Fault)>,
    pub(super) end: Time,
    /// The number of recorded runs.
    pub(super) runs: usize,
    /// Each quantity's value in every recorded run that has it.
    pub(super) recorded: Vec<(Quantity, Vec<f64>)>,
}

#[derive(Clone, Copy)]
pub(super) enum Fault {
    /// Separates a node and its clients from all others.
    Isolate(NodeId),
    Heal,
    Crash(NodeId),
    Restart(NodeId),
    Promote(NodeId),
}

/// A measure, and for a latency the index of its client.
pub(super) type Quantity = (Measure, Option<usize>);

pub(super) fn recording(read: ReadFile<'_>) -> Result<Recording, String> {
    let cases = json(read, CASES, |top| {
        let workloads = table(top, "workloads").map(|mut all| all.rest()).unwrap_or_default();
        tables(top, "cases").iter_mut().map(|fields| case(fields, &workloads)).collect::<Vec<_>>()
    })?;
    json(read, MEASUREMENTS, |top| measurements(top, cases))
}

pub(super) fn differences(read: ReadFile<'_>) -> Result<Vec<Difference>, String> {
    let difference = |fields: &mut Fields<'_>| {
        let reader = fields.reader();
        let points = list(fields, "points").into_iter().filter_map(|(path, id)| reader.text(&path, id));
        Difference { points: points.collect(), reason: fields.require_text("reason", texts::A_TEXT) }
    };
    json(read, DIFFERENCES, |top| tables(top, "differences").iter_mut().map(difference).collect())
}

pub(super) fn example(read: ReadFile<'_>, name: &str) -> Result<Scenario, String> {
    let path = format!("static/runs/systems/{name}.toml");
    text::parse(&read(&path)?).map_err(|problems| first_problem(&path, &problems))
}

pub(super) fn first_problem(source: &str, problems: &[Problem]) -> String {
    format!("{source}: {}", problems.first().map(ToString::to_string).unwrap_or_default())
}

/// Unknown fields are allowed, because the recorder reads and writes the same files.
fn json<T>(read: ReadFile<'_>, path: &str, content: impl FnOnce(&mut Fields<'_>) -> T) -> Result<T, String> {
    let tree: Tree = serde_json::from_str(&read(path)?).map_err(|error| format!("{path}: {error}"))?;
    let reader = Reader::default();
    let content = content(&mut reader.table("", &tree));
    let problems = reader.problems();
    if problems.is_empty() { Ok(content) } else { Err(first_problem(path, &problems)) }
}

fn table<'a>(fields: &mut Fields<'a>, name: &'static str) -> Option<Fields<'a>> {
    let tree = fields.require(name, texts::A_TABLE)?;
    Some(fields.reader().table(&fields.path(name), tree))
}

fn list<'a>(fields: &mut Fields<'a>, name: &'static str) -> Vec<(String, &'a Tree)> {
    fields.require(name, texts::A_LIST);
    fields.list(name, MOST)
}

fn tables<'a>(fields: &mut Fields<'a>, name: &'static str) -> Vec<Fields<'a>> {
    list(fields, name).into_iter().map(|(path, tree)| fields.reader().table(&path, tree)).collect()
}

/// The index of a field's text among these names.
fn choice(fields: &mut Fields<'_>, name: &'static str, names: &[&str]) -> usize {
    let find =
        |value: &Value| names.iter().position(|name| matches!(value, Value::Text(text) if text == name));
    fields.require_value(name, &texts::expected_one_of(names.join(", ")), find).unwrap_or_default()
}

fn node(fields: &mut Fields<'_>, name: &'static str) -> NodeId {
    NodeId(choice(fields, name, &NODES) as u16)
}

fn case(fields: &mut Fields<'_>, workloads: &[(&str, &Tree)]) -> Case {
    let names: Vec<&str> = workloads.iter().map(|(name, _)| *name).collect();
    let (keys, clients) = match workloads.get(choice(fields, "workload", &names)) {
        Some((name, tree)) => {
            let mut workload = fields.reader().table(&format!("workloads.{name}"), tree);
            let keys = workload.require_integer("keys", texts::A_COUNT);
            (keys, tables(&mut workload, "clients").iter_mut().map(client).collect())
        }
        None => (0, Vec::new()),
    };
    let mut steps = if fields.get("steps").is_some() { tables(fields, "steps") } else { Vec::new() };
    Case {
        id: fields.require_text("id", texts::A_TEXT),
        title: fields.require_text("title", texts::A_TEXT),
        system: choice(fields, "system", &SYSTEMS.map(|(id, _)| id)),
        example: fields.require_text("example", texts::A_TEXT),
        parameters: parameters(fields),
        keys,
        clients,
        faults: steps.iter_mut().map(|step| (step.require_time("at_ms"), fault(step))).collect(),
        end: fields.require_time("duration_ms"),
        runs: 0,
        recorded: Vec::new(),
    }
}

/// They are written as in a scenario file's `[protocol]`.
fn parameters(fields: &mut Fields<'_>) -> Parameters {
    table(fields, "parameters").map(|mut table| read::parameters(&mut table)).unwrap_or_default()
}

fn client(fields: &mut Fields<'_>) -> Client {
    let writes = choice(fields, "does", &["read", "write"]) as u16;
    Client {
        name: fields.require_text("name", texts::A_TEXT),
        home: Home::Node(node(fields, "home")),
        mix: Mix { read: 1 - writes, write: writes, ..Mix::default() },
        pace: Pace::Closed { think: duration(fields, "think_ms") },
        timeout: duration(fields, "timeout_ms"),
        starts: fields.require_time("starts_ms"),
        ..Client::default()
    }
}

fn duration(fields: &mut Fields<'_>, name: &'static str) -> Span {
    fields.require_value(name, texts::A_DURATION, netsplit_scenario::format::fields::span).unwrap_or_default()
}

fn fault(step: &mut Fields<'_>) -> Fault {
    match choice(step, "action", &["heal", "isolate", "crash", "restart", "promote"]) {
        0 => Fault::Heal,
        1 => Fault::Isolate(node(step, "node")),
        2 => Fault::Crash(node(step, "node")),
        3 => Fault::Restart(node(step, "node")),
        _ => Fault::Promote(node(step, "node")),
    }
}

fn measurements(top: &mut Fields<'_>, mut cases: Vec<Case>) -> Recording {
    let recorded = table(top, "cases").map(|mut all| all.rest()).unwrap_or_default();
    let reader = top.reader();
    for case in &mut cases {
        let runs = recorded.iter().find(|(id, _)| *id == case.id);
        let runs = runs.map(|(id, runs)| reader.list(&format!("cases.{id}"), runs, MOST)).unwrap_or_default();
        if runs.is_empty() {
            reader.add(None, "cases", texts::not_recorded(&case.id));
        }
        for (path, run) in runs {
            add_run(case, &mut reader.table(&path, run));
        }
    }
    let mut versions = table(top, "versions");
    let version =
        |(id, _)| versions.as_mut().map(|all| all.require_text(id, texts::A_TEXT)).unwrap_or_default();
    let round_trips = top.require_value("measured_round_trips_ms", texts::THREE_ROUND_TRIPS, |value| {
        let Value::List(list) = value else { return None };
        let ms = |tree: &Tree| number(&tree.value).filter(|ms| (0.1..=1_000.0).contains(ms));
        list.iter().map(ms).collect::<Option<Vec<f64>>>()?.try_into().ok()
    });
    Recording {
        date: top.require_text("date", texts::A_TEXT),
        machine: top.require_text("machine", texts::A_TEXT),
        versions: SYSTEMS.map(version),
        round_trips_ms: round_trips.unwrap_or_default(),
        cases,
    }
}

fn add_run(case: &mut Case, run: &mut Fields<'_>) {
    let mut values = Vec::new();
    if run.get("latency").is_some() {
        for (name, tree) in table(run, "latency").map(|mut all| all.rest()).unwrap_or_default() {
            let path = format!("{}.{name}", run.path("latency"));
            let median = measurement(&mut run.reader().table(&path, tree), "median_ms");
            match case.clients.iter().position(|client| client.name == name) {
                Some(client) => values.push(((Measure::Latency, Some(client)), median)),
                None => run.reader().add(None, &path, texts::A_CLIENT.to_owned()),
            }
        }
    }
    if let Some(mut stale) = run.get("stale").and_then(|_| table(run, "stale")) {
        values.push(((Measure::StaleReads, None), 100.0 * measurement(&mut stale, "fraction")));
    }
    if run.get("failover_ms").is_some() {
        values.push(((Measure::Failover, None), measurement(run, "failover_ms") / 1_000.0));
    }
    values.push(((Measure::LostWrites, None), measurement(run, "lost")));
    case.runs += 1;
    for (quantity, value) in values {
        match case.recorded.iter_mut().find(|(known, _)| *known == quantity) {
            Some((_, earlier)) => earlier.push(value),
            None => case.recorded.push((quantity, vec![value])),
        }
    }
}

/// The recorder writes `null` for something that never happened.
fn measurement(fields: &mut Fields<'_>, name: &'static str) -> f64 {
    let read = |value: &Value| match value {
        Value::Other(_) => Some(f64::INFINITY),
        value => number(value).filter(|number| *number >= 0.0),
    };
    fields.require_value(name, texts::A_MEASUREMENT, read).unwrap_or_default()
}
