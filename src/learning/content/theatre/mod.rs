//! Plays drawn scenes: runs the simulator, records what is visible, and turns each moment into shapes.

pub(crate) mod context;
pub mod drawing;
pub(crate) mod facts;
pub mod layout;
pub mod pace;
pub mod picture;
pub mod player;
pub mod recorder;
pub mod recording;
pub mod shape;

// Authors’ own chapter programs use these paths.
pub use crate::player::{bundle, playthrough};
