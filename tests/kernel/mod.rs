//! Tests of the simulation kernel, `netsplit_sim`.

mod basics;
mod determinism;
mod edits;
mod faults;
mod line_marks;
mod lost_writes;
