//! Sources of faults other than single [actions](crate::action): random plans, random hardware failures, and edits of
//! individual messages and timers.

pub mod edit;
pub mod plan;
pub mod random_failures;
