//! Tests of the scenario crate through its public interface. `generate` makes their random scenarios.

mod clusters;
mod edit;
mod format;
mod generate;
mod metrics;
mod request_trace;
mod session;
