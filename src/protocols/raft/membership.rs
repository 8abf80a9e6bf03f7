//! Membership changes, one node at a time (thesis, chapter 4), leadership transfer (section 3.10) and the
//! leader's quorum check (section 6.2).

use netsplit_sim::protocol::{MemberChange, NextStep};
use netsplit_sim::time::Time;

use super::{Campaign, Command, Ctx, Flaw, Members, Message, Note, Peer, Raft, Role, Timer, What};
use crate::prelude::*;
use crate::texts;

/// How many rounds a joining node gets to catch up (thesis, section 4.2.1).
const MAX_CATCH_UP_ROUNDS: u8 = 10;
/// After this many election timeouts without a response, the leader gives up on a joining node.
const MAX_SILENT_TIMEOUTS: u8 = 3;

/// A node that is brought up to date before it becomes a member.
#[derive(Clone, Copy, Debug)]
pub(super) struct Joining {
    pub(super) node: NodeId,
    /// The index that it must reach in this round: the end of the log when the round began.
    target: u64,
    began: Time,
    pub(super) rounds: u8,
    silent: u8,
}

/// A removed node. It gets entries until it knows that its removal is committed, so that it doesn't start
/// elections.
#[derive(Clone, Copy, Debug)]
pub(super) struct Leaving {
    pub(super) node: NodeId,
    /// The first round of heartbeats after the removal was committed. A response to it proves that the node
    /// knows.
    notice_round: Option<u64>,
}

/// A transfer of leadership in progress.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    pub(super) target: NodeId,
    sent_timeout_now: bool,
}

/// A leader forgets an unfinished change when it is deposed, so the operator asks again until the change is committed.
pub(super) fn next_step(
    replicas: &[Option<&Raft>],
    MemberChange { node, is_join, .. }: MemberChange,
    _settled: Members,
) -> NextStep {
    let working = || replicas.iter().flatten();
    // A leader that has been replaced without knowing it may have an outdated configuration.
    let is_current = |leader: &&&Raft| {
        let in_its_term =
            || working().filter(|other| other.term() == leader.term()).map(|other| other.me).collect();
        leader.role == Role::Leader && leader.may_change() && leader.members().majority_in(in_its_term())
    };
    let Some(leader) = working().filter(is_current).max_by_key(|leader| leader.term()) else {
        return NextStep::Wait;
    };
    let (members, joining) = (leader.members(), leader.joining.map(|joining| joining.node));
    if members.contains(node) == is_join && joining != Some(node) {
        NextStep::Finish
    } else if joining.is_some() || leader.pending_removal.is_some() {
        NextStep::Wait
    } else if !is_join && members.count() == 1 {
        NextStep::Refuse(texts::LAST_MEMBER)
    } else {
        NextStep::Ask(leader.me)
    }
}

#[watched]
impl Raft {
    /// Handles an operator's command, which only the leader can execute. A follower forwards it, unless it
    /// has already been forwarded once.
    pub(super) fn command(
        &mut self,
        command: Command,
        target: NodeId,
        forwarded: bool,
        context: Ctx<'_, '_>,
    ) {
        match (self.role, self.leader) {
            (Role::Leader, _) => {}
            (_, Some(leader)) if !forwarded => {
                return context.send(leader, Message::Command { command, target });
            }
            _ => {
                let reason = if forwarded { texts::NO_LONGER_LEADER } else { texts::KNOWS_NO_LEADER };
                return Self::refuse(reason, context);
            }
        }
        let member = self.members().contains(target);
        let exists = target.0 < self.nodes && target.index() < Members::MOST;
        let busy = self.joining.is_some() || self.pending_removal.is_some();
        let reason = match command {
            Command::Add if member => texts::IS_MEMBER,
            Command::Add if !exists => texts::CANT_BE_MEMBER,
            Command::Remove | Command::Transfer if !member => texts::IS_NOT_A_MEMBER,
            Command::Remove if self.members().count() == 1 => texts::LAST_MEMBER,
            Command::Add | Command::Remove if busy => texts::CHANGE_IN_PROGRESS,
            Command::Add => return self.begin_joining(target, context),
            Command::Remove => {
                self.pending_removal = Some(target);
                self.try_changes(context);
                if self.pending_removal.is_some() {
                    self.explain_wait(context);
                }
                return;
            }
            Command::Transfer if target == self.me => texts::LEADS_ALREADY,
            Command::Transfer if self.transfer.is_some() => texts::TRANSFER_IN_PROGRESS,
            Command::Transfer => return self.begin_transfer(target, context),
        };
        Self::refuse(reason, context);
    }

    fn refuse(reason: &'static str, context: Ctx<'_, '_>) {
        context.note(Note::Refused);
        context.explain(reason);
    }

    /// Explains in the event log why a membership change has to wait.
    fn explain_wait(&self, context: Ctx<'_, '_>) {
        if !self.is_config_committed() {
            context.explain(texts::WAITS_FOR_CHANGE);
        } else if !self.may_change() {
            context.explain(texts::WAITS_FOR_OWN_TERM);
        }
    }

    /// Describes what happens to the pending membership change if this node stops being leader now.
    pub(super) fn unfinished_change(&self) -> Option<&'static str> {
        if self.role != Role::Leader {
            None
        } else if self.joining.is_some() {
            Some(texts::NOT_ADDED)
        } else if self.pending_removal.is_some() {
            Some(texts::REMOVAL_DROPPED)
        } else if !self.is_config_committed() {
            Some(texts::CHANGE_NOT_COMMITTED)
        } else {
            None
        }
    }

    /// The configuration in effect at a log index.
    pub(super) fn members_at(&self, index: u64) -> Members {
        let known = self.configurations.iter().rev().find(|(at, _)| *at <= index);
        known.map_or(self.disk.snapshot.members, |(_, members)| *members)
    }

    /// Whether the configuration may change now: the previous change is committed, and so is an entry of this
    /// term. Without the second condition, a leader that doesn't know of an earlier leader's change could
    /// commit its own change with a majority that doesn't overlap the other's.
    fn may_change(&self) -> bool {
        self.is_config_committed()
            && (self.committed >= self.term_start || self.settings.flaw == Flaw::ChangesMembersEarly)
    }

    fn begin_joining(&mut self, node: NodeId, context: Ctx<'_, '_>) {
        context.note(Note::Joining);
        self.explain_wait(context);
        if self.leaving.is_some_and(|leaving| leaving.node == node) {
            self.leaving = None;
        }
        let target = self.disk.log.end();
        self.joining = Some(Joining { node, target, began: context.clock(), rounds: 1, silent: 0 });
        let peer = &mut self.peers[node.index()];
        // The leader doesn't know what the node has, so it starts by probing.
        *peer = Peer::new(target + 1, peer.acked_round);
        peer.probing = true;
        self.send_entries(node, context);
    }

    /// A follower acknowledged entries. A joining node or a transfer's target may now have caught up, and a
    /// leaving node may now know of its removal.
    pub(super) fn on_follower_progress(&mut self, from: NodeId, context: Ctx<'_, '_>) {
        let acked_round = self.peers[from.index()].acked_round;
        if let Some(joining) = &mut self.joining
            && joining.node == from
        {
            joining.silent = 0;
            self.try_changes(context);
        }
        if let Some(leaving) = &self.leaving
            && leaving.node == from
            && leaving.notice_round.is_some_and(|round| acked_round >= round)
        {
            self.leaving = None;
        }
        self.try_transfer(context);
    }

    /// Proposes the pending removal, or the addition of a node that has caught up, if the configuration may
    /// change.
    pub(super) fn try_changes(&mut self, context: Ctx<'_, '_>) {
        if let Some(node) = self.pending_removal
            && self.may_change()
        {
            self.pending_removal = None;
            let members = self.members();
            if members.contains(node) && members.count() > 1 {
                if node != self.me {
                    self.leaving = Some(Leaving { node, notice_round: None });
                }
                self.propose(What::Members(members.without(node)), context);
            }
        }
        let (now, end) = (context.clock(), self.disk.log.end());
        let Some(joining) = &mut self.joining else { return };
        if self.peers[joining.node.index()].matched < joining.target {
            return;
        }
        let quick = now.since(joining.began) < self.settings.timeout;
        if !quick && joining.rounds == MAX_CATCH_UP_ROUNDS {
            self.joining = None;
            context.note(Note::JoiningFailed);
            context.explain_slow_join(texts::TOO_SLOW);
        } else if !quick {
            joining.rounds += 1;
            joining.target = end;
            joining.began = now;
        } else if self.may_change() {
            let node = self.joining.take().map(|joining| joining.node);
            let members = self.members();
            if let Some(node) = node {
                self.propose(What::Members(members.with(node)), context);
            }
        }
    }

    pub(super) fn members_committed(&mut self, context: Ctx<'_, '_>) {
        context.note(Note::MembersChanged);
        let last = self.configurations.iter().rposition(|(index, _)| *index <= self.committed);
        self.configurations.drain(..last.unwrap_or(0));
        if self.role != Role::Leader {
            return;
        }
        if let Some(leaving) = &mut self.leaving
            && leaving.notice_round.is_none()
            && self.configurations.len() == 1
        {
            leaving.notice_round = Some(self.reads.round + 1);
        }
        if self.is_config_committed() && !self.is_member() {
            // The leader's own removal is committed, so it tells the others and steps down.
            self.begin_round(context);
            self.become_follower(self.term(), context);
            context.base_on(Basis::Removed);
        }
    }

    /// Checks whether a majority responded within the election timeout. If not, the leader can't commit
    /// anything, so with check quorum it steps down (thesis, section 6.2). This also gives up on a silent
    /// joining or leaving node.
    pub(super) fn check_quorum(&mut self, context: Ctx<'_, '_>) {
        let mut heard = Members::default().with(self.me);
        for (n, peer) in self.peers.iter_mut().enumerate() {
            let node = NodeId(n as u16);
            let silent = !std::mem::take(&mut peer.responded);
            if !silent {
                heard = heard.with(node);
            }
            if silent && self.leaving.is_some_and(|leaving| leaving.node == node) {
                self.leaving = None;
            }
            if let Some(joining) = &mut self.joining
                && joining.node == node
                && silent
            {
                joining.silent += 1;
            }
        }
        if self.joining.is_some_and(|joining| joining.silent >= MAX_SILENT_TIMEOUTS) {
            self.joining = None;
            context.note(Note::JoiningFailed);
            context.explain(texts::NOT_RESPONDING);
        }
        let lacks_quorum = !self.members().majority_in(heard);
        if lacks_quorum && !self.lacks_quorum {
            context.note(Note::LostMajority);
            let changes = self.pending_removal.is_some() || !self.is_config_committed();
            if changes && !self.settings.check_quorum {
                context.explain(texts::WAITS_FOR_MAJORITY);
            }
        }
        self.lacks_quorum = lacks_quorum;
        if lacks_quorum && self.settings.check_quorum {
            self.become_follower(self.term(), context);
            context.base_on(Basis::NoMajority);
        } else {
            self.quorum_timer = self.start_timer(self.settings.timeout, Timer::Quorum, context);
        }
    }

    fn begin_transfer(&mut self, target: NodeId, context: Ctx<'_, '_>) {
        self.abandon_timer = self.start_timer(self.settings.timeout, Timer::Abandon, context);
        self.transfer = Some(Transfer { target, sent_timeout_now: false });
        self.try_transfer(context);
    }

    /// Tells the target to take over once it has the whole log.
    fn try_transfer(&mut self, context: Ctx<'_, '_>) {
        let (term, end) = (self.term(), self.disk.log.end());
        if let Some(transfer) = &mut self.transfer
            && !transfer.sent_timeout_now
            && self.peers[transfer.target.index()].matched == end
        {
            transfer.sent_timeout_now = true;
            self.reads.lease_revoked = true;
            context.note(Note::Transfer);
            context.send(transfer.target, Message::TimeoutNow { term });
        }
    }

    /// The target didn't take over in time, so this leader accepts requests again.
    pub(super) fn abandon_transfer(&mut self, context: Ctx<'_, '_>) {
        self.transfer = None;
        context.note(Note::TransferAbandoned);
        self.send_held(context);
    }

    /// The leader told this node to take over.
    pub(super) fn on_timeout_now(&mut self, from: NodeId, term: u64, context: Ctx<'_, '_>) {
        if term == self.term() && self.role == Role::Follower && self.leader == Some(from) && self.is_member()
        {
            self.campaign(Campaign::Transfer, context);
        }
    }
}
