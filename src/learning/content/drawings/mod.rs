//! The drawings of the scenes, one file each. A drawing is a function from a [`crate::theatre::context::DrawContext`] to
//! shapes.
//!
//! The drawings use the vocabulary of the story: a shop is a node, a seat is a key, a cable is a link, and a person is a
//! client.

pub(crate) mod chapter1;
pub(crate) mod insets;
pub(crate) mod props;
mod retired;
mod texts;
