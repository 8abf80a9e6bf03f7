//! The states of each shard over time. They depend only on the kernel's surveys and the history, which are read in order of time. So
//! an instant always has the same states, however the playhead got there.

use std::rc::Rc;

use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_sim::ids::Key;
use netsplit_sim::layout::Routing;
use netsplit_sim::observe::service::{RecordedSurvey, Survey};
use netsplit_sim::sharding::Shard;
use netsplit_sim::time::{Span, Time};

use super::evidence::Doubts;
use super::{Cause, Condition, State};

/// The first election counts as an outage only if it takes longer than this.
const FIRST_ELECTION: Span = Span::from_s(5);
/// A shard that fails again within this time of recovering, without a new fault, is unstable until it stays in one state as long.
const STABLE: Span = Span::from_s(2);

/// A state, which lasts until the next period begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    pub from: Time,
    pub state: State,
}

#[derive(Default)]
pub struct Timeline {
    /// How many surveys it has read, and the last of them.
    seen: usize,
    last: Option<RecordedSurvey>,
    /// It has read the requests whose deadline was before this instant.
    read_until: Time,
    /// The deadline of the last request from a doubtful client.
    last_evidence: Option<Time>,
    edit_revision: u64,
    /// By the shard's index in the last survey's map.
    tracks: Vec<Track>,
}

/// The past of a shard, and of the shards that it has replaced.
#[derive(Clone, Default)]
struct Track {
    /// The last one may begin in the future. It then says what is shown if nothing changes before.
    periods: Vec<Period>,
    /// The state at the last survey, which isn't always the one that is shown.
    actual: State,
    doubts: Doubts,
    is_sealed: bool,
    /// Requests wait through a handover or an election that no fault has caused, and are then served. So until this period
    /// begins, the shard keeps this state.
    excused: Option<Period>,
    /// Whether that is a handover or the first election, which say nothing about the shard's stability.
    is_planned: bool,
    /// When it last stopped or resumed serving writes, since the last fault or repair.
    flipped: Option<Time>,
    is_unstable: bool,
}

impl Timeline {
    /// Reads what is new, or the whole run if it has gone back or has a different past.
    pub fn follow(&mut self, session: &Session) {
        let (surveys, edit_revision) = (&session.cluster().activity().surveys, session.changes().revision());
        let is_known = |last: &RecordedSurvey| surveys.get(self.seen - 1).is_some_and(|own| own.is(last));
        let has_gone_back = self.last_evidence.is_some_and(|at| at >= session.now());
        if !self.last.as_ref().is_none_or(is_known) || has_gone_back || edit_revision != self.edit_revision {
            *self = Self { edit_revision, ..Self::default() };
        }
        if self.seen < surveys.len() {
            let is_direct =
                session.layout().is_some_and(|layout| layout.settings.routing == Routing::Redirect);
            for survey in &surveys[self.seen..] {
                self.read_requests(session, survey.at);
                self.read(survey, session, is_direct);
            }
            self.seen = surveys.len();
        }
        self.read_requests(session, session.now());
    }

    /// The periods of the shard that owns a key, up to an instant.
    pub fn periods(&self, key: Key, until: Time) -> &[Period] {
        let place = self.last.as_ref().and_then(|last| last.map.owner_index(key));
        let periods = place.map_or(&[][..], |place| &self.tracks[place].periods);
        &periods[..periods.partition_point(|period| period.from <= until)]
    }

    /// The state of the shard that owns a key now, at an instant up to now.
    pub fn state(&self, key: Key, at: Time) -> State {
        self.periods(key, at).last().map(|period| period.state).unwrap_or_default()
    }

    /// Decides whether doubtful clients are cut off, from the requests whose deadline is before an instant.
    fn read_requests(&mut self, session: &Session, until: Time) {
        let from = std::mem::replace(&mut self.read_until, until);
        let has_doubts = self.tracks.iter().any(|track| !track.doubts.is_empty());
        let Some(last) = self.last.as_ref().filter(|_| has_doubts) else { return };
        let operations = &session.cluster().history().operations;
        let later = &operations[operations.partition_point(|one| one.invoked + DEADLINE < from)..];
        for request in later.iter().take_while(|one| one.invoked + DEADLINE < until) {
            let Some(place) = last.map.owner_index(request.call.key()) else { continue };
            let (track, at) = (&mut self.tracks[place], request.invoked + DEADLINE);
            let failing = track.doubts.failing();
            if track.doubts.count(request, &track.actual) {
                self.last_evidence = Some(at);
            }
            if track.doubts.failing() != failing {
                track.excused.take_if(|excused| excused.from <= at);
                track.add(at, track.actual, false);
            }
        }
    }

    fn read(&mut self, survey: &RecordedSurvey, session: &Session, is_direct: bool) {
        let last = self.last.replace(survey.clone());
        let has_new_reach = last.as_ref().is_none_or(|last| !Rc::ptr_eq(&last.reach, &survey.reach));
        let same_map = last.as_ref().filter(|last| last.map.version == survey.map.version);
        if same_map.is_none() {
            let track = |shard: &Shard| match &last {
                Some(last) => self.tracks[predecessor(last, shard)].clone(),
                None => Track::starting(),
            };
            self.tracks = survey.map.shards.iter().map(track).collect();
        }
        for (place, track) in self.tracks.iter_mut().enumerate() {
            let service = &survey.shards[place];
            if has_new_reach || same_map.is_none_or(|last| !Rc::ptr_eq(&last.shards[place], service)) {
                let members = &survey.map.shards[place].members;
                let is_filling = members
                    .iter()
                    .any(|node| survey.reach.up.contains(*node) && !service.serving.contains(*node));
                let state = State::of(survey, place, session, is_direct);
                track.excuse(survey.at, state, service.is_sealed, is_filling, has_new_reach);
                track.doubts.survey(survey.at, &state);
                track.add(survey.at, state, has_new_reach);
            }
        }
    }
}

/// The index in an earlier survey's map of the shard whose past a shard continues.
fn predecessor(earlier: &Survey, shard: &Shard) -> usize {
    let shards = &earlier.map.shards;
    let same = shards.iter().position(|old| old.id == shard.id);
    let owner = || shard.keys.first().map_or(0, |key| usize::from(earlier.map.owners[key.0 as usize]));
    same.or_else(|| shards.iter().position(|old| old.label == shard.label)).unwrap_or_else(owner)
}

impl Track {
    fn starting() -> Self {
        let state = State { cause: Cause::Starting, ..State::default() };
        Self {
            excused: Some(Period { from: Time::ZERO + FIRST_ELECTION, state }),
            is_planned: true,
            ..Self::default()
        }
    }

    /// Begins or ends the time in which waiting requests aren't an outage. `is_filling`: a running member doesn't serve yet.
    fn excuse(&mut self, at: Time, state: State, is_sealed: bool, is_filling: bool, has_new_reach: bool) {
        self.excused.take_if(|excused| excused.from <= at);
        let is_spontaneous = state.cause == Cause::Election && !self.actual.fails[1] && !has_new_reach;
        if (is_sealed && !self.is_sealed || is_spontaneous) && self.excused.is_none() {
            self.is_planned = is_sealed;
            let mut shown =
                self.periods.iter().rfind(|period| period.from <= at).map_or(state, |period| period.state);
            if is_sealed && shown.condition <= Condition::AtRisk {
                shown.cause = Cause::Handover;
            }
            self.excused = Some(Period { from: at + DEADLINE, state: shown });
        }
        let is_waiting = is_filling || state.cause == Cause::Election;
        if !is_waiting || state.lost > self.actual.lost {
            self.excused = None;
        }
        self.is_sealed = is_sealed;
    }

    fn add(&mut self, at: Time, state: State, has_new_reach: bool) {
        let [_, fails] = state.fails;
        if has_new_reach || self.excused.is_some() && self.is_planned {
            (self.flipped, self.is_unstable) = (None, false);
        } else if fails != self.actual.fails[1] {
            let is_soon = self.flipped.is_some_and(|flipped| at.since(flipped) < STABLE);
            self.is_unstable = is_soon && (self.is_unstable || state.cause == Cause::Election);
            self.flipped = Some(at);
        }
        self.actual = state;
        let state = state.with_failing(self.doubts.failing());
        let unstable = self.flipped.filter(|_| self.is_unstable).map(|flipped| {
            let (condition, cause, lost) = (Condition::Partial, Cause::Unstable, state.lost);
            Period { from: flipped + STABLE, state: State { condition, cause, lost, ..State::default() } }
        });
        self.periods.truncate(self.periods.partition_point(|period| period.from < at));
        match unstable.filter(|meanwhile| meanwhile.from > at).or(self.excused) {
            Some(meanwhile) => {
                self.push(at, meanwhile.state);
                self.push(meanwhile.from, state);
            }
            None => self.push(at, state),
        }
    }

    fn push(&mut self, from: Time, state: State) {
        if self.periods.last().is_none_or(|last| last.state != state) {
            self.periods.push(Period { from, state });
        }
    }
}
