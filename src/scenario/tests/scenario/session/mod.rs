//! Tests of playing a scenario, moving through it and inspecting it.

mod code_trace;
mod edits;
mod inspection;
mod live_steps;
mod replay;
mod roles;
mod step_effects;
mod stepping;
mod storage;
mod thinning;
