//! The protocols and drawings that are compiled into one WebAssembly module. A scene's page loads only the first bundle that
//! can play it, so a new chapter adds nothing to the pages of the others.

use netsplit_protocols::{
    ATOMIC_REGISTER, BROADCAST, CHAIN, Entry, GOSSIP, LOCK, MASKING, PAXOS, PRIMARY_BACKUP, QUORUM, RAFT,
    SINGLE_COPY, TWO_PHASE_COMMIT,
};
use netsplit_scenario::Problem;
use netsplit_scenario::format::tree::{Tree, field, text_field};

use crate::drawings::chapter1;
use crate::scene::{Scene, Stage};
use crate::theatre::drawing::Drawing;
use crate::theatre::recorder::Recorder;

pub struct Bundle {
    /// The name of its program in `src/learning/scenes-page/Cargo.toml`.
    pub module: &'static str,
    pub(crate) protocols: &'static [Entry],
    pub drawings: &'static [&'static Drawing],
}

pub static START_PAGE: Bundle =
    Bundle { module: "netsplit-front", protocols: &[Entry { sharded: None, ..QUORUM }], drawings: &[] };

pub static CHAPTER_1: Bundle = Bundle {
    module: "netsplit-chapter1",
    protocols: &[QUORUM, GOSSIP, SINGLE_COPY, PRIMARY_BACKUP, ATOMIC_REGISTER],
    drawings: chapter1::DRAWINGS,
};

/// For the diagram scenes whose protocol isn't in [`LEADERLESS_DIAGRAMS`].
pub static DIAGRAMS: Bundle = Bundle {
    module: "netsplit-diagrams",
    protocols: &[
        Entry { sharded: None, ..SINGLE_COPY },
        Entry { sharded: None, ..PRIMARY_BACKUP },
        Entry { sharded: None, ..RAFT },
        TWO_PHASE_COMMIT,
        PAXOS,
        Entry { sharded: None, ..CHAIN },
        LOCK,
    ],
    drawings: &[],
};

pub static LEADERLESS_DIAGRAMS: Bundle = Bundle {
    module: "netsplit-leaderless",
    protocols: &[
        Entry { sharded: None, ..QUORUM },
        Entry { sharded: None, ..ATOMIC_REGISTER },
        Entry { sharded: None, ..GOSSIP },
        BROADCAST,
    ],
    drawings: &[],
};

pub static SLIDER: Bundle = Bundle {
    module: "netsplit-slider",
    protocols: &[SINGLE_COPY, Entry { sharded: None, ..QUORUM }, MASKING],
    drawings: &[],
};

/// The smallest first. Only the command line and the site's generator may use this list, because it links everything.
static ALL: [&Bundle; 2] = [&START_PAGE, &CHAPTER_1];

pub fn all_drawings() -> Vec<&'static Drawing> {
    ALL.iter().flat_map(|bundle| bundle.drawings).copied().collect()
}

/// The bundle with the protocol that a diagram scene begins with.
pub fn for_diagram(scene: &Scene) -> &'static Bundle {
    let protocol = field(&scene.run, "protocol").cloned().map(Tree::from);
    let name = protocol.as_ref().and_then(|protocol| text_field(protocol, "name"));
    let is_leaderless = LEADERLESS_DIAGRAMS.protocols.iter().any(|entry| Some((entry.about)().id) == name);
    if is_leaderless { &LEADERLESS_DIAGRAMS } else { &DIAGRAMS }
}

/// The first bundle that can play a drawn scene, or the reasons why the last one can't.
pub fn for_scene(scene: &Scene) -> Result<&'static Bundle, Vec<Problem>> {
    match scene.stage {
        Stage::Diagram => return Ok(for_diagram(scene)),
        Stage::Slider => return Ok(&SLIDER),
        Stage::Theatre | Stage::Cluster => {}
    }
    let mut problems = Vec::new();
    for bundle in
        ALL.iter().filter(|bundle| scene.below == &Drawing::NONE || bundle.drawings.contains(&scene.below))
    {
        match Recorder::new(scene, bundle.protocols, [], []) {
            Ok(_) => return Ok(bundle),
            Err(found) => problems = found,
        }
    }
    Err(problems)
}
