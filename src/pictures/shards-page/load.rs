//! Draws a node's load as SVG: a bar for the capacity in use, with a label if it is high enough for one.

use netsplit_geometry::{Rect, text_width};
use netsplit_shards::load::{LABELLED_BAR, Level, NodeLoad};
use netsplit_shards::tile::label::{Align, Label, SMALLEST_FONT};
use yew::prelude::*;

use crate::tile::{label, rect};

/// Draws nothing if the node's capacity is unlimited.
pub fn bar(load: &NodeLoad, area: Rect) -> Html {
    let Some(busy) = load.busy else { return Html::default() };
    let level = match load.level() {
        Level::Normal => "normal",
        Level::High => "high",
        Level::Overloaded => "overloaded",
    };
    let (room, corner) = (area.grown(-2.0), (area.height / 4.0).min(4.0));
    let words = (area.height >= LABELLED_BAR).then(|| {
        let whole = Some(load.label()).filter(|whole| text_width(whole, SMALLEST_FONT) <= room.width);
        let size = (area.height - 4.0).clamp(13.0, 16.0);
        Label::new("", &whole.unwrap_or_else(|| load.percent()), size, Align::Centre, room)
    });
    let class = classes!(
        "load-bar",
        if load.is_at_limit() { "overloaded" } else { level },
        load.is_full().then_some("full"),
        words.is_none().then_some("thin")
    );
    html! {
        <g {class} data-load={level}
            data-queue={load.has_queue().then(|| load.waiting.to_string())}>
            { rect("load-track", area, corner) }{ rect("load-used", Rect { width: area.width * busy, ..area }, corner) }
            { for words.as_ref().map(label) }
        </g>
    }
}
