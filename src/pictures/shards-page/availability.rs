//! Draws the availability of each shard over time: its letter, its bands and its reading.
//!
//! The bands take the width of the list, so that they line up with a time axis above it. The letters and the readings lie outside.

use netsplit_geometry::css_percent;
use netsplit_shards::headline::Tone;
use netsplit_shards::health::Condition;
use netsplit_shards::health::rows::{Band, Look, Note, Row};
use netsplit_sim::ids::Key;
use yew::prelude::*;

/// `lines` are the positions of markers, in percent. `explain` is called with a key of the unhealthy shard whose row was clicked.
pub fn view(rows: &[Row], lines: &[f64], explain: &Callback<Key>) -> Html {
    let lines: Vec<String> = lines.iter().map(|x| format!("M{x:.1} 0V1")).collect();
    html! {
        <div class="shard-rows">
            <ul>{ for rows.iter().map(|one| row(one, explain)) }</ul>
            <svg class="markers" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true"><path d={lines.concat()} /></svg>
        </div>
    }
}

fn row(row: &Row, explain: &Callback<Key>) -> Html {
    let condition = match row.condition {
        Condition::Working => "working",
        Condition::AtRisk => "at-risk",
        Condition::Partial => "partial",
        Condition::Unavailable => "unavailable",
    };
    let tone = match row.tone {
        Tone::Bad => "bad",
        Tone::AtRisk => "at-risk",
        Tone::Plain | Tone::Good => "plain",
    };
    let note = |note: &Note| {
        html! { <text class={note.is_on_outage.then_some("on-outage")} x={css_percent(note.x)} dx="0.3em" y="50%">{ note.text.clone() }</text> }
    };
    let onclick = row.key.filter(|_| row.condition != Condition::Working).map(|key| {
        let explain = explain.clone();
        Callback::from(move |_: MouseEvent| explain.emit(key))
    });
    html! {
        <li data-availability={row.label.clone()} data-condition={condition}>
            <div aria-hidden="true">
                if !row.label.is_empty() { <b class={row.colour.class()}>{ row.label.clone() }</b> }
                <svg viewBox="0 0 100 1" preserveAspectRatio="none">{ for paths(&row.bands) }</svg>
                <svg class="notes">{ for row.notes.iter().map(note) }</svg>
                <span class={tone}>{ row.reading.clone() }</span>
            </div>
            if let Some(onclick) = onclick {
                <button type="button" data-control="why-shard" aria-label={row.spoken.clone()} title={row.spoken.clone()} {onclick} />
            } else {
                <p class="unseen">{ row.spoken.clone() }</p>
            }
        </li>
    }
}

/// One path for each look, from back to front.
fn paths(bands: &[Band]) -> impl Iterator<Item = Html> {
    let looks = [
        (Look::Working, "working"),
        (Look::AtRisk, "at-risk"),
        (Look::Repair, "repair"),
        (Look::Partial, "partial"),
        (Look::Failures, "failures"),
        (Look::Unavailable, "unavailable"),
    ];
    looks.into_iter().map(move |(look, class)| {
        let outline =
            |band: &Band| format!("M{:.2} 0h{:.2}v{:.2}H{:.2}z", band.x, band.width, band.height, band.x);
        let outlines: Vec<String> = bands.iter().filter(|band| band.look == look).map(outline).collect();
        html! { <path {class} d={outlines.concat()} /> }
    })
}
