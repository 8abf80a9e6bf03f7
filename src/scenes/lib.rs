//! The front door without the web: scenes that people play, one idea each.
//!
//! A scene is one file under `static/scenes` ([`scene`], [`read`]): a run, people who buy seats in it, and **beats**. A beat
//! begins with a gesture or by itself, does something to the run, lets it go on until something has happened (`facts`), and says one
//! sentence. The run is real: a [`take`] plays it on the kernel, protocol and all, and records what can be seen as a [`film`]; the
//! film is shown at a speed that an eye can follow ([`pace`]).
//!
//! A [`player`] goes from beat to beat; [`talk`] says what there is to read and to press. A scene may also be played on the lab's
//! cluster: then a [`guide`] goes from beat to beat. [`picture`] makes shapes of one moment; each
//! drawing is one file under `drawings` and reads everything off the film. A [`repertoire`] is what a page carries of all this.
//!
//! The index of terms ([`terms`]) leads into all of it.

pub mod catalogue;
pub mod cluster;
pub mod course;
pub mod dialogue;
mod drawings;
pub mod markup;
mod runs;
pub mod scene;
pub mod terms;
mod texts;
pub mod theatre;

pub use dialogue::{Button, Press};
pub use scene::Scene;
pub use theatre::bundle::Bundle;
pub use theatre::player::Player;

#[cfg(test)]
mod tests;
