//! The network: a directed link for every ordered pair of endpoints, with a delay that comes from
//! distance, and faults.
//!
//! One-way delay = light over the path + base + jitter + bytes / bandwidth. Messages are datagrams: with
//! jitter they may overtake each other, as on any routed network. With a bandwidth they leave in order, except that
//! [urgent](Label::is_urgent) ones go first. The time that those take delays only the messages that are sent after them.
//!
//! A measured round trip replaces light and base. It describes two places, so other links between them share it: those of
//! the clients next to its nodes, and all links between its two sites.
//!
//! A link is made when something is first sent over it or done to it: of all pairs in a large cluster, most never talk.

use std::rc::Rc;

use crate::collections::node_set::Nodes;
use crate::ids::{ClientId, Endpoint, EndpointKind, NodeId, SiteId};
use crate::protocol::Label;
use crate::random::{Purpose, Random, stream};
use crate::setup::{FIBRE_KM_PER_MS, Home, LinkQuality, Position, REORDER_WINDOW, Setup};
use crate::sites::{Coordinates, SiteMap};
use crate::time::{Span, Time};
use crate::trace::DropCause;

/// All that a message needs, in one line of the processor's cache.
#[derive(Clone, Debug)]
#[repr(align(64))]
struct Link {
    random: Random,
    /// The network's own, if nobody gave this link another.
    quality: Rc<LinkQuality>,
    /// The lowest one-way delay; kept, because it is needed for every message.
    floor: Span,
    /// When the last byte of the last message will have left; only with a bandwidth.
    free_at: Time,
    from: Endpoint,
    to: Endpoint,
    cut: bool,
}

/// A client shares the measured round trips of its nearest node, if that is at most this far away.
pub const NEXT_TO_KM: f64 = 100.0;

#[derive(Clone, Copy, Debug)]
struct Measured {
    /// The indices of the link's endpoints.
    ends: [usize; 2],
    /// Their sites at the time. The round trip stays with these if an endpoint moves to another site.
    sites: [SiteId; 2],
    round_trip: Span,
}

/// What happens to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Passage {
    Lost(DropCause),
    Arrives { leaves: Time, at: Time, again: Option<Time> },
}

#[derive(Clone, Debug)]
pub(crate) struct Network {
    seed: u64,
    nodes: usize,
    positions: Vec<Position>,
    map: SiteMap,
    /// By client.
    nearest: Vec<NodeId>,
    /// The nodes that clients don't choose, because they are absent, joining or leaving.
    unlisted: Nodes,
    /// By client.
    homes: Vec<Home>,
    /// One for each direction of a link.
    measured: Vec<Measured>,
    /// Of every link that has none of its own.
    quality: Rc<LinkQuality>,
    /// In the order in which they were made.
    links: Vec<Link>,
    /// Like a link's `free_at`, for its urgent messages alone. It grows only for links with a bandwidth.
    urgent_free_at: Vec<Time>,
    /// For every ordered pair of endpoints, its place in `links`, counted from 1; 0 if it was not made yet.
    places: Vec<u32>,
    /// How many links are cut or have a quality of their own.
    odd: usize,
}

impl Network {
    pub(crate) fn new(setup: &Setup) -> Self {
        let positions: Vec<Position> = (setup.nodes.iter().map(|n| n.position))
            .chain(setup.clients.iter().map(|c| c.position))
            .collect();
        let mut network = Self {
            seed: setup.seed,
            nodes: setup.nodes.len(),
            map: SiteMap::of(setup),
            nearest: Vec::new(),
            unlisted: Nodes::default(),
            homes: setup.clients.iter().map(|client| client.home).collect(),
            measured: Vec::new(),
            quality: Rc::new(setup.network),
            links: Vec::new(),
            urgent_free_at: Vec::new(),
            places: vec![0; positions.len() * positions.len()],
            odd: 0,
            positions,
        };
        network.find_nearest();
        for link in &setup.links {
            if !link.one_way {
                network.give(link.b, link.a, link.quality);
            }
            network.give(link.a, link.b, link.quality);
        }
        network.measure();
        network
    }

    fn index(&self, endpoint: Endpoint) -> usize {
        match endpoint.kind() {
            EndpointKind::Node(node) => node.index(),
            EndpointKind::Client(client) => self.nodes + client.index(),
        }
    }

    fn pair(&self, from: Endpoint, to: Endpoint) -> usize {
        self.index(from) * self.positions.len() + self.index(to)
    }

    /// The link, if it was made.
    fn link(&self, from: Endpoint, to: Endpoint) -> Option<&Link> {
        let place = self.places[self.pair(from, to)].checked_sub(1)?;
        Some(&self.links[place as usize])
    }

    fn link_mut(&mut self, from: Endpoint, to: Endpoint) -> &mut Link {
        let place = self.place(from, to);
        &mut self.links[place]
    }

    /// A link's index in `links`. This makes the link if necessary.
    fn place(&mut self, from: Endpoint, to: Endpoint) -> usize {
        let pair = self.pair(from, to);
        if self.places[pair] == 0 {
            self.make(from, to);
        }
        self.places[pair] as usize - 1
    }

    #[cold]
    fn make(&mut self, from: Endpoint, to: Endpoint) {
        // Streams are named for their endpoints, so neither another node nor the order in which links are made changes
        // what they give.
        let name = |endpoint: Endpoint| match endpoint.kind() {
            EndpointKind::Node(node) => node.0,
            EndpointKind::Client(client) => client.0 | 1 << 15,
        };
        self.links.push(Link {
            random: stream(self.seed, Purpose::Link, name(from), name(to)),
            quality: Rc::clone(&self.quality),
            floor: self.floor(from, to),
            free_at: Time::ZERO,
            from,
            to,
            cut: false,
        });
        let pair = self.pair(from, to);
        self.places[pair] = self.links.len() as u32;
    }

    /// Changes a link, and counts it if it differs from the others now.
    fn change(&mut self, from: Endpoint, to: Endpoint, change: impl FnOnce(&mut Link)) {
        let usual = Rc::clone(&self.quality);
        let link = self.link_mut(from, to);
        let before = link.is_odd(&usual);
        change(link);
        let after = link.is_odd(&usual);
        self.odd = self.odd + usize::from(after) - usize::from(before);
    }

    pub(crate) fn endpoints(&self) -> Vec<Endpoint> {
        let clients = self.positions.len() - self.nodes;
        (0..self.nodes)
            .map(|n| Endpoint::from(NodeId(n as u16)))
            .chain((0..clients).map(|c| Endpoint::from(ClientId(c as u16))))
            .collect()
    }

    pub(crate) fn has(&self, endpoint: Endpoint) -> bool {
        match endpoint.kind() {
            EndpointKind::Node(node) => node.index() < self.nodes,
            EndpointKind::Client(client) => client.index() < self.positions.len() - self.nodes,
        }
    }

    /// Computes each client's nearest node and the lowest delay of every link anew.
    fn measure(&mut self) {
        self.find_nearest();
        for place in 0..self.links.len() {
            self.links[place].floor = self.floor(self.links[place].from, self.links[place].to);
        }
    }

    /// The round trip that was measured between exactly these endpoints.
    fn own_round_trip(&self, ends: [usize; 2]) -> Option<Span> {
        let is_it = |one: &&Measured| one.ends == ends && one.sites == ends.map(|end| self.map.sites[end]);
        self.measured.iter().find(is_it).map(|one| one.round_trip)
    }

    /// The measured round trip that a link has or shares.
    fn round_trip(&self, from: Endpoint, to: Endpoint) -> Option<Span> {
        self.measured.first()?;
        let ends = [self.index(from), self.index(to)];
        let of_nodes = || self.own_round_trip(ends.map(|end| self.node_next_to(end)));
        let of_sites = || {
            self.map.km(ends[0], ends[1])?;
            let sites = ends.map(|end| self.map.sites[end]);
            self.measured.iter().find(|one| one.sites == sites).map(|one| one.round_trip)
        };
        self.own_round_trip(ends).or_else(of_nodes).or_else(of_sites)
    }

    /// The node that a client is next to, or else the endpoint itself. Of equally near nodes, that is the client's home,
    /// so that a scenario needs no positions.
    fn node_next_to(&self, end: usize) -> usize {
        let Some(client) = end.checked_sub(self.nodes) else { return end };
        let nearest = self.nearest[client].index();
        let node = match self.homes[client] {
            Home::Node(home) if self.km(end, home.index()) <= self.km(end, nearest) => home.index(),
            _ => nearest,
        };
        if self.map.km(end, node).is_none() && self.km(end, node) <= NEXT_TO_KM { node } else { end }
    }

    /// The links that have or share a measured round trip, each with its lower endpoint first.
    pub(crate) fn measured_links(&self) -> Vec<(Endpoint, Endpoint)> {
        let mut links = Vec::new();
        let endpoints = if self.measured.is_empty() { Vec::new() } else { self.endpoints() };
        for (place, &a) in endpoints.iter().enumerate().take(self.nodes) {
            for &b in &endpoints[place + 1..] {
                if self.round_trip(a, b).is_some() {
                    links.push((a, b));
                }
            }
        }
        links
    }

    fn km(&self, from: usize, to: usize) -> f64 {
        self.map.km(from, to).unwrap_or_else(|| self.positions[from].distance_km(self.positions[to]))
    }

    pub(crate) fn distance_km(&self, from: Endpoint, to: Endpoint) -> f64 {
        self.km(self.index(from), self.index(to))
    }

    /// Where the sites are now.
    pub(crate) fn places(&self) -> &[Coordinates] {
        self.map.places()
    }

    pub(crate) fn move_site(&mut self, site: SiteId, to: Coordinates) {
        self.map.move_to(site, to);
        self.measure();
    }

    /// The site of each node, and then of each client. Without sites, these are their regions.
    pub(crate) fn membership(&self) -> &[SiteId] {
        &self.map.sites
    }

    pub(crate) fn site_of(&self, endpoint: Endpoint) -> SiteId {
        self.map.sites[self.index(endpoint)]
    }

    pub(crate) fn relocate(&mut self, endpoint: Endpoint, site: SiteId) {
        let index = self.index(endpoint);
        self.map.sites[index] = site;
        self.move_to(endpoint, Position::default());
    }

    /// Who is at a site, and everybody else.
    pub(crate) fn sides(&self, site: SiteId) -> (Vec<Endpoint>, Vec<Endpoint>) {
        self.endpoints().into_iter().partition(|endpoint| self.map.is_at(self.index(*endpoint), site))
    }

    pub(crate) fn position(&self, endpoint: Endpoint) -> Position {
        self.positions[self.index(endpoint)]
    }

    pub(crate) fn move_to(&mut self, endpoint: Endpoint, position: Position) {
        let index = self.index(endpoint);
        self.positions[index] = position;
        self.measure();
    }

    pub(crate) fn set_quality(&mut self, a: Endpoint, b: Endpoint, quality: LinkQuality) {
        self.give(a, b, quality);
        self.give(b, a, quality);
        self.measure();
    }

    /// The caller has to call [`Self::measure`] afterwards.
    fn give(&mut self, from: Endpoint, to: Endpoint, mut quality: LinkQuality) {
        if let Some(round_trip) = quality.round_trip.take() {
            let ends = [self.index(from), self.index(to)];
            self.measured.retain(|one| one.ends != ends);
            if round_trip > Span::ZERO {
                self.measured.push(Measured { ends, sites: ends.map(|end| self.map.sites[end]), round_trip });
            }
        }
        let quality = if quality == *self.quality { Rc::clone(&self.quality) } else { Rc::new(quality) };
        self.change(from, to, |link| link.quality = quality);
    }

    pub(crate) fn set_all_qualities(&mut self, quality: LinkQuality) {
        self.quality = Rc::new(quality);
        for link in &mut self.links {
            link.quality = Rc::clone(&self.quality);
        }
        self.measure();
        self.odd = self.links.iter().filter(|link| link.cut).count();
    }

    pub(crate) fn quality(&self, from: Endpoint, to: Endpoint) -> LinkQuality {
        let quality = **self.link(from, to).map_or(&self.quality, |link| &link.quality);
        LinkQuality { round_trip: self.round_trip(from, to), ..quality }
    }

    pub(crate) fn floor(&self, from: Endpoint, to: Endpoint) -> Span {
        self.quality(from, to).floor(self.distance_km(from, to))
    }

    pub(crate) fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        self.link(from, to).is_some_and(|link| link.cut)
    }

    pub(crate) fn is_any_cut(&self) -> bool {
        self.odd > 0 && self.links.iter().any(|link| link.cut)
    }

    /// The links that are cut or have a quality of their own.
    pub(crate) fn odd(&self) -> impl Iterator<Item = (Endpoint, Endpoint)> {
        let links = if self.odd > 0 { &self.links[..] } else { &[] };
        links.iter().filter(|link| link.is_odd(&self.quality)).map(|link| (link.from, link.to))
    }

    /// Whether messages can get through.
    pub(crate) fn carries(&self, from: Endpoint, to: Endpoint) -> bool {
        match self.link(from, to) {
            Some(link) => !link.cut && link.quality.loss < 1.0,
            None => self.quality.loss < 1.0,
        }
    }

    pub(crate) fn cut(&mut self, from: Endpoint, to: Endpoint) {
        self.change(from, to, |link| (link.cut, link.free_at) = (true, Time::ZERO));
    }

    pub(crate) fn heal(&mut self, from: Endpoint, to: Endpoint) {
        if self.is_cut(from, to) {
            self.change(from, to, |link| link.cut = false);
        }
    }

    pub(crate) fn heal_all(&mut self) {
        let cut: Vec<_> =
            self.links.iter().filter(|link| link.cut).map(|link| (link.from, link.to)).collect();
        cut.into_iter().for_each(|(from, to)| self.heal(from, to));
    }

    /// The nearest node; of equals, the lowest number.
    pub(crate) fn nearest_node(&self, client: ClientId) -> NodeId {
        self.nearest[client.index()]
    }

    pub(crate) fn is_listed(&self, node: NodeId) -> bool {
        !self.unlisted.contains(node)
    }

    /// The next node that clients may choose, or this one if there is no other.
    pub(crate) fn next_listed(&self, after: NodeId) -> NodeId {
        let nodes = self.nodes as u16;
        (1..nodes)
            .map(|step| NodeId((after.0 + step) % nodes))
            .find(|node| self.is_listed(*node))
            .unwrap_or(after)
    }

    pub(crate) fn set_unlisted(&mut self, unlisted: Nodes) {
        if std::mem::replace(&mut self.unlisted, unlisted) != unlisted {
            self.measure();
        }
    }

    fn find_nearest(&mut self) {
        let nearest = |here| {
            let mut best = (f64::INFINITY, NodeId(0));
            for n in 0..self.nodes {
                let measured = self.own_round_trip([here, n]);
                let km =
                    measured.map_or_else(|| self.km(here, n), |span| span.as_ms() / 2.0 * FIBRE_KM_PER_MS);
                if km < best.0 && self.is_listed(NodeId(n as u16)) {
                    best = (km, NodeId(n as u16));
                }
            }
            best.1
        };
        self.nearest = (self.nodes..self.positions.len()).map(nearest).collect();
    }

    /// About how many bytes it takes.
    pub(crate) fn footprint(&self) -> usize {
        self.links.len() * size_of::<Link>() + self.places.len() * size_of::<u32>()
    }

    /// How long a link still needs for the messages that it has been given.
    pub(crate) fn send_queue(&self, from: Endpoint, to: Endpoint, now: Time) -> Span {
        self.link(from, to).map_or(Span::ZERO, |link| link.free_at.since(now))
    }

    /// The links that have a queue, each with its bandwidth.
    pub(crate) fn busy_links(&self, now: Time) -> Vec<(Endpoint, Endpoint, u64)> {
        let busy = self.links.iter().filter(|link| link.free_at > now);
        busy.map(|link| (link.from, link.to, link.quality.bandwidth)).collect()
    }

    pub(crate) fn set_send_queue(&mut self, from: Endpoint, to: Endpoint, free_at: Time) {
        self.link_mut(from, to).free_at = free_at;
    }

    /// Decides what happens to a message.
    pub(crate) fn send(&mut self, from: Endpoint, to: Endpoint, label: Label, now: Time) -> Passage {
        let place = self.place(from, to);
        let link = &mut self.links[place];
        if link.cut {
            return Passage::Lost(DropCause::Cut);
        }
        // Each chance draws only if it is switched on, so a perfect link costs nothing.
        if link.random.chance(link.quality.loss) {
            return Passage::Lost(DropCause::Loss);
        }
        let mut leaves = now;
        let nanoseconds = u64::from(label.bytes).saturating_mul(1_000_000_000);
        if let Some(transmission) = nanoseconds.checked_div(link.quality.bandwidth) {
            leaves = now.max(link.free_at) + Span(transmission);
            let all_free_at = std::mem::replace(&mut link.free_at, leaves);
            if label.is_urgent {
                self.urgent_free_at.resize(self.urgent_free_at.len().max(place + 1), Time::ZERO);
                // A cut or a new bandwidth may have shortened the queue.
                leaves = now.max(self.urgent_free_at[place].min(all_free_at)) + Span(transmission);
                self.urgent_free_at[place] = leaves;
            }
        }
        let arrival = |link: &mut Link| {
            // At least a nanosecond, so that nothing arrives at the instant that it was sent.
            let mut takes = Span((link.floor + link.quality.jitter.draw(&mut link.random)).0.max(1));
            if link.random.chance(link.quality.reorder) {
                takes = takes + Span(link.random.below(REORDER_WINDOW.0));
            }
            leaves + takes
        };
        let at = arrival(link);
        let again = if link.random.chance(link.quality.duplicate) { Some(arrival(link)) } else { None };
        Passage::Arrives { leaves, at, again }
    }
}

impl Link {
    /// Whether it is cut or has a quality of its own.
    fn is_odd(&self, usual: &Rc<LinkQuality>) -> bool {
        self.cut || !Rc::ptr_eq(&self.quality, usual)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::Jitter;
    use crate::setup::NodeSetup;

    fn network(quality: LinkQuality) -> Network {
        let node = |x_km| NodeSetup {
            name: String::new(),
            position: Position { x_km, y_km: 0 },
            service: Span::ZERO,
            fsync: Span::ZERO,
            clock_skew_ns: 0,
            clock_drift_ppm: 0,
            ..NodeSetup::default()
        };
        Network::new(&Setup {
            seed: 1,
            sites: Vec::new(),
            nodes: vec![node(0), node(2_000), node(500)],
            clients: Vec::new(),
            network: quality,
            links: Vec::new(),
            keys: 1,
        })
    }

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    #[test]
    fn distance_is_latency() {
        let mut network =
            network(LinkQuality { base: Span::from_us(250), stretch: 1.2, ..LinkQuality::default() });
        // 2,000 km x 1.2 / 200 km per ms = 12 ms, + .25 ms.
        let arrives = Passage::Arrives { leaves: Time::ZERO, at: Time(12_250_000), again: None };
        assert_eq!(network.send(A.into(), B.into(), Label::plain(0, 100), Time::ZERO), arrives);
        network.move_to(B.into(), Position { x_km: 1_000, y_km: 0 });
        assert_eq!(network.floor(A.into(), B.into()), Span::from_us(6_250));
        assert_eq!(network.floor(B.into(), A.into()), Span::from_us(6_250));
    }

    #[test]
    fn bandwidth_makes_messages_wait_for_each_other() {
        let quality = LinkQuality { base: Span::ZERO, bandwidth: 1_000_000, ..LinkQuality::default() };
        let mut network = network(quality);
        let at = |passage| match passage {
            Passage::Arrives { at, .. } => at,
            Passage::Lost(_) => panic!("nothing loses messages here"),
        };
        let first = at(network.send(A.into(), B.into(), Label::plain(0, 1_000), Time::ZERO));
        let second = at(network.send(A.into(), B.into(), Label::plain(0, 1_000), Time::ZERO));
        assert_eq!(first, Time::ZERO + Span::from_ms(11));
        assert_eq!(second.since(first), Span::from_ms(1));
    }

    #[test]
    fn urgent_messages_overtake_a_queue_and_a_cut_empties_it() {
        let mut network =
            network(LinkQuality { base: Span::ZERO, bandwidth: 1_000, ..LinkQuality::default() });
        let (large, urgent) = (Label::plain(0, 5_000), Label::plain(0, 10).urgent());
        let arrivals =
            [large, urgent, urgent, large].map(|label| network.send(A.into(), B.into(), label, Time::ZERO));
        let at = |ms| Time::ZERO + Span::from_ms(ms);
        let expected = [5_000, 10, 20, 10_020].map(|ms| Passage::Arrives {
            leaves: at(ms),
            at: at(ms + 10),
            again: None,
        });
        assert_eq!(arrivals, expected);
        network.cut(A.into(), B.into());
        assert_eq!(network.send_queue(A.into(), B.into(), Time::ZERO), Span::ZERO);
    }

    #[test]
    fn a_one_way_cut_leaves_the_other_way() {
        let mut network = network(LinkQuality::default());
        network.cut(A.into(), B.into());
        assert_eq!(
            network.send(A.into(), B.into(), Label::plain(0, 1), Time::ZERO),
            Passage::Lost(DropCause::Cut)
        );
        assert!(matches!(
            network.send(B.into(), A.into(), Label::plain(0, 1), Time::ZERO),
            Passage::Arrives { .. }
        ));
    }

    #[test]
    fn loss_and_duplication_come_at_their_rates() {
        let quality = LinkQuality { loss: 0.2, duplicate: 0.1, ..LinkQuality::default() };
        let mut network = network(quality);
        let (mut lost, mut twice) = (0, 0);
        for _ in 0..20_000 {
            match network.send(A.into(), B.into(), Label::plain(0, 1), Time::ZERO) {
                Passage::Lost(_) => lost += 1,
                Passage::Arrives { again, .. } => twice += u32::from(again.is_some()),
            }
        }
        assert!((3_800..4_200).contains(&lost), "{lost}");
        assert!((1_450..1_750).contains(&twice), "{twice}");
    }

    #[test]
    fn reordering_holds_messages_up_for_a_while() {
        let mut network = network(LinkQuality { reorder: 0.5, ..LinkQuality::default() });
        let floor = network.floor(A.into(), B.into());
        let mut late = 0;
        for _ in 0..10_000 {
            let Passage::Arrives { at, .. } =
                network.send(A.into(), B.into(), Label::plain(0, 1), Time::ZERO)
            else {
                panic!("nothing loses messages here");
            };
            let more = at.since(Time::ZERO + floor);
            assert!(more < REORDER_WINDOW);
            late += u32::from(more > Span::ZERO);
        }
        assert!((4_700..5_300).contains(&late), "{late}");
    }

    #[test]
    fn jitter_never_beats_light() {
        let jitter = Jitter::Exponential { mean_ms: 2.0 };
        let mut network = network(LinkQuality { jitter, ..LinkQuality::default() });
        let floor = network.floor(A.into(), B.into());
        for _ in 0..1_000 {
            let Passage::Arrives { at, .. } =
                network.send(A.into(), B.into(), Label::plain(0, 1), Time::ZERO)
            else {
                panic!("nothing loses messages here");
            };
            assert!(at.since(Time::ZERO) >= floor);
        }
    }

    /// Links are made when they are used, and that must not show.
    #[test]
    fn a_link_gives_the_same_whenever_it_is_made() {
        let quality = LinkQuality { jitter: Jitter::Exponential { mean_ms: 2.0 }, ..LinkQuality::default() };
        let (mut early, mut late) = (network(quality), network(quality));
        assert_eq!(early.links.len(), 0);
        early.cut(A.into(), B.into());
        early.heal_all();
        for _ in 0..10 {
            late.send(B.into(), A.into(), Label::plain(0, 1), Time::ZERO);
        }
        let send = |network: &mut Network| network.send(A.into(), B.into(), Label::plain(0, 1), Time::ZERO);
        assert_eq!([0; 10].map(|_| send(&mut early)), [0; 10].map(|_| send(&mut late)));
    }

    #[test]
    fn only_links_that_differ_are_told() {
        let mut network = network(LinkQuality::default());
        let slow = LinkQuality { base: Span::from_ms(9), ..LinkQuality::default() };
        network.send(B.into(), A.into(), Label::plain(0, 1), Time::ZERO);
        assert_eq!(network.odd().count(), 0);
        network.set_quality(A.into(), B.into(), slow);
        network.cut(A.into(), B.into());
        assert_eq!(network.odd().collect::<Vec<_>>(), [(B.into(), A.into()), (A.into(), B.into())]);
        network.heal_all();
        assert_eq!(network.odd().count(), 2);
        network.set_quality(A.into(), B.into(), LinkQuality::default());
        assert_eq!((network.odd().count(), network.odd), (0, 0));
        network.set_quality(A.into(), B.into(), slow);
        network.set_all_qualities(slow);
        assert_eq!((network.odd().count(), network.odd), (0, 0));
        assert_eq!(network.floor(A.into(), NodeId(2).into()), Span::from_us(11_500));
    }
}
