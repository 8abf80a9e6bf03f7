//! Why it happened.

pub(crate) mod follow;
pub(crate) mod stepper;
pub(crate) mod watch;
