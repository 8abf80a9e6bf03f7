//! Following a request in a sharded cluster: which request the button chooses, and what the pictures of the shards highlight.

use netsplit_shards::health::Condition;
use netsplit_shards::route::Route;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Key, OpId};
use netsplit_sim::time::Span;

use crate::state::run::Run;
use crate::state::views::Spotlight;

/// With more keys than this, the markers would hide the bar.
const MOST_MARKED: usize = 12;
/// An older request may have seen other leaders than the map shows.
const RECENT: Span = Span::from_s(2);

/// Whether the result column offers to follow a request. After a fault it has other buttons, unless a shard is selected.
pub fn is_offered(run: &Run) -> bool {
    let is_healthy = || run.shard_health.shards.iter().all(|shard| shard.condition == Condition::Working);
    !run.names.clients.is_empty() && (run.pointed.chosen.is_some() || is_healthy())
}

/// The selected key, or the keys of the selected shard. It is empty if nothing is selected.
pub(crate) fn selected_keys(run: &Run) -> Vec<Key> {
    let Some((key, shards)) = run.pointed.chosen.zip(run.shards()) else { return Vec::new() };
    let shard = shards.map.owner(key).filter(|_| run.pointed.chose_shard);
    shard.map_or_else(|| vec![key], |shard| shards.map.held(shard.id).collect())
}

/// A request for one of these keys, or for any key if there are none, that shows the cluster as it is now. A write is preferred,
/// because it involves the replicas.
pub(crate) fn recent_request(run: &Run, keys: &[Key]) -> Option<OpId> {
    let (now, script) = (run.session.now(), &run.session.scenario().script);
    let changed = script.iter().map(|step| step.at).take_while(|at| *at <= now).last();
    let is_recent =
        |one: &&Operation| now.since(one.invoked) <= RECENT && changed.is_none_or(|at| at <= one.invoked);
    let fits = |one: &&Operation| {
        one.returned.is_some()
            && !one.is_from_cache()
            && (keys.is_empty() || one.query.is_none() && keys.contains(&one.call.key()))
    };
    let all = run.session.cluster().history().operations.iter().rev().take_while(is_recent);
    // A query in progress is more typical of the workload than the write that would be sent instead.
    let query = || all.clone().find(|one| keys.is_empty() && one.query.is_some());
    let mut recent = all.clone().filter(fits);
    recent
        .clone()
        .find(|one| one.call.writes().is_some())
        .or_else(|| recent.next())
        .or_else(query)
        .map(|one| one.id)
}

pub(super) fn spotlight(run: &Run, route: &Route) -> Option<Spotlight> {
    Some(Spotlight {
        shards: route.places_in(run.shards()?.map),
        keys: if route.keys().count() <= MOST_MARKED { route.keys().collect() } else { Vec::new() },
        roles: route.roles.iter().map(|(node, role)| (*node, role.word())).collect(),
    })
}
