//! The keys of all replicas side by side. Keys are rows and nodes are columns, so a replica that lags is a cell that differs from
//! its neighbours.

use std::collections::BTreeSet;

use netsplit_logs::Logs;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{KeyView, NodeFrame, Status};
use netsplit_sim::ids::{Key, NodeId, OpId, Version};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use super::Paging;
use crate::inspect::views::texts;
use crate::state::run::Run;

pub const PAGE: usize = 10;
const LOOK_BACK: usize = 4_000;

/// How a cell compares with the others of its row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Newest,
    Older,
    Missing,
    /// As new as the newest, but with other siblings or other elements of a set.
    Differs,
    /// The node will discard it as soon as it hears from the new leader.
    Doomed,
    NotHere,
}

impl State {
    /// Its name, and a symbol and a label if something is wrong.
    pub fn words(self) -> (&'static str, Option<(&'static str, &'static str)>) {
        match self {
            Self::Newest => ("newest", None),
            Self::Older => ("older", Some(("▽", texts::OLDER))),
            Self::Missing => ("missing", Some(("∅", texts::MISSING))),
            Self::Differs => ("differs", Some(("≠", texts::DIFFERS))),
            Self::Doomed => ("doomed", Some(("✕", texts::DOOMED))),
            Self::NotHere => ("not-here", None),
        }
    }
}

/// A node's values for a key, and how they compare with the other replicas.
pub type Cell<'a> = (&'a [KeyView], State);

#[derive(Clone, Debug)]
pub struct Row<'a> {
    pub key: Key,
    pub cells: Vec<Cell<'a>>,
    pub differs: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Keys<'a> {
    pub rows: Vec<Row<'a>>,
    pub from: usize,
    pub listed: usize,
    pub held: usize,
    pub differing: usize,
}

/// The current page of these nodes' keys. `logs` determines which values will be discarded.
pub fn keys<'a>(run: &Run, nodes: &[&'a NodeFrame], logs: &Logs, paging: &Paging) -> Keys<'a> {
    let mut keys = Keys::default();
    let mut left: Vec<&[KeyView]> = nodes.iter().map(|node| node.replica.keys.as_slice()).collect();
    // Merges the sorted keys of all nodes.
    while let Some(key) = left.iter().filter_map(|left| left.first()).map(|view| view.key).min() {
        let take = |left: &mut &'a [KeyView]| {
            let (cell, rest) = left.split_at(left.iter().take_while(|view| view.key == key).count());
            *left = rest;
            cell
        };
        let cells: Vec<&[KeyView]> = left.iter_mut().map(take).collect();
        let states = compare(run, nodes, key, &cells, logs);
        // A node that is down may well have old data. That doesn't count as a difference.
        let is_off =
            |(state, node): (&State, &&NodeFrame)| node.status != Status::Down && state.words().1.is_some();
        let differs = states.iter().zip(nodes).any(is_off);
        keys.held += 1;
        keys.differing += usize::from(differs);
        if differs || !paging.differing || nodes.len() < 2 {
            keys.rows.push(Row { key, cells: cells.into_iter().zip(states).collect(), differs });
        }
    }
    keys.listed = keys.rows.len();
    // A list that got shorter shows its last page.
    keys.from = paging.from.min(keys.listed.saturating_sub(1)) / PAGE * PAGE;
    keys.rows.drain(..keys.from);
    keys.rows.truncate(PAGE);
    keys
}

pub fn changed(trace: &[Event], since: Time) -> BTreeSet<(NodeId, Key)> {
    let latest = trace.iter().rev().take(LOOK_BACK).take_while(|event| event.at >= since);
    let changed = latest.filter_map(|event| match event.kind {
        EventKind::Visible { node, key, .. } => Some((node, key)),
        _ => None,
    });
    changed.collect()
}

/// Compares the nodes' values of a key. The table of nodes and the table of keys both use it, so that they agree.
pub(super) fn compare(
    run: &Run,
    nodes: &[&NodeFrame],
    key: Key,
    cells: &[&[KeyView]],
    logs: &Logs,
) -> Vec<State> {
    let is_replica: Vec<bool> = nodes.iter().map(|node| run.is_replica_of(node, key)).collect();
    let owns = |place: usize| is_replica[place];
    let is_doomed =
        |place: usize| cells[place].iter().any(|view| logs.is_doomed(nodes[place].id, view.version));
    if run.is_scripted() { states_by_value(cells, &owns) } else { states(cells, &owns, &is_doomed) }
}

/// `owns` says whether a node's replica counts, and `is_doomed` whether its value will be discarded.
fn states(
    cells: &[&[KeyView]],
    owns: &dyn Fn(usize) -> bool,
    is_doomed: &dyn Fn(usize) -> bool,
) -> Vec<State> {
    let places = || (0..cells.len()).filter(|place| owns(*place));
    // Almost always all replicas hold the same value.
    if let Some([first]) = places().next().map(|place| cells[place])
        && places().all(|place| matches!(cells[place], [one] if one.op == first.op))
    {
        let state = |place| if owns(place) { State::Newest } else { State::NotHere };
        return (0..cells.len()).map(state).collect();
    }
    let held = |cell: &&[KeyView]| {
        let mut ops: Vec<OpId> = cell.iter().map(|view| view.op).collect();
        ops.put_in_order();
        (cell.iter().map(|view| view.version).max(), ops)
    };
    let held: Vec<(Option<Version>, Vec<OpId>)> = cells.iter().map(held).collect();
    let places = || places().filter(|place| !is_doomed(*place));
    let newest = places().map(|place| held[place].0).max().flatten();
    // Several replicas may hold the newest version and still differ in siblings or elements. The majority decides.
    let votes = |one: &usize| places().filter(|other| held[*other] == held[*one]).count();
    let most = places().filter(|place| held[*place].0 == newest).max_by_key(votes);
    let state = |place| match &held[place] {
        _ if !owns(place) => State::NotHere,
        _ if is_doomed(place) => State::Doomed,
        (None, _) if newest.is_some() => State::Missing,
        (mine, _) if *mine < newest => State::Older,
        mine if most.is_some_and(|most| held[most] != *mine) => State::Differs,
        _ => State::Newest,
    };
    (0..cells.len()).map(state).collect()
}

/// Like [`states`], for a script, whose versions don't say which value is newer. A value differs unless most replicas hold it.
fn states_by_value(cells: &[&[KeyView]], owns: &dyn Fn(usize) -> bool) -> Vec<State> {
    let value = |place: usize| cells[place].first().map(|view| view.value);
    let values: Vec<_> = (0..cells.len()).filter(|place| owns(*place)).filter_map(value).collect();
    let state = |place| match value(place) {
        _ if !owns(place) => State::NotHere,
        None if !values.is_empty() => State::Missing,
        Some(own) if 2 * values.iter().filter(|other| **other == own).count() <= values.len() => {
            State::Differs
        }
        _ => State::Newest,
    };
    (0..cells.len()).map(state).collect()
}

#[cfg(test)]
mod tests;
