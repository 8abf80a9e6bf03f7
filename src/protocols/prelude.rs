//! The names that most protocols use.

pub use netsplit_sim::durable::Kept;
pub use netsplit_sim::frame::{Inspection, ReplicaView};
pub use netsplit_sim::history::{Call, CallKind};
pub use netsplit_sim::ids::{Key, NodeId, OpId, Value, Version};
pub use netsplit_sim::observe::basis::{Basis, Contact, Silence};
pub use netsplit_sim::observe::lost_writes::Written;
pub use netsplit_sim::observe::succession::{Succession, Successors};
pub use netsplit_sim::protocol::{
    self, Abilities, Answer, Consistency, Context, Contract, Drawing, Fault, HealthCheck, Label, Level,
    Message as _, Name, Needs, Never, Order, Place, Promise, Protocol, Readiness, Reason, Request,
    Settings as _, Survives, TimerId, Tolerance,
};
pub use netsplit_sim::time::Span;
pub use netsplit_sim::{choices, commands, durable_parts, kinds, refusals, settings};
pub use netsplit_watch_macro::watched;

pub use crate::guarantees::Guarantees;
