//! Changes of a protocol's settings that the lab may offer while a key is watched. It offers one only after a replay has
//! shown the change to have its aim.

/// The effect that a replay has to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Aim {
    FreshRead,
    KeptWrite,
    /// This and the next are experiments, for a run in which nothing went wrong.
    StaleRead,
    OverwrittenWrite,
}

#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Setting {
    Choice(&'static str),
    Count(u64),
    /// A majority of a key's replicas.
    Majority,
    /// The highest value that the parameter allows.
    Max,
}

#[derive(Debug)]
#[non_exhaustive]
pub struct Alternative {
    pub aim: Aim,
    /// The text of its button.
    pub label: &'static str,
    /// The start of the sentence that states its price.
    pub phrase: &'static str,
    /// Values by parameter id.
    pub settings: &'static [(&'static str, Setting)],
}

const fn offer(
    aim: Aim,
    (label, phrase): (&'static str, &'static str),
    settings: &'static [(&'static str, Setting)],
) -> Alternative {
    Alternative { aim, label, phrase, settings }
}

const KEEP_BOTH: (&str, &str) = ("Keep both values", "With siblings");
const KEEP_LAST: (&str, &str) = ("Keep the last write", "With last write wins");
const MAJORITIES: (&str, &str) = ("Use majority quorums", "With majority quorums");

const PRIMARY_BACKUP: &[Alternative] = &[
    offer(
        Aim::FreshRead,
        ("Use a session token", "With a session token"),
        &[("reads", Setting::Choice("session"))],
    ),
    offer(
        Aim::FreshRead,
        ("Read at the primary", "At the primary"),
        &[("reads", Setting::Choice("primary"))],
    ),
    offer(
        Aim::KeptWrite,
        ("Wait for the backups", "With synchronous replication"),
        &[("acks", Setting::Max)],
    ),
];

const QUORUM: &[Alternative] = &[
    offer(Aim::FreshRead, MAJORITIES, &[("r", Setting::Majority), ("w", Setting::Majority)]),
    offer(Aim::KeptWrite, KEEP_BOTH, &[("versions", Setting::Choice("vectors"))]),
    offer(Aim::KeptWrite, MAJORITIES, &[("r", Setting::Majority), ("w", Setting::Majority)]),
    offer(Aim::StaleRead, ("Try R = 1", "With R = 1"), &[("r", Setting::Count(1))]),
    offer(Aim::OverwrittenWrite, KEEP_LAST, &[("versions", Setting::Choice("timestamps"))]),
];

const GOSSIP: &[Alternative] = &[
    offer(Aim::KeptWrite, KEEP_BOTH, &[("data", Setting::Choice("mv-register"))]),
    offer(Aim::OverwrittenWrite, KEEP_LAST, &[("data", Setting::Choice("lww-register"))]),
];

const RAFT: &[Alternative] = &[offer(
    Aim::FreshRead,
    ("Read at the leader", "At the leader"),
    &[("reads", Setting::Choice("read-index"))],
)];

/// The alternatives of the protocol with this id, the cheapest first.
pub fn of(protocol: &str) -> &'static [Alternative] {
    match protocol {
        "primary-backup" => PRIMARY_BACKUP,
        "quorum" => QUORUM,
        "gossip" => GOSSIP,
        "raft" => RAFT,
        _ => &[],
    }
}
