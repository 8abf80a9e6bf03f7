//! Tests of the repository's own structure.

mod arrows;
mod features;
mod includes;
mod protocol_layout;
mod protocol_names;
mod views;
