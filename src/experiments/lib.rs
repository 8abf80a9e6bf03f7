//! Many runs: what one run can't tell.
//!
//! A run is a pure function of its scenario, so a thousand runs are a thousand independent calls: the same code does
//! them in a worker of the browser and on all cores of the command line, in slices, and hands out what it has so far.
//!
//! | module | content |
//! |---|---|
//! | [`sweep`] | varies one or two [parameters](sweep_parameter) over many seeds, with [`statistics`] and formulas from [`theory`] |
//! | [`fault_search`] | finds a minimal set of faults that violates a guarantee |
//! | [`literature`] | reproduces published results; [`wars`] is the model of quorums that some of them use |
//! | [`history_check`] | checks a history from another system, and exports a run's history |
//! | [`run_file`] | writes a run as JSON |

pub mod fault_search;
pub mod history_check;
pub mod literature;
pub mod run_file;
pub mod statistics;
pub mod sweep;
pub mod sweep_parameter;
mod texts;
pub mod theory;
pub mod wars;

// Earlier paths, for programs outside this repository.
#[doc(hidden)]
pub use {fault_search as hunt, history_check as files, sweep_parameter as knob};
