//! The reader's place in a scene, and the rules that move it. Every stage follows them, and only decides how a beat is shown.

use netsplit_scenario::claims::template::Measured;

use crate::dialogue::{Dialogue, Press};
use crate::scene::{Beat, Cue, Scene, Stage};

/// A beat waits for its cue, plays, and ends. Only the stage knows when its animation has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    beat: usize,
    waits: bool,
    bet: Option<usize>,
}

/// The work that a press leaves to the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    /// Play the current beat, which has got its cue.
    Play,
    /// Set up the beat that has just become the current one, and play it unless it [waits](Progress::waits).
    Enter,
    /// Jump to the end of the animation.
    Skip,
}

impl Progress {
    /// At the first beat.
    pub fn new(scene: &Scene) -> Self {
        // A diagram has nothing to show before its first beat plays.
        let starts =
            |beat: &Beat| beat.cue == Cue::Last || scene.stage == Stage::Diagram && starts_immediately(beat);
        Self::at(0, !scene.beats.first().is_some_and(starts), None)
    }

    pub(crate) const fn at(beat: usize, waits: bool, bet: Option<usize>) -> Self {
        Self { beat, waits, bet }
    }

    /// The index of the current beat.
    pub fn beat(self) -> usize {
        self.beat
    }

    /// Whether the beat still waits for its cue.
    pub fn waits(self) -> bool {
        self.waits
    }

    /// The index of the reader's answer to the latest prediction.
    pub fn bet(self) -> Option<usize> {
        self.bet
    }

    /// The index of the beat whose set-up is on the stage. A question without a set-up is about the next beat's.
    pub fn staged_beat(self, scene: &Scene) -> usize {
        let beat = &scene.beats[self.beat];
        let looks_ahead = self.waits && beat.is_only_a_question() && !beat.has_setup();
        self.beat + usize::from(looks_ahead && scene.beats.get(self.beat + 1).is_some_and(Beat::has_setup))
    }

    /// For cues that only the stage can check, such as a goal, a knob or a slider.
    pub fn set_waiting(&mut self, waits: bool) {
        self.waits = waits;
    }

    /// Handles Go, Answer and Skip. Returns `None`, and changes nothing, for any other press or if it isn't possible now.
    pub fn press(&mut self, scene: &Scene, press: Press, has_ended: bool) -> Option<Transition> {
        let beat = &scene.beats[self.beat];
        match (press, &beat.cue) {
            (Press::Skip, _) if !self.waits && !has_ended => return Some(Transition::Skip),
            (Press::Go, _) if !self.waits && has_ended => return self.advance(scene),
            (Press::Answer(answer), Cue::Bet(answers)) if self.waits && answer < answers.len() => {
                self.bet = Some(answer);
            }
            (Press::Go, _) if self.waits => {}
            _ => return None,
        }
        self.waits = false;
        beat.is_only_a_question().then(|| self.advance(scene)).flatten().or(Some(Transition::Play))
    }

    /// Moves to the next beat, if there is one.
    pub fn advance(&mut self, scene: &Scene) -> Option<Transition> {
        let beat = scene.beats.get(self.beat + 1)?;
        let bet = self.bet.filter(|_| !matches!(beat.cue, Cue::Bet(_)));
        *self = Self::at(self.beat + 1, !starts_immediately(beat), bet);
        Some(Transition::Enter)
    }

    pub fn dialogue<'a>(
        self,
        scene: &'a Scene,
        has_ended: bool,
        measured: Box<Measured<'a>>,
    ) -> Dialogue<'a> {
        let Self { beat, waits, bet } = self;
        Dialogue {
            scene,
            beat,
            waits,
            ended: has_ended && !waits,
            bet,
            right: None,
            tried: Vec::new(),
            measured,
        }
    }
}

/// Without a question, a beat's button was already shown at the end of the previous beat.
fn starts_immediately(beat: &Beat) -> bool {
    beat.cue == Cue::Last
        || beat.ask.is_empty() && matches!(beat.cue, Cue::Press(_) | Cue::Turn(_) | Cue::Cut(..))
}
