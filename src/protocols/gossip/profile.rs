//! How the lab and the command line present gossip replication.

use crate::profile::{Counted, Preset, Profile, WriteCost};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("gossip"),
    menu_rank: 40,
    presets: &[Preset {
        id: "gossip",
        phrase: "gossip with CRDTs",
        explanation: "Eventually consistent: each replica applies writes locally, and the replicas merge their updates later.",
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
    merges_states: true,
    why_not_guaranteed: super::contract::why_not_guaranteed,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
