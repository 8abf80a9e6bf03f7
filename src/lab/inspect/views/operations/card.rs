//! Explains an operation: when it was called and answered, by which node, what it returned, whose write that was, and what else
//! happened at the same time.
//!
//! A result is called stale only if that is certain: a newer write was acknowledged before the call, and was itself called
//! after the returned write had been acknowledged.

use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{EventId, Value};
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;
use netsplit_texts::capitalised;

use crate::inspect::views::texts;
use crate::state::run::Run;
use crate::{describe, units};

const LOOK_BACK: usize = 40_000;
const NAMED: usize = 4;

/// The explanation, and the write whose value was returned.
pub fn explained<'a>(run: &'a Run, operation: &Operation) -> (Vec<String>, Option<&'a Operation>) {
    let history = run.session.cluster().history();
    let found = match operation.outcome {
        Outcome::Read(found) => found,
        Outcome::Values(id) => history.values(id).last().copied(),
        _ => None,
    };
    let source = found.and_then(|value| run.versions.writer(operation.call.key(), value));
    let source = source.and_then(|op| history.operations.get(op.index()));
    let is_certain = matches!(operation.outcome, Outcome::Read(_)) && !found.is_some_and(Value::is_forged);
    let lines = [
        Some(describe_timing(run, operation)),
        result(run, operation),
        found.map(|value| origin(run, operation, value, source)),
        is_certain.then(|| newer(run, operation, source)).flatten(),
        Some(describe_concurrent(run, operation)),
    ];
    (lines.into_iter().flatten().collect(), source)
}

/// When it was called and answered, and by which node.
fn describe_timing(run: &Run, operation: &Operation) -> String {
    let called = units::playhead(operation.invoked);
    let trace = run.session.cluster().trace();
    let end = trace.get(operation.returned_event.index()).and_then(|end| trace.get(end.cause.index()));
    let Some(asked) = operation.node else {
        let age = end.map_or(Span::ZERO, |response| operation.invoked.since(response.at));
        return texts::was_cached(&called, run.names.client(operation.client), units::span(age));
    };
    let asked = run.shown_names.node(asked);
    let Some(returned) = operation.returned else {
        return texts::waits(&called, asked);
    };
    let took = units::span(returned.since(operation.invoked));
    let at = units::playhead(returned);
    // `None` if its client gave up.
    let answered_by = end.and_then(|cause| match cause.kind {
        EventKind::Delivered { from, .. } => Some(run.shown_names.endpoint(from)),
        _ => None,
    });
    match answered_by {
        Some(_) if run.session.cluster().asks_all() => texts::had_enough(&called, &at, &took),
        Some(endpoint) if endpoint == asked => texts::got_response(&called, asked, &at, &took),
        Some(endpoint) => texts::got_response_from(&called, asked, endpoint, &at, &took),
        None => texts::gave_up(&called, asked, &at, &took),
    }
}

/// Describes the outcome, unless it is the single value of a read.
fn result(run: &Run, operation: &Operation) -> Option<String> {
    Some(match operation.outcome {
        Outcome::Pending | Outcome::Read(Some(_)) => return None,
        Outcome::Unknown(why) => texts::unknown(capitalised(why.text())),
        Outcome::Refused(why) => texts::was_refused(why),
        Outcome::Written | Outcome::Swapped => texts::WAS_ACKNOWLEDGED.to_owned(),
        Outcome::NotSwapped => texts::NOT_SWAPPED.to_owned(),
        Outcome::Values(id) => texts::returned(describe::values_of(
            operation.call.key(),
            run.session.cluster().history().values(id),
        )),
        Outcome::Read(None) => texts::RETURNED_NOTHING.to_owned(),
    })
}

/// The write that a returned value came from.
fn origin(run: &Run, read: &Operation, value: Value, source: Option<&Operation>) -> String {
    let value_text = describe::stored_value(run.session.cluster().history(), read.call.key(), value);
    if value.is_forged() {
        return texts::MADE_UP.to_owned();
    }
    let Some(write) = source else { return texts::returned(&value_text) };
    let writer = run.names.client(write.client);
    let called = units::playhead(write.invoked);
    let acknowledged = match write.returned.filter(|_| write.outcome.is_success()) {
        Some(at) if write.returned_event < read.invoked_event => {
            let before = units::span(read.invoked.since(at));
            texts::acknowledged_before(units::playhead(at), &before)
        }
        Some(at) => texts::acknowledged_after(units::playhead(at)),
        None => texts::NOT_ACKNOWLEDGED.to_owned(),
    };
    texts::returned_write(&value_text, writer, &called, &acknowledged)
}

/// A write that was certainly newer than the returned value.
fn newer(run: &Run, read: &Operation, source: Option<&Operation>) -> Option<String> {
    let history = run.session.cluster().history();
    // A read that found nothing may have seen the latest delete.
    let is_seen = |delete: &&Operation| {
        read.outcome == Outcome::Read(None)
            && (delete.call.key(), delete.call.kind()) == (read.call.key(), CallKind::Delete)
            && delete.invoked_event < read.returned_event
            && !matches!(delete.outcome, Outcome::Refused(_))
    };
    let source = source.or_else(|| history.operations.iter().rfind(is_seen));
    if source.is_some_and(|source| source.returned.is_none()) {
        return None;
    }
    let before = history.operations[..read.id.index()].iter().rev().take(LOOK_BACK);
    let write = before
        .filter(|write| {
            write.call.key() == read.call.key()
                && matches!(write.call.kind(), CallKind::Write | CallKind::Delete)
        })
        .filter(|write| write.outcome == Outcome::Written)
        .filter(|write| write.returned_event < read.invoked_event)
        .find(|write| source.is_none_or(|source| source.returned_event < write.invoked_event))?;
    let writer = run.names.client(write.client);
    let value =
        write.call.writes().map_or_else(String::new, |value| describe::value_of(read.call.key(), value));
    let at = units::playhead(write.returned?);
    Some(texts::stale(writer, &value, &at))
}

fn describe_concurrent(run: &Run, operation: &Operation) -> String {
    let history = run.session.cluster().history();
    let end = operation.returned.map_or(EventId::NONE, |_| operation.returned_event);
    let near = &history.operations[operation.id.index().saturating_sub(LOOK_BACK)..];
    let others =
        near.iter().take(2 * LOOK_BACK).take_while(|other| other.invoked_event < end).filter(|other| {
            other.id != operation.id
                && other.call.key() == operation.call.key()
                && (other.returned.is_none() || other.returned_event > operation.invoked_event)
        });
    let mut names: Vec<String> = others
        .map(|other| match (run.names.client(other.client), other.call.kind()) {
            (client, CallKind::Read) => texts::reading(client),
            (client, _) => texts::changing(client, describe::call(other.call)),
        })
        .collect();
    let key = describe::key(operation.call.key());
    if names.is_empty() {
        return texts::nothing_concurrent(&key);
    }
    let more = match names.len().saturating_sub(NAMED) {
        0 => String::new(),
        more => texts::and_more(more),
    };
    names.truncate(NAMED);
    texts::concurrent(&key, names.join(", "), &more)
}
