//! Finds out why an acknowledged write was lost, or is about to be.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::describe::fault_spans::is_fault;
use netsplit_scenario::metrics::lost_writes::{LossCause, LostWrite, wipe_with};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{EventId, NodeId, OpId};
use netsplit_sim::observe::lost_writes::LossKind;
use netsplit_sim::protocol::Needs;
use netsplit_sim::time::Time;

use super::fault::Fault;
use super::faults::Faults;
use super::texts;
use crate::state::run::Run;

/// The node that accepted a write was replaced by one that didn't have the write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failover {
    pub(crate) old: NodeId,
    pub(crate) new: NodeId,
    pub(crate) at: Time,
    /// Whether the old primary accepted the write after the failover.
    pub(crate) accepted_afterwards: bool,
    /// For an earlier write: the cut, or the crash or pause of `new`, that already stopped replication when `old` accepted the
    /// write. Without one, the cause is replication lag.
    pub(crate) fault: Option<Fault>,
    /// The event that wiped the write from `new` before the failover. There is then no `fault`.
    pub(crate) wipe: Option<EventId>,
}

/// The way in which the last replica of a write was destroyed. A single node is the one that had it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossReason {
    Wiped(NodeId),
    /// The node discarded its data to resync from another.
    Resynced(NodeId),
    /// The same, after the first of these two had lost its own replica in a wipe.
    ResyncedAfterWipe([NodeId; 2]),
    Unflushed(NodeId),
    NeverStored(NodeId),
    TombstoneExpired(NodeId),
    OlderValueWon(NodeId),
}

/// The last result of [`Run::replication_fault`], with its two nodes and the number of steps that the script had taken.
pub(crate) type KnownFault = Option<(([NodeId; 2], usize), Option<Fault>)>;

impl Run {
    /// `lost` is `None` for a write that the leader lacks, but that some disk still has. `None` if no failover is to blame.
    pub(crate) fn failover(
        &self,
        write: &Operation,
        lost: Option<&LostWrite>,
        takeovers: &[(Time, NodeId)],
    ) -> Option<Failover> {
        self.next_failover(write, lost, takeovers, &mut None)
    }

    /// The same for each of many writes. Looking up a fault replays the script, which is too slow to repeat for each write.
    pub(crate) fn next_failover(
        &self,
        write: &Operation,
        lost: Option<&LostWrite>,
        takeovers: &[(Time, NodeId)],
        known: &mut KnownFault,
    ) -> Option<Failover> {
        if lost.is_some_and(|lost| {
            lost.cause != LossCause::Gone(LossKind::Replaced)
                || lost.wiped_holder(self.session.cluster()).is_some()
        }) {
            return None;
        }
        let (applied, old) = self.origin(write)?;
        let end = lost.map_or(Time::MAX, |lost| self.time_of(lost.event));
        let before = takeovers.iter().take_while(|(at, node)| *node != old || *at > applied);
        let &(at, new) = before.filter(|(at, node)| *node != old && *at <= end).last()?;
        let inputs = ([old, new], self.session.scenario().script.partition_point(|step| step.at <= applied));
        known.take_if(|(earlier, _)| *earlier != inputs);
        let (_, fault) = known.get_or_insert_with(|| (inputs, self.replication_fault(old, new, applied)));
        let takeover = EventId(self.first_event_from(at) as u32);
        let wipe = lost.is_none().then(|| self.lasting_wipe(write, new, takeover)).flatten();
        Some(Failover {
            wipe,
            old,
            new,
            at,
            accepted_afterwards: applied > at,
            fault: fault.as_ref().filter(|_| applied <= at && wipe.is_none()).cloned(),
        })
    }

    /// The event that wiped a write from a node, unless the node got the write again.
    fn lasting_wipe(&self, write: &Operation, node: NodeId, until: EventId) -> Option<EventId> {
        let cluster = self.session.cluster();
        wipe_with(cluster, write.id, node, until).filter(|wipe| {
            let is_again = |(at, holder)| holder == node && at > self.time_of(*wipe);
            !cluster.stores(node, write.id) && !self.applied(write, self.time_of(until)).any(is_again)
        })
    }

    /// The fault that stopped one node's messages to another at an instant.
    fn replication_fault(&self, from: NodeId, to: NodeId, at: Time) -> Option<Fault> {
        let (faults, from, to) = (Faults::during(self, at, at), from.into(), to.into());
        let mut past = self.session.scenario().script.iter().filter(|step| step.at <= at);
        let latest = past.rfind(|step| matches!(&step.action, StepAction::Do(action) if is_fault(action)));
        // A cut of only the way back lets writes through.
        let back = latest.filter(
            |step| matches!(step.action, StepAction::Do(Action::CutOneWay(a, b)) if (a, b) == (to, from)),
        );
        faults
            .stopped(to)
            .or_else(|| faults.cut(from, to).filter(|cut| back.is_none_or(|step| step.at != cut.from)))
    }

    pub(crate) fn loss_reason(&self, lost: &LostWrite) -> LossReason {
        let (cluster, node) = (self.session.cluster(), lost.node);
        match lost.cause {
            LossCause::Gone(LossKind::Wiped) => LossReason::Wiped(node),
            LossCause::Gone(LossKind::Replaced) => match lost.wiped_holder(cluster) {
                Some(wiped) => LossReason::ResyncedAfterWipe([wiped, node]),
                None => LossReason::Resynced(node),
            },
            LossCause::Gone(LossKind::Unsynced) => LossReason::Unflushed(node),
            LossCause::Gone(LossKind::NeverKept) => LossReason::NeverStored(node),
            LossCause::Gone(LossKind::Expired) => LossReason::TombstoneExpired(node),
            LossCause::Outdated => LossReason::OlderValueWon(node),
        }
    }

    /// As a clause.
    pub(crate) fn describe_loss(&self, reason: LossReason) -> String {
        let (name, is_persistent) =
            (|node: NodeId| self.place_name(node.into()), |node| self.session.cluster().is_persistent(node));
        match reason {
            LossReason::Wiped(node) | LossReason::Unflushed(node) if !is_persistent(node) => {
                texts::crashed_without_persistence(name(node))
            }
            LossReason::Wiped(node) => texts::disk_was_wiped(name(node)),
            LossReason::ResyncedAfterWipe([empty, node]) if !is_persistent(empty) => {
                texts::resynced_after_crash(name(empty), name(node))
            }
            LossReason::ResyncedAfterWipe([wiped, node]) => {
                texts::resynced_after_wipe(name(wiped), name(node))
            }
            LossReason::Resynced(node) if self.has_primary() => texts::stepped_down(name(node)),
            LossReason::Resynced(node) => texts::resynced(name(node)),
            LossReason::Unflushed(node) => texts::crashed_before_flush(name(node)),
            LossReason::NeverStored(node) => texts::never_stored(name(node)),
            LossReason::TombstoneExpired(node) => texts::tombstone_expired(name(node)),
            LossReason::OlderValueWon(node) => texts::kept_older_value(name(node)),
        }
    }

    /// The leader of the newest term, and the acknowledged writes that it lacks though some disk still has them. Every other
    /// node will adopt the leader's log.
    pub(crate) fn writes_to_discard(&self) -> Option<(NodeId, Vec<OpId>)> {
        let leader = self.leader().filter(|_| !self.session.is_sharded())?;
        let term = self.frame.nodes[leader.index()].replica.term.filter(|term| *term > 0)?;
        let others = self.frame.nodes.iter().filter(|node| node.id != leader);
        if others
            .map(|node| &node.replica)
            .any(|other| other.term > Some(term) || other.leads && other.term == Some(term))
        {
            return None;
        }
        let cluster = self.session.cluster();
        let mut gone: Vec<OpId> = cluster.losses().iter().map(|loss| loss.op).collect();
        gone.put_in_order();
        let mut writes = cluster.lacks(leader);
        writes.retain(|op| gone.binary_search(op).is_err());
        (!writes.is_empty()).then_some((leader, writes))
    }

    /// With automatic failover, the old primary may win a later election, and keep its writes.
    pub(crate) fn is_discard_certain(&self) -> bool {
        let has_primary = self.session.profile().coordinator == Coordinator::Primary;
        !(has_primary && matches!(self.session.contract().writes, Needs::Any(_)))
    }

    pub(crate) fn will_or_may(&self) -> &'static str {
        if self.is_discard_certain() { texts::WILL } else { texts::MAY }
    }

    /// The label for data that the leader lacks: “will be discarded” or “may be discarded”.
    pub fn discard_label(&self) -> &'static str {
        if self.is_discard_certain() { texts::DOOMED } else { texts::MAYBE_DOOMED }
    }
}
