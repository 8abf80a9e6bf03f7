//! Draws a server as a card with a dark head, as the shops and the lab's map do.

use netsplit_geometry::Rect;

use crate::theatre::shape::{At, PROPER_NAME, Shape, group, path, rect, text};

/// The height of a head with a name, on the stage of a drawn scene.
const NAMED_HEAD: f64 = 21.0;
/// A lower body has no room for the tick or the cross.
const LEAST_BODY: f64 = 12.0;

/// The empty card, with a head of this height.
pub(crate) fn outline(area: Rect, head: f64) -> Vec<Shape> {
    let round = (head * 0.6).min(6.0);
    let (side, top) = (head - round, area.width - 2.0 * round);
    let d = format!(
        "M{:.1} {:.1}v-{side:.1}q0 -{round:.1} {round:.1} -{round:.1}h{top:.1}q{round:.1} 0 {round:.1} {round:.1}v{side:.1}z",
        area.x,
        area.y + head,
    );
    vec![rect("box", area.centre().into(), (area.width, area.height), round), path("board", d)]
}

/// A card with a tick while its server runs, and a cross while it is down.
pub(crate) fn with_status(area: Rect, name: Option<String>, runs: bool) -> Shape {
    let head = if name.is_some() { NAMED_HEAD } else { area.height * 0.25 };
    let (x, body) = (area.centre().x, area.height - head);
    let mut shapes = outline(area, head);
    shapes.extend(name.map(|name| text(format!("board-name {PROPER_NAME}"), (x, area.y + 16.0), name)));
    if body >= LEAST_BODY {
        let d = if runs { "M-6 0l4 4.5l8 -9" } else { "M-5 -5l10 10m0 -10l-10 10" };
        let place = At { x, y: area.y + head + body / 2.0, scale: body / 22.0, turn: 0.0 };
        shapes.push(group("", place, vec![path("server-mark", d)]));
    }
    group(if runs { "server-card" } else { "server-card is-down" }, At::default(), shapes)
}
