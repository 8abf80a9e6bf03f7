//! The lines of a script that had an effect in an event. Finding them replays the run from its start, so a worker does that.

use netsplit_sim::ids::EventId;
use netsplit_sim::time::{Span, Time};

use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::Outbox;
use crate::state::run::Run;
use crate::state::worker::{LINE_EVENTS, Report, ScriptLines, Task, TurnEffect};

/// The worker goes this far past the playhead, so that stepping forward doesn't need a new replay each time.
const AHEAD: Span = Span::from_s(2);

#[derive(Clone, Debug, Default)]
pub struct Lines {
    found: Option<(Scope, ScriptLines)>,
    requested: Option<Scope>,
    has_failed: bool,
}

/// The part of a run that a request is about.
#[derive(Clone, Copy, Debug)]
struct Scope {
    /// The run's hash at the request. It tells the reports for the two runs of a comparison apart.
    request: u64,
    revision: u64,
    until: Time,
    /// Whether the run has more events than the worker replays.
    is_cut_off: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup {
    /// See [`Lines::request`].
    Unknown,
    Failed,
    Found(Vec<TurnEffect>),
    NoTurn,
    TooLate,
}

impl Scope {
    fn covers(self, run: &Run, at: Time) -> bool {
        self.revision == run.session.changes().revision() && (at <= self.until || self.is_cut_off)
    }
}

impl Lines {
    pub fn of(&self, run: &Run, event: EventId) -> Lookup {
        let at = run.time_of(event);
        let Some((scope, lines)) = self.found.as_ref().filter(|(scope, _)| scope.covers(run, at)) else {
            return if self.has_failed { Lookup::Failed } else { Lookup::Unknown };
        };
        let later = &lines.turns[lines.turns.partition_point(|(index, _)| *index < event.0)..];
        match later.first() {
            Some((index, effects)) if *index == event.0 => Lookup::Found(effects.clone()),
            None if scope.is_cut_off || run.session.cluster().totals().events >= LINE_EVENTS => {
                Lookup::TooLate
            }
            _ => Lookup::NoTurn,
        }
    }

    /// The line of the script's error. If the simulator has rejected an effect, only the worker's replay knows it.
    pub fn error_line(&self, run: &Run) -> Option<u32> {
        let found = self.found.as_ref().filter(|(scope, _)| scope.covers(run, run.session.now()));
        run.script_error()?.line.or_else(|| found?.1.error_line)
    }

    /// Asks for the lines up to the playhead.
    pub fn request(&mut self, run: &Run, out: &mut Outbox) {
        let session = &run.session;
        let link = session.link();
        self.has_failed = link.is_err();
        let Ok(link) = link else { return };
        let (request, until) = (session.hash(), session.now() + AHEAD);
        let is_cut_off = session.cluster().totals().events >= LINE_EVENTS;
        self.requested = Some(Scope { request, revision: session.changes().revision(), until, is_cut_off });
        out.push(Effect::Work(JobQueue::Lines, Task::FindLines { request, link, until_ns: until.0 }));
    }

    pub(crate) fn on_report(&mut self, report: &Report) {
        match report {
            Report::Lines { request, lines } => {
                if let Some(scope) = self.requested.take_if(|scope| scope.request == *request) {
                    self.found = Some((scope, lines.clone()));
                }
            }
            Report::Failed(_) => self.has_failed = self.requested.take().is_some(),
            _ => {}
        }
    }
}
