//! Turns a violation into a small witness, and into a sentence that a student understands.

pub(crate) mod anomalies;
pub(crate) mod shrink;
pub(crate) mod witness_text;
