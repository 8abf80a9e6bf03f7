//! Follows each candidate's latest requests for votes, and the responses to them.

use netsplit_protocols::profile::recovery::{MessageRole, NoteRole};
use netsplit_sim::ids::{Endpoint, EventId, MessageId, NodeId};
use netsplit_sim::observe::basis::Basis;
use netsplit_sim::trace::{Event, EventKind};

use crate::state::run::Run;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Says {
    Request,
    Yes,
    No(&'static str),
}

/// The latest message between a candidate and one voter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Exchange {
    pub(crate) voter: Endpoint,
    pub(crate) message: MessageId,
    pub(crate) says: Says,
    pub(crate) has_arrived: bool,
    pub(crate) is_lost: bool,
}

/// Why it was this node that asked for votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    /// Its election timer was the first to run out since the last takeover.
    First,
    /// This rival's timer had run out before, at this event, and the rival could still win.
    After(NodeId, EventId),
    /// A round since the last takeover had ended without a winner.
    AfterFailure,
    NextInLine,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Campaign {
    pub(crate) node: NodeId,
    pub(crate) since: EventId,
    /// The election timer that began it, or its pre-vote.
    timeout: Option<EventId>,
    pub(crate) start: Option<Start>,
    pub(crate) is_pre_vote: bool,
    pub(crate) exchanges: Vec<Exchange>,
    /// Whether it has asked a node that was a candidate itself.
    has_rival: bool,
    /// Whether another node has taken over since, or its split vote has been recorded.
    is_over: bool,
}

impl Campaign {
    /// The votes that have arrived, including its own.
    pub(crate) fn votes(&self) -> usize {
        1 + self.exchanges.iter().filter(|one| one.says == Says::Yes && one.has_arrived).count()
    }

    /// The number of nodes that may vote, including the candidate.
    pub(crate) fn voters(&self) -> usize {
        1 + self.exchanges.len()
    }

    pub(crate) fn majority(&self) -> usize {
        self.voters() / 2 + 1
    }

    /// Whether the messages in flight could still bring it a majority.
    fn can_win(&self) -> bool {
        let open = self.exchanges.iter().filter(|one| !one.is_lost && !matches!(one.says, Says::No(_)));
        1 + open.count() >= self.majority()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Won,
    /// Several candidates divided the votes, and none got a majority.
    Split,
    /// The candidate timed out again without a majority.
    Lost,
    /// It hasn't ended at the playhead.
    Open,
}

/// A round of voting, with every vote as it stood at its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Round {
    pub(crate) outcome: Outcome,
    /// Only a split vote has more than one.
    pub(crate) campaigns: Vec<Campaign>,
}

#[derive(Default)]
pub(crate) struct Campaigns {
    all: Vec<Campaign>,
    last_takeover: Option<EventId>,
}

impl Campaigns {
    pub(crate) fn of(&self, node: NodeId) -> Option<&Campaign> {
        self.all.iter().find(|one| one.node == node)
    }

    /// The winner's round. `None` if it has asked for no votes.
    pub(crate) fn finish(&mut self, winner: NodeId, takeover: EventId) -> Option<Round> {
        self.last_takeover = Some(takeover);
        let index = self.all.iter().position(|one| one.node == winner);
        self.all.iter_mut().for_each(|one| one.is_over = true);
        Some(Round { outcome: Outcome::Won, campaigns: vec![self.all.remove(index?)] })
    }

    /// The round that has failed, if this event is an election timeout that shows it. Call it before [`Self::add`].
    pub(crate) fn time_out(&mut self, run: &Run, node: NodeId, timeout: &Event) -> Option<Round> {
        let is_rival = |one: &Campaign| !one.is_over && !one.is_pre_vote;
        let rivals: Vec<Campaign> = self.all.iter().filter(|one| is_rival(one)).cloned().collect();
        if rivals.len() > 1 && rivals.iter().any(|one| one.has_rival) && !rivals.iter().any(Campaign::can_win)
        {
            self.all.iter_mut().for_each(|one| one.is_over |= !one.is_pre_vote);
            return Some(Round { outcome: Outcome::Split, campaigns: rivals });
        }
        // If the node has set its timer again since, it had already given up, for example because it heard from a leader.
        let own = self
            .of(node)
            .filter(|one| !one.is_over && run.time_of(one.since) == run.time_of(timeout.cause))?;
        Some(Round { outcome: Outcome::Lost, campaigns: vec![own.clone()] })
    }

    /// `is_retry` says that the node was still a candidate when its timer ran out.
    fn start_of(&self, node: NodeId, is_retry: bool) -> Option<Start> {
        let mut recent =
            self.all.iter().filter(|one| one.timeout.is_some() && one.timeout > self.last_takeover);
        if recent
            .clone()
            .any(|one| one.is_over || one.start == Some(Start::AfterFailure) || is_retry && one.node == node)
        {
            Some(Start::AfterFailure)
        } else if is_retry {
            None
        } else if recent.clone().next().is_none() {
            Some(Start::First)
        } else {
            recent
                .find(|one| one.node != node && one.can_win())
                .and_then(|one| Some(Start::After(one.node, one.timeout?)))
        }
    }

    fn begin(&mut self, node: NodeId, since: EventId, (timeout, start): (Option<EventId>, Option<Start>)) {
        self.all.retain(|one| one.node != node);
        let (is_pre_vote, exchanges) = (timeout == Some(since), Vec::new());
        self.all.push(Campaign {
            node,
            since,
            timeout,
            start,
            is_pre_vote,
            exchanges,
            has_rival: false,
            is_over: false,
        });
    }

    pub(crate) fn add(&mut self, run: &Run, id: EventId, event: &Event) {
        let cluster = run.session.cluster();
        match event.kind {
            // Without pre-vote, the note follows immediately.
            EventKind::TimerFired { node, label } if run.roles.election_timer == Some(label.into()) => {
                self.begin(node, id, (Some(id), self.start_of(node, cluster.bases(id).next().is_none())));
            }
            EventKind::Noted { node, note } if run.roles.note(note) == Some(NoteRole::BecameCandidate) => {
                // A leader can also hand over to a node, whose last pre-vote then has nothing to do with this election.
                let follows_pre_vote = match cluster.trace().get(event.cause.index()).map(|cause| cause.kind)
                {
                    Some(EventKind::Delivered { label, .. }) => {
                        run.roles.message(label) == Some(MessageRole::Vote)
                    }
                    cause => matches!(cause, Some(EventKind::TimerFired { .. })),
                };
                let next_in_line =
                    cluster.bases(id).any(|basis| basis == Basis::NextInLine).then_some(Start::NextInLine);
                let pre_vote = self.of(node).filter(|one| one.is_pre_vote && follows_pre_vote);
                self.begin(node, id, pre_vote.map_or((None, next_in_line), |one| (one.timeout, one.start)));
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
        // A read replica has no vote.
        voter.node().filter(|voter| !run.session.is_read_replica(*voter))?;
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
