//! Predicts from distances how long a write takes, and finds the round trip that limits it.
//!
//! The prediction counts only the time on the wire. It leaves out jitter, queueing and disks, so the page calls it an
//! estimate.

use netsplit_protocols::profile::{Coordinator, WriteQuorum};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{ClientFrame, NodeFrame, Status};
use netsplit_sim::ids::{Endpoint, Key, NodeId};
use netsplit_sim::protocol::Range;
use netsplit_sim::setup::{Mix, Pace};
use netsplit_sim::time::Span;

use super::Map;
use crate::map::input::state::{Drag, Dropped, Gesture};

/// The most keys whose writes are averaged, where different keys have different replicas.
const SAMPLED_KEYS: u32 = 64;
/// How long the map compares with the old position after a drop.
const DROP_LASTS: Span = Span::from_s(8);

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct RoundTrip {
    pub(crate) ends: (Endpoint, Endpoint),
    pub(crate) ms: f64,
    /// Whether a write waits for a replica on this trip. Otherwise it is the client's trip to the node that takes the write.
    pub(crate) is_replication: bool,
}

#[derive(Clone, Copy)]
struct Write {
    ms: f64,
    limit: Option<RoundTrip>,
}

struct Distances<'a> {
    map: Map<'a>,
    /// If given, distances are as they were before this drag.
    before: Option<Drag>,
}

impl Distances<'_> {
    /// The one-way delay. `None` if a message can't get there and back.
    fn one_way_ms(&self, a: Endpoint, b: Endpoint) -> Option<f64> {
        let map = self.map;
        let is_up = |end: Endpoint| {
            end.node().is_none_or(|node| map.run.frame.nodes[node.index()].status == Status::Up)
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
            (Some(drag @ Drag { site: None, .. }), sites)
                if sites.is_none_or(|(one, other)| one == other) =>
            {
                let place = |end| if end == drag.endpoint { drag.origin } else { map.shown_at(end) };
                place(a).distance_km(place(b))
            }
            _ => map.km(&link),
        };
        (!link.cut_forward && !link.cut_back).then(|| link.quality.floor(km).as_ms())
    }

    /// The slowest round trip among the `count` nearest of these nodes.
    fn quorum(&self, from: Endpoint, nodes: &[NodeId], count: usize) -> Option<RoundTrip> {
        let trip =
            |node: &NodeId| Some((Span::from_ms_f64(2.0 * self.one_way_ms(from, (*node).into())?), *node));
        let mut trips: Vec<(Span, NodeId)> = nodes.iter().filter_map(trip).collect();
        trips.put_in_order();
        let (span, node) = trips.get(count.max(1) - 1)?;
        Some(RoundTrip { ends: (from, (*node).into()), ms: span.as_ms(), is_replication: true })
    }

    /// The nodes that store a key, and the one among them that leads.
    fn replicas(&self, key: Key) -> (Vec<NodeId>, Option<NodeId>) {
        let nodes = &self.map.run.frame.nodes;
        let Some(shard) = nodes[0].replica.sharding.as_ref().and_then(|view| view.map.owner(key)) else {
            let replicas = nodes.iter().filter(|node| self.map.run.is_replica_of(node, key));
            return (replicas.map(|node| node.id).collect(), self.map.run.leader());
        };
        let leads = |node: &NodeFrame| {
            node.replica
                .sharding
                .iter()
                .flat_map(|view| &view.copies)
                .any(|copy| copy.id == shard.id && copy.leads)
        };
        let running =
            shard.members.iter().map(|node| &nodes[node.index()]).filter(|node| node.status == Status::Up);
        (shard.members.clone(), running.rev().find(|node| leads(node)).map(|node| node.id))
    }

    /// The round trip that a coordinator waits for, and how many times.
    fn replication(&self, from: Endpoint, replicas: &[NodeId]) -> Option<(RoundTrip, f64)> {
        let (map, all) = (self.map, replicas.len());
        let parameter =
            |id: &str| map.run.parameter(from.node().unwrap_or(NodeId(0)), id).unwrap_or(0) as usize;
        Some(match (map.run.session.profile().write_quorum)(&parameter, all) {
            WriteQuorum::Replicas { count, rounds } => {
                (self.quorum(from, replicas, count.min(all))?, rounds.into())
            }
            WriteQuorum::LocalMajority => (self.regional_quorum(from, replicas, false)?, 1.0),
            WriteQuorum::MajorityAtEachSite => (self.regional_quorum(from, replicas, true)?, 1.0),
        })
    }

    /// LOCAL_QUORUM, or EACH_QUORUM if `everywhere`.
    fn regional_quorum(&self, from: Endpoint, replicas: &[NodeId], everywhere: bool) -> Option<RoundTrip> {
        let region = |node: NodeId| self.map.run.session.scenario().nodes[node.index()].region;
        let (home, mut slowest) = (region(from.node()?), None::<RoundTrip>);
        for node in replicas.iter().filter(|node| everywhere || region(**node) == home) {
            let local: Vec<NodeId> =
                replicas.iter().copied().filter(|one| region(*one) == region(*node)).collect();
            if local[0] == *node {
                let trip = self.quorum(from, &local, local.len() / 2 + 1)?;
                slowest = slowest.filter(|slowest| slowest.ms >= trip.ms).or(Some(trip));
            }
        }
        slowest
    }

    /// `None` if the write can't succeed.
    fn write(
        &self,
        client: &ClientFrame,
        (replicas, leader): &(Vec<NodeId>, Option<NodeId>),
    ) -> Option<Write> {
        let (map, origin) = (self.map, Endpoint::from(client.id));
        let is_elsewhere = map.run.session.is_sharded() && !replicas.contains(&client.home);
        let member = if is_elsewhere { *replicas.first()? } else { client.home };
        let coordinator = match map.run.session.profile().coordinator {
            Coordinator::Client => {
                let (trip, rounds) = self.replication(origin, replicas)?;
                return Some(Write { ms: rounds * trip.ms, limit: Some(trip) });
            }
            Coordinator::Primary | Coordinator::ElectedLeader | Coordinator::OnlyReplica => (*leader)?,
            Coordinator::KeyOwner => *replicas.first()?,
            Coordinator::AnyReplica => member,
            Coordinator::Head => {
                let mut hops = vec![origin, client.home.into()];
                hops.extend(replicas.iter().map(|node| Endpoint::from(*node)).chain([origin]));
                let ms = hops.windows(2).map(|hop| self.one_way_ms(hop[0], hop[1])).sum::<Option<f64>>()?;
                return Some(Write { ms, limit: None });
            }
            Coordinator::LockHolder => return None,
        };
        let parameters = &map.run.session.about().parameters;
        let routing = parameters.iter().find(|parameter| parameter.id == "routing");
        let is_redirected =
            match (routing.map(|routing| &routing.range), map.run.parameter(client.home, "routing")) {
                (Some(Range::Choice { of, .. }), Some(chosen)) => of[chosen as usize].id == "redirect",
                _ => false,
            };
        // The coordinator responds to the client directly, even if the request was forwarded.
        let back = self.one_way_ms(coordinator.into(), origin)?;
        let mut there = back;
        if !is_redirected {
            let hops = [origin, client.home.into(), member.into(), coordinator.into()];
            there = hops.windows(2).map(|hop| self.one_way_ms(hop[0], hop[1])).sum::<Option<f64>>()?;
        }
        let (trip, rounds) = self.replication(coordinator.into(), replicas)?;
        let limit = if trip.ends.0 != trip.ends.1 {
            Some(trip)
        } else if coordinator != client.home {
            let ends = (client.home.into(), coordinator.into());
            self.one_way_ms(ends.0, ends.1).map(|ms| RoundTrip { ends, ms: 2.0 * ms, is_replication: false })
        } else {
            None
        };
        Some(Write { ms: there + rounds * trip.ms + back, limit })
    }

    /// A write of each writing client, to each of the first `keys` keys. Writes that can't succeed are left out.
    fn writes(&self, keys: u32) -> Vec<Vec<Write>> {
        let scenario = self.map.run.session.scenario();
        let replicas: Vec<_> = (0..keys.min(scenario.keys)).map(|key| self.replicas(Key(key))).collect();
        let has_only_manual_requests = self.map.run.has_only_manual_requests();
        let writers = self.map.run.frame.clients.iter().zip(&scenario.clients).filter(|(_, client)| {
            let Mix { write, cas, add, insert, remove, delete, .. } = client.mix;
            has_only_manual_requests
                || client.pace != Pace::Silent && [write, cas, add, insert, remove, delete] != [0; 6]
        });
        writers
            .map(|(client, _)| replicas.iter().filter_map(|key| self.write(client, key)).collect())
            .collect()
    }
}

fn mean(values: &mut dyn Iterator<Item = f64>) -> Option<f64> {
    let (sum, count) = values.fold((0.0, 0.0), |(sum, count), value| (sum + value, count + 1.0));
    (count > 0.0).then(|| sum / count)
}

impl Map<'_> {
    /// During a drag: the write latency that the new distances predict, as the mean over the clients that can write.
    pub fn estimated_write_ms(&self) -> Option<f64> {
        self.drag().and_then(|_| self.predicted_write_ms())
    }

    fn predicted_write_ms(&self) -> Option<f64> {
        let clients = Distances { map: *self, before: None }.writes(SAMPLED_KEYS);
        mean(&mut clients.iter().filter_map(|writes| mean(&mut writes.iter().map(|write| write.ms))))
    }

    /// The round trip that limits the slowest client's writes, now or before a drag. With sharding, every shard has its own.
    pub(crate) fn limiting_trip(&self, before: Option<Drag>) -> Option<RoundTrip> {
        if self.run.session.is_sharded() {
            return None;
        }
        let mut slowest: Option<Write> = None;
        for write in (Distances { map: *self, before }).writes(1).into_iter().flatten() {
            // A margin, so that the highlight doesn't jump between trips of the same length.
            if write.limit.is_some() && slowest.is_none_or(|slowest| write.ms > slowest.ms + 0.01) {
                slowest = Some(write);
            }
        }
        slowest?.limit
    }

    /// The drag in progress, if it changes distances. Carrying a node to another site changes nothing until it is dropped.
    pub(crate) fn drag(&self) -> Option<Drag> {
        let Gesture::Endpoint(drag) = self.state.hold else { return None };
        (drag.site.is_some() || !self.shows_world()).then_some(drag)
    }

    /// The drag in progress, or the last one if it is recent and nothing was changed since.
    pub(crate) fn recent_drag(&self) -> Option<Drag> {
        let (now, steps) = (self.run.session.now(), self.run.session.scenario().script.len());
        let is_recent = |(_, at, then): &Dropped| *then == steps && *at <= now && now.since(*at) < DROP_LASTS;
        self.drag().or(self.state.dropped.filter(is_recent).map(|(drag, ..)| drag))
    }
}

#[cfg(test)]
mod tests;
