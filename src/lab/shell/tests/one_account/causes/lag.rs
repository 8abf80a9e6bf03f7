//! Checks the causes that need no fault: replication lag and a distance.

use netsplit_sim::history::Operation;
use netsplit_sim::trace::{DropCause, EventKind};

use super::super::recount::is_acknowledged_write;
use super::evidence::{applied_at, operations};
use super::phrases::{ROUND_TRIP, SLOWER, numbers_before};
use super::*;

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
