//! The acceptor's two rules (section 2.2, phases 1b and 2b). Each returns the response.

use netsplit_sim::observe::milestone::Milestone;

use super::{Body, Flaw, Instance, Message, Paxos};
use crate::parts::store::Cell;
use crate::prelude::*;

#[watched]
impl Paxos {
    pub(super) fn on_prepare(
        &mut self,
        Message { key, number, .. }: Message,
        context: &mut Context<'_, Self>,
    ) -> Body {
        let instance = self.instance(key);
        if number < instance.promised {
            return Body::Reject(instance.promised);
        }
        self.save(key, Instance { promised: number, ..instance }, context);
        Body::Promise(instance.accepted)
    }

    pub(super) fn on_accept(
        &mut self,
        Message { key, number, .. }: Message,
        cell: Cell,
        context: &mut Context<'_, Self>,
    ) -> Body {
        let instance = self.instance(key);
        if number < instance.promised && self.settings.flaw != Flaw::BreaksPromises {
            return Body::Reject(instance.promised);
        }
        if let Some((_, replaced)) = instance.accepted.filter(|(_, earlier)| earlier.op != cell.op) {
            context.gives_up(replaced.op);
        }
        let promised = instance.promised.max(number);
        self.save(key, Instance { promised, accepted: Some((number, cell)), ..instance }, context);
        let (value, op, acceptors) = (cell.value, cell.op, self.acceptors());
        context.milestone(Milestone::Accepted { key, number, value, op, acceptors });
        Body::Accepted(cell.value)
    }
}
