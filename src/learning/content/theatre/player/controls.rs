//! The player's sentence and buttons, which the page shows below the picture.

use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::template::Value;

use super::{Attempt, Player};
use crate::dialogue::{Button, Dialogue, Press};
use crate::scene::{Act, Answer, Cue, Knob, display_name};
use crate::texts;
use crate::theatre::facts::{self, in_seconds};
use crate::theatre::recording::{Call, Snapshot};

impl Player {
    pub(crate) fn dialogue(&self) -> Dialogue<'_> {
        Dialogue {
            tried: self.ways.iter().filter_map(|way| way.set.first().copied()).collect(),
            ..self.progress.dialogue(
                &self.scene,
                self.has_ended(),
                Box::new(|measure| self.measured(measure)),
            )
        }
    }

    /// Besides facts: how many `coins` are left, the number of `false_alarms` (`early` in words), the first person's
    /// timeout (`patience`), and the `place` of a dragged shop.
    fn measured(&self, measure: &Measure) -> Option<Value> {
        Some(match measure.name.as_str() {
            "coins" => Value::Number(f64::from(self.coins)),
            "place" => Value::Text(self.recorder.dragged_to.clone()?),
            "patience" => Value::Text(in_seconds(self.client_timeout())),
            facts::FALSE_ALARMS => Value::Number(self.false_alarms() as f64),
            "early" => Value::Text(match self.false_alarms() {
                0 => texts::NEVER.to_owned(),
                1 => texts::ONCE.to_owned(),
                2 => texts::TWICE.to_owned(),
                count => texts::times(count),
            }),
            name => Value::Number(facts::number(name, &self.scene.names, self.snapshots_of(&measure.beat)?)?),
        })
    }

    /// How many responses take longer than the first person's timeout.
    fn false_alarms(&self) -> usize {
        let timeout = self.client_timeout();
        let is_late =
            |call: &&Call| call.answered.is_some_and(|answered| answered.since(call.asked) > timeout);
        self.calls.iter().filter(is_late).count()
    }

    /// The snapshots of the beat or option with this name, if they were kept, or of the current beat if the name is empty.
    fn snapshots_of(&self, beat: &str) -> Option<&[Snapshot]> {
        if beat.is_empty() {
            return Some(&self.recording.snapshots);
        }
        let is_named = |way: &&Attempt| match self.scene.option(beat) {
            Some((knob, option)) => way.set.get(knob) == Some(&option),
            None => self.scene.beats[way.beat].name == beat,
        };
        self.ways.iter().rfind(is_named).map(|way| &*way.recording.snapshots)
    }

    /// `None` until the result is revealed.
    pub fn bet_won(&self) -> Option<bool> {
        self.dialogue().bet_won()
    }

    /// Whether the game's goal is reached.
    pub fn has_won(&self) -> bool {
        self.dialogue().has_won()
    }

    pub(crate) fn answer(&self) -> Option<&Answer> {
        self.dialogue().answer()
    }

    pub fn sentence(&self) -> String {
        if let Some(problem) = &self.problem {
            return problem.to_string();
        }
        let bounced =
            self.bounced.filter(|_| self.progress.waits()).and_then(|knob| self.scene.knobs.get(knob));
        match bounced {
            Some(knob) => self.dialogue().render(&knob.options[0].say),
            None if self.has_placed_some_rows() && !self.beat().ask_again.is_empty() => {
                self.dialogue().render(&self.beat().ask_again)
            }
            None => self.dialogue().sentence(),
        }
    }

    pub fn buttons(&self) -> Vec<Button> {
        let beat = self.beat();
        let say = match &beat.cue {
            // The reader acts on the stage.
            Cue::Press(_) if self.progress.waits() && (beat.picks_buyer || self.is_dragging()) => {
                return Vec::new();
            }
            // The ground tears too fast for a button that skips it.
            Cue::Cut(..) if beat.act == Act::default() && self.dialogue().continues_by_itself() => {
                return Vec::new();
            }
            Cue::Try if beat.tries_all && (self.progress.waits() || self.has_ended()) => {
                return self.remaining_choices();
            }
            Cue::Turn(say) => say,
            Cue::Spend(_) if self.progress.waits() => return self.knobs(),
            Cue::Slide(labels) => return self.dialogue().buttons(self.slide_buttons(labels)),
            _ => return self.dialogue().buttons(Vec::new()),
        };
        let mut own = self.knobs();
        if self.has_ended() {
            if self.scene.is_play && !self.has_won() {
                own.push(Button::new(say, Press::Go, true));
            }
            // For people who don't want to turn knobs.
            if own.is_empty() && self.untried().is_some() {
                own.push(Button::new(texts::ANOTHER_WAY, Press::Other, self.ways.len() < 2));
            }
        }
        self.dialogue().buttons(own)
    }

    /// The press for a presenter's clicker.
    pub fn next_press(&self) -> Option<Press> {
        self.dialogue().next_press(&self.buttons())
    }

    pub fn is_finished(&self) -> bool {
        self.dialogue().is_finished(&self.buttons())
    }

    /// The options that weren't tried yet, and after the last of them the button that continues.
    fn remaining_choices(&self) -> Vec<Button> {
        let dialogue = self.dialogue();
        let mut buttons = dialogue.buttons(Vec::new());
        buttons
            .retain(|button| !matches!(button.press, Press::Try(option) if dialogue.tried.contains(&option)));
        if buttons.iter().any(|button| matches!(button.press, Press::Try(_))) {
            buttons.retain(|button| matches!(button.press, Press::Try(_)));
        } else if let Some(Cue::Press(say)) = self.scene.beats.get(dialogue.beat + 1).map(|next| &next.cue) {
            buttons = vec![Button::new(say, Press::Go, true)];
        }
        buttons.into_iter().map(|button| Button { is_primary: true, ..button }).collect()
    }

    /// The keyboard's way to move the handle by one setting.
    fn slide_buttons(&self, [less, more]: &[String; 2]) -> Vec<Button> {
        let (set, last) = (self.set[0], self.settings_to_try().saturating_sub(1));
        let moves = [(less, set.saturating_sub(1)), (more, (set + 1).min(last))];
        moves.map(|(label, option)| Button::new(label, Press::Try(option), false)).into()
    }

    /// A button for each knob that has no place on the stage.
    fn knobs(&self) -> Vec<Button> {
        let below = self.scene.below;
        let knobs = self.scene.knobs.iter().zip(&self.set).enumerate();
        let knobs = knobs.filter(|(_, (knob, _))| knob.at.is_none() || below.is_retired());
        let button = |(index, (knob, set)): (usize, (&Knob, &usize))| Button {
            label: match knob.at.and_then(|place| below.knob_places.get(place)) {
                Some(place) => display_name(place),
                None => knob.options[*set].say.clone(),
            },
            press: Press::Knob(index),
            is_primary: false,
            knob: Some((*set, knob.options.len())),
        };
        knobs.map(button).collect()
    }
}
