//! Commit wait (Corbett et al., *Spanner*, OSDI 2012, section 4.1.2).
//!
//! If no clock is wrong by more than ε, the true time lies between clock − ε and clock + ε. A write gets the upper bound as its
//! timestamp, and is acknowledged once the lower bound has passed that timestamp. So every write that starts later gets a
//! higher one. Replication happens during the wait, so a write takes 2ε or the time to replicate, whichever is longer.
//!
//! Spanner hides a write until its wait is over. Here replicas store it immediately, so a read that finds it waits too.

use netsplit_sim::protocol::Token;

use super::writing::Asker;
use super::{Flaw, Quorum, SHORTEST_WAIT, Timer};
use crate::prelude::*;

/// A response that is ready to be sent.
#[derive(Clone)]
pub(super) struct Delayed {
    pub(super) asker: Asker,
    pub(super) request: Request,
    pub(super) answer: Answer,
    pub(super) token: Option<Token>,
}

#[watched]
impl Quorum {
    /// Sends a response as soon as its timestamp is certainly in the past.
    pub(super) fn commit_wait(&mut self, response: Delayed, context: &mut Context<'_, Self>) {
        let Span(uncertainty) = self.rules.uncertainty;
        let waits = uncertainty > 0 && self.rules.flaw != Flaw::SkipsWait;
        let margin = if self.rules.flaw == Flaw::WaitsHalf { 0 } else { uncertainty };
        let version = response.answer.version().filter(|_| waits);
        let left =
            version.map_or(0, |version| (version.counter + margin + 1).saturating_sub(context.clock().0));
        if left == 0 {
            Self::respond(response.asker, response.request, response.answer, response.token, context);
        } else {
            context.set_timer(Span(left).max(SHORTEST_WAIT), Timer::CommitWait(response.request.op));
            self.delayed.insert(response.request.op, response);
        }
    }

    /// Checks the clock again, because it may have been set back during the wait.
    pub(super) fn end_commit_wait(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        if let Some(response) = self.delayed.remove(&op) {
            self.commit_wait(response, context);
        }
    }
}
