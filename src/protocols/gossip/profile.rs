//! How the lab and the command line present gossip replication.

use crate::profile::alternatives::{Aim, KEEP_BOTH, KEEP_LAST, offer};
use crate::profile::recovery::{Mechanism, MessageRole, Recovery};
use crate::profile::{Counted, Offered, Preset, PresetValue, Profile, WriteCost};

const GOSSIP: Preset = Preset {
    id: "gossip",
    phrase: "gossip with CRDTs",
    explanation: "Eventually consistent: each replica applies writes locally, and the replicas merge their updates later.",
    system: "Akka Distributed Data",
    settings: &[("fan_out", PresetValue::Exactly(1))],
    ..Preset::DEFAULT
};
const EVERY_PEER: (&str, PresetValue) = ("fan_out", PresetValue::Max);
const ANTI_ENTROPY: (&str, PresetValue) = ("mode", PresetValue::Exactly(0));

const RECOVERY: Recovery = Recovery {
    messages: &[
        ("News", MessageRole::Repair(Mechanism::Merge)),
        ("Rumours", MessageRole::Repair(Mechanism::Merge)),
    ],
    ..Recovery::NONE
};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("gossip"),
    menu_rank: 40,
    presets: &[
        // With two nodes, one peer is every peer. Such a run is called gossip, so this preset comes first.
        Preset { usual_choices: &[("data", "lww-register")], ..GOSSIP },
        Preset {
            id: "multi-leader",
            comparison_rank: Some(80),
            is_multi_leader: true,
            phrase: "multi-leader (last write wins)",
            explanation: "Every node accepts writes, and passes them on later. In a conflict, the later timestamp wins.",
            system: "DynamoDB global tables",
            settings: &[EVERY_PEER, ANTI_ENTROPY, ("data", PresetValue::Exactly(0))],
            offered: Offered::FromThreeNodes,
            min_replicas: 3,
            ..Preset::DEFAULT
        },
        Preset {
            id: "multi-leader-siblings",
            is_multi_leader: true,
            phrase: "multi-leader (siblings)",
            explanation: "Every node accepts writes, and passes them on later. In a conflict, both values are kept.",
            system: "CouchDB",
            settings: &[EVERY_PEER, ANTI_ENTROPY, ("data", PresetValue::Exactly(1))],
            offered: Offered::FromThreeNodes,
            min_replicas: 3,
            ..Preset::DEFAULT
        },
        Preset {
            id: "counter",
            is_data_type: true,
            phrase: "a CRDT counter",
            explanation: "Each replica counts its own additions, and a merge keeps the higher count for each replica.",
            system: "Riak counters",
            settings: &[("data", PresetValue::Exactly(2))],
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
        Preset {
            id: "set",
            is_data_type: true,
            phrase: "a CRDT set",
            explanation: "A merge keeps every added element, unless a removal has seen that addition.",
            system: "Riak sets",
            settings: &[("data", PresetValue::Exactly(3))],
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
        Preset { id: "custom-gossip", settings: &[], offered: Offered::Never, ..GOSSIP },
    ],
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
    flaws: super::Flaw::ALL,
    replication_messages: &["News", "Rumours"],
    alternatives: &[
        offer(Aim::KeptWrite, KEEP_BOTH, &[("data", PresetValue::Choice("mv-register"))]),
        offer(Aim::OverwrittenWrite, KEEP_LAST, &[("data", PresetValue::Choice("lww-register"))]),
    ],
    recovery: RECOVERY,
    ..Profile::DEFAULT
};
