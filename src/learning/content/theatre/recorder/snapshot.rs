//! Builds a [`Snapshot`] from the simulator's frame and trace.

use netsplit_sim::frame::{FlightFrame, Frame, KeyView, NodeFrame};
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::{ClientId, EventId, Key, NodeId};
use netsplit_sim::sharding::ShardMap;
use netsplit_sim::trace::{Event, EventKind, Trace};

use super::Recorder;
use crate::theatre::recording::{Flight, FlightKind, LatencyParts, Person, Shop, Snapshot};

/// How far light gets in a glass fibre.
const KM_PER_MS: f64 = 200.0;

impl Recorder {
    /// The current snapshot, including the messages lost since the last one.
    pub(super) fn snapshot(&mut self, lost_before: usize) -> Snapshot {
        let acted = |event: &Event| matches!(event.kind, EventKind::Acted { .. });
        let is_new = self.serves.is_none() || self.play.cluster().trace().since(self.seen).iter().any(acted);
        if is_new && self.wears {
            self.serves = Some(self.would_serve(ClientId(0)));
        }
        let answers = self.new_answers();
        // Only the nodes that have changed since the last snapshot are refreshed.
        let mut frame = std::mem::take(&mut self.frame);
        self.play.cluster().frame(&mut frame);
        self.measure(&frame);
        let map = newest_map(&frame);
        let history = &self.play.cluster().history().operations;
        let trace = self.play.cluster().trace();
        let mut counter = self.crowd.take();
        let crowd = counter.as_mut().map(|counter| {
            let is_one = |op: &Operation| op.client.index() < self.purchases.len() && self.calls(op.client);
            counter.update(self.play.cluster(), is_one)
        });
        self.crowd = counter;
        let lost: Vec<Flight> =
            (self.seen..trace.len()).filter_map(|event| self.lost(trace, history, event)).collect();
        let seats = |keys: &[KeyView]| {
            let mut seats = vec![None; self.play.scenario().keys as usize];
            for held in keys {
                seats[held.key.0 as usize] = Some(history[held.op.index()].client);
            }
            seats
        };
        let snapshot = Snapshot {
            at: frame.now,
            shops: (frame.nodes.iter())
                .map(|node| Shop {
                    status: node.status,
                    km: node.position.distance_km(frame.nodes[0].position),
                    seats: seats(&node.replica.keys),
                    keeps: stored_seats(map, node.id, self.play.scenario().keys),
                    slate: if self.counts { slate(node, history) } else { Vec::new() },
                    slate_at: written(node, history).filter(|_| self.counts).map(|op| op.invoked),
                    price: self.play.scenario().nodes[node.id.index()].price,
                })
                .collect(),
            people: (self.purchases.iter().zip(&frame.clients))
                .map(|(wish, client)| Person {
                    // People who ask all the time may ask another machine each time, but stay where they are.
                    at: if self.calls(client.id) { NodeId(0) } else { client.home },
                    told: wish.told,
                    told_at: wish.told_at,
                    km: client.position.distance_km(frame.nodes[client.home.index()].position),
                    served: self.serves.or(client.last.map(|op| history[op.index()].outcome.is_success())),
                })
                .collect(),
            guests: if self.counts { counted(history, |_| true).collect() } else { Vec::new() },
            cut: (self.cables.iter())
                .map(|&(a, b)| self.play.cluster().link(a, b).is_some_and(|link| link.cut_forward))
                .collect(),
            flights: frame.flights.iter().filter_map(|flight| self.flight(&frame, history, flight)).collect(),
            parts: self.parts,
            lost_so_far: lost_before + lost.len(),
            lost,
            crowd: crowd.unwrap_or_default(),
            answers,
        };
        self.seen = trace.len();
        self.frame = frame;
        snapshot
    }

    /// Splits the latency of a response that has just arrived into its parts.
    fn measure(&mut self, frame: &Frame) {
        let trace = self.play.cluster().trace();
        let returned = trace.since(self.seen).iter().rev().find_map(|event| match event.kind {
            EventKind::Returned { op } => Some((op, event)),
            _ => None,
        });
        if let Some((op, event)) = returned
            && let Some((_, arrived)) = self.arrived.filter(|(asked, _)| *asked == op)
        {
            // Back along the causes: the answer came, it was sent, and the question was handled.
            let mut causes = std::iter::successors(Some(event), |event| trace.get(event.cause.index()));
            let sent = causes.find(|event| matches!(event.kind, EventKind::Sent { .. }));
            let handled = causes.find(|event| matches!(event.kind, EventKind::Delivered { .. }));
            let operation = self.play.cluster().history().operations[op.index()];
            let link = operation
                .node
                .and_then(|node| self.play.cluster().link(node.into(), operation.client.into()));
            if let (Some(sent), Some(handled), Some(link)) = (sent, handled, link) {
                let ways = event.at.since(sent.at) + arrived.since(operation.invoked);
                let light = 2.0 * link.distance_km / KM_PER_MS;
                self.parts = Some(LatencyParts {
                    work: handled.at.since(arrived).as_ms(),
                    disk: sent.at.since(handled.at).as_ms(),
                    line: (ways.as_ms() - light).max(0.0),
                    light,
                });
            }
        }
        let asked = frame.flights.iter().rev().find(|flight| flight.from.client().is_some());
        if let Some(FlightFrame { op: Some(op), arrives, .. }) = asked {
            self.arrived = Some((*op, *arrives));
        }
    }

    /// `None` if it isn't drawn.
    fn flight(&self, frame: &Frame, history: &[Operation], flight: &FlightFrame) -> Option<Flight> {
        let &FlightFrame { message, from, to, sent, arrives, .. } = flight;
        let holds = |(key, version)| {
            let held = frame.nodes.iter().flat_map(|node| &node.replica.keys);
            held.into_iter().find(|held| (held.key, held.version) == (key, version)).map(|held| held.op)
        };
        let op = &history[flight.op.or_else(|| flight.version.and_then(holds))?.index()];
        let is_read = matches!(op.call, Call::Read { .. });
        let is_far = self.cables.contains(&(from, to)) || self.cables.contains(&(to, from));
        let kind = match (from.client(), to.client()) {
            (Some(_), None) if !is_read => FlightKind::Order,
            (Some(_), None) if is_far => FlightKind::Question,
            (None, Some(_)) if is_far => FlightKind::Answer,
            (None, None) if flight.version.is_some() => FlightKind::News,
            (None, None) if is_read && self.asks => FlightKind::Question,
            _ => return None,
        };
        self.is_here(op).then_some(Flight {
            message,
            kind,
            from,
            to,
            who: op.client,
            seat: op.call.key().0,
            sent,
            arrives,
        })
    }

    /// A message that an event lost, if it is drawn.
    fn lost(&self, trace: &Trace, history: &[Operation], event: usize) -> Option<Flight> {
        let Event { at, kind, mut cause } = trace[event];
        let EventKind::Dropped { message, from, to, .. } = kind else { return None };
        // A message that was lost on its way was drawn before.
        trace.get(cause.index()).filter(|sent| sent.at == at)?;
        let op = loop {
            match trace.get(cause.index()).filter(|_| cause != EventId::NONE)? {
                Event { kind: EventKind::Invoked { op }, .. } => break &history[op.index()],
                event => cause = event.cause,
            }
        };
        let kind = if matches!(op.call, Call::Read { .. }) { FlightKind::Question } else { FlightKind::News };
        let is_far = self.cables.contains(&(from, to)) || self.cables.contains(&(to, from));
        let tells = match from.client() {
            Some(_) => is_far,
            None => from.node() == op.node && to.node().is_some() && (self.asks || kind == FlightKind::News),
        };
        let seat = op.call.key().0;
        let lost = Flight { message, kind, from, to, who: op.client, seat, sent: at, arrives: at };
        (tells && self.is_here(op)).then_some(lost)
    }

    /// Whether an operation is drawn: people who ask all the time are too fast to follow.
    fn is_here(&self, op: &Operation) -> bool {
        op.client.index() < self.purchases.len() && !self.calls(op.client)
    }
}

/// For each guest that these operations admitted, the client that counted the guest, by adding one or by writing the next
/// total.
fn counted(history: &[Operation], is_one: impl Fn(&Operation) -> bool) -> impl Iterator<Item = ClientId> {
    let counts = |op: &&Operation| matches!(op.call, Call::Add { .. } | Call::Write { .. });
    let ops = history.iter().filter(counts).filter(|op| op.outcome.is_success());
    ops.filter(move |op| is_one(op)).map(|op| op.client)
}

/// The write that last replaced a shop's whole slate.
fn written<'a>(node: &NodeFrame, history: &'a [Operation]) -> Option<&'a Operation> {
    let last = &history[node.replica.keys.first()?.op.index()];
    matches!(last.call, Call::Write { .. }).then_some(last)
}

/// For each guest on a shop's slate, the client that counted the guest. A write replaces the whole slate with the
/// writer's. With additions, the shop's own guests come first.
fn slate(node: &NodeFrame, history: &[Operation]) -> Vec<ClientId> {
    let Some(held) = node.replica.keys.first() else { return Vec::new() };
    if let Some(last) = written(node, history) {
        return counted(&history[..=held.op.index()], |op| op.client == last.client).collect();
    }
    let (here, elsewhere) =
        (|op: &Operation| op.node == Some(node.id), |op: &Operation| op.node != Some(node.id));
    counted(history, here).chain(counted(history, elsewhere)).take(held.value.0 as usize).collect()
}

/// The newest shard map, if the data is sharded.
pub(super) fn newest_map(frame: &Frame) -> Option<&ShardMap> {
    let maps = frame.nodes.iter().filter_map(|node| Some(&*node.replica.sharding.as_ref()?.map));
    maps.max_by_key(|map| map.version)
}

/// By seat, whether a shop has it. Without a map, each shop has all.
pub(super) fn stored_seats(map: Option<&ShardMap>, shop: NodeId, seats: u32) -> Vec<bool> {
    let has =
        |seat| map.is_none_or(|map| map.owner(Key(seat)).is_some_and(|part| part.members.contains(&shop)));
    (0..seats).map(has).collect()
}

impl Snapshot {
    /// Whether both look the same, apart from how far messages have come.
    pub(super) fn looks_like(&self, next: &Self) -> bool {
        next.lost.is_empty()
            && next.answers.is_empty()
            && self.shops == next.shops
            && self.people == next.people
            && self.cut == next.cut
            && self.flights == next.flights
            && self.crowd.waiting == next.crowd.waiting
    }
}
