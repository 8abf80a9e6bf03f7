//! The rows of a query's waterfall that show its shards working side by side.

use std::ops::Range;

use netsplit_scenario::request_trace::{RequestTrace, Spent};
use netsplit_shards::names::Colour;
use netsplit_shards::route::Route;
use netsplit_sim::collections::sorting::InOrder;

use super::waterfall::Bar;
use super::{texts, words};
use crate::state::run::Run;
use crate::units;

/// With more shards than this, the fastest share a row.
const MOST_ROWS: usize = 12;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct FanOutRows {
    /// The shard that the query waited for longest comes last.
    pub shards: Vec<ShardRow>,
    /// The rows of the critical path that break that wait down. They come after `shards`.
    pub steps: Range<usize>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ShardRow {
    /// The shard's letter and colour. `None` for the row that several shards share.
    pub shard: Option<(String, Colour)>,
    pub label: String,
    /// Such as “15 keys”.
    pub keys: String,
    /// Such as “slowest”. It may be empty.
    pub mark: &'static str,
    pub is_missing: bool,
    pub bar: Bar,
}

impl FanOutRows {
    /// Empty unless the request is a query that a node has received.
    pub(super) fn of(run: &Run, trace: &RequestTrace, route: &Route) -> Self {
        let Some(fan_out) = route.fan_out else { return Self::default() };
        let wait = |index: usize| fan_out.wait_for(&route.branches[index]);
        let keys = |indices: &[usize]| {
            units::count(
                indices.iter().map(|index| route.branches[*index].keys.len() as u64).sum(),
                texts::KEY,
            )
        };
        let row = |index: usize| {
            let (branch, (label, mark)) =
                (&route.branches[index], route.describe_branch(index, trace, words(run, &run.map_names())));
            ShardRow {
                shard: Some((branch.label.clone(), branch.colour)),
                label,
                keys: keys(&[index]),
                mark,
                is_missing: !trace.is_pending() && branch.is_missing(),
                bar: Bar::of(
                    trace,
                    Spent::Waiting,
                    fan_out.start.since(trace.operation.invoked),
                    wait(index),
                ),
            }
        };
        let mut order: Vec<usize> = (0..route.branches.len()).collect();
        order.put_in_order_by_key(|index| (wait(*index), fan_out.slowest == Some(*index)));
        let shared = if order.len() > MOST_ROWS { order.len() + 1 - MOST_ROWS } else { 0 };
        let (fastest, others) = order.split_at(shared);
        let shared = fastest.last().map(|last| ShardRow {
            shard: None,
            label: texts::faster_shards(fastest.len()),
            keys: keys(fastest),
            mark: "",
            ..row(*last)
        });
        let first = trace.parts.partition_point(|part| part.end <= fan_out.start);
        Self {
            shards: shared.into_iter().chain(others.iter().copied().map(row)).collect(),
            steps: first..trace.parts.partition_point(|part| part.start < fan_out.end).max(first),
        }
    }
}
