//! Records and labels that describe a run without influencing it.

pub mod activity;
pub mod basis;
pub mod caption;
pub mod lost_writes;
pub mod milestone;
pub mod service;
pub mod stamp;
pub mod succession;
pub mod watch;
