//! The shapes of an election, and the numbers of the steps in “What happened”. The story and the stepper decide when they are shown.

use netsplit_sim::ids::NodeId;

use crate::state::geometry::{Curve, Point, Rect};

pub const VOTE_FONT_SIZE: f64 = 14.0;
/// Of the tally of a held round.
pub const HELD_FONT_SIZE: f64 = 30.0;
pub const HELD_HEIGHT: f64 = 120.0;

/// The election timer of a node that can't reach a leader.
#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    /// From 0 to 1.
    pub left: f64,
    /// The milliseconds that are left. It may be empty.
    pub ms: String,
    pub is_candidate: bool,
    /// Whether it replaces the node's disc. Otherwise it goes around it.
    pub covers_state: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Tally {
    pub node: NodeId,
    pub area: Rect,
    /// The point on the candidate that it points to.
    pub tip: Point,
    pub scale: f64,
    pub votes: u32,
    pub needed: u32,
    pub text: String,
    /// One for each voter, if the tally is of a held round. Otherwise it has only a slot for each vote that it needs.
    pub slots: Vec<Slot>,
}

/// What a candidate has got from one voter, in the order of a tally.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Slot {
    Yes,
    /// The request or the response is in flight.
    Pending,
    No,
    /// A message was lost, or can't get through.
    Missing,
    /// The voter is down or paused.
    Down,
}

impl Slot {
    /// The class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::Yes => "vote-yes",
            Self::Pending => "vote-pending",
            Self::No => "vote-no",
            Self::Missing => "vote-missing",
            Self::Down => "vote-down",
        }
    }
}

/// A voter's part in a held round. It replaces the node's state.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteMark {
    pub slot: Slot,
    /// The name in the scenario of the candidate that has its vote.
    pub candidate: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteKind {
    Request,
    Yes,
    No,
}

impl VoteKind {
    /// The value of `data-vote`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Yes => "yes",
            Self::No => "no",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct VoteArrow {
    pub kind: VoteKind,
    /// It ends where the message is now.
    pub curve: Curve,
    pub is_lost: bool,
    /// Whether it is drawn faintly, because it hadn't arrived when the round ended.
    pub is_pending: bool,
    pub label: Rect,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StepNumber {
    /// The card or the point of a link that it has to touch. `None` if it is on its node, and stays there.
    pub beside: Option<Rect>,
    pub at: Point,
    pub number: usize,
    pub is_fault: bool,
}
