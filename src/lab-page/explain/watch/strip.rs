//! Draws each copy's value over time, in the Consistency meter.

use netsplit_geometry::css_percent;
use netsplit_lab::explain::watch::strip::{Flag, Row, ValueStrip};
use netsplit_lab::state::geometry::Rect;
use netsplit_lab::state::run::values::{Look, ValueTile};

use super::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::value_tile::tile;

/// The percentage of the strip's width that one letter of a value needs.
const LETTER: f64 = 3.4;
/// Screen readers get only the last few values of each copy.
const MOST_SPOKEN: usize = 4;
/// The least height of a row, in em.
const ROW: f64 = 1.15;
/// With more rows than this, the text is smaller.
const ROOMY_ROWS: usize = 9;

pub(crate) fn view(ValueStrip { key, rows, omitted, flags, cuts, ends: [from, to] }: &ValueStrip) -> Html {
    let height = 100.0 / rows.len().max(1) as f64;
    let has_sites = rows.iter().any(|row| !row.site.is_empty());
    // The rows of one site touch.
    let gap = |index: usize| {
        if has_sites && rows.get(index).is_some_and(|row| !row.starts_group) { 0.01 } else { 0.1 }
    };
    let row = |(index, Row { name, site, spans, .. }): (usize, &Row)| {
        let (top, middle) =
            (css_percent((index as f64 + gap(index)) * height), css_percent((index as f64 + 0.5) * height));
        let span = |(start, end, ValueTile { text, look, .. }): &(f64, f64, ValueTile)| {
            html! {
                <g class={classes!("value-tile", look.id())} data-look={look.id()}>
                    <rect class="face" x={css_percent(*start)} y={top.clone()} width={css_percent(end - start)} height={css_percent((1.0 - gap(index) - gap(index + 1)) * height)} rx="3" />
                    if end - start > LETTER * text.chars().count() as f64 {
                        <text class="digits" x={css_percent(f64::midpoint(*start, *end))} y={middle.clone()}>{ text.clone() }</text>
                    }
                </g>
            }
        };
        html! { <g data-copy={name.clone()}><text translate="no" class="owner" dx="-0.5em" y={middle.clone()}><tspan>{ site.clone() }</tspan>{ " " }{ name.clone() }</text>{ for spans.iter().map(span) }</g> }
    };
    // The later flag is the higher one, and its text ends at its line, so no line crosses a text.
    let lanes = |flags: &[Flag]| flags.iter().filter(|flag| flag.short.is_none()).count();
    let flag = |(index, Flag { x, row, text, short, is_stale }): (usize, &Flag)| {
        let (top, end) = (
            -0.5 - 1.25 * lanes(&flags[..index]) as f64,
            css_percent(row.map_or(0.0, |row| (row as f64 + 0.1) * height)),
        );
        let is_clear = flags.get(index + 1).is_none_or(|next| next.x > 60.0);
        html! {
            <g class={classes!("response", is_stale.then_some("stale"))}>
              if let Some(short) = short {
                <title>{ text.clone() }</title>
                <circle cx={css_percent(*x)} cy={end.clone()} r="0.65em" />
                <text class="short" x={css_percent(*x)} y={end}>{ short.clone() }</text>
              } else {
                <line x1={css_percent(*x)} x2={css_percent(*x)} y1={format!("{:.2}em", top + 0.2)} y2={end.clone()} />
                <circle cx={css_percent(*x)} cy={end} r="3.5" />
                <text x={css_percent(x.max(if is_clear { 40.0 } else { 30.0 }))} dx="-0.2em" y={format!("{top:.2}em")}>{ text.clone() }</text>
              }
            </g>
        }
    };
    let cut = |(start, end): &(f64, f64)| html! { <rect x={css_percent(*start)} y="100%" width={css_percent(end - start)} height="3" /> };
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
    for Row { name, spans, .. } in rows {
        spoken += &format!(". {name}: ");
        for (index, (.., tile)) in spans[spans.len().saturating_sub(MOST_SPOKEN)..].iter().enumerate() {
            spoken += if index > 0 { texts::THEN } else { "" };
            spoken += &tile.text;
            if let Some((_, look)) = looks.iter().find(|(look, _)| *look == tile.look) {
                spoken += &format!(" ({look})");
            }
        }
    }
    for flag in &flags[flags.len().saturating_sub(MOST_SPOKEN)..] {
        spoken += ". ";
        spoken += &flag.text;
    }
    let class = classes!(
        "value-strip",
        has_sites.then_some("with-sites"),
        (rows.len() > ROOMY_ROWS).then_some("tall")
    );
    let picture = html! {
        <svg {class} height={format!("{:.1}em", ROW * rows.len() as f64)} data-lanes={lanes(flags).to_string()} role="img" aria-label={spoken}>
            <pattern id="old-value" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="2.5" height="7" /></pattern>
            { for rows.iter().enumerate().map(row) }
            { for flags.iter().enumerate().rev().map(flag) }
            <g class="cuts">
                { for cuts.iter().map(cut) }
                if let Some((start, end)) = cuts.first() { <text x={css_percent(f64::midpoint(*start, *end).clamp(35.0, 62.0))} y="100%" dy="1.25em">{ texts::LINK_CUT }</text> }
            </g>
            <text y="100%" dy="1.25em">{ from.clone() }</text>
            <text x="90%" y="100%" dy="1.25em">{ to.clone() }</text>
        </svg>
    };
    html! { <><p class="value-legend"><b>{ texts::strip(key) }</b>{ for looks.into_iter().filter_map(legend) }if *omitted > 0 { <span>{ texts::omitted(omitted) }</span> }</p>{ picture }</> }
}
