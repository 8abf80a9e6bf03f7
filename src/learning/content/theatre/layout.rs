//! Computes the positions of shops, people and tickets, for a wide picture of 1280 by 500 or a tall one of 390 by 480.

use crate::scene::{Place, Scene};
use crate::theatre::drawing::Room;
use crate::theatre::player::Player;
use crate::theatre::recording::Snapshot;
use crate::theatre::shape::{At, at, grid};

#[derive(Clone, Debug, PartialEq)]
pub struct StageLayout {
    /// Width and height.
    pub size: (f64, f64),
    /// Left, top, right, bottom.
    pub ground: [f64; 4],
    pub wide: bool,
    /// Whether the halves of the torn ground lie beside each other.
    pub beside: bool,
    pub tear: f64,
    /// How far the ground opens.
    pub gap: f64,
    /// How far cables sag.
    pub sag: f64,
    pub shops: Vec<At>,
    pub people: Vec<At>,
    /// The position of each person's ticket.
    pub tickets: Vec<At>,
    pub fog: f64,
    /// The seat in the hall.
    pub seat: At,
    /// The room below the shops: left, top, right, bottom.
    pub below: [f64; 4],
    /// While the reader can drag the second shop.
    pub route: Option<Route>,
}

/// The horizontal line along which a shop's handle moves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub from: f64,
    pub to: f64,
    pub y: f64,
}

impl Route {
    pub(crate) fn x(self, share: f64) -> f64 {
        self.from + (self.to - self.from) * share
    }
}

/// The room that a person, a shop and a ticket take around their place: left, top, right, bottom.
pub const PERSON: [f64; 4] = [-34.0, -54.0, 34.0, 66.0];
pub const SHOP: [f64; 4] = [-57.0, -49.0, 57.0, 52.0];
pub const TICKET: [f64; 4] = [-51.0, -25.0, 51.0, 25.0];

impl StageLayout {
    /// People may be on their way from one place to another.
    pub fn new(player: &Player, snapshot: &Snapshot, tall: bool) -> Self {
        let (scene, (from, to, share)) = (player.scene(), player.places());
        let mut places = if tall { tall_stage(scene, snapshot) } else { wide_stage(scene, snapshot) };
        if player.is_dragging() {
            places.arrange_for_drag(player.drag_share());
            return places;
        }
        let shops = snapshot.shops.len().max(scene.names.nodes.len());
        let is_outside = |shop: &At| !(0.0..places.size.1).contains(&shop.y);
        if shops > places.shops.len() || places.shops.iter().take(snapshot.shops.len()).any(is_outside) {
            places.arrange_in_rows(shops);
        } else if scene.is_far() && scene.below.room == Room::Wide {
            places.anchor_caller();
        }
        let share = match (from, to) {
            (Place::Hall, Place::Hall) => 1.0,
            (_, Place::Hall) => share,
            (Place::Hall, _) => 1.0 - share,
            _ => return places,
        };
        let ease = crate::theatre::shape::ease(share);
        let count = places.people.len().max(2) as f64 - 1.0;
        for (index, (person, ticket)) in places.people.iter_mut().zip(&mut places.tickets).enumerate() {
            let side = index as f64 / count;
            let (there, held) = if tall {
                (at(84.0 + 222.0 * side, 300.0, 1.15), at(84.0 + 222.0 * side, 204.0, 1.0))
            } else {
                (at(476.0 + 328.0 * side, 330.0, 1.75), at(476.0 + 328.0 * side, 186.0, 1.3))
            };
            (*person, *ticket) = (person.towards(there, ease), ticket.towards(held, ease));
        }
        places
    }

    /// Smaller shops in a row, so that there is room to drag the second one, and the buyer below the first one.
    fn arrange_for_drag(&mut self, share: f64) {
        let (first, route, person, ticket);
        if self.wide {
            (first, route) = (at(160.0, 108.0, 1.55), Route { from: 372.0, to: 1130.0, y: 214.0 });
            (person, ticket) = (at(140.0, 360.0, 1.35), at(272.0, 374.0, 1.2));
            (self.below, self.sag) = ([460.0, 296.0, 1220.0, 466.0], 40.0);
        } else {
            (first, route) = (at(62.0, 72.0, 0.8), Route { from: 168.0, to: 328.0, y: 136.0 });
            (person, ticket) = (at(62.0, 216.0, 1.0), at(158.0, 228.0, 0.92));
            (self.below, self.sag) = ([22.0, 328.0, 372.0, 456.0], 24.0);
        }
        for (shop, x) in self.shops.iter_mut().zip([first.x, route.x(share)]) {
            *shop = At { x, ..first };
        }
        self.people.fill(person);
        self.tickets.fill(ticket);
        self.route = Some(route);
    }

    /// For shops that don't fit on the map: rows of shops, and the people below them.
    fn arrange_in_rows(&mut self, shops: usize) {
        let [left, top, right, bottom] = self.ground;
        let border = bottom - 120.0;
        self.shops = grid(shops, (150.0, 130.0), [left, top, right, border]);
        self.people = grid(self.people.len(), (190.0, 150.0), [left, border, right, bottom]);
        for (person, ticket) in self.people.iter_mut().zip(&mut self.tickets) {
            *ticket = At { x: person.x + 36.0 * person.scale, ..*person };
            person.x -= 54.0 * person.scale;
        }
    }

    /// Keeps the farthest caller at the left edge, so that a shorter distance moves the shop.
    fn anchor_caller(&mut self) {
        let edge = if self.wide { 150.0 } else { 70.0 };
        let shift = self.people.iter().fold(f64::MAX, |least, person| least.min(person.x)) - edge;
        for places in [&mut self.shops, &mut self.people, &mut self.tickets] {
            places.iter_mut().for_each(|place| place.x -= shift);
        }
    }

    /// The ground in equal pieces, side by side or on a tall stage one below the other: left, top, width and height of each.
    pub(crate) fn split(&self, count: usize) -> Vec<[f64; 4]> {
        let ([left, top, right, bottom], gap) = (self.ground, 8.0);
        let length = |whole: f64| (whole - gap * (count as f64 - 1.0)) / count as f64;
        let piece = |number| {
            let number = number as f64;
            if self.wide {
                let width = length(right - left);
                [left + (width + gap) * number, top, width, bottom - top]
            } else {
                let height = length(bottom - top);
                [left, top + (height + gap) * number, right - left, height]
            }
        };
        (0..count).map(piece).collect()
    }
}

/// How many people stand at the same shop, and how many of them before this one.
fn company(snapshot: &Snapshot, person: usize) -> (usize, usize) {
    let shop = snapshot.people[person].at;
    let mates = || snapshot.people.iter().enumerate().filter(move |(_, other)| other.at == shop);
    (mates().count(), mates().filter(|(index, _)| *index < person).count())
}

/// From London to Tokyo: nothing is drawn farther away.
const FAR_KM: f64 = 9_560.0;

/// Moves the shops towards the first one, until each cable is as long as its distance.
fn bring_near(shops: &mut [At], scene: &Scene, snapshot: &Snapshot) {
    // Such a scene shows distances in its drag, and until then needs the room between the shops.
    if scene.beats.iter().any(|beat| !beat.drag.is_empty()) {
        return;
    }
    let [left, top, right, bottom] = SHOP;
    let first = shops[0];
    for (place, shop) in shops.iter_mut().zip(&snapshot.shops).skip(1) {
        let near = |from: f64, to: f64, size: f64| {
            let way = (to - from).abs();
            let size = (size * place.scale).min(way);
            from + (to - from).signum() * (size + (way - size) * shop.km / FAR_KM)
        };
        (place.x, place.y) = (near(first.x, place.x, right - left), near(first.y, place.y, bottom - top));
    }
}

/// The share of the longest cable that is drawn for a distance.
fn nearness(km: f64, least: f64) -> f64 {
    least + (1.0 - least) * (km / FAR_KM).min(1.0)
}

struct Layout {
    is_far: bool,
    shops: Vec<At>,
    /// From a shop to the person at it, and their size; mirrored for shops on the left.
    person: At,
    /// From a shop to what that person holds.
    ticket: At,
    /// From one person to the next at the same shop, and how much smaller they are then.
    next: At,
}

impl Layout {
    /// The positions of the people, and of their tickets.
    fn people(&self, snapshot: &Snapshot, middle: f64) -> (Vec<At>, Vec<At>) {
        let place = |index: usize, from: At| {
            let shop = self.shops[snapshot.people[index].at.index().min(self.shops.len() - 1)];
            let (mates, before) = company(snapshot, index);
            let row = before as f64 - (mates as f64 - 1.0) / 2.0;
            let side = if shop.x < middle { -1.0 } else { 1.0 };
            // Callers who are nearer stand nearer to the shop.
            let nearest = if middle > 500.0 { 0.4 } else { 0.45 };
            let near = if self.is_far { nearness(snapshot.people[index].km, nearest) } else { 1.0 };
            let size = if mates > 1 { self.next.scale } else { 1.0 };
            at(
                shop.x + side * (self.person.x * near + from.x - self.person.x) + row * self.next.x,
                shop.y + from.y + row * self.next.y,
                from.scale * size,
            )
        };
        (0..snapshot.people.len()).map(|index| (place(index, self.person), place(index, self.ticket))).unzip()
    }
}

fn wide_stage(scene: &Scene, snapshot: &Snapshot) -> StageLayout {
    let low = scene.below.room == Room::Half;
    let (mut shops, person, ticket, next) = match scene.names.nodes.len() {
        // A caller far away.
        _ if scene.is_far() => (
            vec![at(1000.0, 150.0, 1.75)],
            at(-850.0, -10.0, 1.6),
            at(-690.0, 80.0, 1.2),
            at(0.0, 122.0, 0.73),
        ),
        2 if low => (
            vec![at(432.0, 92.0, 1.36), at(848.0, 92.0, 1.36)],
            at(282.0, 32.0, 1.35),
            at(162.0, 46.0, 1.1),
            at(0.0, 122.0, 0.73),
        ),
        2 => (
            vec![at(262.0, 144.0, 1.9), at(1018.0, 144.0, 1.9)],
            at(0.0, 226.0, 1.35),
            at(-132.0, 240.0, 1.2),
            at(210.0, 0.0, 0.9),
        ),
        _ => (
            vec![at(413.0, 88.0, 1.3), at(413.0, 520.0, 1.3), at(863.0, 88.0, 1.3)],
            at(144.0, 4.0, 1.15),
            at(248.0, 16.0, 1.0),
            at(0.0, 104.0, 0.74),
        ),
    };
    let three = shops.len() > 2;
    bring_near(&mut shops, scene, snapshot);
    let layout = Layout { is_far: scene.is_far(), shops, person, ticket, next };
    let (people, tickets) = layout.people(snapshot, 640.0);
    StageLayout {
        size: (1280.0, 500.0),
        ground: [24.0, 4.0, 1256.0, if low { 262.0 } else { 496.0 }],
        wide: true,
        beside: true,
        tear: if scene.is_far() { 750.0 } else { 640.0 },
        gap: if low { 40.0 } else { 56.0 },
        sag: if low || three { 43.0 } else { 96.0 },
        shops: layout.shops,
        people,
        tickets,
        fog: 750.0,
        seat: at(640.0, 342.0, 7.0),
        route: None,
        below: match scene.below.room {
            Room::Half => [24.0, 284.0, 1256.0, 500.0],
            Room::Wide => [60.0, 312.0, 1220.0, 488.0],
            _ => [413.0, 438.0, 867.0, 490.0],
        },
    }
}

fn tall_stage(scene: &Scene, snapshot: &Snapshot) -> StageLayout {
    let low = scene.below.room == Room::Half;
    let (mut shops, person, ticket) = match scene.names.nodes.len() {
        _ if scene.is_far() => {
            let high = if scene.below.room == Room::None { 190.0 } else { 92.0 };
            (vec![at(300.0, high, 1.05)], at(230.0, 0.0, 1.0), at(230.0, 106.0, 0.9))
        }
        2 if low => {
            (vec![at(70.0, 64.0, 0.9), at(70.0, 199.0, 0.9)], at(-192.0, -3.0, 0.82), at(-263.0, 3.0, 0.78))
        }
        2 => (
            vec![at(100.0, 92.0, 1.22), at(100.0, 386.0, 1.22)],
            at(-138.0, 4.0, 1.0),
            at(-223.0, 12.0, 0.92),
        ),
        _ => (
            vec![at(118.0, 163.0, 0.8), at(118.0, -16.0, 0.8), at(118.0, 342.0, 0.8)],
            at(-106.0, 2.0, 0.78),
            at(-194.0, 8.0, 0.82),
        ),
    };
    let three = shops.len() > 2;
    bring_near(&mut shops, scene, snapshot);
    let layout = Layout { is_far: scene.is_far(), shops, person, ticket, next: at(0.0, 50.0, 0.5) };
    let (people, tickets) = layout.people(snapshot, 390.0);
    StageLayout {
        size: (390.0, 480.0),
        ground: [10.0, 6.0, 380.0, if low { 256.0 } else { 474.0 }],
        wide: false,
        beside: scene.is_far(),
        tear: if scene.is_far() {
            206.0
        } else if low {
            131.0
        } else {
            240.0
        },
        gap: if low { 16.0 } else { 30.0 },
        sag: if low {
            18.0
        } else if three {
            0.0
        } else {
            46.0
        },
        shops: layout.shops,
        people,
        tickets,
        fog: 176.0,
        seat: at(195.0, 312.0, 4.2),
        route: None,
        below: match scene.below.room {
            Room::Half => [10.0, 270.0, 380.0, 480.0],
            Room::Wide => [20.0, 270.0, 370.0, 470.0],
            _ => [60.0, 428.0, 326.0, 474.0],
        },
    }
}
