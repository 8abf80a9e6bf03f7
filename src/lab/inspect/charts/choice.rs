//! The options of the chart panel: the kind of chart, the operations, the time range and the quantity.

use netsplit_scenario::metrics::Quantity;
use netsplit_sim::history::CallKind;
use netsplit_sim::time::Span;

use super::texts;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChartKind {
    #[default]
    Latency,
    Distribution,
    Throughput,
    /// The fraction of time, and of operations, in which clients are served.
    Availability,
    /// How old the values are that clients read.
    Staleness,
    Visible,
    Queue,
    Utilisation,
    Traffic,
}

impl ChartKind {
    /// Each chart with its id, which the page and file names use, and its title.
    pub const ALL: [(Self, &'static str, &'static str); 9] = [
        (Self::Latency, "latency", texts::LATENCY_OVER_TIME),
        (Self::Distribution, "distribution", texts::DISTRIBUTION),
        (Self::Throughput, "throughput", texts::THROUGHPUT),
        (Self::Availability, "availability", texts::AVAILABILITY),
        (Self::Staleness, "staleness", texts::STALENESS),
        (Self::Visible, "visible", texts::VISIBLE),
        (Self::Queue, "queue", texts::QUEUES),
        (Self::Utilisation, "utilisation", texts::UTILISATION),
        (Self::Traffic, "traffic", texts::TRAFFIC),
    ];

    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(chart, ..)| *chart == self).map_or("", |(_, name, _)| name)
    }

    /// Whether it can show reads or writes alone.
    pub fn takes_kinds(self) -> bool {
        matches!(self, Self::Latency | Self::Throughput | Self::Availability)
    }

    /// Whether a node can measure it locally.
    pub fn is_own(self) -> bool {
        matches!(self, Self::Queue | Self::Utilisation)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kinds {
    #[default]
    All,
    Reads,
    /// All operations that modify data.
    Other,
}

impl Kinds {
    pub const ALL: [(Self, &'static str, &'static str); 3] = [
        (Self::All, "all", texts::ALL),
        (Self::Reads, "read", texts::READS),
        (Self::Other, "write", texts::WRITES),
    ];

    pub(super) fn has(self, kind: CallKind) -> bool {
        self == Self::All || (self == Self::Reads) == (kind == CallKind::Read)
    }
}

/// The time ranges to choose from, each with its id and title.
pub const TIME_RANGES: [(Option<Span>, &str, &str); 4] = [
    (None, "run", texts::WHOLE_RUN),
    (Some(Span::from_s(10)), "10s", texts::LAST_10_S),
    (Some(Span::from_s(1)), "1s", texts::LAST_1_S),
    (Some(Span::from_ms(100)), "100ms", texts::LAST_100_MS),
];

pub const QUANTITIES: [(&str, &str); 7] = [
    ("read", texts::OF_READS),
    ("write", texts::OF_WRITES),
    ("all", texts::OF_ALL),
    ("visible", texts::OF_REPLICAS),
    ("visible-after-ack", texts::OF_REPLICAS_AFTER_ACK),
    ("everywhere", texts::OF_ALL_REPLICAS),
    ("out-of-date", texts::OF_STALE_VALUES),
];

pub(crate) fn quantity(id: &str) -> Quantity {
    match id {
        "write" => Quantity::Latency(Some(CallKind::Write)),
        "all" => Quantity::Latency(None),
        "visible" => Quantity::VisibleCopies,
        "visible-after-ack" => Quantity::VisibleCopiesAfterAck,
        "everywhere" => Quantity::VisibleEverywhere,
        "out-of-date" => Quantity::Staleness,
        _ => Quantity::Latency(Some(CallKind::Read)),
    }
}
