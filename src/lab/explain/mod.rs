//! Why it happened.

pub mod follow;
pub mod stepper;
pub mod story;
pub mod watch;
pub mod why;
