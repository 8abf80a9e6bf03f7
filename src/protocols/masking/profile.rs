//! How the lab and the command line present Byzantine masking quorums.

use crate::profile::{Coordinator, Offered, Preset, Profile};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("masking"),
    menu_rank: 80,
    presets: &[Preset {
        id: "masking",
        phrase: "Byzantine quorums",
        explanation: "A client accepts a value only if more replicas report it than can be faulty.",
        system: "Phalanx, a research system",
        offered: Offered::FromThreeNodes,
        ..Preset::DEFAULT
    }],
    coordinator: Coordinator::Client,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
