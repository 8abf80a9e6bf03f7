//! The fields and the actions of a scenario file, as its parser asks for them.

use std::collections::BTreeMap;
use std::fmt::Write;

use netsplit_scenario::describe::units;
use netsplit_scenario::format::fields::ExpectedField;
use netsplit_scenario::format::{read, text, toml_tree};
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::settings::{self, Choices, Inner, Number, Setting, Visitor};
use netsplit_scenario::model::{Client, Coordinates, Node, Overrides, Site};
use netsplit_scenario::{Scenario, Session, describe};
use netsplit_sim::setup::{LinkQuality, Position};

use super::{protocols, section};

/// A scenario with everything in it that there is.
const EVERYTHING: &str = include_str!("everything.toml");

/// Fields that many actions have, and what they expect. The manual says that once, above its table.
const COMMON_FIELDS: &[(&str, &str)] = &[
    ("node", "the name of a node"),
    ("client", "the name of a client"),
    ("site", "the name of a site"),
    ("from", "the name of a node or client"),
    ("to", "the name of a node or client"),
    ("between", "a list of two names"),
    ("key", "a whole number from 1 to 1000, or \"x\""),
    ("value", "a whole number from 1 to 4503599627370495"),
];

/// What the settings' own declarations don't say: field, what it is, and what holds where it is left out.
const WORDS: &[(&str, &str, &str)] = &[
    ("version", "The version of this format.", "1"),
    (
        "revision",
        "The [revision](../use/interfaces.md#revisions) that the scenario was written for.",
        "the newest",
    ),
    ("title", "A title of at most 120 characters, shown in lists and links.", ""),
    ("note", "A description for whoever opens the run, of at most 4,000 characters.", ""),
    ("seed", "The random seed. A different seed gives a different run.", "1"),
    ("keys", "How many keys the clients use, starting at `k1`.", "1"),
    (
        "locked",
        "The controls that are disabled in the lab: a list of `move`, `faults`, `workload`, `protocol` and `time`.",
        "nothing",
    ),
    (
        "seat",
        "For a run from a drawn scene: the key that the scene shows as a seat. The lab then draws nodes as shops, that key as a chair, and clients as people.",
        "nothing",
    ),
    ("name", "Its name on the map and in the rest of the file.", ""),
    ("site", "The name of its site, if there are sites.", ""),
    ("latitude", "Degrees north of the equator (negative for south).", ""),
    ("longitude", "Degrees east of Greenwich (negative for west).", ""),
    ("x_km", "Its position to the east. With sites, this is relative to its site.", "0"),
    ("y_km", "Its position to the south. With sites, this is relative to its site.", "0"),
    (
        "home",
        "The node that the client contacts first: a name, `\"nearest\"` or `\"round-robin\"`.",
        "nearest",
    ),
    ("service_varies", "Whether the service time is exponentially distributed instead of constant.", "false"),
    ("service_per_operation_ms", "Extra service time for each operation in a message.", "0"),
    ("hiccup_share", "The fraction of messages that take much longer, as during garbage collection.", "0"),
    ("hiccup_times", "How many times longer those messages take.", "1"),
    ("clock_skew_ms", "How far its clock is ahead at the start (negative for behind).", "0"),
    ("clock_drift_ppm", "How fast its clock drifts, in parts per million.", "0"),
    ("starts_ms", "When the client starts.", "0"),
    ("operations", "The client stops after this many operations. 0 means no limit.", "0"),
    ("ms", "The delay.", ""),
    ("exponent", "The Zipf exponent: higher values are more skewed.", "0"),
    ("between", "The names of its two ends.", ""),
    ("at_ms", "Its time in the run.", ""),
    ("caption", "A description of that moment.", ""),
    ("scheme", "How keys are assigned to nodes; see below.", ""),
    ("first", "The first key of a block. It ends where the next one begins.", ""),
    ("target", "the name of the node that the command applies to", ""),
    ("node", "the name of a node (default: all nodes)", ""),
    ("partitioning", "a table of sharding parameters", ""),
    ("owners", "The names of the nodes that hold it.", "the scheme chooses"),
];

/// What the declarations say of each setting: what it does, and its value where nothing is said.
#[derive(Default)]
struct Declared {
    table: &'static str,
    known: BTreeMap<String, (String, String)>,
}

impl Declared {
    fn add(&mut self, setting: &Setting, value: String) {
        let name =
            setting.name.strip_prefix(self.table).map_or(setting.name, |rest| rest.trim_start_matches('_'));
        let place = format!("{}.{name}", self.table);
        self.known.entry(place).or_insert((setting.help.to_owned(), value));
    }
}

impl Visitor for Declared {
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool {
        let value = if self.table.is_empty() { place.get() } else { Some(setting.least) };
        self.add(setting, value.map(units::tick).unwrap_or_default());
        false
    }

    fn truth(&mut self, setting: &Setting, _: [&'static str; 2], place: &mut bool) {
        self.add(setting, place.to_string());
    }

    fn choice(&mut self, setting: &Setting, of: Choices<'_>, chosen: &mut usize) -> bool {
        if self.table.is_empty() {
            self.add(setting, of[*chosen].0.to_owned());
            return true;
        }
        let kind = format!("{}.kind", self.table);
        self.known.insert(kind, (setting.help.to_owned(), String::new()));
        true
    }

    fn table(&mut self, name: &'static str, _: bool, inner: Inner<'_>) -> bool {
        let outer = std::mem::replace(&mut self.table, name);
        inner(self);
        self.table = outer;
        true
    }
}

/// What is declared of everything in the scenario.
fn declared(scenario: &mut Scenario) -> Declared {
    let mut declared = Declared::default();
    let LinkQuality { stretch, base, loss, duplicate, reorder, bandwidth, .. } = LinkQuality::default();
    let mut network = Overrides {
        stretch: Some(stretch),
        base: Some(base),
        jitter: None,
        loss: Some(loss),
        duplicate: Some(duplicate),
        reorder: Some(reorder),
        bandwidth: Some(bandwidth),
        round_trip: None,
    };
    network.settings(&mut declared);
    settings::node(&mut Node::new("n1".to_owned(), Position::default()), &mut declared);
    let place = Coordinates::default();
    settings::site(&mut Site { name: String::new(), place, replicas: 0 }, &mut declared);
    settings::client(&mut Client::new("c1".to_owned(), Position::default()), &mut declared);
    scenario.clients.iter_mut().for_each(|client| settings::client(client, &mut declared));
    scenario.links.iter_mut().for_each(|link| link.quality.settings(&mut declared));
    declared
}

struct Manual {
    asked: Vec<ExpectedField>,
    declared: Declared,
    missing: Vec<String>,
}

impl Manual {
    fn words(&mut self, field: &ExpectedField) -> (String, String) {
        let table = field.table.rsplit_once('.').map_or("", |(_, table)| table);
        let known = self.declared.known.get(&format!("{table}.{}", field.name));
        if let Some((help, default)) = known.filter(|(help, _)| !help.is_empty()) {
            return (help.clone(), default.clone());
        }
        match WORDS.iter().find(|(name, ..)| *name == field.name) {
            Some((_, help, default)) => ((*help).to_owned(), (*default).to_owned()),
            None => {
                self.missing.push(format!("{}.{}", field.table, field.name));
                <_>::default()
            }
        }
    }

    /// The fields of some tables as one table; what has a section of its own is left out.
    fn fields(&mut self, tables: &[&str], but: &[&str]) -> String {
        let mut rows = String::from("| field | meaning | expected | default |\n|---|---|---|---|\n");
        let mut done: Vec<&str> = but.to_vec();
        for field in self.asked.clone() {
            if !tables.contains(&field.table.as_str()) || done.contains(&field.name) {
                continue;
            }
            done.push(field.name);
            let (help, default) = self.words(&field);
            let without = if field.required { "**required**" } else { &default };
            let expected = field.expected.replace('|', "\\|");
            let _ = writeln!(rows, "| `{}` | {help} | {expected} | {without} |", field.name);
        }
        rows
    }

    /// The fields of `mix`, without what they share. A field with another range or default would keep its cells.
    fn weights(&mut self) -> String {
        let table = self.fields(&["clients[1].mix"], &[]);
        let mut rows = String::from("| field | the weight of |\n|---|---|\n");
        for row in table.lines().skip(2) {
            let row = row.replace("The relative weight of ", "");
            let _ = writeln!(rows, "{}", row.replace(". | a whole number from 0 to 65535 | 0 |", " |"));
        }
        rows
    }

    /// The kinds of a table such as `pace`, each with its fields.
    fn kinds(&mut self, scenario: &str, table: &str) -> String {
        let mut rows = String::from("| `kind` | fields |\n|---|---|\n");
        let mut done = Vec::new();
        let places: Vec<String> = self.asked.iter().map(|field| field.table.clone()).collect();
        for place in places.iter().filter(|place| place.ends_with(&format!(".{table}"))) {
            let Some(kind) = kind_at(scenario, place) else { continue };
            if done.contains(&kind) {
                continue;
            }
            let fields: Vec<ExpectedField> = self
                .asked
                .iter()
                .filter(|field| field.table == *place && field.name != "kind")
                .cloned()
                .collect();
            let told: Vec<String> = fields
                .iter()
                .map(|field| {
                    let (help, _) = self.words(field);
                    let needed = if field.required { "" } else { "; optional" };
                    format!("`{}`: {} ({}{needed})", field.name, help.trim_end_matches('.'), field.expected)
                })
                .collect();
            let told = if told.is_empty() { "none".to_owned() } else { told.join("<br>") };
            let _ = writeln!(rows, "| `{kind}` | {told} |");
            done.push(kind);
        }
        rows
    }

    /// Every action, with its fields, and what a run says when it happened.
    fn actions(&self, scenario: &Scenario) -> String {
        let session = Session::new(scenario.clone()).expect("the scenario with everything is valid");
        let (names, about) = (Names::of(scenario), session.about());
        let mut rows = String::from("Unless a row says otherwise, these fields expect:\n\n");
        for (name, expected) in COMMON_FIELDS {
            let _ = writeln!(rows, "- `{name}`: {expected}");
        }
        rows.push_str("\n| `action` | fields | in the event log |\n|---|---|---|\n");
        for (place, step) in scenario.script.iter().enumerate() {
            let table = format!("script[{}]", place + 1);
            let own =
                |field: &&ExpectedField| field.table == table && !["at_ms", "action"].contains(&field.name);
            let fields = self.asked.iter().filter(own).map(|field| {
                let known =
                    WORDS.iter().find(|(name, ..)| *name == field.name).map_or("", |(_, help, _)| help);
                let expected =
                    if field.expected.is_empty() { known.trim_end_matches('.') } else { &field.expected };
                let optional = if field.required { "" } else { "; optional" };
                if COMMON_FIELDS.iter().any(|(name, usual)| *name == field.name && *usual == expected) {
                    format!("`{}`{optional}", field.name)
                } else {
                    format!("`{}`: {expected}{optional}", field.name)
                }
            });
            let fields: Vec<String> = fields.collect();
            let link = fields.iter().any(|field| field.starts_with("`stretch`"));
            let fields = if link {
                let between = fields.iter().find(|field| field.starts_with("`between`"));
                between
                    .into_iter()
                    .chain(fields.iter().find(|field| field.starts_with("`round_trip_ms`")))
                    .cloned()
                    .chain(["the fields of `[network]` that change".to_owned()])
                    .collect()
            } else {
                fields
            };
            let action = read::ACTIONS.split_whitespace().nth(place).unwrap_or_default();
            let said = describe::step(&names, about, &step.action, describe::Phrasing::Past);
            let _ = writeln!(rows, "| `{action}` | {} | {} |", fields.join("<br>"), said.replace('|', "\\|"));
        }
        rows
    }
}

/// The kind that the scenario has at a place such as `clients[2].pace`.
fn kind_at(scenario: &str, place: &str) -> Option<String> {
    let (list, rest) = place.split_once('[')?;
    let (number, table) = rest.split_once("].")?;
    let item = scenario.split(&format!("[[{list}]]")).nth(number.parse().ok()?)?;
    let line = item
        .lines()
        .take_while(|line| !line.starts_with('['))
        .find(|line| line.starts_with(&format!("{table} =")))?;
    Some(line.split("kind = \"").nth(1)?.split('"').next()?.to_owned())
}

/// The pages of the fields, the actions and the sharding schemes.
pub(super) fn pages() -> [String; 3] {
    let tree = toml_tree::read(EVERYTHING).expect("it is TOML");
    let mut scenario = text::parse(EVERYTHING).unwrap_or_else(|problems| panic!("{problems:#?}"));
    assert_eq!(
        scenario.script.len(),
        read::ACTIONS.split_whitespace().count(),
        "one step for each action, in their order"
    );
    let mut manual = Manual {
        asked: read::expected_fields(&tree),
        declared: declared(&mut scenario),
        missing: Vec::new(),
    };
    let tables =
        ["protocol", "partitioning", "network", "sites", "nodes", "links", "clients", "script", "bookmarks"];
    let sections = [
        ("Top-level fields", "", manual.fields(&[""], &tables)),
        ("`[[sites]]`", "", manual.fields(&["sites[1]"], &[])),
        ("`[[nodes]]`", "", manual.fields(&["nodes[1]"], &[])),
        (
            "`[[clients]]`",
            "Like a node, a client has `name`, `site`, `x_km` and `y_km`.",
            manual.fields(&["clients[1]"], &["name", "site", "x_km", "y_km", "pace", "mix", "keys"]),
        ),
        (
            "Pace",
            "A client's `pace` is its load, such as `{ kind = \"closed\", think_ms = 100 }`, which is the default. The kind `absent` is for a client that joins later or has left.",
            manual.kinds(EVERYTHING, "pace"),
        ),
        (
            "Mix",
            "A client's `mix` gives each kind of operation a weight up to 65535, such as `{ read = 9, write = 1 }`. By default, reads and writes are equally likely.",
            manual.weights(),
        ),
        (
            "Keys",
            "A client's `keys` says which keys it uses. `zipf = 1` is short for `keys = { kind = \"zipf\", exponent = 1 }`.",
            manual.kinds(EVERYTHING, "keys"),
        ),
        (
            "`[network]` and `[[links]]`",
            "`[network]` sets these for every link. A `[[links]]` table overrides them for the link `between` two names, and may give its measured `round_trip`.",
            manual.fields(&["network"], &["jitter"]),
        ),
        (
            "Jitter",
            "A link's `jitter` is a random delay for each message.",
            manual.kinds(EVERYTHING, "jitter"),
        ),
        (
            "`[[bookmarks]]`",
            "A bookmark marks a moment on the lab's time bar.",
            manual.fields(&["bookmarks[1]"], &[]),
        ),
    ];
    let fields = format!(
        "# Scenario fields\n\nLook up the fields of a [scenario file](../use/scenario-file.md) here. [Protocols](protocols.md), [sharding](sharding-schemes.md) and [actions](actions.md) have their own pages.\n\n{}",
        sections.map(|(title, text, table)| section(title, text, &table)).concat()
    );
    let actions = format!(
        "# Actions\n\nEach step of a scenario's [script](../use/scenario-file.md#write-the-script) has a time and one of these actions. {}",
        manual.actions(&scenario)
    );
    let schemes = protocols::schemes(&manual.fields(&["partitioning.blocks[1]"], &[]));
    assert!(manual.missing.is_empty(), "no words for {:#?}", manual.missing);
    [fields, actions, schemes]
}
