//! The result column's buttons that end the active faults. Each appends ordinary actions to the script.

use netsplit_scenario::describe::fault_spans::{Fault, Impairments};
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::frame::{NodeFrame, Status as NodeStatus};
use netsplit_sim::time::Span;

use super::texts;
use crate::state::page::effect::Effect;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::editing::Reach;
use crate::state::workspace::locks::lock_of;

/// Heal is the third button: see [`super::can_heal`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    Restart,
    /// It ends pauses, slowness, wrong clocks, lies and unreliable links.
    Others,
}

/// The text of the button, and its actions. `None` if it has nothing to repair. An assignment gets no offer, because choosing the
/// next step is the student's job.
pub fn offer(workspace: &Workspace, side: Side, repair: Repair) -> Option<(String, Vec<Action>)> {
    let run = Some(&workspace.runs[side])
        .filter(|run| !run.is_locked(Lock::Faults) && workspace.page.assignment().is_none())?;
    let nodes = run.frame.nodes.iter().filter(|node| run.is_present(node.id.into()));
    let mut all: Vec<(String, Vec<Action>)> = match repair {
        Repair::Restart => {
            let restart =
                |node: &NodeFrame| (texts::restart(run.node_name(node.id)), vec![Action::Restart(node.id)]);
            nodes.filter(|node| node.status == NodeStatus::Down).map(restart).collect()
        }
        Repair::Others => nodes.flat_map(|node| of_node(run, node)).chain(of_links(run)).collect(),
    };
    all.retain(|(_, actions)| actions.iter().all(|action| !run.is_locked(lock_of(action))));
    let label = match (repair, all.len()) {
        (_, 0 | 1) => return all.pop(),
        (Repair::Restart, 2) => texts::RESTART_BOTH.to_owned(),
        (Repair::Restart, _) => texts::RESTART_ALL.to_owned(),
        (Repair::Others, count) => texts::end_faults(count),
    };
    Some((label, all.into_iter().flat_map(|(_, actions)| actions).collect()))
}

fn of_node(run: &Run, node: &NodeFrame) -> Vec<(String, Vec<Action>)> {
    let (id, name, first) = (node.id, run.node_name(node.id), &run.session.setup().nodes[node.id.index()]);
    let (_, ahead_ns, drift_ppm) = run.clock_setting(id, run.session.now());
    // A clock that was wrong from the start is a part of the scenario.
    let has_wrong_clock =
        ![(0, 0), (first.clock_skew_ns, first.clock_drift_ppm)].contains(&(ahead_ns, drift_ppm));
    let faults = [
        (node.status == NodeStatus::Paused).then(|| (texts::resume(name), Action::Resume(id))),
        (node.slow > 1).then(|| (texts::speed_up(name), Action::Slow(id, 1))),
        (node.disk_delay > Span::ZERO).then(|| (texts::fix_disk(name), Action::SlowDisk(id, Span::ZERO))),
        has_wrong_clock.then(|| (texts::fix_clock(name), Action::SetClock(id, 0, 0))),
        node.lie.map(|_| (texts::make_honest(name), Action::Lie(id, None))),
    ];
    faults.into_iter().flatten().map(|(label, action)| (label, vec![action])).collect()
}

fn of_links(run: &Run) -> Option<(String, Vec<Action>)> {
    let scenario = run.session.scenario();
    let mut links = Impairments::new(scenario);
    scenario
        .script
        .iter()
        .take_while(|step| step.at <= run.session.now())
        .for_each(|step| links.apply(&step.action));
    let is_only_loss = links.by_fault().iter().all(|(fault, excess)| *fault == Fault::Loss || *excess == 0.0);
    let label = if is_only_loss { texts::END_LOSS } else { texts::FIX_NETWORK };
    (links.total() > 0.0).then(|| (label.to_owned(), links.repairs()))
}

/// Ends the faults at the playhead, as one step of undo.
pub fn accept(workspace: &mut Workspace, side: Side, repair: Repair) {
    workspace.begin_undo_group();
    for action in offer(workspace, side, repair).map(|(_, actions)| actions).unwrap_or_default() {
        // The quality of links is a setting, which may differ between two runs.
        let is_setting = matches!(action, Action::SetLink(..) | Action::SetNetwork(_));
        workspace.act_in_group(side, if is_setting { Reach::ThisRun } else { Reach::BothRuns }, action);
    }
    // The button is about to disappear, so the focus needs another place.
    workspace.out.push(Effect::Show("status"));
}
