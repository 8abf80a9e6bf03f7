//! Identities: nodes, clients, operations, messages, events, keys and values. All are small integers
//! that index into the tables of one run.

use std::fmt;

/// An index into [`crate::setup::Setup::nodes`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u16);

/// An index into [`crate::setup::Setup::clients`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u16);

/// A client operation; the index into [`crate::history::History::operations`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpId(pub u32);

/// A message, numbered in the order of sending. A duplicate made by the network keeps its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u32);

/// An index into [`crate::setup::Setup::sites`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SiteId(pub u16);

/// An index into [`crate::trace::Trace`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u32);

impl Key {
    /// The key `x`. It comes after the highest key of any workload, so only scripted requests use it. Its writes get the
    /// values 1, 2, 3 and so on.
    pub const QUIET: Self = Self(1_000);
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::QUIET { f.write_str("x") } else { write!(f, "k{}", self.0 + 1) }
    }
}

/// Clients write a different value every time, so a read shows which write it saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub u64);

impl Value {
    /// In an action: a value that no other operation of the run writes, chosen when the operation is called.
    pub const FRESH: Self = Self(0);

    /// A delete writes this value. Replicas store and replicate it like any other, and a read reports it as no value.
    pub const TOMBSTONE: Self = Self(1 << 63);

    /// `None` for a tombstone.
    pub fn live(self) -> Option<Self> {
        (self != Self::TOMBSTONE).then_some(self)
    }

    /// A made-up value that no client writes.
    pub fn forged(liar: NodeId) -> Self {
        Self(FORGED + u64::from(liar.0))
    }

    /// The made-up value on which all colluding nodes agree.
    pub const FORGED_TOGETHER: Self = Self(FORGED + u16::MAX as u64 - 1);

    /// Whether a lying node made it up.
    pub fn is_forged(self) -> bool {
        (FORGED..FORGED + u64::from(u16::MAX)).contains(&self.0)
    }
}

/// Where the values begin that only liars tell; scenarios may not name so high a value.
const FORGED: u64 = 1 << 52;

/// Totally ordered, and unique for each write of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// A log index, or a clock in nanoseconds.
    pub counter: u64,
    /// Breaks ties.
    pub node: NodeId,
}

/// An end of a link: a node or a client, packed into 16 bits to keep trace events small.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Endpoint(u16);

const CLIENT_BIT: u16 = 1 << 15;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EndpointKind {
    Node(NodeId),
    Client(ClientId),
}

impl Endpoint {
    /// The node or client.
    pub fn kind(self) -> EndpointKind {
        if self.0 & CLIENT_BIT == 0 {
            EndpointKind::Node(NodeId(self.0))
        } else {
            EndpointKind::Client(ClientId(self.0 & !CLIENT_BIT))
        }
    }

    /// `None` for a client.
    pub fn node(self) -> Option<NodeId> {
        match self.kind() {
            EndpointKind::Node(node) => Some(node),
            EndpointKind::Client(_) => None,
        }
    }

    /// Replaces a node, and leaves a client as it is.
    #[must_use]
    pub fn map_node(self, with: &dyn Fn(NodeId) -> NodeId) -> Self {
        self.node().map_or(self, |node| with(node).into())
    }

    /// `None` for a node.
    pub fn client(self) -> Option<ClientId> {
        match self.kind() {
            EndpointKind::Node(_) => None,
            EndpointKind::Client(client) => Some(client),
        }
    }
}

impl From<NodeId> for Endpoint {
    fn from(node: NodeId) -> Self {
        Self(node.0)
    }
}

impl From<ClientId> for Endpoint {
    fn from(client: ClientId) -> Self {
        Self(client.0 | CLIENT_BIT)
    }
}

impl NodeId {
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl ClientId {
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl SiteId {
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl OpId {
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

impl EventId {
    /// For events without a cause.
    pub const NONE: Self = Self(u32::MAX);

    pub fn index(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Debug for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.kind() {
            EndpointKind::Node(node) => write!(f, "n{}", node.0 + 1),
            EndpointKind::Client(client) => write!(f, "c{}", client.0 + 1),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_endpoint_is_what_it_was_made_from() {
        assert_eq!(Endpoint::from(NodeId(3)).kind(), EndpointKind::Node(NodeId(3)));
        assert_eq!(Endpoint::from(ClientId(3)).kind(), EndpointKind::Client(ClientId(3)));
        assert_ne!(Endpoint::from(NodeId(3)), Endpoint::from(ClientId(3)));
        assert_eq!(Endpoint::from(ClientId(0)).to_string(), "c1");
    }
}
