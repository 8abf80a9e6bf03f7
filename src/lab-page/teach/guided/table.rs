//! A guided scene's table. Its cells fill in as the beats are played.

use netsplit_content::Scene;
use netsplit_content::cluster::Guide;
use netsplit_content::cluster::table::{Row, Table};
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::template::render;

use crate::state::widgets::prelude::*;

pub(super) fn view(table: &Table, scene: &Scene, guide: &Guide) -> Html {
    let dialogue = guide.dialogue(scene);
    let value = |measure: &Measure| guide.is_settled(scene, measure).then(|| (dialogue.measured)(measure))?;
    let row = |(place, row): (usize, &Row)| {
        let marks = table.marks_in(place, &|measure| value(measure)?.number());
        let cell = |(column, text): (usize, &String)| {
            let text: String = render(text, &value).into_iter().map(|phrase| phrase.text).collect();
            let marks = marks.iter().filter(|_| column + 1 == row.cells.len());
            html! {
                <@{if column == 0 { "th" } else { "td" }} data-text={text.clone()}>
                    { text }{ for marks.map(|mark| html! { <mark>{ (*mark).to_owned() }</mark> }) }
                </@>
            }
        };
        html! { <tr>{ for row.cells.iter().enumerate().map(cell) }</tr> }
    };
    html! {
        <table class="scene-table">
            <caption>{ table.title.clone() }</caption>
            <thead><tr>{ for table.columns.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }</tr></thead>
            <tbody>{ for table.rows.iter().enumerate().map(row) }</tbody>
        </table>
    }
}
