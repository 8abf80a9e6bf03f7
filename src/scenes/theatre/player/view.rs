//! The player's state that drawings need besides the recording: the knobs, the attempts, and the people's positions.

use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::time::Span;

use super::{Attempt, Player, WALK_S};
use crate::dialogue::Press;
use crate::scene::{Cue, Place};
use crate::theatre::recording::Recording;

/// A result that is on the stage.
pub(crate) struct Film<'a> {
    /// Of the beat that played it.
    pub(crate) label: &'a str,
    pub(crate) recording: &'a Recording,
    /// How much of it has been shown.
    pub(crate) seconds: f64,
}

impl Player {
    /// The finished attempts and then the current one, but at most the last `most`. It is never empty.
    pub(crate) fn films(&self, most: usize) -> Vec<Film<'_>> {
        let film = |beat: usize, recording, seconds| Film {
            label: &self.scene.beats[beat].label,
            recording,
            seconds,
        };
        let mut films: Vec<Film<'_>> =
            self.attempts().iter().map(|way| film(way.beat, &way.recording, way.recording.ends)).collect();
        if self.is_trying() || films.is_empty() {
            films.push(film(self.beat, &self.recording, self.seconds));
        }
        films.split_off(films.len().saturating_sub(most))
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
        let known = self.ways.len() - usize::from(self.is_trying());
        &self.ways[..known]
    }

    /// How long the first person waits for an answer.
    pub fn client_timeout(&self) -> Span {
        self.recorder.client_timeout()
    }

    pub fn is_trying(&self) -> bool {
        self.is_kept() && !self.waits && !self.has_ended()
    }

    /// Whether only what somebody far away knows is visible.
    pub fn is_foggy(&self) -> bool {
        self.beat().fog
    }

    pub fn is_waiting(&self) -> bool {
        self.waits
    }

    pub fn can_bet(&self) -> bool {
        self.waits && matches!(self.beat().cue, Cue::Bet(_))
    }

    pub fn cable_to_cut(&self) -> Option<(Endpoint, Endpoint)> {
        match self.beat().cue {
            Cue::Cut(a, b) if self.waits => Some((a, b)),
            _ => None,
        }
    }

    /// The index of the current beat.
    pub fn beat_index(&self) -> usize {
        self.beat
    }

    pub fn can_turn(&self) -> bool {
        match self.beat().cue {
            Cue::Turn(_) => self.waits || self.has_ended(),
            Cue::Spend(_) => self.waits,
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
        let place = answers.iter().position(|answer| answer.on == [person]).filter(|_| self.waits)?;
        // If several answers are on one person, a touch is ambiguous.
        (answers.iter().filter(|answer| answer.on == [person]).count() == 1).then_some(Press::Answer(place))
    }

    /// The answer that picks this seat, while one can be picked.
    pub fn answer_at(&self, seat: u32) -> Option<(Press, &str)> {
        let Cue::Bet(answers) = &self.beat().cue else { return None };
        let place = answers.iter().position(|answer| answer.seat == Some(seat)).filter(|_| self.waits)?;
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
        self.scene.has_revealed_bet(self.beat)
    }

    /// Where people stood, where they go, and how far they are, 0 to 1.
    pub fn places(&self) -> (Place, Place, f64) {
        let before = self.beat.checked_sub(1).map_or(Place::Shops, |beat| self.scene.beats[beat].place);
        (before, self.beat().place, (self.seconds / WALK_S).min(1.0))
    }
}
