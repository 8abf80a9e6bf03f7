//! Experiments that need many runs, and the import and export of histories.
//!
//! A run is a pure function of its scenario, so runs are independent of each other. The same code executes
//! them in a browser's web workers and on all cores from the command line. It works in small slices, and can
//! report partial results.
//!
//! | module | content |
//! |---|---|
//! | [`trial`] | plays one design for a period, and measures it. Sweeps, all modes and years are made of trials |
//! | [`sweep`] | varies one or two [parameters](sweep_parameter) over many seeds, with [`statistics`] and formulas from [`theory`] |
//! | [`design`] | resizes a cluster and keeps its replication mode, and separates a design from its faults |
//! | [`all_modes`] | replays a scenario under the main [`replication_modes`], with and without its faults |
//! | [`year`] | computes a design’s availability from its runs under every combination of failed nodes |
//! | [`fault_search`] | finds a minimal set of faults that violates a guarantee |
//! | [`literature`] | reproduces published results; [`wars`] is the model of quorums that some of them use |
//! | [`real_systems`] | compares the examples with a recording of etcd, Redis, PostgreSQL and MongoDB |
//! | [`history_check`] | checks a history from another system, and exports a run's history |
//! | [`run_file`] | writes a run as JSON |

pub mod all_modes;
pub mod design;
pub mod fault_search;
pub mod first_leader;
pub mod history_check;
pub mod literature;
pub mod real_systems;
pub mod replication_modes;
pub mod run_file;
pub mod statistics;
pub mod sweep;
pub mod sweep_parameter;
mod texts;
pub mod theory;
pub mod trial;
pub mod wars;
pub mod year;
