//! Computes the metrics of a run, incrementally, from its trace and history as the playhead advances.
//!
//! An operation counts when it ends, and a write when it becomes visible. Quantiles are exact, by nearest rank. The
//! result depends only on the events so far, and not on how many calls it took to process them.

pub(crate) mod attribution;
pub mod availability;
pub(crate) mod catalogue;
mod charts;
pub mod csv;
pub mod difference;
pub mod distribution;
pub(crate) mod load;
pub mod lost_writes;
pub mod meters;
mod presence;
pub(crate) mod queries;
pub(crate) mod queueing;
pub(crate) mod samples;
pub mod sharding;
pub mod staleness;
pub(crate) mod tally;
mod texts;
mod values;
pub(crate) mod visibility;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::Replicas;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::history::{Call, CallKind, History, Operation, Outcome, QueryId};
use netsplit_sim::ids::{ClientId, Key, NodeId, Version};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

use crate::build::TimedAction;
use crate::metrics::availability::{MedianLatencies, Outages};
use crate::metrics::load::Load;
use crate::metrics::lost_writes::{LostWrites, WritesAtRisk};
use crate::metrics::queueing::{Batches, Queueing, Work};
use crate::metrics::sharding::Sharding;
use crate::metrics::staleness::{AcknowledgedWrites, Staleness};
use crate::metrics::tally::{CurrentState, Tally};
use crate::metrics::visibility::{Found, Visibility};
use crate::model::Scenario;

use presence::Presence;
use queries::{Jobs, Queries};

pub use charts::{NodeWork, Quantity};
pub use csv::Series;
pub use load::Traffic;
pub use queries::QueryPoint;
pub use values::{Metric, Point, PointOutcome};
pub use visibility::WriteVisibility;

#[derive(Debug, Default)]
pub struct Metrics {
    nodes: Vec<String>,
    clients: Vec<String>,
    /// How many events of the trace have been processed.
    seen: usize,
    now: Time,
    /// Whether the last manual change to the shards was refused. Only the session can tell.
    pub(crate) is_reshape_refused: bool,
    points: Vec<Point>,
    /// By point: how long a stale read's value had been out of date.
    behind: Vec<Span>,
    visibility: Visibility,
    acknowledged: BTreeMap<Key, AcknowledgedWrites>,
    /// Keys that hold counters or sets.
    gathering: BTreeSet<Key>,
    /// The time from which a write doesn't replace the key's value, so that versions don't show which writes a value has.
    pub(crate) no_registers_since: Option<Time>,
    /// Whether the protocol is a script, whose versions don't say in which order it applied concurrent writes.
    is_scripted: bool,
    tally: Tally,
    /// Only if the data is sharded.
    queries: Option<Queries>,
    pub(crate) load: Load,
    /// The median latencies, by client.
    usual: Vec<MedianLatencies>,
    felt: Outages,
    jobs: Jobs,
    presence: Presence,
    /// How many finished queries and rounds are in the tally.
    counted: (usize, usize),
    list: Vec<Metric>,
    found: Vec<Found>,
}

impl Metrics {
    pub fn new(nodes: Vec<String>, clients: Vec<String>) -> Self {
        let tally = Tally::new(nodes.len(), clients.len());
        let visibility = Visibility::new(nodes.len());
        let load = Load::new(Queueing::new(nodes.iter().map(|_| 1)));
        Self { nodes, clients, tally, visibility, load, ..Self::default() }
    }

    /// Empty metrics for a scenario, with its nodes' workers and prices and its clients' paces.
    pub fn of(scenario: &Scenario, is_sharded: bool) -> Self {
        let nodes = scenario.nodes.iter().map(|node| node.name.clone()).collect();
        let clients = scenario.clients.iter().map(|client| client.name.clone()).collect();
        Self {
            is_scripted: scenario.protocol.script.is_some(),
            queries: is_sharded.then(Queries::default),
            load: Load::of(scenario),
            visibility: Visibility::new(if is_sharded {
                scenario.nodes.len()
            } else {
                scenario.initial_size().into()
            }),
            jobs: Jobs::new(scenario.clients.iter().map(|client| client.pace).collect()),
            presence: Presence::of(scenario),
            ..Self::new(nodes, clients)
        }
    }

    /// Processes the events since the last call. After a rewind, start from [`Metrics::of`].
    pub fn observe(&mut self, cluster: &Cluster, script: &[TimedAction]) {
        self.load.observe(cluster, cluster.extent());
        self.observe_operations(cluster, script);
    }

    /// Like [`Self::observe`], but it leaves the load of the nodes for later.
    pub(crate) fn observe_operations(&mut self, cluster: &Cluster, script: &[TimedAction]) {
        let history = cluster.history();
        self.presence.observe(cluster);
        for (id, event) in cluster.trace().numbered(self.seen) {
            while let Some(node) = self.presence.next_departure(event.at) {
                self.node_left(node);
            }
            self.event(event, history);
            self.jobs.event(event, history, script);
            if let Some(queries) = &mut self.queries {
                queries.event(id, event, history);
            }
        }
        self.seen = cluster.trace().len();
    }

    pub fn refresh(
        &mut self,
        frame: &Frame,
        cluster: &Cluster,
        sharding: Option<Sharding>,
        lost_writes: &LostWrites,
        at_risk: &WritesAtRisk,
    ) {
        let (history, totals) = (cluster.history(), cluster.totals());
        self.now = frame.now;
        let instant = CurrentState {
            pending: frame.clients.iter().map(|client| client.pending).sum(),
            diverged: diverged_keys(frame),
            siblings: self.siblings(frame),
            is_scripted: self.is_scripted,
            unseen: self.unseen_writes(frame, history, at_risk),
            thrown_away: lost_writes.discarded.len(),
            overwritten: lost_writes.overwritten.len(),
            bytes: totals.bytes - totals.control_bytes,
            dropped: totals.dropped,
            sharding,
            is_reshape_refused: self.is_reshape_refused,
        };
        self.take_ended();
        (self.tally.messages, self.tally.control_messages) = (Some(totals.messages), totals.control_messages);
        (self.tally.elapsed, self.tally.price) =
            (Span(self.now.0), self.presence.price(Time::ZERO, self.now));
        self.usual = self.tally.median_latencies();
        self.felt = self.outages(history, |_| true);
        self.tally.by_time = self.felt.between(Time::ZERO, Time::MAX);
        (self.tally.works, self.tally.gathered) = self.work(Time::ZERO, Time::MAX);
        self.list = self.tally.list(&self.nodes, &self.clients, Some(&instant));
    }

    /// Every metric of the whole run so far, in the order of display.
    pub fn list(&self) -> &[Metric] {
        &self.list
    }

    pub fn get(&self, name: &str) -> Option<&Metric> {
        self.list.iter().find(|metric| metric.name == name)
    }

    pub fn value(&self, name: &str) -> Option<f64> {
        self.get(name).and_then(|metric| metric.value)
    }

    /// The metrics of the operations that ended or became visible in a window. Metrics of the current state or of the
    /// whole run are left out.
    pub fn window(&self, from: Time, to: Time) -> Vec<Metric> {
        let mut tally = Tally::new(self.nodes.len(), self.clients.len());
        let start = self.points.partition_point(|point| point.ended < from);
        let end = self.points.partition_point(|point| point.ended < to).max(start);
        for (point, behind) in self.points[start..end].iter().zip(&self.behind[start..end]) {
            tally.add_point(point, *behind);
        }
        let inside = |time: &Time| from <= *time && *time < to;
        for strip in &self.visibility.writes {
            for (n, at) in strip.visible.iter().enumerate() {
                if let Some(at) = at.filter(inside) {
                    tally.add_visible(strip, NodeId(n as u16), at);
                }
            }
            if let Some(at) = self.visibility.everywhere(strip).filter(inside) {
                tally.add_everywhere(strip, at);
            }
            if let Some(told) = strip.acknowledged {
                tally.acknowledged += usize::from(inside(&told));
                for (node, at) in self.visibility.replicas(strip) {
                    tally.missing[node.index()] += usize::from(told < to && at.is_none_or(|at| at >= to));
                }
            }
        }
        (tally.sharded.is_sharded, tally.sharded.has_jobs) = (self.queries.is_some(), self.jobs.is_any());
        for point in self.queries().iter().filter(|point| inside(&point.ended)) {
            tally.add_query(point);
            let messages = self.queries.as_ref().map_or(0, |queries| queries.messages(point.query));
            tally.sharded.messages[queries::kind_index(point.many)] += u64::from(messages);
        }
        self.jobs.done.iter().filter(|(at, ..)| inside(at)).for_each(|(.., took)| tally.add_job(*took));
        tally.by_time = self.felt.between(from, to);
        (tally.works, tally.gathered) = self.work(from, to);
        let sent = self.traffic(from, to);
        (tally.messages, tally.control_messages) =
            (sent.map(|sent| sent.messages), sent.unwrap_or_default().control_messages);
        (tally.elapsed, tally.price) =
            (to.min(self.now).since(from), self.presence.price(from, to.min(self.now)));
        tally.list(&self.nodes, &self.clients, None)
    }

    /// The clients' outages, based on operations of the selected kinds.
    pub fn outages(&self, history: &History, has: impl Fn(CallKind) -> bool) -> Outages {
        Outages::new(history, self.now, &self.usual, has)
    }

    /// Finished operations, in the order of their ends.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// Every write, compare-and-set, addition and insertion, in the order of the calls. No copy can show a removal.
    pub fn writes(&self) -> &[WriteVisibility] {
        &self.visibility.writes
    }

    /// When each node showed a write. It leaves out the nodes that joined after the write, or left without it.
    pub fn visible_at(&self, write: &WriteVisibility) -> impl Iterator<Item = (NodeId, Option<Time>)> {
        self.visibility.replicas(write)
    }

    /// Finished queries, in the order of their ends.
    pub fn queries(&self) -> &[QueryPoint] {
        self.queries.as_ref().map_or(&[], |queries| &queries.points)
    }

    /// Finished rounds of jobs: when, whose, and how long each takes including its computing.
    pub fn rounds(&self) -> &[(Time, ClientId, Span)] {
        &self.jobs.done
    }

    /// The work of the nodes in a window, and the batches of clients, if they send any.
    fn work(&self, from: Time, to: Time) -> (Vec<Option<Work>>, Option<Batches>) {
        let works = (0..self.nodes.len()).map(|n| self.work_of(NodeId(n as u16), from, to)).collect();
        (works, self.load.queueing.has_batches().then(|| self.load.queueing.batches(from, to)))
    }

    fn work_of(&self, node: NodeId, from: Time, to: Time) -> Option<Work> {
        Some(
            self.load.queueing.node(node).filter(|_| self.load.covers(from, to))?.between(from, to, self.now),
        )
    }

    fn take_ended(&mut self) {
        let tally = &mut self.tally.sharded;
        (tally.is_sharded, tally.has_jobs) = (self.queries.is_some(), self.jobs.is_any());
        if let Some(queries) = &self.queries {
            tally.messages = queries.messages;
            queries.points[self.counted.0..].iter().for_each(|point| self.tally.add_query(point));
            self.counted.0 = queries.points.len();
        }
        self.jobs.done[self.counted.1..].iter().for_each(|(.., took)| self.tally.add_job(*took));
        self.counted.1 = self.jobs.done.len();
    }

    fn event(&mut self, event: &Event, history: &History) {
        match event.kind {
            EventKind::Invoked { op } => {
                let Some(operation) = history.operations.get(op.index()) else { return };
                let key = operation.call.key();
                let value = match operation.call {
                    Call::Read { .. } => return,
                    Call::Remove { .. } => {
                        self.gathering.insert(key);
                        return;
                    }
                    Call::Add { .. } | Call::Insert { .. } => {
                        self.gathering.insert(key);
                        None
                    }
                    Call::Write { value, .. } | Call::Cas { to: value, .. } => Some(value),
                };
                self.visibility.invoked(op, key, value, event.at);
            }
            EventKind::Started { node } => self.visibility.started(node),
            EventKind::Visible { node, op, key } => {
                self.visibility.shown(node, op, key, event.at, &mut self.found);
                self.take_found();
            }
            EventKind::Told { query } => self.pair_returned(query, event.at, history),
            EventKind::Returned { op } => {
                if let Some(operation) = history.operations.get(op.index()) {
                    self.returned(operation, event.at);
                }
            }
            _ => {}
        }
    }

    fn returned(&mut self, operation: &Operation, at: Time) {
        let staleness = match (operation.call, operation.outcome) {
            (Call::Read { key }, Outcome::Read(value)) => {
                if let (Some(value), Some(version)) = (value, operation.version) {
                    self.visibility.read(key, value, version, &mut self.found);
                }
                self.staleness(operation, value.is_none())
            }
            // The newest of several values counts.
            (Call::Read { .. }, Outcome::Values(_)) => self.staleness(operation, false),
            _ => None,
        };
        let point = Point {
            op: operation.id,
            client: operation.client,
            node: operation.node,
            kind: operation.call.kind(),
            ended: at,
            latency_ms: at.since(operation.invoked).as_ms(),
            outcome: match operation.outcome {
                outcome if outcome.is_success() => PointOutcome::Success,
                Outcome::Refused(_) => PointOutcome::Refused,
                _ => PointOutcome::Unknown,
            },
            versions_behind: staleness.map(|staleness| staleness.versions),
        };
        let behind = staleness.unwrap_or_default().behind;
        self.points.push(point);
        self.behind.push(behind);
        self.tally.add_point(&point, behind);
        if let Some(write) = self.visibility.find(operation.id) {
            self.write_returned(write, operation, at);
        }
        self.take_found();
    }

    /// The writes of a pair are not operations of their own, but a read that misses them is stale.
    fn pair_returned(&mut self, query: QueryId, at: Time, history: &History) {
        let Some(query) = history.queries.get(query.0 as usize) else { return };
        let parts = query.first.index()..query.first.index() + query.parts as usize;
        for part in history.operations.get(parts).unwrap_or_default() {
            if let (Outcome::Written, Some(version)) = (part.outcome, part.version) {
                let writes = self.acknowledged.entry(part.call.key()).or_default();
                writes.add(part, version, at);
            }
        }
    }

    /// `None` if the staleness can't be determined.
    fn staleness(&self, read: &Operation, found_nothing: bool) -> Option<Staleness> {
        let key = read.call.key();
        let is_register = self.no_registers_since.is_none_or(|since| read.returned < Some(since));
        if !is_register || self.gathering.contains(&key) || (read.version.is_none() && !found_nothing) {
            return None;
        }
        let of = |writes: &AcknowledgedWrites| {
            if self.is_scripted { writes.staleness_in_real_time(read) } else { writes.staleness(read) }
        };
        Some(self.acknowledged.get(&key).map(of).unwrap_or_default())
    }

    /// Keys with several values on some running node; sets don't count.
    fn siblings(&self, frame: &Frame) -> usize {
        if self.no_registers_since.is_some() {
            return 0;
        }
        let mut keys = BTreeSet::new();
        for node in frame.nodes.iter().filter(|node| node.status != Status::Down) {
            let views = node.replica.keys.windows(2).filter(|pair| pair[0].key == pair[1].key);
            keys.extend(views.map(|pair| pair[0].key));
        }
        keys.difference(&self.gathering).count()
    }

    /// Counts the acknowledged writes that are newer than every replica. A replica that is down counts too, unless the cluster
    /// may discard what it has of a key.
    fn unseen_writes(&self, frame: &Frame, history: &History, at_risk: &WritesAtRisk) -> usize {
        if self.no_registers_since.is_some() {
            return 0;
        }
        let mut newest: BTreeMap<Key, Version> = BTreeMap::new();
        let keys_at_risk: BTreeSet<Key> =
            at_risk.risks.keys().map(|op| history.operations[op.index()].call.key()).collect();
        for node in &frame.nodes {
            let counts = |key: Key| node.status != Status::Down || !keys_at_risk.contains(&key);
            for view in node.replica.keys.iter().filter(|view| counts(view.key)) {
                let known = newest.entry(view.key).or_insert(view.version);
                *known = (*known).max(view.version);
            }
        }
        let unseen =
            |(key, writes): (&Key, &AcknowledgedWrites)| writes.count_above(newest.get(key).copied());
        let registers = self.acknowledged.iter().filter(|(key, _)| !self.gathering.contains(key));
        registers.map(unseen).sum()
    }

    fn write_returned(&mut self, write: usize, operation: &Operation, at: Time) {
        let acknowledged = matches!(operation.outcome, Outcome::Written | Outcome::Swapped);
        if acknowledged {
            // Writes that were visible before the acknowledgement count as 0.
            let strip = &self.visibility.writes[write];
            for (node, visible) in self.visibility.replicas(strip) {
                match visible {
                    Some(_) => self.tally.add_after_acknowledgement(node, Span::ZERO),
                    None => self.tally.missing[node.index()] += 1,
                }
            }
            if self.visibility.everywhere(strip).is_some() {
                self.tally.add_everywhere_after_acknowledgement(Span::ZERO);
            }
            self.tally.acknowledged += 1;
            if let Some(version) = operation.version {
                let writes = self.acknowledged.entry(operation.call.key()).or_default();
                writes.add(operation, version, at);
            }
            self.visibility.acknowledged(write, at, operation.version, &mut self.found);
        }
    }

    fn node_left(&mut self, node: NodeId) {
        self.tally.missing[node.index()] = 0;
        for write in self.visibility.left(node) {
            let strip = &self.visibility.writes[write];
            if let Some(at) = self.visibility.everywhere(strip) {
                self.tally.add_everywhere(strip, at);
            }
        }
    }

    fn take_found(&mut self) {
        for Found { write, node, everywhere } in self.found.drain(..) {
            let strip = &self.visibility.writes[write];
            let Some(at) = strip.visible[node.index()] else { continue };
            self.tally.add_visible(strip, node, at);
            if everywhere && let Some(at) = self.visibility.everywhere(strip) {
                self.tally.add_everywhere(strip, at);
            }
            if strip.acknowledged.is_some() {
                self.tally.missing[node.index()] -= 1;
            }
        }
    }
}

/// How many keys the running replicas disagree on. Only a key's own replicas count. The order of
/// several values does not matter.
fn diverged_keys(frame: &Frame) -> usize {
    let replicas = Replicas::from_frame(frame, false).replicas;
    let keys: BTreeSet<Key> = gathered(replicas.iter().flat_map(|replica| replica.values.keys().copied()));
    let differ = |key: &&Key| {
        let mut holders = replicas.iter().filter(|replica| replica.live && replica.is_holder(**key));
        let first = holders.next();
        first.is_some_and(|first| holders.any(|other| other.values_of(**key) != first.values_of(**key)))
    };
    keys.iter().filter(differ).count()
}
