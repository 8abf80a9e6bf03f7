//! Plays a diagram scene beat by beat. Every edit of the reader replays the run.

use std::rc::Rc;

use netsplit_diagram::draw::Target;
use netsplit_diagram::draw::chart::Chart;
use netsplit_diagram::edit::{Choice, Grip, Handle, Menu};
use netsplit_diagram::outcomes::{self, Stretch, Tone};
use netsplit_diagram::{Overlay, View};
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::template::Value;
use netsplit_scenario::format::read;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::Step;
use netsplit_scenario::{Problem, Scenario};
use netsplit_sim::ids::MessageId;
use netsplit_sim::time::{Span, Time};

use super::hint::{self, Hint};
use super::measures::{Values, value};
use super::run::{Context, Run};
use super::setup::{self, Outcome, Setup, Switch};
use super::sheet::Sheet;
use super::{chart, marks, texts};
use crate::dialogue::{Button, Dialogue, Press};
use crate::player::bundle::Bundle;
use crate::player::playthrough::Performer;
use crate::player::progress::{Progress, Transition};
use crate::scene::{Beat, Cue, Scene};

/// The seconds that “now” takes to cross the whole window.
const CROSSING_S: f64 = 3.5;

#[derive(Clone)]
pub struct DiagramPlayer {
    scene: Rc<Scene>,
    bundle: &'static Bundle,
    setups: Rc<[Setup]>,
    progress: Progress,
    /// The beat that began the current run, and that run's script.
    first_beat: usize,
    first_script: Rc<[Step]>,
    /// The right answer, once the goal of a beat is met.
    right: Option<usize>,
    version: Version,
    /// The earlier versions in this beat, for Undo.
    earlier: Vec<Version>,
    /// How far the animation has got.
    shown: Time,
    /// Where the reader has moved “now” to look around. That is no edit, so it lasts only until the next press.
    looked: Option<Time>,
    is_looking: bool,
    /// The arrow that the reader has tapped.
    selected: Option<Target>,
    /// The hint that the reader has asked for in this beat, with the number of edits at that time.
    hint: Option<(Hint, usize)>,
    is_map: bool,
    chart: Option<Rc<Chart>>,
    drag: Option<Drag>,
    strip: Option<(Handle, Vec<Stretch>)>,
    /// The measures at the end of each named beat.
    kept: Vec<(String, Values)>,
    /// If the scene asks for something that can't be done.
    pub(super) problems: Vec<Problem>,
}

/// The run as the reader has edited it.
#[derive(Clone)]
struct Version {
    run: Rc<Run>,
    /// The index of the knob's option.
    option: usize,
    /// How many of a chart's points are shown.
    points: usize,
}

#[derive(Clone)]
struct Drag {
    handle: usize,
    before: Version,
    to: Option<Time>,
}

impl DiagramPlayer {
    pub fn start(scene: Rc<Scene>, bundle: &'static Bundle) -> Result<Self, Vec<Problem>> {
        let setups: Rc<[Setup]> = setup::read(&scene)?.into();
        let setup = setups.first().ok_or_else(|| vec![Problem::at("beats", texts::NO_BEATS)])?;
        let context = Context { protocols: bundle.protocols, setup, measures: &[], first_script: &[] };
        let run = Rc::new(context.play(scenario(&scene, 0, 0)?, setup.view.now)?);
        let mut player = Self {
            progress: Progress::new(&scene),
            first_beat: 0,
            first_script: Rc::default(),
            right: None,
            version: Version { run, option: 0, points: 0 },
            earlier: Vec::new(),
            shown: Time::ZERO,
            looked: None,
            is_looking: false,
            selected: None,
            hint: None,
            is_map: false,
            chart: None,
            drag: None,
            strip: None,
            kept: Vec::new(),
            problems: Vec::new(),
            scene,
            bundle,
            setups,
        };
        player.prepare();
        Ok(player)
    }

    pub fn setup(&self) -> &Setup {
        &self.setups[self.progress.beat()]
    }

    /// The run, with the reader's edits.
    pub fn scenario(&self) -> &Scenario {
        &self.version.run.scenario
    }

    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// The current beat with another script. `None` if that can't be played.
    pub(super) fn with_script(&self, script: Vec<Step>) -> Option<Self> {
        let mut player = self.clone();
        player.replay(Ok(Scenario { script, ..self.scenario().clone() }), self.version.run.view.now);
        player.check_goal();
        player.problems.is_empty().then_some(player)
    }

    fn beat(&self) -> &Beat {
        &self.scene.beats[self.progress.beat()]
    }

    pub(super) fn grips(&self) -> &[Option<Grip>] {
        &self.version.run.grips
    }

    pub(super) fn menus(&self) -> &[Option<Menu>] {
        &self.version.run.menus
    }

    #[cfg(test)]
    pub(super) fn hash(&self) -> u64 {
        self.version.run.hash
    }

    /// The same step, measured only as far as its picture goes.
    #[cfg(test)]
    pub(super) fn cut_off_at_now(&self) -> Self {
        let mut player = self.clone();
        player.replay(Ok(self.scenario().clone()), self.sheet().view.now);
        player
    }

    /// The next x of a chart that doesn't show all its points yet, in a beat with a goal.
    fn next_point(&self) -> Option<(f64, &str)> {
        let chart = self.chart.as_ref().filter(|_| matches!(self.beat().cue, Cue::Goal(_)))?;
        Some((*chart.x.get(self.version.points)?, &chart.titles.0))
    }

    /// A beat that asks for an option offers only that one and the way back, because its caption isn't about any other.
    fn offers(&self, option: usize) -> bool {
        let solution = &self.setup().solution;
        !solution.iter().any(|press| matches!(press, Press::Try(_)))
            || solution.contains(&Press::Try(option))
            || self.earlier.first().is_some_and(|first| first.option == option)
    }

    /// Whether the button that leads to the next beat switches to this option, which then needs no button of its own.
    fn comes_next(&self, option: usize) -> bool {
        let next = self.scene.beats.get(self.progress.beat() + 1).filter(|_| !self.progress.waits());
        next.is_some_and(|next| {
            matches!(next.cue, Cue::Press(_))
                && next.ask.is_empty()
                && self.scene.option(&next.option) == Some((0, option))
        })
    }

    /// Where the animation stops.
    fn target(&self) -> Time {
        let (setup, run, waits) = (self.setup(), &self.version.run, self.progress.waits());
        let stops = setup.stops_at_highlight && !waits && self.drag.is_none();
        let arrival = setup.highlighted.first().filter(|_| stops).and_then(|address| run.message(address));
        let stop = arrival.map(|message| message.end().min(run.view.now));
        stop.or(setup.wait.filter(|_| waits)).unwrap_or(run.view.now)
    }

    pub fn is_moving(&self) -> bool {
        self.shown < self.target()
    }

    fn can_edit(&self) -> bool {
        !self.is_moving() && (!self.progress.waits() || matches!(self.beat().cue, Cue::Goal(_)))
    }

    pub fn sheet(&self) -> Sheet {
        let run = Rc::clone(&self.version.run);
        let mut overlay = Overlay {
            flaw: run.flaw,
            witness: run.witness.clone(),
            strip: self.strip.clone(),
            compared: self.setup().compared.clone(),
            moment: self.setup().moment.clone(),
            highlighted: self.highlighted(),
            faded: self.faded(),
            faded_lanes: self.setup().dimmed.clone(),
            marks: marks::find(self.setup(), &run.recording, &run.view),
            selected: self.selected,
            has_legend: true,
            ..Overlay::default()
        };
        let now = self.looked.unwrap_or(self.shown.min(self.target()));
        if self.can_edit() {
            overlay.grips = run.grips.iter().flatten().cloned().collect();
            overlay.menus = run.menus.iter().flatten().cloned().collect();
        }
        overlay.grips.retain(|grip| !self.looks_back() || grip.at <= now);
        overlay.grips.extend(self.now_grip(now));
        Sheet {
            view: View { now, ..run.view.clone() },
            run,
            overlay,
            is_map: self.is_map,
            tree: self.setup().tree,
            chart: self.chart.clone().map(|chart| (chart, self.version.points)),
        }
    }

    /// Whether the reader has moved “now” to before the end of the beat.
    fn looks_back(&self) -> bool {
        self.looked.is_some_and(|now| now < self.target())
    }

    /// The handle that only moves “now”. It can't reveal the answer to an open question.
    fn now_grip(&self, now: Time) -> Option<Grip> {
        let mut grip = self.version.run.now_grip.clone().filter(|_| !self.is_moving())?;
        grip.at = now;
        if !self.can_edit() {
            grip.range.1 = self.target();
        }
        Some(grip)
    }

    /// The arrows that the caption or the hint is about, or else those that the reader is asked to drag.
    fn highlighted(&self) -> Vec<MessageId> {
        let setup = self.setup();
        let mut addresses: Vec<_> = setup.highlighted.iter().collect();
        if setup.stops_at_highlight && self.progress.waits() {
            addresses.clear();
        }
        if addresses.is_empty() && !setup.is_puzzle {
            addresses.extend(self.grips().iter().flatten().filter_map(|grip| match &grip.handle {
                Handle::Arrival(address) => Some(address),
                _ => None,
            }));
        }
        let messages = addresses.into_iter().filter_map(|address| self.version.run.message(address));
        messages.map(|message| message.id).chain(self.shown_hint().and_then(|hint| hint.message)).collect()
    }

    /// If the beat highlights messages, all others that the reader can't edit.
    fn faded(&self) -> Vec<MessageId> {
        let (setup, run, mut kept) = (self.setup(), &self.version.run, self.highlighted());
        let is_about_some = !(setup.stops_at_highlight && self.progress.waits())
            && setup.highlighted.iter().any(|one| run.message(one).is_some());
        let handles = self.grips().iter().flatten().filter_map(|grip| {
            if let Handle::Arrival(address) = &grip.handle { Some(address) } else { None }
        });
        let editable = handles.chain(self.menus().iter().flatten().map(|menu| &menu.address));
        kept.extend(editable.filter_map(|address| run.message(address)).map(|message| message.id));
        let is_faded = |id: &MessageId| {
            is_about_some && !kept.contains(id) && self.selected != Some(Target::Message(*id))
        };
        run.recording.messages.iter().map(|message| message.id).filter(is_faded).collect()
    }

    /// The index of a message that the beat highlights, but that the run doesn't have.
    pub(super) fn missing_highlight(&self) -> Option<usize> {
        self.setup().highlighted.iter().position(|address| self.version.run.message(address).is_none())
    }

    /// A hint stays until the next edit.
    fn shown_hint(&self) -> Option<&Hint> {
        let (hint, edits) = self.hint.as_ref()?;
        (*edits == self.earlier.len() && self.drag.is_none() && self.progress.waits()).then_some(hint)
    }

    /// Traces an arrow, and shows its label.
    pub fn select(&mut self, target: Option<Target>) {
        self.selected = target.filter(|target| matches!(target, Target::Message(_)));
    }

    /// The line above the diagram: a hint, the reason why an edit missed the goal, or the result. The result is about the end
    /// of the run, so it would contradict an earlier picture.
    pub fn status(&self) -> Option<Outcome> {
        let neutral =
            |label: &str, text| Outcome { when: None, label: label.to_owned(), text, tone: Tone::Neutral };
        if let Some(hint) = self.shown_hint() {
            return Some(neutral(texts::HINT, hint.text.clone()));
        }
        let has_missed =
            self.progress.waits() && !self.earlier.is_empty() && self.drag.is_none() && self.chart.is_none();
        if has_missed {
            return Some(neutral(
                texts::NOT_YET,
                self.result().map(|result| result.text).unwrap_or_default(),
            ));
        }
        let result = self.result().filter(|_| !self.looks_back())?;
        // The prediction is about the run that the reader has yet to make, so this run's result must not look like the verdict.
        if self.drag.is_none() && self.dialogue().awaits_proof() {
            return Some(neutral(
                texts::UNEDITED,
                if result.text.is_empty() { result.label } else { result.text },
            ));
        }
        Some(result)
    }

    /// The result, with its text filled in. There is none during a prediction, or until the whole window is shown.
    pub fn result(&self) -> Option<Outcome> {
        if self.progress.waits() && matches!(self.beat().cue, Cue::Bet(_)) {
            return None;
        }
        let has_stopped = self.setup().stops_at_highlight && !self.is_moving();
        let is_whole = (self.shown >= self.setup().view.to || has_stopped) && self.chart.is_none();
        let result = self.result_of(&self.version.run.values).filter(|_| is_whole)?;
        Some(Outcome { text: self.dialogue().render(&result.text), ..result.clone() })
    }

    fn result_of(&self, values: &Values) -> Option<&Outcome> {
        let number = |measure: &Measure| value(values, &measure.name)?.number();
        self.setup()
            .results
            .iter()
            .find(|result| result.when.as_ref().is_none_or(|when| when.holds(&number) == Some(true)))
    }

    /// Begins a drag, and samples the handle's outcome strip.
    pub fn grab(&mut self, grip: &Grip) {
        self.is_looking = grip.handle == Handle::Now && self.version.run.now_grip.is_some();
        if self.is_looking {
            return;
        }
        (self.looked, self.selected) = (None, None);
        let handle =
            self.grips().iter().position(|own| own.as_ref().is_some_and(|own| own.handle == grip.handle));
        let Some(handle) = handle.filter(|_| self.can_edit()) else { return };
        self.sample_strip(handle);
        self.drag = Some(Drag { handle, before: self.version.clone(), to: None });
    }

    fn sample_strip(&mut self, handle: usize) {
        let Some(Some(grip)) = self.grips().get(handle).cloned() else { return };
        // A strip would give a puzzle's answer away.
        let has_strip = !self.setup().results.is_empty()
            && !matches!(grip.handle, Handle::Now | Handle::Length(_))
            && !self.setup().is_puzzle;
        if has_strip && self.strip.as_ref().is_none_or(|(own, _)| *own != grip.handle) {
            let run = &self.version.run;
            let stretches = outcomes::sample(grip.range, &mut |to| {
                let values =
                    self.context().results(grip.moved(&run.scenario, to), run.view.now).unwrap_or_default();
                let outcome =
                    |result: &Outcome| outcomes::Outcome { name: result.label.clone(), tone: result.tone };
                self.result_of(&values).map(outcome).unwrap_or_default()
            });
            self.strip = Some((grip.handle.clone(), stretches));
        }
    }

    /// Shows the run with the grabbed handle at another time. The caption changes only when the drag ends.
    pub fn drag(&mut self, to: Time) {
        if self.is_looking {
            self.looked = self.now_grip(to).map(|grip| to.min(grip.range.1).max(grip.range.0));
        }
        let Some(drag) = &mut self.drag else { return };
        let handle = drag.handle;
        (drag.to, self.version) = (Some(to), drag.before.clone());
        self.move_handle(handle, to);
    }

    /// Ends a drag. Returns the press that makes its edit.
    pub fn release(&mut self) -> Option<Press> {
        self.is_looking = false;
        let drag = self.drag.take()?;
        self.version = drag.before;
        self.shown = self.version.run.view.now;
        Some(Press::Move(drag.handle, drag.to?))
    }

    /// The press for a choice in an arrow's menu.
    pub fn choose(&self, menu: &Menu, choice: Choice) -> Option<Press> {
        let arrow = self
            .menus()
            .iter()
            .position(|own| own.as_ref().is_some_and(|own| own.address == menu.address))?;
        Some(Press::Edit(arrow, choice as usize))
    }

    fn context(&self) -> Context<'_> {
        let (protocols, first_script) = (self.bundle.protocols, &*self.first_script);
        Context { protocols, setup: self.setup(), measures: &self.scene.measures, first_script }
    }

    fn replay(&mut self, scenario: Result<Scenario, Vec<Problem>>, now: Time) {
        match scenario.and_then(|scenario| self.context().play(scenario, now)) {
            Ok(run) => self.version.run = Rc::new(run),
            Err(problems) => self.problems = problems,
        }
    }

    /// The current run under an option of the knob, with the reader's script.
    fn with_option(&self, option: usize) -> Result<Scenario, Vec<Problem>> {
        let script = self.version.run.scenario.script.clone();
        scenario(&self.scene, self.first_beat, option).map(|scenario| Scenario { script, ..scenario })
    }

    fn move_handle(&mut self, handle: usize, to: Time) -> bool {
        let run = Rc::clone(&self.version.run);
        let Some(Some(grip)) = run.grips.get(handle) else { return false };
        let now =
            if grip.handle == Handle::Now { to.min(grip.range.1).max(grip.range.0) } else { run.view.now };
        self.replay(Ok(grip.moved(&run.scenario, to)), now);
        self.shown = now;
        true
    }

    /// Makes an edit. Returns false, and does nothing, if it isn't possible.
    pub(super) fn edit(&mut self, press: Press) -> bool {
        let before = self.version.clone();
        let (run, options) = (&before.run, self.scene.knobs.first().map_or(0, |knob| knob.options.len()));
        match press {
            Press::Move(handle, to) if self.move_handle(handle, to) => {}
            Press::Edit(arrow, choice) => {
                let menu = run.menus.get(arrow).and_then(Option::as_ref);
                let chosen =
                    menu.zip(Choice::ALL.get(choice)).filter(|(menu, choice)| menu.choices.contains(choice));
                let Some((menu, choice)) = chosen else { return false };
                self.replay(Ok(menu.chosen(&run.scenario, *choice)), run.view.now);
            }
            Press::Try(option) if self.setup().switch == Switch::Knob && option < options => {
                self.replay(self.with_option(option), run.view.now);
                self.version.option = option;
            }
            Press::Other if self.next_point().is_some() => self.version.points += 1,
            _ => return false,
        }
        // A strip stays true only while nothing but its own handle moves.
        let moved = if let Press::Move(handle, _) = press { run.grips[handle].as_ref() } else { None };
        self.strip.take_if(|(own, _)| moved.is_none_or(|grip| grip.handle != *own));
        self.earlier.push(before);
        true
    }

    /// Shows the whole edited run. A goal can be met, and unmet again, so that its caption is never false.
    pub(super) fn check_goal(&mut self) {
        self.shown = self.version.run.view.now;
        if let Cue::Goal(goal) = &self.beat().cue {
            let is_met = self.dialogue().holds(goal);
            self.progress.set_waiting(!is_met);
            self.right = None;
            let right = self.dialogue().right_index();
            self.right = right.filter(|_| is_met);
        }
    }

    /// A move that was no drag, such as a solution's, shows its strip too.
    fn show_strip(&mut self, press: Press) {
        if let Press::Move(handle, _) = press {
            self.sample_strip(handle);
        }
    }

    fn give_hint(&mut self) -> bool {
        let first = self.earlier.first().unwrap_or(&self.version);
        let hint = hint::for_solution(&first.run, &self.version.run, &self.setup().solution);
        let Some(hint) = hint.filter(|_| self.progress.waits() && self.hint.is_none()) else { return false };
        self.hint = Some((hint, self.earlier.len()));
        self.show_strip(self.setup().solution[0]);
        true
    }

    fn solve(&mut self) {
        if let Some(first) = self.earlier.drain(..).next() {
            self.version = first;
        }
        for press in self.setup().solution.clone() {
            self.edit(press);
            self.show_strip(press);
        }
        self.check_goal();
        self.extend_chart();
    }

    /// Shows more of a chart's points until the goal is met.
    pub(super) fn extend_chart(&mut self) {
        while self.progress.waits() && self.edit(Press::Other) {
            self.check_goal();
        }
    }

    /// Keeps the measures of the beat that was just left, and sets up the current one.
    fn enter(&mut self) {
        let name = &self.scene.beats[self.progress.beat() - 1].name;
        if !name.is_empty() {
            self.kept.push((name.clone(), self.version.run.values.clone()));
        }
        self.prepare();
    }

    fn prepare(&mut self) {
        let (scene, index) = (Rc::clone(&self.scene), self.progress.beat());
        let (beat, from) = (&scene.beats[index], self.setups[index].scope.from);
        (self.right, self.strip, self.is_map) = (None, None, self.setups[index].is_map);
        self.earlier.clear();
        self.hint = None;
        if let Some((_, option)) = scene.option(&beat.option) {
            self.version.option = option;
        }
        let begins_run = index == 0 || beat.again || beat.change.is_some();
        let run = if begins_run {
            scenario(&scene, index, self.version.option)
        } else {
            self.with_option(self.version.option)
        };
        if let Some(run) = run.as_ref().ok().filter(|_| begins_run) {
            (self.first_beat, self.first_script) = (index, run.script.clone().into());
        }
        self.replay(run, self.setups[index].view.now);
        self.shown = if begins_run || !beat.option.is_empty() {
            from
        } else {
            self.shown.min(self.target()).max(from)
        };
        self.prepare_chart();
        if self.chart.is_some() || self.setup().tree.is_some() {
            self.shown = self.target();
        }
    }

    fn prepare_chart(&mut self) {
        self.chart = None;
        let Some(setup) = &self.setups[self.progress.beat()].chart else { return };
        match setup.play(&self.scene.run, self.context()) {
            Ok(chart) => (self.chart, self.version.points) = (Some(Rc::new(chart)), setup.shown),
            Err(problems) => self.problems = problems,
        }
    }

    fn measured(&self, measure: &Measure) -> Option<Value> {
        let version = self.drag.as_ref().filter(|_| self.setup().measures.iter().all(|own| own != measure));
        let version = version.map_or(&self.version, |drag| &drag.before);
        if let Some((_, option)) =
            measure.name.strip_prefix("chosen.").and_then(|name| self.scene.option(name))
        {
            return Some(Value::Number(f64::from(option == version.option)));
        }
        if let Some(number) =
            self.chart.as_ref().and_then(|own| chart::measure(own, version.points, &measure.name))
        {
            return Some(Value::Number(number));
        }
        let kept = self.kept.iter().rfind(|(name, _)| *name == measure.beat).map(|(_, values)| values);
        let is_current = measure.beat.is_empty() || measure.beat == self.beat().name;
        value(if is_current { &version.run.values } else { kept? }, &measure.name)
    }
}

/// The run that a beat begins, under an option of the knob.
fn scenario(scene: &Scene, beat: usize, option: usize) -> Result<Scenario, Vec<Problem>> {
    let mut tree = scene.run.clone();
    let setting = scene.knobs.first().and_then(|knob| knob.options.get(option)?.change.as_ref());
    scene.beats[beat].change.iter().chain(setting).for_each(|change| tree.merge(change.clone()));
    read::scenario(&tree).map(|scenario| Scenario {
        title: scene.title.clone(),
        note: scene.task.clone(),
        ..scenario
    })
}

impl Performer for DiagramPlayer {
    /// Panics if the scene can't begin; packing has checked that.
    fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self {
        Self::start(scene, bundle).unwrap_or_else(|problems| panic!("{problems:?}"))
    }

    fn dialogue(&self) -> Dialogue<'_> {
        Dialogue {
            right: self.right,
            ..self.progress.dialogue(
                &self.scene,
                !self.is_moving(),
                Box::new(|measure| self.measured(measure)),
            )
        }
    }

    fn sentence(&self) -> String {
        self.problems.first().map_or_else(|| self.dialogue().sentence(), ToString::to_string)
    }

    fn buttons(&self) -> Vec<Button> {
        let mut own = Vec::new();
        if self.can_edit() {
            match self.setup().switch {
                Switch::None => {}
                Switch::View => own.push(Button::new(
                    if self.is_map { texts::SHOW_DIAGRAM } else { texts::SHOW_MAP },
                    Press::Other,
                    false,
                )),
                Switch::Knob => {
                    let others = self.scene.knobs[0].options.iter().enumerate().filter(|(index, _)| {
                        *index != self.version.option && self.offers(*index) && !self.comes_next(*index)
                    });
                    own.extend(others.map(|(index, option)| {
                        Button::new(&option.say, Press::Try(index), self.progress.waits())
                    }));
                }
            }
            let next = self.next_point().map(|(x, title)| texts::next_point(x, title));
            own.extend(next.map(|text| Button::new(&text, Press::Other, self.progress.waits())));
            let has_own_buttons = self.setup().switch == Switch::Knob || self.chart.is_some();
            own.extend(
                (!self.earlier.is_empty() && !has_own_buttons)
                    .then(|| Button::new(texts::UNDO, Press::Undo, false)),
            );
            if self.progress.waits() && !has_own_buttons {
                let (label, press) = if self.hint.is_none() {
                    (texts::HINT, Press::Hint)
                } else {
                    (texts::SHOW_ME, Press::Go)
                };
                own.push(Button::new(label, press, false));
            }
        } else if matches!(self.beat().cue, Cue::Goal(_)) {
            own.push(Button::skip());
        }
        self.dialogue().buttons(own)
    }

    fn press(&mut self, press: Press) -> bool {
        (self.looked, self.selected) = (None, None);
        let (has_ended, cue) = (self.dialogue().ended, &self.scene.beats[self.progress.beat()].cue);
        match press {
            _ if self.drag.is_some() => return false,
            // The class must see the picture before its solution. A replay has no animations, so this press isn't saved.
            Press::Go | Press::Skip
                if self.progress.waits() && matches!(cue, Cue::Goal(_)) && self.is_moving() =>
            {
                self.skip();
                return false;
            }
            Press::Go if self.progress.waits() && matches!(cue, Cue::Goal(_)) => self.solve(),
            Press::Go | Press::Answer(_) | Press::Skip => {
                match self.progress.press(&self.scene, press, has_ended) {
                    // The run is already there, and the animation continues through it.
                    Some(Transition::Play) => {}
                    Some(Transition::Enter) => self.enter(),
                    Some(Transition::Skip) => self.skip(),
                    None => return false,
                }
            }
            Press::Other if self.setup().switch == Switch::View => self.is_map = !self.is_map,
            Press::Hint => return self.give_hint(),
            Press::Undo => {
                let Some(earlier) = self.earlier.pop() else { return false };
                (self.version, self.strip) = (earlier, None);
                self.check_goal();
            }
            _ if self.can_edit() && self.edit(press) => {
                self.show_strip(press);
                self.check_goal();
            }
            _ => return false,
        }
        true
    }

    fn tick(&mut self, seconds: f64) -> Option<f64> {
        let window = self.setup().view.to.since(self.setup().scope.from);
        self.shown =
            (self.shown + Span::from_ms_f64(window.as_ms() * seconds / CROSSING_S)).min(self.target());
        self.is_moving().then_some(0.0)
    }

    fn skip(&mut self) {
        self.shown = self.target();
    }

    fn settle(&mut self) {
        self.skip();
    }

    fn link(&self) -> Option<String> {
        let Run { scenario, hash, view, .. } = &*self.version.run;
        link::encode(&SharedRun { scenario: scenario.clone(), until: view.to, hash: Some(*hash) }).ok()
    }

    fn lab_view(&self) -> String {
        super::lab_link::suffix(&self.version.run.recording, &self.version.run.view)
    }
}
