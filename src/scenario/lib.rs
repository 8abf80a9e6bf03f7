//! A run as data: the scenario, its text and its link, the session that plays it, and what it measured.
//!
//! A run is a pure function of a [`Scenario`]; a gesture only appends `(now, Action)` to its script; a link is a
//! scenario. This crate knows the protocols and the checkers, and no page.
//!
//! Reading order: [`model`] (the data), [`settings`] (each number's name, range and place), [`limits`], [`problem`],
//! [`built`] (checks a scenario and builds the run), [`text`] (TOML), [`link`] (for the address bar), [`play`] (plays
//! a scenario and records what is done to it), [`session`] (adds going back, undo, measures and verdicts),
//! [`sharding`], [`metrics`] with [`distribution`], [`availability`] and `queueing`, `texts` (what people read) and
//! [`words`] (picks it, with [`queries`] and [`units`]), [`faults`], [`cost`], [`measure`] (between two instants)
//! with [`condition`] and [`telling`], [`cities`] and [`layouts`] (what new runs are made of).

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
pub mod session;

pub use build::{Built, build};
pub use metrics::distribution::Distribution;
pub use metrics::sharding::Sharding;
pub use metrics::{Metric, Metrics, Point, WriteVisibility};
pub use model::Scenario;
pub use problem::Problem;
pub use session::runner::Runner;
pub use session::{CheckResults, Session};
