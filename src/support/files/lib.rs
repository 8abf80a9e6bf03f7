//! What all readers and writers of files share: turning bytes into [`text`], and [`csv`].

pub mod csv;
pub mod text;
