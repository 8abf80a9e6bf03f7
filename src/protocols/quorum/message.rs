//! The messages of the leaderless store.

use netsplit_sim::observe::caption::Caption;
use netsplit_sim::protocol::Token;

use super::captions;
use super::content::Content;
use crate::parts::merkle::Place;
use crate::prelude::*;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    Store {
        op: OpId,
        key: Key,
        version: Version,
        /// The content to merge into the replica's copy.
        content: Content,
        /// If the receiver is a fallback node, the unresponsive replica that it stands in for.
        owner: Option<NodeId>,
    },
    Stored(OpId, Version),
    Fetch(OpId, Key),
    Fetched(OpId, Option<Content>),
    Repair {
        key: Key,
        content: Content,
        /// The read that waits for this repair.
        blocks: Option<OpId>,
    },
    /// Acknowledges a repair that a read waits for, by the digest of its content. It is labelled as a `Stored`.
    Repaired(OpId, u64),
    Forward(Request, Option<Token>),
    Forwarded(OpId, Answer, Option<Token>),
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

kinds! {
    /// A `Store` for a fallback node is a `Hint`.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Kind {
        /// The coordinator asks a replica to store a version.
        Store,
        /// The replica has this version, or a newer one, on disk.
        Stored,
        /// The coordinator asks a replica for its versions of a key.
        Fetch,
        /// The replica returns its versions of the key.
        Fetched,
        /// After a read, a stale replica gets the newest version.
        Repair,
        /// The coordinator asks a fallback node to store a version for a replica that isn’t responding.
        Hint,
        /// A node without the key forwards a write to one that has it.
        Forward,
        /// The response to a forwarded write.
        Forwarded,
        /// A node delivers a hinted write to the replica that it was meant for.
        Handoff,
        /// The replica has stored the hinted write, so the hint can be deleted.
        Taken,
        /// Two nodes compare digests from their Merkle trees, to find what differs.
        Trees,
        /// The sender lists its keys, with fingerprints, where the trees differ.
        Leaves,
        /// The sender sends its values for the keys that differ, and requests the other node’s values.
        Exchange,
    }
}

/// The size of a message without its payload, in bytes: the addresses, the operation and the key.
const HEADER: u32 = 40;
const PLACE: u32 = 13;
const FINGERPRINT: u32 = 12;

impl protocol::Message for Message {
    type Kind = Kind;

    fn label(&self) -> Label {
        let of = |content: &Content, key: Key| content.newest().map(|cell| (key, cell.version));
        let (kind, carries, op, version) = match self {
            Self::Store { op, key, version, content, owner } => {
                let kind = if owner.is_some() { Kind::Hint } else { Kind::Store };
                (kind, 10 + content.bytes(), Some(*op), Some((*key, *version)))
            }
            Self::Stored(op, _) | Self::Repaired(op, _) => (Kind::Stored, 10, Some(*op), None),
            Self::Fetch(op, _) => (Kind::Fetch, 4, Some(*op), None),
            Self::Fetched(op, content) => {
                (Kind::Fetched, content.as_ref().map_or(0, Content::bytes), Some(*op), None)
            }
            Self::Repair { key, content, blocks } => (
                Kind::Repair,
                content.bytes(),
                blocks.or(content.newest().map(|cell| cell.op)),
                of(content, *key),
            ),
            Self::Forward(request, token) => {
                (Kind::Forward, 24 + words(token.as_ref()), Some(request.op), None)
            }
            Self::Forwarded(op, _, token) => (Kind::Forwarded, 16 + words(token.as_ref()), Some(*op), None),
            Self::Handoff(key, content) => {
                (Kind::Handoff, content.bytes(), content.newest().map(|cell| cell.op), of(content, *key))
            }
            Self::Taken(..) => (Kind::Taken, FINGERPRINT, None, None),
            Self::Trees(places) => (Kind::Trees, places.len() as u32 * PLACE, None, None),
            Self::Leaves(leaves) => {
                let keys: usize = leaves.iter().map(|(_, keys)| keys.len()).sum();
                (Kind::Leaves, leaves.len() as u32 * PLACE + keys as u32 * FINGERPRINT, None, None)
            }
            Self::Exchange(gives, wants) => {
                let given: u32 = gives.iter().map(|(_, content)| 4 + content.bytes()).sum();
                let first = gives.first().and_then(|(key, content)| of(content, *key));
                (Kind::Exchange, given + wants.len() as u32 * 4, None, first)
            }
        };
        Label { op, version, ..Label::new(&kind, HEADER + carries) }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::Store { content, .. }
            | Self::Fetched(_, Some(content))
            | Self::Repair { content, .. }
            | Self::Handoff(_, content) => content.forge(value),
            Self::Exchange(gives, _) => gives.iter_mut().for_each(|(_, content)| content.forge(value)),
            Self::Forward(request, _) => {
                if let Call::Write { value: told, .. } = &mut request.call {
                    *told = value;
                }
            }
            Self::Stored(..)
            | Self::Repaired(..)
            | Self::Fetch(..)
            | Self::Fetched(_, None)
            | Self::Forwarded(..)
            | Self::Taken(..)
            | Self::Trees(_)
            | Self::Leaves(_) => {}
        }
    }

    fn carries(&self, each: &mut dyn FnMut(OpId)) {
        if let Self::Exchange(given, _) = self {
            given.iter().flat_map(|(_, content)| content.cells()).for_each(|cell| each(cell.op));
        }
    }

    fn caption(&self) -> Option<Caption> {
        captions::caption(self)
    }

    fn is_forwarded_request(&self) -> bool {
        matches!(self, Self::Forward(..))
    }
}

fn words(token: Option<&Token>) -> u32 {
    token.map_or(0, |token| token.len() as u32 * 8)
}
