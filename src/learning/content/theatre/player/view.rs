//! The player's state that drawings need besides the recording: the knobs, the attempts, and the people's positions.

use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::time::Span;

use super::{Attempt, Player, WALK_S};
use crate::dialogue::Press;
use crate::scene::{Cue, Place};

impl Player {
    pub(crate) fn shop_name(&self, shop: usize) -> &str {
        self.recorder.shop_name(shop)
    }

    /// Whether the stage shows results for comparison.
    pub(crate) fn has_attempts(&self) -> bool {
        !self.ways.is_empty()
    }

    pub(crate) fn can_slide(&self) -> bool {
        matches!(self.beat().cue, Cue::Slide(_))
    }

    /// How each setting went, without the one that is being tried.
    pub fn attempts(&self) -> &[Attempt] {
        let known = self.ways.len() - usize::from(self.is_trying() && !self.progress.waits());
        &self.ways[..known]
    }

    /// How long the first person waits for an answer.
    pub fn client_timeout(&self) -> Span {
        self.recorder.client_timeout()
    }

    /// Whether the stage has a run besides the finished attempts: one that is playing, or a new set-up that waits.
    pub fn is_trying(&self) -> bool {
        let is_new = self.has_attempts() && self.begins_run() && !matches!(self.beat().cue, Cue::Spend(_));
        self.is_kept() && if self.progress.waits() { is_new } else { !self.has_ended() }
    }

    /// Whether only what somebody far away knows is visible.
    pub fn is_foggy(&self) -> bool {
        self.beat().fog
    }

    pub fn is_waiting(&self) -> bool {
        self.progress.waits()
    }

    pub fn can_bet(&self) -> bool {
        self.progress.waits() && matches!(self.beat().cue, Cue::Bet(_))
    }

    /// The label of the buttons beside the buyers, while the reader picks one.
    pub fn buy_label(&self) -> Option<&str> {
        match &self.beat().cue {
            Cue::Press(label) if self.beat().picks_buyer && self.progress.waits() => Some(label),
            _ => None,
        }
    }

    pub fn cable_to_cut(&self) -> Option<(Endpoint, Endpoint)> {
        match self.beat().cue {
            Cue::Cut(a, b) if self.progress.waits() => Some((a, b)),
            _ => None,
        }
    }

    /// The index of the current beat.
    pub fn beat_index(&self) -> usize {
        self.progress.beat()
    }

    pub fn can_turn(&self) -> bool {
        match self.beat().cue {
            Cue::Turn(_) => self.progress.waits() || self.has_ended(),
            Cue::Spend(_) => self.progress.waits(),
            _ => false,
        }
    }

    /// Whether the knobs count in this beat.
    pub fn has_knobs(&self) -> bool {
        matches!(self.beat().cue, Cue::Turn(_))
    }

    /// The answer that can be given by touching this person or their shop, if it is the only one there.
    pub fn answer_on(&self, person: ClientId) -> Option<Press> {
        let Cue::Bet(answers) = &self.beat().cue else { return None };
        let place =
            answers.iter().position(|answer| answer.on == [person]).filter(|_| self.progress.waits())?;
        // If several answers are on one person, a touch is ambiguous.
        (answers.iter().filter(|answer| answer.on == [person]).count() == 1).then_some(Press::Answer(place))
    }

    /// The answer that picks this seat, while one can be picked.
    pub fn answer_at(&self, seat: u32) -> Option<(Press, &str)> {
        let Cue::Bet(answers) = &self.beat().cue else { return None };
        let place =
            answers.iter().position(|answer| answer.seat == Some(seat)).filter(|_| self.progress.waits())?;
        Some((Press::Answer(place), &answers[place].say))
    }

    /// The seat that was picked last.
    pub fn picked(&self) -> Option<u32> {
        self.answer()?.seat
    }

    /// Whether the scene waits for a knob: this setting has been seen, or none has.
    pub fn waits_for_knob(&self) -> bool {
        self.has_ended() || self.ways.is_empty()
    }

    pub fn sells(&self, shop: NodeId, seat: u32) -> bool {
        let own = &self.beat().act.own;
        own.is_empty() || own.contains(&(shop, seat))
    }

    /// The people whose answer was bet on.
    pub fn bet_on(&self) -> &[ClientId] {
        self.answer().filter(|_| !self.was_bet_revealed()).map_or(&[], |answer| &answer.on)
    }

    /// Whether an earlier beat revealed the result of the bet.
    pub(crate) fn was_bet_revealed(&self) -> bool {
        self.scene.has_revealed_bet(self.progress.beat())
    }

    /// Where people stood, where they go, and how far they are, 0 to 1.
    pub fn places(&self) -> (Place, Place, f64) {
        let before =
            self.progress.beat().checked_sub(1).map_or(Place::Shops, |beat| self.scene.beats[beat].place);
        (before, self.beat().place, (self.seconds / WALK_S).min(1.0))
    }
}
