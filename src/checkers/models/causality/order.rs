//! The edges between operations, and the vector clocks that say which operation precedes which.

use std::collections::VecDeque;

use crate::models::causality::origins::{Origin, Steps};
use crate::models::causality::{Graph, NodeIndex};

const NONE: u32 = u32::MAX;

/// The edges of one order: session order, a subset of reads-from, and the edges inferred from them.
#[derive(Clone, Debug)]
pub(crate) struct Edges {
    /// The write that each node reads from, or [`NONE`] if the order has no such edge.
    from: Vec<NodeIndex>,
    /// The last inferred edge into each node, as an index into `inferred`.
    last: Vec<u32>,
    /// The reads-from edges of sets, which have many for each read, and then the inferred edges. Backtracking
    /// removes the inferred edges in reverse order.
    inferred: Vec<Inferred>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Inferred {
    pub(crate) earlier: NodeIndex,
    pub(crate) later: NodeIndex,
    /// The read that the edge was inferred from, or `None` if the search guessed it or it is reads-from.
    pub(crate) read: Option<NodeIndex>,
    /// The inferred edge before this one into the same node.
    next: u32,
}

impl Edges {
    /// Session order, and reads-from into the nodes that `counts` chooses.
    pub(crate) fn of(graph: &Graph<'_>, origins: &[Origin], counts: impl Fn(NodeIndex) -> bool) -> Self {
        let from = |(index, origin): (usize, &Origin)| match origin {
            Origin::Write(write) if counts(index as NodeIndex) => *write,
            _ => NONE,
        };
        let mut edges = Self {
            from: origins.iter().enumerate().map(from).collect(),
            last: vec![NONE; origins.len()],
            inferred: Vec::new(),
        };
        for read in graph.set_reads().filter(|&read| counts(read)) {
            for &insertion in graph.set_edges(read, origins[read as usize]) {
                edges.infer(insertion, read, None);
            }
        }
        edges
    }

    pub(crate) fn from(&self, index: NodeIndex) -> Option<NodeIndex> {
        Some(self.from[index as usize]).filter(|&from| from != NONE)
    }

    pub(crate) fn infer(&mut self, earlier: NodeIndex, later: NodeIndex, read: Option<NodeIndex>) {
        let next = std::mem::replace(&mut self.last[later as usize], self.inferred.len() as u32);
        self.inferred.push(Inferred { earlier, later, read, next });
    }

    pub(crate) fn len(&self) -> usize {
        self.inferred.len()
    }

    /// Removes all but the first `length` inferred edges.
    pub(crate) fn truncate(&mut self, length: usize) {
        while self.inferred.len() > length {
            if let Some(edge) = self.inferred.pop() {
                self.last[edge.later as usize] = edge.next;
            }
        }
    }

    /// The inferred edges into a node, each with its index among all inferred edges.
    pub(crate) fn inferred(&self, later: NodeIndex) -> impl Iterator<Item = (usize, Inferred)> {
        let mut at = self.last[later as usize] as usize;
        std::iter::from_fn(move || {
            let edge = *self.inferred.get(at)?;
            Some((std::mem::replace(&mut at, edge.next as usize), edge))
        })
    }

    /// A node's direct predecessors. Only the `first` inferred edges count.
    fn before<'a>(
        &'a self,
        graph: &'a Graph<'_>,
        index: NodeIndex,
        first: usize,
    ) -> impl Iterator<Item = NodeIndex> + 'a {
        let inferred = self.inferred(index).filter(move |&(index, _)| index < first);
        let inferred = inferred.map(|(_, edge)| edge.earlier);
        graph.previous(index).iter().copied().chain(self.from(index)).chain(inferred)
    }

    /// A path from one node to another, including both, that changes session as rarely as possible. Returns
    /// `None` if there is no path. Only the `first` inferred edges count.
    pub(crate) fn path(
        &self,
        graph: &Graph<'_>,
        from: NodeIndex,
        to: NodeIndex,
        first: usize,
    ) -> Option<Vec<NodeIndex>> {
        let mut towards = vec![NONE; graph.nodes.len()];
        let mut is_done = vec![false; graph.nodes.len()];
        // This is a 0-1 breadth-first search: a session order edge costs 0, and any other edge costs 1.
        let mut line = VecDeque::from([(to, NONE)]);
        while let Some((later, next)) = line.pop_front() {
            if std::mem::replace(&mut is_done[later as usize], true) {
                continue;
            }
            towards[later as usize] = next;
            if later == from {
                break;
            }
            for earlier in self.before(graph, later, first).filter(|&earlier| !is_done[earlier as usize]) {
                if graph.is_in_session_before(earlier, later) {
                    line.push_front((earlier, later));
                } else {
                    line.push_back((earlier, later));
                }
            }
        }
        if !is_done[from as usize] || from == to {
            return None;
        }
        let mut path = vec![from];
        while path[path.len() - 1] != to {
            path.push(towards[path[path.len() - 1] as usize]);
        }
        shorten(graph, &mut path);
        Some(path)
    }
}

/// Removes each node of a path whose two neighbours are already in session order.
pub(crate) fn shorten(graph: &Graph<'_>, path: &mut Vec<NodeIndex>) {
    let mut at = 1;
    while at + 1 < path.len() {
        if graph.is_in_session_before(path[at - 1], path[at + 1]) {
            path.remove(at);
        } else {
            at += 1;
        }
    }
}

/// The cost of computing one order, in steps. It also bounds the memory, because each step pays for 16 bytes
/// of clocks. In a long history each timeout ends a session, so the clocks grow faster than the history.
pub(crate) fn cost(graph: &Graph<'_>) -> u64 {
    let (nodes, lanes) = (graph.nodes.len() as u64, graph.lanes.len() as u64);
    nodes / 4 + graph.sets.edges + (nodes + graph.sets.edges) * lanes / 4 + 1
}

/// A partial order, as a vector clock for each node: how many nodes of each lane precede it.
#[derive(Clone, Debug)]
pub(crate) struct Order {
    lanes: usize,
    clocks: Vec<u32>,
    /// The index of each node in a topological order.
    pub(crate) rank: Vec<u32>,
}

impl Order {
    /// Computes the order that the edges define. If they form a cycle, returns its nodes, where each precedes
    /// the next and the last precedes the first.
    pub(crate) fn of(graph: &Graph<'_>, edges: &Edges, steps: &mut Steps) -> Result<Self, Vec<NodeIndex>> {
        steps.spend(cost(graph));
        let (count, lanes) = (graph.nodes.len(), graph.lanes.len());
        let mut order = Self { lanes, clocks: vec![0; count * lanes], rank: vec![NONE; count] };
        // This is a depth-first search. A node stays on the stack, with its position among its predecessors,
        // until all of them have clocks.
        let mut is_open = vec![false; count];
        let mut stack: Vec<(NodeIndex, usize, u32)> = Vec::new();
        let mut ranked = 0;
        for &start in &graph.by_return {
            if order.rank[start as usize] == NONE {
                is_open[start as usize] = true;
                stack.push((start, 0, edges.last[start as usize]));
            }
            while let Some((index, looked, next)) = stack.last_mut() {
                let index = *index;
                let previous = graph.previous(index);
                let earlier = if *looked < previous.len() {
                    *looked += 1;
                    previous[*looked - 1]
                } else if *looked == previous.len() {
                    *looked += 1;
                    edges.from[index as usize]
                } else if let Some(edge) = edges.inferred.get(*next as usize) {
                    *next = edge.next;
                    edge.earlier
                } else {
                    for earlier in edges.before(graph, index, edges.len()) {
                        order.join(graph, index, earlier);
                    }
                    order.rank[index as usize] = ranked;
                    ranked += 1;
                    is_open[index as usize] = false;
                    stack.pop();
                    continue;
                };
                if earlier == NONE || order.rank[earlier as usize] != NONE {
                    continue;
                }
                if is_open[earlier as usize] {
                    let from = stack.iter().position(|&(open, ..)| open == earlier).unwrap_or(0);
                    return Err(stack[from..].iter().rev().map(|&(open, ..)| open).collect());
                }
                is_open[earlier as usize] = true;
                stack.push((earlier, 0, edges.last[earlier as usize]));
            }
        }
        Ok(order)
    }

    fn join(&mut self, graph: &Graph<'_>, later: NodeIndex, earlier: NodeIndex) {
        let (to, from) = (later as usize * self.lanes, earlier as usize * self.lanes);
        for lane in 0..self.lanes {
            self.clocks[to + lane] = self.clocks[to + lane].max(self.clocks[from + lane]);
        }
        let node = graph.node(earlier);
        let entry = &mut self.clocks[to + node.lane as usize];
        *entry = (*entry).max(node.position + 1);
    }

    /// How many nodes of each lane come before a node.
    pub(crate) fn clock(&self, index: NodeIndex) -> &[u32] {
        &self.clocks[index as usize * self.lanes..][..self.lanes]
    }

    pub(crate) fn is_before(&self, graph: &Graph<'_>, earlier: NodeIndex, later: NodeIndex) -> bool {
        let node = graph.node(earlier);
        self.clock(later)[node.lane as usize] > node.position
    }
}
