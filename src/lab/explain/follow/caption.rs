//! The line under the map, which says what took most of the request's time, or why there is no trace.

use netsplit_scenario::request_trace::words::Words;
use netsplit_scenario::request_trace::{PartKind, RequestTrace, Spent};
use netsplit_shards::route::Route;
use netsplit_sim::time::Span;

use super::{Follow, Followed, texts, words};
use crate::state::run::Run;
use crate::units;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    pub main: String,
    /// A second sentence, which a phone leaves out. It may be empty.
    pub detail: String,
}

impl Follow {
    pub fn caption(&self, run: &Run) -> Caption {
        let main = match &self.followed {
            Followed::Traced(trace) => {
                let names = run.map_names();
                let of_query = self.route().and_then(|route| of_query(words(run, &names), trace, route));
                return of_query.unwrap_or_else(|| of_trace(run, words(run, &names), trace));
            }
            Followed::NotSent => texts::NOT_SENT,
            Followed::Gone => texts::GONE,
            Followed::Discarded(_) => texts::DISCARDED,
            Followed::Searching => texts::SEARCHING,
        };
        Caption { main: main.to_owned(), detail: String::new() }
    }

    /// Why the playhead should move to the end of the request, if it should. See [`Self::go_to_end`].
    pub fn reason_to_go_to_end(&self, run: &Run) -> Option<&'static str> {
        match &self.followed {
            _ if self.deadline.is_some() => None,
            Followed::NotSent => Some(texts::PLAYHEAD_IS_EARLIER),
            Followed::Discarded(_) => Some(texts::REPLAY_RESTORES),
            Followed::Traced(trace) if trace.is_pending() => Some(texts::STILL_PENDING),
            Followed::Traced(trace) => {
                let mut script = run.session.scenario().script.iter();
                let has_changed = script.any(|step| trace.end < step.at && step.at <= run.session.now());
                let has_moved =
                    self.route().zip(run.shards()).is_some_and(|(route, now)| route.has_moved_in(now.map));
                (has_changed || has_moved).then_some(texts::MAP_IS_LATER)
            }
            Followed::Searching | Followed::Gone => None,
        }
    }
}

/// Names the shards that a query lacks, or else the slowest one. `None` if there is nothing to say about its shards.
fn of_query(words: Words<'_>, trace: &RequestTrace, route: &Route) -> Option<Caption> {
    let Some(main) = route.describe_missing(trace, words).into_iter().next() else {
        let slowest = route.describe_slowest().filter(|_| trace.stop.is_none());
        return slowest.map(|(main, detail)| Caption { main, detail });
    };
    let loss = trace.stop.as_ref().and_then(|stop| stop.lost.first());
    Some(Caption { main, detail: loss.map(|loss| words.loss(loss)).unwrap_or_default() })
}

fn of_trace(run: &Run, words: Words<'_>, trace: &RequestTrace) -> Caption {
    let largest = Spent::ALL.into_iter().max_by_key(|spent| trace.total(*spent)).unwrap_or(Spent::Waiting);
    let (part, total) = (units::span(trace.total(largest)), units::span(trace.latency()));
    let share = match trace.latency() {
        Span::ZERO => String::new(),
        latency if latency == trace.total(largest) => texts::took_all(subject(largest), total),
        _ if part == total => texts::took_nearly_all(subject(largest), total),
        _ => texts::took(subject(largest), part, total),
    };
    if let Some(stop) = words.stop(trace).into_iter().next() {
        Caption { main: stop, detail: share }
    } else if trace.operation.is_from_cache() {
        Caption { main: texts::from_cache(run.names.client(trace.operation.client)), detail: String::new() }
    } else if share.is_empty() {
        Caption { main: texts::NO_TIME.to_owned(), detail: share }
    } else if largest == Spent::Network {
        Caption { main: share, detail: slowest_link(run, trace).unwrap_or_default() }
    } else {
        let parts = trace.parts.iter().filter(|part| part.kind.spent() == largest);
        let longest = parts.max_by_key(|part| part.duration());
        let detail =
            longest.map(|part| texts::longest(words.part(trace, part), units::span(part.duration())));
        Caption { main: share, detail: detail.unwrap_or_default() }
    }
}

fn subject(spent: Spent) -> &'static str {
    match spent {
        Spent::Network => texts::THE_NETWORK,
        Spent::Queue => texts::QUEUEING,
        Spent::Processing => texts::PROCESSING,
        Spent::Disk => texts::THE_DISK,
        Spent::Waiting => texts::WAITING,
    }
}

/// Names the route on which the critical path spent the most time, in both directions together. All links between two sites
/// count as one route, because a response may go straight to the client instead of through its node.
fn slowest_link(run: &Run, trace: &RequestTrace) -> Option<String> {
    let flights = trace.parts.iter().filter_map(|part| {
        let PartKind::Network(index) = part.kind else { return None };
        let hop = &trace.hops[index];
        let (a, b) = (hop.from.min(hop.to), hop.from.max(hop.to));
        let ends = match run.site_of(a).zip(run.site_of(b)).filter(|(a, b)| a != b) {
            Some((a, b)) => (run.names.site(a.min(b)), run.names.site(a.max(b))),
            None => (run.place_name(a), run.place_name(b)),
        };
        Some((ends, part.duration()))
    });
    let flights: Vec<((&str, &str), Span)> = flights.collect();
    let on = |link| flights.iter().filter(move |(other, _)| *other == link);
    let total = |link| Span(on(link).map(|(_, time)| time.0).sum());
    let link = flights.iter().map(|(link, _)| *link).max_by_key(|link| total(*link))?;
    let messages = units::count(on(link).count() as u64, texts::MESSAGE);
    Some(texts::on_link(messages, link.0, link.1, units::span(total(link))))
}
