//! The column beside a scene's map: a headline, one meter or the table of two designs, and the button that leads on.

use netsplit_content::cluster::Guide;
use netsplit_content::dialogue::Dialogue;
use netsplit_content::scene::Cue;
use netsplit_content::{Press, Scene};
use netsplit_lab::compare::trade::table::Row;
use netsplit_lab::state::geometry::{Point, Rect};
use netsplit_lab::state::page::site_address;
use netsplit_lab::state::run::values::Chair;
use netsplit_lab::teach::guided::column::{Reading, reading};

use super::{part, texts};
use crate::compare::trade::{DESIGNS, row};
use crate::map::background::card;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{circle, path, text};
use crate::state::widgets::translate_unless_number;
use crate::state::widgets::value_tile::chair;

/// The label and the small line of the next beat's button, if that button belongs in the column.
pub(super) fn offer<'a>(dialogue: &Dialogue<'a>) -> Option<(&'a str, &'a str)> {
    let next =
        dialogue.scene.beats.get(dialogue.beat + 1).filter(|next| dialogue.ended && next.ask.is_empty())?;
    let Cue::Press(label) = &next.cue else { return None };
    Some((label.as_str(), next.column.as_ref()?.offer.as_str())).filter(|(_, details)| !details.is_empty())
}

pub(super) fn leads_to_lab(dialogue: &Dialogue<'_>) -> bool {
    dialogue.current_beat().column.as_ref().is_some_and(|column| column.lab.is_some())
}

pub(super) fn view(lab: &Lab, scene: &Scene, guide: &Guide, handle: &Handle) -> Html {
    let (dialogue, run) = (guide.dialogue(scene), lab.run(Side::A));
    let column = dialogue.current_beat().column.as_ref().filter(|_| dialogue.ended);
    let reading = reading(scene, guide);
    let tone = match &reading {
        Some(Reading::Meter { row, .. }) => row.cells[1].tone.class(),
        Some(Reading::Table { rows, .. }) => rows
            .iter()
            .find(|row| row.cells[1].value > Some(0.0))
            .map_or("good", |row| row.cells[1].tone.class()),
        None => "good",
    };
    let headline = column.filter(|column| !column.headline.is_empty()).map(|column| {
        let (lead, cause) = column
            .headline
            .split_at(column.headline.find(", ").map_or(column.headline.len(), |comma| comma + 1));
        html! { <p class={classes!("scene-headline", tone)}><strong>{ lead }</strong>{ cause }</p> }
    });
    // A phone has no room for a headline above these.
    let is_full = matches!(reading, Some(Reading::Table { .. })) || leads_to_lab(&dialogue);
    let seat = run.session.scenario().seat.filter(|_| dialogue.beat == 0 && dialogue.waits);
    html! {
        <section class={classes!("scene-column", is_full.then_some("full"))} aria-label={texts::RESULT}>
            { headline }
            { for reading.map(figures) }
            { for seat.map(|seat| legend(&run.shown_key(seat))) }
            if let Some((label, details)) = offer(&dialogue) {
                <div class="actions">
                    <button type="button" class="pill main offer" data-control="do-for-me" aria-describedby="scene-offer"
                        onclick={handle.press(|lab, _| lab.press_scene_button(Press::Go))}>{ label }</button>
                    <p id="scene-offer">{ details }</p>
                </div>
            }
            if let Some(link) = column.and_then(|column| column.lab.as_ref()) {
                <div class="to-lab">
                    <p>{ link.ask.clone() }</p>
                    <a data-control="open-in-lab" href={site_address(&part::run_path(lab))}>{ link.press.clone() }</a>
                    <small>{ link.hint.clone() }</small>
                </div>
            }
        </section>
    }
}

fn figures(reading: Reading) -> Html {
    match reading {
        Reading::Meter {
            row: Row { id, title, subtitle, cells: [before, now], .. },
            has_before,
            is_measured,
        } => html! {
            <div class={classes!("scene-meter", is_measured.then(|| now.tone.class()))} data-total={id}>
                <h2>{ title }{ " " }<small>{ subtitle }</small></h2>
                <p>
                    if has_before { <span translate="no">{ before.text }{ " → " }</span> }
                    if is_measured {
                        <b translate={translate_unless_number(&now.text)}>{ now.text.clone() }</b>{ now.unit }{ " " }{ now.note }
                    } else {
                        <b>{ texts::NOT_MEASURED }</b>
                    }
                </p>
            </div>
        },
        Reading::Table { designs, rows } => {
            let heading = |((label, name), design): ((String, String), &'static str)| {
                html! { <th scope="col" data-design={design}>{ label }{ " " }<small>{ name }</small></th> }
            };
            html! {
                <div class="designs"><table>
                    <thead><tr><td></td>{ for designs.into_iter().zip(DESIGNS).map(heading) }</tr></thead>
                    <tbody>{ for rows.into_iter().map(row) }</tbody>
                </table></div>
            }
        }
    }
}

/// Relates the map's cards to the shops of the drawn scenes.
fn legend(seat: &str) -> Html {
    let small = |number: u8| {
        let at = Point::new(28.0 + 28.0 * f64::from(number % 4), 52.0 + 25.0 * f64::from(number / 4));
        chair(if number == 6 { Chair::Free } else { Chair::Sold(3, None) }, at, 1.0)
    };
    html! {
        <figure class="scene-legend">
            <svg class="plate" viewBox="0 0 330 150" aria-hidden="true">
                { card(Rect::new(6.0, 10.0, 128.0, 112.0), "") }{ card(Rect::new(196.0, 10.0, 128.0, 112.0), "") }
                { for (0..12).map(small) }
                { circle("pointer", Point::new(84.0, 77.0), 16.0) }{ path("pointer", "M96 66Q160 24 226 62m-10-1l10 1-5-9".to_owned()) }
                { chair(Chair::Free, Point::new(260.0, 78.0), 2.6) }
                { text("", 70.0, 144.0, texts::UNTIL_NOW) }{ text("", 260.0, 144.0, texts::ON_THE_MAP) }
            </svg>
            <figcaption>{ texts::same_shop(seat) }</figcaption>
        </figure>
    }
}
