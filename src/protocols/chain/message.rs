//! The messages of chain replication.

use netsplit_sim::observe::caption::Caption;

use super::{AUTHOR, captions};
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Consecutive writes, and the sequence number of the first. Without any, it asks whether all earlier ones have arrived.
    Update(u64, Vec<Request>),
    /// The tail has all writes up to this sequence number.
    Ack(u64),
    Forward(Request),
    /// With repair, every message is wrapped in the sender's epoch.
    InEpoch(u64, Box<Self>),
    /// A read that is passed from the head to the tail. Every node before the receiver was still in this epoch.
    Read(Request),
    /// The receiver's successor has begun this epoch, or is missing writes.
    Resume,
    State(Box<State>),
}

/// A node's data, for its joining successor.
#[derive(Clone, Debug, Hash)]
pub struct State {
    pub(super) machine: StateMachine,
    /// The sequence number of the last write in it.
    pub(super) end: u64,
    /// The writes in it that no tail has responded to.
    pub(super) unanswered: Vec<Request>,
}

kinds! {
    /// [`Message::InEpoch`] has the kind of the message inside it.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Kind {
        /// A node passes writes to its successor.
        Update,
        /// The tail has the writes, so they don’t need to be resent.
        Ack,
        /// A node forwards a write to the head, or a read to the tail.
        Forward,
        /// A read passes along the chain, which confirms that the tail is still in it.
        Read,
        /// A node has learnt of a new chain or is missing writes, and asks its predecessor to continue.
        Resume,
        /// A node sends all its data to a successor that is joining the chain.
        State,
    }
}

impl protocol::Message for Message {
    type Kind = Kind;

    fn label(&self) -> Label {
        match self {
            Self::Update(first, writes) => Label {
                op: writes.first().map(|request| request.op),
                version: writes
                    .first()
                    .map(|one| (one.call.key(), Version { counter: *first, node: AUTHOR })),
                ..Label::new(&Kind::Update, 16 + 48 * writes.len() as u32)
            },
            Self::Ack(_) => Label::new(&Kind::Ack, 16),
            Self::Forward(request) => Label::new(&Kind::Forward, 64).of(request.op),
            Self::InEpoch(_, message) => message.label(),
            Self::Read(request) => Label::new(&Kind::Read, 64).of(request.op),
            Self::Resume => Label::new(&Kind::Resume, 16),
            Self::State(state) => {
                Label::new(&Kind::State, 16 + state.machine.wire_bytes() + 48 * state.unanswered.len() as u32)
            }
        }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::Update(_, writes) => writes.iter_mut().for_each(|request| request.call.forge(value)),
            Self::Forward(request) => request.call.forge(value),
            Self::InEpoch(_, message) => message.forge(value),
            Self::State(state) => state.machine.forge(value),
            Self::Ack(_) | Self::Read(_) | Self::Resume => {}
        }
    }

    fn carries(&self, each: &mut dyn FnMut(OpId)) {
        match self {
            Self::Update(_, writes) => writes.iter().for_each(|request| each(request.op)),
            Self::State(state) => state.unanswered.iter().for_each(|request| each(request.op)),
            Self::InEpoch(_, message) => message.carries(each),
            _ => {}
        }
    }

    fn caption(&self) -> Option<Caption> {
        captions::caption(self)
    }

    fn is_forwarded_request(&self) -> bool {
        match self {
            Self::InEpoch(_, message) => message.is_forwarded_request(),
            _ => matches!(self, Self::Forward(..)),
        }
    }
}
