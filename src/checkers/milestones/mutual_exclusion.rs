//! Mutual exclusion within a lease: no two workers hold the lock at the same time, unless the lease of one of them has expired.
//!
//! A paused worker can believe that it holds the lock long after its lease has ended. No lock service can prevent that, so it
//! isn't a violation here. The check `fencing` shows whether such a worker did any harm.

use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::milestone::{Milestone, Reached};
use netsplit_sim::time::Time;

use super::{Run, witness};
use crate::{Witness, texts};

#[derive(Clone, Debug, Default)]
pub(super) struct MutualExclusion {
    /// The token of the last grant.
    granted: u64,
    /// The leases of all grants with a lower token have expired.
    first_unexpired: u64,
    /// The worker that holds the lock within its lease, and its token.
    holder: Option<(NodeId, u64)>,
    /// When that lease ends, even if a lock service that has lost its state never reports it.
    held_until: Time,
}

impl MutualExclusion {
    pub(super) fn observe(&mut self, run: Run<'_>, reached: &Reached) -> Option<Witness> {
        let (name, node) = (run.name, reached.node);
        match reached.milestone {
            Milestone::Granted { token } => {
                self.granted = token;
                // A lock service that has lost its state starts again with low tokens.
                self.first_unexpired = self.first_unexpired.min(token);
            }
            Milestone::LeaseExpired => (self.first_unexpired, self.holder) = (self.granted + 1, None),
            Milestone::Released { token } if self.holder == Some((node, token)) => self.holder = None,
            Milestone::Acquired { token, remaining } if token >= self.first_unexpired => {
                let is_running = reached.at < std::mem::replace(&mut self.held_until, reached.at + remaining);
                let (other, its_token) =
                    self.holder.replace((node, token)).filter(|(other, _)| is_running && *other != node)?;
                let sentence = texts::two_holders(name(node), token, name(other), its_token);
                return Some(witness(reached, other, &[], sentence));
            }
            _ => {}
        }
        None
    }
}
