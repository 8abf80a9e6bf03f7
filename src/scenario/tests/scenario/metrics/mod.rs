//! Tests of the metrics, and of the explanations of results.

mod explanations;
mod special_events;
mod totals;
