//! What a person or a script does to a running cluster. Every gesture becomes one of these.

use crate::faults::edit::{MessageEdit, Messages, Timers};
use crate::history::{Call, Many};
use crate::ids::{ClientId, Endpoint, Key, MessageId, NodeId, SiteId};
use crate::protocol::Configuration;
use crate::setup::{LinkQuality, Pace, Position};
use crate::sites::SiteAction;
use crate::time::Span;

/// One change to a running cluster, applied at its time after every event of that time.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Cut the link between two endpoints in both directions. Messages on it are lost.
    Cut(Endpoint, Endpoint),
    /// Cut only from the first to the second.
    CutOneWay(Endpoint, Endpoint),
    /// Repair a link in both directions.
    Heal(Endpoint, Endpoint),
    HealAll,
    /// Cut links between groups, and repair those within a group. Endpoints outside all groups keep their links.
    Partition(Vec<Vec<Endpoint>>),
    Isolate(Endpoint),
    /// Stop a node. It loses its memory, but keeps its disk.
    Crash(NodeId),
    /// Stop a node; what it held in memory is lost, and so is what its disk had not yet made durable.
    CrashUnsynced(NodeId),
    /// Stop a node and erase its disk.
    Wipe(NodeId),
    Restart(NodeId),
    /// Stop a node for a while without losing anything, like a long garbage collection.
    Pause(NodeId),
    Resume(NodeId),
    /// Make a node this many times slower, its disk included; 1 is normal.
    Slow(NodeId, u32),
    /// Add this delay to every flush of a node's disk; zero is normal. It isn't a factor, because by default a flush takes
    /// no time.
    SlowDisk(NodeId, Span),
    /// Set a node's clock: how far it is ahead of true time in nanoseconds (negative: behind), and its drift in parts
    /// per million.
    SetClock(NodeId, i64, i32),
    /// `None` makes it honest again.
    Lie(NodeId, Option<Lie>),
    DropMessage(MessageId),
    DuplicateMessage(MessageId),
    /// Stop a message until it is released.
    HoldMessage(MessageId),
    /// Let a held message go on.
    ReleaseMessage(MessageId),
    /// Change the nth of these messages from this instant on, counted from 1, or every one.
    EditMessage(Messages, Option<u32>, MessageEdit),
    /// Give the nth of these timers from this instant on, or every one, this duration on its node's clock.
    SetTimeout(Timers, Option<u32>, Span),
    /// Give a node a command: an index into [`crate::protocol::About::commands`], and the other node, if the command
    /// needs one.
    Command(NodeId, u8, Option<NodeId>),
    Move(Endpoint, Position),
    /// Move a node or a client to the centre of another site. The protocol isn't told, so it keeps counting a node for the
    /// site where the node started.
    Relocate(Endpoint, SiteId),
    /// Do something to everybody at a site.
    Site(SiteId, SiteAction),
    /// Set a link's quality in both directions.
    SetLink(Endpoint, Endpoint, LinkQuality),
    SetNetwork(LinkQuality),
    /// Make a client call an operation. [`crate::ids::Value::FRESH`] stands for a unique value.
    Operate(ClientId, Call),
    /// Make a client ask about several keys at once.
    Ask(ClientId, Many),
    /// Change the nodes of the cluster, or the sharding. The change waits until the controller has a leader.
    Reshape(Reshape),
    /// Change when a client sends.
    SetPace(ClientId, Pace),
    /// Change protocol parameters, on one node or on all.
    Configure(Option<NodeId>, Configuration),
    /// Do nothing, but leave an event in the trace. It replaces a step that can't be applied when its time comes.
    Skip,
}

impl Action {
    /// Those that it names; not those of a site.
    pub fn endpoints(&self) -> Vec<Endpoint> {
        match self {
            Self::Cut(a, b) | Self::CutOneWay(a, b) | Self::Heal(a, b) | Self::SetLink(a, b, _) => {
                vec![*a, *b]
            }
            Self::EditMessage(Messages { from, to, .. }, ..) => vec![*from, *to],
            Self::Partition(groups) => groups.concat(),
            Self::Isolate(endpoint) | Self::Move(endpoint, _) | Self::Relocate(endpoint, _) => {
                vec![*endpoint]
            }
            Self::Crash(node)
            | Self::CrashUnsynced(node)
            | Self::Wipe(node)
            | Self::Restart(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::Slow(node, _)
            | Self::SlowDisk(node, _)
            | Self::SetClock(node, ..)
            | Self::SetTimeout(Timers { node, .. }, ..)
            | Self::Lie(node, _)
            | Self::Reshape(Reshape::Join(node) | Reshape::Leave(node) | Reshape::Remove(node)) => {
                vec![(*node).into()]
            }
            Self::Command(node, _, about) => {
                [Some(*node), *about].into_iter().flatten().map(Endpoint::from).collect()
            }
            Self::Operate(client, _) | Self::Ask(client, _) | Self::SetPace(client, _) => {
                vec![(*client).into()]
            }
            Self::Reshape(Reshape::Assign(_, owners)) => owners.iter().map(|owner| (*owner).into()).collect(),
            Self::Configure(node, _) => node.iter().map(|node| (*node).into()).collect(),
            Self::HealAll
            | Self::Skip
            | Self::Site(..)
            | Self::SetNetwork(_)
            | Self::DropMessage(_)
            | Self::DuplicateMessage(_)
            | Self::HoldMessage(_)
            | Self::ReleaseMessage(_)
            | Self::Reshape(Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..)) => Vec::new(),
        }
    }

    /// Replaces every node that [`Action::endpoints`] lists.
    pub fn replace_nodes(&mut self, with: &dyn Fn(NodeId) -> NodeId) {
        let replace = |node: &mut NodeId| *node = with(*node);
        let replace_end = |end: &mut Endpoint| *end = end.map_node(with);
        match self {
            Self::Cut(a, b) | Self::CutOneWay(a, b) | Self::Heal(a, b) | Self::SetLink(a, b, _) => {
                [a, b].into_iter().for_each(replace_end);
            }
            Self::EditMessage(Messages { from, to, .. }, ..) => [from, to].into_iter().for_each(replace_end),
            Self::Partition(groups) => groups.iter_mut().flatten().for_each(replace_end),
            Self::Isolate(endpoint) | Self::Move(endpoint, _) | Self::Relocate(endpoint, _) => {
                replace_end(endpoint);
            }
            Self::Crash(node)
            | Self::CrashUnsynced(node)
            | Self::Wipe(node)
            | Self::Restart(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::Slow(node, _)
            | Self::SlowDisk(node, _)
            | Self::SetClock(node, ..)
            | Self::SetTimeout(Timers { node, .. }, ..)
            | Self::Lie(node, _)
            | Self::Reshape(Reshape::Join(node) | Reshape::Leave(node) | Reshape::Remove(node)) => {
                replace(node);
            }
            Self::Command(node, _, target) => [node].into_iter().chain(target).for_each(replace),
            Self::Reshape(Reshape::Assign(_, owners)) => owners.iter_mut().for_each(replace),
            Self::Configure(node, _) => node.iter_mut().for_each(replace),
            _ => debug_assert!(self.endpoints().iter().all(|endpoint| endpoint.node().is_none())),
        }
    }

    pub fn keys(&self) -> Vec<Key> {
        match self {
            Self::Operate(_, call) => vec![call.key()],
            Self::Ask(_, Many::Scan { from, .. }) => vec![*from],
            Self::Ask(_, Many::Pair { first, second }) => vec![*first, *second],
            Self::Reshape(Reshape::Split(key) | Reshape::Merge(key) | Reshape::Assign(key, _)) => vec![*key],
            Self::Reshape(Reshape::Shift(from, to)) => vec![*from, *to],
            _ => Vec::new(),
        }
    }

    /// Whether it is about one message, whose number another run gives to another.
    pub fn is_about_a_message(&self) -> bool {
        matches!(
            self,
            Self::DropMessage(_) | Self::DuplicateMessage(_) | Self::HoldMessage(_) | Self::ReleaseMessage(_)
        )
    }

    /// Whether it needs a cluster with shards.
    pub fn needs_a_split(&self) -> bool {
        matches!(self, Self::Ask(..) | Self::Reshape(_))
    }
}

/// A change of the cluster's nodes or of the sharding. The trace notes a refusal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reshape {
    /// Add a node and give it its share.
    Join(NodeId),
    /// Remove a running node, after its data has moved to others.
    Leave(NodeId),
    /// Remove a node that is gone: what it held is copied from the other replicas.
    Remove(NodeId),
    /// Split a range before this key.
    Split(Key),
    /// Join the range that starts at this key to the previous one.
    Merge(Key),
    /// Move the start of a range from the first key to the second.
    Shift(Key, Key),
    /// Give the shard that holds this key to these nodes; the first of them is asked first.
    Assign(Key, Vec<NodeId>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lie {
    /// It sends values that nobody wrote.
    WrongValues,
    /// It tells the truth to nodes and clients with an even number, and made-up values to the others.
    TwoFaced,
    /// It answers messages as it should, and forgets them at once: it acknowledges what it does not keep.
    EmptyPromises,
    /// It sends the same forged value as every other colluding node, and tells clients that this value is the newest.
    Colluding,
}

impl Lie {
    pub const ALL: [Self; 4] = [Self::WrongValues, Self::TwoFaced, Self::EmptyPromises, Self::Colluding];

    pub fn id(self) -> &'static str {
        match self {
            Self::WrongValues => "wrong-values",
            Self::TwoFaced => "two-faced",
            Self::EmptyPromises => "empty-promises",
            Self::Colluding => "colluding",
        }
    }

    pub fn summary(self) -> &'static str {
        match self {
            Self::WrongValues => "returns values that no client wrote",
            Self::TwoFaced => "returns correct values to some and forged values to others",
            Self::EmptyPromises => "acknowledges messages without storing them",
            Self::Colluding => "returns the same forged value as every other colluding node",
        }
    }
}
