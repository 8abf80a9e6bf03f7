//! The broadcasts that a node may deliver now, in causal or FIFO order. The simulator lets each of them arrive next.

use netsplit_scenario::Session;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::time::Span;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, Run, listed};
use crate::script::{DELAY_MS, NEVER_MS, Script, node, node_id, record, value_words, write};
use crate::texts;

/// The last one only receives.
const NODES: [&str; 4] = ["Ada", "Bo", "Chie", "Dev"];
const SENDERS: usize = 3;
const RECEIVER: usize = 3;
/// The number of messages that the receiver hasn't delivered.
const ASKED: usize = 4;
/// The time between two broadcasts.
const STEP_MS: u64 = 20;

struct Broadcast {
    sender: usize,
    name: String,
    /// By sender: the messages that this one's sender had delivered, including this one.
    vector: [usize; SENDERS],
}

pub(super) fn fifo(draws: &mut Draws, _: Cases) -> Question {
    first_accepted(|| draw_question(draws, false))
}

pub(super) fn causal(draws: &mut Draws, _: Cases) -> Question {
    first_accepted(|| draw_question(draws, true))
}

/// When the client calls the write. Its node broadcasts it one delay later.
fn call_ms(index: usize) -> u64 {
    STEP_MS * (index as u64 + 1)
}

/// `None` unless a message depends on another sender's undelivered message, which is where the two orders differ.
fn draw_question(draws: &mut Draws, is_causal: bool) -> Option<Question> {
    let delivered = draws.between(1, 3);
    let senders: Vec<_> = (0..delivered + ASKED).map(|_| draws.below(SENDERS)).collect();
    let mut script = Script::new("broadcast", NODES);
    script.set_choice("delivery", if is_causal { "causal" } else { "fifo" });
    script.add_clients();
    let delay = |ms| MessageEdit::Delay(Span::from_ms(ms));
    for (index, &sender) in senders.iter().enumerate() {
        for peer in (0..SENDERS).filter(|peer| *peer != sender && draws.one_in(2)) {
            script.edit(call_ms(index), [sender, peer], "Broadcast", delay(NEVER_MS));
        }
        script.call(call_ms(index), sender, write(index + 1));
    }
    let counts = |session: &Session, node: usize| {
        let mut counts = [0; SENDERS];
        deliveries(session, node).into_iter().for_each(|index| counts[senders[index]] += 1);
        counts
    };
    let broadcast = |(index, &sender): (usize, &usize)| {
        let vector = counts(&script.play(call_ms(index) + DELAY_MS), sender);
        Broadcast { sender, name: format!("{}{}", &NODES[sender][..1], vector[sender]), vector }
    };
    let broadcasts: Vec<_> = senders.iter().enumerate().map(broadcast).collect();

    let arrival_ms = call_ms(senders.len()) + 2 * DELAY_MS;
    let with_arrival = |next: Option<usize>| {
        let mut script = script.clone();
        for (index, &sender) in senders.iter().enumerate().skip(delivered) {
            let late =
                if next == Some(index) { arrival_ms - call_ms(index) - 2 * DELAY_MS } else { NEVER_MS };
            script.edit(call_ms(index), [sender, RECEIVER], "Broadcast", delay(late));
        }
        script.play(arrival_ms + 3 * STEP_MS)
    };
    let own = counts(&with_arrival(None), RECEIVER);
    let missing =
        |one: &Broadcast, sender: usize| one.vector[sender] - usize::from(sender == one.sender) > own[sender];
    let tells_orders_apart =
        |one: &Broadcast| !missing(one, one.sender) && (0..SENDERS).any(|other| missing(one, other));
    if !broadcasts[delivered..].iter().any(tells_orders_apart) {
        return None;
    }

    let mut asked: Vec<_> = (delivered..senders.len()).collect();
    // In the order of sending, the first one could always be delivered.
    asked.put_in_order_by_key(|index| senders[*index]);
    let cells = |vector: [usize; SENDERS]| vector.map(Cell::plain).into();
    let (mut rows, mut choices, mut runs) = (Vec::new(), Vec::new(), Vec::new());
    for (choice, &index) in asked.iter().enumerate() {
        let (one, session) = (&broadcasts[index], with_arrival(Some(index)));
        let is_right = deliveries(&session, RECEIVER).contains(&index);
        let awaited = broadcasts[delivered..index].iter().filter(|other| {
            (is_causal || other.sender == one.sender)
                && other.vector[other.sender] <= one.vector[other.sender]
        });
        let reason = if is_right {
            texts::DELIVERED.to_owned()
        } else {
            texts::held_back(listed(awaited.map(|other| &other.name)))
        };
        choices.push(Choice { label: one.name.clone(), is_right, reason, run: Some(choice) });
        let (name, note) = (one.name.clone(), texts::sent_by(NODES[one.sender]));
        rows.push(Row { name, cells: cells(one.vector), note, choice: Some(choice), ..Row::default() });
        let words = value_words(broadcasts.iter().map(|one| &one.name));
        runs.push(
            Run::new(texts::arrives(&one.name), move || {
                let mut diagram = record(&session, STEP_MS, (0..NODES.len()).map(node));
                diagram.recording.messages.retain(|message| !message.deliveries.is_empty());
                diagram.view.words = words;
                diagram
            })
            .with_note(texts::IN_FLIGHT),
        );
    }
    let (name, note) = (NODES[RECEIVER].to_owned(), texts::DELIVERED_SO_FAR.to_owned());
    rows.insert(0, Row { name, cells: cells(own), note, ..Row::default() });
    let headings = [""].iter().chain(&NODES[..SENDERS]).map(|name| (*name).to_owned()).collect();
    let (order, explanation) = if is_causal {
        (texts::CAUSAL_ORDER, texts::CAUSAL_EXPLAINED)
    } else {
        (texts::FIFO_ORDER, texts::FIFO_EXPLAINED)
    };
    Some(Question {
        given: texts::DELIVERY_GIVEN.to_owned(),
        ask: texts::delivery_ask(order),
        figure: Figure::Table(Table { headings, rows }),
        form: Form::Many(choices),
        explanation: explanation.to_owned(),
        runs,
    })
}

/// The indices of the broadcasts that a node has delivered.
pub(super) fn deliveries(session: &Session, node: usize) -> Vec<usize> {
    let log = session.inspect(node_id(node)).log.unwrap_or_default();
    let delivered = log.entries.iter().filter(|entry| entry.index <= log.committed);
    delivered.filter_map(|entry| Some(entry.op?.index())).collect()
}
