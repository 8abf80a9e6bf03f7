//! The phrase that follows a sharding scheme: how many replicas each key has.

use netsplit_experiments::design;
use netsplit_experiments::replication_modes::{self, ReplicationMode, initial_nodes};
use netsplit_scenario::Scenario;

use super::{Change, Choice, texts};
use crate::design::setup::{change, protocol};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

const COUNTS: [(&str, &str, &str); 5] = [
    ("1", texts::REPLICAS_1_EXPLAINED, texts::REPLICAS_1_SYSTEM),
    ("2", texts::REPLICAS_2_EXPLAINED, texts::REPLICAS_2_SYSTEM),
    ("3", texts::REPLICAS_3_EXPLAINED, texts::REPLICAS_3_SYSTEM),
    ("4", texts::REPLICAS_4_EXPLAINED, ""),
    ("5", texts::REPLICAS_5_EXPLAINED, texts::REPLICAS_5_SYSTEM),
];

/// The fewest and the most replicas of a shard. A directory can give each shard its own number.
fn range(run: &Run) -> Option<[usize; 2]> {
    let counts = run.shard_map()?.shards.iter().map(|shard| shard.members.len());
    Some([counts.clone().min()?, counts.max()?])
}

fn with(count: usize) -> String {
    texts::with_replicas(units::count(count as u64, texts::REPLICA))
}

/// `None` without sharding, and if the protocol ignores all but one of a shard's nodes.
pub(crate) fn phrase(run: &Run) -> Option<String> {
    match range(run)? {
        [_, most] if most > 1 && protocol::is_single_copy(run.session.scenario()) => None,
        [fewest, most] if fewest < most => Some(texts::with_some_replicas(fewest, most)),
        [_, count] => Some(with(count)),
    }
}

/// False if the sites or a directory decide the number of replicas.
pub(super) fn has_menu(run: &Run) -> bool {
    let scenario = run.session.scenario();
    let mut blocks = scenario.partitioning.iter().flat_map(|chosen| &chosen.blocks);
    scenario.sites.iter().all(|site| site.replicas == 0) && blocks.all(|block| block.owners.is_empty())
}

pub(super) fn choices(run: &Run) -> Vec<Choice> {
    let choice = |(count, (id, explains, system))| Choice {
        says: with(count),
        ..Choice::new(
            id,
            ["", explains, system],
            range(run) == Some([count; 2]),
            Change::Replicas(count as u16),
        )
    };
    (1..=initial_nodes(run.session.scenario())).zip(COUNTS).map(choice).collect()
}

/// Replays the run with this many replicas of each key.
pub(super) fn choose(workspace: &mut Workspace, side: Side, count: u16) {
    let old = workspace.runs[side].session.scenario();
    // A single copy's protocol would ignore the other replicas.
    let needs_mode = count > 1 && protocol::is_single_copy(old);
    let scenario = if let Some(&mode) = replication_modes::offered(old).first().filter(|_| needs_mode) {
        let (mut scenario, _) =
            protocol::under_mode(workspace, side, mode, protocol::usual_conversion(workspace));
        design::set_replicas(&mut scenario, Some(mode), count);
        workspace.page.undo_side_effects(&mut scenario);
        scenario
    } else {
        change::changed(workspace, side, old.group_size().into(), count.into(), &|scenario, chosen, count| {
            design::set_replicas(scenario, chosen, count as u16);
        })
    };
    if workspace.edit_from_start(side, scenario) {
        workspace.example = None;
    }
}

/// A mode raises the replicas to the number that it usually needs, unless the user has chosen theirs. One replica would
/// leave the mode nothing to do.
pub(crate) fn keep_chosen(run: &Run, mode: &'static ReplicationMode, scenario: &mut Scenario) {
    let chosen = run.chosen_replicas.filter(|count| *count > 1 && *count == run.session.group_size());
    if let Some(count) = chosen.filter(|_| !protocol::is_single_copy(scenario)) {
        design::set_replicas(scenario, Some(mode), count);
    }
}
