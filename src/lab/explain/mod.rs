//! Why it happened.

pub mod follow;
pub mod stepper;
pub mod story;
pub mod watch;
pub mod why;

use follow::Follow;
use stepper::Stepper;
use story::Story;
use watch::Watch;
use why::Why;

#[derive(Default)]
pub struct Explain {
    pub why: Why,
    pub follow: Follow,
    pub watch: Watch,
    pub story: Story,
    pub stepper: Stepper,
}
