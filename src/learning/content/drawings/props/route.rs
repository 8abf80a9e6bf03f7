//! Draws the route along which the reader drags a shop, and a bar for the buyer's wait at each place that was tried.

use netsplit_sim::ids::NodeId;

use super::grab;
use crate::dialogue::Press;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::layout::Route;
use crate::theatre::shape::{At, PROPER_NAME, ROUTE, Shape, Touch, at, circle, group, path, rect, text};

/// The room for the texts before and after a bar.
const LABELS: f64 = 136.0;
const VALUES: f64 = 62.0;

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let Some(route) = stage.layout.route else { return Vec::new() };
    let Route { from, to, y } = route;
    let (shop, last) = (stage.shop(NodeId(1)), stage.player.beat().drag.len() - 1);
    let stop = |place: usize| circle("stop", (route.x(place as f64 / last as f64), y), 4.5);
    let mut track = vec![path("dash", format!("M{from} {y}H{to}"))];
    track.extend((0..=last).map(stop));
    let height = 2.0 * (y - shop.y) + 50.0;
    let handle = vec![
        rect("hit", (shop.x, shop.y), (124.0 * shop.scale, height), 0.0),
        grab::draw(at(shop.x, y, 1.0)),
    ];
    vec![
        group("", At::default(), track),
        rect(ROUTE, ((from + to) / 2.0, y), (to - from, 0.0), 0.0),
        group("", At::default(), destination(stage, At { x: to, ..shop }).into_iter().collect()),
        group("mover", At::default(), handle),
        bars(stage),
    ]
}

/// An outline at the farthest place, which is a button for readers who can't drag.
fn destination(stage: &DrawContext<'_>, place: At) -> Option<Shape> {
    let places = &stage.player.beat().drag;
    let last = places.len() - 1;
    let name = &places[last].say;
    let is_covered = place.x - stage.shop(NodeId(1)).x < 100.0 * place.scale;
    let mut shapes = vec![rect("", (0.0, 1.5), (112.0, 99.0), 6.0)];
    shapes.extend((!is_covered).then(|| text(PROPER_NAME, (0.0, 8.0), name)));
    let touch = Some(Touch { press: Press::Try(last), name: Some(texts::move_shop_to(name)) });
    (stage.player.drag.place < last).then_some(Shape::Group {
        class: "destination".into(),
        at: place,
        shapes,
        touch,
    })
}

fn bars(stage: &DrawContext<'_>) -> Shape {
    let (beat, drag) = (stage.player.beat(), &stage.player.drag);
    let ([left, top, right, bottom], buyer) = (stage.layout.below, beat.act.buy[0]);
    let scale = if stage.layout.wide { 1.35 } else { 1.0 };
    let (row, room) =
        ((bottom - top) / scale / beat.drag.len() as f64, (right - left) / scale - LABELS - VALUES);
    let longest = drag.waits.iter().map(|wait| wait.ms).fold(1.0, f64::max);
    let name = stage.display_name(&stage.scene.people[buyer.index()].name);
    let mut shapes = vec![text("start heading", (0.0, 0.0), texts::wait_for_ticket(name))];
    for (place, wait) in drag.waits.iter().enumerate().filter(|(place, _)| drag.was_at(*place)) {
        let width = room * wait.ms / longest;
        let bar = vec![
            text("start", (0.0, 0.0), format!("{}, {}", beat.drag[place].say, wait.distance)),
            rect("body", (LABELS + width / 2.0, -6.0), (width, 18.0), 2.0),
            text("start", (LABELS + width + 6.0, 0.0), &wait.duration),
        ];
        let class =
            format!("wait {}{}", stage.colour(buyer), if place == drag.place { " current" } else { "" });
        shapes.push(group(class, at(0.0, row * (place as f64 + 1.0), 1.0), bar));
    }
    group("", at(left, top, scale), shapes)
}
