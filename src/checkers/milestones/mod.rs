//! Checks properties such as agreement and delivery order from the [milestones](netsplit_sim::observe::milestone) of a run.
//!
//! Clients can't see these properties, so a history isn't enough to check them. The checkers don't trust a protocol's
//! conclusions either: they count the majorities themselves, and take the order of events from the simulator.

mod agreement;
mod clock_condition;
mod delivery_order;
mod fencing;
mod mutual_exclusion;
mod snapshot;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::History;
use netsplit_sim::ids::{NodeId, OpId, Value};
use netsplit_sim::observe::milestone::{Milestone, Order, Reached};
use netsplit_sim::protocol::Promise;

use crate::explain::witness_text::forged_name;
use crate::{Checker, Input, Verdict, Witness, texts};
use agreement::Agreement;
use clock_condition::ClockCondition;
use delivery_order::DeliveryOrder;
use fencing::Fencing;
use mutual_exclusion::MutualExclusion;
use snapshot::Snapshots;

/// These checkers apply only to protocols that report the milestones.
pub static CHECKERS: &[Checker] = &[
    Checker { name: "agreement", title: texts::AGREEMENT, explanation: texts::AGREEMENT_MEANS, check },
    Checker { name: "fencing", title: texts::FENCING, explanation: texts::FENCING_MEANS, check },
    Checker {
        name: "mutual-exclusion",
        title: texts::MUTUAL_EXCLUSION,
        explanation: texts::MUTUAL_EXCLUSION_MEANS,
        check,
    },
    Checker {
        name: "delivery-order",
        title: texts::DELIVERY_ORDER,
        explanation: texts::DELIVERY_ORDER_MEANS,
        check,
    },
    Checker {
        name: "clock-condition",
        title: texts::CLOCK_CONDITION,
        explanation: texts::CLOCK_CONDITION_MEANS,
        check,
    },
    Checker {
        name: "consistent-snapshot",
        title: texts::CONSISTENT_SNAPSHOT,
        explanation: texts::CONSISTENT_SNAPSHOT_MEANS,
        check,
    },
    Checker {
        name: "no-retraction",
        title: texts::NO_RETRACTION,
        explanation: texts::NO_RETRACTION_MEANS,
        check,
    },
];

fn check(_history: &Input<'_>, _budget: u64) -> Verdict {
    Verdict::unknown(texts::NEEDS_MILESTONES)
}

/// Follows the milestones of a growing run, and keeps the first violation of each property.
#[derive(Clone, Debug, Default)]
pub struct Milestones {
    /// How many milestones have been checked.
    seen: usize,
    agreement: Agreement,
    fencing: Fencing,
    mutual_exclusion: MutualExclusion,
    delivery_order: DeliveryOrder,
    clock_condition: ClockCondition,
    two_values: Option<Witness>,
    unfenced: Option<Witness>,
    two_holders: Option<Witness>,
    out_of_order: Option<Witness>,
    /// A violation of total order among the messages that were sent for immediate delivery.
    unordered: Option<Witness>,
    wrong_timestamp: Option<Witness>,
    snapshots: Snapshots,
    /// Whether a channel has ever not been FIFO.
    lacked_fifo: bool,
    /// The first violation while all channels were FIFO, and the first one after that.
    inconsistent: [Option<Witness>; 2],
    /// Each answer so far, with its node and query.
    answers: Vec<(NodeId, u8, &'static str)>,
    /// The first retraction of a final answer, and the first of any other.
    retracted: [Option<Witness>; 2],
}

/// The run so far.
#[derive(Clone, Copy)]
pub struct Run<'a> {
    pub milestones: &'a [Reached],
    pub history: &'a History,
    pub name: &'a dyn Fn(NodeId) -> String,
}

impl Milestones {
    /// Checks the new milestones. After a rewind, start again with a new checker.
    pub fn observe(&mut self, run: Run<'_>) {
        for (index, reached) in run.milestones.iter().enumerate().skip(self.seen) {
            // This checker shares the grants with `fencing`, so it must see them even after a violation of that property.
            if self.two_holders.is_none() {
                self.two_holders = self.mutual_exclusion.observe(run, reached);
            }
            let first = match reached.milestone {
                Milestone::LeaseExpired | Milestone::Acquired { .. } | Milestone::Released { .. } => continue,
                Milestone::Accepted { .. } | Milestone::Learned { .. } => &mut self.two_values,
                Milestone::Granted { .. } | Milestone::Stored { .. } => &mut self.unfenced,
                Milestone::Stamped(_) | Milestone::StampedReceipt(_) => &mut self.wrong_timestamp,
                Milestone::Snapshot { is_fifo, .. } => {
                    self.lacked_fifo |= !is_fifo;
                    &mut self.inconsistent[usize::from(self.lacked_fifo)]
                }
                Milestone::Answered { is_final, .. } => &mut self.retracted[usize::from(!is_final)],
                Milestone::Broadcast { order, .. } | Milestone::Delivered { order, .. } => {
                    if order == Order::Immediate { &mut self.unordered } else { &mut self.out_of_order }
                }
            };
            if first.is_none() {
                *first = (self.agreement.observe(run, reached))
                    .or_else(|| self.fencing.observe(run, reached))
                    .or_else(|| self.delivery_order.observe(run, reached))
                    .or_else(|| self.clock_condition.observe(run, index))
                    .or_else(|| self.snapshots.observe(run, reached))
                    .or_else(|| retraction(&mut self.answers, run, reached));
            }
        }
        self.seen = run.milestones.len();
    }

    /// The result for a property that [needs milestones](Promise::needs_milestones). While the settings guarantee
    /// it, violations under earlier settings that didn't are ignored.
    pub fn verdict(&self, property: Promise, is_guaranteed: bool) -> Verdict {
        let witness = match property {
            Promise::Agreement => self.two_values.as_ref(),
            Promise::Fencing => self.unfenced.as_ref(),
            Promise::MutualExclusion => self.two_holders.as_ref(),
            Promise::ClockCondition => self.wrong_timestamp.as_ref(),
            Promise::ConsistentSnapshot | Promise::NoRetraction => {
                let [unexpected, expected] =
                    if property == Promise::NoRetraction { &self.retracted } else { &self.inconsistent };
                unexpected.as_ref().or(expected.as_ref().filter(|_| !is_guaranteed))
            }
            Promise::DeliveryOrder => {
                self.out_of_order.as_ref().or(self.unordered.as_ref().filter(|_| !is_guaranteed))
            }
            _ => return Verdict::unknown(texts::NEEDS_A_HISTORY),
        };
        witness.cloned().map_or(Verdict::Holds, Verdict::Broken)
    }
}

/// Finds an earlier, different answer of the same node to the same query.
fn retraction(
    answers: &mut Vec<(NodeId, u8, &'static str)>,
    run: Run<'_>,
    reached: &Reached,
) -> Option<Witness> {
    let (node, &Milestone::Answered { query, answer, .. }) = (reached.node, &reached.milestone) else {
        return None;
    };
    answers.push((node, query, answer));
    let (.., earlier) = answers.iter().find(|one| (one.0, one.1) == (node, query) && one.2 != answer)?;
    Some(witness(reached, node, &[], texts::retracted((run.name)(node), earlier, answer)))
}

impl Run<'_> {
    /// The value that an operation writes, such as `v7`.
    fn written_by(self, op: OpId) -> String {
        let operation = self.history.operations.get(op.index());
        operation.and_then(|operation| operation.call.writes()).map_or_else(String::new, value_name)
    }
}

fn value_name(value: Value) -> String {
    if value.is_forged() { forged_name(value) } else { format!("v{}", value.0) }
}

/// A violation that became certain at `last`, and that also involves the node `other`.
fn witness(last: &Reached, other: NodeId, operations: &[OpId], sentence: String) -> Witness {
    let (mut operations, mut nodes) = (operations.to_vec(), vec![other, last.node]);
    operations.put_in_order();
    operations.dedup();
    nodes.dedup();
    Witness { operations, nodes, event: Some(last.event.0.into()), at: Some(last.at), sentence }
}
