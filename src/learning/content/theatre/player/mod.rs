//! Plays a drawn scene beat by beat. It handles presses, starts and records the runs, and tracks the time on screen.

mod controls;
mod drag;
pub(crate) mod rows;
pub(crate) mod view;

use std::rc::Rc;

use netsplit_scenario::Problem;
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::time::Span;

use crate::dialogue::{Button, Dialogue, Press};
use crate::player::bundle::Bundle;
use crate::player::playthrough::Performer;
use crate::player::progress::{Progress, Transition};
use crate::scene::{Act, Beat, Cue, Scene, Setting};
use crate::texts;
use crate::theatre::drawing::{Facts, Keeps};
use crate::theatre::recorder::Recorder;
use crate::theatre::recording::{Call, Recording, Reply, Snapshot};

/// Seconds until the background starts over.
const IDLE_S: f64 = 2.2;
/// Seconds that people take to walk.
const WALK_S: f64 = 0.8;

pub struct Player {
    scene: Rc<Scene>,
    bundle: &'static Bundle,
    recorder: Recorder,
    progress: Progress,
    recording: Recording,
    /// The position in the recording, in seconds.
    seconds: f64,
    /// While it waits: the run in the background, and how many of its acts are done.
    idle: Option<(Recorder, usize)>,
    /// The index of the buyer that the reader picked, among the beat's.
    buyer: usize,
    pub(crate) drag: drag::Drag,
    pub(crate) rows: rows::Rows,
    /// By knob.
    pub(crate) set: Vec<usize>,
    ways: Vec<Attempt>,
    /// How many coins are left.
    coins: u32,
    /// How many coins were refused, and the knob that has just refused one.
    pub(crate) bounces: u32,
    pub(crate) bounced: Option<usize>,
    /// The longest answer so far, in milliseconds.
    pub(crate) longest: f64,
    /// The calls of a person who waits for every answer.
    pub(crate) calls: Vec<Call>,
    /// Whether nothing moves; then messages leave a line.
    pub(crate) still: bool,
    /// If the scene asks for something that can't be done.
    problem: Option<Problem>,
}

/// The result of one setting of the knobs.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// By knob.
    pub set: Vec<usize>,
    /// The index of the beat that played it.
    pub beat: usize,
    pub recording: Rc<Recording>,
}

impl Attempt {
    pub fn end(&self) -> &Snapshot {
        &self.recording.snapshots[self.recording.snapshots.len() - 1]
    }
}

impl Player {
    /// Panics if the scene's run can't begin; packing has checked that.
    pub fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self {
        let recorder =
            Recorder::new(&scene, bundle.protocols, [], []).unwrap_or_else(|problems| panic!("{problems:?}"));
        let set = vec![0; scene.knobs.len()];
        let mut player = Self {
            recorder,
            progress: Progress::new(&scene),
            recording: Recording::default(),
            seconds: 0.0,
            idle: None,
            buyer: 0,
            drag: drag::Drag::default(),
            rows: rows::Rows::default(),
            set,
            ways: Vec::new(),
            coins: 0,
            bounces: 0,
            longest: 0.0,
            calls: Vec::new(),
            bounced: None,
            still: false,
            problem: None,
            scene,
            bundle,
        };
        player.prepare();
        player
    }

    pub fn scene(&self) -> &Rc<Scene> {
        &self.scene
    }

    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// How long the recording has been playing.
    pub fn seconds(&self) -> f64 {
        self.seconds
    }

    /// Whether the result of the run on the stage stays, to be compared with others.
    fn is_kept(&self) -> bool {
        let beat = self.staged_beat();
        let keeps = self.scene.below.keeps != Keeps::Nothing;
        beat.sets_knobs() || keeps && beat.act.lasts > Span::ZERO
    }

    pub fn is_over(&self) -> bool {
        self.has_ended() && self.progress.beat() + 1 == self.scene.beats.len()
    }

    /// The payload that opens the shown run in the lab.
    pub fn link(&self) -> Option<String> {
        let told = self.recording.snapshots.last().map_or(&[][..], |snapshot| &snapshot.people);
        let seats = || {
            told.iter()
                .filter_map(|person| if let Reply::Yours(seat) = person.told { Some(seat) } else { None })
        };
        let is_twice = seats().any(|seat| seats().filter(|other| *other == seat).count() > 1);
        self.recorder.link(&format!("{}{}", texts::IN_THE_LAB, if is_twice { texts::SOLD_TWICE } else { "" }))
    }

    pub(crate) fn beat(&self) -> &Beat {
        &self.scene.beats[self.progress.beat()]
    }

    /// See [`Progress::staged_beat`].
    pub(crate) fn staged_beat(&self) -> &Beat {
        &self.scene.beats[self.progress.staged_beat(&self.scene)]
    }

    fn begins_run(&self) -> bool {
        self.staged_beat().again || self.staged_beat().sets_knobs()
    }

    /// Whether all of this beat has been shown.
    pub(crate) fn has_ended(&self) -> bool {
        // The result of a drag follows the handle, even though the run's messages are still in flight.
        !self.progress.waits() && (self.is_dragging() || self.seconds >= self.recording.ends)
    }

    /// Returns false, and does nothing, if the press isn't possible now.
    pub fn press(&mut self, press: Press) -> bool {
        match press {
            Press::Go if self.is_over() && self.scene.is_play => {
                self.prepare_again();
                self.play();
            }
            Press::Try(place) if self.is_dragging() => return self.drag_to(place),
            Press::Try(row) if self.rows_to_place().any(|(index, _)| index == row) => self.place_row(row),
            Press::Try(buyer) if self.buy_label().is_some() && buyer < self.beat().act.buy.len() => {
                self.buyer = buyer;
                self.play();
            }
            Press::Try(option)
                if self.beat().cue == Cue::Try
                    && (self.progress.waits() || self.has_ended())
                    && option < self.settings_to_try() =>
            {
                self.set = vec![option];
                self.prepare_again();
                self.play();
            }
            Press::Try(option)
                if self.can_slide() && option < self.settings_to_try() && self.set != [option] =>
            {
                self.set = vec![option];
                self.prepare_again();
            }
            Press::Other if self.can_turn() => {
                if let Some(set) = self.untried() {
                    self.set = set;
                    self.prepare_again();
                    self.play();
                }
            }
            Press::Knob(knob) if self.can_turn() => {
                let options = self.scene.knobs.get(knob).map_or(1, |knob| knob.options.len());
                let Some(set) = self.set.get_mut(knob) else { return false };
                if let Cue::Spend(_) = self.scene.beats[self.progress.beat()].cue {
                    self.bounced = (*set + 1 >= options).then_some(knob);
                    self.bounces += u32::from(self.bounced.is_some());
                    if self.bounced.is_none() {
                        *set += 1;
                        self.coins -= 1;
                        self.spent();
                    }
                } else {
                    *set = (*set + 1) % options;
                    self.prepare_again();
                }
            }
            Press::Spend => {
                let knobs = self.scene.knobs.iter().zip(&self.set).enumerate();
                let least =
                    knobs.filter(|(_, (knob, _))| knob.options.len() > 1).min_by_key(|(_, (_, set))| **set);
                if let Some((knob, _)) = least {
                    return self.press(Press::Knob(knob));
                }
            }
            Press::Again if self.has_ended() => self.seconds = 0.0,
            _ => match self.progress.press(&self.scene, press, self.has_ended()) {
                Some(Transition::Play) => self.play(),
                Some(Transition::Enter) => self.prepare(),
                Some(Transition::Skip) => self.settle(),
                None => return false,
            },
        }
        true
    }

    /// Lets time pass. Returns in how many seconds something changes by itself: 0 while something moves.
    pub fn tick(&mut self, seconds: f64) -> Option<f64> {
        self.seconds += seconds;
        let next = self.continues_at();
        // Allows for rounding, so that a tiny remainder doesn't need another timer.
        if next.is_some_and(|at| self.seconds >= at - 1e-6) {
            if self.idle.is_some() {
                self.idle_on();
            } else {
                self.advance();
            }
            return Some(0.0);
        }
        let moves = self.seconds < self.recording.ends.max(WALK_S)
            && !(self.progress.waits()
                && self.idle.is_none()
                && !self.is_dragging()
                && self.seconds >= WALK_S);
        if moves { Some(0.0) } else { next.map(|at| at - self.seconds) }
    }

    /// When the next beat begins by itself, or the background goes on.
    fn continues_at(&self) -> Option<f64> {
        if let Some((_, acts)) = &self.idle {
            let last = *acts == self.beat().meanwhile.len();
            return Some(self.recording.ends + if last { IDLE_S } else { 0.0 });
        }
        self.dialogue().continues_by_itself().then_some(self.recording.ends)
    }

    fn settings_to_try(&self) -> usize {
        self.scene.knobs.first().map_or(0, |knob| knob.options.len())
    }

    /// Every combination of settings.
    pub(crate) fn all_settings(&self) -> impl Iterator<Item = Vec<usize>> {
        let options: Vec<usize> = self.scene.knobs.iter().map(|knob| knob.options.len()).collect();
        (0..options.iter().product()).map(move |mut number: usize| {
            let digit = |options: &usize| {
                let set = number % options;
                number /= options;
                set
            };
            options.iter().map(digit).collect()
        })
    }

    /// A combination that was not tried yet.
    fn untried(&self) -> Option<Vec<usize>> {
        self.all_settings().find(|set| self.ways.iter().all(|way| way.set != *set))
    }

    /// Shows the end at once, for people who prefer no motion.
    pub fn skip(&mut self) {
        self.still = true;
        self.seconds = self.seconds.max(self.recording.ends);
    }

    /// Jumps to the next moment at which the scene waits for the reader.
    pub(crate) fn settle(&mut self) {
        while self.idle.is_none() {
            self.seconds = self.seconds.max(self.recording.ends).max(WALK_S);
            if self.continues_at().is_none() {
                break;
            }
            self.advance();
        }
    }

    fn advance(&mut self) {
        self.progress.advance(&self.scene);
        self.prepare();
    }

    /// Returns to the start of the beat, with the knobs as they are now.
    fn prepare_again(&mut self) {
        self.progress.set_waiting(true);
        self.prepare();
    }

    /// Shows the beat's set-up, and plays it unless it waits for a cue.
    fn prepare(&mut self) {
        let scene = Rc::clone(&self.scene);
        self.idle = None;
        let (beat, staged) =
            (&scene.beats[self.progress.beat()], &scene.beats[self.progress.staged_beat(&scene)]);
        if let Some((knob, option)) = scene.option(&staged.option) {
            self.set[knob] = option;
        }
        if self.is_dragging() {
            return self.prepare_drag();
        }
        self.rows = rows::Rows::default();
        if !beat.rows.is_empty() {
            return self.show_rows();
        }
        let begins_run = self.begins_run();
        if begins_run {
            self.begin(staged, None);
        }
        if self.can_slide() {
            // The result follows the handle without a delay.
            self.play();
            self.seconds = self.recording.ends;
            return;
        }
        if let Cue::Spend(coins) = beat.cue {
            self.coins = coins;
            self.spent();
            return;
        }
        if begins_run {
            self.calls.clear();
        }
        // First as it was, then as it is, so that the change can be seen. A new run keeps nothing of the old one.
        let before = self.recording.snapshots.last().filter(|_| !begins_run).cloned();
        self.show(&Act::default());
        if let Some(before) = before {
            self.recording.snapshots.insert(0, before);
            self.recording.starts.insert(0, 0.0);
        }
        if !self.progress.waits() {
            self.play();
        } else if !beat.meanwhile.is_empty() {
            self.idle_on();
        }
    }

    fn begin(&mut self, beat: &Beat, last: Option<&Tree>) {
        match self.run(beat, last) {
            Ok(recorder) => self.recorder = recorder,
            Err(problems) => self.problem = problems.into_iter().next(),
        }
    }

    /// A new run with the changes of the beat, of the knobs and of `last`.
    fn run(&self, beat: &Beat, last: Option<&Tree>) -> Result<Recorder, Vec<Problem>> {
        let settings = || self.settings_now().filter(|_| !beat.plain);
        let changes = settings().filter_map(|setting| setting.change.as_ref());
        let given = settings().flat_map(|setting| &setting.actions).chain(&beat.given);
        let wear = settings().find_map(|setting| setting.wear);
        let mut scene = Scene { wear: wear.or(self.scene.wear), ..(*self.scene).clone() };
        scene.run.remove_endpoints(&beat.without.iter().map(String::as_str).collect::<Vec<_>>());
        Recorder::new(&scene, self.bundle.protocols, changes.chain(&beat.change).chain(last), given)
    }

    fn settings_now(&self) -> impl Iterator<Item = &Setting> {
        self.scene.knobs.iter().zip(&self.set).map(|(knob, set)| &knob.options[*set])
    }

    /// Shows at once what a spent coin changed. After the last one the beat is over.
    fn spent(&mut self) {
        let scene = Rc::clone(&self.scene);
        let beat = &scene.beats[self.progress.beat()];
        self.begin(beat, None);
        self.show(&beat.act);
        self.seconds = self.recording.ends;
        self.progress.set_waiting(self.coins > 0);
    }

    /// The cue was given.
    fn play(&mut self) {
        let scene = Rc::clone(&self.scene);
        let beat = &scene.beats[self.progress.beat()];
        if self.is_dragging() {
            self.drag_to(beat.drag.len() - 1);
            return;
        }
        if !beat.rows.is_empty() {
            self.begin_with_rows(&beat.rows);
        }
        if self.idle.take().is_some() {
            // The background was another run.
            self.recording = Recording::default();
        }
        self.progress.set_waiting(false);
        let mut act = beat.act.clone();
        if beat.picks_buyer {
            act.buy = act.buy.get(self.buyer).copied().into_iter().collect();
        }
        if let Cue::Cut(a, b) = beat.cue {
            act.actions.insert(0, StepAction::Do(Action::Cut(a, b)));
        }
        if let Some(setting) = self.settings_now().find(|setting| !setting.own.is_empty()) {
            act.own.clone_from(&setting.own);
        }
        if let Cue::Bet(_) = beat.cue {
            act.seat = self.picked();
        }
        act.later = self.settings_now().map(|setting| setting.later).fold(act.later, Span::max);
        if scene.below.needs(Facts::EveryResponse) && act != Act::default() {
            let waits = self
                .run(beat, Some(&no_timeout(&scene)))
                .and_then(|mut recorder| recorder.record(&act).map_err(|problem| vec![problem]));
            self.calls = waits.map_or_else(|_| Vec::new(), |recording| recording.calls);
        }
        self.show(&act);
        if self.is_kept() {
            // Without knobs, each beat counts as its own attempt.
            let is_beat = scene.below.keeps == Keeps::Beats && !beat.sets_knobs();
            let set = if is_beat { vec![self.progress.beat()] } else { self.set.clone() };
            self.ways.retain(|way| way.set != set);
            self.ways.push(Attempt {
                set,
                beat: self.progress.beat(),
                recording: Rc::new(self.recording.clone()),
            });
        }
    }

    fn show(&mut self, act: &Act) {
        match self.recorder.record(act) {
            Ok(recording) => {
                let parts = recording.snapshots.iter().rev().find_map(|snapshot| snapshot.parts);
                self.longest = self.longest.max(parts.map_or(0.0, |parts| parts.all().iter().sum()));
                self.recording = recording;
            }
            Err(problem) => self.problem = Some(problem),
        }
        self.seconds = 0.0;
    }

    /// Shows the next act in the background; after the last it starts over.
    fn idle_on(&mut self) {
        let scene = Rc::clone(&self.scene);
        let beat = &scene.beats[self.progress.beat()];
        let running = self.idle.take().filter(|(_, done)| *done < beat.meanwhile.len());
        let running = running.or_else(|| {
            Some((Recorder::new(&scene, self.bundle.protocols, &beat.change, &beat.given).ok()?, 0))
        });
        let Some((mut recorder, done)) = running else { return };
        if let Ok(recording) = recorder.record(&beat.meanwhile[done]) {
            self.recording = recording;
            self.seconds = 0.0;
        }
        self.idle = Some((recorder, done + 1));
    }
}

impl Performer for Player {
    fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self {
        Self::new(scene, bundle)
    }

    fn dialogue(&self) -> Dialogue<'_> {
        self.dialogue()
    }

    fn sentence(&self) -> String {
        self.sentence()
    }

    fn buttons(&self) -> Vec<Button> {
        self.buttons()
    }

    fn press(&mut self, press: Press) -> bool {
        self.press(press)
    }

    fn tick(&mut self, seconds: f64) -> Option<f64> {
        self.tick(seconds)
    }

    fn skip(&mut self) {
        self.skip();
    }

    fn settle(&mut self) {
        self.settle();
    }

    fn link(&self) -> Option<String> {
        self.link()
    }

    /// The start page's run opens by watching its seat.
    fn lab_view(&self) -> String {
        if self.scene.slug == "start" { format!("?key={}", self.recorder.seat() + 1) } else { String::new() }
    }
}

/// A change that makes the first person wait for every answer.
fn no_timeout(scene: &Scene) -> Tree {
    let name = ("name".to_owned(), Value::Text(scene.people[0].name.clone()).into());
    let timeout = ("timeout_ms".to_owned(), Value::Integer(60_000).into());
    let client = Value::Table(vec![name, timeout]).into();
    Value::Table(vec![("clients".to_owned(), Value::List(vec![client]).into())]).into()
}
