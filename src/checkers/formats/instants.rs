//! Puts operations in order of which only the instants of call and return are known: lines may stand in any order, and two events
//! may have the same instant.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;

use crate::history::events::{self, Event};
use crate::history::observation::{Observation, Observations, Session};

/// Sorts operations by their calls. If two events have the same number, all are numbered anew.
pub(super) fn put_in_order(observations: &mut Observations) {
    sort(&mut observations.operations);
    let events = events::all(observations);
    if events.windows(2).all(|pair| pair[0].number < pair[1].number) {
        return;
    }
    let mut ordered: Vec<Event> = Vec::with_capacity(events.len());
    for at_once in events.chunk_by(|a, b| a.number == b.number) {
        let next = going_on(&observations.operations, at_once);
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

/// Of the events of one instant, the return and the next call of one session.
///
/// What happens at one instant may have happened in any order, so calls come before returns: the operations overlap, and none
/// is blamed for having missed another. But a session that goes on at once did one thing after the other. That can be
/// said for one session of each instant, and not for more without an order that nobody knows.
fn going_on(operations: &[Observation], at_once: &[Event]) -> Option<[Event; 2]> {
    let of = |event: &Event| &operations[event.operation.index()];
    let goes_on = |event: &&Event| event.returns && of(event).invoked < event.number;
    let returns: BTreeMap<Session, Event> =
        at_once.iter().filter(goes_on).map(|event| (of(event).session, *event)).collect();
    let mut calls = at_once.iter().filter(|event| !event.returns);
    calls.find_map(|call| Some([*returns.get(&of(call).session)?, *call]))
}
