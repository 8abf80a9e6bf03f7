//! How the lab and the command line present the broadcast protocol.

use netsplit_sim::observe::milestone::Order;

use crate::profile::{CostValue, Counted, Offered, Preset, PresetValue, Profile, Purpose, WriteCost};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("broadcast"),
    menu_rank: 60,
    presets: &[
        Preset {
            id: "causal-broadcast",
            phrase: "causal broadcast",
            explanation: "Each node sends its writes to all others. They deliver a write only after those that it may depend on.",
            system: "CBCAST in Isis",
            settings: &[("delivery", PresetValue::Exactly(Order::Causal as u64))],
            ..Preset::DEFAULT
        },
        Preset {
            id: "total-order-broadcast",
            phrase: "total order broadcast",
            explanation: "A sequencer numbers the writes, and every node delivers them in that order.",
            system: "SEQUENCER in JGroups",
            settings: &[("delivery", PresetValue::Exactly(Order::Total as u64))],
            ..Preset::DEFAULT
        },
        Preset {
            id: "fifo-broadcast",
            phrase: "FIFO broadcast",
            explanation: "Nodes deliver each sender’s writes in the order in which it sent them.",
            system: "one TCP connection to each node",
            settings: &[("delivery", PresetValue::Exactly(Order::Fifo as u64))],
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
        Preset {
            id: "unordered-broadcast",
            phrase: "unordered broadcast",
            explanation: "Nodes deliver writes as they arrive.",
            system: "IP multicast",
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
    ],
    glossary: &[
        (
            "deliver",
            "To pass a received message to the application. Here, the node applies the write to its copy.",
        ),
        ("hold-back queue", "The messages that a node has received, but may not deliver yet."),
        (
            "[happened-before]",
            "One event happened before another if local steps and messages lead from the first to the second.",
        ),
        ("[sequencer](total-order-broadcast)", "The node that numbers the messages under total order."),
    ],
    lab_choices: &[("retransmit", "on")],
    scaled_timeouts: &[("resend", 4)],
    cost_rank: 80,
    write_costs: &[
        WriteCost {
            title: "causal order",
            parameters: &[],
            counted: Counted::Nodes,
            formula: "n-1",
            expected: |n| n - 1,
            source: "Birman, Schiper and Stephenson (1991), section 5.1",
        },
        WriteCost {
            title: "total order, via n1",
            parameters: &[("delivery", CostValue::Choice("total"))],
            counted: Counted::Nodes,
            formula: "n-1",
            expected: |n| n - 1,
            source: "Défago, Schiper and Urbán (2004), section 4.1",
        },
    ],
    purpose: Purpose::Broadcast,
    flaws: super::Flaw::ALL,
    replication_messages: &["Broadcast"],
    ..Profile::DEFAULT
};
