//! Validates a scenario and converts it into the simulator's types. Every run starts from [`build()`], so the code after
//! it can assume a valid scenario.

pub mod contract;
pub(crate) mod levels;
pub(crate) mod membership;
pub(crate) mod script;
mod scripted;
pub(crate) mod sharding;
pub(crate) mod validate;

use std::cell::Cell;
use std::collections::BTreeSet;

use netsplit_protocols::scripted::Program;
use netsplit_protocols::{Entry, on_demand};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::SiteId;
use netsplit_sim::layout::Layout;
use netsplit_sim::protocol::{About, Configuration, Parameter, Range};
use netsplit_sim::setup::{LinkSetup, Mix, Setup};
use netsplit_sim::time::Time;

use crate::build::script::{ScriptState, check_values};
use crate::build::validate::Validator;
use crate::model::limits;
use crate::model::names::Names;
use crate::model::settings;
use crate::model::{Home, Overrides, ParameterValue, Parameters, Scenario};
use crate::problem::texts;
use crate::problem::{Problem, one_of};

/// A valid scenario, converted to the simulator's types.
pub struct Built {
    pub setup: Setup,
    /// The settings that the cluster starts with.
    pub configuration: Configuration,
    /// Whether the cluster has a controller, and so runs in the sharding layer.
    pub has_controller: bool,
    /// How many nodes replicate a shard; without sharding, all of them.
    pub group_size: u16,
    /// The script. A step can be more than one action.
    pub script: Vec<TimedAction>,
    pub entry: &'static Entry,
    /// The scripted protocol, if there is one and the engine has been provided.
    pub program: Option<Program>,
    pub about: About,
    pub names: Names,
}

impl Built {
    /// Whether each node has only some of the keys, and clients may ask for several keys at once.
    pub fn is_sharded(&self) -> bool {
        self.layout().is_some() || self.about.transactions
    }

    /// How the data is sharded at the start; `None` if every node holds all of it.
    pub fn layout(&self) -> Option<&Layout> {
        self.configuration.layout.as_deref()
    }

    /// Refuses a run whose code the page hasn't downloaded. The lab waits for its downloads, so this only keeps an oversight
    /// from becoming a crash.
    pub(crate) fn if_runnable(self) -> Result<Self, Vec<Problem>> {
        let has_sharding = !self.has_controller || on_demand::has_sharding();
        if on_demand::has_protocol(self.entry.index) && has_sharding {
            Ok(self)
        } else {
            Err(vec![Problem::general(texts::NOT_DOWNLOADED.to_owned())])
        }
    }

    pub(crate) fn new_cluster(&self) -> Cluster {
        if let Some(program) = &self.program {
            return (program.build)(&self.setup, &self.configuration);
        }
        let sharded = self.entry.sharded.filter(|_| self.has_controller);
        sharded.unwrap_or(self.entry.build)(&self.setup, &self.configuration)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TimedAction {
    pub at: Time,
    pub step: usize,
    pub action: Action,
}

thread_local! {
    static BUILDS: Cell<u64> = const { Cell::new(0) };
}

/// How many scenarios this thread has built. Tests allow the page one for a link, and none for a gesture.
pub fn build_count() -> u64 {
    BUILDS.get()
}

/// Checks everything, and turns the script into actions. Reports at most 50 problems.
pub fn build(scenario: &Scenario) -> Result<Built, Vec<Problem>> {
    let built = convert(scenario, scenario.protocols())?;
    let problems = built.level_problems();
    if problems.is_empty() { Ok(built) } else { Err(problems) }
}

/// Like [`build()`], but with only some of the protocols, so that a page doesn't link the others. It leaves out the
/// check of the clients' levels, because such a page only plays scenarios that were checked before.
pub fn build_with(scenario: &Scenario, protocols: &'static [Entry]) -> Result<Built, Vec<Problem>> {
    let built = convert(scenario, protocols)?;
    if scenario.protocol.script.is_some() && built.program.is_none() {
        return Err(vec![Problem::general(texts::NOT_DOWNLOADED)]);
    }
    Ok(built)
}

fn convert(scenario: &Scenario, protocols: &'static [Entry]) -> Result<Built, Vec<Problem>> {
    BUILDS.set(BUILDS.get() + 1);
    let too_many = counts(scenario);
    if !too_many.is_empty() {
        return Err(too_many);
    }
    let mut check = Validator::new(Names::of(scenario));
    check.characters("title", &scenario.title, limits::TITLE);
    check.characters("note", &scenario.note, limits::NOTE);
    check.integer("seed", scenario.seed, 0, limits::WHOLE);
    check.integer("keys", u64::from(scenario.keys), 1, u64::from(limits::KEYS));
    if let Some(seat) = scenario.seat {
        check.integer("seat", seat.0.wrapping_add(1).into(), 1, limits::KEYS.into());
    }
    check.quality("network", &Overrides::full(&scenario.network));
    names(&mut check, scenario);
    sites(&mut check, scenario);
    nodes(&mut check, scenario);
    let place = protocols.iter().position(|entry| (entry.about)().id == scenario.protocol.name);
    let has_transactions = place.is_some_and(|place| (protocols[place].about)().transactions);
    clients(&mut check, scenario, has_transactions);
    let mut setup = Setup {
        seed: scenario.seed,
        sites: scenario.sites.clone(),
        nodes: scenario.nodes.clone(),
        clients: scenario.clients.clone(),
        network: scenario.network,
        links: links(&mut check, scenario),
        keys: scenario.keys,
    };
    // A limit of 0 is no limit.
    setup
        .clients
        .iter_mut()
        .for_each(|client| client.operations = client.operations.filter(|most| *most > 0));
    bookmarks(&mut check, scenario);
    let Some(entry) = place.and_then(|place| protocols.get(place)) else {
        let abouts: Vec<_> = protocols.iter().map(|entry| (entry.about)()).collect();
        let ids = one_of(abouts.iter().map(|about| about.id));
        let found = &scenario.protocol.name;
        check.add("protocol.name", texts::expected(texts::a_protocol(ids), format_args!("{found:?}")));
        return Err(check.problems);
    };
    let program = scripted::program(&mut check, scenario, &setup);
    let about = program.as_ref().map_or_else(entry.about, |program| program.about.clone());
    membership::check_spares(&mut check, scenario, entry);
    let layout = sharding::checked(&mut check, scenario);
    let has_controller = scenario.has_controller_with(entry);
    if (layout.is_some() || scenario.partitioning.is_none() && has_controller) && entry.sharded.is_none() {
        let why = if about.transactions { texts::SPLITS_ITSELF } else { texts::CANT_SHARD };
        check.add("partitioning", why);
    }
    let group = layout.as_ref().map_or(scenario.initial_size().into(), Layout::copies) as u16;
    let mut parameters: Vec<u64> = about.parameters.iter().map(|p| p.range.default_value(group)).collect();
    let given = &scenario.protocol.parameters;
    for (index, value) in given_values(&mut check, "protocol", about.id, &about.parameters, group, given) {
        parameters[index] = value;
    }
    let mut script_state = ScriptState::new(scenario, &setup, layout.as_ref(), &parameters, entry);
    // Only the engine knows which messages the steps may name, but a page has to read a link before it downloads the engine.
    let lacks_engine = scenario.protocol.script.is_some() && program.is_none();
    let script = if lacks_engine { Vec::new() } else { script_state.script(&mut check, &about, scenario, 0) };
    check_values(&mut check, scenario);
    if check.problems.is_empty() {
        Ok(Built {
            setup,
            configuration: sharding::configuration(parameters, layout, &sharding::regions(scenario)),
            has_controller,
            group_size: group,
            script,
            entry,
            program,
            about,
            names: check.names,
        })
    } else {
        Err(check.problems)
    }
}

fn bookmarks(check: &mut Validator, scenario: &Scenario) {
    let mut last = Time::ZERO;
    for (index, bookmark) in scenario.bookmarks.iter().enumerate() {
        let field = |name: &str| format!("bookmarks[{}].{name}", index + 1);
        let length = bookmark.caption.chars().count();
        if bookmark.caption.trim().is_empty() {
            check.add(field("caption"), texts::expected(texts::CAPTION, "nothing"));
        } else if length > limits::CAPTION {
            let most = limits::CAPTION;
            check.add(field("caption"), texts::expected(texts::at_most_characters(most), length));
        }
        if bookmark.at > limits::TIME {
            let most = limits::TIME.as_ms();
            check.add(field("at_ms"), texts::only_expected(texts::at_most_a_day(most)));
        }
        if bookmark.at < last {
            check.add(field("at_ms"), texts::BOOKMARK_ORDER);
        }
        last = last.max(bookmark.at);
    }
}

/// Reports each list of the wrong length as a single problem, instead of one for each of its items.
fn counts(scenario: &Scenario) -> Vec<Problem> {
    let mut problems = Vec::new();
    let lists = [
        ("sites", scenario.sites.len(), 0, limits::SITES),
        ("nodes", scenario.nodes.len(), 1, limits::NODES),
        ("clients", scenario.clients.len(), 0, limits::CLIENTS),
        ("links", scenario.links.len(), 0, limits::LINKS),
        ("script", scenario.script.len(), 0, limits::STEPS),
        ("bookmarks", scenario.bookmarks.len(), 0, limits::BOOKMARKS),
    ];
    for (field, count, least, most) in lists {
        if let Some(message) = wrong_count(count, least, most) {
            problems.push(Problem::at(field, message));
        }
    }
    problems
}

pub(crate) fn wrong_count(count: usize, least: usize, most: usize) -> Option<String> {
    if count > most {
        Some(texts::expected(texts::at_most(most), count))
    } else if count < least {
        Some(texts::expected(texts::at_least(least), count))
    } else {
        None
    }
}

fn names(check: &mut Validator, scenario: &Scenario) {
    let sites =
        scenario.sites.iter().enumerate().map(|(i, site)| (format!("sites[{}].name", i + 1), &site.name));
    let nodes =
        scenario.nodes.iter().enumerate().map(|(i, node)| (format!("nodes[{}].name", i + 1), &node.name));
    let clients = (scenario.clients.iter().enumerate())
        .map(|(i, client)| (format!("clients[{}].name", i + 1), &client.name));
    let mut seen: Vec<(String, &String)> = Vec::new();
    for (field, name) in sites.chain(nodes).chain(clients) {
        check.name(&field, name);
        if let Some((first, _)) = seen.iter().find(|(_, known)| *known == name) {
            let first = first.trim_end_matches(".name");
            check.add(&field, texts::name_is_taken(format_args!("{name:?}"), first));
        }
        seen.push((field, name));
    }
}

fn sites(check: &mut Validator, scenario: &Scenario) {
    for (i, site) in scenario.sites.iter().enumerate() {
        check.settings(&format!("sites[{}]", i + 1), |each| settings::site(&mut site.clone(), each));
    }
    // Without sites, regions of nodes are any numbers, and clients have none.
    let nodes = scenario.nodes.iter().map(|node| node.region).filter(|_| !scenario.sites.is_empty());
    for (i, region) in nodes.enumerate() {
        check.site(&format!("nodes[{}].site", i + 1), SiteId(region));
    }
    for (i, client) in scenario.clients.iter().enumerate() {
        if !scenario.sites.is_empty() || client.region != 0 {
            check.site(&format!("clients[{}].site", i + 1), SiteId(client.region));
        }
    }
}

fn nodes(check: &mut Validator, scenario: &Scenario) {
    for (i, node) in scenario.nodes.iter().enumerate() {
        let field = format!("nodes[{}]", i + 1);
        check.position(&field, node.position);
        check.settings(&field, |each| settings::node(&mut node.clone(), each));
    }
}

fn clients(check: &mut Validator, scenario: &Scenario, has_transactions: bool) {
    for (i, client) in scenario.clients.iter().enumerate() {
        let field = format!("clients[{}]", i + 1);
        let at = |name: &str| format!("{field}.{name}");
        check.position(&field, client.position);
        check.settings(&field, |each| settings::client(&mut client.clone(), each));
        if client.mix == Mix::default() {
            let kinds = one_of(CallKind::ALL.map(CallKind::name));
            check.add(at("mix"), texts::a_weight(kinds));
        }
        if client.mix.has_queries() && scenario.partitioning.is_none() && !has_transactions {
            check.add(at("mix"), texts::needs_sharding(texts::QUERY_WEIGHTS));
        }
        if let Home::Node(node) = client.home {
            check.endpoints(&at("home"), &[node.into()]);
        }
    }
}

fn links(check: &mut Validator, scenario: &Scenario) -> Vec<LinkSetup> {
    let (mut links, mut listed) = (Vec::new(), BTreeSet::new());
    for (i, link) in scenario.links.iter().enumerate() {
        let field = format!("links[{}]", i + 1);
        check.quality(&field, &link.quality);
        let ([a, b], field) = (link.between, format!("{field}.between"));
        check.pair(&field, a, b);
        if !listed.insert((a.min(b), a.max(b))) {
            check.add(field, texts::LINK_IS_LISTED);
        }
        links.push(LinkSetup { a, b, quality: link.quality.over(&scenario.network), one_way: false });
    }
    links
}

/// The parameter's name in a scenario file, where the name of a time ends in its unit.
pub(crate) fn text_name(id: &str, is_time: bool) -> String {
    if is_time { format!("{id}_ms") } else { id.to_owned() }
}

/// The given parameters as index and value. Wrong ones become problems.
pub(crate) fn given_values(
    check: &mut Validator,
    field: &str,
    owner: &str,
    known: &[Parameter],
    nodes: u16,
    given: &Parameters,
) -> Vec<(usize, u64)> {
    let mut values = Vec::new();
    for (id, value) in given {
        let is_time = matches!(value, ParameterValue::Time(_));
        let field = format!("{field}.{}", text_name(id, is_time));
        let found = known.iter().enumerate().find(|(_, parameter)| parameter.id == id);
        let Some((index, parameter)) = found else {
            let names: Vec<String> =
                (known.iter()).map(|p| text_name(p.id, matches!(p.range, Range::Time { .. }))).collect();
            let names = one_of(names.iter().map(String::as_str));
            check.add(field, texts::no_such_parameter(owner, names));
            continue;
        };
        match crate::build::script::parameter_value(&parameter.range, nodes, value) {
            Ok(value) => values.push((index, value)),
            Err(expected) => check.add(field, expected),
        }
    }
    values
}
