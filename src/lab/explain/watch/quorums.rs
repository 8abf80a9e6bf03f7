//! Finds and outlines the replicas that the user's latest write and read waited for. The sets come from the messages, so they
//! are also true of sloppy quorums and of a client's own consistency level.

use netsplit_protocols::profile::{Coordinator, Purpose};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;

use super::news::{is_write, latest, read_overlaps_write};
use super::{route, texts, values};
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::map::picture::values::{ArrowKind, SetOutline};
use crate::state::geometry::{Point, Rect};
use crate::state::run::Run;
use crate::state::run::values::{Look, Values};

/// The write set and the read set. Each is empty unless the protocol has quorums and the request has succeeded.
pub(super) fn sets(run: &Run, values: &Values) -> [Vec<NodeId>; 2] {
    let profile = run.session.profile();
    let has_quorums = matches!(profile.coordinator, Coordinator::AnyReplica | Coordinator::Client)
        && run.session.purpose() == Purpose::Store
        && !profile.merges_states
        && !run.has_shops();
    // Quorums say nothing about a write that was still in progress when the read began.
    let [write, read] = latest(run, values);
    [write.filter(|_| !read_overlaps_write(run, values)), read].map(|request| match request {
        Some(request) if has_quorums && request.outcome.is_success() => members(run, values, request),
        _ => Vec::new(),
    })
}

fn members(run: &Run, values: &Values, request: &Operation) -> Vec<NodeId> {
    let (hops, asks_all) = (route::hops(run, request), run.session.cluster().asks_all());
    let is_replica = |node: &NodeId| values.copy_at(*node).is_some();
    // A round ends when its coordinator, which has had replies, sends something other than a reply.
    let mut rounds = vec![Vec::new()];
    let mut replied_to = Vec::new();
    for (hop, kind) in &hops {
        if *kind != ArrowKind::Reply && replied_to.contains(&hop.from) {
            replied_to.clear();
            rounds.push(Vec::new());
        } else if *kind == ArrowKind::Reply && (asks_all || hop.to.node().is_some()) {
            replied_to.push(hop.to);
            rounds.last_mut().into_iter().for_each(|round| round.extend(hop.from.node()));
        }
    }
    // With two rounds, a read gets its value in the first, and a write stores its value in the second.
    let has_phases = asks_all
        || hops.iter().any(|(_, kind)| *kind == ArrowKind::Replication)
            && hops.iter().any(|(hop, kind)| *kind == ArrowKind::Request && hop.from.node().is_some());
    let mut members = match has_phases {
        true if is_write(&request) => rounds.pop().unwrap_or_default(),
        true => rounds.swap_remove(0),
        false => rounds.concat(),
    };
    let coordinator =
        hops.iter().rfind(|(hop, _)| hop.to.client().is_some()).and_then(|(hop, _)| hop.from.node());
    members.extend(coordinator);
    // A fallback node counts too, unlike a node that only coordinates or passes the response on.
    let is_fallback = |node: &NodeId| {
        !hops.iter().any(|(hop, kind)| *kind == ArrowKind::Reply && hop.to == (*node).into())
            && Some(*node) != coordinator
    };
    members.retain(|node| is_replica(node) || is_fallback(node));
    members.put_in_order();
    members.dedup();
    members
}

pub(super) fn overlap([written, read]: &[Vec<NodeId>; 2]) -> Vec<NodeId> {
    written.iter().copied().filter(|node| read.contains(node)).collect()
}

/// The entries of the legend above the map, each with its class.
pub fn legend(run: &Run) -> Vec<(&'static str, String)> {
    let Some(values) = values(run) else { return Vec::new() };
    let sets = sets(run, values);
    let ([w, r], n) = (sets.each_ref().map(Vec::len), values.copies.len());
    let sum = match w + r > n {
        _ if sets.iter().flatten().any(|node| values.copy_at(*node).is_none()) => {
            texts::WITH_FALLBACKS.to_owned()
        }
        true => texts::must_overlap(w, r, n),
        false => texts::may_not_overlap(w, r, n),
    };
    let entries =
        [(w, "write-set", texts::write_set(w)), (r, "read-set", texts::read_set(r)), (w.min(r), "sum", sum)];
    entries.into_iter().filter(|(size, ..)| *size > 0).map(|(_, class, text)| (class, text)).collect()
}

pub(super) fn draw(map: Map<'_>, values: &Values, picture: &mut MapPicture) {
    let sets = sets(map.run, values);
    for mark in &mut picture.nodes {
        let Some(shown) = &mut mark.shown else { continue };
        shown.sets = sets.each_ref().map(|set| set.contains(&mark.node));
        if shown.sets == [true; 2] && matches!(shown.label, Some((_, Look::Newest))) {
            shown.label = Some((texts::IN_BOTH_SETS.to_owned(), Look::Newest));
        }
    }
    // An outline would be hidden by a shared card, or run through other cards.
    let is_shared = |node: &NodeId| map.card_of((*node).into()).is_some() && !map.is_its_site((*node).into());
    if map.shows_world() && map.has_many_ends() || sets.iter().flatten().any(is_shared) {
        return;
    }
    let area = |node: NodeId| {
        let site = map.card_of(node.into()).filter(|_| map.is_its_site(node.into()));
        site.and_then(|site| map.card(site)).unwrap_or_else(|| map.footprint(node.into()))
    };
    for (set, is_write, margin) in [(&sets[0], true, 7.0), (&sets[1], false, 13.0)] {
        let corners = hull(set.iter().flat_map(|node| corners(area(*node).grown(margin))).collect());
        let mut others = picture.nodes.iter().filter(|mark| !set.contains(&mark.node));
        // An outline around another node would make it look like a member. The members' badges are enough then.
        if !set.is_empty() && !others.any(|mark| encloses(&corners, mark.endpoint.at)) {
            picture.sets.push(SetOutline { is_write, corners });
        }
    }
}

fn corners(area: Rect) -> [Point; 4] {
    let [left, top, right, bottom] = area.edges();
    [(left, top), (right, top), (right, bottom), (left, bottom)].map(Point::from)
}

/// The convex hull, by Andrew's monotone chain.
fn hull(mut points: Vec<Point>) -> Vec<Point> {
    points.put_in_order_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    let mut hull = Vec::new();
    for _ in 0..2 {
        let mut half: Vec<Point> = Vec::new();
        for &point in &points {
            while matches!(half[..], [.., a, b] if (b - a).cross(point - a) <= 0.0) {
                half.pop();
            }
            half.push(point);
        }
        half.pop();
        hull.extend(half);
        points.reverse();
    }
    hull
}

fn encloses(hull: &[Point], point: Point) -> bool {
    hull.iter().zip(hull.iter().cycle().skip(1)).all(|(a, b)| (*b - *a).cross(point - *a) >= 0.0)
}
