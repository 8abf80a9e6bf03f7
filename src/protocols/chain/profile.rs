//! How the lab and the command line present chain replication.

use super::{Kind, Note};
use crate::profile::recovery::{Mechanism, MessageRole, NoteRole, Recovery};
use crate::profile::{Coordinator, Counted, Preset, Profile, WriteCost};
use crate::sharded;

const RECOVERY: Recovery = Recovery {
    messages: &[(Kind::State.name(), MessageRole::Repair(Mechanism::Snapshot))],
    notes: &[
        (Note::BecameHead.name(), NoteRole::BecameHead),
        (sharded::Note::Dropped.name(), NoteRole::DroppedReplica),
    ],
    ..Recovery::NONE
};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("chain"),
    menu_rank: 45,
    presets: &[Preset {
        id: "chain",
        phrase: "chain replication",
        explanation: "A write passes through every node in turn. The last node acknowledges it and serves the reads.",
        system: "Hibari, FAWN-KV",
        ..Preset::DEFAULT
    }],
    reset_by_presets: &[("reads", "any")],
    advanced_parameters: &["repair", "suspect_after"],
    controller_choices: &[("repair", "on"), ("repair", "manual")],
    choice_for_removal: Some(("repair", "manual")),
    glossary: &[(
        "[head, tail](chain-replication)",
        "The head is the first node, and orders the writes. The tail is the last, and responds to clients.",
    )],
    cost_rank: 100,
    write_costs: &[WriteCost {
        title: "with acknowledgements",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "2(n-1)",
        expected: |n| 2 * (n - 1),
        source: "van Renesse and Schneider (2004), section 3: an update and an acknowledgement on each link",
    }],
    scaled_timeouts: &[("resend", 8)],
    coordinator: Coordinator::Head,
    flaws: super::Flaw::ALL,
    replication_messages: &[Kind::Update.name()],
    recovery: RECOVERY,
    ..Profile::DEFAULT
};
