//! The full-size drawings of the book's first chapter. A scene selects one by its file name, with `below`.

pub(crate) mod band;
pub(crate) mod bus;
pub(crate) mod copy;
pub(crate) mod curtain;
pub(crate) mod evening;
pub(crate) mod houses;
pub(crate) mod lightning;
pub(crate) mod moving;
pub(crate) mod nights;
pub(crate) mod photo;
pub(crate) mod pieces;
pub(crate) mod promises;
pub(crate) mod seats;
pub(crate) mod slates;
pub(crate) mod street;
pub(crate) mod strips;
pub(crate) mod table;
pub(crate) mod till;
pub(crate) mod town;
pub(crate) mod year;

use crate::drawings::insets::{parts, ruler, waits, ways};
use crate::theatre::drawing::Drawing;

pub(crate) static DRAWINGS: &[&Drawing] = &[
    &band::DRAWING,
    &bus::DRAWING,
    &copy::DRAWING,
    &curtain::DRAWING,
    &evening::DRAWING,
    &houses::DRAWING,
    &lightning::DRAWING,
    &moving::DRAWING,
    &nights::DRAWING,
    &parts::DRAWING,
    &photo::DRAWING,
    &pieces::DRAWING,
    &promises::DRAWING,
    &ruler::DRAWING,
    &seats::DRAWING,
    &slates::DRAWING,
    &street::DRAWING,
    &strips::DRAWING,
    &table::DRAWING,
    &till::DRAWING,
    &town::DRAWING,
    &waits::DRAWING,
    &ways::DRAWING,
    &year::DRAWING,
];
