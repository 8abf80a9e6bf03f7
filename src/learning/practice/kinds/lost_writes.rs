//! The acknowledged writes that a failover loses under asynchronous replication. The simulator plays the writes and the failover.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Outcome};

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, Run};
use crate::script::{KEY, Script, client, node, node_id, record, value_words, write};
use crate::texts;

/// The first is the primary.
const SHOPS: [&str; 2] = ["London", "Cairo"];
const CUSTOMERS: [&str; 5] = ["Ada", "Bo", "Chie", "Dev", "Eli"];
/// The time that the question calls 0. The shops have found each other by then.
const START_MS: u64 = 1000;
/// The delay from a customer to her shop. The question gives the times at which requests reach London.
const CLIENT_MS: u64 = 1;

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    let (delay, sales, cut, crash) = first_accepted(|| {
        let mut tens = |least, most| 10 * draws.between(least, most) as u64;
        let (delay, mut at) = (tens(2, 4), 0);
        let sales = CUSTOMERS.map(|_| {
            at += tens(1, 3);
            at
        });
        // Every other time is a multiple of ten, so the faults never tie with a message.
        let cut = tens(3, 10) + 5;
        let crash = cut + tens(1, 3);
        let is_in_flight = |sale: &u64| (*sale..sale + delay).contains(&cut);
        // One purchase is safe, one is in flight at the cut, and one is never acknowledged.
        (sales[0] + delay < cut && sales.iter().any(is_in_flight) && at > crash)
            .then_some((delay, sales, cut, crash))
    });
    let mut script = Script::new("primary-backup", SHOPS);
    script.set_count("acks", 0);
    script.set_time("resend", 2000);
    script.set_choice("epochs", "off");
    script.set_delay([node(0), node(1)], delay);
    for (name, at) in CUSTOMERS.iter().zip(sales) {
        let buyer = script.add_client(name, 0);
        script.set_delay([client(buyer), node(0)], CLIENT_MS);
        script.call(START_MS + at - CLIENT_MS, buyer, write(buyer + 1));
    }
    script.connect_only(START_MS + cut, &[0]);
    script.act(START_MS + crash, Action::Crash(node_id(0)));
    let failover = START_MS + sales[CUSTOMERS.len() - 1] + 5;
    script
        .step(failover, StepAction::Command { node: node_id(1), command: "force".to_owned(), target: None });
    let reader = script.add_client("Operator", 1);
    script.call(failover, reader, Call::Read { key: KEY });
    let session = script.play(failover + 25);
    let operations = &session.cluster().history().operations;
    let Outcome::Read(Some(last_kept)) = operations[reader].outcome else {
        panic!("the first purchase is safe")
    };

    let choice = |buyer: usize| {
        let (is_acknowledged, is_kept) =
            (operations[buyer].outcome.is_success(), buyer < last_kept.0 as usize);
        let reason = match (is_acknowledged, is_kept) {
            (false, _) => texts::NEVER_ACKNOWLEDGED.to_owned(),
            (true, true) => texts::copy_arrives(sales[buyer] + delay),
            (true, false) => texts::copy_is_lost(sales[buyer] + delay),
        };
        Choice {
            label: CUSTOMERS[buyer].to_owned(),
            is_right: is_acknowledged && !is_kept,
            reason,
            run: None,
        }
    };
    let row = |buyer: usize| Row {
        name: CUSTOMERS[buyer].to_owned(),
        cells: vec![Cell::plain(texts::delay(sales[buyer]))],
        choice: Some(buyer),
        ..Row::default()
    };
    let headings = texts::PURCHASE_HEADINGS.map(str::to_owned).to_vec();
    Question {
        given: texts::lost_writes_given(delay, cut, crash),
        ask: texts::LOST_WRITES_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: (0..CUSTOMERS.len()).map(row).collect() }),
        form: Form::Many((0..CUSTOMERS.len()).map(choice).collect()),
        explanation: texts::LOST_WRITES_EXPLAINED.to_owned(),
        runs: vec![Run::new(texts::THE_COPIES, move || {
            let mut diagram = record(&session, START_MS, [0, 1].map(node));
            diagram.view.hidden = ["Hello", "Heartbeat", "StandDown"].map(str::to_owned).to_vec();
            (diagram.view.words, diagram.view.hides_details) = (value_words(CUSTOMERS), true);
            diagram
        })],
    }
}
