//! The settings of primary/backup replication.

use netsplit_sim::layout::Routing;

use super::Flaw;
use crate::parts::detector::Rule;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// How many backups must acknowledge a write. With 0, replication is asynchronous: writes are fast, but reads at a
        /// backup may be stale. With all backups, it is synchronous: each write waits for the slowest one.
        acks: u16 = other_replicas("Required backup acks", 0, 1),
        /// The primary has the latest value. With automatic failover, it first confirms with a majority that it is still the
        /// primary. A backup may be closer, but its data can be stale. With a session token, a backup forwards the read if it
        /// is missing a write that the client has made or read. An uncommitted read also sees writes that aren’t acknowledged yet.
        reads: ReadAt = choice("Read mode", ReadAt::Primary),
        /// How long the primary waits for an acknowledgement before it sends the entries again.
        resend: Span = time("Retransmit interval", ms(1)..=seconds(10), ms(200)),
        /// A backup either forwards a request to the primary or redirects the client to it.
        routing: Routing = choice("Request routing", Routing::Forward),
        /// When the primary fails, either you promote a backup or the backups detect the failure and replace it
        /// automatically. That needs a majority of the replicas. A controller can replace it even if only one backup is left,
        /// as long as the controller has a majority.
        failover: FailoverMode = choice("Failover", FailoverMode::Manual),
        /// With epochs, a new primary needs votes from a majority, and backups reject the old one. Without epochs, there can
        /// be two primaries at the same time (split brain).
        epochs: Epochs = choice("Epochs", Epochs::On),
        /// A fixed timeout suspects a node when its heartbeat is late. Phi accrual learns how late heartbeats usually are,
        /// and suspects a node when the delay is unusual.
        detector: DetectorKind = choice("Failure detector", DetectorKind::Timeout),
        /// How late a heartbeat can be before the fixed timeout suspects its sender.
        suspect_after: Span = time("Failure timeout", ms(5)..=seconds(60), ms(200)),
        /// How late a heartbeat must be to raise suspicion. 1 gives about one false alarm in 10 heartbeats, and 2 gives one
        /// in 100.
        phi: u64 = count("Phi threshold", 1..=16, 8),
        /// How often nodes send each other heartbeats. It applies only with automatic failover or a controller.
        heartbeat: Span = time("Heartbeat interval", ms(1)..=seconds(10), ms(50)),
        /// A primary that steps down when it loses contact with a majority accepts fewer writes that will be lost. With a
        /// controller, it refuses writes and primary reads until it hears the controller again. Otherwise this needs automatic failover and epochs.
        without_majority: WithoutMajority = choice("Primary without a majority", WithoutMajority::Continues),
        /// With manual demotion, a replaced primary keeps serving its clients until you demote it, or it is asked to vote. It
        /// applies only with epochs.
        demotion: Demotion = choice("Demotion of a replaced primary", Demotion::Automatic),
        /// With automatic demotion, how long a replaced primary keeps serving after it is back in contact.
        demote_after: Span = time("Demotion delay", ms(0)..=seconds(60), ms(0)),
        /// With locks, a write waits until the previous write to its key is acknowledged, so a hot key takes one write per
        /// round trip.
        key_locks: bool = switch("Key locks", false),
        /// How long after flushing a write to disk a backup applies it. Reads at the backup miss the write until then.
        apply_delay: Span = time("Apply delay", ms(0)..=seconds(60), ms(0)),
        /// Acknowledging after the flush makes a write durable. Acknowledging after the apply also makes it visible at that
        /// backup.
        ack_after: AckAfter = choice("Backup acknowledgement", AckAfter::Flush),
        /// A write waits for every backup that is in sync, instead of a fixed number. A controller takes lagging backups out
        /// of the set, and promotes only those in it.
        in_sync: bool = switch("In-sync set", false),
        /// The primary refuses writes while the in-sync set, including itself, is smaller than this.
        min_in_sync: u16 = replicas("Minimum in-sync replicas", 1, 1),
        /// How far a backup can fall behind before the primary has it taken out of the in-sync set.
        max_lag: Span = time("Maximum lag", ms(5)..=seconds(60), ms(200)),
        /// If no in-sync replica is running, the controller promotes another one. That restores service, but can lose
        /// acknowledged writes.
        unclean_election: bool = switch("Unclean election", false),
        ..Flaw
    }
}

choices! {
    pub enum ReadAt {
        Primary = "primary" | "primary",
        Any = "any" | "any replica",
        Unconfirmed = "unconfirmed" | "primary, unconfirmed",
        Session = "session" | "any replica, session token",
        Uncommitted = "uncommitted" | "primary, uncommitted",
    }
}

choices! {
    pub enum FailoverMode {
        Manual = "manual" | "manual",
        Automatic = "automatic" | "automatic",
        Controller = "controller" | "by the controller",
    }
}

choices! {
    pub enum Epochs {
        On = "on" | "on",
        Off = "off" | "off",
    }
}

choices! {
    pub enum DetectorKind {
        Timeout = "timeout" | "fixed timeout",
        Phi = "phi" | "phi accrual",
    }
}

choices! {
    pub enum WithoutMajority {
        Continues = "continues" | "keeps serving",
        StepsDown = "steps-down" | "steps down",
    }
}

choices! {
    pub enum Demotion {
        Automatic = "automatic" | "automatic",
        Manual = "manual" | "manual",
    }
}

choices! {
    pub enum AckAfter {
        Flush = "flush" | "after the flush",
        Apply = "apply" | "after the apply",
    }
}

impl ReadAt {
    pub(super) fn allows_backups(self) -> bool {
        matches!(self, Self::Any | Self::Session)
    }
}

impl Settings {
    /// With an in-sync set this is 1, which means that a write waits for the whole set.
    pub(super) fn required_acks(&self) -> usize {
        if self.in_sync { 1 } else { self.acks.into() }
    }

    /// How many backups the primary waits for before it commits.
    pub(super) fn awaited_acks(&self) -> usize {
        self.required_acks().saturating_sub(usize::from(self.flaw == Flaw::CountsOneAckTooMany))
    }

    /// How long a backup holds back an acknowledgement that the primary isn't waiting for.
    pub(super) fn ack_delay(&self) -> Span {
        Span(self.resend.0 / 2)
    }

    /// Whether a failed primary is replaced without an operator, by the replicas or by the controller.
    pub(super) fn fails_over(&self) -> bool {
        self.failover != FailoverMode::Manual
    }

    /// Whether the replicas themselves replace a failed primary.
    pub(super) fn is_automatic(&self) -> bool {
        self.failover == FailoverMode::Automatic && !self.in_sync
    }

    /// Whether the controller decides which replica is the primary.
    pub(super) fn is_supervised(&self) -> bool {
        self.failover == FailoverMode::Controller || self.in_sync
    }

    pub(super) fn has_epochs(&self) -> bool {
        self.epochs == Epochs::On || self.is_supervised()
    }

    pub(super) fn detector_rule(&self) -> Rule {
        match self.detector {
            DetectorKind::Timeout => Rule::Timeout(self.suspect_after),
            DetectorKind::Phi => Rule::Phi(self.phi as f64),
        }
    }

    /// How long a primary keeps serving after it learns of a newer epoch. `None` means until an operator demotes it.
    pub(super) fn demotion_delay(&self) -> Option<Span> {
        (self.demotion == Demotion::Automatic).then_some(self.demote_after)
    }

    /// Whether the primary checks with a majority, or with its in-sync set, before it serves reads. With manual failover, it
    /// relies on the operator instead.
    pub(super) fn confirms_reads(&self, mode: ReadAt) -> bool {
        (self.is_automatic() && self.has_epochs() || self.in_sync) && mode == ReadAt::Primary
    }
}
