//! Charts over time.
//!
//! A chart divides the run into windows and shows one point for each. A window without measurements is a gap, never a zero.
//! Rates are drawn only for finished windows. Faults and changes are drawn behind the lines, and the theoretical value over
//! them if a formula applies to this run.

pub mod choice;
pub mod formula_plot;
pub mod latency;
pub mod measure;
pub mod percentiles;
pub(crate) mod texts;
mod theory;
pub mod visibility;

use netsplit_chart::axis::nice_at_least;
use netsplit_chart::{Axis, Band, Cell, Chart, Form, Place, Plot, Row, Series, Table};
use netsplit_scenario::metrics::availability::Outages;
use netsplit_scenario::metrics::csv;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::time::{Span, Time};

use crate::inspect::charts::latency::{dots, floors, past, places};
use crate::inspect::charts::percentiles::{availability, spread};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::run::Run;
use crate::units;
use choice::{ChartKind, Kinds};
use measure::{Measured, Query, Windows};
use theory::formulas;

/// The maximum number of windows in view. There are at least half as many.
const WINDOWS: f64 = 64.0;

struct Column {
    title: String,
    key: &'static str,
    unit: &'static str,
    /// Its plot and colour, if it is drawn.
    drawn: Option<(usize, &'static str)>,
}

/// The chart panel of one run.
#[derive(Clone, Debug, Default)]
pub struct Charts {
    chart: ChartKind,
    kinds: Kinds,
    /// The length of the time range, which ends at the playhead. `None` shows the whole run.
    reach: Option<Span>,
    windows: Windows,
}

impl Charts {
    pub fn chart(&self) -> ChartKind {
        self.chart
    }

    pub fn reach(&self) -> Option<Span> {
        self.reach
    }

    pub fn choose_chart(&mut self, chart: ChartKind) {
        self.chart = chart;
    }

    pub fn choose_kinds(&mut self, kinds: Kinds) {
        self.kinds = kinds;
    }

    pub fn choose_reach(&mut self, reach: Option<Span>) {
        self.reach = reach;
    }

    /// Saves every operation that ended in the visible time range. Does nothing from the viewpoint of a node, which can't know
    /// them.
    pub fn save_operations(&self, run: &mut Run, out: &mut Outbox) {
        if run.viewpoint.is_none() {
            let (from, to) = self.view(run);
            let text = run.session.metrics().csv(csv::Series::Operations, from, Time(to.0.saturating_add(1)));
            out.push(Effect::Save { name: "netsplit-operations.csv".to_owned(), text });
        }
    }

    /// The chart to show. From the viewpoint of a node, only charts of its own work are available.
    pub fn shown(&self, run: &Run) -> (ChartKind, Kinds) {
        let hidden = run.viewpoint.is_some() && !self.chart.is_own();
        let chart = if hidden { ChartKind::Queue } else { self.chart };
        (chart, if chart.takes_kinds() { self.kinds } else { Kinds::All })
    }

    /// The visible time range. The whole run extends to the end of the time bar, so that the chart stays put when the user
    /// rewinds.
    pub fn view(&self, run: &Run) -> (Time, Time) {
        let now = run.session.now();
        match self.reach {
            None => (Time::ZERO, now.max(run.session.horizon()).max(Time(1_000_000))),
            Some(length) => (now - length, (now - length) + length),
        }
    }

    /// The chosen chart. `of` is the quantity that the distribution shows, and `lit` are the operations to highlight.
    pub fn draw(&mut self, run: &mut Run, of: &'static str, lit: &[OpId]) -> Chart {
        run.session.metrics();
        let ((chart, kinds), (from, to), now) = (self.shown(run), self.view(run), run.session.now());
        let name = format!("chart-{}", chart.name());
        let scenario = run.session.scenario();
        let mut formulas = formulas(scenario, chart, kinds);
        if chart == ChartKind::Distribution {
            let measured = run.session.cached_metrics().distribution(
                choice::quantity(of),
                from,
                Time(now.0.saturating_add(1)),
            );
            formulas.retain(|_| matches!(of, "read" | "write" | "all"));
            let mut distribution = spread(&[("", measured)], of);
            for formula in formulas {
                let plot = &mut distribution.plots[0];
                plot.up = Axis::from_zero(plot.up.to.max(formula.value));
                plot.series.push(Series::level(formula.name, "", "formula", &plot.across, formula.value));
                distribution.notes.push(formula.text);
            }
            return Chart { name, ..distribution };
        }
        let nodes: Vec<NodeId> = (0..run.names.nodes.len()).map(|node| NodeId(node as u16)).collect();
        let (nodes, more) = run.listed(
            nodes.into_iter().filter(|node| run.viewpoint.is_none_or(|viewpoint| viewpoint == *node)),
        );
        let more = more.filter(|_| chart.is_own());
        let step = Span((nice_at_least(to.since(from).0 as f64 / WINDOWS) + 0.5) as u64).max(Span(1));
        let is_sharded = run.session.is_sharded();
        let names: Vec<&str> = nodes.iter().map(|node| run.shown_names.node(*node)).collect();
        let (title, titles, counts, columns) = plan(chart, &names, is_sharded);
        let metrics = run.session.cached_metrics();
        let outages = match chart {
            ChartKind::Availability => {
                metrics.outages(run.session.cluster().history(), |kind| kinds.has(kind))
            }
            _ => Outages::default(),
        };
        let query = Query { chart, kinds, step, nodes, is_sharded, metrics, outages, now };
        let windows = self.windows.between(&query, from.0.div_ceil(step.0), now.0.min(to.0) / step.0 + 1);

        let operations: Vec<_> =
            windows.iter().flat_map(|(_, measured)| measured.dots.iter().copied()).collect();
        let axes = past(run, from, to);
        let middle = |number: u64| Time(number * step.0 + step.0 / 2).as_ms();
        // A single line needs no legend, because the title describes it.
        let has_keys = columns.iter().filter(|column| column.drawn.is_some()).count() > titles.len();
        let line = |(place, column): (usize, &Column)| {
            let (plot, ink) = column.drawn?;
            let point = |(number, measured): &(u64, Measured)| (middle(*number), measured.values[place]);
            let key = if has_keys { column.key } else { "" };
            Some((plot, Series::new(key, Form::Line, ink, windows.iter().map(point).collect())))
        };
        let lines: Vec<(usize, Series)> = columns.iter().enumerate().filter_map(line).collect();
        let mut plots: Vec<Plot> = Vec::new();
        for (place, title) in titles.iter().enumerate() {
            let is_first = place == 0;
            let mut series = if is_first { dots(&operations, lit) } else { Vec::new() };
            if chart == ChartKind::Latency && formulas.is_empty() {
                let light = |(names, ms): &(String, f64)| {
                    Series::level(texts::LIGHT, names, "formula", &axes.across, *ms)
                };
                series.extend(floors(run).iter().map(light));
            }
            let formulas = formulas.iter().filter(|_| is_first);
            // Nodes are compared, so they share an axis.
            let alike =
                lines.iter().filter(|(plot, _)| *plot == place || chart.is_own()).map(|(_, series)| series);
            let values = alike.chain(&series).flat_map(Series::values);
            let values: Vec<f64> = values.chain(formulas.clone().map(|formula| formula.value)).collect();
            let values = values.into_iter();
            let up = match chart {
                ChartKind::Latency => Axis::log(values),
                ChartKind::Availability | ChartKind::Utilisation => Axis::from_zero(100.0),
                _ => Axis::from_zero(values.fold(0.0, f64::max)),
            };
            series.extend(lines.iter().filter(|(plot, _)| *plot == place).map(|(_, series)| series.clone()));
            let level = |formula: &theory::Formula| {
                Series::level(formula.name, "", "formula", &axes.across, formula.value)
            };
            series.extend(formulas.map(level));
            plots.push(Plot { title: (*title).to_owned(), up, series, ..axes.clone() });
        }

        let nines = (chart == ChartKind::Availability).then(|| availability(run));
        let cleared = run
            .thinning_notice(from)
            .filter(|_| matches!(chart, ChartKind::Queue | ChartKind::Utilisation | ChartKind::Traffic));
        let mut says = texts::each_point(units::tick(step.as_ms()));
        let counted: u64 = windows.iter().map(|(_, measured)| measured.count).sum();
        if chart == ChartKind::Latency && (operations.len() as u64) < counted {
            let (dots, all) = (units::grouped(operations.len() as f64), units::grouped(counted as f64));
            says.push_str(&texts::some_dots(&all, &dots));
        }
        let row = |(number, measured): &(u64, Measured)| {
            let (from, to) = (Time(number * step.0).as_ms(), Time((number + 1) * step.0).as_ms());
            // Bands end at the playhead, and so may the last window.
            let lasts = |band: &&Band| band.to > from || band.to >= now.as_ms();
            let overlapping = axes.bands.iter().filter(|band| band.from < to).filter(lasts);
            let mut faults: Vec<&str> = overlapping.map(|band| band.text.as_str()).collect();
            faults.dedup();
            let count =
                (!counts.is_empty()).then_some((!measured.is_cleared).then_some(measured.count as f64));
            let values = [Some(to)].into_iter().chain(count).chain(measured.values.iter().copied());
            let mut row = Row::new(Cell::Number(Some(from)), values);
            row.cells.push(Cell::Text(faults.join(", ")));
            row
        };
        let rows = windows.iter().map(row).collect();
        let mut table = Table::new(says.clone(), &[(texts::FROM, "ms"), (texts::TO, "ms")], rows);
        table.columns.extend((!counts.is_empty()).then(|| (counts.to_owned(), "")));
        table.columns.extend(columns.iter().map(|column| (column.title.clone(), column.unit)));
        table.columns.push((texts::MEANWHILE.to_owned(), ""));
        let place = |(row, (number, measured)): (usize, &(u64, Measured))| Place {
            op: measured.slowest,
            ..Place::column(*number, middle(*number), table.words(row))
        };
        Chart {
            name,
            title: title.to_owned(),
            spoken: texts::spoken(title, &says),
            empty: if chart.is_own() { texts::NEEDS_WORK } else { texts::NOTHING_MEASURED },
            plots,
            height: 138.0,
            places: windows
                .iter()
                .enumerate()
                .map(place)
                .chain(places(&operations, &run.shown_names))
                .collect(),
            notes: formulas
                .into_iter()
                .map(|formula| formula.text)
                .chain(nines)
                .chain(more)
                .chain(cleared)
                .collect(),
            table,
            about: says,
        }
    }
}

/// The title of a chart, the titles of its plots, what is counted in each window, and its columns.
fn plan<'a>(
    chart: ChartKind,
    nodes: &[&'a str],
    is_sharded: bool,
) -> (&'static str, Vec<&'a str>, &'static str, Vec<Column>) {
    let of = |columns: &[(&'static str, &'static str, usize, &'static str)]| {
        let column = |&(key, unit, plot, ink): &(&'static str, _, _, _)| Column {
            title: key.to_owned(),
            key,
            unit,
            drawn: Some((plot, ink)),
        };
        columns.iter().map(column).collect::<Vec<Column>>()
    };
    let of_node = |plot: usize, key: &'static str, unit: &'static str, ink: &'static str| Column {
        title: format!("{} {key}", nodes[plot]).trim_end().to_owned(),
        key,
        unit,
        drawn: Some((plot, ink)),
    };
    let both = of(&[("p50", "ms", 0, "first"), ("p99", "ms", 0, "second")]);
    match chart {
        // The distribution has no windows.
        ChartKind::Latency | ChartKind::Distribution => {
            (texts::LATENCY_MS, vec![""], texts::OPERATIONS, both)
        }
        ChartKind::Throughput => {
            let columns = of(&[(texts::SUCCEEDED, "per s", 0, "first"), (texts::FAILED, "per s", 0, "bad")]);
            (texts::OPERATIONS_PER_S, vec![""], texts::OPERATIONS, columns)
        }
        ChartKind::Availability => {
            let columns =
                of(&[(texts::OF_THE_TIME, "%", 0, "first"), (texts::OF_OPERATIONS, "%", 0, "second")]);
            (texts::SERVED, vec![""], texts::OPERATIONS, columns)
        }
        ChartKind::Staleness => {
            let behind = [(texts::MEAN, "versions", 0, "first"), (texts::MOST, "versions", 0, "second")];
            let age = [(texts::AGE_P50, "ms", 1, "first"), (texts::AGE_P99, "ms", 1, "second")];
            let plots = vec![texts::VERSIONS_BEHIND, texts::AGE_MS];
            (texts::STALENESS, plots, texts::READS, of(&[behind, age].concat()))
        }
        ChartKind::Visible => {
            let missing =
                Column { title: texts::NOT_VISIBLE_YET.to_owned(), key: "", unit: "copies", drawn: None };
            let columns = both.into_iter().chain((!is_sharded).then_some(missing)).collect();
            (texts::VISIBLE_MS, vec![""], texts::WRITES, columns)
        }
        ChartKind::Queue => {
            let both = |plot| {
                [(texts::MEAN, "first"), (texts::MOST, "second")]
                    .map(|(key, ink)| of_node(plot, key, "messages", ink))
            };
            let columns = (0..nodes.len()).flat_map(both).collect();
            (texts::WAITING, nodes.to_vec(), "", columns)
        }
        ChartKind::Utilisation => {
            let columns = (0..nodes.len()).map(|plot| of_node(plot, "", "%", "first")).collect();
            (texts::BUSY, nodes.to_vec(), "", columns)
        }
        ChartKind::Traffic => {
            let columns = of(&[(texts::SENT, "per s", 0, "first"), (texts::SENT, "kB per s", 1, "first")]);
            (texts::SENT_BY_ALL, vec![texts::MESSAGES_PER_S, texts::KB_PER_S], texts::MESSAGES, columns)
        }
    }
}

#[cfg(test)]
mod tests;
