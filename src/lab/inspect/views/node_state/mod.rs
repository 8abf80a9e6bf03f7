//! The nodes side by side, one row each, with the state that their protocol is about. The State panel and the presentation
//! views both draw an [`Overview`]. It is built from the plain data that a protocol provides, so nothing here knows a protocol.

mod focus;
pub mod keys;
mod paging;
pub mod values;

use std::ops::Range;

use netsplit_logs::{self as logs, Logs, Slot};
use netsplit_shards::{ShardReplica, names};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{Column, Fact, Inspection, NodeFrame, Status};
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::ShardId;
use netsplit_sim::time::Span;

use crate::state::page::announcer::describe_state;
use crate::state::run::Run;
pub use focus::Focus;
pub use paging::Paging;
use values::Values;

/// More nodes than this don't fit in the panel, so it begins with a census, and lists the leaders first.
const CROWD: usize = 8;

#[derive(Default)]
pub struct Overview {
    pub rows: Vec<Row>,
    /// Its rows are in the same order. `None` if no logs are shown.
    pub log: Option<logs::Table>,
    /// The whole logs, which only the panel has.
    pub logs: Logs,
    /// The key whose values are shown. `None` if logs are shown instead.
    pub key: Option<Key>,
    /// The title and meaning of the values' versions, without facts.
    pub versions: Option<Column>,
    /// The titles and meanings of the protocol's own columns, without facts.
    pub columns: Vec<Column>,
}

pub struct Row {
    pub id: NodeId,
    pub name: String,
    /// Empty without sites.
    pub site: String,
    /// Such as `follower, paused`.
    pub state: String,
    pub is_down: bool,
    pub leads: bool,
    pub term: Option<u64>,
    /// Its side of a partition.
    pub side: Option<u8>,
    pub election: Option<Election>,
    pub shards: Option<Vec<ShardReplica>>,
    pub values: Option<Values>,
    /// In the order of [`Overview::columns`].
    pub facts: Vec<Vec<Fact>>,
}

#[derive(Clone, Copy)]
pub struct Election {
    pub timer: Option<Timer>,
    pub voted_for: Option<NodeId>,
    /// A candidate's votes, and the number needed to win.
    pub votes: Option<(u32, u32)>,
}

#[derive(Clone, Copy)]
pub struct Timer {
    pub left: Span,
    /// `left` as a fraction of the longest timeout.
    pub fraction: f64,
    /// Whether a random wait still follows. Otherwise the node starts an election when the timer expires.
    pub hears_leader: bool,
}

/// The nodes that the page may show: all, or only the one whose viewpoint is taken.
fn visible(run: &Run) -> impl Iterator<Item = &NodeFrame> {
    run.frame.nodes.iter().filter(|node| !run.hides(node.id.into()))
}

pub fn is_crowded(run: &Run) -> bool {
    visible(run).count() > CROWD
}

/// The label of the shard that has a key, if the cluster is sharded.
pub fn shard_of(run: &Run, key: Key) -> Option<String> {
    Some(run.shards()?.holder(key)?.label.clone())
}

/// Everything that a node stores. Its tables identify shards as `s3`, so this gives them the letters that the map shows.
pub fn inspect(run: &Run, node: &NodeFrame) -> Inspection {
    let mut inspection = run.session.inspect(node.id);
    let Some(own) = &node.replica.sharding else { return inspection };
    // A node that is behind may still hold a shard that the newest map no longer has.
    let maps = || run.shard_map().into_iter().chain([&*own.map]);
    for table in inspection.tables.iter_mut().filter(|table| table.columns.first() == Some(&"shard")) {
        for cell in table.rows.iter_mut().filter_map(|row| row.first_mut()) {
            let id = cell.strip_prefix('s').and_then(|number| number.parse().ok()).map(ShardId);
            let mut shards =
                maps().flat_map(|map| map.shards.iter().chain(map.moves.iter().map(|moved| &moved.to)));
            if let Some(shard) = shards.find(|shard| Some(shard.id) == id) {
                *cell = names::label(shard);
            }
        }
    }
    inspection
}

impl Overview {
    /// Only the names, roles and terms.
    pub fn of(run: &Run, nodes: &[&NodeFrame]) -> Self {
        let row = |node: &&NodeFrame| Row {
            id: node.id,
            name: run.shown_names.node(node.id).to_owned(),
            site: run.site_of(node.id.into()).map_or("", |site| run.shown_names.site(site)).to_owned(),
            state: describe_state(node),
            is_down: node.status == Status::Down,
            leads: node.replica.leads && node.status != Status::Down,
            term: node.replica.term,
            side: run.side_of(node.id.into()),
            election: None,
            shards: None,
            values: None,
            facts: Vec::new(),
        };
        Self { rows: nodes.iter().map(row).collect(), ..Self::default() }
    }

    /// Everything that the panel shows, with room for this many log entries, and a note on the nodes that are left out.
    pub fn for_panel(run: &Run, key: Key, entries: usize, from: Option<usize>) -> (Self, Option<String>) {
        let mut nodes: Vec<&NodeFrame> = visible(run).collect();
        if is_crowded(run) {
            nodes.put_in_order_by_key(|node| (!node.replica.leads, !run.is_replica_of(node, key), node.id));
        }
        let (listed, more) = run.listed(nodes.iter().map(|node| node.id));
        let nodes: Vec<&NodeFrame> = listed.iter().map(|node| &run.frame.nodes[node.index()]).collect();
        let mut inspections: Vec<Inspection> = listed.iter().map(|node| run.session.inspect(*node)).collect();
        let logs = Logs::from_views(&nodes, inspections.iter_mut().map(|one| one.log.take()).collect());
        let mut overview = Self::of(run, &nodes).with_elections(run);
        if logs.is_empty() {
            overview.add_values(run, &nodes, &inspections, key);
        } else {
            overview.add_logs(&logs, logs.window(entries, from));
            overview.logs = logs;
        }
        overview.add_columns(inspections, key);
        overview.drop_ages_of_concurrent_values();
        if let Some(shards) = run.shards() {
            overview.rows.iter_mut().for_each(|row| row.shards = Some(shards.copies(row.id)));
        }
        (overview, more)
    }

    /// Adds the timers and votes, if the protocol has elections.
    #[must_use]
    pub fn with_elections(mut self, run: &Run) -> Self {
        for row in self.rows.iter_mut().filter(|_| run.session.profile().recovery.election_timer.is_some()) {
            let Some(ballot) = run.frame.nodes[row.id.index()].replica.ballot else { continue };
            let timer = ballot.timer.filter(|_| !row.is_down).and_then(|(timer, longest)| {
                let due = run.session.cluster().timer_due_at(timer)?;
                // The timer of a paused node is overdue.
                let left = due.since(run.session.now().min(due));
                let fraction = (left.as_ms() / longest.as_ms()).min(1.0);
                Some(Timer { left, fraction, hears_leader: ballot.hears_leader })
            });
            row.election = Some(Election { timer, voted_for: ballot.voted_for, votes: ballot.votes });
        }
        self
    }

    pub fn has_elections(&self) -> bool {
        self.rows.iter().any(|row| row.election.is_some())
    }

    /// `logs` are those of the rows, in the same order.
    pub(crate) fn add_logs(&mut self, logs: &Logs, indexes: Range<u64>) {
        // With two primaries, only the newer one's knowledge counts.
        let primary = self.rows.iter().filter(|row| row.leads).max_by_key(|row| row.term);
        self.log = (!logs.is_empty()).then(|| logs.table(indexes, primary.map(|row| row.id)));
    }

    /// Whether any slot that is shown passes a test. The legend explains only the symbols that appear.
    pub fn has_slot(&self, test: impl Fn(&Slot) -> bool) -> bool {
        self.log.iter().flat_map(|log| &log.rows).flat_map(|row| &row.slots).any(test)
    }

    /// Nodes can have different settings, so the overview has every column that any of them has.
    fn add_columns(&mut self, inspections: Vec<Inspection>, key: Key) {
        for column in inspections.iter().flat_map(|one| &one.columns) {
            if self.columns.iter().all(|known| known.title != column.title) {
                self.columns.push(Column::new(column.title, column.meaning, []));
            }
        }
        for (row, inspection) in self.rows.iter_mut().zip(inspections) {
            let facts = |wanted: &Column| {
                let own = inspection.columns.iter().filter(|column| column.title == wanted.title);
                let facts = own.flat_map(|column| &column.facts);
                facts.filter(|fact| fact.key.is_none_or(|of| of == key)).cloned().collect()
            };
            row.facts = self.columns.iter().map(facts).collect();
        }
    }
}

/// Nodes that are in the same state.
pub struct Group {
    pub label: String,
    pub nodes: usize,
    /// The colour of the value that they store.
    pub hue: Option<u8>,
}

/// How many of all the nodes have each role, or with a key, each value. The largest group comes first.
pub fn census(run: &Run, key: Option<Key>) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    for node in visible(run).filter(|node| key.is_none_or(|key| run.is_replica_of(node, key))) {
        let (label, hue) = match (key, node.replica.term) {
            (Some(key), _) => values::summary(run, node, key),
            (None, Some(term)) => (format!("{}, {}", describe_state(node), run.describe_term(term)), None),
            (None, None) => (describe_state(node), None),
        };
        match groups.iter_mut().find(|group| group.label == label) {
            Some(group) => group.nodes += 1,
            None => groups.push(Group { label, nodes: 1, hue }),
        }
    }
    groups.put_in_order_by_key(|group| usize::MAX - group.nodes);
    groups
}

#[cfg(test)]
mod tests;
