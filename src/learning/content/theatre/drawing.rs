//! What a drawing declares about itself: its name, its room in the picture, the facts that it needs and its styles.
//!
//! The player, the recorder and the site read these declarations, and know no drawing by name. See
//! `docs/develop/extend.md`.

use std::fmt;

use crate::theatre::context::DrawContext;
use crate::theatre::shape::Shape;

pub(crate) type Draw = fn(&DrawContext<'_>) -> Vec<Shape>;

pub struct Drawing {
    /// The value of `below` that selects it.
    pub name: &'static str,
    pub(crate) draw: Option<Draw>,
    pub(crate) room: Room,
    pub(crate) keeps: Keeps,
    pub(crate) facts: &'static [Facts],
    /// The names of the places where it draws knobs. If there are none, knobs are at the shops.
    pub(crate) knob_places: &'static [&'static str],
    /// The values of a beat's `meter`, which selects the one number that it shows.
    pub(crate) meters: &'static [&'static str],
    /// Whether each shop shows its knob's setting on a sign.
    pub(crate) has_signs: bool,
    /// Its style sheets in `static/styles/drawings`, without `.css`.
    pub styles: &'static [&'static str],
}

impl Drawing {
    /// Only shops and people. Other drawings take their defaults from it.
    pub(crate) const NONE: Self = Self {
        name: "",
        draw: None,
        room: Room::None,
        keeps: Keeps::Nothing,
        facts: &[],
        knob_places: &[],
        meters: &[],
        has_signs: false,
        styles: &[],
    };

    /// Whether only its name is left, for the scene files that still use it.
    pub fn is_retired(&self) -> bool {
        self.draw.is_none() && !self.name.is_empty()
    }

    pub(crate) fn needs(&self, facts: Facts) -> bool {
        self.facts.contains(&facts)
    }
}

impl PartialEq for Drawing {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl fmt::Debug for Drawing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Room {
    None,
    /// A small strip between the people.
    Narrow,
    /// A wide strip under the shops.
    Wide,
    /// The lower half of the picture. The shops shrink to make room.
    Half,
    /// The whole picture, in place of the shops.
    Whole,
}

/// The results that stay visible for comparison, besides those of the knobs' settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Keeps {
    Nothing,
    /// The last result of each setting, even in beats without knobs.
    Attempts,
    /// The result of each beat.
    Beats,
}

/// Facts that cost time to record, so that they are recorded only for the drawings that need them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Facts {
    /// The queue and the waiting times of anonymous clients that send requests by themselves.
    Crowd,
    /// The responses to named clients that send requests by themselves.
    Answers,
    /// Each shop's counter.
    Counts,
    /// The responses that the first person would get without a timeout.
    EveryResponse,
}
