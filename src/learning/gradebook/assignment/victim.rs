//! Picks the request that best shows why a run missed a goal.

use netsplit_checkers::Verdict;
use netsplit_scenario::Session;
use netsplit_scenario::describe::units;
use netsplit_scenario::metrics::lost_writes::LossCause;
use netsplit_scenario::metrics::meters::{Request, Window};
use netsplit_sim::observe::lost_writes::LossKind;
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

use super::texts;
use super::trials::MEASURED;

/// A latency goal tolerates one failed request in this many.
const TOLERATED: usize = 50;
/// How long a run plays after its last loss, so that the map shows the settled cluster.
const AFTERMATH: Span = Span::from_s(1);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Victim {
    /// The number of its operation.
    pub op: u32,
    /// How far the run has to play to show the harm.
    pub until_ns: u64,
    pub says: String,
}

/// `measure` is from the goal's condition. `None` if no single request is to blame, as with a budget.
pub(super) fn find(measure: &str, session: &mut Session) -> Option<Victim> {
    let now = session.now();
    let all = session.requests(Window { from: Time::ZERO, to: now });
    let is_measured = |one: &&Request| {
        one.called >= MEASURED[0] && !measure.starts_with(if one.is_write { "read." } else { "write." })
    };
    let measured = || all.iter().filter(is_measured);
    let failed = || measured().filter(|one| one.ended.is_some() && !one.succeeded);
    let end = |one: &Request| one.ended.unwrap_or(MEASURED[1]);
    let slowest = measured()
        .filter(|one| one.succeeded || one.ended.is_none())
        .max_by_key(|one| end(one).since(one.called));
    let mut until = Time::ZERO;
    let (request, harm) = if measure.ends_with("_writes") {
        let lost = session.lost_writes();
        // The first and the last lost writes are at the edges of the fault, so they show it less clearly.
        let (op, harm) = match lost.discarded.get(lost.discarded.len() / 2) {
            Some(write) => (write.op, texts::WAS_LOST),
            None => (lost.overwritten.last()?.op, texts::WAS_OVERWRITTEN),
        };
        until = lost.discarded.iter().map(|write| write.certain + AFTERMATH).max().unwrap_or(MEASURED[1]);
        let request = all.iter().find(|one| one.op == op)?;
        until = before_repair(request, session).unwrap_or(until);
        (request, harm.to_owned())
    } else if let Some(checker) = measure.strip_prefix("broken.") {
        let (_, Verdict::Broken(witness)) =
            session.check_results().iter().find(|(name, _)| *name == checker)?
        else {
            return None;
        };
        let involved = all.iter().filter(|one| witness.operations.contains(&one.op));
        (involved.max_by_key(|one| one.ended)?, texts::IS_IN_VIOLATION.to_owned())
    } else if let Some(stale) =
        measured().find(|one| measure.contains("stale") && one.versions_behind > Some(0))
    {
        (stale, texts::WAS_STALE.to_owned())
    } else if !["_ms", "_share", "_per_s", "availability"].iter().any(|ending| measure.ends_with(ending)) {
        return None;
    } else {
        let is_about_failures =
            !measure.ends_with("_ms") || failed().count() * TOLERATED >= measured().count();
        let request = failed().next().filter(|_| is_about_failures).or(slowest)?;
        let took = units::span(end(request).since(request.called));
        let harm = match request.ended {
            None => texts::is_waiting(took),
            Some(_) if request.succeeded => texts::took(took),
            Some(_) => texts::failed_after(took),
        };
        (request, harm)
    };
    let call = if request.is_write { texts::WRITE } else { texts::READ };
    let says =
        texts::request(session.names().client(request.client), call, units::playhead(request.called), harm);
    Some(Victim { op: request.op.0, until_ns: until.max(end(request)).0, says })
}

/// A replaced leader discards its writes once the fault is repaired, and the cluster then looks healthy. So the moment just
/// before that repair shows the harm best. `None` if the write was lost in another way.
fn before_repair(write: &Request, session: &mut Session) -> Option<Time> {
    let discarded = session.lost_writes().discarded.clone();
    let lost = discarded.iter().find(|lost| lost.op == write.op)?;
    if lost.cause != LossCause::Gone(LossKind::Replaced) || lost.wiped_holder(session.cluster()).is_some() {
        return None;
    }
    let repair = session.scenario().script.iter().rfind(|step| step.at <= lost.certain)?.at;
    (repair > write.ended?).then(|| Time(repair.0.saturating_sub(Span::from_ms(1).0)))
}
