//! Fencing: each grant of a lock has a higher token than the last, and the tokens of the writes that storage accepts never
//! decrease. So no holder writes after a later holder has written.

use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::observe::milestone::{Milestone, Reached};

use super::{Run, witness};
use crate::{Witness, texts};

#[derive(Clone, Debug, Default)]
pub(super) struct Fencing {
    granted: Option<u64>,
    /// The last accepted write, with its token and its worker.
    stored: Option<(OpId, u64, NodeId)>,
}

impl Fencing {
    pub(super) fn observe(&mut self, run: Run<'_>, reached: &Reached) -> Option<Witness> {
        let (name, node) = (run.name, reached.node);
        match reached.milestone {
            Milestone::Granted { token } => {
                let last = self.granted.replace(token).filter(|last| token <= *last)?;
                Some(witness(reached, node, &[], texts::reused_token(name(node), token, last)))
            }
            Milestone::Stored { token, worker, op } => {
                let (last_op, last, other) = self.stored.replace((op, token, worker))?;
                (token < last).then(|| {
                    let sentence = texts::unfenced(name(node), name(worker), token, name(other), last);
                    witness(reached, worker, &[last_op, op], sentence)
                })
            }
            _ => None,
        }
    }
}
