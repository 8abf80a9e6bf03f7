//! Turns the bytes of a file into [`text`], and reads and writes [`csv`].

pub mod csv;
pub mod text;
