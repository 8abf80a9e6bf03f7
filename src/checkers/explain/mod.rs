//! Turns a violation into a small witness, and into a sentence that a student understands.
//!
//! | module | content |
//! |---|---|
//! | [`anomalies`] | recognises the common violations of linearizability, such as a stale read |
//! | [`shrink`] | finds a minimal set of contradictory responses when no common anomaly applies |
//! | [`witness_text`] | formats the operations, values and times that the sentences mention |

pub(crate) mod anomalies;
pub(crate) mod shrink;
pub(crate) mod witness_text;
