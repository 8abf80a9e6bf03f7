//! Starts a run again without its faults.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::Key;

use super::texts;
use crate::state::examples::{self, Example};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub fn can_reset(workspace: &Workspace) -> bool {
    let is_free = workspace.runs[Side::A].locks().is_empty() && workspace.page.assignment().is_none();
    let is_own = workspace.page.has_tools() && !workspace.runs.is_comparing();
    let (now, mut steps) =
        (workspace.runs[Side::A].session.now(), workspace.runs[Side::A].session.scenario().script.iter());
    is_free && is_own && steps.any(|step| step.at <= now && is_reset(&workspace.runs[Side::A], step))
}

/// Starts the run again without its faults. Undo and the browser's Back button lead to the old run.
pub fn reset(workspace: &mut Workspace) {
    let (mut scenario, speed) = (workspace.runs[Side::A].session.scenario().clone(), workspace.clock.speed);
    scenario.script.retain(|step| !is_reset(&workspace.runs[Side::A], step));
    scenario.bookmarks.clear();
    // An example's title may describe its faults. Any other title is the user's.
    let is_outdated =
        |example: &Example| example.has_title(&scenario.title) && !example.is_played_in(&scenario);
    if examples::ALL.iter().any(is_outdated) {
        scenario.title.clear();
    }
    if workspace.reload(scenario) {
        workspace.clock.speed = speed;
        workspace.warm_up();
        workspace.push_address();
        workspace.report_removal(texts::WAS_RESET);
    }
}

/// Scripted requests are the workload, so they stay. In the ticket shops and for `x`, they are what the user did.
fn is_reset(run: &Run, step: &Step) -> bool {
    // An example about `x` starts again where its note applies.
    if run.uses_quiet_key()
        && examples::origin(run.session.scenario()).is_some_and(|example| example.steps().contains(step))
    {
        return false;
    }
    run.has_shops()
        || matches!(step.action, StepAction::Do(Action::Operate(_, call)) if call.key() == Key::QUIET)
        || !matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..) | Action::SetPace(..)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explain::why::lost_writes;
    use crate::explain::why::tests::failed_over;
    use crate::shell::To;
    use crate::shell::tests::{play_on, settle};
    use crate::state::page::effect::Effect;

    #[test]
    fn reset_clears_the_faults_and_back_leads_to_the_old_run() {
        let mut lab = failed_over();
        play_on(&mut lab, 20_000);
        let now = lab.run(Side::A).session.now();
        assert!(can_reset(&lab.workspace));
        let effects = lab.dispatch(To::A, &|lab, _| reset(&mut lab.workspace));
        settle(&mut lab);
        assert!(effects.iter().any(|effect| matches!(effect, Effect::Address(_))));
        assert!(
            lab.run(Side::A).session.scenario().script.is_empty() && lab.run(Side::A).session.now() < now
        );
        assert!(!can_reset(&lab.workspace) && lost_writes::count(lab.run_mut(Side::A)) == 0);
    }
}
