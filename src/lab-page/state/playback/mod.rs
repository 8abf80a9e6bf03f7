//! The time bar, bookmarks and branches.

pub(crate) mod bookmarks;
mod marks;
pub(crate) mod texts;
pub(crate) mod time_bar;
