//! The parts of playing a scene that are the same on every stage.

pub mod bundle;
pub mod playthrough;
pub mod progress;

#[cfg(test)]
mod tests;
