//! The sentence's last phrase, which it has only while a client caches its reads.

use netsplit_sim::time::Span;

use super::{Change, Choice, texts};
use crate::state::examples;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// Each entry's id, its lifetime in milliseconds, its title and its explanation.
const ENTRIES: [(&str, u64, &str, &str); 4] = [
    ("off", 0, texts::NO_CACHE, texts::NO_CACHE_EXPLAINED),
    ("200ms", 200, texts::SHORT_CACHE, texts::SHORT_CACHE_EXPLAINED),
    ("2s", 2_000, texts::MEDIUM_CACHE, texts::MEDIUM_CACHE_EXPLAINED),
    ("10s", 10_000, texts::LONG_CACHE, texts::LONG_CACHE_EXPLAINED),
];

fn lifetimes(run: &Run) -> impl Iterator<Item = Span> {
    run.session.scenario().clients.iter().map(|client| client.cache).filter(|lifetime| *lifetime > Span::ZERO)
}

/// `None` if the caches have different lifetimes.
fn common_lifetime(run: &Run) -> Option<Span> {
    let first = lifetimes(run).next().unwrap_or(Span::ZERO);
    lifetimes(run).all(|lifetime| lifetime == first).then_some(first)
}

pub(super) fn phrase(run: &Run) -> Option<String> {
    match lifetimes(run).count() {
        0 => None,
        1 => Some(texts::A_CACHE.to_owned()),
        count => Some(texts::caches(count)),
    }
}

pub(super) fn current(run: &Run) -> Choice {
    let says = common_lifetime(run).map(|lifetime| texts::cache_for(crate::units::span(lifetime)));
    Choice::custom(says.unwrap_or_else(|| texts::MIXED_CACHES.to_owned()), "", "")
}

pub(super) fn choices(run: &Run) -> Vec<Choice> {
    let entry = |(id, ms, says, explains)| {
        let lifetime = Span::from_ms(ms);
        Choice::new(id, [says, explains, ""], common_lifetime(run) == Some(lifetime), Change::Cache(lifetime))
    };
    ENTRIES.map(entry).into()
}

/// Replays the run with this lifetime for every client that has a cache.
pub(super) fn set_lifetime(workspace: &mut Workspace, side: Side, lifetime: Span) {
    let mut scenario = workspace.runs[side].session.scenario().clone();
    for client in scenario.clients.iter_mut().filter(|client| client.cache > Span::ZERO) {
        client.cache = lifetime;
    }
    // An example's description is about its own cache.
    if examples::origin(&scenario).is_some() {
        scenario.note.clear();
    }
    workspace.edit_from_start(side, scenario);
}
