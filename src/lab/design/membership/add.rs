//! Plans the addition of a node or a client.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Home, Lock, limits};
use netsplit_sim::protocol::Joining;
use netsplit_sim::setup::Failover;
use netsplit_sim::time::{Span, Time};

use super::plan::{Change, Plan};
use super::{Newcomer, Place, texts};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub fn plan_addition(workspace: &Workspace, side: Side, newcomer: Newcomer, place: &Place) -> Plan {
    match newcomer {
        Newcomer::Node => node(workspace, side, place).if_allowed(workspace, side, Lock::Protocol),
        Newcomer::Client => client(&workspace.runs[side], place).if_allowed(workspace, side, Lock::Workload),
    }
}

fn node(workspace: &Workspace, side: Side, place: &Place) -> Plan {
    let run = &workspace.runs[side];
    let mut scenario = run.session.scenario().clone();
    if let Place::Standby(node) = *place
        && run.shows_shards()
        && run.names.has(node.into())
        && !run.members().contains(&node)
    {
        return Plan::new(texts::JOINS_SHARDED, Change::Reshape { node, is_join: true });
    }
    if scenario.nodes.len() >= run.most_nodes() {
        return Plan::refused(texts::too_many_nodes(run.most_nodes()));
    }
    let Some(says) = how_nodes_join(&scenario).filter(|_| workspace.page.assignment().is_none()) else {
        return Plan::replay(workspace, side, &|scenario| add_from_start(run, scenario, place));
    };
    let mut node = scenario.new_node();
    node.region = place.site(run, &mut scenario).map_or(node.region, |site| site.0);
    node.position = place.position(run).unwrap_or(node.position);
    let id = scenario.join_node(node, run.session.seek_target());
    // The site may have had fewer nodes than it wants replicas.
    if scenario.group_size() != run.session.scenario().group_size() {
        return Plan::new(texts::RAISES_REPLICATION, Change::Replay(scenario.into()));
    }
    Plan::new(says, Change::Join { endpoint: id.into(), scenario: scenario.into() })
}

/// `None` if a new node has to be a member from the start.
fn how_nodes_join(scenario: &Scenario) -> Option<&'static str> {
    match scenario.joining() {
        Joining::Members => Some(texts::JOINS_AS_MEMBER),
        Joining::ReadReplicas => Some(texts::JOINS_AS_READ_REPLICA),
        _ if scenario.partitioning.is_none() => None,
        _ => Some(texts::JOINS_SHARDED),
    }
}

fn add_from_start(run: &Run, scenario: &mut Scenario, place: &Place) {
    match place.site(run, scenario) {
        Some(site) => scenario.add_node_at(site),
        None => scenario.resize_nodes(scenario.nodes.len() + 1),
    }
    if let Some((node, position)) = scenario.nodes.last_mut().zip(place.position(run)) {
        node.position = position;
    }
}

fn client(run: &Run, place: &Place) -> Plan {
    let (mut scenario, now) = (run.session.scenario().clone(), run.session.seek_target());
    if scenario.clients.len() >= limits::CLIENTS {
        return Plan::refused(texts::too_many_clients(limits::CLIENTS));
    }
    let mut client = scenario.new_client();
    client.region = place.site(run, &mut scenario).map_or(client.region, |site| site.0);
    client.position = place.position(run).unwrap_or(client.position);
    client.pace =
        run.paces_before(now + Span(1)).into_iter().rfind(|pace| !pace.is_absent()).unwrap_or(client.pace);
    client.starts = Time::ZERO;
    client.failover = Failover::AnySite;
    if client.home != Home::RoundRobin {
        client.home = Home::Nearest;
    }
    let id = scenario.join_client(client, now);
    Plan::new(texts::CLIENT_JOINS, Change::Join { endpoint: id.into(), scenario: scenario.into() })
}
