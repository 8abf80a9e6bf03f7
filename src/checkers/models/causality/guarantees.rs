//! The four session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch 1994), as far as clients can tell.
//!
//! Terry and others speak of the writes that a server holds, and Viotti and Vukolić (2016) of which write is visible to
//! which operation. Clients see neither, so this file finds the violations that sessions can prove by session order and
//! reads-from alone. A session **knows** what it did and read, and what the writers of what it read had done before. One of
//! two writes to a key is **older** if the session knew it when it made the other one itself, or if another session wrote
//! first the one and then the other. What the key begins with is older than all. Then a session breaks
//!
//! - **read your writes** if it reads a value older than a write of its own before;
//! - **monotonic reads** if it reads a value older than one that it had read before;
//! - **monotonic writes** if it has read a write of another session, and then reads a value older than what that session had
//!   written to the key before that write;
//! - **writes follow reads** if it has seen a write, and then reads a value older than one that the writer had read before
//!   it wrote. This takes the causal order, and so the reads of other sessions.
//!
//! A violation of the last two could also be one of monotonic reads at a server that holds neither write; a client can't
//! tell. It counts as what it looks like, so each of the four can be broken alone. All four together are causal consistency
//! (Brzeziński, Sobaniec and Wawrzyniak 2004), except for its bad patterns that are about no older value: a cycle, and a
//! value from nowhere. PRAM implies the first three.
//!
//! What a compare-and-set found is knowledge, but no read: the first two guarantees don't complain about it. One that
//! failed, or whose outcome is unknown, says nothing here; nor does a read that returned before anybody had called a write
//! of its value. So a history that keeps the guarantees by the clock keeps them here.

use std::collections::BTreeMap;

use crate::models::causality::order::{Edges, Order};
use crate::models::causality::origins::{Answer, Origin, Steps, settle};
use crate::models::causality::patterns::{BadPattern, Older};
use crate::models::causality::{Graph, NEVER, NodeIndex, Sees};
use netsplit_sim::collections::sorting::InOrder;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Guarantee {
    ReadYourWrites,
    MonotonicReads,
    MonotonicWrites,
    WritesFollowReads,
}

/// Whether a history keeps a guarantee, by the answers given until an event.
pub(crate) fn ask(graph: &Graph<'_>, guarantee: Guarantee, until: u64, steps: &mut Steps) -> Answer {
    if guarantee == Guarantee::WritesFollowReads {
        let readers = 0..graph.nodes.len() as NodeIndex;
        return settle(graph, readers, until, choices, steps, |origins, steps| {
            writes_follow_reads(graph, origins, steps)
        });
    }
    for session in 0..graph.sessions.len() as u32 {
        let readers = graph.sessions[session as usize].iter().copied();
        let answer = settle(graph, readers, until, choices, steps, |origins, steps| {
            steps.spend(super::order::cost(graph) / graph.sessions.len() as u64 + 1);
            let mut bad = None;
            Knowledge::follow(graph, origins, session, &mut |knowledge, read| {
                if bad.is_none() {
                    bad = knowledge.broken(guarantee, read);
                }
            });
            bad
        });
        if !matches!(answer, Answer::Holds) {
            return answer;
        }
    }
    Answer::Holds
}

/// What a node may have seen, as far as these guarantees look at it.
fn choices(graph: &Graph<'_>, index: NodeIndex) -> Vec<Origin> {
    let node = graph.node(index);
    let Sees::Value(value) = node.sees else { return vec![Origin::Open] };
    if !node.is_sure() {
        return vec![Origin::Open];
    }
    let writers = graph.writers(node.key, value);
    let others = || writers.iter().copied().filter(|&writer| writer != index);
    let is_early = |writer: NodeIndex| graph.node(writer).invoked < node.returned;
    let mut choices: Vec<Origin> = others().filter(|&writer| is_early(writer)).map(Origin::Write).collect();
    choices.extend(value.is_none().then_some(Origin::First));
    if choices.is_empty() || others().any(|writer| !is_early(writer)) {
        choices.push(Origin::Open);
    }
    choices
}

/// What one session knows at a moment.
struct Knowledge<'a> {
    graph: &'a Graph<'a>,
    origins: &'a [Origin],
    session: u32,
    /// How many nodes of each lane it knows.
    knows: Vec<u32>,
    /// How many nodes of each lane came before a write of another session that it has seen, in the session of that.
    told: Vec<u32>,
    /// By key and lane: the last write that it has read.
    seen: BTreeMap<u32, BTreeMap<u32, u32>>,
    /// By key and lane: its own last write.
    own: BTreeMap<u32, BTreeMap<u32, u32>>,
    /// What it knew when it called each of its writes.
    at_call: BTreeMap<NodeIndex, Vec<u32>>,
}

impl<'a> Knowledge<'a> {
    /// Follows a session from its first event to its last, and looks at each of its reads when it is called.
    fn follow(
        graph: &'a Graph<'a>,
        origins: &'a [Origin],
        session: u32,
        look: &mut dyn FnMut(&Self, NodeIndex),
    ) {
        let lanes = graph.lanes.len();
        let mut knowledge = Self {
            graph,
            origins,
            session,
            knows: vec![0; lanes],
            told: vec![0; lanes],
            seen: BTreeMap::new(),
            own: BTreeMap::new(),
            at_call: BTreeMap::new(),
        };
        let nodes = &graph.sessions[session as usize];
        let mut events: Vec<(u64, bool, NodeIndex)> = Vec::with_capacity(2 * nodes.len());
        for &index in nodes {
            let node = graph.node(index);
            events.push((node.invoked, false, index));
            if node.returned != NEVER {
                events.push((node.returned, true, index));
            }
        }
        events.put_in_order();
        for (_, returns, index) in events {
            if returns {
                knowledge.returned(index);
                continue;
            }
            if graph.node(index).writes.is_some() {
                knowledge.at_call.insert(index, knowledge.knows.clone());
            }
            if matches!(origins[index as usize], Origin::First | Origin::Write(_)) {
                look(&knowledge, index);
            }
        }
    }

    fn returned(&mut self, index: NodeIndex) {
        let (graph, node) = (self.graph, self.graph.node(index));
        raise(&mut self.knows, graph, index);
        if let Origin::Write(from) = self.origins[index as usize] {
            let from_node = graph.node(from);
            raise(&mut self.knows, graph, from);
            for &earlier in graph.previous(from) {
                raise(&mut self.knows, graph, earlier);
                if from_node.session != self.session {
                    raise(&mut self.told, graph, earlier);
                }
            }
            if node.is_read {
                note(&mut self.seen, graph, from);
            }
        }
        if node.writes.is_some() {
            note(&mut self.own, graph, index);
        }
    }

    fn broken(&self, guarantee: Guarantee, read: NodeIndex) -> Option<BadPattern> {
        let (graph, node) = (self.graph, self.graph.node(read));
        let from = match self.origins[read as usize] {
            Origin::Write(from) => Some(from),
            _ => None,
        };
        let is_newer = |&newer: &NodeIndex| Some(newer) != from && self.is_older(from, newer, false);
        let known = match guarantee {
            Guarantee::ReadYourWrites => &self.own,
            Guarantee::MonotonicReads => &self.seen,
            Guarantee::MonotonicWrites | Guarantee::WritesFollowReads => {
                let newer = graph.last_writes(node.key, &self.told).find(is_newer);
                return newer.map(|newer| self.bad(read, from, newer));
            }
        };
        let lasts = known.get(&node.key).filter(|_| node.is_read)?;
        let mut writes = lasts.iter().map(|(&lane, &position)| graph.lanes[lane as usize][position as usize]);
        writes.find(is_newer).map(|newer| self.bad(read, from, newer))
    }

    fn bad(&self, read: NodeIndex, from: Option<NodeIndex>, newer: NodeIndex) -> BadPattern {
        let graph = self.graph;
        let edges = Edges::of(self.origins, |index| graph.node(index).session == self.session);
        BadPattern::Older(Older { read, from, newer, edges: Box::new(edges) })
    }

    /// Whether the session knows that one write is older than another one of the same key. `found` counts what a
    /// compare-and-set found as known to itself.
    fn is_older(&self, from: Option<NodeIndex>, newer: NodeIndex, found: bool) -> bool {
        let (Some(from), graph) = (from, self.graph) else { return true };
        if graph.node(newer).session != self.session {
            return graph.is_in_session_before(from, newer);
        }
        let Some(knew) = self.at_call.get(&newer) else { return false };
        if counts(knew, graph, from) {
            return true;
        }
        match self.origins[newer as usize] {
            Origin::Write(before) if found => before == from || self.is_older(Some(from), before, false),
            _ => false,
        }
    }
}

fn writes_follow_reads(graph: &Graph<'_>, origins: &[Origin], steps: &mut Steps) -> Option<BadPattern> {
    let edges = Edges::of(origins, |_| true);
    // A cycle is an effect before its cause, and breaks causal consistency; it is about no older value.
    let order = Order::of(graph, &edges, steps).ok()?;
    let mut bad = None;
    for session in 0..graph.sessions.len() as u32 {
        Knowledge::follow(graph, origins, session, &mut |knowledge, read| {
            if bad.is_some() {
                return;
            }
            let from = match origins[read as usize] {
                Origin::Write(from) => Some(from),
                _ => None,
            };
            let is_newer = |&newer: &NodeIndex| {
                let is_own_knowledge =
                    counts(&knowledge.knows, graph, newer) && knowledge.is_older(from, newer, true);
                Some(newer) != from
                    && !is_own_knowledge
                    && from.is_none_or(|from| order.is_before(graph, from, newer))
            };
            let newer = graph.last_writes(graph.node(read).key, order.clock(read)).find(is_newer);
            bad = newer
                .map(|newer| BadPattern::Older(Older { read, from, newer, edges: Box::new(edges.clone()) }));
        });
    }
    bad
}

fn raise(clock: &mut [u32], graph: &Graph<'_>, index: NodeIndex) {
    let node = graph.node(index);
    let entry = &mut clock[node.lane as usize];
    *entry = (*entry).max(node.position + 1);
}

fn counts(clock: &[u32], graph: &Graph<'_>, index: NodeIndex) -> bool {
    clock[graph.node(index).lane as usize] > graph.node(index).position
}

fn note(lasts: &mut BTreeMap<u32, BTreeMap<u32, u32>>, graph: &Graph<'_>, write: NodeIndex) {
    let node = graph.node(write);
    let last = lasts.entry(node.key).or_default().entry(node.lane).or_insert(node.position);
    *last = (*last).max(node.position);
}
