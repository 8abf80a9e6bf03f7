//! Switches a run to another protocol, on the same cluster and with the same faults.

use netsplit_experiments::replication_modes::{ReplicationMode, no_replication};
use netsplit_experiments::{design, first_leader};
use netsplit_gradebook::assignment::Permission;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::protocol::About;

use super::headline::replicas;
use super::{data_type, texts};
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::{describe, state::examples};

/// The parts of the old protocol that a switch removes.
#[derive(Clone, Copy)]
struct Had {
    flaw: bool,
    script: bool,
    nodes: usize,
}

impl Had {
    fn of(scenario: &Scenario) -> Self {
        Self {
            flaw: scenario.flaws().next().is_some(),
            script: scenario.protocol.script.is_some(),
            nodes: scenario.nodes.len(),
        }
    }
}

/// The run's scenario, with only its final nodes if this protocol can't replay a departure. A comparison keeps them all, because
/// its gestures need the same nodes in both runs.
fn fit_nodes(workspace: &Workspace, side: Side, protocol: &str) -> Scenario {
    let mut scenario = workspace.runs[side].session.scenario().clone();
    let is_departure =
        |step: &Step| matches!(step.action, StepAction::Do(Action::Reshape(Reshape::Leave(_))));
    if workspace.runs.both().is_none() && scenario.with_protocol(protocol).1.iter().any(is_departure) {
        scenario.start_with_final_nodes();
    }
    scenario
}

/// Returns whether the mode was changed.
pub(crate) fn choose_mode(workspace: &mut Workspace, side: Side, mode: &ReplicationMode) -> bool {
    switch_mode(workspace, side, mode, usual_conversion(workspace))
}

/// Like [`choose_mode`], but it keeps the number of replicas that the user has chosen.
pub(crate) fn choose_in_menu(workspace: &mut Workspace, side: Side, mode: &'static ReplicationMode) -> bool {
    let (mut scenario, dropped) = under_mode(workspace, side, mode, usual_conversion(workspace));
    replicas::keep_chosen(&workspace.runs[side], mode, &mut scenario);
    switch_to(workspace, side, scenario, &dropped)
}

pub(crate) fn is_single_copy(scenario: &Scenario) -> bool {
    netsplit_protocols::find(&scenario.protocol.name)
        .is_some_and(|entry| entry.profile().presets.iter().any(|preset| preset.id == no_replication().id))
}

type Convert = fn(&ReplicationMode, &Scenario) -> (Scenario, Vec<Step>);

/// An assignment's goals were set for the plain presets, and it may forbid other changes.
pub(crate) fn usual_conversion(workspace: &Workspace) -> Convert {
    if workspace.page.assignment().is_none() {
        ReplicationMode::led_by_first_node
    } else {
        ReplicationMode::over
    }
}

/// The run's scenario under a mode, and the steps that only the old protocol had.
pub(crate) fn under_mode(
    workspace: &Workspace,
    side: Side,
    mode: &ReplicationMode,
    convert: Convert,
) -> (Scenario, Vec<Step>) {
    let (mut old, session) = (fit_nodes(workspace, side, mode.protocol), &workspace.runs[side].session);
    let is_free = workspace.page.assignment().is_none() && workspace.runs[side].locks().is_empty();
    // Both runs of a comparison need the same order of nodes.
    if is_free && !workspace.runs.is_comparing() {
        first_leader::move_to_front(&mut old);
    }
    let (mut scenario, dropped) = convert(mode, &old);
    if is_free
        && (session.profile().merges_states || mode.is_data_type)
        && let Ok(built) =
            netsplit_scenario::build(&Scenario { partitioning: None, script: Vec::new(), ..scenario.clone() })
    {
        data_type::fit_updates(&mut scenario, &(built.entry.calls)(&built.configuration));
    }
    if is_single_copy(&scenario)
        && scenario.partitioning.is_some()
        && !workspace.page.forbids(Permission::Sharding)
    {
        scenario.sites.iter_mut().for_each(|site| site.replicas = 0);
        let blocks = scenario.partitioning.iter_mut().flat_map(|chosen| &mut chosen.blocks);
        blocks.for_each(|block| block.owners.truncate(1));
        design::set_replicas(&mut scenario, None, 1);
    }
    // An example's description doesn't fit another mode. A description that the user wrote is kept.
    if let Some(example) = examples::origin(&scenario) {
        scenario.note.clear();
        if example.has_title(&scenario.title) {
            scenario.title.clear();
        }
    }
    (scenario, dropped)
}

pub(crate) fn switch_mode(
    workspace: &mut Workspace,
    side: Side,
    mode: &ReplicationMode,
    convert: Convert,
) -> bool {
    let (scenario, dropped) = under_mode(workspace, side, mode, convert);
    switch_to(workspace, side, scenario, &dropped)
}

fn switch_to(workspace: &mut Workspace, side: Side, scenario: Scenario, dropped: &[Step]) -> bool {
    let session = &workspace.runs[side].session;
    let (had, before) = (Had::of(session.scenario()), session.about().clone());
    workspace.begin_undo_group();
    workspace
        .edit_from_start(side, scenario)
        .then(|| report_switch(workspace, side, &before, dropped, had))
        .is_some()
}

/// `dropped` are the steps that only the old protocol had.
fn report_switch(workspace: &mut Workspace, side: Side, before: &About, dropped: &[Step], had: Had) {
    workspace.example = None;
    let title = workspace.runs[side].session.about().title;
    // The script itself is the user's work, which matters more than any steps that went with it.
    if had.script {
        workspace.report_removal(&texts::script_replaced(title));
    } else if dropped.is_empty() {
        workspace.out.announce(texts::protocol_changed(title));
    } else {
        let steps = left_out(&workspace.runs[side].map_names(), before, dropped);
        workspace.report_removal(&texts::protocol_changed_without(title, steps));
    }
    if had.nodes > workspace.runs[side].session.scenario().nodes.len() {
        workspace.out.notify(Tone::Plain, texts::STARTS_WITH_FINAL_NODES);
    }
    if had.flaw && workspace.runs[side].session.scenario().flaws().next().is_none() {
        workspace.out.notify(Tone::Plain, texts::FLAW_IS_OFF);
    }
}

fn left_out(names: &Names, about: &About, dropped: &[Step]) -> String {
    const NAMED: usize = 3;
    let mut words: Vec<String> = dropped
        .iter()
        .take(NAMED)
        .map(|step| describe::step(names, about, &step.action, describe::Phrasing::Past))
        .collect();
    if let (Some(last), Some(more @ 1..)) = (words.last_mut(), dropped.len().checked_sub(NAMED)) {
        last.push_str(&texts::and_more(more));
    }
    words.join("; ")
}
