//! The ends of the nodes' logs, aligned by index, as in the Raft paper's figures.

use netsplit_scenario::describe;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;

use super::{Cell, Column, Look, Moment, StatePicture, Table, texts};
use crate::record::LogEntry;

pub(super) fn table(moment: Moment<'_>) -> Table {
    let (rows, shown) = (moment.nodes(), StatePicture::Logs.most_columns() as u64);
    let ends = rows.iter().filter_map(|node| moment.recording.state(*node, moment.now).details.log.last());
    let last = ends.map(|entry| entry.index).fold(shown, u64::max);
    let columns: Vec<_> = (last + 1 - shown..=last).map(|index| column(moment, &rows, index)).collect();
    let has_bar = columns.iter().flat_map(|column| &column.cells).any(|cell| cell.has_bar);
    let key = if has_bar { texts::COMMIT_POINT } else { texts::NOTHING_COMMITTED };
    Table { title: texts::LOGS, rows, columns, note: moment.view.say(key), ..Table::default() }
}

fn column(moment: Moment<'_>, rows: &[NodeId], index: u64) -> Column {
    let entry = |node: NodeId| {
        moment.recording.state(node, moment.now).details.log.iter().find(|entry| entry.index == index)
    };
    let cells: Vec<_> = rows.iter().filter_map(|node| Some(cell(moment, *node, entry(*node)?))).collect();
    let copies = |cell: &Cell| cells.iter().filter(|other| other.alone == cell.alone).count();
    // Only a log with terms is committed by counting copies.
    let most_copied =
        cells.iter().rev().filter(|cell| !cell.detail.is_empty()).max_by_key(|cell| copies(cell));
    let foot = most_copied.map(|cell| match copies(cell) {
        count if count == cells.len() => texts::copies(count, rows.len()),
        count => texts::copies_of(&cell.text, count, rows.len()),
    });
    Column {
        head: [String::new(), texts::index(index)],
        short_head: texts::index(index),
        foot: foot.unwrap_or_default(),
        cells,
        ..Column::default()
    }
}

fn cell(moment: Moment<'_>, node: NodeId, entry: &LogEntry) -> Cell {
    let (view, committed) = (moment.view, commit_point(moment, node));
    let text = view.say(&entry.value.map_or_else(|| entry.text.clone(), describe::value));
    let term = entry.term.map(crate::texts::term);
    Cell {
        look: Look::final_if(entry.index <= committed),
        has_bar: entry.index == committed,
        alone: term.as_ref().map_or_else(|| text.clone(), |term| format!("{text}, {term}")),
        detail: term.unwrap_or_default(),
        ..Cell::new(node, view.colour(entry.client), text)
    }
}

/// A crash loses the commit index, so a node that is down keeps the one that it had before.
fn commit_point(moment: Moment<'_>, node: NodeId) -> u64 {
    let mut states = moment.recording.states[node.index()].iter();
    let running = states.rfind(|state| state.since <= moment.now && state.status != Status::Down);
    running.unwrap_or_else(|| moment.recording.state(node, moment.now)).details.committed
}
