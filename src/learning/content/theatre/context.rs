//! The input of every drawing: the scene, its current snapshot and its layout.

use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, NodeId};
use netsplit_sim::time::Span;

use crate::faces::{self, CAST};
use crate::scene::{Place, Scene, display_name};
use crate::theatre::layout::StageLayout;
use crate::theatre::player::Player;
use crate::theatre::recording::{Person, Recording, Reply, Snapshot};
use crate::theatre::shape::At;

/// Everything that a drawing can read.
pub(crate) struct DrawContext<'a> {
    pub(crate) player: &'a Player,
    pub(crate) scene: &'a Scene,
    pub(crate) recording: &'a Recording,
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) seconds: f64,
    pub(crate) layout: StageLayout,
    /// How far the ground is open.
    pub(crate) gap: f64,
}

impl DrawContext<'_> {
    pub(crate) fn shop(&self, id: NodeId) -> At {
        self.moved(self.layout.shops[id.index()], id)
    }

    pub(crate) fn endpoint(&self, endpoint: Endpoint) -> At {
        match endpoint.kind() {
            EndpointKind::Node(shop) => self.shop(shop),
            EndpointKind::Client(person) => {
                let place = self.layout.people[person.index()];
                self.moved(place, self.snapshot.people[person.index()].at)
            }
        }
    }

    /// A place, moved with its half of the torn ground.
    pub(crate) fn moved(&self, place: At, shop: NodeId) -> At {
        if self.player.places().1 == Place::Hall {
            return place;
        }
        let half = self.gap / 2.0;
        let side = |x: f64| if x < self.layout.tear { -half } else { half };
        // Callers from far away stand on the side opposite the shop.
        let shop = if self.scene.is_far() { place } else { self.layout.shops[shop.index()] };
        if self.layout.beside {
            At { x: place.x + side(shop.x), ..place }
        } else {
            At { y: place.y + side(shop.y), ..place }
        }
    }

    /// The index in [`CAST`].
    pub(crate) fn cast(&self, person: ClientId) -> usize {
        let name = self.scene.people.get(person.index()).map_or("", |person| &person.name);
        faces::character(name, person.index())
    }

    /// A class of the style sheet.
    pub(crate) fn colour(&self, person: ClientId) -> &'static str {
        CAST[self.cast(person)]
    }

    /// `None` for people who are not on the stage.
    pub(crate) fn initial(&self, person: ClientId) -> Option<String> {
        let name = &self.scene.people.get(person.index())?.name;
        name.chars().next().map(|first| first.to_uppercase().collect())
    }

    pub(crate) fn display_name(&self, name: &str) -> String {
        display_name(name)
    }

    /// The clients' timeout, if the scene is trying different ones.
    pub(crate) fn client_timeout(&self) -> Option<Span> {
        self.player.has_attempts().then(|| self.player.client_timeout())
    }

    /// The response that a person got. If they didn't ask, it is derived from their shop's window.
    pub(crate) fn reply(&self, person: ClientId) -> Reply {
        let Person { at, told, .. } = self.snapshot.people[person.index()];
        let seats = &self.snapshot.shops[at.index()].seats;
        let is_sold = |seat: &u32| seats.get(*seat as usize).is_none_or(Option::is_some);
        if told == Reply::Nothing && self.scene.free.iter().all(is_sold) { Reply::Sold } else { told }
    }

    /// Whether their shop's plan now shows their seat as sold to another person.
    pub(crate) fn is_overwritten(&self, person: ClientId, seat: u32) -> bool {
        let shop = &self.snapshot.shops[self.snapshot.people[person.index()].at.index()];
        shop.seats[seat as usize].is_some_and(|holder| holder != person)
    }
}
