//! Draws a run as clients, servers, queues and disks, with a dot for each message. It knows no protocol and no scene.

mod cluster;
mod figures;
mod messages;
mod people;
mod single;
mod values;
mod votes;
mod work;

use netsplit_scenario::Session;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::Endpoint;

use super::setup::Round;
use crate::scene::display_name;
use crate::theatre::shape::{At, Shape, group};

pub(super) use votes::Vote;
pub(super) use work::Work;

type Point = (f64, f64);

/// A detail that a scene asks for in `shows`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Names,
    Queue,
    Cores,
    Disk,
    Batch,
    Records,
    Value,
    Votes,
    Work,
}

impl Part {
    pub(super) const ALL: [(&str, Self); 9] = [
        ("names", Self::Names),
        ("queue", Self::Queue),
        ("cores", Self::Cores),
        ("disk", Self::Disk),
        ("batch", Self::Batch),
        ("records", Self::Records),
        ("value", Self::Value),
        ("votes", Self::Votes),
        ("work", Self::Work),
    ];
}

pub(super) struct Moment<'a> {
    pub(super) session: &'a Session,
    pub(super) frame: &'a Frame,
    pub(super) work: &'a Work,
    pub(super) votes: &'a [Vote],
    pub(super) round: &'a Round,
    /// How many anonymous customers stand behind the cast.
    pub(super) crowd: usize,
}

impl Moment<'_> {
    fn shows(&self, part: Part) -> bool {
        self.round.parts.contains(&part)
    }

    fn name(&self, endpoint: impl Into<Endpoint>) -> String {
        display_name(self.session.name_of(endpoint.into()))
    }
}

/// The points at which messages leave and arrive.
struct Ports {
    nodes: Vec<Point>,
    clients: Vec<Point>,
}

pub(super) fn draw(moment: &Moment<'_>, size: Point) -> Vec<Shape> {
    let is_close_up =
        moment.frame.nodes.len() == 1 && moment.shows(Part::Queue) && size.0 >= single::LEAST_WIDTH;
    let (machines, ports) =
        if is_close_up { single::draw(moment, size) } else { cluster::draw(moment, size) };
    let (routes, dots) = messages::draw(moment, &ports);
    [routes, machines, dots].map(|shapes| group("", At::default(), shapes)).into()
}
