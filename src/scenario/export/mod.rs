//! Writes a run in formats for other tools.

pub mod shiviz;
pub mod timeline;
pub mod transcript;
