//! The year: its slider below the map, and its table, cards and button in the column.

mod texts;

use std::fmt::Write;

use netsplit_lab::compare::trade::table::{Cell, Row};
use netsplit_lab::compare::year::view::{Button, Card, Table};
use netsplit_lab::compare::year::{self, UPTIMES};

use super::trade::{DESIGNS, row};
use crate::state::widgets::fields::typed;
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;

const DAYS: u32 = 365;
const DAYS_PER_ROW: u32 = 25;
/// A card with more nodes has no room for their marks.
const MOST_MARKS: usize = 4;

pub(crate) fn slider(handle: &Handle) -> Html {
    let lab = handle.read();
    let position = lab.page().year.unwrap_or(0);
    let percent = texts::percent(UPTIMES[position].0);
    html! {
        <>
            <label class="pinned-name" for="uptime">{ texts::EACH_NODE_IS_UP }</label>
            { typed(html! {
                <input type="range" id="uptime" data-control="uptime" min="0" max={(UPTIMES.len() - 1).to_string()}
                    value={position.to_string()} aria-valuetext={format!("{percent} {}", texts::OF_THE_TIME)}
                    oninput={handle.enter(|lab, _, position| year::choose_uptime(&mut lab.workspace, &position))} />
            }) }
            <span class="pinned-value uptime" aria-hidden="true"><b translate="no">{ percent }</b>{ " " }<span>{ texts::OF_THE_TIME }</span></span>
            // An embed or a slide has no button to open it again.
            if lab.page().has_tools() {
                <button type="button" class="text map-link" data-control="close-year"
                    onclick={handle.press(|lab, _| year::close(&mut lab.workspace))}>{ texts::CLOSE }</button>
            }
        </>
    }
}

#[component]
pub(crate) fn YearColumn(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let table = lab.compare.year.table(&lab.workspace).map(|one| table(one, lab, handle));
    let offer = |Button { is_ready, details }| {
        // A disabled button would lose the keyboard's focus.
        html! {
            <>
                <button type="button" class="pill main offer" data-control={is_ready.then_some("stay-up-longer")}
                    aria-disabled={(!is_ready).then_some("true")} aria-describedby="year-details"
                    onclick={handle.press(|lab, _| lab.compare.year.accept(&mut lab.workspace))}>{ texts::STAY_UP_LONGER }</button>
                <p id="year-details" data-year-details="">{ details }</p>
            </>
        }
    };
    html! {
        <>
            <section class="designs year" aria-label={texts::ONE_YEAR}>{ table.unwrap_or_default() }</section>
            <div class="actions">{ lab.compare.year.button(&lab.workspace).map(offer).unwrap_or_default() }</div>
        </>
    }
}

fn table(
    Table { designs, days, writes, rows, cards, notes, is_final }: Table,
    lab: &Lab,
    handle: &Handle,
) -> Html {
    let heading = |([name, need], design): ([String; 2], &'static str)| {
        html! { <th scope="col" data-design={design}>{ name.replace(" = ", "\u{a0}=\u{a0}") }{ " " }<small>{ need }</small></th> }
    };
    let close = || {
        button(
            Icon::CLOSE,
            texts::CLOSE_THE_YEAR,
            "year-close",
            false,
            handle.press(|lab, _| year::close(&mut lab.workspace)),
        )
    };
    let preview = lab.compare.year.preview_caption().zip(lab.preview_progress());
    html! {
        <>
            <table data-year={if is_final { "final" } else { "counting" }}>
                <thead><tr>
                    <td>{ for lab.page().has_tools().then(close) }<span>{ texts::ONE_YEAR }</span></td>
                    { for designs.into_iter().zip(DESIGNS).map(heading) }
                </tr></thead>
                <tbody>{ writes_row(writes, days) }<>{ for rows.into_iter().map(row) }</></tbody>
            </table>
            if let Some((caption, progress)) = preview {
                <p class="year-hint" data-preview="">{ caption }<progress value={format!("{progress:.2}")} aria-label={texts::PROGRESS} /></p>
            } else { <p class="year-hint">{ texts::CARDS }</p> }
            <div class="year-cards">{ for cards.into_iter().map(|one| card(one, handle)) }</div>
            <p class="year-notes">{ notes.join(" ") }</p>
        </>
    }
}

fn writes_row(Row { id, title, subtitle, cells, .. }: Row, days: [f64; 2]) -> Html {
    let cell = |((Cell { value, text, note, tone, .. }, days), design): ((Cell, f64), &'static str)| {
        html! {
            <td class={tone.class()} data-design={design} data-value={value.map(|value| value.to_string())}>
                <svg class="days" viewBox={format!("0 0 {DAYS_PER_ROW} {}", DAYS.div_ceil(DAYS_PER_ROW))} aria-hidden="true">
                    <path class="up" d={squares(DAYS.into())} /><path class="down" d={squares(days)} />
                </svg>
                <b>{ text }</b>{ " " }<small>{ note }</small>
            </td>
        }
    };
    html! { <tr data-total={id}><th scope="row">{ title }{ " " }<small>{ subtitle }</small></th>{ for cells.into_iter().zip(days).zip(DESIGNS).map(cell) }</tr> }
}

/// A path with a square for each day. A part of a day is a narrower one.
fn squares(days: f64) -> String {
    let mut path = String::new();
    for day in (0..DAYS).take_while(|day| f64::from(*day) < days) {
        let width = 0.85 * (days - f64::from(day)).min(1.0);
        // Writing to a string can't fail.
        let _ = write!(path, "M{} {}h{width:.2}v.85h-{width:.2}z", day % DAYS_PER_ROW, day / DAYS_PER_ROW);
    }
    path
}

fn card(
    Card { down, nodes, heading, time, failed, result, before, is_watched }: Card,
    handle: &Handle,
) -> Html {
    let mark = |node| {
        if node + down < nodes {
            html! { <i class="up">{ "✓" }</i> }
        } else {
            html! { <i class="down">{ "✕" }</i> }
        }
    };
    let class = (failed > 0.0).then_some(if failed < 1.0 { "partly" } else { "fails" });
    html! {
        <button key={down} type="button" {class} data-down={down.to_string()} aria-pressed={is_watched.to_string()}
            title={if is_watched { texts::SHOW_OWN_RUN } else { texts::WATCH }}
            onclick={handle.press(move |lab, _| lab.compare.year.watch((!is_watched).then_some(down)))}>
            if nodes <= MOST_MARKS { <span class="marks" aria-hidden="true">{ for (0..nodes).map(mark) }</span> }
            <span>{ heading }</span>{ " " }<b>{ time }</b>{ " " }<em>{ result }</em>
            if let Some(before) = before { { " " }<small>{ before }</small> }
        </button>
    }
}
