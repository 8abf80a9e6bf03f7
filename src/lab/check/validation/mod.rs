//! The “Validation” page: the simulator beside real systems and published results.

pub mod evidence;
pub mod real_systems;
pub(crate) mod texts;
