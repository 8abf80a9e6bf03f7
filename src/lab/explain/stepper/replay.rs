//! Plays the steps one after another. Each takes about the same real time, because a read is a thousand times shorter than a
//! partition, and no single speed would suit both.

use netsplit_sim::time::Time;

use super::{Stepper, spoken};
use crate::state::playback::Limits;

use crate::state::workspace::Workspace;

// These are in milliseconds of real time.
/// How long the run waits at a step, and at a tally.
const WAIT_MS: f64 = 1_000.0;
const TALLY_MS: f64 = 2_000.0;
/// How long it takes to play from one step to the next.
const TRAVEL_MS: f64 = 1_500.0;

pub(super) struct Replay {
    /// The current step and the next.
    from: Time,
    to: Time,
    /// How much longer it waits at the current step.
    wait_ms: f64,
}

impl Replay {
    /// The speed of the next frame, and where it has to stop.
    pub(super) fn limits(&self) -> Limits {
        let speed = (self.to.since(self.from).0 as f64 * 1_000.0 / TRAVEL_MS).max(1.0);
        let until = if self.wait_ms > 0.0 { self.from } else { self.to };
        Limits { least_speed: speed, most_speed: speed, until, awaited: None }
    }
}

impl Stepper {
    /// Plays from the first step to the last.
    pub fn replay(&mut self, workspace: &mut Workspace) {
        if workspace.can_go_back() && self.current().is_some() {
            self.go_to(workspace, 0);
            workspace.clock.playing = true;
            self.wait_at(workspace, 0);
        }
    }

    /// The playhead has to be at that step. After the last one, the run pauses.
    fn wait_at(&mut self, workspace: &mut Workspace, index: usize) {
        self.reveal(index);
        let Some(finding) = self.finding.clone() else { return };
        let (step, next) = (&finding.steps[index], Some(index + 1).filter(|next| *next <= self.last));
        self.arrive(workspace, index, step.at);
        self.replay = next.map(|next| Replay {
            from: step.at,
            to: finding.steps[next].at,
            wait_ms: if step.round().is_some() { TALLY_MS } else { WAIT_MS },
        });
        workspace.out.announce(spoken(step));
        if next.is_none() {
            workspace.clock.pause();
        }
    }

    pub(super) fn follow_replay(&mut self, workspace: &mut Workspace, real_ms: f64) {
        if workspace.clock.rebuilding {
            return;
        }
        let now = workspace.playhead();
        // The user has scrubbed away.
        self.replay.take_if(|replay| !(replay.from..=replay.to).contains(&now));
        let Some(replay) = self.replay.as_mut().filter(|_| workspace.clock.playing) else { return };
        // Two steps at the same instant have no travel between them, so the first waits instead.
        let least_ms = if replay.from == replay.to { -TRAVEL_MS } else { 0.0 };
        replay.wait_ms -= real_ms;
        let has_arrived = replay.wait_ms <= least_ms && now == replay.to && !workspace.runs.is_replaying();
        if let Some(next) = self.neighbour(true).filter(|_| has_arrived) {
            self.wait_at(workspace, next);
        }
    }
}
