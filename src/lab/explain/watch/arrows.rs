//! Places the arrows of a key's requests and of its replication, for a watched key and for a step of the stepper.

use netsplit_scenario::request_trace::{Fate, Hop, HopRole};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::Endpoint;

use super::marks::{Mark, Repair};
use super::news::is_write;
use super::spread::{Spread, Stage, Transfer};
use super::{
    route::{self, is_own},
    texts,
};
use crate::explain::finding::lines::mechanism_name;
use crate::map::Map;
use crate::map::layout::routes::in_lane;
use crate::map::picture::values::{ArrowKind, ValueArrow};
use crate::state::geometry::{Curve, Point, Rect, step};
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::values::{ValueTile, Values};
use crate::units;

/// More arrows than this would hide the values.
const MOST: usize = 24;
/// A shorter arrow has no room for a value.
const SHORTEST_WITH_TILE: f64 = 64.0;

/// A read has to be the last of the `requests`. Unless `moves`, a message in flight stays in the middle of its link.
pub(crate) fn arrows(
    map: Map<'_>,
    values: &Values,
    requests: &[&Operation],
    spreads: &[Spread],
    repairs: &[(&Mark, &Repair)],
    moves: bool,
) -> Vec<ValueArrow> {
    let run = map.run;
    let read = requests.last().filter(|last| !is_write(last));
    let tile_of = |request: &Operation| run.tiles(values, &run.result_of(values, request)).pop();
    let mut messages = Vec::new();
    for spread in spreads {
        let tile = spread.write.and_then(|write| tile_of(run.operation(write)?));
        messages.extend(spread.transfers.iter().map(|one| (*one, ArrowKind::Replication, tile.clone())));
    }
    for &request in requests {
        for (hop, kind) in route::hops(run, request) {
            let stage = match hop.fate {
                Fate::InFlight => Stage::InFlight,
                Fate::Lost { .. } => Stage::Lost,
                Fate::Queued { .. } | Fate::Handled { .. } => Stage::Arrived,
            };
            let (kind, tile) = match (kind, is_write(&request)) {
                // A still picture can't show the wait, so it shows the confirmation that ends it.
                (ArrowKind::Reply, true)
                    if map.is_still() && read.is_none() && is_confirmation(run, &hop) =>
                {
                    (ArrowKind::Reply, None)
                }
                (ArrowKind::Replication, true) => continue,
                _ if map.is_cramped() && !is_own(run, request, &hop) => continue,
                (_, true) if map.is_cramped() && read.is_some() => continue,
                (ArrowKind::Reply, true) if read.is_some() => continue,
                (ArrowKind::Reply, true) => (kind, None),
                // A refused proposer may have sent another client's value.
                (ArrowKind::Request, true)
                    if hop.from.node().is_some()
                        && matches!(request.outcome, Outcome::Refused(_) | Outcome::NotSwapped) =>
                {
                    (kind, None)
                }
                (ArrowKind::Request, true) => (kind, tile_of(request)),
                (ArrowKind::Reply, false) => {
                    (kind, tile_of(request).filter(|_| has_result(run, values, request, &hop)))
                }
                (_, false) => (ArrowKind::Request, None),
            };
            messages.push((
                Transfer { message: hop.message, from: hop.from, to: hop.to, stage, at: hop.sent },
                kind,
                tile,
            ));
        }
    }
    // A cut link has a cross of its own.
    messages.retain(|(one, ..)| one.stage != Stage::Lost || run.carries(one.from, one.to));
    // An arrow from before a cut, a crash or a heal would look current.
    let changed = run
        .incident()
        .changes
        .iter()
        .rfind(|(_, kind)| *kind != ChangeKind::Other)
        .map(|(change, _)| change.from);
    let is_current = |one: &Transfer| one.stage == Stage::InFlight || Some(one.at) >= changed;
    let is_repaired = |one: &Transfer| repairs.iter().any(|(mark, _)| one.to == mark.node.into());
    messages
        .retain(|(one, kind, _)| is_current(one) && !(*kind == ArrowKind::Replication && is_repaired(one)));
    if map.has_many_ends() {
        // The read has the map to itself, except for a copy that it has overtaken.
        let is_read =
            |node| messages.iter().any(|(one, kind, _)| *kind == ArrowKind::Request && one.to == node);
        let is_shown = |(one, kind, _): &&(Transfer, ArrowKind, _)| {
            read.is_none()
                || *kind != ArrowKind::Replication
                || one.stage != Stage::Arrived && is_read(one.to)
        };
        messages = messages.iter().filter(is_shown).cloned().collect();
        // A reply implies its request.
        messages.put_in_order_by_key(|(_, kind, _)| *kind == ArrowKind::Request);
    }
    // One arrow represents all messages of its kind on a path, and a message in flight comes first.
    let (flying, landed): (Vec<_>, Vec<_>) =
        messages.into_iter().partition(|(one, ..)| one.stage == Stage::InFlight);
    let (mut paths, mut arrows) = (Vec::new(), Vec::new());
    for (mark, repair) in repairs {
        let stage = if mark.at > run.frame.now { Stage::InFlight } else { Stage::Arrived };
        let one = Transfer {
            message: repair.message,
            from: repair.from.into(),
            to: mark.node.into(),
            stage,
            at: mark.at,
        };
        let Some(path) = path(map, one.from, one.to, ArrowKind::Replication).filter(|_| is_current(&one))
        else {
            continue;
        };
        let tile = run.tiles(values, &repair.values[1]).pop().filter(|_| repair.values[1].len() == 1);
        paths.push(([one.from, one.to].map(|end| map.outline(end)), ArrowKind::Replication));
        let note = arrows.is_empty().then(|| {
            (path.at(0.5) + (0.0, -26.0), mechanism_name(run, repair.mechanism, repair.from, repair.sent))
        });
        arrows.push(ValueArrow {
            note,
            is_repair: true,
            ..arrow(map, path, one, ArrowKind::Replication, tile, moves)
        });
    }
    for (message, kind, tile) in flying.into_iter().chain(landed) {
        let [from, to] = [message.from, message.to].map(|end| map.outline(end));
        let is_repeated = |&(ends, other): &([Rect; 2], ArrowKind)| {
            (ends, other) == ([from, to], kind)
                || map.has_many_ends() && [[from, to], [to, from]].contains(&ends)
        };
        if !paths.iter().any(is_repeated)
            && let Some(path) = path(map, message.from, message.to, kind)
        {
            paths.push(([from, to], kind));
            arrows.push(arrow(map, path, message, kind, tile, moves));
        }
    }
    arrows.truncate(MOST);
    arrows.reverse();
    arrows
}

fn is_confirmation(run: &Run, hop: &Hop) -> bool {
    hop.role == HopRole::Critical && run.leader().is_some_and(|leader| hop.to == leader.into())
}

/// Whether a reply comes from a node that had the value which the read returned.
fn has_result(run: &Run, values: &Values, read: &Operation, reply: &Hop) -> bool {
    let applied = || {
        let write = run.versions.writer(values.history.key, run.result_of(values, read).pop()?.value?)?;
        values.history.write(write)?.applied_at(reply.from.node()?)
    };
    is_own(run, read, reply) && applied().is_some_and(|applied| applied < reply.sent_event)
}

fn path(map: Map<'_>, from: Endpoint, to: Endpoint, kind: ArrowKind) -> Option<Curve> {
    let lane = match kind {
        ArrowKind::Request if !map.has_many_ends() => -1.0,
        ArrowKind::Reply if !map.has_many_ends() => 1.0,
        _ => 0.0,
    };
    map.route(from, to, direct_path(map, from, to, lane)?, lane)
}

/// The path if nothing is in its way.
fn direct_path(map: Map<'_>, from: Endpoint, to: Endpoint, lane: f64) -> Option<Curve> {
    let (node, client) = (from.min(to), from.max(to));
    let is_hidden = !(map.is_drawn(from) && map.is_drawn(to));
    // An arrow to one of a card's nodes would cover the values of the others.
    let is_within_card =
        map.is_with(from, to) && (is_hidden || client.node().is_some() || !map.is_its_site(node));
    // Among tiles, a client's link is an arrow already, and neighbours have no room between them.
    let is_among_tiles = map.is_tiled()
        && (map.is_with(from, to)
            || client.node().is_some()
                && map.run.site_of(from).is_some()
                && map.run.site_of(from) == map.run.site_of(to));
    if is_within_card || is_among_tiles || is_hidden && !map.run.has_sites() {
        return None;
    }
    let has_card = client.client().is_some() && (map.has_client_cards() || map.is_explaining());
    if has_card && map.is_with(from, to) {
        // The client is directly below its node, so both arrows go around the side where its card sticks out.
        let (card, below) = (map.card(map.card_of(node)?)?, map.footprint(client));
        let side = if below.centre().x < card.centre().x { -1.0 } else { 1.0 };
        let (side, out, down) = match (map.has_client_cards(), from == client) {
            (true, true) => (side, 18.0, 14.0),
            (true, false) => (side, 46.0, -12.0),
            // A label sticks out only a little, but on both sides.
            (false, is_request) => (if is_request { -1.0 } else { 1.0 }, 16.0, 0.0),
        };
        let at_node =
            Point::new(card.centre().x + side * (card.half_width() + 1.0), map.point_of(node).y + down);
        let at_client = Point::new(at_node.x + side * out, below.y - 1.0);
        let (from, to) = if from == client { (at_client, at_node) } else { (at_node, at_client) };
        return Some(Curve { from, control: Some(Point::new(at_client.x, at_node.y)), to });
    }
    let mut link = map.curve(from, to);
    if has_card && map.card_of(client).is_some() {
        // The cable ends at the site's card, where the message would seem to be for its node.
        let (own, other) = if from == client { (&mut link.from, link.to) } else { (&mut link.to, link.from) };
        *own = map.footprint(client).edge(other);
    }
    Some(in_lane(link, lane))
}

fn arrow(
    map: Map<'_>,
    path: Curve,
    message: Transfer,
    kind: ArrowKind,
    tile: Option<ValueTile>,
    moves: bool,
) -> ValueArrow {
    let (run, now) = (map.run, map.run.frame.now);
    let flight = run
        .frame
        .flights
        .iter()
        .find(|flight| flight.message == message.message && message.stage == Stage::InFlight);
    let length = path.from.distance(path.to);
    let share = match flight {
        Some(flight) if moves => {
            let flown = flight.held.unwrap_or(now).since(flight.sent).as_ms()
                / flight.arrives.since(flight.sent).as_ms().max(1e-6);
            // It starts far enough out for its value to be seen beside the sender.
            let start = (if map.is_explaining() { 100.0 } else { 46.0 } / length).min(0.6);
            start + (1.0 - start) * flown.min(1.0)
        }
        Some(_) => 0.6,
        None if message.stage == Stage::Lost => 0.35,
        None => 1.0,
    };
    let curve = path.part(0.0, share);
    let at = if flight.is_some() {
        step(curve.to, curve.at(-0.2), 27.0)
    } else {
        curve.at(if length < 2.0 * SHORTEST_WITH_TILE { 0.5 } else { 0.25 })
    };
    // The workload replicates other values too, so a step has to say which one has arrived.
    let is_obvious = kind == ArrowKind::Replication && !map.is_explaining();
    let has_room =
        flight.is_some() || message.stage == Stage::Arrived && length >= SHORTEST_WITH_TILE && !is_obvious;
    let is_local = length < 2.0 * SHORTEST_WITH_TILE
        && (message.from.client().is_some() || message.to.client().is_some() && map.is_explaining());
    let waits = flight.filter(|flight| {
        kind == ArrowKind::Replication && flight.held.is_none() && length > 2.0 * SHORTEST_WITH_TILE
    });
    let note =
        |arrives| (path.at(share.clamp(0.55, 0.7)) + (0.0, 28.0), texts::arrives_in(units::span(arrives)));
    ValueArrow {
        kind,
        curve,
        is_lost: message.stage == Stage::Lost,
        tile: tile.filter(|_| has_room && !is_local).map(|tile| (at, tile)),
        note: waits.map(|flight| note(flight.arrives.since(now))),
        is_repair: false,
    }
}
