//! Any number of servers in rows, with the clients above them.

use netsplit_geometry::Rect;
use netsplit_sim::frame::{NodeFrame, Status};

use super::figures::{NAMED_HEAD, block, cross, disk, heading, server, squares};
use super::values::Writes;
use super::{Moment, Part, Point, Ports, people, votes};
use crate::faces::{self, Mood};
use crate::slider::texts;
use crate::theatre::shape::{At, PROPER_NAME, Shape, grid, path, text};

pub(super) const LINE: f64 = 15.0;
/// With more servers than this, there is no room for words under each.
const MOST_LABELLED: usize = 7;
/// The average width of a letter in a name.
const LETTER: f64 = 6.6;
const RECORDS_PER_SQUARE: usize = 10;

pub(super) fn draw(moment: &Moment<'_>, size: Point) -> (Vec<Shape>, Ports) {
    let nodes = &moment.frame.nodes;
    let writes = (moment.shows(Part::Value) || moment.shows(Part::Votes)).then(|| Writes::of(moment));
    let is_labelled = (moment.shows(Part::Names) || writes.is_some()) && nodes.len() <= MOST_LABELLED;
    let longest = nodes.iter().map(|node| moment.name(node.id).chars().count()).max().unwrap_or(0);
    let named = (is_labelled && moment.shows(Part::Names)).then(|| named_row(nodes.len(), size));
    let named = named.filter(|areas| areas.iter().all(|area| longest as f64 * LETTER <= area.width));
    let has_headings = named.is_some();
    let areas =
        named.unwrap_or_else(|| if is_labelled { row(nodes.len(), size) } else { rows(moment, size) });
    let mut shapes = Vec::new();
    for (node, area) in nodes.iter().zip(&areas) {
        let fault = match node.status {
            Status::Down => Some(texts::DOWN),
            Status::Paused => Some(texts::PAUSED),
            Status::Up => node.lie.map(|_| texts::LIES),
        };
        let class = if fault.is_some() { "sv-server sv-faulty" } else { "sv-server" };
        let head = if has_headings { NAMED_HEAD } else { (area.height * 0.22).min(12.0) };
        let (outline, inside) = server(class, *area, head);
        shapes.push(outline);
        if node.status == Status::Down {
            shapes.push(cross(inside.centre().into(), inside.height * 0.35));
        } else {
            shapes.extend(contents(moment, node, inside, writes.as_ref()));
        }
        let (x, below) = (area.centre().x, area.bottom() + LINE - 1.0);
        if has_headings {
            shapes.push(heading(*area, moment.name(node.id)));
        } else if is_labelled && moment.shows(Part::Names) {
            let class = if fault.is_some() { "sv-bad" } else { "sv-state" };
            shapes.push(text(format!("{class} {PROPER_NAME}"), (x, below), moment.name(node.id)));
        } else if let Some(fault) = fault.filter(|_| is_labelled) {
            shapes.push(text("sv-bad", (x, below), fault));
        }
    }
    shapes.extend(cuts(moment, &areas));
    if let Some(writes) = writes.as_ref().filter(|_| moment.shows(Part::Votes)) {
        shapes.extend(votes::draw(moment, writes, size.0));
    }
    let clients = clients(moment, size.0, writes.as_ref(), &mut shapes);
    (shapes, Ports { nodes: areas.iter().map(|area| (area.centre().x, area.y)).collect(), clients })
}

/// One row at the bottom, with a line of text under it.
fn row(count: usize, (width, height): Point) -> Vec<Rect> {
    let step = ((width - 8.0) / count as f64).min(100.0);
    let size = (step * 0.7, (step * 0.8).min(height * 0.36));
    let y = (height - LINE - 4.0 - size.1 / 2.0).min(height * 0.7);
    let x = |index: usize| width / 2.0 + step * (index as f64 - (count - 1) as f64 / 2.0);
    (0..count).map(|index| Rect::with_centre_and_size((x(index), y).into(), size)).collect()
}

/// The same row with the names in the heads, so the cards are wider and take the line of text too.
fn named_row(count: usize, size: Point) -> Vec<Rect> {
    let widen = |area: Rect| {
        let extra = area.width * 0.15;
        Rect::from_edges([area.x - extra, area.y, area.right() + extra, area.bottom() + LINE])
    };
    row(count, size).into_iter().map(widen).collect()
}

/// A grid. A server with more cores or records may take more room, so that a bigger machine looks bigger.
fn rows(moment: &Moment<'_>, (width, height): Point) -> Vec<Rect> {
    // A first server without data only forwards requests, so it is drawn beside the clients.
    let has_front = moment.frame.nodes.len() > 1 && records(moment, &moment.frame.nodes[0]) == 0;
    let front =
        has_front.then_some(Rect::with_centre_and_size((width / 2.0 - 58.0, 22.0).into(), (28.0, 22.0)));
    let nodes = &moment.frame.nodes[usize::from(has_front)..];
    let places = grid(
        nodes.len(),
        (1.3, 1.1),
        [6.0, (height * 0.28).max(people::FEET + 6.0), width - 6.0, height - 2.0],
    );
    let area = |(node, place): (&NodeFrame, At)| {
        let cells = match () {
            () if moment.shows(Part::Records) => records(moment, node) / RECORDS_PER_SQUARE,
            () if moment.shows(Part::Cores) => moment.session.setup().nodes[node.id.index()].workers.into(),
            () => 9,
        };
        let scale = place.scale.min(24.0 + 12.0 * (cells as f64).sqrt());
        Rect::with_centre_and_size((place.x, place.y).into(), (scale * 1.08, scale * 0.88))
    };
    front.into_iter().chain(nodes.iter().zip(places).map(area)).collect()
}

/// The parts that the scene shows inside a server, side by side.
fn contents(moment: &Moment<'_>, node: &NodeFrame, inside: Rect, writes: Option<&Writes<'_>>) -> Vec<Shape> {
    let (setup, work) =
        (&moment.session.setup().nodes[node.id.index()], &moment.work.servers[node.id.index()]);
    let parts =
        moment.round.parts.iter().filter(|part| !matches!(part, Part::Names | Part::Batch | Part::Votes));
    let [left, top, _, bottom] = inside.edges();
    let width = inside.width / parts.clone().count() as f64;
    let draw = |(index, part): (usize, &Part)| {
        let left = left + width * index as f64;
        let area = Rect::from_edges([left, top, left + width, bottom]);
        match (part, writes) {
            (Part::Queue, _) => squares("sv-overhead", work.waiting, work.waiting.max(6), area),
            (Part::Cores, _) => {
                let taken = work.started.first().map_or(0.0, |began| moment.frame.now.since(*began).as_ms());
                let is_stalled = setup.hiccup_times > 1 && taken > 1.5 * setup.service.as_ms();
                squares(
                    if is_stalled { "sv-stalled" } else { "sv-useful" },
                    work.started.len(),
                    setup.workers.into(),
                    area,
                )
            }
            (Part::Disk, _) => {
                vec![disk(if work.is_flushing { "sv-disk sv-current" } else { "sv-disk" }, area).0]
            }
            (Part::Records, _) => {
                let taken = work.started.first().map_or(0.0, |began| moment.frame.now.since(*began).as_ms());
                let read = (taken / setup.service_per_operation.as_ms()) as usize;
                let [read, all] =
                    [read, records(moment, node)].map(|count| count.div_ceil(RECORDS_PER_SQUARE));
                squares("sv-useful", read, all, area)
            }
            (Part::Work, _) => {
                let all = f64::from((work.from_clients + work.from_servers).max(1));
                let divide = left + width * (1.0 - f64::from(work.from_servers) / all);
                vec![
                    block("sv-overhead", area),
                    block("sv-useful", Rect::from_edges([left, top, divide, bottom])),
                ]
            }
            (Part::Value, _)
                if node.lie.is_some() || node.replica.keys.iter().any(|key| key.value.is_forged()) =>
            {
                let (cylinder, side) = disk("sv-disk", area);
                vec![cylinder, text("sv-bad", (side.centre().x, side.centre().y + 4.5), texts::FAKE)]
            }
            (Part::Value, Some(writes)) => {
                let latest = writes.latest_at(node);
                let is_current = moment.frame.nodes.iter().all(|other| writes.latest_at(other) <= latest);
                let (cylinder, side) =
                    disk(if is_current && latest > 0 { "sv-disk sv-current" } else { "sv-disk" }, area);
                let label = if latest > 0 && width >= 24.0 { texts::version(latest) } else { String::new() };
                vec![cylinder, text("sv-name", (side.centre().x, side.centre().y + 4.5), label)]
            }
            _ => Vec::new(),
        }
    };
    parts.enumerate().flat_map(draw).collect()
}

/// The number of keys that a server is responsible for.
fn records(moment: &Moment<'_>, node: &NodeFrame) -> usize {
    match &node.replica.sharding {
        Some(view) => view
            .map
            .shards
            .iter()
            .filter(|shard| shard.members.contains(&node.id))
            .map(|shard| shard.keys.len())
            .sum(),
        None => {
            let keys = moment.session.setup().keys;
            keys as usize - node.replica.foreign_keys.partition_point(|key| key.0 < keys)
        }
    }
}

/// A line between neighbours whose link is cut. Other cuts show only by the messages that they drop.
fn cuts(moment: &Moment<'_>, areas: &[Rect]) -> Vec<Shape> {
    let links = moment.frame.links.iter().filter(|link| link.cut_forward || link.cut_back);
    let pairs = links.filter_map(|link| Some((link.a.node()?.index(), link.b.node()?.index())));
    let neighbours = pairs.filter(|(a, b)| a + 1 == *b && areas[*a].centre().x < areas[*b].centre().x);
    let line = |(a, b): (usize, usize)| {
        let (x, [_, top, _, bottom]) = ((areas[a].centre().x + areas[b].centre().x) / 2.0, areas[a].edges());
        [
            path("sv-cut", format!("M{x:.1} {:.1}V{bottom:.1}", top - 4.0)),
            text("sv-bad", (x, top - 7.0), texts::CUT),
        ]
    };
    neighbours.flat_map(line).collect()
}

/// Draws one or two clients with their last responses, or else the cast for all clients. Returns their ports.
fn clients(
    moment: &Moment<'_>,
    width: f64,
    writes: Option<&Writes<'_>>,
    shapes: &mut Vec<Shape>,
) -> Vec<Point> {
    let all = &moment.frame.clients;
    let Some(writes) = writes.filter(|_| all.len() <= 2) else {
        shapes.extend(people::row(moment, width));
        return vec![(width / 2.0, people::FEET); all.len()];
    };
    let places = [(30.0, 18.0, "sv-start"), (width - 30.0, -18.0, "sv-end")];
    let mut ports = Vec::new();
    for (one, (x, offset, anchor)) in all.iter().zip(places) {
        let (response, is_bad) = writes.last_response(one);
        let name = moment.name(one.id);
        shapes.extend([
            people::small(
                faces::character(&name, one.id.index()),
                x,
                if is_bad { Mood::Sad } else { Mood::Calm },
            ),
            text(format!("sv-name {anchor} {PROPER_NAME}"), (x + offset, 14.0), name),
            text(
                format!("{} {anchor}", if is_bad { "sv-bad" } else { "sv-state" }),
                (x + offset, 14.0 + LINE),
                response,
            ),
        ]);
        ports.push((x, people::FEET));
    }
    ports
}
