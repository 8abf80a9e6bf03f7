//! Tests of changes to a scenario.

mod random_faults;
mod switch_protocol;
