//! Splits a traced request's critical path into legs: single messages, and round trips to a group of nodes.

use netsplit_scenario::request_trace::{Hop, RequestTrace};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Endpoint;

use crate::state::run::Run;

#[derive(Debug)]
pub(super) struct Leg {
    pub(super) from: Endpoint,
    pub(super) to: Endpoint,
    /// For a round trip, all voters that `from` sent the same kind of message to, including `to`. Empty for a single message.
    pub(super) asked: Vec<Endpoint>,
    /// How many of them had replied when the request continued.
    pub(super) awaited: usize,
}

/// The legs, the last one first. A request that is forwarded to a node may return to its sender as a replication message, so
/// round trips are only unambiguous when they are paired from the end.
pub(super) fn legs(run: &Run, trace: &RequestTrace) -> Vec<Leg> {
    let (mut hops, mut legs): (Vec<&Hop>, _) = (trace.critical_hops().collect(), Vec::new());
    while let Some(last) = hops.pop() {
        legs.push(match hops.pop_if(|out| (out.from, out.to) == (last.to, last.from)) {
            Some(out) => round_trip(run, trace, out, last),
            None => Leg { from: last.from, to: last.to, asked: Vec::new(), awaited: 0 },
        });
    }
    legs
}

fn round_trip(run: &Run, trace: &RequestTrace, out: &Hop, back: &Hop) -> Leg {
    // All of a client's messages have the same label, so only the time tells its rounds and retries apart.
    let is_alike = |hop: &Hop| {
        (hop.from, hop.label) == (out.from, out.label)
            && (out.from.node().is_some() || hop.sent == out.sent)
            && (hop.to == out.to
                || out.from.client().is_some()
                || hop.to.node().is_none_or(|node| run.is_voter(node)))
    };
    let is_earlier_reply = |hop: &&Hop| {
        hop.to == out.from
            && hop.handled().is_some_and(|event| Some(event) < back.handled())
            && hop.parent.is_some_and(|parent| is_alike(&trace.hops[parent]))
    };
    let asked = distinct(trace.hops.iter().filter(|hop| is_alike(hop)).map(|hop| hop.to).collect());
    let replied = trace.hops.iter().filter(is_earlier_reply).map(|hop| hop.from).chain([out.to]);
    Leg { from: out.from, to: out.to, asked, awaited: distinct(replied.collect()).len() }
}

fn distinct(mut endpoints: Vec<Endpoint>) -> Vec<Endpoint> {
    endpoints.put_in_order();
    endpoints.dedup();
    endpoints
}
