//! The results of a run: the meters, the checks and the headline.

pub(crate) mod buttons;
pub(crate) mod checks;
mod contract;
pub(crate) mod meters;
pub(crate) mod metrics;
pub(crate) mod models;
mod queries;
pub(crate) mod status;
pub(crate) mod texts;
pub(crate) mod views;
