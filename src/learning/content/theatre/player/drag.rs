//! Plays a beat in which the reader drags the second shop from place to place. Each place is a new run.

use std::rc::Rc;

use netsplit_sim::ids::ClientId;

use super::Player;
use crate::dialogue::Press;
use crate::scene::Pace;
use crate::theatre::facts;
use crate::theatre::pace;

/// Seconds on screen for each millisecond of a run. It is the same at every place, so that a longer wait feels longer.
const SLOW_MOTION: f64 = 0.025;

#[derive(Default)]
pub(crate) struct Drag {
    /// The index of the shop's place.
    pub(crate) place: usize,
    /// By place. All are measured in advance, so that their bars keep one scale.
    pub(crate) waits: Vec<Wait>,
    /// The places that the reader has seen.
    visited: Vec<usize>,
    /// The shop's share of the route while a pointer holds it.
    held: Option<f64>,
}

/// How long the buyer waited for a response.
pub(crate) struct Wait {
    pub(crate) ms: f64,
    /// With its unit, as in a caption.
    pub(crate) duration: String,
    /// Between the shops, with its unit.
    pub(crate) distance: String,
}

impl Drag {
    pub(crate) fn was_at(&self, place: usize) -> bool {
        self.visited.contains(&place)
    }
}

impl Player {
    /// Whether the current beat has a shop to drag.
    pub fn is_dragging(&self) -> bool {
        self.beat().drag.len() > 1 && !self.beat().act.buy.is_empty()
    }

    /// A drag shows only its first buyer.
    pub(crate) fn is_on_stage(&self, person: ClientId) -> bool {
        !self.is_dragging() || self.beat().act.buy[0] == person
    }

    pub fn is_shop_held(&self) -> bool {
        self.drag.held.is_some()
    }

    /// Makes the shop follow a pointer at this share of the route, or snap to its place if the pointer lets go. Returns the
    /// press that moves it to the nearest place, if that is a new one.
    pub fn hold_shop(&mut self, share: Option<f64>) -> Option<Press> {
        self.drag.held = share.map(|share| share.clamp(0.0, 1.0));
        let nearest = (self.drag.held? * self.farthest_place() as f64).round() as usize;
        (nearest != self.drag.place).then_some(Press::Try(nearest))
    }

    /// The press that moves the shop by one place. At either end of the route, it has no effect.
    pub fn nudge_shop(&self, is_farther: bool) -> Press {
        Press::Try(if is_farther { self.drag.place + 1 } else { self.drag.place.saturating_sub(1) })
    }

    /// The share of the route at which the shop is drawn.
    pub(crate) fn drag_share(&self) -> f64 {
        self.drag.held.unwrap_or(self.drag.place as f64 / self.farthest_place() as f64)
    }

    fn farthest_place(&self) -> usize {
        self.beat().drag.len().saturating_sub(1)
    }

    /// Measures every place, and ends at the nearest.
    pub(super) fn prepare_drag(&mut self) {
        self.drag = Drag { visited: vec![0], ..Drag::default() };
        let measure = format!("{}.served.at_ms", self.scene.people[self.beat().act.buy[0].index()].name);
        for place in (0..=self.farthest_place()).rev() {
            self.play_at(place);
            let snapshots = &self.recording.snapshots;
            let km = snapshots.first().and_then(|snapshot| snapshot.shops.get(1)).map_or(0.0, |shop| shop.km);
            let wait = Wait {
                ms: facts::number(&measure, &self.scene.names, snapshots).unwrap_or_default(),
                duration: self.dialogue().render(&format!("{{{measure}}}")),
                distance: self.dialogue().render(&format!("{{{km:.0} as km}}")),
            };
            self.drag.waits.insert(0, wait);
        }
    }

    /// Returns false if the shop is there already, or if there is no such place.
    pub(super) fn drag_to(&mut self, place: usize) -> bool {
        let moves = place != self.drag.place && place <= self.farthest_place();
        if moves {
            self.progress.set_waiting(false);
            self.drag.visited.push(place);
            self.play_at(place);
        }
        moves
    }

    fn play_at(&mut self, place: usize) {
        let scene = Rc::clone(&self.scene);
        let beat = &scene.beats[self.progress.beat()];
        self.drag.place = place;
        self.begin(beat, beat.drag[place].change.as_ref());
        self.recorder.dragged_to = Some(beat.drag[place].say.clone());
        self.show(&beat.act);
        let snapshots = &self.recording.snapshots;
        let ms = snapshots.last().map_or(0.0, |last| last.at.since(snapshots[0].at).as_ms());
        (self.recording.starts, self.recording.ends) = pace::times(snapshots, Pace::Whole(ms * SLOW_MOTION));
    }
}
