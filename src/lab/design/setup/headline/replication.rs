//! The sentence's third phrase: how keys are replicated. The choices themselves are in [`netsplit_experiments::replication_modes`].

use netsplit_experiments::replication_modes::{self, ReplicationMode};
use netsplit_protocols::profile::Offered;
use netsplit_protocols::scripted;
use netsplit_scenario::Scenario;

use super::{Change, Choice, texts};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The menu shows the protocols up to this `menu_rank` before “More”, and this many modes of each. It adds the multi-leader modes.
const COMMON_RANK: u8 = 30;
const COMMON_MODES: usize = 5;

/// Whether each key has one replica, which leaves a replication protocol nothing to do.
fn is_unreplicated(run: &Run) -> bool {
    match run.shard_map() {
        // A directory can give single shards more replicas than the settings do.
        Some(map) => map.shards.iter().all(|shard| shard.members.len() == 1),
        None => {
            // The settings count only the first nodes, but a node that has joined has every key too.
            let has_grown = run.members().len() > 1 && run.session.profile().replication_factor.is_none();
            replication_modes::replication_factor(&run.session) == 1
                && !has_grown
                && !run.session.about().transactions
        }
    }
}

fn entry(mode: &'static ReplicationMode, is_chosen: bool) -> Choice {
    Choice::new(mode.id, [mode.says, mode.explains, mode.system], is_chosen, Change::Replication(mode))
}

fn script_entry(is_chosen: bool) -> Choice {
    let preset = &scripted::ENTRY.profile().presets[0];
    Choice::new(preset.id, [preset.phrase, preset.explanation, ""], is_chosen, Change::EarlierScript)
}

/// Replays the run with the script that it had before.
pub(super) fn return_to_script(workspace: &mut Workspace, side: Side) {
    let run = &workspace.runs[side];
    let Some(protocol) = run.earlier_script.clone() else { return };
    let (mut scenario, _) = run.session.scenario().with_protocol(&protocol.name);
    scenario.fit_workload(&run.session.scenario().protocol.name);
    workspace.edit_from_start(side, Scenario { protocol, ..scenario });
}

/// The ticket shops' story doesn't introduce symbols such as R and W, so there only the menu shows them.
pub(super) fn phrase(run: &Run) -> String {
    let says = current(run).says;
    match says.split_once(" (") {
        Some((name, detail)) if run.has_shops() && detail.contains('=') => name.to_owned(),
        _ => says,
    }
}

/// Describes the present settings, whether the menu offers them or not.
pub(crate) fn current(run: &Run) -> Choice {
    let session = &run.session;
    if run.is_scripted() {
        return script_entry(true);
    } else if is_unreplicated(run) {
        let preset = replication_modes::no_replication();
        return Choice::new(
            preset.id,
            [preset.phrase, preset.explanation, preset.system],
            true,
            Change::Nothing,
        );
    }
    // With a replication factor of 1, “every backup” is none. A shard that has a backup anyway doesn't wait for it.
    match replication_modes::current_among(session, session.group_size().max(2)) {
        Some(mode) => Choice { says: mode.phrase(session), ..entry(mode, true) },
        None => Choice::custom(session.about().title.to_owned(), session.about().summary, ""),
    }
}

/// Tables and suggestions leave out a mode for sites until a site has two nodes, but people look for it in the menu before that.
fn listed_modes(scenario: &Scenario) -> Vec<&'static ReplicationMode> {
    let mut modes = replication_modes::listed(scenario);
    for mode in replication_modes::MODES.iter().filter(|mode| matches!(mode.offered, Offered::WithSites)) {
        if modes.iter().all(|other| other.id != mode.id)
            && let Some(place) = modes.iter().position(|other| other.protocol == mode.protocol)
        {
            modes.insert(place, mode);
        }
    }
    modes
}

pub(super) fn choices(run: &Run) -> Vec<Choice> {
    let chosen = current(run).id;
    let scenario = run.session.scenario();
    let modes = listed_modes(scenario);
    let has_lone_nodes = scenario.site_ids().map(|site| scenario.nodes_at(site).count()).max() == Some(1);
    let has_script = run.is_scripted() || run.earlier_script.is_some();
    let mut choices = Vec::from_iter(has_script.then(|| script_entry(run.is_scripted())));
    for (place, &mode) in modes.iter().enumerate() {
        let is_common = netsplit_protocols::find(mode.protocol)
            .is_some_and(|protocol| protocol.profile().menu_rank <= COMMON_RANK)
            && modes[..place].iter().filter(|earlier| earlier.protocol == mode.protocol).count()
                < COMMON_MODES;
        choices.push(Choice {
            explains: match mode.offered {
                Offered::WithSites if has_lone_nodes => texts::ONE_NODE_PER_SITE,
                _ => mode.explains,
            },
            is_under_more: !is_common && !mode.is_multi_leader,
            ..entry(mode, mode.id == chosen)
        });
        let is_last = modes.get(place + 1).is_none_or(|next| next.protocol != mode.protocol);
        let is_data_type =
            |other: &&ReplicationMode| is_last && other.protocol == mode.protocol && other.is_data_type;
        let data_types = replication_modes::MODES.iter().filter(is_data_type);
        choices
            .extend(data_types.map(|mode| Choice { is_under_more: true, ..entry(mode, mode.id == chosen) }));
    }
    choices
}
