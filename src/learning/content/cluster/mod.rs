//! Plays a scene on the lab's cluster (a guided run).
//!
//! A [`Guide`] holds the user's progress and the values measured so far, as plain data. It doesn't own the runs: a press
//! returns a [`RunUpdate`], which the lab applies.

pub mod column;
pub mod curves;
pub mod table;

use std::collections::BTreeMap;

use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template::Value;
use netsplit_scenario::format::read;
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::link::packing;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::model::limits;
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use crate::dialogue::{Dialogue, Press};
use crate::player::progress::{Progress, Transition};
use crate::scene::{Beat, Cue, Pace, Scene};

/// Marks a measure of the second run.
pub(crate) const SECOND: &str = "b.";

/// The user's progress in a guided run.
#[derive(Clone, Debug, PartialEq)]
pub struct Guide {
    progress: Progress,
    /// Settings of the only knob that were tried.
    tried: Vec<usize>,
    /// When the beat begins and ends, in its run's time.
    from: Time,
    until: Time,
    /// Whether the beat was seen to its end.
    ended: bool,
    /// By measure and beat.
    measured: BTreeMap<String, Value>,
}

impl Default for Guide {
    fn default() -> Self {
        Self {
            progress: Progress::at(0, true, None),
            tried: Vec::new(),
            from: Time::ZERO,
            until: Time::ZERO,
            ended: false,
            measured: BTreeMap::new(),
        }
    }
}

/// The changes to the lab's runs that a press asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum RunUpdate {
    /// Shows the set-up that a question is about, and lets no time pass.
    Show(RunSetup),
    /// Applies the set-up and then the actions to each run, and plays at `speed` seconds of the run per second.
    Play { setup: RunSetup, actions: Vec<StepAction>, speed: f64 },
    /// Plays again from where the beat began.
    Replay { speed: f64 },
    /// Jumps to the end of the beat.
    SkipTo(Time),
}

/// The state in which a beat begins.
#[derive(Clone, Debug, PartialEq)]
pub struct RunSetup {
    /// New runs: one, or two side by side. If it is empty, the current runs continue.
    pub runs: Vec<Scenario>,
    given: Vec<StepAction>,
}

impl RunSetup {
    /// The beat's `given` actions, without those that were just applied for its question.
    pub fn missing_actions(&self, session: &Session) -> Vec<StepAction> {
        let (script, now) = (&session.scenario().script, session.now());
        let is_missing =
            |action: &&StepAction| !script.iter().any(|step| step.at == now && step.action == **action);
        self.given.iter().filter(is_missing).cloned().collect()
    }
}

type Stored =
    (usize, bool, Option<usize>, Vec<usize>, [u64; 2], bool, Vec<(String, f64)>, Vec<(String, String)>);

impl Guide {
    /// At a beat, trying one setting.
    pub(crate) fn at(beat: usize, tried: Option<usize>) -> Self {
        Self {
            progress: Progress::at(beat, false, None),
            tried: tried.into_iter().collect(),
            ..Self::default()
        }
    }

    fn staged_beat<'a>(&self, scene: &'a Scene) -> &'a Beat {
        &scene.beats[self.progress.staged_beat(scene)]
    }

    /// Whether the beat begins a run of its own.
    pub(crate) fn begins(&self, scene: &Scene) -> bool {
        let beat = self.staged_beat(scene);
        beat.again || beat.change.is_some() || !beat.option.is_empty() || beat.cue == Cue::Try
    }

    /// The scenarios that a beat begins with: the scene's run with the changes of the beat and of the setting that is
    /// tried.
    pub fn runs(&self, scene: &Scene) -> Result<Vec<Scenario>, Vec<Problem>> {
        let beat = self.staged_beat(scene);
        let setting = self.setting(scene);
        let changes = setting.and_then(|setting| setting.change.as_ref()).into_iter().chain(&beat.change);
        let without: Vec<&str> = beat.without.iter().map(String::as_str).collect();
        let mut run = scene.run.clone();
        run.remove_endpoints(&without);
        changes.cloned().for_each(|change| run.merge(change));
        let scenario = |tree: &Tree| {
            let mut scenario = read::scenario(tree)?;
            scenario.title.clone_from(&scene.title);
            scenario.note.clone_from(&scene.task);
            match setting.and_then(|setting| setting.wear).or(scene.wear) {
                Some(wear) => scenario.with_wear(&wear).map_err(|problem| vec![problem]),
                None => Ok(scenario),
            }
        };
        let mut runs = vec![scenario(&run)?];
        if let Some(beside) = &scene.beside {
            run.merge(beside.clone());
            runs.push(scenario(&run)?);
        }
        Ok(runs)
    }

    fn setting<'a>(&self, scene: &'a Scene) -> Option<&'a crate::scene::Setting> {
        if let Some((knob, option)) = scene.option(&self.staged_beat(scene).option) {
            return Some(&scene.knobs[knob].options[option]);
        }
        let is_tried = scene.beats[self.progress.beat()].cue == Cue::Try;
        scene.knobs.first()?.options.get(*self.tried.last().filter(|_| is_tried)?)
    }

    /// The name by which measures refer to the current beat.
    fn name<'a>(&self, scene: &'a Scene) -> &'a str {
        self.setting(scene).map_or(&scene.beats[self.progress.beat()].name, |setting| &setting.name)
    }

    /// Handles a press. `None` if the runs don't change.
    pub fn press(&mut self, scene: &Scene, press: Press) -> Result<Option<RunUpdate>, Vec<Problem>> {
        let beat = &scene.beats[self.progress.beat()];
        let update = match press {
            Press::Go if self.progress.waits() && beat.cue == Cue::Try => return Ok(None),
            Press::Try(option) if beat.cue == Cue::Try && (self.progress.waits() || self.ended) => {
                self.tried.retain(|tried| *tried != option);
                self.tried.push(option);
                self.progress.set_waiting(false);
                self.start(scene)?
            }
            // Starting over discards the user's own actions.
            Press::Again if self.ended && beat.act.until.is_some() => self.start(scene)?,
            Press::Again if self.ended => {
                self.ended = false;
                RunUpdate::Replay { speed: speed(beat) }
            }
            _ => match self.progress.press(scene, press, self.ended) {
                // The question has shown the beat's run already, and the user may have acted on it.
                Some(Transition::Play) if matches!(beat.cue, Cue::Press(_)) => {
                    let setup = RunSetup { runs: Vec::new(), given: beat.given.clone() };
                    RunUpdate::Play { setup, actions: beat.act.actions.clone(), speed: speed(beat) }
                }
                Some(Transition::Play | Transition::Enter) => self.start(scene)?,
                Some(Transition::Skip) => RunUpdate::SkipTo(self.until),
                None => return Ok(None),
            },
        };
        Ok(Some(update))
    }

    /// The first beat always has new runs.
    pub fn setup(&self, scene: &Scene) -> Result<RunSetup, Vec<Problem>> {
        let is_new = self.begins(scene) || *self == Self::default();
        let runs = if is_new { self.runs(scene)? } else { Vec::new() };
        Ok(RunSetup { runs, given: self.staged_beat(scene).given.clone() })
    }

    /// Sets up the beat, and plays it unless it waits for a cue.
    fn start(&mut self, scene: &Scene) -> Result<RunUpdate, Vec<Problem>> {
        let (beat, setup) = (&scene.beats[self.progress.beat()], self.setup(scene)?);
        self.ended = false;
        if self.progress.waits() {
            return Ok(RunUpdate::Show(setup));
        }
        Ok(RunUpdate::Play { setup, actions: beat.act.actions.clone(), speed: speed(beat) })
    }

    /// The beat begins at this instant of its run.
    pub fn begin(&mut self, scene: &Scene, now: Time) {
        // Older measures under this name are out of date.
        let name = format!("@{}", self.name(scene));
        self.measured.retain(|key, _| !key.ends_with(&name));
        self.from = now;
        self.until = (now + scene.beats[self.progress.beat()].act.lasts).min(limits::TIME);
    }

    /// The node from whose point of view the beat is shown. A waiting beat uses that of the previous beat.
    pub fn viewpoint(&self, scene: &Scene) -> Option<NodeId> {
        let place =
            if self.progress.waits() { self.progress.beat().saturating_sub(1) } else { self.progress.beat() };
        scene.beats[place].eyes
    }

    /// The actions of the waiting beat. The user may perform them instead of pressing the button.
    pub fn pending_actions<'a>(&self, scene: &'a Scene) -> Vec<&'a Action> {
        let beat = &scene.beats[self.progress.beat()];
        let next = if self.progress.waits() {
            Some(beat)
        } else {
            scene.beats.get(self.progress.beat() + 1).filter(|_| self.ended)
        };
        // A run of the next beat's own isn't on the map yet.
        let continues = |beat: &Beat| !beat.again && beat.change.is_none() && beat.option.is_empty();
        let next = next
            .filter(|beat| matches!(beat.cue, Cue::Press(_)) && (self.progress.waits() || continues(beat)));
        let actions = next.iter().flat_map(|beat| &beat.act.actions);
        actions
            .filter_map(|step| if let StepAction::Do(action) = step { Some(action) } else { None })
            .collect()
    }

    /// Whether a measure no longer changes, because its beat is not the one that plays.
    pub fn is_settled(&self, scene: &Scene, measure: &Measure) -> bool {
        self.ended || self.progress.waits() || measure.beat != self.name(scene)
    }

    pub fn waits(&self) -> bool {
        self.progress.waits()
    }

    /// Seconds of the run per second, for the current beat.
    pub fn speed(&self, scene: &Scene) -> f64 {
        speed(&scene.beats[self.progress.beat()])
    }

    pub fn starts_at(&self) -> Time {
        self.from
    }

    /// How far the runs may go; `None` while the scene waits for a press.
    pub fn runs_until(&self) -> Option<Time> {
        (!self.progress.waits() && !self.ended).then_some(self.until)
    }

    /// Measures the first or the second run as it is now.
    pub fn measure(&mut self, scene: &Scene, session: &mut Session, is_second: bool) {
        if self.progress.waits() || session.is_replaying() || session.now() > self.until {
            return;
        }
        let name = self.name(scene);
        let asked = scene.measures.iter().filter(|measure| measure.beat.is_empty() || measure.beat == name);
        let mut window = Window::since(session, self.from);
        for measure in asked {
            let own = measure.name.strip_prefix(SECOND);
            if own.is_some() != is_second {
                continue;
            }
            match window.value(own.unwrap_or(&measure.name)) {
                Some(value) => self.measured.insert(key(measure, name), value),
                None => self.measured.remove(&key(measure, name)),
            };
        }
    }

    /// Stores a measure of the current beat that only the lab can take.
    pub fn keep(&mut self, scene: &Scene, measure: &str, text: String) {
        self.measured.insert(format!("{measure}@{}", self.name(scene)), Value::Text(text));
    }

    /// The text that [`Self::keep`] stored in the beat of this name.
    pub fn kept(&self, measure: &str, beat: &str) -> Option<&str> {
        match self.measured.get(&format!("{measure}@{beat}"))? {
            Value::Text(text) => Some(text),
            Value::Number(_) => None,
        }
    }

    /// Whether the user is free to act until the beat's goal is reached.
    pub fn is_task(&self, scene: &Scene) -> bool {
        !self.progress.waits() && !self.ended && scene.beats[self.progress.beat()].act.until.is_some()
    }

    /// Ends a task if the latest measurements meet its goal. Returns whether it has just ended.
    pub fn check_task(&mut self, scene: &Scene) -> bool {
        let until = scene.beats[self.progress.beat()].act.until.as_ref();
        let ends = self.is_task(scene) && until.is_some_and(|until| self.dialogue(scene).holds(until));
        self.ended |= ends;
        ends
    }

    /// Notes how far the runs have come. Returns whether the beat has just ended.
    pub fn advance_to(&mut self, now: Time) -> bool {
        let ends = !self.progress.waits() && !self.ended && now >= self.until;
        self.ended |= ends;
        ends
    }

    pub fn dialogue<'a>(&'a self, scene: &'a Scene) -> Dialogue<'a> {
        let name = self.name(scene);
        let measured = move |measure: &Measure| self.measured.get(&key(measure, name)).cloned();
        Dialogue {
            tried: self.tried.clone(),
            ..self.progress.dialogue(scene, self.ended, Box::new(measured))
        }
    }

    /// Serialises it for browser storage.
    pub fn write(&self) -> String {
        let (mut numbers, mut words) = (Vec::new(), Vec::new());
        for (name, value) in &self.measured {
            match value {
                Value::Number(number) => numbers.push((name.clone(), *number)),
                Value::Text(text) => words.push((name.clone(), text.clone())),
            }
        }
        let (progress, window) = (self.progress, [self.from.0, self.until.0]);
        let stored: Stored = (
            progress.beat(),
            progress.waits(),
            progress.bet(),
            self.tried.clone(),
            window,
            self.ended,
            numbers,
            words,
        );
        packing::write(&stored)
    }

    /// `None` for anything that [`Guide::write`] did not write.
    pub fn read(word: &str) -> Option<Self> {
        let (beat, waits, bet, tried, window, ended, numbers, words): Stored = packing::read(word)?;
        let [from, until] = window.map(|ns| Time(ns).min(limits::TIME));
        let numbers = numbers.into_iter().map(|(name, number)| (name, Value::Number(number)));
        let words = words.into_iter().map(|(name, text)| (name, Value::Text(text)));
        let progress = Progress::at(beat, waits, bet);
        Some(Self { progress, tried, from, until, ended, measured: gathered(numbers.chain(words)) })
    }

    /// Whether it is valid for this scene. It may have been stored for an older version.
    pub fn fits(&self, scene: &Scene) -> bool {
        let options = scene.knobs.first().map_or(0, |knob| knob.options.len());
        self.progress.beat() < scene.beats.len() && self.tried.iter().all(|tried| *tried < options)
    }
}

/// Seconds of the run per second.
fn speed(beat: &Beat) -> f64 {
    match beat.act.pace {
        Pace::Whole(seconds) => beat.act.lasts.as_ms() / 1000.0 / seconds,
        Pace::Flight(_) => 1.0,
    }
}

/// The name of a measure with its beat; by default the one that plays.
fn key(measure: &Measure, played: &str) -> String {
    let beat = if measure.beat.is_empty() { played } else { &measure.beat };
    format!("{}@{beat}", measure.name)
}
