//! The protocols and full-size drawings that a page links. The start page links only those of its first scenes, so that
//! it loads quickly.

use netsplit_protocols::{Entry, GOSSIP, PRIMARY_BACKUP, QUORUM, SINGLE_COPY};

use crate::drawings::chapter1::{
    band, bus, copy, curtain, evening, houses, lightning, moving, nights, photo, pieces, promises, seats,
    slates, street, strips, table, till, town, year,
};
use crate::scene::{Drawing, Scene};
use crate::theatre::context::DrawContext;
use crate::theatre::recorder::Recorder;
use crate::theatre::shape::Shape;

pub struct Bundle {
    pub(crate) protocols: &'static [Entry],
    drawings: &'static [(Drawing, Draw)],
}

pub(crate) type Draw = fn(&DrawContext<'_>) -> Vec<Shape>;

/// The start page's bundle.
pub static START_PAGE: Bundle = Bundle {
    protocols: &[Entry { sharded: None, ..QUORUM }],
    drawings: &[(Drawing::Strips, strips::draw), (Drawing::Year, year::draw)],
};

/// Everything that scenes may use.
pub static ALL: Bundle = Bundle {
    protocols: &[QUORUM, GOSSIP, SINGLE_COPY, PRIMARY_BACKUP],
    drawings: &[
        (Drawing::Strips, strips::draw),
        (Drawing::Year, year::draw),
        (Drawing::Nights, nights::draw),
        (Drawing::Till, till::draw),
        (Drawing::Table, table::draw),
        (Drawing::Band, band::draw),
        (Drawing::Bus, bus::draw),
        (Drawing::Street, street::draw),
        (Drawing::Houses, houses::draw),
        (Drawing::Evening, evening::draw),
        (Drawing::Moving, moving::draw),
        (Drawing::Slates, slates::draw),
        (Drawing::Lightning, lightning::draw),
        (Drawing::Pieces, pieces::draw),
        (Drawing::Copy, copy::draw),
        (Drawing::Photo, photo::draw),
        (Drawing::Curtain, curtain::draw),
        (Drawing::Promises, promises::draw),
        (Drawing::Seats, seats::draw),
        (Drawing::Town, town::draw),
    ],
};

impl Bundle {
    /// The function for a full-size drawing; `None` if the scene shows shops.
    pub(crate) fn drawing(&self, below: Drawing) -> Option<Draw> {
        self.drawings.iter().find(|(other, _)| *other == below).map(|(_, draw)| *draw)
    }

    pub(crate) fn plays(&self, scene: &Scene) -> bool {
        let draws = !scene.below.is_full_size() || self.drawing(scene.below).is_some();
        draws && Recorder::new(scene, self.protocols, [], []).is_ok()
    }
}
