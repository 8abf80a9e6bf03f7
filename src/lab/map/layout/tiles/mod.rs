//! The layout of a sharded cluster, whose nodes are tiles.
//!
//! [`arrangement`] gives every city, node and client a schematic place. Whatever has moved since the view was fitted is then
//! shifted by that distance, so dragging works as it does on the other map. [`routes`] finds the lines between them.

mod arrangement;
mod routes;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_shards::tile::label::shortened;
use netsplit_shards::tile::{Form, Shape};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;

use super::cards::{SIGN, SiteCard};
use crate::map::Map;
use crate::map::sharding_code::SHARDING;
use crate::state::geometry::{Curve, Point, Rect, Size};
use crate::state::run::Run;
use crate::state::run::large_cluster::is_large_cluster;
use crate::state::run::projection::{difference, project, unproject};
pub use arrangement::COUNT_LINE;
use arrangement::{Arrangement, EDGE, Request, at};
use routes::{Router, reversed};

/// Inside a site, the room at the top for the button that leads back, and for the labels of the other sites.
const WAY_OUT: f64 = 50.0;
const OTHER_SITES: f64 = SIGN + 30.0;
/// The number of places that are tried between a drop on something else and the place that the dropped item came from.
const RETREATS: u32 = 24;

/// The size of the map, the site that fills it, the number of endpoints, and whether tiles show keys.
pub(crate) type Inputs = (Size, Option<SiteId>, usize, bool);

/// The part of the map's state that tiles need.
#[derive(Default)]
pub(crate) struct TileState {
    /// The positions of the sites, and of the endpoints within them, when the view was fitted.
    anchors: (Vec<Position>, Vec<Position>),
    plan: RefCell<Option<(Inputs, Option<Rc<Plan>>)>>,
}

impl TileState {
    /// Puts everything back into its schematic place.
    pub(crate) fn anchored(run: &Run) -> Self {
        let sites = run.frame.sites.iter().map(|site| project(*site)).collect();
        let endpoints = run.names.endpoints().into_iter().map(|one| within_site(run, one, run.place_of(one)));
        Self { anchors: (sites, endpoints.collect()), plan: RefCell::default() }
    }

    /// Whether the run has gained or lost a site, a node or a client since it was anchored.
    pub(crate) fn is_outdated(&self, run: &Run) -> bool {
        (self.anchors.0.len(), self.anchors.1.len())
            != (run.frame.sites.len(), run.names.nodes.len() + run.names.clients.len())
    }

    pub(crate) fn invalidate(&mut self) {
        self.plan.take();
    }
}

fn within_site(run: &Run, endpoint: Endpoint, place: Position) -> Position {
    let site = run.site_of(endpoint).and_then(|site| run.frame.sites.get(site.index()));
    site.map_or(place, |site| difference(place, project(*site)))
}

/// The schematic places.
#[derive(Debug)]
pub(crate) struct Plan {
    pub(crate) shape: Shape,
    /// Nodes, then clients. An endpoint of a site that is only a label has the area of that label.
    areas: Vec<Rect>,
    /// By site. The site that fills the map has none.
    cards: Vec<Option<Rect>>,
    pub(crate) shows_all_links: bool,
}

/// The places after dragging.
#[derive(Debug)]
pub(crate) struct Tiles {
    pub(crate) plan: Rc<Plan>,
    /// Nodes, then clients.
    pub(crate) areas: Vec<Rect>,
    /// The cards, the clients, and the tiles outside cards.
    pub(crate) obstacles: Vec<Rect>,
    /// The lines that have been asked for, sorted by their ends. Every message in flight needs one.
    curves: RefCell<Vec<((usize, usize), Curve)>>,
}

impl Map<'_> {
    /// A protocol that divides the keys by itself has no shard map to draw, and a larger cluster is drawn as dots.
    pub(crate) fn wants_tiles(&self) -> bool {
        self.run.session.scenario().partitioning.is_some() && !is_large_cluster(self.run.frame.nodes.len())
    }

    /// `None` unless the nodes are drawn as tiles.
    pub(crate) fn tile_plan(&self) -> Option<Rc<Plan>> {
        let code = SHARDING.get().filter(|_| self.wants_tiles())?;
        let endpoints = self.run.frame.nodes.len() + self.run.frame.clients.len();
        let inputs = (self.state.size, self.inside(), endpoints, self.run.shows_ring());
        let mut known = self.state.tiles.plan.borrow_mut();
        known.take_if(|(seen, _)| *seen != inputs);
        known.get_or_insert_with(|| (inputs, (code.new_plan)(self, inputs))).1.clone()
    }

    pub fn is_tiled(&self) -> bool {
        self.tile_plan().is_some()
    }

    /// Whether each city only says how many of its nodes are up, and opens on a click.
    pub(crate) fn has_closed_cities(&self) -> bool {
        self.shows_world() && self.tile_plan().is_some_and(|plan| plan.shape.form == Form::Dot)
    }

    /// The area of a tile, or of a client among tiles.
    pub fn tile_area(&self, endpoint: Endpoint) -> Option<Rect> {
        // Returns early without tiles, because the layout of discs calls this while it is being computed.
        self.tile_plan()?;
        self.layout().tiles.as_ref()?.areas.get(self.number_of(endpoint)).copied()
    }

    pub(crate) fn new_plan(&self, inputs: Inputs) -> Option<Plan> {
        let mut sites: Vec<usize> = self.run.occupied_sites().into_iter().map(SiteId::index).collect();
        let (anchors, orientation) = (&self.state.tiles.anchors.0, self.state.view.orientation);
        // Racks of one data centre keep their order.
        let east = |site: usize| anchors.get(site).map_or(0, |anchor| orientation.of(*anchor).x as i32 / 100);
        sites.put_in_order_by(|a, b| (east(*a), a).cmp(&(east(*b), b)));
        sites.retain(|site| Some(SiteId(*site as u16)) != inputs.1);
        let plan = self.plan_in_order(inputs, &sites)?;
        if !self.shows_world() || !self.has_many_ends() {
            return Some(plan);
        }
        // The cities alternate between the rows. Now that the number of rows is known, the northern cities go into the first.
        let top = |site: usize| plan.cards[site].map(|card| card.y);
        let rows = 1 + sites.windows(2).take_while(|pair| top(pair[0]) < top(pair[1])).count();
        let place = |site: &usize| unproject(anchors.get(*site).copied().unwrap_or_default());
        let mut remaining = sites.clone();
        remaining.put_in_order_by(|a, b| place(b).latitude.total_cmp(&place(a).latitude));
        for row in 0..rows {
            let mut own: Vec<usize> = remaining.drain(..(sites.len() - row).div_ceil(rows)).collect();
            own.put_in_order_by(|a, b| place(a).longitude.total_cmp(&place(b).longitude));
            sites[row..].iter_mut().step_by(rows).zip(own).for_each(|(slot, site)| *slot = site);
        }
        self.plan_in_order(inputs, &sites).or(Some(plan))
    }

    fn plan_in_order(&self, (size, _, endpoints, shows_keys): Inputs, sites: &[usize]) -> Option<Plan> {
        let (scenario, has_cards) = (self.run.placed(), self.shows_world());
        let drawn = |mut all: Vec<Endpoint>| {
            all.retain(|one| self.is_drawn(*one));
            all
        };
        let members: Vec<Vec<Endpoint>> = if has_cards {
            sites.iter().map(|site| drawn(scenario.members(SiteId(*site as u16)))).collect()
        } else {
            vec![drawn(self.run.names.endpoints())]
        };
        let counted = |all: &Vec<Endpoint>| {
            let nodes = all.iter().filter(|one| one.node().is_some()).count();
            (nodes, all.len() - nodes)
        };
        let way_out = if self.state.inside.is_some() { WAY_OUT } else { 0.0 };
        let top = way_out + if has_cards || sites.is_empty() { 0.0 } else { OTHER_SITES };
        let request =
            Request { size, top, groups: members.iter().map(counted).collect(), has_cards, shows_keys };
        let Arrangement { shape, groups, shows_all_links } = request.arrange()?;
        let (mut areas, mut cards) =
            (vec![Rect::default(); endpoints], vec![None; self.run.frame.sites.len()]);
        for (index, &site) in sites.iter().enumerate() {
            let each = (size.width - 2.0 * EDGE) / sites.len() as f64;
            let label = Size { width: (each - 4.0).min(130.0), height: SIGN };
            let label = at(EDGE + (index as f64 + 0.5) * each - label.width / 2.0, way_out, label);
            let card = groups.get(index).and_then(|group| group.card).unwrap_or(label);
            cards[site] = Some(card);
            scenario
                .members(SiteId(site as u16))
                .into_iter()
                .for_each(|one| areas[self.number_of(one)] = card);
        }
        for (members, group) in members.iter().zip(groups) {
            let (mut nodes, mut clients) = (group.nodes.into_iter(), group.clients.into_iter());
            for member in members {
                areas[self.number_of(*member)] =
                    if member.node().is_some() { nodes.next() } else { clients.next() }?;
            }
        }
        Some(Plan { shape, areas, cards, shows_all_links })
    }

    /// How far a site, or an endpoint outside a card, has moved since the view was fitted, in pixels.
    fn shift(&self, now: Position, anchor: Option<&Position>) -> Point {
        let (moved, scale) = (difference(now, anchor.copied().unwrap_or(now)), self.state.view.scale);
        let moved = self.state.view.orientation.of(moved);
        Point::new(moved.x * scale, moved.y * scale)
    }

    pub(crate) fn place_tiles(&self, plan: Rc<Plan>) -> (Tiles, Vec<SiteCard>) {
        let (scenario, anchors, size) = (self.run.placed(), &self.state.tiles.anchors, self.state.size);
        let (held, endpoints) = (self.state.moving.map(|(held, _)| held), self.run.names.endpoints());
        // The endpoints, then the cards.
        let mut areas = plan.areas.clone();
        areas.extend(plan.cards.iter().map(|card| card.unwrap_or_default()));
        let card_number = |site: SiteId| plan.areas.len() + site.index();
        if self.shows_world() {
            for site in self.run.occupied_sites() {
                let mut parts: Vec<usize> =
                    scenario.members(site).into_iter().map(|one| self.number_of(one)).collect();
                parts.push(card_number(site));
                let by = self.shift(project(self.site_shown_at(site)), anchors.0.get(site.index()));
                let is_held =
                    self.state.carries_site && held.is_some_and(|held| self.run.site_of(held) == Some(site));
                displace(&mut areas, &parts, by, is_held, size);
            }
            if let Some((held, place)) = self.state.moving.filter(|_| !self.state.carries_site) {
                areas[self.number_of(held)] =
                    areas[self.number_of(held)].centred_on(self.state.view.point(place));
            }
        } else {
            for &one in endpoints.iter().filter(|one| self.is_drawn(**one)) {
                let number = self.number_of(one);
                let by = self.shift(within_site(self.run, one, self.shown_at(one)), anchors.1.get(number));
                displace(&mut areas, &[number], by, held == Some(one), size);
            }
        }
        let card = |site: SiteId| {
            let ground = areas[card_number(site)];
            let title = self.run.site_title(site, self.site_shown_at(site));
            let title = shortened(&title, 16.0, ground.width - 8.0);
            SiteCard {
                site,
                name: scenario.sites[site.index()].name.clone(),
                title,
                ground,
                pin: None,
                side: None,
                count: String::new(),
            }
        };
        let has_card = |site: &SiteId| plan.cards.get(site.index()).is_some_and(Option::is_some);
        let cards: Vec<SiteCard> = scenario.site_ids().filter(has_card).map(card).collect();
        let mut obstacles: Vec<Rect> = cards.iter().map(|card| card.ground).collect();
        for one in endpoints.into_iter().filter(|one| self.is_drawn(*one)) {
            let is_loose = one.client().is_some() || self.card_of(one).is_none();
            obstacles.extend(is_loose.then(|| areas[self.number_of(one)]));
        }
        areas.truncate(plan.areas.len());
        (Tiles { plan, areas, obstacles, curves: RefCell::default() }, cards)
    }

    /// The line between two endpoints. `None` unless the nodes are drawn as tiles.
    pub(crate) fn tile_curve(&self, from: Endpoint, to: Endpoint) -> Option<Curve> {
        self.tile_plan()?;
        let layout = self.layout();
        let tiles = layout.tiles.as_ref()?;
        let (a, b) = (from.min(to), from.max(to));
        let (key, mut curves) = ((self.number_of(a), self.number_of(b)), tiles.curves.borrow_mut());
        let index = curves.partition_point(|(known, _)| *known < key);
        if curves.get(index).is_none_or(|(known, _)| *known != key) {
            let router = Router { obstacles: &tiles.obstacles, size: self.state.size };
            let card = |end| self.card_of(end).and_then(|site| self.card(site));
            let (first, second) = (*tiles.areas.get(key.0)?, *tiles.areas.get(key.1)?);
            let curve = match (b.client(), self.is_with(a, b)) {
                (Some(_), _) => router.to_client(first, card(a), second),
                (None, true) => router.between(first, second),
                (None, false) => router.between(card(a).unwrap_or(first), card(b).unwrap_or(second)),
            };
            curves.insert(index, (key, curve));
        }
        Some(if from == a { curves[index].1 } else { reversed(curves[index].1) })
    }
}

/// Shifts some of the areas, as far as the map reaches. Unless they are still held, they then retreat until they cover nothing.
fn displace(areas: &mut [Rect], parts: &[usize], mut by: Point, is_held: bool, size: Size) {
    if by == Point::default() {
        return;
    }
    for area in parts.iter().map(|part| areas[*part]) {
        by.x =
            by.x.min(size.width - area.half_width() - area.centre().x)
                .max(area.half_width() - area.centre().x);
        by.y =
            by.y.min(size.height - area.half_height() - area.centre().y)
                .max(area.half_height() - area.centre().y);
    }
    let moved = |area: Rect, step: u32| {
        let fraction = f64::from(step) / f64::from(RETREATS);
        area.centred_on(Point::new(area.centre().x + by.x * fraction, area.centre().y + by.y * fraction))
    };
    let others = || (0..areas.len()).filter(|other| !parts.contains(other)).map(|other| areas[other]);
    let is_free = |step: &u32| {
        is_held
            || parts
                .iter()
                .all(|part| others().all(|other| other.overlap(&moved(areas[*part], *step)) == 0.0))
    };
    let step = (1..=RETREATS).rev().find(is_free).unwrap_or(0);
    for part in parts {
        areas[*part] = moved(areas[*part], step);
    }
}
