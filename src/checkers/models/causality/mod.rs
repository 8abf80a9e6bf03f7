//! The graph on which causal consistency, PRAM and the session guarantees are checked. It records the order
//! of each session's operations, and the write that each read saw.
//!
//! The nodes are the operations that took effect or returned a result. In **session order**, an operation
//! follows those that had returned to its session before it was called, so a session's concurrent operations
//! are unordered. In **reads-from**, a read follows the write whose value it returned. A successful
//! compare-and-set is a read and a write in one node. The **causal order** is the transitive closure of both
//! relations. Real time plays no part.
//!
//! An operation of unknown outcome may take effect at any time after its call, or never. It follows its
//! session's earlier operations, but none of the later ones follows it. If no client can have read its value,
//! it is left out, because it would only add constraints.
//!
//! The checkers often ask whether one operation precedes another, so each has a vector clock (Mattern 1989;
//! Fidge 1988) that counts its predecessors in each lane. A **lane** is a chain of one session's operations,
//! each called after the previous one returned. A session whose operations never overlap is one lane, and
//! each operation of unknown outcome has a lane of its own.
//!
//! Read this file first, for the nodes. Then read [`order`] (edges and clocks), [`origins`] (which write a
//! read saw, if several wrote the same value), [`patterns`] and [`views`] (the bad patterns of Bouajjani,
//! Enea, Guerraoui and Hamza 2017), [`guarantees`] (the four session guarantees of Terry et al. 1994),
//! [`sets`] and [`set_guarantees`] (reads that see many writes), `verdict.rs` (the shared driver) and
//! [`witness`] (the sentences).

pub(crate) mod guarantees;
pub(crate) mod order;
pub(crate) mod origins;
pub(crate) mod patterns;
mod set_guarantees;
mod sets;
mod verdict;
pub(crate) mod views;
mod witness;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, OpId, Value};

use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::models::causality::sets::Sets;
pub(crate) use crate::models::causality::verdict::verdict;

/// An index into [`Graph::nodes`].
pub(crate) type NodeIndex = u32;

/// The return event of an operation that is pending or has an unknown outcome.
pub(crate) const NEVER: u64 = u64::MAX;

/// An operation's observation of its key's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sees {
    Nothing,
    /// The key had exactly this value.
    Value(Option<Value>),
    /// The key had some other value, because a compare-and-set failed.
    Not(Option<Value>),
    /// The key was a set with exactly the elements that the read returned.
    Elements,
}

/// An operation on a register or a set that returned a result, took effect, or may have taken effect.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Node {
    pub(crate) operation: OpId,
    /// Its session and its key, numbered from zero in the order in which they appear.
    pub(crate) session: u32,
    pub(crate) key: u32,
    pub(crate) invoked: u64,
    /// The event of its return; [`NEVER`] if its outcome is not known.
    pub(crate) returned: u64,
    pub(crate) sees: Sees,
    /// The value that it writes, if it updates a register.
    pub(crate) writes: Option<Option<Value>>,
    pub(crate) is_read: bool,
    /// Its lane, and its position there.
    pub(crate) lane: u32,
    pub(crate) position: u32,
}

impl Node {
    /// A node whose session, key and lane are still to be filled in.
    fn new(operation: &Observation, returned: u64, sees: Sees) -> Self {
        Self {
            operation: operation.id,
            session: 0,
            key: 0,
            invoked: operation.invoked,
            returned,
            sees,
            writes: operation.call.writes().filter(|_| !matches!(sees, Sees::Not(_))),
            is_read: operation.call == Call::Read,
            lane: 0,
            position: 0,
        }
    }

    pub(crate) fn has_known_outcome(&self) -> bool {
        self.returned != NEVER
    }
}

/// The writes of one key, lane by lane, in the order of their positions. A set has its permanent insertions.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyWrites {
    lanes: Vec<(u32, Vec<NodeIndex>)>,
}

impl KeyWrites {
    fn push(&mut self, lane: u32, write: NodeIndex) {
        match self.lanes.binary_search_by_key(&lane, |&(lane, _)| lane) {
            Ok(known) => self.lanes[known].1.push(write),
            Err(next) => self.lanes.insert(next, (lane, vec![write])),
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Graph<'a> {
    pub(crate) observations: &'a Observations,
    pub(crate) nodes: Vec<Node>,
    /// The nodes of each session, in the order of their calls.
    pub(crate) sessions: Vec<Vec<NodeIndex>>,
    /// The nodes of each lane, in session order.
    pub(crate) lanes: Vec<Vec<NodeIndex>>,
    pub(crate) writes: Vec<KeyWrites>,
    /// The nodes in the order of their returns, which is a good starting point for a topological sort.
    pub(crate) by_return: Vec<NodeIndex>,
    /// The writers of each key and value, in call order.
    writers: BTreeMap<(u32, Option<Value>), Vec<NodeIndex>>,
    /// Each node's last predecessor in each lane of its session, concatenated. `previous_of` has the index at
    /// which each node's entries begin.
    previous: Vec<NodeIndex>,
    previous_of: Vec<u32>,
    sets: Sets,
    /// The first operation whose result doesn't show which updates it saw, such as a read of a counter or a
    /// read that returned siblings.
    unclear: Option<OpId>,
}

impl<'a> Graph<'a> {
    pub(crate) fn of(observations: &'a Observations) -> Self {
        let built: BTreeSet<Key> = observations
            .operations
            .iter()
            .filter(|operation| {
                // A counter starts at 0 even if every addition was refused.
                let is_added_to = matches!(operation.call, Call::Add(_));
                operation.call.builds() && (is_added_to || operation.outcome != Outcome::Refused)
            })
            .map(|operation| operation.key)
            .collect();
        let mut graph = Self {
            observations,
            nodes: Vec::new(),
            sessions: Vec::new(),
            lanes: Vec::new(),
            writes: Vec::new(),
            by_return: Vec::new(),
            writers: BTreeMap::new(),
            previous: Vec::new(),
            previous_of: Vec::new(),
            sets: Sets::of(observations, &built),
            unclear: None,
        };
        let (mut sessions, mut keys) = (BTreeMap::new(), BTreeMap::new());
        for operation in &observations.operations {
            let several = match operation.outcome {
                Outcome::Values(id) => observations.values_of(id).len() > 1,
                _ => false,
            };
            let node = if several || built.contains(&operation.key) {
                if observes_state(operation) && !graph.sets.is_clear(observations, operation) {
                    graph.unclear.get_or_insert(operation.id);
                }
                graph.sets.node(observations, operation)
            } else {
                register_node(observations, operation)
            };
            if let Some(mut node) = node {
                node.session = number(&mut sessions, operation.session);
                node.key = number(&mut keys, operation.key);
                graph.nodes.push(node);
            }
        }
        graph.drop_unobserved_writes();
        graph.sessions = vec![Vec::new(); sessions.len()];
        graph.writes = vec![KeyWrites::default(); keys.len()];
        graph.lay_out();
        graph.link_sets();
        graph
    }

    /// Drops the writes of unknown outcome that no operation can have observed, since they need not have
    /// taken effect. Such insertions never got a node.
    fn drop_unobserved_writes(&mut self) {
        let seen: BTreeSet<(u32, Option<Value>)> = self
            .nodes
            .iter()
            .filter_map(|node| match node.sees {
                Sees::Value(value) => Some((node.key, value)),
                _ => None,
            })
            .collect();
        let failed: BTreeSet<u32> =
            self.nodes.iter().filter(|node| matches!(node.sees, Sees::Not(_))).map(|node| node.key).collect();
        self.nodes.retain(|node| {
            let wrote = node.writes.map(|value| (node.key, value));
            node.has_known_outcome()
                || failed.contains(&node.key)
                || wrote.is_none_or(|wrote| seen.contains(&wrote))
        });
    }

    /// Assigns the nodes to lanes, and builds the session order and the indexes of the writes.
    fn lay_out(&mut self) {
        let mut lanes_of: Vec<Vec<u32>> = vec![Vec::new(); self.sessions.len()];
        self.previous_of.push(0);
        for index in 0..self.nodes.len() as NodeIndex {
            let node = self.nodes[index as usize];
            let session = node.session as usize;
            let mut best: Option<(u64, u32)> = None;
            for &lane in &lanes_of[session] {
                let nodes = &self.lanes[lane as usize];
                let returned = |index: NodeIndex| self.nodes[index as usize].returned;
                let before = nodes.partition_point(|&other| returned(other) < node.invoked);
                let Some(&last) = before.checked_sub(1).and_then(|last| nodes.get(last)) else { continue };
                self.previous.push(last);
                if before == nodes.len() && node.has_known_outcome() {
                    best = best.max(Some((returned(last), lane)));
                }
            }
            self.previous_of.push(self.previous.len() as u32);
            let lane = best.map_or(self.lanes.len() as u32, |(_, lane)| lane);
            if best.is_none() {
                self.lanes.push(Vec::new());
                if node.has_known_outcome() {
                    lanes_of[session].push(lane);
                }
            }
            let position = self.lanes[lane as usize].len() as u32;
            self.lanes[lane as usize].push(index);
            (self.nodes[index as usize].lane, self.nodes[index as usize].position) = (lane, position);
            self.sessions[session].push(index);
            if let Some(value) = node.writes {
                self.writers.entry((node.key, value)).or_default().push(index);
                self.writes[node.key as usize].push(lane, index);
            }
        }
        let mut by_return: Vec<NodeIndex> = self.all().collect();
        by_return.put_in_order_by_key(|&index| (self.node(index).returned, index));
        self.by_return = by_return;
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = NodeIndex> + use<> {
        0..self.nodes.len() as NodeIndex
    }

    pub(crate) fn node(&self, index: NodeIndex) -> &Node {
        &self.nodes[index as usize]
    }

    pub(crate) fn operation(&self, index: NodeIndex) -> &'a Observation {
        &self.observations.operations[self.node(index).operation.index()]
    }

    /// A node's last predecessor in each lane of its session.
    pub(crate) fn previous(&self, index: NodeIndex) -> &[NodeIndex] {
        let range = self.previous_of[index as usize] as usize..self.previous_of[index as usize + 1] as usize;
        &self.previous[range]
    }

    /// Whether any result may come from more than one write.
    fn is_ambiguous(&self) -> bool {
        let is_unclear = |index: NodeIndex| {
            let node = self.node(index);
            match node.sees {
                Sees::Nothing | Sees::Elements => false,
                Sees::Value(value) => self.writers(node.key, value).len() + usize::from(value.is_none()) > 1,
                Sees::Not(_) => true,
            }
        };
        self.all().any(is_unclear)
    }

    /// The nodes that write this value to the key, in call order.
    pub(crate) fn writers(&self, key: u32, value: Option<Value>) -> &[NodeIndex] {
        self.writers.get(&(key, value)).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn all_writers(&self, key: u32) -> impl Iterator<Item = NodeIndex> {
        self.writes[key as usize].lanes.iter().flat_map(|(_, indices)| indices.iter().copied())
    }

    pub(crate) fn is_in_session_before(&self, earlier: NodeIndex, later: NodeIndex) -> bool {
        let (earlier, later) = (self.node(earlier), self.node(later));
        earlier.session == later.session && earlier.returned < later.invoked
    }

    /// In each lane, the last write to a key among those that `clock` includes. An earlier write in the same
    /// lane precedes it, so it can't prove anything more.
    pub(crate) fn last_writes<'b>(
        &'b self,
        key: u32,
        clock: &'b [u32],
    ) -> impl Iterator<Item = NodeIndex> + 'b {
        self.writes[key as usize].lanes.iter().filter_map(move |(lane, indices)| {
            let counted = clock[*lane as usize];
            let before = indices.partition_point(|&index| self.node(index).position < counted);
            before.checked_sub(1).map(|last| indices[last])
        })
    }
}

fn observes_state(operation: &Observation) -> bool {
    match operation.outcome {
        Outcome::Read(_) | Outcome::Values(_) | Outcome::NotSwapped => true,
        Outcome::Done => matches!(operation.call, Call::Cas { .. }),
        _ => false,
    }
}

/// The node for an operation on a register.
fn register_node(observations: &Observations, operation: &Observation) -> Option<Node> {
    let returned = operation.returned.unwrap_or(NEVER);
    let (returned, sees) = match (operation.call, operation.outcome) {
        (Call::Read, Outcome::Read(value)) => (returned, Sees::Value(value)),
        (Call::Read, Outcome::Values(id)) => {
            (returned, Sees::Value(observations.values_of(id).first().copied()))
        }
        (Call::Write(_), Outcome::Done) => (returned, Sees::Nothing),
        (Call::Write(_), Outcome::Unknown | Outcome::Pending) => (NEVER, Sees::Nothing),
        (Call::Cas { from, .. }, Outcome::Done) => (returned, Sees::Value(from)),
        (Call::Cas { from, .. }, Outcome::NotSwapped) => (returned, Sees::Not(from)),
        (Call::Cas { from, .. }, Outcome::Unknown | Outcome::Pending) => (NEVER, Sees::Value(from)),
        _ => return None,
    };
    Some(Node::new(operation, returned, sees))
}

/// Numbers items from zero in order of first appearance, and returns this item's number.
fn number<T: Ord>(numbers: &mut BTreeMap<T, u32>, of: T) -> u32 {
    let next = numbers.len() as u32;
    *numbers.entry(of).or_insert(next)
}
