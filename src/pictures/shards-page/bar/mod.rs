//! Draws the key-space bar, with its histogram and the grips of its boundaries.

mod input;
mod texts;

use std::fmt::Write;

use netsplit_shards::bar::histogram::{Group, Histogram};
use netsplit_shards::bar::input::Input;
use netsplit_shards::bar::{Bar, Boundary, Segment, Tag};
use netsplit_shards::health::Condition;
use netsplit_shards::names::Colour;
use yew::prelude::*;

use crate::px;

/// `selection` describes the selected key for screen readers.
pub fn view(bar: &Bar, selection: Option<String>, on: &Callback<Input>) -> Html {
    html! {
        <svg class="key-space" data-bar="keys" viewBox={format!("0 0 {} {}", px(bar.width), px(bar.height))} role="group"
            onpointerdown={input::pointer(on, input::press)}
            onpointermove={input::pointer(on, |event| input::spot(event).map(Input::Move))}
            onpointerup={input::pointer(on, |event| input::spot(event).map(Input::Release))}
            onpointerleave={input::pointer(on, |_| Some(Input::Leave))}
            onpointercancel={input::pointer(on, |_| Some(Input::Cancel))}>
            { for bar.histogram.iter().map(histogram) }
            <g class="segments" role="slider" tabindex="0" aria-label={texts::KEY_SPACE} aria-valuemin="1"
                aria-valuemax={bar.keys.to_string()} aria-valuenow={(bar.position + 1).to_string()}
                aria-valuetext={selection.unwrap_or_else(|| texts::NOTHING_SELECTED.to_owned())} onkeydown={input::keys(on, None)}>
                { rect("focus-ring", [-3.0, bar.top - 3.0, bar.width + 6.0, bar.segment_height + 6.0]) }
                { segments(bar) }
            </g>
            { marks(bar) }
            <g>{ for bar.boundaries.iter().map(|one| boundary(bar, one, on)) }</g>
        </svg>
    }
}

/// The bar without its controls, for a group that has the class `key-space`.
pub fn picture(bar: &Bar) -> Html {
    html! { <>{ for bar.histogram.iter().map(histogram) }{ segments(bar) }{ marks(bar) }</> }
}

fn marks(bar: &Bar) -> Html {
    let bottom = bar.top + bar.segment_height;
    let marker = |x: &f64| path("marker", format!("M{} {}h16l-8 11z", px(x - 8.0), px(bar.top - 10.0)));
    let tag = |Tag { x, text, condition, is_strong }: &Tag| {
        let class = classes!("tag", is_strong.then_some("strong"), condition_class(*condition));
        html! { <text {class} x={px(*x)} y={px(bottom + 15.0)}>{ text.clone() }</text> }
    };
    html! {
        <g aria-hidden="true">
            // The middle is left out, because the segment's label is there.
            { for bar.cut.map(|x| path("cut", format!("M{0} {1}v9M{0} {2}v-10", px(x), px(bar.top), px(bottom)))) }
            { for bar.markers.iter().map(marker) }
            { for bar.tags.iter().map(tag) }
        </g>
    }
}

fn segments(bar: &Bar) -> Html {
    bar.segments.iter().enumerate().map(|(index, one)| segment(bar, one, index)).collect()
}

fn segment(bar: &Bar, segment: &Segment, index: usize) -> Html {
    let gap = (segment.width / 12.0).min(1.5);
    let (x, width, height) = (segment.x + gap, segment.width - 2.0 * gap, bar.segment_height);
    let grey = if index.is_multiple_of(2) { "grey" } else { "grey darker" };
    let class = classes!(
        "segment",
        segment.colour.map_or(grey, Colour::class),
        condition_class(segment.condition),
        segment.is_lit.then_some("lit"),
        segment.is_selected.then_some("selected"),
        segment.is_dimmed.then_some("faded"),
    );
    let identity = segment.identity.as_ref();
    let baseline = bar.top + height / 2.0 + if segment.is_label_small { 4.0 } else { 7.5 };
    html! {
        <g {class} data-shard={identity.map(|one| one.label.clone())} data-owner={identity.map(|one| one.owners.clone())}
            data-keys={identity.map(|one| one.keys.to_string())} data-reach={identity.map(|one| one.reach)}>
            { rect("ground", [x, bar.top, width, height]) }
            { rect("stripe", [x, bar.top + height - 4.0, width, 4.0]) }
            if let Some(transfer) = &segment.transfer {
                <g data-transfer={transfer.to.clone()}>
                    { rect("to-copy", [transfer.x + gap, bar.top, (transfer.width - 2.0 * gap).max(1.0), 7.0]) }
                    { rect("copied", [transfer.x + gap, bar.top, (transfer.width - 2.0 * gap).max(1.0) * transfer.progress, 7.0]) }
                </g>
            }
            if !segment.label.is_empty() {
                <text x={px(x + width / 2.0)} y={px(baseline)}>
                    <tspan class={if segment.is_label_small { "letter small-letter" } else { "letter" }}>{ segment.label.clone() }</tspan>
                    if !segment.detail.is_empty() { { " " }{ segment.detail.clone() } }
                </text>
            }
        </g>
    }
}

fn boundary(bar: &Bar, boundary: &Boundary, on: &Callback<Input>) -> Html {
    let Boundary { key, now, room, x, is_held, .. } = *boundary;
    let number = |key: netsplit_sim::ids::Key| (key.0 + 1).to_string();
    let line = format!("M{} {}v{}", px(x), px(bar.top), px(bar.segment_height));
    html! {
        <g key={boundary.id} class={if is_held { "boundary held" } else { "boundary" }} role="slider" tabindex="0" data-split={number(key)}
            aria-label={boundary.name.clone()} aria-valuetext={boundary.value.clone()}
            aria-valuenow={number(now)} aria-valuemin={number(room.0)} aria-valuemax={number(room.1)}
            onkeydown={input::keys(on, Some(key))} onblur={on.reform(|_: FocusEvent| Input::Confirm)}>
            { rect("grip", [x - 7.0, bar.top, 14.0, bar.segment_height]) }{ path("line", line) }
            if is_held { <text x={px(x.min(bar.width - 60.0).max(60.0))} y={px(bar.top - 3.0)}>{ boundary.value.clone() }</text> }
        </g>
    }
}

fn histogram(histogram: &Histogram) -> Html {
    let group = |group: &Group| {
        let mut d = String::new();
        for column in group.columns.iter().filter(|column| column.height > 0.0) {
            let gap = (column.width / 10.0).min(1.0);
            let (x, width, base, height) =
                (column.x + gap, column.width - 2.0 * gap, histogram.height, column.height);
            let _ = write!(d, "M{x:.1} {base:.1}v-{height:.1}h{width:.1}v{height:.1}z");
        }
        html! { <path class={classes!("demand", group.colour.map_or("grey", Colour::class), group.is_dimmed.then_some("faded"))} {d} /> }
    };
    html! {
        <g class="histogram">
            { for histogram.groups.iter().map(group) }
            { for histogram.split.map(|x| path("suggested", format!("M{} 0v{}", px(x), px(histogram.height)))) }
            if let Some((x, text)) = &histogram.note { <text x={px(*x)} y="15">{ text.clone() }</text> }
            if let Some((x, text)) = histogram.caption { <text x={px(x)} y="15">{ text }</text> }
        </g>
    }
}

fn condition_class(condition: Condition) -> Option<&'static str> {
    match condition {
        Condition::Working => None,
        Condition::AtRisk => Some("at-risk"),
        Condition::Partial => Some("partial"),
        Condition::Unavailable => Some("unavailable"),
    }
}

pub(crate) fn rect(class: &'static str, [x, y, width, height]: [f64; 4]) -> Html {
    html! { <rect {class} x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx={px((width.min(height) / 6.0).min(4.0))} /> }
}

fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}
