//! Sets in the causal graph. If an element is inserted only once, a read that returns it has seen that
//! insertion. If it is also never removed, the insertion is **permanent**: a read that lacks the element hasn't
//! seen it. So a read of a set reads from many insertions, and it is stale if a permanent insertion precedes
//! it but isn't among them.
//!
//! A read doesn't show whether it saw a removal, or which of several insertions of one element it saw. Those
//! updates are left out of the graph. The rest of the set can still prove a violation, but not that a model
//! holds.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, Value};

use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::models::causality::order::{Edges, Order};
use crate::models::causality::origins::Origin;
use crate::models::causality::patterns::BadPattern;
use crate::models::causality::{Graph, NEVER, Node, NodeIndex, Sees};

#[derive(Clone, Debug, Default)]
pub(crate) struct Sets {
    by_key: BTreeMap<Key, Set>,
    reads: BTreeMap<NodeIndex, SetRead>,
    /// The number of reads-from edges into all reads of sets.
    pub(super) edges: u64,
}

#[derive(Clone, Debug, Default)]
struct Set {
    elements: BTreeMap<Value, Element>,
    /// The permanent insertions, in call order.
    permanent: Vec<NodeIndex>,
    /// Whether an element was inserted twice, or inserted and removed.
    hides_updates: bool,
}

#[derive(Clone, Copy, Debug, Default)]
struct Element {
    insertions: u32,
    is_removed: bool,
    is_read: bool,
    /// The node of its only insertion.
    node: Option<NodeIndex>,
}

#[derive(Clone, Debug, Default)]
struct SetRead {
    /// The insertions that it reads from, without those that session order already puts before it.
    from: Vec<NodeIndex>,
    /// How many of `from` were called before the read returned. They come first.
    early: usize,
    /// How many permanent insertions it saw.
    permanent: usize,
    /// An element that no operation inserted.
    thin_air: Option<Value>,
}

impl Sets {
    /// Finds the sets among the keys that aren't registers.
    pub(super) fn of(observations: &Observations, keys: &BTreeSet<Key>) -> Self {
        let mut sets = Self::default();
        if keys.is_empty() {
            return sets;
        }
        let mut others = BTreeSet::new();
        let counts = |one: &&Observation| one.outcome != Outcome::Refused && keys.contains(&one.key);
        for operation in observations.operations.iter().filter(counts) {
            match operation.call {
                Call::Read => {}
                Call::Insert(value) | Call::Remove(value) => {
                    let set = sets.by_key.entry(operation.key).or_default();
                    let element = set.elements.entry(value).or_default();
                    element.insertions += u32::from(operation.call == Call::Insert(value));
                    element.is_removed |= operation.call == Call::Remove(value);
                    set.hides_updates |= element.insertions + u32::from(element.is_removed) > 1;
                }
                _ => drop(others.insert(operation.key)),
            }
        }
        sets.by_key.retain(|key, _| !others.contains(key));
        for read in &observations.operations {
            let Some(set) = sets.by_key.get_mut(&read.key) else { continue };
            for value in observations.elements_read(read).unwrap_or_default() {
                if let Some(element) = set.elements.get_mut(value) {
                    element.is_read = true;
                }
            }
        }
        sets
    }

    /// Whether an operation is a read of a set that shows exactly which updates it saw.
    pub(super) fn is_clear(&self, observations: &Observations, read: &Observation) -> bool {
        self.by_key.get(&read.key).is_some_and(|set| !set.hides_updates)
            && observations.elements_read(read).is_some()
    }

    /// The node for an operation on a set, or `None` if it needs none or its key isn't a set.
    pub(super) fn node(&self, observations: &Observations, operation: &Observation) -> Option<Node> {
        let set = self.by_key.get(&operation.key)?;
        let returned = operation.returned.unwrap_or(NEVER);
        let Call::Insert(value) = operation.call else {
            return observations
                .elements_read(operation)
                .map(|_| Node::new(operation, returned, Sees::Elements));
        };
        let element = set.elements.get(&value)?;
        match operation.outcome {
            _ if element.insertions != 1 => None,
            Outcome::Done => Some(Node::new(operation, returned, Sees::Nothing)),
            Outcome::Unknown | Outcome::Pending if element.is_read => {
                Some(Node::new(operation, NEVER, Sees::Nothing))
            }
            _ => None,
        }
    }
}

impl Graph<'_> {
    /// Indexes the insertions, and finds those that each read saw. The nodes must have their lanes.
    pub(super) fn link_sets(&mut self) {
        if self.sets.by_key.is_empty() {
            return;
        }
        for index in self.all() {
            let (node, operation) = (*self.node(index), self.operation(index));
            if let Call::Insert(value) = operation.call
                && let Some(set) = self.sets.by_key.get_mut(&operation.key)
                && let Some(element) = set.elements.get_mut(&value)
            {
                element.node = Some(index);
                if !element.is_removed {
                    set.permanent.push(index);
                    self.writes[node.key as usize].push(node.lane, index);
                }
            }
        }
        let mut linked = BTreeMap::new();
        for index in self.all() {
            if self.node(index).sees == Sees::Elements {
                let read = self.link_read(index, &mut linked);
                self.sets.edges += read.from.len() as u64;
                self.sets.reads.insert(index, read);
            }
        }
    }

    /// `linked` has the last insertion that already has an edge, by the reader's lane, the key and the
    /// insertion's lane. Without it, each read would repeat almost all edges of the read before it.
    fn link_read(&self, index: NodeIndex, linked: &mut BTreeMap<[u32; 3], NodeIndex>) -> SetRead {
        let (node, mut read) = (self.node(index), SetRead::default());
        let mut last: BTreeMap<(bool, u32), NodeIndex> = BTreeMap::new();
        for (value, element) in self.elements(index) {
            if element.insertions == 0 {
                read.thin_air.get_or_insert(value);
            }
            let Some(insertion) = element.node else { continue };
            read.permanent += usize::from(!element.is_removed);
            let is_late = self.node(insertion).invoked >= node.returned;
            let last = last.entry((is_late, self.node(insertion).lane)).or_insert(insertion);
            *last = insertion.max(*last);
        }
        for ((is_late, lane), insertion) in last {
            let lanes = [node.lane, node.key, lane];
            if is_late {
                read.from.push(insertion);
            } else if linked.get(&lanes).is_none_or(|&known| known < insertion) {
                linked.insert(lanes, insertion);
                read.from.push(insertion);
                read.early += 1;
            }
        }
        read
    }

    fn elements(&self, read: NodeIndex) -> impl Iterator<Item = (Value, Element)> {
        let operation = self.operation(read);
        let set = &self.sets.by_key[&operation.key];
        let values = self.observations.elements_read(operation).unwrap_or_default();
        values.iter().map(move |value| (*value, set.elements.get(value).copied().unwrap_or_default()))
    }

    /// The reads of sets, in call order.
    pub(super) fn set_reads(&self) -> impl Iterator<Item = NodeIndex> {
        self.sets.reads.keys().copied()
    }

    /// The reads-from edges into a read of a set that has this origin.
    pub(super) fn set_edges(&self, read: NodeIndex, origin: Origin) -> &[NodeIndex] {
        match origin {
            Origin::Insertions => &self.sets.reads[&read].from,
            Origin::EarlyInsertions => &self.sets.reads[&read].from[..self.sets.reads[&read].early],
            _ => &[],
        }
    }

    /// The insertions that a read saw, and that were called before it returned.
    pub(super) fn early_insertions(&self, read: NodeIndex) -> impl Iterator<Item = NodeIndex> {
        let insertions = self.elements(read).filter_map(|(_, element)| element.node);
        insertions.filter(move |&insertion| self.node(insertion).invoked < self.node(read).returned)
    }

    /// The permanent insertions into a read's set, in call order.
    pub(super) fn permanent_insertions(&self, read: NodeIndex) -> &[NodeIndex] {
        &self.sets.by_key[&self.operation(read).key].permanent
    }

    /// Whether a node is a read that returned the element of an insertion.
    pub(super) fn includes(&self, read: NodeIndex, insertion: NodeIndex) -> bool {
        let (read, insertion) = (self.operation(read), self.operation(insertion));
        let Call::Insert(value) = insertion.call else { return false };
        let values = self.observations.elements_read(read).unwrap_or_default();
        read.key == insertion.key && values.binary_search(&value).is_ok()
    }

    /// An element that a read returned even though no operation inserted it.
    pub(super) fn thin_air_element(&self, read: NodeIndex) -> Option<Value> {
        self.sets.reads.get(&read)?.thin_air
    }
}

/// Finds a permanent insertion that precedes a read, but that the read lacks. `order` must have the read's
/// own edges. Every insertion that the read saw then precedes it, so counting is enough to rule one out.
pub(super) fn missed_insertion(
    graph: &Graph<'_>,
    edges: &Edges,
    order: &Order,
    read: NodeIndex,
) -> Option<BadPattern> {
    let clock = order.clock(read);
    let lanes = graph.writes[graph.node(read).key as usize].lanes.iter();
    let preceding = lanes.map(|(lane, insertions)| {
        insertions.partition_point(|&insertion| graph.node(insertion).position < clock[*lane as usize])
    });
    if preceding.sum::<usize>() == graph.sets.reads[&read].permanent {
        return None;
    }
    let mut insertions = graph.permanent_insertions(read).iter().copied();
    let missed = insertions.find(|&one| order.is_before(graph, one, read) && !graph.includes(read, one))?;
    Some(BadPattern::missed_insertion(graph, edges, missed, read))
}
