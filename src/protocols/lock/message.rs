//! The messages of the lock protocol.

use netsplit_sim::observe::caption::Caption;
use netsplit_sim::time::Time;

use super::captions;
use crate::prelude::*;

kinds! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        // It carries the current time on the worker's monotonic clock.
        /// A worker asks for the lock.
        Acquire(Time),
        // The lease lasts until this time on the worker's monotonic clock.
        /// The lock service grants a lease with a new token.
        Grant { token: u64, until: Time },
        /// The worker gives the lock back.
        Release(u64),
        /// A worker sends a write and its token to storage.
        Write { token: u64, request: Request },
        // Storage's highest token is only for display.
        /// Storage accepts or rejects the write.
        Outcome { request: Request, answer: Answer, highest: u64 },
        /// A node forwards a read to storage.
        Forward(Request),
        /// A worker asks storage for the number that it will add to, and sends its token.
        Read { token: u64, request: Request },
        // It responds to the read with this token.
        /// Storage returns the number.
        Value { token: u64, op: OpId, value: Option<Value> },
    }
}

impl protocol::Message for Message {
    type Kind = Self;

    fn label(&self) -> Label {
        match self {
            Self::Acquire(_) | Self::Grant { .. } | Self::Release(_) => Label::new(self, 24),
            Self::Write { request, .. }
            | Self::Outcome { request, .. }
            | Self::Forward(request)
            | Self::Read { request, .. } => Label::new(self, 64).of(request.op),
            Self::Value { op, .. } => Label::new(self, 64).of(*op),
        }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::Write { request, .. } => request.call.forge(value),
            Self::Value { value: read, .. } => *read = Some(value),
            _ => {}
        }
    }

    fn caption(&self) -> Option<Caption> {
        Some(captions::caption(self))
    }

    fn is_forwarded_request(&self) -> bool {
        matches!(self, Self::Forward(..))
    }
}
