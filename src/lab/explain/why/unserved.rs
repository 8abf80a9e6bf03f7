//! Explains a request that failed or was late, from its trace.

use netsplit_scenario::request_trace::Fate;
use netsplit_scenario::request_trace::Hop;
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_scenario::request_trace::words::Words;
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::NodeId;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;
use netsplit_sim::trace::DropCause;

use super::texts;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::{Bar, Look};
use crate::explain::finding::evidence::Necessity;
use crate::state::run::Run;
use crate::state::run::causes::cause::Cause;

use crate::state::run::causes::unserved::Evidence;
use crate::{describe, units};

/// The most sentences about the messages of a request.
const SENTENCES: usize = 2;

pub(super) fn explain_unserved(run: &Run, op: OpId, necessity: &Necessity) -> Option<Finding> {
    let request = run.operation(op)?;
    let (client, kind) = (run.names.client(request.client), describe::call_kind(request.call.kind()));
    let took = units::span(request.returned.unwrap_or(run.session.now()).since(request.invoked));
    let (title, outcome) = match request.outcome {
        Outcome::Pending => (texts::is_waiting(client, kind, took), String::new()),
        Outcome::Refused(why) => (texts::was_refused(client, kind), texts::refusal(why)),
        Outcome::Unknown(why) if !why.is_timeout() => {
            (texts::has_no_result(client, kind), texts::refusal(why))
        }
        Outcome::Unknown(_) if request.call.kind() == CallKind::Read => {
            (texts::timed_out(client, kind, took), String::new())
        }
        Outcome::Unknown(_) => (texts::timed_out(client, kind, took), texts::outcome_unknown(client)),
        _ => (texts::was_slow(client, kind, took), String::new()),
    };
    let mut finding = Finding {
        title,
        bars: vec![Bar::of_request(run, request, Look::Failed)],
        terms: texts::ONLY_AVAILABILITY.to_owned(),
        ..Finding::default()
    };
    let mut sentences = run.request_trace(op).map(|trace| story(run, &trace)).unwrap_or_default();
    match run.obstacle(op) {
        _ if run.is_before_first_leader(request.invoked) && necessity.is_faultless() => {
            sentences = vec![texts::NO_LEADER_YET.to_owned()];
        }
        // The request lost a message to a fault, but it would have failed without that.
        Some(obstacle) if obstacle.fault.is_some() && *necessity == Necessity::Anyway => {
            sentences.truncate(1);
        }
        Some(obstacle) => {
            let since = obstacle.fault.as_ref().map_or(Time::ZERO, |fault| fault.from).max(request.invoked);
            let until = request.returned.unwrap_or(Time::MAX);
            let stuck = |(node, what): (_, String)| Bar {
                to: until,
                ..Bar::of_state(run, node, Look::Plain, since, &what)
            };
            let ended = obstacle
                .fault
                .as_ref()
                .filter(|fault| fault.to <= run.session.now())
                .map(|fault| fault.kind.clone());
            finding.bars.extend(
                obstacle
                    .fault
                    .map(|fault| Bar::of_fault(run, fault))
                    .into_iter()
                    .chain(obstacle.stuck.map(stuck)),
            );
            finding.waits = obstacle.waits;
            if obstacle.evidence == Evidence::Own {
                let is_pause = matches!(obstacle.causes[..], [Cause::Fault(_)]);
                let reason = match (ended, &obstacle.causes[0]) {
                    (None, _) => {
                        let is_current =
                            |cause: &Cause| run.still_true(cause.clone()).as_ref() == Some(cause);
                        obstacle
                            .causes
                            .iter()
                            .all(is_current)
                            .then(|| texts::not_served_because(run.clauses(&obstacle.causes)))
                    }
                    (Some(fault), Cause::Down(_) | Cause::Unreachable { .. } | Cause::ResponsesLost(_)) => {
                        Some(texts::was_not_served_because(run.past_fault(&fault)))
                    }
                    // The trace's own sentences already name a pause in the past tense.
                    (Some(_), _) => None,
                };
                if let Some(reason) = reason {
                    // The reason already says where the request stopped, and names a pause.
                    sentences.drain(..sentences.len().saturating_sub(usize::from(!is_pause)));
                    sentences.insert(0, reason);
                }
                finding.causes = obstacle.causes;
            }
        }
        None => {}
    }
    if sentences.is_empty() {
        sentences.push(texts::NO_RESULT_IN_TIME.to_owned());
    }
    finding.says = sentences.join(" ") + &outcome;
    if let Some(overload) = run.overload().filter(|overload| is_held_up_at(run, op, overload.bottleneck.node))
    {
        finding.says += &texts::throughput_is_limited(overload.reason, overload.advice);
    }
    Some(finding)
}

/// Where the request stopped and which message didn't arrive, or else the longest part of a request that was only late.
fn story(run: &Run, trace: &RequestTrace) -> Vec<String> {
    let names = run.map_names();
    let words = Words { names: &names, about: run.session.about(), history: run.session.cluster().history() };
    let longest = trace.parts.iter().max_by_key(|part| part.duration()).filter(|_| trace.stop.is_none());
    let late = longest.map(|part| texts::longest_part(words.part(trace, part), units::span(part.duration())));
    words.stop(trace).into_iter().take(SENTENCES).chain(late).collect()
}

/// Whether a request was refused by a node, or waited in its queue.
fn is_held_up_at(run: &Run, op: OpId, node: NodeId) -> bool {
    let is_held_up = |hop: &Hop| match hop.fate {
        Fate::Lost { why, .. } => why == DropCause::Busy,
        Fate::Queued { .. } | Fate::Handled { .. } => true,
        Fate::InFlight => false,
    };
    let trace = run.request_trace(op);
    trace.is_some_and(|trace| trace.hops.iter().any(|hop| hop.to == node.into() && is_held_up(hop)))
}
