//! The sentence's fourth phrase: how keys are spread over the nodes.

use netsplit_experiments::{design, replication_modes};
use netsplit_protocols::partitioning;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::ParameterValue;
use netsplit_shards::load::capacity;
use netsplit_shards::moves::VIRTUAL_NODES;

use super::{Change, Choice, mode_of, nodes, texts};
use crate::design::setup::rising_keys::fit_ranges_to_rising_keys;
use crate::design::setup::sharding::change_scheme;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// It divides evenly among 2, 3, 4, 6, 8 or 9 ranges, and hashing spreads this many fairly evenly over nine nodes.
const KEYS: u32 = 72;

/// How many of [`SCHEMES`] the menu shows before “More”.
const COMMON_SCHEMES: usize = 3;

const OFF: [&str; 3] = [texts::NO_SHARDING, texts::NO_SHARDING_EXPLAINED, texts::NO_SHARDING_SYSTEM];

/// By the id of the scheme, the best known first.
static SCHEMES: [(&str, [&str; 3]); 8] = [
    ("range", [texts::RANGE, texts::RANGE_EXPLAINED, texts::RANGE_SYSTEM]),
    ("ring", [texts::RING, texts::RING_EXPLAINED, texts::RING_SYSTEM]),
    ("modulo", [texts::MODULO, texts::MODULO_EXPLAINED, texts::MODULO_SYSTEM]),
    ("rendezvous", [texts::RENDEZVOUS, texts::RENDEZVOUS_EXPLAINED, texts::RENDEZVOUS_SYSTEM]),
    ("jump", [texts::JUMP, texts::JUMP_EXPLAINED, texts::JUMP_SYSTEM]),
    ("bounded", [texts::BOUNDED, texts::BOUNDED_EXPLAINED, texts::BOUNDED_SYSTEM]),
    ("round-robin", [texts::ROUND_ROBIN, texts::ROUND_ROBIN_EXPLAINED, texts::ROUND_ROBIN_SYSTEM]),
    ("directory", [texts::DIRECTORY, texts::DIRECTORY_EXPLAINED, texts::DIRECTORY_SYSTEM]),
];

pub(crate) fn can_shard(run: &Run) -> bool {
    netsplit_protocols::find(run.session.about().id).is_some_and(|entry| entry.sharded.is_some())
}

/// Describes the present settings, whether the menu offers them or not.
pub(super) fn current(run: &Run) -> Choice {
    let session = &run.session;
    if let Some(scheme) = run.scheme() {
        return match SCHEMES.iter().find(|(id, _)| *id == scheme.id) {
            Some((id, texts)) => Choice::new(id, *texts, true, Change::Nothing),
            None if scheme.id == "none" => {
                Choice::custom(texts::ONE_SHARD.to_owned(), texts::ONE_SHARD_EXPLAINED, "")
            }
            None => Choice::custom(scheme.title.to_owned(), scheme.summary, ""),
        };
    }
    let replicas = replication_modes::replication_factor(session) as usize;
    if session.about().transactions {
        Choice::custom(texts::SHARD_PER_NODE.to_owned(), texts::SHARD_PER_NODE_EXPLAINED, "")
    } else if run.is_scripted() {
        Choice::custom(texts::NO_BUILT_IN_SHARDING.to_owned(), texts::SCRIPT_PLACES_KEYS, "")
    } else if !can_shard(run) {
        Choice::custom(texts::NO_SHARDING.to_owned(), texts::CANNOT_SHARD, "")
    } else if replicas < replication_modes::initial_nodes(run.session.scenario()) {
        Choice::custom(texts::keys_on(nodes::counted(replicas)), texts::KEYS_ON_EXPLAINED, texts::RING_SYSTEM)
    } else {
        Choice::new("off", OFF, true, Change::Nothing)
    }
}

/// The name of the run's scheme. Unlike the sentence, it ignores how a protocol places keys by itself.
pub(crate) fn scheme_name(run: &Run) -> String {
    if run.scheme().is_some() { current(run).says } else { texts::NO_SHARDING.to_owned() }
}

/// The sentence's name for a scheme.
pub(crate) fn name_of(scheme: &str) -> &'static str {
    SCHEMES.iter().find(|(id, _)| *id == scheme).map_or("", |(_, [name, ..])| name)
}

pub(super) fn choices(run: &Run) -> Vec<Choice> {
    if !can_shard(run) {
        return Vec::new();
    }
    let chosen = current(run).id;
    let mut choices = vec![Choice::new("off", OFF, chosen == "off", Change::Sharding(None))];
    for (place, (id, texts)) in SCHEMES.iter().enumerate() {
        let choice = Choice::new(id, *texts, chosen == *id, Change::Sharding(Some(id)));
        choices.push(Choice { is_under_more: place >= COMMON_SCHEMES, ..choice });
    }
    choices
}

/// Replays the run with another sharding scheme, or without sharding.
pub(super) fn shard_by(workspace: &mut Workspace, side: Side, scheme: Option<&str>) {
    let mut scenario = workspace.runs[side].session.scenario().clone();
    shard(workspace, side, &mut scenario, scheme);
    workspace.page.undo_side_effects(&mut scenario);
    replay(workspace, side, scenario);
}

/// Replays the run with other shards. Returns false if that was refused.
pub(crate) fn replay(workspace: &mut Workspace, side: Side, scenario: Scenario) -> bool {
    let is_done = workspace.edit_from_start(side, scenario);
    if is_done {
        workspace.example = None;
        // The map needs room for the count of moved keys.
        workspace.refit(side);
    }
    is_done
}

/// `scenario` is the run's, or a variant with the same replication mode.
pub(crate) fn shard(workspace: &Workspace, side: Side, scenario: &mut Scenario, scheme: Option<&str>) {
    let (run, was_sharded) = (&workspace.runs[side], scenario.partitioning.is_some());
    let is_free = workspace.page.assignment().is_none() && run.locks().is_empty();
    let old = scenario.clone();
    change_scheme(scenario, scheme.and_then(partitioning::find));
    if !was_sharded {
        forget_protocol_placement(scenario, scheme.is_none());
    }
    if let Some(chosen) = &mut scenario.partitioning {
        let mut default = |id: &str, value| {
            if !chosen.parameters.contains_key(id) {
                chosen.parameters.insert(id.to_owned(), value);
            }
        };
        if matches!(scheme, Some("ring" | "bounded")) {
            default("virtual_nodes", ParameterValue::Count(VIRTUAL_NODES));
        }
        if !was_sharded {
            let replicas = mode_of(run).map_or(2, |mode| mode.least_replicas);
            default("replicas", ParameterValue::Count(replicas.into()));
            default("placement", ParameterValue::Choice("spread".to_owned()));
        }
        if !was_sharded && is_free {
            scenario.keys = scenario.keys.max(KEYS);
            // Otherwise the nodes would spend their capacity on forwarding requests.
            let is_limited = capacity::is_limited(scenario);
            scenario.clients.iter_mut().for_each(|client| client.caches_map |= is_limited);
        }
    }
    if is_free {
        fit_ranges_to_rising_keys(scenario);
    }
    scenario.clamp_counts();
    design::keep_mode(&old, run.chosen_mode, scenario);
}

/// Some protocols can keep each key on only a few nodes by themselves. Both a sharding scheme and “no sharding” replace that.
fn forget_protocol_placement(scenario: &mut Scenario, on_every_node: bool) {
    let entry = netsplit_protocols::find(&scenario.protocol.name);
    if let Some(id) = entry.and_then(|entry| entry.profile().replication_factor) {
        scenario.protocol.parameters.remove(id);
    }
    if on_every_node {
        scenario.sites.iter_mut().for_each(|site| site.replicas = 0);
    }
}
