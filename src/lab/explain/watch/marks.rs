//! Notices the moments of a recovery that the trace doesn't record, while the tape replays the run: a log entry that is
//! replaced, a hint that is stored, and a message that brings a replica a write which it had missed.

use netsplit_protocols::profile::recovery::{Mechanism, NoteRole};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Shape, Status};
use netsplit_sim::ids::{EventId, Key, MessageId, NodeId, OpId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use super::tape::Track;
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::values::copies::Held;
use crate::state::run::values::history::KeyHistory;

/// The number of recent writes that are looked for in each node's log.
const LOGGED: usize = 6;

#[derive(Clone, Debug)]
pub(crate) struct Repair {
    pub(super) from: NodeId,
    pub(super) message: MessageId,
    pub(super) mechanism: Mechanism,
    pub(super) sent: Time,
    pub(super) sent_event: EventId,
    /// The receiver's values before, the sender's, and the receiver's afterwards.
    pub(super) values: [Vec<Held>; 3],
}

#[derive(Clone, Debug)]
pub(super) enum Change {
    Logged(OpId),
    Replaced(OpId),
    /// The write that the node now keeps for another replica, if any.
    Hint(Option<(OpId, NodeId)>),
    Repaired(Repair),
    /// A read's coordinator has replaced its own values with these.
    RepairedItself(Vec<Held>),
}

#[derive(Clone, Debug)]
pub(crate) struct Mark {
    pub(super) at: Time,
    pub(super) event: EventId,
    pub(super) node: NodeId,
    pub(super) change: Change,
}

#[derive(Default)]
pub(super) struct Marks {
    pub(super) all: Vec<Mark>,
    logged: Vec<(NodeId, OpId)>,
    seen: usize,
    /// The delivery in the latest step, if its message can repair a copy.
    handler: Option<(EventId, Event)>,
    /// The node that started a read repair in the latest step.
    coordinator: Option<NodeId>,
}

impl Marks {
    pub(super) fn new(run: &Run, cluster: &Cluster, key: Key) -> Self {
        let mut marks = Self { seen: cluster.trace().len(), ..Self::default() };
        if run.session.profile().recovery.notes.iter().any(|(_, role)| *role == NoteRole::ChangedHints) {
            run.frame.nodes.iter().for_each(|node| marks.look_for_hint(cluster, node.id, key));
        }
        marks
    }

    fn add(&mut self, cluster: &Cluster, node: NodeId, change: Change) {
        let event = self.handler.map_or(EventId(self.seen.saturating_sub(1) as u32), |(id, _)| id);
        self.all.push(Mark { at: cluster.now(), event, node, change });
    }

    /// Reads the events of one step of the replay. Returns whether a message may have repaired a copy.
    pub(super) fn follow(&mut self, run: &Run, cluster: &Cluster, key: Key) -> bool {
        let events = cluster.trace().numbered(std::mem::replace(&mut self.seen, cluster.trace().len()));
        (self.handler, self.coordinator) = (None, None);
        for (id, event) in events {
            match event.kind {
                EventKind::Delivered { label, .. } if run.roles.mechanism(label).is_some() => {
                    self.handler = Some((id, *event));
                }
                EventKind::Noted { node, note } if run.roles.note(note) == Some(NoteRole::ChangedHints) => {
                    self.look_for_hint(cluster, node, key);
                }
                EventKind::Noted { node, note }
                    if run.roles.note(note) == Some(NoteRole::RepairedAfterRead) =>
                {
                    self.coordinator = Some(node);
                }
                _ => {}
            }
        }
        self.handler.is_some() || self.coordinator.is_some()
    }

    fn look_for_hint(&mut self, cluster: &Cluster, node: NodeId, key: Key) {
        let columns = cluster.inspect(node).columns;
        let mut facts = columns.iter().flat_map(|column| &column.facts).filter(|fact| fact.key == Some(key));
        let hint =
            facts.find_map(
                |fact| if let Shape::Node(owner) = fact.shape { Some((fact.op?, owner)) } else { None },
            );
        if hint != self.hint(node, Time::MAX) {
            self.add(cluster, node, Change::Hint(hint));
        }
    }

    pub(super) fn until(&self, at: Time) -> &[Mark] {
        &self.all[..self.all.partition_point(|mark| mark.at <= at)]
    }

    pub(super) fn hint(&self, node: NodeId, at: Time) -> Option<(OpId, NodeId)> {
        let mut own = self.until(at).iter().rev().filter(|mark| mark.node == node);
        own.find_map(|mark| if let Change::Hint(hint) = mark.change { Some(hint) } else { None })?
    }

    /// Call it when a node's state has changed.
    pub(super) fn look_at_log(&mut self, cluster: &Cluster, history: &KeyHistory, node: NodeId) {
        for op in history
            .writes
            .iter()
            .rev()
            .take(LOGGED)
            .map(|write| write.op)
            .filter(|_| cluster.status(node).0 == Status::Up)
        {
            match (self.logged.contains(&(node, op)), cluster.has_logged(node, op)) {
                (false, true) => {
                    self.logged.push((node, op));
                    self.add(cluster, node, Change::Logged(op));
                }
                (true, false) => {
                    self.logged.retain(|one| *one != (node, op));
                    // Otherwise the node has lost its disk.
                    if self.handler.is_some() {
                        self.add(cluster, node, Change::Replaced(op));
                    }
                }
                _ => {}
            }
        }
    }

    /// Call it after a node's track has got other values.
    pub(super) fn look_for_repair(
        &mut self,
        run: &Run,
        cluster: &Cluster,
        history: &KeyHistory,
        tracks: &[Track],
        own: &Track,
    ) -> Option<()> {
        let [.., (_, before), (_, after)] = &own.changes[..] else { return None };
        if let Some(node) = self.coordinator.filter(|node| own.owner == (*node).into()) {
            self.add(cluster, node, Change::RepairedItself(after.clone()));
        }
        let (_, event) = self.handler?;
        let EventKind::Delivered { message, from, to, label } = event.kind else { return None };
        let (mechanism, sent) = (
            run.roles.mechanism(label).filter(|_| to == own.owner)?,
            cluster.trace().get(event.cause.index())?.at,
        );
        let (from, node) = (from.node()?, to.node()?);
        // The same messages also spread a write when nothing has failed.
        let written = cluster.history().operations[history.writes.last()?.op.index()].invoked;
        let has_missed =
            run.incident().times_of(ChangeKind::Repair).any(|healed| (written..=sent).contains(&healed));
        if has_missed || !matches!(mechanism, Mechanism::Log | Mechanism::Merge) {
            let theirs = tracks
                .iter()
                .find(|track| track.owner == from.into())
                .and_then(|track| track.changes.iter().rfind(|(at, _)| *at <= sent));
            let values = [before, theirs.map_or(after, |(_, held)| held), after].map(Vec::clone);
            self.add(
                cluster,
                node,
                Change::Repaired(Repair { from, message, mechanism, sent, sent_event: event.cause, values }),
            );
        }
        Some(())
    }
}
