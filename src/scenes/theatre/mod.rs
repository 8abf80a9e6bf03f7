//! Plays drawn scenes: runs the simulator, records what is visible, and turns each moment into shapes.

pub mod bundle;
pub(crate) mod context;
pub mod drawing;
pub(crate) mod facts;
pub mod layout;
pub mod pace;
pub mod picture;
pub mod player;
pub mod playthrough;
pub mod recorder;
pub mod recording;
pub mod shape;
