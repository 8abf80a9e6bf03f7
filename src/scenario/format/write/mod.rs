//! Writes a scenario as a document tree. Fields that have their default value are left out.

mod step;

use netsplit_sim::ids::{Endpoint, NodeId, SiteId};
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::{LinkQuality, Position};
use netsplit_sim::time::Span;

use crate::build::text_name;
use crate::format::tree::{Table, Tree, Value};
use crate::format::upgrade::REVISION;
use crate::model::names::Names;
use crate::model::settings::{self, Choices, Inner, Number, Setting, Visitor};
use crate::model::{
    Block, Bookmark, Client, Coordinates, Home, Link, Node, Overrides, ParameterValue, Parameters,
    Partitioning, Scenario, Site, VERSION,
};

pub(crate) fn scenario(scenario: &Scenario) -> Table {
    let (names, empty) = (&Names::of(scenario), Scenario::empty(""));
    let mut fields = Writer::default();
    fields.put("version", integer(VERSION));
    fields.put_unless("title", &scenario.title, &empty.title, |title| text(title));
    fields.put_unless("note", &scenario.note, &empty.note, |note| text(note));
    fields.put_unless("seed", &scenario.seed, &empty.seed, |seed| integer(*seed));
    fields.put_unless("keys", &scenario.keys, &empty.keys, |keys| integer(*keys));
    let mut protocol = Writer::default();
    protocol.put("name", text(&scenario.protocol.name));
    parameters(&mut protocol, &scenario.protocol.parameters);
    if let Some((_, tree)) = protocol.0.iter_mut().find(|(id, _)| id == Parameter::FIRST_LEADER)
        && let Value::Integer(number @ 1..) = tree.value
        && let Some(node) =
            scenario.nodes.get(number as usize - 1).filter(|_| scenario.partitioning.is_none())
    {
        tree.value = text(&node.name);
    }
    if let Some(script) = &scenario.protocol.script {
        protocol.put("api", integer(netsplit_protocols::scripted::API));
        protocol.put_unless("exercise", &script.exercise, &String::new(), |id| text(id));
        protocol.put("source", text(&script.source));
    }
    fields.put("protocol", protocol.table());
    fields.put_some("partitioning", scenario.partitioning.as_ref().map(|one| partitioning(names, one)));
    let quality = Overrides::difference(&LinkQuality::default(), &scenario.network);
    let mut network = Writer::default();
    overrides(&mut network, &quality);
    fields.put_list("network", network.0, Value::Table);
    fields.put_list("sites", scenario.sites.iter().map(site).collect(), Value::List);
    fields.put_list("nodes", scenario.nodes.iter().map(|one| node(names, one)).collect(), Value::List);
    fields.put_list("links", scenario.links.iter().map(|one| link(names, one)).collect(), Value::List);
    fields.put_list("clients", scenario.clients.iter().map(|one| client(names, one)).collect(), Value::List);
    fields.put_list(
        "locked",
        scenario.locked.iter().map(|lock| text(lock.id()).into()).collect(),
        Value::List,
    );
    fields.put_some("seat", scenario.seat.map(|seat| integer(seat.0 + 1)));
    fields.put_list(
        "script",
        scenario.script.iter().map(|one| step::step(names, one)).collect(),
        Value::List,
    );
    fields.put_list("bookmarks", scenario.bookmarks.iter().map(bookmark).collect(), Value::List);
    // Always written, because files and links have different defaults. In last place it costs a link the fewest bits.
    fields.put("revision", integer(REVISION));
    fields.0
}

fn bookmark(bookmark: &Bookmark) -> Tree {
    let mut fields = Writer::default();
    fields.put("at_ms", number(bookmark.at.as_ms()));
    fields.put("caption", text(&bookmark.caption));
    fields.table().into()
}

#[derive(Default)]
struct Writer(Table);

impl Writer {
    fn put(&mut self, name: &str, value: Value) {
        self.0.push((name.to_owned(), value.into()));
    }

    fn put_some(&mut self, name: &str, value: Option<Value>) {
        if let Some(value) = value {
            self.put(name, value);
        }
    }

    fn put_unless<T: PartialEq>(&mut self, name: &str, value: &T, usual: &T, write: impl Fn(&T) -> Value) {
        if value != usual {
            self.put(name, write(value));
        }
    }

    fn put_list<T>(&mut self, name: &str, list: Vec<T>, write: impl Fn(Vec<T>) -> Value) {
        if !list.is_empty() {
            self.put(name, write(list));
        }
    }

    fn table(self) -> Value {
        Value::Table(self.0)
    }
}

fn text(text: &str) -> Value {
    Value::Text(text.to_owned())
}

fn integer(number: impl Into<i128>) -> Value {
    Value::Integer(number.into())
}

/// Whole numbers are written without a point.
pub(crate) fn number(number: f64) -> Value {
    let whole = number as i128;
    if number.abs() < 1e15 && whole as f64 == number { Value::Integer(whole) } else { Value::Float(number) }
}

fn ms(span: Span) -> Value {
    number(span.as_ms())
}

/// Nanoseconds, also negative ones, in milliseconds.
fn signed_ms(ns: i64) -> Value {
    number(ns as f64 / 1e6)
}

fn parameters(fields: &mut Writer, parameters: &Parameters) {
    for (id, value) in parameters {
        let (is_time, value) = match value {
            ParameterValue::Count(count) => (false, integer(*count)),
            ParameterValue::Time(span) => (true, ms(*span)),
            ParameterValue::Choice(id) => (false, text(id)),
        };
        fields.put(&text_name(id, is_time), value);
    }
}

fn partitioning(names: &Names, partitioning: &Partitioning) -> Value {
    let mut fields = Writer::default();
    fields.put("scheme", text(&partitioning.scheme));
    parameters(&mut fields, &partitioning.parameters);
    fields.put_list("blocks", partitioning.blocks.iter().map(|one| block(names, one)).collect(), Value::List);
    fields.table()
}

fn block(names: &Names, block: &Block) -> Tree {
    let mut fields = Writer::default();
    key_of(&mut fields, "first", block.first);
    if !block.owners.is_empty() {
        fields.put("owners", owners(names, &block.owners));
    }
    fields.table().into()
}

/// Files count keys from 1.
fn key_of(fields: &mut Writer, name: &str, key: u32) {
    fields.put(name, integer(i128::from(key) + 1));
}

fn overrides(fields: &mut Writer, quality: &Overrides) {
    given(fields, |each| quality.clone().link_settings(each), |_| ());
}

/// Writes the settings that differ from the usual ones.
fn given(fields: &mut Writer, thing: impl FnOnce(&mut dyn Visitor), usual: impl FnOnce(&mut dyn Visitor)) {
    let (mut all, mut known) = (SettingsWriter::default(), SettingsWriter::default());
    thing(&mut all);
    usual(&mut known);
    fields.0.extend(all.fields.0.into_iter().filter(|field| !known.fields.0.contains(field)));
}

#[derive(Default)]
struct SettingsWriter {
    fields: Writer,
    /// The table's name. A named table omits the values that the reader assumes.
    table: &'static str,
}

impl Visitor for SettingsWriter {
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool {
        let is_granted = |value: &f64| !self.table.is_empty() && !setting.needed && *value == setting.least;
        let value = place.get().filter(|value| !is_granted(value));
        self.fields.put_some(setting.name_in(self.table), value.map(number));
        false
    }

    fn truth(&mut self, setting: &Setting, _: [&'static str; 2], place: &mut bool) {
        self.fields.put(setting.name_in(self.table), Value::Boolean(*place));
    }

    fn choice(&mut self, setting: &Setting, of: Choices<'_>, chosen: &mut usize) -> bool {
        let name = if self.table.is_empty() { setting.name } else { "kind" };
        self.fields.put_some(name, of.get(*chosen).map(|(id, _)| text(id)));
        true
    }

    fn table(&mut self, name: &'static str, is_there: bool, inner: Inner<'_>) -> bool {
        if is_there {
            let mut writing = Self { fields: Writer::default(), table: name };
            inner(&mut writing);
            self.fields.put(name, writing.fields.table());
        }
        is_there
    }
}

fn position(fields: &mut Writer, position: Position) {
    fields.put("x_km", integer(position.x_km));
    fields.put("y_km", integer(position.y_km));
}

fn site(site: &Site) -> Tree {
    let mut fields = Writer::default();
    fields.put("name", text(&site.name));
    coordinates(&mut fields, site.place);
    fields.put_unless("replicas", &site.replicas, &0, |replicas| integer(*replicas));
    fields.table().into()
}

fn coordinates(fields: &mut Writer, mut place: Coordinates) {
    given(fields, |each| settings::coordinates(&mut place, each), |_| ());
}

/// Writes the site and position of a node or client. A position at the middle of its site is omitted.
fn location(fields: &mut Writer, names: &Names, region: u16, at: Position) {
    if names.sites.is_empty() {
        return position(fields, at);
    }
    fields.put("site", text(names.site(SiteId(region))));
    if at != Position::default() {
        position(fields, at);
    }
}

fn node(names: &Names, node: &Node) -> Tree {
    let mut fields = Writer::default();
    fields.put("name", text(&node.name));
    location(&mut fields, names, node.region, node.position);
    let mut usual = Node::new("", node.position);
    let mut node = node.clone();
    if !names.sites.is_empty() {
        node.region = usual.region;
    }
    given(&mut fields, |each| settings::node(&mut node, each), |each| settings::node(&mut usual, each));
    fields.table().into()
}

fn between(names: &Names, fields: &mut Writer, ends: &[Endpoint]) {
    fields.put("between", endpoints(names, ends));
}

fn endpoints(names: &Names, endpoints: &[Endpoint]) -> Value {
    Value::List(endpoints.iter().map(|endpoint| text(names.endpoint(*endpoint)).into()).collect())
}

fn owners(names: &Names, owners: &[NodeId]) -> Value {
    Value::List(owners.iter().map(|owner| text(names.node(*owner)).into()).collect())
}

fn link(names: &Names, link: &Link) -> Tree {
    let mut fields = Writer::default();
    between(names, &mut fields, &link.between);
    overrides(&mut fields, &link.quality);
    fields.table().into()
}

fn client(names: &Names, client: &Client) -> Tree {
    let mut fields = Writer::default();
    fields.put("name", text(&client.name));
    location(&mut fields, names, client.region, client.position);
    let home = match client.home {
        Home::Node(node) => Some(text(names.node(node))),
        Home::Nearest => None,
        Home::RoundRobin => Some(text("round-robin")),
    };
    fields.put_some("home", home);
    let mut usual = Client::new("", client.position);
    given(
        &mut fields,
        |each| settings::client(&mut client.clone(), each),
        |each| settings::client(&mut usual, each),
    );
    fields.table().into()
}
