//! A cluster before its first event: nodes, clients, network and seed, as plain data with indices.
//!
//! The scenario crate makes a valid one from a person's text; everything here takes it as valid.

use crate::history::Call;
use crate::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::level::Level;
use crate::protocol::Request;
use crate::random::Jitter;
use crate::sites::Site;
use crate::time::{Span, Time};

/// The speed of light in glass fibre, whose refractive index of about 1.47 leaves two thirds of the speed in a
/// vacuum.
pub const FIBRE_KM_PER_MS: f64 = 200.0;

/// Everything that a run starts from, apart from the protocol.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    /// For all random streams.
    pub seed: u64,
    /// Where nodes and clients are. Without any, their positions say everything.
    pub sites: Vec<Site>,
    /// At least one. [`NodeId`] is the index.
    pub nodes: Vec<NodeSetup>,
    /// [`ClientId`] is the index.
    pub clients: Vec<ClientSetup>,
    /// For links that `links` does not name.
    pub network: LinkQuality,
    /// Links that differ from `network`.
    pub links: Vec<LinkSetup>,
    /// At least one.
    pub keys: u32,
}

/// In kilometres: from the middle of its site, if there are sites.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Position {
    pub x_km: i32,
    /// To the south, as on a screen.
    pub y_km: i32,
}

impl Position {
    /// In a straight line.
    pub fn distance_km(self, other: Self) -> f64 {
        let dx = f64::from(self.x_km) - f64::from(other.x_km);
        let dy = f64::from(self.y_km) - f64::from(other.y_km);
        libm::sqrt(dx * dx + dy * dy)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeSetup {
    /// Such as `n1`.
    pub name: String,
    pub position: Position,
    /// What fails as a whole, and what copies may be spread over: a rack, a data centre, a continent, by number. If there
    /// are sites, the number is the [`crate::ids::SiteId`].
    pub region: u16,
    /// Whether it starts outside the cluster, as a standby: see [`crate::protocol::Joining`].
    pub spare: bool,
    /// What it costs in an hour, in any currency.
    pub price: f64,
    /// The most keys that it can hold; 0: any number.
    pub holds: u32,
    /// How many messages it works on at once, at least one. The rest wait in a single queue.
    pub workers: u16,
    /// It drops a client's request if this many messages wait already; 0: any number may wait.
    pub queue: u32,
    /// It drops a client's request if the first in line has waited longer than this; zero: never.
    pub shed: Span,
    /// How long it works on one message.
    pub service: Span,
    /// Whether `service` is the mean of an exponential distribution (as in M/M/c) or the same for every message.
    pub service_varies: bool,
    /// Extra time for each operation in a client's message: a batch ([`ClientSetup::batch`]) or a query may have
    /// many.
    pub service_per_operation: Span,
    /// The share of messages, 0 to 1, that take [`NodeSetup::hiccup_times`] as long, as with garbage collection.
    pub hiccup_share: f64,
    /// How many times longer such a message takes.
    pub hiccup_times: u32,
    /// How long it waits for its disk each time the protocol must make state durable.
    pub fsync: Span,
    /// Whether its workers continue during a flush, and their writes then share the next one. If not, each write has its own.
    pub group_commit: bool,
    /// Whether its disk survives a crash. If not, every crash is a wipe.
    pub persistent: bool,
    /// How far its clock is ahead of true time (negative: behind), in nanoseconds.
    pub clock_skew_ns: i64,
    /// How many millionths faster than true time its clock runs (negative: slower).
    pub clock_drift_ppm: i32,
}

impl Default for NodeSetup {
    /// Its work takes no time.
    fn default() -> Self {
        Self {
            name: String::new(),
            position: Position::default(),
            region: 0,
            spare: false,
            price: 0.0,
            holds: 0,
            workers: 1,
            queue: 0,
            shed: Span::ZERO,
            service: Span::ZERO,
            service_varies: false,
            service_per_operation: Span::ZERO,
            hiccup_share: 0.0,
            hiccup_times: 1,
            fsync: Span::ZERO,
            group_commit: true,
            persistent: true,
            clock_skew_ns: 0,
            clock_drift_ppm: 0,
        }
    }
}

impl NodeSetup {
    /// Without service time, disk time, skew or drift.
    pub fn new(name: impl Into<String>, position: Position) -> Self {
        Self { name: name.into(), position, ..Self::default() }
    }

    /// Whether its messages or its disk take any time.
    pub fn takes_time(&self) -> bool {
        [self.service, self.service_per_operation, self.fsync].iter().any(|span| *span > Span::ZERO)
    }
}

/// What a link does to messages, besides taking the time of light.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkQuality {
    /// Path length over straight distance; 1 is a straight cable. Real cables are 1.15 and more.
    pub stretch: f64,
    /// Added to every message: switches, software.
    pub base: Span,
    pub jitter: Jitter,
    /// The share of lost messages, 0 to 1.
    pub loss: f64,
    /// The share of messages that arrive twice, 0 to 1.
    pub duplicate: f64,
    /// The share of messages, 0 to 1, that are delayed by up to [`REORDER_WINDOW`], so that later ones overtake them.
    pub reorder: f64,
    /// Bytes per second; 0 for unlimited.
    pub bandwidth: u64,
    /// A measured round trip, which replaces the delay of the distance and the base. Like a position, it stays when the
    /// link is given a quality without one. Zero removes it.
    pub round_trip: Option<Span>,
}

/// How long a reordered message is delayed at most.
pub const REORDER_WINDOW: Span = Span::from_ms(50);

impl Default for LinkQuality {
    fn default() -> Self {
        Self {
            stretch: 1.0,
            base: Span::from_us(100),
            jitter: Jitter::NONE,
            loss: 0.0,
            duplicate: 0.0,
            reorder: 0.0,
            bandwidth: 0,
            round_trip: None,
        }
    }
}

impl LinkQuality {
    /// The least one-way delay over a distance: light through the path, plus the base, unless it was measured.
    pub fn floor(&self, distance_km: f64) -> Span {
        match self.round_trip {
            Some(Span(both_ways @ 1..)) => Span(both_ways / 2),
            _ => light(distance_km * self.stretch) + self.base,
        }
    }
}

/// The one-way time of light through `km` kilometres of fibre.
pub fn light(km: f64) -> Span {
    Span::from_ms_f64(km / FIBRE_KM_PER_MS)
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkSetup {
    pub a: Endpoint,
    pub b: Endpoint,
    pub quality: LinkQuality,
    /// Whether this is only the quality from `a` to `b`.
    pub one_way: bool,
}

/// A client and its operations.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientSetup {
    pub name: String,
    pub position: Position,
    /// The number of its site; 0 without sites.
    pub region: u16,
    /// The node that it asks first.
    pub home: Home,
    /// When it sends.
    pub pace: Pace,
    pub mix: Mix,
    pub keys: KeyPick,
    pub read_level: Level,
    /// For every operation other than a read.
    pub write_level: Level,
    /// The length of a range scan.
    pub scan_keys: u32,
    /// Whether the second key of a pair is drawn like the first. If not, it is a neighbour, of the same tenant if
    /// there are any.
    pub apart: bool,
    /// With an open pace: how many operations for one node are sent as one message. That costs the node one service
    /// time, plus [`NodeSetup::service_per_operation`] for each. 1: each is sent at once.
    pub batch: u16,
    /// How long an operation waits for others to be sent with.
    pub linger: Span,
    /// How long it answers reads of a key from what it was last told of it, without a message. Zero: it always asks.
    pub cache: Span,
    /// How long it waits for an answer before it retries or gives up.
    pub timeout: Span,
    /// Retries after a timeout, each at the next node.
    pub retries: u8,
    /// The wait before the first retry, which doubles with each further one.
    pub backoff: Span,
    /// The share of that wait, 0 to 1, that chance may take off.
    pub backoff_jitter: f64,
    /// The retries and hedges that each operation earns; 0: no limit.
    pub retry_budget: f64,
    /// After this many timeouts in a row it sends nothing for [`ClientSetup::breaker_rest`]; 0: never.
    pub breaker: u16,
    pub breaker_rest: Span,
    /// A read without an answer after this long is also sent to the next node; zero: never.
    pub hedge: Span,
    /// The nodes that it uses after a timeout, until its own node responds again.
    pub failover: Failover,
    /// Whether it keeps a copy of the shard map, and sends each request straight to a replica of the key.
    pub caches_map: bool,
    /// When its first operation may start.
    pub starts: Time,
    /// `None` for no limit.
    pub operations: Option<u32>,
}

impl Default for ClientSetup {
    /// Does only what it is told, at the nearest node.
    fn default() -> Self {
        Self {
            name: String::new(),
            position: Position::default(),
            region: 0,
            home: Home::Nearest,
            pace: Pace::Silent,
            mix: Mix::default(),
            keys: KeyPick::Uniform,
            read_level: Level::Default,
            write_level: Level::Default,
            scan_keys: 10,
            apart: true,
            batch: 1,
            linger: Span::ZERO,
            cache: Span::ZERO,
            timeout: Span::from_s(1),
            retries: 0,
            backoff: Span::ZERO,
            backoff_jitter: 0.0,
            retry_budget: 0.0,
            breaker: 0,
            breaker_rest: Span::from_s(1),
            hedge: Span::ZERO,
            failover: Failover::Off,
            caches_map: false,
            starts: Time::ZERO,
            operations: None,
        }
    }
}

impl ClientSetup {
    /// A client that reads and writes every 100 ms at the nearest node and waits a second.
    pub fn new(name: impl Into<String>, position: Position) -> Self {
        Self {
            name: name.into(),
            position,
            pace: Pace::Closed { think: Span::from_ms(100) },
            mix: Mix { read: 1, write: 1, ..Mix::default() },
            ..Self::default()
        }
    }

    pub(crate) fn request(&self, op: OpId, client: ClientId, call: Call) -> Request {
        let level = if matches!(call, Call::Read { .. }) { self.read_level } else { self.write_level };
        Request { op, client, call, level }
    }
}

/// The nodes that a client may use while its own node is unresponsive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failover {
    Off,
    OwnSite,
    /// It tries the nodes of its own site first.
    AnySite,
}

/// Which node a client asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Home {
    Node(NodeId),
    /// The nearest node at the time of the call.
    Nearest,
    /// The nodes in turn.
    RoundRobin,
}

/// When a client starts operations.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// Never, because the client hasn’t joined yet, or has left.
    Absent,
    /// Only when an action says so.
    Silent,
    /// One at a time: the next starts `think` after the last one ended.
    Closed { think: Span },
    /// At a rate, whether or not earlier ones have ended; the gaps are exponential (a Poisson process).
    Open {
        /// The mean rate.
        per_second: f64,
    },
    /// A program that works on the data: it does some accesses in a row, then computes, and starts again.
    Job {
        /// Operations in a round.
        accesses: u32,
        /// The computing time between rounds.
        compute: Span,
    },
}

impl Pace {
    /// The requests per second of a client that sends at a fixed rate.
    pub fn rate(self) -> Option<f64> {
        if let Self::Open { per_second } = self { Some(per_second) } else { None }
    }

    pub fn is_absent(self) -> bool {
        self == Self::Absent
    }

    /// Whether the client is silent or absent.
    pub fn sends_nothing(self) -> bool {
        matches!(self, Self::Silent | Self::Absent)
    }

    /// Whether each operation waits for the previous one.
    pub fn waits(self) -> bool {
        matches!(self, Self::Closed { .. } | Self::Job { .. })
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mix {
    pub read: u16,
    pub write: u16,
    pub cas: u16,
    pub add: u16,
    pub insert: u16,
    /// Weight of taking an element out of a set: one that the client has seen there.
    pub remove: u16,
    pub delete: u16,
    /// Weight of scans over [`ClientSetup::scan_keys`] keys.
    pub scan: u16,
    /// Weight of reads of all keys.
    pub query_all: u16,
    /// Weight of writes to two keys, which are atomic only if the protocol has transactions.
    pub pair: u16,
}

impl Mix {
    /// Whether it has operations on several keys.
    pub fn has_queries(self) -> bool {
        self.scan > 0 || self.query_all > 0 || self.pair > 0
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum KeyPick {
    Uniform,
    /// Zipf's law.
    Zipf {
        /// 0 is uniform, 1 is the classic law.
        exponent: f64,
    },
    /// Each operation the next key, and after the last one the first: keys that are made of the time.
    Sequential,
    /// Each tenant has neighbouring keys. Tenants are drawn by Zipf's law, and their keys uniformly.
    Tenants {
        tenants: u32,
        /// 0 is uniform, 1 is the classic law.
        exponent: f64,
    },
    /// All tenants start with equal shares. Then the first one's doubles again and again.
    Growing {
        tenants: u32,
        /// How long its share takes to double.
        doubling: Span,
    },
}

/// The keys of a tenant: the first, and the first that is not its own. There are never more tenants than keys.
pub fn keys_of_tenant(keys: u32, tenants: u32, tenant: u32) -> (u32, u32) {
    let tenants = tenants.clamp(1, keys.max(1));
    let start = |tenant: u32| (u64::from(tenant.min(tenants)) * u64::from(keys) / u64::from(tenants)) as u32;
    (start(tenant), start(tenant.saturating_add(1)))
}

pub fn tenant_of_key(keys: u32, tenants: u32, key: u32) -> u32 {
    let tenants = tenants.clamp(1, keys.max(1));
    // The last tenant that starts at or before the key.
    ((u64::from(key) * u64::from(tenants) + u64::from(tenants) - 1) / u64::from(keys.max(1))) as u32
}

impl Setup {
    /// Where a node or client starts.
    pub fn position(&self, endpoint: Endpoint) -> Position {
        match (endpoint.node(), endpoint.client()) {
            (Some(NodeId(n)), _) => self.nodes[usize::from(n)].position,
            (_, Some(ClientId(c))) => self.clients[usize::from(c)].position,
            _ => unreachable!("an endpoint is a node or a client"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn london_to_new_york_takes_what_physics_says() {
        // 5,570 km: 27.85 ms one way, 55.7 ms round trip at 200 km per ms.
        assert_eq!(light(5_570.0), Span::from_us(27_850));
        let a = Position { x_km: 0, y_km: 0 };
        let b = Position { x_km: 300, y_km: 400 };
        assert_eq!(a.distance_km(b).to_bits(), 500.0f64.to_bits());
    }
}
