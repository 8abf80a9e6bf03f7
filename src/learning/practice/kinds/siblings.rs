//! The values that a store with version vectors keeps. In the simulator, each writer's replica hears of only some earlier writes.

use netsplit_scenario::Session;
use netsplit_sim::history::Call;

use super::merge::{PHASE_MS, script};
use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, listed};
use crate::script::{KEY, node_id, write};
use crate::texts;

const WRITERS: [&str; 5] = ["Ada", "Bo", "Chie", "Dev", "Eli"];
/// Long enough for a request and its response.
const REQUEST_MS: u64 = 25;

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    // By writer: the earlier writer whose value it reads.
    let sources = first_accepted(|| {
        let sources: Vec<_> =
            (0..WRITERS.len()).map(|writer| draws.below(writer + 1).checked_sub(1)).collect();
        let is_replaced = |writer: usize| sources.contains(&Some(writer));
        // A value outlives a later one, so keeping the newest few goes wrong.
        (1..WRITERS.len()).any(|writer| is_replaced(writer) && !is_replaced(writer - 1)).then_some(sources)
    });
    let (mut script, mut at) = (script("mv-register", &WRITERS), 1);
    for (writer, source) in sources.iter().enumerate() {
        if let Some(source) = source {
            script.connect_only(at, &[writer, *source]);
            script.call(at + PHASE_MS, writer, Call::Read { key: KEY });
            at += PHASE_MS + REQUEST_MS;
        }
        script.connect_only(at, &[writer]);
        script.call(at, writer, write(writer + 1));
        at += REQUEST_MS;
    }
    let all: Vec<_> = (0..WRITERS.len()).collect();
    script.connect_only(at, &all);
    let kept = writers_of_values(&script.play(at + PHASE_MS));

    let names = draws.distinct(WRITERS.len(), texts::VALUES.len());
    let value_name = |writer: usize| texts::VALUES[names[writer]];
    let choice = |&writer: &usize| {
        let readers =
            all.iter().filter(|other| sources[**other] == Some(writer)).map(|other| WRITERS[*other]);
        let is_right = kept.contains(&writer);
        let reason =
            if is_right { texts::NEVER_REPLACED.to_owned() } else { texts::replaced_by(listed(readers)) };
        Choice { label: value_name(writer).to_owned(), is_right, reason, run: None }
    };
    let cell = |writer: usize| Cell::coloured(value_name(writer), writer);
    let row = |&writer: &usize| Row {
        name: WRITERS[writer].to_owned(),
        cells: vec![sources[writer].map_or_else(|| Cell::plain(texts::NOTHING), cell), cell(writer)],
        ..Row::default()
    };
    let headings = texts::WRITER_HEADINGS.map(str::to_owned).to_vec();
    Question {
        given: texts::SIBLINGS_GIVEN.to_owned(),
        ask: texts::SIBLINGS_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: all.iter().map(row).collect() }),
        form: Form::Many(all.iter().map(choice).collect()),
        explanation: texts::SIBLINGS_EXPLAINED.to_owned(),
        runs: Vec::new(),
    }
}

fn writers_of_values(session: &Session) -> Vec<usize> {
    session.cluster().view(node_id(0)).keys.iter().map(|held| held.value.0 as usize - 1).collect()
}
