//! The protocol's deliberate flaw: its explanation, and switching it off.

use super::texts;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// Explains the flaw that is on now.
pub fn explanation(run: &Run) -> Option<&'static str> {
    let title = run.session.flaw()?;
    run.session.profile().flaws.iter().find(|flaw| flaw.title == title).map(|flaw| flaw.explanation)
}

/// Replays the same faults with the correct protocol. Undo brings the flaw back.
pub fn switch_off(workspace: &mut Workspace, side: Side) {
    let mut scenario = workspace.runs[side].session.scenario().clone();
    scenario.remove_flaws();
    workspace.begin_undo_group();
    if workspace.edit(side, scenario) {
        workspace.out.announce(texts::FLAW_IS_OFF);
    }
}
