//! Draws one meter: its numbers and its strip. [`list`] arranges the meters.

pub(crate) mod capacity;
pub(crate) mod list;
pub(crate) mod shards;
#[cfg(test)]
mod tests;
mod texts;

use std::rc::Rc;

use netsplit_geometry::css_percent;

use netsplit_lab::results::meters::Meter;
use netsplit_lab::results::meters::numbers::{Count, Headline, Kind, Number};
use netsplit_lab::results::meters::strips::{Label, Strip};
use netsplit_lab::results::meters::timeline::Flag;
use netsplit_lab::state::page::effect::Effect;
use netsplit_lab::state::run::causes::Subject;
use netsplit_scenario::metrics::meters::Window;
use web_sys::Element;

use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::lazy::SHARDING;
use crate::state::widgets::prelude::*;
use crate::state::widgets::translate_unless_number;
use netsplit_lab::explain::stepper;
use netsplit_lab::state::views;

fn play_offer(handle: &Handle) -> Html {
    let onclick = handle.to(To::A).press(|lab, _| {
        lab.workspace.clock.toggle_play();
        // This button disappears, so the keyboard's focus needs a new place.
        lab.workspace.out.push(Effect::Show("play"));
    });
    html! {
        <p class="meters-paused">
            <button type="button" data-control="meters-play" {onclick}>{ icon(Icon::PLAY) }{ texts::PLAY }</button>
        </p>
    }
}

fn flag(Flag { x, title, .. }: &Flag) -> Html {
    html! { <rect class="change" x={css_percent(*x)} y="75%" width="1.5" height="25%" role="img" data-flag={title.clone()}><title>{ title.clone() }</title></rect> }
}

fn explain(handle: &Handle, (side, subject): (Side, Subject)) {
    handle
        .to(if side == Side::A { To::A } else { To::B })
        .act(move |lab, side| stepper::open(&mut lab.workspace, side, subject));
}

/// A number, with `data-*` attributes for its metric and its time window.
fn number(tag: &'static str, number: &Number, role: &'static str) -> Html {
    let is_metric = !number.metric.is_empty();
    let hook = |value: String| is_metric.then_some(value);
    html! {
        <@{tag} translate={translate_unless_number(&number.text)} class={number.tone.class()} data-metric={hook(number.metric.clone())} data-window={role}
            data-value={number.value().map(|value| value.to_string())}
            data-from-ns={hook(number.window.from.0.to_string())} data-to-ns={hook(number.window.to.0.to_string())} title={(number.is_partial && number.estimate.is_some()).then_some(texts::PARTIAL)}>{ number.shown() }</@>
    }
}

/// A meter's large number, or the latencies of writes and of reads.
fn numbers(meter: &Meter, before: Option<&'static str>, handle: &Handle) -> Html {
    let [name, ..] = meter.kind.words();
    let of = |Headline { number: now, other, status, why, is_unchanged, is_estimate, .. }: &Headline,
              suffix: &str| {
        let heading =
            before.map_or(Side::B.letter(), |_| if *is_estimate { texts::ESTIMATE } else { texts::NOW });
        html! {
            <>
                if let Some(other) = other {
                    <span class={if before.is_none() { classes!("meter-now", other.tone.class()) } else { "meter-before".into() }}>
                        <small>{ before.unwrap_or(Side::A.letter()) }</small>{ number("b", other, "before") }<i>{ other.unit }</i>
                    </span>
                    if before.is_some() { <span class="meter-arrow" aria-hidden="true">{ "→" }</span> }
                } else if !status.is_empty() { <small class="meter-status">{ *status }</small> }
                <span class={classes!("meter-now", now.tone.class(), is_unchanged.then_some("unchanged"), is_estimate.then_some("estimate"))}>
                    if other.is_some() { <small>{ heading }</small> }
                    { number("b", now, "meter") }<i>{ now.unit }</i>
                    if let Some(why) = *why {
                        <button type="button" data-control={format!("why-{name}{suffix}")} title={texts::WHY} aria-label={texts::why_of(meter.title)}
                            onclick={handle.listen(move |handle, _| explain(handle, why))} />
                    }
                </span>
            </>
        }
    };
    let hook = |headline: &Headline| match headline.kind {
        Kind::Latency { of_writes } => Some(if of_writes { "writes" } else { "reads" }),
        _ => None,
    };
    if meter.reads.is_none() {
        return html! { <p class={classes!("meter-numbers", meter.headline.is_unchanged.then_some("same"))} data-latency={hook(&meter.headline)}>{ of(&meter.headline, "") }</p> };
    }
    let part = |((headline, caption), suffix): ((&Headline, &'static str), &str)| {
        html! {
            <p class={classes!("meter-part", headline.is_unchanged.then_some("same"), headline.is_measuring.then_some("measuring"))} data-latency={hook(headline)}>
                <small class="meter-caption">{ caption }</small>{ of(headline, suffix) }
            </p>
        }
    };
    html! {
        <div class="meter-numbers meter-pair">
            { for meter.parts().zip(["", "-reads"]).map(part) }
        </div>
    }
}

/// Each has the markup that follows the numbers.
enum Form {
    Open(Html),
    Folded(Html),
}

/// `rows` is the markup for shards, and whether it replaces the strip.
fn meter(
    rows: Option<(Html, bool)>,
    form: Form,
    meter: Meter,
    axis: Window,
    counts: &[Count],
    before: Option<&'static str>,
    handle: &Handle,
) -> Html {
    let numbers = numbers(&meter, before, handle);
    let is_measuring = meter.parts().all(|(headline, _)| headline.is_measuring);
    // The Metrics tab and the year have other figures of availability.
    let period = meter.period();
    let Meter { kind, title, subtitle, headline: Headline { warning, .. }, strip, .. } = meter;
    let [name, ..] = kind.words();
    let count = |count: &Count| {
        let why = (count.side, count.why);
        html! {
            <button type="button" class="meter-count" title={texts::WHY} data-metric={count.metric} data-window="meter"
                data-value={count.count.to_string()} onclick={handle.listen(move |handle, _| explain(handle, why))}>
                if before.is_none() { { count.side.letter() }{ ": " } }{ count.text.clone() }<span>{ texts::SO_FAR }</span>
            </button>
        }
    };
    let counts = if kind == Kind::Consistency { counts } else { &[] };
    let (is_folded, more) = match form {
        Form::Open(more) => (false, more),
        Form::Folded(more) => (true, more),
    };
    let (rows, replaces_strip) = rows.unwrap_or_default();
    html! {
        <div class={classes!("meter", is_folded.then_some("folded"), (!counts.is_empty()).then_some("with-counts"), is_measuring.then_some("measuring"))} data-meter={name}>
            <h2>{ title }</h2>
            <p class="meter-subtitle"><span>{ subtitle }</span>if let Some(period) = period { <span class="meter-period"><span>{ ", " }</span>{ period }</span> }</p>
            { numbers }
            <p class="meter-warning">{ warning }{ for counts.iter().map(count) }</p>
            { rows }
            { more }
            if !replaces_strip && !is_folded { { self::strip(strip, kind, axis, handle) } }
            if kind == Kind::Throughput && !is_folded { { for SHARDING.get().map(|code| (code.capacity_remark)(handle)) } }
        </div>
    }
}

fn strip(strip: Strip, kind: Kind, axis: Window, handle: &Handle) -> Html {
    // A strip with more rows than this names only the first and the last, and counts the others.
    const NAMED_ROWS: usize = 5;
    let rows = strip.labels.len();
    let label = |(index, Label { y, name, number: value }): (usize, &Label)| {
        let is_inner = rows > NAMED_ROWS && (1..rows - 1).contains(&index);
        html! {
            <text class={classes!("label", is_inner.then_some("inner"))} x="100%" dx="0.4em" y={css_percent(*y)}>{ name.clone() }{ " " }{ for value.iter().map(|value| number("tspan", value, "label")) }</text>
        }
    };
    let strip = Rc::new(strip);
    let marks = Rc::clone(&strip);
    let onclick = handle.listen(move |handle, event: MouseEvent| {
        let area = event.target_unchecked_into::<Element>().get_bounding_client_rect();
        let x = 100.0 * (f64::from(event.client_x()) - area.left()) / area.width();
        let y = 100.0 * (f64::from(event.client_y()) - area.top()) / area.height();
        if let Some(why) = marks.mark_at(x, y) {
            return explain(handle, why);
        }
        let point = marks.point_at(kind, axis, x, y);
        handle.act(move |lab, _| lab.follow_nearest(&point));
    });
    html! {
        <svg class={classes!("meter-strip", (rows > 4).then_some("dense"))} aria-hidden="true">
            <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                { for strip.paths.iter().map(|(class, d)| html! { <path class={*class} d={d.clone()} /> }) }
            </svg>
            { for strip.notes.iter().map(|(x, y, class, text)| html! {
                <text class={*class} x={css_percent(*x)} dx="0.25em" y={css_percent(*y)}>{ text.clone() }</text>
            }) }
            { for strip.labels.iter().enumerate().map(label) }
            if rows > NAMED_ROWS { <text class="label others" x="100%" dx="0.4em" y="50%">{ texts::more_rows(rows - 2) }</text> }
            if strip.has_marks() || handle.read().workspace.can_show(views::Kind::Request) { <rect class="marks" width="100%" height="100%" {onclick} /> }
        </svg>
    }
}
