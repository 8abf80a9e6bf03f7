//! Background jobs and their workers.

pub(crate) mod evidence;
pub(crate) mod sweep;
pub(crate) mod workers;
