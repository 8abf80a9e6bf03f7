//! Time to visible: a row for each of the latest writes, with the acknowledgement and the moments when each replica
//! showed it.

use netsplit_chart::{Axis, Cell, Chart, Form, Place, Plot, Row, Series, Table};
use netsplit_scenario::WriteVisibility;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Call;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::texts;
use crate::describe;
use crate::state::run::Run;
use crate::state::run::values::colours::HUES;

const STRIPS: usize = 6;
const ROW: f64 = 21.0;
const INKS: [&str; HUES as usize] =
    ["version-0", "version-1", "version-2", "version-3", "version-4", "version-5", "version-6"];

/// Whether a replica shows the write, or it was acknowledged.
fn is_seen(write: &&WriteVisibility) -> bool {
    write.acknowledged.is_some() || write.visible.iter().any(Option::is_some)
}

pub fn strips(run: &Run, lit: &[OpId]) -> Chart {
    let writes = run.session.cached_metrics().writes();
    let latest: Vec<&WriteVisibility> = writes.iter().rev().filter(is_seen).take(STRIPS).collect();
    let names = &run.shown_names;
    let (mut series, mut rows) = (Vec::new(), Vec::new());
    for (row, write) in latest.iter().enumerate() {
        let since = |at: Time| at.since(write.invoked).as_ms();
        let ink = INKS[usize::from(run.versions.hue(write.op) % HUES)];
        let y = Some(row as f64);
        let mut seen: Vec<(f64, &str)> = Vec::new();
        let mut missing: Vec<&str> = Vec::new();
        for (node, at) in run.session.cached_metrics().visible_at(write) {
            let node = names.node(node);
            match at {
                Some(at) => seen.push((since(at), node)),
                // With sharding, most nodes never get a given key.
                None if run.session.is_sharded() => {}
                None => missing.push(node),
            }
        }
        seen.put_in_order_by(|a, b| a.0.total_cmp(&b.0));
        let end = match missing.as_slice() {
            [] => String::new(),
            [_] | [_, _] => texts::missing(missing.join(", ")),
            many => texts::many_missing(many.len()),
        };
        let reach = vec![(0.0, y), (seen.last().map_or(0.0, |(ms, _)| *ms), y)];
        series.push(Series { end, ..Series::new("", Form::Line, ink, reach) });
        let acknowledged = write.acknowledged.map(|at| (since(at), y));
        series.push(Series::new(
            texts::ACKNOWLEDGED,
            Form::TICKS,
            "told",
            acknowledged.into_iter().collect(),
        ));
        let short = seen.iter().map(|(_, node)| node.strip_prefix('n').unwrap_or(node).to_owned()).collect();
        let replicas = seen.iter().map(|(ms, _)| (*ms, y)).collect();
        series.push(Series::new(texts::REPLICAS, Form::Names(short), ink, replicas));

        let value = value(run, write.op);
        let times = [write.acknowledged].into_iter().chain(write.visible.iter().copied());
        let head = Cell::Text(texts::written(describe::key(write.key), &value));
        rows.push(Row { op: Some(write.op), ..Row::new(head, times.map(|at| at.map(since))) });
    }
    let most = series.iter().flat_map(|series| &series.points).map(|(ms, _)| *ms).fold(1.0, f64::max);
    let labels = latest.iter().map(|write| {
        let mark = if lit.contains(&write.op) { "▸ " } else { "" };
        format!("{mark}{}", value(run, write.op))
    });
    let says = texts::LATEST_WRITES;
    let mut table = Table::new(says, &[("write", ""), (texts::ACKNOWLEDGED, "ms")], rows);
    table.columns.extend(names.nodes.iter().map(|node| (node.clone(), "ms")));
    let place = |(row, write): (usize, &&WriteVisibility)| Place {
        id: u64::from(write.op.0),
        x: None,
        y: Some(row as f64),
        words: table.words(row),
        op: Some(write.op),
    };
    Chart {
        name: "time-to-visible".to_owned(),
        title: texts::VISIBLE.to_owned(),
        about: texts::VISIBLE_ABOUT.to_owned(),
        spoken: texts::VISIBLE_SPOKEN.to_owned(),
        empty: texts::NO_WRITE_YET,
        plots: vec![Plot {
            across: Axis::from_zero(most),
            up: Axis::rows(labels),
            series,
            ..Plot::default()
        }],
        height: 34.0 + ROW * latest.len().max(1) as f64,
        places: latest.iter().enumerate().map(place).collect(),
        table,
        ..Chart::default()
    }
}

fn value(run: &Run, op: OpId) -> String {
    match run.session.cluster().history().operations.get(op.index()).map(|op| op.call) {
        Some(Call::Add { amount, .. }) => format!("{amount:+}"),
        Some(Call::Remove { key, value }) => format!("−{}", describe::value_of(key, value)),
        call => call
            .and_then(|call| Some(describe::value_of(call.key(), call.writes()?)))
            .unwrap_or_else(|| "?".to_owned()),
    }
}
