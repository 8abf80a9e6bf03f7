//! How the lab and the command line present primary-backup replication.

use super::{FailoverMode, Kind, Note, ReadAt};
use crate::profile::alternatives::{Aim, offer};
use crate::profile::recovery::{Mechanism, MessageRole, NoteRole, Recovery};
use crate::profile::{Coordinator, CostValue, Counted, Offered, Preset, PresetValue, Profile, WriteCost};
use crate::sharded;

const OFF: PresetValue = PresetValue::Exactly(0);
const ONE: PresetValue = PresetValue::Exactly(1);
const SESSION: PresetValue = PresetValue::Exactly(ReadAt::Session as u64);

const RECOVERY: Recovery = Recovery {
    messages: &[
        (Kind::Prepare.name(), MessageRole::VoteRequest),
        (Kind::Promise.name(), MessageRole::Vote),
        (Kind::Stale.name(), MessageRole::Vote),
        (Kind::Append.name(), MessageRole::Repair(Mechanism::Log)),
        (Kind::Snapshot.name(), MessageRole::Repair(Mechanism::Snapshot)),
    ],
    notes: &[
        (Note::Suspects.name(), NoteRole::Suspected),
        (Note::Stands.name(), NoteRole::BecameCandidate),
        (Note::Leads.name(), NoteRole::TookOver),
        (Note::SteppedDown.name(), NoteRole::SteppedDown),
        (sharded::Note::Dropped.name(), NoteRole::DroppedReplica),
    ],
    silence: &["heartbeat", "suspect_after"],
    has_log: true,
    automatic_failover: Some(("failover", "automatic")),
    ..Recovery::NONE
};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("primary-backup"),
    menu_rank: 10,
    presets: &[
        Preset {
            id: "in-sync",
            phrase: "replication to an in-sync set",
            explanation: "The primary waits for every backup that keeps up. A controller takes the others out of the set.",
            system: "Kafka",
            settings: &[("in_sync", ONE)],
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
        Preset {
            id: "controller-failover",
            phrase: "asynchronous with failover",
            explanation: "A controller replaces a failed primary, so unreplicated writes can be lost.",
            system: "Redis Cluster",
            settings: &[("acks", OFF), ("failover", PresetValue::Exactly(FailoverMode::Controller as u64))],
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
        Preset {
            id: "synchronous",
            comparison_rank: Some(10),
            phrase: "synchronous replication",
            explanation: "The primary waits for every backup before it acknowledges a write.",
            system: "PostgreSQL, all standbys synchronous",
            settings: &[("acks", PresetValue::Max)],
            ..Preset::DEFAULT
        },
        Preset {
            id: "asynchronous",
            phrase: "asynchronous replication",
            explanation: "The primary replies immediately, replicates later, and serves every read.",
            system: "PostgreSQL, asynchronous",
            settings: &[("acks", OFF), ("failover", OFF), ("reads", OFF)],
            ..Preset::DEFAULT
        },
        Preset {
            id: "read-replicas",
            comparison_rank: Some(60),
            phrase: "asynchronous with read replicas",
            explanation: "Eventually consistent: backups serve reads too, so reads can be stale.",
            system: "PostgreSQL with hot standbys",
            settings: &[("acks", OFF), ("failover", OFF), ("reads", ONE)],
            ..Preset::DEFAULT
        },
        Preset {
            id: "session-tokens",
            phrase: "read replicas with session tokens",
            explanation: "A backup serves a read only if it has every write that the client has made or seen.",
            system: "Cosmos DB’s regions, session consistency",
            settings: &[("acks", OFF), ("failover", OFF), ("reads", SESSION)],
            ..Preset::DEFAULT
        },
        Preset {
            id: "unconfirmed-reads",
            phrase: "asynchronous replication",
            explanation: "The primary replies immediately, replicates later, and serves every read.",
            system: "PostgreSQL, asynchronous",
            settings: &[("acks", OFF), ("failover", OFF)],
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
        // A single backup has no majority for a failover.
        Preset {
            id: "failover",
            comparison_rank: Some(50),
            phrase: "asynchronous with failover",
            explanation: "A backup replaces a failed primary automatically, so unreplicated writes can be lost.",
            system: "Redis with Sentinel",
            settings: &[("acks", OFF), ("failover", ONE)],
            // A Redis master serves reads by itself.
            usual_choices: &[("reads", "unconfirmed")],
            offered: Offered::FromThreeNodes,
            min_replicas: 3,
            ..Preset::DEFAULT
        },
        // With a single backup, this would be synchronous replication.
        Preset {
            id: "semisynchronous",
            comparison_rank: Some(20),
            phrase: "semisynchronous replication",
            explanation: "The primary waits for one backup, whichever is fastest.",
            system: "MySQL, semisynchronous without its timeout",
            settings: &[("acks", ONE)],
            offered: Offered::FromThreeNodes,
            min_replicas: 3,
            ..Preset::DEFAULT
        },
        Preset {
            id: "some-backups",
            phrase: "semisynchronous replication",
            explanation: "The primary waits for some of the backups, but not for all of them.",
            system: "MySQL, semisynchronous without its timeout",
            offered: Offered::Never,
            ..Preset::DEFAULT
        },
    ],
    glossary: &[
        (
            "[primary, backup](primary-backup)",
            "The primary accepts all writes and sends them to the backups in order.",
        ),
        (
            "[epoch]",
            "A number that increases with each new primary. A node that learns of a higher epoch stops following the old primary.",
        ),
    ],
    cost_rank: 20,
    write_costs: &[
        WriteCost {
            title: "asynchronous",
            parameters: &[("acks", CostValue::Count(|_| 0))],
            counted: Counted::Request,
            formula: "n",
            expected: |n| n,
            source: "Distributed systems for fun and profit, chapter 4",
        },
        WriteCost {
            title: "synchronous",
            parameters: &[("acks", CostValue::Count(|n| n - 1))],
            counted: Counted::Client,
            formula: "2n",
            expected: |n| 2 * n,
            source: "Distributed systems for fun and profit, chapter 4",
        },
    ],
    // Only one preset names each of these choices, so the others must not inherit them.
    reset_by_presets: &[
        ("reads", "any"),
        ("reads", "session"),
        ("reads", "unconfirmed"),
        ("reads", "uncommitted"),
        ("failover", "controller"),
        ("in_sync", "on"),
    ],
    dependent_parameters: &[
        ("epochs", "failover"),
        ("detector", "failover"),
        ("suspect_after", "failover"),
        ("heartbeat", "failover"),
        ("phi", "detector"),
    ],
    advanced_parameters: &[
        "without_majority",
        "demotion",
        "demote_after",
        "key_locks",
        "apply_delay",
        "ack_after",
        "in_sync",
        "min_in_sync",
        "max_lag",
        "unclean_election",
    ],
    controller_choices: &[("failover", "controller"), ("in_sync", "on")],
    session_choices: &[("reads", "session")],
    scaled_timeouts: &[("suspect_after", 8), ("heartbeat", 2), ("resend", 4)],
    coordinator: Coordinator::Primary,
    election_notes: Some([Note::Stands.name(), Note::Leads.name()]),
    flaws: super::Flaw::ALL,
    replication_messages: &[Kind::Append.name(), Kind::Snapshot.name()],
    alternatives: &[
        offer(
            Aim::FreshRead,
            ("Use a session token", "With a session token"),
            &[("reads", PresetValue::Choice("session"))],
        ),
        offer(
            Aim::FreshRead,
            ("Read at the primary", "At the primary"),
            &[("reads", PresetValue::Choice("primary"))],
        ),
        offer(
            Aim::KeptWrite,
            ("Wait for the backups", "With synchronous replication"),
            &[("acks", PresetValue::Max)],
        ),
    ],
    recovery: RECOVERY,
    ..Profile::DEFAULT
};
