//! The messages and timers of the leaderless store.

use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId, OpId, Value, Version};
use netsplit_sim::protocol::{Answer, Label, Request, Token};

use super::content::Content;
use crate::parts::merkle::Place;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// The coordinator asks a node to store a write and acknowledge it.
    Store {
        op: OpId,
        key: Key,
        version: Version,
        /// The content to merge into the replica's copy.
        content: Content,
        /// If the receiver is a fallback node, the unresponsive replica that it stands in for.
        owner: Option<NodeId>,
    },
    /// A node acknowledges that this version, or one that supersedes it, is on its disk.
    Stored(OpId, Version),
    /// The coordinator asks a node for its copy of a key.
    Fetch(OpId, Key),
    /// The reply to `Fetch`.
    Fetched(OpId, Option<Content>),
    /// Read repair: the coordinator sends the merged result of a read to a stale replica.
    Repair(Key, Content),
    /// A node that doesn't store the key asks one of its replicas to coordinate a write.
    Forward(Request, Option<Token>),
    Forwarded(OpId, Answer, Option<Token>),
    /// A fallback node delivers a hint to its owner.
    Handoff(Key, Content),
    /// The owner acknowledges a hint, which it identifies by the digest of its content.
    Taken(Key, u64),
    /// The hashes of some nodes of the sender's Merkle trees.
    Trees(Vec<(Place, u64)>),
    /// The keys in some of the sender's leaves, with their digests.
    Leaves(Vec<(Place, Vec<(Key, u64)>)>),
    /// The sender's copies of some keys, and the keys that it wants in return.
    Exchange(Vec<(Key, Content)>, Vec<Key>),
}

#[derive(Clone, Copy, Debug)]
pub enum Timer {
    WriteDeadline(OpId),
    ReadDeadline(OpId),
    Silence(OpId),
    Handoff(NodeId),
    Compare,
    Tombstone(Key),
    CommitWait(OpId),
}

/// The size of a message without its payload, in bytes: the addresses, the operation and the key.
const HEADER: u32 = 40;
const PLACE: u32 = 13;
const FINGERPRINT: u32 = 12;

impl Message {
    pub(super) fn label(&self) -> Label {
        let of = |content: &Content, key: Key| content.newest().map(|cell| (key, cell.version));
        let (kind, carries, op, version) = match self {
            Self::Store { op, key, version, content, owner } => {
                let kind = if owner.is_some() { 5 } else { 0 };
                (kind, 10 + content.bytes(), Some(*op), Some((*key, *version)))
            }
            Self::Stored(op, _) => (1, 10, Some(*op), None),
            Self::Fetch(op, _) => (2, 4, Some(*op), None),
            Self::Fetched(op, content) => (3, content.as_ref().map_or(0, Content::bytes), Some(*op), None),
            Self::Repair(key, content) => {
                (4, content.bytes(), content.newest().map(|cell| cell.op), of(content, *key))
            }
            Self::Forward(request, token) => (6, 24 + words(token.as_ref()), Some(request.op), None),
            Self::Forwarded(op, _, token) => (7, 16 + words(token.as_ref()), Some(*op), None),
            Self::Handoff(key, content) => {
                (8, content.bytes(), content.newest().map(|cell| cell.op), of(content, *key))
            }
            Self::Taken(..) => (9, FINGERPRINT, None, None),
            Self::Trees(places) => (10, places.len() as u32 * PLACE, None, None),
            Self::Leaves(leaves) => {
                let keys: usize = leaves.iter().map(|(_, keys)| keys.len()).sum();
                (11, leaves.len() as u32 * PLACE + keys as u32 * FINGERPRINT, None, None)
            }
            Self::Exchange(gives, wants) => {
                let given: u32 = gives.iter().map(|(_, content)| 4 + content.bytes()).sum();
                let first = gives.first().and_then(|(key, content)| of(content, *key));
                (12, given + wants.len() as u32 * 4, None, first)
            }
        };
        Label { kind, bytes: HEADER + carries, op, version }
    }

    pub(super) fn forge(&mut self, value: Value) {
        match self {
            Self::Store { content, .. }
            | Self::Fetched(_, Some(content))
            | Self::Repair(_, content)
            | Self::Handoff(_, content) => content.forge(value),
            Self::Exchange(gives, _) => gives.iter_mut().for_each(|(_, content)| content.forge(value)),
            Self::Forward(request, _) => {
                if let Call::Write { value: told, .. } = &mut request.call {
                    *told = value;
                }
            }
            Self::Stored(..)
            | Self::Fetch(..)
            | Self::Fetched(_, None)
            | Self::Forwarded(..)
            | Self::Taken(..)
            | Self::Trees(_)
            | Self::Leaves(_) => {}
        }
    }
}

fn words(token: Option<&Token>) -> u32 {
    token.map_or(0, |token| token.len() as u32 * 8)
}
