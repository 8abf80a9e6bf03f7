//! How the lab and the command line present gossip replication.

use crate::profile::{Counted, Preset, Profile, WriteCost};

pub(crate) static PROFILE: Profile = Profile {
    menu_rank: 40,
    presets: &[Preset {
        id: "gossip",
        phrase: "gossip with CRDTs",
        explanation: "Eventually consistent: each replica updates its own copy, and the copies merge later.",
        system: "Akka Distributed Data",
        ..Preset::DEFAULT
    }],
    cost_rank: 60,
    write_costs: &[WriteCost {
        title: "anti-entropy",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "0",
        expected: |_| 0,
        source: "Demers et al. (PODC 1987): everything spreads in the background",
    }],
    propagation_delay: Some(("interval", 3)),
    ..Profile::DEFAULT
};
