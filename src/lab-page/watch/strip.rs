//! Draws each copy's value over time, in the Consistency meter.

use netsplit_lab::geometry::Rect;
use netsplit_lab::run::values::{Look, ValueTile};
use netsplit_lab::watch::strip::{Flag, Row, ValueStrip};

use super::texts;
use crate::widgets::prelude::*;
use crate::widgets::value_tile::tile;

/// The percentage of the strip's width that one letter of a value needs.
const LETTER: f64 = 3.4;
/// Screen readers get only the last few values of each copy.
const MOST_SPOKEN: usize = 4;

fn percent(value: f64) -> String {
    format!("{value:.1}%")
}

pub(crate) fn view(ValueStrip { key, rows, flags, cuts, ends: [from, to] }: &ValueStrip) -> Html {
    let height = 100.0 / rows.len().max(1) as f64;
    let row = |(index, Row { name, spans }): (usize, &Row)| {
        let (top, middle) = (percent((index as f64 + 0.1) * height), percent((index as f64 + 0.5) * height));
        let span = |(start, end, ValueTile { text, look, .. }): &(f64, f64, ValueTile)| {
            html! {
                <g class={classes!("value-tile", look.id())} data-look={look.id()}>
                    <rect class="face" x={percent(*start)} y={top.clone()} width={percent(end - start)} height={percent(0.8 * height)} rx="3" />
                    if end - start > LETTER * text.chars().count() as f64 {
                        <text class="digits" x={percent(f64::midpoint(*start, *end))} y={middle.clone()}>{ text.clone() }</text>
                    }
                </g>
            }
        };
        html! { <g data-copy={name.clone()}><text translate="no" class="owner" dx="-0.5em" y={middle.clone()}>{ name.clone() }</text>{ for spans.iter().map(span) }</g> }
    };
    // The later flag is the higher one, and its text ends at its line, so no line crosses a text.
    let flag = |(index, Flag { x, row, text, is_stale }): (usize, &Flag)| {
        let (top, end) =
            (-0.5 - 1.25 * index as f64, percent(row.map_or(0.0, |row| (row as f64 + 0.1) * height)));
        let is_clear = flags.get(index + 1).is_none_or(|next| next.x > 60.0);
        html! {
            <g class={classes!("response", is_stale.then_some("stale"))}>
                <line x1={percent(*x)} x2={percent(*x)} y1={format!("{:.2}em", top + 0.2)} y2={end.clone()} />
                <circle cx={percent(*x)} cy={end} r="3.5" />
                <text x={percent(x.max(if is_clear { 40.0 } else { 30.0 }))} dx="-0.2em" y={format!("{top:.2}em")}>{ text.clone() }</text>
            </g>
        }
    };
    let cut = |(start, end): &(f64, f64)| html! { <rect x={percent(*start)} y="100%" width={percent(end - start)} height="3" /> };
    let legend = |(look, name): (Look, &'static str)| {
        let sample = tile(&ValueTile::new("", look), Rect::new(1.0, 1.0, 18.0, 18.0));
        let is_used = rows.iter().flat_map(|row| &row.spans).any(|(.., tile)| tile.look == look);
        is_used.then(
            || html! { <span><svg viewBox="0 0 20 20" aria-hidden="true">{ sample }</svg>{ name }</span> },
        )
    };
    let looks = [
        (Look::Old, texts::OLD),
        (Look::Uncommitted, texts::UNCOMMITTED),
        (Look::Hint, texts::HINT),
        (Look::Conflicting, texts::CONCURRENT),
    ];
    let mut spoken = texts::strip(key);
    for Row { name, spans } in rows {
        spoken += &format!(". {name}: ");
        for (index, (.., tile)) in spans[spans.len().saturating_sub(MOST_SPOKEN)..].iter().enumerate() {
            spoken += if index > 0 { texts::THEN } else { "" };
            spoken += &tile.text;
            if let Some((_, look)) = looks.iter().find(|(look, _)| *look == tile.look) {
                spoken += &format!(" ({look})");
            }
        }
    }
    let picture = html! {
        <svg class="value-strip" role="img" aria-label={spoken}>
            <pattern id="old-value" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="2.5" height="7" /></pattern>
            { for rows.iter().enumerate().map(row) }
            { for flags.iter().enumerate().map(flag) }
            <g class="cuts">
                { for cuts.iter().map(cut) }
                if let Some((start, end)) = cuts.first() { <text x={percent(f64::midpoint(*start, *end).clamp(35.0, 62.0))} y="100%" dy="1.25em">{ texts::LINK_CUT }</text> }
            </g>
            <text y="100%" dy="1.25em">{ from.clone() }</text>
            <text x="90%" y="100%" dy="1.25em">{ to.clone() }</text>
        </svg>
    };
    html! { <><p class="value-legend"><b>{ texts::strip(key) }</b>{ for looks.into_iter().filter_map(legend) }</p>{ picture }</> }
}
