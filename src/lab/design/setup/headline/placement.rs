//! The sentence's second phrase: where the nodes are.

use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::cities::City;
use netsplit_scenario::model::{Lock, Partitioning};
use netsplit_sim::ids::SiteId;
use netsplit_sim::setup::Failover;

use super::{Change, Choice, listed, mode_of, texts};
use crate::design::setup::data_type::fit_updates;
use crate::design::setup::timeouts::{self, Timeouts};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

struct Placement {
    id: &'static str,
    texts: [&'static str; 3],
    cities: &'static [&'static str],
    /// Where added nodes go. The phrase stays true with them.
    more_cities: &'static [&'static str],
}

static PLACEMENTS: [Placement; 5] = [
    Placement {
        id: "city",
        texts: [texts::IN_ONE_CITY, texts::IN_ONE_CITY_EXPLAINED, texts::IN_ONE_CITY_SYSTEM],
        cities: templates::ONE_CITY,
        more_cities: &[],
    },
    Placement {
        id: "two-data-centres",
        texts: [
            texts::IN_TWO_DATA_CENTRES,
            texts::IN_TWO_DATA_CENTRES_EXPLAINED,
            texts::IN_TWO_DATA_CENTRES_SYSTEM,
        ],
        cities: &["ashburn", "london"],
        more_cities: &[],
    },
    Placement {
        id: "europe",
        texts: [texts::ACROSS_EUROPE, texts::ACROSS_EUROPE_EXPLAINED, texts::ACROSS_EUROPE_SYSTEM],
        cities: templates::ONE_REGION,
        more_cities: &["amsterdam", "milan"],
    },
    Placement {
        id: "continents",
        texts: [
            texts::ON_THREE_CONTINENTS,
            texts::ON_THREE_CONTINENTS_EXPLAINED,
            texts::ON_THREE_CONTINENTS_SYSTEM,
        ],
        cities: templates::THREE_CONTINENTS,
        more_cities: &["mumbai", "boardman"],
    },
    Placement {
        id: "world",
        texts: [texts::AROUND_THE_WORLD, texts::AROUND_THE_WORLD_EXPLAINED, texts::AROUND_THE_WORLD_SYSTEM],
        cities: templates::THE_WORLD,
        more_cities: &[],
    },
];

/// The names of sites are listed only up to this length, so that the sentence fits on one line.
const LONGEST_NAMES: usize = 28;

/// The sites that have a node of the cluster. Others have only clients, or nodes on standby.
fn used_sites(run: &Run) -> Vec<SiteId> {
    let (scenario, members) = (run.placed(), run.members());
    scenario.site_ids().filter(|site| scenario.nodes_at(*site).any(|node| members.contains(&node))).collect()
}

/// The city nearest to where a site is now, which differs from the scenario's after a drag.
fn city_of(run: &Run, site: SiteId) -> &'static City {
    City::nearest(run.frame.sites[site.index()])
}

/// The built-in placement that describes the cluster, if there is one.
fn current(run: &Run) -> Option<&'static Placement> {
    let cities: Vec<&City> = used_sites(run).into_iter().map(|site| city_of(run, site)).collect();
    let is_used = |name: &&&str| City::find(name).is_some_and(|city| cities.contains(&city));
    let used = |names: &[&str]| names.iter().filter(is_used).count();
    PLACEMENTS.iter().find(|placement| {
        let count = placement.cities.len();
        used(placement.cities) == count && count + used(placement.more_cities) == cities.len()
    })
}

/// A city without a site yet in which a new node fits the present placement.
pub(crate) fn next_city(run: &Run) -> Option<&'static City> {
    let is_free = |city: &&City| run.occupied_sites().into_iter().all(|site| city_of(run, site) != *city);
    current(run)?.more_cities.iter().filter_map(|name| City::find(name)).find(is_free)
}

pub(super) fn phrase(run: &Run) -> String {
    if run.has_shops() {
        return texts::in_cities(listed(&run.map_names().nodes));
    }
    if !run.has_sites() {
        let places: Vec<_> = run.members().into_iter().map(|node| run.place_of(node.into())).collect();
        let distances = places.iter().flat_map(|from| places.iter().map(|to| to.distance_km(*from)));
        return match distances.fold(0.0, f64::max) {
            0.0 => texts::IN_ONE_PLACE.to_owned(),
            farthest => texts::within(units::km(farthest)),
        };
    }
    if let Some(placement) = current(run) {
        return placement.texts[0].to_owned();
    }
    let sites = used_sites(run);
    // A site keeps its name when it is dragged to another city, and one in the ocean is named after a distant city.
    let has_moved = |site: &SiteId| {
        city_of(run, *site) != City::nearest(run.session.scenario().sites[site.index()].place)
            || run.away_from_city(*site, run.frame.sites[site.index()]).is_some()
    };
    let names = listed(&sites.iter().map(|site| run.names.site(*site).to_owned()).collect::<Vec<_>>());
    match sites.len() {
        _ if names.len() <= LONGEST_NAMES && !sites.iter().any(has_moved) => texts::in_cities(names),
        1 => texts::AT_ONE_SITE.to_owned(),
        count => texts::at_sites(count),
    }
}

pub(super) fn choices(run: &Run) -> Vec<Choice> {
    let chosen = current(run).map(|placement| placement.id);
    let choice = |one: &Placement| {
        Choice::new(one.id, one.texts, chosen == Some(one.id), Change::Placement(one.cities))
    };
    PLACEMENTS.iter().map(choice).collect()
}

/// Starts a new run with the same replication and sharding. The browser's Back button leads to the old one.
pub(super) fn move_to(workspace: &mut Workspace, side: Side, cities: &[&str]) {
    let old = workspace.runs[side].session.scenario();
    let nodes = workspace.runs[side].members().len().max(cities.len());
    let mut new = Scenario {
        protocol: old.protocol.clone(),
        locked: old.locked.clone(),
        ..templates::round_robin(&old.protocol.name, cities, nodes)
    };
    if let Some(partitioning) = &old.partitioning {
        new.keys = old.keys;
        // Blocks may name nodes that the new cluster doesn't have.
        new.partitioning = Some(Partitioning { blocks: Vec::new(), ..partitioning.clone() });
    }
    // A script may have no handlers for the template's reads and writes.
    if let Some(client) = old.clients.first().filter(|_| old.protocol.script.is_some()) {
        new.clients.iter_mut().for_each(|new| new.mix = client.mix);
    }
    new.clients.iter_mut().for_each(|client| client.failover = Failover::AnySite);
    if let Ok(built) =
        netsplit_scenario::build(&Scenario { partitioning: None, script: Vec::new(), ..old.clone() })
    {
        fit_updates(&mut new, &(built.entry.calls)(&built.configuration));
    }
    new.clamp_counts();
    mode_of(&workspace.runs[side]).inspect(|mode| mode.apply(&mut new));
    templates::fit_to_distances(&mut new);
    let old_timeouts = Timeouts::of(&workspace.runs[side].session);

    if workspace.allows(side, Lock::Protocol) && workspace.allows(side, Lock::Move) && workspace.reload(new) {
        workspace.example = None;
        workspace.warm_up();
        workspace.push_address();
        timeouts::report_refit(workspace, old_timeouts);
    }
}
