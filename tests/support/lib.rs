//! Shared by the native tests, the swarm, the fuzzer and the benchmarks: test clusters, randomised trials, and protocols
//! with planted bugs.

pub mod cases;
pub mod checker_bench;
pub mod clusters;
pub mod durability_trials;
pub mod fault_search;
mod handover_attacker;
pub mod invariants;
pub mod join_trials;
pub mod leader_killer;
pub mod leadership;
pub mod liveness;
pub mod membership_trials;
pub mod mutants;
pub mod overload_trials;
pub mod quorum_model;
pub mod refusal_trials;
pub mod scripted;
pub mod session_trials;
pub mod sharded_trials;
pub mod textbook;
pub mod toy_protocol;
mod trial_coverage;
pub mod trials;
pub mod untrusted_input;
mod voter_restarter;
