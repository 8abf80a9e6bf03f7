//! Where nodes and clients are drawn: at their places, or side by side on the plate of their site. What would lie on something
//! else steps aside.

use std::f64::consts::{PI, TAU};
use std::rc::Rc;

use netsplit_sim::ids::{Endpoint, EndpointKind, SiteId};

use crate::crowd::{is_crowd, seed};
use crate::geometry::{Point, Rect, Size};
use crate::globe::on_the_map;
use crate::plates::{Layout, Plate, SIGN, step_aside};
use crate::run::Run;
use crate::stage::{BLOCK, NODE_RADIUS};

const LETTER: f64 = 8.2;
/// Above a machine, for the crown of a leader, and below it, for its role.
const ABOVE: f64 = 24.0;
const BELOW: f64 = 24.0;
/// Between two machines.
const BESIDE: f64 = 12.0;
/// For a client and what it saw last.
const CLIENT: (f64, f64) = (64.0, 64.0);
/// The most machines and sites, together, that the map shows in full, and the share of the stage that their plates may cover.
const IN_FULL: (usize, f64) = (15, 0.45);
/// How often neighbours give way to each other.
const STEPS: usize = 30;

fn width_of(name: &str) -> f64 {
    name.len() as f64 * LETTER
}

/// The room that a site takes, and around the middle of that its plate and everybody there.
struct Lot {
    room: Rect,
    ground: Rect,
    members: Vec<(Endpoint, Point)>,
}

impl Run {
    pub(crate) fn lies(&self, endpoint: Endpoint) -> Point {
        self.layout().points.get(self.number_of(endpoint)).copied().unwrap_or_default()
    }

    fn number_of(&self, endpoint: Endpoint) -> usize {
        match endpoint.kind() {
            EndpointKind::Node(node) => node.index(),
            EndpointKind::Client(client) => self.frame.nodes.len() + client.index(),
        }
    }

    pub(crate) fn has_room_for_plates(&self) -> bool {
        let (nodes, size) = (self.frame.nodes.len(), self.ground.size);
        let machine = (2.0 * NODE_RADIUS + BESIDE) * (ABOVE + 2.0 * NODE_RADIUS + BELOW);
        let covered = nodes as f64 * machine + self.frame.sites.len() as f64 * CLIENT.0 * (SIGN + CLIENT.1);
        nodes + self.frame.sites.len() <= IN_FULL.0 && covered <= IN_FULL.1 * size.width * size.height
    }

    pub(crate) fn layout(&self) -> Rc<Layout> {
        let ground = &self.ground;
        let seen = (ground.size, ground.view, ground.inside, ground.attention.moving);
        let nodes = self.frame.nodes.iter().map(|node| node.position);
        let places = nodes.chain(self.frame.clients.iter().map(|client| client.position));
        let mut known = ground.layout.borrow_mut();
        known.take_if(|known| known.seen != seen || !places.clone().eq(known.places.iter().copied()));
        Rc::clone(known.get_or_insert_with(|| {
            let mut points: Vec<Point> =
                self.names.endpoints().into_iter().map(|one| self.in_ring(one)).collect();
            self.give_way(&mut points);
            let plates = self.put_on_plates(&mut points);
            if let Some((held, place)) = ground.attention.moving.filter(|_| !ground.attention.carries_site) {
                points[self.number_of(held)] = ground.view.point(place);
            }
            Rc::new(Layout { points, plates, seen, places: places.collect() })
        }))
    }

    /// Endpoints at the same place are spread around it, because a file without positions has all of them at one.
    fn in_ring(&self, endpoint: Endpoint) -> Point {
        let at = self.ground.view.point(self.place_of(endpoint));
        let place = self.place_of(endpoint);
        let nodes = || self.frame.nodes.iter().filter(|node| node.position == place);
        let clients = || self.frame.clients.iter().filter(|client| client.position == place);
        let (node_count, client_count) = (nodes().count(), clients().count());
        if node_count + client_count < 2 {
            return at;
        }
        let room = self.ground.size.width.min(self.ground.size.height) / 2.0 - 45.0;
        if let Some(node) = endpoint.node().filter(|_| is_crowd(node_count)) {
            let place = nodes().take_while(|one| one.id != node).count();
            return seed(at, place, node_count, room - 50.0);
        }
        // The radius at which neighbours on a ring are `apart` pixels from each other.
        let ring = |of, apart: f64| if of > 1 { apart / 2.0 / libm::sin(PI / of as f64) } else { 0.0 };
        // Inside a site they have the stage to themselves.
        let (apart, first) = if self.ground.inside.is_some() { (260.0, PI) } else { (110.0, PI / 2.0) };
        let nodes_at = ring(node_count, apart);
        let around = if node_count == 0 { 0.0 } else { nodes_at + 85.0 };
        let clients_at = ring(client_count, 85.0).max(around);
        let turn = match endpoint.kind() {
            EndpointKind::Node(id) => {
                nodes().take_while(|one| one.id != id).count() as f64 / node_count as f64
            }
            // Between the nodes, so that links don't cover each other.
            EndpointKind::Client(id) => {
                (clients().take_while(|one| one.id != id).count() as f64 + 0.5) / client_count as f64
            }
        };
        let radius = if endpoint.node().is_some() { nodes_at } else { clients_at };
        let radius = radius * (room / nodes_at.max(clients_at)).clamp(0.3, 1.0);
        let angle = TAU * turn - if endpoint.node().is_some() { first } else { PI / 2.0 };
        Point::new(at.x + radius * libm::cos(angle), at.y + radius * libm::sin(angle))
    }

    /// Machines a few kilometres apart would hide each other. Clients make room for machines, and nobody for what is dragged.
    fn give_way(&self, points: &mut [Point]) {
        let held = self.ground.attention.moving.map(|(held, _)| held);
        let mut loose = self.names.endpoints();
        // The theatre finds places for its own people.
        let is_fixed = self.is_crowded() || self.is_theatre();
        loose.retain(|one| !is_fixed && self.plate_of(*one).is_none() && Some(*one) != held);
        let (wanted, size) = (points.to_vec(), self.ground.size);
        for _ in 0..STEPS {
            let mut is_calm = true;
            for (place, &one) in loose.iter().enumerate() {
                for &other in &loose[..place] {
                    let (mine, its) = (self.number_of(one), self.number_of(other));
                    let (a, b) = (points[mine], points[its]);
                    let lacks = self.radius_of(one) + self.radius_of(other) + BESIDE - a.distance(b);
                    if lacks > 0.5 {
                        let share = if one.node().is_some() == other.node().is_some() { 0.5 } else { 1.0 };
                        let by = lacks / a.distance(b).max(1e-6);
                        (points[mine], points[its]) =
                            (a.towards(b, -by * share), b.towards(a, by * (share - 1.0)));
                        is_calm = false;
                    }
                }
            }
            for (point, was) in points.iter_mut().zip(&wanted) {
                // Nobody is pushed off the stage.
                let within = |at: f64, was: f64, whole: f64| {
                    at.clamp(was.min(CLIENT.0 / 2.0), was.max(whole - CLIENT.0 / 2.0))
                };
                *point = Point::new(within(point.x, was.x, size.width), within(point.y, was.y, size.height));
            }
            if is_calm {
                return;
            }
        }
    }

    fn put_on_plates(&self, points: &mut [Point]) -> Vec<Plate> {
        let inside = self.ground.inside;
        let sites = (0..self.frame.sites.len() as u16).map(SiteId).filter(|site| Some(*site) != inside);
        let lot = |site| {
            let at = self.ground.view.point(on_the_map(self.site_shown_at(site)));
            if inside.is_some() { self.door(site, at) } else { self.lot(site, at) }
        };
        let lots: Vec<Lot> = sites.clone().map(lot).collect();
        let mut rooms: Vec<Rect> = lots.iter().map(|lot| lot.room).collect();
        step_aside(&mut rooms, self.ground.size);
        let plate = |((site, lot), room): ((SiteId, Lot), Rect)| {
            let by = |point: Point| Point::new(point.x + room.centre.x, point.y + room.centre.y);
            lot.members.iter().for_each(|(member, at)| points[self.number_of(*member)] = by(*at));
            let pin = Some(lot.room.centre).filter(|at| inside.is_none() && !room.meets(*at, *at));
            let ground = Rect { centre: by(lot.ground.centre), ..lot.ground };
            Plate { site, name: self.names.site(site).to_owned(), ground, pin, side: None }
        };
        sites.zip(lots).zip(rooms).map(plate).collect()
    }

    /// From inside a site, another one is a sign at the edge of the stage, in its direction.
    fn door(&self, site: SiteId, at: Point) -> Lot {
        let Size { width, height } = self.ground.size;
        let stage =
            Rect::around(Point::new(width / 2.0, height / 2.0), width / 2.0, height / 2.0 - 2.5 * SIGN);
        let ground = Rect::around(Point::default(), width_of(self.names.site(site)) / 2.0 + 12.0, SIGN / 2.0);
        let members = self.session.scenario().members(site).into_iter().map(|one| (one, Point::default()));
        Lot {
            room: Rect::around(stage.edge(at), ground.half_width, SIGN),
            ground,
            members: members.collect(),
        }
    }

    fn lot(&self, site: SiteId, at: Point) -> Lot {
        let (nodes, clients): (Vec<Endpoint>, Vec<Endpoint>) =
            self.session.scenario().members(site).into_iter().partition(|member| member.node().is_some());
        let widest = |all: &[Endpoint], least: f64| {
            all.iter().map(|one| width_of(self.names.endpoint(*one))).fold(least, f64::max)
        };
        let radius = nodes.first().map_or(0.0, |node| self.radius_of(*node));
        let blocks = if self.session.is_split() { 2.0 * BLOCK.1 } else { 0.0 };
        let (above, cell) = if self.is_crowded() {
            (7.0, (2.0 * radius + 10.0, 2.0 * radius + 14.0))
        } else {
            (ABOVE, (widest(&nodes, 2.0 * radius + BESIDE), ABOVE + 2.0 * radius + BELOW + blocks))
        };
        let columns = match nodes.len() {
            few @ 0..=4 => few,
            many => libm::ceil(libm::sqrt(1.5 * many as f64)) as usize,
        };
        let columns = columns.min((self.ground.size.width / cell.0) as usize).max(1);
        let wide = (columns as f64 * cell.0 + 10.0).max(width_of(self.names.site(site)) + 16.0);
        let high = SIGN + nodes.len().div_ceil(columns) as f64 * cell.1;
        let (step, front) = (widest(&clients, CLIENT.0), if clients.is_empty() { 0.0 } else { CLIENT.1 });
        let (half_width, half_height) =
            (wide.max(clients.len() as f64 * step) / 2.0, f64::midpoint(high, front));
        let in_row = |place: usize, of: usize, step: f64| (place as f64 - (of as f64 - 1.0) / 2.0) * step;
        let node = |(place, node): (usize, &Endpoint)| {
            let row = place / columns;
            let x = in_row(place % columns, (nodes.len() - row * columns).min(columns), cell.0);
            (*node, Point::new(x, SIGN + row as f64 * cell.1 + above + radius - half_height))
        };
        let client = |(place, client): (usize, &Endpoint)| {
            let y = half_height - front + 5.0 + self.radius_of(*client);
            (*client, Point::new(in_row(place, clients.len(), step), y))
        };
        Lot {
            room: Rect::around(at, half_width, half_height),
            ground: Rect::around(Point::new(0.0, high / 2.0 - half_height), wide / 2.0, high / 2.0),
            members: nodes
                .iter()
                .enumerate()
                .map(node)
                .chain(clients.iter().enumerate().map(client))
                .collect(),
        }
    }
}
