//! One moment of a scene as a picture.

use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, NodeId};

use crate::drawings::insets::{parts, ruler, waits, ways};
use crate::drawings::props::{bet, cable, flight, fog, ground, hall, person, shop, ticket};
use netsplit_sim::time::Span;

use crate::scene::{Drawing, Place, Scene};
use crate::theatre::layout::StageLayout;
use crate::theatre::player::Player;
use crate::theatre::recording::{Person, Recording, Reply, Snapshot};
use crate::theatre::shape::{At, Shape, ease, group};

/// How long the ground takes to tear, and to close again.
const TEARS_S: f64 = 0.5;
const CLOSES_S: f64 = 0.8;
/// Their colours and faces stay the same in all scenes.
const CAST: [&str; 3] = ["ada", "bo", "chie"];

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// Width and height.
    pub size: (f64, f64),
    /// The lowest first.
    pub shapes: Vec<Shape>,
}

/// What drawings can look at.
pub(crate) struct Stage<'a> {
    pub(crate) player: &'a Player,
    pub(crate) scene: &'a Scene,
    pub(crate) film: &'a Recording,
    pub(crate) shot: &'a Snapshot,
    pub(crate) seconds: f64,
    pub(crate) places: StageLayout,
    /// How far the ground is open.
    pub(crate) gap: f64,
}

/// On a wide stage or a tall one.
pub fn picture(player: &Player, tall: bool) -> Picture {
    let (scene, film, seconds) = (&**player.scene(), player.recording(), player.seconds());
    let shot = film.snapshot(seconds);
    let places = StageLayout::new(scene, shot, tall, player.places());
    let gap = if player.is_foggy() { 0.0 } else { places.gap * torn(film, seconds) };
    let stage = Stage { player, scene, film, shot, seconds, places, gap };
    let shapes = player.repertoire.drawing(scene.below).unwrap_or(shops)(&stage);
    Picture { size: stage.places.size, shapes }
}

/// Each drawing is always one group, so that the page can match it with the last picture and show the change.
fn shops(stage: &Stage<'_>) -> Vec<Shape> {
    let is_hall = stage.player.places().1 == Place::Hall;
    let mut shops = cable::draw(stage);
    shops.extend(shop::draw(stage));
    if stage.scene.below == Drawing::Ways {
        shops.extend(shop::signs(stage));
    }
    let below = match stage.scene.below {
        Drawing::Ruler => ruler::draw(stage),
        Drawing::Ways => ways::draw(stage),
        Drawing::Parts => parts::draw(stage),
        Drawing::Waits => waits::draw(stage),
        _ => Vec::new(),
    };
    let layer = |shapes| group("", At::default(), shapes);
    let unless_hall =
        |draw: fn(&Stage<'_>) -> Vec<Shape>| layer(if is_hall { Vec::new() } else { draw(stage) });
    vec![
        layer(ground::draw(stage)),
        group(if is_hall { "shops far" } else { "shops" }, At::default(), shops),
        layer(hall::draw(stage)),
        unless_hall(flight::draw),
        unless_hall(fog::draw),
        layer(person::draw(stage)),
        layer(ticket::draw(stage)),
        unless_hall(bet::draw),
        layer(below),
    ]
}

/// 0 to 1: the ground tears where nobody can reach the other side any more.
fn torn(film: &Recording, seconds: f64) -> f64 {
    let is_torn = |shot: &Snapshot| !shot.cut.is_empty() && shot.cut.iter().all(|cut| *cut);
    if let Some(since) = film.since(seconds, is_torn) {
        let rest = 1.0 - (since / TEARS_S).min(1.0);
        return 1.0 - rest * rest * rest;
    }
    let since = film.since(seconds, |shot| !is_torn(shot)).unwrap_or(f64::INFINITY);
    1.0 - ease(since / CLOSES_S)
}

impl Stage<'_> {
    pub(crate) fn shop(&self, id: NodeId) -> At {
        self.moved(self.places.shops[id.index()], id)
    }

    pub(crate) fn endpoint(&self, endpoint: Endpoint) -> At {
        match endpoint.kind() {
            EndpointKind::Node(shop) => self.shop(shop),
            EndpointKind::Client(person) => {
                let place = self.places.people[person.index()];
                self.moved(place, self.shot.people[person.index()].at)
            }
        }
    }

    /// A place, moved with its half of the torn ground.
    pub(crate) fn moved(&self, place: At, shop: NodeId) -> At {
        if self.player.places().1 == Place::Hall {
            return place;
        }
        let half = self.gap / 2.0;
        let side = |x: f64| if x < self.places.tear { -half } else { half };
        // Callers from far away stand on the side opposite the shop.
        let shop = if self.scene.is_far() { place } else { self.places.shops[shop.index()] };
        if self.places.beside {
            At { x: place.x + side(shop.x), ..place }
        } else {
            At { y: place.y + side(shop.y), ..place }
        }
    }

    /// The index in [`CAST`].
    pub(crate) fn cast(&self, person: ClientId) -> usize {
        let name = self.scene.people.get(person.index()).map_or("", |person| &person.name);
        CAST.iter().position(|other| *other == name).unwrap_or(person.index() % CAST.len())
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

    pub(crate) fn title(&self, name: &str) -> String {
        title(name)
    }

    /// How long people wait before they give up, if that is being tried.
    pub(crate) fn patience(&self) -> Option<Span> {
        let tries = !self.player.attempts().is_empty() || self.player.is_trying();
        tries.then(|| self.player.client_timeout())
    }

    /// What they were told; if they didn't ask, what their shop's window says.
    pub(crate) fn told(&self, person: ClientId) -> Reply {
        let Person { at, told, .. } = self.shot.people[person.index()];
        let seats = &self.shot.shops[at.index()].seats;
        let is_sold = |seat: &u32| seats.get(*seat as usize).is_none_or(Option::is_some);
        if told == Reply::Nothing && self.scene.free.iter().all(is_sold) { Reply::Sold } else { told }
    }

    /// Whether their shop's plan now shows their promised seat as somebody else's.
    pub(crate) fn is_overwritten(&self, person: ClientId, seat: u32) -> bool {
        let shop = &self.shot.shops[self.shot.people[person.index()].at.index()];
        shop.seats[seat as usize].is_some_and(|holder| holder != person)
    }
}

/// `london` is written London.
pub fn title(name: &str) -> String {
    let mut letters = name.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}
