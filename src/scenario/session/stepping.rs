//! Steps through a run event by event. The simulator only runs forward, so a step back replays from the previous
//! checkpoint, and ends in exactly the earlier state.

use netsplit_sim::ids::EventId;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::Session;

/// How far a step goes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stride {
    /// To whatever happens next.
    #[default]
    Event,
    /// To the next message that arrives or is lost.
    Message,
    /// To the next call or return of an operation.
    Operation,
}

impl Stride {
    /// From short to long.
    pub const ALL: [Self; 3] = [Self::Event, Self::Message, Self::Operation];

    pub fn ends_with(self, kind: EventKind) -> bool {
        match self {
            Self::Event => true,
            Self::Message => matches!(kind, EventKind::Delivered { .. } | EventKind::Dropped { .. }),
            Self::Operation => matches!(
                kind,
                EventKind::Invoked { .. }
                    | EventKind::Returned { .. }
                    | EventKind::Asked { .. }
                    | EventKind::Told { .. }
            ),
        }
    }
}

/// The most events that one step passes over.
const FAR: usize = 100_000;

impl Session {
    /// Moves the playhead right after an event of the record. `false` if there is no such event.
    pub fn seek_event(&mut self, event: EventId) -> bool {
        self.resume(u64::MAX);
        let Some(at) = self.runner.cluster.trace().get(event.index()).map(|event| event.at) else {
            return false;
        };
        self.before(at);
        while self.runner.cluster.trace().len() <= event.index() {
            if !self.step() {
                break;
            }
        }
        true
    }

    /// Plays on to the end of a step; `false` if none comes.
    pub fn step_by(&mut self, stride: Stride) -> bool {
        let mut known = self.runner.cluster.trace().len();
        let end = known + FAR;
        while known < end && self.step() {
            let trace = self.runner.cluster.trace();
            if trace.since(known).iter().any(|event| stride.ends_with(event.kind)) {
                return true;
            }
            known = trace.len();
        }
        false
    }

    /// Goes back to the end of the step before this moment. If there is none, to the start of the run, with `false`.
    pub fn step_back(&mut self, stride: Stride) -> bool {
        self.resume(u64::MAX);
        let horizon = self.horizon;
        let end = self.moment_before().and_then(|before| {
            Some(
                self.runner.cluster.trace().before(before).find(|(_, event)| stride.ends_with(event.kind))?.0,
            )
        });
        let found = match end {
            Some(event) => self.seek_event(event),
            None => {
                self.start_over();
                false
            }
        };
        self.horizon = self.horizon.max(horizon);
        found
    }

    /// How many events came before the last thing that happened; all of them if time has passed since. `None` at the
    /// start.
    fn moment_before(&mut self) -> Option<usize> {
        let length = self.runner.cluster.trace().len();
        let last = self.runner.cluster.trace().kept().last().map(|event| event.at)?;
        if last < self.now() {
            return Some(length);
        }
        self.before(last);
        let mut before = None;
        while self.runner.cluster.trace().len() < length {
            before = Some(self.runner.cluster.trace().len());
            if !self.step() {
                break;
            }
        }
        before
    }

    /// Goes to the last moment before an instant in the past.
    fn before(&mut self, at: Time) {
        match at.0.checked_sub(1) {
            Some(earlier) => {
                self.seek(Time(earlier), u64::MAX);
            }
            None => {
                self.goal = None;
                self.start_over();
            }
        }
    }
}
