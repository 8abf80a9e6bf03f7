//! The messages between the nodes of a sharded cluster.

use std::rc::Rc;

use netsplit_sim::ids::ClientId;
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::{Described, SessionToken, Token};
use netsplit_sim::sharding::{ShardId, ShardMap};

use super::about::OWN_MESSAGES;
use super::member::{Parcel, Wire};
use crate::portable::Part;
use crate::prelude::*;
use crate::raft;
use crate::supervision::Standing;

kinds! {
    #[derive(Clone, Copy)]
    pub enum MessageKind {
        /// A node forwards a request to a node that holds its key.
        Forward,
        /// A node returns a request that used an old shard map, along with the newer map.
        Bounce,
        /// A node asks a shard for its part of a query.
        QueryPart = "Query part",
        /// A shard returns its part of a query.
        PartDone = "Part done",
        /// The shard map says which nodes hold which keys.
        Map,
        /// A node requests a newer shard map.
        WantMap = "Want map",
        /// A node reports its health and load to the controller.
        Report,
        /// The controller lists the nodes that seem to be up.
        Alive,
        /// A new member of a shard asks an old one for the next keys.
        Pull,
        /// An old member of a shard sends keys to a new one.
        Parcels,
        /// An old member of a shard is asked to stop serving it.
        Seal,
        /// An old member has stopped serving, and says what it holds.
        Sealed,
        /// A node requests the keys that changed during the transfer.
        Fetch,
        /// A node sends the keys that changed during the transfer.
        Fetched,
        /// The sender specifies the exact data that a new shard starts with.
        Settled,
        /// Each member of a new shard has all the data that the shard starts with.
        Installed,
        /// A new shard is ready to take over.
        Finished,
        /// Several messages sent as one.
        Batch,
        // From here on, the kinds of `Control`.
        /// The controller’s members elect a leader, or replicate its decisions.
        Controller,
        /// The controller’s leader tells a node where to send its reports.
        ControllerLeader = "Controller leader",
        /// A node checks whether a replica is responding.
        Ping,
        /// A node responds to a ping, or announces that it was promoted by force.
        Pong,
        /// A member that missed its shard’s handover asks the others for the initial data.
        WantData = "Want data",
        /// A node tells the controller that it is alive, and which change of members it proposes.
        ControllerHeartbeat = "Controller heartbeat",
    }
}

/// By label: whether a kind of message belongs to the controller or to failure detection.
pub(super) fn control_kinds() -> Rc<[bool]> {
    use MessageKind::{Alive, Controller, Finished, Map, Report, WantMap};
    let manages = [Map, WantMap, Report, Alive, Finished].map(|kind| kind.kind());
    (0..OWN_MESSAGES).map(|label| label >= Controller.kind() || manages.contains(&label)).collect()
}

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
            Self::Raft(message) => message.label().bytes + message.decision_bytes(),
            Self::Heartbeat(standings) => SMALL + 32 * standings.len() as u32,
            _ => SMALL,
        }
    }

    fn kind(&self) -> MessageKind {
        match self {
            Self::Raft(_) => MessageKind::Controller,
            Self::Leader(_) => MessageKind::ControllerLeader,
            Self::Ping => MessageKind::Ping,
            Self::Pong | Self::Forced(_) => MessageKind::Pong,
            Self::WantData(_) => MessageKind::WantData,
            Self::Heartbeat(_) => MessageKind::ControllerHeartbeat,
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

impl protocol::Message for Message {
    type Kind = MessageKind;

    fn label(&self) -> Label {
        let own = |kind: MessageKind, bytes, op| Label { op, ..Label::new(&kind, bytes) };
        match self {
            Self::Member { wire, .. } => Label { bytes: wire.label.bytes + 8, ..wire.label },
            Self::Forward { job: job @ Job::One { .. }, .. } => {
                own(MessageKind::Forward, job.bytes(), job.op())
            }
            Self::Bounce { job, map } => own(MessageKind::Bounce, job.bytes() + map_bytes(map), job.op()),
            Self::Forward { job, .. } => own(MessageKind::QueryPart, job.bytes(), None),
            Self::PartsDone(answers, _) => {
                own(MessageKind::PartDone, SMALL + 24 * answers.len() as u32, None)
            }
            Self::Map(map) => own(MessageKind::Map, map_bytes(map), None),
            Self::WantMap => own(MessageKind::WantMap, SMALL, None),
            Self::Report(report) => {
                own(MessageKind::Report, SMALL + 8 * report.served.len() as u32, None).urgent()
            }
            Self::Alive { up, .. } => own(MessageKind::Alive, SMALL + 2 * up.len() as u32, None).urgent(),
            Self::Pull { .. } => own(MessageKind::Pull, SMALL, None),
            Self::Parcels { parcels, .. } => own(MessageKind::Parcels, parcels_bytes(parcels), None),
            Self::Seal { .. } => own(MessageKind::Seal, SMALL, None),
            Self::Sealed { holds, .. } => own(
                MessageKind::Sealed,
                SMALL + 12 * holds.as_ref().map_or(0, |holds| holds.parts.len()) as u32,
                None,
            ),
            Self::Fetch { parts, .. } => own(MessageKind::Fetch, SMALL + 4 * parts.len() as u32, None),
            Self::Fetched { parcels, .. } => own(MessageKind::Fetched, parcels_bytes(parcels), None),
            Self::Settled { parts, .. } => own(MessageKind::Settled, SMALL + 12 * parts.len() as u32, None),
            Self::Installed { .. } => own(MessageKind::Installed, SMALL, None),
            Self::Finished { .. } => own(MessageKind::Finished, SMALL, None),
            Self::Own(wire) => wire.label,
            Self::Routine(message) => message.label(),
            Self::Control(control) => own(control.kind(), control.bytes(), None).urgent(),
            Self::Batch(messages) => {
                let labels = messages.iter().map(Self::label);
                own(MessageKind::Batch, SMALL + labels.map(|label| label.bytes).sum::<u32>(), None)
            }
        }
    }

    fn caption(&self) -> Option<Caption> {
        match self {
            Self::Own(wire) => wire.caption(),
            Self::Routine(_) => Some(Caption::word(Topic::Routine, "controller")),
            _ => None,
        }
    }

    fn carries(&self, each: &mut dyn FnMut(OpId)) {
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

    fn is_forwarded_request(&self) -> bool {
        match self {
            Self::Forward { .. } => true,
            Self::Member { wire, .. } | Self::Own(wire) => wire.is_forwarded_request,
            Self::Batch(messages) => messages.iter().all(Self::is_forwarded_request),
            _ => false,
        }
    }

    /// Replaces every value, for a Byzantine node. Parcels stay unchanged, because no node could detect a forged one.
    fn forge(&mut self, value: Value) {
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
