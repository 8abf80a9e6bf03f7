//! The state of one shard at one survey: which requests it serves, and for which clients.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::Session;
use netsplit_sim::frame::Leaderless;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::observe::service::{ClientReach, Reach, ShardService, Survey};
use netsplit_sim::setup::{ClientSetup, Failover, Home, Setup};

use super::{Condition, texts};

/// Why a shard doesn't serve every request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Cause {
    #[default]
    None,
    /// Its first election hasn't finished.
    Starting,
    /// It is being replaced by another shard.
    Handover,
    /// Its replicas will choose a new leader or primary by themselves.
    Election,
    NoMajority,
    /// Enough replicas are connected, but none of them will take over.
    NoLeader,
    /// Its primary reaches too few backups.
    NoBackup,
    /// It has no leaders, and too few of its replicas are connected.
    NoQuorum,
    /// No running replica has its data.
    Down,
    /// Its replicas could serve, but requests or responses don't get through.
    CutOff,
    /// It keeps losing its leader.
    Unstable,
}

impl Cause {
    /// A word or two.
    pub fn label(self, has_primary: bool) -> &'static str {
        match self {
            Self::None | Self::Starting => "",
            Self::Handover => texts::HANDOVER,
            Self::Election if has_primary => texts::FAILOVER,
            Self::Election => texts::ELECTION,
            Self::NoMajority => texts::NO_MAJORITY,
            Self::NoLeader if has_primary => texts::NO_PRIMARY,
            Self::NoLeader => texts::NO_LEADER,
            Self::NoBackup => texts::NO_BACKUP,
            Self::NoQuorum => texts::NO_QUORUM,
            Self::Down => texts::DOWN,
            Self::CutOff => texts::CUT_OFF,
            Self::Unstable => texts::UNSTABLE,
        }
    }
}

/// A set of clients. A scenario has at most 32.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clients(u64);

impl Clients {
    pub fn contains(self, client: ClientId) -> bool {
        (self.0 >> client.0) & 1 == 1
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn iter(self) -> impl Iterator<Item = ClientId> {
        (0..u64::BITS as u16).map(ClientId).filter(move |client| self.contains(*client))
    }

    pub(super) fn those(count: usize, is_included: &dyn Fn(usize) -> bool) -> Self {
        Self((0..count).filter(|client| is_included(*client)).fold(0, |set, client| set | (1 << client)))
    }

    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct State {
    pub condition: Condition,
    pub cause: Cause,
    /// Whether no client can read it, and whether none can write to it.
    pub fails: [bool; 2],
    /// The clients that can't read it, and those that can't write to it, even after they have failed over.
    pub unserved: [Clients; 2],
    /// For reads and for writes: the clients whose usual path to it is broken, but who could take another path. A remembered
    /// redirect or a retry may lead them there, so they count as unserved only once their requests fail.
    pub doubtful: [Clients; 2],
    /// How many of its replicas are stopped, or cut off from the others.
    pub lost: usize,
    /// The replica that completes its writes, if it has leaders.
    pub leader: Option<NodeId>,
    /// Whether the controller is replacing a lost replica.
    pub is_repairing: bool,
}

impl State {
    /// The clients that can't do something that other clients can.
    pub fn cut_off(&self) -> Clients {
        let of_kind = |kind: usize| if self.fails[kind] { Clients::default() } else { self.unserved[kind] };
        of_kind(0).union(of_kind(1))
    }

    /// The state once the requests of these doubtful clients have failed.
    pub(super) fn with_failing(mut self, failing: Clients) -> Self {
        for (unserved, doubtful) in self.unserved.iter_mut().zip(self.doubtful) {
            unserved.0 |= doubtful.0 & failing.0;
        }
        if self.condition <= Condition::AtRisk && !self.cut_off().is_empty() {
            (self.condition, self.cause) = (Condition::Partial, Cause::CutOff);
        }
        self
    }

    /// `place` is the shard's index in the survey's map. `is_direct` says whether nodes redirect clients.
    pub(super) fn of(survey: &Survey, place: usize, session: &Session, is_direct: bool) -> Self {
        let (shard, service, reach) = (&survey.map.shards[place], &*survey.shards[place], &*survey.reach);
        let routes = Routes { setup: session.setup(), reach, members: &shard.members, service, is_direct };
        let fails = [0, 1].map(|kind| !routes.has_any(kind));
        let (mut unserved, mut doubtful) = ([Clients::default(); 2], [Clients::default(); 2]);
        for kind in [0, 1] {
            let astray = Clients::those(reach.clients.len(), &|client| !routes.serves(client, kind));
            doubtful[kind] = Clients::those(reach.clients.len(), &|client| {
                astray.contains(ClientId(client as u16))
                    && !service.is_sealed
                    && routes.has_path(&reach.clients[client], kind)
            });
            unserved[kind] = Clients(astray.0 & !doubtful[kind].0);
        }
        let mut writers = service.executors.iter().filter_map(|[_, writes]| *writes);
        let leader = writers.find(|node| service.leaders.contains(*node));
        let connected = |from: &NodeId| shard.members.iter().filter(|to| reach.connects(*from, **to)).count();
        let most = leader.as_ref().map(connected).or(shard.members.iter().map(connected).max());
        let lost = shard.members.len() - most.unwrap_or(0);
        let is_stopped = |node: &NodeId| !reach.up.contains(*node);
        let is_repairing = survey.map.moves.iter().any(|coming| {
            let is_dropped = |node: &NodeId| is_stopped(node) && !coming.to.members.contains(node);
            coming.from.contains(&shard.id) && shard.members.iter().any(is_dropped)
        });
        let (condition, cause) = match fails {
            [true, true] => (Condition::Unavailable, cause(service, 1, session)),
            [false, true] => (Condition::Partial, cause(service, 1, session)),
            [true, false] => (Condition::Partial, cause(service, 0, session)),
            _ if service.lacks_keys => (Condition::Partial, Cause::NoQuorum),
            _ if unserved != [Clients::default(); 2] => {
                (Condition::Partial, if service.is_sealed { Cause::Handover } else { Cause::CutOff })
            }
            _ if lost > 0 || (service.serving.count() as usize) < shard.members.len() => {
                (Condition::AtRisk, Cause::None)
            }
            _ => (Condition::Working, Cause::None),
        };
        // A shard is only replaced with data from its replicas, so one that can't serve isn't making progress.
        let is_repairing = is_repairing && cause != Cause::Down;
        Self { condition, cause, fails, unserved, doubtful, lost, leader, is_repairing }
    }
}

/// Why no client can read (0) or write (1).
fn cause(service: &ShardService, kind: usize, session: &Session) -> Cause {
    match service.leaderless {
        _ if service.is_sealed => Cause::Handover,
        _ if service.serving.is_empty() => Cause::Down,
        _ if service.executors.iter().any(|executors| executors[kind].is_some()) => Cause::CutOff,
        Some(
            Leaderless::Election | Leaderless::Split(..) | Leaderless::Next(_) | Leaderless::CutOff { .. },
        ) => Cause::Election,
        Some(Leaderless::NoMajority { .. }) => Cause::NoMajority,
        Some(Leaderless::Waits { .. }) => Cause::NoBackup,
        Some(_) => Cause::NoLeader,
        None if !service.leaders.is_empty() => Cause::NoMajority,
        None => match session.profile().coordinator {
            Coordinator::OnlyReplica => Cause::Down,
            Coordinator::ElectedLeader | Coordinator::Primary => Cause::NoLeader,
            _ => Cause::NoQuorum,
        },
    }
}

/// The paths from the clients to one shard, once clients and nodes have learned which nodes don't respond.
struct Routes<'a> {
    setup: &'a Setup,
    reach: &'a Reach,
    members: &'a [NodeId],
    service: &'a ShardService,
    /// Whether nodes redirect clients to a replica, instead of forwarding their requests.
    is_direct: bool,
}

impl Routes<'_> {
    /// Whether any client could be served if it chose the right node.
    fn has_any(&self, kind: usize) -> bool {
        match &self.reach.clients[..] {
            [] => self.service.executors.iter().any(|executors| executors[kind].is_some()),
            clients => clients.iter().any(|client| self.has_path(client, kind)),
        }
    }

    /// Whether a client could be served if it chose the right node.
    fn has_path(&self, client: &ClientReach, kind: usize) -> bool {
        let is_reachable = |member: NodeId| {
            client.to.iter().any(|entry| self.reach.up.contains(entry) && self.reach.carries(entry, member))
        };
        self.members.iter().zip(&self.service.executors).any(|(&member, executors)| {
            executors[kind].is_some_and(|by| client.from.contains(by)) && is_reachable(member)
        })
    }

    /// Whether a client's requests are served through its own node, or through one that its failover finds.
    fn serves(&self, client: usize, kind: usize) -> bool {
        let (setup, links) = (&self.setup.clients[client], &self.reach.clients[client]);
        let responds = |node: NodeId| {
            self.reach.up.contains(node) && links.to.contains(node) && links.from.contains(node)
        };
        let is_forwarded = !(setup.caches_map || self.is_direct);
        let executes = |replica: usize| {
            (is_forwarded || links.to.contains(self.members[replica]))
                && self.service.executors[replica][kind].is_some_and(|executor| links.from.contains(executor))
        };
        if setup.caches_map {
            let is_allowed = |replica: &usize| {
                setup.failover == Failover::AnySite || links.local.contains(self.members[*replica])
            };
            return executes(self.choose(&|node| links.local.contains(node), &responds))
                || (0..self.members.len()).filter(is_allowed).any(executes);
        }
        let serves_through = |entry: NodeId| {
            let own = self.members.iter().position(|member| *member == entry);
            let is_local = |node| self.region(node) == self.region(entry);
            let place =
                own.unwrap_or_else(|| self.choose(&is_local, &|node| self.reach.connects(entry, node)));
            (self.is_direct && own.is_none() || self.reach.carries(entry, self.members[place]))
                && executes(place)
        };
        let may_find = |node: &NodeId| match setup.failover {
            Failover::Off => false,
            Failover::OwnSite => links.local.contains(*node) && responds(*node),
            Failover::AnySite => responds(*node),
        };
        self.entry(setup, links, &responds).is_some_and(serves_through)
            || self.reach.up.iter().filter(may_find).any(serves_through)
    }

    /// The region that the nodes know, which a move to another site doesn't change.
    fn region(&self, node: NodeId) -> u16 {
        self.setup.nodes[node.index()].region
    }

    /// The index of the first member that responds, preferably a local one.
    fn choose(&self, is_local: &dyn Fn(NodeId) -> bool, responds: &dyn Fn(NodeId) -> bool) -> usize {
        let drawbacks = |place: &usize| (!responds(self.members[*place]), !is_local(self.members[*place]));
        (0..self.members.len()).min_by_key(drawbacks).unwrap_or(0)
    }

    /// The node to which a client sends its requests, if they arrive there.
    fn entry(
        &self,
        setup: &ClientSetup,
        links: &ClientReach,
        responds: &dyn Fn(NodeId) -> bool,
    ) -> Option<NodeId> {
        let count = self.setup.nodes.len() as u16;
        let home = match setup.home {
            Home::Node(node) => node,
            Home::Nearest => links.nearest,
            // Some of its requests go to each node, so the worst node decides.
            Home::RoundRobin => (0..count).map(NodeId).find(|node| !responds(*node)).unwrap_or(links.nearest),
        };
        if self.reach.up.contains(home) && links.to.contains(home) {
            return Some(home);
        }
        let others = || (1..count).map(|step| NodeId((home.0 + step) % count)).filter(|node| responds(*node));
        let nearby = others().find(|node| links.local.contains(*node));
        match setup.failover {
            Failover::Off => None,
            Failover::OwnSite => nearby,
            Failover::AnySite => nearby.or_else(|| others().next()),
        }
    }
}
