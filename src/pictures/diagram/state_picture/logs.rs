//! The ends of the nodes' logs, aligned by index, as in the Raft paper's figures.

use netsplit_logs::{self as logs, Logs, Slot};
use netsplit_scenario::describe;
use netsplit_sim::frame::{LogView, Status};
use netsplit_sim::ids::NodeId;

use super::{Cell, Column, Look, Moment, StatePicture, Table, texts};

pub(super) fn table(moment: Moment<'_>) -> Table {
    let rows = moment.nodes();
    let logs = Logs::new(rows.iter().map(|node| (*node, log(moment, *node))).collect(), None);
    let table = logs.table(logs.newest(StatePicture::Logs.most_columns() as u64), None);
    let columns: Vec<_> = table.indexes.clone().map(|index| column(moment, &rows, &table, index)).collect();
    let has_bar = columns.iter().flat_map(|column| &column.cells).any(|cell| cell.has_bar);
    let key = if has_bar { texts::COMMIT_POINT } else { texts::NOTHING_COMMITTED };
    Table { title: texts::LOGS, rows, columns, note: moment.view.say(key), ..Table::default() }
}

fn column(moment: Moment<'_>, rows: &[NodeId], table: &logs::Table, index: u64) -> Column {
    let cell = |(node, row): (&NodeId, &logs::Row)| match &row.slots[(index - table.indexes.start) as usize] {
        Slot::Entry(entry) => Some(Cell { has_bar: index == row.committed, ..cell(moment, *node, entry) }),
        Slot::Empty | Slot::InSnapshot => None,
    };
    let cells: Vec<_> = rows.iter().zip(&table.rows).filter_map(cell).collect();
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

fn cell(Moment { recording, view, now }: Moment<'_>, node: NodeId, entry: &logs::Entry) -> Cell {
    let logged = recording.state(node, now).details.logged.iter().find(|(op, ..)| Some(*op) == entry.op);
    let (client, value) = logged.map_or((None, None), |&(_, client, value)| (Some(client), value));
    let text = view.say(&value.map_or_else(|| entry.text.clone(), describe::value));
    let term = entry.term.map(crate::texts::term);
    Cell {
        look: Look::final_if(entry.is_committed),
        alone: term.as_ref().map_or_else(|| text.clone(), |term| format!("{text}, {term}")),
        detail: term.unwrap_or_default(),
        ..Cell::new(node, view.colour(client), text)
    }
}

/// A crash loses the commit index, so a node that is down keeps the one that it had before.
fn log(Moment { recording, now, .. }: Moment<'_>, node: NodeId) -> LogView {
    let (state, mut states) = (recording.state(node, now), recording.states[node.index()].iter());
    let running = states.rfind(|state| state.since <= now && state.status != Status::Down);
    LogView { committed: running.unwrap_or(state).details.log.committed, ..state.details.log.clone() }
}
