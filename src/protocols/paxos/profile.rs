//! How the lab and the command line present Paxos.

use crate::profile::{Counted, Offered, Preset, PresetValue, Profile, Purpose, WriteCost};

const PAXOS: Preset = Preset {
    id: "paxos",
    phrase: "single-decree Paxos",
    explanation: "Any node can propose a value, and a majority chooses one for each key. Later writes to the key are refused.",
    system: "INSERT … IF NOT EXISTS in Cassandra",
    settings: &[("announce", PresetValue::Exactly(1))],
    min_replicas: 3,
    ..Preset::DEFAULT
};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("paxos"),
    menu_rank: 50,
    presets: &[PAXOS, Preset { id: "paxos-unannounced", settings: &[], offered: Offered::Never, ..PAXOS }],
    glossary: &[
        (
            "[proposer](paxos)",
            "A node that tries to get a value chosen, under a proposal number that no other node uses.",
        ),
        (
            "[acceptor](paxos)",
            "A node that votes on proposals. It rejects all numbers below the one that it has promised.",
        ),
        (
            "chosen",
            "A value is chosen once a majority of the acceptors has accepted it under the same number.",
        ),
        ("learned", "The node knows which value is chosen."),
    ],
    cost_rank: 90,
    write_costs: &[WriteCost {
        title: "one proposer",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "4(n-1)",
        expected: |n| 4 * (n - 1),
        source: "Lamport (2001), section 2.2: two phases, each a round trip",
    }],
    scaled_timeouts: &[("retry", 6)],
    purpose: Purpose::Consensus,
    flaws: super::Flaw::ALL,
    replication_messages: &["Accept", "Chosen"],
    ..Profile::DEFAULT
};
