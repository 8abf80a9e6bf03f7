//! The result of merging two replicas of a counter or a set. They diverge in a partition, and then gossip in the simulator.

use netsplit_diagram::view::Routine;
use netsplit_scenario::Session;
use netsplit_sim::frame::Shape;
use netsplit_sim::history::Call;
use netsplit_sim::ids::Value;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Field, Form, Question, Run, joined};
use crate::script::{KEY, Script, node, node_id, record, value_words};
use crate::texts;

/// The first two merge.
const NODES: [&str; 3] = ["Ada", "Bo", "Chie"];
/// Long enough for a round of gossip and its responses.
pub(super) const PHASE_MS: u64 = 100;

pub(super) fn counters(draws: &mut Draws, _: Cases) -> Question {
    first_accepted(|| counter(draws))
}

pub(super) fn sets(draws: &mut Draws, cases: Cases) -> Question {
    first_accepted(|| set(draws, cases))
}

pub(super) fn script(data: &str, nodes: &[&str]) -> Script {
    let mut script = Script::new("gossip", nodes.iter().copied());
    script.set_choice("data", data);
    script.set_count("fan_out", nodes.len() - 1);
    script.add_clients();
    script
}

/// Returns the run before and after the first two nodes meet.
fn merge(mut script: Script, at_ms: u64) -> [Session; 2] {
    script.connect_only(at_ms, &[0, 1]);
    [at_ms, at_ms + PHASE_MS].map(|until| script.play(until))
}

fn run(session: Session, at_ms: u64, words: Vec<(String, String)>) -> Vec<Run> {
    vec![Run::new(texts::THE_MERGE, move || {
        let mut diagram = record(&session, at_ms, [0, 1].map(node));
        (diagram.view.routine, diagram.view.words) = (Routine::Hidden, words);
        diagram
    })]
}

/// `None` unless each replica is ahead in some entry, and both have heard of every node.
fn counter(draws: &mut Draws) -> Option<Question> {
    let mut script = script("pn-counter", &NODES);
    let mut at = 1;
    for phase in 0..3 {
        let group = match phase {
            0 => vec![0, 1, 2],
            1 => draws.distinct(2, NODES.len()),
            _ => vec![0],
        };
        script.connect_only(at, &group);
        for node in 0..NODES.len() {
            if phase == 0 || !draws.one_in(3) {
                script.call(at, node, Call::Add { key: KEY, amount: draws.between(1, 4) as i64 });
            }
        }
        at += PHASE_MS;
    }
    let [before, after] = merge(script, at);
    let (replicas, merged) = ([0, 1].map(|node| entries(&before, node)), entries(&after, 0));
    if replicas.contains(&merged) {
        return None;
    }
    let value = after.cluster().view(node_id(0)).keys[0].value.0;
    let row = |(name, entries): (&&str, &[u64; 3])| Row {
        name: texts::replica_of(name),
        cells: entries.map(Cell::plain).into(),
        ..Row::default()
    };
    let fields = NODES.iter().zip(merged).map(|(name, entry)| Field::whole(*name, "", entry));
    let maxima = (0..NODES.len()).map(|node| format!("max({}, {})", replicas[0][node], replicas[1][node]));
    Some(Question {
        given: texts::COUNTER_GIVEN.to_owned(),
        ask: texts::COUNTER_ASK.to_owned(),
        figure: Figure::Table(Table {
            headings: [""].iter().chain(&NODES).map(|name| (*name).to_owned()).collect(),
            rows: NODES.iter().zip(&replicas).map(row).collect(),
        }),
        form: Form::Numbers(fields.chain([Field::whole(texts::VALUE_FIELD, "", value)]).collect()),
        explanation: texts::counter_explained(joined(maxima, " + "), value),
        runs: run(after, at, Vec::new()),
    })
}

/// By node: the increments that a replica knows of. Its first column has them.
fn entries(session: &Session, replica: usize) -> [u64; 3] {
    let mut entries = [0; NODES.len()];
    for fact in &session.inspect(node_id(replica)).columns[0].facts {
        if let Shape::Counters(counters) = &fact.shape {
            counters.iter().for_each(|counter| entries[counter.node.index()] = counter.count as u64);
        }
    }
    entries
}

/// `None` unless one replica removes an element that the other inserts, and some element doesn't survive.
fn set(draws: &mut Draws, cases: Cases) -> Option<Question> {
    let mut script = script("or-set", &NODES[..2]);
    let value = |element: usize| Value(element as u64 + 1);
    let initial = draws.distinct(3, texts::ELEMENTS.len());
    for (at, element) in (1..).zip(&initial) {
        script.call(at, 0, Call::Insert { key: KEY, value: value(*element) });
    }
    script.connect_only(PHASE_MS, &[0]);
    // By replica, in order: an element, and whether it is inserted or removed.
    let changes = [0, 1].map(|replica| {
        let mut present = initial.clone();
        let change = |at: u64| {
            let is_insertion = present.is_empty() || draws.one_in(2);
            let element =
                if is_insertion { draws.below(texts::ELEMENTS.len()) } else { draws.pick(&present) };
            present.retain(|other| *other != element);
            present.extend(is_insertion.then_some(element));
            let (key, value) = (KEY, value(element));
            script.call(
                at,
                replica,
                if is_insertion { Call::Insert { key, value } } else { Call::Remove { key, value } },
            );
            (element, is_insertion)
        };
        [1, 2, 3].map(|step| PHASE_MS + step).map(change)
    });
    let [before, after] = merge(script, 2 * PHASE_MS);
    let has = |session: &Session, replica: usize, element: usize| {
        session.cluster().view(node_id(replica)).keys.iter().any(|held| held.value == value(element))
    };
    let choice = |element: usize| {
        let is_right = has(&after, 0, element);
        let inserter = (0..2)
            .find(|replica| changes[*replica].contains(&(element, true)) && has(&before, *replica, element));
        let reason = match inserter {
            Some(replica) => texts::insertion_survives(NODES[replica]),
            None if is_right => texts::NEVER_REMOVED.to_owned(),
            None if initial.contains(&element) || changes.concat().contains(&(element, true)) => {
                texts::ALL_REMOVED.to_owned()
            }
            None => texts::NEVER_INSERTED.to_owned(),
        };
        Choice { label: texts::ELEMENTS[element].to_owned(), is_right, reason, run: None }
    };
    let choices: Vec<_> = (0..texts::ELEMENTS.len()).map(choice).collect();
    let conflicts =
        changes[0].iter().any(|&(element, is_insertion)| changes[1].contains(&(element, !is_insertion)));
    let repeats =
        changes.iter().any(|changes| changes[1..].contains(&changes[0]) || changes[1] == changes[2]);
    if !conflicts || repeats || choices.iter().all(|choice| choice.is_right == choices[0].is_right) {
        return None;
    }
    // Of the elements that one replica has removed and the other still has, one survives and one doesn't.
    let is_disputed = |element: &usize| {
        has(&before, 0, *element) != has(&before, 1, *element)
            && changes.concat().contains(&(*element, false))
    };
    let fates: Vec<_> =
        (0..choices.len()).filter(is_disputed).map(|element| choices[element].is_right).collect();
    if !cases.allow(fates.contains(&true) && fates.contains(&false)) {
        return None;
    }
    let cell = |&(element, is_insertion): &(usize, bool)| {
        let name = texts::ELEMENTS[element];
        Cell::coloured(if is_insertion { texts::add(name) } else { texts::remove(name) }, element)
    };
    let row = |(name, changes): (&&str, &[(usize, bool); 3])| Row {
        name: (*name).to_owned(),
        cells: changes.iter().map(cell).collect(),
        ..Row::default()
    };
    let start = (0..texts::ELEMENTS.len()).filter(|element| initial.contains(element));
    Some(Question {
        given: texts::set_given(joined(start.map(|element| texts::ELEMENTS[element]), ", ")),
        ask: texts::SET_ASK.to_owned(),
        figure: Figure::Table(Table {
            headings: Vec::new(),
            rows: NODES.iter().zip(&changes).map(row).collect(),
        }),
        form: Form::Many(choices),
        explanation: texts::SET_EXPLAINED.to_owned(),
        runs: run(after, 2 * PHASE_MS, value_words(texts::ELEMENTS)),
    })
}
