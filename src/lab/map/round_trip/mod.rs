//! Finds the round trip that limits writes, from the traces of recent writes.
//!
//! A trace is timed again with the distances that the map shows, so it can follow a drag. If a write waited for the second of
//! four replies, it then waits for the second nearest of those four nodes. Jitter is left out, so the page calls the result an
//! estimate.

mod last_drag;
mod legs;
mod samples;

use std::rc::Rc;

use netsplit_scenario::model::StepAction;
use netsplit_scenario::request_trace::{RequestTrace, Spent};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::Map;
use crate::map::input::state::{Drag, Gesture};
use crate::state::run::causes::Wait;
use last_drag::last_drag;
use legs::{Leg, legs};

/// A write's trip to the node that takes it is its limit if that is this many times as long as the wait for replicas.
const DOMINANT: f64 = 4.0;
/// A shorter trip makes no noticeable difference.
const NOTICEABLE_MS: f64 = 1.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct RoundTrip {
    pub(crate) wait: Wait,
    pub(crate) ms: f64,
    /// Whether a write waits for a replica on this trip. Otherwise it is the client's trip to the node that takes the write.
    pub(crate) is_replication: bool,
    /// How many replies the write waited for, including this one.
    pub(crate) awaited: usize,
    /// Whether it is the longest round trip to any of the nodes that were asked.
    pub(crate) is_longest: bool,
}

/// A traced write, timed with the distances on the map.
pub(crate) struct Write {
    pub(crate) trace: Rc<RequestTrace>,
    /// The time that its critical path spends on the wire.
    wire_ms: f64,
    /// `None` if it only went to its client's own node, or if no single round trip limits it, as in a chain.
    pub(crate) limit: Option<RoundTrip>,
    /// The longest link on its way to the node that responded, and the round trip that it waited for.
    trips: [Option<RoundTrip>; 2],
}

struct Distances<'a> {
    map: Map<'a>,
    /// If given, distances are as they were before this drag.
    before: Option<Drag>,
}

impl Distances<'_> {
    /// `None` if a message can't get from `a` to `b`.
    fn one_way_ms(&self, a: Endpoint, b: Endpoint) -> Option<f64> {
        let map = self.map;
        let is_up = |end: Endpoint| {
            end.node()
                .and_then(|node| map.run.frame.nodes.get(node.index()))
                .is_none_or(|node| node.status == Status::Up)
        };
        if !is_up(a) || !is_up(b) {
            return None;
        }
        let Some(link) = map.run.link(a, b) else { return Some(0.0) };
        let km = match (self.before, map.run.site_of(a).zip(map.run.site_of(b))) {
            (Some(Drag { site: Some((moved, old)), .. }), Some((one, other))) if one != other => {
                let place = |site| if site == moved { old } else { map.site_shown_at(site) };
                place(one).distance_km(place(other))
            }
            // A client used other nodes before its move, so its new path had no earlier length.
            (Some(Drag { endpoint, left: Some(left), .. }), Some((one, other)))
                if endpoint.node().is_some() && [a, b].contains(&endpoint) =>
            {
                map.site_shown_at(left).distance_km(map.site_shown_at(if a == endpoint {
                    other
                } else {
                    one
                }))
            }
            (Some(drag @ Drag { site: None, left: None, .. }), sites)
                if sites.is_none_or(|(one, other)| one == other) =>
            {
                let place = |end| if end == drag.endpoint { drag.origin } else { map.shown_at(end) };
                place(a).distance_km(place(b))
            }
            _ => map.km(&link),
        };
        map.run.carries(a, b).then(|| link.quality.floor(km).as_ms())
    }

    /// `None` if too few of the nodes that were asked can still reply.
    fn round_trip(&self, trace: &RequestTrace, leg: &Leg, has_moved: bool) -> Option<RoundTrip> {
        let trip = |to: &Endpoint| {
            let ms = self.one_way_ms(leg.from, *to)? + self.one_way_ms(*to, leg.from)?;
            Some((Span::from_ms_f64(ms), *to))
        };
        let mut trips: Vec<(Span, Endpoint)> = leg.asked.iter().filter_map(trip).collect();
        trips.put_in_order();
        // The nearest nodes aren't always the first to reply, so the order by distance only counts after a move.
        let by_distance = *trips.get(leg.awaited - 1)?;
        let (span, to) = if has_moved { by_distance } else { trip(&leg.to)? };
        Some(RoundTrip {
            wait: Wait { op: trace.operation.id, link: [leg.from, to] },
            ms: span.as_ms(),
            is_replication: leg.from.node().is_some() || leg.asked.len() > 1,
            awaited: leg.awaited,
            is_longest: trips.iter().all(|(other, _)| *other <= span),
        })
    }

    /// `None` if a fault now blocks the path that the write took.
    fn write(&self, trace: Rc<RequestTrace>) -> Option<Write> {
        let (run, request) = (self.map.run, &trace.operation);
        let is_move = |action: &StepAction| {
            matches!(
                action,
                StepAction::Do(
                    Action::Move(..) | Action::Relocate(..) | Action::Site(_, SiteAction::Move(_))
                )
            )
        };
        let has_moved =
            self.before.or(self.map.drag()).is_some() || run.last_step(&is_move) > request.invoked;
        let response = trace.critical_hops().last()?;
        let home = Endpoint::from(run.frame.clients.get(request.client.index())?.home);
        let (mut wire_ms, mut limit) = (0.0, None::<RoundTrip>);
        for leg in legs(run, &trace) {
            if leg.asked.is_empty() {
                wire_ms += self.one_way_ms(leg.from, leg.to)?;
                continue;
            }
            let trip = self.round_trip(&trace, &leg, has_moved)?;
            wire_ms += trip.ms;
            // A write that merely passes a node twice isn't waiting for a reply there.
            let is_limit = if trip.is_replication {
                [response.from, response.to].contains(&leg.from)
            } else {
                leg.to == response.from && leg.to != home
            };
            if is_limit && limit.is_none_or(|longest| trip.ms > longest.ms) {
                limit = Some(trip);
            }
        }
        let mut approach = None::<RoundTrip>;
        for hop in trace.critical_hops() {
            let (wait, ms) =
                (Wait { op: request.id, link: [hop.from, hop.to] }, 2.0 * self.one_way_ms(hop.from, hop.to)?);
            // A forwarded write's response goes back directly, so the forwarding counts as a round trip too.
            if approach.is_none_or(|longest| ms > longest.ms) {
                approach = Some(RoundTrip { wait, ms, is_replication: false, awaited: 1, is_longest: true });
            }
            if hop.to == response.from {
                break;
            }
        }
        // In a chain, the way to the node that responds is replication.
        let between_nodes = trace.critical_hops().filter(|hop| hop.from.node().and(hop.to.node()).is_some());
        let is_forwarded = between_nodes.count() == 1;
        let trips = [approach.filter(|_| limit.is_some() || is_forwarded), limit];
        let is_limit =
            |trip: &RoundTrip| limit.is_none_or(|limit| trip.ms > DOMINANT * limit.ms + NOTICEABLE_MS);
        Some(Write { trace, wire_ms, limit: trips[0].filter(is_limit).or(limit), trips })
    }

    /// One recent write of each client, the slowest first.
    fn writes(&self) -> Vec<Write> {
        let mut writes: Vec<Write> = Vec::new();
        for write in samples::one_per_client(self.map.run).into_iter().filter_map(|trace| self.write(trace)) {
            // A margin, so that the highlight doesn't jump between trips of the same length.
            let place = writes.partition_point(|other| other.wire_ms + 0.01 >= write.wire_ms);
            writes.insert(place, write);
        }
        writes
    }
}

fn mean(values: &mut dyn Iterator<Item = f64>) -> Option<f64> {
    let (sum, count) = values.fold((0.0, 0.0), |(sum, count), value| (sum + value, count + 1.0));
    (count > 0.0).then(|| sum / count)
}

impl Map<'_> {
    /// During a drag: the latency that recent writes would have with the new distances, weighted as in the meter. A trace
    /// can't tell how a long wait changes, such as for a lock or an election, so those writes are left out. Returns `None` if
    /// that is most of them.
    pub fn estimated_write_ms(&self) -> Option<f64> {
        self.drag()?;
        let (distances, clients) =
            (Distances { map: *self, before: None }, samples::several_per_client(self.run));
        let has_waited = |trace: &RequestTrace| 4 * trace.total(Spent::Waiting).0 > trace.latency().0;
        let all = clients.iter().flatten();
        if 2 * all.clone().filter(|trace| has_waited(trace)).count() > all.count() {
            return None;
        }
        let latency_ms = |trace: &Rc<RequestTrace>| {
            let at_nodes = trace.latency().as_ms() - trace.total(Spent::Network).as_ms();
            Some(distances.write(Rc::clone(trace)).filter(|_| !has_waited(trace))?.wire_ms + at_nodes)
        };
        let mut sum = 0.0;
        let mut weights = 0.0;
        for (client, writes) in (0..).map(ClientId).zip(&clients) {
            let Some(ms) = mean(&mut writes.iter().filter_map(latency_ms)) else { continue };
            let weight = self.run.account.reading.weight(client, Some(true));
            sum += weight * ms;
            weights += weight;
        }
        (weights > 0.0).then(|| sum / weights)
    }

    /// One recent write of each client whose writes can still take the same path, the slowest first.
    pub(crate) fn recent_writes(&self) -> Vec<Write> {
        Distances { map: *self, before: None }.writes()
    }

    /// The round trip that limits the slowest client's writes, now or before a drag. With sharding, every shard has its own.
    pub(crate) fn limiting_trip(&self, before: Option<Drag>) -> Option<RoundTrip> {
        if self.run.session.is_sharded() {
            return None;
        }
        Distances { map: *self, before }.writes().first()?.limit
    }

    /// The round trip that the recent drag has lengthened, or shortened: the limiting one, or else the one that changed most.
    pub(crate) fn changed_trip(&self, is_longer: bool) -> Option<RoundTrip> {
        let [old, new] = [self.recent_drag(), None].map(|before| Distances { map: *self, before }.writes());
        let change = |old: Option<RoundTrip>, new: Option<RoundTrip>| {
            let ms = new?.ms - old?.ms;
            Some((if is_longer { ms } else { -ms }, new?)).filter(|(ms, _)| *ms > 0.0)
        };
        let mut most = None::<(f64, RoundTrip)>;
        for write in &new {
            let earlier = old.iter().filter(|old| old.trace.operation.id == write.trace.operation.id);
            for (ms, trip) in earlier
                .flat_map(|old| [0, 1].map(|kind| change(old.trips[kind], write.trips[kind])))
                .flatten()
            {
                most = most.filter(|(most, _)| *most >= ms).or(Some((ms, trip)));
            }
        }
        // A limit that has changed far less than another trip isn't the cause.
        let limit = change(old.first()?.limit, new.first()?.limit);
        let limit = limit.filter(|(ms, _)| most.is_none_or(|(most, _)| DOMINANT * ms >= most));
        limit.or(most).map(|(_, trip)| trip).filter(|_| !self.run.session.is_sharded())
    }

    /// The drag in progress, if it changes distances. Carrying a node to another site changes nothing until it is dropped.
    pub(crate) fn drag(&self) -> Option<Drag> {
        let Gesture::Endpoint(drag) = self.state.hold else { return None };
        (drag.site.is_some() || !self.shows_world()).then_some(drag)
    }

    /// The drag in progress, or the last one if it is recent and nothing was changed since.
    pub(crate) fn recent_drag(&self) -> Option<Drag> {
        self.drag().or_else(|| last_drag(self.run))
    }
}

#[cfg(test)]
pub(crate) mod tests;
