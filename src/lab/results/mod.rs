//! The results of a run, and their explanations.

pub mod checks;
pub mod meters;
pub mod models;
pub mod replay;
pub mod reset;
pub mod status;
pub(crate) mod texts;

#[cfg(test)]
mod tests;

use checks::Checks;
use meters::Meters;
use models::Models;
use replay::Replay;

#[derive(Default)]
pub struct Results {
    pub meters: Meters,
    pub checks: Checks,
    pub models: Models,
    pub replay: Replay,
}
