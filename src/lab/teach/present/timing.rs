//! Reads and changes where a slide's run starts and stops.
//!
//! Both are part of the slide's code: the start is the link's instant, and the stops are the later bookmarks. In a
//! comparison, both runs have the start, and run A has the bookmarks.

use netsplit_scenario::Session;
use netsplit_scenario::describe::fault_spans::{FaultSpan, fault_spans, is_fault};
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::{Bookmark, Step, StepAction, limits};
use netsplit_sim::action::Action;
use netsplit_sim::time::Time;

use crate::state::workspace::links::hash_at;

/// The least time between two moments of a slide, in nanoseconds.
const GAP: u64 = 10_000;
/// The length of the timeline of a run in which nothing is scheduled, in nanoseconds.
const EMPTY_LENGTH: u64 = 1_000_000_000;

#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Start(Time),
    /// Moves the stop with this index, but not past its neighbours.
    Stop(usize, Time),
    Caption(usize, String),
    AddStop,
    RemoveStop(usize),
}

impl Change {
    /// The number of the slider or text field that makes this change. Its consecutive changes are undone together.
    pub(super) fn field(&self) -> Option<usize> {
        match self {
            Self::Start(_) => Some(0),
            Self::Stop(stop, _) => Some(2 * stop + 1),
            Self::Caption(stop, _) => Some(2 * stop + 2),
            Self::AddStop | Self::RemoveStop(_) => None,
        }
    }
}

pub struct Timing {
    /// One or two.
    pub(super) runs: Vec<SharedRun>,
}

impl Timing {
    /// `None` unless the code is a run or a comparison.
    pub fn of(code: &str) -> Option<Self> {
        let runs: Vec<SharedRun> =
            code.split('!').map(|run| link::decode(run).ok()).collect::<Option<_>>()?;
        (runs.len() <= 2).then_some(Self { runs })
    }

    pub fn start(&self) -> Time {
        self.runs[0].until
    }

    pub fn stops(&self) -> &[Bookmark] {
        &self.runs[0].scenario.bookmarks[self.first_stop()..]
    }

    fn first_stop(&self) -> usize {
        self.runs[0].scenario.bookmarks.partition_point(|bookmark| bookmark.at <= self.start())
    }

    pub fn faults(&self) -> Vec<FaultSpan> {
        fault_spans(&self.runs[0].scenario)
    }

    /// The times of the script's steps.
    pub fn steps(&self) -> impl Iterator<Item = Time> {
        self.runs[0].scenario.script.iter().map(|step| step.at)
    }

    /// The end of the timeline. It leaves room to move the last stop later.
    pub fn end(&self) -> Time {
        let last =
            self.steps().chain(self.stops().iter().map(|stop| stop.at)).fold(self.start(), Time::max).0;
        let length = if last == 0 { EMPTY_LENGTH } else { last + last / 2 };
        Time(length.next_multiple_of(10 * tick(length))).min(limits::TIME)
    }

    /// The step of the sliders, in nanoseconds.
    pub fn tick(&self) -> u64 {
        tick(self.end().0)
    }

    /// Returns the moment that the change is about, if it moved or added one.
    pub(super) fn apply(&mut self, change: &Change) -> Option<Time> {
        let (first, start, end, tick) = (self.first_stop(), self.start(), self.end(), self.tick());
        let times: Vec<Time> = self.stops().iter().map(|stop| stop.at).collect();
        let before =
            |stop: usize| times.get(stop).map_or(limits::TIME, |next| Time(next.0.saturating_sub(GAP)));
        let bookmarks = &mut self.runs[0].scenario.bookmarks;
        match *change {
            Change::Start(at) => {
                self.set_start(at.min(before(0)));
                return Some(self.start());
            }
            Change::Stop(stop, at) if stop < times.len() => {
                let previous = stop.checked_sub(1).map_or(start, |previous| times[previous]);
                let (least, most) = (Time(previous.0 + GAP), before(stop + 1));
                if least <= most {
                    bookmarks[first + stop].at = at.clamp(least, most);
                }
                return Some(bookmarks[first + stop].at);
            }
            Change::Caption(stop, ref caption) if stop < times.len() => {
                // A bookmark can't be without a caption.
                let caption = if caption.trim().is_empty() { DEFAULT_CAPTION } else { caption };
                bookmarks[first + stop].caption = caption.chars().take(limits::CAPTION).collect();
            }
            Change::AddStop => {
                let last = times.last().copied().unwrap_or(start);
                let at = Time((last.0.midpoint(end.0) + 1).next_multiple_of(tick));
                bookmarks.push(Bookmark { at, caption: DEFAULT_CAPTION.to_owned() });
                return Some(at);
            }
            Change::RemoveStop(stop) if stop < times.len() => _ = bookmarks.remove(first + stop),
            // Another tab has removed the stop.
            Change::Stop(..) | Change::Caption(..) | Change::RemoveStop(_) => {}
        }
        None
    }

    fn set_start(&mut self, at: Time) {
        for run in &mut self.runs {
            (run.until, run.hash) = (at, hash_at(&run.scenario, at));
        }
    }

    /// Takes over the start of the slide that these runs replace, and its stops unless they have their own.
    pub(super) fn inherit(&mut self, old: &Self) {
        self.set_start(old.start());
        if self.stops().is_empty() {
            self.runs[0].scenario.bookmarks.extend_from_slice(old.stops());
        }
    }

    /// Fails for a code that couldn't be read again, because the slide would be lost at the next reload.
    pub(super) fn code(&self) -> Result<String, String> {
        let code = |run: &SharedRun| {
            let code = link::encode(run).map_err(|problem| problem.to_string())?;
            let problem =
                link::decode(&code).err().and_then(|problems| problems.first().map(ToString::to_string));
            problem.map_or(Ok(code), Err)
        };
        Ok(self.runs.iter().map(code).collect::<Result<Vec<_>, _>>()?.join("!"))
    }
}

/// Stored lists mark a stop without a caption of its own this way, so it is part of their format and must not change.
const DEFAULT_CAPTION: &str = "Here is what happened.";

/// The caption as the user has written it, which is empty if they haven't.
pub fn own_caption(stop: &Bookmark) -> &str {
    if stop.caption == DEFAULT_CAPTION { "" } else { &stop.caption }
}

/// A run that is added after it has played out would show its answer. This makes it start shortly before its first
/// fault or bookmark, and stop at a round time just after it was added. `None` if the run has nothing to rewind to, or if a stop
/// or a step is still to come. `is_exact`: the picture shows single requests, so the last stop is at that very moment.
/// A run without bookmarks starts at `question` instead, if there is one. `end` replaces the code's moment.
pub(super) fn rewound(
    code: &str,
    is_exact: bool,
    question: Option<Time>,
    end: Option<Time>,
) -> Option<String> {
    let mut timing = played_out(code, end)?;
    let now = timing.start();
    let bookmarks = timing.runs[0].scenario.bookmarks.iter().map(|bookmark| bookmark.at);
    let first = timing.steps().chain(bookmarks).filter(|at| *at > Time::ZERO).min().filter(|at| *at < now)?;
    let question = question.filter(|at| {
        *at < now && timing.runs[0].scenario.bookmarks.iter().all(|bookmark| bookmark.at == Time::ZERO)
    });
    timing.set_start(question.unwrap_or(just_before(first, now)));
    if timing.stops().last().is_none_or(|last| is_exact && last.at < now) {
        let at = if is_exact { now } else { Time(now.0.next_multiple_of(tick(now.0))) };
        timing.runs[0].scenario.bookmarks.push(Bookmark { at, caption: DEFAULT_CAPTION.to_owned() });
    }
    timing.code().ok()
}

/// Makes a run start at the instant of a fault, and stop at `end`. `None` if its author has chosen other stops, or if a
/// step is still to come.
pub(super) fn from_fault(code: &str, fault: Time, end: Time) -> Option<String> {
    let mut timing = played_out(code, Some(end)).filter(|_| Time::ZERO < fault && fault < end)?;
    timing.set_start(fault);
    timing.stops().is_empty().then_some(())?;
    timing.runs[0].scenario.bookmarks.push(Bookmark { at: end, caption: DEFAULT_CAPTION.to_owned() });
    timing.code().ok()
}

/// `None` if a stop or a step comes after the code's moment, or after `end` if there is one.
fn played_out(code: &str, end: Option<Time>) -> Option<Timing> {
    let mut timing = Timing::of(code)?;
    let now = end.unwrap_or(timing.start());
    timing.runs[0].until = now;
    // Presenting another slide of this run has left these stops behind.
    timing.runs[0].scenario.bookmarks.retain(|stop| stop.at > now || stop.caption != DEFAULT_CAPTION);
    (timing.stops().is_empty() && timing.steps().all(|at| at <= now)).then_some(timing)
}

/// A round time, a tenth of the period before its start.
fn just_before(first: Time, end: Time) -> Time {
    let lead = (end.since(first).0 / 10).max(GAP);
    Time(first.0.saturating_sub(lead) / tick(lead * 10) * tick(lead * 10))
}

/// The moment at which to ask about a watched key: just before the user's last request, or at the fault that followed it,
/// or before such a repair.
pub(super) fn before_last_request(session: &Session) -> Option<Time> {
    let script = &session.scenario().script;
    let sent = script.iter().rfind(|step| matches!(step.action, StepAction::Do(Action::Operate(..))))?.at;
    let next = script.iter().find(|step| sent < step.at && step.at < session.now());
    Some(match next {
        None => before_request(session, sent),
        Some(Step { at, action: StepAction::Do(action) }) if is_fault(action) => *at,
        Some(step) => Time(step.at.0 - 1),
    })
}

/// The last moment that doesn't give away the result of a request.
///
/// In a paused run, a request has the same instant as the cut or the response before it, which the class has to see. The moment
/// is then that instant, unless a cache responds immediately.
pub(super) fn before_request(session: &Session, sent: Time) -> Time {
    let responses = || session.cluster().history().operations.iter().filter(|one| one.returned == Some(sent));
    let steps = session.scenario().script.iter().filter(|step| step.at == sent).count();
    let is_shared = steps > 1 || responses().next().is_some();
    if is_shared && responses().all(|one| one.invoked < sent) { sent } else { Time(sent.0.saturating_sub(1)) }
}

/// A power of ten that divides a length into 100 to 1,000 parts.
fn tick(length: u64) -> u64 {
    10_u64.pow((length / 100).max(GAP).ilog10())
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Scenario;
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::NodeId;

    use super::*;

    const MS: u64 = 1_000_000;

    /// A node crashes at 200 ms, and the run is added just before 700 ms.
    fn played() -> String {
        let mut session = Session::new(Scenario::default()).expect("valid");
        session.seek(Time(200 * MS), u64::MAX);
        session.edit().act(Action::Crash(NodeId(0))).expect("allowed");
        session.seek(Time(700 * MS - 123_456), u64::MAX);
        session.link().expect("short")
    }

    fn changed(code: &str, changes: &[Change]) -> Timing {
        changes.iter().fold(Timing::of(code).expect("a run"), |mut timing, change| {
            timing.apply(change);
            Timing::of(&timing.code().expect("valid")).expect("a run")
        })
    }

    fn moments(timing: &Timing) -> Vec<u64> {
        [timing.start()].into_iter().chain(timing.stops().iter().map(|stop| stop.at)).map(|at| at.0).collect()
    }

    #[test]
    fn a_run_that_has_played_out_starts_before_its_fault_and_stops_where_it_was_added() {
        let code = rewound(&played(), false, None, None).expect("it has a fault");
        assert_eq!(moments(&changed(&code, &[])), [150 * MS, 700 * MS]);
        assert_eq!(rewound(&code, false, None, None), None);
        let exact = rewound(&played(), true, None, None).expect("it has a fault");
        assert_eq!(moments(&changed(&exact, &[])), [150 * MS, 700 * MS - 123_456]);
    }

    #[test]
    fn moments_keep_their_order_and_their_captions() {
        let code = rewound(&played(), false, None, None).expect("it has a fault");
        let timing = changed(
            &code,
            &[
                Change::Caption(0, "Down, ~ and ".to_owned()),
                Change::AddStop,
                Change::Stop(1, Time(800 * MS)),
                Change::Stop(0, Time::MAX),
                Change::Start(Time(100 * MS)),
                Change::Caption(1, " ".to_owned()),
                Change::RemoveStop(7),
            ],
        );
        assert_eq!(moments(&timing), [100 * MS, 800 * MS - GAP, 800 * MS]);
        assert_eq!(timing.stops().iter().map(own_caption).collect::<Vec<_>>(), ["Down, ~ and ", ""]);
        assert_eq!(moments(&changed(&code, &[Change::Start(Time::MAX)])), [700 * MS - GAP, 700 * MS]);
    }

    #[test]
    fn both_runs_of_a_comparison_get_the_new_start_and_its_hash() {
        let timing = changed(&format!("{0}!{0}", played()), &[Change::Start(Time(300 * MS))]);
        for run in timing.runs {
            let mut session = Session::new(run.scenario).expect("valid");
            session.seek(Time(300 * MS), u64::MAX);
            assert_eq!((run.until, run.hash), (session.now(), Some(session.hash())));
        }
    }

    #[test]
    fn a_stop_beyond_the_limits_is_refused() {
        let mut timing = changed(
            &rewound(&played(), false, None, None).expect("it has a fault"),
            &[Change::Stop(0, Time::MAX)],
        );
        timing.apply(&Change::AddStop);
        assert!(timing.code().is_err());
    }
}
