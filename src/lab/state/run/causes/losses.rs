//! Finds out why an acknowledged write was lost, or is about to be.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::describe::fault_spans::is_fault;
use netsplit_scenario::metrics::lost_writes::{LossCause, LostWrite};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::observe::lost_writes::LossKind;
use netsplit_sim::protocol::Needs;
use netsplit_sim::time::Time;

use super::faults::{Fault, Faults};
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
        Some(Failover {
            old,
            new,
            at,
            accepted_afterwards: applied > at,
            fault: fault.as_ref().filter(|_| applied <= at).cloned(),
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

    /// The event that destroyed the last replica of a write, as a clause.
    pub(crate) fn loss_reason(&self, lost: &LostWrite) -> String {
        let node = self.place_name(lost.node.into());
        let is_persistent = |node| self.session.cluster().is_persistent(node);
        match (lost.cause, lost.wiped_holder(self.session.cluster())) {
            (LossCause::Gone(LossKind::Unsynced | LossKind::Wiped), _) if !is_persistent(lost.node) => {
                texts::crashed_without_persistence(node)
            }
            (LossCause::Gone(LossKind::Replaced), Some(empty)) if !is_persistent(empty) => {
                texts::resynced_after_crash(self.place_name(empty.into()), node)
            }
            (LossCause::Gone(LossKind::Wiped), _) => texts::disk_was_wiped(node),
            (LossCause::Gone(LossKind::Replaced), Some(wiped)) => {
                texts::resynced_after_wipe(self.place_name(wiped.into()), node)
            }
            (LossCause::Gone(LossKind::Replaced), None) if self.has_primary() => texts::stepped_down(node),
            (LossCause::Gone(LossKind::Replaced), None) => texts::resynced(node),
            (LossCause::Gone(LossKind::Unsynced), _) => texts::crashed_before_flush(node),
            (LossCause::Gone(LossKind::NeverKept), _) => texts::never_stored(node),
            (LossCause::Gone(LossKind::Expired), _) => texts::tombstone_expired(node),
            (LossCause::Outdated, _) => texts::kept_older_value(node),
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
