//! The web workers that run background jobs.

pub(crate) mod in_worker;
mod texts;
pub(crate) mod workers;
