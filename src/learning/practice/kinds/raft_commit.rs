//! The entries that a Raft leader has committed. In the simulator, its writes reach fewer and fewer followers.

use netsplit_diagram::view::Bands;

use super::Cases;
use super::raft_election::{MOST_ENTRIES, NODES, campaign, cluster, row, table, terms};
use crate::draws::Draws;
use crate::figure::Figure;
use crate::question::{Field, Form, Question, Run, listed};
use crate::script::{DELAY_MS, Script, node, node_id, node_name, record, value_words, write};
use crate::texts;

/// The time for an election, or for a write and its acknowledgements.
const STEP_MS: u64 = 100;

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    // The third longest log differs from its neighbours, so any other number of copies gives another index.
    let third = draws.between(2, MOST_ENTRIES - 1);
    let (second, fourth) = (draws.between(third + 1, MOST_ENTRIES), draws.between(1, third - 1));
    let lengths = [draws.between(second, MOST_ENTRIES), second, third, fourth, draws.between(1, fourth)];
    let order = draws.distinct(NODES, NODES);
    let (leader, mut script) = (order[0], cluster());
    // The election supplies the first entry.
    campaign(&mut script, STEP_MS, leader);
    for index in 2..=lengths[0] {
        let (at, reached) =
            (index as u64 * STEP_MS, lengths.iter().filter(|length| **length >= index).count());
        script.connect_only(at, &order[..reached]);
        // A client whose write isn't committed keeps waiting, so each write has its own.
        let writer = script.add_client(&format!("w{index}"), leader);
        script.call(at, writer, write(index));
    }
    let session = script.play((lengths[0] as u64 + 1) * STEP_MS);
    let committed = session.inspect(node_id(leader)).log.unwrap_or_default().committed;
    let rows: Vec<_> = (0..NODES).map(|node| row(node, &terms(&session, node))).collect();
    let holders =
        |index: u64| listed(rows.iter().filter(|row| row.cells.len() as u64 >= index).map(|row| &row.name));
    Question {
        given: texts::commit_given(node_name(leader)),
        ask: texts::COMMIT_ASK.to_owned(),
        explanation: texts::commit_explained(committed, holders(committed), holders(committed + 1)),
        figure: Figure::Table(table(rows)),
        form: Form::Numbers(vec![Field::whole(texts::INDEX_FIELD, "", committed)]),
        runs: [committed, committed + 1].map(|index| replication(&script, &order, index)).into(),
    }
}

/// One entry's way to the followers. The lanes are in `order`, so the leader comes first and the nodes that are cut off last.
fn replication(script: &Script, order: &[usize], index: u64) -> Run {
    let (script, order, start) = (script.clone(), order.to_vec(), index * STEP_MS);
    Run::new(texts::entry_title(index), move || {
        // The write reaches the leader, the entry its followers, and their acknowledgements the leader.
        let session = script.play(start + 3 * DELAY_MS + 5);
        let mut diagram = record(&session, start + 5, order.into_iter().map(node));
        diagram.view.bands = Bands::Roles;
        diagram.view.words = value_words((1..=index).map(texts::entry));
        diagram
    })
}
