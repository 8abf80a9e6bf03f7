//! What a replication protocol is to the kernel: a state machine that is handed requests, messages and
//! timers, and answers with effects. It never asks for the time, randomness or the network; it is
//! handed them through [`Context`].

mod about;
mod context;
mod health_check;
mod joining;
mod session_token;

use std::hash::Hash;
use std::rc::Rc;

use crate::action::Reshape;
use crate::collections::node_set::Nodes;
use crate::durable::Durable;
use crate::frame::{Inspection, Leaderless, ReplicaView};
use crate::history::{Call, Many, QueryId};
use crate::ids::{ClientId, EventId, Key, NodeId, OpId, Value, Version};
use crate::observe::caption::{Caption, Lane};
use crate::observe::lost_writes::Written;
use crate::observe::service::{RecordedSurvey, Surroundings};
use crate::reasons;
use crate::sharding::{ControllerStatus, ShardMap};

pub use crate::contract::{ByHand, Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};
pub use crate::level::Level;
pub use about::{About, Choice, Command, Kind, Parameter, Promotion, Range};
pub use context::{Context, Environment, Fates, InnerEffects, TimerId};
pub(crate) use context::{Effects, Outbox, TimerSlots};
pub use health_check::{HealthCheck, Readiness};
pub use joining::{Joining, MemberChange, NextStep, Roster};
pub use session_token::{LogPosition, SessionToken};

/// A replica of a protocol. The kernel makes one for each node and clones it for checkpoints.
pub trait Protocol: Clone + Sized + 'static {
    /// Its content is part of the run hash.
    type Message: Clone + Hash + 'static;
    /// The content of a timer.
    type Timer: Copy + 'static;
    /// What survives a crash. Everything else is lost: the type system sees to it.
    type Stable: Durable;

    /// Whether clients send a request to every node, and go by what several of them say: see [`Self::weigh`]. Otherwise
    /// they ask one node, and believe it.
    const ASKS_ALL: bool = false;

    const JOINING: Joining = Joining::Never;

    /// Must not change during a run.
    fn about() -> About;

    /// A replica that starts, for the first time or after a crash, with what its disk holds.
    fn boot(me: NodeId, nodes: u16, parameters: &[u64], stable: Self::Stable) -> Self;

    /// What this replica has on its disk or is writing to it. The kernel takes it at a crash.
    fn stable(&mut self) -> &mut Self::Stable;

    /// The node is running, and may send messages and set timers.
    fn on_start(&mut self, _context: &mut Context<'_, Self>) {}

    /// A client asks for an operation. Exactly one reply is expected, now or later.
    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>);

    /// What a client that asks all nodes makes of their answers so far; `None` if it has to wait for more.
    fn weigh(_ballot: &Ballot<'_>) -> Option<Weighed> {
        None
    }

    fn on_message(&mut self, from: NodeId, message: Self::Message, context: &mut Context<'_, Self>);

    fn on_timer(&mut self, timer: Self::Timer, context: &mut Context<'_, Self>);

    fn on_configure(&mut self, parameters: &[u64], context: &mut Context<'_, Self>);

    /// A person gives this node a command: an index into [`About::commands`], and maybe another node.
    fn on_command(&mut self, _command: u8, _target: Option<NodeId>, _context: &mut Context<'_, Self>) {}

    /// A client asks about several keys. Exactly one [`Context::tell`] is expected. Without shards it is refused.
    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        let refused = Answer::Refused(reasons::NO_MULTI_KEY);
        let answers = ask.parts.iter().map(|part| (part.op, refused.clone())).collect();
        context.tell(ask.told(answers, 0));
    }

    /// An operator changes the cluster's nodes or the sharding. Only the controller's leader is told. Changes are numbered
    /// from 1, and one is repeated until a [`ControllerStatus`] reports it as decided. Without a controller,
    /// [`Self::next_step`] says which node is told.
    fn on_reshape(&mut self, _number: u32, _change: &Reshape, _context: &mut Context<'_, Self>) {}

    /// How far a membership change has got, as an operator would find out by asking the nodes. Replicas are indexed by node,
    /// and `None` unless they are up. `settled` has the members that are staying, and whose state is all on disk.
    fn next_step(_replicas: &[Option<&Self>], _change: MemberChange, _settled: Nodes) -> NextStep {
        NextStep::Finish
    }

    /// This node's part in the controller of a sharded cluster.
    fn controller(&self) -> Option<ControllerStatus> {
        None
    }

    /// The shard map that this node routes by.
    fn shard_map(&self) -> Option<&Rc<ShardMap>> {
        None
    }

    /// Whether this node would pass a request on to another node, or redirect its client, instead of executing it.
    fn forwards(&self, _call: Call, _level: Level) -> bool {
        false
    }

    /// Says how this replica would handle the request that a client's health check asks about. By default a running node passes
    /// every check, so a client needs more failed requests to find out that the node can't serve it.
    fn readiness(&self, _check: &HealthCheck) -> Readiness {
        Readiness::Serves
    }

    /// Whether a message hands clients' requests to its receiver. An overloaded node sheds such a message like a request.
    fn is_forwarded_request(_message: &Self::Message) -> bool {
        false
    }

    /// The work that a message causes on this node. Only a sharded cluster is asked.
    fn load(&self, _message: &Self::Message) -> Load {
        Load::Operations(0)
    }

    /// Replaces every value in a message, for a node that lies.
    fn forge(message: &mut Self::Message, value: Value);

    /// Its kind and what it carries, for display.
    fn label(message: &Self::Message) -> Label;

    /// Lists the operations in a message that carries several, so that each of them can be traced. [`Label::op`] counts without
    /// this. A message that names no operation, such as an acknowledgement, belongs to the message that caused it.
    fn carries(_message: &Self::Message, _each: &mut dyn FnMut(OpId)) {}

    /// The words on its arrow in a space-time diagram. With `None`, the arrow shows the name of its kind.
    fn caption(_message: &Self::Message) -> Option<Caption> {
        None
    }

    /// The words on the arrow of a client's request that carries a token. With `None`, the arrow shows only the call.
    fn request_caption(_call: Call, _token: &Token) -> Option<Caption> {
        None
    }

    /// The words on this node's lane in a space-time diagram, if they say more than its role or its value of `key`.
    fn lane(&self, _key: Key) -> Lane {
        Lane::default()
    }

    /// An index into [`About::timers`].
    fn timer_label(timer: Self::Timer) -> u8;

    /// What the stage and the convergence checker see. Called for every frame, so it has to be cheap.
    fn view(&self, view: &mut ReplicaView);

    /// What the inspector shows: fields, log and tables.
    fn inspect(&self, inspection: &mut Inspection);

    /// Whether this replica is one of those that keep a key, once it is written. The convergence checker compares
    /// only those.
    fn keeps_key(&self, _key: Key) -> bool {
        true
    }

    /// Whether this replica's disk has an acknowledged write, or something that came after it. Asked whenever a copy
    /// is lost.
    fn keeps(&self, written: &Written) -> bool;

    /// Whether such a write may yet come back from this replica's memory, though no disk keeps it.
    fn remembers(&self, _written: &Written) -> bool {
        false
    }

    /// About how many bytes a clone of this replica takes; bounds the memory of checkpoints.
    fn footprint(&self) -> usize;

    /// Why nobody leads. Replicas are by node, `None` while down or paused; `carries` tells whether messages get
    /// through.
    fn leaderless(
        _replicas: &[Option<&Self>],
        _carries: &dyn Fn(NodeId, NodeId) -> bool,
    ) -> Option<Leaderless> {
        None
    }

    /// Returns what each shard can serve, or `None` if that hasn't changed. Replicas are indexed by node, and `None` while
    /// down. It is called after every action, and after a handler that has called [`Context::request_survey`].
    fn survey(_replicas: &[Option<Self>], _surroundings: &Surroundings<'_>) -> Option<RecordedSurvey> {
        None
    }

    /// Whether a step of the node's clock moves this replica's timers. Correct protocols use a monotonic clock, so only a
    /// deliberate flaw returns `true`.
    fn has_wall_clock_timers(&self) -> bool {
        false
    }

    /// What becomes of something that a person asked of this node if it crashes now, in words.
    fn unfinished(&self) -> Option<&'static str> {
        None
    }
}

/// The work that a message causes, which determines its service time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Load {
    /// The node only passes requests on, or keeps track of the cluster. That takes a tenth of its service time.
    Light,
    /// The node needs its service time, plus the time for executing this many operations.
    Operations(u16),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// A retry has the same number.
    pub op: OpId,
    /// The client that gets the answer.
    pub client: ClientId,
    pub call: Call,
    /// The client's read level if this is a read, and otherwise its write level.
    pub level: Level,
}

/// What a client that asked all nodes has before it.
pub struct Ballot<'a> {
    pub request: Request,
    /// What it sent with this question; `None` with the first.
    pub token: Option<&'a [u64]>,
    /// The first answer of each node to this question. A node says which question it answers by sending the token back.
    pub answers: &'a [(NodeId, Answer)],
    pub nodes: u16,
    pub parameters: &'a [u64],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Weighed {
    /// The client takes this for the answer.
    Answer(Answer),
    /// It sends the request to all nodes again, with this token.
    AskAgain(Token),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    pub query: QueryId,
    /// The client that gets the answer.
    pub client: ClientId,
    pub many: Many,
    /// One request for each key.
    pub parts: Rc<[Request]>,
}

impl Ask {
    /// The answer to it: what the parts that were answered in time came to, and how many shards were asked.
    pub fn told(&self, answers: Vec<(OpId, Answer)>, shards: u32) -> Told {
        Told { query: self.query, client: self.client, answers, shards }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Told {
    pub query: QueryId,
    pub client: ClientId,
    /// The answers that arrived in time.
    pub answers: Vec<(OpId, Answer)>,
    pub shards: u32,
}

/// The causal context of Dynamo (section 4.4): clients get it with an answer, and send it back with the next request
/// for the key.
pub type Token = Rc<[u64]>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// `None` if the key was never written.
    Read(Option<(Value, Version)>),
    /// Several values: siblings, or the elements of a set. Registers with at most one value use [`Answer::Read`].
    Values(Vec<(Value, Version)>),
    /// A write, addition, insertion or removal took effect at this version.
    Written(Version),
    /// The compare-and-set wrote at this version.
    Swapped(Version),
    /// The compare-and-set found another value and wrote nothing.
    NotSwapped,
    /// Refused, certainly without effect. The reason is part of the run hash.
    Refused(&'static str),
    /// It may or may not take effect. The reason is part of the run hash.
    Unknown(&'static str),
    /// Nothing was done here; this node may do it. The client asks there, and begins there the next time.
    Redirect(NodeId),
    /// This key is kept elsewhere: the client asks there, and begins there the next time it is about this key.
    Moved(NodeId),
    /// Refused, but the node won't remember that. If the client has sent the request before, that attempt may still take
    /// effect, so the outcome is unknown.
    RefusedAttempt(&'static str),
}

impl Answer {
    /// The newest version in it.
    pub fn version(&self) -> Option<Version> {
        match self {
            Self::Read(found) => found.map(|(_, version)| version),
            Self::Values(several) => several.iter().map(|(_, version)| *version).max(),
            Self::Written(version) | Self::Swapped(version) => Some(*version),
            _ => None,
        }
    }
}

/// A message's kind and what it carries, for display.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    pub kind: u8,
    pub bytes: u32,
    /// The operation that it belongs to.
    pub op: Option<OpId>,
    /// The newest version that it carries: its colour on the stage.
    pub version: Option<(Key, Version)>,
}

/// An error in a user's protocol, such as an uncaught exception. It ends the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandlerError {
    pub node: NodeId,
    /// The event that the node was handling.
    pub event: EventId,
    pub message: String,
    /// The line of the user's source, counted from 1.
    pub line: Option<u32>,
}
