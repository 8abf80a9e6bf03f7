//! The protocol's own marks on the map: the lines below a node, the arrows of a chain, and the note about Byzantine nodes.

use netsplit_lab::map::layout::detail::{Detail, SUMMARY_LINE, text_width};
use netsplit_lab::map::picture::{
    ChainArrow, Emphasis, MapPicture, NodeMark, SummaryLine, TAG_FONT_SIZE, TAG_HEIGHT, ToleranceNote,
};
use netsplit_lab::state::geometry::{Point, Rect};

use super::link::stroke;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{fitted, path, px, rect, symbol, translate};

const PADLOCK: &str = "M-3.5-.5h7v5h-7zM-2-.5v-2a2 2 0 0 1 4 0v2";
const PADLOCK_WIDTH: f64 = 11.0;

/// The lines fill the bottom of the node's cell, above its load bar.
pub(super) fn lines(mark: &NodeMark, picture: &MapPicture) -> Html {
    let detail = picture.detail;
    let bar = if picture.has_load_rows { detail.load_row() + 4.0 } else { 0.0 };
    let (font_size, margin) = if detail == Detail::Cards { (13.0, 4.0) } else { (12.0, 1.0) };
    let top = mark.cell.below - bar - margin - mark.summary.len() as f64 * SUMMARY_LINE;
    let line = |(place, line): (usize, &SummaryLine)| {
        let (is_strong, has_padlock) = (line.emphasis != Emphasis::None, line.emphasis == Emphasis::Locked);
        let icon = if has_padlock { PADLOCK_WIDTH } else { 0.0 };
        let padding = if is_strong { margin + 2.0 } else { 0.0 };
        let room = 2.0 * (mark.cell.side - margin - padding) - icon;
        let half_width = f64::midpoint(text_width(&line.text, font_size).min(room), icon);
        let centre = Point::new(icon / 2.0, top + (place as f64 + 0.5) * SUMMARY_LINE);
        let middle = Point::new(-icon / 2.0, 0.0);
        html! {
            <g class={classes!("summary-line", is_strong.then_some("strong"))} data-summary={line.title} transform={translate(centre)}>
                if is_strong { { rect("", Rect::around(middle, half_width + padding, SUMMARY_LINE / 2.0 - 0.5), 4.0) } }
                if has_padlock { { symbol("", PADLOCK, Point::new(middle.x - half_width + 4.0, 0.0), 1.0) } }
                { fitted("", 4.3, &line.text, font_size, room) }
            </g>
        }
    };
    mark.summary.iter().enumerate().map(line).collect()
}

pub(super) fn arrow(arrow: &ChainArrow) -> Html {
    let corners = arrow.head().map(|corner| format!("{} {}", px(corner.x), px(corner.y)));
    html! {
        <g class="chain-arrow" data-chain={arrow.id.clone()} aria-hidden="true">
            if arrow.has_line { { stroke("shaft", arrow.curve, [None; 2]) } }
            { path("tip", format!("M{}z", corners.join("L"))) }
        </g>
    }
}

pub(super) fn tolerance(note: &ToleranceNote) -> Html {
    let area = note.area.centred_on(Point::default());
    html! {
        <g class={classes!("tolerance-note", note.is_warning.then_some("exceeded"))} role="img" aria-label={note.text.clone()}
            data-tolerates={note.tolerated.to_string()} transform={translate(note.area.centre())}>
            { rect("", area, TAG_HEIGHT / 2.0) }
            { fitted("", 4.5, &note.text, TAG_FONT_SIZE, area.width - 28.0) }
        </g>
    }
}
