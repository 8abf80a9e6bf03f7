//! Moves a node or a client to another site, or a site to another city, at the playhead.

use netsplit_experiments::replication_modes;
use netsplit_protocols::profile::Offered;
use netsplit_scenario::model::Lock;
use netsplit_scenario::model::cities::City;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::sites::Site;
use netsplit_sim::sites::{Coordinates, SiteAction};
use netsplit_sim::time::Time;

use super::{texts, topology};
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::run::sites::SAME_CITY_KM;
use crate::state::workspace::Workspace;

/// Moves a node, a client or a site to a site or a city, given by its name.
pub fn move_to(workspace: &mut Workspace, side: Side, target: Target, place: &str) {
    match (target, workspace.runs[side].find_site(place), City::find(place)) {
        (Target::Endpoint(endpoint), Some(site), _) => to_site(workspace, side, endpoint, site),
        (Target::Endpoint(endpoint), None, Some(city)) => to_place(workspace, side, endpoint, city.place),
        (Target::Site(from), Some(to), _) if from != to => merge_sites(workspace, side, from, to),
        (Target::Site(site), _, Some(city)) => {
            workspace.begin_undo_group();
            workspace.record_move(side, Action::Site(site, SiteAction::Move(city.place)), true);
        }
        _ => {}
    }
    workspace.refit(side);
}

/// Moves all the nodes and clients of a site to another one.
pub(crate) fn merge_sites(workspace: &mut Workspace, side: Side, from: SiteId, to: SiteId) {
    for endpoint in workspace.runs[side].placed().members(from) {
        to_site(workspace, side, endpoint, to);
    }
}

pub(crate) fn to_site(workspace: &mut Workspace, side: Side, endpoint: Endpoint, site: SiteId) {
    let run = &workspace.runs[side];
    if run.site_of(endpoint) == Some(site) {
        return;
    }
    if reconfigures(run, endpoint) {
        topology::change(workspace, side, &|scenario| scenario.relocate(endpoint, site));
        workspace.resume_after_gesture();
    } else if workspace.act(side, Action::Relocate(endpoint, site)) {
        explain_replicas(workspace, side, endpoint);
    }
}

/// Moves an endpoint to a place where the map shows no site.
pub(crate) fn to_place(workspace: &mut Workspace, side: Side, endpoint: Endpoint, place: Coordinates) {
    let run = &workspace.runs[side];
    if let Some(site) = vacant_site_at(run, place) {
        return to_site(workspace, side, endpoint, site);
    }
    let site = new_site_at(run, place);
    if reconfigures(run, endpoint) {
        topology::change(workspace, side, &|scenario| {
            scenario.sites.push(site.clone());
            scenario.relocate(endpoint, SiteId(scenario.sites.len() as u16 - 1));
        });
        workspace.resume_after_gesture();
    } else if workspace.relocate_to_new_site(side, endpoint, &site) {
        explain_replicas(workspace, side, endpoint);
    }
}

/// Whether the endpoint is a node whose site decides which replicas it holds, or which quorums it is part of.
fn counts_for_its_site(run: &Run, endpoint: Endpoint) -> bool {
    let scenario = run.session.scenario();
    endpoint.node().is_some()
        && (scenario.partitioning.is_some()
            || scenario.sites.iter().any(|site| site.replicas > 0)
            || replication_modes::current(&run.session)
                .is_some_and(|mode| matches!(mode.offered, Offered::WithSites)))
}

/// A protocol learns the nodes' sites only when it starts. So a move at that moment changes the cluster instead of adding a step.
fn reconfigures(run: &Run, endpoint: Endpoint) -> bool {
    run.session.seek_target() == Time::ZERO
        && !run.is_locked(Lock::Move)
        && counts_for_its_site(run, endpoint)
}

/// Says that the protocol still counts a node for its first site. An assignment gets no such notice, because it is graded
/// with every move applied from the start.
fn explain_replicas(workspace: &mut Workspace, side: Side, endpoint: Endpoint) {
    let run = &workspace.runs[side];
    let first =
        run.session.scenario().site_of(endpoint).filter(|first| run.site_of(endpoint) != Some(*first));
    if let Some(first) =
        first.filter(|_| counts_for_its_site(run, endpoint) && workspace.page.assignment().is_none())
    {
        let text = texts::still_counts_for(run.names.endpoint(endpoint), run.names.site(first));
        workspace.out.notify(Tone::Plain, text);
    }
}

/// An empty site in the same city as this place. Reusing it keeps empty sites from accumulating in the scenario.
pub(crate) fn vacant_site_at(run: &Run, place: Coordinates) -> Option<SiteId> {
    run.session.scenario().site_ids().find(|site| {
        let at = run.frame.sites[site.index()];
        !run.is_occupied(*site)
            && at.distance_km(place) < SAME_CITY_KM
            && City::nearest(at) == City::nearest(place)
    })
}

/// A site for this place, with a name that neither the scenario nor the map uses.
pub(crate) fn new_site_at(run: &Run, place: Coordinates) -> Site {
    let mut taken = run.session.scenario().clone();
    taken.sites.extend(run.names.sites.iter().map(|name| Site { name: name.clone(), place, replicas: 0 }));
    taken.site_at(place)
}
