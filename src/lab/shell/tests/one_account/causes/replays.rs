//! Replays a run with only the faults that a sentence blames, and without any.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::describe::fault_spans::is_fault;
use netsplit_scenario::metrics::meters::is_served;
use netsplit_scenario::model::Step;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::frame::Leaderless;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::time::Span;

use super::super::recount::{DEADLINE, is_acknowledged_write, is_stale};
use super::evidence::takeovers;
use super::stepper::{Answer, Look};
use super::*;
use crate::results::status::claim::{Claim, Extent, Link};
use crate::state::run::causes::cause::{Cause, Mishap};

pub(super) const OF_HEADLINE: &str = "the headline's faults alone cause its outcome, and it needs a fault";
pub(super) const OF_EXPLANATION: &str =
    "an explanation's faults alone cause its anomaly, and it needs a fault";

/// No replica lags this long without a fault.
const LONG_LAG: Span = Span::from_ms(1_500);

fn starts_a_fault(step: &Step) -> bool {
    matches!(&step.action, StepAction::Do(action) if is_fault(action))
        || matches!(step.action, StepAction::SetNetwork { .. })
}

fn replay(run: &Run, keeps: &dyn Fn(&Step) -> bool, until: Time) -> Session {
    let mut scenario: Scenario = run.session.scenario().clone();
    scenario.script.retain(|step| step.at <= run.session.now() && (!starts_a_fault(step) || keeps(step)));
    let mut session = Session::new(scenario).expect("it is valid");
    session.advance(until, u64::MAX);
    session
}

fn operations(session: &Session) -> &[Operation] {
    &session.cluster().history().operations
}

fn is_unserved(one: &Operation, now: Time) -> bool {
    one.returned.unwrap_or(now).since(one.invoked) >= DEADLINE
        || one.returned.is_some() && !is_served(one.outcome)
}

fn has_unserved(session: &Session, since: Time) -> bool {
    operations(session).iter().any(|one| one.invoked >= since && is_unserved(one, session.now()))
}

fn has_no_write(session: &Session, since: Time) -> bool {
    !operations(session).iter().any(|one| one.invoked >= since && is_acknowledged_write(one))
}

fn has_long_lag(session: &Session, since: Time) -> bool {
    has_lag(session, since, LONG_LAG)
}

fn has_lag(session: &Session, since: Time, lag: Span) -> bool {
    let all = operations(session);
    all.iter().filter(|read| read.invoked >= since).any(|read| {
        let Outcome::Read(value) = read.outcome else { return false };
        let writes =
            || all.iter().filter(|write| is_acknowledged_write(write) && write.call.key() == read.call.key());
        let source = writes().find(|write| value.is_some() && write.call.writes() == value);
        let is_later = |write: &&Operation| {
            source.map_or(value.is_none(), |source| source.returned_event < write.invoked_event)
        };
        writes().filter(is_later).any(|write| write.returned.is_some_and(|at| at + lag < read.invoked))
    })
}

/// Whether a step's fault is one that a cause names, or lies on a link that it names.
fn is_named(run: &Run, step: &Step, cause: &Cause) -> bool {
    let hits = |a: Endpoint, b: Endpoint| match step.action {
        StepAction::Do(Action::Cut(x, y) | Action::CutOneWay(x, y)) => [[x, y], [y, x]].contains(&[a, b]),
        StepAction::Do(Action::Partition(ref groups)) => groups[0].contains(&a) != groups[0].contains(&b),
        StepAction::Do(Action::Site(site, _)) => {
            (run.site_of(a) == Some(site)) != (run.site_of(b) == Some(site))
        }
        _ => false,
    };
    let stops = |end: Endpoint| matches!(step.action, StepAction::Do(Action::Crash(node) | Action::Wipe(node) | Action::Pause(node)) if end == node.into());
    let leaves = |inside: &dyn Fn(NodeId) -> bool| {
        let nodes = run.members();
        nodes
            .iter()
            .any(|a| nodes.iter().any(|b| inside(*a) && !inside(*b) && hits((*a).into(), (*b).into())))
    };
    match cause {
        Cause::Down(nodes) => nodes.iter().any(|node| stops((*node).into())),
        Cause::Cuts(links) => links.iter().any(|[a, b]| hits(*a, *b)),
        Cause::Fault(fault) => fault.from == step.at,
        Cause::Unreachable { from, to, .. } => {
            from.iter().any(|a| to.iter().any(|b| hits(*a, *b) || stops(*a) || stops(*b)))
        }
        Cause::ResponsesLost([a, b]) => hits(*a, *b),
        Cause::Shortfall(rule) => rule
            .groups
            .iter()
            .any(|(own, _)| leaves(&|node| run.sides.of_node(node) == run.sides.of_node(*own))),
        Cause::Separated { read, .. } => {
            let side = run.operation(*read).and_then(|read| run.sides.of_node(read.node?));
            leaves(&|node| run.sides.of_node(node) == side)
        }
        Cause::Request { mishap: Mishap::RandomLoss, .. } => {
            matches!(step.action, StepAction::SetNetwork { .. })
        }
        _ => false,
    }
}

fn compare(with_blamed: bool, without_any: bool) -> Check {
    match (with_blamed, without_any) {
        (true, false) => Check::Holds,
        (false, _) => Check::Violated("The faults that it names don't cause that.".to_owned()),
        (true, true) => Check::Violated("That happens without any fault too.".to_owned()),
    }
}

pub(super) fn check_headline(run: &Run, status: &Status) -> Check {
    let (now, script) = (run.session.now(), &run.session.scenario().script);
    let is_blamed =
        |step: &Step| starts_a_fault(step) && status.causes.iter().any(|cause| is_named(run, step, cause));
    let since = script.last().map_or(Time::ZERO, |step| step.at);
    let is_outage = |cause: &Cause| {
        matches!(
            cause,
            Cause::Leaderless(Leaderless::NoMajority { .. } | Leaderless::Waits { .. }) | Cause::Shard(_)
        )
    };
    let gives_reason = matches!(
        status.claim,
        Some(Claim::Unserved(_, Link::Because) | Claim::Stale(Link::Because) | Claim::Outage)
    );
    let outcome: fn(&Session, Time) -> bool = match status.why {
        _ if !script.iter().any(is_blamed) || !gives_reason => return Check::NoCase,
        Some(Subject::StaleRead(_)) => has_long_lag,
        Some(Subject::Unserved(_)) => has_unserved,
        _ if status.causes.iter().any(is_outage) && status.tone == Tone::Failed => has_unserved,
        _ => return Check::NoCase,
    };
    // A node that joins or leaves can delay requests without any fault.
    let is_reshaped =
        script.last().is_some_and(|step| matches!(step.action, StepAction::Do(Action::Reshape(_))));
    if is_reshaped || !outcome(&run.session, since) {
        return Check::NoCase;
    }
    // Earlier faults have decided which node leads, and the sentence takes that as given.
    let last_takeover = takeovers(run).last().map_or(Time::ZERO, |(at, _)| *at);
    let is_history = |step: &Step| {
        step.at < last_takeover
            && status.causes.iter().all(|cause| {
                !is_outage(cause)
                    || matches!(cause, Cause::Leaderless(Leaderless::Waits { .. }) | Cause::Shard(_))
            })
    };
    // Clients that compete for a lock wait without any fault, but some of them get it.
    let is_lock = run.session.profile().coordinator == Coordinator::LockHolder;
    let stops_writes = matches!(&status.claim, Some(Claim::Unserved(problem, _)) if problem.extent == Extent::AllWrites)
        || status.causes.iter().any(|cause| matches!(cause, Cause::Leaderless(Leaderless::Waits { .. })));
    let without_any = if is_lock || stops_writes { has_no_write } else { outcome };
    // Which keys are read when is a matter of chance, so the replay's longest lag may be shorter.
    let is_stale = matches!(status.why, Some(Subject::StaleRead(_)));
    let outcome = |session: &Session, since| {
        if is_stale { has_lag(session, since, DEADLINE) } else { outcome(session, since) }
    };
    compare(
        outcome(&replay(run, &|step| is_blamed(step) || is_history(step), now), since),
        without_any(&replay(run, &|_| false, now), since),
    )
}

/// The playhead has to be at the end of the steps.
pub(super) fn check_explanation(run: &Run, answer: &Answer) -> Check {
    let subject = answer.subject;
    // A change of the members can be blamed too, but the replays keep it.
    let is_fault =
        |at: &Time| run.session.scenario().script.iter().any(|step| step.at == *at && starts_a_fault(step));
    let blamed: Vec<Time> = answer
        .bars
        .iter()
        .filter(|bar| bar.look == Look::Fault)
        .map(|bar| bar.from)
        .filter(is_fault)
        .collect();
    let (Subject::StaleRead(op)
    | Subject::Unserved(op)
    | Subject::LostWrite(op)
    | Subject::OverwrittenWrite(op)) = subject
    else {
        return Check::NoCase;
    };
    if blamed.is_empty() {
        return Check::NoCase;
    }
    let (original, until) = (*run.operation(op).unwrap(), run.session.now() + DEADLINE * 2);
    let missed = answer
        .causes
        .iter()
        .find_map(|cause| if let Cause::Missed { write, .. } = cause { run.operation(*write) } else { None });
    // The same request, or with `is_any`, any from about then on.
    let happens = |mut session: Session, is_any: bool| {
        let is_it = |one: &Operation| {
            if is_any {
                one.invoked + DEADLINE >= original.invoked
            } else {
                (one.client, one.invoked) == (original.client, original.invoked)
            }
        };
        let overwritten: Vec<_> = session.lost_writes().overwritten.iter().map(|one| one.op).collect();
        let leader = (0..run.frame.nodes.len() as u16)
            .map(NodeId)
            .filter(|_| is_any)
            .map(|node| session.cluster().lacks(node))
            .collect::<Vec<_>>()
            .concat();
        let all = operations(&session);
        all.iter().filter(|one| is_it(one)).any(|one| match subject {
            Subject::StaleRead(_) => {
                let is_missed = |write: &Operation| {
                    missed
                        .is_none_or(|missed| (write.client, write.invoked) == (missed.client, missed.invoked))
                        && is_acknowledged_write(write)
                        && write.returned_event < one.invoked_event
                        && write.version > one.version
                };
                one.call.kind() == CallKind::Read
                    && is_served(one.outcome)
                    && is_stale(all, one)
                    && (is_any || all.iter().any(is_missed))
            }
            Subject::OverwrittenWrite(_) => overwritten.contains(&one.id),
            Subject::LostWrite(_) => {
                session.cluster().losses().iter().any(|loss| loss.op == one.id) || leader.contains(&one.id)
            }
            _ => is_unserved(one, until),
        })
    };
    compare(
        happens(replay(run, &|step| blamed.contains(&step.at), until), true),
        happens(replay(run, &|_| false, until), false),
    )
}
