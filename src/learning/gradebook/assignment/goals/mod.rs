//! The goals that a lecturer can choose from, their measurements in words, and the check of a custom goal.
//!
//! A link stores only a goal's condition. Its [`Kind`] is recognised from that text, so a kind's condition must never change.
//! Older links have `success_share` in place of `served_share`, and are graded by it.

mod texts;

use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::describe::units;
use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_scenario::problem::did_you_mean;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::ClientId;
use netsplit_sim::time::Time;

use super::trials::MEASURED;
use super::{Goal, Trial};

/// The limit replaces this marker in a kind's condition and description.
const LIMIT: &str = "{}";
/// The event budget for checking a goal. It is small, because the check blocks the page.
const CHECK_EVENTS: u64 = 100_000;

#[derive(Debug, PartialEq)]
pub struct Kind {
    /// Its name in a level's file.
    pub id: &'static str,
    /// Its name in the list.
    pub title: &'static str,
    says: &'static str,
    condition: &'static str,
    trial: Trial,
    pub limit: Option<Limit>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Limit {
    pub default: f64,
    /// Such as `%` or `ms`. Empty for a count.
    pub unit: &'static str,
}

impl Limit {
    pub(crate) fn most(self) -> f64 {
        if self.unit == "%" { 100.0 } else { 100_000.0 }
    }
}

const fn kind([id, title, says, condition]: [&'static str; 4], trial: Trial) -> Kind {
    Kind { id, title, says, condition, trial, limit: None }
}

const fn limited([id, title, says, condition]: [&'static str; 4], default: f64, unit: &'static str) -> Kind {
    Kind { id, title, says, condition, trial: Trial::Calm, limit: Some(Limit { default, unit }) }
}

// A latency goal also requires success, because a cluster that fails its slow requests would look fast.
#[rustfmt::skip]
pub static KINDS: [Kind; 20] = [
    kind(["no-lost-or-overwritten-writes", "No lost or overwritten writes", "No acknowledged write is lost or overwritten", "thrown_away_writes + overwritten_writes = 0"], Trial::AnyMachine),
    kind(["no-lost-writes", "No lost writes (last write may win)", "No acknowledged write is lost", "thrown_away_writes = 0"], Trial::AnyMachine),
    kind(["writes-continue", "Writes continue", "At least one client can still write", "write.served_share > 0"], Trial::AnyMachine),
    kind(["reads-continue", "Reads continue", "At least one client can still read", "read.served_share > 0"], Trial::AnyMachine),
    limited(["write-availability", "Write availability", "At least {}% of writes succeed", "write.served_share >= {} / 100"], 99.0, "%"),
    limited(["read-availability", "Read availability", "At least {}% of reads succeed", "read.served_share >= {} / 100"], 99.0, "%"),
    limited(["write-p99", "Write latency, 99th percentile", "Over 98% of writes succeed, and 99% of those take under {} ms", "write.p99_ms < {} and write.served_share > 0.98"], 150.0, "ms"),
    limited(["write-median", "Write latency, median", "Over 98% of writes succeed, and half of those take under {} ms", "write.p50_ms < {} and write.served_share > 0.98"], 100.0, "ms"),
    limited(["read-p99", "Read latency, 99th percentile", "Over 98% of reads succeed, and 99% of those take under {} ms", "read.p99_ms < {} and read.served_share > 0.98"], 50.0, "ms"),
    limited(["read-median", "Read latency, median", "Over 98% of reads succeed, and half of those take under {} ms", "read.p50_ms < {} and read.served_share > 0.98"], 20.0, "ms"),
    limited(["stale-reads", "Stale reads", "At most {}% of reads are stale", "read.stale_share <= {} / 100"], 1.0, "%"),
    limited(["stale-reads-with-writes", "Stale reads, while writes succeed", "Over 98% of writes succeed, and at most {}% of reads are stale", "read.stale_share <= {} / 100 and write.served_share > 0.98"], 1.0, "%"),
    kind(["linearizable", "Linearizability", "Reads and writes are linearizable", "not broken.linearizable"], Trial::AnyMachine),
    kind(["read-your-writes", "Read your writes", "Every client sees its own writes", "not broken.read-your-writes-by-clock"], Trial::AnyMachine),
    kind(["monotonic-reads", "Monotonic reads", "No client reads an older value after a newer one", "not broken.monotonic-reads-by-clock"], Trial::AnyMachine),
    limited(["messages", "Messages per operation", "An operation costs at most {} messages on average", "messages_per_operation <= {}"], 10.0, ""),
    limited(["on-time", "Success within a second", "At least {}% of requests succeed within a second", "on_time_share >= {} / 100"], 99.0, "%"),
    limited(["throughput", "Throughput", "At least {} requests succeed per second", "throughput_per_s >= {}"], 100.0, "per s"),
    limited(["nodes", "Budget, in nodes", "The cluster has at most {} nodes", "node_count <= {}"], 5.0, ""),
    limited(["price", "Budget, by price", "The nodes cost at most {} per hour", "price_per_hour <= {}"], 5.0, "per hour"),
];

/// The goals of a new assignment, which involve a trade-off.
pub(super) static DEFAULTS: [&Kind; 3] = [&KINDS[0], &KINDS[2], &KINDS[6]];

impl Kind {
    pub fn default_goal(&self) -> Goal {
        self.goal(self.limit.map_or(0.0, |limit| limit.default), self.trial)
    }

    /// The limit is rounded to two decimals, and kept in its unit's range.
    pub fn goal(&self, limit: f64, trial: Trial) -> Goal {
        let most = self.limit.map_or(0.0, Limit::most);
        // Adding zero turns −0 into 0, which a condition can hold.
        let limit = ((limit.max(0.0).min(most) * 100.0).round() / 100.0 + 0.0).to_string();
        let [says, condition] = [self.says, self.condition].map(|text| text.replace(LIMIT, &limit));
        Goal { says, trial, condition }
    }
}

impl Goal {
    /// Its kind and its limit, which is 0 if the kind has none. `None` for a custom goal.
    pub fn kind(&self) -> Option<(&'static Kind, f64)> {
        let condition = self.current_condition();
        KINDS.iter().find_map(|kind| match kind.condition.split_once(LIMIT) {
            Some((before, after)) => {
                let limit = condition.strip_prefix(before)?.strip_suffix(after)?;
                Some((kind, limit.parse().ok().filter(|limit: &f64| limit.is_finite())?))
            }
            None => (kind.condition == condition).then_some((kind, 0.0)),
        })
    }

    fn current_condition(&self) -> String {
        self.condition.replace(".success_share", ".served_share")
    }

    /// A listed goal's condition in a new assignment, if this goal has an older form of it.
    pub(super) fn newer_condition(&self) -> Option<Condition> {
        let current = self.current_condition();
        (current != self.condition && self.kind().is_some()).then(|| Condition::parse(&current).ok())?
    }

    /// Whether the result depends only on the design, and not on a run.
    pub fn is_budget(&self) -> bool {
        self.kind().is_some_and(|(kind, _)| ["nodes", "price"].contains(&kind.id))
    }

    /// A value of the first measure, with its unit. `None` if that number says little by itself.
    pub fn short_reading(&self, value: f64) -> Option<String> {
        let (kind, _) = self.kind()?;
        Some(match kind.limit.map(|limit| limit.unit) {
            Some("%") => units::percent(value),
            Some("ms") => units::ms(value),
            Some(unit) => format!("{} {unit}", plain(value)).trim_end().to_owned(),
            None => (kind.id == "no-lost-writes").then(|| texts::lost(plain(value)))?,
        })
    }

    /// The exact requirement, if the lecturer has described a listed goal in other words.
    pub fn requirement(&self) -> Option<String> {
        let (kind, limit) = self.kind()?;
        Some(kind.goal(limit, self.trial).says).filter(|says| *says != self.says)
    }

    /// A measured value and the limit, as fractions of a bar's length. `None` if the goal has no limit.
    pub fn gauge(&self, value: f64) -> Option<(f64, f64)> {
        let (kind, limit) = self.kind()?;
        if kind.limit?.unit == "%" {
            return Some((value, limit / 100.0));
        }
        let length = 1.1 * value.max(limit).max(f64::MIN_POSITIVE);
        Some((value / length, limit / length))
    }

    /// Whether a value of the first measure is closer to failing than another. For a custom goal, that is unknown.
    pub(super) fn is_worse(&self, value: Option<f64>, other: Option<f64>) -> bool {
        let wants_more =
            |kind: &Kind| kind.condition.split(' ').nth(1).is_some_and(|sign| sign.starts_with('>'));
        let is_worse = |kind| value.is_none() || if wants_more(kind) { value < other } else { value > other };
        other.is_some() && self.kind().is_some_and(|(kind, _)| is_worse(kind))
    }
}

/// The name, the unit and the meaning of each measure that only goals have, for the reference.
pub const OWN_MEASURES: [[&str; 3]; 4] = [
    ["write.served_share", "fraction", texts::WRITES_SERVED_MEANS],
    ["read.served_share", "fraction", texts::READS_SERVED_MEANS],
    ["on_time_share", "fraction", texts::ON_TIME_MEANS],
    ["node_count", "count", texts::NODES_MEANS],
];

/// The measures that only goals have. `None` for any other name.
pub(super) fn own_measure(name: &str, session: &Session) -> Option<f64> {
    match name {
        "node_count" => Some(session.scenario().nodes.len() as f64),
        // Unlike `success_share`, this counts requests that are still waiting, so a long timeout can't hide them.
        "on_time_share" => {
            let deadline = |one: &Operation| one.invoked + DEADLINE;
            let all = session.cluster().history().operations.iter();
            let due = all.filter(|one| one.invoked >= MEASURED[0] && deadline(one) <= MEASURED[1]);
            let on_time =
                due.clone().filter(|one| one.outcome.is_success() && one.returned <= Some(deadline(one)));
            Some(on_time.count() as f64 / due.count().max(1) as f64)
        }
        _ => served_share(split_call(name).filter(|(_, statistic)| *statistic == "served_share")?.0, session),
    }
}

/// Like `success_share`, but a request that has waited for a second by the end counts as not served. It is the mean over the
/// clients, because a client that waits sends few requests.
fn served_share(kind: CallKind, session: &Session) -> Option<f64> {
    let is_decided = |one: &&Operation| match one.returned {
        Some(returned) => returned >= MEASURED[0],
        None => one.invoked + DEADLINE <= MEASURED[1],
    };
    let share_of = |client: ClientId| {
        let own = session.cluster().history().operations.iter().filter(|one| one.client == client);
        let of_kind = own.clone().filter(|one| one.call.kind() == kind);
        of_kind.clone().next()?;
        let decided = of_kind.filter(is_decided);
        match decided.clone().count() {
            // It may be waiting for a request of another kind.
            0 => own.filter(is_decided).any(|one| !one.outcome.is_success()).then_some(0.0),
            all => Some(decided.filter(|one| one.outcome.is_success()).count() as f64 / all as f64),
        }
    };
    let shares: Vec<f64> =
        (0..session.scenario().clients.len() as u16).map(ClientId).filter_map(share_of).collect();
    (!shares.is_empty()).then(|| shares.iter().sum::<f64>() / shares.len() as f64)
}

/// Refuses a goal that no cluster could meet because it is mistyped, or because its metric doesn't apply to this workload.
pub fn check(goal: &Goal, start: &Scenario) -> Result<(), String> {
    if goal.says.trim().is_empty() {
        return Err(texts::NO_DESCRIPTION.to_owned());
    }
    let condition = Condition::parse(&goal.condition).map_err(texts::bad_condition)?;
    let mut names = Vec::new();
    condition.measures(&mut |measure| names.push(measure.to_string()));
    if names.is_empty() {
        return Err(texts::NO_METRIC.to_owned());
    }
    let mut session = Session::new(start.clone()).map_err(|_| super::texts::CANT_START)?;
    session.advance(MEASURED[0], CHECK_EVENTS);
    let known = known_names(&mut session);
    for name in names {
        let operations = &session.cluster().history().operations;
        let is_unused = |kind: CallKind| operations.iter().all(|operation| operation.call.kind() != kind);
        if let Some((kind, _)) = split_call(&name).filter(|(kind, _)| is_unused(*kind)) {
            return Err(texts::no_calls(kind.name()));
        }
        let value = Window::since(&mut session, Time::ZERO).value(&name).and_then(|value| value.number());
        if name == "price_per_hour" && start.nodes.iter().all(|node| node.price <= 0.0) {
            return Err(texts::NO_PRICES.to_owned());
        }
        if value.or(own_measure(&name, &session)).is_none() && !known.contains(&name) {
            let near = did_you_mean(&name, known.iter().map(String::as_str));
            return Err(texts::unknown_metric(&name, if near.is_empty() { "." } else { &near }));
        }
    }
    Ok(())
}

/// The measures that exist even if the starting cluster gives them no value.
fn known_names(session: &mut Session) -> Vec<String> {
    let mut names: Vec<String> = session.possible_metrics().into_iter().map(|metric| metric.name).collect();
    names.extend(session.check_results().iter().map(|(name, _)| format!("broken.{name}")));
    for statistic in ["success_share", "served_share"] {
        names.extend(CallKind::ALL.map(|kind| format!("{}.{statistic}", kind.name())));
    }
    names.push("read.stale_share".to_owned());
    names
}

/// Splits a name such as `write.p99_ms`.
fn split_call(name: &str) -> Option<(CallKind, &str)> {
    let (calls, statistic) = name.split_once('.')?;
    Some((CallKind::ALL.into_iter().find(|kind| kind.name() == calls)?, statistic))
}

/// A measure and its value in words, such as “stale reads: 4%”.
pub(super) fn reading(name: &str, value: Option<f64>, session: &Session) -> String {
    match (split_call(name), value) {
        (Some((kind, "p99_ms")), Some(value)) => return texts::finish_within(kind.name(), units::ms(value)),
        (Some((kind, "success_share" | "served_share")), Some(value)) => {
            return texts::succeed(kind.name(), units::percent(value));
        }
        _ => {}
    }
    let checker = name.strip_prefix("broken.").and_then(netsplit_checkers::find);
    let (label, unit) = match (name, split_call(name), checker) {
        (.., Some(checker)) => (checker.title.to_owned(), "check"),
        ("thrown_away_writes", ..) => (texts::LOST_WRITES.to_owned(), ""),
        ("overwritten_writes", ..) => (texts::OVERWRITTEN_WRITES.to_owned(), ""),
        ("node_count", ..) => (texts::NODES.to_owned(), ""),
        ("on_time_share", ..) => (texts::ON_TIME.to_owned(), "share"),
        ("throughput_per_s", ..) => (texts::THROUGHPUT.to_owned(), ""),
        ("read.stale_share", ..) => (texts::STALE_READS.to_owned(), "share"),
        (_, Some((kind, "success_share" | "served_share")), _) => (texts::successful(kind.name()), "share"),
        (_, Some((kind, "p50_ms")), _) => (texts::of_calls(texts::MEDIAN, kind.name()), "ms"),
        (_, Some((kind, "p99_ms")), _) => (texts::p99(kind.name()), "ms"),
        _ => match session.possible_metrics().into_iter().find(|metric| metric.name == name) {
            Some(metric) => (metric.title, metric.unit),
            None => (name.replace(['.', '_'], " "), name.rsplit('_').next().unwrap_or_default()),
        },
    };
    let value = match (value, unit) {
        (None, _) => texts::NOT_MEASURED.to_owned(),
        (Some(value), "check") => if value > 0.0 { texts::VIOLATED } else { texts::HOLDS }.to_owned(),
        (Some(value), "share") => units::percent(value),
        (Some(value), "ms") => units::ms(value),
        (Some(value), _) => plain(value),
    };
    texts::reading(label, value)
}

fn plain(value: f64) -> String {
    if value.fract() == 0.0 { units::grouped(value) } else { units::three_digits(value) }
}
