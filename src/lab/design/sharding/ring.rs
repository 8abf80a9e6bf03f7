//! The hash ring beside the map, and the input on it.

use netsplit_shards::health::Health;
use netsplit_shards::ring::{Focus, Hit, Ring, Source};
use netsplit_sim::ids::Key;

use crate::state::geometry::Size;
use crate::state::run::Run;
use crate::state::run::load_view::has_hot_key;
use crate::state::run::selection::{Selected, Target};
use crate::state::run::side::Side;
use crate::state::views::Views;
use crate::state::workspace::Workspace;

/// `None` unless the run shows its ring.
pub fn ring(workspace: &Workspace, side: Side, size: Size) -> Option<Ring> {
    of_run(&workspace.runs[side], &workspace.views, workspace.shows_results(side), size)
}

/// Like [`ring`], for a run that may not be open.
pub(crate) fn of_run(
    run: &Run,
    views: &Views,
    shows_results: bool,
    Size { width, height }: Size,
) -> Option<Ring> {
    let shards = run.shards().filter(|_| run.shows_ring())?;
    let hidden = (!shows_results).then(|| (run.moves.without_change(), Health::default()));
    let (moves, health) =
        hidden.as_ref().map_or((&run.moves, &run.shard_health), |(moves, health)| (moves, health));
    let marked = match views.marked_keys(run) {
        [] => hot_key(run),
        [key] => Some(shards.map.placed_as(*key)),
        _ => None,
    };
    let focus = Focus {
        key: run.pointed.subject().map(|(key, _)| key).or(marked),
        node: run.pointed.node.or(run.selected_node()),
        lit_shards: views.lit_shards(run),
    };
    Ring::new(Source { shards: &shards, moves, health, names: &run.map_names(), focus }, width, height)
}

/// Whether the user can switch between the ring and the bar.
pub fn can_switch(workspace: &Workspace, side: Side) -> bool {
    workspace.runs[side].can_show_ring() && workspace.page.allowed().details
}

/// Switches between the ring and the bar.
pub fn show(workspace: &mut Workspace, side: Side, shows_ring: bool) {
    workspace.runs[side].prefers_ring = Some(shows_ring);
    workspace.refit(side);
}

pub fn point_at(run: &mut Run, hit: Option<Hit>) {
    let (key, node) = match hit {
        Some(Hit::Key(key)) => (Some(key), None),
        Some(Hit::Node(node)) => (None, Some(node)),
        None => (None, None),
    };
    run.pointed.point_at_key(key);
    run.pointed.node = node;
}

/// Selects a key or a node, or clears the selection if it is selected already.
pub fn select(run: &mut Run, hit: Option<Hit>) {
    point_at(run, None);
    match hit {
        Some(Hit::Key(key)) => run.pointed.toggle_key(key),
        Some(Hit::Node(node)) => {
            let is_new = run.selected_node() != Some(node);
            run.select(is_new.then(|| Selected::Target(Target::Endpoint(node.into()))));
            run.pointed.select_key(None);
        }
        None => run.pointed.select_key(None),
    }
}

/// The key that gets most of every client's requests. The settings decide this, so that its mark doesn't flicker.
pub(crate) fn hot_key(run: &Run) -> Option<Key> {
    let clients = &run.session.scenario().clients;
    (!clients.is_empty() && clients.iter().all(|client| has_hot_key(client.keys))).then_some(Key(0))
}
