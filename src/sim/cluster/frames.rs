//! Builds the frames and inspections that show a running cluster to a viewer.

use std::mem::take;
use std::rc::Rc;

use super::messages::{Payload, Stage};
use super::{Cluster, State};
use crate::collections::sorting::InOrder;
use crate::frame::{ClientFrame, FlightFrame, Frame, Inspection, LinkFrame, NodeFrame, ReplicaView};
use crate::ids::{ClientId, Endpoint, NodeId};
use crate::observe::service::Surroundings;
use crate::protocol::Answer;
use crate::time::Time;

impl Cluster {
    /// Describes the cluster now, reusing the buffers of `frame`.
    pub fn frame(&self, frame: &mut Frame) {
        self.state.frame(frame);
    }

    /// Records what the shards can serve, if the cluster has shards and that has changed.
    pub(super) fn survey(&mut self, changed: Option<NodeId>) {
        let State { now, nodes, clients, network, replicas, .. } = &self.state;
        let survey = replicas.survey(&Surroundings {
            now: *now,
            changed,
            last: self.activity.surveys.last(),
            clients: clients.len(),
            nodes,
            network,
        });
        if let Some(survey) = survey {
            self.activity.surveys.push(survey);
        }
    }

    /// Whether clients send each request to every node, and combine the responses.
    pub fn asks_all(&self) -> bool {
        self.state.replicas.asks_all()
    }

    /// The link between two endpoints, in either order. Returns `None` if an endpoint doesn't exist or if
    /// both are clients, which have no link.
    pub fn link(&self, one: Endpoint, other: Endpoint) -> Option<LinkFrame> {
        let (a, b) = (one.min(other), one.max(other));
        let exists = a != b && a.node().is_some() && self.state.network.has(a) && self.state.network.has(b);
        exists.then(|| self.state.link_frame(a, b))
    }

    /// A node's state for the inspector. For a crashed node, that is the state on its disk.
    pub fn inspect(&self, node: NodeId) -> Inspection {
        let mut inspection = Inspection::default();
        self.state.replicas.inspect(node, &mut inspection);
        inspection.add_summary(self.view(node).summary);
        inspection
    }

    /// The true time at which a timer will fire, or `None` if it has fired or been cancelled.
    pub fn timer_due_at(&self, id: crate::protocol::TimerId) -> Option<Time> {
        let timer = self.state.timers.get(id.slot as usize)?.as_ref()?;
        self.state.timer_slots.is_current(id).then_some(timer.due)
    }
}

impl State {
    /// A node's view, without its [`ReplicaView::foreign_keys`].
    pub(super) fn view(&self, node: NodeId) -> ReplicaView {
        let mut view = ReplicaView::default();
        self.replicas.view(node, 0, &mut view);
        view
    }

    pub(super) fn footprint(&self) -> usize {
        self.replicas.footprint()
            + self.network.footprint()
            + self.flights.len() * 200
            + self.queue.len() * 40
            + size_of::<Self>()
    }

    fn frame(&self, frame: &mut Frame) {
        frame.now = self.now;
        frame.waiting_changes = self.waiting_changes().count();
        frame.sites.clear();
        frame.sites.extend_from_slice(self.network.places());
        frame.membership.clear();
        frame.membership.extend_from_slice(self.network.membership());
        frame.nodes.truncate(self.nodes.len());
        for (n, node) in self.nodes.iter().enumerate() {
            let id = NodeId(n as u16);
            // Most replicas haven't changed since the last frame.
            let known = frame.nodes.get_mut(n).filter(|known| known.stamp.is(node.stamp));
            let replica = known.map(|known| take(&mut known.replica)).unwrap_or_else(|| {
                let mut replica = ReplicaView::default();
                self.replicas.view(id, self.keys, &mut replica);
                self.leave_out_absent(id, &mut replica);
                replica
            });
            let seen = NodeFrame {
                id,
                position: self.network.position(id.into()),
                status: node.status(),
                clock_ahead_ns: node.clock.ahead(self.now),
                clock_drift_ppm: node.clock.drift_ppm,
                slow: node.slow,
                disk_delay: node.disk_delay.unwrap_or_default(),
                lie: node.lie,
                queue: node.ready.len() + node.line.len(),
                utilisation: if self.now == Time::ZERO {
                    0.0
                } else {
                    (node.worked.as_ms() / self.now.as_ms()).min(1.0)
                },
                configuration: Rc::clone(&node.configuration),
                replica,
                stamp: node.stamp,
            };
            match frame.nodes.get_mut(n) {
                Some(place) => *place = seen,
                None => frame.nodes.push(seen),
            }
        }
        frame.clients.clear();
        for (c, client) in self.clients.iter().enumerate() {
            let id = ClientId(c as u16);
            frame.clients.push(ClientFrame {
                id,
                position: self.network.position(id.into()),
                pending: client.waiting.len() + client.asking.len(),
                last: client.last,
                home: self.home(id),
            });
        }
        self.frame_links(frame);
        frame.flights.clear();
        let flying =
            self.flights.iter().filter(|flight| flight.stage != Stage::Free && flight.stage != Stage::Queued);
        frame.flights.extend(flying.map(|flight| FlightFrame {
            message: flight.message,
            from: flight.from,
            to: flight.to,
            label: flight.label.kind,
            op: flight.label.op,
            version: flight.label.version,
            read: match &flight.payload {
                Some(Payload::Answer(_, Answer::Read(Some((value, _))), _)) => value.live(),
                _ => None,
            },
            sent: flight.sent,
            arrives: flight.arrives,
            held: flight.held,
        }));
        frame.leaderless = self
            .replicas
            .leaderless(&|node| self.works(node), &|from, to| self.network.carries(from.into(), to.into()));
    }

    fn frame_links(&self, frame: &mut Frame) {
        frame.links.clear();
        if frame.all_links {
            let endpoints = self.network.endpoints();
            for (i, &a) in endpoints.iter().enumerate().take(self.nodes.len()) {
                frame.links.extend(endpoints[i + 1..].iter().map(|&b| self.link_frame(a, b)));
            }
            return;
        }
        let ends = |(from, to): (Endpoint, Endpoint)| (from.min(to), from.max(to));
        // There are no links between clients.
        let mut odd: Vec<_> = self.network.odd().map(ends).filter(|(a, _)| a.node().is_some()).collect();
        odd.extend(self.network.measured_links());
        odd.put_in_order();
        odd.dedup();
        frame.links.extend(odd.into_iter().map(|(a, b)| self.link_frame(a, b)));
    }

    fn link_frame(&self, a: Endpoint, b: Endpoint) -> LinkFrame {
        LinkFrame {
            a,
            b,
            distance_km: self.network.distance_km(a, b),
            floor: self.network.floor(a, b),
            cut_forward: self.network.is_cut(a, b),
            cut_back: self.network.is_cut(b, a),
            quality: self.network.quality(a, b),
        }
    }
}
