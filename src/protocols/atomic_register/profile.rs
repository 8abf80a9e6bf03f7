//! How the lab and the command line present the atomic register.

use crate::profile::{Counted, Offered, Preset, Profile, WriteCost};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("abd"),
    presets: &[Preset {
        id: "abd",
        phrase: "atomic register (ABD)",
        explanation: "Leaderless and linearizable: a read writes its value back to a majority before it returns.",
        system: "Cassandra with QUORUM and blocking read repair",
        offered: Offered::Never,
        min_replicas: 3,
        ..Preset::DEFAULT
    }],
    cost_rank: 40,
    write_costs: &[WriteCost {
        title: "several writers",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "4(n-1)",
        expected: |n| 4 * (n - 1),
        source: "Lynch and Shvartsman (FTCS 1997): two phases, each a round trip",
    }],
    flaws: super::Flaw::ALL,
    replication_messages: &["Store"],
    ..Profile::DEFAULT
};
