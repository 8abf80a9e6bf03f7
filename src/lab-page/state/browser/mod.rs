//! The browser's APIs, and its pointer, touch and keyboard events.

pub(crate) mod diagram_input;
pub(crate) mod double_click;
pub(crate) mod pinch;
pub(crate) mod platform;
pub(crate) mod texts;
pub(crate) mod touch;
