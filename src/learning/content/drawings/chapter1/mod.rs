//! The full-size drawings of the book's first chapter. A scene selects one by its `name`, with `below`.

pub(crate) mod curtain;
pub(crate) mod houses;
pub(crate) mod nines;
pub(crate) mod on_call;
pub(crate) mod photo;
pub(crate) mod plan;
pub(crate) mod read_replicas;
pub(crate) mod slates;
pub(crate) mod street;
pub(crate) mod uptime;
pub(crate) mod year;

use crate::drawings::insets::{checks, latency_parts, notes, outcomes, ruler, timeout};
use crate::drawings::retired;
use crate::theatre::drawing::Drawing;

pub(crate) static DRAWINGS: &[&Drawing] = &[
    &read_replicas::DRAWING,
    &checks::DRAWING,
    &curtain::DRAWING,
    &houses::DRAWING,
    &on_call::DRAWING,
    &notes::DRAWING,
    &latency_parts::DRAWING,
    &photo::DRAWING,
    &plan::DRAWING,
    &ruler::DRAWING,
    &slates::DRAWING,
    &street::DRAWING,
    &uptime::DRAWING,
    &timeout::DRAWING,
    &outcomes::DRAWING,
    &year::DRAWING,
    &retired::TOWN,
    &retired::SEATS,
    &retired::BUS,
    &retired::TILL,
    &retired::BAND,
    &retired::TABLE,
    &retired::PROMISES,
    &retired::EVENING,
    &retired::PIECES,
    &retired::MOVING,
    &retired::LIGHTNING,
];
