//! Chooses the recent writes whose traces represent each client's writes.

use std::rc::Rc;

use netsplit_scenario::model::StepAction;
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::time::{Span, Time};

use crate::state::run::Run;

/// Only this many clients are sampled.
const CLIENTS: usize = 32;
/// How many operations are searched for their writes.
const LOOK_BACK: usize = 1_000;
/// How long a sample is kept while nothing changes. A new one in every frame would make the headline flicker.
const KEPT_FOR: Span = Span::from_s(2);
/// The number of writes, of all clients together, that an estimate averages.
const AVERAGED: usize = 64;

/// One successful write of each client that has one.
pub(super) fn one_per_client(run: &Run) -> Vec<Rc<RequestTrace>> {
    let (now, changed) = (run.session.now(), run.last_change());
    let until = Time(now.0 - now.0 % run.scaled(KEPT_FOR).0.max(1));
    let kept = writes(run, until).filter(|write| write.invoked >= changed);
    by_client(run, &mut kept.chain(writes(run, now)), 1).into_iter().flatten().collect()
}

/// The latest successful writes of each client.
pub(super) fn several_per_client(run: &Run) -> Vec<Vec<Rc<RequestTrace>>> {
    let each = AVERAGED / run.names.clients.len().clamp(1, CLIENTS);
    by_client(run, &mut writes(run, run.session.now()), each)
}

/// The writes under the current settings that had succeeded by an instant and are still on the meters, the latest first.
fn writes(run: &Run, until: Time) -> impl Iterator<Item = &Operation> {
    let shown = run.axis_span.map_or(0, |axis| run.session.now().0.saturating_sub(axis.0));
    let since = run.last_step(&|action| matches!(action, StepAction::Configure { .. })).max(Time(shown));
    let all = &run.session.cluster().history().operations;
    let recent = all[..all.partition_point(|one| one.invoked <= until)].iter().rev().take(LOOK_BACK);
    recent.take_while(move |one| one.invoked >= since).filter(move |one| {
        one.call.kind() != CallKind::Read && one.outcome.is_success() && one.returned <= Some(until)
    })
}

fn by_client(
    run: &Run,
    writes: &mut dyn Iterator<Item = &Operation>,
    each: usize,
) -> Vec<Vec<Rc<RequestTrace>>> {
    let mut clients = vec![Vec::new(); run.names.clients.len().min(CLIENTS)];
    let mut missing = clients.len() * each;
    for write in writes {
        let Some(own) = clients.get_mut(write.client.index()).filter(|own| own.len() < each) else {
            continue;
        };
        let Some(trace) = run.request_trace(write.id) else { continue };
        own.push(trace);
        missing -= 1;
        if missing == 0 {
            break;
        }
    }
    clients
}
