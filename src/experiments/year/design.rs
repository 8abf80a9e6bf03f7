//! Makes the scenarios of a year: the user's design without its faults, one node to compare it with, and a combination to watch.

use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::cities::{CITIES, City};
use netsplit_scenario::model::{Overrides, Step, StepAction};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::protocol::Joining;
use netsplit_sim::setup::{Failover, LinkQuality};
use netsplit_sim::time::Time;

use super::{first_crash, start};
use crate::all_modes::ensure_load;
use crate::design::{network, script};
use crate::replication_modes::{MODES, no_replication};
use crate::trial::crashes::orders::nodes_of;
use crate::trial::{crashes, design_at};

/// A majority survives the failure of any one of this many sites.
const SPREAD: usize = 3;
/// Cities that are nearer than this could fail together.
const APART_KM: f64 = 200.0;

/// The design that a run has at an instant, from a healthy start and on a network that loses nothing.
pub fn healthy(scenario: &Scenario, at: Time) -> Scenario {
    let mut design = Scenario { seat: None, ..scenario.clone() };
    design.script.retain(|step| step.at <= at);
    (design.title, design.note, design.bookmarks, design.locked) = Default::default();
    let joins = keep_members(&mut design);
    script::take_faults(&mut design);
    design.script.extend(joins);
    network::take_faults(&mut design, &LinkQuality::default());
    // A link's own rate of loss may have been lower than the network's.
    for link in &mut design.links {
        link.quality = Overrides { loss: None, duplicate: None, reorder: None, ..link.quality };
    }
    ensure_load(&mut design, &mut Vec::new());
    design_at(&design, Time::ZERO)
}

/// Makes the final members the only nodes. Returns the steps by which read replicas join, because only joining makes them that.
fn keep_members(design: &mut Scenario) -> Vec<Step> {
    let mut is_member: Vec<bool> = design.nodes.iter().map(|node| !node.spare).collect();
    design.script.retain(|step| {
        let StepAction::Do(Action::Reshape(change)) = &step.action else { return true };
        let (Reshape::Join(node) | Reshape::Leave(node) | Reshape::Remove(node)) = change else {
            return true;
        };
        is_member.get_mut(node.index()).into_iter().for_each(|one| *one = matches!(change, Reshape::Join(_)));
        false
    });
    if design.joining() != Joining::ReadReplicas {
        design.nodes.iter_mut().for_each(|node| node.spare = false);
    }
    for (node, _) in is_member.into_iter().enumerate().rev().filter(|(_, is_member)| !is_member) {
        design.remove_node(NodeId(node as u16));
    }
    let spares = (0..).map(NodeId).zip(&design.nodes).filter(|(_, node)| node.spare);
    spares
        .map(|(id, _)| Step { at: Time::ZERO, action: StepAction::Do(Action::Reshape(Reshape::Join(id))) })
        .collect()
}

/// Moves the nodes of a design to three sites, or to as many as it has nodes. The users' cities come first, and then those nearest to
/// the first node. Clients may then fail over to any site, and the timeouts fit the new distances.
pub fn spread(design: &mut Scenario) {
    let Some(home) = design.site_of(NodeId(0).into()) else { return };
    design.script.retain(
        |step| !matches!(step.action, StepAction::Do(Action::Relocate(end, _)) if end.node().is_some()),
    );
    let (origin, wanted) = (design.sites[home.index()].place, design.nodes.len().min(SPREAD));
    let mut cities: Vec<&City> = CITIES.iter().collect();
    cities.put_in_order_by_key(|city| city.place.distance_km(origin) as u32);
    for city in cities {
        if design.sites.len() < wanted
            && design.sites.iter().all(|site| site.place.distance_km(city.place) > APART_KM)
        {
            design.sites.push(design.site_at(city.place));
        }
    }
    let sites: Vec<SiteId> =
        [home].into_iter().chain(design.site_ids().filter(|site| *site != home)).collect();
    for (node, site) in (0..design.nodes.len() as u16).map(NodeId).zip(sites.iter().cycle()) {
        design.put_at(node.into(), *site);
    }
    for client in design.clients.iter_mut().filter(|client| client.failover == Failover::OwnSite) {
        client.failover = Failover::AnySite;
    }
    templates::fit_to_distances(design);
}

/// The first node of a [`healthy`] design, without replication.
pub fn single_node(design: &Scenario) -> Scenario {
    let mut single = Scenario { script: Vec::new(), partitioning: None, ..design.clone() };
    single.nodes.iter_mut().for_each(|node| node.spare = false);
    single.remove_sharding();
    single.sites.iter_mut().for_each(|site| site.replicas = 0);
    single.resize_nodes(1);
    let mode = MODES.iter().find(|mode| mode.id == no_replication().id);
    mode.expect("every preset is a mode").over(&single).0
}

/// A [`healthy`] design whose script crashes these nodes as a trial does. Also returns the period in which the last crash settles.
pub fn with_crashes(design: &Scenario, order: &[u16]) -> Option<(Scenario, [Time; 2])> {
    let session = start(design).ok()?;
    let (mut scenario, settling) = (design.clone(), crashes::settling_time(&session));
    let mut at = Time(first_crash(&session).0 - settling.0);
    for crash in order {
        at += settling;
        scenario
            .script
            .extend(nodes_of(*crash).map(|node| Step { at, action: StepAction::Do(Action::Crash(node)) }));
    }
    Some((scenario, [at, at + settling]))
}

/// A site's name if the crash has all its nodes, as on the map. Otherwise the name of its one node.
pub fn crash_name(design: &Scenario, crash: u16) -> &str {
    let node = NodeId(crash.trailing_zeros() as u16);
    let site = design
        .site_of(node.into())
        .filter(|site| design.nodes_at(*site).count() == crash.count_ones() as usize);
    site.map_or(&design.nodes[node.index()].name, |site| &design.sites[site.index()].name)
}
