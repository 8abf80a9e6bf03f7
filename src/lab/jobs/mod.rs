//! Background jobs, which run in workers.

pub mod evidence;
pub mod sweep;
