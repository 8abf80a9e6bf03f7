//! A reader's way through a drawn scene. It keeps the presses, so that it can go a step back, or resume after a reload, by
//! replaying them.

use std::rc::Rc;

use crate::dialogue::Press;
use crate::scene::Scene;
use crate::theatre::bundle::Bundle;
use crate::theatre::player::Player;

/// Whether it is the scene's game, the beat, whether that waits for its cue, and whether the end card is shown.
type Position = (bool, usize, bool, bool);

pub struct Playthrough {
    scene: Rc<Scene>,
    bundle: &'static Bundle,
    player: Player,
    /// The presses that changed something, each with the position before it.
    presses: Vec<(Position, Press)>,
    is_at_end_card: bool,
    prediction: Option<(String, bool)>,
}

impl Playthrough {
    pub fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self {
        Self {
            player: Player::new(Rc::clone(&scene), bundle),
            scene,
            bundle,
            presses: Vec::new(),
            is_at_end_card: false,
            prediction: None,
        }
    }

    /// Continues from what [`Self::save`] wrote. The scene may have changed since, so presses that don't fit are ignored.
    pub fn resume(scene: Rc<Scene>, bundle: &'static Bundle, saved: &str) -> Self {
        let mut new = Self::new(scene, bundle);
        new.replay(saved.split(' ').filter_map(Press::from_word).collect());
        new
    }

    pub fn save(&self) -> String {
        self.presses.iter().map(|(_, press)| press.word()).collect::<Vec<_>>().join(" ")
    }

    pub fn player(&self) -> &Player {
        &self.player
    }

    /// See [`Player::tick`]. With `is_still`, the result is shown without any motion.
    pub fn tick(&mut self, seconds: f64, is_still: bool) -> Option<f64> {
        let changes = self.player.tick(seconds);
        if !is_still {
            return changes;
        }
        self.player.skip();
        self.player.tick(0.0)
    }

    pub fn is_at_end_card(&self) -> bool {
        self.is_at_end_card
    }

    /// The reader's first prediction and whether it was right, once the reader has moved past its result.
    pub fn prediction(&self) -> Option<&(String, bool)> {
        self.prediction.as_ref()
    }

    /// The current step, from 1, and the number of steps. The scene's game counts as its last step.
    pub fn step(&self) -> (usize, usize) {
        let steps = self.scene.beats.len();
        (if self.player.scene().is_play { steps } else { self.player.beat_index() + 1 }, steps)
    }

    pub fn press(&mut self, press: Press) {
        let before = self.position();
        if self.prediction.is_none() {
            self.prediction =
                self.player.answer().map(|answer| answer.say.clone()).zip(self.player.bet_won());
        }
        let is_over = self.player.is_over();
        let has_effect = match (press, self.player.scene().play.clone()) {
            _ if self.is_at_end_card => false,
            (Press::Next, _) => {
                self.is_at_end_card = is_over;
                is_over
            }
            (Press::Play, Some(game)) if is_over => {
                self.player = Player::new(game, self.bundle);
                true
            }
            _ => self.player.press(press),
        };
        if has_effect && press != Press::Again {
            self.presses.push((before, press));
        }
    }

    pub fn can_go_back(&self) -> bool {
        self.previous_step().is_some()
    }

    /// Returns to the last caption or question.
    pub fn back(&mut self) {
        let Some(kept) = self.previous_step() else { return };
        let presses = self.presses[..kept].iter().map(|(_, press)| *press).collect();
        self.restart();
        self.replay(presses);
    }

    pub fn restart(&mut self) {
        *self = Self::new(Rc::clone(&self.scene), self.bundle);
    }

    /// How many presses lead to the previous step.
    fn previous_step(&self) -> Option<usize> {
        self.presses.iter().rposition(|(before, _)| *before != self.position())
    }

    fn position(&self) -> Position {
        (self.player.scene().is_play, self.player.beat_index(), self.player.is_waiting(), self.is_at_end_card)
    }

    fn replay(&mut self, presses: Vec<Press>) {
        if presses.is_empty() {
            return;
        }
        self.player.settle();
        for press in presses {
            self.press(press);
            self.player.settle();
        }
    }
}
