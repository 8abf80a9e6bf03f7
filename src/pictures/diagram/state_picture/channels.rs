//! Each node's part of the latest snapshot: its recorded balance, and the contents of its incoming channels.

use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::milestone::SnapshotStep;

use super::{Cell, Column, Look, Moment, Table, texts};

/// One node's part of the snapshot, which may still be incomplete.
struct Part {
    node: NodeId,
    balance: u64,
    /// The channels whose marker has arrived, each with its sender and contents.
    channels: Vec<(NodeId, u64)>,
}

pub(super) fn table(moment: Moment<'_>) -> Table {
    let (rows, parts) = (moment.nodes(), parts(moment));
    let balance = |part: &Part| Cell {
        alone: texts::balance(part.balance),
        ..Cell::new(part.node, String::new(), part.balance.to_string())
    };
    let mut columns = vec![Column {
        head: [texts::RECORDED, texts::BALANCE].map(str::to_owned),
        cells: parts.iter().map(balance).collect(),
        ..Column::default()
    }];
    columns.extend(rows.iter().map(|from| Column {
        head: [texts::CHANNEL_FROM.to_owned(), moment.name(*from)],
        cells:
            parts.iter().filter(|part| part.node != *from).map(|part| channel(moment, part, *from)).collect(),
        ..Column::default()
    }));
    let balances: u64 = parts.iter().map(|part| part.balance).sum();
    let in_flight: u64 = parts.iter().flat_map(|part| &part.channels).map(|(_, amount)| amount).sum();
    let (note, note_class) = if parts.is_empty() {
        (texts::NOTHING_RECORDED.to_owned(), "")
    } else {
        let total = texts::total(balances, in_flight, balances + in_flight);
        let nodes = moment.recording.states.len();
        let is_complete = parts.iter().map(|part| part.channels.len()).sum::<usize>() == nodes * (nodes - 1);
        (if is_complete { total } else { texts::so_far(total) }, "sd-value")
    };
    Table { title: texts::SNAPSHOT, rows, columns, note, note_class, ..Table::default() }
}

fn channel(moment: Moment<'_>, part: &Part, from: NodeId) -> Cell {
    let contents = part.channels.iter().find(|(sender, _)| *sender == from).map(|(_, amount)| *amount);
    let (look, class, text, detail) = match contents {
        None => (Look::Pending, "sd-vote", texts::RECORDING.to_owned(), ""),
        Some(0) => (Look::Empty, "", texts::NO_MESSAGES.to_owned(), ""),
        Some(amount) => (Look::Final, "sd-vote", amount.to_string(), texts::IN_FLIGHT),
    };
    Cell {
        look,
        detail: detail.to_owned(),
        alone: texts::from(moment.name(from), &text),
        ..Cell::new(part.node, class.to_owned(), text)
    }
}

fn parts(moment: Moment<'_>) -> Vec<Part> {
    let steps = |node: NodeId| {
        let steps = moment.recording.snapshot_steps.iter();
        steps.filter(move |(at, own, _)| *own == node && *at <= moment.now).map(|(.., step)| *step)
    };
    let balances = |node| {
        steps(node).filter_map(|step| {
            if let SnapshotStep::Recorded { balance } = step { Some(balance) } else { None }
        })
    };
    let nodes = (0..moment.recording.states.len() as u16).map(NodeId);
    let latest = nodes.clone().map(|node| balances(node).count()).max().unwrap_or(0).saturating_sub(1);
    let channel = |step| match step {
        SnapshotStep::RecordedChannel { snapshot, from, tickets } if snapshot == latest => {
            Some((from, tickets))
        }
        _ => None,
    };
    let part = |node| {
        Some(Part {
            node,
            balance: balances(node).nth(latest)?,
            channels: steps(node).filter_map(channel).collect(),
        })
    };
    nodes.filter_map(part).collect()
}
