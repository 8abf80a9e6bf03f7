//! The messages between the nodes of a sharded cluster.

use std::rc::Rc;

use netsplit_sim::ids::{ClientId, Key, NodeId, OpId, Value};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::{Answer, Label, Protocol, Request, SessionToken, Token};
use netsplit_sim::sharding::{ShardId, ShardMap};

use super::about::FIRST_CONTROL;
use super::member::{Parcel, Wire};
use crate::portable::Part;
use crate::raft;
use crate::supervision::Standing;

/// Work for a node that holds its key.
#[derive(Clone, Hash)]
pub enum Job {
    /// A client's request. The node responds directly to the client.
    One {
        request: Request,
        /// The token that came with it.
        token: Option<Token>,
    },
    /// Parts of a query, all of one shard. Their client is the node that asks ([`asker`]).
    Parts(Vec<Request>, SessionToken),
}

/// `to` is a new shard, and `from` an old one that it replaces.
#[derive(Clone, Hash)]
pub enum Message {
    /// A message of a shard's own protocol.
    Member {
        shard: ShardId,
        wire: Wire,
    },
    /// Work for a node that holds its key, according to the sender's map.
    Forward {
        job: Job,
        version: u64,
    },
    /// Returns work that was forwarded by a stale map, together with a newer map.
    Bounce {
        /// The work, unchanged.
        job: Job,
        map: Rc<ShardMap>,
    },
    /// Responses to parts of a query.
    PartsDone(Vec<(OpId, Answer)>, SessionToken),
    /// A newer map.
    Map(Rc<ShardMap>),
    /// Asks for the receiver's map, which is newer than the sender's.
    WantMap,
    /// A node's report to the controller.
    Report(Report),
    /// The controller's response to a report.
    Alive {
        version: u64,
        up: Rc<[NodeId]>,
    },
    /// A new member asks an old one for the parts after `after`.
    Pull {
        to: ShardId,
        from: ShardId,
        /// `None` for the start.
        after: Option<Part>,
    },
    /// The next parts for a new member.
    Parcels {
        to: ShardId,
        from: ShardId,
        /// As in the request.
        after: Option<Part>,
        parcels: Vec<(Part, Parcel)>,
        last: bool,
    },
    /// Asks an old member to stop serving its shard, and to report what it holds.
    Seal {
        to: ShardId,
        from: ShardId,
    },
    Sealed {
        to: ShardId,
        from: ShardId,
        /// How many members have to be sealed, given every parameter set that the sender has served with.
        needed: u16,
        /// The sender's rank and its digests of the new shard's parts, or `None` if it never served the old shard.
        holds: Option<Holds>,
    },
    /// Asks for the current contents of these parts, from a sealed member or from a node with the new shard's initial data.
    Fetch {
        to: ShardId,
        /// The old shard, or the new one itself.
        from: ShardId,
        parts: Vec<Part>,
    },
    Fetched {
        to: ShardId,
        from: ShardId,
        parcels: Vec<(Part, Parcel)>,
    },
    /// A new shard starts with exactly these parts.
    Settled {
        shard: ShardId,
        parts: Digests,
    },
    /// A member of a new shard has installed the initial data.
    Installed {
        shard: ShardId,
    },
    /// Enough members of a new shard have its initial data, so it can take over.
    Finished {
        shard: ShardId,
    },
    Batch(Vec<Self>),
    Control(Control),
    /// In a single group: a message of its protocol.
    Own(Wire),
    /// In a single group: the controller's background traffic, which a diagram treats like heartbeats.
    Routine(Box<Self>),
}

/// The messages of the replicated controller, of failure detection, and of recovery from a missed handover.
#[derive(Clone, Hash)]
pub enum Control {
    Raft(raft::Message),
    /// The sender leads the controller in this term.
    Leader(u64),
    Ping,
    Pong,
    /// The sender is a member of this shard, but lacks its initial data.
    WantData(ShardId),
    /// The sender is alive, and serves these supervised shards.
    Heartbeat(Vec<ReplicaReport>),
    /// The sender was promoted by force in this shard. It travels as an unrequested pong, as in Redis Cluster.
    Forced(ShardId),
}

/// One replica's part of a heartbeat.
#[derive(Clone, Copy, Debug, Hash)]
pub struct ReplicaReport {
    pub shard: ShardId,
    pub standing: Standing,
    /// See [`crate::portable::Portable::newest_leader`].
    pub newest_leader: Option<(u64, NodeId)>,
}

impl Control {
    fn bytes(&self) -> u32 {
        match self {
            Self::Raft(message) => <raft::Raft as Protocol>::label(message).bytes + message.decision_bytes(),
            Self::Heartbeat(standings) => SMALL + 32 * standings.len() as u32,
            _ => SMALL,
        }
    }

    fn index(&self) -> u8 {
        match self {
            Self::Raft(_) => 0,
            Self::Leader(_) => 1,
            Self::Ping => 2,
            Self::Pong | Self::Forced(_) => 3,
            Self::WantData(_) => 4,
            Self::Heartbeat(_) => 5,
        }
    }
}

/// Parts with their digests.
pub(super) type Digests = Rc<[(Part, u64)]>;

/// What a sealed member holds.
#[derive(Clone, Debug, Hash)]
pub struct Holds {
    pub rank: (u64, u64),
    pub parts: Digests,
}

/// A node's periodic report to the controller.
#[derive(Clone, Debug, Default, Hash)]
pub struct Report {
    pub version: u64,
    /// New shards that it has copied as far as possible.
    pub copied: Vec<ShardId>,
    /// Operations served since the last report, by key.
    pub served: Vec<(Key, u32)>,
}

/// The size of a small message, in bytes.
const SMALL: u32 = 32;

/// Clients with higher numbers represent nodes that ask for parts of a query.
const ASKERS: u16 = 0x7000;

/// The client id under which a node sends parts of a query.
pub(super) fn asker(node: NodeId) -> ClientId {
    ClientId(ASKERS + node.0)
}

/// The inverse of [`asker`].
pub(super) fn asking_node(client: ClientId) -> Option<NodeId> {
    client.0.checked_sub(ASKERS).map(NodeId)
}

impl Job {
    fn op(&self) -> Option<OpId> {
        match self {
            Self::One { request, .. } => Some(request.op),
            Self::Parts(..) => None,
        }
    }

    pub(super) fn requests(&self) -> &[Request] {
        match self {
            Self::One { request, .. } => std::slice::from_ref(request),
            Self::Parts(parts, _) => parts,
        }
    }

    pub fn key(&self) -> Option<Key> {
        match self {
            Self::One { request, .. } => Some(request.call.key()),
            Self::Parts(parts, _) => parts.first().map(|part| part.call.key()),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Self::One { .. } => 64,
            Self::Parts(parts, _) => SMALL + 16 * parts.len() as u32,
        }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::One { request, .. } => request.call.forge(value),
            Self::Parts(parts, _) => parts.iter_mut().for_each(|part| part.call.forge(value)),
        }
    }
}

fn map_bytes(map: &ShardMap) -> u32 {
    SMALL + map.bytes()
}

fn parcels_bytes(parcels: &[(Part, Parcel)]) -> u32 {
    SMALL + parcels.iter().map(|(_, parcel)| 8 + parcel.bytes).sum::<u32>()
}

impl Message {
    pub fn label(&self) -> Label {
        let own = |kind, bytes, op| Label { kind, bytes, op, version: None };
        match self {
            Self::Member { wire, .. } => Label { bytes: wire.label.bytes + 8, ..wire.label },
            Self::Forward { job: job @ Job::One { .. }, .. } => own(0, job.bytes(), job.op()),
            Self::Bounce { job, map } => own(1, job.bytes() + map_bytes(map), job.op()),
            Self::Forward { job, .. } => own(2, job.bytes(), None),
            Self::PartsDone(answers, _) => own(3, SMALL + 24 * answers.len() as u32, None),
            Self::Map(map) => own(4, map_bytes(map), None),
            Self::WantMap => own(5, SMALL, None),
            Self::Report(report) => own(6, SMALL + 8 * report.served.len() as u32, None),
            Self::Alive { up, .. } => own(7, SMALL + 2 * up.len() as u32, None),
            Self::Pull { .. } => own(8, SMALL, None),
            Self::Parcels { parcels, .. } => own(9, parcels_bytes(parcels), None),
            Self::Seal { .. } => own(10, SMALL, None),
            Self::Sealed { holds, .. } => {
                own(11, SMALL + 12 * holds.as_ref().map_or(0, |holds| holds.parts.len()) as u32, None)
            }
            Self::Fetch { parts, .. } => own(12, SMALL + 4 * parts.len() as u32, None),
            Self::Fetched { parcels, .. } => own(13, parcels_bytes(parcels), None),
            Self::Settled { parts, .. } => own(14, SMALL + 12 * parts.len() as u32, None),
            Self::Installed { .. } => own(15, SMALL, None),
            Self::Finished { .. } => own(16, SMALL, None),
            Self::Own(wire) => wire.label,
            Self::Routine(message) => message.label(),
            Self::Control(control) => own(FIRST_CONTROL + control.index(), control.bytes(), None),
            Self::Batch(messages) => {
                let labels = messages.iter().map(Self::label);
                own(17, SMALL + labels.map(|label| label.bytes).sum::<u32>(), None)
            }
        }
    }

    pub(super) fn caption(&self) -> Option<Caption> {
        match self {
            Self::Own(wire) => wire.caption(),
            Self::Routine(_) => Some(Caption::word(Topic::Routine, "controller")),
            _ => None,
        }
    }

    pub(super) fn carries(&self, each: &mut dyn FnMut(OpId)) {
        match self {
            Self::Member { wire, .. } | Self::Own(wire) => wire.carries(each),
            Self::Forward { job, .. } | Self::Bounce { job, .. } => {
                job.requests().iter().for_each(|request| each(request.op));
            }
            Self::PartsDone(answers, _) => answers.iter().for_each(|(op, _)| each(*op)),
            Self::Batch(messages) => messages.iter().for_each(|message| message.carries(each)),
            _ => {}
        }
    }

    pub(super) fn is_forwarded_request(&self) -> bool {
        match self {
            Self::Forward { .. } => true,
            Self::Member { wire, .. } | Self::Own(wire) => wire.is_forwarded_request,
            Self::Batch(messages) => messages.iter().all(Self::is_forwarded_request),
            _ => false,
        }
    }

    /// Replaces every value, for a Byzantine node. Parcels stay unchanged, because no node could detect a forged one.
    pub fn forge(&mut self, value: Value) {
        match self {
            Self::Member { wire, .. } | Self::Own(wire) => wire.forge(value),
            Self::Forward { job, .. } | Self::Bounce { job, .. } => job.forge(value),
            Self::PartsDone(answers, _) => {
                for (_, answer) in answers {
                    match answer {
                        Answer::Read(Some((told, _))) => *told = value,
                        Answer::Values(several) => several.iter_mut().for_each(|(told, _)| *told = value),
                        _ => {}
                    }
                }
            }
            Self::Batch(messages) => messages.iter_mut().for_each(|message| message.forge(value)),
            _ => {}
        }
    }
}
