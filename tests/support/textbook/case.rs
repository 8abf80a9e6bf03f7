//! Generates a cluster and a fault, and turns them into a scenario.

use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{
    Client, Coordinates, Node, ParameterValue, Partitioning, Site, Step, StepAction,
};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::random::{Jitter, Purpose, Random, stream};
use netsplit_sim::setup::{Failover, Mix, Pace, Position};
use netsplit_sim::time::{Span, Time};

use super::prediction::{MODE_RULES, Rule};

/// London, Sydney, Ashburn, Tokyo, Frankfurt and Paris, by latitude and longitude.
const CITIES: [[f64; 2]; 6] =
    [[51.5, -0.1], [-33.9, 151.2], [39.0, -77.5], [35.7, 139.7], [50.1, 8.7], [48.9, 2.4]];
pub(super) const EARTH_RADIUS_KM: f64 = 6_371.0;
const REQUESTS_PER_TIMEOUT: f64 = 12.0;

#[derive(Clone, Debug)]
pub(super) enum Fault {
    Crash(Vec<NodeId>),
    Pause(NodeId),
    Slow(NodeId),
    /// Cuts every link between the two groups. Endpoints in neither group keep all of their links.
    Cut(Vec<Endpoint>, Vec<Endpoint>),
    Join(NodeId),
    Leave(NodeId),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct ClientCase {
    pub(super) place: usize,
    pub(super) failover: Failover,
    pub(super) retries: u8,
}

#[derive(Clone, Debug)]
pub struct Case {
    pub(super) seed: u64,
    pub(super) mode: &'static str,
    pub(super) redirects: bool,
    /// The scheme. A shard has three replicas.
    pub(super) sharding: Option<&'static str>,
    pub(super) has_sites: bool,
    /// Latitudes and longitudes if there are sites, and otherwise kilometres.
    pub(super) places: Vec<[f64; 2]>,
    /// The place of each node.
    pub(super) nodes: Vec<usize>,
    pub(super) clients: Vec<ClientCase>,
    pub(super) fault: Fault,
}

fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[random.below(choices.len() as u64) as usize]
}

impl Case {
    pub fn new(seed: u64) -> Self {
        let random = &mut stream(seed, Purpose::Faults, 13, 0);
        let (mode, rule) = pick(random, &MODE_RULES);
        let count = pick(random, &[2, 3, 3, 3, 4, 5, 5, 6, 7]).max(rule.fewest_nodes());
        let has_sites = random.chance(0.65) || rule == Rule::LocalQuorums;
        let places: Vec<[f64; 2]> = if has_sites {
            let sites = pick(random, &[1, 2, 2, 3, 3, 3]).min(count);
            CITIES.into_iter().cycle().skip(random.below(6) as usize).take(sites).collect()
        } else {
            let width = pick(random, &[1_000, 4_000, 12_000]);
            (0..=count).map(|_| [0; 2].map(|_| random.below(width) as f64)).collect()
        };
        let clients = (0..=random.below(3))
            .map(|_| ClientCase {
                place: random.below(places.len() as u64) as usize,
                failover: pick(
                    random,
                    &[Failover::Off, Failover::OwnSite, Failover::AnySite, Failover::AnySite],
                ),
                retries: pick(random, &[0, 0, 0, 2]),
            })
            .collect();
        let is_sharded = count >= 3 && rule != Rule::LocalQuorums && random.chance(0.15);
        let mut case = Self {
            seed,
            mode,
            redirects: !is_sharded && rule.can_redirect() && random.chance(0.25),
            sharding: is_sharded.then(|| pick(random, &["modulo", "range"])),
            has_sites,
            nodes: (0..count).map(|node| node % places.len()).collect(),
            places,
            clients,
            fault: Fault::Slow(NodeId(0)),
        };
        case.fault = case.random_fault(random);
        case
    }

    /// An unsharded case that every mode of the table can run.
    pub fn for_table(seed: u64) -> Self {
        let fits =
            |case: &Self| case.nodes.len() >= 3 && !matches!(case.fault, Fault::Join(_) | Fault::Leave(_));
        let case = (seed..seed + 100).map(Self::new).find(fits).expect("most cases fit");
        Self { sharding: None, redirects: false, ..case }
    }

    fn random_fault(&self, random: &mut Random) -> Fault {
        let nodes: Vec<NodeId> = self.node_ids().collect();
        let victim = if random.chance(0.4) { nodes[0] } else { pick(random, &nodes) };
        let others: Vec<NodeId> = self.node_ids().filter(|node| *node != victim).collect();
        let (other, last) = (pick(random, &others), nodes[nodes.len() - 1]);
        let split = |with_clients: bool, is_inside: &dyn Fn(Endpoint) -> bool| {
            let ends = self.endpoints().filter(|end| with_clients || end.node().is_some());
            let (inside, outside) = ends.partition(|end| is_inside(*end));
            Fault::Cut(inside, outside)
        };
        let has_members =
            self.sharding.is_none() && nodes.len() > 3 && ["raft", "gossip"].contains(&self.mode);
        match random.below(if has_members { 18 } else { 12 }) {
            0 | 1 => Fault::Crash(vec![victim]),
            2 => Fault::Crash(vec![victim, other]),
            3 => Fault::Pause(victim),
            4 => Fault::Slow(victim),
            5 => split(true, &|end| end == victim.into()),
            6 if self.places.len() > 1 => split(true, &|end| self.place(end) == self.place(victim.into())),
            7 => Fault::Cut(vec![victim.into()], vec![other.into()]),
            8 => Fault::Cut(vec![victim.into()], vec![ClientId(0).into()]),
            9 if nodes.len() > 3 => split(false, &|end| end == victim.into() || end == other.into()),
            12..15 => Fault::Join(last),
            15.. => Fault::Leave(last),
            _ => split(false, &|end| end == victim.into()),
        }
    }

    pub(super) fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len() as u16).map(NodeId)
    }

    pub(super) fn client_ids(&self) -> impl Iterator<Item = ClientId> + use<> {
        (0..self.clients.len() as u16).map(ClientId)
    }

    fn endpoints(&self) -> impl Iterator<Item = Endpoint> + use<> {
        self.node_ids().map(Endpoint::from).chain(self.client_ids().map(Endpoint::from))
    }

    pub(super) fn place(&self, end: Endpoint) -> usize {
        match end.client() {
            Some(client) => self.clients[client.index()].place,
            None => self.nodes[end.node().expect("it isn't a client").index()],
        }
    }

    /// The one-way delay of a working link: light covers 200 km of fibre per millisecond, and a switch adds 0.1 ms.
    pub(super) fn delay_ms(&self, from: Endpoint, to: Endpoint) -> f64 {
        let [a, b] = [from, to].map(|end| self.places[self.place(end)]);
        let km = if self.has_sites {
            let [[north_a, east_a], [north_b, east_b]] = [a, b].map(|place| place.map(f64::to_radians));
            let haversine = |angle: f64| (1.0 - libm::cos(angle)) / 2.0;
            let sum = haversine(north_b - north_a)
                + libm::cos(north_a) * libm::cos(north_b) * haversine(east_b - east_a);
            2.0 * EARTH_RADIUS_KM * libm::asin(libm::sqrt(sum))
        } else {
            libm::hypot(a[0] - b[0], a[1] - b[1])
        };
        km / 200.0 + 0.1
    }

    /// The clients' timeout: 30 of the longest one-way delays, as in the lab.
    pub(super) fn timeout(&self) -> Span {
        let delays =
            self.endpoints().flat_map(|from| self.endpoints().map(move |to| self.delay_ms(from, to)));
        // Without sites, the protocols keep their default timeouts, which suit a delay of about 15 ms.
        let shortest = if self.has_sites { 5.0 } else { 15.0 };
        Span::from_ms(30 * libm::ceil(delays.fold(shortest, f64::max)) as u64)
    }

    /// Of each client.
    pub(super) fn requests_per_second(&self) -> f64 {
        libm::ceil(REQUESTS_PER_TIMEOUT * 1_000.0 / self.timeout().as_ms())
    }

    /// The scenario in which the fault lasts from `from` until `until`.
    pub fn scenario(&self, from: Time, until: Time) -> Scenario {
        let mut scenario = Scenario { seed: self.seed, keys: 6, ..Scenario::empty("single") };
        scenario.network.jitter = Jitter::Exponential { mean_ms: 0.1 };
        let locate = |place: usize| {
            let [x, y] = self.places[place];
            if self.has_sites {
                (place as u16, Position::default())
            } else {
                (0, Position { x_km: x as i32, y_km: y as i32 })
            }
        };
        for (index, &[latitude, longitude]) in self.places.iter().enumerate().filter(|_| self.has_sites) {
            scenario.sites.push(Site {
                name: format!("s{index}"),
                place: Coordinates { latitude, longitude },
                replicas: 0,
            });
        }
        for (index, place) in self.nodes.iter().enumerate() {
            let (region, position) = locate(*place);
            let service = Span::from_us(20);
            scenario.nodes.push(Node { region, service, ..Node::new(format!("n{index}"), position) });
        }
        let timeout = self.timeout();
        for (index, &ClientCase { place, failover, retries }) in self.clients.iter().enumerate() {
            let (region, position) = locate(place);
            let pace = Pace::Open { per_second: self.requests_per_second() };
            let mix = Mix { read: 1, write: 1, ..Mix::default() };
            let client = Client::new(format!("c{index}"), position);
            scenario.clients.push(Client { region, pace, mix, timeout, failover, retries, ..client });
        }
        scenario.partitioning = self.sharding.map(|scheme| {
            let mut partitioning = Partitioning::new(scheme);
            partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(3));
            partitioning
        });
        let mode =
            MODES.iter().find(|mode| mode.id == self.mode).unwrap_or_else(|| panic!("no mode {}", self.mode));
        let mut scenario = mode.led_by_first_node(&scenario).0;
        if Rule::of(self.mode).can_redirect() {
            let routing = if self.redirects { "redirect" } else { "forward" };
            scenario
                .protocol
                .parameters
                .insert("routing".to_owned(), ParameterValue::Choice(routing.to_owned()));
        }
        if let Fault::Join(node) = self.fault {
            scenario.nodes[node.index()].spare = true;
        }
        for (at, actions) in [from, until].into_iter().zip(self.fault.actions()) {
            scenario
                .script
                .extend(actions.into_iter().map(|action| Step { at, action: StepAction::Do(action) }));
        }
        scenario
    }
}

impl Fault {
    /// The actions that begin the fault, and those that repair it.
    fn actions(&self) -> [Vec<Action>; 2] {
        match *self {
            Self::Crash(ref nodes) => {
                [Action::Crash, Action::Restart].map(|action| nodes.iter().copied().map(action).collect())
            }
            Self::Pause(node) => [vec![Action::Pause(node)], vec![Action::Resume(node)]],
            Self::Slow(node) => [vec![Action::Slow(node, 10)], vec![Action::Slow(node, 1)]],
            Self::Cut(ref one, ref other) => {
                [vec![Action::Partition(vec![one.clone(), other.clone()])], vec![Action::HealAll]]
            }
            Self::Join(node) => [vec![Action::Reshape(Reshape::Join(node))], Vec::new()],
            Self::Leave(node) => [vec![Action::Reshape(Reshape::Leave(node))], Vec::new()],
        }
    }
}
