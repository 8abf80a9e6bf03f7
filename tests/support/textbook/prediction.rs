//! The textbook: where each mode executes a request, and what it waits for.

use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::setup::Failover;

use super::world::{NEVER, Phase, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rule {
    PrimaryAlone,
    Semisynchronous,
    Synchronous,
    ReadReplicas,
    SessionTokens,
    Failover,
    Raft,
    Majorities,
    LocalQuorums,
    AnyReplica,
    Abd,
    Chain,
}

/// By the id of the mode in the lab's sentence.
pub(super) const MODE_RULES: [(&str, Rule); 18] = [
    ("single", Rule::PrimaryAlone),
    ("asynchronous", Rule::PrimaryAlone),
    ("semisynchronous", Rule::Semisynchronous),
    ("synchronous", Rule::Synchronous),
    ("read-replicas", Rule::ReadReplicas),
    ("session-tokens", Rule::SessionTokens),
    ("failover", Rule::Failover),
    ("raft", Rule::Raft),
    ("quorum", Rule::Majorities),
    ("local-quorum", Rule::LocalQuorums),
    ("one", Rule::AnyReplica),
    ("gossip", Rule::AnyReplica),
    ("multi-leader", Rule::AnyReplica),
    ("multi-leader-siblings", Rule::AnyReplica),
    ("abd", Rule::Abd),
    ("chain", Rule::Chain),
    // Elections have the most ways to go wrong, so these get twice the cases.
    ("failover", Rule::Failover),
    ("raft", Rule::Raft),
];

impl Rule {
    pub(super) fn of(mode: &str) -> Self {
        MODE_RULES.iter().find(|(id, _)| *id == mode).unwrap_or_else(|| panic!("no rule for {mode}")).1
    }

    pub(super) fn fewest_nodes(self) -> usize {
        if self == Self::Failover { 3 } else { 2 }
    }

    pub(super) fn can_redirect(self) -> bool {
        matches!(
            self,
            Self::PrimaryAlone | Self::Semisynchronous | Self::Synchronous | Self::Failover | Self::Raft
        )
    }

    pub(super) fn is_leaderless(self) -> bool {
        matches!(self, Self::Majorities | Self::LocalQuorums | Self::AnyReplica | Self::Abd)
    }

    pub(super) fn can_be_stale(self, phase: Phase) -> bool {
        match self {
            Self::ReadReplicas | Self::SessionTokens | Self::LocalQuorums | Self::AnyReplica => true,
            Self::Failover => phase == Phase::Faulty,
            _ => false,
        }
    }

    /// The possible leaders. The first replica stays while it reaches a majority, and otherwise any node that does may succeed it.
    pub(super) fn leaders(self, world: World<'_>, replicas: &[NodeId]) -> Vec<NodeId> {
        let faulty = World { phase: Phase::Faulty, ..world };
        let has_majority = |node: &NodeId| faulty.majority(*node, replicas).is_finite();
        if !matches!(self, Self::Failover | Self::Raft)
            || world.phase == Phase::Healthy
            || has_majority(&replicas[0])
        {
            return vec![replicas[0]];
        }
        let successors: Vec<NodeId> = replicas.iter().copied().filter(has_majority).collect();
        match (successors.is_empty(), world.phase) {
            (false, _) => successors,
            (true, Phase::Repaired) => replicas.to_vec(),
            (true, _) => vec![replicas[0]],
        }
    }
}

/// Bounds of a latency in milliseconds. A request must be served if `most` is finite, and mustn't be unless `least` is.
#[derive(Clone, Copy, Debug)]
pub(super) struct Latency {
    pub(super) least: f64,
    pub(super) most: f64,
}

impl Latency {
    fn exactly(ms: f64) -> Self {
        Self { least: ms, most: ms }
    }

    fn plus(self, ms: f64) -> Self {
        Self { least: self.least + ms, most: self.most + ms }
    }

    fn or(self, other: Self) -> Self {
        Self { least: self.least.min(other.least), most: self.most.max(other.most) }
    }

    fn any_of(all: impl Iterator<Item = Self>) -> Self {
        all.reduce(Self::or).unwrap_or(Self::exactly(NEVER))
    }

    /// The margin covers jitter and processing.
    pub(super) fn allows(self, ms: f64) -> bool {
        (0.97 * self.least..=1.05 * self.most + 4.0).contains(&ms)
    }
}

/// One client's reads or writes of one shard, given who leads it.
#[derive(Clone, Copy)]
pub(super) struct Question<'a> {
    pub(super) world: World<'a>,
    pub(super) replicas: &'a [NodeId],
    pub(super) leader: NodeId,
    pub(super) client: ClientId,
    pub(super) is_write: bool,
}

impl Question<'_> {
    fn rule(self) -> Rule {
        Rule::of(self.world.case.mode)
    }

    /// The replica that executes a request which has reached `replica`.
    pub(super) fn executor(self, replica: NodeId) -> NodeId {
        match self.rule() {
            rule if rule.is_leaderless() => replica,
            Rule::ReadReplicas if !self.is_write => replica,
            Rule::Chain if !self.is_write => self.replicas[self.replicas.len() - 1],
            // Nodes that haven't heard of the new primary still follow the old one, which needs no acknowledgements.
            Rule::Failover if !self.world.connects(replica, self.leader) => self.replicas[0],
            _ => self.leader,
        }
    }

    /// From the request's arrival at its executor until the client has the response, which takes the direct link.
    fn execution(self, node: NodeId) -> Latency {
        let Self { world, replicas, client, is_write, .. } = self;
        let majority = world.majority(node, replicas);
        let wait = match (self.rule(), is_write) {
            (Rule::Semisynchronous, true) => Latency::exactly(world.quorum(node, replicas, 2)),
            (Rule::Synchronous, true) => Latency::exactly(world.quorum(node, replicas, replicas.len())),
            (Rule::Raft, true) | (Rule::Majorities, _) => Latency::exactly(majority),
            // A confirmed read may wait for the previous batch, and ABD may have to write the value back.
            (Rule::Raft | Rule::Abd, false) => Latency { least: majority, most: 2.0 * majority },
            (Rule::Abd, true) => Latency::exactly(2.0 * majority),
            (Rule::LocalQuorums, _) => {
                let local: Vec<NodeId> =
                    replicas.iter().copied().filter(|other| world.is_same_site(node, *other)).collect();
                Latency::exactly(world.majority(node, &local))
            }
            (Rule::Chain, true) => {
                let hops: f64 = replicas.windows(2).map(|pair| world.delay(pair[0], pair[1])).sum();
                return Latency::exactly(hops + world.delay(replicas[replicas.len() - 1], client));
            }
            _ => Latency::exactly(0.0),
        };
        wait.plus(world.delay(node, client))
    }

    fn after_arrival(self, replica: NodeId) -> Latency {
        let executor = self.executor(replica);
        let forwarded = self.execution(executor).plus(self.world.delay(replica, executor));
        let may_be_local = self.rule() == Rule::SessionTokens && !self.is_write;
        if may_be_local { forwarded.or(self.execution(replica)) } else { forwarded }
    }

    /// The latency of a request that the client sends to this node.
    fn through(self, node: NodeId) -> Latency {
        let Self { world, client, .. } = self;
        let direct = |leader: NodeId| self.execution(leader).plus(world.delay(client, leader));
        if world.case.redirects {
            // A Raft node forgets a leader that it doesn't hear from.
            let knows_leader = self.rule() != Rule::Raft || world.connects(node, self.leader);
            let is_told = knows_leader && world.connects(client, node);
            let told = if is_told { direct(self.executor(node)) } else { Latency::exactly(NEVER) };
            // The client remembers the first leader for as long as that serves it.
            let remembered = direct(self.replicas[0]);
            return if remembered.most.is_finite() && world.phase == Phase::Faulty {
                remembered
            } else {
                told
            };
        }
        if self.replicas.contains(&node) {
            return self.after_arrival(node).plus(world.delay(client, node));
        }
        // A node without the shard may pass the request to any replica that responds.
        let replicas = self.replicas.iter().filter(|replica| world.connects(node, **replica));
        Latency::any_of(
            replicas.map(|replica| self.after_arrival(*replica).plus(world.delay(node, *replica))),
        )
        .plus(world.delay(client, node))
    }

    fn distance(self, node: NodeId) -> f64 {
        self.world.case.delay_ms(self.client.into(), node.into())
    }

    /// The nodes that the client's settings allow, the nearest first.
    pub(super) fn allowed_nodes(self) -> Vec<NodeId> {
        let mut nodes = self.world.nodes();
        nodes.sort_by(|a, b| self.distance(*a).total_cmp(&self.distance(*b)));
        let home = nodes[0];
        nodes.retain(|node| match self.world.case.clients[self.client.index()].failover {
            Failover::Off => *node == home,
            Failover::OwnSite => *node == home || self.world.is_same_site(self.client, *node),
            Failover::AnySite => true,
        });
        nodes
    }

    pub(super) fn is_served_at_home(self) -> bool {
        self.through(self.allowed_nodes()[0]).most.is_finite()
    }

    /// The client uses the nearest allowed node that can serve it.
    pub(super) fn answer(self) -> Latency {
        let allowed = self.allowed_nodes();
        let Some(&certain) = allowed.iter().find(|node| self.through(**node).most.is_finite()) else {
            // A retry goes to other nodes, whatever the client's failover is.
            let has_retries = self.world.case.clients[self.client.index()].retries > 0;
            let tried = if has_retries { self.world.nodes() } else { allowed };
            return Latency {
                most: NEVER,
                ..Latency::any_of(tried.into_iter().map(|node| self.through(node)))
            };
        };
        if certain == allowed[0] {
            return self.through(certain);
        }
        let as_near = allowed.iter().filter(|node| self.distance(**node) <= self.distance(certain));
        let possible = as_near.map(|node| self.through(*node)).filter(|latency| latency.least.is_finite());
        let latency = Latency::any_of(possible);
        // A nearer node may or may not work, but the client is served either way.
        Latency { most: latency.most.min(self.world.case.timeout().as_ms()), ..latency }
    }
}
