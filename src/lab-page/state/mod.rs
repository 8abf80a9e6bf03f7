//! The parts that all components share: the browser, the widgets, the time bar and the workers.

pub(crate) mod browser;
pub(crate) mod playback;
pub(crate) mod widgets;
pub(crate) mod worker;
