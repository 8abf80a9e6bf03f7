//! How the lab and the command line present Raft.

use super::Note;
use crate::profile::alternatives::{Aim, offer};
use crate::profile::recovery::{Mechanism, MessageRole, NoteRole, Recovery};
use crate::profile::{Coordinator, Counted, Preset, PresetValue, Profile, WriteCost};

const RECOVERY: Recovery = Recovery {
    messages: &[
        ("PreVote", MessageRole::VoteRequest),
        ("RequestVote", MessageRole::VoteRequest),
        ("PreVoteReply", MessageRole::Vote),
        ("Vote", MessageRole::Vote),
        ("Append", MessageRole::Repair(Mechanism::Log)),
        ("InstallSnapshot", MessageRole::Repair(Mechanism::Snapshot)),
    ],
    notes: &[
        (Note::BecameCandidate.name(), NoteRole::BecameCandidate),
        (Note::BecameLeader.name(), NoteRole::TookOver),
        (Note::SteppedDown.name(), NoteRole::SteppedDown),
    ],
    election_timer: Some("Election"),
    silence: &["timeout"],
    has_log: true,
    without_pre_vote: Some(("prevote", "off")),
    ..Recovery::NONE
};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("raft"),
    menu_rank: 20,
    presets: &[Preset {
        id: "raft",
        comparison_rank: Some(30),
        phrase: "Raft consensus",
        explanation: "An elected leader commits each write once a majority has stored it.",
        system: "Raft, as in etcd and Consul",
        min_replicas: 3,
        ..Preset::DEFAULT
    }],
    glossary: &[
        (
            "[term]",
            "A number that increases with each election. A term has at most one leader, and a node that sees a higher term adopts it.",
        ),
        ("[log]", "The writes, in the order in which every replica applies them."),
        (
            "[committed]",
            "An entry from the leader’s current term is committed once a majority has stored it, and so is everything before it. Every later leader has it.",
        ),
        ("applied", "The node has executed the write, so reads see it."),
    ],
    cost_rank: 50,
    write_costs: &[WriteCost {
        title: "steady leader",
        parameters: &[],
        counted: Counted::Nodes,
        formula: "2(n-1)",
        expected: |n| 2 * (n - 1),
        source: "Ongaro and Ousterhout (2014), section 5.3",
    }],
    scaled_timeouts: &[("timeout", 10), ("spread", 10), ("heartbeat", 3)],
    // A redirect would send a client across an ocean twice.
    wide_area_choices: &[("routing", "forward")],
    coordinator: Coordinator::ElectedLeader,
    drawn_timers: &["Silence", "Election"],
    election_notes: Some([Note::BecameCandidate.name(), Note::BecameLeader.name()]),
    refusal_note: Some(Note::Refused.name()),
    // A follower applies an entry when the next heartbeat says that it is committed.
    propagation_delay: Some(("heartbeat", 1)),
    advanced_parameters: &["first_leader", "announce_commits", "read_batches"],
    flaws: super::Flaw::ALL,
    replication_messages: &["Append", "InstallSnapshot"],
    alternatives: &[offer(
        Aim::FreshRead,
        ("Read at the leader", "At the leader"),
        &[("reads", PresetValue::Choice("read-index"))],
    )],
    recovery: RECOVERY,
    ..Profile::DEFAULT
};
