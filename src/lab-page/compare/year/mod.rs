//! The year: its assumptions below the map, and its table, cards and button in the column.

mod texts;

use std::fmt::Write;

use netsplit_lab::compare::trade::table::{Cell, Row};
use netsplit_lab::compare::year::view::{Button, Card, Table};
use netsplit_lab::compare::year::{self, Assumption, Year};
use netsplit_lab::results::status::Tone;
use netsplit_lab::state::views::{Kind, REPAIRS, SITE_UPTIMES, UPTIMES, YearChoice};

use super::trade::{DESIGNS, row};
use crate::results::buttons::Buttons;
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::fields::{entered, typed};
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

const DAYS: u32 = 365;
const DAYS_PER_ROW: u32 = 25;
/// A card with more nodes has no room for their marks.
const MOST_MARKS: usize = 4;

pub(crate) static YEAR: ViewCode = ViewCode {
    class: |_| Some("with-year"),
    controls,
    ..ViewCode::new(Kind::Year, Column::BelowHeadline { body, buttons })
};

/// An embed or a slide has no button to open the year again.
fn onclose(handle: &Handle) -> Option<Callback<MouseEvent>> {
    handle.read().page().has_tools().then(|| handle.press(|lab, _| year::close(&mut lab.workspace)))
}

/// Under an explanation, the slider would change nothing that can be seen.
fn controls(handle: &Handle) -> Option<Html> {
    let lab = handle.read();
    let choice = lab.workspace.views.year().filter(|_| lab.workspace.views.explanation().is_none())?;
    let onchoose = handle.on(|lab, _, (assumption, position): (Assumption, String)| {
        year::assume(&mut lab.workspace, assumption, &position);
    });
    let onmove = onchoose.reform(|position| (Assumption::Uptime, position));
    Some(
        html! { <>{ slider(choice.uptime, &onmove, onclose(handle)) }{ assumptions(choice, lab.run(Side::A).has_sites(), &onchoose) }</> },
    )
}

fn body(handle: &Handle, _: Tone) -> Html {
    let lab = handle.read();
    let year = lab.works.get::<Year>();
    let table = year.and_then(|year| year.table(&lab.workspace));
    let preview = year.and_then(|year| year.preview_caption(&lab.workspace)).zip(lab.preview_progress());
    let onwatch = handle.on(|lab, _, down| lab.workspace.choose_preview(down));
    html! { <YearColumn {table} {preview} {onwatch} onclose={onclose(handle)} /> }
}

/// The run's own buttons are about its faults, which the year leaves out.
fn buttons(handle: &Handle, _: Buttons) -> Html {
    let lab = handle.read();
    let button = lab.works.get::<Year>().and_then(|year| year.button(&lab.workspace));
    let onclick = handle.press(|lab, _| lab.with_work(Year::accept));
    html! { <div class="actions">{ for button.map(|button| offer(button, onclick)) }</div> }
}

fn slider(position: usize, onmove: &Callback<String>, onclose: Option<Callback<MouseEvent>>) -> Html {
    let percent = texts::percent(UPTIMES[position].0);
    html! {
        <>
            <label class="pinned-name" for="uptime">{ texts::EACH_NODE_IS_UP }</label>
            { typed(html! {
                <input type="range" id="uptime" data-control="uptime" min="0" max={(UPTIMES.len() - 1).to_string()}
                    value={position.to_string()} aria-valuetext={format!("{percent} {}", texts::OF_THE_TIME)}
                    oninput={entered(onmove)} />
            }) }
            <span class="pinned-value uptime" aria-hidden="true"><b translate="no">{ percent }</b>{ " " }<span>{ texts::OF_THE_TIME }</span></span>
            if let Some(onclick) = onclose {
                <button type="button" class="text map-link" data-control="close-year" {onclick}>{ texts::CLOSE }</button>
            }
        </>
    }
}

fn assumptions(choice: &YearChoice, has_sites: bool, onchoose: &Callback<(Assumption, String)>) -> Html {
    let select = |assumption, control: &'static str, name: &'static str, chosen: usize, labels: &[String]| {
        let choices =
            labels.iter().enumerate().map(|(position, label)| (position.to_string(), label.clone()));
        let onchange = entered(&onchoose.reform(move |position| (assumption, position)));
        html! {
            <label>{ name }{ " " }<select data-control={control} {onchange}>{ options(choices, &chosen.to_string()) }</select></label>
        }
    };
    let uptimes = SITE_UPTIMES
        .map(|(percent, up)| if up < 1.0 { texts::percent(percent) } else { texts::ALWAYS.to_owned() });
    let repairs: [_; REPAIRS.len()] =
        [texts::TEN_MINUTES, texts::AN_HOUR, texts::A_DAY, texts::A_WEEK].map(str::to_owned);
    html! {
        <div class="year-assumptions">
            if has_sites { { select(Assumption::SiteUptime, "site-uptime", texts::EACH_SITE_IS_UP, choice.site_uptime, &uptimes) } }
            { select(Assumption::Repair, "repair", texts::A_REPAIR_TAKES, choice.repair, &repairs) }
        </div>
    }
}

fn offer(Button { is_ready, details }: Button, onclick: Callback<MouseEvent>) -> Html {
    // A disabled button would lose the keyboard's focus.
    html! {
        <>
            <button type="button" class="pill main offer" data-control={is_ready.then_some("stay-up-longer")}
                aria-disabled={(!is_ready).then_some("true")} aria-describedby="year-details" {onclick}>{ texts::STAY_UP_LONGER }</button>
            <p id="year-details" data-year-details="">{ details }</p>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    /// It gets a card's number of failed nodes, or `None` for the user's own run.
    onwatch: Callback<Option<usize>>,
    onclose: Option<Callback<MouseEvent>>,
    /// `None` until both designs have a figure.
    table: Option<Table>,
    /// The caption of the card that plays on the map, and the fraction that has been played.
    preview: Option<(String, f64)>,
}

#[component]
fn YearColumn(props: &Props) -> Html {
    html! { <section class="designs year" aria-label={texts::ONE_YEAR}>{ props.table.clone().map(|one| table(one, props)).unwrap_or_default() }</section> }
}

fn table(
    Table { designs, days, writes, rows, cards, notes, is_final }: Table,
    Props { onwatch, onclose, preview, .. }: &Props,
) -> Html {
    let heading = |([name, need], design): ([String; 2], &'static str)| {
        html! { <th scope="col" data-design={design}>{ name.replace(" = ", "\u{a0}=\u{a0}") }{ " " }<small>{ need }</small></th> }
    };
    let close = |onclick| button(Icon::CLOSE, texts::CLOSE_THE_YEAR, "year-close", false, onclick);
    html! {
        <>
            <table data-year={if is_final { "final" } else { "counting" }}>
                <thead><tr>
                    <td>{ for onclose.clone().map(close) }<span>{ texts::ONE_YEAR }</span></td>
                    { for designs.into_iter().zip(DESIGNS).map(heading) }
                </tr></thead>
                <tbody>{ writes_row(writes, days) }<>{ for rows.into_iter().map(row) }</></tbody>
            </table>
            if let Some((caption, progress)) = preview {
                <p class="year-hint" data-preview="">{ caption }<progress value={format!("{progress:.2}")} aria-label={texts::PROGRESS} /></p>
            } else { <p class="year-hint">{ texts::CARDS }</p> }
            <div class="year-cards">{ for cards.into_iter().map(|one| card(one, onwatch)) }</div>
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
    Card { down, nodes, heading, time, failed, result, cause, before, is_watched }: Card,
    onwatch: &Callback<Option<usize>>,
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
            onclick={onwatch.reform(move |_| (!is_watched).then_some(down))}>
            if nodes <= MOST_MARKS { <span class="marks" aria-hidden="true">{ for (0..nodes).map(mark) }</span> }
            <span>{ heading }</span>{ " " }<b>{ time }</b>{ " " }<em>{ result }</em>
            if let Some(note) = cause.map(str::to_owned).or(before) { { " " }<small>{ note }</small> }
        </button>
    }
}
