//! Draws the meters “Keys that move” and “Copied so far”.

mod texts;

use netsplit_geometry::css_percent;
use netsplit_shards::moves::{DOTTED_KEYS, Meters, Tally};
use netsplit_shards::names::Colour;
use yew::prelude::*;

/// With more keys to copy than this, their bar has no segments.
const SEGMENTS: usize = 24;

pub fn view(meters: &Meters) -> Html {
    let Meters { keys, copied, to_copy, .. } = *meters;
    html! {
        <section class={classes!("move-meters", meters.colour.map(Colour::class))} aria-label={texts::KEYS_THAT_MOVE}>
            if let Some(own) = meters.schemes.first() {
                <div class="move-meter" data-meter="keys-moved">
                    { head(texts::KEYS_THAT_MOVE, &meters.occasion, meters.is_one_run.then_some((own.moved, keys))) }
                    { meters.schemes.iter().map(tally).collect::<Html>() }
                </div>
            }
            if to_copy > 0 {
                <div class="move-meter" data-meter="keys-copied">
                    { head(texts::COPIED_SO_FAR, &meters.meanwhile, Some((copied, to_copy))) }
                    { bar(copied, to_copy) }
                </div>
            }
        </section>
    }
}

fn head(title: &'static str, subtitle: &str, count: Option<(usize, usize)>) -> Html {
    html! {
        <>
            <h2>{ title }</h2>
            if let Some((count, all)) = count { <p class="move-count"><b>{ count }</b>{ texts::of(all) }</p> }
            <p class="move-subtitle">{ subtitle.to_owned() }</p>
        </>
    }
}

fn tally(Tally { scheme, moved, keys }: &Tally) -> Html {
    let dot = |index: usize| html! { <circle class={filled(index < *moved)} cx={(10 * index + 5).to_string()} cy="5" r="4.3" /> };
    html! {
        <div class="move-tally">
            <p>{ scheme.clone() }<span><b>{ *moved }</b>{ format!(" ({:.0}%)", 100.0 * *moved as f64 / *keys as f64) }</span></p>
            if *keys > DOTTED_KEYS { { bar(*moved, *keys) } } else {
                <svg viewBox={format!("0 0 {} 10", 10 * keys)} preserveAspectRatio="xMinYMid" aria-hidden="true">{ (0..*keys).map(dot).collect::<Html>() }</svg>
            }
        </div>
    }
}

fn filled(is_filled: bool) -> &'static str {
    if is_filled { "filled" } else { "empty" }
}

fn bar(count: usize, all: usize) -> Html {
    let length = |keys: usize| css_percent(100.0 * keys as f64 / all as f64);
    let part = |from: usize, keys: usize| {
        html! { <rect class={filled(from < count)} x={length(from)} width={length(keys)} height="100%" rx="3" /> }
    };
    html! {
        <svg aria-hidden="true">
            if all > SEGMENTS { { part(0, count) }{ part(count, all - count) } } else { { (0..all).map(|key| part(key, 1)).collect::<Html>() } }
        </svg>
    }
}
