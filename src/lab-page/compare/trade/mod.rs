//! The view of two designs, and the trade button with its small line.

mod texts;

use netsplit_lab::compare::trade::offer::Offer;
use netsplit_lab::compare::trade::table::{Cell, Row, Table};
use netsplit_lab::compare::trade::two_designs::{self, TwoDesigns};
use netsplit_lab::results::status::Tone;
use netsplit_lab::state::page::site_address;
use netsplit_lab::state::views::Kind;

use super::pin::{controls, switches};
use crate::results::buttons::Buttons;
use crate::results::meters::list;
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;
use crate::state::widgets::translate_unless_number;

/// The values of `data-design`.
pub(crate) const DESIGNS: [&str; 2] = ["previous", "current"];

/// With the tools, the meters also have the pinned slider and the trade button.
pub(crate) static METERS: ViewCode =
    ViewCode { controls, ..ViewCode::new(Kind::Meters, Column::BelowHeadline { body: list::body, buttons }) };

pub(crate) static TABLE: ViewCode = ViewCode {
    class: |lab| lab.works.get::<TwoDesigns>()?.is_filled().then_some("with-designs"),
    controls,
    ..ViewCode::new(Kind::Table, Column::BelowHeadline { body, buttons })
};

/// The meters stay until the first designs have been measured.
fn body(handle: &Handle, tone: Tone) -> Html {
    let table = handle.look(|lab, _| lab.works.get::<TwoDesigns>()?.table(&lab.workspace));
    let Some(table) = table else { return list::body(handle, tone) };
    let onclose = handle.press(|lab, _| two_designs::close(&mut lab.workspace));
    list::below_moves(handle, html! { <DesignsTable {table} {onclose} /> })
}

fn buttons(handle: &Handle, buttons: Buttons) -> Html {
    let trade = &handle.read().compare.trade;
    let button =
        |offer| trade_button(offer, trade.offer().is_some(), handle.press(|lab, _| lab.accept_trade()));
    Buttons { switches: switches(handle), offer: trade.offer().or(trade.accepted()).map(button), ..buttons }
        .row()
}

fn trade_button(offer: &Offer, is_ready: bool, onclick: Callback<MouseEvent>) -> Html {
    // A disabled button would lose the keyboard's focus.
    html! {
        <>
            <button type="button" class="pill main offer" data-control={is_ready.then_some(offer.control)} aria-disabled={(!is_ready).then_some("true")}
                aria-describedby="trade-details" {onclick}>{ offer.label.clone() }</button>
            <p id="trade-details" data-trade-details="">{ offer.details.clone() }</p>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    onclose: Callback<MouseEvent>,
    table: Table,
}

#[component]
fn DesignsTable(Props { onclose, table }: &Props) -> Html {
    let Table { caption, designs, rows, is_counting, is_outdated, choice, .. } = table.clone();
    let heading =
        |(name, design): (String, &'static str)| html! { <th scope="col" data-design={design}>{ name }</th> };
    html! {
        <section class="designs" aria-label={texts::BOTH_DESIGNS}>
            <table aria-busy={is_outdated.then_some("true")} data-designs={if is_counting || is_outdated { "counting" } else { "final" }}>
                <thead><tr>
                    <td>{ button(Icon::CLOSE, texts::CLOSE, "designs-close", false, onclose.clone()) }<span>{ caption }</span></td>
                    { for designs.into_iter().zip(DESIGNS).map(heading) }
                </tr></thead>
                <tbody>{ for rows.into_iter().map(row) }</tbody>
            </table>
            if let Some(id) = choice {
                <a data-control="choice" href={site_address(&format!("examples/{id}/"))} target="_blank">{ texts::WHEN_TO_CHOOSE }</a>
            }
        </section>
    }
}

pub(crate) fn row(Row { id, title, subtitle, cells, is_different }: Row) -> Html {
    let cell = |(Cell { value, text, unit, note, tone }, design): (Cell, &'static str)| {
        html! {
            <td class={tone.class()} data-design={design} data-value={value.map(|value| value.to_string())}>
                <b translate={translate_unless_number(&text)}>{ text.clone() }</b><i>{ unit }</i>{ " " }<small>{ note }</small>
            </td>
        }
    };
    html! { <tr key={id} class={(!is_different).then_some("same")} data-total={id}><th scope="row">{ title }{ " " }<small>{ subtitle }</small></th>{ for cells.into_iter().zip(DESIGNS).map(cell) }</tr> }
}
