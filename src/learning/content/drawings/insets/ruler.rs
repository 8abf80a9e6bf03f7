//! Draws when each shop showed a sale, on a ruler of milliseconds since the first one did.

use netsplit_sim::ids::{ClientId, NodeId};

use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::facts::Fact;
use crate::theatre::recording::Reply;
use crate::theatre::shape::{Shape, at, circle, group, path, text};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "ruler", draw: Some(draw), room: Room::Narrow, styles: &["ruler"], ..Drawing::NONE };

/// From one mark to the next.
const MARK_MS: f64 = 4.0;

/// The room that a name takes.
const ROOM: f64 = 96.0;

/// Empty until there is something on it.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let last = &stage.recording.snapshots[stage.recording.snapshots.len() - 1];
    let buyer = last.people.iter().position(|person| matches!(person.told, Reply::Yours(_)));
    let Some(buyer) = buyer.map(|index| ClientId(index as u16)) else { return Vec::new() };
    let seen = |shop: usize| {
        let first = Fact::Shows(NodeId(shop as u16), buyer).first(&stage.recording.snapshots);
        first.map(|at| at.0 as f64 / 1e6)
    };
    let times: Vec<Option<f64>> = (0..stage.scene.names.nodes.len()).map(seen).collect();
    let began = times.iter().flatten().copied().fold(f64::INFINITY, f64::min);
    let whole = last.at.0 as f64 / 1e6 - began;
    let now = stage.recording.time_ns(stage.seconds) / 1e6 - began;
    if whole <= 0.0 || now < 0.0 {
        return Vec::new();
    }
    let [left, top, right, _] = stage.layout.below;
    let place = |ms: f64| left + (right - left) * ms / whole;
    let marks = (0..=(whole / MARK_MS) as u32).map(|mark| {
        format!("M{:.1} {top}v{}", place(f64::from(mark) * MARK_MS), if mark % 3 == 0 { 9 } else { 5 })
    });
    let mut shapes = vec![path("axis", format!("M{left} {top}H{right}") + &marks.collect::<String>())];
    let middle =
        if stage.layout.wide { (right + 128.0, top + 5.0) } else { ((left + right) / 2.0, top - 14.0) };
    shapes.push(text("unit", middle, texts::MILLISECONDS));
    if now < whole {
        shapes.push(circle("head", (place(now), top), 5.0));
    }
    for (person, place) in (0..).map(ClientId).zip(&stage.layout.tickets) {
        if stage.reply(person) == Reply::Nothing {
            shapes.push(text("sum over", place.point(0.0, 7.0), texts::STILL_FREE));
        }
    }
    let mut taken = f64::INFINITY;
    for (shop, ms) in times.iter().enumerate().filter_map(|(shop, at)| Some((shop, (*at)? - began))) {
        if ms <= now {
            let name = format!("{} {ms:.0}", stage.display_name(&stage.scene.names.nodes[shop]));
            // Names that would touch stand one below the other.
            let below = if (place(ms) - taken).abs() < ROOM { 18.0 } else { 0.0 };
            taken = place(ms);
            let pin = vec![circle("dot", (0.0, 0.0), 8.0), text("", (0.0, 30.0 + below), name)];
            shapes.push(group(format!("pin {}", stage.colour(buyer)), at(place(ms), top, 1.0), pin));
        }
    }
    shapes
}
