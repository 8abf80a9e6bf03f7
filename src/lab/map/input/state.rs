//! What a person points at on the stage, and what a pointer or the keyboard holds.

use netsplit_sim::ids::{Endpoint, MessageId, NodeId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;
use netsplit_sim::time::Time;

use crate::geometry::Point;
use crate::run::selection::Target;
use crate::sharding::Pointed;

/// The last drag, with the time of its drop and the length of the script then.
pub(crate) type Dropped = (Drag, Time, usize);

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Attention {
    pub moving: Option<(Endpoint, Position)>,
    /// Whether its whole site moves with it.
    pub carries_site: bool,
    pub grabbed: bool,
    /// Where Tab enters the group of endpoints.
    pub endpoint_stop: Option<Endpoint>,
    /// Where Tab enters the group of links.
    pub link_stop: Option<(Endpoint, Endpoint)>,
    pub swipe: Option<(Point, Point)>,
    pub hovered: Option<MessageId>,
    pub pointed: Pointed,
    /// Shows only what this node knows; `None`: everything.
    pub eyes: Option<NodeId>,
    /// In a guided run the stage leaves out the roles of the protocol.
    pub guided: bool,
}

impl Attention {
    pub(crate) fn hides(&self, endpoint: Endpoint) -> bool {
        self.eyes.is_some_and(|eyes| endpoint != eyes.into())
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Hold {
    Nothing,
    /// A pointer is down and has not moved yet.
    Press {
        on: Option<Target>,
        at: Point,
        since_ms: f64,
        touch: bool,
    },
    Endpoint(Drag),
    /// A line from here, which cuts every link that it crosses. If a finger scrolls the page instead, the browser
    /// cancels it.
    Swipe(Point),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Drag {
    pub(crate) endpoint: Endpoint,
    /// From the pointer to the endpoint's centre.
    pub(crate) grip: Point,
    pub(crate) origin: Position,
    /// Where its site was, if that moves too.
    pub(crate) site: Option<(SiteId, Coordinates)>,
    /// Where the run has it.
    pub(crate) committed: Position,
    pub(crate) committed_ms: f64,
}
