//! What every component rests on: the browser, the widgets, the time bar and unfinished work.

pub(crate) mod browser;
pub(crate) mod playback;
pub(crate) mod widgets;
pub(crate) mod worker;
