//! A node that is only an acceptor redirects clients to a proposer. The paper doesn't say how a client finds one.
//!
//! A client returns to the acceptor after a timeout. The acceptor probes the proposers with each redirect, so a crashed proposer
//! costs a client at most two timeouts. A probe doesn't show whether the proposer can reach the client or a majority, so after
//! a partial cut the client has to try another node by itself.

use super::{Body, Message, Paxos};
use crate::prelude::*;

/// No proposal has this number.
pub(super) const PROBE: u64 = 0;

#[derive(Clone, Copy, Default)]
pub(super) struct Route {
    proposer: Option<NodeId>,
    /// Whether any proposer has responded since the last probe.
    is_confirmed: bool,
}

#[watched]
impl Paxos {
    pub(super) fn redirect(&mut self, request: Request, context: &mut Context<'_, Self>) {
        context.reply(request, Answer::Redirect(self.known_proposer()));
        let proposers = self.first_proposer()..self.nodes;
        if proposers.len() > 1 {
            self.route.is_confirmed = false;
            // Every node responds to a query, and no node changes its state for one.
            let probe = Message { key: request.call.key(), number: PROBE, op: request.op, body: Body::Query };
            for proposer in proposers {
                context.send(NodeId(proposer), probe);
            }
        }
    }

    pub(super) fn known_proposer(&self) -> NodeId {
        self.route.proposer.unwrap_or(self.usual_proposer())
    }

    pub(super) fn on_probe_response(&mut self, from: NodeId) {
        if !self.route.is_confirmed || from == self.usual_proposer() {
            self.route = Route { proposer: Some(from), is_confirmed: true };
        }
    }

    /// This spreads the acceptors' clients over the proposers.
    fn usual_proposer(&self) -> NodeId {
        let first = self.first_proposer();
        NodeId(first + self.me.0 % (self.nodes - first))
    }
}
