//! Reads a scenario from a document tree. Every field is documented at its type in [`crate::model`].

mod step;

use netsplit_protocols::scripted;
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, SiteId};
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::{LinkQuality, Position};
use netsplit_sim::time::{Span, Time};

use crate::describe::units;
use crate::format::fields::{ExpectedField, Fields, Reader, ms, number, span, whole};
use crate::format::tree::{Tree, Value, field, text_field};
use crate::format::upgrade::{REVISION, upgrade};
use crate::model::limits;
use crate::model::names::Names;
use crate::model::settings::{self, Choices, Inner, Number, Setting, Visitor};
use crate::model::{
    Block, Bookmark, Client, Coordinates, Home, Link, Lock, Locks, Node, Overrides, ParameterValue,
    Parameters, Partitioning, ProtocolChoice, Role, Scenario, Script, Site, VERSION,
};
use crate::problem::texts;
use crate::problem::{Problem, did_you_mean, one_of};

pub use step::{ACTIONS, step_action};

pub(crate) use step::HONEST;

/// Reads a scenario, and upgrades it if it is of an earlier revision. Ranges and references are validated later.
pub fn scenario(tree: &Tree) -> Result<Scenario, Vec<Problem>> {
    let reader = Reader::default();
    let scenario = read(&reader, tree);
    let problems = reader.problems();
    if problems.is_empty() { Ok(scenario) } else { Err(problems) }
}

/// Every field that reading this scenario looks up, with its expected content.
#[must_use]
pub fn expected_fields(tree: &Tree) -> Vec<ExpectedField> {
    let reader = Reader::recording();
    read(&reader, tree);
    reader.into_expected_fields()
}

fn read(reader: &Reader, tree: &Tree) -> Scenario {
    let mut fields = reader.table("", tree);
    let only = texts::only_version(VERSION);
    fields.value("version", &only, |value| whole(value).filter(|version: &u64| *version == VERSION));
    let (names, empty) = (names_in(tree), Scenario::empty(""));
    let revision = fields.value("revision", &texts::a_revision(REVISION), |value| {
        whole(value).filter(|revision| (1..=REVISION).contains(revision))
    });
    let mut scenario = Scenario {
        title: fields.text("title"),
        note: fields.text("note"),
        seed: fields.integer("seed", 0..=limits::WHOLE as i64).unwrap_or(empty.seed),
        keys: fields.integer("keys", 1..=limits::KEYS.into()).unwrap_or(empty.keys),
        protocol: protocol(&mut fields, &names, field(tree, "partitioning").is_some()),
        partitioning: partitioning(&mut fields, &names),
        network: network(&mut fields),
        sites: list(&mut fields, "sites", limits::SITES, site),
        nodes: list(&mut fields, "nodes", limits::NODES, |fields| node(fields, &names)),
        links: list(&mut fields, "links", limits::LINKS, |fields| link(fields, &names)),
        clients: list(&mut fields, "clients", limits::CLIENTS, |fields| client(fields, &names)),
        script: list(&mut fields, "script", limits::STEPS, |fields| step::step(fields, &names)),
        bookmarks: list(&mut fields, "bookmarks", limits::BOOKMARKS, bookmark),
        locked: locked(&mut fields),
        // Its range is checked after the upgrade, because an older link may have any seat.
        seat: fields
            .value("seat", &texts::whole_between(1, limits::KEYS), whole)
            .map(|seat: u32| Key(seat.wrapping_sub(1))),
    };
    fields.finish();
    upgrade(&mut scenario, revision.unwrap_or(REVISION));
    scenario
}

/// Wrong names are reported when the nodes and clients are read.
fn names_in(tree: &Tree) -> Names {
    let names = |list, most| {
        let items = match field(tree, list) {
            Some(Value::List(items)) => items.as_slice(),
            _ => &[],
        };
        items.iter().take(most).map(|item| text_field(item, "name").unwrap_or_default().to_owned()).collect()
    };
    Names {
        nodes: names("nodes", limits::NODES),
        clients: names("clients", limits::CLIENTS),
        sites: names("sites", limits::SITES),
    }
}

/// Finds a node, a client or a role by name, as `pick` takes it. Reports an unknown name. Validation rejects a role
/// outside the script.
fn named<T>(
    reader: &Reader,
    path: &str,
    tree: &Tree,
    names: &Names,
    pick: fn(Endpoint) -> Option<T>,
) -> Option<T> {
    let name = reader.text(path, tree)?;
    let found = names.find(&name).or_else(|| Some(names.find_role(&name)?.id().into())).and_then(pick);
    if found.is_none() {
        let takes = |endpoint: Endpoint| pick(endpoint).is_some();
        let (nodes, clients) = (takes(NodeId(0).into()), takes(ClientId(0).into()));
        let what = match (nodes, clients) {
            (true, true) => texts::NODE_OR_CLIENT,
            (true, false) => texts::NODE,
            _ => texts::CLIENT,
        };
        let known = names.nodes.iter().filter(|_| nodes).chain(names.clients.iter().filter(|_| clients));
        let known: Vec<&str> = known.map(String::as_str).filter(|name| !name.is_empty()).collect();
        // If no name can be read, that is reported already.
        if !known.is_empty() {
            let expected = texts::name_of(what, one_of(known));
            let hint = if nodes { role_hint(&name, names) } else { String::new() };
            reader.add(tree.line, path, texts::expected(expected, format_args!("{name:?}")) + &hint);
        }
    }
    found
}

/// Suggests the role that a word probably means, such as `leader` for `Primary`.
fn role_hint(word: &str, names: &Names) -> String {
    let word = word.to_ascii_lowercase().replace("primary", "leader").replace("master", "leader");
    did_you_mean(&word, Role::ALL.map(Role::name).into_iter().filter(|role| names.find_role(role).is_some()))
}

/// Like [`named`], for a field that must be there.
fn require_named<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    names: &Names,
    what: &str,
    pick: fn(Endpoint) -> Option<T>,
) -> Option<T> {
    let tree = fields.require(name, what)?;
    named(fields.reader(), &fields.path(name), tree, names, pick)
}

/// Like [`named`], for every name in a list.
fn all_named<T>(
    reader: &Reader,
    path: &str,
    tree: &Tree,
    names: &Names,
    pick: fn(Endpoint) -> Option<T>,
) -> Vec<T> {
    let items = reader.list(path, tree, limits::ENDPOINTS);
    items.into_iter().filter_map(|(_, tree)| named(reader, path, tree, names, pick)).collect()
}

fn locked(fields: &mut Fields<'_>) -> Locks {
    let Some(tree) = fields.get("locked") else { return Locks::new() };
    let (reader, path) = (fields.reader(), fields.path("locked"));
    let mut locks = Locks::new();
    for (path, tree) in reader.list(&path, tree, Lock::ALL.len()) {
        let Some(word) = reader.text(&path, tree) else { continue };
        match Lock::find(&word) {
            Some(lock) if locks.insert(lock) => {}
            Some(_) => reader.add(tree.line, &path, texts::named_twice(format_args!("{word:?}"))),
            None => {
                let known = one_of(Lock::ALL.map(Lock::id));
                reader.add(tree.line, &path, texts::expected(known, format_args!("{word:?}")));
            }
        }
    }
    locks
}

fn list<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    most: usize,
    read: impl Fn(&mut Fields<'_>) -> T,
) -> Vec<T> {
    let Some(tree) = fields.get(name) else { return Vec::new() };
    let (reader, path) = (fields.reader(), fields.path(name));
    if let Value::Table(_) = tree.value {
        reader.add(tree.line, &path, texts::is_a_list(&path));
        return Vec::new();
    }
    fields.tables(name, most, read)
}

fn protocol(fields: &mut Fields<'_>, names: &Names, is_sharded: bool) -> ProtocolChoice {
    let Some(tree) = fields.require("protocol", texts::PROTOCOL_TABLE) else {
        return ProtocolChoice::named("");
    };
    let mut fields = fields.reader().table("protocol", tree);
    let name = fields.require_text("name", texts::PROTOCOL_NAME);
    let script = (name == scripted::ID).then(|| script(&mut fields));
    let mut parameters = parameters(&mut fields);
    // With shards, the value is a position among each shard's replicas, so it can't be a node's name.
    if let Some(value @ ParameterValue::Choice(_)) = parameters.get_mut(Parameter::FIRST_LEADER)
        && let Value::Table(table) = &tree.value
        && let Some((_, name)) = table.iter().find(|(id, _)| id == Parameter::FIRST_LEADER && !is_sharded)
        && let Some(node) =
            named(fields.reader(), &fields.path(Parameter::FIRST_LEADER), name, names, Endpoint::node)
    {
        *value = ParameterValue::Count(u64::from(node.0) + 1);
    }
    fields.finish();
    ProtocolChoice { name, parameters, script }
}

fn script(fields: &mut Fields<'_>) -> Script {
    fields.value("api", &texts::only_version(scripted::API), |value| {
        whole(value).filter(|api: &u8| *api == scripted::API)
    });
    Script { source: fields.require_text("source", texts::SOURCE), exercise: fields.text("exercise") }
}

fn partitioning(fields: &mut Fields<'_>, names: &Names) -> Option<Partitioning> {
    let tree = fields.get("partitioning")?;
    let mut fields = fields.reader().table("partitioning", tree);
    let scheme = fields.require_text("scheme", texts::SCHEME_NAME);
    let blocks = list(&mut fields, "blocks", limits::KEYS as usize, |fields| block(fields, names));
    let parameters = parameters(&mut fields);
    fields.finish();
    Some(Partitioning { scheme, parameters, blocks })
}

fn bookmark(fields: &mut Fields<'_>) -> Bookmark {
    let at: Option<Span> = fields.require_value("at_ms", texts::SINCE_START, span);
    Bookmark { at: Time(at.unwrap_or_default().0), caption: fields.require_text("caption", texts::CAPTION) }
}

fn block(fields: &mut Fields<'_>, names: &Names) -> Block {
    let first: u32 = fields.require_integer("first", &texts::first_key(limits::KEYS));
    Block { first: first.wrapping_sub(1), owners: owners(fields, names) }
}

fn owners(fields: &mut Fields<'_>, names: &Names) -> Vec<NodeId> {
    let Some(tree) = fields.get("owners") else { return Vec::new() };
    all_named(fields.reader(), &fields.path("owners"), tree, names, Endpoint::node)
}

/// Reads all remaining fields as parameters. A number whose name ends in `_ms` is a time.
pub fn parameters(fields: &mut Fields<'_>) -> Parameters {
    let mut parameters = Parameters::new();
    for (name, tree) in fields.rest() {
        let (id, value) = match (&tree.value, name.strip_suffix("_ms")) {
            (value, Some(id)) => (id, span(value).map(ParameterValue::Time)),
            (Value::Text(text), None) => {
                let time = units::read_span(text).map(ParameterValue::Time);
                (name, time.or_else(|| Some(ParameterValue::Choice(text.clone()))))
            }
            (value, None) => (name, whole(value).map(ParameterValue::Count)),
        };
        match value {
            Some(value) => {
                if parameters.insert(id.to_owned(), value).is_some() {
                    fields.reader().add(tree.line, &fields.path(name), texts::given_under_both(id));
                }
            }
            None => fields.report_wrong(tree, name, texts::A_PARAMETER),
        }
    }
    parameters
}

fn network(fields: &mut Fields<'_>) -> LinkQuality {
    let default = LinkQuality::default();
    let Some(tree) = fields.get("network") else { return default };
    let mut fields = fields.reader().table("network", tree);
    let quality = overrides(&mut fields).over(&default);
    fields.finish();
    quality
}

/// The given parts of the network's quality.
fn overrides(fields: &mut Fields<'_>) -> Overrides {
    let mut given = Overrides::default();
    given.settings(&mut SettingsReader::of(fields));
    given
}

/// The given parts of a link's quality.
fn link_overrides(fields: &mut Fields<'_>) -> Overrides {
    let mut given = Overrides::default();
    given.link_settings(&mut SettingsReader::of(fields));
    given
}

/// A visitor that reads settings from a table.
struct SettingsReader<'f, 'a> {
    fields: &'f mut Fields<'a>,
    /// The table's name. It is empty for the value's own table, where missing settings keep their values.
    table: &'static str,
}

impl<'f, 'a> SettingsReader<'f, 'a> {
    fn of(fields: &'f mut Fields<'a>) -> Self {
        Self { fields, table: "" }
    }
}

impl Visitor for SettingsReader<'_, '_> {
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool {
        let (name, expected) = (setting.name_in(self.table), setting.expected(place.is_whole()));
        self.fields.expects(name, &expected, setting.needed);
        let tree = if setting.needed { self.fields.require(name, &expected) } else { self.fields.get(name) };
        let read = if setting.unit == "ms" { ms } else { number };
        match tree.map(|tree| (tree, read(&tree.value))) {
            Some((_, Some(number)))
                if setting.allows(number) && !(place.is_whole() && number.fract() != 0.0) =>
            {
                place.put(number);
            }
            Some((tree, _)) => self.fields.report_wrong(tree, name, &expected),
            None if self.table.is_empty() => {}
            None => place.put(setting.least),
        }
        false
    }

    fn truth(&mut self, setting: &Setting, _: [&'static str; 2], place: &mut bool) {
        *place = self.fields.boolean(setting.name_in(self.table)).unwrap_or(*place);
    }

    fn choice(&mut self, setting: &Setting, of: Choices<'_>, chosen: &mut usize) -> bool {
        let ids = || of.iter().map(|(id, _)| *id);
        if self.table.is_empty() {
            let find = |value: &Value| ids().position(|id| matches!(value, Value::Text(word) if word == id));
            *chosen = self.fields.value(setting.name, &one_of(ids()), find).unwrap_or(*chosen);
            return true;
        }
        let kind = self.fields.require_text("kind", &one_of(ids()));
        let found = ids().position(|id| id == kind).or_else(|| unknown(self.fields, "kind", ids()));
        *chosen = found.unwrap_or(*chosen);
        found.is_some()
    }

    fn table(&mut self, name: &'static str, _: bool, inner: Inner<'_>) -> bool {
        let Some(tree) = self.fields.get(name) else { return false };
        let mut fields = self.fields.reader().table(&self.fields.path(name), tree);
        inner(&mut SettingsReader { fields: &mut fields, table: name });
        fields.finish();
        true
    }
}

/// Reports an unknown keyword. The table's other fields can't be checked then.
fn unknown<'a, T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    of: impl IntoIterator<Item = &'a str>,
) -> Option<T> {
    if let Some(tree) = fields.get(name)
        && let Value::Text(word) = &tree.value
    {
        let names: Vec<&str> = of.into_iter().collect();
        let near = did_you_mean(word, names.iter().copied());
        if near.is_empty() {
            fields.report_wrong(tree, name, &one_of(names));
        } else {
            fields.reader().add(
                tree.line,
                &fields.path(name),
                texts::no_such(format_args!("{word:?}"), near),
            );
        }
    }
    fields.rest();
    None
}

fn site(fields: &mut Fields<'_>) -> Site {
    let name = fields.require_text("name", texts::NAME_OF_A_SITE);
    let mut site = Site { name, place: Coordinates::default(), replicas: 0 };
    settings::site(&mut site, &mut SettingsReader::of(fields));
    site
}

fn coordinates(fields: &mut Fields<'_>) -> Coordinates {
    let mut place = Coordinates::default();
    settings::coordinates(&mut place, &mut SettingsReader::of(fields));
    place
}

/// The site of a node or client. If the scenario has sites, it is required.
fn own_site(fields: &mut Fields<'_>, names: &Names) -> Option<SiteId> {
    fields.expects("site", texts::A_SITE, false);
    match fields.get("site") {
        Some(tree) => named_site(fields, tree, names),
        None if names.sites.is_empty() => None,
        None => {
            let known = one_of(names.sites.iter().map(String::as_str));
            fields.missing("site", texts::needs_a_site(known));
            None
        }
    }
}

/// Reports an unknown name.
fn named_site(fields: &Fields<'_>, tree: &Tree, names: &Names) -> Option<SiteId> {
    let (reader, path) = (fields.reader(), fields.path("site"));
    if names.sites.is_empty() {
        reader.add(tree.line, &path, texts::NO_SITES.to_owned());
        return None;
    }
    let name = reader.text(&path, tree)?;
    let found = names.find_site(&name);
    if found.is_none() {
        let expected = texts::name_of(texts::SITE, one_of(names.sites.iter().map(String::as_str)));
        reader.add(tree.line, &path, texts::expected(expected, format_args!("{name:?}")));
    }
    found
}

fn node(fields: &mut Fields<'_>, names: &Names) -> Node {
    let name = fields.require_text("name", texts::NAME_OF_A_NODE);
    let site = own_site(fields, names);
    let mut node = Node::new(name, position(fields));
    settings::node(&mut node, &mut SettingsReader::of(fields));
    if let Some(site) = site {
        if let Some(tree) = fields.get("region") {
            fields.reader().add(tree.line, &fields.path("region"), texts::SITE_IS_REGION.to_owned());
        }
        node.region = site.0;
    }
    node
}

fn position(fields: &mut Fields<'_>) -> Position {
    let mut position = Position::default();
    settings::position(&mut position, &mut SettingsReader::of(fields));
    position
}

fn link(fields: &mut Fields<'_>, names: &Names) -> Link {
    Link { between: between(fields, names), quality: link_overrides(fields) }
}

/// After an error, it returns an arbitrary pair.
fn between(fields: &mut Fields<'_>, names: &Names) -> [Endpoint; 2] {
    let (what, nobody) = (texts::TWO_NAMES, [NodeId(0).into(), NodeId(1).into()]);
    let Some(tree) = fields.require("between", what) else { return nobody };
    if !matches!(&tree.value, Value::List(items) if items.len() == 2) {
        fields.report_wrong(tree, "between", what);
        return nobody;
    }
    let ends = all_named(fields.reader(), &fields.path("between"), tree, names, Some);
    <[Endpoint; 2]>::try_from(ends).unwrap_or(nobody)
}

fn client(fields: &mut Fields<'_>, names: &Names) -> Client {
    let name = fields.require_text("name", texts::NAME_OF_A_CLIENT);
    let site = own_site(fields, names);
    let mut client = Client::new(name, position(fields));
    client.region = site.map_or(0, |site| site.0);
    client.home = match fields.get("home") {
        None => Home::Nearest,
        Some(tree) => match &tree.value {
            Value::Text(word) if word == "nearest" => Home::Nearest,
            Value::Text(word) if word == "round-robin" => Home::RoundRobin,
            _ => {
                let node = named(fields.reader(), &fields.path("home"), tree, names, Endpoint::node);
                node.map_or(Home::Nearest, Home::Node)
            }
        },
    };
    settings::client(&mut client, &mut SettingsReader::of(fields));
    if let (Some(tree), Some(_)) = (fields.get("keys"), fields.get("zipf")) {
        fields.report_wrong(tree, "keys", texts::ZIPF_OR_KEYS);
    }
    client
}
