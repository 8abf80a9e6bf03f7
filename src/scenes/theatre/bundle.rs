//! What a page can play: the protocols that its scenes run, and the drawings that take the whole stage. The front door carries
//! only what its first scenes need, so that it opens quickly.

use netsplit_protocols::{Entry, GOSSIP, PRIMARY_BACKUP, QUORUM, SINGLE_COPY};

use crate::drawings::chapter1::{
    band, bus, copy, curtain, evening, houses, lightning, moving, nights, photo, pieces, promises, seats,
    slates, street, strips, table, till, town, year,
};
use crate::scene::{Below, Scene};
use crate::theatre::picture::Stage;
use crate::theatre::recorder::Take;
use crate::theatre::shape::Shape;

pub struct Repertoire {
    pub(crate) protocols: &'static [Entry],
    drawings: &'static [(Below, Draw)],
}

pub(crate) type Draw = fn(&Stage<'_>) -> Vec<Shape>;

/// The front door's.
pub static FIRST: Repertoire = Repertoire {
    protocols: &[Entry { sharded: None, ..QUORUM }],
    drawings: &[(Below::Strips, strips::draw), (Below::Year, year::draw)],
};

/// All that scenes may use.
pub static ALL: Repertoire = Repertoire {
    protocols: &[QUORUM, GOSSIP, SINGLE_COPY, PRIMARY_BACKUP],
    drawings: &[
        (Below::Strips, strips::draw),
        (Below::Year, year::draw),
        (Below::Nights, nights::draw),
        (Below::Till, till::draw),
        (Below::Table, table::draw),
        (Below::Band, band::draw),
        (Below::Bus, bus::draw),
        (Below::Street, street::draw),
        (Below::Houses, houses::draw),
        (Below::Evening, evening::draw),
        (Below::Moving, moving::draw),
        (Below::Slates, slates::draw),
        (Below::Lightning, lightning::draw),
        (Below::Pieces, pieces::draw),
        (Below::Copy, copy::draw),
        (Below::Photo, photo::draw),
        (Below::Curtain, curtain::draw),
        (Below::Promises, promises::draw),
        (Below::Seats, seats::draw),
        (Below::Town, town::draw),
    ],
};

impl Repertoire {
    /// The drawing that takes all of the stage; without one, there are shops.
    pub(crate) fn drawing(&self, below: Below) -> Option<Draw> {
        self.drawings.iter().find(|(other, _)| *other == below).map(|(_, draw)| *draw)
    }

    pub(crate) fn plays(&self, scene: &Scene) -> bool {
        let draws = !scene.below.is_whole() || self.drawing(scene.below).is_some();
        draws && Take::begin(scene, self, [], []).is_ok()
    }
}
