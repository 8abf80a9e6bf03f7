//! Suggests runs to compare with this one: the same run without its deliberate flaw, and under each other replication mode.

use netsplit_experiments::replication_modes::{self, ReplicationMode};

use super::texts;
use crate::design::setup::headline::replication;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

#[derive(Clone, Debug, PartialEq)]
pub struct Preset {
    pub text: &'static str,
    pub hint: String,
    /// The id of a mode, or `None` to remove only the flaw.
    mode: Option<&'static str>,
}

pub(super) fn presets(run: &Run) -> Vec<Preset> {
    let without_flaw = run.session.flaw_so_far().map(|flaw| Preset {
        text: texts::WITHOUT_FLAW,
        hint: texts::without_flaw_hint(flaw.title),
        mode: None,
    });
    let own = replication::current(run).id;
    let others = replication_modes::listed(run.session.scenario()).into_iter().filter(|mode| mode.id != own);
    let preset = |mode: &ReplicationMode| Preset {
        text: mode.says,
        hint: mode.system.to_owned(),
        mode: Some(mode.id),
    };
    without_flaw.into_iter().chain(others.map(preset)).collect()
}

/// Makes run B a copy of run A, except for the preset with this number.
pub fn apply_preset(workspace: &mut Workspace, number: usize) {
    let Some([a, _]) = workspace.runs.both() else { return };
    let Some(preset) = presets(a).into_iter().nth(number) else { return };
    let mut scenario = a.session.scenario().clone();
    match replication_modes::MODES.iter().find(|mode| Some(mode.id) == preset.mode) {
        Some(mode) => scenario = mode.led_by_first_node(&scenario).0,
        None => scenario.remove_flaws(),
    }
    workspace.begin_undo_group();
    workspace.edit(Side::B, scenario);
    workspace.out.announce(texts::preset_made(preset.text));
}
