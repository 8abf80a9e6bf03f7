//! The large number of each meter, and its warning.

use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::meters::{Estimate, Reading, Request, Window};
use netsplit_scenario::model::Client;

use super::strips::Source;
use super::texts;
use crate::state::run::account::windows::Windows;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::run::time_scale::{milliseconds, whole_percent};
use crate::units;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Latency { of_writes: bool },
    Consistency,
    Availability,
    Throughput,
}

impl Kind {
    /// Its name in `data-meter`, its title, and what its number measures.
    pub fn words(self) -> [&'static str; 3] {
        match self {
            Self::Latency { of_writes: true } => ["latency", texts::LATENCY, texts::MEAN_OF_WRITES],
            Self::Latency { of_writes: false } => ["latency", texts::LATENCY, texts::MEAN_OF_READS],
            Self::Consistency => ["consistency", texts::CONSISTENCY, texts::FRESH_READS],
            Self::Availability => ["availability", texts::AVAILABILITY, texts::SERVED],
            Self::Throughput => ["throughput", texts::THROUGHPUT, texts::AGAINST_OFFERED],
        }
    }
}

/// The colour of a number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// It has no value to show.
    #[default]
    None,
    Latency,
    Good,
    /// It replaces `Good` beside a lost write, or beside a conflict in a comparison.
    Qualified,
    Stale,
    Lost,
    Failed,
    Offered,
}

impl Tone {
    pub fn class(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Latency => "latency",
            Self::Good => "good",
            Self::Qualified => "qualified",
            Self::Stale => "stale",
            Self::Lost => "lost",
            Self::Failed => "failed",
            Self::Offered => "offered",
        }
    }
}

/// A metric of one window, ready to be shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Number {
    /// Its name in `netsplit run --window`. Empty for an estimate, and for a number that leaves out some shards.
    pub metric: String,
    pub estimate: Option<Estimate>,
    pub window: Window,
    pub text: String,
    pub unit: &'static str,
    pub tone: Tone,
    /// Whether it is a latency that leaves out an unserved client or shard.
    pub is_partial: bool,
}

impl Number {
    pub(super) fn of(kind: Kind, reading: &Reading, clients: &[Client]) -> Self {
        let (metric, estimate, trouble) = match kind {
            Kind::Latency { of_writes } => {
                let number = Self::latency(reading, of_writes, &|_| true);
                let unserved = reading.unserved_clients(of_writes);
                // The window may still have a mean from before the outage.
                let is_stalled = unserved > 0 && unserved == reading.active_clients(of_writes);
                return if is_stalled {
                    Self { text: texts::STALLED.to_owned(), unit: "", tone: Tone::Failed, ..number }
                } else {
                    let is_partial =
                        reading.measured_clients(of_writes).len() < reading.active_clients(of_writes);
                    Self { is_partial, ..number }
                };
            }
            Kind::Consistency => {
                (reading.metric("weighted_fresh_reads"), reading.weighted_fresh_reads(), Tone::Stale)
            }
            Kind::Availability => (
                reading.metric("weighted_availability"),
                reading.weighted_availability(clients, None),
                Tone::Failed,
            ),
            // A reading has no rates.
            Kind::Throughput => (String::new(), None, Tone::None),
        };
        Self::fraction(&metric, estimate, reading.window, trouble)
    }

    /// `trouble` is its tone below 100%.
    pub(super) fn fraction(metric: &str, estimate: Option<Estimate>, window: Window, trouble: Tone) -> Self {
        let (text, unit, tone) = match estimate {
            Some(Estimate { value, .. }) => {
                (whole_percent(value), "%", if value < 1.0 { trouble } else { Tone::Good })
            }
            None => (units::NO_SAMPLE.to_owned(), "", Tone::None),
        };
        Self { metric: metric.to_owned(), estimate, window, text, unit, tone, is_partial: false }
    }

    pub(super) fn latency(
        reading: &Reading,
        of_writes: bool,
        includes: &dyn Fn(netsplit_sim::ids::ClientId) -> bool,
    ) -> Self {
        let estimate = reading.latency_ms(of_writes, includes);
        let (text, unit, tone) = match estimate {
            Some(Estimate { value, .. }) => (milliseconds(value), "ms", Tone::Latency),
            None => (units::NO_SAMPLE.to_owned(), "", Tone::None),
        };
        let metric = reading.latency_metric(of_writes);
        Self { metric, estimate, window: reading.window, text, unit, tone, is_partial: false }
    }

    /// Its text, in brackets if it is partial.
    pub fn shown(&self) -> String {
        if self.is_partial && self.tone == Tone::Latency {
            format!("({})", self.text)
        } else {
            self.text.clone()
        }
    }

    pub fn value(&self) -> Option<f64> {
        self.estimate.map(|estimate| estimate.value)
    }
}

pub struct Headline {
    pub kind: Kind,
    pub number: Number,
    /// The number from before, or run A's.
    pub other: Option<Number>,
    /// Whether the number differs from the one before by no more than noise.
    pub is_unchanged: bool,
    /// Whether the number is a prediction for a drag.
    pub is_estimate: bool,
    /// Says why there is no number, such as `no reads yet`.
    pub status: &'static str,
    /// Whether the window is still too short to rely on.
    pub is_measuring: bool,
    /// A warning about requests that the number leaves out, such as `1 client unserved`.
    pub warning: String,
    /// The latest request that made the number worse.
    pub why: Option<(Side, Subject)>,
    /// The reading that the number comes from.
    pub(super) reading: Reading,
    /// Whether some client's card is red.
    pub(super) has_red_card: bool,
    /// The shards that the number leaves out, such as `B`.
    pub(super) excluded: String,
}

impl Headline {
    pub(super) fn new(kind: Kind, number: Number) -> Self {
        Self {
            kind,
            number,
            other: None,
            is_unchanged: false,
            is_estimate: false,
            status: "",
            is_measuring: false,
            warning: String::new(),
            why: None,
            reading: Reading::default(),
            has_red_card: false,
            excluded: String::new(),
        }
    }
}

/// The readings of the recent window and of the trailing one.
pub(super) fn readings(requests: &[Request], scenario: &Scenario, windows: &Windows) -> [Reading; 2] {
    [windows.recent, windows.trailing].map(|window| Reading::by_load(requests, scenario, window))
}

/// One number of one run.
pub(super) fn headline(kind: Kind, source: &Source, clients: &[Client]) -> Headline {
    let ([reading, trailing], windows) = (&source.readings, &source.windows);
    let has_all_clients =
        |of_writes| reading.measured_clients(of_writes).len() >= trailing.active_clients(of_writes).max(1);
    let is_measuring =
        !(windows.is_settled || matches!(kind, Kind::Latency { of_writes } if has_all_clients(of_writes)));
    let mut number = Number::of(kind, reading, clients);
    // The first requests of the window are still in flight, which is not an outage.
    let is_starting = is_measuring && number.estimate.is_none() && source.unserved_clients == 0;
    if is_starting {
        (number.text, number.tone) = (units::NO_SAMPLE.to_owned(), Tone::None);
    }
    let status = match kind {
        _ if number.tone != Tone::None => "",
        _ if is_measuring && reading.window.to.0 > 0 => texts::MEASURING,
        Kind::Latency { of_writes: true } if reading.has_outvoted_writes() => texts::ONLY_REFUSALS,
        Kind::Latency { of_writes: true } => texts::NO_WRITES,
        Kind::Latency { of_writes: false } => texts::NO_READS,
        Kind::Consistency if reading.latency_ms(false, &|_| true).is_some() => texts::UNCHECKED_READS,
        Kind::Consistency => texts::NO_CHECKED_READS,
        Kind::Availability | Kind::Throughput => texts::NO_REQUESTS,
    };
    let warning = match kind {
        Kind::Latency { .. } if source.unserved_clients > 0 => {
            texts::unserved(units::count(source.unserved_clients as u64, texts::CLIENT))
        }
        // The counts need the same room, and already say what became of earlier conflicts.
        Kind::Consistency if reading.forged_reads() == 0 && source.counts.is_empty() => {
            source.conflict.clone()
        }
        _ if is_starting || is_measuring && matches!(kind, Kind::Latency { .. }) => String::new(),
        _ => warning(kind, reading, clients),
    };
    let has_forgery = kind == Kind::Consistency && reading.forged_reads() > 0;
    let why = culprit(kind, &source.requests, reading.window)
        .filter(|_| has_forgery || matches!(number.tone, Tone::Stale | Tone::Failed));
    let why = why.map(|subject| (source.side, subject));
    Headline {
        status,
        is_measuring,
        warning,
        why,
        reading: reading.clone(),
        has_red_card: source.unserved_clients > 0,
        ..Headline::new(kind, number)
    }
}

fn warning(kind: Kind, reading: &Reading, clients: &[Client]) -> String {
    let share = |of_writes| Some(reading.weighted_availability(clients, Some(of_writes))?.value);
    match (kind, share(true).zip(share(false))) {
        (Kind::Latency { of_writes }, _) => match reading.unserved_clients(of_writes) {
            0 => String::new(),
            clients => texts::waiting(units::count(clients as u64, texts::CLIENT)),
        },
        (Kind::Consistency, _) if reading.forged_reads() > 0 => {
            units::count(reading.forged_reads().into(), texts::FORGED_READ)
        }
        (Kind::Availability, Some((writes, reads))) if writes.min(reads) < 1.0 => {
            texts::by_kind(whole_percent(writes), whole_percent(reads))
        }
        _ => String::new(),
    }
}

pub(super) fn culprit(kind: Kind, requests: &[Request], window: Window) -> Option<Subject> {
    let mut latest = requests.iter().rev().filter(|request| request.overlaps(window));
    match kind {
        Kind::Consistency => {
            let forged = latest.clone().find_map(|read| read.forged);
            forged
                .or_else(|| Some(latest.find(|read| read.versions_behind > Some(0))?.op))
                .map(Subject::StaleRead)
        }
        _ => latest
            .find(|request| request.is_unserved_at(window.to))
            .map(|request| Subject::Unserved(request.op)),
    }
}

/// The lost or the overwritten writes of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Count {
    pub metric: &'static str,
    pub count: usize,
    /// Such as `12 lost`.
    pub text: String,
    pub side: Side,
    /// The latest of them.
    pub why: Subject,
}

pub(super) fn counts(side: Side, gone: &[Subject]) -> Vec<Count> {
    let count = |is_lost: bool| {
        let of_kind =
            || gone.iter().filter(move |subject| matches!(subject, Subject::LostWrite(_)) == is_lost);
        let (count, why) = (of_kind().count(), *of_kind().next_back()?);
        let number = units::grouped(count as f64);
        let (metric, text) = if is_lost {
            ("thrown_away_writes", texts::lost(number))
        } else {
            ("overwritten_writes", texts::overwritten(number))
        };
        Some(Count { metric, count, text, side, why })
    };
    [true, false].into_iter().filter_map(count).collect()
}
