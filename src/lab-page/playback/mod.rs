//! The time bar, bookmarks and branches.

pub(crate) mod bookmarks;
pub(crate) mod time_bar;
