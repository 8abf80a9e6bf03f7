//! Follows a run's trace, and collects the events of one key.

use netsplit_scenario::Session;
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::metrics::staleness::AcknowledgedWrites;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::ids::{EventId, Key, NodeId, OpId, Version};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Content {
    Register,
    Counter,
    Set,
}

pub(crate) struct Write {
    pub(crate) op: OpId,
    /// The nodes that have applied it, in order, each with its event.
    pub(crate) applied: Vec<(NodeId, EventId)>,
}

impl Write {
    pub(crate) fn applied_at(&self, node: NodeId) -> Option<EventId> {
        self.applied.iter().find(|(one, _)| *one == node).map(|(_, event)| *event)
    }

    fn shares_a_node_with(&self, other: &Self) -> bool {
        self.applied.iter().any(|(node, _)| other.applied_at(*node).is_some())
    }
}

pub(crate) struct KeyHistory {
    pub(crate) key: Key,
    pub(crate) content: Content,
    /// Whether the protocol's versions say which of two values is newer.
    has_versions: bool,
    /// In the order of their calls.
    pub(crate) writes: Vec<Write>,
    /// The requests that the user or the script sent, in order. If some have been chosen, it has those instead.
    pub(crate) requests: Vec<OpId>,
    /// The requests that an explanation is about, which may be the workload's. Otherwise it is empty.
    pub(crate) chosen: Vec<OpId>,
    /// Those of them that were stale reads.
    stale: Vec<OpId>,
    /// Whether the workload uses the key too.
    pub(crate) is_busy: bool,
    /// The time of the key's latest event.
    pub(crate) changed: Time,
    acknowledged: AcknowledgedWrites,
    /// The length of the trace that has been read.
    seen: usize,
}

fn has_versions(session: &Session) -> bool {
    session.scenario().protocol.script.is_none() && session.has_registers()
}

impl KeyHistory {
    pub(crate) fn new(session: &Session, key: Key) -> Self {
        Self {
            key,
            content: Content::Register,
            has_versions: has_versions(session),
            writes: Vec::new(),
            requests: Vec::new(),
            chosen: Vec::new(),
            stale: Vec::new(),
            is_busy: false,
            changed: Time::ZERO,
            acknowledged: AcknowledgedWrites::default(),
            seen: 0,
        }
    }

    pub(crate) fn continues(&self, session: &Session, key: Key) -> bool {
        (self.key, self.has_versions) == (key, has_versions(session))
            && self.seen <= session.cluster().trace().len()
    }

    /// Reads the new events, and returns whether any was about the key.
    pub(crate) fn follow(&mut self, cluster: &Cluster) -> bool {
        let (history, mut has_changed) = (cluster.history(), false);
        for (id, event) in cluster.trace().numbered(self.seen) {
            let operations = match event.kind {
                EventKind::Invoked { op } | EventKind::Returned { op } => op.index()..op.index() + 1,
                EventKind::Visible { op, key, .. } if key == self.key => op.index()..op.index() + 1,
                EventKind::Asked { query } | EventKind::Told { query } => {
                    let query = &history.queries[query.0 as usize];
                    query.first.index()..query.first.index() + query.parts as usize
                }
                _ => continue,
            };
            for operation in history.operations.get(operations).unwrap_or_default() {
                if operation.call.key() == self.key {
                    self.add(id, event, operation);
                    (self.changed, has_changed) = (event.at, true);
                }
            }
        }
        self.seen = cluster.trace().len();
        has_changed
    }

    fn add(&mut self, id: EventId, event: &Event, operation: &Operation) {
        let op = operation.id;
        match event.kind {
            EventKind::Invoked { .. } | EventKind::Asked { .. } => {
                // A client starts the requests of its workload without a cause.
                let is_workload = event.cause == EventId::NONE;
                self.is_busy |= is_workload;
                if self.chosen.contains(&op)
                    || self.chosen.is_empty() && !is_workload && operation.query.is_none()
                {
                    self.requests.push(op);
                }
                match operation.call {
                    Call::Read { .. } => return,
                    Call::Add { .. } => self.content = Content::Counter,
                    Call::Insert { .. } | Call::Remove { .. } => self.content = Content::Set,
                    Call::Write { .. } | Call::Cas { .. } => {}
                }
                self.writes.push(Write { op, applied: Vec::new() });
            }
            EventKind::Visible { node, .. } => {
                if let Some(index) = self.position(op) {
                    self.writes[index].applied.push((node, id));
                }
            }
            _ => match (operation.outcome, operation.version) {
                (_, Some(version)) if is_acknowledged(operation) => {
                    self.acknowledged.add(operation, version, event.at);
                }
                (Outcome::Read(None), _) | (Outcome::Read(_) | Outcome::Values(_), Some(_))
                    if self.requests.binary_search(&op).is_ok() && self.misses_a_write(operation) =>
                {
                    self.stale.push(op);
                }
                _ => {}
            },
        }
    }

    fn position(&self, op: OpId) -> Option<usize> {
        self.writes.binary_search_by_key(&op, |write| write.op).ok()
    }

    pub(crate) fn write(&self, op: OpId) -> Option<&Write> {
        self.position(op).map(|index| &self.writes[index])
    }

    /// Whether a write replaces the value, so that a value can be old.
    pub(crate) fn is_register(&self) -> bool {
        self.has_versions && self.content == Content::Register
    }

    fn misses_a_write(&self, read: &Operation) -> bool {
        self.is_register() && self.acknowledged.staleness(read).versions > 0
    }

    pub(crate) fn is_stale(&self, read: OpId) -> bool {
        self.stale.contains(&read)
    }

    /// Whether the meters would count a read as stale if it began now and returned this version.
    pub(crate) fn is_old(&self, cluster: &Cluster, version: Option<Version>) -> bool {
        cluster.history().operations.last().is_some_and(|any| {
            self.misses_a_write(&Operation { version, invoked_event: EventId(self.seen as u32), ..*any })
        })
    }

    /// Whether two writes have spread to separate sets of nodes, and no write between them connects those sets.
    pub(super) fn are_concurrent(&self, one: OpId, other: OpId) -> bool {
        let Some((first, last)) = self.position(one.min(other)).zip(self.position(one.max(other))) else {
            return false;
        };
        let ends = [&self.writes[first], &self.writes[last]];
        ends.iter().all(|end| !end.applied.is_empty())
            && !self.writes[first..=last]
                .iter()
                .any(|write| ends.iter().all(|end| write.shares_a_node_with(end)))
    }

    /// The write that a node had applied just before this one, if it is among the latest.
    pub(crate) fn replaced_by(&self, op: OpId, node: NodeId) -> Option<OpId> {
        const LATEST: usize = 16;
        let end = self.write(op)?.applied_at(node)?;
        let applied = self
            .writes
            .iter()
            .rev()
            .take(LATEST)
            .filter_map(|write| Some((write.applied_at(node)?, write.op)));
        applied.filter(|(event, _)| *event < end).max().map(|(_, op)| op)
    }
}
