//! Exports metrics, operations and writes as comma-separated values (RFC 4180).

use netsplit_files::csv::line;
use netsplit_sim::time::Time;

use crate::metrics::{Metrics, PointOutcome};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Series {
    Metrics,
    /// Finished operations.
    Operations,
    /// Writes, with the time from the call until each node's copy showed it.
    Writes,
}

impl Metrics {
    /// A series for a window, with a header line. Lines end with CR LF.
    pub fn csv(&self, series: Series, from: Time, to: Time) -> String {
        let mut table = Table::default();
        match series {
            Series::Metrics => {
                table.row(["name", "title", "unit", "value", "meaning"]);
                for metric in self.window(from, to) {
                    let value = metric.value.map(|value| value.to_string()).unwrap_or_default();
                    table.row([&metric.name, &metric.title, metric.unit, &value, metric.meaning]);
                }
            }
            Series::Operations => {
                table.row([
                    "operation",
                    "client",
                    "node",
                    "kind",
                    "ended_ms",
                    "latency_ms",
                    "outcome",
                    "versions_behind",
                ]);
                for point in self.points_between(from, to) {
                    let name = |names: &[String], place: usize| names.get(place).cloned().unwrap_or_default();
                    table.row([
                        point.op.0.to_string(),
                        name(&self.clients, point.client.index()),
                        point.node.map(|node| name(&self.nodes, node.index())).unwrap_or_default(),
                        point.kind.name().to_owned(),
                        ms(point.ended),
                        point.latency_ms.to_string(),
                        match point.outcome {
                            PointOutcome::Success => "success",
                            PointOutcome::Refused => "refused",
                            PointOutcome::Unknown => "unknown",
                        }
                        .to_owned(),
                        point.versions_behind.map(|behind| behind.to_string()).unwrap_or_default(),
                    ]);
                }
            }
            Series::Writes => {
                let visible = self.nodes.iter().map(|node| format!("visible_{node}_ms"));
                let head = ["operation", "key", "called_ms", "acknowledged_after_ms"].map(str::to_owned);
                table.row(head.into_iter().chain(visible));
                let writes = self.visibility.writes.iter();
                for strip in writes.filter(|strip| from <= strip.invoked && strip.invoked < to) {
                    let after = |at: Option<Time>| {
                        at.map(|at| at.since(strip.invoked).as_ms().to_string()).unwrap_or_default()
                    };
                    let facts = [strip.op.0.to_string(), strip.key.0.to_string(), ms(strip.invoked)];
                    let times = [strip.acknowledged]
                        .into_iter()
                        .chain((0..self.nodes.len()).map(|node| *strip.visible.get(node)?));
                    table.row(facts.into_iter().chain(times.map(after)));
                }
            }
        }
        table.0
    }
}

fn ms(time: Time) -> String {
    time.as_ms().to_string()
}

#[derive(Default)]
struct Table(String);

impl Table {
    fn row(&mut self, fields: impl IntoIterator<Item = impl AsRef<str>>) {
        self.0.push_str(&line(fields));
    }
}
