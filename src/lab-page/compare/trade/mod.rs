//! The trade button with its small line, and the table of two designs.

mod texts;

use netsplit_lab::compare::trade::table::{Cell, Row, Table};
use netsplit_lab::state::page::site_address;

use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;
use crate::state::widgets::translate_unless_number;

/// The values of `data-design`.
pub(crate) const DESIGNS: [&str; 2] = ["previous", "current"];

#[component]
pub(crate) fn TradeButton(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let is_ready = lab.compare.trade.offer().is_some();
    let Some(offer) = lab.compare.trade.offer().or(lab.compare.trade.accepted()) else {
        return Html::default();
    };
    // A disabled button would lose the keyboard's focus.
    html! {
        <>
            <button type="button" class="pill main offer" data-control={is_ready.then_some(offer.control)} aria-disabled={(!is_ready).then_some("true")}
                aria-describedby="trade-details" onclick={handle.press(|lab, _| lab.accept_trade())}>{ offer.label.clone() }</button>
            <p id="trade-details" data-trade-details="">{ offer.details.clone() }</p>
        </>
    }
}

#[component]
pub(crate) fn DesignsTable(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let Some(Table { caption, designs, rows, is_counting, is_outdated, choice, .. }) =
        lab.compare.trade.table(lab.run(Side::A))
    else {
        return Html::default();
    };
    let heading =
        |(name, design): (String, &'static str)| html! { <th scope="col" data-design={design}>{ name }</th> };
    html! {
        <section class="designs" aria-label={texts::BOTH_DESIGNS}>
            <table aria-busy={is_outdated.then_some("true")} data-designs={if is_counting || is_outdated { "counting" } else { "final" }}>
                <thead><tr>
                    <td>{ button(Icon::CLOSE, texts::CLOSE, "designs-close", false, handle.press(|lab, _| lab.compare.trade.close_table(&mut lab.workspace))) }<span>{ caption }</span></td>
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
