//! Replays the run's faults under another replication protocol, and compares the two results.

#[cfg(test)]
mod tests;
mod texts;

use netsplit_scenario::metrics::meters::{Reading, Window};
use netsplit_scenario::model::{Lock, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use crate::page::emphasis::plain;
use crate::run::Run;
use crate::run::causes::unserved::is_unserved;
use crate::run::replication_modes::{self, Rule};
use crate::shell::Lab;
use crate::workspace::clock::SEEK;
use crate::{examples, units};

/// The replay is sped up so that it takes no longer than this, in seconds of wall-clock time.
const LONGEST_S: f64 = 6.0;
/// It starts this long before the first fault, or less in a short run.
const LEAD_IN: Span = Span::from_s(1);
/// The comparison stays in the status line while the run plays on for this long, in milliseconds of wall-clock time.
const COMPARISON_MS: f64 = 15_000.0;
/// A smaller relative change of latency is noise.
const NOISE: f64 = 0.1;

/// The results of a run up to some moment.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Results {
    /// In the order of [`COUNTED`].
    counts: [usize; 4],
    write_latency_ms: Option<f64>,
    /// The leader at the time of the first fault.
    leader: Option<NodeId>,
}

const COUNTED: [&str; 4] =
    [texts::LOST_WRITE, texts::OVERWRITTEN_WRITE, texts::STALE_READ, texts::UNSERVED_REQUEST];

#[derive(Clone, Debug)]
pub(crate) struct Replay {
    before: Results,
    from: Time,
    /// Where the run was when the protocol changed.
    until: Time,
    was_playing: bool,
    /// Any further change ends the replay.
    changes: u64,
    /// Set when the playhead is back at `until`.
    comparison: Option<String>,
    played_on_ms: f64,
}

impl Lab {
    pub(crate) fn follow_rule(&mut self, rule: &Rule) {
        let replay = self.prepare_replay();
        let (mut scenario, dropped) = rule.over(self.run.session.scenario());
        // An example's description is no longer true. A description that the user wrote stays.
        if let Some(example) = examples::origin(&scenario) {
            scenario.note.clear();
            if scenario.title == example.title {
                scenario.title.clear();
            }
        }
        let before = self.run.session.about().clone();
        if self.edit_from_start(scenario) {
            self.example = None;
            self.tell_what_was_dropped(&before, &dropped);
            self.start_replay(replay);
        }
    }

    /// Measures the run before its protocol changes. `None` where there is nothing to compare, or a comparison is open.
    pub(crate) fn prepare_replay(&mut self) -> Option<Replay> {
        if self.is_comparing() || self.is_locked(Lock::Protocol) || !self.tells_aftermath() {
            return None;
        }
        let (mut until, mut was_playing) = (self.run.session.seek_target(), self.clock.playing);
        if let Some(visit) = self.drop_why() {
            (until, was_playing) = (visit.came_from, visit.was_playing);
        }
        if let Some(unfinished) = self.replay.take().filter(|replay| replay.comparison.is_none()) {
            (until, was_playing) = (unfinished.until, unfinished.was_playing);
        }
        // The old protocol's results have to cover the same time as the new one's.
        self.run.session.seek(until, u64::MAX);
        self.refresh();
        let first = self.run.session.scenario().script.first().map_or(until, |step| step.at.min(until));
        let from = Time(first.0.saturating_sub(LEAD_IN.0.min(until.since(first).0 / 5)));
        let before = self.run.results(from);
        (until > Time::ZERO).then_some(Replay {
            before,
            from,
            until,
            was_playing,
            changes: 0,
            comparison: None,
            played_on_ms: 0.0,
        })
    }

    /// Call it after the protocol has changed.
    pub(crate) fn start_replay(&mut self, replay: Option<Replay>) {
        let Some(replay) = replay else { return };
        let plays = replay.from < replay.until && !self.page.reduced_motion && !self.is_locked(Lock::Time);
        if plays {
            self.run.session.seek(replay.from, SEEK);
            self.refresh();
            self.say(plain(&texts::replaying(self.run.protocol_name())));
        }
        self.clock.playing = plays || replay.was_playing;
        self.replay = Some(Replay { changes: self.touched(), ..replay });
    }

    /// While a replay plays: its least speed in virtual nanoseconds per second, and where it ends.
    pub(crate) fn replay_pace(&self) -> (f64, Time) {
        let playing = self.replay.as_ref().filter(|replay| replay.comparison.is_none());
        playing.map_or((0.0, Time::MAX), |replay| {
            (replay.until.since(replay.from).0 as f64 / LONGEST_S, replay.until)
        })
    }

    /// `wall_ms` have passed since the last call.
    pub(crate) fn follow_replay(&mut self, wall_ms: f64) {
        let Some(mut replay) = self.replay.take() else { return };
        let now = self.run.session.seek_target();
        if replay.changes != self.touched() || self.is_comparing() {
            return;
        }
        if replay.comparison.is_some() {
            replay.played_on_ms += if self.clock.playing { wall_ms } else { 0.0 };
            if now < replay.until || replay.played_on_ms > COMPARISON_MS {
                return;
            }
        } else if now > replay.until {
            // The user skipped past the end, so the two results would cover different times.
            return;
        } else if now == replay.until && !self.clock.rebuilding {
            let after = self.run.results(replay.from);
            // The same fault is a different test if it hits a follower instead of the leader.
            let other_leader = replay.before.leader.zip(after.leader).filter(|(old, new)| old != new);
            let note = other_leader.map(|(_, new)| texts::other_leader(self.run.place_name(new.into())));
            let comparison = compare(&replay.before, &after, self.run.protocol_name(), note);
            self.say(plain(&comparison));
            self.clock.playing = replay.was_playing;
            replay.comparison = Some(comparison);
        }
        self.replay = Some(replay);
    }

    /// The status line's sentence during a replay and after it, and whether the replay has ended.
    pub(crate) fn replay_status(&self) -> Option<(String, bool)> {
        let replay = self.replay.as_ref()?;
        let playing = || (texts::replaying(self.run.protocol_name()), false);
        Some(replay.comparison.clone().map_or_else(playing, |comparison| (comparison, true)))
    }

    pub fn can_reset(&self) -> bool {
        let is_free = self.locks().is_empty() && self.task().is_none();
        let is_own = self.page.route.is_lab() && !self.present.on && !self.is_comparing();
        let (now, mut steps) = (self.run.session.now(), self.run.session.scenario().script.iter());
        is_free && is_own && steps.any(|step| step.at <= now && self.run.is_reset(step))
    }

    /// Starts the run again without its faults. The browser's Back button leads to the old run.
    pub fn reset(&mut self) {
        let (mut scenario, speed) = (self.run.session.scenario().clone(), self.clock.speed);
        scenario.script.retain(|step| !self.run.is_reset(step));
        scenario.bookmarks.clear();
        if self.load(scenario) {
            self.clock.speed = speed;
            self.warm_up();
            self.tell_address();
            self.say(texts::WAS_RESET);
        }
    }
}

impl Run {
    /// Scripted requests are the workload, so they stay. In the ticket shops, they are what the user did.
    fn is_reset(&self, step: &Step) -> bool {
        self.has_shops()
            || !matches!(
                step.action,
                StepAction::Do(Action::Operate(..) | Action::Ask(..) | Action::SetPace(..))
            )
    }

    fn protocol_name(&self) -> &'static str {
        replication_modes::current(&self.session).map_or(self.session.about().title, |rule| rule.says)
    }

    /// `from` is where the replay starts.
    fn results(&mut self, from: Time) -> Results {
        let window = Window { from: Time::ZERO, to: self.session.now() };
        let requests = self.session.requests(window);
        let stale = requests.iter().filter(|read| read.versions_behind > Some(0)).count();
        let fates = self.session.lost_writes();
        let (lost, overwritten) = (fates.discarded.len(), fates.overwritten.len());
        let doomed = self.doomed().filter(|_| self.is_doom_certain()).map_or(0, |(_, writes)| writes.len());
        let operations = &self.session.cluster().history().operations;
        // Raft's first election has nothing to do with the faults, so it counts for neither of these.
        let unserved = operations.iter().filter(|request| is_unserved(request, window.to));
        let unserved = unserved.filter(|request| !self.is_before_first_leader(request.invoked)).count();
        let window = Window { from: from.min(Time(window.to.0 / 2)), ..window };
        // A mean that leaves out a blocked client would flatter.
        let reading = Reading::of(&requests, self.names.clients.len(), window);
        let latency = reading.latency_ms(true, &|_| true).filter(|_| reading.unserved_clients(true) == 0);
        let write_latency_ms = latency.map(|latency| latency.value);
        let leader = self.session.scenario().script.first().and_then(|step| self.leader_at(step.at));
        Results { counts: [lost + doomed, overwritten, stale, unserved], write_latency_ms, leader }
    }
}

/// The most serious thing that got better, then the most serious thing that got worse, then the note or one more.
fn compare(before: &Results, after: &Results, protocol: &str, note: Option<String>) -> String {
    let mut changes: Vec<(bool, String)> = Vec::new();
    for (name, (old, new)) in COUNTED.into_iter().zip(before.counts.into_iter().zip(after.counts)) {
        if old != new {
            changes
                .push((new < old, texts::change(units::count(old as u64, name), units::grouped(new as f64))));
        }
    }
    if let Some((old, new)) = before.write_latency_ms.zip(after.write_latency_ms)
        && (new - old).abs() > NOISE * old
    {
        changes.push((new < old, texts::change(texts::latency(units::ms(old)), units::ms(new))));
    }
    let mut take = |is_better: Option<bool>| {
        let next = changes.iter().position(|(better, _)| is_better.is_none_or(|wanted| wanted == *better));
        next.map(|next| changes.remove(next).1)
    };
    let first: Vec<String> = [take(Some(true)), take(Some(false))].into_iter().flatten().collect();
    if first.is_empty() {
        return texts::unchanged(protocol);
    }
    texts::compared(
        protocol,
        first.join("; ") + &note.or_else(|| take(None)).map(texts::optional).unwrap_or_default(),
    )
}
