//! A protocol's guarantees, and the faults under which they hold. This is plain data, which the lab displays
//! and the tests check.

use crate::time::Span;

/// A guarantee that holds in every run whose faults the protocol tolerates. Each guarantee has a checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Promise {
    /// Every operation appears to take effect at one instant between its call and its return.
    Linearizable,
    /// A client sees its own acknowledged writes.
    ReadYourWrites,
    /// A read at a site sees the writes that were acknowledged at that site. Writes from other sites may not
    /// have arrived yet.
    ReadLocalWrites,
    /// A client never sees an older value after a newer one.
    MonotonicReads,
    /// No acknowledged write is lost.
    NoLostWrites,
    /// Once faults and writes stop, all replicas reach the same state.
    Converges,
    /// A transaction's writes are applied either all or not at all, and a multi-key read sees either all of
    /// them or none.
    ReadAtomic,
    /// No two different values are ever chosen or learned for a key.
    Agreement,
    /// Every node delivers broadcasts in the order that the settings name.
    DeliveryOrder,
    /// If one event happened before another, it has smaller logical timestamps.
    ClockCondition,
    /// A snapshot records the send of every receipt that it records, and exactly the messages that were in flight.
    ConsistentSnapshot,
    /// No node changes its answer to a standing query.
    NoRetraction,
    /// Each grant of a lock has a higher fencing token, and the tokens of accepted writes never decrease.
    Fencing,
    /// No two workers hold a lock at the same time, unless the lease of one of them has expired.
    MutualExclusion,
}

impl Promise {
    pub const ALL: [Self; 14] = [
        Self::Linearizable,
        Self::ReadYourWrites,
        Self::ReadLocalWrites,
        Self::MonotonicReads,
        Self::NoLostWrites,
        Self::Converges,
        Self::ReadAtomic,
        Self::Agreement,
        Self::DeliveryOrder,
        Self::ClockCondition,
        Self::ConsistentSnapshot,
        Self::NoRetraction,
        Self::Fencing,
        Self::MutualExclusion,
    ];

    /// The name of its checker.
    pub fn checker(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            // The two are equivalent for a client that stays at one site.
            Self::ReadYourWrites | Self::ReadLocalWrites => "read-your-writes-by-clock",
            Self::MonotonicReads => "monotonic-reads-by-clock",
            Self::NoLostWrites => "no-lost-writes",
            Self::Converges => "converges",
            Self::ReadAtomic => "read-atomic",
            Self::Agreement => "agreement",
            Self::DeliveryOrder => "delivery-order",
            Self::ClockCondition => "clock-condition",
            Self::ConsistentSnapshot => "consistent-snapshot",
            Self::NoRetraction => "no-retraction",
            Self::Fencing => "fencing",
            Self::MutualExclusion => "mutual-exclusion",
        }
    }

    /// Whether it is checked from [milestones](crate::observe::milestone), and so applies only to protocols that report them.
    pub fn needs_milestones(self) -> bool {
        matches!(
            self,
            Self::Agreement
                | Self::DeliveryOrder
                | Self::ClockCondition
                | Self::ConsistentSnapshot
                | Self::NoRetraction
                | Self::Fencing
                | Self::MutualExclusion
        )
    }
}

/// The strongest consistency model of a protocol's contract.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Consistency {
    /// Every operation appears to take effect at one instant between its call and its return.
    Linearizable,
    /// All clients see the same order of operations, and it respects the order of each client's own
    /// operations.
    Sequential,
    /// No client sees an effect without its cause. Concurrent operations may be seen in any order.
    Causal,
    /// Once writes stop and messages get through, all replicas converge.
    Eventual,
    /// Replicas may differ forever.
    None,
}

impl Consistency {
    pub fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
            Self::Eventual => "eventual",
            Self::None => "none",
        }
    }
}

/// A protocol's guarantees for given parameters and a given number of nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Contract {
    pub consistency: Consistency,
    /// One sentence that says how safe an acknowledged write is.
    pub durability: &'static str,
    /// The nodes that a read needs.
    pub reads: Needs,
    pub writes: Needs,
    /// The guarantees that a checker can verify.
    pub promises: Vec<Promise>,
    /// The tolerance for each [`Fault`], in the order of [`Fault::ALL`].
    pub tolerances: Vec<Tolerance>,
    /// Whether one of two concurrent writes silently replaces the other. [`Promise::NoLostWrites`] does not cover
    /// that.
    pub overwrites: bool,
    pub by_hand: Vec<ByHand>,
}

/// An operator command that voids some of the guarantees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByHand {
    /// The command: an index into [`crate::protocol::About::commands`].
    pub command: u8,
    pub ends: Vec<Promise>,
    pub then: &'static str,
}

impl Contract {
    /// Describes how safe an acknowledged write is, including whether a concurrent write can overwrite it.
    pub fn durability(&self) -> String {
        let others = if self.overwrites {
            " If two writes are concurrent, only the one with the newer timestamp is kept, even though both were acknowledged."
        } else {
            ""
        };
        format!("{}{others}", self.durability)
    }

    /// Removes the guarantees that a command voids. If there were any, it returns the explanation.
    pub fn after(&mut self, command: u8) -> Option<&'static str> {
        let by_hand = self.by_hand.iter().find(|by_hand| by_hand.command == command)?;
        let before = self.promises.len();
        self.promises.retain(|promise| !by_hand.ends.contains(promise));
        if self.consistency == Consistency::Linearizable && by_hand.ends.contains(&Promise::Linearizable) {
            self.consistency = Consistency::Eventual;
        }
        (self.promises.len() < before).then_some(by_hand.then)
    }

    /// The number of nodes that this fault can affect while the cluster stays available. Faults that stop no
    /// node only slow clients down.
    pub fn serves(&self, fault: Fault, nodes: u16) -> Survives {
        let considered =
            |tolerance: &Tolerance| tolerance.fault == fault && tolerance.survives != Survives::None;
        let spare = |needs| match needs {
            Needs::Any(some) => nodes.saturating_sub(some),
            Needs::Primary(_) | Needs::Roles(_) => 0,
        };
        match fault {
            _ if !self.tolerances.iter().any(considered) => Survives::None,
            Fault::Cut
            | Fault::OneWayCut
            | Fault::Crash
            | Fault::UnsyncedCrash
            | Fault::Wipe
            | Fault::Pause => match spare(self.reads).min(spare(self.writes)) {
                0 => Survives::None,
                some => Survives::Nodes(some),
            },
            _ => Survives::Any,
        }
    }
}

/// The nodes that an operation needs. They must be running, and able to reach each other and the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// Any nodes, as long as there are this many. If a leader has to be elected first, the operation waits
    /// for it.
    Any(u16),
    /// The primary and this many others.
    Primary(u16),
    /// The nodes with fixed roles, in words, such as `the tail`.
    Roles(&'static str),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// Links cut both ways, partitions, isolated nodes.
    Cut,
    /// Links cut in one direction.
    OneWayCut,
    /// Messages that are lost at random, or dropped by the user.
    Loss,
    /// Messages that arrive twice.
    Duplication,
    /// Messages that overtake each other, or that the user delays.
    Reordering,
    Crash,
    /// Nodes that crash and lose unsynced writes.
    UnsyncedCrash,
    /// Nodes that lose their disk.
    Wipe,
    /// Nodes that stop for a while.
    Pause,
    /// Nodes that work slowly.
    Slow,
    /// Clocks that show different times.
    ClockSkew,
    /// Clocks that run at different speeds.
    ClockDrift,
    Lie,
    /// Clients that retry at another node after a timeout.
    Retry,
}

impl Fault {
    pub const ALL: [Self; 14] = [
        Self::Cut,
        Self::OneWayCut,
        Self::Loss,
        Self::Duplication,
        Self::Reordering,
        Self::Crash,
        Self::UnsyncedCrash,
        Self::Wipe,
        Self::Pause,
        Self::Slow,
        Self::ClockSkew,
        Self::ClockDrift,
        Self::Lie,
        Self::Retry,
    ];

    pub fn id(self) -> &'static str {
        match self {
            Self::Cut => "cut",
            Self::OneWayCut => "one-way-cut",
            Self::Loss => "loss",
            Self::Duplication => "duplication",
            Self::Reordering => "reordering",
            Self::Crash => "crash",
            Self::UnsyncedCrash => "unsynced-crash",
            Self::Wipe => "wipe",
            Self::Pause => "pause",
            Self::Slow => "slow",
            Self::ClockSkew => "clock-skew",
            Self::ClockDrift => "clock-drift",
            Self::Lie => "lie",
            Self::Retry => "retry",
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Cut => "Network partitions",
            Self::OneWayCut => "One-way link failures",
            Self::Loss => "Message loss",
            Self::Duplication => "Message duplication",
            Self::Reordering => "Message reordering",
            Self::Crash => "Node crashes",
            Self::UnsyncedCrash => "Crashes with data loss",
            Self::Wipe => "Wiped disks",
            Self::Pause => "Node pauses",
            Self::Slow => "Slow nodes",
            Self::ClockSkew => "Clock skew",
            Self::ClockDrift => "Clock drift",
            Self::Lie => "Byzantine nodes",
            Self::Retry => "Client retries",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Survives {
    /// The guarantees hold under any amount of this fault, though clients may have to wait.
    Any,
    /// The guarantees hold if the fault affects at most this many nodes in a run.
    Nodes(u16),
    /// The guarantees hold if no clock is off by more than this.
    Within(Span),
    None,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tolerance {
    pub fault: Fault,
    pub survives: Survives,
    /// One sentence that says what happens under this fault.
    pub then: &'static str,
}
