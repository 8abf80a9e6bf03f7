//! The four session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch 1994), as far as
//! clients can observe them.
//!
//! Terry et al. define them by the writes that a server holds, and Viotti and Vukolić (2016) by which write
//! is visible to which operation. Clients can see neither, so this file finds the violations that sessions
//! can prove from session order and reads-from alone. A session **knows** its own operations, the writes that
//! it read, and the operations that preceded those writes in their sessions. One write to a key is **older**
//! than another if the session knew of the first when it made the second itself, or if another session made
//! both in that order. The initial value is older than every write. A session then violates
//!
//! - **read your writes** if it reads a value older than one of its own earlier writes;
//! - **monotonic reads** if it reads a value older than one that it has read before;
//! - **monotonic writes** if it reads a write of another session, and then reads a value older than one that
//!   the other session had written before that write;
//! - **writes follow reads** if it sees a write, and then reads a value older than one that the writer had
//!   read before it wrote. This needs the causal order, and therefore the reads of other sessions.
//!
//! A violation of the last two could also be a violation of monotonic reads at a server that has neither
//! write, and a client can't tell the difference. It is attributed to the guarantee that it resembles, so
//! each of the four can be violated alone. Together they are equivalent to causal consistency (Brzeziński,
//! Sobaniec and Wawrzyniak 2004), except for the two bad patterns that involve no older value: a cycle, and a
//! thin-air read. PRAM implies the first three.
//!
//! The value that a compare-and-set found adds to a session's knowledge, but isn't a read, so it can't
//! violate the first two guarantees. A compare-and-set that failed or has an unknown outcome constrains
//! nothing here. Neither does a read that returned before any write of its value was called. So a history
//! that satisfies the real-time guarantees also satisfies these.
//!
//! A read of a set that lacks an element counts as a read of an older value. Within one set, clients can tell
//! the four guarantees apart, and [`set_guarantees`] does that first.

use std::collections::BTreeMap;

use crate::models::causality::order::{Edges, Order};
use crate::models::causality::origins::{Answer, Origin, Steps, assign};
use crate::models::causality::patterns::{BadPattern, StaleRead};
use crate::models::causality::{Graph, NEVER, NodeIndex, Sees, set_guarantees};
use netsplit_sim::collections::sorting::InOrder;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Guarantee {
    ReadYourWrites,
    MonotonicReads,
    MonotonicWrites,
    WritesFollowReads,
}

/// Checks one guarantee, using only the responses up to the event `until`.
pub(crate) fn ask(graph: &Graph<'_>, guarantee: Guarantee, until: u64, steps: &mut Steps) -> Answer {
    let within_sets = set_guarantees::ask(graph, guarantee, until, steps);
    if !matches!(within_sets, Answer::Holds) {
        return within_sets;
    }
    if guarantee == Guarantee::WritesFollowReads {
        let readers = 0..graph.nodes.len() as NodeIndex;
        return assign(graph, readers, until, choices, steps, |origins, steps| {
            writes_follow_reads(graph, origins, steps)
        });
    }
    for session in 0..graph.sessions.len() as u32 {
        let readers = graph.sessions[session as usize].iter().copied();
        let answer = assign(graph, readers, until, choices, steps, |origins, steps| {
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

/// The possible origins of the value that a node observed, for the purposes of these guarantees.
fn choices(graph: &Graph<'_>, index: NodeIndex) -> Vec<Origin> {
    let node = graph.node(index);
    let value = match node.sees {
        Sees::Value(value) => value,
        Sees::Elements => return vec![Origin::EarlyInsertions],
        Sees::Nothing | Sees::Not(_) => return vec![Origin::Unassigned],
    };
    if !node.has_known_outcome() {
        return vec![Origin::Unassigned];
    }
    let writers = graph.writers(node.key, value);
    let others = || writers.iter().copied().filter(|&writer| writer != index);
    let is_early = |writer: NodeIndex| graph.node(writer).invoked < node.returned;
    let mut choices: Vec<Origin> = others().filter(|&writer| is_early(writer)).map(Origin::Write).collect();
    choices.extend(value.is_none().then_some(Origin::Initial));
    if choices.is_empty() || others().any(|writer| !is_early(writer)) {
        choices.push(Origin::Unassigned);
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
    /// How many nodes of each lane precede, in session order, a write of another session that this session
    /// has read.
    told: Vec<u32>,
    /// For each lane, the key of the write that last raised `told`, and what `told` would be without that key.
    told_by: Vec<(u32, u32)>,
    /// By key and lane: the last write that it has read.
    seen: BTreeMap<u32, BTreeMap<u32, u32>>,
    /// By key and lane: its own last write.
    own: BTreeMap<u32, BTreeMap<u32, u32>>,
    /// The session's `knows` at the call of each of its writes.
    at_call: BTreeMap<NodeIndex, Vec<u32>>,
}

impl<'a> Knowledge<'a> {
    /// Replays a session's events in order, and calls `on_read` at the call of each read.
    fn follow(
        graph: &'a Graph<'a>,
        origins: &'a [Origin],
        session: u32,
        on_read: &mut dyn FnMut(&Self, NodeIndex),
    ) {
        let lanes = graph.lanes.len();
        let mut knowledge = Self {
            graph,
            origins,
            session,
            knows: vec![0; lanes],
            told: vec![0; lanes],
            told_by: vec![(0, 0); lanes],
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
            if matches!(origins[index as usize], Origin::Initial | Origin::Write(_) | Origin::EarlyInsertions)
            {
                on_read(&knowledge, index);
            }
        }
    }

    fn returned(&mut self, index: NodeIndex) {
        let (graph, node) = (self.graph, self.graph.node(index));
        raise(&mut self.knows, graph, index);
        if let Origin::Write(from) = self.origins[index as usize] {
            self.learn(from);
            if node.is_read {
                note(&mut self.seen, graph, from);
            }
        }
        for &insertion in graph.set_edges(index, self.origins[index as usize]) {
            self.learn(insertion);
        }
        if node.writes.is_some() {
            note(&mut self.own, graph, index);
        }
    }

    /// Adds a write that the session has read, and the operations before it in the writer's session.
    fn learn(&mut self, write: NodeIndex) {
        let (graph, node) = (self.graph, self.graph.node(write));
        raise(&mut self.knows, graph, write);
        for &earlier in graph.previous(write) {
            raise(&mut self.knows, graph, earlier);
            if node.session == self.session {
                continue;
            }
            let (lane, count) = (graph.node(earlier).lane as usize, graph.node(earlier).position + 1);
            let (key, without_key) = &mut self.told_by[lane];
            if *key != node.key {
                *without_key = count.min(self.told[lane]).max(*without_key);
                if count > self.told[lane] {
                    *key = node.key;
                }
            }
            raise(&mut self.told, graph, earlier);
        }
    }

    /// Finds an insertion that a read of a set lacks, even though the session has read a later write by the
    /// same client to another key. If that write was to the same set, the read shows whether its server had it.
    fn missed_earlier_insertion(&self, read: NodeIndex) -> Option<BadPattern> {
        let (graph, key) = (self.graph, self.graph.node(read).key);
        let lanes = self.told.iter().zip(&self.told_by);
        let told: Vec<u32> =
            lanes.map(|(&all, &(by, without))| if by == key { without } else { all }).collect();
        let missed = graph.last_writes(key, &told).find(|&insertion| !graph.includes(read, insertion))?;
        Some(BadPattern::missed_insertion(graph, &self.edges(), missed, read))
    }

    /// Finds an insertion that precedes a read of a set only through the reads of other sessions, and that the
    /// read lacks.
    fn missed_cause(&self, read: NodeIndex, order: &Order) -> Option<NodeIndex> {
        let graph = self.graph;
        let seen = graph.set_edges(read, Origin::EarlyInsertions);
        graph.last_writes(graph.node(read).key, order.clock(read)).find(|&insertion| {
            !counts(&self.knows, graph, insertion)
                && !graph.includes(read, insertion)
                && !seen.iter().any(|&later| graph.is_in_session_before(insertion, later))
        })
    }

    /// Session order, and reads-from into this session.
    fn edges(&self) -> Edges {
        Edges::of(self.graph, self.origins, |index| self.graph.node(index).session == self.session)
    }

    fn broken(&self, guarantee: Guarantee, read: NodeIndex) -> Option<BadPattern> {
        let (graph, node) = (self.graph, self.graph.node(read));
        if node.sees == Sees::Elements {
            return (guarantee == Guarantee::MonotonicWrites).then(|| self.missed_earlier_insertion(read))?;
        }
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
        BadPattern::StaleRead(StaleRead { read, from, newer, edges: Box::new(self.edges()) })
    }

    /// Whether the session knows that `from` is older than `newer`, a write to the same key. If `found` is
    /// set, a compare-and-set also knows of the value that it replaced.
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
    let edges = Edges::of(graph, origins, |_| true);
    // A cycle violates causal consistency, but not this guarantee, because it involves no older value.
    let order = Order::of(graph, &edges, steps).ok()?;
    let mut bad = None;
    for session in 0..graph.sessions.len() as u32 {
        Knowledge::follow(graph, origins, session, &mut |knowledge, read| {
            if bad.is_some() {
                return;
            }
            if graph.node(read).sees == Sees::Elements {
                let missed = knowledge.missed_cause(read, &order);
                bad = missed.map(|missed| BadPattern::missed_insertion(graph, &edges, missed, read));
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
            bad = newer.map(|newer| {
                BadPattern::StaleRead(StaleRead { read, from, newer, edges: Box::new(edges.clone()) })
            });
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
