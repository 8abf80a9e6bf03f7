//! Describes the nodes' state at “now” as a table with a row for each node. It is drawn beside the lanes, instead of the cards.

mod acceptors;
mod channels;
mod counters;
mod logs;
mod quorums;
mod texts;

use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use crate::record::Recording;
use crate::view::View;

/// The recording must have [details](crate::Scope::has_details).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatePicture {
    /// The ends of the logs, aligned by index, with each node's commit point.
    Logs,
    /// The replicas that each read and write waited for, and their overlap.
    Quorums,
    /// Each acceptor's promise and accepted proposal.
    Acceptors,
    /// The balances and the channels' contents that a snapshot has recorded.
    Channels,
    /// Each replica's entries of a counter, as stacks of tickets.
    Counters,
}

#[derive(Debug, Default)]
pub(crate) struct Table {
    pub(crate) title: &'static str,
    /// In the order of the lanes.
    pub(crate) rows: Vec<NodeId>,
    pub(crate) columns: Vec<Column>,
    /// The rows to highlight.
    pub(crate) marked: Vec<NodeId>,
    /// A conclusion or a key, below the table.
    pub(crate) note: String,
    pub(crate) note_class: &'static str,
}

#[derive(Debug, Default)]
pub(crate) struct Column {
    /// Two lines.
    pub(crate) head: [String; 2],
    /// Replaces the head on a phone if that doesn't fit. If it is empty, the cells explain themselves, and a phone shows no head.
    pub(crate) short_head: String,
    /// The colour of the head and of the outline.
    pub(crate) class: String,
    /// Whether the cells form a set, which is drawn with an outline around them.
    pub(crate) is_set: bool,
    pub(crate) foot: String,
    pub(crate) cells: Vec<Cell>,
}

#[derive(Debug)]
pub(crate) struct Cell {
    pub(crate) node: NodeId,
    pub(crate) class: String,
    pub(crate) look: Look,
    pub(crate) text: String,
    /// A second line.
    pub(crate) detail: String,
    /// A single line that makes sense without the column's head.
    pub(crate) alone: String,
    /// Whether a bar follows it.
    pub(crate) has_bar: bool,
    /// If it isn't 0, the cell is a stack of this many tickets.
    pub(crate) tickets: u64,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Look {
    /// Solid, such as a committed entry.
    Final,
    /// Dashed.
    Pending,
    /// Final, but of no interest.
    Empty,
}

impl Look {
    fn final_if(is_final: bool) -> Self {
        if is_final { Self::Final } else { Self::Pending }
    }
}

impl Cell {
    fn new(node: NodeId, class: String, text: String) -> Self {
        Self {
            node,
            class,
            look: Look::Final,
            detail: String::new(),
            alone: text.clone(),
            text,
            has_bar: false,
            tickets: 0,
        }
    }
}

/// The inputs that all the tables share.
#[derive(Clone, Copy)]
struct Moment<'a> {
    recording: &'a Recording,
    view: &'a View,
    now: Time,
}

impl Moment<'_> {
    fn nodes(self) -> Vec<NodeId> {
        self.view.lanes.iter().filter_map(|lane| lane.node()).collect()
    }

    fn name(self, node: NodeId) -> String {
        self.view.name(self.recording, node.into())
    }
}

impl StatePicture {
    /// The most columns. The room for them is fixed, so that the time axis doesn't rescale during a drag.
    pub(crate) fn most_columns(self) -> usize {
        match self {
            Self::Acceptors => 2,
            Self::Logs => 3,
            Self::Quorums | Self::Channels | Self::Counters => 4,
        }
    }

    pub(crate) fn table(self, recording: &Recording, view: &View) -> Table {
        let moment = Moment { recording, view, now: view.now.min(view.to) };
        let mut table = match self {
            Self::Logs => logs::table(moment),
            Self::Quorums => quorums::table(moment),
            Self::Acceptors => acceptors::table(moment),
            Self::Channels => channels::table(moment),
            Self::Counters => counters::table(moment),
        };
        table.columns.truncate(self.most_columns());
        table
    }

    /// The table as sentences, for screen readers.
    pub(crate) fn sentences(self, recording: &Recording, view: &View) -> Vec<String> {
        let table = self.table(recording, view);
        let sentence = |column: &Column| {
            let cell = |cell: &Cell| {
                let state = format!("{} {}", view.name(recording, cell.node.into()), cell.alone);
                if cell.has_bar { texts::with_commit_point(state) } else { state }
            };
            let cells: Vec<_> = column.cells.iter().map(cell).collect();
            (!cells.is_empty()).then(|| format!("{}: {}.", column.head.join(" ").trim(), cells.join("; ")))
        };
        let conclusion = (!table.note_class.is_empty()).then(|| format!("{}.", table.note));
        table.columns.iter().filter_map(sentence).chain(conclusion).collect()
    }
}
