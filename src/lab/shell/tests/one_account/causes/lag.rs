//! Checks the causes that need no fault: replication lag, a cache and a distance.

use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::trace::{DropCause, EventKind};

use super::super::recount::is_acknowledged_write;
use super::evidence::{applied_at, operations, path};
use super::phrases::{self, LOST_TO_LAG, ROUND_TRIP, SLOWER, has_any, numbers_before};
use super::stepper::{Answer, Step};
use super::*;
use crate::state::run::causes::cause::Cause;

pub(super) const LAG: &str = "lag is blamed only if no fault dropped the write, and no cache served the read";
pub(super) const CACHE: &str = "a cache is blamed only if it served the read";
pub(super) const DISTANCE: &str = "a round trip that is blamed for slower writes is long enough for that";

/// Whether a fault dropped a message to a replica that lacked the write: one that the write caused, or any from its first replica.
pub(super) fn was_dropped(run: &Run, write: &Operation, replica: NodeId, until: Time) -> bool {
    let (mut caused, mut origin) = (vec![write.invoked_event], None);
    let until = applied_at(run, write.id, replica).map_or(until, |at| at.min(until));
    let later = run.session.cluster().trace().numbered(write.invoked_event.index());
    later.take_while(|(_, event)| event.at <= until).any(|(id, event)| {
        let is_caused = caused.binary_search(&event.cause).is_ok();
        caused.extend(is_caused.then_some(id));
        match event.kind {
            EventKind::Visible { node, op, .. } if op == write.id => {
                origin.get_or_insert(Endpoint::from(node));
            }
            EventKind::Dropped { from, to, why, .. } if to == replica.into() && from.node().is_some() => {
                return is_caused || why != DropCause::Loss && origin == Some(from);
            }
            _ => {}
        }
        false
    })
}

/// Whether the write was merely late at one of the replicas that served a later request.
fn was_late(run: &Run, write: &Operation, later: &Operation) -> bool {
    let lacks_it = |node: &NodeId| applied_at(run, write.id, *node).is_none_or(|at| at > later.invoked);
    let until = later.returned.unwrap_or(run.session.now());
    path(run, later).into_iter().filter(lacks_it).any(|node| !was_dropped(run, write, node, until))
}

/// `text` has every word that is said about the read.
fn check_read(run: &Run, read: &Operation, writes: &[&Operation], text: &str) -> [(&'static str, Check); 2] {
    let check = |is_said: bool, is_true: &dyn Fn() -> bool| {
        if is_said { Check::that(is_true(), || text.to_owned()) } else { Check::NoCase }
    };
    let is_late = || {
        !read.is_from_cache() && (writes.is_empty() || writes.iter().any(|write| was_late(run, write, read)))
    };
    [
        (LAG, check(has_any(text, &phrases::LAG), &is_late)),
        (CACHE, check(text.contains(phrases::CACHE), &|| read.is_from_cache())),
    ]
}

pub(super) fn check_headline(run: &Run, status: &Status) -> Vec<(&'static str, Check)> {
    let (text, all) = (words(&status.text), operations(run));
    let (mut writes, mut lagged) = (Vec::new(), Vec::new());
    for cause in &status.causes {
        match cause {
            Cause::Missed { write, .. } => writes.push(&all[write.index()]),
            Cause::Failover(op, one) if has_any(&text, &phrases::LAG) => {
                lagged.push(!one.accepted_afterwards && !was_dropped(run, &all[op.index()], one.new, one.at));
            }
            _ => {}
        }
    }
    match status.why {
        Some(Subject::StaleRead(op)) if status.tone == Tone::Stale => {
            check_read(run, &all[op.index()], &writes, &text).into()
        }
        _ if lagged.is_empty() => Vec::new(),
        _ => {
            let count = lagged.iter().filter(|is_lag| **is_lag).count();
            let claimed = numbers_before(&text, LOST_TO_LAG).next().unwrap_or(1.0);
            vec![(LAG, Check::that(claimed <= count as f64, || format!("Lag lost {count}: {text}")))]
        }
    }
}

/// `own` has the steps whose reasons aren't the headline.
pub(super) fn check_answer(run: &Run, answer: &Answer, own: &[&Step]) -> Vec<(&'static str, Check)> {
    let (Subject::StaleRead(op) | Subject::OverwrittenWrite(op)) = answer.subject else { return Vec::new() };
    let request = &operations(run)[op.index()];
    let is_other = |one: &&Operation| {
        one.id != op
            && one.call.kind() != CallKind::Read
            && one.call.key() == request.call.key()
            && answer.bars.iter().any(|bar| bar.from == one.invoked)
    };
    let others: Vec<&Operation> = operations(run).iter().filter(is_other).collect();
    let texts = answer.bars.iter().map(|bar| &bar.text).chain([&answer.sentence]);
    let texts = texts.chain(own.iter().flat_map(|step| [&step.text, &step.reason]));
    let is_cause = |text: &&String| has_any(text, &phrases::LAG) || text.contains(phrases::CACHE);
    let text = texts.filter(is_cause).cloned().collect::<Vec<_>>().join(" / ");
    match (answer.subject, others.first()) {
        (Subject::StaleRead(_), _) => check_read(run, request, &others, &text).into(),
        (_, Some(winner)) if has_any(&text, &phrases::LAG) => {
            vec![(
                LAG,
                Check::that(was_late(run, request, winner) || was_late(run, winner, request), || text),
            )]
        }
        _ => Vec::new(),
    }
}

/// A write makes at most a few round trips, so a much shorter one can't explain what the last change has added.
pub(super) fn check_distance(run: &Run, text: &str) -> Check {
    let trip = numbers_before(text, ROUND_TRIP).next().filter(|_| text.contains(SLOWER));
    let Some((trip, change)) = trip.zip(run.session.scenario().script.last()) else { return Check::NoCase };
    let [before, after] = [false, true].map(|is_after| {
        let writes = operations(run)
            .iter()
            .rev()
            .filter(|one| is_acknowledged_write(one) && (one.invoked >= change.at) == is_after);
        let times: Vec<f64> =
            writes.take(30).filter_map(|one| Some(one.returned?.since(one.invoked).as_ms())).collect();
        times.iter().sum::<f64>() / times.len().max(1) as f64
    });
    Check::that(4.0 * trip >= after - before, || {
        format!("Writes went from {before:.0} to {after:.0} ms: {text}")
    })
}
