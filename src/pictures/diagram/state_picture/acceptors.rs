//! The acceptors' promises and accepted proposals, and the value that is chosen (Lamport, *Paxos Made Simple*, section 2.2).

use netsplit_scenario::describe;
use netsplit_sim::ids::{NodeId, Value};

use super::{Cell, Column, Look, Moment, Table, texts};

pub(super) fn table(moment: Moment<'_>) -> Table {
    let Moment { recording, view, now } = moment;
    let details = |node: NodeId| &recording.state(node, now).details;
    let rows: Vec<_> = moment.nodes().into_iter().filter(|node| details(*node).is_acceptor).collect();
    let promised = |node: &NodeId| {
        let number = details(*node).promised?;
        Some(Cell {
            alone: texts::promised(number),
            ..Cell::new(*node, "sd-vote".to_owned(), number.to_string())
        })
    };
    let chosen = chosen(moment);
    let accepted = |node: &NodeId| {
        let (number, value) = details(*node).accepted?;
        let text = view.say(&describe::value(value));
        Some(Cell {
            look: Look::final_if(chosen.contains(&value)),
            detail: texts::proposal(number),
            alone: texts::accepted(&text, number),
            ..Cell::new(*node, view.value_colour(recording, Some(value)), text)
        })
    };
    let column =
        |head: &str, cells| Column { head: [String::new(), head.to_owned()], cells, ..Column::default() };
    let columns = vec![
        column(texts::PROMISED, rows.iter().filter_map(promised).collect()),
        column(texts::ACCEPTED, rows.iter().filter_map(accepted).collect()),
    ];
    let names: Vec<_> = chosen.iter().map(|value| view.say(&describe::value(*value))).collect();
    let (note, note_class) = match &names[..] {
        [] => (texts::NOTHING_CHOSEN.to_owned(), ""),
        [value] => (texts::chosen(value), "sd-good"),
        _ => (texts::several_chosen(names.join(texts::AND)), "sd-bad"),
    };
    Table { title: texts::ACCEPTORS, rows, columns, note, note_class, ..Table::default() }
}

/// A value is chosen once a majority has accepted it under one number, even if they have accepted other proposals since.
fn chosen(Moment { recording, now, .. }: Moment<'_>) -> Vec<Value> {
    let acceptors = recording.states.iter().filter(|states| states[0].details.is_acceptor).count();
    let mut votes = Vec::new();
    let mut chosen = Vec::new();
    for &(_, node, number, value) in recording.acceptances.iter().filter(|(at, ..)| *at <= now) {
        if !votes.contains(&(node, (number, value))) {
            votes.push((node, (number, value)));
        }
        let count = votes.iter().filter(|(_, proposal)| *proposal == (number, value)).count();
        if 2 * count > acceptors && !chosen.contains(&value) {
            chosen.push(value);
        }
    }
    chosen
}
