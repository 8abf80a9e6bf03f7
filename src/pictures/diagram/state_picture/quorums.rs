//! The replicas that each read and write waited for. A set is the coordinator, if it is a replica, and the nodes whose replies
//! reached the coordinator before it moved on. That is read from the messages, so it is true of a flawed protocol too.

use netsplit_scenario::describe;
use netsplit_sim::ids::{Endpoint, NodeId, Value};
use netsplit_sim::time::Time;

use super::{Cell, Column, Look, Moment, Table, texts};
use crate::record::{Message, Operation};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Write,
    Read,
    /// A read stores its result before it returns.
    WriteBack,
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Self::Write => texts::WRITE,
            Self::Read => texts::READ,
            Self::WriteBack => texts::WRITE_BACK,
        }
    }
}

struct Set<'a> {
    operation: &'a Operation,
    kind: Kind,
    began: Time,
    /// The value that it stores.
    value: Option<Value>,
    members: Vec<Member>,
}

struct Member {
    node: NodeId,
    replied: Time,
    /// When the reply reached the coordinator.
    counted: Time,
}

impl Set<'_> {
    fn has_finished_by(&self, time: Time) -> bool {
        self.operation.result.as_ref().is_some_and(|result| !result.is_failure && result.at <= time)
    }

    fn members_at(&self, time: Time) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(move |member| member.counted <= time)
    }
}

pub(super) fn table(moment: Moment<'_>) -> Table {
    let Moment { recording, view, now } = moment;
    // Later sets get their columns from the start, so that the columns don't move with “now”.
    let sets: Vec<_> = recording.operations.iter().flat_map(|operation| sets(moment, operation)).collect();
    let columns = sets.iter().map(|set| column(moment, set)).collect();
    let mut table = Table { title: texts::QUORUMS, rows: moment.nodes(), columns, ..Table::default() };
    let Some(read) = sets.iter().rfind(|set| set.kind == Kind::Read && set.has_finished_by(now)) else {
        return table;
    };
    // Quorums guarantee an overlap only with a write that had finished before the read began.
    let write =
        sets.iter().rfind(|set| set.kind != Kind::Read && set.has_finished_by(read.operation.invoked));
    let Some(write) = write else {
        let client = view.name(recording, read.operation.client.into());
        return Table { note: texts::no_finished_write(client), note_class: "sd-value", ..table };
    };
    let is_in_both =
        |node: &NodeId| [read, write].iter().all(|set| set.members.iter().any(|own| own.node == *node));
    table.marked = table.rows.iter().copied().filter(is_in_both).collect();
    let names: Vec<_> = table.marked.iter().map(|node| moment.name(*node)).collect();
    (table.note, table.note_class) = if names.is_empty() {
        (texts::NO_OVERLAP.to_owned(), "sd-bad")
    } else if sets.len() > 2 {
        (texts::last_overlap(write.kind.name(), names.join(texts::AND)), "sd-good")
    } else {
        (texts::overlap(names.join(texts::AND)), "sd-good")
    };
    table
}

fn column(moment: Moment<'_>, set: &Set<'_>) -> Column {
    let Moment { recording, view, now } = moment;
    if set.began > now {
        return Column::default();
    }
    let is_replica = |member: &&Member| recording.replicas.contains(&member.node);
    let cell = |member: &Member| {
        let state = recording.state(member.node, member.replied);
        // A fallback node keeps a write as a hint, and not as its own value.
        let held = state.values.last().map(|(_, value)| *value);
        let value = set.value.or(held);
        let text = value.map_or_else(|| crate::texts::EMPTY.to_owned(), describe::value);
        let version = if value == held { &state.details.version } else { "" };
        Cell {
            look: Look::final_if(set.has_finished_by(now)),
            detail: if is_replica(&member) { version } else { texts::FALLBACK }.to_owned(),
            ..Cell::new(member.node, view.value_colour(recording, value), view.say(&text))
        }
    };
    let replicas = set.members_at(now).filter(is_replica).count();
    let (foot, fallbacks) =
        (texts::replicas(replicas, recording.replicas.len()), set.members_at(now).count() - replicas);
    Column {
        head: [
            texts::possessive(view.name(recording, set.operation.client.into())),
            set.kind.name().to_owned(),
        ],
        short_head: set.kind.name().to_owned(),
        class: view.colour(Some(set.operation.client)),
        is_set: true,
        foot: if fallbacks == 0 { foot } else { texts::with_fallbacks(foot, fallbacks) },
        cells: set.members_at(now).map(cell).collect(),
    }
}

fn sets<'a>(moment: Moment<'_>, operation: &'a Operation) -> Vec<Set<'a>> {
    let messages =
        moment.recording.messages.iter().filter(|message| message.operations.contains(&operation.id));
    let messages: Vec<_> = messages.collect();
    let asked =
        messages.iter().find(|message| message.from.client().is_some()).and_then(|request| request.to.node());
    // The client's request may lie before the window.
    let Some(coordinator) = asked.or(operation.node) else { return Vec::new() };
    let sent = || messages.iter().filter(|message| message.from == coordinator.into());
    let response = sent().find(|message| message.to.client().is_some());
    let end = response.map(|response| response.sent).or(operation.result.as_ref().map(|result| result.at));
    let end = end.unwrap_or(Time::MAX);
    // A phase that stores sends a value. The first phase of a read or a write may only ask for one.
    let first = |has_value: bool| {
        sent().find(|message| message.to.node().is_some() && message.caption.value.is_some() == has_value)
    };
    let (query, store) = (first(false), first(true));
    let phases = if operation.is_read {
        let store = store.filter(|store| store.sent < end);
        [
            query.map(|query| (Kind::Read, query, store.map_or(end, |store| store.sent))),
            store.map(|store| (Kind::WriteBack, store, end)),
        ]
    } else {
        [store.filter(|store| store.sent <= end).map(|store| (Kind::Write, store, end)), None]
    };
    let set = |(kind, first, end): (Kind, &&Message, Time)| {
        let began = first.sent;
        let is_replica = moment.recording.replicas.contains(&coordinator);
        let mut members = Vec::from_iter(is_replica.then_some(Member {
            node: coordinator,
            replied: began,
            counted: began,
        }));
        for request in sent().filter(|message| message.caption.value == first.caption.value) {
            let reply = reply(&messages, request, coordinator.into()).filter(|member| member.counted <= end);
            members.extend(reply.filter(|new| members.iter().all(|known| known.node != new.node)));
        }
        Set { operation, kind, began, value: first.caption.value, members }
    };
    phases.into_iter().flatten().map(set).collect()
}

/// The receiver of a request, if its reply arrived.
fn reply(messages: &[&Message], request: &Message, coordinator: Endpoint) -> Option<Member> {
    let &(_, received) = request.deliveries.first()?;
    let is_reply = |message: &&&Message| {
        (message.from, message.to) == (request.to, coordinator) && message.sent_event > received
    };
    let reply = messages.iter().find(is_reply)?;
    Some(Member { node: request.to.node()?, replied: reply.sent, counted: reply.deliveries.first()?.0 })
}
