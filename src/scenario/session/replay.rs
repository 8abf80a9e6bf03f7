//! Replays part of a run on a copy, event by event, to look at details that the session doesn't keep.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::time::Time;

use super::PlayedRun;

/// A copy of a session's run. It is valid until the session's scenario changes.
#[derive(Clone)]
pub struct Replay {
    pub cluster: Cluster,
    /// How many actions of the script are applied.
    applied: usize,
}

impl PlayedRun {
    /// A copy of the run as it was some time before this instant, or at its start.
    pub fn replay_from(&self, at: Time) -> Replay {
        self.replay_before(at, usize::MAX)
    }

    /// Like [`Self::replay_from`], and also before the event with this index.
    pub(super) fn replay_before(&self, at: Time, event: usize) -> Replay {
        let mut cluster = self.runner.cluster.clone();
        let applied = self.checkpoints.before(&mut cluster, at, event);
        Replay { cluster, applied }
    }

    /// Handles the copy's next event or action. `false` if there is none up to and including `until`.
    pub fn step_replay(&self, replay: &mut Replay, until: Time) -> bool {
        let action = self.runner.built.script.get(replay.applied).filter(|action| action.at <= until);
        match (replay.cluster.next_at().filter(|at| *at <= until), action) {
            (Some(at), action) if action.is_none_or(|action| at <= action.at) => replay.cluster.step(),
            (_, Some(action)) => {
                replay.cluster.run_until(action.at, 1);
                replay.cluster.act(&action.action);
                replay.applied += 1;
                true
            }
            (_, None) => false,
        }
    }
}
