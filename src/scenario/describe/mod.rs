//! Describes script steps, operations and events in English. The time bar, the event log, screen reader announcements and
//! the command line all use these texts.

pub mod facts;
pub mod fault_spans;
mod impairments;
pub mod markup;
pub mod queries;
pub mod round;
mod step;
pub(crate) mod texts;
pub mod units;
mod values;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Leaderless;
use netsplit_sim::history::{Call, CallKind, History, Operation, Outcome, Query, QueryId};
use netsplit_sim::ids::{EventId, MessageId, Value};
use netsplit_sim::protocol::{About, Consistency, Contract};
use netsplit_sim::trace::{DropCause, Event, EventKind, REQUEST, RESPONSE, Trace};

use crate::export::timeline::{Tick, TickKind};
pub use crate::model::names::Names;
pub use step::{Phrasing, step};
pub(crate) use step::{Skipped, skipped_step, waiting_command, with_leader};
use values::list;
pub use values::{key, number, stored_value, value, value_of, values, values_of};

/// Describes a clock's offset and drift, such as `20.0 ms ahead and 100 ppm fast`.
pub fn clock(ahead_ns: i64, drift_ppm: i32) -> String {
    let mut words = Vec::new();
    if ahead_ns != 0 {
        let size = units::ms(ahead_ns.unsigned_abs() as f64 / 1e6);
        words.push(if ahead_ns > 0 { texts::ahead(size) } else { texts::behind(size) });
    }
    if drift_ppm != 0 {
        let size = units::grouped(f64::from(drift_ppm.unsigned_abs()));
        words.push(if drift_ppm > 0 { texts::fast(size) } else { texts::slow(size) });
    }
    if words.is_empty() { texts::CORRECT.to_owned() } else { list(words) }
}

pub fn message_kind(label: u8, about: &About) -> &'static str {
    match label {
        REQUEST => texts::REQUEST,
        RESPONSE => texts::RESPONSE,
        kind => about.messages.get(usize::from(kind)).map_or(texts::MESSAGE, |kind| kind.name),
    }
}

/// Why a message was lost, as a clause such as `the link is cut`.
pub fn drop_cause(why: DropCause) -> &'static str {
    match why {
        DropCause::Cut => texts::LINK_IS_CUT,
        DropCause::Loss => texts::NETWORK_DROPPED_IT,
        DropCause::NodeDown => texts::RECEIVER_IS_DOWN,
        DropCause::Busy => texts::RECEIVER_IS_BUSY,
        DropCause::Hand => texts::DROPPED_MANUALLY,
    }
}

pub(crate) fn timer_kind(label: u8, about: &About) -> &'static str {
    about.timers.get(usize::from(label)).map_or(texts::TIMER, |kind| kind.name)
}

/// Describes a client's request, such as `write v17 to k1`.
pub fn call(call: Call) -> String {
    let (k, value) = (key(call.key()), |one| value_of(call.key(), one));
    match call {
        Call::Read { .. } => texts::read(k),
        Call::Write { value: Value::TOMBSTONE, .. } => texts::delete(k),
        Call::Write { value: v, .. } => texts::write(value(v), k),
        Call::Cas { from: Some(from), to, .. } => texts::change(k, value(from), value(to)),
        Call::Cas { from: None, to, .. } => texts::set_if_empty(k, value(to)),
        Call::Add { amount, .. } if amount < 0 => texts::subtract(amount.unsigned_abs(), k),
        Call::Add { amount, .. } => texts::add(amount, k),
        Call::Insert { value: v, .. } => texts::insert(value(v), k),
        Call::Remove { value: v, .. } => texts::remove(value(v), k),
    }
}

pub fn call_kind(kind: CallKind) -> &'static str {
    match kind {
        CallKind::Read => texts::READ,
        CallKind::Write => texts::WRITE,
        CallKind::Cas => texts::CAS,
        CallKind::Add => texts::ADD,
        CallKind::Insert => texts::INSERT,
        CallKind::Remove => texts::REMOVE,
        CallKind::Delete => texts::DELETE,
    }
}

/// How an operation ended, as a sentence about its client.
pub fn outcome(operation: &Operation, history: &History, names: &Names) -> String {
    let client = names.client(operation.client);
    let took = match operation.returned {
        None => String::new(),
        Some(_) if operation.is_from_cache() => texts::FROM_CACHE.to_owned(),
        Some(_) if operation.node.is_none() => String::new(),
        Some(returned) => texts::after(units::span(returned.since(operation.invoked))),
    };
    let (k, asked) = (key(operation.call.key()), call(operation.call));
    match operation.outcome {
        Outcome::Pending => texts::waits(client, asked),
        Outcome::Read(Some(read)) => {
            texts::has_read(client, k, stored_value(history, operation.call.key(), read), took)
        }
        Outcome::Read(None) => texts::never_written(client, k, took),
        Outcome::Values(found) => {
            texts::has_read_several(client, k, values_of(operation.call.key(), history.values(found)), took)
        }
        Outcome::Written => texts::acknowledged(client, asked, took),
        Outcome::Swapped => {
            let written = operation.call.writes().map(|written| value_of(operation.call.key(), written));
            texts::swapped(client, k, written.unwrap_or_default(), took)
        }
        Outcome::NotSwapped => texts::not_swapped(client, k, took),
        Outcome::Refused(why) => texts::refused(client, why, took),
        Outcome::Unknown(why) => texts::unknown(client, asked, why, took),
    }
}

/// The most events to search backwards for the sending of a message.
const LOOK_BACK: usize = 50_000;

/// A message by its number, such as `Append from n1 to n2`.
pub fn message(trace: &Trace, wanted: MessageId, about: &About, names: &Names) -> String {
    let sent = trace.kept().iter().rev().take(LOOK_BACK).find_map(|event| match event.kind {
        EventKind::Sent { message, from, to, label } if message == wanted => Some((from, to, label)),
        _ => None,
    });
    sent.map_or_else(
        || texts::A_MESSAGE.to_owned(),
        |(from, to, label)| {
            texts::message(message_kind(label, about), names.endpoint(from), names.endpoint(to))
        },
    )
}

fn query_of(history: &History, id: QueryId) -> Option<&Query> {
    history.queries.get(id.0 as usize)
}

/// One event of a run as a sentence, with the reason that the protocol gave for it.
pub fn event(id: EventId, cluster: &Cluster, about: &About, names: &Names) -> String {
    let (trace, history) = (cluster.trace(), cluster.history());
    let event = trace.get(id.index()).map(|event| bare_event(event, trace, history, about, names));
    event.map_or_else(String::new, |event| with_reason(event, id, cluster))
}

/// An event with its logical timestamps, such as `n2 had a local event: Lamport 3, vector [1,2]`.
pub fn tick(tick: &Tick<'_>, names: &Names) -> String {
    let node = names.node(tick.node);
    let event = match &tick.kind {
        TickKind::Local => texts::local_event(node),
        TickKind::Send(receivers) => texts::sent_message(
            node,
            list(receivers.iter().map(|to| names.endpoint(*to).to_owned()).collect()),
        ),
        TickKind::Receipt(sender) => texts::received_message(node, names.node(*sender)),
        TickKind::Unknown => texts::advanced_clocks(node),
    };
    let vector: Vec<String> = tick.time.vector.iter().map(u64::to_string).collect();
    texts::timestamps(event, tick.time.lamport, vector.join(","))
}

/// Adds the reason that the protocol gave for an event, if it gave one.
pub fn with_reason(mut event: String, id: EventId, cluster: &Cluster) -> String {
    for reason in cluster.reasons(id) {
        event.push_str(": ");
        event.push_str(reason);
    }
    event
}

/// The consistency that a contract guarantees, in a few words.
pub fn consistency(contract: &Contract) -> &'static str {
    match contract.consistency {
        Consistency::None if contract.promises.is_empty() => texts::NO_GUARANTEES,
        Consistency::None => texts::SOME_GUARANTEES,
        model => model.name(),
    }
}

/// A sentence that explains why there is no leader, or why clients aren't served.
pub fn leaderless(why: Leaderless, names: &Names) -> String {
    let name = |node| names.node(node);
    match why {
        Leaderless::NoMajority { reached, needed, members } => {
            let reached = if reached < 2 { texts::ANOTHER.to_owned() } else { texts::more_than(reached) };
            texts::no_majority(needed, members, reached)
        }
        Leaderless::OldLog { node, newer } => texts::old_log(name(node), name(newer)),
        Leaderless::Held(leader) => texts::leads_no_majority(name(leader)),
        Leaderless::CutOff { leader, reached: 1, .. } => texts::cut_off(name(leader)),
        Leaderless::CutOff { leader, reached, members } => texts::leads_only(name(leader), reached, members),
        Leaderless::Split(one, other) => texts::split_vote(name(one), name(other)),
        Leaderless::Election => texts::ELECTION.to_owned(),
        Leaderless::Next(node) => texts::takes_over(name(node)),
        Leaderless::Yields(node, to) => texts::yields(name(node), name(to)),
        Leaderless::ByHand => texts::MANUAL_FAILOVER.to_owned(),
        Leaderless::Waits { leader, reached, needed } => {
            let reached = if reached == 0 { texts::NONE.to_owned() } else { texts::only(reached) };
            let needed = if needed == 1 { texts::A_BACKUP.to_owned() } else { texts::backups(needed) };
            texts::cant_commit(name(leader), needed, reached)
        }
        Leaderless::NoController => texts::NO_CONTROLLER.to_owned(),
        Leaderless::Reconfiguring => texts::RECONFIGURING.to_owned(),
        Leaderless::NoneInSync => texts::NONE_IN_SYNC.to_owned(),
        Leaderless::TooFewInSync { in_sync, needed } => texts::too_few_in_sync(in_sync, needed),
        Leaderless::InDoubt { node, other: None, coordinator } => {
            texts::in_doubt(name(node), name(coordinator))
        }
        Leaderless::InDoubt { node, other: Some(other), coordinator } => {
            texts::both_in_doubt(name(node), name(other), name(coordinator))
        }
    }
}

/// Says how many writes were overwritten by concurrent ones, and how that differs from a lost write.
pub fn overwritten(writes: u64) -> String {
    let counted = units::count(writes, texts::ACKNOWLEDGED_WRITE);
    texts::overwritten(if writes == 1 { texts::was(counted) } else { texts::were(counted) })
}

fn bare_event(event: &Event, trace: &Trace, history: &History, about: &About, names: &Names) -> String {
    let kind = |label| message_kind(label, about);
    let operation = |op: netsplit_sim::ids::OpId| history.operations.get(op.index());
    match event.kind {
        EventKind::Sent { from, to, label, .. } => {
            texts::sent(names.endpoint(from), kind(label), names.endpoint(to))
        }
        EventKind::Delivered { from, to, label, .. } => {
            texts::handled(names.endpoint(to), kind(label), names.endpoint(from))
        }
        EventKind::Dropped { from, to, why, .. } => {
            let what = match trace.get(event.cause.index()).map(|sent| sent.kind) {
                Some(EventKind::Sent { label, .. }) => kind(label),
                _ => texts::A_MESSAGE,
            };
            texts::lost(texts::message(what, names.endpoint(from), names.endpoint(to)), drop_cause(why))
        }
        EventKind::TimerFired { node, label } => {
            texts::timer_fired(names.node(node), timer_kind(label, about))
        }
        EventKind::Invoked { op } => operation(op).map_or_else(String::new, |op| match op.node {
            Some(node) => texts::query_asked(names.client(op.client), names.node(node), call(op.call)),
            None if op.is_from_cache() => texts::asked_cache(names.client(op.client), call(op.call)),
            None => texts::wanted(names.client(op.client), call(op.call)),
        }),
        EventKind::Retried { op, node } => operation(op)
            .map_or_else(String::new, |op| texts::retried(names.client(op.client), names.node(node))),
        EventKind::Returned { op } => {
            operation(op).map_or_else(String::new, |op| outcome(op, history, names))
        }
        EventKind::Hiccup { node, .. } => texts::hiccup(names.node(node)),
        EventKind::Asked { query } => {
            query_of(history, query).map_or_else(String::new, |query| queries::request_event(query, names))
        }
        EventKind::Told { query } => query_of(history, query)
            .map_or_else(String::new, |query| queries::outcome_event(query, history, about, names)),
        EventKind::Visible { node, op, key: k } => {
            let shown = match operation(op).map(|op| op.call) {
                Some(Call::Write { value: v, .. } | Call::Cas { to: v, .. }) => {
                    format!("{} = {}", key(k), value_of(k, v))
                }
                Some(other) => format!("{}: {}", key(k), call(other)),
                None => key(k),
            };
            texts::shows(names.node(node), shown)
        }
        EventKind::Noted { node, note } => {
            let note = about.notes.get(usize::from(note)).map_or(texts::UNKNOWN_NOTE, |note| note.wording);
            texts::noted(names.node(node), note)
        }
        EventKind::Held { message: held } => texts::on_hold(message(trace, held, about, names)),
        EventKind::Released { message: held } => texts::released(message(trace, held, about, names)),
        EventKind::Started { node } => texts::started(names.node(node)),
        EventKind::Acted { .. } => texts::ACTED.to_owned(),
    }
}

/// The notice for a run that was upgraded from an earlier revision. `is_numbered`: it names a message or a request by number.
pub fn earlier_version(is_numbered: bool) -> String {
    [texts::EARLIER_VERSION, if is_numbered { texts::NUMBERS_MAY_DIFFER } else { "" }].concat()
}
