//! How the lab and the command line present write-all replication.

use netsplit_protocols::profile::{Coordinator, Counted, Preset, Profile, WriteCost};

pub(crate) static PROFILE: Profile = Profile {
    presets: &[Preset {
        id: "write-all",
        phrase: "write-all replication",
        explanation: "A fixed primary waits for every backup before it acknowledges a write.",
        system: "PostgreSQL, all standbys synchronous",
        ..Preset::DEFAULT
    }],
    glossary: &[(
        "[primary, backup](primary-backup)",
        "The primary accepts all writes and sends them to the backups.",
    )],
    write_costs: &[WriteCost {
        title: "all backups",
        parameters: &[],
        counted: Counted::Client,
        formula: "2n",
        expected: |n| 2 * n,
        source: "Distributed systems for fun and profit, chapter 4",
    }],
    scaled_timeouts: &[("resend", 4)],
    coordinator: Coordinator::Primary,
    why_not_guaranteed: super::contract::why_not_guaranteed,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
