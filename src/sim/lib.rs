//! The simulation kernel: virtual time, a network with faults, clients, and a cluster that runs any
//! replication protocol.
//!
//! A run is a pure function of a [`setup::Setup`] and a list of timed [`action::Action`]s. Nothing here
//! reads a clock, asks the system for randomness, or iterates an unordered collection; the same input
//! gives the same trace, bit for bit, natively and in WebAssembly.
//!
//! Reading order: [`time`], [`ids`], [`random`], [`setup`], [`sites`], [`action`], [`durable`], [`sharding`],
//! [`protocol`] (the trait that a replication protocol implements), [`contract`] (its guarantees), [`cluster`] (which runs
//! it), [`trace`] and [`history`] (the record of a run), and [`frame`] (what a viewer sees). The folders [`collections`],
//! [`faults`] and [`observe`] support them.

pub mod action;
pub mod client;
pub mod cluster;
pub mod collections;
pub mod contract;
pub mod digest;
pub mod durable;
pub mod faults;
pub mod frame;
pub mod history;
pub mod ids;
pub mod layout;
pub mod level;
pub mod network;
mod node;
pub mod observe;
pub mod protocol;
mod queue;
pub mod random;
pub mod reasons;
pub mod regions;
mod replicas;
pub mod setup;
pub mod sharding;
pub mod sites;
pub mod time;
pub mod trace;
