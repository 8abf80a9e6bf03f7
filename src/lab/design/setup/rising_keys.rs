//! Fits the key space and the ranges to clients whose keys keep rising, such as timestamps.

use netsplit_experiments::replication_modes::initial_nodes;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Block, StepAction, limits};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::setup::KeyPick;

/// With rising keys, each range but the last has this many: the keys from before the run.
const OLD_KEYS_PER_RANGE: u32 = 3;
/// Split points that the user has chosen are moved into this many keys instead.
const OLD_KEYS: u32 = 100;

pub(crate) fn has_rising_keys(scenario: &Scenario) -> bool {
    scenario.keys == limits::KEYS
        && !scenario.clients.is_empty()
        && scenario.clients.iter().all(|client| client.keys == KeyPick::Sequential)
}

fn has_ranges(scenario: &Scenario) -> bool {
    scenario.partitioning.as_ref().is_some_and(|partitioning| partitioning.scheme == "range")
}

fn ranges_of_old_keys(count: usize) -> Vec<Block> {
    (0..count as u32).map(|index| Block { first: index * OLD_KEYS_PER_RANGE, owners: Vec::new() }).collect()
}

/// A real store's ranges were split when only the older keys existed, so every new key falls into the last one.
pub(crate) fn fit_ranges_to_rising_keys(scenario: &mut Scenario) {
    let ranges = ranges_of_old_keys(initial_nodes(scenario));
    if has_rising_keys(scenario)
        && has_ranges(scenario)
        && split_points(scenario).is_empty()
        && let Some(partitioning) = &mut scenario.partitioning
    {
        partitioning.blocks = ranges;
    }
}

pub(crate) fn make_room_for_new_keys(scenario: &mut Scenario) {
    let (old, nodes) = (scenario.keys, initial_nodes(scenario) as u32);
    if !has_ranges(scenario) {
        rescale(scenario, old, limits::KEYS);
    } else if !split_points(scenario).is_empty() {
        // Without blocks, the first ranges would be equal parts of the new keys.
        if let Some(partitioning) = scenario.partitioning.as_mut().filter(|one| one.blocks.is_empty()) {
            let count = nodes.min(old);
            partitioning.blocks =
                (0..count).map(|index| Block { first: index * old / count, owners: Vec::new() }).collect();
        }
        rescale(scenario, old, old.min(OLD_KEYS));
    }
    scenario.resize_keys(limits::KEYS);
    fit_ranges_to_rising_keys(scenario);
}

/// Reverses [`make_room_for_new_keys`].
pub(crate) fn return_to(scenario: &mut Scenario, keys: u32) {
    if let Some(partitioning) =
        scenario.partitioning.as_mut().filter(|one| one.blocks == ranges_of_old_keys(one.blocks.len()))
    {
        partitioning.blocks.clear();
    }
    let is_squeezed = has_ranges(scenario)
        && scenario.partitioning.iter().flat_map(|one| one.blocks.last()).any(|last| last.first < OLD_KEYS);
    rescale(scenario, if is_squeezed { keys.min(OLD_KEYS) } else { limits::KEYS }, keys);
    scenario.resize_keys(keys);
}

/// Every key by which the layout or the script names a shard or a boundary.
fn split_points(scenario: &mut Scenario) -> Vec<&mut u32> {
    let blocks = scenario.partitioning.iter_mut().flat_map(|partitioning| &mut partitioning.blocks);
    let mut points: Vec<&mut u32> = blocks.map(|block| &mut block.first).collect();
    for step in &mut scenario.script {
        match &mut step.action {
            StepAction::Do(Action::Reshape(
                Reshape::Split(key) | Reshape::Merge(key) | Reshape::Assign(key, _),
            )) => points.push(&mut key.0),
            StepAction::Do(Action::Reshape(Reshape::Shift(from, to))) => {
                points.extend([&mut from.0, &mut to.0]);
            }
            _ => {}
        }
    }
    points
}

/// Moves the split points from a space of `old` keys to the same fractions of `new` keys.
fn rescale(scenario: &mut Scenario, old: u32, new: u32) {
    for key in split_points(scenario) {
        *key = ((*key * new + old / 2) / old).clamp((*key).min(1).min(new - 1), new - 1);
    }
}
