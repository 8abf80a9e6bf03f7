//! The table of the previous design and the current one. During an incident's replay, it counts up to the playhead.

use netsplit_experiments::trial::{Latency, Period, Totals};
use netsplit_sim::time::Time;

use super::difference::{Effect, Measure, Pair, tenths};
use super::two_designs::{Shown, TwoDesigns};
use super::{choice, offer, texts};
use crate::results::meters::numbers::Tone;
use crate::state::run::side::Side;
use crate::state::run::time_scale::milliseconds;
use crate::state::worker::tried::Tried;
use crate::state::workspace::Workspace;
use crate::units;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    /// `None` where nothing was measured.
    pub value: Option<f64>,
    pub text: String,
    pub unit: &'static str,
    /// Such as `of 143`.
    pub note: String,
    pub tone: Tone,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The value of `data-total`.
    pub id: &'static str,
    pub title: &'static str,
    /// The meter that it belongs to, or a detail of the measurement.
    pub subtitle: String,
    pub cells: [Cell; 2],
    /// Otherwise the row is grey.
    pub is_different: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    pub period: Period,
    /// The period in words.
    pub caption: String,
    pub designs: [String; 2],
    pub rows: Vec<Row>,
    pub is_counting: bool,
    /// Whether it is still the table from before the last change.
    pub is_outdated: bool,
    /// The id of the example that compares the same designs.
    pub choice: Option<&'static str>,
}

impl TwoDesigns {
    pub fn table(&self, workspace: &Workspace) -> Option<Table> {
        let Shown { outcomes, headings, .. } = self.shown.as_ref()?;
        let (pair, now) = (Pair::of(outcomes), workspace.runs[Side::A].session.now());
        let row = |measure| row(pair, measure, now);
        use Measure::*;
        // The other kind of request has its time in this row's notes.
        let [time, _] = pair.request_times();
        let measures = [Throughput, Failed, ShardsPerScan, time, VisibleTime, Stale, Lost, Nodes];
        let (period, is_counting) = (offer::describe(pair.after.period), pair.after.is_counting(now));
        Some(Table {
            period: pair.after.period,
            caption: if is_counting { texts::so_far(period) } else { period },
            designs: headings.clone(),
            rows: measures.into_iter().filter(|measure| pair.is_shown(*measure)).map(row).collect(),
            is_counting,
            is_outdated: self.measured(workspace).is_none(),
            choice: choice::page(outcomes.each_ref().map(|outcome| outcome.design.as_str())),
        })
    }
}

fn row(pair: Pair<'_>, measure: Measure, now: Time) -> Row {
    let (id, title, subtitle) = title(pair, measure);
    let cells =
        pair.both(|outcome| cell(pair, measure, outcome, outcome.totals_at(now), outcome.is_counting(now)));
    Row { id, title, subtitle, cells, is_different: is_different(pair, measure) }
}

/// One real difference between two designs.
pub(crate) struct Cost {
    pub(crate) row: Row,
    /// Such as `8% of reads are stale`.
    pub(crate) clause: String,
}

/// The most serious measured disadvantage of the second design, or else of the first.
pub(crate) fn cost(outcomes: &[Tried; 2], is_of_second: bool) -> Option<Cost> {
    use Measure::*;
    let pair = Pair::of(outcomes);
    let mut all = pair.all(if is_of_second { Effect::Price } else { Effect::Gain });
    // A reader notices stale reads sooner than the rare race between two writes.
    if all.starts_with(&[Lost, Stale]) && pair.has_only_overwrites() {
        all.remove(0);
    }
    let measure = all.into_iter().find(|one| !matches!(one, Replicas | Durability | Linearizability))?;
    Some(Cost { row: row(pair, measure, Time::MAX), clause: pair.clause(measure) })
}

/// The rows of availability, consistency and latency, for a guided scene. A newcomer would read a bare “2 of 2” as a success,
/// so each count has its noun.
pub(crate) fn main_rows(totals: [Totals; 2]) -> [Row; 3] {
    let row = |id, title, subtitle: &str, cell: fn(Totals) -> Cell| Row {
        id,
        title,
        subtitle: subtitle.to_owned(),
        cells: totals.map(cell),
        is_different: true,
    };
    [
        row("failed", texts::FAILED_TITLE, texts::AVAILABILITY, |totals| {
            count(totals.failed, texts::of_failed(totals.requests), Tone::Failed)
        }),
        row("stale", texts::STALE_TITLE, texts::CONSISTENCY, |totals| {
            count(totals.stale_reads(), texts::STALE.to_owned(), Tone::Stale)
        }),
        row("write-ms", texts::WRITE_TITLE, texts::LATENCY, |totals| time(totals.write_latency)),
    ]
}

fn is_different(pair: Pair<'_>, measure: Measure) -> bool {
    match measure {
        // The row has both times, and a design may block one kind of request.
        Measure::WriteTime | Measure::ReadTime => {
            let [old, new] = pair.both(|outcome| {
                let Totals { write_latency, read_latency, .. } = outcome.totals();
                [write_latency, read_latency]
                    .map(|latency| latency.is_partial.then_some(latency.ms.is_some()))
            });
            old != new || pair.request_times().into_iter().any(|time| pair.effect(time).is_some())
        }
        Measure::Nodes => pair.is_shown(measure),
        _ => pair.effect(measure).is_some(),
    }
}

fn title(pair: Pair<'_>, measure: Measure) -> (&'static str, &'static str, String) {
    let (id, title, subtitle) = match measure {
        Measure::Throughput => {
            // Clients that wait for each response offer less to a slower design.
            let [old, new] = pair.both(|outcome| outcome.offered);
            let offered = (old == new).then(|| texts::of_offered(units::grouped(new)));
            return ("throughput", texts::THROUGHPUT_TITLE, offered.unwrap_or_default());
        }
        Measure::Failed => ("failed", texts::FAILED_TITLE, texts::AVAILABILITY),
        Measure::WriteTime => ("write-ms", texts::WRITE_TITLE, texts::LATENCY),
        Measure::ReadTime => ("read-ms", texts::READ_TITLE, texts::LATENCY),
        Measure::VisibleTime => ("visible-ms", texts::VISIBLE_TITLE, texts::EVERYWHERE),
        Measure::ShardsPerScan => ("scan-shards", texts::SHARDS_PER_SCAN_TITLE, texts::MEAN),
        Measure::Stale => ("stale", texts::STALE_TITLE, texts::CONSISTENCY),
        Measure::Lost => ("lost", texts::LOST_TITLE, texts::CONSISTENCY),
        _ => ("nodes", texts::NODES_TITLE, texts::REPLICAS_PER_KEY),
    };
    (id, title, subtitle.to_owned())
}

fn cell(pair: Pair<'_>, measure: Measure, outcome: &Tried, totals: Totals, is_counting: bool) -> Cell {
    let out_of = |all: usize| texts::out_of(units::grouped(all as f64));
    match measure {
        Measure::Throughput => {
            let before = pair.before;
            let has_grown = outcome.nodes > before.nodes && pair.shows_growth();
            let linear = before.throughput * outcome.nodes as f64 / before.nodes as f64;
            let note = if has_grown { texts::linear(units::grouped(linear)) } else { String::new() };
            Cell { unit: texts::PER_SECOND, note, ..number(outcome.throughput) }
        }
        Measure::Failed => count(totals.failed, out_of(totals.requests), Tone::Failed),
        Measure::WriteTime => latency(totals.write_latency, texts::READS, totals.read_latency),
        Measure::ReadTime => latency(totals.read_latency, texts::WRITES, totals.write_latency),
        Measure::VisibleTime => {
            time(Latency { ms: outcome.visible_ms.filter(|_| !is_counting), is_partial: false })
        }
        Measure::ShardsPerScan => {
            let value = outcome.costs.shards_per_scan;
            Cell { value, text: tenths(value.unwrap_or_default()), ..Cell::default() }
        }
        Measure::Stale => match totals.stale {
            Some(stale) => {
                let share = units::percent(stale as f64 / totals.reads.max(1) as f64);
                count(stale, texts::with_share(out_of(totals.reads), share), Tone::Stale)
            }
            None => Cell {
                text: units::NO_SAMPLE.to_owned(),
                note: texts::UNCHECKED.to_owned(),
                ..Cell::default()
            },
        },
        Measure::Lost => {
            let overwritten = match totals {
                Totals { overwritten: 0, .. } => String::new(),
                Totals { discarded: 0, .. } => texts::OVERWRITTEN.to_owned(),
                Totals { overwritten, .. } => texts::some_overwritten(units::grouped(overwritten as f64)),
            };
            let note = if outcome.needs_repair { texts::after_a_heal(overwritten) } else { overwritten };
            count(totals.lost(), note.trim_start().to_owned(), Tone::Lost)
        }
        _ => Cell {
            note: units::count(outcome.replicas as u64, texts::REPLICA),
            ..number(outcome.nodes as f64)
        },
    }
}

fn number(value: f64) -> Cell {
    Cell { value: Some(value), text: units::grouped(value), ..Cell::default() }
}

fn count(count: usize, note: String, problem: Tone) -> Cell {
    let (note, tone) = if count > 0 { (note, problem) } else { (String::new(), Tone::Good) };
    Cell { note, tone, ..number(count as f64) }
}

fn time(Latency { ms, is_partial }: Latency) -> Cell {
    let (text, unit, tone) = match ms {
        Some(ms) => {
            (milliseconds(ms), if is_partial { texts::MS_IF_SERVED } else { texts::MS }, Tone::Latency)
        }
        None if is_partial => (texts::STALLED.to_owned(), "", Tone::Failed),
        None => (units::NO_SAMPLE.to_owned(), "", Tone::None),
    };
    Cell { value: ms, text, unit, note: String::new(), tone }
}

/// The other kind of request goes into the note.
fn latency(own: Latency, others: &str, of_others: Latency) -> Cell {
    // “If served” has room only once.
    let is_partial = of_others.is_partial && !(own.is_partial && own.ms.and(of_others.ms).is_some());
    let Cell { text, unit, tone, .. } = time(Latency { is_partial, ..of_others });
    let note = if tone == Tone::None { String::new() } else { format!("{others} {text}{unit}") };
    Cell { note, ..time(own) }
}
