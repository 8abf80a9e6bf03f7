//! The drawings, one file each: from a moment of a run to shapes.

pub(crate) mod chapter1;
pub(crate) mod insets;
pub(crate) mod props;
mod texts;
