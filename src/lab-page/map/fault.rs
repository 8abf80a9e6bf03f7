//! A fault's tag on the map: an icon and a few words, joined to its node or link by a line.

use netsplit_lab::map::picture::{FaultKind, FaultTag, TAG_FONT_SIZE, TAG_HEIGHT};
use netsplit_lab::state::geometry::Point;

use super::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{fitted, line, rect, symbol, translate};

const CLOCK: &str = "M0-6.5a6.5 6.5 0 1 0 .01 0zM0-3.5v3.5l2.5 2";
const DISK: &str = "M-6-4a6 2.2 0 1 0 12 0a6 2.2 0 1 0-12 0v8a6 2.2 0 0 0 12 0v-8";
const HOURGLASS: &str = "M-4.5-6h9l-9 12h9z";
const WARNING: &str = "M0-6.5l7 12.5h-14zM0-1.5v2.5M0 3.5v.01";
const CROSS: &str = "M-4-4l8 8m0-8l-8 8";
const PADLOCK: &str = "M-5-1h10v7h-10zM-3-1v-2.5a3 3 0 0 1 6 0v2.5";
const BOLT: &str = "M2-7l-6.5 8h4.5l-2 6 6.5-8h-4.5z";

pub(super) fn tag(tag: &FaultTag) -> Html {
    let (kind, icon) = match tag.kind {
        FaultKind::Clock => ("clock", CLOCK),
        FaultKind::Disk => ("disk", DISK),
        FaultKind::Slow => ("slow", HOURGLASS),
        FaultKind::Byzantine => ("byzantine", WARNING),
        FaultKind::Network => ("network", BOLT),
        FaultKind::Goal => ("goal", CROSS),
        FaultKind::Fixed => ("fixed", PADLOCK),
    };
    let (area, half) = (tag.area, TAG_HEIGHT / 2.0);
    // A node's own label already names its faults, and the headline names a missed goal.
    let label = match tag.kind {
        FaultKind::Network => Some(format!("{} {}", tag.on, tag.text)),
        FaultKind::Fixed => Some(texts::is_fixed(&tag.on)),
        _ => None,
    };
    html! {
        <g class="fault-tag" data-fault={kind}
            role={label.as_ref().map(|_| "img")} aria-hidden={label.is_none().then_some("true")} aria-label={label}>
            if let Some(anchor) = tag.anchor { { line("", area.centre(), anchor) } }
            { rect("", area, half) }
            { symbol("", icon, Point::new(area.x + half, area.centre().y), 1.0) }
            if tag.has_words {
                <g transform={translate(Point::new(area.centre().x + half - 3.0, area.centre().y))}>{ fitted("", 4.5, &tag.text, TAG_FONT_SIZE, f64::MAX) }</g>
            }
        </g>
    }
}
