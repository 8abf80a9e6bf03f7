//! Draws the followed request's waterfall, with its total and the stacked bar of what the time was spent on.

use netsplit_geometry::css_percent;

use netsplit_lab::explain::follow::fan_out::{FanOutRows, ShardRow};
use netsplit_lab::explain::follow::waterfall::{Bar, Row, Waterfall};
use netsplit_shards::names::Colour;
use netsplit_sim::time::Span;

use super::texts;
use crate::state::widgets::buttons::link;
use crate::state::widgets::prelude::*;

/// With more rows than this, the rows are set closer.
const ROOMY_ROWS: usize = 10;
/// The narrowest bar that can be seen, in percent.
const THINNEST: f64 = 1.0;

#[derive(Clone, PartialEq)]
pub(super) struct Request {
    pub(super) op: OpId,
    pub(super) latency: Span,
    pub(super) has_failed: bool,
    pub(super) waterfall: Waterfall,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) onend: Callback<MouseEvent>,
    /// `None` while it has no trace.
    pub(super) request: Option<Request>,
    /// Why the playhead should move to the request's end, if it should.
    pub(super) reason_to_go: Option<&'static str>,
}

#[component]
pub(super) fn FollowWaterfall(Props { onend, request, reason_to_go }: &Props) -> Html {
    let offer = reason_to_go.map(|reason| {
        html! { <p class="follow-offer">{ reason }{ " " }{ link("follow-end", texts::GO_TO_END, onend.clone()) }</p> }
    });
    let content = match request {
        Some(request) => draw(request.clone(), offer),
        None => offer.unwrap_or_default(),
    };
    html! { <section class="waterfall" aria-label={texts::WATERFALL}>{ content }</section> }
}

fn draw(Request { op, latency, has_failed, waterfall }: Request, offer: Option<Html>) -> Html {
    let Waterfall { title, subtitle, outcome, ticks, rows, fan_out, totals, stop, others } = waterfall;

    let tick =
        |(x, label): &(f64, String)| html! { <text x={css_percent(*x)} y="0.9em">{ label.clone() }</text> };
    let total = |bar: &Bar| {
        html! {
            <li data-spent={bar.spent.name()} data-value={bar.duration.0.to_string()}>
                <svg aria-hidden="true">{ block(Bar { left: 0.0, width: 100.0, ..*bar }) }</svg>
                <b>{ milliseconds(bar) }</b>{ " " }<span>{ bar.spent.name() }</span>
            </li>
        }
    };
    let FanOutRows { shards, steps } = fan_out;
    let is_dense = rows.len() + shards.len() > ROOMY_ROWS;
    let mut list: Vec<Html> = Vec::new();
    for (index, one) in rows.into_iter().enumerate() {
        list.push(row(one, steps.contains(&index), &ticks));
    }
    for (index, shard) in (steps.start..).zip(shards) {
        list.insert(index, shard_row(shard, &ticks));
    }
    html! {
        <>
            <header class={has_failed.then_some("failed")} data-request={op.0.to_string()} data-value={latency.0.to_string()}>
                <h2>{ title }</h2>
                <b>{ units::three_digits(latency.as_ms()) }<i>{ " ms" }</i></b>
                <p>{ subtitle }{ " " }{ outcome }</p>
            </header>
            { for offer }
            // It has a tab stop, so that the keyboard can scroll it.
            <div class={classes!("follow-steps", is_dense.then_some("dense"))} role="group" aria-label={texts::STEPS} tabindex="0">
                if !stop.is_empty() {
                    <p class={classes!("follow-stop", has_failed.then_some("failed"))}>{ stop.join(" ") }</p>
                }
                if !list.is_empty() {
                    <div class="follow-axis" aria-hidden="true"><svg>{ for ticks.iter().map(tick) }</svg><span>{ "ms" }</span></div>
                    <ol>{ for list }</ol>
                }
                { for others.into_iter().map(|sentence| html! { <p>{ sentence }</p> }) }
            </div>
            if !totals.is_empty() {
                <svg class="follow-stack" aria-hidden="true">
                    <pattern id="follow-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                        <path d="M0 0h6v6H0z" opacity="0.2" /><path d="M0 0h2.5v6H0z" />
                    </pattern>
                    { for totals.iter().copied().map(block) }
                </svg>
                <ul class="follow-totals" aria-label={texts::TOTALS}>{ for totals.iter().map(total) }</ul>
            }
        </>
    }
}

/// A nested row is a step of the shard above it.
fn row(Row { number, label, message, kind, bar }: Row, is_nested: bool, ticks: &[(f64, String)]) -> Html {
    html! {
        <li class={is_nested.then_some("nested")} data-path-part={kind} data-value={bar.duration.0.to_string()}>
            if let Some(number) = number { <i class="number">{ number }</i> }
            <span>{ label }if !message.is_empty() { { " " }<small>{ message }</small> }</span>
            { timing(bar, ticks) }
        </li>
    }
}

fn shard_row(
    ShardRow { shard, label, keys, mark, is_missing, bar }: ShardRow,
    ticks: &[(f64, String)],
) -> Html {
    let (letter, colour) = shard.unzip();
    let class = classes!("of-shard", colour.map(Colour::class), is_missing.then_some("missing"));
    html! {
        <li {class} data-query-shard={letter.clone().unwrap_or_default()} data-mark={mark} data-value={bar.duration.0.to_string()}>
            if let Some(letter) = letter { <i aria-hidden="true">{ letter }</i> }
            <span>{ label }{ " " }if mark.is_empty() { <small>{ keys }</small> } else { <strong>{ mark }</strong> }</span>
            { timing(bar, ticks) }
        </li>
    }
}

fn timing(bar: Bar, ticks: &[(f64, String)]) -> Html {
    let guide =
        |(x, _): &(f64, String)| html! { <line x1={css_percent(*x)} x2={css_percent(*x)} y2="100%" /> };
    html! {
        <>
            <svg aria-hidden="true">{ for ticks.iter().map(guide) }{ block(bar) }</svg>
            <b>{ milliseconds(&bar) }<span class="unseen">{ " ms" }</span></b>
        </>
    }
}

fn block(Bar { spent, left, width, .. }: Bar) -> Html {
    html! { <rect class={spent.name()} x={css_percent(left.min(100.0 - THINNEST))} width={css_percent(width.max(THINNEST))} y="15%" height="70%" /> }
}

fn milliseconds(bar: &Bar) -> String {
    units::three_digits(bar.duration.as_ms())
}
