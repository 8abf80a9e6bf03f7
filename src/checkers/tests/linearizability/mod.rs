//! Tests the linearizability checker on registers, counters and sets.

mod cases;
mod counters_and_sets;
mod oracle;
mod orders;
mod several;
