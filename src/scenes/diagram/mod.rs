//! Plays scenes on the editable space-time diagram. `docs/author/write-a-diagram-scene.md` describes their files.
//!
//! | module | purpose |
//! |---|---|
//! | [`setup`] | the `[diagram]` tables of a scene's file |
//! | `run` | plays and measures one version of the run, and finds its handles |
//! | [`player`] | moves from beat to beat, and applies the reader's edits |
//! | `validate` | plays every goal and solution when a scene is packed |

pub mod player;
mod run;
pub mod setup;
mod texts;
pub(crate) mod validate;

pub use player::DiagramPlayer;

#[cfg(test)]
mod tests;
