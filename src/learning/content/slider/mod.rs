//! Plays scenes in which the reader moves one slider, and each stop is a run. `docs/author/scene-reference.md` describes their files.
//!
//! | module | purpose |
//! |---|---|
//! | [`setup`] | the `[slider]` tables of a scene's file |
//! | [`plot`] | the plots and the bar, with their scales and units |
//! | [`readings`] | measures every stop when a scene is packed |
//! | [`player`] | moves the slider, and goes from beat to beat |
//! | [`pane`] | plays the current stop's run in a loop |
//! | [`servers`], [`shards`] | the two pictures of that run |
//! | `validate` | checks the claims, captions and predictions |

pub mod pane;
pub mod player;
pub mod plot;
pub mod readings;
pub mod servers;
pub mod setup;
pub mod shards;
mod texts;
pub(crate) mod validate;

pub use player::SliderPlayer;

#[cfg(test)]
pub(crate) mod tests;
