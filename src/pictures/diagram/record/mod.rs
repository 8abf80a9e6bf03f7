//! A window of a run as plain data: everything that a diagram may draw, before any filter.

mod clocks;
mod cuts;
mod details;
mod messages;
mod recorder;

use netsplit_scenario::describe;
use netsplit_scenario::model::names::Names;
use netsplit_sim::frame::Status;
use netsplit_sim::history::History;
use netsplit_sim::ids::{ClientId, Endpoint, EventId, Key, MessageId, NodeId, OpId, Value};
use netsplit_sim::observe::caption::{Caption, Lane};
use netsplit_sim::observe::milestone::SnapshotStep;
use netsplit_sim::time::Time;
use netsplit_sim::trace::DropCause;

pub use clocks::Clock;
pub use cuts::Partition;
pub use details::Details;
pub use recorder::Recorder;

/// The start of a recording, and the details that it keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scope {
    pub from: Time,
    /// The key whose values are shown.
    pub key: Key,
    /// Whether to keep the [`Details`] that a state picture needs. This is slow for long logs.
    pub has_details: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    pub scope: Scope,
    /// How far the recording has got.
    pub to: Time,
    pub names: Names,
    /// In the order in which they were sent.
    pub messages: Vec<Message>,
    /// By node, in order. The first state is the one at the start of the window.
    pub states: Vec<Vec<State>>,
    pub operations: Vec<Operation>,
    pub timers: Vec<Timer>,
    pub partitions: Vec<Partition>,
    /// By node: how its clock was set at the start of the run, and after each change.
    pub clocks: Vec<Vec<Clock>>,
    /// The commands that a node executed without sending a message.
    pub local_events: Vec<(NodeId, Time)>,
    /// With details: the nodes that are meant to store the key.
    pub replicas: Vec<NodeId>,
    /// With details: each time that a node accepted a proposal for the key, with its number and value.
    pub acceptances: Vec<(Time, NodeId, u64, Value)>,
    /// With details.
    pub snapshot_steps: Vec<(Time, NodeId, SnapshotStep)>,
    /// Whether it stopped early, because the window has too many messages.
    pub is_full: bool,
    /// The client that wrote each value that appears.
    writers: Vec<(Value, ClientId)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    pub id: MessageId,
    pub from: Endpoint,
    pub to: Endpoint,
    /// The name of its kind, as in a script.
    pub kind: &'static str,
    /// Its ordinal among the messages with the same sender, receiver and kind since [`Recording::origin`]. `None` if it was
    /// sent earlier.
    pub nth: Option<u32>,
    pub caption: Caption,
    /// The operations that caused it.
    pub operations: Vec<OpId>,
    /// A heartbeat, or its acknowledgement, that changed no node's role and serves no operation.
    pub is_routine: bool,
    /// Whether it repeats a request that the sender has made before, to the same receiver and in the same words.
    pub is_repeat: bool,
    pub sent: Time,
    pub sent_event: EventId,
    /// When it arrives or would have arrived.
    pub due: Time,
    /// When it was handled. A duplicated message has two deliveries.
    pub deliveries: Vec<(Time, EventId)>,
    pub lost: Option<(Time, DropCause)>,
}

/// A node's state from an instant on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct State {
    pub since: Time,
    pub status: Status,
    pub role: Role,
    /// The values of [`Scope::key`], as text, each with the value that gives it its colour.
    pub values: Vec<(String, Value)>,
    /// False if the node has no value because the key may belong to other nodes.
    pub has_key: bool,
    pub locks: Vec<Key>,
    pub details: Details,
    /// Its caption has the nodes' names.
    pub lane: Lane,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Role {
    pub name: &'static str,
    pub leads: bool,
    /// Such as `term 2`.
    pub term: Option<String>,
    /// The votes that a candidate has, and the number that it needs.
    pub votes: Option<(u32, u32)>,
}

/// A client's operation. A query about several keys is one operation here.
#[derive(Clone, Debug, PartialEq)]
pub struct Operation {
    pub id: OpId,
    /// The number of operations in the history, from `id` on, that this bar represents.
    pub parts: u32,
    pub client: ClientId,
    /// The node that the client asked first.
    pub node: Option<NodeId>,
    /// Such as `write v7`.
    pub text: String,
    pub is_read: bool,
    pub invoked: Time,
    pub result: Option<OperationResult>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OperationResult {
    pub at: Time,
    pub text: String,
    /// The value that it read or wrote.
    pub value: Option<Value>,
    pub is_failure: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Timer {
    pub node: NodeId,
    pub name: &'static str,
    /// As for [`Message::nth`].
    pub nth: Option<u32>,
    pub set: Time,
    pub due: Time,
    /// When it was cancelled, if that happened before it was due.
    pub cancelled: Option<Time>,
}

impl Recording {
    /// The time of the steps that edit this window's messages and timers. It is just before the window, and after the
    /// nodes have started, because a replay doesn't see them start.
    pub fn origin(&self) -> Time {
        Time(self.scope.from.0.saturating_sub(1).max(1))
    }

    pub fn state(&self, node: NodeId, at: Time) -> &State {
        let states = &self.states[node.index()];
        &states[states.partition_point(|state| state.since <= at).saturating_sub(1)]
    }

    pub fn writer(&self, value: Value) -> Option<ClientId> {
        self.writers.iter().find(|(written, _)| *written == value).map(|(_, client)| *client)
    }
}

impl Operation {
    pub fn includes(&self, op: OpId) -> bool {
        (self.id.0..self.id.0 + self.parts).contains(&op.0)
    }
}

impl Message {
    /// When its arrow ends.
    pub fn end(&self) -> Time {
        self.deliveries.first().map_or(self.due, |(at, _)| *at)
    }
}

/// A diagram's `words` refer to values as `v1`, so the values of `x` have their `v` here too.
fn stored_value(history: &History, key: Key, held: Value) -> String {
    let is_written = held.live().is_some() && !history.counts(key);
    if is_written { describe::value(held) } else { describe::stored_value(history, key, held) }
}
