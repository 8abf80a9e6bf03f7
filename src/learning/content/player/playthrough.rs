//! A reader's way through a scene on its own page. It keeps the presses, so that it can go a step back, resume after a
//! reload, or open from a link, by replaying them.
//!
//! A link skips predictions and the end card, so it adds nothing to its recipient's progress. It ends with a checksum of the scene's
//! edition, the presses, the beat that they reach, and whether its goal is met. So it survives a rewording, but not a different step. A
//! refused link is compared with the beats of the scene's `earlier` editions.

use std::rc::Rc;

use crate::dialogue::{Button, Dialogue, Press};
use crate::player::bundle::Bundle;
use crate::scene::{Cue, Scene};
use crate::theatre::player::Player;

/// Whether it is the scene's game, the beat, whether that waits for its cue, whether the end card is shown, and the step.
type Position = (bool, usize, bool, bool, usize);

/// More presses than any scene needs to reach its end.
const MOST_PRESSES: usize = 200;
/// Every press may replay a run, so a longer link would freeze the page.
const MOST_LINKED_PRESSES: usize = 2_000;
/// The start of a link's fragment. `static/scripts/site/sharing.js` has it too.
pub const LINK_PREFIX: &str = "#presses=";

/// Plays a scene on one of the stages that a scene's own page has.
pub trait Performer: 'static {
    fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self
    where
        Self: Sized;

    fn dialogue(&self) -> Dialogue<'_>;

    fn sentence(&self) -> String;

    fn buttons(&self) -> Vec<Button>;

    /// Returns false, and does nothing, if the press isn't possible now.
    fn press(&mut self, press: Press) -> bool;

    /// The current step, from 1, and the number of steps, if the stage's steps aren't its beats.
    fn step(&self) -> Option<(usize, usize)> {
        None
    }

    /// The press that shows the picture which the takeaway is about, if another one is shown.
    fn closing_press(&self) -> Option<Press> {
        None
    }

    /// Lets time pass. Returns in how many seconds something changes by itself: 0 while something moves.
    fn tick(&mut self, seconds: f64) -> Option<f64>;

    /// Shows the end of the beat immediately, for people who prefer no motion.
    fn skip(&mut self);

    /// Jumps to the next moment at which the scene waits for the reader.
    fn settle(&mut self);

    /// The payload that opens the shown run in the lab.
    fn link(&self) -> Option<String>;

    /// The suffix that follows the payload, if the lab should open on another view than its map.
    fn lab_view(&self) -> String {
        String::new()
    }
}

/// The position is whether it is the scene's game, the beat, and whether that waits for its cue.
pub(crate) fn checksum(edition: u32, words: &str, (is_play, beat, waits): (bool, usize, bool)) -> u32 {
    let add = |sum: u32, byte: u8| (sum * 257 + u32::from(byte)) % 99_991;
    words.bytes().chain([u8::from(is_play), beat as u8, u8::from(waits)]).fold(edition.saturating_sub(1), add)
}

pub struct Playthrough<P = Player> {
    scene: Rc<Scene>,
    bundle: &'static Bundle,
    player: P,
    /// The presses that changed something, each with the position before it.
    presses: Vec<(Position, Press)>,
    /// The presses for a link, each followed by a full stop, and the position just after the last of them.
    shared: (String, Position),
    is_at_end_card: bool,
}

impl<P: Performer> Playthrough<P> {
    pub fn new(scene: Rc<Scene>, bundle: &'static Bundle) -> Self {
        Self {
            player: P::new(Rc::clone(&scene), bundle),
            scene,
            bundle,
            presses: Vec::new(),
            shared: Default::default(),
            is_at_end_card: false,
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

    /// Opens what [`Self::fragment`] wrote. `None` if that is damaged, or if its presses now lead to another step.
    pub fn open_link(scene: Rc<Scene>, bundle: &'static Bundle, fragment: &str) -> Option<Self> {
        let mut new = Self::new(scene, bundle);
        let words = fragment.strip_prefix(LINK_PREFIX)?.split('.').take(MOST_LINKED_PRESSES);
        new.replay(words.filter_map(Press::from_word).collect());
        // Chats often add a bracket or a full stop.
        (!new.shared.0.is_empty() && fragment.starts_with(&new.fragment())).then_some(new)
    }

    /// The end of a link to this step with the reader's edits, such as `#presses=g.g.m0:38000000.50417`. It is empty before
    /// the first press. The last number is a checksum, which also covers the scene's edition, the beat, and whether its goal is met.
    pub fn fragment(&self) -> String {
        let (words, (is_play, beat, waits, ..)) = &self.shared;
        if words.is_empty() {
            return String::new();
        }
        format!("{LINK_PREFIX}{words}{}", checksum(self.scene.edition, words, (*is_play, *beat, *waits)))
    }

    /// Opens a link of one of the scene's [earlier](Scene::earlier) editions at the matching step. The link doesn't name its
    /// edition or its beat, but only one of those fits its checksum.
    pub fn open_earlier_link(scene: Rc<Scene>, bundle: &'static Bundle, fragment: &str) -> Option<Self> {
        // Chats often add a bracket or a full stop.
        let link =
            fragment.strip_prefix(LINK_PREFIX)?.trim_end_matches(|letter: char| !letter.is_ascii_digit());
        let (words, sum) = link.split_at(link.rfind('.')? + 1);
        let (sum, mut target) = (sum.parse::<u32>().ok()?, None);
        for edition in &scene.earlier {
            for (old, new) in edition.beats.iter().enumerate() {
                let fits = |waits: &bool| checksum(edition.number, words, (false, old, *waits)) == sum;
                target = target.or([true, false].into_iter().find(fits).map(|waits| (edition, *new, waits)));
            }
        }
        let (edition, beat, waits) = target?;
        let matching = |press| match press {
            Press::Try(stop) => Press::Try(edition.stops.get(stop).copied().unwrap_or(stop)),
            other => other,
        };
        let presses: Vec<Press> =
            words.split('.').take(MOST_LINKED_PRESSES).filter_map(Press::from_word).map(matching).collect();
        // The sender's own edits are kept if they still lead there.
        let mut new = Self::new(scene, bundle);
        new.replay(presses.clone());
        if (new.position().1, new.position().2) != (beat, waits) || new.is_at_end_card {
            new.restart();
            new.advance_while(&|dialogue, _| {
                dialogue.beat < beat || dialogue.beat == beat && dialogue.waits && !waits
            });
            if new.scene.beats.get(beat)?.cue == Cue::Try {
                new.replay(
                    presses
                        .last()
                        .copied()
                        .filter(|last| matches!(last, Press::Try(_)))
                        .into_iter()
                        .collect(),
                );
            }
        }
        Some(new)
    }

    pub fn player(&self) -> &P {
        &self.player
    }

    /// For input that isn't a press yet, such as a drag in progress.
    pub fn player_mut(&mut self) -> &mut P {
        &mut self.player
    }

    /// See [`Performer::tick`]. With `is_still`, the result is shown without any motion.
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

    /// The current step, from 1, and the number of steps. The scene's game counts as its last step.
    pub fn step(&self) -> (usize, usize) {
        let steps = self.scene.beats.len();
        let dialogue = self.player.dialogue();
        self.player.step().unwrap_or((if dialogue.scene.is_play { steps } else { dialogue.beat + 1 }, steps))
    }

    pub fn press(&mut self, press: Press) {
        let before = self.position();
        let dialogue = self.player.dialogue();
        let (is_over, game) = (dialogue.is_over(), dialogue.scene.play.clone());
        // A link skips predictions, as a clicker does, because they are personal. But the choice of a seat changes the run.
        let is_prediction = matches!(press, Press::Answer(_))
            && dialogue.answers().iter().all(|answer| answer.seat.is_none());
        drop(dialogue);
        let has_effect = match (press, game) {
            // A slider still moves beside the takeaway.
            (Press::Try(_) | Press::Again, _) if self.scene.slider.is_some() => self.player.press(press),
            _ if self.is_at_end_card => false,
            (Press::Next, _) => {
                self.is_at_end_card = is_over;
                is_over
            }
            (Press::Play, Some(game)) if is_over => {
                self.player = P::new(game, self.bundle);
                true
            }
            _ => self.player.press(press),
        };
        if has_effect && !matches!(press, Press::Again | Press::Skip) {
            self.presses.push((before, press));
            // The end card would mark the scene as finished for the link's recipient.
            if press != Press::Next {
                self.share(if is_prediction { Press::Go } else { press });
            } else if let Some(closing) = self.player.closing_press() {
                self.player.press(closing);
                self.share(closing);
            }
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

    /// Advances as a clicker would, until the scene has nothing more to show.
    pub fn skip_to_end(&mut self) {
        self.advance_while(&|dialogue, buttons| !dialogue.is_finished(buttons));
    }

    fn advance_while(&mut self, continues: &dyn Fn(&Dialogue<'_>, &[Button]) -> bool) {
        for _ in 0..MOST_PRESSES {
            self.player.settle();
            let (dialogue, buttons) = (self.player.dialogue(), self.player.buttons());
            let press = dialogue.next_press(&buttons).filter(|_| continues(&dialogue, &buttons));
            drop(dialogue);
            let Some(press) = press else { return };
            self.press(press);
        }
    }

    pub fn restart(&mut self) {
        *self = Self::new(Rc::clone(&self.scene), self.bundle);
    }

    fn share(&mut self, press: Press) {
        self.shared.0 += &press.word();
        self.shared.0 += ".";
        self.shared.1 = self.position();
    }

    /// How many presses lead to the previous step.
    fn previous_step(&self) -> Option<usize> {
        self.presses.iter().rposition(|(before, _)| *before != self.position())
    }

    fn position(&self) -> Position {
        let dialogue = self.player.dialogue();
        (dialogue.scene.is_play, dialogue.beat, dialogue.waits, self.is_at_end_card, self.step().0)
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
