//! The remote control in a scene or a guided run of the list. It presses what they offer, until they are through.

use netsplit_scenes::Press;

use super::BOUNCE_MS;
use crate::present::Step;
use crate::present::list::Kind;
use crate::shell::Lab;
use crate::units::SPEEDS;

const NUMBERS: [&str; 5] = ["1", "2", "3", "4", "5"];

impl Lab {
    pub fn is_scene_shown(&self) -> bool {
        matches!(self.present.kind(), Kind::Scene(_) | Kind::Guided(_))
    }

    pub(super) fn is_scene_through(&self) -> bool {
        match (self.present.kind(), self.chapter.open()) {
            (Kind::Scene(_), _) => self.present.showing.is_scene_through,
            (_, Some((scene, guide))) => {
                let talk = guide.dialogue(scene);
                talk.is_finished(&talk.buttons(Vec::new()))
            }
            // If it could not be loaded, the lesson goes on without it.
            (_, None) => !self.chapter.fetching,
        }
    }

    /// What the theatre's page tells.
    pub fn hear_scene(&mut self, is_through: bool) {
        self.present.showing.is_scene_through = is_through;
    }

    /// Goes on, or presses the button at a place.
    pub(super) fn click_in_scene(&mut self, button: Option<usize>) {
        self.present.step = Step::Revealed;
        if let Kind::Scene(_) = self.present.kind() {
            return self.present.showing.scene_keys.push(button.map_or("PageDown", |place| NUMBERS[place]));
        }
        let Some((scene, guide)) = self.chapter.open() else { return };
        let press = {
            let talk = guide.dialogue(scene);
            let buttons = talk.buttons(Vec::new());
            button.map_or(talk.next_press(&buttons), |place| buttons.get(place).map(|button| button.press))
        };
        match press {
            // The list leads on, and not the chapter.
            Some(Press::Next) => {}
            Some(press) => self.go_on(press),
            // A press on the way hurries it to its end.
            None if button.is_none() => self.choose_speed(SPEEDS.len()),
            None => {}
        }
        let asks = self.chapter.open().is_some_and(|(scene, guide)| {
            let buttons = guide.dialogue(scene).buttons(Vec::new());
            buttons.iter().any(|button| matches!(button.press, Press::Answer(_)))
        });
        self.present.showing.bets_until_ms = asks.then_some(self.clock.clock_ms + BOUNCE_MS);
    }
}
