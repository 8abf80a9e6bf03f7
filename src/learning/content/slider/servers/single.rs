//! A close-up of one server, from left to right: the people, their batch, the queue, and the disk or the cores.

use netsplit_geometry::Rect;
use netsplit_sim::frame::Status;
use netsplit_sim::trace::{DropCause, EventKind};

use super::figures::{NAMED_HEAD, block, cross, disk, dots, heading, server, squares};
use super::{Moment, Part, Point, Ports, people};
use crate::slider::texts;
use crate::theatre::shape::{Shape, path, text};

pub(super) const LEAST_WIDTH: f64 = 290.0;
/// The places that are drawn for a queue that has no limit, or a higher one.
const PLACES: usize = 20;
/// How many seconds on the screen an overflow stays marked.
const OVERFLOW_S: f64 = 3.0;

pub(super) fn draw(moment: &Moment<'_>, (width, height): Point) -> (Vec<Shape>, Ports) {
    let (setup, work) = (&moment.session.setup().nodes[0], &moment.work.servers[0]);
    let half = (height / 2.0 - 4.0).min(80.0);
    let case = Rect::from_edges([width * 0.42, height / 2.0 - half, width - 8.0, height / 2.0 + half]);
    let is_overflowing = is_overflowing(moment);
    let (outline, inside) =
        server(if is_overflowing { "sv-server sv-overflowing" } else { "sv-server" }, case, NAMED_HEAD);
    let [left, top, right, bottom] = inside.edges();
    let y = inside.centre().y;
    let column = |from: f64, to: f64| Rect::from_edges([from, top + 16.0, to, bottom - 16.0]);
    let labels = |x: f64, name: &str, state: String| {
        [text("sv-name", (x, top + 10.0), name), text("sv-state", (x, bottom - 1.0), state)]
    };
    // The batch takes the room that a crowd would need.
    let front = if moment.shows(Part::Batch) { 24.0 } else { width * 0.27 };
    let mut port = (front + 22.0, y);
    let mut shapes = vec![
        path("sv-link", format!("M{:.1} {y:.1}H{:.1}", port.0, case.x)),
        outline,
        heading(case, moment.name(moment.frame.nodes[0].id)),
    ];
    shapes.extend(people::columns(moment, (front, height / 2.0), (height - 4.0).min(190.0)));
    if let Some(first) = moment.session.setup().clients.first().filter(|_| moment.shows(Part::Batch)) {
        let (area, count) = (column(width * 0.19, width * 0.32), unsent(moment));
        shapes.push(block("sv-batch", area));
        shapes.extend(dots(count, first.batch.into(), area.grown(-2.0)));
        shapes.extend(labels(area.centre().x, texts::BATCH, texts::filled(count, first.batch)));
        port.0 = width * 0.32;
    }
    let divide = left + (right - left) * 0.6;
    let (line, worker) = (column(left + 4.0, divide), column(divide + 10.0, right - 2.0));
    let places = if setup.queue == 0 { PLACES } else { PLACES.min(setup.queue as usize) };
    shapes.extend(queue(work.waiting, places, line));
    let state = if work.waiting == 0 { texts::EMPTY.to_owned() } else { texts::waiting(work.waiting) };
    let [name, state] = labels(line.centre().x, texts::QUEUE, state);
    let overflow = text("sv-bad", (line.centre().x, bottom - 1.0), texts::OVERFLOWING);
    shapes.extend([name, if is_overflowing { overflow } else { state }]);
    let (name, state) = if moment.shows(Part::Disk) {
        let (cylinder, side) = disk("sv-disk", worker);
        let count = if work.is_flushing { work.operations } else { 0 };
        shapes.push(cylinder);
        shapes.extend(dots(count, count, side));
        (texts::DISK, if work.is_flushing { texts::FLUSHING } else { texts::IDLE })
    } else {
        shapes.extend(squares("sv-useful", work.started.len(), setup.workers.into(), worker));
        (texts::CPU, if work.started.is_empty() { texts::IDLE } else { texts::BUSY })
    };
    shapes.extend(labels(worker.centre().x, name, state.to_owned()));
    shapes
        .extend((moment.frame.nodes[0].status == Status::Down).then(|| cross(inside.centre().into(), 16.0)));
    (shapes, Ports { nodes: vec![(left - 5.0, y)], clients: vec![port; moment.frame.clients.len()] })
}

/// Whether the queue has just had no room for a request. The length alone would flicker, because a place frees up now and then.
fn is_overflowing(moment: &Moment<'_>) -> bool {
    let (now, lately) = (moment.frame.now, moment.round.shown.span(OVERFLOW_S));
    let mut latest =
        moment.session.cluster().trace().kept().iter().rev().take_while(|event| now.since(event.at) < lately);
    latest.any(|event| matches!(event.kind, EventKind::Dropped { why: DropCause::Busy, .. }))
}

/// A lane that is open on the left, and fills from the right.
fn queue(waiting: usize, places: usize, area: Rect) -> Vec<Shape> {
    let [left, top, right, bottom] =
        Rect { height: area.height.min(44.0), ..area }.centred_on(area.centre()).edges();
    let width = (right - left - 3.0) / places as f64;
    let place = |index: usize| {
        let end = right - 3.0 - width * index as f64;
        block(
            if index < waiting { "sv-overhead" } else { "sv-free" },
            Rect::from_edges([end - width * 0.75, top + 4.0, end, bottom - 4.0]),
        )
    };
    (0..places)
        .map(place)
        .chain([path("sv-line", format!("M{left:.1} {top:.1}H{right:.1}V{bottom:.1}H{left:.1}"))])
        .collect()
}

/// The number of the first client's operations that wait for their batch to be sent.
fn unsent(moment: &Moment<'_>) -> usize {
    if moment.session.setup().clients[0].batch <= 1 {
        return 0;
    }
    let cluster = moment.session.cluster();
    let last = cluster.activity().sent.iter().rfind(|batch| batch.client.index() == 0).map(|batch| batch.at);
    let later =
        cluster.history().operations.iter().rev().take_while(|operation| Some(operation.invoked) > last);
    later.filter(|operation| operation.client.index() == 0).count()
}
