//! Explains a bad pattern in one sentence, and lists the operations that prove it.

use std::collections::BTreeSet;

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Call, Outcome};
use crate::models::causality::order::{Edges, shorten};
use crate::models::causality::origins::{Origin, Violation};
use crate::models::causality::patterns::{self, BadPattern, StaleRead};
use crate::models::causality::{Graph, NodeIndex, Sees};
use crate::texts;
use crate::verdict::Witness;
use netsplit_sim::collections::sorting::InOrder;

/// How many operations a sentence names at most.
const MAX_NAMED: usize = 6;
/// How many writes are tried for the shortest proof.
const TRIED: usize = 40;

/// The witness for a violation that became certain with the response at `event`.
pub(super) fn witness(graph: &Graph<'_>, violation: &Violation, event: Option<u64>) -> Witness {
    let explainer = Explainer { graph, violation, wording: WitnessText::of(graph.observations) };
    let (mut involved, sentence) = explainer.explain(&violation.bad);
    explainer.add_readers(&mut involved);
    let sentence = if violation.is_one_of_several { texts::with_the_likeliest(sentence) } else { sentence };
    let operations = involved.iter().map(|&index| graph.node(index).operation).collect();
    let mut all = graph.observations.operations.iter();
    let last = all.find(|operation| operation.returned.is_some() && operation.returned == event);
    Witness::new(graph.observations, last, operations, sentence)
}

struct Explainer<'a> {
    graph: &'a Graph<'a>,
    violation: &'a Violation,
    wording: WitnessText<'a>,
}

type Explained = (BTreeSet<NodeIndex>, String);

impl Explainer<'_> {
    fn explain(&self, bad: &BadPattern) -> Explained {
        match bad {
            BadPattern::ThinAirRead(index) => (BTreeSet::from([*index]), self.thin_air_read(*index)),
            BadPattern::Cycle(cycle) => self.cycle(cycle),
            BadPattern::StaleRead(older) => self.older(older),
            BadPattern::MissedInsertion(path) => {
                (path.iter().copied().collect(), self.missed_insertion(path))
            }
            BadPattern::NoOrder { session, cycle, edges } => self.no_order(*session, cycle, edges),
            BadPattern::Either(first, second) => {
                let (mut involved, sentence) = self.explain(first);
                involved.extend(self.explain(second).0);
                match **first {
                    BadPattern::MissedInsertion(_) => (involved, texts::in_any_order_of_reads(sentence)),
                    _ => (involved, sentence),
                }
            }
        }
    }

    /// Adds the reads that prove that an involved operation of unknown outcome took effect.
    fn add_readers(&self, involved: &mut BTreeSet<NodeIndex>) {
        let mut open: Vec<NodeIndex> = involved.iter().copied().collect();
        let active = patterns::active(self.graph, &self.violation.origins);
        while let Some(index) = open.pop() {
            if self.graph.node(index).has_known_outcome() {
                continue;
            }
            let saw = |&other: &NodeIndex| active[other as usize] && self.reads_from(other, index);
            let readers: Vec<NodeIndex> = self.graph.all().filter(saw).collect();
            if readers
                .iter()
                .any(|reader| involved.contains(reader) && self.graph.node(*reader).has_known_outcome())
            {
                continue;
            }
            let sure = readers.iter().find(|&&reader| self.graph.node(reader).has_known_outcome());
            if let Some(&reader) = sure.or(readers.first())
                && involved.insert(reader)
            {
                open.push(reader);
            }
        }
    }

    fn reads_from(&self, reader: NodeIndex, writer: NodeIndex) -> bool {
        self.violation.origins[reader as usize] == Origin::Write(writer)
    }

    /// `c3's read of x`
    fn short(&self, index: NodeIndex) -> String {
        self.wording.short_on_key(self.graph.operation(index))
    }

    /// `c3's write of v1 to x`
    fn operation(&self, index: NodeIndex) -> String {
        self.wording.operation_on_key(self.graph.operation(index))
    }

    /// `returned v1`
    fn found(&self, index: NodeIndex) -> String {
        let operation = self.graph.operation(index);
        match self.graph.node(index).sees {
            Sees::Value(value) if operation.outcome == Outcome::Done => {
                texts::found(self.wording.value(operation.key, value))
            }
            Sees::Value(_) | Sees::Not(_) | Sees::Elements if self.graph.node(index).has_known_outcome() => {
                self.wording.answer(operation)
            }
            _ => texts::TOOK_EFFECT.into(),
        }
    }

    /// `c3's read of x returned v1`
    fn answered(&self, index: NodeIndex) -> String {
        format!("{} {}", self.short(index), self.found(index))
    }

    /// `v1`, the value of a write or the element of an insertion
    fn value(&self, write: NodeIndex) -> String {
        let value = match self.graph.operation(write).call {
            Call::Insert(element) => Some(element),
            _ => self.graph.node(write).writes.flatten(),
        };
        self.wording.value(self.graph.operation(write).key, value)
    }

    fn session(&self, index: NodeIndex) -> String {
        self.wording.session(self.graph.operation(index))
    }

    fn thin_air_read(&self, index: NodeIndex) -> String {
        let node = self.graph.node(index);
        if !node.has_known_outcome() {
            let saw = |&other: &NodeIndex| {
                self.graph.node(other).has_known_outcome() && self.reads_from(other, index)
            };
            let reader = self.graph.all().find(saw);
            let reader = reader.map_or_else(|| texts::SOMEBODY.into(), |reader| self.short(reader));
            return texts::impossible_effect(reader, self.operation(index));
        }
        if let Some(element) = self.graph.thin_air_element(index) {
            let element = self.wording.value(self.graph.operation(index).key, Some(element));
            return texts::never_inserted(self.short(index), element);
        }
        match node.sees {
            Sees::Not(_) => texts::failed_alone(self.operation(index)),
            _ => {
                let hint = self.wording.recording_hint(self.graph.operation(index));
                texts::which_nobody_wrote(self.answered(index)) + &hint
            }
        }
    }

    fn cycle(&self, cycle: &[NodeIndex]) -> Explained {
        let cycle = &self.shortened(cycle)[..];
        let first = (0..cycle.len()).min_by_key(|&step| cycle[step]).unwrap_or(0);
        let sentence = match [&cycle[first..], &cycle[..first]].concat()[..] {
            [read, write]
                if self.graph.node(read).is_read && self.graph.is_in_session_before(read, write) =>
            {
                let write = texts::own(self.session(write), self.wording.call(self.graph.operation(write)));
                texts::before_own_write(self.answered(read), write)
            }
            ref cycle => texts::effect_before_cause(self.list(cycle)),
        };
        (cycle.iter().copied().collect(), sentence)
    }

    /// `c1's write of v1 to x; c2's read of x, which returned v1`
    fn list(&self, nodes: &[NodeIndex]) -> String {
        let operation = |&index: &NodeIndex| match self.graph.node(index).sees {
            Sees::Nothing => self.operation(index),
            _ => texts::which(self.operation(index), self.found(index)),
        };
        let operations: Vec<String> = nodes.iter().take(MAX_NAMED).map(operation).collect();
        operations.join("; ") + if nodes.len() > MAX_NAMED { texts::AND_SO_ON } else { "" }
    }

    fn missed_insertion(&self, path: &[NodeIndex]) -> String {
        let (graph, insertion, read) = (self.graph, path[0], path[path.len() - 1]);
        let (reader, element, session) = (self.short(read), self.value(insertion), self.session(read));
        let is_seen_after =
            |earlier, later| graph.is_in_session_before(earlier, later) && graph.includes(read, later);
        match *path {
            [_, _] => texts::misses_own_insertion(reader, element, session),
            [_, earlier, _] if graph.includes(earlier, insertion) => {
                texts::misses_element_read(reader, element, session)
            }
            [_, later, _] if is_seen_after(insertion, later) => {
                texts::misses_earlier_insertion(reader, self.value(later), element, self.session(later))
            }
            [_, saw, later, _] if graph.includes(saw, insertion) && is_seen_after(saw, later) => {
                texts::misses_cause(reader, self.value(later), element, self.session(later))
            }
            _ => texts::misses_dependency(reader, element, self.list(path)),
        }
    }

    /// The cycle without the nodes whose two neighbours are already in session order.
    fn shortened(&self, cycle: &[NodeIndex]) -> Vec<NodeIndex> {
        let mut cycle = cycle.to_vec();
        // Start where the cycle crosses from one session to another, because that operation must stay.
        let crosses = |&step: &usize| {
            let before = cycle[(step + cycle.len() - 1) % cycle.len()];
            !self.graph.is_in_session_before(before, cycle[step])
        };
        let start = (0..cycle.len()).find(crosses).unwrap_or(0);
        cycle.rotate_left(start);
        shorten(self.graph, &mut cycle);
        cycle
    }

    fn older(&self, older: &StaleRead) -> Explained {
        let StaleRead { read, from, .. } = *older;
        let (newer, path) = self.nearest(older);
        let mut involved: BTreeSet<NodeIndex> = path.iter().copied().collect();
        involved.extend([read, newer]);
        let why = from.map(|from| {
            let path = older.edges.path(self.graph, from, newer, older.edges.len()).unwrap_or_default();
            involved.extend(path.iter().copied());
            involved.insert(from);
            self.why_newer(from, newer, &path)
        });
        let (reader, still) = (self.short(read), self.still(older));
        if self.graph.is_in_session_before(newer, read) {
            let (session, write) = (self.session(read), self.wording.call(self.graph.operation(newer)));
            let after = texts::came_after(reader, texts::own(session, write));
            let after = why.map_or(after.clone(), |why| texts::comma(after, why));
            return (involved, texts::and_still(after, still));
        }
        let known = match path.as_slice() {
            [_, saw, ..]
                if older.edges.from(*saw) == Some(newer)
                    && self.graph.node(*saw).session == self.graph.node(read).session =>
            {
                let answered = self.answered(*saw);
                why.map_or(answered.clone(), |why| texts::comma(answered, why))
            }
            path => {
                let known = self.known(path, newer);
                let known = known.unwrap_or_else(|| texts::came_after(&reader, self.operation(newer)));
                why.map_or(known.clone(), |why| texts::in_brackets(known, why))
            }
        };
        (involved, texts::and_then(known, reader, still))
    }

    /// `c3's read of y returned v3, which c2 wrote after v2 of x`
    fn known(&self, path: &[NodeIndex], newer: NodeIndex) -> Option<String> {
        let session = self.graph.node(*path.last()?).session;
        let entered = path.windows(2).position(|pair| {
            self.graph.node(pair[0]).session != session && self.graph.node(pair[1]).session == session
        })?;
        let (write, saw) = (path[entered], path[entered + 1]);
        let key = self.wording.key(self.graph.operation(newer).key);
        let (value, writer) = (texts::of(self.value(newer), key), self.session(write));
        let how = match &path[..=entered] {
            [_, _] => texts::wrote_after(writer, value),
            [_, read, _] if self.graph.node(*read).sees != Sees::Nothing => {
                texts::wrote_after_reading(writer, value)
            }
            path => came_after(value, path),
        };
        let found = if self.graph.includes(saw, write) {
            texts::included(self.value(write))
        } else if self.graph.node(saw).has_known_outcome() {
            self.found(saw)
        } else {
            texts::found(self.value(write))
        };
        Some(texts::comma(format!("{} {found}", self.short(saw)), how))
    }

    /// `which c2 wrote after reading v1`
    fn why_newer(&self, from: NodeIndex, newer: NodeIndex, path: &[NodeIndex]) -> String {
        let (writer, old) = (self.session(newer), self.value(from));
        match path {
            [_, _] if self.graph.node(newer).sees != Sees::Nothing && self.reads_from(newer, from) => {
                texts::put_in_place_of(writer, old)
            }
            [_, _] => texts::wrote_after(writer, old),
            [_, read, _] if self.reads_from(*read, from) => texts::wrote_after_reading(writer, old),
            path => came_after(old, path),
        }
    }

    /// Among the newer writes that prove the read stale, the one with the shortest proof, and the path from
    /// it to the read.
    fn nearest(&self, older: &StaleRead) -> (NodeIndex, Vec<NodeIndex>) {
        let graph = self.graph;
        let key = graph.node(older.read).key;
        // This search only shortens the sentence, so it is enough to try the latest writes before the
        // response.
        let mut writers: Vec<NodeIndex> = graph.all_writers(key).collect();
        writers.retain(|&writer| graph.node(writer).invoked < graph.node(older.read).returned);
        writers.put_in_order_by_key(|&writer| std::cmp::Reverse(graph.node(writer).invoked));
        let candidates = writers.into_iter().take(TRIED).filter_map(|newer| {
            if Some(newer) == older.from || newer == older.read {
                return None;
            }
            let path = older.edges.path(graph, newer, older.read, older.edges.len())?;
            let proof = match older.from {
                None => 0,
                Some(from) => older.edges.path(graph, from, newer, older.edges.len())?.len(),
            };
            Some((path.len() + proof, newer, path))
        });
        let best = candidates.min_by_key(|&(length, newer, _)| (length, newer));
        best.map(|(_, newer, path)| (newer, path)).unwrap_or_else(|| {
            let path = older.edges.path(graph, older.newer, older.read, older.edges.len());
            (older.newer, path.unwrap_or_else(|| vec![older.newer, older.read]))
        })
    }

    /// `returned the older value v1`
    fn still(&self, older: &StaleRead) -> String {
        let operation = self.graph.operation(older.read);
        match self.graph.node(older.read).sees {
            Sees::Value(value) => WitnessText::found(operation, self.wording.older(operation.key, value)),
            _ => texts::FAILED_AS_IF_OLDER.into(),
        }
    }

    fn no_order(&self, session: Option<u32>, cycle: &[NodeIndex], edges: &Edges) -> Explained {
        let graph = self.graph;
        let cycle = &self.shortened(cycle)[..];
        // Collect the evidence for the cycle: its edges, and the edges that those were inferred from.
        let (mut involved, mut reads) = (BTreeSet::new(), BTreeSet::new());
        let mut open: Vec<(NodeIndex, NodeIndex)> =
            (0..cycle.len()).map(|step| (cycle[step], cycle[(step + 1) % cycle.len()])).collect();
        let mut proven = BTreeSet::new();
        while let Some((earlier, later)) = open.pop() {
            if !proven.insert((earlier, later)) {
                continue;
            }
            involved.extend([earlier, later]);
            let is_plain = graph.is_in_session_before(earlier, later) || edges.from(later) == Some(earlier);
            let inferred = edges.inferred(later).filter(|(_, edge)| edge.earlier == earlier);
            let Some((first, edge)) = inferred.min_by_key(|&(number, _)| number).filter(|_| !is_plain) else {
                continue;
            };
            let Some(read) = edge.read else { continue };
            reads.insert(read);
            open.push((later, read));
            if let Some(path) = edges.path(graph, earlier, read, first) {
                open.extend(path.windows(2).map(|pair| (pair[0], pair[1])));
            }
        }
        // No edge was inferred, so session order and reads-from form the cycle by themselves.
        if reads.is_empty() {
            return self.cycle(cycle);
        }
        let told: Vec<String> = reads.iter().take(MAX_NAMED).map(|&read| self.answered(read)).collect();
        let told = match reads.len().saturating_sub(MAX_NAMED) {
            0 => told.join("; "),
            more => texts::and_more(told.join("; ") + ",", more),
        };
        let first = session.and_then(|session| graph.sessions[session as usize].first());
        let sentence = match first {
            None => texts::no_shared_order(told),
            Some(&first) => texts::no_order_for(self.session(first), told),
        };
        (involved, sentence)
    }
}

fn came_after(value: String, path: &[NodeIndex]) -> String {
    match path.len().saturating_sub(2) {
        1 => texts::came_after_with_one(value),
        between => texts::came_after_with(value, between),
    }
}
