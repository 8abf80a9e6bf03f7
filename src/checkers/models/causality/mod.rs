//! The graph by which the weak models are judged: what each session did in which order, and which write each read saw.
//!
//! The nodes are the operations that took effect or returned an answer. **Session order**: an operation comes after those
//! that had returned to its session before it was called; operations that a session had open at once are in no order.
//! **Reads-from**: a read comes after the write whose value it returned. A compare-and-set that succeeded is a read and a
//! write in one node. The **causal order** follows from both. Real time plays no part.
//!
//! An operation of unknown outcome may take effect at any time after its call, or never. It comes after what its session did
//! before, and nothing comes after it. If nobody read what it wrote, it is left out: it would only add to what must be
//! explained.
//!
//! Whether one operation comes before another is asked very often, so each has a vector clock (Mattern 1989; Fidge 1988)
//! that counts the operations before it, lane by lane. A **lane** is a chain of operations of one session, each called after
//! the one before had returned. A session whose operations never overlap is one lane; each operation of unknown outcome has
//! a lane of its own.
//!
//! Reading order: this file (the nodes), `order` (edges and clocks), `origins` (which write a read saw, where several wrote
//! the same value), `patterns` and `views` (what is wrong: Bouajjani, Enea, Guerraoui and Hamza 2017), `guarantees` (the
//! four of Terry et al. 1994), `verdict`, `witness` (its sentence).

pub(crate) mod guarantees;
pub(crate) mod order;
pub(crate) mod origins;
pub(crate) mod patterns;
mod verdict;
pub(crate) mod views;
mod witness;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, OpId, Value};

use crate::history::observation::{Call, Observation, Observations, Outcome};
pub(crate) use crate::models::causality::verdict::verdict;

/// An index into [`Graph::nodes`].
pub(crate) type NodeIndex = u32;

/// No event: the operation has not returned, or it is not known what came of it.
pub(crate) const NEVER: u64 = u64::MAX;

/// What an operation learnt of what its key held.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sees {
    Nothing,
    /// That it held exactly this.
    Value(Option<Value>),
    /// That it held something else: a compare-and-set failed.
    Not(Option<Value>),
}

/// An operation on a register that took effect or returned an answer, or may have taken effect.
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
    /// What it leaves behind.
    pub(crate) writes: Option<Option<Value>>,
    pub(crate) is_read: bool,
    /// Its lane, and its position there.
    pub(crate) lane: u32,
    pub(crate) position: u32,
}

impl Node {
    pub(crate) fn is_sure(&self) -> bool {
        self.returned != NEVER
    }
}

/// The writes of one key, lane by lane, in the order of their positions.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyWrites {
    lanes: Vec<(u32, Vec<NodeIndex>)>,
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
    /// In the order of their returns: a good start for sorting.
    pub(crate) by_return: Vec<NodeIndex>,
    /// By key and value, in the order of the calls.
    writers: BTreeMap<(u32, Option<Value>), Vec<NodeIndex>>,
    /// The last ones before each node in the lanes of its session, and where each node's begin.
    previous: Vec<NodeIndex>,
    previous_of: Vec<u32>,
    /// An operation whose answer is not judged.
    unclear: Option<OpId>,
}

impl<'a> Graph<'a> {
    pub(crate) fn of(observations: &'a Observations) -> Self {
        let built: BTreeSet<Key> = observations
            .operations
            .iter()
            .filter(|operation| {
                // A number counts from 0 even where every addition was refused.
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
            unclear: None,
        };
        let (mut sessions, mut keys) = (BTreeMap::new(), BTreeMap::new());
        for operation in &observations.operations {
            let several = match operation.outcome {
                Outcome::Values(id) => observations.values_of(id).len() > 1,
                _ => false,
            };
            if several || built.contains(&operation.key) {
                if says_something(operation) {
                    graph.unclear.get_or_insert(operation.id);
                }
                continue;
            }
            if let Some(mut node) = node(observations, operation) {
                node.session = number(&mut sessions, operation.session);
                node.key = number(&mut keys, operation.key);
                graph.nodes.push(node);
            }
        }
        graph.forget_what_nobody_can_have_read();
        graph.sessions = vec![Vec::new(); sessions.len()];
        graph.writes = vec![KeyWrites::default(); keys.len()];
        graph.lay_out();
        graph
    }

    /// A write of unknown outcome that nobody can have read never needs to have taken effect.
    fn forget_what_nobody_can_have_read(&mut self) {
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
            node.is_sure() || failed.contains(&node.key) || wrote.is_some_and(|wrote| seen.contains(&wrote))
        });
    }

    /// Lanes, session order, and the writes by key and by value.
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
                if before == nodes.len() && node.is_sure() {
                    best = best.max(Some((returned(last), lane)));
                }
            }
            self.previous_of.push(self.previous.len() as u32);
            let lane = best.map_or(self.lanes.len() as u32, |(_, lane)| lane);
            if best.is_none() {
                self.lanes.push(Vec::new());
                if node.is_sure() {
                    lanes_of[session].push(lane);
                }
            }
            let position = self.lanes[lane as usize].len() as u32;
            self.lanes[lane as usize].push(index);
            (self.nodes[index as usize].lane, self.nodes[index as usize].position) = (lane, position);
            self.sessions[session].push(index);
            if let Some(value) = node.writes {
                self.writers.entry((node.key, value)).or_default().push(index);
                let lanes = &mut self.writes[node.key as usize].lanes;
                match lanes.binary_search_by_key(&lane, |&(lane, _)| lane) {
                    Ok(known) => lanes[known].1.push(index),
                    Err(next) => lanes.insert(next, (lane, vec![index])),
                }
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

    /// The last ones before a node in the lanes of its session.
    pub(crate) fn previous(&self, index: NodeIndex) -> &[NodeIndex] {
        let range = self.previous_of[index as usize] as usize..self.previous_of[index as usize + 1] as usize;
        &self.previous[range]
    }

    /// Whether there is an answer that may come from more than one write.
    fn is_ambiguous(&self) -> bool {
        let is_unclear = |index: NodeIndex| {
            let node = self.node(index);
            match node.sees {
                Sees::Nothing => false,
                Sees::Value(value) => self.writers(node.key, value).len() + usize::from(value.is_none()) > 1,
                Sees::Not(_) => true,
            }
        };
        self.all().any(is_unclear)
    }

    /// In the order of the calls.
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

    /// The last write to a key in each lane, of those that a clock counts. An earlier one in the same lane came before it,
    /// so it can prove no more than this one.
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

fn says_something(operation: &Observation) -> bool {
    match operation.outcome {
        Outcome::Read(_) | Outcome::Values(_) | Outcome::NotSwapped => true,
        Outcome::Done => matches!(operation.call, Call::Cas { .. }),
        _ => false,
    }
}

/// The node of an operation on a register; its session, key and lane come later.
fn node(observations: &Observations, operation: &Observation) -> Option<Node> {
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
    Some(Node {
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
    })
}

/// The number of something, counted from zero in the order of appearance.
fn number<T: Ord>(numbers: &mut BTreeMap<T, u32>, of: T) -> u32 {
    let next = numbers.len() as u32;
    *numbers.entry(of).or_insert(next)
}
