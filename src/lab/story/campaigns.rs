//! Follows each candidate's latest requests for votes, and the responses to them.

use netsplit_protocols::profile::recovery::{MessageRole, NoteRole};
use netsplit_sim::ids::{Endpoint, EventId, MessageId, NodeId};
use netsplit_sim::trace::{Event, EventKind};

use crate::run::Run;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Says {
    Request,
    Yes,
    No(&'static str),
}

/// The latest message between a candidate and one voter.
#[derive(Clone, Copy)]
pub(super) struct Exchange {
    pub(super) voter: Endpoint,
    pub(super) message: MessageId,
    pub(super) says: Says,
    pub(super) has_arrived: bool,
    pub(super) is_lost: bool,
}

pub(super) struct Campaign {
    pub(super) node: NodeId,
    since: EventId,
    pub(super) is_pre_vote: bool,
    pub(super) exchanges: Vec<Exchange>,
    /// Whether it has asked a node that was a candidate itself.
    has_rival: bool,
}

impl Campaign {
    /// The votes that have arrived, including its own.
    pub(super) fn votes(&self) -> usize {
        1 + self.exchanges.iter().filter(|one| one.says == Says::Yes && one.has_arrived).count()
    }
}

#[derive(Default)]
pub(super) struct Campaigns {
    all: Vec<Campaign>,
    /// Whether rival candidates have let an election time out since the last takeover.
    was_split: bool,
}

impl Campaigns {
    pub(super) fn of(&self, node: NodeId) -> Option<&Campaign> {
        self.all.iter().find(|one| one.node == node)
    }

    /// Returns the winner's votes, and whether a split vote came first.
    pub(super) fn finish(&mut self, winner: NodeId) -> (Option<usize>, bool) {
        let votes = self.of(winner).map(Campaign::votes);
        self.all.retain(|one| one.node != winner);
        self.all.iter_mut().for_each(|one| one.has_rival = false);
        (votes, std::mem::take(&mut self.was_split))
    }

    fn begin(&mut self, node: NodeId, since: EventId, is_pre_vote: bool) {
        self.was_split |= self.all.iter().any(|one| one.has_rival) && is_pre_vote;
        self.all.retain(|one| one.node != node);
        self.all.push(Campaign { node, since, is_pre_vote, exchanges: Vec::new(), has_rival: false });
    }

    pub(super) fn add(&mut self, run: &Run, id: EventId, event: &Event) {
        match event.kind {
            // Without pre-vote, the note follows immediately.
            EventKind::TimerFired { node, label } if run.roles.election_timer == Some(label.into()) => {
                self.begin(node, id, true);
            }
            EventKind::Noted { node, note } if run.roles.note(note) == Some(NoteRole::BecameCandidate) => {
                self.begin(node, id, false);
            }
            EventKind::Sent { .. } => _ = self.send(run, event),
            EventKind::Delivered { message, .. } | EventKind::Dropped { message, .. } => {
                let all = self.all.iter_mut().flat_map(|one| &mut one.exchanges);
                for one in all.filter(|one| one.message == message && !one.has_arrived) {
                    one.is_lost = matches!(event.kind, EventKind::Dropped { .. });
                    one.has_arrived = !one.is_lost;
                }
            }
            _ => {}
        }
    }

    fn send(&mut self, run: &Run, event: &Event) -> Option<()> {
        let EventKind::Sent { message, from, to, label } = event.kind else { return None };
        let cluster = run.session.cluster();
        let (candidate, voter, says) = match run.roles.message(label)? {
            MessageRole::VoteRequest => (from, to, Says::Request),
            MessageRole::Vote => {
                let request = cluster.trace().get(event.cause.index())?;
                let EventKind::Delivered { label, .. } = request.kind else { return None };
                if run.roles.message(label)? != MessageRole::VoteRequest
                    || request.cause < self.of(to.node()?)?.since
                {
                    return None;
                }
                (to, from, cluster.reasons(event.cause).next().map_or(Says::Yes, Says::No))
            }
            _ => return None,
        };
        let is_rival =
            matches!(says, Says::No(_)) && self.of(voter.node()?).is_some_and(|other| !other.is_pre_vote);
        let campaign = self.all.iter_mut().find(|one| candidate == one.node.into())?;
        campaign.has_rival |= is_rival && !campaign.is_pre_vote;
        let new = Exchange { voter, message, says, has_arrived: false, is_lost: false };
        match campaign.exchanges.iter_mut().find(|one| one.voter == voter) {
            None => campaign.exchanges.push(new),
            // A repeated message gets no new arrow.
            Some(old)
                if says != Says::Request && (old.says != says && old.says != Says::Yes || old.is_lost) =>
            {
                *old = new;
            }
            Some(_) => {}
        }
        Some(())
    }
}
