//! The view of a watched key, and the button that opens it. The map draws the values.

mod bar;
mod merge;
mod rows;
mod strip;
mod texts;

use netsplit_lab::explain::watch::{self, Watch};
use netsplit_lab::map::layout::watching::MOST_CARDS;
use netsplit_lab::results::status::Tone;
use netsplit_lab::state::downloads::Needs;
use netsplit_lab::state::views::Kind;

use self::bar::WatchBar;
use self::rows::ClientRows;
use crate::design::membership;
use crate::results::buttons::Buttons;
use crate::results::meters::list;
use crate::results::status::marked;
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::prelude::*;

pub(crate) static WATCH: ViewCode =
    ViewCode { above_map, below_map, ..ViewCode::new(Kind::Watch, Column::BelowHeadline { body, buttons }) };

pub(crate) fn start_button(handle: &Handle) -> Html {
    let onclick = handle.to(To::A).needing(Needs::WATCH).press(|lab, _| watch::open(&mut lab.workspace));
    html! {
        <button type="button" id="watch" class="text map-link watch-start" data-control="watch-key" title={texts::WATCH_SAYS} {onclick}>{ texts::WATCH_ONE_KEY }</button>
    }
}

fn body(handle: &Handle, tone: Tone) -> Html {
    list::in_column(handle, tone, Some(picture))
}

/// The watched key's values, which take the room of the meters.
fn picture(handle: &Handle) -> Html {
    let picture = handle.look(|lab, _| {
        let (watch, run) = (lab.works.get_mut::<Watch>()?, &lab.workspace.runs[Side::A]);
        let merge = watch.merge_table(run).map(|table| merge::view(&table));
        merge.or_else(|| watch.strip(run).map(|strip| strip::view(&strip)))
    });
    picture.unwrap_or_default()
}

/// The fix takes the place of most repairs, because the row has no room for all.
fn buttons(handle: &Handle, mut buttons: Buttons) -> Html {
    let lab = handle.read();
    let Some(watch) = lab.works.get::<Watch>().filter(|_| lab.workspace.shows_results(Side::A)) else {
        return buttons.row();
    };
    let price = watch.price(&lab.workspace);
    buttons.note = price
        .map(|price| html! { <p class="watch-price">{ marked(&price, lab.shown_run().session.names()) }</p> })
        .unwrap_or_default();
    if let Some(label) = watch.offer() {
        let onclick = handle.press(|lab, _| lab.with_work(Watch::accept_offer));
        buttons.offer = Some(
            html! { <button type="button" class="pill main offer" data-control="watch-offer" {onclick}>{ label }</button> },
        );
        buttons.repairs.others.clear();
    }
    Buttons { of_shards: Html::default(), ..buttons }.row()
}

fn above_map(handle: &Handle) -> Html {
    let lab = handle.read();
    let (workspace, run) = (&lab.workspace, lab.run(Side::A));
    // A scene chooses the key itself.
    if lab.page().hosting.scene().is_some() {
        return Html::default();
    }
    let keys: Vec<_> = watch::keys(workspace).map(|key| (key, run.shown_key(key))).collect();
    let sets = if lab.is_comparing() { Vec::new() } else { watch::quorum_legend(run) };
    let onchoose = handle.on(|lab, _, key: String| lab.workspace.watch(Key(key.parse().unwrap_or(0))));
    let ondone = lab.page().has_tools().then(|| handle.press(|lab, _| watch::close(&mut lab.workspace)));
    html! {
        <WatchBar {keys} watched={workspace.watched()} {sets} {onchoose} {ondone}>
            if membership::can_add(&lab) { { membership::button(handle) } }
        </WatchBar>
    }
}

fn below_map(handle: &Handle) -> Html {
    let lab = handle.read();
    let map = lab.map(lab.shown_side());
    if !map.has_client_rows() {
        return Html::default();
    }
    let clients: Vec<_> =
        map.run.frame.clients.iter().filter_map(|client| map.client_values(client.id)).collect();
    let onsend = handle.to(To::A).on(|lab, _, (client, call)| lab.send_watched(client, call));
    html! { <ClientRows {clients} are_many={map.run.frame.clients.len() > MOST_CARDS} {onsend} /> }
}
