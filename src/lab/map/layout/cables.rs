//! All links between two sites are drawn as one cable, and cut together. The link between the sites' first nodes represents the
//! cable.

use netsplit_sim::action::Action;
use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::{ClientId, Endpoint, SiteId};

use crate::map::Map;
use crate::map::layout::cards::SIGN;
use crate::map::layout::detail::CLIENT_LINES;
use crate::map::sharding_code::SHARDING;
use crate::state::geometry::{Curve, Point, Rect, step};
use crate::state::run::selection::{Selected, Target};

/// With more sites than this, all their cables would hide the map.
pub(crate) const ALL_CABLES: usize = 4;
/// With more sites than this, there is no room for a cable to bend around one.
const BENT_CABLES: usize = 5;

impl Map<'_> {
    /// Whether two endpoints are at the same end of a cable.
    pub(crate) fn is_with(&self, one: Endpoint, other: Endpoint) -> bool {
        one == other || self.card_of(one).is_some_and(|site| self.card_of(other) == Some(site))
    }

    pub(crate) fn is_cable(&self, a: Endpoint, b: Endpoint) -> bool {
        b.node().is_some() && self.card_of(a) != self.card_of(b)
    }

    /// Whether an endpoint is at an end of a link or cable.
    pub(crate) fn is_end(&self, endpoint: Endpoint, link: &LinkFrame) -> bool {
        let is_cable = self.is_cable(link.a, link.b);
        [link.a, link.b].into_iter().any(|end| end == endpoint || is_cable && self.is_with(end, endpoint))
    }

    /// The links and cables to draw for a cluster with sites. If there are many cables, only those of the leader, those of the
    /// selected site, and those with a cut link. Of those between the sides of a partition, one remains to carry its cross.
    pub(crate) fn cables(&self) -> Vec<LinkFrame> {
        let mut ends: Vec<Endpoint> = Vec::new();
        for node in self.run.frame.nodes.iter().map(|node| Endpoint::from(node.id)) {
            if self.run.is_present(node) && !ends.iter().any(|end| self.is_with(*end, node)) {
                ends.push(node);
            }
        }
        let is_few = if self.shows_world() { ends.len() <= ALL_CABLES } else { !self.is_crowded() };
        let leader = self.run.leader().map(Endpoint::from).or(ends.first().copied());
        let matters = |end: Endpoint| {
            [leader, self.chosen_endpoint()].into_iter().flatten().any(|one| self.is_with(one, end))
                || self
                    .card_of(end)
                    .is_some_and(|site| self.run.selected == Some(Selected::Target(Target::Site(site))))
        };
        let mut drawn = Vec::new();
        for (place, &a) in ends.iter().enumerate() {
            for &b in ends[place + 1..].iter().filter(|b| self.is_drawn(a) || self.is_drawn(**b)) {
                if is_few || matters(a) || matters(b) || self.cut_in(a, b).next().is_some() {
                    drawn.extend(self.cable(a, b));
                }
            }
        }
        // Within a site card, a link is drawn only when it is cut.
        let homes = self
            .run
            .frame
            .clients
            .iter()
            .filter_map(|client| self.run.link(client.home.into(), client.id.into()));
        drawn.extend(
            homes.filter(|link| self.is_drawn(link.b) && !ends.iter().any(|end| self.is_with(*end, link.b))),
        );
        let fallback = |id: ClientId| self.run.link(self.other_node(id)?.into(), id.into());
        let fallbacks = self.run.frame.clients.iter().filter_map(|client| fallback(client.id));
        // A client that is cut off keeps changing its fallback, so its own link carries the cross.
        let fallbacks = fallbacks.filter(|link| !self.is_partition_cross(link.a, link.b));
        for link in fallbacks.filter(|link| self.is_drawn(link.b) && !self.is_with(link.a, link.b)) {
            // The cables lie on top, so that a click still cuts them.
            drawn.insert(0, link);
        }
        let crossing: Vec<_> = drawn.extract_if(.., |link| self.is_partition_cross(link.a, link.b)).collect();
        // The cable that has the keyboard's focus must stay.
        let focused = crossing.iter().find(|link| self.state.link_stop == Some((link.a, link.b)));
        drawn.extend(focused.or(crossing.first()));
        drawn.extend(self.run.cut_links().filter(|link| self.shows_world() && self.is_with(link.a, link.b)));
        drawn
    }

    /// The side of a partition that all nodes of a site are on, or all its clients if it has no nodes.
    pub(crate) fn side_of_site(&self, site: SiteId) -> Option<u8> {
        let members = self.run.placed().members(site);
        let first = *members.first()?;
        let mut alike = members.iter().filter(|one| one.node().is_some() == first.node().is_some());
        self.side_of(first).filter(|side| alike.all(|one| self.side_of(*one) == Some(*side)))
    }

    /// Whether a cable or a client's link is one of those that the cross of a partition replaces.
    pub(crate) fn is_partition_cross(&self, a: Endpoint, b: Endpoint) -> bool {
        let side = |end| self.side_of_site(self.card_of(end)?);
        let is_of_client = self.run.sides.clients.contains(&b) && self.shows_world();
        (is_of_client || self.is_cable(a, b))
            && self.side_of(a) != self.side_of(b)
            && side(a).and(side(b)).is_some()
            && (is_of_client || self.has_many_cables())
            && self.run.viewpoint.is_none()
            && !self.state.is_still
    }

    /// Whether the map of the world leaves some cables out.
    fn has_many_cables(&self) -> bool {
        self.shows_world() && self.sites_with_nodes() > ALL_CABLES
    }

    fn sites_with_nodes(&self) -> usize {
        let placed = self.run.placed();
        placed.site_ids().filter(|site| placed.nodes_at(*site).next().is_some()).count()
    }

    /// The node-to-node links of a cable that are cut.
    pub(crate) fn cut_in(&self, a: Endpoint, b: Endpoint) -> impl Iterator<Item = &LinkFrame> {
        let joins = move |one, other| self.is_with(one, a) && self.is_with(other, b);
        self.run
            .cut_links()
            .filter(move |link| link.b.node().is_some() && (joins(link.a, link.b) || joins(link.b, link.a)))
    }

    /// Whether messages between these two endpoints, in either direction, use the link or cable from `a` to `b`.
    pub(crate) fn passes_along(&self, [from, to]: [Endpoint; 2], a: Endpoint, b: Endpoint) -> bool {
        let is_at = |one, end| one == end || self.is_cable(a, b) && self.is_with(one, end);
        is_at(from, a) && is_at(to, b) || is_at(from, b) && is_at(to, a)
    }

    /// The number of node-to-node links in a cable.
    pub(crate) fn link_count(&self, a: Endpoint, b: Endpoint) -> usize {
        let count = |end| self.card_of(end).map_or(1, |site| self.run.placed().nodes_at(site).count());
        count(a) * count(b)
    }

    /// A link, or the cable that it represents. A cable is cut in a direction when all its links are.
    pub(crate) fn cable(&self, a: Endpoint, b: Endpoint) -> Option<LinkFrame> {
        let mut cable = self.run.link(a, b)?;
        if self.is_cable(a, b) {
            let is_cut_from = |end: Endpoint| {
                let is_cut = |link: &&LinkFrame| {
                    if self.is_with(link.a, end) { link.cut_forward } else { link.cut_back }
                };
                self.cut_in(a, b).filter(is_cut).count() == self.link_count(a, b)
            };
            (cable.cut_forward, cable.cut_back) = (is_cut_from(a), is_cut_from(b));
        }
        Some(cable)
    }

    /// The names of the ends of a link or cable.
    pub(crate) fn end_names(&self, a: Endpoint, b: Endpoint) -> [&str; 2] {
        [a, b].map(|end| match self.card_of(end) {
            Some(site) if self.is_cable(a, b) => self.run.names.site(site),
            _ => self.run.place_name(end),
        })
    }

    /// The line between two endpoints. It begins and ends at the edges of their cards, because nothing can be seen under them.
    pub(crate) fn curve(&self, from: Endpoint, to: Endpoint) -> Curve {
        if let Some(curve) = SHARDING.get().and_then(|code| (code.tile_curve)(self, from, to)) {
            return curve;
        }
        // From the client's site, its link to another node would hide the cable between the two sites.
        let uses_other_node = |end: Endpoint| self.is_second_link(if end == to { from } else { to }, end);
        let [(start, first), (end, second)] = [from, to].map(|end| {
            let card = self.card_of(end).filter(|_| !self.is_with(from, to) && !uses_other_node(end));
            let card = card.and_then(|site| self.card(site));
            (card.map_or_else(|| self.point_of(end), |card| card.centre()), card)
        });
        let control = first.and(second).and_then(|_| self.detour(start, end));
        let edge = |endpoint: Endpoint, at: Point, card: Option<Rect>, towards: Point| match card {
            Some(card) => card.edge(control.unwrap_or(towards)),
            None if self.has_card(endpoint) => {
                let mut card = self.cell(endpoint);
                card.above += SIGN;
                card.around(at).edge(towards)
            }
            None if endpoint.client().is_some() && self.has_client_cards() || uses_other_node(endpoint) => {
                self.footprint(endpoint).edge(towards)
            }
            None if endpoint.client().is_some() => step(at, towards, CLIENT_LINES.0 / 2.0),
            None => step(at, towards, self.radius_of(endpoint) + 2.0),
        };
        let direct = Curve { from: edge(from, start, first, end), control, to: edge(to, end, second, start) };
        // Among many cards, a cable takes the same way as its arrows, so that it isn't one more line.
        let is_routed = self.run.is_watched
            && from.max(to).node().is_some()
            && first.and(second).is_some()
            && self.layout().cards.len() > BENT_CABLES;
        match is_routed {
            true if from > to => self.curve(to, from).part(1.0, 0.0),
            true => self.route(from, to, direct, 0.0).unwrap_or(direct),
            false => direct,
        }
    }

    /// The control point that takes a cable around a site in its way. Otherwise the cable would seem to end there.
    fn detour(&self, start: Point, end: Point) -> Option<Point> {
        let (layout, length, middle) = (self.layout(), start.distance(end).max(1.0), start.lerp(end, 0.5));
        let along = Point::new((end.x - start.x) / length, (end.y - start.y) / length);
        let up = if along.x < 0.0 { Point::new(-along.y, along.x) } else { Point::new(along.y, -along.x) };
        let cards = layout.cards.iter().filter(|_| self.shows_world() && layout.cards.len() <= BENT_CABLES);
        cards.map(|card| card.ground).find_map(|card| {
            let (x, y) = (card.centre().x - middle.x, card.centre().y - middle.y);
            let (share, aside) = (0.5 + (x * along.x + y * along.y) / length, x * up.x + y * up.y);
            let room = up.x.abs() * card.half_width() + up.y.abs() * card.half_height() + 12.0;
            if !(0.15..0.85).contains(&share) || aside.abs() >= room {
                return None;
            }
            // Above the site if possible, because its clients are drawn below it.
            let is_below = aside > room / 2.0 || card.y < SIGN;
            let clear = if is_below { aside - room - CLIENT_LINES.0 } else { aside + room };
            let out = clear / (2.0 * share * (1.0 - share));
            Some(Point::new(middle.x + up.x * out, middle.y + up.y * out))
        })
    }

    /// The endpoints at each end of a link or cable. Absent ones count, so that a step still applies when they join.
    pub(crate) fn at_ends(&self, a: Endpoint, b: Endpoint) -> [Vec<Endpoint>; 2] {
        [a, b].map(|end| match self.card_of(end) {
            Some(site) if self.is_cable(a, b) => {
                let all = self.run.names.endpoints().into_iter().zip(&self.run.frame.membership);
                all.filter(|(_, at)| **at == site).map(|(one, _)| one).collect()
            }
            _ => vec![end],
        })
    }

    /// Like [`Self::at_ends`]. But cutting a cluster's only cable partitions it, so the clients at other sites then belong to the
    /// end that they are drawn nearer to. Scenes and assignments are written for the cable alone.
    fn separated_by(&self, a: Endpoint, b: Endpoint) -> [Vec<Endpoint>; 2] {
        let (mut ends, page) = (self.at_ends(a, b), &self.workspace.page);
        let is_only = self.is_cable(a, b) && self.shows_world() && self.sites_with_nodes() == 2;
        if is_only && page.allowed().details && page.assignment().is_none() {
            for client in self.run.frame.clients.iter().map(|client| Endpoint::from(client.id)) {
                let distance = |end| Some(self.centre_of(client)?.distance(self.centre_of(end)?));
                if distance(a).is_some() && !ends.iter().any(|end| end.contains(&client)) {
                    ends[usize::from(distance(b) < distance(a))].push(client);
                }
            }
        }
        ends
    }

    /// Every link of a cable, including those of clients, with the endpoint on `a`'s side first.
    pub(crate) fn in_cable(&self, a: Endpoint, b: Endpoint) -> Vec<(Endpoint, Endpoint)> {
        links_between(self.at_ends(a, b))
    }

    pub(crate) fn for_cable(
        &self,
        a: Endpoint,
        b: Endpoint,
        what: &dyn Fn(Endpoint, Endpoint) -> Action,
    ) -> Vec<Action> {
        self.in_cable(a, b).into_iter().map(|(a, b)| what(a, b)).collect()
    }

    /// The actions that cut or heal a link or cable. A cable takes a single step, unless that would also heal cut links within
    /// a site.
    pub(crate) fn cut_actions(&self, a: Endpoint, b: Endpoint, cuts: bool) -> Vec<Action> {
        if !cuts && self.is_partition_cross(a, b) {
            return self.rejoining_actions();
        }
        let ends = self.separated_by(a, b);
        let is_within = |link: &LinkFrame| {
            self.is_with(link.a, link.b)
                || ends.iter().any(|end| end.contains(&link.a) && end.contains(&link.b))
        };
        if self.is_cable(a, b) && self.shows_world() && !self.run.cut_links().any(is_within) {
            return vec![Action::Partition(if cuts { ends.into() } else { vec![ends.concat()] })];
        }
        let action = |(a, b)| if cuts { Action::Cut(a, b) } else { Action::Heal(a, b) };
        links_between(ends).into_iter().map(action).collect()
    }
}

fn links_between([here, there]: [Vec<Endpoint>; 2]) -> Vec<(Endpoint, Endpoint)> {
    let all = here.into_iter().flat_map(|one| there.iter().map(move |other| (one, *other)));
    all.filter(|(one, other)| one.node().or(other.node()).is_some()).collect()
}
