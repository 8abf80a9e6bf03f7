//! The latency strip: a solid line for writes and a dashed one for reads. Like the meter's numbers, each is a mean over the
//! clients, weighted by their load.

use netsplit_scenario::describe::round::round_up;
use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::ClientId;
use netsplit_sim::time::Time;

use super::{Drawing, Group, Label, SLOTS, Source, State, Strip, latency_y, states};
use crate::results::meters::latency::Latency;
use crate::results::meters::numbers::Number;
use crate::results::meters::texts;
use crate::state::run::side::Side;
use crate::state::run::time_scale::round_trip_ms;
use crate::units;

/// A latency line is interrupted after this many slots without a success.
const LONGEST_GAP: usize = 9;
/// With sharding, a point of the latency line is the mean of this many slots, because each shard has its own latency.
const POOLED_SLOTS: usize = 8;
/// A client's latest latency counts for this many slots. Otherwise the line would jump between near and distant clients.
const HELD_SLOTS: usize = SLOTS as usize / 2;
/// The height of a label, in percent of the latency strip when that is at its lowest.
const LABEL_HEIGHT: f64 = 28.0;

struct Point {
    x: f64,
    ms: f64,
    /// Whether a line leads to it from the previous point.
    joins: bool,
    /// Whether it leaves out a client that isn't served. Such a line is pale, because it may drop though nothing got faster.
    is_partial: bool,
}

/// A group's latest latency.
#[derive(Clone, Copy, Default)]
struct Latest {
    ms: f64,
    /// The first slot in which it no longer counts.
    until: usize,
    /// The load that the group offered. `None` if it has no fixed rate.
    load: Option<f64>,
}

/// The mean of the groups' latencies. Unless all of them have a fixed rate, every client has the same weight.
fn mean_ms(groups: &[(&Group, Latest)]) -> f64 {
    let has_rates = groups.iter().all(|(_, latest)| latest.load.is_some());
    let mut sum = 0.0;
    let mut all = 0.0;
    for (group, latest) in groups {
        let weight = latest.load.filter(|_| has_rates).unwrap_or(group.clients.len() as f64);
        sum += weight * latest.ms;
        all += weight;
    }
    sum / all
}

struct Line {
    of_writes: bool,
    /// Whether it is run A's in a comparison.
    is_other: bool,
    points: Vec<Point>,
    /// By slot: whether no client is served. `None` before the first request.
    is_out: Vec<Option<bool>>,
}

impl Line {
    fn class(&self, point: &Point) -> &'static str {
        let classes = match (self.is_other, self.of_writes) {
            (false, true) => ["line", "line partial"],
            (false, false) => ["line reads", "line reads partial"],
            (true, true) => ["other", "other partial"],
            (true, false) => ["other reads", "other reads partial"],
        };
        classes[usize::from(point.is_partial)]
    }

    fn in_view(&self) -> impl DoubleEndedIterator<Item = f64> {
        self.points.iter().filter(|point| point.x >= 0.0).map(|point| point.ms)
    }

    /// A few requests that waited through an outage would flatten everything else, so the scale ignores the highest tenth.
    fn typical_ms(&self) -> f64 {
        let mut values: Vec<f64> = self.in_view().collect();
        values.put_in_order_by(f64::total_cmp);
        values.get(values.len() * 9 / 10).copied().unwrap_or(0.0)
    }
}

impl Drawing<'_> {
    pub(super) fn latency(&self, sources: &[Source], groups: &[Group], latencies: &[Latency]) -> Strip {
        let (mut strip, mut lines, is_comparing) = (Strip::default(), Vec::new(), sources.len() > 1);
        // Local latencies are a flat line at the bottom, instead of their jitter filling the strip.
        let mut highest = round_trip_ms(self.scenario, ClientId(0)).max(0.1);
        for is_other in [true, false] {
            for Latency { of_writes, headline, included } in latencies {
                let (source, number) = match (included.as_deref().unwrap_or(sources), is_other) {
                    ([.., last], false) => (last, Some(&headline.number)),
                    ([a, _], true) => (a, headline.other.as_ref()),
                    _ => continue,
                };
                let line = self.line(source, groups, *of_writes, is_other);
                highest = highest.max(line.typical_ms()).max(number.and_then(Number::value).unwrap_or(0.0));
                lines.push(line);
            }
        }
        if let Some(line) = lines.iter().find(|line| !line.is_other) {
            self.outages(&mut strip, &line.is_out);
        }
        let step = round_up(highest / 3.5);
        let ceiling = step * libm::ceil(highest * 1.05 / step);
        strip.ceiling_ms = ceiling;
        let y = |ms: f64| latency_y(ms, ceiling);
        for line in (0..).map(|count| f64::from(count) * step).take_while(|line| *line <= ceiling * 1.001) {
            strip.point("guide", false, 0.0, y(line));
            strip.point("guide", true, 100.0, y(line));
        }
        strip.notes.push((0.0, y(ceiling), "scale", format!("{} ms", units::tick(ceiling))));
        for line in &lines {
            for point in &line.points {
                strip.point(line.class(point), point.joins, point.x, y(point.ms));
                if !line.is_other {
                    strip.line_points.push((point.x, y(point.ms), line.of_writes));
                }
            }
        }
        let label = |line: &Line| {
            let kind = if line.of_writes { texts::WRITES } else { texts::READS };
            let side = if line.is_other { Side::A } else { Side::B };
            let name = if is_comparing { format!("{} {kind}", side.letter()) } else { kind.to_owned() };
            Some(Label { y: y(line.in_view().next_back()?), name, number: None })
        };
        strip.labels = spread(lines.iter().filter_map(label).collect());
        strip
    }

    fn line(&self, source: &Source, groups: &[Group], of_writes: bool, is_other: bool) -> Line {
        let kind = usize::from(of_writes);
        let pooled = if self.scenario.partitioning.is_some() { POOLED_SLOTS } else { 1 };
        // Single requests of the user are drawn with their own latency.
        let held =
            if self.scenario.clients.iter().all(|one| one.pace.sends_nothing()) { 1 } else { HELD_SLOTS };
        let rows: Vec<_> = groups.iter().map(|group| self.slots(&source.requests, &[], group)).collect();
        let states: Vec<_> = rows.iter().map(|slots| states(slots, kind)).collect();
        let mut line = Line { of_writes, is_other, points: Vec::new(), is_out: Vec::new() };
        let mut latest = vec![Latest::default(); groups.len()];
        let mut joins_until = 0;
        for index in 0..rows.first().map_or(0, Vec::len) {
            let (mut has_news, mut is_partial, mut is_out) = (false, false, None);
            let mut counted = Vec::new();
            // Each slot has the rates of its own time, so that a change of the load doesn't redraw the past.
            let end = self.now.min(Time((self.first_slot() + index as u64 + 1) * self.slot_ns()));
            let offered = source.load.requests_in(Window { from: end, to: end });
            for (row, slots) in rows.iter().enumerate() {
                let Some(state) = states[row][index] else { continue };
                let is_unserved = state == State::Unserved && !slots[index].is_served[kind];
                is_out = Some(is_out != Some(false) && is_unserved);
                is_partial |= is_unserved;
                if slots[index].latency[kind].1 > 0 {
                    let recent = slots[(index + 1).saturating_sub(pooled)..=index]
                        .iter()
                        .map(|slot| slot.latency[kind]);
                    let (total, count) = recent.fold((0.0, 0_u32), |all, one| (all.0 + one.0, all.1 + one.1));
                    let load = offered.as_ref().and_then(|offered| {
                        let clients = groups[row].clients.iter();
                        let load: f64 =
                            clients.filter_map(|client| Some(offered.get(client.index())?[kind])).sum();
                        // A client's last response may arrive after it has stopped sending.
                        if load > 0.0 { Some(load) } else { latest[row].load }
                    });
                    latest[row] = Latest { ms: total / f64::from(count), until: index + held, load };
                    has_news = true;
                }
                if !is_unserved && index < latest[row].until {
                    counted.push((&groups[row], latest[row]));
                }
            }
            line.is_out.push(is_out);
            if has_news {
                let (x, width) = self.extent(index);
                let joins = index < joins_until
                    && line.points.last().is_some_and(|last| last.is_partial == is_partial);
                line.points.push(Point { x: x + width / 2.0, ms: mean_ms(&counted), joins, is_partial });
                joins_until = index + LONGEST_GAP;
            } else if states.iter().all(|row| row[index] != Some(State::Served)) {
                joins_until = 0;
            }
        }
        line
    }

    /// Draws a band wherever no client is served.
    fn outages(&self, strip: &mut Strip, is_out: &[Option<bool>]) {
        let mut start = 0;
        for run in is_out.chunk_by(|a, b| a == b) {
            let (from, (x, width)) = (self.extent(start).0.max(0.0), self.extent(start + run.len() - 1));
            start += run.len();
            if run[0] == Some(true) && x + width > from {
                strip.rect("outage", from, 0.0, x + width - from, 100.0);
                if x + width - from > 18.0 {
                    strip.notes.push((from, 16.0, "outage", texts::OUTAGE.to_owned()));
                }
            }
        }
    }
}

/// Moves labels apart.
fn spread(mut labels: Vec<Label>) -> Vec<Label> {
    labels.put_in_order_by(|a, b| a.y.total_cmp(&b.y));
    let count = labels.len();
    let height = LABEL_HEIGHT.min(100.0 / count as f64);
    let mut free = height / 2.0;
    for (index, label) in labels.iter_mut().enumerate() {
        label.y = label.y.min(100.0 - height * ((count - index) as f64 - 0.5)).max(free);
        free = label.y + height;
    }
    labels
}
