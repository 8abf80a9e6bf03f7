//! The table of a CRDT's merge, in place of the strip.

use netsplit_lab::explain::watch::merge::MergeTable;
use netsplit_lab::state::run::values::ValueTile;

use crate::state::widgets::prelude::*;

pub(crate) fn view(MergeTable { title, heading, columns, joint, rows }: &MergeTable) -> Html {
    let row = |(label, cells, value): &(String, Vec<ValueTile>, String)| {
        let cell = |(index, tile): (usize, &ValueTile)| {
            html! { <td data-joint={(index > 0).then_some(*joint)}><b class={tile.look.id()}>{ tile.text.clone() }</b></td> }
        };
        html! { <tr><th scope="row">{ label.clone() }</th>{ for cells.iter().enumerate().map(cell) }<td data-joint="=">{ value.clone() }</td></tr> }
    };
    html! {
        <table class="merge" data-merge="">
            <caption>{ title.clone() }</caption>
            <thead>
                <tr><td /><th colspan={columns.len().to_string()}>{ *heading }</th><td /></tr>
                <tr><td />{ for columns.iter().filter(|name| !name.is_empty()).map(|name| html! { <th scope="col">{ name.clone() }</th> }) }<td /></tr>
            </thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
}
