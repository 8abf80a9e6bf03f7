//! The scenario, as plain data. It determines a run completely.
//!
//! Nodes, clients and actions are the simulator's own types ([`netsplit_sim::setup`], [`netsplit_sim::action`]) and refer
//! to each other by number; only files use names. These types allow invalid values. [`crate::build()`] validates a
//! scenario before a run starts.

pub mod cities;
pub mod limits;
mod lock;
pub mod names;
mod partitioning;
pub(crate) mod role;
pub mod settings;
mod sites;
mod step;

use std::collections::BTreeMap;

use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, Key, NodeId};
use netsplit_sim::protocol::{Parameter, Range};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{LinkQuality, Position};
use netsplit_sim::time::{Span, Time};

pub use lock::{Lock, Locks};
pub use netsplit_protocols::scripted::Script;
pub use netsplit_sim::setup::{ClientSetup as Client, Home, NodeSetup as Node};
pub use netsplit_sim::sites::{Coordinates, Site};
pub use partitioning::{Block, Partitioning};
pub use role::Role;
pub use step::{Step, StepAction};

/// The format version of files and links. Later builds still read it.
pub(crate) const VERSION: u64 = 1;
/// How long a scenario plays by default, unless its last step is late: see [`Scenario::default_end`].
pub const DEFAULT_LENGTH: Span = Span::from_s(10);

/// Everything that determines a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// For the window's title; may be empty.
    pub title: String,
    /// A description in a few sentences; may be empty.
    pub note: String,
    /// The root of every random stream.
    pub seed: u64,
    pub keys: u32,
    pub protocol: ProtocolChoice,
    /// How the data is sharded; `None`: every node holds all of it.
    pub partitioning: Option<Partitioning>,
    /// The quality of every link that `links` does not name.
    pub network: LinkQuality,
    /// If there are any, every node and client is at one of them: its `region` says at which.
    pub sites: Vec<Site>,
    pub nodes: Vec<Node>,
    pub links: Vec<Link>,
    pub clients: Vec<Client>,
    /// In the order of time.
    pub script: Vec<Step>,
    /// Moments worth showing, in the order of time. They change nothing in the run.
    pub bookmarks: Vec<Bookmark>,
    /// The parts of the lab that are disabled.
    pub locked: Locks,
    /// For a run from a drawn scene, the key that the scene shows as a seat. It doesn't affect the run.
    pub seat: Option<Key>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bookmark {
    pub at: Time,
    /// Not empty.
    pub caption: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ProtocolChoice {
    /// Such as `primary-backup`.
    pub name: String,
    /// The parameters that differ from their defaults.
    pub parameters: Parameters,
    /// The code of the protocol `script`.
    pub script: Option<Script>,
}

/// By id.
pub type Parameters = BTreeMap<String, ParameterValue>;

/// In texts and links a time has its unit in the name, `resend_ms = 50`; a count is a whole number, `acks = 1`; a
/// choice is its id, `reads = "primary"`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParameterValue {
    Count(u64),
    Time(Span),
    /// The id of a choice.
    Choice(String),
}

/// A link with its own quality, in both directions.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    pub between: [Endpoint; 2],
    /// The differences from the network's quality.
    pub quality: Overrides,
}

/// The given parts of a [`LinkQuality`]; the rest stays as it is.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Overrides {
    /// Path length over straight distance.
    pub stretch: Option<f64>,
    /// A fixed delay for every message, in addition to that of the distance.
    pub base: Option<Span>,
    /// Random delay on top.
    pub jitter: Option<Jitter>,
    /// The share of messages that are lost.
    pub loss: Option<f64>,
    /// The share of messages that arrive twice.
    pub duplicate: Option<f64>,
    /// The share of messages that are held up, so that later ones overtake them.
    pub reorder: Option<f64>,
    /// Bytes per second; 0 means that size costs no time.
    pub bandwidth: Option<u64>,
    /// Only for a single link. See [`LinkQuality::round_trip`].
    pub round_trip: Option<Span>,
}

impl Overrides {
    pub fn full(quality: &LinkQuality) -> Self {
        Self {
            stretch: Some(quality.stretch),
            base: Some(quality.base),
            jitter: Some(quality.jitter),
            loss: Some(quality.loss),
            duplicate: Some(quality.duplicate),
            reorder: Some(quality.reorder),
            bandwidth: Some(quality.bandwidth),
            round_trip: quality.round_trip,
        }
    }

    /// The parts of `quality` that differ from `from`.
    pub fn difference(from: &LinkQuality, quality: &LinkQuality) -> Self {
        Self {
            stretch: differs(from.stretch, quality.stretch),
            base: differs(from.base, quality.base),
            jitter: differs(from.jitter, quality.jitter),
            loss: differs(from.loss, quality.loss),
            duplicate: differs(from.duplicate, quality.duplicate),
            reorder: differs(from.reorder, quality.reorder),
            bandwidth: differs(from.bandwidth, quality.bandwidth),
            round_trip: quality.round_trip,
        }
    }

    /// These parts, and the rest from `from`. The network keeps a link's round trip by itself, so that isn't taken over.
    pub fn over(&self, from: &LinkQuality) -> LinkQuality {
        LinkQuality {
            stretch: self.stretch.unwrap_or(from.stretch),
            base: self.base.unwrap_or(from.base),
            jitter: self.jitter.unwrap_or(from.jitter),
            loss: self.loss.unwrap_or(from.loss),
            duplicate: self.duplicate.unwrap_or(from.duplicate),
            reorder: self.reorder.unwrap_or(from.reorder),
            bandwidth: self.bandwidth.unwrap_or(from.bandwidth),
            round_trip: self.round_trip,
        }
    }
}

fn differs<T: PartialEq>(from: T, to: T) -> Option<T> {
    (from != to).then_some(to)
}

impl ParameterValue {
    /// Converts a raw parameter value of the simulator.
    pub fn from_value(range: &Range, value: u64) -> Self {
        match range {
            Range::Replicas { .. } | Range::Count { .. } => Self::Count(value),
            Range::Time { .. } => Self::Time(Span(value)),
            Range::Choice { of, .. } => {
                let choice = usize::try_from(value).ok().and_then(|index| of.get(index));
                Self::Choice(choice.map_or("", |choice| choice.id).to_owned())
            }
        }
    }
}

/// Sets a parameter to a value of the kernel. Defaults are not stored.
fn set(parameters: &mut Parameters, parameter: &Parameter, value: u64, nodes: u16) {
    if value == parameter.range.default_value(nodes) {
        parameters.remove(parameter.id);
    } else {
        parameters.insert(parameter.id.to_owned(), ParameterValue::from_value(&parameter.range, value));
    }
}

impl ProtocolChoice {
    /// A built-in protocol with its default parameters.
    pub fn named(name: impl Into<String>) -> Self {
        Self { name: name.into(), parameters: Parameters::new(), script: None }
    }

    pub fn scripted(script: Script) -> Self {
        Self { script: Some(script), ..Self::named(netsplit_protocols::scripted::ID) }
    }

    pub fn set(&mut self, parameter: &Parameter, value: u64, nodes: u16) {
        set(&mut self.parameters, parameter, value, nodes);
    }
}

impl Scenario {
    /// Whether a step names a message by its number. Any change of the run can give that number to another message.
    pub fn has_numbered_messages(&self) -> bool {
        self.script.iter().any(|step| {
            matches!(
                step.action,
                StepAction::Do(
                    Action::DropMessage(_)
                        | Action::DuplicateMessage(_)
                        | Action::HoldMessage(_)
                        | Action::ReleaseMessage(_)
                )
            )
        })
    }

    /// The node that a `slow` step names, if it has no service time or flush time for the step to multiply. The delay of a
    /// slow disk doesn't count, because it is added afterwards.
    pub fn slowed_node_without_work(&self, step: &StepAction) -> Option<NodeId> {
        let StepAction::Do(Action::Slow(node, _)) = *step else { return None };
        (!self.nodes.get(node.index())?.takes_time()).then_some(node)
    }

    /// Whether a flush ever takes time, on any node.
    pub fn has_flush_time(&self) -> bool {
        self.nodes.iter().any(|node| node.fsync > Span::ZERO)
            || self.script.iter().any(|step| matches!(step.action, StepAction::Do(Action::SlowDisk(..))))
    }

    /// How long to play if the user doesn't say. It leaves the last step at least half of [`DEFAULT_LENGTH`] to take effect.
    pub fn default_end(&self) -> Time {
        let last = self.script.last().map(|step| step.at).filter(|at| at.0 > DEFAULT_LENGTH.0 / 2);
        (last.unwrap_or(Time::ZERO) + DEFAULT_LENGTH).min(limits::TIME)
    }

    /// The indices of the steps that a run doesn't reach if it ends at this instant.
    pub fn steps_after(&self, end: Time) -> std::ops::Range<usize> {
        self.script.partition_point(|step| step.at <= end)..self.script.len()
    }

    /// Whether a node, a client or a site has this name.
    pub fn has_name(&self, name: &str) -> bool {
        self.nodes.iter().any(|node| node.name == name)
            || self.clients.iter().any(|client| client.name == name)
            || self.sites.iter().any(|site| site.name == name)
    }

    /// No nodes and no clients, and everything else by default.
    pub fn empty(protocol: impl Into<String>) -> Self {
        Self {
            title: String::new(),
            note: String::new(),
            seed: 1,
            keys: 1,
            protocol: ProtocolChoice::named(protocol),
            partitioning: None,
            network: LinkQuality::default(),
            sites: Vec::new(),
            nodes: Vec::new(),
            links: Vec::new(),
            clients: Vec::new(),
            script: Vec::new(),
            bookmarks: Vec::new(),
            locked: Locks::new(),
            seat: None,
        }
    }
}

impl Default for Scenario {
    /// Three nodes in a triangle under `primary-backup`, and a client at the first.
    fn default() -> Self {
        let at = |x_km, y_km| Position { x_km, y_km };
        Self {
            nodes: vec![
                Node::new("n1", at(0, 0)),
                Node::new("n2", at(1_000, 0)),
                Node::new("n3", at(500, 800)),
            ],
            clients: vec![Client::new("c1", at(-100, 0))],
            ..Self::empty("primary-backup")
        }
    }
}
