//! How the lab and the command line present Byzantine masking quorums.

use crate::profile::{Coordinator, Offered, Preset, Profile, WriteQuorum};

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
    write_quorum: |parameter, replicas| {
        // Fewer than a third of the replicas may be Byzantine if values are signed, and otherwise fewer than
        // a quarter.
        let count = match parameter("values") {
            1 => usize::midpoint(replicas, (replicas - 1) / 3) + 1,
            _ => replicas / 2 + (replicas - 1) / 4 + 1,
        };
        WriteQuorum::Replicas { count, rounds: 2 }
    },
    why_not_guaranteed: super::contract::why_not_guaranteed,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
