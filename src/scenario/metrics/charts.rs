//! Extracts plain data for charts. Each series covers a window, so that a chart matches the metrics next to it.

use std::collections::BTreeMap;

use netsplit_sim::history::CallKind;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use super::{Metrics, Point, PointOutcome, Traffic};
use crate::metrics::distribution::Distribution;

/// A duration that is sampled many times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// From call to return, of successful operations; of one kind, or of all.
    Latency(Option<CallKind>),
    /// From the call of a write until a replica shows it or a newer one, over all nodes.
    VisibleCopies,
    /// The same from its acknowledgement; 0 if the replica showed it earlier.
    VisibleCopiesAfterAck,
    /// From the call of a write until every replica shows it or a newer one.
    VisibleEverywhere,
    /// The same from its acknowledgement; 0 if all replicas showed it earlier.
    VisibleEverywhereAfterAck,
    /// For stale reads, how long the value had been out of date when the read began.
    Staleness,
}

/// A node's work in a window.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct NodeWork {
    /// The fraction of time that its workers were busy, on average.
    pub utilisation: Option<f64>,
    /// Waiting messages on average, without those it works on.
    pub queue_mean: Option<f64>,
    pub queue_max: u32,
}

impl Metrics {
    /// `None` if the window begins or ends in the thinned part of the trace.
    pub fn traffic(&self, from: Time, to: Time) -> Option<Traffic> {
        self.load.traffic(from, to)
    }

    /// `None` if the node's work takes no time, if it had none yet, or as for [`Metrics::traffic`].
    pub fn node_work(&self, node: NodeId, from: Time, to: Time) -> Option<NodeWork> {
        let work = self.work_of(node, from, to)?;
        Some(NodeWork {
            utilisation: work.utilisation,
            queue_mean: work.queue_mean,
            queue_max: work.queue_max,
        })
    }

    /// For each read that ended in the window and whose staleness is known: how many versions it was behind, and how long
    /// the value had been out of date.
    pub fn staleness_between(&self, from: Time, to: Time) -> impl Iterator<Item = (u32, Span)> {
        let places = self.places(from, to);
        let reads = self.points[places.clone()].iter().zip(&self.behind[places]);
        reads.filter_map(|(point, behind)| Some((point.versions_behind?, *behind)))
    }

    /// The indices of the points in a window.
    fn places(&self, from: Time, to: Time) -> std::ops::Range<usize> {
        let start = self.points.partition_point(|point| point.ended < from);
        start..self.points.partition_point(|point| point.ended < to).max(start)
    }

    /// Operations that ended in a window.
    pub fn points_between(&self, from: Time, to: Time) -> &[Point] {
        &self.points[self.places(from, to)]
    }

    /// The distribution of a quantity in a window. An operation counts when it ends, and a write when it becomes visible.
    pub fn distribution(&self, of: Quantity, from: Time, to: Time) -> Distribution {
        let mut spread = Distribution::default();
        let inside = |time: Time| from <= time && time < to;
        match of {
            Quantity::Latency(kind) => {
                let points = self.points_between(from, to).iter();
                let succeeded = points.filter(|point| {
                    point.outcome == PointOutcome::Success && kind.is_none_or(|kind| kind == point.kind)
                });
                succeeded.for_each(|point| spread.add(Span::from_ms_f64(point.latency_ms)));
            }
            Quantity::VisibleCopies | Quantity::VisibleCopiesAfterAck => {
                for strip in &self.visibility.writes {
                    let called = of == Quantity::VisibleCopies;
                    let since = if called { Some(strip.invoked) } else { strip.acknowledged };
                    let Some(since) = since else { continue };
                    let seen = strip.visible.iter().flatten().filter(|at| inside(**at));
                    // It was visible before its acknowledgement.
                    seen.for_each(|at| spread.add(at.since(since)));
                }
            }
            Quantity::VisibleEverywhere | Quantity::VisibleEverywhereAfterAck => {
                for strip in &self.visibility.writes {
                    let called = of == Quantity::VisibleEverywhere;
                    let since = if called { Some(strip.invoked) } else { strip.acknowledged };
                    if let (Some(since), Some(at)) =
                        (since, self.visibility.everywhere(strip).filter(|at| inside(*at)))
                    {
                        spread.add(at.since(since));
                    }
                }
            }
            Quantity::Staleness => {
                let places = self.places(from, to);
                let stale = self.points[places.clone()].iter().zip(&self.behind[places]);
                let stale = stale.filter(|(point, _)| point.versions_behind.is_some_and(|behind| behind > 0));
                stale.for_each(|(_, behind)| spread.add(*behind));
            }
        }
        spread
    }

    /// How many reads of a window were how many versions behind when they began.
    pub fn versions_behind(&self, from: Time, to: Time) -> Vec<(u32, usize)> {
        let mut reads = BTreeMap::new();
        for versions in self.points_between(from, to).iter().filter_map(|point| point.versions_behind) {
            *reads.entry(versions).or_default() += 1;
        }
        reads.into_iter().collect()
    }
}
