//! The checkers' results, and the table of metrics.

use netsplit_chart::Cell;
use netsplit_checkers::{Verdict, VerdictKind};
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Metric, Session};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::texts;
use crate::inspect::views::selected_write;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

#[derive(Clone, Debug, PartialEq)]
pub struct CheckResult {
    /// Its stable name, such as `read-your-writes-by-clock`.
    pub name: &'static str,
    pub title: &'static str,
    pub explanation: &'static str,
    pub kind: VerdictKind,
    /// Whether it holds although acknowledged writes were overwritten, which a green light would hide.
    pub is_qualified: bool,
    /// Whether the protocol guarantees it in this run.
    pub promised: bool,
    /// The conditions of the guarantee, or why it doesn't apply.
    pub terms: &'static str,
    /// Whether the violation is expected, and why; empty unless it is violated.
    pub expectation: String,
    /// How it is violated, or why it is unknown; empty if it holds.
    pub sentence: String,
    pub at: Option<Time>,
    pub operations: Vec<OpId>,
    pub open: bool,
}

impl CheckResult {
    /// The result as the page draws it. A qualified one gets neither the sign for “holds” nor the one for “violated”.
    pub fn sign(&self) -> VerdictKind {
        if self.is_qualified { VerdictKind::Unknown } else { self.kind }
    }

    /// Its CSS class and its label.
    pub fn look(&self) -> (&'static str, &'static str) {
        if self.is_qualified {
            ("qualified", texts::SOME_OVERWRITTEN)
        } else {
            (self.kind.name(), result_label(self.kind))
        }
    }
}

/// The word for a result on the page. Attributes and the command line use [`VerdictKind::name`].
pub fn result_label(kind: VerdictKind) -> &'static str {
    match kind {
        VerdictKind::Holds => texts::HOLDS,
        VerdictKind::Broken => texts::VIOLATED,
        VerdictKind::Unknown => texts::UNKNOWN,
    }
}

/// All check results. `open` names the check whose witness is shown.
pub(crate) fn check_results(session: &mut Session, open: Option<&'static str>) -> Vec<CheckResult> {
    let terms = session.guarantee_status();
    let has_overwritten = !session.lost_writes().overwritten.is_empty();
    let check = |(name, verdict): &(&'static str, Verdict)| {
        let checker = netsplit_checkers::find_live(name)?;
        let (promised, terms) = terms(name);
        let witness = if let Verdict::Broken(witness) = verdict { Some(witness) } else { None };
        Some(CheckResult {
            name,
            title: checker.title,
            explanation: checker.explanation,
            kind: verdict.kind(),
            is_qualified: has_overwritten && *name == "no-lost-writes" && matches!(verdict, Verdict::Holds),
            promised,
            terms,
            expectation: String::new(),
            sentence: verdict.sentence().to_owned(),
            at: witness.and_then(|witness| witness.at),
            operations: witness.map_or_else(Vec::new, |witness| witness.operations.clone()),
            open: open == Some(name),
        })
    };
    let mut results: Vec<CheckResult> = session.check_results().iter().filter_map(check).collect();
    for violated in results.iter_mut().filter(|result| result.kind == VerdictKind::Broken) {
        let verdict = session.check_results().iter().find(|(name, _)| *name == violated.name).cloned();
        let Some((name, Verdict::Broken(witness))) = verdict else { continue };
        violated.expectation = session.expectation_of(name, &witness);
        let is_about_reads = [Promise::Linearizable, Promise::ReadYourWrites, Promise::MonotonicReads]
            .map(Promise::checker)
            .contains(&name);
        if is_about_reads && witness.at.is_some_and(|at| are_fresh_since_a_change(session, at)) {
            violated.expectation += texts::FRESH_SINCE_THE_CHANGE;
        }
    }
    results
}

/// Whether the settings changed after a moment, and there have been reads since then, none of them stale.
fn are_fresh_since_a_change(session: &mut Session, after: Time) -> bool {
    let now = session.now();
    let mut later = session.scenario().script.iter().filter(|step| (after..=now).contains(&step.at));
    let change = later.rfind(|step| matches!(step.action, StepAction::Configure { .. }));
    let Some(from) = change.map(|step| step.at) else { return false };
    session.requests(Window { from, to: now }).iter().filter_map(|read| read.versions_behind).max() == Some(0)
}

#[derive(Clone, Debug, PartialEq)]
pub struct MetricRow {
    pub metric: Metric,
    /// The unit after the label; empty if the value includes it.
    pub unit: &'static str,
    pub recent: Option<f64>,
    /// The recent value and the whole run's, as text.
    pub texts: [String; 2],
    /// Whether it is among the important ones at the top.
    pub first: bool,
}

/// The important metrics, in this order. A name that ends in a dot matches one metric for each node.
const FIRST: [&str; 26] = [
    "balance.max_over_mean",
    "balance.variation",
    "moved.keys",
    "moved.least_keys",
    "moved.bytes",
    "available.keys",
    "available.down_1",
    "available.down_2",
    "read.p50_ms",
    "read.p99_ms",
    "write.p50_ms",
    "write.p99_ms",
    "cas.p50_ms",
    "visible.",
    "visible_everywhere.p50_ms",
    "visible_everywhere.p99_ms",
    "stale_reads",
    "availability_by_time",
    "availability",
    "unknown_outcomes",
    "refused",
    "diverged_keys",
    "messages_per_operation",
    "throughput_per_s",
    "price_per_hour",
    "price_per_million_operations",
];

fn rank(name: &str) -> Option<usize> {
    FIRST.iter().position(|first| match first.strip_suffix('.') {
        Some(prefix) => {
            name.strip_prefix(prefix).is_some_and(|rest| rest.starts_with('.') && rest.ends_with(".p50_ms"))
        }
        None => name == *first,
    })
}

/// Joins the metrics of the whole run with those since the last change.
pub fn metric_rows(whole: &[Metric], recent: &[Metric]) -> Vec<MetricRow> {
    // Kinds of operations that no client used would only fill the table with dashes.
    let rare = ["cas.", "add.", "insert.", "remove."];
    // Aliases of metrics that are listed under other names.
    let aliases = ["availability_by_time.nines", "availability_by_time.downtime_per_year_s"];
    let unused = |metric: &Metric| {
        aliases.contains(&metric.name.as_str())
            || rare.iter().any(|kind| metric.name.starts_with(kind))
                && metric.value.is_none_or(|value| value == 0.0)
    };
    let mut rows: Vec<MetricRow> = whole
        .iter()
        .filter(|metric| !unused(metric))
        .map(|metric| {
            let now = recent.iter().find(|other| other.name == metric.name).and_then(|other| other.value);
            MetricRow {
                unit: match metric.unit {
                    unit @ ("ms" | "bytes" | "per s" | "per hour" | "per million") => unit,
                    _ => "",
                },
                recent: now,
                texts: [now, metric.value].map(|value| text(value, metric.unit)),
                first: rank(&metric.name).is_some(),
                metric: metric.clone(),
            }
        })
        .collect();
    // The sort is stable: metrics of equal rank keep their order.
    rows.put_in_order_by(|a, b| {
        let place = |row: &MetricRow| rank(&row.metric.name).unwrap_or(FIRST.len());
        place(a).cmp(&place(b))
    });
    rows
}

pub fn text(value: Option<f64>, unit: &str) -> String {
    // A metric without a unit is a ratio, not a count.
    Cell::Number(value).text(if unit.is_empty() { "ratio" } else { unit })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trend {
    /// About the same, or not comparable.
    Same,
    Worse,
    Better,
}

/// The metrics of the whole run, beside those since its last change.
pub fn changed(run: &Run) -> Vec<MetricRow> {
    let (now, metrics) = (run.session.now(), run.session.cached_metrics());
    let changed = run.marks().iter().map(|mark| mark.to).rfind(|at| *at <= now).unwrap_or(Time::ZERO);
    // A window excludes its end, but what happens now counts.
    metric_rows(metrics.list(), &metrics.window(changed, Time(now.0.saturating_add(1))))
}

/// The check whose evidence is expanded in the list of results.
#[derive(Default)]
pub struct Checks {
    unfolded: Option<&'static str>,
}

impl Checks {
    pub fn results(&self, run: &mut Run) -> Vec<CheckResult> {
        check_results(&mut run.session, self.unfolded)
    }

    pub fn toggle(&mut self, name: &'static str) {
        self.unfolded = Some(name).filter(|_| self.unfolded != Some(name));
    }
}

/// The operations that charts highlight: the evidence of the expanded check, the selected write, and the selected operation.
pub fn highlighted_operations(checks: &Checks, workspace: &mut Workspace, side: Side) -> Vec<OpId> {
    let run = &mut workspace.runs[side];
    run.session.metrics();
    let open = checks.results(run).into_iter().filter(|check| check.open);
    let mut operations: Vec<OpId> = open.flat_map(|check| check.operations).collect();
    operations.extend(selected_write::highlighted(run, &workspace.page));
    operations.extend(run.selected_operation().map(|operation| operation.id));
    operations
}

#[cfg(test)]
mod tests {
    use super::*;

    fn metric(name: &str, unit: &'static str, value: Option<f64>) -> Metric {
        Metric { name: name.to_owned(), title: name.to_owned(), unit, value, meaning: "" }
    }

    #[test]
    fn a_metric_without_samples_is_a_dash_and_not_a_zero() {
        let whole = [metric("write.p50_ms", "ms", Some(12.34)), metric("cas.p50_ms", "ms", None)];
        let rows = metric_rows(&whole, &[]);
        assert_eq!(rows.len(), 1, "nobody asked for a compare-and-set");
        assert_eq!(rows[0].texts, ["–".to_owned(), "12.3".to_owned()]);
    }

    #[test]
    fn overwritten_writes_qualify_the_result_of_no_lost_writes() {
        let scenario = r#"protocol = { name = "quorum", r = 1, w = 1 }
            nodes = [{ name = "n1" }, { name = "n2", x_km = 9000 }]
            clients = [{ name = "c1" }, { name = "c2", x_km = 9000 }]"#;
        let mut session = Session::new(netsplit_scenario::format::text::parse(scenario).expect("a scenario"))
            .expect("valid");
        let mut look = |at: Time| {
            session.advance(at, u64::MAX);
            let check =
                check_results(&mut session, None).into_iter().find(|check| check.name == "no-lost-writes");
            check.map(|check| (check.kind.name(), check.look().0))
        };
        assert_eq!(look(Time::ZERO), Some(("holds", "holds")));
        assert_eq!(look(Time(5_000_000_000)), Some(("holds", "qualified")));
    }

    #[test]
    fn a_violated_guarantee_says_why_that_is_expected() {
        let scenario = r#"protocol = { name = "quorum", r = 1, w = 1 }
            keys = 1
            nodes = [{ name = "n1" }, { name = "n2", x_km = 9000 }]
            clients = [{ name = "c1" }, { name = "c2", x_km = 9000, pace = { kind = "closed", think = "7ms" } }]"#;
        let mut session = Session::new(netsplit_scenario::format::text::parse(scenario).expect("a scenario"))
            .expect("valid");
        assert!(check_results(&mut session, None).iter().all(|check| check.expectation.is_empty()));
        session.advance(Time(2_000_000_000), u64::MAX);
        let linearizable = &check_results(&mut session, None)[0];
        assert_eq!(linearizable.look(), ("broken", "violated"));
        assert_eq!(
            linearizable.expectation,
            "This is expected: R + W is not greater than N, so a read can miss the latest write."
        );
    }

    #[test]
    fn every_checker_has_a_result() {
        let mut session = Session::new(crate::state::examples::ALL[1].scenario()).expect("a scenario");
        let promises = session.guarantees();
        let results = check_results(&mut session, Some("converges"));
        assert_eq!(results.len(), netsplit_checkers::LIVE.len() - 1, "nothing is written together");
        let promised = results.iter().filter(|check| check.promised).count();
        assert!(promised > 0 && promised <= promises.len() && promised < results.len());
        assert_eq!(results.iter().filter(|check| check.open).count(), 1);
    }
}
