//! Recounts every cell of the table of two designs from the two raw histories, and checks its headline against them.

use netsplit_experiments::trial::Period;
use netsplit_scenario::describe::fault_spans::Impairments;
use netsplit_scenario::metrics::meters::{is_forged, is_served};
use netsplit_scenario::{Scenario, Session, link};
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::history::{CallKind, Many, Operation, Outcome};
use netsplit_sim::ids::{EventId, OpId};
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;

use super::super::*;
use super::recount::{DEADLINE, Recount, is_fault_or_repair, is_stale};
use super::rules::Check;
use crate::compare::trade::table::Table;
use crate::results::meters::tests::weights::{weighted_mean, weights};
use crate::state::page::emphasis::plain;
use crate::state::page::suffix;
use crate::state::run::values::Wanted;
use crate::state::run::{Accuracy, Run};

/// One design's totals.
#[derive(Clone, Debug)]
pub(super) struct Recounted {
    sent: usize,
    pub(super) failed: usize,
    reads: usize,
    /// `None` for counters, sets and broadcasts.
    pub(super) stale: Option<usize>,
    /// With the overwritten writes.
    pub(super) lost: usize,
    pub(super) write_ms: Option<f64>,
    pub(super) read_ms: Option<f64>,
    visible_ms: Option<f64>,
    pub(super) throughput: f64,
    nodes: usize,
    pub(super) takeovers: usize,
}

/// An operation or a query.
struct Request {
    client: ClientId,
    is_write: bool,
    sent: Time,
    /// When it succeeded.
    served: Option<Time>,
    /// A proposal that has lost is served, but has no latency.
    has_latency: bool,
}

fn requests(session: &Session) -> Vec<Request> {
    let history = session.cluster().history();
    let single = history.operations.iter().filter(|one| one.query.is_none()).map(|one| Request {
        client: one.client,
        is_write: one.call.kind() != CallKind::Read,
        sent: one.invoked,
        served: one.returned.filter(|_| is_served(one.outcome)),
        has_latency: one.outcome.is_success(),
    });
    let queries = history.queries.iter().map(|one| Request {
        client: one.client,
        is_write: matches!(one.many, Many::Pair { .. }),
        sent: one.invoked,
        served: one.returned.filter(|_| one.is_exact()),
        has_latency: one.is_exact(),
    });
    single.chain(queries).collect()
}

fn mean(values: impl Iterator<Item = f64>) -> Option<f64> {
    let values: Vec<f64> = values.collect();
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

impl Recounted {
    pub(super) fn of(scenario: &Scenario, period: Period) -> Self {
        let mut run = Run::new(scenario.clone()).expect("it is valid");
        run.session.advance(period.end(), u64::MAX);
        run.update(Wanted::FIRST_KEY, Accuracy::Exact);
        let (all, history) = (requests(&run.session), run.session.cluster().history());
        let sent = || all.iter().filter(|request| period.sent().contains(request.sent));
        let took = |request: &Request| Some(request.served?.since(request.sent));
        let weights = weights(&run.session, period.sent(), period.end());
        let latency_ms = |of_writes: bool| {
            let of_client = |client| {
                let own =
                    sent().filter(|one| one.client == client && one.is_write == of_writes && one.has_latency);
                mean(own.filter_map(took).map(Span::as_ms))
            };
            weighted_mean(
                &weights,
                Some(of_writes),
                of_client,
                (0..).map(ClientId).take(scenario.clients.len()),
            )
        };
        let is_wrong = |one: &&Operation| {
            one.query.is_none()
                && period.sent().contains(one.invoked)
                && matches!(one.outcome, Outcome::Read(_) | Outcome::Values(_))
                && (is_stale(&history.operations, one) || is_forged(history, one))
        };
        let has_plain_values =
            Recount::of(&run, period.sent()).has_plain_values() && history.queries.is_empty();
        let served = all.iter().filter_map(|request| request.served);
        Self {
            sent: sent().count(),
            failed: sent().filter(|request| took(request).is_none_or(|took| took > DEADLINE)).count(),
            reads: sent().filter(|request| !request.is_write && request.served.is_some()).count(),
            stale: has_plain_values.then(|| history.operations.iter().filter(is_wrong).count()),
            write_ms: latency_ms(true),
            read_ms: latency_ms(false),
            visible_ms: visible_ms(&run, period).filter(|_| has_plain_values),
            throughput: served.filter(|at| (period.from_ns..period.until_ns).contains(&at.0)).count() as f64
                * 1e9
                / (period.until_ns - period.from_ns) as f64,
            nodes: run.members().len(),
            takeovers: run.takeovers().len(),
            lost: lost(&mut run.session, period),
        }
    }
}

/// The median time until the last node shows an acknowledged write or a newer one. `None` unless every write has succeeded
/// and the nodes stay the same, because only then are all versions and replicas known.
fn visible_ms(run: &Run, period: Period) -> Option<f64> {
    let (cluster, nodes) = (run.session.cluster(), run.frame.nodes.len());
    let all = &cluster.history().operations;
    let writes =
        || all.iter().filter(|one| one.call.kind() != CallKind::Read && period.sent().contains(one.invoked));
    let is_plain = |one: &Operation| one.outcome == Outcome::Written && one.version.is_some();
    if !writes().all(is_plain)
        || run.members().len() != nodes
        || run.session.scenario().nodes.iter().any(|node| node.spare)
    {
        return None;
    }
    let shown: Vec<(NodeId, &Operation, Time)> = (cluster.trace().numbered(0))
        .filter_map(|(_, event)| match event.kind {
            EventKind::Visible { node, op, .. } => Some((node, &all[op.index()], event.at)),
            _ => None,
        })
        .collect();
    let everywhere = |write: &Operation| {
        let has_it =
            |other: &Operation| other.call.key() == write.call.key() && other.version >= write.version;
        let first = |node: usize| shown.iter().find(|(own, other, _)| own.index() == node && has_it(other));
        let last = (0..nodes).map(|node| first(node).map_or(Time::MAX, |(.., at)| *at)).max();
        last.unwrap_or_default().0.saturating_sub(write.invoked.0)
    };
    let mut times: Vec<u64> = writes().map(everywhere).collect();
    times.sort_unstable();
    times.get(times.len().checked_sub(1)? / 2).map(|ns| Span(*ns).as_ms())
}

/// The writes that the command line would list as lost or overwritten. After a fault, all nodes first get five seconds together.
fn lost(session: &mut Session, period: Period) -> usize {
    session.edit().fork();
    let scenario = session.scenario().clone();
    if scenario.script.iter().any(is_fault_or_repair) {
        let (mut frame, mut links) = (Frame::default(), Impairments::new(&scenario));
        session.frame(&mut frame);
        scenario.script.iter().for_each(|step| links.apply(&step.action));
        let stopped = frame
            .nodes
            .iter()
            .filter(|node| node.status != Status::Up && !session.cluster().is_absent(node.id.into()));
        let of_nodes: Vec<Action> =
            stopped
                .map(|node| {
                    if node.status == Status::Down {
                        Action::Restart(node.id)
                    } else {
                        Action::Resume(node.id)
                    }
                })
                .collect();
        for action in of_nodes.into_iter().chain(links.repairs()).chain([Action::HealAll]) {
            _ = session.edit().act(action);
        }
        session.advance(session.now() + Span::from_s(5), u64::MAX);
    }
    let mut found = netsplit_scenario::metrics::lost_writes::LostWrites::default();
    found.update(session.cluster());
    let (cluster, from) = (session.cluster(), Time(period.from_ns));
    let is_since = |event: EventId| cluster.trace().get(event.index()).is_some_and(|event| event.at >= from);
    let discarded =
        found.discarded.iter().filter(|one| one.certain >= from || is_since(one.event)).map(|one| one.op);
    let overwritten = found.overwritten.iter().filter(|one| is_since(one.event)).map(|one| one.op);
    let is_of_period = |op: &OpId| {
        let write = &cluster.history().operations[op.index()];
        write.invoked.0 <= period.until_ns && write.returned <= Some(period.end())
    };
    discarded.chain(overwritten).filter(is_of_period).count()
}

/// The metrics learn a version only when a client does, so a write that was replaced early may be found a little late.
fn tolerance(row: &str, value: f64) -> f64 {
    if row.starts_with("visible") { 0.05 * value } else { 1e-6 }
}

/// The numbers in a text, without their separators.
fn numbers(text: &str) -> Vec<f64> {
    let words = text.split(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter));
    words.filter_map(|word| word.trim_matches([',', '.']).replace(',', "").parse().ok()).collect()
}

/// The first claim of a headline or a small line whose numbers aren't those of the recount, or differ only by chance.
pub(super) fn wrong_claim(text: &str, both: &[Recounted; 2]) -> Option<&'static str> {
    let (text, [old, new]) = (text.to_lowercase(), both);
    let counts = |of: fn(&Recounted) -> Option<usize>| Some([of(old)? as f64, of(new)? as f64]);
    let reversed = |of: fn(&Recounted) -> Option<f64>| Some([of(new)?, of(old)?]);
    let changes = [
        ("failed requests ", counts(|one| Some(one.failed))),
        ("stale reads ", counts(|one| one.stale)),
        ("lost writes ", counts(|one| Some(one.lost))),
        ("overwritten writes ", counts(|one| Some(one.lost))),
    ];
    for (name, counts) in changes {
        for (verb, is_rise) in [("fall from", false), ("rise from", true)] {
            let (Some((_, rest)), Some(counts)) = (text.split_once(&format!("{name}{verb}")), counts) else {
                continue;
            };
            if numbers(rest)[..2] != counts || (counts[1] > counts[0]) != is_rise {
                return Some(name);
            }
        }
    }
    let amounts = [
        ("writes take ", reversed(|one| one.write_ms)),
        ("reads take ", reversed(|one| one.read_ms)),
        ("visible everywhere after ", reversed(|one| one.visible_ms)),
        ("throughput is ", reversed(|one| Some(one.throughput))),
        ("it takes ", reversed(|one| Some(one.nodes as f64))),
    ];
    for (name, amounts) in amounts {
        let claim = text.split_once(name).filter(|(_, rest)| rest.starts_with(char::is_numeric));
        let (Some((_, rest)), Some([now, before])) = (claim, amounts) else { continue };
        let is_rounded = numbers(rest)
            .into_iter()
            .zip([now, before])
            .all(|(shown, exact)| (shown - exact).abs() <= 0.5 + tolerance(name, exact));
        if !is_rounded || (now - before).abs() < 0.1 * before {
            return Some(name);
        }
    }
    let last_before = |phrase| text.split_once(phrase).and_then(|(start, _)| numbers(start).pop());
    let stale_percent = new.stale.map(|stale| 100.0 * stale as f64 / new.reads as f64);
    let is_wrong_percent = last_before("% of reads are stale")
        .zip(stale_percent)
        .is_some_and(|(shown, exact)| (shown - exact).abs() > 1.0);
    let overwritten = last_before(" writes are overwritten").or(last_before(" write is overwritten"));
    (is_wrong_percent || overwritten.is_some_and(|count| count != new.lost as f64)).then_some("the price")
}

/// Whether the two differ by more than any rule of the manual allows for chance.
fn clearly_differ([old, new]: &[Recounted; 2]) -> bool {
    let counts = [
        [old.lost, new.lost],
        [old.stale.and(new.stale).and(old.stale).unwrap_or(0), old.stale.and(new.stale).unwrap_or(0)],
    ];
    let times = [old.write_ms.zip(new.write_ms), old.read_ms.zip(new.read_ms)].into_iter().flatten();
    counts.iter().any(|[a, b]| a.abs_diff(*b).pow(2) > 4 * (a + b))
        || old.nodes != new.nodes
        || old.failed + new.failed == 0 && times.into_iter().any(|(a, b)| (a - b).abs() > (0.25 * a).max(0.3))
}

pub(super) fn check(lab: &mut Lab, table: &Table) -> Check {
    let Some(code) = lab.workspace.page.view.get(suffix::BEFORE) else {
        return Check::Violated("The link lacks the previous design.".to_owned());
    };
    let previous = link::decode(code).expect("the link is valid").scenario;
    let current = lab.run(Side::A).session.scenario();
    let both = [&previous, current].map(|scenario| Recounted::of(scenario, table.period));
    let is_open_loop = current.clients.iter().all(|client| !client.pace.waits());
    if (previous.seed, previous.keys) != (current.seed, current.keys)
        || is_open_loop && both[0].sent != both[1].sent
    {
        return Check::Violated(format!("The columns have different requests: {both:?}"));
    }
    for row in &table.rows {
        for (cell, recount) in row.cells.iter().zip(&both) {
            let (value, out_of) = match row.id {
                "failed" => (Some(recount.failed as f64), recount.sent),
                "stale" if recount.stale.is_none() => continue,
                "stale" => (recount.stale.map(|stale| stale as f64), recount.reads),
                "lost" => (Some(recount.lost as f64), 0),
                "write-ms" => (recount.write_ms, 0),
                "read-ms" => (recount.read_ms, 0),
                "visible-ms" if cell.value.and(recount.visible_ms).is_none() => continue,
                "visible-ms" => (recount.visible_ms, 0),
                "throughput" => (Some(recount.throughput), 0),
                "nodes" => (Some(recount.nodes as f64), 0),
                id => return Check::Violated(format!("The row {id} has no recount.")),
            };
            let is_right = match cell.value.zip(value) {
                Some((shown, counted)) => {
                    (shown - counted).abs() <= tolerance(row.id, counted)
                        && (numbers(&cell.text)[0] - shown).abs() <= 0.5
                }
                None => cell.value == value,
            };
            let is_note_right = match numbers(&cell.note)[..] {
                [ms] if matches!(row.id, "write-ms" | "read-ms") => {
                    let other = if row.id == "write-ms" { recount.read_ms } else { recount.write_ms };
                    other.is_some_and(|exact| (ms - exact).abs() <= 0.5 + tolerance(row.id, exact))
                }
                _ if !cell.note.starts_with("of ") => true,
                [all, percent] if row.id == "stale" => {
                    all == out_of as f64
                        && value.is_some_and(|stale| (100.0 * stale / all - percent).abs() < 0.051)
                }
                [all] => row.id != "stale" && all == out_of as f64,
                _ => false,
            };
            if !is_right || !is_note_right {
                return Check::Violated(format!(
                    "The row {} has {cell:?}, but the recount is {recount:?}.",
                    row.id
                ));
            }
        }
    }
    let headline = lab.result_headline().expect("results are shown");
    let text =
        format!("{} {} {}", headline.gain, plain(&headline.status.text), plain(&headline.status.detail));
    match wrong_claim(&text, &both) {
        _ if table.rows.len() > 5 => Check::Violated("It has too many rows.".to_owned()),
        Some(claim) => Check::Violated(format!("This is wrong about “{claim}”: {text}\n{both:?}")),
        None if text.contains("No measurable difference") && clearly_differ(&both) => {
            Check::Violated(format!("The designs differ: {both:?}"))
        }
        None => Check::Holds,
    }
}
