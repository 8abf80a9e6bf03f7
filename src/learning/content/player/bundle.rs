//! The protocols and drawings that a WebAssembly program has for its scenes.

use netsplit_protocols::{Entry, QUORUM};

use crate::drawings::chapter1;
use crate::drawings::insets::checks;
use crate::scene::Scene;
use crate::theatre::drawing::Drawing;
use crate::theatre::recorder::Recorder;

pub struct Bundle {
    /// The name of its program.
    pub module: &'static str,
    pub(crate) protocols: &'static [Entry],
    pub drawings: &'static [&'static Drawing],
}

/// Every visitor downloads this program, so it has only what the first scene needs.
pub static START_PAGE: Bundle = Bundle {
    module: "netsplit-front",
    protocols: &[Entry { sharded: None, ..QUORUM }],
    drawings: &[&checks::DRAWING],
};

/// Plays every other scene.
pub static COURSE: Bundle =
    Bundle { module: "netsplit-course", protocols: netsplit_protocols::ALL, drawings: chapter1::DRAWINGS };

/// The course's program has the drawings of all of these. Authors add their chapters here (`docs/author/other-content.md`).
static ALL: &[&Bundle] = &[&COURSE];

pub fn all_drawings() -> Vec<&'static Drawing> {
    ALL.iter().flat_map(|bundle| bundle.drawings).copied().collect()
}

/// Whether [`START_PAGE`] can play a drawn scene.
pub fn fits_start_page(scene: &Scene) -> bool {
    let has_drawing = scene.below == &Drawing::NONE || START_PAGE.drawings.contains(&scene.below);
    has_drawing && Recorder::new(scene, START_PAGE.protocols, [], []).is_ok()
}
