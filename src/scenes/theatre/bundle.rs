//! What a page can play: the protocols that its scenes run, and the drawings that take the whole stage. The front door carries
//! only what its first scenes need, so that it opens quickly.

use netsplit_protocols::{Entry, GOSSIP, PRIMARY_BACKUP, QUORUM, SINGLE_COPY};

use crate::drawings::chapter1::{
    band, bus, copy, curtain, evening, houses, lightning, moving, nights, photo, pieces, promises, seats,
    slates, street, strips, table, till, town, year,
};
use crate::scene::{Drawing, Scene};
use crate::theatre::context::Stage;
use crate::theatre::recorder::Recorder;
use crate::theatre::shape::Shape;

pub struct Bundle {
    pub(crate) protocols: &'static [Entry],
    drawings: &'static [(Drawing, Draw)],
}

pub(crate) type Draw = fn(&Stage<'_>) -> Vec<Shape>;

/// The front door's.
pub static START_PAGE: Bundle = Bundle {
    protocols: &[Entry { sharded: None, ..QUORUM }],
    drawings: &[(Drawing::Strips, strips::draw), (Drawing::Year, year::draw)],
};

/// All that scenes may use.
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
    /// The drawing that takes all of the stage; without one, there are shops.
    pub(crate) fn drawing(&self, below: Drawing) -> Option<Draw> {
        self.drawings.iter().find(|(other, _)| *other == below).map(|(_, draw)| *draw)
    }

    pub(crate) fn plays(&self, scene: &Scene) -> bool {
        let draws = !scene.below.is_full_size() || self.drawing(scene.below).is_some();
        draws && Recorder::new(scene, self.protocols, [], []).is_ok()
    }
}
