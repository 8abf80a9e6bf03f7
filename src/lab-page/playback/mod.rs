//! The time bar, bookmarks and branches.

pub(crate) mod bookmarks;
pub(crate) mod texts;
pub(crate) mod time_bar;
