//! Plays scenes on the editable space-time diagram. `docs/author/scene-reference.md` describes their files.
//!
//! | module | purpose |
//! |---|---|
//! | [`setup`] | the `[diagram]` tables of a scene's file |
//! | `run` | plays one version of the run, and finds its handles |
//! | `measures` | measures that run |
//! | `chart` | plays the runs of a chart |
//! | `hint` | derives a hint from a goal's solution |
//! | [`player`] | moves from beat to beat, and applies the reader's edits |
//! | [`puzzle`] | a puzzle on its own, and the edits that it allows |
//! | [`sheet`] | the picture at one moment |
//! | [`lab_link`] | the diagram's settings in a link to the lab |
//! | `validate` | plays every goal and solution when a scene is packed |

mod chart;
mod hint;
pub mod lab_link;
mod marks;
mod measures;
pub mod player;
pub mod puzzle;
mod run;
pub mod setup;
pub mod sheet;
mod texts;
pub(crate) mod validate;

pub use player::DiagramPlayer;

#[cfg(test)]
mod tests;
