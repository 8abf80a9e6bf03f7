//! The strongest consistency model that a small history satisfies. The checkers decide it, and supply the witnesses.

use netsplit_checkers::history::observation::{Call, Observation, Outcome, Session};
use netsplit_checkers::{ALL, Checker, DEFAULT_BUDGET, Input, Observations, Verdict};
use netsplit_sim::history;
use netsplit_sim::ids::{Key, OpId, Value};

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Diagram, Figure};
use crate::question::{Choice, Form, Question, Run, joined};
use crate::script::{Script, client, ms, record};
use crate::texts;

const CLIENTS: [&str; 3] = ["Ada", "Bo", "Chie"];
const KEYS: [&str; 2] = ["x", "y"];
const MODELS: [&str; 3] = [texts::LINEARIZABLE, texts::SEQUENTIAL, texts::CAUSAL];
const CAUSAL: usize = 2;
/// By model. They are copied at compile time, because a lookup would link all the other checkers too.
static CHECKERS: [Checker; 3] = [ALL[0], ALL[6], ALL[9]];
/// Textbooks define causal consistency in three ways, so a history is asked only if these two agree with the third.
static OTHER_CAUSAL_CHECKERS: [Checker; 2] = [ALL[7], ALL[8]];

/// Asks only about linearizability and sequential consistency, with four operations on one key.
pub(super) fn strong(draws: &mut Draws, cases: Cases) -> Question {
    let checkers = &CHECKERS[..2];
    let violated = draws.below(checkers.len() + 1);
    let history = first_accepted(|| {
        let clients = draws.between(2, 3);
        Some(draw_history(draws, clients, 1, 4)).filter(|history| {
            is_worth_asking(history)
                && cases.allow(!follows_requests(history))
                && violates_first(checkers, violated, history)
        })
    });
    Question {
        given: texts::SHORT_HISTORY_GIVEN.to_owned(),
        ask: texts::SHORT_HISTORY_ASK.to_owned(),
        ..question(&history, checkers, violated)
    }
}

pub(super) fn with_causal(draws: &mut Draws, cases: Cases) -> Question {
    // The number of models that it violates, from the strongest down.
    let violated = draws.below(MODELS.len() + 1);
    let history = loop {
        let (clients, keys, count) = (draws.between(2, 3), draws.between(1, 2), draws.between(4, 6));
        let history = draw_history(draws, clients, keys, count);
        let holds = |checker: &Checker| check(checker, &history) == Verdict::Holds;
        if is_worth_asking(&history)
            && cases.allow(!follows_requests(&history))
            && violates_first(&CHECKERS, violated, &history)
            && OTHER_CAUSAL_CHECKERS.iter().all(|checker| holds(checker) == (violated < MODELS.len()))
        {
            break history;
        }
    };
    let explanation = [texts::HISTORY_EXPLAINED, texts::CAUSAL_MODEL_EXPLAINED].join(" ");
    Question { explanation, ..question(&history, &CHECKERS, violated) }
}

/// Whether the history violates this many of the models, from the strongest down, and satisfies the rest.
fn violates_first(checkers: &[Checker], violated: usize, history: &Observations) -> bool {
    checkers
        .iter()
        .enumerate()
        .all(|(model, checker)| (check(checker, history) == Verdict::Holds) == (model >= violated))
}

fn question(history: &Observations, checkers: &[Checker], violated: usize) -> Question {
    let diagram = diagram(history);
    let (mut choices, mut runs) = (Vec::new(), Vec::new());
    for (model, checker) in checkers.iter().enumerate() {
        let (reason, run) = match check(checker, history) {
            Verdict::Broken(witness) => {
                let mut diagram = diagram.clone();
                diagram.overlay.witness = witness.operations;
                runs.push(Run::new(texts::witness_of(MODELS[model]), move || diagram));
                (texts::violated(witness.sentence.trim_end_matches('.')), Some(model))
            }
            _ if model > violated => (texts::IMPLIED.to_owned(), None),
            _ if model == CAUSAL => (texts::CAUSAL_HOLDS.to_owned(), None),
            _ => (legal_order(history, model == 0), None),
        };
        choices.push(Choice { label: MODELS[model].to_owned(), is_right: model == violated, reason, run });
    }
    let is_right = violated == checkers.len();
    choices.push(Choice { label: texts::NO_MODEL.to_owned(), is_right, ..Choice::default() });
    Question {
        given: texts::HISTORY_GIVEN.to_owned(),
        ask: texts::HISTORY_ASK.to_owned(),
        figure: Figure::Diagram(Box::new(diagram)),
        form: Form::One(choices),
        explanation: texts::HISTORY_EXPLAINED.to_owned(),
        runs,
    }
}

fn check(checker: &Checker, history: &Observations) -> Verdict {
    (checker.check)(&Input::of(history), DEFAULT_BUDGET)
}

/// No two calls or returns share an instant, so it is always clear whether two operations overlap.
fn draw_history(draws: &mut Draws, clients: usize, keys: usize, count: usize) -> Observations {
    let mut operations = Vec::<Observation>::new();
    let mut running = vec![None::<usize>; clients];
    let (mut now, mut writes) = (0, 0);
    while operations.len() < count || running.iter().any(Option::is_some) {
        let session = draws.below(clients);
        if let Some(index) = running[session].take() {
            let operation = &mut operations[index];
            // A shorter bar has no room for its labels.
            now = (now + 10).max(operation.invoked + 40);
            (operation.returned, operation.returned_at) = (Some(now), ms(now));
        } else if operations.len() < count {
            now += 10;
            let is_write = operations.is_empty() || draws.below(5) < 2;
            writes += u64::from(is_write);
            running[session] = Some(operations.len());
            operations.push(Observation {
                id: OpId(operations.len() as u32),
                session: Session(session as u32),
                key: Key(draws.below(keys) as u32),
                node: None,
                call: if is_write { Call::Write(Some(Value(writes))) } else { Call::Read },
                query: None,
                outcome: Outcome::Done,
                is_final: false,
                invoked: now,
                returned: None,
                invoked_at: ms(now),
                returned_at: ms(now),
            });
        }
    }
    for index in 0..count {
        let read = operations[index];
        if read.call == Call::Read {
            let begun =
                operations.iter().filter(|one| one.key == read.key && Some(one.invoked) < read.returned);
            let values: Vec<_> = begun.filter_map(|one| one.call.writes()).chain([None]).collect();
            operations[index].outcome = Outcome::Read(draws.pick(&values));
        }
    }
    Observations {
        operations,
        sessions: CLIENTS[..clients].iter().map(|name| (*name).to_owned()).collect(),
        keys: KEYS[..keys].iter().map(|name| (*name).to_owned()).collect(),
        clock: true,
        ..Observations::default()
    }
}

/// Every client does something, there are two writes and two reads, and every key is both written and read.
fn is_worth_asking(history: &Observations) -> bool {
    let count =
        |test: &dyn Fn(&Observation) -> bool| history.operations.iter().filter(|one| test(one)).count();
    let is_used = |key, is_update| count(&|one| one.key == Key(key) && one.call.is_update() == is_update) > 0;
    (0..history.sessions.len() as u32).all(|session| count(&|one| one.session == Session(session)) > 0)
        && (0..history.keys.len() as u32).all(|key| is_used(key, true) && is_used(key, false))
        && [true, false].into_iter().all(|is_update| count(&|one| one.call.is_update() == is_update) >= 2)
}

/// Whether the order of the requests explains every read, so that the reader can ignore overlaps.
fn follows_requests(history: &Observations) -> bool {
    let mut values = [None; KEYS.len()];
    history.operations.iter().all(|one| {
        let value = &mut values[one.key.0 as usize];
        *value = one.call.writes().unwrap_or(*value);
        one.call.is_update() || one.outcome == Outcome::Read(*value)
    })
}

/// The checkers have no witness for a model that holds, so this finds an order that explains the history.
fn legal_order(history: &Observations, in_real_time: bool) -> String {
    fn extend<'a>(order: &mut Vec<&'a Observation>, all: &'a [Observation], in_real_time: bool) -> bool {
        let left: Vec<_> = all.iter().filter(|one| !order.contains(one)).collect();
        for next in &left {
            let must_wait = left.iter().any(|other| {
                other.returned < Some(next.invoked) && (in_real_time || other.session == next.session)
            });
            let writes = order.iter().rev().filter(|one| one.key == next.key);
            let current = writes.filter_map(|one| one.call.writes()).next().flatten();
            if !must_wait && (next.call.is_update() || next.outcome == Outcome::Read(current)) {
                order.push(next);
                if extend(order, all, in_real_time) {
                    return true;
                }
                order.pop();
            }
        }
        left.is_empty()
    }
    let mut order = Vec::new();
    assert!(extend(&mut order, &history.operations, in_real_time), "the checker has found an order");
    let described = order.iter().map(|one| {
        let (name, key) = (CLIENTS[one.session.0 as usize], KEYS[one.key.0 as usize]);
        match one.outcome {
            Outcome::Read(value) => texts::reads(name, key, value_name(value)),
            _ => texts::writes(name, key, value_name(one.call.writes().flatten())),
        }
    });
    let order = joined(described, ", ");
    if in_real_time { texts::holds_in_real_time(order) } else { texts::holds_in_order(order) }
}

fn value_name(value: Option<Value>) -> String {
    value.map_or_else(|| texts::NOTHING.to_owned(), netsplit_scenario::describe::value)
}

/// Only a run can be recorded, so one node plays the calls, and each bar then gets the history's result.
fn diagram(history: &Observations) -> Diagram {
    let mut script = Script::new("quorum", ["n1"]);
    script.set_keys(KEYS.len() as u32);
    for name in &history.sessions {
        script.add_client(name, 0);
    }
    for one in &history.operations {
        let call = match one.call.writes().flatten() {
            Some(value) => history::Call::Write { key: one.key, value },
            None => history::Call::Read { key: one.key },
        };
        script.call(one.invoked, one.session.0 as usize, call);
    }
    let end = history.operations.iter().filter_map(|one| one.returned).max().unwrap_or_default();
    let mut diagram = record(&script.play(end + 10), 0, (0..history.sessions.len()).map(client));
    for (bar, one) in diagram.recording.operations.iter_mut().zip(&history.operations) {
        let result = bar.result.as_mut().expect("the node has responded");
        result.at = one.returned_at;
        if let Outcome::Read(value) = one.outcome {
            (result.text, result.value) = (value_name(value), value);
        }
    }
    diagram.view.words = (1..).zip(KEYS).map(|(key, name)| (format!("k{key}"), name.to_owned())).collect();
    diagram
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_copied_checkers_are_the_intended_ones() {
        assert_eq!(CHECKERS.map(|checker| checker.name), ["linearizable", "sequential", "causal"]);
        assert_eq!(
            OTHER_CAUSAL_CHECKERS.map(|checker| checker.name),
            ["causal-memory", "causal-convergence"]
        );
    }
}
