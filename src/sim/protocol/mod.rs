//! What a replication protocol is to the kernel: a state machine that is handed requests, messages and
//! timers, and answers with effects. It never asks for the time, randomness or the network; it is
//! handed them through [`Context`].

mod abilities;
mod about;
mod context;
mod drawing;
mod health_check;
mod joining;
mod kinds;
mod message;
mod parameter;
mod request;
mod session_token;
pub mod settings;

use crate::action::Reshape;
use crate::durable::Durable;
use crate::frame::ReplicaView;
use crate::ids::{EventId, Key, NodeId};
use crate::observe::lost_writes::Written;

pub use crate::contract::{ByHand, Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};
pub use crate::level::Level;
pub use crate::reasons::Reason;
pub use abilities::{Abilities, Ballot, Host, Load, Weigh, Weighed};
pub use about::{About, Name};
pub use context::{Context, Environment, Fates, InnerEffects, TimerId};
pub(crate) use context::{Effects, Links, Outbox, TimerSlots};
pub use drawing::{Carries, Drawing};
pub use health_check::{HealthCheck, Readiness};
pub use joining::{Joining, MemberChange, NextStep, Roster};
pub use kinds::{Command, Commands, Described, Kind, Listed, Never, Promotion};
pub use message::{Label, Message};
pub use parameter::{Choice, Parameter, Range};
pub use request::{Answer, Ask, Request, Token, Told};
pub use session_token::{LogPosition, SessionToken};
pub use settings::{Configuration, Settings};

/// A replica of a protocol. The kernel makes one for each node and clones it for checkpoints.
pub trait Protocol: Clone + 'static {
    type Settings: Settings;
    type Message: Message;
    type Timer: Copy + Described;
    /// The moments that the protocol marks in the trace, such as “became leader”.
    type Note: Copy + Described;
    type Command: Commands;
    /// The state that survives a crash. Everything else is lost.
    type Disk: Durable;

    const NAME: Name;
    const ABILITIES: Abilities<Self> = Abilities::NONE;
    const DRAWING: Drawing<Self> = Drawing::NONE;

    /// A replica that starts, for the first time or after a crash, with what its disk holds.
    fn boot(me: NodeId, nodes: u16, settings: &Self::Settings, disk: Self::Disk) -> Self;

    /// What this replica has on its disk or is writing to it. The kernel takes it at a crash.
    fn disk(&mut self) -> &mut Self::Disk;

    /// The node is running, and may send messages and set timers.
    fn on_start(&mut self, _context: &mut Context<'_, Self>) {}

    /// A client asks for an operation. Exactly one reply is expected, now or later.
    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>);

    /// A client asks about several keys. Exactly one [`Context::tell`] is expected.
    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        let answers = ask.parts.iter().map(|part| (part.op, Answer::Refused(Reason::NoMultiKey))).collect();
        context.tell(ask.told(answers, 0));
    }

    fn on_message(&mut self, from: NodeId, message: Self::Message, context: &mut Context<'_, Self>);

    fn on_timer(&mut self, timer: Self::Timer, context: &mut Context<'_, Self>);

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>);

    /// Says how this replica would handle the request that a client's health check asks about. By default a running node passes
    /// every check, so a client needs more failed requests to find out that the node can't serve it.
    fn readiness(&self, _check: &HealthCheck) -> Readiness {
        Readiness::Serves
    }

    /// The replica's role and data, for the checkers and the map. It is called for every frame, so it has to be cheap.
    fn view(&self, view: &mut ReplicaView);

    /// Whether this replica is one of those that keep a key, once it is written. The convergence checker compares
    /// only those.
    fn keeps_key(&self, _key: Key) -> bool {
        true
    }

    /// Whether this replica has an acknowledged write, or something that came after it. It is asked whenever a copy is lost.
    fn keeps(&self, written: &Written, place: Place) -> bool;

    /// About how many bytes a clone of this replica takes, which bounds the memory of checkpoints.
    fn footprint(&self) -> usize {
        size_of::<Self>()
    }
}

/// What an operator tells a node.
pub enum Order<'a, P: Protocol> {
    /// Use these settings from now on.
    Configure(&'a P::Settings),
    /// With the other node, if the command names one.
    Command(P::Command, Option<NodeId>),
    /// Change the cluster's nodes or the sharding. Changes are numbered from 1. One is repeated to the controller's leader until
    /// that reports it as decided. Without a controller, [`Abilities::next_step`] says which node is told.
    Reshape(u32, &'a Reshape),
}

/// Where a replica may keep a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Disk,
    /// Only asked about a write that is on no disk. It isn't lost while it may yet come back from a replica's memory.
    Memory,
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
