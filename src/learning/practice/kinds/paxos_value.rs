//! The value that a Paxos proposer must send. Three earlier proposals lose messages, and the simulator then plays Ada's.

use netsplit_scenario::Session;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::frame::Shape;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, Run};
use crate::script::{
    DELAY_MS, KEY, NEVER_MS, Script, ms, node, node_id, node_name, record, value_words, write,
};
use crate::texts;

const ACCEPTORS: usize = 5;
const MAJORITY: usize = 3;
/// The kth proposer's first number is k. Only some of them propose, which varies the numbers.
const PROPOSERS: usize = 9;
/// Ada's is the last.
const PROPOSALS: usize = 4;
const ROUND_MS: u64 = 100;
const START_MS: u64 = PROPOSALS as u64 * ROUND_MS;

/// The acceptors that get a proposal's Prepare. The first `accepting` of them also get its Accept.
struct Round {
    reached: Vec<usize>,
    accepting: usize,
}

pub(super) fn generate(draws: &mut Draws, cases: Cases) -> Question {
    // The number of different values that the promises report.
    let reported = if cases == Cases::All { draws.pick(&[0, 1, 1, 2, 2, 2]) } else { 2 };
    first_accepted(|| draw_question(draws, cases, reported))
}

fn draw_rounds(draws: &mut Draws) -> [Round; PROPOSALS] {
    std::array::from_fn(|round| Round {
        reached: draws.distinct(MAJORITY, ACCEPTORS),
        accepting: if round == PROPOSALS - 1 { MAJORITY } else { draws.pick(&[1, 1, 1, 2]) },
    })
}

/// Ada's value is neither the table's commonest nor its highest-numbered, and only one promise reports it. Such cases are too
/// rare to find by playing each draw.
fn is_diagnostic([earlier @ .., ada]: &[Round; PROPOSALS]) -> bool {
    // By acceptor: a round and its value.
    let mut accepted = [None::<(usize, usize)>; ACCEPTORS];
    let mut latest = 0;
    for (round, Round { reached, accepting }) in earlier.iter().enumerate() {
        latest = reached.iter().filter_map(|one| accepted[*one]).max().map_or(round, |(_, value)| value);
        reached[..*accepting].iter().for_each(|one| accepted[*one] = Some((round, latest)));
    }
    let reports = || ada.reached.iter().filter_map(|one| accepted[*one]);
    let holders = |value: usize| accepted.iter().flatten().filter(|(_, own)| *own == value).count();
    reports().max().is_some_and(|(_, adopted)| {
        adopted != latest
            && reports().filter(|(_, value)| *value == adopted).count() == 1
            && reports().count() > 1
            && (0..PROPOSALS).any(|other| holders(other) > holders(adopted))
    })
}

fn draw_question(draws: &mut Draws, cases: Cases, reported: usize) -> Option<Question> {
    let mut proposers = draws.distinct(PROPOSALS, PROPOSERS);
    proposers.put_in_order();
    let ada = ACCEPTORS + proposers[PROPOSALS - 1];
    let name = |index: usize| if index == ada { "Ada".to_owned() } else { node_name(index) };
    let mut script = Script::new("paxos", (0..ACCEPTORS + PROPOSERS).map(name));
    script.set_count("proposers", PROPOSERS);
    script.set_time("retry", NEVER_MS);
    let rounds =
        first_accepted(|| Some(draw_rounds(draws)).filter(|rounds| cases.allow(is_diagnostic(rounds))));
    for (round, proposer) in proposers.iter().map(|proposer| ACCEPTORS + proposer).enumerate() {
        let at = (round as u64 + 1) * ROUND_MS;
        let Round { reached, accepting } = &rounds[round];
        for acceptor in 0..ACCEPTORS {
            for (kind, receivers) in [("Prepare", &reached[..]), ("Accept", &reached[..*accepting])] {
                if !receivers.contains(&acceptor) {
                    script.edit(at, [proposer, acceptor], kind, MessageEdit::Drop);
                }
            }
        }
        let client = script.add_client(&format!("c{}", round + 1), proposer);
        script.call(at, client, write(round + 1));
    }

    let reached = &rounds[PROPOSALS - 1].reached;
    let mut session = script.play(START_MS);
    let accepted: Vec<_> = (0..ACCEPTORS).map(|acceptor| accepted(&session, acceptor)).collect();
    let is_held_by =
        |value: usize, acceptor: &usize| accepted[*acceptor].is_some_and(|(_, own)| own == value);
    let is_reported = |value: &usize| reached.iter().any(|acceptor| is_held_by(*value, acceptor));
    let mut held: Vec<_> =
        (0..PROPOSALS).filter(|value| (0..ACCEPTORS).any(|one| is_held_by(*value, &one))).collect();
    let latest = accepted.iter().flatten().max().map(|(_, value)| value);
    // Unless the promises disagree, the difficulty is a later proposal that Ada doesn't hear of.
    let is_difficult = reported == 2 || latest.is_some_and(|value| !is_reported(value));
    if !is_difficult || held.iter().filter(|value| is_reported(value)).count().min(2) != reported {
        return None;
    }
    session.advance(ms(START_MS + 5 * DELAY_MS - 2), u64::MAX);
    let proposed = session.cluster().lane(node_id(ada), KEY).caption.and_then(|caption| caption.value);
    let proposed = proposed.expect("a majority has promised").0 as usize - 1;

    let names = draws.distinct(PROPOSALS, texts::VALUES.len());
    let value_name = |value: usize| texts::VALUES[names[value]];
    let row = |(acceptor, accepted): (usize, &Option<(u64, usize)>)| {
        let is_absent = !reached.contains(&acceptor);
        let cells = match *accepted {
            Some((number, value)) => vec![Cell::plain(number), Cell::coloured(value_name(value), value)],
            None => vec![Cell::plain(texts::NONE), Cell::plain(texts::NONE)],
        };
        let note = if is_absent { texts::NO_RESPONSE } else { texts::PROMISES }.to_owned();
        Row { name: node_name(acceptor), cells, note, is_absent, choice: None }
    };
    held.push(PROPOSALS - 1);
    held.put_in_order_by_key(|value| names[*value]);
    let choice = |&value: &usize| Choice {
        label: if value == PROPOSALS - 1 {
            texts::own_value(value_name(value))
        } else {
            value_name(value).to_owned()
        },
        is_right: value == proposed,
        ..Choice::default()
    };
    let highest = reached.iter().filter_map(|acceptor| Some((accepted[*acceptor]?.0, *acceptor))).max();
    let words = value_words((0..PROPOSALS).map(value_name));
    let headings = texts::ACCEPTOR_HEADINGS.map(str::to_owned).to_vec();
    Some(Question {
        given: texts::paxos_given(value_name(PROPOSALS - 1), ada - ACCEPTORS + 1),
        ask: texts::PAXOS_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: accepted.iter().enumerate().map(row).collect() }),
        form: Form::One(held.iter().map(choice).collect()),
        explanation: highest.map_or_else(
            || texts::PAXOS_FREE.to_owned(),
            |(number, acceptor)| texts::paxos_bound(number, node_name(acceptor), value_name(proposed)),
        ),
        runs: vec![Run::new(texts::ADAS_PROPOSAL, move || {
            let mut diagram = record(&session, START_MS, [ada].into_iter().chain(0..ACCEPTORS).map(node));
            (diagram.view.words, diagram.view.hidden) = (words, vec!["Accepted".to_owned()]);
            diagram
        })],
    })
}

/// The number of the proposal that an acceptor has accepted, and the index of its value.
fn accepted(session: &Session, acceptor: usize) -> Option<(u64, usize)> {
    let summary = session.cluster().view(node_id(acceptor)).summary;
    summary.iter().flat_map(|column| &column.facts).find_map(|fact| match fact.shape {
        Shape::Proposal { number, value } => Some((number, value.0 as usize - 1)),
        _ => None,
    })
}
