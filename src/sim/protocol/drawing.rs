//! The state of a protocol that only pictures and explanations use. None of it affects a run.

use super::Token;
use crate::frame::{Inspection, Leaderless};
use crate::history::Call;
use crate::ids::{Key, NodeId};
use crate::observe::caption::{Caption, Lane};

pub struct Drawing<P> {
    /// Fills the State panel's fields, log and tables.
    pub inspect: fn(&P, &mut Inspection),
    /// The words on a node's lane in a space-time diagram, if they say more than its role or its value of the key.
    pub lane: fn(&P, Key) -> Lane,
    /// The words on the arrow of a client's request that carries a token. With `None`, the arrow shows only the call.
    pub request_caption: fn(Call, &Token) -> Option<Caption>,
    /// Why no node leads. Replicas are indexed by node, and `None` while they are down or paused.
    pub leaderless: fn(&[Option<&P>], Carries<'_>) -> Option<Leaderless>,
    /// What becomes of something that a person asked of a node if it crashes now, in words.
    pub unfinished: fn(&P) -> Option<&'static str>,
}

/// Whether messages get from one node to another.
pub type Carries<'a> = &'a dyn Fn(NodeId, NodeId) -> bool;

impl<P> Drawing<P> {
    pub const NONE: Self = Self {
        inspect: |_, _| {},
        lane: |_, _| Lane::default(),
        request_caption: |_, _| None,
        leaderless: |_, _| None,
        unfinished: |_| None,
    };
}
