//! Validates a scenario's `[partitioning]` table, and converts it to a [`Layout`].

use netsplit_protocols::Entry;
use netsplit_protocols::partitioning::{self, Partitioner};
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::layout::{Block, Layout, ShardSettings};
use netsplit_sim::protocol::{Configuration, Parameter, Settings};
use netsplit_sim::regions::Regions;

use super::given_values;
use crate::build::validate::Validator;
use crate::model::limits;
use crate::model::names::Names;
use crate::model::{ParameterValue, Partitioning, Scenario};
use crate::problem::one_of;
use crate::problem::texts;

impl Scenario {
    /// Whether the cluster has a controller: for its shards, or because the protocol's parameters ask for one.
    pub fn has_controller(&self) -> bool {
        netsplit_protocols::find(&self.protocol.name).is_some_and(|entry| self.has_controller_with(entry))
    }

    /// The key that requests for `x` go to. A user's script knows only the numbered keys, so there it is the first of those.
    pub fn quiet_key(&self) -> Key {
        if self.protocol.script.is_some() { Key(0) } else { Key::QUIET }
    }

    pub(crate) fn has_controller_with(&self, entry: &Entry) -> bool {
        let is_chosen = |(id, choice): &(&str, &str)| matches!(self.protocol.parameters.get(*id), Some(ParameterValue::Choice(chosen)) if chosen == choice);
        self.partitioning.is_some() || entry.controller_choices.iter().any(is_chosen)
    }

    /// How many nodes replicate a shard at the start; without sharding, all but the spare ones. The bounds of a protocol's
    /// parameters depend on it.
    pub fn group_size(&self) -> u16 {
        layout(self).map_or(self.initial_size(), |layout| layout.copies() as u16)
    }
}

/// The sharding at the start; `None` if there is none, or it is wrong.
pub(crate) fn layout(scenario: &Scenario) -> Option<Layout> {
    checked(&mut Validator::new(Names::of(scenario)), scenario)
}

/// Like [`layout`], but reports what is wrong.
pub(super) fn checked(check: &mut Validator, scenario: &Scenario) -> Option<Layout> {
    let partitioning = scenario.partitioning.as_ref()?;
    let scheme = partitioning::ALL.iter().position(|entry| (entry.about)().id == partitioning.scheme);
    let Some(scheme) = scheme else {
        let abouts: Vec<_> = partitioning::ALL.iter().map(|entry| (entry.about)()).collect();
        let ids = one_of(abouts.iter().map(|about| about.id));
        let found = &partitioning.scheme;
        check.add("partitioning.scheme", texts::expected(texts::a_scheme(ids), format_args!("{found:?}")));
        return None;
    };
    let partitioner = &partitioning::ALL[scheme];
    let all = scenario.nodes.len() as u16;
    let mut layout = Layout {
        keys: scenario.keys.clamp(1, limits::KEYS),
        nodes: initial_members(scenario),
        regions: region_of_each_node(scenario),
        rooms: replicas_by_site(scenario),
        scheme: scheme as u16,
        settings: ShardSettings::defaults(all),
        own: Vec::new(),
        blocks: blocks(check, scenario, partitioning, partitioner),
        pins: Vec::new(),
    };
    let known = parameters(partitioner);
    let mut values: Vec<u64> = known.iter().map(|p| p.range.default_value(all)).collect();
    let given = &partitioning.parameters;
    for (index, value) in given_values(check, "partitioning", &partitioning.scheme, &known, all, given) {
        values[index] = value;
    }
    set_values(&mut layout, &values);
    if !layout.nodes.is_empty() && !layout.can_store() {
        check.add("nodes", texts::ONLY_SPARES_HAVE_REPLICAS);
    }
    (!layout.nodes.is_empty()).then_some(layout)
}

/// The parameters that every scheme has, followed by the scheme's own.
pub(crate) fn parameters(partitioner: &Partitioner) -> Vec<Parameter> {
    let mut all = ShardSettings::parameters();
    all.extend((partitioner.about)().parameters);
    all
}

/// In the order of [`parameters`].
pub(crate) fn values(layout: &Layout) -> Vec<u64> {
    [&layout.settings.values()[..], &layout.own].concat()
}

/// In the order of [`parameters`].
pub(crate) fn set_values(layout: &mut Layout, values: &[u64]) {
    let common = ShardSettings::parameters().len().min(values.len());
    layout.settings = ShardSettings::read(&values[..common].into());
    layout.own = values[common..].to_vec();
}

/// With shards, the regions are left out, because the layout has them.
pub(crate) fn configuration(values: Vec<u64>, layout: Option<Layout>, regions: &Regions) -> Configuration {
    let regions = if layout.is_some() { Regions::default() } else { regions.clone() };
    Configuration { values, regions, layout: layout.map(Box::new) }
}

pub(crate) fn regions(scenario: &Scenario) -> Regions {
    Regions::new(&region_of_each_node(scenario), &replicas_by_site(scenario))
}

fn region_of_each_node(scenario: &Scenario) -> Vec<u16> {
    scenario.nodes.iter().map(|node| node.region).collect()
}

/// The number of replicas at each site; empty if no site with a node specifies it.
fn replicas_by_site(scenario: &Scenario) -> Vec<u16> {
    let rooms: Vec<u16> = scenario.sites.iter().map(|site| site.replicas).collect();
    let has_room = |region: u16| rooms.get(usize::from(region)).is_some_and(|room| *room > 0);
    if region_of_each_node(scenario).into_iter().any(has_room) { rooms } else { Vec::new() }
}

/// The nodes that are in the cluster at the start.
fn initial_members(scenario: &Scenario) -> Vec<NodeId> {
    let inside = scenario.nodes.iter().enumerate().filter(|(_, node)| !node.spare);
    inside.map(|(index, _)| NodeId(index as u16)).collect()
}

fn blocks(
    check: &mut Validator,
    scenario: &Scenario,
    partitioning: &Partitioning,
    partitioner: &Partitioner,
) -> Vec<Block> {
    let about = (partitioner.about)();
    if !about.ordered && !partitioning.blocks.is_empty() {
        check.add("partitioning.blocks", texts::no_blocks(about.id));
        return Vec::new();
    }
    let mut blocks: Vec<Block> = Vec::new();
    if let Some(message) = super::wrong_count(partitioning.blocks.len(), 0, limits::KEYS as usize) {
        check.add("partitioning.blocks", message);
        return blocks;
    }
    for (index, block) in partitioning.blocks.iter().enumerate() {
        let field = format!("partitioning.blocks[{}]", index + 1);
        check.key(&format!("{field}.first"), block.first, scenario.keys);
        match blocks.last() {
            None if block.first != 0 => {
                check.add(format!("{field}.first"), texts::FIRST_BLOCK);
            }
            Some(before) if before.first.0 >= block.first => {
                check.add(format!("{field}.first"), texts::BLOCK_ORDER);
            }
            _ => {}
        }
        check.owners(&format!("{field}.owners"), &block.owners);
        for owner in &block.owners {
            if scenario.nodes.get(owner.index()).is_some_and(|node| node.spare) {
                check.add(format!("{field}.owners"), texts::SPARE_HOLDS_NOTHING);
            }
        }
        blocks.push(Block { first: Key(block.first), owners: block.owners.clone() });
    }
    blocks
}
