//! The smallest read quorum that can't miss a finished write. The simulator tries each R, and the stale replicas respond first.

use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::{Call, Outcome};

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Field, Form, Question, Run};
use crate::script::{DELAY_MS, KEY, Script, client, node, node_name, record, value_words, write};
use crate::texts;

const READ_MS: u64 = 100;

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    let (replicas, written) = first_accepted(|| {
        let replicas = draws.between(5, 7);
        let written = draws.between(2, replicas - 1);
        // Otherwise, a majority would be the answer.
        (replicas - written != replicas / 2).then_some((replicas, written))
    });
    let order = draws.distinct(replicas, replicas);
    let (fresh, stale) = order.split_at(written);
    let mut script = Script::new("quorum", (0..replicas).map(node_name));
    script.set_count("w", written);
    script.set_choice("repair", "off");
    let (writer, reader) = (script.add_client("Ada", fresh[0]), script.add_client("Bo", stale[0]));
    for replica in stale {
        script.edit(1, [fresh[0], *replica], "Store", MessageEdit::Drop);
    }
    for replica in fresh {
        script.set_delay([node(stale[0]), node(*replica)], 2 * DELAY_MS);
    }
    script.call(1, writer, write(1));
    script.call(READ_MS, reader, Call::Read { key: KEY });
    let read = |quorum: usize| {
        let mut script = script.clone();
        script.set_count("r", quorum);
        script.play(READ_MS + 7 * DELAY_MS)
    };
    let is_fresh = |quorum: &usize| {
        matches!(read(*quorum).cluster().history().operations[1].outcome, Outcome::Read(Some(_)))
    };
    let needed = (1..=replicas).find(is_fresh).expect("a read of all replicas is fresh");

    let run = |quorum: usize| {
        let session = read(quorum);
        Run::new(texts::read_quorum(quorum), move || {
            let mut diagram =
                record(&session, READ_MS - 5, [client(reader)].into_iter().chain((0..replicas).map(node)));
            (diagram.view.words, diagram.view.hides_details) = (value_words([texts::SOLD]), true);
            diagram.view.words.extend(texts::NO_VALUE.map(|word| (word.to_owned(), texts::FREE.to_owned())));
            diagram
        })
    };
    let row = |replica: usize| {
        let cell =
            if fresh.contains(&replica) { Cell::coloured(texts::SOLD, 0) } else { Cell::plain(texts::FREE) };
        Row { name: node_name(replica), cells: vec![cell], ..Row::default() }
    };
    Question {
        given: texts::overlap_given(replicas, written),
        ask: texts::OVERLAP_ASK.to_owned(),
        figure: Figure::Table(Table { headings: Vec::new(), rows: (0..replicas).map(row).collect() }),
        form: Form::Numbers(vec![Field::whole(texts::OVERLAP_FIELD, "", needed as u64)]),
        explanation: texts::overlap_explained(stale.len(), needed, written, replicas),
        runs: vec![run(needed - 1), run(needed)],
    }
}
