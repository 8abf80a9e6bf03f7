//! Support for a run whose protocol is a user's script. A script's event takes 0.1 to 1 ms, so the page can handle far fewer of
//! them before it has to draw again.

use netsplit_protocols::scripted;
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::model::{Script, limits};
use netsplit_scenario::session::Stride;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::history::Operation;
use netsplit_sim::protocol::HandlerError;
use netsplit_sim::time::Time;

use super::Run;

/// How many events of a built-in protocol each event of a script counts for.
const COST: u64 = 200;
const FEWEST_EVENTS: u64 = 4;
/// The most events that the page ever waits for, even where a built-in protocol has no limit.
pub(crate) const MOST_EVENTS: u64 = 3_000;

/// Scales a number of events that suits a built-in protocol.
pub(crate) fn budget(scenario: &Scenario, events: u64) -> u64 {
    if scenario.protocol.script.is_some() {
        (events / COST).clamp(FEWEST_EVENTS, MOST_EVENTS)
    } else {
        events
    }
}

impl Run {
    pub fn script(&self) -> Option<&Script> {
        self.session.scenario().protocol.script.as_ref()
    }

    pub fn is_scripted(&self) -> bool {
        self.script().is_some()
    }

    /// The error in the script, if the playhead has reached it.
    pub fn script_error(&self) -> Option<&HandlerError> {
        self.session.cluster().error()
    }

    /// Whether a write has a newer version than the value that a read returned. A script's versions are only the numbers of its
    /// operations, so its write has to begin after that value was acknowledged.
    pub(crate) fn is_newer(&self, write: &Operation, read: &Operation) -> bool {
        let ends_before = |source: &Operation| {
            source.version == read.version
                && is_acknowledged(source)
                && source.returned_event < write.invoked_event
        };
        let mut earlier = self.session.cluster().history().operations[..write.id.index()].iter().rev();
        write.version > read.version
            && (!self.is_scripted() || read.version.is_none() || earlier.any(ends_before))
    }

    pub(crate) fn most_nodes(&self) -> usize {
        if self.is_scripted() { scripted::MAX_NODES } else { limits::NODES }
    }

    /// The start of a diagram that should begin at an instant. Its recorder would play all the way there without a budget, so a
    /// script's diagram can't begin after the playhead.
    pub(crate) fn recordable_from(&self, from: Time) -> Time {
        if self.is_scripted() { from.min(self.session.now()) } else { from }
    }

    pub(crate) fn budget(&self, events: u64) -> u64 {
        budget(self.session.scenario(), events)
    }

    /// Like [`Session::seek`], with a scaled budget. So a scripted run may still be replaying even after `u64::MAX`.
    pub(crate) fn seek(&mut self, to: Time, events: u64) -> Progress {
        self.session.seek(to, self.budget(events))
    }

    /// Like [`Session::resume`], with a scaled budget.
    pub(crate) fn resume(&mut self, events: u64) -> Progress {
        self.session.resume(self.budget(events))
    }

    /// Like [`Session::advance`], with a scaled budget.
    pub(crate) fn advance(&mut self, until: Time, events: u64) -> Progress {
        self.session.advance(until, self.budget(events))
    }

    /// Like [`Session::step_by`], but gives up sooner if the run has a script.
    pub(crate) fn step_by(&mut self, stride: Stride) -> bool {
        if !self.is_scripted() {
            return self.session.step_by(stride);
        }
        let ends_step = |session: &mut Session| {
            let known = session.cluster().trace().len();
            let has_stepped = session.step();
            has_stepped.then(|| {
                session.cluster().trace().since(known).iter().any(|event| stride.ends_with(event.kind))
            })
        };
        (0..MOST_EVENTS).map_while(|_| ends_step(&mut self.session)).any(|ends| ends)
    }
}
