//! The sentence's last phrase: how keys are spread over the nodes.

use netsplit_experiments::replication_modes;
use netsplit_protocols::partitioning;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Lock, ParameterValue};
use netsplit_shards::moves::VIRTUAL_NODES;

use super::{Change, Choice, keep_mode, nodes, texts};
use crate::run::Run;
use crate::run::side::Side;
use crate::setup::rising_keys::fit_ranges_to_rising_keys;
use crate::setup::sharding::change_scheme;
use crate::workspace::Workspace;

/// Enough keys to spread over a few nodes, and few enough to count on the map.
const KEYS: u32 = 24;

/// From this many nodes on, shards with three replicas each still differ in their nodes.
const LARGE_CLUSTER: usize = 6;
const LARGE_CLUSTER_KEYS: u32 = 60;
/// On a ring, each virtual node can start a shard of its own, and the map has room for only a few on each node.
const LARGE_CLUSTER_VIRTUAL_NODES: u64 = 2;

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

fn can_shard(run: &Run) -> bool {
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
    let was_sharded = scenario.partitioning.is_some();
    change_scheme(&mut scenario, scheme.and_then(partitioning::find));
    if !was_sharded {
        forget_protocol_placement(&mut scenario, scheme.is_none());
    }
    let is_large = replication_modes::initial_nodes(&scenario) >= LARGE_CLUSTER;
    if let Some(chosen) = &mut scenario.partitioning {
        let mut default = |id: &str, value| {
            if !chosen.parameters.contains_key(id) {
                chosen.parameters.insert(id.to_owned(), value);
            }
        };
        if matches!(scheme, Some("ring" | "bounded")) {
            let count = if is_large { LARGE_CLUSTER_VIRTUAL_NODES } else { VIRTUAL_NODES };
            default("virtual_nodes", ParameterValue::Count(count));
        }
        if !was_sharded {
            let replicas = replication_modes::current(&workspace.runs[side].session)
                .map_or(2, |mode| mode.least_replicas);
            default("replicas", ParameterValue::Count(replicas.into()));
            default("placement", ParameterValue::Choice("spread".to_owned()));
            scenario.keys = scenario.keys.max(KEYS);
            if is_large {
                scale_up(&mut scenario);
            }
        }
    }
    if workspace.page.assignment().is_none() {
        fit_ranges_to_rising_keys(&mut scenario);
    }
    scenario.clamp_counts();
    keep_mode(&workspace.runs[side], &mut scenario);
    workspace.page.undo_side_effects(&mut scenario);
    if workspace.edit_from_start(side, scenario) {
        workspace.example = None;
        // The map needs room for the count of moved keys.
        workspace.refit(side);
    }
}

/// Gives a sharded cluster that has just become large the settings that the menu chooses for a large one. Settings that
/// differ from the menu's own for a small cluster were chosen on purpose, so they stay.
pub(super) fn follow_growth(workspace: &Workspace, side: Side, scenario: &mut Scenario) {
    let run = &workspace.runs[side];
    let has_grown = run.members().len() < LARGE_CLUSTER && scenario.nodes.len() >= LARGE_CLUSTER;
    // An assignment or a lock would refuse the whole change.
    let is_free = workspace.page.assignment().is_none()
        && !run.is_locked(Lock::Protocol)
        && !run.is_locked(Lock::Workload);
    if has_grown && is_free && scenario.keys == KEYS {
        scale_up(scenario);
    }
}

/// More keys, fewer virtual nodes, and a third replica if the shards are replicated.
fn scale_up(scenario: &mut Scenario) {
    let Some(chosen) = &mut scenario.partitioning else { return };
    scenario.keys = scenario.keys.max(LARGE_CLUSTER_KEYS);
    for (id, small, large) in
        [("replicas", 2, 3), ("virtual_nodes", VIRTUAL_NODES, LARGE_CLUSTER_VIRTUAL_NODES)]
    {
        if chosen.parameters.get(id) == Some(&ParameterValue::Count(small)) {
            chosen.parameters.insert(id.to_owned(), ParameterValue::Count(large));
        }
    }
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
