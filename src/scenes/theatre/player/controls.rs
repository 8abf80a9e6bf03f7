//! The player's sentence and buttons, which the page shows below the picture.

use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::template::Value;

use super::Player;
use crate::dialogue::{Button, Dialogue, Press};
use crate::scene::{Answer, Cue, Knob};
use crate::texts;
use crate::theatre::facts;
use crate::theatre::recording::{Call, Snapshot};

impl Player {
    pub(crate) fn dialogue(&self) -> Dialogue<'_> {
        Dialogue {
            scene: &self.scene,
            beat: self.beat,
            waits: self.waits,
            ended: self.has_ended(),
            bet: self.bet,
            tried: self.ways.iter().filter_map(|way| way.set.first().copied()).collect(),
            measured: Box::new(|measure| self.measured(measure)),
        }
    }

    /// Besides facts: how many `coins` are left, how often somebody gave up too `early`, and how long their
    /// `patience` lasts.
    fn measured(&self, measure: &Measure) -> Option<Value> {
        let patience = self.client_timeout();
        Some(match measure.name.as_str() {
            "coins" => Value::Number(f64::from(self.coins)),
            "patience" => Value::Text(texts::seconds(format_args!("{:.0}", patience.as_ms() / 1000.0))),
            "early" => {
                let late = |call: &&Call| {
                    call.answered.is_some_and(|answered| answered.since(call.asked) > patience)
                };
                Value::Text(match self.calls.iter().filter(late).count() {
                    0 => texts::NEVER.to_owned(),
                    1 => texts::ONCE.to_owned(),
                    2 => texts::TWICE.to_owned(),
                    count => texts::times(count),
                })
            }
            name => Value::Number(facts::number(name, &self.scene.names, self.snapshots_of(&measure.beat)?)?),
        })
    }

    /// The snapshots of the beat with this name, if they were kept, or of the current beat if the name is empty.
    fn snapshots_of(&self, beat: &str) -> Option<&[Snapshot]> {
        if beat.is_empty() {
            return Some(&self.recording.snapshots);
        }
        let place = self.scene.beats.iter().position(|other| other.name == beat)?;
        self.ways.iter().find(|way| way.set == [place]).map(|way| &*way.recording.snapshots)
    }

    /// `None` until the result is revealed.
    pub fn bet_won(&self) -> Option<bool> {
        self.dialogue().bet_won()
    }

    /// Whether the game's goal is reached.
    pub fn has_won(&self) -> bool {
        self.dialogue().has_won()
    }

    pub(super) fn answer(&self) -> Option<&Answer> {
        self.dialogue().answer()
    }

    pub fn sentence(&self) -> String {
        if let Some(problem) = &self.problem {
            return problem.to_string();
        }
        let bounced = self.bounced.filter(|_| self.waits).and_then(|knob| self.scene.knobs.get(knob));
        match bounced {
            Some(knob) => self.dialogue().render(&knob.options[0].say),
            None => self.dialogue().sentence(),
        }
    }

    pub fn buttons(&self) -> Vec<Button> {
        let Cue::Turn(say) = &self.beat().cue else {
            let knobs = if self.waits && !self.beat().plain { self.knobs() } else { Vec::new() };
            return self.dialogue().buttons(knobs);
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

    /// A button for each knob that has no place on the stage.
    fn knobs(&self) -> Vec<Button> {
        let knobs =
            self.scene.knobs.iter().zip(&self.set).enumerate().filter(|(_, (knob, _))| knob.at.is_none());
        let button = |(index, (knob, set)): (usize, (&Knob, &usize))| Button {
            label: knob.options[*set].say.clone(),
            press: Press::Knob(index),
            is_primary: false,
            knob: Some((*set, knob.options.len())),
        };
        knobs.map(button).collect()
    }
}
