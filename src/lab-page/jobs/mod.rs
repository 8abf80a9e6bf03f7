//! Background jobs and their workers.

pub(crate) mod evidence;
pub(crate) mod in_worker;
pub(crate) mod sweep;
pub(crate) mod texts;
pub(crate) mod workers;
