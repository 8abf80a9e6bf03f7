//! The teaching content without the web: scenes, the glossary and lesson plans.
//!
//! A scene is a file in `static/chapters` with a run and a list of **beats**. A beat waits for a cue, acts on the run, lets it
//! continue until a condition holds, and shows one sentence. A scene is drawn with shops and people, or played on a
//! space-time diagram, or played on the lab's cluster as a guided run. All use the real simulator and protocols.
//!
//! ```text
//! press -> Player -> Recorder -> Recording (snapshots) -> drawing -> Picture (shapes)
//! ```
//!
//! | module | purpose |
//! |---|---|
//! | [`scene`] | a scene as plain data; reading, validating and packing scene files |
//! | [`chapters`] | the chapters, their sections, and each scene's card and address |
//! | [`player`] | the rules that move from beat to beat, going back, and the bundles of protocols |
//! | [`dialogue`] | the current sentence and buttons, for all kinds of scenes |
//! | [`theatre`] | plays a drawn scene, records it, and lays out its picture |
//! | `drawings` | turn a snapshot into shapes, one file each |
//! | [`faces`] | the heads of the cast, which the lab draws too |
//! | [`figures`] | shops, server cards and people for other pages' pictures |
//! | [`diagram`] | plays a scene on the editable space-time diagram |
//! | [`slider`] | plays a scene with one slider, whose stops are runs |
//! | [`cluster`] | plays a guided run on the lab's cluster |
//! | [`catalogue`] | thumbnails, a presenter's slides and embedding snippets |
//! | [`runs`] | the scenario files in `static/runs` that terms and lessons refer to |
//! | [`terms`] | the glossary |
//! | [`search`] | the site's search |
//! | [`course`] | the lesson plans |

pub mod catalogue;
pub mod chapters;
pub mod cluster;
pub mod course;
pub mod diagram;
pub mod dialogue;
mod drawings;
pub mod figures;
pub mod player;
pub mod runs;
pub mod scene;
pub mod search;
pub mod slider;
pub mod terms;
mod texts;
pub mod theatre;

pub use dialogue::{Button, Press};
pub use netsplit_geometry::faces;
pub use netsplit_scenario::describe::markup;
pub use player::bundle::Bundle;
pub use player::playthrough::Performer;
pub use scene::Scene;
pub use theatre::player::Player;

#[cfg(test)]
mod tests;
