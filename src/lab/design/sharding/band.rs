//! The content of the band above the map: where the selected key lives, the key-space bar, and the suggested split.

use netsplit_gradebook::assignment::Permission;
use netsplit_shards::Shards;
use netsplit_shards::bar::{Bar, Source};
use netsplit_shards::demand::{Demand, Split};
use netsplit_shards::headline::{self, Form, Headline};
use netsplit_shards::health::Health;
use netsplit_shards::moves::DOTTED_KEYS;
use netsplit_shards::names::Colour;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::setup::KeyPick;

use super::actions::Sharding;
use super::texts;
use crate::design::sharding::ring::hot_key;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::locks::Lock;
use crate::{describe, units};

impl Sharding {
    /// `None` if the ring shows the keys instead.
    pub fn bar(&self, workspace: &Workspace, side: Side, width: f64) -> Option<Bar> {
        let run = &workspace.runs[side];
        let shards = run.shards().filter(|_| !run.shows_ring())?;
        let (shows_results, no_health) = (workspace.shows_results(side), Health::default());
        // The settings decide this, not the measurements, so that the map doesn't jump while the run plays.
        let has_histogram =
            is_skewed(run) && workspace.page.panel.is_none() && workspace.page.allowed().details;
        // The skew is part of a question's setting, so it isn't hidden with the results.
        let demand = has_histogram.then(|| demand(run, &shards));
        let hot = hot_key(run);
        let mut bar = Bar::of(&Source {
            shards: &shards,
            names: &run.names,
            has_ranges: has_ranges(run),
            health: if shows_results { &run.shard_health } else { &no_health },
            demand: demand.as_ref(),
            spotlight: workspace.views.lit_shards(run),
            marked: if workspace.views.marked_keys(run).is_empty() {
                hot.as_slice()
            } else {
                workspace.views.marked_keys(run)
            },
            is_editable: is_editable(workspace, side),
            drag: self.drag(side).map(|drag| (drag.from, drag.to)),
            width,
        });
        // The suggested split may be the answer.
        if let Some(histogram) = bar.histogram.as_mut().filter(|_| !shows_results) {
            (histogram.split, histogram.note) = (None, None);
        }
        Some(bar)
    }
}

/// Such as `72 keys`.
pub fn key_count(shards: &Shards<'_>) -> String {
    units::count(shards.map.owners.len() as u64, texts::KEY)
}

/// Says where a hot key is, or else how evenly a ring spreads keys that are too many to draw.
pub fn remark(run: &Run) -> Option<String> {
    if let Some(key) = hot_key(run) {
        let shards = run.shards()?;
        let shard = shards.holder(key)?;
        return Some(match shard.shard.members.first().filter(|_| run.shows_ring()) {
            Some(node) => texts::hot_key_on(describe::key(key), run.node_name(*node)),
            None => texts::hot_key_in(describe::key(key), &shard.label),
        });
    }
    if !run.shows_ring() || run.moves.keys.len() <= DOTTED_KEYS {
        return None;
    }
    let owned = |node: &NodeId| run.moves.keys.iter().filter(|key| key.now == *node).count();
    let counts = || run.moves.members.iter().map(owned);
    let (fewest, most) = (counts().min()?, counts().max()?);
    (fewest < most).then(|| texts::keys_per_node(fewest, most))
}

/// The key that the headline is about, and whether it stands for its shard.
fn subject(run: &Run) -> Option<(Key, bool)> {
    run.pointed.subject().or_else(|| Some((run.lit_key()?.history.key, false)))
}

/// The location of the key or the shard that the user points at, has selected or is watching.
pub fn location(workspace: &Workspace, side: Side) -> Option<Headline> {
    let run = &workspace.runs[side];
    headline::location(
        &run.shards()?,
        subject(run)?,
        &run.map_names(),
        form(run),
        workspace.shows_results(side),
    )
}

/// The colour of the one shard that the headline names.
pub fn headline_colour(workspace: &Workspace, side: Side) -> Option<Colour> {
    let run = &workspace.runs[side];
    let shards = run.shards()?;
    let shard = match workspace.views.spotlight().map(|spotlight| &spotlight.shards[..]) {
        Some(&[place]) => shards.at(place),
        Some(_) => None,
        None => shards.holder(subject(run)?.0),
    };
    shard.map(|shard| shard.colour)
}

/// The split to offer, if one range gets far more requests than the others.
pub fn hot_split(workspace: &Workspace, side: Side) -> Option<Split> {
    let run = &workspace.runs[side];
    let is_offered = has_ranges(run) && is_editable(workspace, side) && workspace.shows_results(side);
    // Until a change has finished, the shard map still shows the problem that it solves.
    let shards = run.shards().filter(|shards| is_offered && shards.map.moves.is_empty())?;
    demand(run, &shards).hot_split(&shards)
}

pub(super) fn demand(run: &Run, shards: &Shards<'_>) -> Demand {
    let history = run.session.cluster().history();
    Demand::steady(history, shards.map, run.frame.now).quoted_for(history, shards.map, run.load.window)
}

/// Whether the band offers changes to the shards.
pub fn is_editable(workspace: &Workspace, side: Side) -> bool {
    !workspace.runs[side].is_locked(Lock::Protocol)
        && !workspace.page.forbids(Permission::Sharding)
        && workspace.page.allowed().details
}

pub fn has_ranges(run: &Run) -> bool {
    run.scheme().is_some_and(|scheme| scheme.ordered)
}

fn form(run: &Run) -> Form {
    if run.shows_ring() {
        Form::Ring
    } else if has_ranges(run) {
        Form::Ranges
    } else {
        Form::Hashed
    }
}

/// One client that goes through the keys in order, among others that don't, only fills the store.
fn is_skewed(run: &Run) -> bool {
    let clients = &run.session.scenario().clients;
    clients.iter().any(|client| match client.keys {
        KeyPick::Uniform => false,
        KeyPick::Zipf { exponent } | KeyPick::Tenants { exponent, .. } => exponent > 0.0,
        KeyPick::Sequential => clients.iter().all(|other| other.keys == KeyPick::Sequential),
        KeyPick::Growing { .. } => true,
    })
}
