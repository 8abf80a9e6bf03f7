//! The names of drawings that no longer exist. An author's scene that names one plays with the default picture, and
//! records the same results as before, so that its conditions keep their values.

use crate::theatre::drawing::{Drawing, Keeps};

const fn retired(name: &'static str) -> Drawing {
    Drawing { name, keeps: Keeps::Beats, ..Drawing::NONE }
}

pub(crate) static BAND: Drawing = retired("band");
pub(crate) static BUS: Drawing = retired("bus");
pub(crate) static MOVING: Drawing = retired("moving");
pub(crate) static PIECES: Drawing = retired("pieces");
pub(crate) static SEATS: Drawing = retired("seats");
pub(crate) static TABLE: Drawing = retired("table");
pub(crate) static TILL: Drawing = retired("till");
pub(crate) static TOWN: Drawing = retired("town");
pub(crate) static EVENING: Drawing = Drawing { keeps: Keeps::Nothing, ..retired("evening") };
pub(crate) static LIGHTNING: Drawing = Drawing { keeps: Keeps::Nothing, ..retired("lightning") };
pub(crate) static PROMISES: Drawing =
    Drawing { knob_places: &["bank", "basket", "theatre", "feed"], ..retired("promises") };
