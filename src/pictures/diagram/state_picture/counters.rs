//! Each replica's copy of a counter: a stack of tickets for each node's entry, and the total (Shapiro et al., *A comprehensive
//! study of Convergent and Commutative Replicated Data Types*, section 3.1).

use netsplit_sim::ids::NodeId;

use super::{Cell, Column, Look, Moment, Table, texts};

/// One more column has the total.
const MOST_ENTRIES: usize = 3;

pub(super) fn table(moment: Moment<'_>) -> Table {
    let Moment { recording, view, now } = moment;
    let rows = moment.nodes();
    let entry = |owner: &NodeId| {
        // The entry has the colour of the client whose requests it counts.
        let buyer = recording
            .messages
            .iter()
            .filter(|message| message.to.node() == Some(*owner))
            .find_map(|message| message.from.client());
        let (class, name) = (view.colour(buyer), moment.name(*owner));
        let cell = |node: &NodeId| {
            let counts = recording.state(*node, now).details.counts.iter();
            let tickets: u64 = counts.filter(|(of, _)| of == owner).map(|(_, count)| count).sum();
            let cell = Cell::new(*node, class.clone(), tickets.to_string());
            (tickets > 0).then(|| Cell { tickets, alone: texts::entry(&name, tickets), ..cell })
        };
        Column {
            cells: rows.iter().filter_map(cell).collect(),
            head: [texts::possessive(&name), texts::ENTRY.to_owned()],
            short_head: name,
            class,
            ..Column::default()
        }
    };
    let total = |node: &NodeId| {
        let text = view.value(recording, recording.state(*node, now)).texts.pop().unwrap_or_default();
        Cell { look: Look::Empty, alone: texts::total_is(&text), ..Cell::new(*node, String::new(), text) }
    };
    let mut columns: Vec<Column> = rows.iter().take(MOST_ENTRIES).map(entry).collect();
    columns.push(Column {
        head: [String::new(), texts::TOTAL.to_owned()],
        cells: rows.iter().map(total).collect(),
        ..Column::default()
    });
    Table { title: texts::COUNTERS, rows, columns, ..Table::default() }
}
