//! The plain values that measuring produces: a named metric, and a point for each finished operation.

use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, NodeId, OpId};
use netsplit_sim::time::Time;

#[derive(Clone, Debug, PartialEq)]
pub struct Metric {
    /// The stable name, such as `write.p50_ms` or `visible.n3.p99_ms`.
    pub name: String,
    pub title: String,
    /// `ms`, `s`, `share`, `count`, `per s`, `per ms`, `bytes`, `versions`, `ratio`, `nines`, `per hour` or `per million`.
    pub unit: &'static str,
    /// The value; `None` where there was nothing to measure.
    pub value: Option<f64>,
    pub meaning: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PointOutcome {
    /// The operation succeeded.
    Success,
    Refused,
    /// The client doesn't know whether it succeeded.
    Unknown,
}

/// A finished operation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub op: OpId,
    pub client: ClientId,
    /// The node that it was first sent to; `None` if the client answered from its cache.
    pub node: Option<NodeId>,
    pub kind: CallKind,
    pub ended: Time,
    /// From call to end.
    pub latency_ms: f64,
    pub outcome: PointOutcome,
    /// For a successful read: how many acknowledged versions it was behind when it began. Not for counters and sets,
    /// where new versions don't replace old ones.
    pub versions_behind: Option<u32>,
}
