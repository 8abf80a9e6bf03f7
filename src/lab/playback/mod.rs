//! Playing: wall-clock time becomes virtual time at the chosen speed, within what one frame may cost.

pub mod bookmarks;

use netsplit_scenario::edit::templates;
use netsplit_scenario::model::Lock;
use netsplit_scenario::session::Stride;
use netsplit_sim::cluster::Progress;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::EventId;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use crate::compare::Side;
use crate::examples;
use crate::page::announcer::is_remarkable;
use crate::page::effect::Effect;
use crate::page::job_queue::Desk;
use crate::page::panels::Panel;
use crate::run::large_cluster::longest_way;
use crate::run::selection::Selected;
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::units::{self, SPEEDS};
use crate::workspace::clock::SEEK;

const SLICE: u64 = 400;
/// Virtual milliseconds per second. Slower than this, one waits too long for timers.
const SLOWEST_MS: f64 = 20.0;
/// In one-way delays between the farthest sites: time for an election, and then to fill the meters' window.
const WARM_UP: u64 = 140;
/// The most wall-clock time that a frame stands for. After a hidden tab the run goes on instead of jumping.
const LONGEST_FRAME_MS: f64 = 100.0;
/// The fastest speed, in virtual milliseconds per second, at which single events are put into words.
const WORDS_UP_TO_MS: u64 = 50;

impl Lab {
    /// One frame of the page. `wall_ms` have passed since the last, and `has_time` tells whether this one may still
    /// work.
    pub fn tick(&mut self, wall_ms: f64, has_time: &mut dyn FnMut() -> bool) -> Vec<Effect> {
        let wall_ms = wall_ms.clamp(0.0, LONGEST_FRAME_MS);
        self.clock.clock_ms += wall_ms;
        if self.clock.rebuilding {
            self.replay(has_time);
        } else if self.clock.playing {
            self.play(wall_ms, has_time);
        }
        self.hold_on();
        self.follow_why();
        self.follow_replay(wall_ms);
        let (eyes, run) = (self.run.ground.attention.eyes, &mut *self.run);
        if let Some(told) = self.page.announcer.follow(
            &mut run.session,
            &run.names,
            eyes,
            self.clock.playing,
            self.clock.clock_ms,
        ) {
            self.say(told);
        }
        self.follow_task();
        self.follow_wall();
        self.follow_split();
        self.follow_scene();
        if self.shown.panel == Panel::MODELS && !self.page.route.is_page() && !self.clock.rebuilding {
            let question = self.look_at_chosen(|lab| lab.work.models.question(&lab.run.session));
            self.effects.extend(question.map(|task| Effect::Work(Desk::Models, task)));
        }
        self.follow_events(has_time);
        self.follow_other();
        std::mem::take(&mut self.effects)
    }

    fn play(&mut self, wall_ms: f64, has_time: &mut dyn FnMut() -> bool) {
        let speed = self.clock.easing.ease(SPEEDS[self.clock.speed].0 as f64, self.clock.clock_ms);
        let (replay_speed, replay_end) = self.replay_pace();
        let ahead = wall_ms / 1_000.0 * speed.max(replay_speed) + self.clock.remainder;
        let known = self.run.session.cluster().trace().len();
        let target =
            self.scene_limit(Time(self.run.session.now().0.saturating_add(ahead as u64)).min(replay_end));
        let target =
            self.present.stop().map_or(target, |stop| target.min(stop.at.max(self.run.session.now())));
        self.clock.remainder = ahead - ahead as u64 as f64;
        loop {
            match self.advance(target, SLICE) {
                Progress::Reached => break,
                Progress::OutOfBudget if has_time() => {}
                // The computer is slower than the chosen speed, so time passes as fast as it can.
                Progress::OutOfBudget => break,
                Progress::TraceFull => {
                    self.clock.playing = false;
                    self.notice(Tone::Bad, texts::RECORD_IS_FULL);
                    break;
                }
            }
        }
        let (trace, history) = (self.run.session.cluster().trace(), self.run.session.cluster().history());
        if trace.since(known).iter().any(|event| is_remarkable(event.kind, history)) {
            self.clock.easing.notice(self.clock.clock_ms);
        }
        self.refresh();
    }

    fn replay(&mut self, has_time: &mut dyn FnMut() -> bool) {
        loop {
            let progress = self.resume(SLICE);
            if progress != Progress::OutOfBudget || !has_time() {
                break;
            }
        }
        self.refresh();
        self.check_opening();
    }

    pub fn toggle_play(&mut self) {
        self.clock.playing = !self.clock.playing;
        self.run.ground.resumes = false;
    }

    pub fn pause(&mut self) {
        self.clock.playing = false;
        self.run.ground.resumes = false;
    }

    /// An example has a speed. Any other run plays so that its longest way takes a quarter of a second, or quicker.
    pub(crate) fn play_at_its_speed(&mut self) {
        let example = examples::origin(self.run.session.scenario());
        // On the map it is twice as fast, because there the meters matter more than single messages.
        let ways_per_second = if self.run.has_sites() { 8.0 } else { 4.0 };
        let by_distance =
            (ways_per_second * longest_way(&self.run.session, &self.run.frame).as_ms()).max(SLOWEST_MS);
        self.play_at(example.map_or(by_distance, |example| example.ms_per_second as f64) / 1_000.0);
    }

    /// A new cluster on the map is met at work: it has a leader, and has given its first answers.
    pub(crate) fn warm_up(&mut self) {
        if self.run.has_sites() {
            let until = Time::ZERO + templates::longest_delay(self.run.session.scenario()) * WARM_UP;
            self.run.session.seek(until, SEEK);
            self.rewritten();
        }
    }

    pub fn choose_speed(&mut self, speed: usize) {
        self.clock.speed = speed.min(SPEEDS.len() - 1);
    }

    pub fn change_speed(&mut self, by: i32) {
        self.choose_speed(self.clock.speed.saturating_add_signed(by as isize));
        self.say(units::speed(SPEEDS[self.clock.speed]));
    }

    /// Moves the playhead to an instant that was played before.
    pub fn scrub(&mut self, to: Time) {
        self.scrub_anywhere(to.min(self.run.session.horizon().max(self.run.session.now())));
    }

    pub fn scrub_anywhere(&mut self, to: Time) {
        if self.allows(Lock::Time) {
            self.stand_at(to);
        }
    }

    pub(crate) fn stand_at(&mut self, to: Time) {
        (self.clock.playing, self.clock.rebuilding) = (false, true);
        self.clock.remainder = 0.0;
        // The next frames do the rest.
        self.run.session.seek(to, SEEK);
        self.refresh();
    }

    /// Moves the playhead by hundredths of the time bar.
    pub fn nudge(&mut self, by: i32) {
        let step = (self.run.session.horizon().0 / 100).max(1_000_000) as i64;
        let to = self.run.session.now().0.saturating_add_signed(step * i64::from(by));
        self.scrub(Time(to));
        self.say(units::playhead(self.run.session.now()));
    }

    pub fn undo(&mut self) {
        if !self.page.route.is_chapter() && self.retrace(true) {
            self.say(texts::UNDONE);
        }
    }

    pub fn redo(&mut self) {
        if self.retrace(false) {
            self.say(texts::REDONE);
        }
    }

    pub fn toggle_easing(&mut self) {
        self.clock.easing.toggle();
    }

    /// One step of the chosen stride. In a comparison, the run with the next event decides, and the other follows.
    pub fn step(&mut self) {
        if self.is_behind() {
            return self.on_side(Side::B, |lab| {
                lab.step_here();
                lab.level();
            });
        }
        self.step_here();
    }

    fn step_here(&mut self) {
        self.clock.playing = false;
        if self.clock.rebuilding {
            return;
        }
        if !self.run.session.step_by(self.clock.stride) {
            let words = if self.run.session.is_full() {
                texts::RUN_ENDS_HERE
            } else {
                match self.clock.stride {
                    Stride::Event => texts::NOTHING_MORE,
                    Stride::Message => texts::NO_MESSAGE,
                    Stride::Operation => texts::NO_OPERATION,
                }
            };
            self.notice(Tone::Plain, words);
        }
        self.stepped();
    }

    pub fn step_back(&mut self) {
        if !self.allows(Lock::Time) {
            return;
        }
        self.clock.playing = false;
        self.clock.rebuilding = false;
        if !self.run.session.step_back(self.clock.stride) {
            self.say(texts::START_OF_RUN);
        }
        self.stepped();
    }

    fn stepped(&mut self) {
        self.clock.remainder = 0.0;
        self.refresh();
        self.say(self.caption());
    }

    pub fn go_to(&mut self, event: EventId) {
        if !self.allows(Lock::Time) {
            return;
        }
        self.clock.playing = false;
        self.clock.rebuilding = false;
        if self.run.session.seek_event(event) {
            self.run.selected = Some(Selected::Event(event));
        }
        self.stepped();
    }

    /// Single events are told to those who ask for them.
    pub fn has_caption(&self) -> bool {
        let asks = self.shown.steps || self.shown.dock.is_some() || self.run.pointed_message().is_some();
        let has_news = self.clock.rebuilding || self.bookmark_here().is_some();
        !self.present.on && (!self.is_calm() || !self.clock.playing && (asks || has_news))
    }

    pub fn caption(&self) -> String {
        if self.clock.rebuilding {
            return texts::replaying(units::percent(libm::floor(self.replayed() * 100.0) / 100.0));
        }
        if let Some(caption) = self.bookmark_here().filter(|_| !self.clock.playing) {
            return caption.to_owned();
        }
        if let Some(flight) = self.run.pointed_message().and_then(|message| self.flight(message)) {
            let carried = match self.carried(flight) {
                carried if carried.is_empty() => String::new(),
                carried => texts::runs::carrying(&carried),
            };
            return texts::runs::message(self.message_words(flight), &carried, self.arrival(flight));
        }
        let machine = self.run.session.cluster();
        if self.clock.playing && SPEEDS[self.clock.speed].0 > WORDS_UP_TO_MS * 1_000_000 {
            let succeeded =
                machine.history().operations.iter().filter(|operation| operation.outcome.is_success());
            let reads = succeeded.clone().filter(|operation| operation.call.kind() == CallKind::Read).count();
            let writes = units::count((succeeded.count() - reads) as u64, texts::runs::WRITE);
            return texts::runs::answered_so_far(units::count(reads as u64, texts::runs::READ), writes);
        }
        let playing = self.clock.playing;
        let worth_telling = |kind: EventKind| {
            !playing
                || matches!(
                    kind,
                    EventKind::Returned { .. } | EventKind::Acted { .. } | EventKind::Noted { .. }
                )
        };
        let event = machine
            .trace()
            .numbered(0)
            .rev()
            .take(2_000)
            .find(|(_, event)| worth_telling(event.kind) && self.run.is_in_sight(event));
        let Some((id, event)) = event else { return texts::runs::NOTHING_YET.to_owned() };
        let mut text = self.run.event_words(id);
        // Other events start with the name of a node or client, which keeps its case.
        if let (EventKind::Acted { .. }, Some(first)) = (event.kind, text.get_mut(..1)) {
            first.make_ascii_uppercase();
        }
        text + "."
    }
}
