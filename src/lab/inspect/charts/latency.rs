//! Latency over time: a dot for every operation, placed by its end time and its latency. The chart shows either one run with
//! its speed-of-light limit, or the two runs of a comparison.

use netsplit_chart::{Axis, Band, Cell, Chart, Form, Place, Plot, Row, Series, Table};
use netsplit_scenario::metrics::{Point, PointOutcome, Quantity};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::OpId;
use netsplit_sim::setup::light;
use netsplit_sim::time::Time;

use super::texts;
use crate::describe::{self, Names};
use crate::state::run::Run;
use crate::units;

/// A comparison draws only this many of the latest operations.
const LATEST: usize = 400;
/// The number of time intervals in the table of a comparison.
const PARTS: u64 = 6;
/// With more changes than this, their lines would hide the chart.
const CHANGES: usize = 40;

/// An empty plot over time, with the faults and changes in its background. Both are hidden from the viewpoint of a node.
pub fn past(run: &Run, from: Time, to: Time) -> Plot {
    let now = run.session.now();
    let across = Axis::time(from, to);
    let mut plot = Plot { now: (now < to).then(|| now.as_ms()), across, ..Plot::default() };
    let bands = run.bands().into_iter().filter(|band| band.from <= now && band.to >= from && band.from <= to);
    plot.bands = bands
        .map(|band| {
            let (ink, name) = band.category.class_and_label();
            Band { from: band.from.as_ms(), to: band.to.min(now).as_ms(), ink, name, text: band.text }
        })
        .collect();
    let marks = run.marks().into_iter().map(|mark| mark.to);
    let past: Vec<f64> = marks.filter(|at| *at > from && *at <= now).map(Time::as_ms).collect();
    plot.changes = if past.len() > CHANGES { Vec::new() } else { past };
    plot
}

/// Where an operation is drawn: above the axis if it got no result.
fn at(point: &Point) -> (f64, Option<f64>) {
    let height = if point.outcome == PointOutcome::Success { point.latency_ms } else { f64::INFINITY };
    (point.ended.as_ms(), Some(height))
}

fn is_stale(point: &Point) -> bool {
    point.outcome == PointOutcome::Success && point.versions_behind.is_some_and(|behind| behind > 0)
}

/// Operations as marks, with rings around the highlighted ones.
pub fn dots(points: &[Point], lit: &[OpId]) -> Vec<Series> {
    let ended = |point: &&Point| point.outcome == PointOutcome::Success;
    let is_read = |point: &&Point| point.kind == CallKind::Read;
    let of = |name, form, ink, wanted: &dyn Fn(&&Point) -> bool| {
        Series::new(name, form, ink, points.iter().filter(wanted).map(at).collect())
    };
    let mut series = vec![
        of(texts::READ, Form::DOTS, "read", &|point| ended(point) && is_read(point)),
        of(texts::WRITE, Form::DOTS, "write", &|point| ended(point) && !is_read(point)),
        of(texts::STALE, Form::RINGS, "stale", &|point| is_stale(point)),
        of(texts::NO_RESULT, Form::CROSSES, "bad", &|point| !ended(point)),
        of("", Form::RINGS, "lit", &|point| lit.contains(&point.op)),
    ];
    series.retain(|series| !series.points.is_empty());
    series
}

/// The operations as places that the user can inspect and select.
pub fn places(points: &[Point], names: &Names) -> impl Iterator<Item = Place> {
    points.iter().map(|point| {
        let (x, y) = at(point);
        // The high bit keeps these ids apart from those of windows.
        let id = 1 << 63 | u64::from(point.op.0);
        Place { id, x: Some(x), y, words: describe_point(point, names), op: Some(point.op) }
    })
}

/// Such as `c1: write 4.20 ms, at 132.05 ms`.
fn describe_point(point: &Point, names: &Names) -> String {
    let (client, kind) = (names.client(point.client), describe::call_kind(point.kind));
    let (took, ended) = (units::ms(point.latency_ms), units::playhead(point.ended));
    if point.outcome != PointOutcome::Success {
        return texts::without_result(client, kind, &took, &ended);
    }
    texts::ended(client, kind, &took, if is_stale(point) { texts::AND_STALE } else { "" }, &ended)
}

fn latest(run: &Run) -> &[Point] {
    let points = run.session.cached_metrics().points();
    &points[points.len().saturating_sub(LATEST)..]
}

/// The earliest time from which every operation has a dot.
fn begin(latest: &[&[Point]]) -> Time {
    let full = latest.iter().filter(|points| points.len() == LATEST);
    full.filter_map(|points| points.first()).map(|point| point.ended).max().unwrap_or(Time::ZERO)
}

/// How long light takes from each client to its node and back. Clients with similar times share a line.
pub(super) fn floors(run: &Run) -> Vec<(String, f64)> {
    let floor = |client: &netsplit_sim::frame::ClientFrame| {
        let link = run.session.cluster().link(client.home.into(), client.id.into());
        let one_way = light(link.map_or(0.0, |link| link.distance_km));
        (run.names.client(client.id).to_owned(), 2.0 * one_way.as_ms())
    };
    let mut all: Vec<(String, f64)> =
        run.frame.clients.iter().map(floor).filter(|(_, ms)| *ms > 0.0).collect();
    all.put_in_order_by(|a, b| a.1.total_cmp(&b.1));
    let mut floors: Vec<(Vec<String>, f64)> = Vec::new();
    for (name, ms) in all {
        match floors.last_mut() {
            Some((names, least)) if ms < *least * 1.6 => names.push(name),
            _ => floors.push((vec![name], ms)),
        }
    }
    let text = |names: Vec<String>| match names.as_slice() {
        [one, two, _, ..] => texts::and_others(one, two),
        few => few.join(", "),
    };
    floors.into_iter().map(|(names, ms)| (text(names), ms)).collect()
}

pub fn compared(runs: [&Run; 2]) -> Chart {
    let begin = begin(&runs.map(latest));
    let (now, names) = (runs[0].session.now(), ["A", "B"]);
    let points = runs.map(|run| latest(run).iter().filter(|point| point.ended >= begin).collect::<Vec<_>>());
    let mut plot = Plot { across: Axis::time(begin, now), ..Plot::default() };
    let (mut places, mut crosses) = (Vec::new(), Vec::new());
    for (side, points) in points.iter().enumerate() {
        let ink = ["other-0", "other-1"][side];
        let (ended, failed): (Vec<_>, Vec<_>) =
            points.iter().partition(|point| point.outcome == PointOutcome::Success);
        let of = |points: Vec<&Point>| points.into_iter().map(at).collect::<Vec<_>>();
        places.extend(points.iter().map(|point| {
            let ((x, y), words) =
                (at(point), format!("{}, {}", names[side], describe_point(point, &runs[side].shown_names)));
            Place { id: (side as u64) << 32 | u64::from(point.op.0), x: Some(x), y, words, op: None }
        }));
        plot.series.push(Series::new(names[side], Form::DOTS, ink, of(ended)));
        crosses.push(Series::new(texts::NO_RESULT, Form::CROSSES, ink, of(failed)));
    }
    plot.series.append(&mut crosses);
    plot.up = Axis::log(plot.series.iter().flat_map(Series::values));
    places.put_in_order_by(|a: &Place, b: &Place| a.x.unwrap_or(0.0).total_cmp(&b.x.unwrap_or(0.0)));
    let part = |part: u64| Time(begin.0 + (now.0 + 1 - begin.0) * part / PARTS);
    let row = |place: u64| {
        let (from, to) = (part(place), part(place + 1));
        let median = |run: &Run| {
            run.session.cached_metrics().distribution(Quantity::Latency(None), from, to).quantile_ms(0.5)
        };
        let head = texts::from_to(units::playhead(from), units::playhead(to));
        Row::new(Cell::Text(head), runs.map(median))
    };
    let says = texts::MEDIANS;
    let table =
        Table::new(says, &[(texts::WHEN, ""), ("A", "ms"), ("B", "ms")], (0..PARTS).map(row).collect());
    let failed = places.iter().filter(|place| place.y == Some(f64::INFINITY)).count();
    Chart {
        name: "compare-latency".to_owned(),
        title: texts::LATENCY.to_owned(),
        about: texts::OF_EACH_OPERATION.to_owned(),
        spoken: texts::spoken_latency(places.len(), failed),
        plots: vec![plot],
        height: 152.0,
        places,
        table,
        ..Chart::default()
    }
}
