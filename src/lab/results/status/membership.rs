//! Says that a node is joining or leaving, and why that has to wait, or that the latest change was refused.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status::Up;
use netsplit_sim::ids::NodeId;

use super::texts;
use crate::state::run::Run;
use crate::state::run::changes::is_change;

fn refusal(run: &Run) -> Option<String> {
    let script = &run.session.scenario().script;
    let latest = script.iter().rposition(|step| step.at <= run.session.now() && is_change(&step.action))?;
    matches!(script[latest].action, StepAction::Do(Action::Reshape(_))).then_some(())?;
    run.session
        .refusals()
        .find(|refusal| refusal.step == latest)
        .map(|refusal| texts::change_is_refused(refusal.reason))
}

pub(super) fn sentence(run: &Run) -> Option<String> {
    let Some(change) = run.session.cluster().member_changes().min_by_key(|change| change.node) else {
        return refusal(run);
    };
    let (node, has_leaders) = (change.node, run.session.profile().coordinator != Coordinator::AnyReplica);
    let (name, role) = (run.node_name(node), run.role_word());
    let is_up = |one: NodeId| run.frame.nodes[one.index()].status == Up;
    let reaches =
        |other: NodeId| other != node && is_up(other) && run.is_connected(node.into(), other.into());
    // A leader removes a node without that node's help.
    let needs_node = change.is_join || !has_leaders;
    let obstacle = match run.leader() {
        _ if needs_node && !is_up(node) => Some(texts::NOT_RUNNING.to_owned()),
        _ if !has_leaders => {
            (!run.voters().into_iter().any(reaches)).then(|| texts::REACHES_NO_PEER.to_owned())
        }
        Some(leader) if needs_node && !reaches(leader) => {
            Some(texts::cant_reach_leader(role, run.node_name(leader)))
        }
        _ if run.has_primary() && !change.is_join => None,
        Some(_) if run.frame.leaderless.is_none() || run.has_primary() => None,
        Some(_) => Some(texts::LEADER_LACKS_MAJORITY.to_owned()),
        None => Some(texts::there_is_no(role)),
    };
    Some(match (change.is_join, obstacle) {
        (true, Some(why)) => texts::waits_to_join(name, why),
        (false, Some(why)) => texts::waits_to_leave(name, why),
        (true, None) if was_too_slow(run, node) => texts::is_too_slow_to_join(name),
        (true, None) => texts::is_catching_up(name),
        (false, None) => texts::is_leaving(name),
    })
}

/// The leader doesn't say which node was too slow, so this only counts while there is a single newcomer.
fn was_too_slow(run: &Run, node: NodeId) -> bool {
    let cluster = run.session.cluster();
    cluster.member_changes().filter(|change| change.is_join).count() == 1
        && cluster.has_aborted_slow_join(node)
}
