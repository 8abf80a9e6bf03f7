//! How the lab presents write-all replication.

use netsplit_protocols::profile::{Coordinator, Preset, Profile};

pub(crate) static PROFILE: Profile = Profile {
    presets: &[Preset {
        id: "write-all",
        phrase: "write-all replication",
        explanation: "A fixed primary waits for every backup before it acknowledges a write.",
        system: "PostgreSQL, all standbys synchronous",
        ..Preset::DEFAULT
    }],
    coordinator: Coordinator::Primary,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
