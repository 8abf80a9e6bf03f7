//! Places nodes and clients: at their own positions, or side by side on their site's card. Anything that would overlap is moved
//! aside.

use std::f64::consts::{PI, TAU};
use std::rc::Rc;

use netsplit_sim::ids::{Endpoint, EndpointKind, SiteId};

use crate::map::layout::cards::{Layout, SIGN, SiteCard};
use crate::map::layout::detail::{CROWN, Detail, Extent, text_width};
use crate::map::layout::routes::Routes;
use crate::map::layout::separation::{GAPS, GAPS_FOR_ARROWS, WIDE_GAPS, in_grid, separate};
use crate::map::picture::TAG_HEIGHT;
use crate::map::sharding_code::SHARDING;
use crate::map::{Map, north};
use crate::state::geometry::{Point, Rect, Size};
use crate::state::run::large_cluster::{is_large_cluster, seed};
use crate::state::run::projection::project;

/// The gap between two nodes or clients.
const ENDPOINT_GAP: f64 = 12.0;
/// The gap between a site card and its clients.
const GAP: f64 = 5.0;
/// The most clients in a row below a site.
const CLIENTS_IN_ROW: usize = 3;
/// The most iterations for pushing neighbours apart.
const STEPS: usize = 60;
/// The lower right corner of the lab's map, which has its links and the button that zooms to fit. A phone has one link there.
const CONTROLS: [Size; 2] = [Size { width: 340.0, height: 32.0 }, Size { width: 160.0, height: 32.0 }];
const NARROW: f64 = 480.0;
/// A card that has moved farther than this gets a pin.
const PIN_FROM: f64 = 20.0;

/// The area that a site needs, with its card and endpoints relative to the centre of that area.
struct SiteArea {
    title: String,
    room: Rect,
    ground: Rect,
    members: Vec<(Endpoint, Point)>,
}

impl Map<'_> {
    pub(crate) fn layout_point(&self, endpoint: Endpoint) -> Point {
        self.layout().points.get(self.number_of(endpoint)).copied().unwrap_or_default()
    }

    pub(crate) fn number_of(&self, endpoint: Endpoint) -> usize {
        match endpoint.kind() {
            EndpointKind::Node(node) => node.index(),
            EndpointKind::Client(client) => self.run.frame.nodes.len() + client.index(),
        }
    }

    /// Whether the cards of the sites fit on the map, at least in a grid.
    pub(crate) fn sites_fit(&self) -> bool {
        let scenario = self.run.session.scenario();
        let room = |site: SiteId| {
            let own = &scenario.sites[site.index()];
            self.site_area(site, own.name.clone(), Point::new(own.place.longitude, -own.place.latitude)).room
        };
        let rooms: Vec<Rect> = self.run.occupied_sites().into_iter().map(room).collect();
        let [least, _] = self.gaps()[self.gaps().len() - 1];
        in_grid(&rooms, self.room_for_cards(), least).0 >= least
    }

    fn gaps(&self) -> &'static [[f64; 2]] {
        match self.has_only_rows() && self.shows_world() {
            true if self.has_many_ends() => WIDE_GAPS,
            true => GAPS_FOR_ARROWS,
            false => GAPS,
        }
    }

    /// The lower part of the map, which leaves a line for the note about Byzantine nodes.
    fn room_for_cards(&self) -> Size {
        let has_note =
            self.run.frame.nodes.first().is_some_and(|node| node.replica.byzantine_limit.is_some());
        Size {
            height: self.state.size.height - if has_note { TAG_HEIGHT + 4.0 } else { 0.0 },
            ..self.state.size
        }
    }

    pub(crate) fn layout(&self) -> Rc<Layout> {
        let ground = &self.state;
        let seen = (ground.size, ground.view, ground.inside, ground.moving, self.summary_columns());
        let nodes = self.run.frame.nodes.iter().map(|node| node.position);
        let places = nodes.chain(self.run.frame.clients.iter().map(|client| client.position));
        let (plan, mut known) = (self.tile_plan(), ground.layout.borrow_mut());
        known.take_if(|known| {
            known.seen != seen
                || known.tiles.as_ref().map(|tiles| Rc::as_ptr(&tiles.plan)) != plan.as_ref().map(Rc::as_ptr)
                || !places.clone().eq(known.places.iter().copied())
        });
        Rc::clone(known.get_or_insert_with(|| {
            if let Some((plan, code)) = plan.zip(SHARDING.get()) {
                let (tiles, cards) = (code.place_tiles)(self, plan);
                let points = tiles.areas.iter().map(|area| area.centre()).collect();
                return Rc::new(Layout {
                    points,
                    cards,
                    tiles: Some(tiles),
                    routes: Routes::default(),
                    seen,
                    places: places.collect(),
                });
            }
            let mut points: Vec<Point> =
                self.run.names.endpoints().into_iter().map(|one| self.in_ring(one)).collect();
            self.push_apart(&mut points);
            let cards = self.put_on_cards(&mut points);
            if let Some((held, place)) = ground.moving.filter(|_| !ground.carries_site) {
                points[self.number_of(held)] = ground.view.point(place);
            }
            Rc::new(Layout {
                points,
                cards,
                tiles: None,
                routes: Routes::default(),
                seen,
                places: places.collect(),
            })
        }))
    }

    /// Spreads endpoints that share a position around it. In a file without positions, all endpoints share one.
    fn in_ring(&self, endpoint: Endpoint) -> Point {
        let at = self.state.view.point(self.run.place_of(endpoint));
        let place = self.run.place_of(endpoint);
        let nodes = || self.run.frame.nodes.iter().filter(|node| node.position == place);
        let clients = || self.run.frame.clients.iter().filter(|client| client.position == place);
        let (node_count, client_count) = (nodes().count(), clients().count());
        if node_count + client_count < 2 {
            return at;
        }
        let room = self.state.size.width.min(self.state.size.height) / 2.0 - 45.0;
        if let Some(node) = endpoint.node().filter(|_| is_large_cluster(node_count)) {
            let place = nodes().take_while(|one| one.id != node).count();
            return seed(at, place, node_count, room - 50.0);
        }
        // The radius at which neighbours on a ring are `apart` pixels from each other.
        let ring = |of, apart: f64| if of > 1 { apart / 2.0 / libm::sin(PI / of as f64) } else { 0.0 };
        // Inside a site they have the whole map.
        let (apart, first) = if self.inside().is_some() { (260.0, PI) } else { (110.0, PI / 2.0) };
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
        let radius = radius * (room.max(60.0) / nodes_at.max(clients_at)).min(1.0);
        let angle = TAU * turn - if endpoint.node().is_some() { first } else { PI / 2.0 };
        Point::new(at.x + radius * libm::cos(angle), at.y + radius * libm::sin(angle))
    }

    /// Pushes endpoints apart, because nodes a few kilometres apart would hide each other. Clients make room for nodes, and the
    /// dragged endpoint is ignored.
    fn push_apart(&self, points: &mut [Point]) {
        let held = self.state.moving.map(|(held, _)| held);
        let mut loose = self.run.names.endpoints();
        // The characters of a scene are placed in `shops`.
        let is_fixed =
            is_large_cluster(self.run.frame.nodes.len()) && self.is_crowded() || self.run.is_from_scene();
        loose.retain(|one| {
            (if self.state.is_still { one.node().is_some() } else { !is_fixed })
                && self.run.is_present(*one)
                && self.card_of(*one).is_none()
                && Some(*one) != held
        });
        let room = |one: &Endpoint| self.extent(*one).around(points[self.number_of(*one)]);
        let (wanted, size): (Vec<Rect>, _) = (loose.iter().map(room).collect(), self.state.size);
        let mut rooms = wanted.clone();
        let steps = if self.spread_still_cards(&mut rooms) { 0 } else { STEPS };
        for step in 0..steps {
            let mut is_settled = true;
            for one in 0..rooms.len() {
                for other in 0..one {
                    let (a, b) = (rooms[one], rooms[other]);
                    let (x, y) = (a.centre().x - b.centre().x, a.centre().y - b.centre().y);
                    let wide = a.half_width() + b.half_width() + ENDPOINT_GAP - x.abs();
                    let high = a.half_height() + b.half_height() + ENDPOINT_GAP - y.abs();
                    if wide.min(high) > 0.5 {
                        let is_alike = loose[one].node().is_some() == loose[other].node().is_some();
                        // A client that is stuck at the edge needs the nodes to make room after all.
                        let share = if is_alike || step > STEPS / 3 { 0.5 } else { 1.0 };
                        // Straight away from each other, so that the picture keeps its shape.
                        let by = wide.min(high) / libm::hypot(x, y).max(1e-6);
                        rooms[one] = rooms[one].centred_on(a.centre().lerp(b.centre(), -by * share));
                        rooms[other] =
                            rooms[other].centred_on(b.centre().lerp(a.centre(), by * (share - 1.0)));
                        is_settled = false;
                    }
                }
            }
            for (room, was) in rooms.iter_mut().zip(&wanted) {
                // Nothing is pushed off the map.
                let within =
                    |at: f64, was: f64, half: f64, whole: f64| at.clamp(was.min(half), was.max(whole - half));
                room.x = within(room.centre().x, was.centre().x, room.half_width(), size.width)
                    - room.half_width();
                room.y = within(room.centre().y, was.centre().y, room.half_height(), size.height)
                    - room.half_height();
            }
            if is_settled {
                break;
            }
        }
        for ((one, room), was) in loose.iter().zip(rooms).zip(wanted) {
            let point = &mut points[self.number_of(*one)];
            *point = Point::new(
                point.x + room.centre().x - was.centre().x,
                point.y + room.centre().y - was.centre().y,
            );
        }
    }

    /// The size of the lower right corner that the map's buttons cover.
    fn controls_corner(&self) -> Size {
        let corner = CONTROLS[usize::from(self.state.size.width < NARROW)];
        let is_on_map = !self.run.is_watched && !self.workspace.runs.is_comparing();
        if self.workspace.page.allowed().panels && is_on_map { corner } else { Size::default() }
    }

    fn put_on_cards(&self, points: &mut [Point]) -> Vec<SiteCard> {
        let inside = self.inside();
        let sites = self.run.occupied_sites().into_iter().filter(|site| Some(*site) != inside);
        let site_area = |site| {
            let at = self.state.view.point(project(self.site_shown_at(site)));
            let title = self.run.site_title(site, self.site_shown_at(site));
            if inside.is_some() { self.edge_label(site, title, at) } else { self.site_area(site, title, at) }
        };
        let site_areas: Vec<SiteArea> = sites.clone().map(site_area).collect();
        let mut rooms: Vec<Rect> = site_areas.iter().map(|site_area| site_area.room).collect();
        if self.state.moving.is_some() && self.state.drop_site.is_some() {
            // The card under the pointer must not make room, or nothing could be dropped on it.
            for ((site, area), room) in sites.clone().zip(&site_areas).zip(&mut rooms) {
                if let Some((_, card)) = self.state.resting_cards.iter().find(|(resting, _)| *resting == site)
                {
                    *room = room.centred_on(card.centre() - area.ground.centre().to_vec2());
                }
            }
        } else if !self.spread_still_cards(&mut rooms) {
            let top = self.state.size.height - self.room_for_cards().height;
            rooms.iter_mut().for_each(|room| room.y -= top);
            rooms = separate(&rooms, self.room_for_cards(), self.controls_corner(), self.gaps());
            rooms.iter_mut().for_each(|room| room.y += top);
        }
        let card = |((site, site_area), room): ((SiteId, SiteArea), Rect)| {
            let by = |point: Point| Point::new(point.x + room.centre().x, point.y + room.centre().y);
            site_area.members.iter().for_each(|(member, at)| points[self.number_of(*member)] = by(*at));
            let pin = Some(site_area.room.centre())
                .filter(|at| inside.is_none() && room.centre().distance(*at) > PIN_FROM);
            let ground = site_area.ground.centred_on(by(site_area.ground.centre()));
            let name = self.run.session.scenario().sites[site.index()].name.clone();
            SiteCard { site, name, title: site_area.title, ground, pin, side: None, count: String::new() }
        };
        sites.zip(site_areas).zip(rooms).map(card).collect()
    }

    /// From inside a site, another site is a label at the edge of the map, in the direction that it has on the world map.
    fn edge_label(&self, site: SiteId, title: String, at: Point) -> SiteArea {
        let Size { width, height } = self.state.size;
        let bounds =
            Rect::around(Point::new(width / 2.0, height / 2.0), width / 2.0, height / 2.0 - 2.5 * SIGN);
        let direction = north::orientation(self.run).apply((at - bounds.centre()).to_point());
        let at = bounds.centre() + direction.to_vec2();
        let ground = Rect::around(Point::default(), text_width(&title, 16.0) / 2.0 + 12.0, SIGN / 2.0);
        let members = self.run.placed().members(site).into_iter().map(|one| (one, Point::default()));
        SiteArea {
            title,
            room: Rect::around(bounds.edge(at), ground.half_width(), SIGN),
            ground,
            members: members.collect(),
        }
    }

    /// A card with the site's nodes in rows, and its clients in rows below the card.
    fn site_area(&self, site: SiteId, title: String, at: Point) -> SiteArea {
        let (nodes, clients): (Vec<Endpoint>, Vec<Endpoint>) =
            self.run.placed().members(site).into_iter().partition(|member| member.node().is_some());
        let widest = |all: &[Endpoint]| {
            let cells = all.iter().map(|one| self.cell(*one));
            cells.fold(Extent::default(), |most, cell| if cell.side > most.side { cell } else { most })
        };
        let (mut node, mut client, has_cards) =
            (widest(&nodes), widest(&clients), self.detail() == Detail::Cards);
        // The crown of a site's only node is drawn above the card. With several nodes, it is drawn above the disc.
        let crown = if has_cards && nodes.len() == 1 { CROWN } else { 0.0 };
        if has_cards {
            node.above += (CROWN - crown - 4.0).max(0.0);
        }
        (client.side, client.above) = (client.side + GAP / 2.0, client.above + GAP);
        let fitting =
            |cell: Extent, part: f64| ((part * self.state.size.width / (2.0 * cell.side)) as usize).max(1);
        let columns = match nodes.len() {
            few @ 0..=3 => few.max(1),
            // Flat cards leave more room between the rows.
            4 if self.is_crowded() || !has_cards && self.has_only_rows() => 4,
            many => libm::ceil(libm::sqrt(if has_cards { 1.0 } else { 1.5 } * many as f64)) as usize,
        };
        let mut members = Vec::new();
        let mut in_rows = |all: &[Endpoint], cell: Extent, columns: usize, top: f64| {
            for (row, in_row) in all.chunks(columns).enumerate() {
                let y = top + row as f64 * (cell.above + cell.below) + cell.above;
                let x = |place: usize| (2.0 * place as f64 + 1.0 - in_row.len() as f64) * cell.side;
                members.extend(in_row.iter().enumerate().map(|(place, one)| (*one, Point::new(x(place), y))));
            }
            let bottom = top + all.len().div_ceil(columns) as f64 * (cell.above + cell.below);
            (columns.min(all.len()) as f64 * cell.side, bottom)
        };
        let (side, bottom) = in_rows(&nodes, node, columns.min(fitting(node, 0.95)), crown + SIGN);
        let (front, end) = in_rows(&clients, client, CLIENTS_IN_ROW.min(fitting(client, 0.5)), bottom);
        let side = (side + if has_cards { 0.0 } else { 4.0 }).max(text_width(&title, 16.0) / 2.0 + 8.0);
        members.iter_mut().for_each(|(_, point)| point.y -= end / 2.0);
        let shift = self.card_shift(at, front - side);
        members[..nodes.len()].iter_mut().for_each(|(_, point)| point.x += shift);
        let card = Extent { side, above: -crown, below: bottom };
        let ground = card.around(Point::new(shift, -end / 2.0));
        SiteArea { title, room: Rect::around(at, side.max(front), end / 2.0), ground, members }
    }
}
