//! The reason for a step, as a value with the events that prove it. A step whose reason no fact proves has none.
//!
//! Only `words` turns a reason into sentences, so a test can check the value against the trace.

mod words;

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{EventId, NodeId, OpId};
use netsplit_sim::observe::basis::{Basis, Silence};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::trace::EventKind;

use super::campaigns::{Campaign, Exchange, Outcome, Round, Says, Start};
use super::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::losses::LossReason;
use crate::state::run::causes::stale::Miss;
pub(super) use words::headline;

/// A reason about a node is about [`Step::node`].
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Reason {
    /// It holds for every step of this kind, so it claims nothing about the run.
    Principle(Principle),
    TimedOut {
        /// `None` if the node knew no leader.
        silence: Option<Silence>,
        /// `None` without an election timer.
        sequel: Option<Sequel>,
    },
    Elected {
        supporters: Vec<NodeId>,
        voters: usize,
        /// `None` if nothing shows why this node was the one to ask.
        start: Option<Start>,
        /// The first request of the winning round.
        asked: EventId,
        refusal: Option<Refusal>,
        /// The voters whose responses were still on their way.
        late: Vec<NodeId>,
    },
    /// By this action of the script.
    Promoted(EventId),
    SplitVote {
        voters: usize,
    },
    TooFewVotes {
        supporters: Vec<NodeId>,
        voters: usize,
        is_pre_vote: bool,
        asked: EventId,
        refusal: Option<Refusal>,
        silent: Vec<NodeId>,
    },
    /// A message of this node, which was handled at this event, made the leader step down.
    Deposed(NodeId, EventId),
    LostMajority,
    Removed,
    /// The node had missed this write.
    HadMissed(OpId),
    /// A fault had dropped a message to the node at this event, after the write that it now gets was sent.
    KeptAway(EventId),
    FirstAcknowledged(OpId),
    /// The first of the step's clients left this node, because this request had failed there. The others left it too.
    Left(NodeId, OpId),
    Missed {
        write: OpId,
        read: OpId,
        miss: Miss,
    },
    FromCache(OpId),
    /// With the nodes that had applied it by its end, if it is a write.
    Took(OpId, Vec<NodeId>),
    OnlyOn {
        write: OpId,
        holders: Vec<NodeId>,
        successor: NodeId,
    },
    /// All of the step's writes were lost in this way.
    Lost(LossReason),
}

/// The next thing that a node with an election timer does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sequel {
    pub(crate) is_pre_vote: bool,
    /// Whether no other node's timer has run out since the last takeover.
    pub(crate) is_first: bool,
}

/// The first refusal of a vote that has arrived, with all the voters that gave the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) nodes: Vec<NodeId>,
    pub(crate) reason: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Principle {
    CrashIsSilent,
    WipeForgets,
    PauseIsSilent,
    CutIsSilent,
    HealReconnects,
    ResumeIsLate,
    SlowIsSilent,
    ClockIsUnnoticed,
    RestartIsBehind,
    LeaderTakesWrites,
    ShardsFailOverAlone,
    HeadTakesWrites,
    DroppedIsNotAwaited,
    DoubtNeedsDecision,
    HintsWait,
    MinorityCantCommit,
    LagNeedsNoFault,
    NewerTimestampWins,
    LogFollowsLeader,
}

pub(super) fn of(run: &Run, played: &Scenario, step: &Step) -> Option<Reason> {
    let principle = match &step.fact {
        Fact::Change(one) if run.is_no_op(*one) => return None,
        Fact::Change(one) => of_change(&played.script[one.step].action)?,
        &Fact::TimedOut { silence, is_first } => {
            let sequel = || Sequel { is_pre_vote: !becomes_candidate(run, step), is_first };
            return Some(Reason::TimedOut { silence, sequel: run.roles.election_timer.map(|_| sequel()) });
        }
        Fact::TookOver(Some(round)) => return Some(elected(run, &round.campaigns[0], step)),
        Fact::TookOver(None) => Principle::LeaderTakesWrites,
        Fact::Promoted(command) => return Some(Reason::Promoted(*command)),
        Fact::TookOverShards(..) => Principle::ShardsFailOverAlone,
        Fact::FailedRound(round) => return Some(failed(round)),
        Fact::Noted(NoteRole::SteppedDown, _) => return stepped_down(run, step.event?),
        Fact::Noted(NoteRole::BecameHead, _) => Principle::HeadTakesWrites,
        Fact::Noted(NoteRole::DroppedReplica, _) => Principle::DroppedIsNotAwaited,
        Fact::Noted(NoteRole::InDoubt, _) => Principle::DoubtNeedsDecision,
        Fact::Noted(NoteRole::ChangedHints, _) | Fact::Hint(_) => Principle::HintsWait,
        Fact::CaughtUp(one) => return one.dropped.map(Reason::KeptAway).or(one.write.map(Reason::HadMissed)),
        Fact::Resumed(op, _) => return Some(Reason::FirstAcknowledged(*op)),
        Fact::Switched(_, all) => return Some(Reason::Left(all[0].old, all[0].failed?)),
        &Fact::Request { op: read, is_stale: true, .. } => {
            return run.why_stale(read).map(|(write, miss)| Reason::Missed { write, read, miss });
        }
        Fact::Request { op, .. } => return of_request(run, run.operation(*op)?),
        &Fact::AcknowledgedAlone(write, successor) => {
            let holders = holders(run, run.operation(write)?);
            return (!holders.is_empty()).then_some(Reason::OnlyOn { write, holders, successor });
        }
        Fact::ReachedOnly(..) => Principle::MinorityCantCommit,
        Fact::Lag(_) => Principle::LagNeedsNoFault,
        Fact::Lost(all) => return Some(Reason::Lost(run.loss_reason(&all[0]))),
        Fact::Overwritten(_) => Principle::NewerTimestampWins,
        Fact::Replaced(_) => Principle::LogFollowsLeader,
        Fact::Noted(..) | Fact::Told(_) | Fact::Present(..) => return None,
    };
    Some(Reason::Principle(principle))
}

fn of_change(action: &StepAction) -> Option<Principle> {
    let StepAction::Do(action) = action else { return None };
    Some(match action {
        Action::Crash(_) | Action::CrashUnsynced(_) => Principle::CrashIsSilent,
        Action::Wipe(_) => Principle::WipeForgets,
        Action::Pause(_) => Principle::PauseIsSilent,
        Action::Cut(..) | Action::Isolate(_) | Action::Site(_, SiteAction::CutOff) => Principle::CutIsSilent,
        Action::Partition(groups) if groups.len() > 1 => Principle::CutIsSilent,
        Action::Heal(..) | Action::HealAll | Action::Site(_, SiteAction::Rejoin) => Principle::HealReconnects,
        Action::Resume(_) => Principle::ResumeIsLate,
        Action::Slow(_, 2..) => Principle::SlowIsSilent,
        Action::SetClock(_, ahead_ns, drift_ppm) if (*ahead_ns, *drift_ppm) != (0, 0) => {
            Principle::ClockIsUnnoticed
        }
        Action::Restart(_) => Principle::RestartIsBehind,
        _ => return None,
    })
}

fn of_request(run: &Run, request: &Operation) -> Option<Reason> {
    request.returned?;
    Some(match request.call.kind() {
        _ if request.is_from_cache() => Reason::FromCache(request.id),
        CallKind::Read => Reason::Took(request.id, Vec::new()),
        _ => Reason::Took(request.id, holders(run, request)),
    })
}

/// The nodes that had applied a write when it ended.
fn holders(run: &Run, write: &Operation) -> Vec<NodeId> {
    let applied = write.returned.into_iter().flat_map(|end| run.applied(write, end));
    let mut holders: Vec<_> = applied.map(|(_, node)| node).collect();
    holders.put_in_order();
    holders.dedup();
    holders
}

/// Whether a timeout makes its node a candidate immediately, without a pre-vote.
fn becomes_candidate(run: &Run, timeout: &Step) -> bool {
    let later = run.session.cluster().trace().numbered(timeout.event.map_or(0, |event| event.index()));
    later.take_while(|(_, event)| event.at == timeout.at).any(|(_, event)| {
        let is_note = |note| run.roles.note(note) == Some(NoteRole::BecameCandidate);
        Some(event.cause) == timeout.event
            && matches!(event.kind, EventKind::Noted { note, .. } if is_note(note))
    })
}

fn stepped_down(run: &Run, note: EventId) -> Option<Reason> {
    let cluster = run.session.cluster();
    let cause = |event: EventId| cluster.trace().get(event.index()).map(|event| event.cause);
    let handled = cause(note)?;
    // The handler may have made further notes before it recorded its basis.
    for (_, basis) in cluster.bases_from(note).iter().take_while(|(event, _)| cause(*event) == Some(handled))
    {
        match basis {
            Basis::NoMajority => return Some(Reason::LostMajority),
            Basis::Removed => return Some(Reason::Removed),
            _ => {}
        }
    }
    let EventKind::Delivered { from, to, .. } = cluster.trace().get(handled.index())?.kind else {
        return None;
    };
    from.node().filter(|_| from != to).map(|from| Reason::Deposed(from, handled))
}

fn voters(campaign: &Campaign, is_it: &dyn Fn(&Exchange) -> bool) -> Vec<NodeId> {
    campaign.exchanges.iter().filter(|one| is_it(one)).filter_map(|one| one.voter.node()).collect()
}

fn supporters(campaign: &Campaign) -> Vec<NodeId> {
    voters(campaign, &|one| one.has_arrived && one.says == Says::Yes)
}

fn refusal(campaign: &Campaign) -> Option<Refusal> {
    let reason = campaign.exchanges.iter().find_map(|one| match one.says {
        Says::No(reason) if one.has_arrived => Some(reason),
        _ => None,
    })?;
    Some(Refusal { nodes: voters(campaign, &|one| one.has_arrived && one.says == Says::No(reason)), reason })
}

fn elected(run: &Run, campaign: &Campaign, step: &Step) -> Reason {
    let (node, supporters) = (campaign.node, supporters(campaign));
    // A candidate that a fault has held back didn't lose a race.
    let start = campaign.start.filter(|start| {
        let Start::After(rival, timeout) = *start else { return true };
        let faults = Faults::during(run, run.time_of(timeout), step.at);
        let mut voters = supporters.iter().chain([&node]).filter(|voter| **voter != rival);
        voters.all(|voter| faults.between(rival.into(), (*voter).into()).is_none())
    });
    let faults = Faults::during(run, step.at, step.at);
    let late = voters(campaign, &|one| {
        !one.has_arrived && !one.is_lost && faults.between(node.into(), one.voter).is_none()
    });
    Reason::Elected {
        supporters,
        voters: campaign.voters(),
        start,
        asked: campaign.since,
        refusal: refusal(campaign),
        late,
    }
}

fn failed(round: &Round) -> Reason {
    let campaign = &round.campaigns[0];
    if round.outcome == Outcome::Split {
        return Reason::SplitVote { voters: campaign.voters() };
    }
    Reason::TooFewVotes {
        supporters: supporters(campaign),
        voters: campaign.voters(),
        is_pre_vote: campaign.is_pre_vote,
        asked: campaign.since,
        refusal: refusal(campaign),
        silent: voters(campaign, &|one| !one.has_arrived || one.says == Says::Request),
    }
}
