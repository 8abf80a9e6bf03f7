//! Reads with a session token (Terry, Demers, Petersen, Spreitzer, Theimer and Welch, *Session Guarantees for Weakly
//! Consistent Replicated Data*, PDIS 1994).
//!
//! A replica may serve a read only if it has every write that the client has made or read (section 4). Section 5 summarises
//! those writes as version vectors. Here one primary orders all writes, so a vector shrinks to one position in its log.
//!
//! Where this deviates: one position covers both reads and writes, and a replica that is behind forwards the read, instead of
//! the client looking for another. The paper's servers never discard a write, but a failover can. The new primary then serves
//! the read without that write, because waiting for it would block the client forever.

use netsplit_sim::protocol::{LogPosition, SessionToken};

use super::disk::{Entry, Epoch};
use super::message::Message;
use super::{PrimaryBackup, ReadAt, Role};
use crate::prelude::*;
use crate::texts;

/// The most reads that wait for a node to catch up. Beyond that, the oldest is dropped.
const MAX_WAITING: usize = 1_024;

#[derive(Clone, Copy, Debug, Hash)]
pub struct SessionRead {
    pub request: Request,
    /// The client's position. If that is unknown, only the primary can serve the read.
    needs: Option<LogPosition>,
}

#[watched]
impl PrimaryBackup {
    pub(super) fn on_session_read(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let position = SessionToken::from_token(context.token().as_ref()).position(SessionToken::OWN_LOG);
        // A client without a position has seen nothing, unless it was served before session reads were switched on.
        // A read replica may have joined after that switch.
        let start =
            (!self.disk.has_switched_sessions.get() && !self.is_read_replica()).then(LogPosition::default);
        self.serve_or_forward(SessionRead { request, needs: position.or(start) }, 0, context);
    }

    pub(super) fn serve_or_forward(&mut self, read: SessionRead, hops: u16, context: &mut Context<'_, Self>) {
        let SessionRead { request, needs } = read;
        if needs.is_some_and(|needs| needs <= self.position_at(self.applied) || self.has_lost(needs)) {
            let answer = self.machine.read(request.call.key());
            // Only the write that was read counts. This node's own position would get more of the next reads forwarded.
            let position = answer.version().map(|version| self.position_of(version));
            return reply_at(request, answer, position.unwrap_or_default(), context);
        }
        match self.role {
            // No primary is known, so the client has to ask again later.
            Role::Backup if self.leader() == self.me || hops > self.nodes => {}
            Role::Backup => {
                context.explain(texts::BEHIND_SESSION);
                context.send(self.leader(), Message::ForwardRead { read, hops: hops + 1 });
            }
            Role::Primary if needs.is_none() => self.accept(request, context),
            // A primary is behind if it has been replaced, or if the client read an uncommitted entry at a backup.
            Role::Primary | Role::Candidate => {
                if self.session_reads.len() == MAX_WAITING {
                    self.session_reads.remove(0);
                }
                self.session_reads.push(read);
            }
        }
    }

    pub(super) fn retry_session_reads(&mut self, context: &mut Context<'_, Self>) {
        for read in std::mem::take(&mut self.session_reads) {
            self.serve_or_forward(read, 0, context);
        }
    }

    /// Whether this is the primary, and the position is beyond its log even though it isn't from a newer primary. That takes a
    /// wiped disk, or a failover without epochs.
    fn has_lost(&self, position: LogPosition) -> bool {
        let end = self.position_at(self.disk.end());
        self.role == Role::Primary
            && position > end
            && (position.epoch == end.epoch || !self.settings.has_epochs())
    }

    /// Sends the primary's response, with its position if clients keep one. A retried write's own position wouldn't do: it can be
    /// from an epoch before the one that committed it, and a log of an epoch in between may lack the write.
    pub(super) fn reply_as_primary(&self, request: Request, answer: Answer, context: &mut Context<'_, Self>) {
        if self.settings.reads == ReadAt::Session || self.disk.has_switched_sessions.get() {
            reply_at(request, answer, self.position_at(self.applied), context);
        } else {
            context.reply(request, answer);
        }
    }

    fn position_at(&self, index: u64) -> LogPosition {
        self.position(self.disk.epoch_at(index).unwrap_or_default(), index)
    }

    fn position_of(&self, version: Version) -> LogPosition {
        let (epoch, index) = Entry::place_of(version);
        self.position(epoch, index)
    }

    fn position(&self, epoch: Epoch, index: u64) -> LogPosition {
        // With epochs off, the node's id doesn't say which primary came later.
        let node = if self.settings.has_epochs() { epoch.node.0 } else { 0 };
        LogPosition::new(epoch.number << 16 | u64::from(node), index)
    }
}

fn reply_at(
    request: Request,
    answer: Answer,
    position: LogPosition,
    context: &mut Context<'_, PrimaryBackup>,
) {
    context.reply_in_session(request, answer, SessionToken::at(SessionToken::OWN_LOG, position));
}
