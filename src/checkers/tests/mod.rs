//! Tests the checkers against known verdicts, against brute force, and against each other.

mod brute_force;
mod cases;
mod causal;
mod causal_sets;
mod counters_and_sets;
mod explanations;
mod files;
mod final_reads;
mod following;
mod foreign;
mod formats;
mod guarantees;
mod lattice;
mod lost_writes;
mod oracle;
mod orders;
mod planted;
mod read_atomic;
mod recordings;
mod saved_files;
mod sequential;
mod several;
mod shards;
mod staleness;
mod untimed;
mod user_files;
