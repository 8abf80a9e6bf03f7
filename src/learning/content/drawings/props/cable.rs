//! Draws the cables between shops, whole or cut. A cable that can be cut has scissors on it.

use netsplit_sim::ids::Endpoint;

use crate::dialogue::Press;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::shape::{At, Curve, SWIPE, Shape, Touch, at, circle, group, path};

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let exists = |end: Endpoint| end.node().is_none_or(|shop| shop.index() < stage.snapshot.shops.len());
    for &(a, b) in stage.scene.cables.iter().filter(|(a, b)| exists(*a) && exists(*b)) {
        let curve = course(stage, a, b);
        if stage.gap > 0.0 {
            shapes.extend(ends(stage, a, b).map(|end| path("cable", end.d())));
        } else if stage.player.cable_to_cut() == Some((a, b)) {
            shapes.push(handle(stage, &curve));
        } else {
            shapes.push(path("cable", curve.d()));
        }
    }
    shapes
}

/// The course of a whole cable.
pub(crate) fn course(stage: &DrawContext<'_>, a: Endpoint, b: Endpoint) -> Curve {
    let (one, other) = (stage.endpoint(a), stage.endpoint(b));
    let (across, sag) = (stage.layout.beside, stage.layout.sag);
    let is_beside = stage.scene.is_far() || stage.player.is_dragging() || (one.x - other.x).abs() > 120.0;
    let port = |endpoint: Endpoint, place: At, towards: At| match endpoint.client() {
        Some(_) => place.point((towards.x - place.x).signum() * 40.0, -6.0),
        None if is_beside => place.point((towards.x - place.x).signum() * 56.0, 2.0),
        None => place.point(0.0, if towards.y > place.y { 51.0 } else { -48.0 }),
    };
    let (from, to) = (port(a, one, other), port(b, other, one));
    let sag = sag.min(libm::hypot(to.0 - from.0, to.1 - from.1) * 0.28);
    let pull = match (is_beside, across) {
        (true, _) => (0.0, sag),
        (_, true) => (0.0, 0.0),
        _ => (sag, 0.0),
    };
    Curve { from, pull: ((from.0 + to.0) / 2.0 + pull.0, (from.1 + to.1) / 2.0 + pull.1), to }
}

/// The two ends of a cut cable, each hanging into the gap from its half of the ground.
pub(crate) fn ends(stage: &DrawContext<'_>, a: Endpoint, b: Endpoint) -> [Curve; 2] {
    let whole = course(stage, a, b);
    let across = stage.layout.beside;
    let along = |(x, y): (f64, f64)| if across { x } else { y };
    [whole, whole.back()].map(|cable| {
        let (from, to) = (along(cable.from), along(cable.to));
        let edge = stage.layout.tear - (to - from).signum() * stage.gap * 0.4;
        let mut end = cable.until(((edge - from) / (to - from)).clamp(0.0, 1.0));
        let fallen = stage.gap / stage.layout.gap;
        if across {
            end.pull.0 += (end.to.0 - end.pull.0) * fallen;
            end.to.1 += stage.gap;
        } else {
            end.pull.1 += (end.to.1 - end.pull.1) * fallen;
            end.to.0 += stage.gap;
        }
        end
    })
}

/// They point up, and cut along a line there.
pub(crate) fn scissors(place: At) -> Shape {
    let [one, other] = blades();
    group("scissors", place, vec![path("dash", "M0 -64V34"), one, other])
}

fn blades() -> [Shape; 2] {
    [(-4.0, "one"), (4.0, "other")].map(|(side, class)| {
        let shapes = vec![path("blade", "M0 -36L0 8"), circle("blade", (side, 18.0), 9.5)];
        group(class, at(0.0, 66.0, 1.0), shapes)
    })
}

/// A cable that can be cut, with scissors on it.
fn handle(stage: &DrawContext<'_>, curve: &Curve) -> Shape {
    let (x, y) = curve.at(0.5);
    let turn = if stage.layout.beside { 0.0 } else { -90.0 };
    let shapes = vec![
        path("cable", curve.d()),
        scissors(At { turn, ..at(x, y, 1.0) }),
        path("hit", curve.d()),
        circle("hit", if stage.layout.beside { (x, y + 50.0) } else { (x + 50.0, y) }, 40.0),
    ];
    let touch = Some(Touch { press: Press::Go, name: Some(texts::CUT_THE_CABLE.to_owned()) });
    Shape::Group { class: format!("handle {SWIPE}").into(), at: At::default(), shapes, touch }
}
