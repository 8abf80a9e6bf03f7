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
