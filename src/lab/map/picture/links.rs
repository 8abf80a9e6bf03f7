//! The links on the map, their labels, and the round trip that limits writes.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Span;

use super::lands::lands;
use super::{Cut, shown_links, texts};
use crate::map::Map;
use crate::map::layout::detail::{CROWN, Detail, text_width};
use crate::map::round_trip::RoundTrip;
use crate::map::sharding_code::SHARDING;
use crate::state::geometry::{Curve, Line, Point, Rect, place_labels};
use crate::state::run::causes::Wait;
use crate::state::run::large_cluster::is_large_cluster;
use crate::state::run::time_scale::milliseconds as ms;
use crate::units;

/// With more links than this, only those of the selected endpoint have labels.
pub const LABELLED_LINKS: usize = 16;
/// The font size of a label, and half its height.
pub(super) const LABEL: (f64, f64) = (14.0, 9.0);
/// A shorter round trip stays within a data centre, and distance is not what limits it.
const LOCAL_MS: f64 = 0.5;
/// Between tiles, a shorter round trip isn't worth a label.
const LOCAL_TILES_MS: f64 = 2.0;
/// Positions along a link, the best first.
const SPOTS: [f64; 7] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74];

#[derive(Clone, Debug, PartialEq)]
pub struct LinkMark {
    pub a: Endpoint,
    pub b: Endpoint,
    /// Such as `n1-n2`.
    pub id: String,
    pub curve: Curve,
    pub cut: Cut,
    /// Where a link that is cut in both directions is crossed out.
    pub cross: Option<Point>,
    /// Whether it represents all links to a site, and whether only some of those are cut.
    pub is_cable: bool,
    pub is_partly_cut: bool,
    /// Whether it is only a cross, which stands for all cables between the sides of a partition.
    pub is_partition: bool,
    /// The longest delay of replication, unless the link is cut.
    pub delay: Option<Span>,
    pub label: Option<(Point, String)>,
    pub limit: Option<LimitMark>,
    /// Whether it belongs to the endpoint that is dragged or selected.
    pub lit: bool,
    /// Whether it is an arrow from a client to the one node that the client uses.
    pub is_in_use: bool,
    pub tab_stop: bool,
    pub spoken: String,
}

/// The label of the round trip that limits writes.
#[derive(Clone, Debug, PartialEq)]
pub struct LimitMark {
    /// `None` if the label would hide a node.
    pub area: Option<Rect>,
    /// The point on the link that a line joins the label to.
    pub anchor: Point,
    /// Such as `109 ms`, or `109 → 155 ms` during a drag and just after it.
    pub time: String,
    pub font_size: f64,
    /// Empty if there is no room.
    pub caption: &'static str,
    pub wait: Wait,
}

pub(super) fn links(map: Map<'_>, shows_limit: bool) -> Vec<LinkMark> {
    let (mut shown, chosen) = (shown_links(map), map.chosen_endpoint());
    // The link that is the tab stop may be hidden.
    let ends = |link: &LinkFrame| (link.a, link.b);
    let stop = map.state.link_stop.filter(|stop| shown.iter().any(|link| ends(link) == *stop));
    let stop = stop.or(shown.first().map(ends));
    let trip = (shows_limit && !is_large_cluster(map.run.frame.nodes.len()))
        .then(|| map.limiting_trip(None))
        .flatten();
    let trip = trip.filter(|trip| trip.ms >= LOCAL_MS);
    let limit = trip.and_then(|trip| Some((place_among(map, trip, &mut shown)?, trip)));
    let mut marks: Vec<LinkMark> = shown.iter().map(|link| mark(map, link, chosen, stop)).collect();
    if map.run.viewpoint.is_none() {
        add_delays(map, &mut marks);
    }
    if map.is_crowded() && !map.shows_world() {
        marks.iter_mut().for_each(|mark| mark.label = None);
        return marks;
    }
    let mut taken = obstacles(map);
    taken.extend(map.fault_tags().into_iter().map(|tag| tag.area));
    if let Some((place, trip)) = limit {
        let mut limit = limit_mark(map, trip, &marks, place, &taken);
        let mark = &mut marks[place];
        // A scene's meter has the time.
        if !map.has_details() && trip.is_replication {
            (limit.area, mark.label) = (None, Some((limit.anchor, texts::FARTHEST_COPY.to_owned())));
        }
        mark.spoken.push_str(texts::LIMITS_WRITES);
        mark.label.take_if(|_| !mark.is_partly_cut && mark.delay.is_none() && limit.area.is_some());
        taken.extend(limit.area);
        mark.limit = Some(limit);
    }
    let partition = marks.iter().position(|mark| mark.is_partition).map(|place| {
        let mut mark = marks.remove(place);
        taken.push(put_on_border(map, &mut mark, &taken));
        mark
    });
    let is_busy = marks.len() > LABELLED_LINKS;
    for mark in marks.iter_mut().filter(|mark| mark.cut == Cut::Both && (!is_busy || mark.is_cable)) {
        let spots = SPOTS.map(|share| Rect::around(mark.curve.at(share), 12.0, 12.0));
        let free = spots.into_iter().find(|spot| covered(spot, &taken) == 0.0);
        mark.cross = free.map(|spot| spot.centre());
        taken.extend(free);
    }
    label(&mut marks, map, taken);
    marks.extend(partition);
    marks
}

/// Turns a cable into the partition's cross, on a free part of the border near the map's centre. Returns the area that it takes.
fn put_on_border(map: Map<'_>, mark: &mut LinkMark, taken: &[Rect]) -> Rect {
    let size = map.state.size;
    let area = |at: Point| Rect::around(at + (0.0, 9.0), 36.0, 30.0);
    let mut best = (f64::MAX, mark.curve.at(0.5));
    for at in lands(map).borders.iter().flat_map(|[from, to]| SPOTS.map(|share| from.lerp(*to, share))) {
        let detour = at.distance(Point::new(size.width / 2.0, size.height / 2.0));
        let cost = covered(&area(at), taken) + detour + if area(at).inside(size) { 0.0 } else { 1e6 };
        if cost < best.0 {
            best = (cost, at);
        }
    }
    let at = best.1;
    mark.curve = Curve { from: at, control: None, to: at + (1.0, 0.0) };
    (mark.cross, mark.label) = (Some(at), Some((at + (0.0, 30.0), texts::PARTITION.to_owned())));
    texts::SPOKEN_PARTITION.clone_into(&mut mark.spoken);
    area(at)
}

fn add_delays(map: Map<'_>, marks: &mut [LinkMark]) {
    let delays = map.run.replication_delays();
    for mark in marks.iter_mut().filter(|mark| mark.cut == Cut::No && !mark.is_partly_cut) {
        let own = delays.iter().filter(|(one, _)| map.passes_along([one.from, one.to], mark.a, mark.b));
        mark.delay = own.map(|(_, delay)| *delay).max();
        if let Some(delay) = mark.delay {
            let text = texts::replication_delayed(texts::ms(ms(delay.as_ms())));
            mark.spoken = format!("{}, {text}", mark.spoken);
            mark.label = Some((mark.curve.at(0.5), text));
        }
    }
}

/// Finds the link that carries a round trip, and adds it if it is not drawn yet. A trip within a site has no link on the map.
fn place_among(map: Map<'_>, trip: RoundTrip, shown: &mut Vec<LinkFrame>) -> Option<usize> {
    let first_at_site = |end| map.card_of(end).and_then(|site| map.run.placed().nodes_at(site).next());
    let [a, b] = trip.wait.link.map(|end| first_at_site(end).map_or(end, Endpoint::from));
    let link = map.cable(a, b).filter(|_| map.is_drawn(a) || map.is_drawn(b))?;
    shown.iter().position(|one| (one.a, one.b) == (link.a, link.b)).or_else(|| {
        shown.push(link);
        Some(shown.len() - 1)
    })
}

fn mark(
    map: Map<'_>,
    link: &LinkFrame,
    chosen: Option<Endpoint>,
    stop: Option<(Endpoint, Endpoint)>,
) -> LinkMark {
    let (a, b, km) = (link.a, link.b, map.km(link));
    let (length, delay) = (units::km(km), link.quality.floor(km));
    let round_trip = texts::ms(ms(2.0 * delay.as_ms()));
    let (cut, is_cable, [one, other]) = (Cut::of(map, link), map.is_cable(a, b), map.end_names(a, b));
    let lit = chosen.is_some_and(|endpoint| map.is_end(endpoint, link));
    let cut_count = if is_cable && cut == Cut::No { map.cut_in(a, b).count() } else { 0 };
    let one_way = |from, to| (texts::cut_one_way(from, to), texts::spoken_cut_one_way(from, to));
    let (label, state) = match cut {
        Cut::No if cut_count > 0 => {
            let some = texts::some_are_cut(cut_count, map.link_count(a, b));
            (some.clone(), some)
        }
        // This explains why dragging an end doesn't change the time.
        Cut::No if lit && link.quality.round_trip.is_some() => {
            (texts::measured(&round_trip), texts::LINK_IS_UP.to_owned())
        }
        // A guided scene has no highlighted round trip whose label would explain the times.
        Cut::No if !is_cable && (lit || !map.has_details()) => {
            (texts::length_and_trip(&length, &round_trip), texts::LINK_IS_UP.to_owned())
        }
        Cut::No => (round_trip.clone(), texts::LINK_IS_UP.to_owned()),
        Cut::Both => (texts::LINK_CUT.to_owned(), texts::LINK_IS_CUT.to_owned()),
        Cut::Forward => one_way(one, other),
        Cut::Back => one_way(other, one),
    };
    let (curve, is_tiled) = (map.curve(a, b), map.is_tiled());
    let client = b.client().filter(|_| is_tiled).map(|client| &map.run.frame.clients[client.index()]);
    let is_used =
        client.zip(SHARDING.get()).is_some_and(|(client, code)| (code.node_in_use)(&map, client) == a.node());
    let is_second = map.is_second_link(a, b);
    // Tiles leave little room, so only a link that is long or cut, or whose end is being dragged, has a label.
    let is_labelled = !is_tiled && !is_second
        || is_cable && 2.0 * delay.as_ms() >= LOCAL_TILES_MS
        || cut != Cut::No
        || cut_count > 0
        || lit && map.state.moving.is_some();
    LinkMark {
        a,
        b,
        id: map.run.names.link(a, b),
        curve,
        cut,
        cross: None,
        is_cable,
        is_partly_cut: cut_count > 0,
        is_partition: map.is_partition_cross(a, b),
        delay: None,
        label: (is_labelled && (cut != Cut::No || !map.is_shop_scene())).then(|| (curve.at(0.5), label)),
        limit: None,
        lit,
        is_in_use: is_used && !map.run.has_heavy_load() || is_second,
        tab_stop: stop == Some((a, b)),
        spoken: texts::spoken_link(one, other, &length, units::span(delay), &round_trip, &state),
    }
}

pub(super) fn covered(area: &Rect, taken: &[Rect]) -> f64 {
    taken.iter().map(|other| area.overlap(other)).sum()
}

/// The largest form of the label that fits on the link at `place`, or beside it.
fn limit_mark(map: Map<'_>, trip: RoundTrip, marks: &[LinkMark], place: usize, taken: &[Rect]) -> LimitMark {
    let curve = marks[place].curve;
    let (is_estimate, now) = (map.drag().is_some(), ms(trip.ms));
    let before = map.recent_drag().and_then(|drag| map.limiting_trip(Some(drag))).map(|trip| ms(trip.ms));
    let time = match before.filter(|before| *before != now) {
        Some(before) => texts::changed_ms(before, now),
        None => texts::ms(now),
    };
    let caption = match (trip.is_replication, is_estimate) {
        (true, false) => texts::LIMITING_TRIP,
        (true, true) => texts::LIMITING_TRIP_ESTIMATE,
        (false, false) => texts::CLIENT_TRIP,
        (false, true) => texts::CLIENT_TRIP_ESTIMATE,
    };
    let brief = if is_estimate { texts::ESTIMATE } else { "" };
    // Off its own link, a label must not be on another link or beyond one, or it would be read as that link's.
    let misleads = |area: &Rect, on: Point| {
        let mut others = marks.iter().map(|mark| mark.curve).filter(|other| *other != curve);
        !curve.meets(area) && others.any(|other| other.meets(area) || other.crosses(on, area.centre()))
    };
    let mut best = (f64::MAX, Rect::default(), 0.0, "", Point::default());
    let near = &[0.0, -1.0, 1.0, -2.5, 2.5, -4.0, 4.0, -5.5, 5.5][..];
    'forms: for (font_size, caption, shift, lifts) in [
        (23.0, caption, 0.0, &[0.0, -1.0][..]),
        (20.0, brief, 0.0, &[0.0]),
        (16.0, brief, 0.0, near),
        (16.0, brief, 0.8, near),
        (16.0, brief, -0.8, near),
    ] {
        // The button for the link's menu is at the right end.
        let half_width = (text_width(&time, font_size) + 40.0).max(text_width(caption, 13.5) + 18.0) / 2.0;
        let half_height = (font_size + if caption.is_empty() { 11.0 } else { 27.0 }) / 2.0;
        for lift in lifts {
            for on in SPOTS.map(|share| curve.at(share)) {
                let centre = Point::new(on.x + shift * half_width, on.y + lift * half_height);
                let area = Rect::around(centre, half_width, half_height);
                let is_usable = area.inside(map.state.size) && !misleads(&area, on);
                // Hiding another link costs so little that it only decides between places that hide no node.
                let hides_link = marks.iter().any(|mark| mark.curve != curve && mark.curve.meets(&area));
                let cost = covered(&area, taken) + f64::from(hides_link) + if is_usable { 0.0 } else { 1e6 };
                if cost < best.0 {
                    best = (cost, area, font_size, caption, on);
                }
                if cost == 0.0 {
                    break 'forms;
                }
            }
        }
    }
    let (cost, area, font_size, caption, anchor) = best;
    let is_shown = is_estimate || cost < area.half_width() * area.half_height();
    LimitMark { area: is_shown.then_some(area), anchor, time, font_size, caption, wait: trip.wait }
}

/// Finds places for the labels, first for links of the selected endpoint, then for links between nodes. If a label has no
/// room, the time alone may fit.
fn label(marks: &mut [LinkMark], map: Map<'_>, mut taken: Vec<Rect>) {
    let is_busy = marks.len() > LABELLED_LINKS;
    let mut order: Vec<usize> =
        (0..marks.len()).filter(|&i| marks[i].lit || marks[i].delay.is_some() || !is_busy).collect();
    order.put_in_order_by_key(|&i| {
        (!marks[i].lit, marks[i].cut == Cut::No && marks[i].delay.is_none(), marks[i].b.client().is_some(), i)
    });
    let is_moving = map.state.moving.is_some();
    let mut texts: Vec<Option<String>> =
        marks.iter_mut().map(|mark| mark.label.take().map(|(_, text)| text)).collect();
    let ways: Vec<(Point, Point)> = marks.iter().map(|mark| mark.curve.middle_part()).collect();
    let half_width = |text: &str| text_width(text, LABEL.0) / 2.0 + 3.0;
    for short in [false, true] {
        for &i in order.iter().filter(|_| short) {
            texts[i] = texts[i].take().and_then(|text| {
                if let Some(delay) = marks[i].delay {
                    return Some(texts::delayed(texts::ms(ms(delay.as_ms()))));
                }
                Some(text.split(" · ").nth(1)?.trim_end_matches(texts::ROUND_TRIP).to_owned())
            });
        }
        let todo: Vec<usize> = order.iter().copied().filter(|&i| texts[i].is_some()).collect();
        let line = |&i: &usize| Line {
            from: ways[i].0,
            to: ways[i].1,
            half_width: half_width(texts[i].as_deref().unwrap_or_default()),
            half_height: LABEL.1,
            must: marks[i].lit && is_moving && !marks[i].is_cable
                || marks[i].is_partly_cut
                || marks[i].limit.is_some() && !map.has_details()
                || short && marks[i].delay.is_some()
                || marks[i].is_cable && marks[i].cut != Cut::No && marks[i].cross.is_none(),
        };
        let lines: Vec<Line> = todo.iter().map(line).collect();
        for (&i, place) in todo.iter().zip(place_labels(&lines, &ways, &taken, map.state.size)) {
            let Some(at) = place else { continue };
            if let Some(text) = texts[i].take() {
                taken.push(Rect::around(at, half_width(&text), LABEL.1));
                marks[i].label = Some((at, text));
            }
        }
    }
}

/// The areas that labels may not cover.
pub(super) fn obstacles(map: Map<'_>) -> Vec<Rect> {
    let mut taken = endpoint_areas(map);
    let note = super::tolerance::note(map, || taken.clone());
    taken.extend(note.map(|note| note.area));
    taken
}

/// The areas of the nodes, the clients and the site cards.
pub(crate) fn endpoint_areas(map: Map<'_>) -> Vec<Rect> {
    if let Some(tiles) = &map.layout().tiles {
        return tiles.obstacles.clone();
    }
    let mut endpoints = map.run.names.endpoints();
    endpoints.retain(|one| map.is_drawn(*one) && (one.client().is_some() || map.card_of(*one).is_none()));
    let mut taken: Vec<Rect> = endpoints.into_iter().map(|one| map.footprint(one)).collect();
    for card in &map.layout().cards {
        let (ground, has_crown) = (card.ground, map.detail() == Detail::Cards);
        let above = Point::new(ground.centre().x, ground.y);
        taken.extend([ground].into_iter().chain(has_crown.then(|| Rect::around(above, 16.0, CROWN))));
    }
    taken
}
