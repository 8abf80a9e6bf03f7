//! Gives nodes a capacity that the Load slider can exceed.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Home, Lock, ParameterValue};
use netsplit_shards::load::{HIGH, capacity};
use netsplit_sim::time::Span;

use super::{can_change_workload, replay_with, texts};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// Messages per second. A few such nodes are saturated by a load that a browser simulates in real time.
pub const PER_SECOND: u64 = 250;
pub(crate) const QUEUE: u32 = 25;
const SERVICE: Span = Span(1_000_000_000 / PER_SECOND);
/// The time that a message waits in a full queue.
const LONGEST_WAIT: Span = Span(SERVICE.0 * QUEUE as u64);
const CLIENT_TIMEOUT: Span = Span::from_s(1);

/// Says that the load can't saturate these nodes. `None` if it can.
pub fn remark(scenario: &Scenario) -> Option<&'static str> {
    let is_unlimited = scenario.nodes.iter().all(|node| !node.takes_time());
    (!capacity::is_limited(scenario)).then_some(if is_unlimited { texts::UNLIMITED } else { texts::AMPLE })
}

/// The [`remark`] for the throughput meter, and whether the user may [`set`] a capacity.
pub fn offer(workspace: &Workspace) -> Option<(&'static str, bool)> {
    let runs = workspace.runs.sides().iter().map(|side| &workspace.runs[*side]);
    let remark =
        runs.filter(|run| run.load.busiest() < HIGH).find_map(|run| remark(run.session.scenario()))?;
    let is_free = !workspace.runs[Side::A].is_locked(Lock::Protocol) && workspace.page.assignment().is_none();
    Some((remark, is_free && workspace.page.has_tools() && can_change_workload(workspace)))
}

/// Replays the run with limited nodes, unless it has them already.
pub fn set(workspace: &mut Workspace, side: Side) {
    let mut scenario = workspace.runs[side].session.scenario().clone();
    if capacity::is_limited(&scenario) {
        return;
    }
    limit(&mut scenario);
    if replay_with(workspace, side, &scenario) {
        workspace.clock.play_at(1.0);
        workspace.out.announce(texts::capacity_is(PER_SECOND, QUEUE));
    }
}

/// Also adapts the settings that would otherwise hide the effect of capacity.
pub(crate) fn limit(scenario: &mut Scenario) {
    for node in &mut scenario.nodes {
        (node.service, node.queue) = (SERVICE * u64::from(node.workers), QUEUE);
    }
    let (is_sharded, is_one_site) = (scenario.partitioning.is_some(), scenario.sites.len() == 1);
    for client in &mut scenario.clients {
        client.timeout = client.timeout.max(CLIENT_TIMEOUT);
        // Otherwise one node would receive every request first, and limit the whole cluster.
        client.caches_map |= is_sharded;
        if is_one_site && client.home == Home::Nearest {
            client.home = Home::RoundRobin;
        }
    }
    outlast_queues(scenario);
}

/// Lengthens the protocol's timeouts, so that a heartbeat in a full queue isn't mistaken for a crash.
fn outlast_queues(scenario: &mut Scenario) {
    let Some(entry) = netsplit_protocols::find(&scenario.protocol.name) else { return };
    let nodes = scenario.group_size();
    for parameter in (entry.about)().parameters {
        let Some((_, times)) = entry.profile().scaled_timeouts.iter().find(|(id, _)| *id == parameter.id)
        else {
            continue;
        };
        let current = match scenario.protocol.parameters.get(parameter.id) {
            Some(ParameterValue::Time(span)) => span.0,
            _ => parameter.range.default_value(nodes),
        };
        // Zero turns a timer off.
        if current > 0 {
            scenario.protocol.set(&parameter, current.max((LONGEST_WAIT * *times).0), nodes);
        }
    }
}
