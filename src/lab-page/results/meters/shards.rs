//! Connects the availability meter of a sharded cluster to its rows, and to the choice between shards and clients.

use netsplit_lab::results::meters::shards::ByShard;
use netsplit_lab::state::run::causes::Subject;
use netsplit_shards_page::availability;

use super::{explain, texts};
use crate::state::widgets::prelude::*;

/// The choice, and the rows unless the user has chosen clients. `lines` are the positions of the flags.
pub(crate) fn view(by_shard: &ByShard, lines: &[f64], handle: &Handle) -> Html {
    let choice = |control: &'static str, label: &'static str, is_by_client: bool| {
        let onclick = handle.to(To::A).press(move |lab, _| lab.results.meters.show_by_client(is_by_client));
        let is_chosen = by_shard.is_empty() == is_by_client;
        html! { <button type="button" class="text" data-control={control} aria-pressed={is_chosen.to_string()} {onclick}>{ label }</button> }
    };
    let run = |(side, rows): &(Side, Vec<_>)| {
        let (side, handle) = (*side, handle.clone());
        html! {
            <>
                if by_shard.len() > 1 { <h3>{ texts::run(side.letter()) }</h3> }
                { availability::view(rows, lines, &Callback::from(move |key| explain(&handle, (side, Subject::Shard(key))))) }
            </>
        }
    };
    html! {
        <>
            <p class="meter-choice">{ choice("by-shard", texts::BY_SHARD, false) }{ " · " }{ choice("by-client", texts::BY_CLIENT, true) }</p>
            if !by_shard.is_empty() { <div class="meter-strip by-shard">{ for by_shard.iter().map(run) }</div> }
        </>
    }
}
