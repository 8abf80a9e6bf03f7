//! The values that a quorum read can return. The simulator plays the read for every set of R replicas.

use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::time::Time;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, Run, listed};
use crate::script::{KEY, Script, client, node, node_id, node_name, record, value_words, write};
use crate::texts;

const READ_MS: u64 = 300;

pub(super) fn generate(draws: &mut Draws, cases: Cases) -> Question {
    first_accepted(|| draw_question(draws, cases))
}

fn draw_question(draws: &mut Draws, cases: Cases) -> Option<Question> {
    let replicas = draws.pick(&[4, 5, 5, 5]);
    let (writes, quorum) = (draws.between(3, 4), draws.between(2, replicas - 1));
    // By replica: the only write that reaches it. Every write reaches at least one.
    let mut holds: Vec<_> = (0..replicas).map(|_| draws.below(writes)).collect();
    let coordinators = draws.distinct(writes, replicas);
    coordinators.iter().enumerate().for_each(|(value, replica)| holds[*replica] = value);
    // The read can miss the newest value, but can't return the oldest.
    let older_than = |value: usize| holds.iter().filter(|held| **held < value).count();
    if !cases.allow(older_than(writes - 1) >= quorum && older_than(1) < quorum) {
        return None;
    }

    let mut script = Script::new("quorum", (0..replicas).map(node_name));
    script.set_count("r", quorum);
    script.set_count("w", 1);
    script.set_choice("repair", "off");
    let mut at = 0;
    for (value, &coordinator) in coordinators.iter().enumerate() {
        at += draws.between(3, 20) as u64;
        for replica in (0..replicas).filter(|replica| holds[*replica] != value) {
            script.edit(at, [coordinator, replica], "Store", MessageEdit::Drop);
        }
        let writer = script.add_client(&format!("c{}", value + 1), coordinator);
        script.call(at, writer, write(value + 1));
    }

    let names = draws.distinct(writes, texts::VALUES.len());
    let value_name = |value: usize| texts::VALUES[names[value]];
    // By value: a set of replicas whose read returns it, and that read.
    let mut reads: Vec<_> = (0..writes).map(|_| None).collect();
    for set in (0..1_u32 << replicas).filter(|set| set.count_ones() as usize == quorum) {
        let (members, others): (Vec<_>, Vec<_>) = (0..replicas).partition(|replica| set >> replica & 1 == 1);
        let mut script = script.clone();
        for other in others {
            script.edit(READ_MS, [members[0], other], "Fetch", MessageEdit::Drop);
        }
        let reader = script.add_client("Ada", members[0]);
        script.call(READ_MS, reader, Call::Read { key: KEY });
        let session = script.play(READ_MS + 50);
        let Outcome::Read(Some(value)) = session.cluster().history().operations[writes].outcome else {
            panic!("every replica has a value");
        };
        reads[value.0 as usize - 1].get_or_insert((members, session));
    }

    let (mut choices, mut runs) = (Vec::new(), Vec::new());
    for value in (0..texts::VALUES.len()).filter_map(|name| names.iter().position(|own| *own == name)) {
        let label = value_name(value).to_owned();
        let Some((members, session)) = reads[value].take() else {
            let newer = holds.iter().filter(|held| **held > value).count();
            choices.push(Choice {
                label,
                reason: texts::never_read(newer, replicas, quorum),
                ..Choice::default()
            });
            continue;
        };
        let members = listed(members.into_iter().map(node_name));
        choices.push(Choice {
            label,
            is_right: true,
            reason: texts::read_from(&members),
            run: Some(runs.len()),
        });
        let words = value_words((0..writes).map(value_name));
        runs.push(Run::new(texts::respond(members), move || {
            let lanes = [client(writes)].into_iter().chain((0..replicas).map(node));
            let mut diagram = record(&session, READ_MS - 5, lanes);
            diagram.view.words = words;
            diagram
        }));
    }
    let session = script.play(READ_MS);
    let row = |replica: usize| {
        let stored = session.cluster().view(node_id(replica)).keys[0];
        let (value, timestamp) = (stored.value.0 as usize - 1, Time(stored.version.counter).as_ms() as u64);
        let cells = vec![Cell::coloured(value_name(value), value), Cell::plain(timestamp)];
        Row { name: node_name(replica), cells, ..Row::default() }
    };
    let headings = texts::REPLICA_HEADINGS.map(str::to_owned).to_vec();
    Some(Question {
        given: texts::quorum_given(replicas, quorum),
        ask: texts::QUORUM_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: (0..replicas).map(row).collect() }),
        form: Form::Many(choices),
        explanation: texts::quorum_explained(quorum),
        runs,
    })
}
