//! The messages of Paxos.

use netsplit_sim::observe::caption::Caption;

use super::captions;
use crate::parts::store::Cell;
use crate::prelude::*;

#[derive(Clone, Copy, Debug, Hash)]
pub struct Message {
    pub key: Key,
    /// The number of the proposal that the message is about.
    pub number: u64,
    /// The request that started the proposal. It is only for display.
    pub op: OpId,
    pub body: Body,
}

kinds! {
    #[derive(Clone, Copy, Debug, Hash)]
    pub enum Body {
        /// A proposer asks an acceptor to reject all lower proposal numbers.
        Prepare,
        /// The acceptor agrees, and reports the number and value of the last proposal that it accepted.
        Promise(Option<(u64, Cell)>),
        /// The proposer asks an acceptor to accept a value.
        Accept(Cell),
        /// The acceptor has the value on disk.
        // The value is only for display.
        Accepted(Value),
        /// The acceptor has promised a higher number.
        Reject(u64),
        /// The proposer announces the chosen value.
        Chosen(Cell),
        /// For a read, a proposer asks whether an acceptor has accepted any value. An acceptor that redirects a client also
        /// queries the proposers, to find one that is up.
        Query,
        /// A node responds to a query, without promising anything.
        // It carries whether the acceptor has accepted a proposal.
        Report(bool),
    }
}

impl protocol::Message for Message {
    type Kind = Body;

    fn label(&self) -> Label {
        match self.body {
            Body::Promise(Some((_, cell))) | Body::Accept(cell) | Body::Chosen(cell) => {
                Label::new(&self.body, 64).of(self.op).carrying(self.key, cell.version)
            }
            _ => Label::new(&self.body, 32).of(self.op),
        }
    }

    fn forge(&mut self, value: Value) {
        if let Body::Promise(Some((_, cell))) | Body::Accept(cell) | Body::Chosen(cell) = &mut self.body {
            cell.value = value;
        }
    }

    fn caption(&self) -> Option<Caption> {
        Some(captions::caption(self))
    }
}
