//! Slows the run down for an election or a repair that the user has caused.

use std::ops::Range;

use netsplit_protocols::profile::recovery::MessageRole;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::election::{needs_leader, patience};
use crate::state::run::Run;
use crate::state::run::changes::is_change;

/// In real time. An election may never end.
const LONGEST_MS: f64 = 8_000.0;
/// The real time that the silence before an election takes, and that a repair takes at most.
const SILENCE_S: f64 = 1.8;
const REPAIR_S: f64 = 3.0;
/// The real time for which the winning tally stays.
const TALLY_MS: f64 = 2_000.0;

fn is_after_request(run: &Run) -> bool {
    let mut steps = run.session.scenario().script.iter();
    steps.rfind(|step| step.at <= run.session.now()).is_some_and(|step| !is_change(&step.action))
}

#[derive(Default)]
pub(super) struct SlowMotion {
    /// The real time for which the current election has been slowed down.
    election_ms: Option<f64>,
    /// The real time for which its result has been shown.
    tally_ms: Option<f64>,
    /// From the departure to the arrival of the message that next repairs the watched key.
    repair: Option<Range<Time>>,
    needed_leader: bool,
    /// Whether the user has made a gesture since the last update, and whether they have made any in this run.
    is_after_gesture: bool,
    has_acted: bool,
    was_skipped: bool,
}

impl SlowMotion {
    pub(super) fn on_gesture(&mut self) {
        (self.is_after_gesture, self.has_acted) = (true, true);
    }

    pub(super) fn skip(&mut self) {
        (self.election_ms, self.tally_ms, self.repair, self.was_skipped) = (None, None, None, true);
    }

    pub(super) fn follow(&mut self, run: &Run, has_winner: bool, repair: Option<Range<Time>>) {
        let is_wanted = |by_user: bool| by_user && !self.was_skipped;
        let needs_leader = run.incident().start().is_some() && needs_leader(run);
        if needs_leader || self.is_after_gesture || !has_winner {
            self.tally_ms = None;
        } else if self.election_ms.is_some() {
            self.tally_ms = Some(0.0);
        }
        // A further change ends the slow motion, but a request for the watched key doesn't.
        if !needs_leader || self.is_after_gesture && self.needed_leader && !is_after_request(run) {
            self.election_ms = None;
        } else if !self.needed_leader && is_wanted(self.is_after_gesture) {
            self.election_ms = Some(0.0);
        }
        self.repair = repair.filter(|_| is_wanted(self.has_acted));
        (self.needed_leader, self.is_after_gesture) = (needs_leader, false);
    }

    pub(super) fn tick(&mut self, real_ms: f64) {
        self.election_ms = self.election_ms.map(|ms| ms + real_ms).filter(|ms| *ms < LONGEST_MS);
        self.tally_ms = self.tally_ms.map(|ms| ms + real_ms).filter(|ms| *ms < TALLY_MS);
    }

    pub(super) fn holds_tally(&self) -> bool {
        self.tally_ms.is_some()
    }

    /// In virtual milliseconds per second. `None` unless it is on.
    pub(super) fn speed(&self, run: &Run) -> Option<f64> {
        if let Some(repair) = self.repair.as_ref().filter(|repair| repair.contains(&run.session.now())) {
            return Some(slow_motion_ms(run).max(repair.end.since(repair.start).as_ms() / REPAIR_S));
        }
        if self.holds_tally() {
            return Some(slow_motion_ms(run));
        }
        self.election_ms?;
        let is_vote =
            |label| matches!(run.roles.message(label), Some(MessageRole::VoteRequest | MessageRole::Vote));
        let has_votes = run.frame.flights.iter().any(|flight| is_vote(flight.label));
        Some(slow_motion_ms(run).max(if has_votes {
            0.0
        } else {
            patience(run, NodeId(0)).as_ms() / SILENCE_S
        }))
    }

    /// The next instant at which the speed may drop, so that no frame skips a message's departure.
    pub(super) fn next_stop(&self, run: &Run) -> Time {
        let nodes = run.frame.nodes.iter().filter(|_| self.election_ms.is_some());
        let timeouts =
            nodes.filter_map(|node| run.session.cluster().timer_due_at(node.replica.ballot?.timer?.0));
        let stops = timeouts.chain(self.repair.as_ref().map(|repair| repair.start));
        stops.filter(|at| *at > run.session.now()).min().unwrap_or(Time::MAX)
    }
}

/// The virtual milliseconds per second at which a viewer can follow single messages.
pub(crate) fn slow_motion_ms(run: &Run) -> f64 {
    // The fastest suits a cluster on several continents.
    const SPEEDS: [f64; 7] = [0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0];
    let longest = crate::state::run::large_cluster::longest_delay(&run.session, &run.frame).as_ms();
    SPEEDS.into_iter().rfind(|ms| *ms <= 1.5 * longest).unwrap_or(SPEEDS[0])
}
