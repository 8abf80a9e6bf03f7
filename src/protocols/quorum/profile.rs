//! How the lab and the command line present leaderless quorum replication.

use super::Note;
use crate::profile::alternatives::{Aim, KEEP_BOTH, KEEP_LAST, offer};
use crate::profile::recovery::{Mechanism, MessageRole, NoteRole, Recovery};
use crate::profile::{CostValue, Counted, Offered, Preset, PresetValue, Profile, WriteCost};

const OFF: PresetValue = PresetValue::Exactly(0);
const ONE: PresetValue = PresetValue::Exactly(1);
const MAJORITIES: (&str, &str) = ("Use majority quorums", "With majority quorums");

const RECOVERY: Recovery = Recovery {
    messages: &[
        ("Repair", MessageRole::Repair(Mechanism::ReadRepair)),
        ("Handoff", MessageRole::Repair(Mechanism::HintedHandoff)),
        ("Exchange", MessageRole::Repair(Mechanism::AntiEntropy)),
    ],
    notes: &[
        (Note::HintStored.name(), NoteRole::ChangedHints),
        (Note::HintDelivered.name(), NoteRole::ChangedHints),
        (Note::ReadRepaired.name(), NoteRole::RepairedAfterRead),
    ],
    ..Recovery::NONE
};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("quorum"),
    replication_factor: Some("n"),
    quorum_scopes: &["reads", "writes"],
    menu_rank: 30,
    presets: &[
        Preset {
            id: "local-quorum",
            phrase: "leaderless (local quorums)",
            explanation: "A request waits for a majority of the replicas at one site. Other sites may be stale.",
            system: "Cassandra with LOCAL_QUORUM",
            settings: &[("reads", ONE), ("writes", ONE)],
            offered: Offered::WithSites,
            ..Preset::DEFAULT
        },
        Preset {
            id: "quorum",
            comparison_rank: Some(40),
            phrase: "leaderless (majority quorums)",
            explanation: "Reads and writes each wait for a majority of the replicas, so they always overlap.",
            system: "Cassandra with QUORUM",
            settings: &[
                ("r", PresetValue::Majority),
                ("w", PresetValue::Majority),
                ("reads", OFF),
                ("writes", OFF),
            ],
            min_replicas: 3,
            ..Preset::DEFAULT
        },
        Preset {
            id: "one",
            comparison_rank: Some(70),
            phrase: "leaderless (R = W = 1)",
            explanation: "Eventually consistent: one replica is enough for a read or a write, so reads can be stale.",
            system: "Cassandra with ONE",
            settings: &[("r", ONE), ("w", ONE), ("reads", OFF), ("writes", OFF)],
            ..Preset::DEFAULT
        },
        Preset {
            id: "custom-quorums",
            phrase: "leaderless (custom quorums)",
            phrase_with_values: |parameter, replicas| {
                let [r, w] = ["r", "w"].map(|id| parameter(id).min(replicas));
                // The other consistency levels ignore R and W.
                (parameter("reads") == 0 && parameter("writes") == 0)
                    .then(|| format!("leaderless (R = {r}, W = {w})"))
            },
            explanation: "Any node coordinates a request. A read waits for R replicas, and a write waits for W.",
            system: "Quorums, as in Dynamo",
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
    ],
    glossary: &[
        ("[N, R, W](r-w-n)", "Each key has N replicas. A write waits for W of them, a read for R."),
        (
            "[sibling]",
            "One of several values of a key that were written concurrently. The store keeps all of them.",
        ),
        (
            "[hint](hinted-handoff)",
            "A write that a fallback node or the coordinator stores for an unreachable replica, and delivers later.",
        ),
    ],
    cost_rank: 30,
    write_costs: &[
        WriteCost {
            title: "all replicas contacted",
            parameters: &[],
            counted: Counted::Nodes,
            formula: "2(n-1)",
            expected: |n| 2 * (n - 1),
            source: "Dynamo (SOSP 2007), section 4.5",
        },
        WriteCost {
            title: "a majority contacted",
            parameters: &[("ask", CostValue::Choice("minimum")), ("w", CostValue::Count(|n| n / 2 + 1))],
            counted: Counted::Nodes,
            formula: "2(w-1)",
            expected: |n| 2 * (n / 2),
            source: "Gifford (SOSP 1979): only a quorum has to be contacted",
        },
    ],
    scaled_timeouts: &[("timeout", 8)],
    advanced_parameters: &["hints"],
    flaws: super::Flaw::ALL,
    replication_messages: &["Store", "Repair", "Handoff", "Exchange"],
    alternatives: &[
        offer(Aim::FreshRead, MAJORITIES, &[("r", PresetValue::Majority), ("w", PresetValue::Majority)]),
        offer(Aim::KeptWrite, KEEP_BOTH, &[("versions", PresetValue::Choice("vectors"))]),
        offer(Aim::KeptWrite, MAJORITIES, &[("r", PresetValue::Majority), ("w", PresetValue::Majority)]),
        offer(Aim::StaleRead, ("Try R = 1", "With R = 1"), &[("r", PresetValue::Exactly(1))]),
        offer(Aim::OverwrittenWrite, KEEP_LAST, &[("versions", PresetValue::Choice("timestamps"))]),
    ],
    recovery: RECOVERY,
    ..Profile::DEFAULT
};
