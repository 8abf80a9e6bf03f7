//! What a viewer sees at one instant: plain data in the words of the page.

use std::rc::Rc;

use crate::action::Lie;
use crate::ids::{ClientId, Endpoint, Key, MessageId, NodeId, OpId, SiteId, Value, Version};
use crate::observe::stamp::Stamp;
use crate::observe::succession::Succession;
use crate::protocol::Configuration;
use crate::protocol::TimerId;
use crate::setup::{LinkQuality, Position};
use crate::sharding::ShardingView;
use crate::sites::Coordinates;
use crate::time::{Span, Time};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Frame {
    pub now: Time,
    /// Where each site is.
    pub sites: Vec<Coordinates>,
    /// The site of each node, and then of each client. Without sites, these are their regions.
    pub membership: Vec<SiteId>,
    pub nodes: Vec<NodeFrame>,
    pub clients: Vec<ClientFrame>,
    /// The links between nodes, and from clients to the nodes that they may turn to; `a < b`, nodes first. Only those
    /// that are cut or have a quality of their own, unless `all_links` asks for more. [`crate::cluster::Cluster::link`]
    /// tells of any.
    pub links: Vec<LinkFrame>,
    /// Set by the viewer: whether it wants every link.
    pub all_links: bool,
    pub flights: Vec<FlightFrame>,
    /// Why nobody leads, if the protocol has leaders.
    pub leaderless: Option<Leaderless>,
    /// The number of changes to the sharding that the controller hasn't decided yet.
    pub waiting_changes: usize,
}

impl Frame {
    /// The leader or primary. Among the nodes that aren't down and believe that they lead, it is the one with the highest
    /// term, or the first one if the terms don't decide.
    pub fn leader(&self) -> Option<NodeId> {
        let leaders = self.nodes.iter().filter(|node| node.replica.leads && node.status != Status::Down);
        leaders.rev().max_by_key(|node| node.replica.term).map(|node| node.id)
    }
}

/// Why no node leads, or why work can't go on, and what happens next if nothing changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leaderless {
    /// Nobody reaches enough members.
    NoMajority {
        /// How many members reach each other at best, seen from one of them and itself included.
        reached: u32,
        needed: u32,
        members: u32,
    },
    /// The node reaches a majority, but too many of them have newer logs and refuse their votes.
    OldLog {
        node: NodeId,
        /// One of those with a newer log.
        newer: NodeId,
    },
    /// This node leads without a majority, and its followers elect nobody else.
    Held(NodeId),
    /// This node still leads, but not a majority. Others can elect a new leader.
    CutOff {
        leader: NodeId,
        /// Members that it reaches, itself included.
        reached: u32,
        members: u32,
    },
    /// Two candidates in the same term, in which each node has one vote.
    Split(NodeId, NodeId),
    /// An election is under way.
    Election,
    /// This node takes over.
    Next(NodeId),
    /// The first node could take over, but leaves it to the second.
    Yields(NodeId, NodeId),
    /// Only a person can make a node lead.
    ByHand,
    /// The leader reaches too few backups to finish a write.
    Waits { leader: NodeId, reached: u32, needed: u32 },
    /// The members have to change, but too few of the controller's members reach each other.
    NoController,
    /// The controller is about to change the members.
    Reconfiguring,
    /// The primary has failed, and no backup that is running is in sync.
    NoneInSync,
    /// The primary refuses writes, because too few replicas are in sync.
    TooFewInSync { in_sync: u32, needed: u32 },
    /// These nodes hold keys for a transaction, and reach neither its coordinator nor a node that knows its outcome.
    InDoubt { node: NodeId, other: Option<NodeId>, coordinator: NodeId },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Status {
    #[default]
    Up,
    Down,
    Paused,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeFrame {
    pub id: NodeId,
    pub position: Position,
    pub status: Status,
    /// How far its clock is ahead of true time now (negative: behind), in nanoseconds.
    pub clock_ahead_ns: i64,
    /// Parts per million faster than true time.
    pub clock_drift_ppm: i32,
    /// How many times slower than normal it works.
    pub slow: u32,
    /// How much longer than normal each flush of its disk takes.
    pub disk_delay: Span,
    pub lie: Option<Lie>,
    /// Messages in its queue, with the one being served.
    pub queue: usize,
    /// The share of the run that it was working, 0 to 1.
    pub utilisation: f64,
    /// They may differ between nodes.
    pub configuration: Rc<Configuration>,
    /// What its replica says of itself. For a crashed node, what its disk holds.
    pub replica: ReplicaView,
    /// Of the state that `replica` tells of.
    pub stamp: Stamp,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReplicaView {
    /// Such as `primary`. It is only for display: code that depends on a role reads the other fields.
    pub role: &'static str,
    pub stores: Stores,
    /// Whether it is one of a few nodes that propose values to the others.
    pub proposes: bool,
    /// Whether it believes that it leads.
    pub leads: bool,
    /// Its term or epoch, if the protocol has them.
    pub term: Option<u64>,
    /// Whether the protocol calls it an epoch.
    pub is_epoch: bool,
    /// `None` if the protocol has no votes.
    pub ballot: Option<Ballot>,
    /// The keys in its own copy, in order. A key with several entries, ordered by version, has siblings or is a set.
    pub keys: Vec<KeyView>,
    /// How it sees the split of the data, in a cluster that splits it. `keys` then are those of its copies.
    pub sharding: Option<ShardingView>,
    /// The keys that it is there for, where the protocol splits them by itself; `None`: see `sharding`.
    pub part: Option<Part>,
    /// The keys of which it isn't a replica, in order. The kernel fills this in from
    /// [`crate::protocol::Protocol::keeps_key`]. With sharding, it lists only keys of the node's own shards.
    pub foreign_keys: Vec<Key>,
    /// The nodes that it knows not to be members of its cluster. A removed node may not know that itself.
    pub non_members: Vec<NodeId>,
    /// The state that the protocol is about, such as a lock's token. The map draws each column as one short line, so every
    /// node lists the same one or two columns at all times, even if they are empty.
    pub summary: Vec<Column>,
    /// `None` unless the protocol is designed to tolerate Byzantine nodes.
    pub byzantine_limit: Option<ByzantineLimit>,
    /// Whether its values are its own, such as a balance, and so aren't meant to equal those of other nodes.
    pub has_own_values: bool,
    /// Whether a step of the node's clock moves its timers. Correct protocols use a monotonic clock, so only a flaw sets this.
    pub has_wall_clock_timers: bool,
    /// `None` unless one replica's log can replace another's. With sharding, each copy has its own.
    pub succession: Option<Succession>,
    /// Whether it is an acceptor: a value that no node has learned survives only if every majority of acceptors has it.
    pub is_acceptor: bool,
    /// The writes that it has stored, but holds back until earlier ones arrive.
    pub held_back: Vec<OpId>,
    /// Whether it merges another replica's data with its own, instead of replacing it.
    pub merges: bool,
    /// Whether it keeps the value with the newer timestamp, even if that was written earlier.
    pub merges_by_timestamp: bool,
    /// Whether its tombstones can expire during a run.
    pub forgets_deletes: bool,
}

/// Tolerating f Byzantine nodes takes more than `factor` × f nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ByzantineLimit {
    pub factor: u16,
}

impl ByzantineLimit {
    /// The most Byzantine nodes that a cluster of this size tolerates.
    pub fn tolerated(self, nodes: u16) -> u16 {
        nodes.saturating_sub(1).checked_div(self.factor).unwrap_or(0)
    }

    /// The smallest cluster that tolerates this many Byzantine nodes.
    pub fn nodes_needed(self, byzantine: u16) -> u32 {
        u32::from(self.factor) * u32::from(byzantine) + 1
    }
}

/// The kind of data that a node stores in its role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stores {
    /// The clients' data, or its share of that data.
    #[default]
    Data,
    /// Its votes on values, without learning which value won.
    Votes,
    /// None of the clients' data, for example because it only forwards requests.
    Nothing,
}

/// A node's part in an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// In its present term.
    pub voted_for: Option<NodeId>,
    /// While it stands for election: the votes that have reached it, and how many win.
    pub votes: Option<(u32, u32)>,
    /// Its election timer, and the longest that the protocol sets it to.
    pub timer: Option<(TimerId, Span)>,
    /// Whether that timer still waits for the leader. Otherwise the node stands for election when it goes off.
    pub hears_leader: bool,
}

/// The keys `first`, `first + every`, `first + 2 every` and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub first: u32,
    pub every: u32,
}

impl Part {
    pub fn has(self, key: Key) -> bool {
        key.0 % self.every == self.first
    }
}

impl ReplicaView {
    /// How many keys its copy has.
    pub fn count_keys(&self) -> usize {
        self.keys.chunk_by(|one, next| one.key == next.key).count()
    }

    /// The keys that it has locked for a transaction.
    pub fn locks(&self) -> impl Iterator<Item = Key> {
        self.shapes().filter_map(|shape| if let Shape::Lock(key) = shape { Some(*key) } else { None })
    }

    /// The node from which it gets every write, if the nodes form a chain.
    pub fn predecessor(&self) -> Option<NodeId> {
        self.shapes().find_map(|shape| match shape {
            Shape::Position { predecessor, .. } => *predecessor,
            _ => None,
        })
    }

    fn shapes(&self) -> impl Iterator<Item = &Shape> {
        self.summary.iter().flat_map(|column| &column.facts).map(|fact| &fact.shape)
    }
}

/// A node's state for the Node state panel. The log, the versions and the columns are drawn for all nodes side by side. The
/// fields and tables are listed for the selected node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inspection {
    pub fields: Vec<(&'static str, String)>,
    pub log: Option<LogView>,
    /// The version of each stored value, such as its timestamp or dot. Each fact names the write of its value.
    pub versions: Option<Column>,
    /// The rest of the state that the protocol is about. A column is listed even while it is empty, so that it keeps its place.
    pub columns: Vec<Column>,
    /// What else it keeps: hints that wait, version vectors, what differs from another replica.
    pub tables: Vec<TableView>,
}

impl Inspection {
    /// Puts the columns of a [`ReplicaView::summary`] first, except those that the protocol has listed in more detail.
    pub fn add_summary(&mut self, mut summary: Vec<Column>) {
        summary.retain(|column| self.columns.iter().all(|known| known.title != column.title));
        summary.append(&mut self.columns);
        self.columns = summary;
    }
}

/// One kind of state, such as locks or version vectors.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    pub title: &'static str,
    /// A sentence or two for the legend. Terms in brackets link to the glossary.
    pub meaning: &'static str,
    pub facts: Vec<Fact>,
}

impl Column {
    pub fn new(title: &'static str, meaning: &'static str, facts: impl IntoIterator<Item = Fact>) -> Self {
        Self { title, meaning, facts: facts.into_iter().collect() }
    }
}

/// A few words, followed by a shape.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fact {
    /// If set, the fact is shown only with this key.
    pub key: Option<Key>,
    /// The write that it describes, in [`Inspection::versions`] or in a hint.
    pub op: Option<OpId>,
    pub text: String,
    pub shape: Shape,
}

impl Fact {
    pub fn new(text: impl Into<String>, shape: Shape) -> Self {
        Self { key: None, op: None, text: text.into(), shape }
    }

    #[must_use]
    pub fn of_key(self, key: Key) -> Self {
        Self { key: Some(key), ..self }
    }

    #[must_use]
    pub fn of_write(self, key: Key, op: OpId) -> Self {
        Self { op: Some(op), ..self.of_key(key) }
    }
}

/// Nodes are ids and not text, so that the page can use their names, and a shard can translate its members' numbers.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Shape {
    #[default]
    None,
    Node(NodeId),
    Lock(Key),
    /// A counter for each node: a version vector, or a single dot.
    Counters(Vec<Counter>),
    /// The nodes that were asked, and whether each has replied.
    Replies(Vec<(NodeId, bool)>),
    /// How many replies have arrived, and how many are needed.
    Tally(u32, u32),
    /// The node's position in a chain, from 1.
    Position {
        number: u16,
        of: u16,
        predecessor: Option<NodeId>,
    },
    /// The fencing token of a lock that the node believes it holds.
    Token(u64),
    /// The lowest proposal number or token that the node still accepts.
    Minimum(u64),
    Proposal {
        number: u64,
        value: Value,
    },
    /// The number of messages that the node has received, but may not deliver yet.
    HeldBack(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counter {
    pub node: NodeId,
    /// A node that lost its disk starts a new counter. This number tells the counters of one node apart.
    pub life: usize,
    pub count: u128,
}

/// The most entries of a log that a replica shows: the last ones. Few runs come to more.
pub const LOG_SHOWN: usize = 10_000;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogView {
    /// The last [`LOG_SHOWN`] entries.
    pub entries: Vec<EntryView>,
    /// The last entry that a snapshot replaced; 0 if none.
    pub compacted: u64,
    /// The last entry known to be committed.
    pub committed: u64,
    /// The last entry that its own copy reflects.
    pub applied: u64,
    /// Other marks at an index, such as what is to be sent to a node next: name and index.
    pub marks: Vec<(String, u64)>,
    /// On a primary: the last entry that each backup has acknowledged.
    pub acknowledged: Vec<(NodeId, u64)>,
    /// A sentence that says when this protocol commits an entry.
    pub commit_rule: &'static str,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EntryView {
    pub index: u64,
    /// The term or epoch that it was made in.
    pub term: Option<u64>,
    /// The operation in it, if any.
    pub op: Option<OpId>,
    /// Such as `k1 = v7`.
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TableView {
    pub title: &'static str,
    /// In one sentence.
    pub summary: &'static str,
    /// Column heads.
    pub columns: Vec<&'static str>,
    /// As many cells as there are columns.
    pub rows: Vec<Vec<String>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyView {
    pub key: Key,
    pub value: Value,
    pub version: Version,
    pub op: OpId,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClientFrame {
    pub id: ClientId,
    pub position: Position,
    /// Operations that it waits for.
    pub pending: usize,
    /// Its last finished operation.
    pub last: Option<OpId>,
    /// The node that it would ask now.
    pub home: NodeId,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkFrame {
    /// The lower endpoint.
    pub a: Endpoint,
    /// The higher endpoint.
    pub b: Endpoint,
    pub distance_km: f64,
    /// The lowest one-way delay: light over the path plus the base, or half of a measured round trip.
    pub floor: Span,
    /// Whether it is cut from `a` to `b`.
    pub cut_forward: bool,
    /// Whether it is cut from `b` to `a`.
    pub cut_back: bool,
    /// From `a` to `b`. It has a round trip if the link has a measured one, or shares that of another link.
    pub quality: LinkQuality,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FlightFrame {
    pub message: MessageId,
    pub from: Endpoint,
    pub to: Endpoint,
    /// Its kind, as in the trace.
    pub label: u8,
    pub op: Option<OpId>,
    pub version: Option<(Key, Version)>,
    /// For a read's answer: the value.
    pub read: Option<Value>,
    pub sent: Time,
    /// When it arrives, unless it is held.
    pub arrives: Time,
    pub held: Option<Time>,
}
