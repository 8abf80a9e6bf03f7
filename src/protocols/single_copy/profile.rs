//! How the lab and the command line present the single copy.

use crate::profile::{Coordinator, Counted, Offered, Preset, Profile, WriteCost};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("single"),
    presets: &[Preset {
        id: "single",
        phrase: "no replication",
        explanation: "Each key is on a single node, so it is unavailable while that node is down.",
        system: "A standalone PostgreSQL server",
        offered: Offered::Never,
        min_replicas: 1,
        ..Preset::DEFAULT
    }],
    cost_rank: 10,
    write_costs: &[WriteCost {
        title: "no replication",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "0",
        expected: |_| 0,
        source: "there are no replicas to update",
    }],
    coordinator: Coordinator::OnlyReplica,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
