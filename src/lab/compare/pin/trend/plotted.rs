//! The quantities that a trend can plot, and the choice among them.

use netsplit_chart::trend::Target;
use netsplit_experiments::trial::Coverage;
use netsplit_scenario::metrics::difference::Quantity;

use super::texts;
use crate::results::meters::numbers::Tone;
use crate::state::run::time_scale::{milliseconds, whole_percent};
use crate::state::worker::tried::Tried;
use crate::units;

/// The most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Plotted {
    Stale,
    Lost,
    Throughput,
    Failed,
    ReadTime,
    WriteTime,
    ScanTime,
    Messages,
    VisibleTime,
    /// Only a link asks for these two.
    LookupTime,
    MedianWriteTime,
}

use Plotted::*;

/// Each with its id in a link, and its title.
const ALL: [(Plotted, &str, &str); 11] = [
    (Stale, "stale", texts::STALE),
    (Lost, "lost", texts::LOST),
    (Throughput, "throughput", texts::THROUGHPUT),
    (Failed, "failed", texts::FAILED),
    (ReadTime, "read-ms", texts::READ_TIME),
    (WriteTime, "write-ms", texts::WRITE_TIME),
    (ScanTime, "scan-ms", texts::SCAN_TIME),
    (Messages, "messages", texts::MESSAGES),
    (VisibleTime, "visible-ms", texts::VISIBLE_TIME),
    (LookupTime, "lookup-ms", texts::LOOKUP_TIME),
    (MedianWriteTime, "median-write-ms", texts::MEDIAN_WRITE_TIME),
];

/// The plots that a link names, such as `lost:0,write-ms`. A number after a colon is a target.
pub(super) fn named(list: &str) -> Vec<(Plotted, Option<Target>)> {
    let read = |part: &str| {
        let (id, limit) = part.split_once(':').unwrap_or((part, ""));
        let (plotted, ..) = ALL.into_iter().find(|(_, own, _)| *own == id)?;
        let limit = limit.parse::<f64>().ok().filter(|limit| limit.is_finite() && *limit >= 0.0);
        Some((plotted, limit.map(if plotted == Throughput { Target::AtLeast } else { Target::AtMost })))
    };
    list.split(',').filter_map(read).take(2).collect()
}

/// The gain and the price between two designs, or else two changes of one kind, or else the one that there is.
pub(super) fn between(ends: [&Tried; 2]) -> Vec<Plotted> {
    let is_overloaded = ends.iter().any(|end| end.screen.is_overloaded);
    // Under overload, these two rows say the same.
    let hidden = if is_overloaded { Failed } else { Throughput };
    let all =
        ALL[..LookupTime as usize].iter().map(|(plotted, ..)| *plotted).filter(|plotted| *plotted != hidden);
    let changes: Vec<(Plotted, bool)> =
        all.filter_map(|plotted| Some((plotted, plotted.is_gain(ends)?))).collect();
    let first = |is_gain| changes.iter().find(|(_, own)| *own == is_gain).map(|(plotted, _)| *plotted);
    match (first(true), first(false)) {
        (Some(gain), Some(price)) => vec![gain, price],
        _ => changes.iter().take(2).map(|(plotted, _)| *plotted).collect(),
    }
}

fn has_only_writes(tried: &Tried) -> bool {
    tried.totals().reads == 0 && tried.totals().read_latency == Default::default()
}

impl Plotted {
    pub(super) fn id(self) -> &'static str {
        ALL[self as usize].1
    }

    pub(super) fn title(self, tried: &Tried) -> &'static str {
        if self == Messages && has_only_writes(tried) {
            texts::MESSAGES_PER_WRITE
        } else {
            ALL[self as usize].2
        }
    }

    /// The latency that a design has, for a trend in which nothing changes. If most requests fail, it is their fraction.
    pub(super) fn latency(tried: &Tried) -> Self {
        let is_measured = |latency: &Self| latency.value(tried).is_some() && !latency.mostly_fails(tried);
        let otherwise =
            if WriteTime.mostly_fails(tried) || ReadTime.mostly_fails(tried) { Failed } else { ReadTime };
        [WriteTime, ReadTime].into_iter().find(is_measured).unwrap_or(otherwise)
    }

    /// The requests behind a latency. `None` for any other quantity.
    fn coverage(self, tried: &Tried) -> Option<&Coverage> {
        match self {
            ReadTime | ScanTime | LookupTime => Some(&tried.read_coverage),
            WriteTime | VisibleTime | MedianWriteTime => Some(&tried.write_coverage),
            Stale | Lost | Throughput | Failed | Messages => None,
        }
    }

    /// Whether it is the latency of the few requests that survive.
    pub(super) fn mostly_fails(self, tried: &Tried) -> bool {
        self.coverage(tried).is_some_and(|coverage| coverage.mostly_fails)
    }

    /// False for two latencies that leave out different clients, or most requests.
    pub(super) fn is_comparable(self, designs: [&Tried; 2]) -> bool {
        match designs.map(|tried| self.coverage(tried)) {
            [Some(old), Some(new)] => old == new && !old.mostly_fails,
            _ => true,
        }
    }

    /// The number of rare events behind a value.
    fn events(self, tried: &Tried) -> Option<usize> {
        let totals = tried.totals();
        match self {
            Stale => totals.stale,
            Lost => Some(totals.lost()),
            Failed => Some(totals.failed),
            _ => None,
        }
    }

    pub(super) fn value(self, tried: &Tried) -> Option<f64> {
        let (totals, events) = (tried.totals(), self.events(tried).map(|count| count as f64));
        let share = |all: usize| events.filter(|_| all > 0).map(|count| count / all as f64);
        match self {
            Stale => share(totals.reads),
            Lost => events,
            Failed => share(totals.requests),
            Throughput => Some(tried.throughput),
            ReadTime => totals.read_latency.ms,
            WriteTime => totals.write_latency.ms,
            ScanTime => tried.costs.scan_ms,
            Messages => tried.costs.messages,
            VisibleTime => tried.visible_ms,
            LookupTime => tried.costs.lookup_ms,
            MedianWriteTime => tried.costs.median_write_ms,
        }
    }

    pub(super) fn meets(self, target: Target, tried: &Tried) -> bool {
        !self.mostly_fails(tried) && self.value(tried).is_some_and(|value| target.is_met_by(value))
    }

    /// Whether the second design is better than the first. `None` if they don't really differ, or can't be compared.
    pub(super) fn is_gain(self, designs: [&Tried; 2]) -> Option<bool> {
        if !self.is_comparable(designs) {
            return None;
        }
        let [old, new] = designs.map(|tried| self.value(tried));
        let values = [old?, new?];
        let is_real = match (self, designs.map(|tried| self.events(tried))) {
            // A script has every request, so no difference is chance.
            (_, [Some(old), Some(new)])
                if !designs[1].screen.has_workload || self == Lost && old.min(new) == 0 =>
            {
                old != new
            }
            (_, [Some(old), Some(new)]) => {
                Quantity::Events.differs([old as f64, new as f64]) && Quantity::Amount.differs(values)
            }
            (Throughput | Messages, _) => Quantity::Amount.differs(values),
            _ if designs.iter().any(|tried| tried.screen.is_overloaded) => {
                Quantity::MillisecondsUnderOverload.differs(values)
            }
            _ => Quantity::Milliseconds.differs(values),
        };
        is_real.then_some((values[1] > values[0]) == (self == Throughput))
    }

    pub(super) fn tone(self) -> Tone {
        match self {
            Stale => Tone::Stale,
            Lost => Tone::Lost,
            Failed => Tone::Failed,
            Throughput => Tone::Good,
            Messages => Tone::None,
            _ => Tone::Latency,
        }
    }

    /// The smallest top of its scale.
    pub(super) fn least(self) -> f64 {
        if matches!(self, Stale | Failed) { 0.01 } else { 1.0 }
    }

    /// A value without its unit, and the unit.
    pub(super) fn words(self, value: f64) -> (String, &'static str) {
        match self {
            Stale | Failed if value == 0.0 => ("0%".to_owned(), ""),
            Stale | Failed => (format!("{}%", whole_percent(value)), ""),
            Lost => (units::grouped(value), ""),
            Throughput => (units::grouped(value), texts::PER_SECOND),
            Messages => (units::tick(libm::round(10.0 * value) / 10.0), ""),
            _ if value == 0.0 => ("0".to_owned(), texts::MS),
            _ => (milliseconds(value), texts::MS),
        }
    }

    pub(super) fn format(self, value: f64) -> String {
        let (number, unit) = self.words(value);
        number + unit
    }

    /// Such as `reads take 34 ms`.
    pub(super) fn clause(self, tried: &Tried, value: f64) -> String {
        let amount = self.format(value);
        match self {
            Stale if value == 0.0 => texts::NO_READ_IS_STALE.to_owned(),
            Stale => texts::are_stale(amount),
            Lost if value == 0.0 => texts::NO_WRITE_IS_LOST.to_owned(),
            Lost if value == 1.0 => texts::ONE_WRITE_IS_LOST.to_owned(),
            Lost => texts::are_lost(amount),
            Throughput => texts::throughput_is(amount),
            Failed => texts::fail(amount),
            ReadTime => texts::reads_take(amount),
            WriteTime => texts::writes_take(amount),
            ScanTime => texts::scan_takes(amount),
            Messages if has_only_writes(tried) => texts::write_needs(amount),
            Messages => texts::request_needs(amount),
            VisibleTime => texts::visible_after(amount),
            LookupTime => texts::lookup_takes(amount),
            MedianWriteTime => texts::median_write_takes(amount),
        }
    }
}
