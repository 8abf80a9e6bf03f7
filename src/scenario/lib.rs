//! A run as data: the scenario, its file and its link, the session that plays it, and its metrics.
//!
//! A run is a pure function of a [`Scenario`]. A user's action only appends a step to the scenario's script, and a link is an
//! encoded scenario. This crate uses the protocols and the checkers, and knows nothing about the page.
//!
//! Each module uses only modules above it in this table.
//!
//! | module | purpose |
//! |---|---|
//! | [`problem`] | the error type for invalid input |
//! | [`model`] | the scenario as plain data, with its settings, limits and names |
//! | [`describe`] | English texts for steps, events, faults and numbers |
//! | [`mod@build`] | validates a scenario and converts it for the simulator |
//! | [`mod@format`] | reads and writes scenario files (TOML and JSON) |
//! | [`link`] | encodes a scenario for a URL |
//! | [`edit`] | templates, resizing, switching the protocol, and random faults |
//! | [`metrics`] | latency, availability, staleness, queueing, shards and lost writes |
//! | [`request_trace`] | the messages of one request, where its time went, and where it stopped |
//! | [`session`] | plays a scenario, with seeking, undo, metrics and check results |
//! | [`claims`] | conditions about a run, and sentences with measured values |
//! | [`export`] | the transcript, the ShiViz log, and the timeline with logical timestamps |
//! | [`message_cost`] | measures the messages per write of a protocol |

pub mod build;
pub mod claims;
pub mod describe;
pub mod edit;
pub mod export;
pub mod format;
pub mod link;
pub mod message_cost;
pub mod metrics;
pub mod model;
pub mod problem;
pub mod request_trace;
pub mod session;

pub use build::{Built, build};
pub use metrics::distribution::Distribution;
pub use metrics::sharding::Sharding;
pub use metrics::{Metric, Metrics, Point, WriteVisibility};
pub use model::Scenario;
pub use problem::Problem;
pub use session::runner::Runner;
pub use session::{CheckResults, PlayedRun, Session};
