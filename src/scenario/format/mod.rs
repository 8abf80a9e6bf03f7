//! Reads and writes scenario files, and the document tree that scene files are read from too.

pub mod derived;
pub mod fields;
pub mod files;
pub mod plain;
pub mod read;
pub(crate) mod serde_impl;
pub mod text;
pub mod toml_tree;
pub mod tree;
pub mod upgrade;
pub(crate) mod write;
