//! The “Validation” page.

pub(crate) mod evidence;
pub(crate) mod texts;
