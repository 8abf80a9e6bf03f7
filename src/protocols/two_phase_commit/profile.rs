//! How the lab and the command line present two-phase commit.

use super::Note;
use crate::profile::recovery::{NoteRole, Recovery};
use crate::profile::{Coordinator, Counted, Offered, Preset, Profile, WriteCost};

const RECOVERY: Recovery = Recovery { notes: &[(Note::InDoubt.name(), NoteRole::InDoubt)], ..Recovery::NONE };

pub(crate) static PROFILE: Profile = Profile {
    term: Some("two-phase-commit"),
    presets: &[Preset {
        id: "two-phase-commit",
        phrase: "two-phase commit",
        explanation: "Keys aren’t replicated. A write to several nodes commits on all of them or on none.",
        system: "PostgreSQL’s prepared transactions",
        offered: Offered::Never,
        ..Preset::DEFAULT
    }],
    cost_rank: 70,
    write_costs: &[WriteCost {
        title: "over two nodes",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "4",
        expected: |_| 4,
        source: "Mohan et al. (TODS 1986): four for each participant",
    }],
    coordinator: Coordinator::KeyOwner,
    drawn_timers: &["Votes", "Verdict"],
    flaws: super::Flaw::ALL,
    recovery: RECOVERY,
    ..Profile::DEFAULT
};
