//! Detects whether the cluster is quiescent, so that replicas that differ will stay different.

use netsplit_sim::frame::{FlightFrame, Frame, NodeFrame, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{About, Configuration};
use netsplit_sim::sharding::{ShardMap, ShardState};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

use crate::metrics::sharding::newest_map;

/// Whether the cluster is at rest: no cut between nodes, every node up, honest and at full speed, no client waiting,
/// no message held or caused by an operation, and for a while nothing was called, returned, became visible or was
/// done to it.
///
/// That while is a second, or five times the longest time among the protocol's parameters, so that lost messages have
/// been sent again. Nodes that keep talking, as in gossip, may still bring late news; they get four times as long.
/// With sharding, only the nodes in the cluster count, and every member of every shard has to serve it.
pub(crate) fn is_quiescent(about: &About, frame: &Frame, trace: &[Event]) -> bool {
    let map = newest_map(frame).map(|map| &**map);
    let inside = |node: NodeId| map.is_none_or(|map| map.nodes.contains(&node));
    let whole = frame.links.iter().all(|link| {
        let between_nodes = link.a.node().is_some_and(inside) && link.b.node().is_some_and(inside);
        !between_nodes || !(link.cut_forward || link.cut_back)
    });
    let members = || frame.nodes.iter().filter(|node| inside(node.id));
    let up = members().all(|node| node.status == Status::Up && node.queue == 0);
    let honest = members().all(|node| node.lie.is_none() && node.slow == 1 && node.disk_delay == Span::ZERO);
    let idle = frame.clients.iter().all(|client| client.pending == 0);
    // A message on hold is a fault that has not ended.
    let quiet =
        |flight: &FlightFrame| flight.op.is_none() && flight.version.is_none() && flight.held.is_none();
    let quiet_wire = frame.flights.iter().all(quiet);
    let patience = quiet_period(about, frame);
    let long = Span(patience.0.saturating_mul(4));
    let enough = if has_recent_messages(trace, frame.now, patience) { long } else { patience };
    let placed = map.is_none_or(|map| is_placed(frame, map));
    whole && up && honest && placed && idle && quiet_wire && is_quiet(trace, frame.now, enough)
}

fn quiet_period(about: &About, frame: &Frame) -> Span {
    let times = frame.nodes.iter().flat_map(|node| {
        let Configuration { values, layout, .. } = &*node.configuration;
        let sharding = layout.as_ref().map(|layout| &layout.settings);
        let own = sharding.map(|settings| settings.pause.max(settings.linger).max(settings.deadline).0);
        let times = about.parameters.iter().zip(values);
        let times = times.filter(|(parameter, _)| parameter.is_timeout());
        times.map(|(_, value)| *value).chain(own)
    });
    Span::from_s(1).max(Span(times.max().unwrap_or(0).saturating_mul(5)))
}

/// Whether every shard is where the map wants it.
fn is_placed(frame: &Frame, map: &ShardMap) -> bool {
    let serves = |node: &NodeFrame, shard| {
        let copies = node.replica.sharding.as_ref().map_or(&[][..], |view| &view.copies);
        copies.iter().any(|copy| copy.id == shard && copy.state == ShardState::Serving)
    };
    let whole = |shard: &netsplit_sim::sharding::Shard| {
        let mut members = shard.members.iter();
        members.all(|node| frame.nodes.get(node.index()).is_some_and(|node| serves(node, shard.id)))
    };
    frame.waiting_changes == 0 && map.moves.is_empty() && map.shards.iter().all(whole)
}

/// Whether there has been no operation, visible write or action for a while.
fn is_quiet(trace: &[Event], now: Time, patience: Span) -> bool {
    let Some(since) = now.0.checked_sub(patience.0) else { return false };
    let change = |event: &Event| {
        matches!(
            event.kind,
            EventKind::Invoked { .. }
                | EventKind::Retried { .. }
                | EventKind::Returned { .. }
                | EventKind::Asked { .. }
                | EventKind::Told { .. }
                | EventKind::Visible { .. }
                | EventKind::Acted { .. }
        )
    };
    !trace.iter().rev().take_while(|event| event.at.0 > since).any(change)
}

/// Whether nodes sent each other anything lately.
fn has_recent_messages(trace: &[Event], now: Time, lately: Span) -> bool {
    let between_nodes = |event: &Event| match event.kind {
        EventKind::Sent { from, to, .. } => from.node().is_some() && to.node().is_some(),
        _ => false,
    };
    trace.iter().rev().take_while(|event| now.since(event.at) < lately).any(between_nodes)
}
