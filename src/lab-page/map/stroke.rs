//! A stroke across the map, its extension, and the number of nodes on each side.

use netsplit_lab::map::picture::StrokeMark;

use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{line, rect, text};

pub(super) fn layer(mark: &StrokeMark) -> Html {
    let counts = mark.counts.iter().flat_map(|(area, words)| {
        [rect("", *area, 5.0), text("", area.centre().x, area.centre().y + 6.0, words)]
    });
    let shapes = (mark.line.map(|[from, to]| line("extension", from, to)).into_iter())
        .chain(mark.drawn.map(|stroke| line("drawn", stroke.from, stroke.to)))
        .chain(mark.shown.map(|stroke| line("shown", stroke.from, stroke.to)));
    html! { <g class="stroke" aria-hidden="true">{ for shapes.chain(counts) }</g> }
}
