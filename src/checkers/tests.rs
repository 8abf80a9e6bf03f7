//! The checkers against known verdicts, against a checker that tries everything, and against each other.

mod brought;
mod building;
mod cases;
mod causal;
mod ending;
mod files;
mod following;
mod force;
mod foreign;
mod formats;
mod guarantees;
mod lattice;
mod oracle;
mod orders;
mod planted;
mod recordings;
mod sequential;
mod several;
mod shards;
mod staleness;
mod together;
mod untimed;
