//! Orders operations by the times of their calls and returns. The lines of a file may be in any order, and
//! two events may have the same time.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;

use crate::history::events::{self, Event};
use crate::history::observation::{Observation, Observations, Session};

/// Sorts the operations by call. If two events have the same number, all events are renumbered.
pub(super) fn put_in_order(observations: &mut Observations) {
    sort(&mut observations.operations);
    let events = events::all(observations);
    if events.windows(2).all(|pair| pair[0].number < pair[1].number) {
        return;
    }
    let mut ordered: Vec<Event> = Vec::with_capacity(events.len());
    for at_once in events.chunk_by(|a, b| a.number == b.number) {
        let next = back_to_back(&observations.operations, at_once);
        let others = |returns| {
            let is_next = move |event: &Event| next.is_some_and(|pair| pair.contains(event));
            at_once.iter().filter(move |event| event.returns == returns && !is_next(event))
        };
        ordered.extend(others(false));
        ordered.extend(next.iter().flatten());
        ordered.extend(others(true));
    }
    for (number, event) in (0..).zip(ordered) {
        let operation = &mut observations.operations[event.operation.index()];
        if event.returns {
            operation.returned = Some(number);
        } else {
            operation.invoked = number;
        }
    }
    sort(&mut observations.operations);
}

fn sort(operations: &mut [Observation]) {
    if !operations.is_sorted_by_key(|operation| operation.invoked) {
        operations.put_in_order_by_key(|operation| operation.invoked);
    }
    for (index, operation) in operations.iter_mut().enumerate() {
        operation.id = OpId(index as u32);
    }
}

/// Among the events of one instant, finds a session's return and its next call.
///
/// Simultaneous events may have happened in any order, so calls are put before returns. The operations then
/// overlap, and none is reported for missing another. But a session that makes its next call immediately did
/// those two things in sequence. That order can be kept for only one session per instant, because keeping it
/// for more would invent an order between sessions.
fn back_to_back(operations: &[Observation], at_once: &[Event]) -> Option<[Event; 2]> {
    let of = |event: &Event| &operations[event.operation.index()];
    let goes_on = |event: &&Event| event.returns && of(event).invoked < event.number;
    let returns: BTreeMap<Session, Event> =
        at_once.iter().filter(goes_on).map(|event| (of(event).session, *event)).collect();
    let mut calls = at_once.iter().filter(|event| !event.returns);
    calls.find_map(|call| Some([*returns.get(&of(call).session)?, *call]))
}
