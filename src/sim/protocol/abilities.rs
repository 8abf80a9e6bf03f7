//! The ways in which a protocol can go beyond a fixed group of replicas whose clients ask one node about one key.

use std::rc::Rc;

use super::{Answer, Joining, MemberChange, NextStep, Protocol, Request, Token};
use crate::collections::node_set::Nodes;
use crate::ids::NodeId;
use crate::observe::service::{RecordedSurvey, Surroundings};
use crate::sharding::{ControllerStatus, ShardMap};

pub struct Abilities<P: Protocol> {
    /// Whether it splits the keys among the nodes by itself, and does all of what a client asks of several keys, or
    /// nothing. Under the others that takes shards, and each key is read or written on its own.
    pub transactions: bool,
    /// With this, clients send each request to every node. It says what a client makes of the answers so far, or returns `None` if
    /// the client has to wait for more.
    pub weigh: Option<Weigh<P>>,
    pub joining: Joining,
    /// How far a membership change has got, as an operator would find out by asking the nodes. Replicas are indexed by node,
    /// and `None` unless they are up. The set has the members that are staying, and whose state is all on disk.
    pub next_step: fn(&[Option<&P>], MemberChange, Nodes) -> NextStep,
    /// Only the sharding layer has this.
    pub host: Option<Host<P>>,
}

pub type Weigh<P> = fn(&<P as Protocol>::Settings, &Ballot<'_>) -> Option<Weighed>;

impl<P: Protocol> Abilities<P> {
    pub const NONE: Self = Self {
        transactions: false,
        weigh: None,
        joining: Joining::Never,
        next_step: |_, _, _| NextStep::Finish,
        host: None,
    };
}

/// What the kernel needs to know about a node that holds replicas of several shards.
pub struct Host<P: Protocol> {
    /// The node's part in the controller.
    pub controller: fn(&P) -> Option<ControllerStatus>,
    /// The map that the node routes by.
    pub shard_map: fn(&P) -> Option<&Rc<ShardMap>>,
    /// Whether the node would pass a request on, or redirect its client, instead of executing it.
    pub forwards: fn(&P, &Request) -> bool,
    pub load: fn(&P, &P::Message) -> Load,
    /// Returns what each shard can serve, or `None` if that hasn't changed. Nodes are `None` while they are down. It is called
    /// after every action, and after a handler that has called [`super::Context::request_survey`].
    pub survey: fn(&[Option<P>], &Surroundings<'_>) -> Option<RecordedSurvey>,
}

/// The work that a message causes, which determines its service time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Load {
    /// The node only passes requests on, or keeps track of the cluster. That takes a tenth of its service time.
    Light,
    /// The node needs its service time, plus the time for executing this many operations.
    Operations(u16),
}

/// What a client that asked all nodes has before it.
pub struct Ballot<'a> {
    pub request: Request,
    /// What it sent with this question; `None` with the first.
    pub token: Option<&'a [u64]>,
    /// The first answer of each node to this question. A node says which question it answers by sending the token back.
    pub answers: &'a [(NodeId, Answer)],
    pub nodes: u16,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Weighed {
    /// The client takes this for the answer.
    Answer(Answer),
    /// It sends the request to all nodes again, with this token.
    AskAgain(Token),
}
