//! Computes when each write became visible at each replica.
//!
//! A write is visible at a replica when the replica shows it, or a newer version of the key. The trace says which write a
//! replica shows ([`netsplit_sim::trace::EventKind::Visible`]). Versions determine which of two writes is newer, but a
//! version is known only once a client has received it, in an acknowledgement or a read. So a visibility time may be
//! discovered after the fact. Until then, a write that a replica showed after another one counts as newer.
//!
//! Additions and insertions replace nothing, so a newer one says nothing about an older one. Each is visible only where
//! the trace says so.

use std::collections::BTreeMap;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::{Key, NodeId, OpId, Value, Version};
use netsplit_sim::time::Time;

/// One write, addition or insertion, and when each replica showed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteVisibility {
    pub op: OpId,
    pub key: Key,
    pub invoked: Time,
    pub acknowledged: Option<Time>,
    /// By node: when its copy first showed this write or a newer one. Without sharding, it lacks the nodes that joined later.
    pub visible: Vec<Option<Time>>,
}

impl WriteVisibility {
    /// When the last node showed it, if all have. See [`super::Metrics::visible_at`] for a run in which nodes leave.
    pub fn everywhere(&self) -> Option<Time> {
        let all: Option<Vec<Time>> = self.visible.iter().copied().collect();
        all?.into_iter().max()
    }
}

/// A write that turned out to be visible at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Found {
    pub(crate) write: usize,
    pub(crate) node: NodeId,
    /// Whether it is now visible at every node.
    pub(crate) everywhere: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Visibility {
    nodes: usize,
    /// Those of the first `nodes` nodes that have left, or haven't joined yet.
    absent: Nodes,
    /// The nodes that don't count for a write, if there are any.
    exempt: BTreeMap<OpId, Nodes>,
    pub(crate) writes: Vec<WriteVisibility>,
    facts: Vec<WriteState>,
    /// The index in `writes` of each operation that writes.
    by_op: BTreeMap<OpId, usize>,
    /// Writes whose version no client has received yet.
    unversioned: BTreeMap<(Key, Value), usize>,
    copies: BTreeMap<(NodeId, Key), ReplicaKey>,
}

/// The internal state of one write, in addition to its [`WriteVisibility`].
#[derive(Clone, Debug)]
struct WriteState {
    /// `None` for an addition or insertion.
    value: Option<Value>,
    version: Option<Version>,
    /// If its version is unknown: it is newer than this.
    newer_than: Option<Version>,
    /// Where and when a copy first showed it.
    shown: Vec<(NodeId, Time)>,
}

/// The state of one key at one replica.
#[derive(Clone, Debug, Default)]
struct ReplicaKey {
    shows: Option<usize>,
    /// The times from which it shows at least each version. Times and versions both increase.
    steps: Vec<(Time, Version)>,
    /// Writes with a version that are not visible here yet.
    waiting: BTreeMap<Version, usize>,
}

impl WriteState {
    /// A lower bound for its version.
    fn at_least(&self) -> Option<Version> {
        self.version.or(self.newer_than)
    }
}

impl ReplicaKey {
    /// Records that it shows at least `version` since `at`. Returns whether that is new information.
    fn rise(&mut self, at: Time, version: Version) -> bool {
        let place = self.steps.partition_point(|step| step.0 <= at);
        if place > 0 && self.steps[place - 1].1 >= version {
            return false;
        }
        let end = place + self.steps[place..].partition_point(|step| step.1 <= version);
        self.steps.splice(place..end, [(at, version)]);
        true
    }

    /// Since when it shows `version` or a newer one.
    fn since(&self, version: Version) -> Option<Time> {
        let place = self.steps.partition_point(|step| step.1 < version);
        self.steps.get(place).map(|step| step.0)
    }
}

impl Visibility {
    pub(crate) fn new(nodes: usize) -> Self {
        Self { nodes, ..Self::default() }
    }

    /// Counts a spare node for the writes from now on.
    pub(crate) fn started(&mut self, node: NodeId) {
        self.absent = (self.nodes as u16..node.0).map(NodeId).fold(self.absent.without(node), Nodes::with);
        self.nodes = self.nodes.max(node.index() + 1);
    }

    /// Stops waiting for a node, and returns the writes that it lacked.
    pub(crate) fn left(&mut self, node: NodeId) -> Vec<usize> {
        self.absent.insert(node);
        let lacks =
            |write: &usize| self.replicas(&self.writes[*write]).any(|replica| replica == (node, None));
        let lacked: Vec<usize> = (0..self.writes.len()).filter(lacks).collect();
        for &write in &lacked {
            self.exempt.entry(self.writes[write].op).or_default().insert(node);
        }
        lacked
    }

    pub(crate) fn replicas(&self, write: &WriteVisibility) -> impl Iterator<Item = (NodeId, Option<Time>)> {
        let exempt = self.exempt.get(&write.op).copied().unwrap_or_default();
        (0..).map(NodeId).zip(write.visible.iter().copied()).filter(move |(node, _)| !exempt.contains(*node))
    }

    /// When the last of a write's replicas showed it, if all have.
    pub(crate) fn everywhere(&self, write: &WriteVisibility) -> Option<Time> {
        self.replicas(write).try_fold(None, |latest, (_, at)| Some(latest.max(Some(at?))))?
    }

    pub(crate) fn find(&self, op: OpId) -> Option<usize> {
        self.by_op.get(&op).copied()
    }

    /// `value` is `None` for an addition or insertion.
    pub(crate) fn invoked(&mut self, op: OpId, key: Key, value: Option<Value>, at: Time) {
        let index = self.writes.len();
        let visible = vec![None; self.nodes];
        self.writes.push(WriteVisibility { op, key, invoked: at, acknowledged: None, visible });
        self.facts.push(WriteState { value, version: None, newer_than: None, shown: Vec::new() });
        self.by_op.insert(op, index);
        if !self.absent.is_empty() {
            self.exempt.insert(op, self.absent);
        }
        if let Some(value) = value {
            self.unversioned.insert((key, value), index);
        }
    }

    pub(crate) fn shown(&mut self, node: NodeId, op: OpId, key: Key, at: Time, found: &mut Vec<Found>) {
        let Some(write) = self.find(op) else { return };
        if self.facts[write].value.is_none() {
            return self.see(write, node, at, found);
        }
        let copy = self.copies.entry((node, key)).or_default();
        let before = copy.shows.replace(write);
        if self.facts[write].shown.iter().all(|(shown_at, _)| *shown_at != node) {
            self.facts[write].shown.push((node, at));
        }
        self.see(write, node, at, found);
        if let Some(older) = before.and_then(|before| self.facts[before].at_least()) {
            self.newer_than(write, older, found);
        }
        if let Some(version) = self.facts[write].at_least() {
            self.rise(node, key, at, version, found);
        }
    }

    /// A client learns that its write took effect, and at which version.
    pub(crate) fn acknowledged(
        &mut self,
        write: usize,
        at: Time,
        version: Option<Version>,
        found: &mut Vec<Found>,
    ) {
        self.writes[write].acknowledged = Some(at);
        if let Some(version) = version {
            self.versioned(write, version, found);
        }
    }

    pub(crate) fn read(&mut self, key: Key, value: Value, version: Version, found: &mut Vec<Found>) {
        if let Some(&write) = self.unversioned.get(&(key, value)) {
            self.versioned(write, version, found);
        }
    }

    fn versioned(&mut self, write: usize, version: Version, found: &mut Vec<Found>) {
        let Some(value) = self.facts[write].value else { return };
        if self.facts[write].version.is_some() {
            return;
        }
        self.facts[write].version = Some(version);
        let key = self.writes[write].key;
        self.unversioned.remove(&(key, value));
        for n in 0..self.writes[write].visible.len() {
            if self.writes[write].visible[n].is_some() {
                continue;
            }
            let node = NodeId(n as u16);
            let copy = self.copies.entry((node, key)).or_default();
            match copy.since(version) {
                Some(since) => self.see(write, node, since, found),
                None => {
                    copy.waiting.insert(version, write);
                }
            }
        }
        for (node, at) in self.facts[write].shown.clone() {
            self.rise(node, key, at, version, found);
        }
    }

    fn newer_than(&mut self, write: usize, older: Version, found: &mut Vec<Found>) {
        let facts = &mut self.facts[write];
        if facts.version.is_some() || facts.newer_than.is_some_and(|known| known >= older) {
            return;
        }
        facts.newer_than = Some(older);
        let key = self.writes[write].key;
        for (node, at) in self.facts[write].shown.clone() {
            self.rise(node, key, at, older, found);
        }
    }

    /// A node's copy shows at least this version, and so all writes that are not newer.
    fn rise(&mut self, node: NodeId, key: Key, at: Time, version: Version, found: &mut Vec<Found>) {
        let copy = self.copies.entry((node, key)).or_default();
        if !copy.rise(at, version) {
            return;
        }
        let mut reached = Vec::new();
        while let Some(first) = copy.waiting.first_entry().filter(|first| *first.key() <= version) {
            reached.push(first.remove());
        }
        for write in reached {
            self.record(write, node, at, found);
        }
    }

    fn see(&mut self, write: usize, node: NodeId, at: Time, found: &mut Vec<Found>) {
        self.record(write, node, at, found);
        if let Some(version) = self.facts[write].version
            && let Some(copy) = self.copies.get_mut(&(node, self.writes[write].key))
        {
            copy.waiting.remove(&version);
        }
    }

    fn record(&mut self, write: usize, node: NodeId, at: Time, found: &mut Vec<Found>) {
        let strip = &mut self.writes[write];
        let is_exempt = self.exempt.get(&strip.op).is_some_and(|exempt| exempt.contains(node));
        if !is_exempt && let Some(visible @ None) = strip.visible.get_mut(node.index()) {
            // A copy may have shown a newer version before this write was even called.
            *visible = Some(at.max(strip.invoked));
            found.push(Found { write, node, everywhere: self.everywhere(&self.writes[write]).is_some() });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: Key = Key(0);

    fn version(counter: u64) -> Version {
        Version { counter, node: NodeId(0) }
    }

    fn run(nodes: usize) -> (Visibility, Vec<Found>) {
        let mut visibility = Visibility::new(nodes);
        for op in 0..3 {
            visibility.invoked(OpId(op), KEY, Some(Value(u64::from(op) + 1)), Time(u64::from(op)));
        }
        (visibility, Vec::new())
    }

    #[test]
    fn a_newer_version_makes_older_writes_visible() {
        let (mut v, mut found) = run(2);
        v.shown(NodeId(0), OpId(0), KEY, Time(10), &mut found);
        v.acknowledged(0, Time(11), Some(version(1)), &mut found);
        v.shown(NodeId(0), OpId(1), KEY, Time(20), &mut found);
        v.acknowledged(1, Time(21), Some(version(2)), &mut found);
        assert_eq!(v.writes[0].visible, [Some(Time(10)), None]);
        v.shown(NodeId(1), OpId(1), KEY, Time(30), &mut found);
        assert_eq!(v.writes[0].visible, [Some(Time(10)), Some(Time(30))]);
        assert_eq!(v.writes[1].visible, [Some(Time(20)), Some(Time(30))]);
        assert_eq!(found.len(), 4);
    }

    #[test]
    fn a_version_that_is_told_later_counts_from_when_it_was_shown() {
        let (mut v, mut found) = run(2);
        v.acknowledged(0, Time(5), Some(version(1)), &mut found);
        v.shown(NodeId(1), OpId(1), KEY, Time(30), &mut found);
        assert_eq!(v.writes[0].visible[1], None, "nobody knows yet which is newer");
        v.acknowledged(1, Time(90), Some(version(2)), &mut found);
        assert_eq!(v.writes[0].visible[1], Some(Time(30)));
        // The other way round: the older one is acknowledged last.
        v.acknowledged(2, Time(95), Some(version(0)), &mut found);
        assert_eq!(v.writes[2].visible[1], Some(Time(30)));
    }

    #[test]
    fn an_unacknowledged_write_is_newer_than_what_it_replaced() {
        let (mut v, mut found) = run(2);
        v.shown(NodeId(0), OpId(0), KEY, Time(10), &mut found);
        v.acknowledged(0, Time(11), Some(version(1)), &mut found);
        v.shown(NodeId(1), OpId(1), KEY, Time(15), &mut found);
        assert_eq!(v.writes[0].visible[1], None);
        v.shown(NodeId(0), OpId(1), KEY, Time(20), &mut found);
        assert_eq!(v.writes[0].visible[1], Some(Time(15)));
    }

    #[test]
    fn a_read_tells_the_version_of_a_write_that_was_never_acknowledged() {
        let (mut v, mut found) = run(2);
        v.acknowledged(0, Time(5), Some(version(1)), &mut found);
        v.shown(NodeId(1), OpId(1), KEY, Time(30), &mut found);
        v.read(KEY, Value(2), version(7), &mut found);
        assert_eq!(v.writes[0].visible[1], Some(Time(30)));
    }

    #[test]
    fn a_newer_addition_says_nothing_of_an_older_one() {
        let mut v = Visibility::new(2);
        let mut found = Vec::new();
        for op in 0..2 {
            v.invoked(OpId(op), KEY, None, Time(0));
            v.shown(NodeId(0), OpId(op), KEY, Time(10), &mut found);
            v.acknowledged(op as usize, Time(11), Some(version(u64::from(op) + 1)), &mut found);
        }
        v.shown(NodeId(1), OpId(1), KEY, Time(30), &mut found);
        assert_eq!(v.writes[0].visible, [Some(Time(10)), None]);
        assert_eq!(v.writes[1].visible, [Some(Time(10)), Some(Time(30))]);
    }

    #[test]
    fn nothing_is_visible_before_it_was_called() {
        let (mut v, mut found) = run(1);
        v.shown(NodeId(0), OpId(0), KEY, Time(1), &mut found);
        v.acknowledged(0, Time(1), Some(version(9)), &mut found);
        v.acknowledged(2, Time(50), Some(version(5)), &mut found);
        assert_eq!(
            v.writes[2].visible,
            [Some(Time(2))],
            "its clock was behind; it was outdated from the start"
        );
    }

    #[test]
    fn an_older_write_shown_late_does_not_hide_a_newer_one() {
        let mut copy = ReplicaKey::default();
        assert!(copy.rise(Time(10), version(5)));
        assert!(!copy.rise(Time(20), version(3)));
        assert!(copy.rise(Time(5), version(4)));
        assert!(copy.rise(Time(30), version(9)));
        assert!(copy.rise(Time(7), version(6)));
        assert_eq!(copy.steps, [(Time(5), version(4)), (Time(7), version(6)), (Time(30), version(9))]);
        assert_eq!(copy.since(version(5)), Some(Time(7)));
        assert_eq!(copy.since(version(10)), None);
    }
}
