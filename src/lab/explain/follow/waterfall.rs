//! The waterfall: a row for each step of the request's critical path, and the totals by what the time was spent on.

use netsplit_chart::axis::nice_at_least;
use netsplit_scenario::request_trace::{Part, PartKind, RequestTrace, Spent};
use netsplit_shards::route::Route;
use netsplit_sim::history::{Many, Outcome};
use netsplit_sim::time::Span;

use super::arrows::{Look, is_fan_out, routes};
use super::fan_out::FanOutRows;
use super::{texts, words};
use crate::state::run::Run;
use crate::{describe, queries, units};

#[derive(Clone, Debug, PartialEq)]
pub struct Waterfall {
    /// The client and its call.
    pub title: String,
    /// The operation's number and the time of its call.
    pub subtitle: String,
    pub outcome: String,
    /// The labels of the time axis in milliseconds, each with its position in percent.
    pub ticks: Vec<(f64, String)>,
    pub rows: Vec<Row>,
    pub fan_out: FanOutRows,
    /// The categories in which time was spent, laid end to end.
    pub totals: Vec<Bar>,
    /// Where an unsuccessful request stopped, and which messages didn't arrive.
    pub stop: Vec<String>,
    /// Sentences about the messages that aren't on the critical path.
    pub others: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// A message's number on the map.
    pub number: Option<usize>,
    pub label: String,
    /// The kind of message; empty for other steps.
    pub message: &'static str,
    /// See [`PartKind::name`].
    pub kind: &'static str,
    pub bar: Bar,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bar {
    pub spent: Spent,
    pub duration: Span,
    /// In percent of the request's latency.
    pub left: f64,
    pub width: f64,
}

impl Bar {
    /// `start` counts from the call.
    pub(super) fn of(trace: &RequestTrace, spent: Spent, start: Span, duration: Span) -> Self {
        let percent = |span: Span| 100.0 * span.0 as f64 / trace.latency().0.max(1) as f64;
        Self { spent, duration, left: percent(start), width: percent(duration) }
    }
}

impl Waterfall {
    pub fn of(run: &Run, trace: &RequestTrace, route: Option<&Route>) -> Self {
        let names = run.map_names();
        let (words, operation) = (words(run, &names), &trace.operation);
        let bar = |spent, start, duration| Bar::of(trace, spent, start, duration);
        let mut numbers = 1..;
        let row = |part: &Part| {
            let hop = if let PartKind::Network(index) = part.kind { Some(&trace.hops[index]) } else { None };
            Row {
                number: hop.and_then(|_| numbers.next()),
                label: words.part(trace, part),
                message: hop.map_or("", |hop| words.message(trace, hop)),
                kind: part.kind.name(),
                bar: bar(part.kind.spent(), part.start.since(operation.invoked), part.duration()),
            }
        };
        let (mut totals, mut start) = (Vec::new(), 0);
        for spent in Spent::ALL.into_iter().filter(|spent| trace.total(*spent) > Span::ZERO) {
            totals.push(bar(spent, Span(start), trace.total(spent)));
            start += trace.total(spent).0;
        }
        let (call, outcome) = match operation
            .query
            .and_then(|query| words.history.queries.get(query.0 as usize))
        {
            // The headline already counts the keys and the shards.
            Some(query) if query.done > 0 && route.is_some() && !matches!(query.many, Many::Pair { .. }) => {
                (queries::request(query.many), Route::describe_values(trace, words))
            }
            Some(query) if query.returned.is_some() => (
                queries::request(query.many),
                queries::outcome_event(query, words.history, words.about, words.names),
            ),
            Some(query) => (queries::request(query.many), queries::request_event(query, words.names)),
            // The general sentence would only repeat the title.
            None if operation.outcome == Outcome::Written => {
                (describe::call(operation.call), texts::ACKNOWLEDGED.to_owned())
            }
            None => {
                (describe::call(operation.call), describe::outcome(operation, words.history, words.names))
            }
        };
        Self {
            title: texts::title(run.names.client(operation.client), call),
            subtitle: texts::subtitle(operation.id.0, units::playhead(operation.invoked)),
            outcome,
            ticks: ticks(trace.latency().as_ms()),
            rows: trace.parts.iter().map(row).collect(),
            fan_out: route.map(|route| FanOutRows::of(run, trace, route)).unwrap_or_default(),
            totals,
            stop: words.stop(trace),
            others: others(run, trace),
        }
    }
}

fn ticks(total_ms: f64) -> Vec<(f64, String)> {
    let step = nice_at_least(total_ms / 3.5);
    let values = (0..4).map(|count| f64::from(count) * step).filter(|ms| *ms < total_ms);
    values.map(|ms| (100.0 * ms / total_ms, units::tick(ms))).collect()
}

/// One sentence for each way in which the map draws such messages.
fn others(run: &Run, trace: &RequestTrace) -> Vec<String> {
    let routes = routes(run, trace);
    let early: fn(String) -> String = if is_fan_out(run, trace) { texts::fan_out } else { texts::early };
    let sentence = |look: Look, text: fn(String) -> String| {
        let names = routes.iter().filter(|route| route.look == look).map(|route| {
            let (from, to) = (run.place_name(route.from), run.place_name(route.to));
            if route.is_both_ways { texts::there_and_back(from, to) } else { texts::one_way(from, to) }
        });
        let names: Vec<String> = names.collect();
        (!names.is_empty()).then(|| text(names.join(", ")))
    };
    // A request that didn't succeed may well have waited for these, and its stop already lists the lost ones.
    let sentences = if trace.stop.is_some() {
        [sentence(Look::Early, early), sentence(Look::NotWaitedFor, texts::other_messages), None]
    } else {
        [
            sentence(Look::Early, early),
            sentence(Look::NotWaitedFor, texts::not_waited_for),
            sentence(Look::Lost, texts::lost),
        ]
    };
    sentences.into_iter().flatten().collect()
}
