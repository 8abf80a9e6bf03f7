//! The band above the map of a sharded cluster: the headline and the key-space bar.

use netsplit_shards_page::headline;

use crate::widgets::prelude::*;

/// Empty without sharding.
pub(crate) fn band(handle: &Handle) -> Html {
    let is_sharded = {
        let lab = handle.read();
        lab.run(handle.side(&lab)).shows_shards()
    };
    html! { if is_sharded { <Band handle={handle.clone()} /> } }
}

#[component]
fn Band(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let Some(line) = lab.band_headline(handle.side(lab)) else { return html! {} };
    html! { <div class="band">{ headline::view(&line) }</div> }
}
