//! Tests the checkers against known verdicts, against brute force, and against each other.

mod explanations;
mod following;
mod linearizability;
mod lost_writes;
mod planted;
mod recorded;
mod shards;
mod weak_models;
