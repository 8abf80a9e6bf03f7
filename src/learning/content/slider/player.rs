//! Plays a slider scene. The picture, the readings and the caption all come from the stop that the handle is at.

use std::cell::OnceCell;
use std::rc::Rc;

use netsplit_chart::Axis;
use netsplit_chart::trend::{Prediction, Trend};
use netsplit_scenario::Problem;
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::template::Value;
use netsplit_sim::time::Time;

use super::pane::Pane;
use super::plot::Series;
use super::readings::Readings;
use super::setup::{BeatSetup, Guess, Round, Setup};
use crate::dialogue::{Button, Dialogue, Press};
use crate::player::progress::{Progress, Transition};
use crate::scene::{Beat, Cue, Scene};
use crate::{Bundle, Performer};

/// How long the last picture stays before the loop starts again.
const REST_S: f64 = 1.5;
/// A chart needs this many points.
const FEWEST_POINTS: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Seen {
    Nothing,
    Point,
    Picture,
}

pub struct SliderPlayer {
    scene: Rc<Scene>,
    bundle: &'static Bundle,
    setup: Setup,
    readings: Readings,
    progress: Progress,
    stop: usize,
    /// The number of steps for a reader who only answers and presses the main button.
    steps: usize,
    /// By stop.
    seen: Vec<Seen>,
    guess: Option<Guess>,
    /// Whether the caption is the stop's instead of the beat's.
    has_moved: bool,
    /// Started on first use, so that replaying a reader's presses plays only the last stop.
    panes: OnceCell<Vec<Option<Pane>>>,
    /// The position in the loop. `None` shows its still moment.
    seconds: Option<f64>,
    is_paused: bool,
    /// The plot that is shown if there is room for only one.
    pub plot: usize,
    /// The room for one run's picture, in pixels.
    pub size: (f64, f64),
}

impl SliderPlayer {
    pub fn start(scene: Rc<Scene>, bundle: &'static Bundle) -> Result<Self, Vec<Problem>> {
        let mut player = Self {
            setup: Setup::read(&scene)?,
            readings: Readings::unpack(&scene),
            progress: Progress::new(&scene),
            stop: 0,
            steps: 0,
            seen: Vec::new(),
            guess: None,
            has_moved: false,
            panes: OnceCell::new(),
            seconds: None,
            is_paused: false,
            plot: 0,
            size: (344.0, 180.0),
            scene,
            bundle,
        };
        player.size.0 /= player.round().stops[0].sides.len() as f64;
        player.enter();
        player.steps = 1 + player.presses_left();
        Ok(player)
    }

    pub fn round(&self) -> &Round {
        &self.setup.rounds[self.beat_setup().round]
    }

    pub fn stop(&self) -> usize {
        self.stop
    }

    /// The slider doesn't move during a prediction or its introduction, because that would give the answer away.
    pub fn is_locked(&self) -> bool {
        let is_introduction = matches!(self.scene.beats[self.progress.beat()].cue, Cue::Last | Cue::Press(_))
            && self.next_beat().is_some_and(|next| matches!(next.cue, Cue::Bet(_)));
        self.progress.waits() || is_introduction
    }

    /// Whether the plots and their readings are on the stage.
    pub fn shows_plots(&self) -> bool {
        let waits = self.round().plots_wait && self.is_locked();
        !waits && !self.round().plots.is_empty()
    }

    /// Whether the plots are charts. With fewer points, they are only numbers.
    pub fn has_charts(&self) -> bool {
        has_charts(self.round())
    }

    /// Whether the picture has the whole width. That is the same in every step, so that the picture keeps its size.
    pub fn is_wide(&self) -> bool {
        !self.setup.rounds.iter().any(has_charts)
    }

    pub fn is_paused(&self) -> bool {
        self.is_paused
    }

    pub fn is_plotted(&self, stop: usize) -> bool {
        self.seen.get(stop) > Some(&Seen::Nothing)
    }

    /// The reader's prediction, which stays until the plots are cleared.
    pub fn guess(&self) -> Option<Guess> {
        self.guess
    }

    pub fn value(&self, series: &Series, stop: usize) -> Option<f64> {
        series.y.value(&|measure| self.reading(measure, stop))
    }

    /// The top of a plot's scale. It has room for every stop and every answer, so it never changes. `None` without readings.
    pub fn top(&self, plot: usize) -> Option<f64> {
        let (own, stops) = (self.round().plots.get(plot)?, self.round().stops.len());
        let values =
            own.curves.iter().flat_map(|series| (0..stops).filter_map(|stop| self.value(series, stop)));
        let beats = self.setup.beats.iter().filter(|beat| beat.round == self.beat_setup().round);
        let guesses =
            beats.flat_map(|beat| &beat.guesses).filter_map(|guess| guess.y.filter(|_| guess.plot == plot));
        Some(own.top(guesses.fold(values.reduce(f64::max)?, f64::max)))
    }

    /// A plot with the stops that the reader has seen, and their prediction. `None` without readings.
    pub fn trend(&self, plot: usize) -> Option<Trend> {
        let (top, round) = (self.top(plot)?, self.round());
        let (own, stops) = (&round.plots[plot], 0..round.stops.len());
        let curve = |series: &Series| stops.clone().map(|stop| self.value(series, stop)).collect();
        let prediction = |Guess { stop, y, .. }| {
            let value = y.or_else(|| self.value(&own.curves[0], stop))?;
            Some(Prediction { stop, value, label: super::texts::YOUR_PREDICTION })
        };
        Some(Trend {
            stops: round.axis(),
            scale: Axis::ends(top, &|value| own.unit.rounded(value)),
            curves: own.curves.iter().map(curve).collect(),
            current: self.stop,
            unknown: stops.filter(|stop| !self.is_plotted(*stop)).collect(),
            target: own.target,
            prediction: self.guess.filter(|guess| guess.plot == plot).and_then(prediction),
        })
    }

    /// One for each side of the current stop; `None` if that side has no run.
    pub fn panes(&self) -> &[Option<Pane>] {
        self.panes.get_or_init(|| {
            let (round, sides) = (self.round(), &self.round().stops[self.stop].sides);
            let pane = |side| {
                Pane::new(
                    round.scenario(&self.scene, self.stop, side).ok()?,
                    round,
                    round.stops[self.stop].crowd,
                    self.bundle,
                    self.now(),
                    self.readings.hash(self.beat_setup().round, self.stop, side),
                )
            };
            (0..sides.len())
                .map(|side| sides[side].missing.is_empty().then(|| pane(side)).flatten())
                .collect()
        })
    }

    fn beat_setup(&self) -> &BeatSetup {
        &self.setup.beats[self.progress.beat()]
    }

    fn reading(&self, measure: &Measure, stop: usize) -> Option<f64> {
        self.readings.get(&self.setup, self.beat_setup().round, stop, measure)
    }

    fn now(&self) -> Time {
        let shown = self.round().shown;
        self.seconds.map_or(shown.still, |seconds| (shown.from + shown.span(seconds)).min(shown.to))
    }

    /// Sets up the current beat.
    fn enter(&mut self) {
        let index = self.progress.beat();
        let (beat, own) = (&self.scene.beats[index], &self.setup.beats[index]);
        if index == 0 || self.setup.beats[index - 1].round != own.round {
            (self.seen, self.guess, self.plot) = (vec![Seen::Nothing; self.round().stops.len()], None, 0);
        }
        self.progress.set_waiting(matches!(beat.cue, Cue::Bet(_)));
        self.show(own.at.unwrap_or(0), beat.say.is_empty());
    }

    fn show(&mut self, stop: usize, with_caption: bool) {
        (self.stop, self.has_moved) = (stop, with_caption);
        self.seen[stop] = Seen::Picture;
        self.plot = self.round().stops[stop].plot.unwrap_or(self.plot);
        self.restart_loop();
    }

    fn restart_loop(&mut self) {
        (self.panes, self.seconds) = (OnceCell::new(), (!self.is_paused).then_some(0.0));
    }

    fn reveal(&mut self) {
        self.show(self.beat_setup().to.unwrap_or(self.stop), false);
        self.guess = self.progress.bet().and_then(|answer| self.beat_setup().guesses.get(answer).copied());
        if let Some(guess) = self.guess {
            (self.seen[guess.stop], self.plot) = (self.seen[guess.stop].max(Seen::Point), guess.plot);
        }
    }

    /// Whether moving the slider starts the next beat.
    fn leads_to_trying(&self) -> bool {
        self.next_beat().is_some_and(starts_with_move)
    }

    /// `None` if the next beat has other stops or plots.
    fn next_beat(&self) -> Option<&Beat> {
        let next = self.progress.beat() + 1;
        self.scene.beats.get(next).filter(|_| self.setup.beats[next].round == self.beat_setup().round)
    }

    /// The stop that the main button moves to.
    fn next_stop(&self) -> Option<usize> {
        let is_trying = self.scene.beats[self.progress.beat()].cue == Cue::Try || self.leads_to_trying();
        self.seen.iter().position(|seen| *seen != Seen::Picture).filter(|_| is_trying && !self.is_locked())
    }

    /// How many presses of the main button or of an answer lead from here to the last step.
    fn presses_left(&self) -> usize {
        let (from, seen) = (self.progress.beat(), &self.seen);
        let mut unseen: Vec<usize> = (0..seen.len()).filter(|stop| seen[*stop] != Seen::Picture).collect();
        let mut presses = 0;
        for (index, (beat, own)) in self.scene.beats.iter().zip(&self.setup.beats).enumerate().skip(from) {
            let is_ahead = index > from;
            let is_new_round = is_ahead && self.setup.beats[index - 1].round != own.round;
            if is_new_round {
                unseen = (0..self.setup.rounds[own.round].stops.len()).collect();
            }
            let starts_with_move = starts_with_move(beat) && !is_new_round && !unseen.is_empty();
            if is_ahead && !starts_with_move {
                presses += 1;
                unseen.retain(|stop| *stop != own.at.unwrap_or(0));
            }
            match beat.cue {
                Cue::Bet(_) if is_ahead || self.progress.waits() => {
                    presses += 1;
                    unseen.retain(|stop| Some(*stop) != own.to);
                }
                Cue::Try => presses += std::mem::take(&mut unseen).len(),
                _ => {}
            }
        }
        presses
    }
}

fn has_charts(round: &Round) -> bool {
    !round.plots.is_empty() && round.stops.len() >= FEWEST_POINTS
}

fn starts_with_move(beat: &Beat) -> bool {
    beat.cue == Cue::Try && beat.say.is_empty()
}

impl Performer for SliderPlayer {
    /// Panics if the scene can't begin; packing has checked that.
    fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self {
        Self::start(scene, bundle).unwrap_or_else(|problems| panic!("{problems:?}"))
    }

    fn dialogue(&self) -> Dialogue<'_> {
        let is_unfinished = self.has_moved && self.next_stop().is_some();
        let measured = |measure: &Measure| self.reading(measure, self.stop).map(Value::Number);
        self.progress.dialogue(&self.scene, !is_unfinished, Box::new(measured))
    }

    fn sentence(&self) -> String {
        let dialogue = self.dialogue();
        if self.has_moved { dialogue.render(&self.round().stops[self.stop].say) } else { dialogue.sentence() }
    }

    fn buttons(&self) -> Vec<Button> {
        let Some(stop) = self.next_stop() else { return self.dialogue().buttons(Vec::new()) };
        let (template, label) = (&self.round().button, &self.round().stops[stop].label);
        let text = if stop < self.stop {
            // The scene's own verb, as in “Grow to {stop} cores”, may fit only the way up.
            super::texts::back_to_stop(label, template.split_once("{stop}").map_or("", |(_, unit)| unit))
        } else {
            template.replace("{stop}", label)
        };
        vec![Button::new(&text, Press::Try(stop), true)]
    }

    fn press(&mut self, press: Press) -> bool {
        match press {
            Press::Again => self.is_paused = !self.is_paused,
            Press::Try(stop) if self.has_moved && stop == self.stop => return false,
            Press::Try(stop) if !self.is_locked() && stop < self.seen.len() => {
                if self.leads_to_trying() {
                    self.progress.advance(&self.scene);
                    self.progress.set_waiting(false);
                }
                self.show(stop, true);
            }
            _ => match self.progress.press(&self.scene, press, true) {
                Some(Transition::Play) => self.reveal(),
                Some(Transition::Enter) => self.enter(),
                Some(Transition::Skip) | None => return false,
            },
        }
        true
    }

    /// Each answer and each new stop is a step, because one beat can take many presses.
    fn step(&self) -> Option<(usize, usize)> {
        Some((self.steps.saturating_sub(self.presses_left()), self.steps))
    }

    fn closing_press(&self) -> Option<Press> {
        self.beat_setup().to.filter(|stop| *stop != self.stop).map(Press::Try)
    }

    fn tick(&mut self, seconds: f64) -> Option<f64> {
        if self.is_paused {
            return None;
        }
        let length = self.round().shown.seconds + REST_S;
        self.seconds = self.seconds.map(|before| before + seconds).filter(|seconds| *seconds < length);
        if self.seconds.is_none() {
            self.restart_loop();
        }
        let now = self.now();
        self.panes.get_mut().into_iter().flatten().flatten().for_each(|pane| pane.advance(now));
        Some(0.0)
    }

    fn skip(&mut self) {
        self.is_paused = true;
        if self.seconds.is_some() {
            self.restart_loop();
        }
    }

    /// Nothing waits for the loop.
    fn settle(&mut self) {}

    /// Of two runs, it opens the second.
    fn link(&self) -> Option<String> {
        self.panes().iter().flatten().next_back()?.link.clone()
    }

    fn lab_view(&self) -> String {
        let pin = match self.round().pin.as_str() {
            "" => String::new(),
            // The load isn't a part of the design, and has a slider of its own.
            "load" => "load".to_owned(),
            setting => format!("pin={setting}"),
        };
        let parts = [&pin, &self.round().stops[self.stop].view].into_iter().filter(|part| !part.is_empty());
        parts.zip(["?", "&"]).map(|(part, sign)| format!("{sign}{part}")).collect()
    }
}
