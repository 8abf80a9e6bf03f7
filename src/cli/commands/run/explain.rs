//! `netsplit run --explain`: prints the trace of one operation. `docs/use/interfaces.md` describes the JSON.

use netsplit_scenario::describe::{self, Names, units};
use netsplit_scenario::request_trace::words::Words;
use netsplit_scenario::request_trace::{Fate, Hop, HopRole, Loss, Part, PartKind, RequestTrace, Spent};
use netsplit_scenario::{Scenario, Session};
use netsplit_shards::route::{Branch, Recorder, Route};
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::DropCause;
use serde_json::{Map, Value, json};

use crate::json;
use crate::reply::{heading, table, wrapped};

/// The width of the waterfall, in characters.
const WIDTH: u64 = 24;

pub(super) fn explain(
    session: &Session,
    scenario: Scenario,
    wanted: &str,
    as_json: bool,
) -> Result<String, String> {
    let operation = choose(&session.cluster().history().operations, wanted)?;
    let replayed;
    let (session, trace) = if let Some(trace) = RequestTrace::of(session.cluster(), operation.id) {
        (session, trace)
    } else {
        // A long run has discarded its old messages, so play it again until just after the operation.
        let until = operation.returned.map_or(session.now(), |at| session.now().min(at + Span::from_s(1)));
        let mut again = Session::new(scenario).expect("it has been played once").with_thinning();
        again.seek(until, u64::MAX);
        replayed = again;
        let trace = RequestTrace::of(replayed.cluster(), operation.id);
        (
            &replayed,
            trace.ok_or_else(|| {
                format!("--explain {wanted}: the operation spans too many events to trace.")
            })?,
        )
    };
    let names = Names::of(session.scenario());
    let words = Words { names: &names, about: session.about(), history: session.cluster().history() };
    let route = Route::of(session, &trace, &mut Recorder::default());
    let route = route.as_ref();
    Ok(if as_json { json::print(to_json(&trace, route, words)) } else { to_text(&trace, route, words) })
}

fn choose(operations: &[Operation], wanted: &str) -> Result<Operation, String> {
    let latency = |operation: &&Operation| operation.returned.map(|at| at.since(operation.invoked));
    let has_failed = |operation: &&Operation| operation.returned.is_some() && !operation.outcome.is_success();
    let found = match wanted {
        "slowest" => operations.iter().filter(|operation| operation.outcome.is_success()).max_by_key(latency),
        "failed" => operations.iter().find(has_failed),
        number => number.parse().ok().and_then(|number: usize| operations.get(number)),
    };
    found.copied().ok_or_else(|| {
        let problem = match wanted {
            "slowest" => "no operation succeeded",
            "failed" => "no operation failed",
            _ => "there is no such operation",
        };
        let known = match operations.len() {
            0 => "This run has no operations.".to_owned(),
            count => format!(
                "This run has the operations 0 to {}, which `netsplit export --format csv` lists. Give one of these numbers, `slowest` or `failed`.",
                count - 1
            ),
        };
        format!("--explain {wanted}: {problem}. {known}")
    })
}

fn to_text(trace: &RequestTrace, route: Option<&Route>, words: Words<'_>) -> String {
    let operation = &trace.operation;
    let query = operation.query.and_then(|query| words.history.queries.get(query.0 as usize));
    let outcome = query.map_or_else(
        || describe::outcome(operation, words.history, words.names),
        |query| describe::queries::outcome_event(query, words.history, words.about, words.names),
    );
    let mut out = wrapped(
        &format!("Operation {}, at {}: {outcome}", operation.id.0, units::playhead(operation.invoked)),
        0,
    );
    out.extend(route.map(|route| shards(trace, route, words)));
    let mut numbers = 1..;
    let row = |part: &Part| {
        let (number, label) = match part.kind {
            PartKind::Network(index) => {
                let kind = words.message(trace, &trace.hops[index]);
                (numbers.next().unwrap_or(0).to_string(), format!("{} ({kind})", words.part(trace, part)))
            }
            _ => (String::new(), words.part(trace, part)),
        };
        vec![number, label, format!("{:>9.3} ms", part.duration().as_ms()), bar(trace, part.start, part.end)]
    };
    if !trace.parts.is_empty() {
        out += &heading("Critical path");
        out += &table(&trace.parts.iter().map(row).collect::<Vec<_>>());
        let spent = Spent::ALL.into_iter().filter(|spent| trace.total(*spent) > Span::ZERO);
        let totals: Vec<String> =
            spent.map(|spent| format!("{:.3} {}", trace.total(spent).as_ms(), spent.name())).collect();
        if !totals.is_empty() {
            out += &wrapped(&format!("{} = {:.3} ms", totals.join(" + "), trace.latency().as_ms()), 2);
        }
    }
    if trace.stop.is_some() {
        out += &heading("Where it stopped");
        out.extend(words.stop(trace).iter().map(|sentence| wrapped(sentence, 2)));
    }
    let others = trace.hops.iter().filter(|hop| hop.role != HopRole::Critical && !hop.is_local());
    let mut rows: Vec<Vec<String>> = others.map(|hop| other_hop(trace, hop, words)).collect();
    if operation.query.is_some() {
        // A shard may pass on each key in a message of its own.
        rows.dedup();
    }
    if !rows.is_empty() {
        out += &heading("Other messages");
        out += &table(&rows);
    }
    out
}

/// The request's shards. A query has a row for each.
fn shards(trace: &RequestTrace, route: &Route, words: Words<'_>) -> String {
    let mut out = heading("Shards") + &wrapped(&route.headline(trace, words, true).title, 2);
    let Some(fan_out) = route.fan_out else { return out };
    let row = |(index, branch): (usize, &Branch)| {
        let ((label, mark), wait) = (route.describe_branch(index, trace, words), fan_out.wait_for(branch));
        let bar = bar(trace, fan_out.start, fan_out.start + wait);
        let keys = units::count(branch.keys.len() as u64, "key");
        vec![label, keys, format!("{:>9.3} ms", wait.as_ms()), bar, mark.to_owned()]
    };
    out += &table(&route.branches.iter().enumerate().map(row).collect::<Vec<_>>());
    let sentences =
        route.describe_missing(trace, words).into_iter().chain([Route::describe_values(trace, words)]);
    out.extend(sentences.filter(|sentence| !sentence.is_empty()).map(|sentence| wrapped(&sentence, 2)));
    out
}

fn other_hop(trace: &RequestTrace, hop: &Hop, words: Words<'_>) -> Vec<String> {
    let fate = match (hop.fate, hop.role) {
        (Fate::Lost { why, .. }, _) => format!("lost, because {}", describe::drop_cause(why)),
        (Fate::Handled { at, .. }, _) if trace.stop.is_some() && at <= trace.end => "arrived".to_owned(),
        _ if trace.stop.is_some() => "not handled in time".to_owned(),
        (_, HopRole::Early) => "arrived earlier".to_owned(),
        // A query waits for every shard, so a message that arrived in time may have been needed.
        (Fate::Handled { at, .. }, _) if trace.operation.query.is_some() && at <= trace.end => {
            "arrived".to_owned()
        }
        _ => "not waited for".to_owned(),
    };
    vec![format!("{} ({})", words.hop(hop), words.message(trace, hop)), fate]
}

fn bar(trace: &RequestTrace, start: Time, end: Time) -> String {
    let column = |at: Span| (at.0 * WIDTH / trace.latency().0.max(1)) as usize;
    let start = column(start.since(trace.operation.invoked)).min(WIDTH as usize - 1);
    let end = column(end.since(trace.operation.invoked));
    format!("{}{}", "·".repeat(start), "█".repeat(end.saturating_sub(start).max(1)))
}

fn to_json(trace: &RequestTrace, route: Option<&Route>, words: Words<'_>) -> Value {
    let (operation, name) = (&trace.operation, |endpoint| words.names.endpoint(endpoint));
    let kind = |label| describe::message_kind(label, words.about);
    let part = |part: &Part| {
        json!({
            "kind": part.kind.name(), "label": words.part(trace, part), "place": name(part.place),
            "start_ns": part.start.0, "end_ns": part.end.0,
            "hop": if let PartKind::Network(index) = part.kind { Some(index) } else { None },
            "behind": if let PartKind::Behind(op) = part.kind { Some(op.0) } else { None },
        })
    };
    let hop = |hop: &Hop| {
        let (arrived, lost) = match hop.fate {
            Fate::InFlight => (None, None),
            Fate::Queued { arrived } | Fate::Handled { arrived, .. } => (Some(arrived.0), None),
            Fate::Lost { why, .. } => (None, Some(cause_name(why))),
        };
        let role = match hop.role {
            HopRole::Critical => "critical",
            HopRole::Early => "early",
            HopRole::NotWaitedFor => "not-waited-for",
        };
        json!({
            "from": name(hop.from), "to": name(hop.to), "kind": kind(hop.label), "role": role,
            "sent_ns": hop.sent.0, "arrived_ns": arrived, "lost": lost,
        })
    };
    let loss = |loss: &Loss| json!({ "from": name(loss.from), "to": name(loss.to), "kind": kind(loss.label), "at_ns": loss.at.0, "lost": cause_name(loss.why) });
    let stop = trace.stop.as_ref().map(|stop| {
        json!({
            "place": name(stop.place), "crashed_ns": stop.crashed.map(|at| at.0),
            "lost": stop.lost.iter().map(loss).collect::<Vec<_>>(),
            "lost_nearby": stop.lost_nearby.iter().map(loss).collect::<Vec<_>>(),
            "sentences": words.stop(trace),
        })
    });
    let totals: Map<String, Value> =
        Spent::ALL.iter().map(|spent| (spent.name().to_owned(), trace.total(*spent).0.into())).collect();
    let outcome = match operation.outcome {
        Outcome::Pending => "pending",
        _ if operation.query.is_some() && trace.stop.is_some() => "incomplete",
        Outcome::Refused(_) => "refused",
        Outcome::Unknown(_) => "unknown",
        _ => "ok",
    };
    json!({
        "operation": operation.id.0, "client": words.names.client(operation.client), "call": describe::call(operation.call),
        "outcome": outcome, "invoked_ns": operation.invoked.0, "latency_ns": trace.latency().0, "totals_ns": totals,
        "parts": trace.parts.iter().map(part).collect::<Vec<_>>(),
        "hops": trace.hops.iter().map(hop).collect::<Vec<_>>(),
        "stop": stop, "shards": route.map(|route| shards_to_json(route, words)),
    })
}

fn shards_to_json(route: &Route, words: Words<'_>) -> Vec<Value> {
    let name = |node: NodeId| words.names.node(node);
    let shard = |(index, branch): (usize, &Branch)| {
        json!({
            "shard": branch.label, "keys": branch.keys.iter().copied().map(describe::key).collect::<Vec<_>>(),
            "replicas": branch.replicas.iter().copied().map(name).collect::<Vec<_>>(), "leader": branch.leader.map(name),
            "replied_ns": branch.reply.map(|reply| reply.at.0),
            "slowest": route.fan_out.is_some_and(|fan_out| fan_out.slowest == Some(index)),
        })
    };
    route.branches.iter().enumerate().map(shard).collect()
}

fn cause_name(why: DropCause) -> &'static str {
    match why {
        DropCause::Cut => "cut",
        DropCause::Loss => "loss",
        DropCause::NodeDown => "node-down",
        DropCause::Hand => "dropped-manually",
        DropCause::Busy => "queue-full",
    }
}
