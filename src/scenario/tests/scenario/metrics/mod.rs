//! Tests of the metrics, and of the explanations of results.

mod catalogue;
mod explanations;
mod special_events;
mod totals;
