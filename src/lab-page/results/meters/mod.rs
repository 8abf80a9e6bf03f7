//! Draws the three meters under their shared time axis.

pub(crate) mod capacity;
pub(crate) mod shards;
#[cfg(test)]
mod tests;
mod texts;

use std::rc::Rc;

use netsplit_geometry::text_width;
use netsplit_lab::follow::Choice;
use netsplit_lab::page::effect::Effect;
use netsplit_lab::page::route::{Embedded, Route};
use netsplit_lab::results::meters::numbers::{Count, Headline, Kind, Number};
use netsplit_lab::results::meters::strips::{Label, Strip};
use netsplit_lab::results::meters::timeline::Flag;
use netsplit_lab::results::meters::{Meter, MetersView};
use netsplit_lab::run::causes::Subject;
use netsplit_lab::watch::strip::ValueStrip;
use netsplit_scenario::metrics::meters::Window;
use web_sys::Element;

use super::status::marked;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::lazy::SHARDING;
use crate::widgets::prelude::*;
use crate::widgets::translate_unless_number;

#[component]
pub(crate) fn Meters(HandleProps { handle }: &HandleProps) -> Html {
    let view = handle.write().meters_view();
    let values = handle.look(|lab, _| {
        let has_room = !lab.is_comparing() && has_strips(&lab.page().route) && view.throughput.is_none();
        (has_room && lab.workspace.is_watching())
            .then(|| (lab.watch.strip(&lab.workspace.runs[Side::A]), lab.watch.price(&lab.workspace)))
    });
    match values {
        Some((strip, price)) => {
            with_values(view, strip.as_ref(), price.as_deref().unwrap_or_default(), handle)
        }
        None => draw(view, handle),
    }
}

/// A scene and a plain embed have room for only the numbers.
fn has_strips(route: &Route) -> bool {
    !route.is_chapter() && !matches!(route, Route::Embed(_, shown) if *shown != Embedded::Meters)
}

/// While a key is watched, its strip takes the room of the three others.
fn with_values(view: MetersView, strip: Option<&ValueStrip>, price: &str, handle: &Handle) -> Html {
    let MetersView { axis, meters, counts, spoken, .. } = view;
    let price = marked(price, handle.read().run(Side::A).session.names());
    html! {
        <section class="meters with-values" aria-label={texts::METERS}>
            <div class="meters-grid">
                { for meters.into_iter().map(|one| meter(Some((Html::default(), true)), one, axis, &counts, false, handle)) }
                <div class="key-values">{ for strip.map(crate::watch::strip::view) }<p class="watch-price">{ price }</p></div>
                <p class="all-keys">{ texts::ALL_KEYS }</p>
            </div>
            <p class="unseen" aria-live="polite" data-meters-spoken="">{ spoken }</p>
        </section>
    }
}

pub(crate) fn draw(
    MetersView { axis, ticks, flags, meters, throughput, by_shard, counts, spoken, offers_play, .. }: MetersView,
    handle: &Handle,
) -> Html {
    let lab = handle.read();
    let (is_comparing, chosen) = (lab.is_comparing(), lab.guided.meters(&lab.workspace));
    let has_throughput = throughput.is_some();
    let meters = throughput
        .into_iter()
        .chain(meters)
        .filter(|one| chosen.is_empty() || chosen.iter().any(|name| name == one.kind.words()[0]));
    let by_shard = by_shard.filter(|_| has_strips(&lab.page().route));
    let lines: Vec<f64> = flags.iter().map(|flag| flag.x).collect();
    let rows = |kind: Kind| {
        let by_shard = by_shard.as_ref().filter(|_| kind == Kind::Availability)?;
        Some(((SHARDING.get()?.availability)(by_shard, &lines, handle), !by_shard.is_empty()))
    };
    let draw_meter = |one: Meter| {
        if has_throughput && one.is_dispensable(&counts) {
            // Screen readers and scripts still find its number.
            let no_strip = Some((Html::default(), true));
            html! { <div class="unseen">{ meter(no_strip, one, axis, &counts, is_comparing, handle) }</div> }
        } else {
            meter(rows(one.kind), one, axis, &counts, is_comparing, handle)
        }
    };
    // The lines of raised flags pass behind the labels below them.
    let (raised, low): (Vec<&Flag>, Vec<&Flag>) = flags.iter().rev().partition(|flag| flag.is_raised);
    let tick = |(x, label): (f64, String)| html! { <text x={percent(x)} y="100%">{ label }</text> };
    html! {
        <section class={classes!("meters", has_throughput.then_some("with-throughput"))} aria-label={texts::METERS}>
            <div class={classes!("meters-grid", by_shard.is_some().then_some("sharded"))}>
                <svg class="meter-axis" role="group" aria-label={texts::FLAGS}>
                    if raised.is_empty() && low.is_empty() { <text class="hint" y="1.9em">{ texts::FLAGS_APPEAR_HERE }</text> }
                    <g aria-hidden="true">{ for ticks.into_iter().map(tick) }</g>
                    { for raised.into_iter().chain(low).map(|one| flag(one.clone(), one.crowding(&flags))) }
                </svg>
                { for meters.map(draw_meter) }
                if offers_play { { play_offer(handle) } }
            </div>
            <p class="unseen" aria-live="polite" data-meters-spoken="">{ spoken }</p>
        </section>
    }
}

fn play_offer(handle: &Handle) -> Html {
    let onclick = handle.to(To::A).press(|lab, _| {
        lab.workspace.clock.toggle_play();
        // This button disappears, so the keyboard's focus needs a new place.
        lab.workspace.out.push(Effect::Show("play"));
    });
    html! {
        <p class="meters-paused">
            <span>{ texts::PAUSED }</span>
            <button type="button" data-control="meters-play" {onclick}>{ icon(Icon::PLAY) }{ texts::PLAY }</button>
        </p>
    }
}

fn percent(value: f64) -> String {
    format!("{value:.1}%")
}

fn flag(Flag { x, title, label, is_election, is_raised }: Flag, crowding: Option<&'static str>) -> Html {
    let em = |value: f64| format!("{value:.2}em");
    let (width, top) = (text_width(&label, 1.0) + 0.8, if is_raised { 0.0 } else { 1.45 });
    let left = -width * x / 100.0;
    html! {
        <svg class={classes!(if is_election { "election" } else { "gesture" }, crowding)} x={percent(x)} role="img" data-flag={title.clone()}>
            <title>{ title }</title>
            <line y1={em(top)} y2="3.1em" />
            if !label.is_empty() {
                <rect x={em(left)} y={em(top)} width={em(width)} height="1.35em" rx="2" />
                <text x={em(left + width / 2.0)} y={em(top + 1.0)}>{ label }</text>
            }
        </svg>
    }
}

fn explain(handle: &Handle, (side, subject): (Side, Subject)) {
    handle
        .to(if side == Side::A { To::A } else { To::B })
        .act(move |lab, side| lab.why.open(&mut lab.workspace, side, subject));
}

/// A number, with `data-*` attributes for its metric and its time window.
fn number(tag: &'static str, number: &Number, role: &'static str) -> Html {
    let is_metric = !number.metric.is_empty();
    let hook = |value: String| is_metric.then_some(value);
    html! {
        <@{tag} translate={translate_unless_number(&number.text)} class={number.tone} data-metric={hook(number.metric.clone())} data-window={role}
            data-value={number.value().map(|value| value.to_string())}
            data-from-ns={hook(number.window.from.0.to_string())} data-to-ns={hook(number.window.to.0.to_string())}>{ number.text.clone() }</@>
    }
}

/// A meter's large number, or the latencies of writes and of reads. Writes come first, because scripts take the first number.
fn numbers(meter: &Meter, is_comparing: bool, handle: &Handle) -> Html {
    let [name, ..] = meter.kind.words();
    let of = |Headline { number: now, other, status, why, .. }: &Headline, suffix: &str| {
        html! {
            <>
                if let Some((other, label)) = other {
                    <span class={if is_comparing { classes!("meter-now", other.tone) } else { "meter-before".into() }}>
                        <small>{ label.clone() }</small>{ number("b", other, "before") }if is_comparing { <i>{ other.unit }</i> }
                    </span>
                    if !is_comparing { <span class="meter-arrow">{ "→" }</span> }
                } else if !status.is_empty() { <small class="meter-status">{ *status }</small> }
                <span class={classes!("meter-now", now.tone)}>
                    if other.is_some() { <small>{ *status }</small> }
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
    let Some(reads) = &meter.reads else {
        return html! { <p class="meter-numbers" data-latency={hook(&meter.headline)}>{ of(&meter.headline, "") }</p> };
    };
    let part = |((headline, caption), suffix): ((&Headline, &'static str), &str)| {
        html! {
            <p class={classes!("meter-part", headline.is_measuring.then_some("measuring"))} data-latency={hook(headline)}>
                <small class="meter-caption">{ caption }</small>{ of(headline, suffix) }
            </p>
        }
    };
    html! {
        <div class={classes!("meter-numbers", "meter-pair", (reads.status == meter.headline.status).then_some("one-status"))}>
            { for meter.parts().zip(["", "-reads"]).map(part) }
        </div>
    }
}

/// `rows` is the markup for shards, and whether it replaces the strip.
fn meter(
    rows: Option<(Html, bool)>,
    meter: Meter,
    axis: Window,
    counts: &[Count],
    is_comparing: bool,
    handle: &Handle,
) -> Html {
    let (numbers, is_plain) = (numbers(&meter, is_comparing, handle), meter.has_plain_subtitle());
    let is_measuring = meter.parts().all(|(headline, _)| headline.is_measuring);
    let length = |(Headline { number, other, .. }, _): (&Headline, &str)| {
        number.text.chars().count() + other.as_ref().map_or(0, |(other, _)| other.text.chars().count())
    };
    let is_long = meter.parts().map(length).sum::<usize>() > 7;
    let Meter { kind, title, subtitle, headline: Headline { warning, .. }, strip, .. } = meter;
    let [name, ..] = kind.words();
    let count = |count: &Count| {
        let why = (count.side, count.why);
        html! {
            <button type="button" class="meter-count" title={texts::WHY} data-metric={count.metric} data-window="meter"
                data-value={count.count.to_string()} onclick={handle.listen(move |handle, _| explain(handle, why))}>
                if is_comparing { { count.side.letter() }{ ": " } }{ count.text.clone() }<span>{ texts::SO_FAR }</span>
            </button>
        }
    };
    let counts = if kind == Kind::Consistency { counts } else { &[] };
    let warns = !(warning.is_empty() && counts.is_empty());
    let is_uneventful = kind == Kind::Consistency && !strip.has_marks();
    let (rows, replaces_strip) = rows.unwrap_or_default();
    html! {
        <div class={classes!("meter", is_measuring.then_some("measuring"), is_long.then_some("long"), warns.then_some("warns"), is_uneventful.then_some("uneventful"))} data-meter={name}>
            <h2>{ title }</h2>
            <p class={classes!("meter-subtitle", is_plain.then_some("brief"))}>{ subtitle }</p>
            { numbers }
            if !strip.by_client.is_empty() { <p hidden=true>{ for strip.by_client.iter().map(|one| number("span", one, "client")) }</p> }
            <p class="meter-warning">{ warning }{ for counts.iter().map(count) }</p>
            { rows }
            if !replaces_strip { { self::strip(strip, kind, axis, handle) } }
            if kind == Kind::Throughput { { for SHARDING.get().map(|code| (code.capacity_offer)(handle)) } }
        </div>
    }
}

fn strip(strip: Strip, kind: Kind, axis: Window, handle: &Handle) -> Html {
    let label = |Label { y, name, number: value }: &Label| {
        html! {
            <text class="label" x="100%" dx="0.4em" y={percent(*y)}>{ name.clone() }{ " " }{ for value.iter().map(|value| number("tspan", value, "client")) }</text>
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
        handle.act(move |lab, _| lab.follow_request(Choice::Nearest(point)));
    });
    html! {
        <svg class={classes!("meter-strip", (strip.labels.len() > 4).then_some("dense"))} aria-hidden="true">
            <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                { for strip.paths.iter().map(|(class, d)| html! { <path class={*class} d={d.clone()} /> }) }
            </svg>
            { for strip.notes.iter().map(|(x, y, class, text)| html! {
                <text class={*class} x={percent(*x)} dx="0.25em" y={percent(*y)}>{ text.clone() }</text>
            }) }
            { for strip.labels.iter().map(label) }
            if strip.has_marks() || handle.read().workspace.can_follow_requests() { <rect class="marks" width="100%" height="100%" {onclick} /> }
        </svg>
    }
}
